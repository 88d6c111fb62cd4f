/* read_import_repeats.h - what a person has on record that a row of a list may repeat, or pay for. */
#ifndef READ_IMPORT_REPEATS_H
#define READ_IMPORT_REPEATS_H

#include "intake.h"

#include <jansson.h>

/* Answers {of, rows: [{person, on, until, amount, provider, application, title}]} with {rows}, each empty
 * for a stranger.  `of` is
 *   "memberships": {memberUntil, phone, postal, isSanctioned, sanctionEnded}
 *   "hours": {alike: [{id, on, until, amount, provider, providerName, isSameProvider}]}, those that
 *            share a day with the row.  They are the application's if the row names one.  Otherwise it may have
 *            {refusal, isApplying} too, and the row's own {provider, providerName}.  If the row has a `title`,
 *            even an empty one, an entry has {isOtherTitle} (wf_titles.h), or else its {title} if the asker may see it.
 *            If it has {listed: {<ID>: true}, since}, they are instead the person's other entries since that day that
 *            the row may replace (wf_titles.h).
 *   "payments": {alike: [{id, on, amount, refunded, application, kind}], fees: [{application, kind, owed, isReturn, registeredOn}]},
 *            of applications, also of ended ones.  They are those of the row's days, or any if it has no amount.
 *   "payers", for rows of {id, on, amount, people}: {payers: [{person, name, application, id, on, amount}]}, those who have
 *            a payment of that ID and day on an application, and the `people` whom renewal named.
 * The directory must be fresh (person_directory.h). */
json_t *person_entries(struct intake *intake, const char *association, const char *account,
                       bool is_staff, const json_t *asked, struct wf_error *error);

#endif

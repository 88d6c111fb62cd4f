/* Works out the dates in the two copies of a credential.  A wallet keeps, of all files with one `id`, the one with the
 * latest `validFrom` (Open Badges 3.0, section 10).  So that date of the holder's copy must advance whenever its other
 * dates or the name change.  The holder passes that copy on, so it is not the moment of the change, which would show a
 * late renewal. */
#include "badge_dates_core.h"

#include "wf_lists.h"

/* A JWT repeats `validFrom` in whole seconds, so a smaller step would not show there. */
static const wf_time one_step = WF_SECOND;

/* The last day on the registry: as renewal reported it after moving a date, or else by policy. */
static wf_date listed_until(const struct wf_association *association,
                            const struct person_standing *standing)
{
    if (standing->listed_until != 0)
        return standing->listed_until;
    wf_date due = standing->renewal_due;
    const struct wf_edition *edition = wf_policy_edition_of_due(association, due);
    return wf_policy_listed_until(edition ? edition : wf_policy_edition(association, due), due);
}

wf_date badge_awarded_on(const struct person_standing *standing)
{
    return (wf_date)wf_earlier(standing->endorsed_on, standing->since);
}

/* Local midnight of the start date.  A portal on UTC may name a day that has not begun locally; the
 * day before is used then, so a new credential is valid at once. */
static wf_time awarded_at(const struct wf_policy_book *book,
                          const struct wf_association *association, wf_date since, wf_time now)
{
    wf_time midnight = wf_policy_midnight(book, association, since);
    return midnight <= now ? midnight : wf_policy_midnight(book, association, since - 1);
}

/* A credential expires at the end of this day in the association's time zone:
 *   the due date                  until that has passed
 *   the last day on the registry  until that has passed too
 *   today                         after both
 * Whoever is still active after both waits for staff, as an import does for its release.  That can end on any day.
 * No report comes when that day moves on, so the steps of `from` for it are counted here. */
static struct badge_dates dates_of(const struct wf_policy_book *book,
                                   const struct wf_association *association,
                                   const struct person_standing *standing, wf_time now)
{
    wf_date today = wf_policy_local_date(book, association, now);
    wf_date due = standing->renewal_due, listed = listed_until(association, standing);
    wf_date last = today <= due ? due : today <= listed ? listed : today;
    wf_time start = awarded_at(book, association, standing->since, now);
    /* Earlier releases stored no `valid_from`, and wrote `start` into every credential, even after a renewal. */
    wf_time from =
        standing->valid_from != 0 ? wf_max(standing->valid_from, start) : start + one_step;
    return (struct badge_dates){.awarded =
                                    awarded_at(book, association, badge_awarded_on(standing), now),
                                .from = from + (last - due) * one_step,
                                .until = wf_policy_midnight(book, association, last + 1)};
}

/* In the first seconds of a day, the steps can lead past the present, and a verifier would refuse the credential. */
struct badge_dates badge_dates(const struct wf_policy_book *book,
                               const struct wf_association *association,
                               const struct person_standing *standing, wf_time now)
{
    struct badge_dates dates = dates_of(book, association, standing, now);
    dates.from = wf_earlier(dates.from, now - now % one_step);
    return dates;
}

/* It is not given the standing, so no date can depend on a renewal. */
struct badge_dates badge_public_dates(const struct wf_policy_book *book,
                                      const struct wf_association *association, wf_date awarded_on,
                                      wf_time now)
{
    wf_date today = wf_policy_local_date(book, association, now);
    return (struct badge_dates){
        .awarded = awarded_at(book, association, awarded_on, now),
        .from = wf_policy_midnight(book, association, today),
        .until = wf_policy_midnight(book, association, today + BADGE_PUBLIC_DAYS)};
}

/* When the association's renewals last opened, which is the same for everyone.  0: they have no opening day. */
static wf_time last_opening(const struct wf_policy_book *book,
                            const struct wf_association *association, wf_time now)
{
    wf_date today = wf_policy_local_date(book, association, now);
    wf_date opening = wf_policy_window_opens(wf_policy_edition(association, today), today);
    return opening == WF_NO_DATE ? 0 : wf_policy_midnight(book, association, opening);
}

static bool gives_same_credential(const struct person_standing *one,
                                  const struct person_standing *other)
{
    return one->status == other->status && one->since == other->since &&
           badge_awarded_on(one) == badge_awarded_on(other) &&
           one->is_emerging == other->is_emerging && one->renewal_due == other->renewal_due &&
           one->listed_until == other->listed_until;
}

static bool has_credential(const struct person_standing *standing)
{
    return standing->status == STANDING_ACTIVE && standing->renewal_due != WF_NO_DATE;
}

/* An ending advances it too, so that the credential after a return or an Undo replaces the revoked one. */
wf_time badge_next_valid_from(const struct wf_policy_book *book, const struct person_standing *was,
                              const struct person_standing *reported, wf_time now)
{
    const struct wf_association *association = wf_policy_association(book, reported->association);
    if (!association || gives_same_credential(was, reported))
        return was->valid_from;
    if (has_credential(was))
        return wf_max(dates_of(book, association, was, now).from + one_step,
                      last_opening(book, association, now));
    bool is_first = reported->status == STANDING_ACTIVE && was->ended == 0;
    return is_first ? awarded_at(book, association, reported->since, now) : was->valid_from;
}

/* While an association's rules are missing, its dates cannot be worked out, but none of them is later than now. */
void badge_note_new_name(const struct wf_policy_book *book, struct person_state *person,
                         wf_time now)
{
    for (int32_t i = 0; i < person->standing_count; i++) {
        struct person_standing *standing = &person->standings[i];
        const struct wf_association *association =
            wf_policy_association(book, standing->association);
        if (has_credential(standing))
            standing->valid_from = association
                                       ? dates_of(book, association, standing, now).from + one_step
                                       : now - now % one_step;
    }
}

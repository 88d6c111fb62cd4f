/* people_form.h - what the forms for one person and for many share. */
#ifndef PEOPLE_FORM_H
#define PEOPLE_FORM_H

#include "staff_form.h"

#include "page_kit_texts.def"

#define DAY(period, member, its_field, source, label, ...)                                         \
    ASK(period##_day, member, source, label, __VA_ARGS__, .field = its_field,                      \
        .if_empty = TEXT_NO_DATE)

extern const struct staff_field fund_field;
#define REFUND_OF_SET_ASIDE                                                                        \
    OFFER(flag, "ofSetAside", "",                                                                  \
          "This pays back the part that is not for endorsement, such as dues", "",                 \
          .if_number = "setAsideMinor")

/* person_ends.c */
extern const struct staff_field cause_field, association_field, offered_field, elsewhere_field,
    designation_field, language_field, origin_field;

const json_t *person_of(const struct staff_form *form); /* NULL in an application's form */
const struct page_answer *people_send(struct staff_form *form, struct page_call call);

/* person_again.c: the last row of an act that enters hours.  Its member is the entry's ID, and its source
 * is the fact that names the person. */
extern const struct staff_field again_field;
/* The last row of an act that enters a membership.  Its member is the day of purchase, and its source is the same. */
extern const struct staff_field in_time_field;
/* A day on which the person was endorsed already, or else a recent one. */
extern const struct staff_field endorsed_day_field;
/* The same, or a day that is still to come. */
extern const struct staff_field leaving_day_field;
/* Follows the rows that correct a name and an email address. */
extern const struct staff_field someone_else_field;
struct import_row;
/* What again_field does, for an act that reads its own fields. */
void people_ask_again(struct staff_form *form, const struct import_row *row);
/* The title, kind, hours, and days of `one` entry that import_ask_alike() found for the row. */
const char *people_describe_hours(struct page *page, const struct import_row *row,
                                  const json_t *one);

extern const struct staff_field phone_field, postal_field, note_field; /* person_story.c */

struct import_row;
struct wf_hours_form;
/* Reads a form's hours, and asks about the year if they end before any period for which they can still count. */
void people_read_hours(const struct staff_form *form, struct wf_hours_form fields,
                       struct import_row *row);

#endif

/* staff_form.h - forms that come from an area's table, for one record or for many.  See SPEC.md, "Writing a page".
 *
 *   FORM(name, page it leads back to, title, lead, button, entry in the Record, entry that it undoes), with its acts:
 *   ACT(message), followed by its members:
 *   ASK(type, member, source, label, hint)   a field that must be filled in; OFFER: one that may stay empty
 *   GIVEN(fixed, member, value), GIVEN(fact, member, name of a fact), GIVEN(reason, member or "", "")
 *   DRAW(type, field, label, hint)           a field that the act's own `send` reads
 *
 * Any row may end with more of struct staff_row, such as `.field = "on"`.  A type is a `struct staff_field <type>_field`,
 * from here or from the area.  Unless the type says otherwise, a field's source is the fact that it starts with.  A form
 * that edits something starts with the fact "as_entered" instead, which has a text for each member.  Its
 * fields, and any that `replaces` a fact, are kept from overwriting a newer change (page_merge.h).
 *
 * A form's template is named for its table and for the form: "undo-gift" of people_forms.def has
 * people_form_undo_gift.html.  A form that needs only what its rows say has none, and gets the table's plain
 * people_form.html.  What they share is in partials named people_forms_*.html, and {{>fields.html}} draws the fields. */
#ifndef STAFF_FORM_H
#define STAFF_FORM_H

#include "staff_page.h"

struct staff_form;
struct staff_row;
typedef void staff_read_f(struct staff_form *form, const struct staff_row *row);

struct staff_field {
    staff_read_f *read; /* into form->data */
    const char *input;  /* the type of its <input> */
    bool is_short, is_decimal;
    json_t *(*choices)(const struct staff_form *form,
                       const struct staff_row *row); /* of a <select> */
    /* The HTML of a type that is several fields in one. */
    const char *(*draw)(const struct staff_form *form, const struct staff_row *row);
    const char *section;   /* of fields.html, if it has neither */
    size_t max;            /* bytes, for staff_read_text; 0: the row's */
    enum wf_period period; /* of a day */
    enum wf_hours_kind hours_of;
};
extern const struct staff_field fixed_field, fact_field, reason_field, flag_field;
/* The type of a day names its plausible range. */
#define STAFF_DAY(reader, its_period)                                                              \
    {                                                                                              \
        reader, "date", .is_short = true, .period = its_period                                     \
    }
extern const struct staff_field recent_day_field, career_day_field, term_day_field,
    coming_day_field, membership_day_field;
/* The other kinds of wf_typed.h.  Money and hours are stored in hundredths.  A payment has payment_entry.h. */
extern const struct staff_field money_field, training_hours_field, supervision_hours_field,
    address_field, person_name_field, check_number_field;

struct staff_row {
    enum { STAFF_END, STAFF_FORM, STAFF_ACT, STAFF_FIELD } kind;
    const char *name, *source, *label, *hint;
    /* Of a form */
    const char *button, *did, *undoes;
    const char *done;                             /* what the next page says */
    const char *(*why_not)(const json_t *record); /* of a form for many: "" if the record is in */
    const char *letter; /* of a form for many: the template of the email that each may get */
    /* Of an act.  Its source is the fact that names the person it goes to, if that is not the form's record. */
    enum wf_message message;
    const char *when; /* it is sent only if this field is filled in */
    bool (*send)(struct staff_form *form, struct page_call call); /* in place of the form's */
    /* Of a field */
    const struct staff_field *type;
    const char *field;     /* its name on the page, if that is not the member's */
    const char *replaces;  /* the fact with its stored value: its source, or else words for it */
    const char *if_number; /* it is drawn only if this fact is not 0 */
    const char *if_empty;  /* in place of "Please fill in" */
    const char *due;       /* of money: the fact with the amount that it is judged by */
    const char *from,
        *until;     /* of hours: the fields with their days, if not "fromOn" and "untilOn" */
    size_t max;     /* bytes, for a type that has no limit of its own */
    bool is_refund; /* of money: more than is `due` is refused, since a yes would lead nowhere */
    bool is_optional, is_only_drawn;
};
#define FORM(its_name, back, title, lead, its_button, its_did, ...)                                \
    {.kind = STAFF_FORM,                                                                           \
     .name = its_name,                                                                             \
     .source = back,                                                                               \
     .label = title,                                                                               \
     .hint = lead,                                                                                 \
     .button = its_button,                                                                         \
     .did = its_did,                                                                               \
     .undoes = __VA_ARGS__},
#define ACT(...) {.kind = STAFF_ACT, .message = WF_MESSAGE_##__VA_ARGS__},
#define ASK(its_type, member, its_source, its_label, ...)                                          \
    {.kind = STAFF_FIELD,                                                                          \
     .type = &its_type##_field,                                                                    \
     .name = member,                                                                               \
     .source = its_source,                                                                         \
     .label = its_label,                                                                           \
     .hint = __VA_ARGS__},
#define OFFER(...) ASK(__VA_ARGS__, .is_optional = true)
#define DRAW(type, field, label, hint) ASK(type, field, "", label, hint, .is_only_drawn = true)
#define GIVEN(its_type, member, ...)                                                               \
    {.kind = STAFF_FIELD,                                                                          \
     .type = &its_type##_field,                                                                    \
     .name = member,                                                                               \
     .label = "",                                                                                  \
     .hint = "",                                                                                   \
     .source = __VA_ARGS__},

struct staff_form {
    /* The area sets these. */
    struct page *page;
    json_t *facts;         /* the page keeps it; it is the template's model too */
    const char *kind, *id; /* of the record: "person", "N" */
    /* Addresses an act, and sends it as page_act does. */
    const struct page_answer *(*send)(struct staff_form *form, struct page_call call);

    const struct staff_row *row, *act; /* the form; the act being sent */
    json_t *acts, *data;               /* the data of each act; of the one being read */
    const char *reason, *done;
    bool has_changed; /* one of its acts was news to the record */
};

/* Adds the facts "code" (the association), "today", "account", "form_id", "new_id", "heading", and "button".
 * False: the table has no such form, or the form needs a fact that is not there. */
bool staff_form_open(struct staff_form *form, const struct staff_row *rows, const char *name);
bool staff_form_is(const struct staff_form *form, const char *name);
/* True if the form was sent and has no problem. */
bool staff_form_read(struct staff_form *form);
void staff_form_record(const struct staff_form *form);
/* Sends the acts one after the other.  True: all went through. */
bool staff_form_send(struct staff_form *form);
/* The form's `send`, for an act's own. */
const struct page_answer *staff_form_act(struct staff_form *form, struct page_call call);
void staff_form_add_fields(const struct staff_form *form); /* the fact "fields" */
/* Shows the form's own template, or else the plain one.  `stem` begins their names, such as "people_form". */
void staff_form_show(const struct staff_form *form, const char *stem);
/* Shows a page that comes before or after the form, from the same facts. */
void staff_form_show_step(const struct staff_form *form, const char *template_name);
/* For readers: the field's text, with a problem if it is too long, or empty and not optional. */
const char *staff_typed(const struct staff_form *form, const struct staff_row *row, size_t max);
/* An empty one is left out. */
staff_read_f staff_read_text, staff_read_day, staff_read_money, staff_read_hours,
    staff_read_address, staff_read_name;
void staff_read_day_within(struct staff_form *form, const struct staff_row *row,
                           struct wf_plausible_days days);

/* ---- the form's one act for many records: choose, check, do, count ---- */

struct staff_bulk {
    struct staff_form form;
    bool
        is_alone_a_form; /* for only one record, the Record names it, and a refusal is a problem of the form */
    json_t *chosen; /* ID -> row, in their order */
    json_t *in;     /* the rows that were not left out beforehand */
};
/* Adds a copy of a row with an "id", unless that is chosen already.  It is left out if there is a refusal.
 * Its "act_data", if any, has members of the act that are for this record alone. */
void staff_bulk_add(struct staff_bulk *bulk, json_t *row, const char *refusal);
/* Reads the form and sends its act for all who are in, or only tries it.  A row gets "is_done" or a "refusal", or
 * neither if its act did not leave.  Returns those that are done.  For more than one it is a bulk act (staff_work.h), and
 * takes the page's stash. */
json_t *staff_bulk_send(struct staff_bulk *bulk, bool is_dry);
/* Sets the facts "rows", "in", and "out" (those with a refusal), and returns how many have none. */
size_t staff_bulk_count(struct staff_bulk *bulk);

#endif

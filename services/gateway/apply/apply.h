/* apply.h - the pages on which people apply by themselves, under /my/<association>. */
#ifndef APPLY_H
#define APPLY_H

#include "gateway.h"
#include "wf_format_text.h"
#include "wf_sign_in.h"
#include "wf_validate.h"

/* What the request's cookie says. */
struct apply_session {
    struct wf_sign_in sign_in;  /* its address is "" if there is no cookie of ours */
    wf_time until;              /* by the machine's clock */
    char chosen[WF_ID_MAX + 1]; /* of several people with that address */
    char proof[65];             /* ties it to the key under which it began */
    const char *person;         /* who asks, in this run */
    bool was_restored;          /* a restore ended it before its time */
};

/* What one run of a page knows. */
struct visit {
    struct page *page;
    const struct wf_association *association;
    const struct wf_edition *edition;
    wf_date today;
    const char *home; /* "/my/<association>" */
    json_t *records;  /* all that have the address (intake/read/read_own.c) */
    json_t *people;   /* those of them with an application or an endorsement */
    json_t *person;   /* the one who is meant; NULL for a newcomer */
    json_t
        *model; /* the page keeps it.  With an application, it has the members of own_members.def */
    const char *url; /* of the application, or of the renewal page */
    struct renewal *
        renewal; /* NULL unless a renewal link opened the page, which then has no `person` (renew.h) */
};

/* ---- apply_session.c ---- */

void apply_start(struct gateway *gateway);
void apply_close(struct gateway *gateway);
void apply_serve(struct gateway *gateway, const struct wf_http_request *request,
                 const struct http_params *params, page_f *serve);
/* Only someone who is signed in gets the room and the time for a document. */
void apply_admit_document(struct gateway *gateway, const struct wf_http_request *request,
                          const struct http_params *params, struct wf_http_slot *slot);
/* These open a page.  Unless they return true, they have answered the request or the page waits.
 * Only apply_open_site() works without a sign-in. */
bool apply_open_site(struct page *page, struct visit *visit);
bool apply_open(struct page *page, struct visit *visit);
void apply_set_session(const struct visit *visit, const struct apply_session *session);
void apply_act_as(struct visit *visit, const char *person);
/* After apply_done(): from the next page on, the session is that of this one of `records`. */
void apply_choose(const struct visit *visit, const char *person);
/* Emails a link that signs in, and with a `move` (wf_sign_in.h) changes an address.  False: not yet, or the form has a
 * problem. */
bool apply_mail_link(struct visit *visit, const char *email, const char *move);

/* ---- apply_page.c: what all pages share ---- */

void apply_show(const struct visit *visit, const char *template_name, const char *title);
/* Leads to a page below the application, or without one below the home page. */
void apply_done(const struct visit *visit, const char *rest, const char *sentence);
const char *apply_in(const struct visit *visit, const char *english);
/* Sends an event as a portal would, to the application unless the call has an address.  A refusal becomes a problem in the
 * applicant's words. */
bool apply_act(struct visit *visit, struct page_call call);
#define apply_send(visit, its_message, its_data)                                                   \
    apply_act(visit, (struct page_call){.message = WF_MESSAGE_##its_message, .data = its_data})
/* Begins a record.  `email` may be "". */
bool apply_add_person(struct visit *visit, const char *id, const char *name, const char *email);
/* An ID that is the same whenever this application names this person. */
const char *apply_id_for(const struct visit *visit, const char *name, const char *email);
/* {person}: the ID of whoever has both that name and that address, or "".  {is_applicants} and {is_asked} are about the
 * address, apart from the request that is replaced.  NULL: not yet. */
const json_t *apply_recognize(struct visit *visit, const char *name, const char *email,
                              int64_t replaces);
const char *apply_iso(const struct visit *visit, wf_date date);
/* Throughout the value, adds "xDay" in words beside each date "xOn". */
void apply_add_days(const struct visit *visit, json_t *value);
/* [{value, label}] of a group of labels.def, and of the categories that are offered today: "FS-IMH". */
json_t *apply_choices(const struct visit *visit, const char *group);
json_t *apply_categories(const struct visit *visit);
/* It is a problem if the person holds the form's category. */
void apply_check_standing(struct visit *visit);
/* Sets "category" and "ageLine" from the form's field.  False: it has a problem. */
bool apply_read_category(const struct visit *visit, json_t *data);
const char *apply_category_code(const struct visit *visit, const json_t *object);
const char *apply_category_title(const struct visit *visit, const json_t *object);
/* Puts a value into the form, as if it had been sent. */
void apply_fill(struct page *page, const char *name, const char *value);
/* Keeps the form from overwriting a newer change, and takes `stored` (page_merge.h). */
void apply_merge(const struct visit *visit, json_t *stored);
const char *apply_state_words(const struct visit *visit, const char *state);

/* apply_steps.c: what an application with the members of own_members.def still owes, for pay_begin(). */
json_t *apply_fees_owed(struct page *page, const json_t *file);

/* ---- apply_newcomer.c: the questions about who starts an application ---- */

/* If the form asks for a name, makes `visit->person` the record that it means, or NULL for a new one. */
void apply_settle_applicant(struct visit *visit);
/* The claim to an earlier record, as the data of its event.  NULL: the form makes none. */
json_t *apply_read_history(struct visit *visit);

/* ---- apply_file.c ---- */

/* Like apply_open(), for the route's application.  The second needs one that the applicant can still change. */
bool apply_open_file(struct page *page, struct visit *visit);
bool apply_open_draft(struct page *page, struct visit *visit);
/* False, and leads back to the application, unless the applicant can still change it. */
bool apply_require_draft(const struct visit *visit);
/* Asks for a part of it, and takes the arguments.  NULL: not yet. */
json_t *apply_part(struct visit *visit, json_t *arguments);
json_t *apply_requirement(const struct visit *visit, const char *code);
/* Adds "missing", the "topic" and "notice" of the message to the coordinator, and the next task, for one section of the
 * task list. */
void apply_add_section(struct visit *visit, const char *name);
/* "" if the task list has no such section. */
const char *apply_section_title(const struct visit *visit, const char *name);
/* Whether the pages leave out the sections that ask for nothing and are empty.  A reinstatement does, unless it was sent
 * back, since reviewers may ask for anything. */
bool apply_is_short(const struct visit *visit);
/* Adds "tasks" and "others". */
void apply_add_tasks(struct visit *visit);

/* ---- apply_entries.c, apply_raters.c, apply_documents.c ---- */

/* All entries, also the removed ones, as the pages show them.  NULL: not yet. */
json_t *apply_all_entries(struct visit *visit);
/* Only those of that kind, or with that ID; "" is any. */
json_t *apply_some_entries(struct visit *visit, const char *kind, const char *id);
struct apply_kind {
    const char *name, *adding;
    enum wf_message message; /* the event that adds an entry */
};
/* Any other name means training, since hours for a renewal name no kind. */
const struct apply_kind *apply_kind_named(const char *name);
#define apply_message_of(entry) (apply_kind_named(wf_text_in(entry, "kind_of_entry"))->message)
/* The data of the event that would add the entry as it is now, as a new object. */
json_t *apply_entry_data(const json_t *entry);
/* For {{>apply_list.html}}: a new {kept, count, total} of those entries that are not removed, in order of date. */
json_t *apply_list(const struct visit *visit, const json_t *entries);
void apply_add_raters(struct visit *visit);
bool apply_add_documents(struct visit *visit); /* false: not yet */
/* Leads a form whose file is too large back to its page.  False: the refusal is another. */
bool apply_refuse_document(const struct wf_http_request *request, struct wf_http_response *response,
                           struct wf_buffer *body);

/* ---- apply_competencies.c ---- */

/* Adds "areas", and returns their items in one list.  Only if they are counted, which opens every entry, are "gaps" and
 * "covered" true. */
json_t *apply_add_competencies(struct visit *visit, bool is_counted);

/* ---- apply_fields.c: the forms of entries, by apply_fields.def ---- */

/* Reads the form into the data of the kind's event. */
void apply_read_fields(struct visit *visit, const char *kind, json_t *data);
/* A GET starts with the entry, and a POST is merged with it. */
void apply_fill_fields(struct visit *visit, const char *kind, const json_t *entry);
/* For {{>apply_fields.html}}. */
json_t *apply_fields(struct visit *visit, const char *kind);
/* Only those that name a supervisor, for a form that asks about several.  Their names end in `suffix`. */
json_t *apply_supervisor_fields(struct visit *visit, const char *suffix);
/* [{label, text}] of what an entry says beside its figures. */
json_t *apply_facts(struct visit *visit, const json_t *entry);

/* ---- apply_pick.c ---- */

/* The record to which a supervisor's name and address lead, or "".  `known` is intake's answer about them.  Someone whom
 * the active public registry does not show is passed over, unless the person has named that record before. */
const char *apply_supervisor_record(const struct visit *visit, const json_t *known, bool is_named);
/* True if an entry's supervisor `id` is a pick, and the registry still offers someone of that name. */
bool apply_can_pick_again(const struct visit *visit, const char *person, const char *own_name,
                          const char *id, const char *name);
/* True if the form was sent to find the supervisor on the registry.  It then shows who was found, and saves nothing. */
bool apply_find_supervisor(struct visit *visit, const char *person, const char *own_name,
                           const char *typed);
/* True if the form answers an offer.  The answer counts before a stored supervisor, and before a typed address. */
bool apply_has_pick_answer(struct page *page, const char *suffix);
/* Reads which of those on the registry `person` means by the supervisor `name`, from a field whose name ends in `suffix`.
 * An answer is needed if the form has shown the offers, if it `must_ask`, or if there is no `email`, since a name alone would
 * give an endorsed supervisor a second, empty record.
 * Returns the pick, whose {id} the hours take as their provider, with its {name}.  NULL: the name stays
 * as typed, or the form has a problem. */
const json_t *apply_read_pick(struct visit *visit, const char *person, const char *own_name,
                              const char *name, const char *email, const char *suffix,
                              bool must_ask);
/* True if the pick names this record.  If the typed address leads there too, no one has to confirm it. */
bool apply_is_pick_of(const json_t *pick, const char *record);
/* True if nothing is wrong with the form, and only that question is open. */
bool apply_only_asks_pick(struct page *page);
/* Call it before the hours are saved, with the person as the actor.  False: not yet, or the form has a problem. */
bool apply_save_pick(struct visit *visit, const json_t *pick);

#endif

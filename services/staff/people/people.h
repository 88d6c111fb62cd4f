/* people.h - what the pages of renewals, people, imports, and lists share.  Intake
 * knows who people are, and renewal knows where their renewals stand.  For a list, renewal selects
 * the people and intake sorts them by name.  A function that asks an owner returns NULL until its
 * answers have come. */
#ifndef PEOPLE_H
#define PEOPLE_H

#include "import_list.h"
#include "staff_page.h"
#include "wf_sheet.h"

#include "endorse/v1/events.pb-c.h"
#include "endorse/v1/internal.pb-c.h"

enum { PEOPLE_BULK_MAX = 2000 };       /* people in one act */
enum { PEOPLE_TYPED_MAX = 254 };       /* bytes of an address or a search */
enum { PEOPLE_CHECK_WRITER_MAX = 80 }; /* bytes, as in fields.def */
#define PEOPLE_STATUS(name) ENDORSE__V1__STANDING_STATUS__STANDING_##name

/* ---- people_ask.c.  Arguments are taken.  The caller frees an array of IDs, but not its texts. ---- */
json_t *people_view(struct page *page, enum wf_message owner, const char *view, json_t *arguments);
/* The same for a view that answers in slices. */
json_t *people_view_list(struct page *page, enum wf_message owner, const char *view,
                         json_t *arguments);
GPtrArray *people_ids(struct page *page, enum wf_message owner, json_t *arguments);
/* The same, and sets the flag if the owner says that a damaged record may be missing. */
GPtrArray *people_ids_noting(struct page *page, enum wf_message owner, json_t *arguments,
                             bool *is_incomplete);
bool staff_index_old_standings(struct page *page); /* in migrations/; true once all are indexed */
/* Splits IDs that are separated by spaces. */
void people_split(struct page *page, const char *text, GPtrArray *ids);
/* Both owners' rows for some of the IDs, without anyone of another association. */
json_t *people_rows(struct page *page, const GPtrArray *ids, size_t from, size_t max);
/* All of them, with only the members of a standing that TO_BULK_CHECK has. */
json_t *people_bulk_rows(struct page *page, const GPtrArray *ids);
/* Everything about one person, or {"joinedTo"}. */
json_t *people_one(struct page *page, const char *id);
/* Adds their titles and other details to the hours of such a person.  False: they have not come. */
bool people_open_hours(struct page *page, json_t *person);
/* The same, as it would be if the other record had ended in theirs. */
json_t *people_joined(struct page *page, const char *id, const char *other, bool same_payments,
                      bool same_hours);
/* By this association's own record.  Anyone may be asked about, also someone unknown. */
bool people_has_died(struct page *page, const char *id);
json_t *people_summary(struct page *page);
int64_t people_count(const json_t *summary, const char *list);
/* By last name.  "renewed" and "lapsed-in" read the fields "year" and "endorsement". */
GPtrArray *people_list(struct page *page, const char *list);
/* The ID of the supervisor whom `typed` names; "" with *problem set if there is not exactly one. */
const char *people_supervisor(struct page *page, const char *typed, const char **problem);
/* Sends an event to a person's record.  The association is filled in where the event has one. */
const struct page_answer *people_act(struct page *page, const char *person, struct page_call call);
/* Of rows {id, name, email} that are about to be entered, those with the asker's own address or name: {ID: {reason, text}}. */
json_t *people_askers(struct page *page, json_t *rows);
/* The records on which intake would refuse the asker an act, so that a check page can say so: {ID: refusal}. */
json_t *people_barred(struct page *page);

/* ---- people_words.c ---- */
int32_t people_int(const json_t *object, const char *name);
int32_t people_year(struct page *page); /* the field "year", or this one */
const char *people_day(struct page *page, const json_t *object, const char *name); /* "" for 0 */
const char *people_short_day(struct page *page, wf_date date); /* "Dec 31, 2026" */
const char *people_counted(struct page *page, int64_t count);  /* "1 person" */
const char *people_name(struct page *page, const json_t *person);
const char *people_title(struct page *page, const json_t *endorsement);
const char *people_kind(struct page *page, int32_t category, int32_t age_line); /* "FS-IMH" */
const char *people_kind_of(struct page *page, const json_t *endorsement);
bool people_is_active(const json_t *endorsement);
/* "" and 0 where an import gave no date. */
const char *people_since(struct page *page, const json_t *endorsement);
wf_date people_due(const json_t *endorsement);
/* 0 if its import only assumed the day. */
wf_date people_endorsed_on(const json_t *endorsement);
/* {"category", "ageLine"} of such a code, both 0 if it is none. */
json_t *people_kind_read(struct page *page, const char *code);
const char *people_status(const json_t *endorsement);
const char *people_stage(struct page *page, const json_t *person);
/* For a download: what the person owes, and then what waits for the office. */
const char *people_still_missing(struct page *page, const json_t *person);
const char *people_need(const char *code);
const char *people_list_title(struct page *page, const char *list); /* NULL: no such list */
/* Why no email reaches them; "" if it does. */
const char *people_unreachable(const json_t *person);
/* A new model of a table's row. */
json_t *people_row_model(struct page *page, const json_t *person);
json_t *people_hours_model(struct page *page, const json_t *person, const json_t *entry);
json_t *people_waiver_model(struct page *page, const json_t *person, const json_t *waiver);
json_t *people_row_models(struct page *page, const json_t *people);
/* Whether an endorsement of theirs lapsed by a missed renewal, so that it can be brought back. */
bool people_is_overdue(const json_t *person);
/* A bar with three shares, as HTML. */
const char *people_shares(struct page *page, const int64_t counts[static 3],
                          const char *const labels[static 3]);
/* Frees the sheet.  The field "format" can ask for CSV. */
void people_download(struct page *page, const char *name, struct wf_sheet **sheet);
/* The same for a sheet that is written already; without bytes, that has failed. */
enum wf_sheet_format people_format(struct page *page);
void people_download_file(struct page *page, const char *name, enum wf_sheet_format format,
                          struct wf_bytes file);

/* people_lists.c: adds a row of our own cells, separated by "|". */
void people_sheet_row(struct wf_sheet *sheet, const char *cells);
/* A download of people ends with a column that marks those who are kept off the registry.  An import reads it. */
const char *people_unlisted_heading(void);
void people_mark_unlisted(struct wf_sheet *sheet, bool is_unlisted);
/* For rows that do not say so themselves: {ID: true}. */
json_t *people_unlisted(struct page *page);

/* workbook/people_workbook.c: a new list of what "Download everything" leaves out, each a {text}. */
json_t *workbook_left_out(void);

/* ---- people_deadlines.c ---- */
void people_deadlines_today(struct page *page, const json_t *summary);
const char *people_deadline_title(const char *list); /* NULL: it is no list of a deadline */
/* Adds what renewal needs to choose such a list. */
void people_deadline_ask(struct page *page, const char *list, json_t *asked);

/* account/person_account.c: adds the statement.  The model has its "files" and "payments" already. */
void person_add_account(struct page *page, json_t *model, const json_t *person);
/* The name of an entry of an account; NULL for a payment and for its return. */
const char *person_account_item(const char *item);
/* The name of an entry of an application's account. */
const char *person_file_item(struct page *page, const json_t *entry);
/* person_story.c: adds the history.  It comes last, since the model says what can be undone. */
void person_add_story(struct page *page, json_t *model, const json_t *person);

/* notices/renewal_notices.c: a new array with the person's notices about their payment and membership. */
json_t *people_notice_models(struct page *page, const json_t *person);
/* While a notice waits, the form for a payment starts with what was owed on its day, and with no date: that day says
 * nothing about a check, and today would charge a late fee for the office's own delay. */
void people_propose_from_notices(struct page *page, const json_t *person, json_t *facts);

/* ---- imports ---- */
/* import_page.c: the kind of list with this name, or else that of endorsed people. */
enum import_kind people_list_kind(const char *name);
const char *people_list_label(const char *name);
/* import_release.c: a new array with the model of people_import_offers.html for each import, newest first. */
json_t *people_imports(struct page *page);
/* The same for one; NULL if it offers nothing. */
json_t *people_import_offers(struct page *page, const char *id);
/* The last day to undo the rows that come in with that import today. */
const char *people_undo_until(struct page *page, const char *id);
/* A line on Today for each that waits for its release.  `standings` is the summary's "imports". */
void people_imports_today(struct page *page, json_t *standings);

/* ---- the pages ---- */
page_f renewals_page, renewal_notices_page, people_bulk_page;
page_f people_page, person_page, person_act_page, person_join_page, people_today;
page_f inactive_page;
void inactive_today(struct page *page, const json_t *summary);
page_f person_copy_page, person_copy_download, person_credential_download, person_erase_page,
    person_undo_erasure, person_erasures_today;
page_f person_undo_join, person_joins_today;
/* person_reversals.c: a new array with a model for each correction of this person that a portal has changed back. */
json_t *people_reversals(struct page *page, const json_t *person);
/* What the person's page and the result of a join both show. */
json_t *person_summary_model(struct page *page, const json_t *person);
/* Adds the records that were joined into this one, and to the model's "files" their applications, which still carry the ID
 * of the record that they were made under. */
void person_add_ended(struct page *page, json_t *model, const json_t *person);
/* person_history_claims.c: the rows of the other records that match `typed`, or if that is "" the person's claim or name.
 * NULL: not yet. */
const json_t *person_join_candidates(struct page *page, const json_t *person, const char *typed);
/* Adds "claim" if the person says that they have an earlier record. */
void person_add_history_claim(struct page *page, json_t *model, const json_t *person);
void person_history_claim_today(struct page *page, struct staff_todo todo);
/* person_join_orders.c: a new array with a model for each join of this record that waits or has failed. */
json_t *person_join_orders(struct page *page, const char *id);
bool person_awaits_join(struct page *page, const char *id);
page_f lists_page, lists_download, workbook_download, figures_page, figures_explained_page,
    figures_list_page;
page_f import_page, import_sample, import_act_page;

/* ---- person_ends.c ---- */
/* The words for why an endorsement ended; NULL if staff recorded no ending. */
const char *people_ending(const json_t *endorsement);
void people_ends_facts(struct page *page, json_t *facts, const json_t *person);
void people_add_ends(struct page *page, json_t *model, const json_t *person);

/* The applications that a filter finds, each with the name of its stage; NULL: no answer yet. */
json_t *people_files_by(struct page *page, const char *filter, const char *value);

#endif

/* applications.h - the pages of applications and reviews.  intake/read/application_members.def has what intake answers. */
#ifndef APPLICATIONS_H
#define APPLICATIONS_H

#include "staff_form.h"

page_f applications_list, applications_search,
    applications_today; /* applications_list.c, applications_today.c */
page_f applications_chosen, applications_reviewers, applications_assign; /* applications_bulk.c */
page_f applications_page, applications_note, applications_raters, applications_exceptions,
    applications_enter; /* applications_page.c */
page_f applications_decision, applications_check, applications_record, applications_correction,
    applications_undo; /* applications_decision.c */
page_f applications_reviews, applications_review, applications_send_review,
    applications_undo_review, applications_hand_back; /* applications_review.c */
page_f applications_form, applications_paper, applications_supervisor,
    applications_named; /* applications_form.c */
page_f applications_advising, applications_advise,
    applications_answer_question; /* applications_advice.c */
page_f applications_confirm;      /* applications_confirm.c */

enum { APPLICATIONS_WHY_MAX = 4000, APPLICATIONS_WORDS_MAX = 1400 }; /* bytes, as in fields.def */

/* ---- applications_model.c ---- */

/* The file of the route as a model that the page may add to.  NULL: return, since it has not come or the answer is
 * settled. */
json_t *applications_open(struct page *page);
/* Asks for a `part` of that file: "evidence", "log", "trial", "redated", or "after" for the head once more, after
 * an act.  NULL: not yet. */
json_t *applications_part(struct page *page, json_t *arguments);
/* An optional question about any file: for a `part`, or with NULL for its head. */
const struct page_answer *applications_try(struct page *page, const char *id, const char *part,
                                           unsigned number);
/* Asks for a list, and takes the arguments.  The page may change the answer.  NULL: not yet. */
json_t *applications_ask_list(struct page *page, json_t *arguments);
/* For a download, which dresses a few rows at a time so that other pages come between. */
json_t *applications_ask_bare_list(struct page *page, json_t *arguments);
json_t *applications_dressed(struct page *page, const json_t *answer); /* a copy */
/* Throughout the value, adds the words that application_members.def names for dates and people, and `verdict` and
 * `tone` beside a `decision`. */
void applications_dress(struct page *page, json_t *value);
const char *applications_person(struct page *page,
                                const char *person); /* their name, or else their ID */
/* Draws a model that the page keeps. */
void applications_show(struct page *page, const char *template_name, const char *title,
                       json_t *model);
const char *applications_address(struct page *page, const char *id);
const char *applications_url(struct page *page, const char *rest); /* of the route's file */
/* The entry in the Record about the route's file. */
void applications_log(struct page *page, struct staff_record_entry logged);
/* Sends a FileAct to the route's file, and takes the data. */
bool applications_act(struct page *page, json_t *data);
/* A text of several lines; `if_empty` is NULL if it is optional. */
const char *applications_prose(struct page *page, const char *name, size_t max,
                               const char *if_empty);

/* From labels.def; "" for an unknown code. */
const char *applications_name(const char *group, const char *code);
/* [{value, label, chosen}] */
json_t *applications_choices(const char *group, const char *chosen);
json_t *applications_endorsements(struct page *page, const char *chosen);
/* With its ages, if both age lines have the same title. */
const char *applications_title(struct page *page, int category, int line);
const char *applications_stage_name(const json_t *row);
/* What someone did, for a dressed step of the log that has "did". */
const char *applications_format_act(struct page *page, const json_t *entry);
/* Whom a row waits for, in a few words. */
const char *applications_format_wait(struct page *page, const json_t *row);

/* ---- parts of a file's pages; each adds to its model ---- */

/* applications_form.c */
extern const struct staff_row applications_forms[];
const struct page_answer *applications_send_act(struct staff_form *form, struct page_call call);
int64_t applications_owed(struct page *page, const json_t *file);
const char *applications_format_owed(struct page *page, const json_t *file);
/* The rows that make the waiver of a fee a scholarship, for one file or many.  The fact "most_owed" is the most that
 * one of them owes. */
#define SCHOLARSHIP                                                                                \
    OFFER(money, "amountMinor", "", "Amount that it covers",                                       \
          "Only for a fee. Leave it empty to cover all that is owed.", .due = "most_owed")         \
    OFFER(detail, "fund", "", "Fund",                                                              \
          "The grant or scholarship that pays. Write it the same way each time, and name no "      \
          "applicant.",                                                                            \
          .max = WF_MAX_file_act_fund)                                                             \
    OFFER(recent_day, "untilOn", "", "Day of the award",                                           \
          "For the report to the funder. Leave it empty for today.")

/* applications_entry_form.c */
extern const struct staff_field detail_field, description_field, edited_field, competencies_field;
extern const struct staff_field week_field, day_or_month_field;
/* The last row of supervision offers to divide one that lasted too long, and its act then sends both parts. */
extern const struct staff_field division_field;
bool applications_send_divided(struct staff_form *form, struct page_call call);
void applications_start_edit(const struct staff_form *form);

/* applications_endorsed.c.  For a form about a rater or a provider, adds the facts about them.  `forms` is the URL under which
 * those forms are.  False: not yet, or the page is answered. */
bool applications_is_about_named(const char *form);
bool applications_add_named(struct page *page, json_t *facts, const char *person,
                            const char *forms);
extern const struct staff_field endorsed_field;

/* applications_waiting.c.  Adds `hours_waiting` if renewers wait for the answer about this provider.  False: not yet. */
bool applications_add_waiting(struct page *page, json_t *facts, const char *provider);
/* Adds what those hours come to by a link to someone with these periods, which may be NULL. */
void applications_add_link_outlook(struct page *page, json_t *facts, const json_t *periods);
/* Adds `if_saved`: what those hours come to if this form is saved. */
void applications_add_if_saved(const struct staff_form *form);
/* A new {waiting_amount, waiting_days, waiting_since} of some entries {from, until, rsc}. */
json_t *applications_sum_waiting(struct page *page, const json_t *entries);
/* The last row of a form that confirms, vets, or links a provider.  It asks before hours that wait are left out. */
extern const struct staff_field waiting_field;
/* An answer to the notice "item".  Its form has {{>applications_seen.html}}. */
extern const struct staff_field answer_field;

/* people/provider/provider_rule.c.  What the coordinator says of the provider.  Category 0 is a vetting. */
struct provider_answer {
    int category;
    wf_date from, until;
};
/* Why an entry {from, until} would not count for one of the endorsements in the renewer's row, or NULL. */
const char *provider_why_not(struct page *page, const json_t *renewer, const json_t *entry,
                             const struct provider_answer *answer);

/* applications_competencies.c.  The items of the file's list; NULL until they have come. */
json_t *applications_competencies(struct page *page);
/* A new list of the items by area. */
json_t *applications_areas(json_t *items);
void applications_check_competencies(json_t *items, const json_t *codes);
const char *applications_read_marks(struct page *page, const json_t *items);
/* What the reviewers who do not approve ask of the applicant: their words, and the items that they left unchecked. */
const char *applications_format_requests(struct page *page, const json_t *items,
                                         const json_t *reviews);
bool applications_asks_for_met(const json_t *items, const char *marks, const char *words);
/* The words, with a fresh list of the items that the marks leave unchecked after them. */
const char *applications_format_unmet(struct page *page, const json_t *items, const char *marks,
                                      const char *typed);
/* After applications_add_evidence.  With marks, the reader can change them.  False: not yet. */
bool applications_add_competencies(struct page *page, json_t *file, const char *own_marks);

/* applications_advice.c.  Adds the advisor's comments, and whether the advisor can write any. */
void applications_add_advice(struct page *page, json_t *file);

/* applications_entries.c.  Adds the file's `groups` of entries, and its `changes` since the last round. */
void applications_group_entries(struct page *page, json_t *file);
const char *applications_entry_name(const json_t *entry);
/* Whether that time is after the last round, and whether other entries name the competency now than then. */
bool applications_is_new(const json_t *file, wf_time at);
bool applications_has_shifted(const json_t *file, const json_t *item);

/* A copy of the file's entries; NULL until all have come. */
json_t *applications_entries(struct page *page);
bool applications_add_evidence(struct page *page, json_t *file); /* false: not yet */
/* Asks early for the competencies and the documents, and has applications_add_evidence show the documents with their entries. */
void applications_ask_beside_evidence(struct page *page, json_t *file);
/* Adds `lapses`: the person's lapsed endorsements, which a reinstatement could bring back. */
void applications_add_lapses(struct page *page, json_t *model, const char *person);
/* Adds "other_way" if the person's own page has a request for reinstatement, or money for one. */
void applications_add_request(struct page *page, json_t *model, const char *person);
/* Whether the text repeats several words in a row of what a rater wrote. */
bool applications_quotes_rating(struct page *page, const json_t *file, const char *text);
/* Reading the ratings is recorded. */
void applications_add_ratings(struct page *page, json_t *file);
/* Adds a line to a story, and returns it.  The newest is first; of two at the same time, the one that was added first. */
json_t *applications_add_line(struct page *page, json_t *lines, wf_time at, const char *text);
void applications_add_story(struct page *page, json_t *file);

/* ---- what the forms of a decision and of a review share (applications_decision.c) ---- */

/* Fills the form with what was last recorded or saved. */
void applications_fill_verdict(struct page *page, json_t *file);
/* A FileAct with the form's decision, reasons, and the state it saw.  Notes what is missing unless it is a draft. */
json_t *applications_read_verdict(struct page *page, const json_t *file, const char *kind);

/* In words, how long a membership lasts. */
const char *applications_through(struct page *page, const char *day, bool is_enough);

#endif

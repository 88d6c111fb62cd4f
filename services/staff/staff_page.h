/* staff_page.h - all that a page of the workspace needs.  SPEC 2.
 *
 * A page is one function that reads straight down.  When it asks for something that has not come yet, it gets
 * nothing, what it sends is dropped, and it runs again from the top once all its answers are there.  So a page
 * has no effects but through these functions, and asks the same in each run.
 *
 *     static void give_time(struct staff_page *page)
 *     {
 *         wf_date until = staff_date_field(page, "until");
 *         staff_record(page, &(struct staff_record_entry){.what = TEXT_GAVE_TIME, .about = about, .reason = staff_reason(page)});
 *         if (staff_act(page, &(struct staff_call){.message = ..., .to = ..., .data = json_pack(...)})->is_ok)
 *             staff_done(page, staff_url(page, "/applications/%s", page->id), TEXT_TIME_GIVEN);
 *         else
 *             show_time_form(page);      with the problems on top, and all that was typed
 *     }
 *
 * Whatever these functions return belongs to the page and lives at least until the run ends. */
#ifndef STAFF_PAGE_H
#define STAFF_PAGE_H

#include "wf_locale.h"
#include "wf_member.h"
#include "wf_policy.h"
#include "wf_staff.h"
#include "wf_worker.h"

#define STAFF_PRINTF(at) __attribute__((format(printf, at, (at) + 1)))

/* Session, role, association, and the form's token are checked before a page runs. */
struct staff_page {
    struct wf_worker *worker;
    struct wf_store *intake; /* reads only the associations' branding */
    const struct wf_policy_book *book;
    const struct wf_association *policy; /* NULL under /staff/ops */
    const char *association;             /* its code, or STAFF_OPS */
    const char *locale;
    const char *id, *second_id; /* the {} of the route: valid ids (wf_id_is_valid), or "" */
    enum staff_role role;       /* the one role in which this page is used */
    const char *account;        /* who is signed in */
    const char *person;         /* their id in applications, as a reviewer */
    const char *form_id;        /* of a POST: 32 hexadecimal digits, the same if it is sent twice */
    bool is_post;
    bool is_stand_in; /* the role is coordinator, but only for the coordinators' own cases */
    wf_time now;      /* business time, the same in each run */
    wf_date today;    /* in the association's time zone */
};
typedef void staff_page_f(struct staff_page *page);

/* ---- areas: each folder services/staff/<name>/ defines `const struct staff_area <name>_area` ---- */

enum staff_method {
    STAFF_GET,
    STAFF_POST,     /* up to 512 KiB */
    STAFF_UPLOAD,   /* a POST of up to 8 MiB */
    STAFF_PERSONAL, /* a POST about one's own account, which auditors may send too */
    STAFF_SEARCH /* a POST that changes nothing and needs no token: it keeps names out of addresses */
};
struct staff_route {
    enum staff_method method;
    const char *pattern; /* "/A/applications/{}", "/ops/dead"; A stands for the association */
    unsigned roles;      /* enum staff_role bits; auditors never POST */
    staff_page_f *serve;
};
/* An entry of the menu on top, or of the page More.  Shown to those whom its route lets in. */
struct staff_link {
    enum { STAFF_MENU, STAFF_MORE_LISTS, STAFF_MORE_ASSOCIATION, STAFF_MORE_PEOPLE } where;
    int order;                       /* Today is 10, More and Record are 90 */
    const char *path, *label, *hint; /* path as in a route */
};
struct staff_area {
    const struct staff_route *routes; /* end with {0}; the first that matches serves */
    const struct staff_link *links;   /* end with {0}; may be NULL, as may the rest */
    staff_page_f *today;              /* calls staff_todo and staff_beside */
    bool is_for_stand_ins;            /* its lines of Today are theirs too */
    staff_page_f *frame; /* before each page that is shown: staff_alarm, staff_place_name */
    wf_time (*turn)(struct wf_worker *worker, wf_time monotonic); /* as wf_domain.turn */
};

/* ---- asking and acting ---- */

struct staff_call {
    enum wf_message message;
    const char *to;    /* "intake/application/N", or "intake" with `instance` */
    unsigned instance; /* below staff_instances() */
    const ProtobufCMessage *payload;
    json_t *data; /* taken.  In place of the payload: its JSON, as a portal would publish it */
    unsigned
        number; /* tells apart acts of one form with the same message and address; a question with
                            another number is asked anew */
    wf_time delay;     /* ms to wait before it is sent */
    wf_time patience;  /* ms to wait for its answer; 0: ten seconds */
    bool is_dry;       /* an act is judged and nothing is written */
    bool is_optional;  /* the page deals with a failure itself, as in bulk acts */
    const char *field; /* of the form: where an act's refusal is shown; NULL: only on top */
};
struct staff_answer {
    bool has_come;
    bool
        is_ok; /* answered; of an act: applied, held, or unchanged, now or when it was first sent */
    bool is_unchanged;
    enum wf_reply reply;
    const char *reason, *text; /* code and sentence of a failure; else "" */
    struct wf_bytes payload;
    json_t *json; /* the payload if it is JSON text; else NULL */
};

/* Asks a question whose payload is a StaffQuestion (staff.proto), filled in here; `arguments` is taken and may be
 * NULL.  The owner answers with JSON text.  NULL: it has not come, so return, or ask for more first.  If the owner
 * says that it is the asker's own case, a page says so.  If it
 * says NOT_FOUND or DENIED the answer is the page of nothing; on other failures, a page that says to try again. */
json_t *staff_ask(struct staff_page *page, enum wf_message message, const char *to,
                  json_t *arguments);
/* The same of each instance of the message's service: an array of their answers. */
json_t *staff_ask_all(struct staff_page *page, enum wf_message message, json_t *arguments);
/* Any question.  Never NULL.  For a StaffQuestion, `data` is its arguments. */
const struct staff_answer *staff_query(struct staff_page *page, const struct staff_call *call);
/* NULL unless the answer is ok and is such a message. */
const void *staff_unpack(struct staff_page *page, const struct staff_answer *answer,
                         const ProtobufCMessageDescriptor *descriptor);
unsigned staff_instances(const struct staff_page *page, enum wf_service service);
bool staff_is_waiting(const struct staff_page *page);

/* Name and address of a person or a staff account; "" until they have come, and for no one.  All of one run are
 * one question.  Pass only ids that an owner gave you.  Operations gets only those of staff. */
const char *staff_name(struct staff_page *page, const char *person);
const char *staff_email(struct staff_page *page, const char *person);
/* [{"account", "person", "name", "email", "role"}]: who has one of these roles here.  NULL: not yet. */
json_t *staff_colleagues(struct staff_page *page, unsigned roles);

/* A view of intake/account/own_answers.c about this account; takes `arguments`, which may be NULL. */
json_t *staff_own_view(struct staff_page *page, const char *account, const char *view,
                       json_t *arguments);
/* True if the answer refuses the asker's own case, or a record with their name. */
bool staff_is_own_case(const struct staff_answer *answer);

/* The form's entry in the Record: say it before the acts.  It is stored before the first act leaves, and completed
 * with how many went through.  If another form changed `about` since this one was drawn, no act leaves, and the
 * form's problems say who did what. */
struct staff_record_entry {
    const char *what;     /* "Gave more time"; no names, since operations reads it */
    const char *about;    /* "application/N", "person/N", or NULL */
    const char *reason;   /* or NULL */
    const json_t *people; /* or NULL: rows with the "id" of each person whom the reason may name */
    const char
        *undoes; /* the `what` of the latest entry about the same, which is then marked; or NULL */
    const char *association; /* under /staff/ops: whose Record also gets it; or NULL */
};
void staff_record(struct staff_page *page, const struct staff_record_entry *logged);
/* After the acts: the Record of this association gets the entry too. */
void staff_record_also(struct staff_page *page, const char *association);
/* Replaces the count of acts in the entry: "All 7 went through." */
void staff_record_result(struct staff_page *page, const char *sentence);

/* Sends an act once, however often the page runs or the form is sent, and waits for its final result.  Never NULL.
 * Nothing leaves while the form has a problem or a question is open.  A failure becomes a problem of the form.
 * Acts of one run leave in order without waiting for each other, so a bulk act is a loop. */
const struct staff_answer *staff_act(struct staff_page *page, const struct staff_call *call);

/* An act that only keeps books, such as noting that ratings are read.  It leaves in a GET too, and whatever
 * problems the form has; it does not count for the entry in the Record, and its failure is the page's to deal with. */
const struct staff_answer *staff_own_act(struct staff_page *page, const struct staff_call *call);

/* ---- what was typed: the form's fields, then the address's query ---- */

const char *staff_field(struct staff_page *page, const char *name); /* trimmed; "" if absent */
json_t *staff_fields(struct staff_page *page, const char *name);    /* all values: checked boxes */
/* A line of the summary on top, linked to the element whose id is `field` (may be NULL). */
void staff_problem(struct staff_page *page, const char *field, const char *sentence);
bool staff_has_problems(const struct staff_page *page);
/* These note a problem if the field is empty, longer than `most` bytes, or no date (then WF_NO_DATE). */
const char *staff_required(struct staff_page *page, const char *name, size_t most,
                           const char *if_empty);
const char *staff_reason(struct staff_page *page); /* the field that {{&reason_field}} draws */
wf_date staff_date_field(struct staff_page *page, const char *name);

struct staff_file {
    const char *name;
    struct wf_bytes bytes; /* empty: none was chosen */
};
struct staff_file staff_upload(struct staff_page *page, const char *field);
const char *staff_hidden(struct staff_page *page, const char *name, const char *value); /* HTML */
/* Hidden inputs that bring the same file along with the next form, which is multipart too. */
const char *staff_carry_upload(struct staff_page *page, const char *field);

/* ---- answering: the first of these in a run that waits for nothing counts ---- */

/* Draws templates/<name> of any area inside the layout, and takes the model.  Templates also have:
 *   {{base}}                   "/staff/A"; {{here}} is this page's path
 *   {{#can_act}}               around each button, and each link to a form: false for auditors
 *   {{&form}}                  inside each <form method="post">
 *   {{&reason_field}}          label, hint, input, and error of the field "reason"
 *   {{typed_X}}                what was sent as field X, else the model's own typed_X, else ""
 *   {{&error_X}} {{&invalid_X}}   the problem of field X as a paragraph; the attributes for its input
 * Boxes, radio buttons, and options are checked as they were sent.  A model with "narrow" gets the
 * narrow layout.  An area's *.css is part of the style sheet; style attributes do not work. */
void staff_show(struct staff_page *page, const char *name, const char *title, json_t *model);
/* {{&error_X}} and {{&invalid_X}}, for fields that come from a table. */
const char *staff_error_of(struct staff_page *page, const char *field);
const char *staff_invalid_of(struct staff_page *page, const char *field);
/* A part of a page, for {{&part}}.  Borrows the model. */
const char *staff_render(struct staff_page *page, const char *name, json_t *model);
/* Leads to `url`, which shows the sentence (may be NULL) once. */
void staff_done(struct staff_page *page, const char *url, const char *sentence);
/* The same with an Undo button, which posts to `undo_url`. */
void staff_done_undo(struct staff_page *page, const char *url, const char *sentence,
                     const char *undo_url);
/* With a NULL file name the browser shows it in place.  Any other is an entry in the Record, and leaves only once that
 * is stored: the page's own entry in the Record, or one with the file's name, which must not be a person's. */
void staff_download(struct staff_page *page, const char *file_name, const char *type,
                    struct wf_bytes bytes);
void staff_not_found(struct staff_page *page);

/* Paging by ?page=: how many rows come before this page, and the links for {{&pages}}, which keep the filter. */
enum { STAFF_PAGE_ROWS = 50 };
size_t staff_offset(struct staff_page *page);
const char *staff_pages(struct staff_page *page, size_t total);

/* ---- Today, and the frame ---- */

struct staff_todo {
    const char *
        key; /* "decide/N": no names.  With another key or `since`, a line that was set aside is back */
    const char *title, *detail, *url;
    const char *button, *button_url;
    wf_time since; /* waits since; 0: unknown */
    wf_date due;   /* 0: no deadline */
};
void staff_todo(struct staff_page *page, const struct staff_todo *todo);
enum staff_side { STAFF_CHANGED, STAFF_OTHERS, STAFF_DATES };
struct staff_beside {
    enum staff_side side;
    const char *label, *url, *figure; /* "Raters", its list, "7 files"; the last two may be NULL */
    wf_date date;                     /* of STAFF_DATES */
};
void staff_beside(struct staff_page *page, const struct staff_beside *line);
wf_time staff_last_visit(const struct staff_page *page); /* STAFF_CHANGED counts from here */
/* A line above the page; `more` and `url` may be NULL. */
void staff_alarm(struct staff_page *page, const char *headline, const char *more, const char *url);
/* A question above the page, with a button that leads to its answer. */
void staff_question(struct staff_page *page, const char *question, const char *url);
void staff_place_name(struct staff_page *page, const char *name); /* in place of the policy's */

/* ---- texts and memory ---- */

const char *staff_format(struct staff_page *page, const char *format, ...) STAFF_PRINTF(2);
const char *staff_url(struct staff_page *page, const char *format, ...)
    STAFF_PRINTF(2); /* behind {{base}} */
const char *staff_say_values(struct staff_page *page, const char *text,
                             const struct wf_value *values, size_t count);
#define staff_say(page, text, ...)                                                                 \
    staff_say_values(page, text, (const struct wf_value[]){__VA_ARGS__},                           \
                     sizeof(const struct wf_value[]){__VA_ARGS__} / sizeof(struct wf_value))
wf_date staff_date_of(const struct staff_page *page, wf_time time);
const char *staff_day(struct staff_page *page, wf_date date);   /* "December 31, 2026" */
const char *staff_clock(struct staff_page *page, wf_time time); /* "5:00 p.m." */
const char *staff_age(struct staff_page *page, wf_time since);  /* "today", "9 days" */
/* By a member that is a number or a text; equal rows keep their order. */
json_t *staff_sorted(struct staff_page *page, const json_t *rows, const char *name);
json_t *staff_keep(struct staff_page *page, json_t *value); /* released when the run ends */
/* Keeps one costly thing, such as a parsed spreadsheet, from run to run. */
void staff_stash(struct staff_page *page, void *thing, void (*release)(void *thing));
void *staff_stashed(const struct staff_page *page);

#endif

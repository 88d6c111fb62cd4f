/* staff_page.h - what a page of the workspace has beside the page kit (page.h).  See SPEC.md, "Writing a page".
 *
 * Its templates also have:
 *   {{base}}            "/staff/A"
 *   {{#can_act}}        around each button, and each link to a form: false for auditors
 *   {{&form}}           inside each <form method="post">
 *   {{&reason_field}}   label, hint, input, and error of the field "reason"
 * Boxes, radio buttons, and options are checked as they were sent.  A model with "narrow" gets the narrow layout.  An
 * area's *.css is part of the style sheet; style attributes do not work. */
#ifndef STAFF_PAGE_H
#define STAFF_PAGE_H

#include "page.h"
#include "staff_json.h"
#include "wf_account.h"
#include "wf_locale.h"
#include "wf_policy.h"
#include "wf_staff.h"

#include "endorse/v1/face.pb-c.h"
#include "endorse/v1/staff.pb-c.h"

#define ACCOUNT_ACT(name) ENDORSE__V1__ACCOUNT_ACT_KIND__ACCOUNT_ACT_##name
#define RECORD_STATE(name) ENDORSE__V1__DEED_STATE__DEED_##name

/* Session, role, association, and the form's token are checked before a page runs. */
struct page {
    struct page_base web;
    struct wf_store *intake; /* reads only the associations' branding */
    const struct wf_policy_book *book;
    const struct wf_association *policy; /* NULL under /staff/ops and /staff/network */
    const char *association;             /* its code, STAFF_OPS, or STAFF_NETWORK */
    const char *locale;
    const char *id, *second_id; /* the {} of the route: valid ids (wf_id_is_valid), or "" */
    enum staff_role role;       /* the one role in which this page is used */
    const char *account;        /* who is signed in */
    const char *person;         /* their id in applications, as a reviewer */
    json_t *me;                 /* their account, as intake tells it; NULL if no one is signed in */
    bool is_stand_in; /* the role is coordinator, but only for the coordinators' own cases */
    wf_date today;    /* in the association's time zone */
};

/* ---- areas: each folder services/staff/<name>/ defines `const struct staff_area <name>_area` ---- */

enum staff_method {
    STAFF_GET,
    STAFF_POST,   /* up to 512 KiB */
    STAFF_UPLOAD, /* a POST of up to 8 MiB */
    STAFF_DOCUMENT, /* the same, but it may take minutes.  One that is too large leads to a GET with STAFF_TOO_LARGE */
    STAFF_FILES,    /* like STAFF_DOCUMENT, but up to 32 MiB */
    STAFF_PERSONAL, /* a POST about one's own account, which auditors may send too */
    STAFF_SEARCH /* a POST that changes nothing and needs no token: it keeps names out of addresses */
};
#define STAFF_TOO_LARGE "too-large"
struct staff_route {
    enum staff_method method;
    const char
        *pattern;   /* "/A/applications/{}", "/ops/dead"; A is an association, or the network */
    unsigned roles; /* enum staff_role bits; auditors never POST */
    page_f *serve;
};
/* The two routes of a form whose page and act have the same address, roles, and function. */
#define STAFF_GET_AND_POST(pattern, roles, serve)                                                  \
    {STAFF_GET, pattern, roles, serve},                                                            \
    {                                                                                              \
        STAFF_POST, pattern, roles, serve                                                          \
    }
/* An entry of the menu on top, or of the page More.  Shown to those whom its route lets in. */
struct staff_link {
    enum { STAFF_MENU, STAFF_MORE_LISTS, STAFF_MORE_ASSOCIATION, STAFF_MORE_PEOPLE } where;
    int order;                       /* Today is 10, More and Record are 90 */
    const char *path, *label, *hint; /* path as in a route */
};
struct staff_area {
    const struct staff_route *routes; /* end with {0}; the first that matches serves */
    const struct staff_link *links;   /* end with {0}; may be NULL, as may the rest */
    page_f *today;                    /* calls staff_todo and staff_beside */
    unsigned
        exam_roles; /* if any, the lines are for the first of these that the person has, and for no one else */
    bool is_for_stand_ins; /* its lines of Today are theirs too */
    bool is_for_everyone;  /* its lines are for every role that has Today */
    page_f *frame;         /* before each page that is shown: staff_alarm, staff_scope_name */
    wf_time (*turn)(struct wf_worker *worker, wf_time monotonic); /* as wf_domain.turn */
};

bool staff_is_at_ops(const struct page *page);
const struct wf_edition *staff_edition(const struct page *page); /* the rules of today */
unsigned staff_roles_here(const struct page *page); /* all that the person has at this scope */

/* ---- asking and recording ---- */

/* Name and address of a person or a staff account; "" until they have come, and for no one.  All of one run are
 * one question.  Pass only ids that an owner gave you.  Operations gets only those of staff. */
const char *staff_name(struct page *page, const char *person);
const char *staff_email(struct page *page, const char *person);
/* [{"account", "person", "name", "email", "role"}]: who has one of these roles here.  NULL: not yet. */
json_t *staff_colleagues(struct page *page, unsigned roles);
/* The same, or with `everywhere` at all scopes that the asker may see. */
json_t *staff_team(struct page *page, unsigned roles, bool everywhere);
/* [{"account", "name", "isNamed"}]: who is no longer a coordinator here, while the association's contact has their name,
 * or else only their address.  NULL: not yet. */
json_t *staff_left_contacts(struct page *page);

/* A view of intake/account/own_answers.c about this account; takes `arguments`, which may be NULL. */
json_t *staff_own_view(struct page *page, const char *account, const char *view, json_t *arguments);
/* True if the answer refuses the asker's own case, or a record with their name. */
bool staff_is_own_case(const struct page_answer *answer);
/* Tells the account whether this record is its holder's.  `number` is as in struct page_call. */
bool staff_send_account_act(struct page *page, const char *account,
                            Endorse__V1__AccountActKind kind, const char *person, size_t number);

struct wf_branding;
bool staff_read_branding(struct page *page,
                         struct wf_branding *branding); /* false: it cannot be read */
/* The courier's text for this MailRequested.  NULL: not yet, or the courier is away, which fails only the page of a
 * sample. */
const Endorse__V1__LetterShown *staff_preview(struct page *page, const ProtobufCMessage *mail,
                                              Endorse__V1__LetterPreview *preview);

/* The form's entry in the Record: say it before the acts.  It is stored before the first act leaves, and completed
 * with how many went through.  If another form changed `about` since this one was drawn, no act leaves, and the
 * form's problems say who did what. */
struct staff_record_entry {
    const char *what;     /* "Gave more time"; no names, since operations reads it */
    const char *about;    /* "application/N", "person/N", "import/N", or NULL */
    const char *reason;   /* or NULL */
    const json_t *people; /* or NULL: rows with the "id" of each person whom the reason may name */
    const char
        *undoes; /* the `what` of the latest entry about the same, which is then marked; or NULL */
    const char *association; /* under /staff/ops: whose Record also gets it; or NULL */
    bool is_independent;     /* it goes through whatever others have changed meanwhile */
};
#define STAFF_IMPORT "import/"
void staff_record(struct page *page, const struct staff_record_entry *logged);
/* After the acts: the Record of this association gets the entry too. */
void staff_record_also(struct page *page, const char *association);
/* Replaces the count of acts in the entry: "All 7 went through." */
void staff_record_result(struct page *page, const char *sentence);
/* The same after an act that its owner stored, but answered as not enough.  The entry counts it as done. */
void staff_record_kept(struct page *page, const char *sentence);

const char *staff_actor_name(struct page *page, const char *actor);
const char *staff_reason(struct page *page); /* the field that {{&reason_field}} draws */

/* For {{>mail_pace.html}}: how long `count` emails with the rank of this template take, unless they leave at once.
 * With a NULL template, there are none. */
void staff_put_mail_pace(struct page *page, json_t *model, const char *letter, size_t count);

/* ---- answering ---- */

/* With a NULL file name the browser shows it in place.  Any other is an entry in the Record, and leaves only once that
 * is stored: the page's own entry in the Record, or one with the file's name, which must not be a person's. */
void staff_download(struct page *page, const char *file_name, const char *type,
                    struct wf_bytes bytes);

/* Like page_ask(), with the `rows` of all slices (wf_slice.h). */
json_t *staff_ask_list(struct page *page, enum wf_message message, const char *to,
                       json_t *arguments);
json_t *staff_ask_rows(struct page *page, enum wf_message message, const char *to,
                       json_t *arguments); /* only its `rows` */
/* New arguments that ask such a list only for the rows of ?page=. */
json_t *staff_this_page(struct page *page);
/* Paging by ?page=: how many rows come before this page, and the links for {{&pages}}, which keep the filter. */
enum { STAFF_PAGE_ROWS = 50 };
size_t staff_page_rows(struct page *page); /* that many; with ?page=all, more than any list has */
size_t staff_offset(struct page *page);
const char *staff_pages(struct page *page, size_t total);
/* This address, at the page that has the row at `offset`. */
const char *staff_page_url(struct page *page, size_t offset);
const char *staff_all_url(struct page *page); /* this address, with all rows */
/* If a search found one row, leads to `folder` and that row's member `id`, and returns true. */
bool staff_open_only(struct page *page, const json_t *rows, const char *folder, const char *id);

/* ---- Today, and the frame ---- */

struct staff_todo {
    const char *
        key; /* "decide/N": no names.  With another key or `since`, a line that was set aside is back */
    const char *title, *detail, *url;
    const char *button, *button_url; /* NULL: it leads to `url` */
    const char *person, *name;       /* of whom the title names; their lines stand together */
    wf_time since;                   /* waits since; 0: unknown */
    wf_date due;                     /* 0: no deadline */
    bool has_ended;                  /* it tells of what ended at `since`, and comes first */
    bool is_outage;                  /* it holds up other work, and comes even before those */
    bool lacks_registrar;            /* it waits for one, and the daily email says so */
};
void staff_todo(struct page *page, const struct staff_todo *todo);
enum staff_side {
    STAFF_CHANGED,
    STAFF_OTHERS,
    STAFF_DATES,
    STAFF_FIRST_STEPS,
    STAFF_UNCHOSEN,
    STAFF_SAMPLES,
    STAFF_UNDOABLE
};
struct staff_beside {
    enum staff_side side;
    const char *label, *url, *figure; /* "Raters", its list, "7 files"; the last two may be NULL */
    wf_date date;                     /* of STAFF_DATES */
};
void staff_beside(struct page *page, const struct staff_beside *line);
wf_time staff_last_visit(const struct page *page); /* STAFF_CHANGED counts from here */
/* The last days of which Today tells.  Those from `visit` on passed after the last visit. */
struct staff_span {
    wf_date from, visit, until;
};
struct staff_span staff_deadline_span(const struct page *page);
/* A kind of deadline that has passed, or is near. */
struct staff_deadline {
    const char *name;
    bool is_past;
    const char *one, *many; /* behind the number */
    const char *detail;     /* NULL: it stands only beside the lines */
};
/* `found` is the owner's {count, first, last, fresh} for that span.  The list at `url` gets "from" and "until". */
void staff_deadline(struct page *page, const struct staff_deadline *deadline, const char *url,
                    const json_t *found);
/* A line above the page; `more` and `url` may be NULL. */
void staff_alarm(struct page *page, const char *headline, const char *more, const char *url);
/* A question above the page, with a button that leads to its answer. */
void staff_question(struct page *page, const char *question, const char *url);
void staff_scope_name(struct page *page, const char *name); /* in place of the policy's */

/* [{url, label, hint}] in their order, for this role and scope. */
json_t *staff_links(struct page *page, unsigned where);
const char *staff_home(struct page *page, const char *association, unsigned role);

/* ---- texts ---- */

const char *staff_role_name(unsigned role);
const char *staff_association_name(struct page *page, const char *association);
const char *staff_url(struct page *page, const char *format, ...)
    PAGE_PRINTF(2); /* behind {{base}} */
wf_date staff_date_of(const struct page *page, wf_time time);
const char *staff_day(struct page *page, wf_date date); /* "December 31, 2026" */
const char *staff_day_of(struct page *page, wf_time time);
const char *staff_iso(struct page *page, wf_date date);   /* "2026-12-31"; "" for 0 */
const char *staff_clock(struct page *page, wf_time time); /* "5:00 p.m." */
/* When a wait for an Undo that is `due` really ends (wf_worker_undo_end), and the earliest time of day for that. */
wf_time staff_undo_end(struct page *page, wf_time due, enum wf_undo_kind kind);
const char *staff_undo_clock(struct page *page, wf_time due, enum wf_undo_kind kind);
const char *staff_exact_clock(struct page *page, wf_time time); /* "5:00:07 p.m." */
const char *staff_age(struct page *page, wf_time since);        /* "today", "9 days" */
const char *staff_money(struct page *page, int64_t minor);
/* The table ends with a row without a name, whose value stands for all other names. */
const char *staff_look_up(const struct wf_value *table, const char *name);
/* By a member that is a number or a text; equal rows keep their order. */
json_t *staff_sorted(struct page *page, const json_t *rows, const char *name);
/* A new list with the model of each row. */
json_t *staff_models(struct page *page, const json_t *rows,
                     json_t *(*model_of)(struct page *page, const json_t *row));

#endif

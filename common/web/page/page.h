/* page.h - the one way to answer a request in gateway, desk, and workspace.
 *
 * A page is one function that reads straight down.  When it asks for something that has not come yet, it gets
 * nothing, what it sends is dropped, and it runs again from the top once all its answers are there.  So a page
 * has no effects but through these functions, and asks the same in each run.
 *
 *     static void give_time(struct page *page)
 *     {
 *         wf_date until = page_date_field(page, "until", page_days(page, WF_COMING));
 *         if (page_act(page, &(struct page_call){.message = ..., .to = ..., .data = json_pack(...)})->is_ok)
 *             page_done(page, "/applications", TEXT_TIME_GIVEN);
 *         else
 *             page_show(page, "time.html", TEXT_TITLE, model);    with the problems, and all that was typed
 *     }
 *
 * Whatever these functions return belongs to the page and lives at least until the run ends. */
#ifndef PAGE_H
#define PAGE_H

#include "http_text.h"
#include "wf_member.h"
#include "wf_typed.h"
#include "wf_worker.h"

#include <glib.h>

#define PAGE_PRINTF(at) __attribute__((format(printf, at, (at) + 1)))
enum { PAGE_HEX = 32 /* digits of a form's ID or an act's key */, PAGE_TICKETS = 8 };

/* Each program defines it, with `struct page_base web` as its first member. */
struct page;
typedef void page_f(struct page *page);

enum page_failure { PAGE_NO_FAILURE, PAGE_UNAVAILABLE, PAGE_NOTHING, PAGE_BROKEN };

/* What one run makes.  All of it is dropped when the page runs again. */
struct page_run {
    enum page_failure failure;
    const char *failure_reason; /* the owner's code, or NULL */
    const char *loading; /* if the owner is still loading, its text (wf_loading.h); else NULL */
    wf_time timeout;     /* of calls that name none; 0: the usual */
    const char *leads_to;
    struct wf_http_response response; /* status 0: none yet */
    GPtrArray *texts;
    json_t *kept, *problems;
    json_t *boxes; /* of page_ask_sure(), each a "field" and its "html" */
    bool awaits_answer, awaits_act;
    bool carries_form; /* page_carry_form() was called */
};

/* One request, from its arrival to its answer. */
struct page_base {
    struct wf_worker *worker;
    char *path, *query; /* the query as it came */
    struct http_params params;
    bool is_post;
    /* The fields are those of a form that was sent.  Without `is_post`, it is only to be shown again, as in another
     * language, and no act leaves. */
    bool has_form;
    /* Owned; NULL unless the language switch sent a form.  The kit fills these values into the page's HTML. */
    json_t *typed;
    bool is_from_elsewhere;     /* the browser says that another site sent it */
    json_t *fields;             /* name -> values: the form's, then the query's */
    wf_time now;                /* business time, the same in each run */
    wf_time began;              /* the machine's clock */
    char form_id[PAGE_HEX + 1]; /* random, but the same if a form with a token is sent twice */

    /* The program sets these. */
    const char *locale; /* of templates; NULL is English */
    const char *owner;  /* whom a form's token and the sentence after an act are bound to */
    /* The page only reads, so it ends before its next run once its visitor has gone.  A page that has sent an act
     * goes on regardless. */
    bool stops_when_gone;

    unsigned acts_ok, acts_failed, acts_unsure;
    struct page_run run;

    /* The kit's own. */
    struct page_site *site;
    page_f *serve;
    uint64_t tickets[PAGE_TICKETS]; /* a form that is sent again meanwhile gets the same answer */
    size_t ticket_count;            /* 0: the program's own work */
    json_t *headers;
    GHashTable *uploads, *calls;
    GQueue unsent;
    GList link;
    unsigned flying, runs;
    wf_time resume_at; /* monotonic */
    struct page_work *work;
    bool is_in_work;
    void *stash;
    void (*release_stash)(void *thing);
};

/* ---- asking and acting ---- */

struct page_call {
    enum wf_message message;
    const char *to;    /* "intake/application/N", or "intake" with `instance` */
    unsigned instance; /* below page_instances() */
    const ProtobufCMessage *payload;
    /* Taken.  In place of the payload: its JSON as a portal would publish it, or a StaffQuestion's arguments. */
    json_t *data;
    /* Tells apart acts of one form with the same message and address.  A question with another number is asked
     * anew. */
    unsigned number;
    const char *key;  /* an act's idempotency key; NULL: it comes from the form's ID */
    wf_time delay;    /* ms to wait before it is sent */
    wf_time timeout;  /* ms to wait for its answer; 0: ten seconds */
    bool is_dry;      /* an act is judged and nothing is written */
    bool is_optional; /* the page deals with a failure itself, as in bulk acts */
    bool is_eager;    /* a question that does not wait for the acts before it */
    bool is_list;     /* a StaffQuestion whose slices (wf_slice.h) come as one answer */
    bool
        is_unwatched; /* an act for this program itself is ok at once, and retried until it is done */
    const char *field; /* of the form: where an act's refusal is shown; NULL: only on top */
};
struct page_answer {
    bool has_come;
    bool
        is_ok; /* answered; of an act: applied, held, or unchanged, now or when it was first sent */
    bool is_unchanged;
    enum wf_reply reply;
    uint32_t retry_after_ms;
    const char *reason, *text; /* code and sentence of a failure; else "" */
    struct wf_bytes payload;
    json_t *json; /* the payload if it is JSON text; else NULL */
};

/* Any question.  Never NULL, and it lives as long as the request.  Unless the call is optional, NOT_FOUND and DENIED
 * bring the page of nothing, and other failures a page that says to try again. */
const struct page_answer *page_query(struct page *page, const struct page_call *call);
/* A StaffQuestion (staff.proto), which the owner answers with JSON text.  `arguments` is taken and may be NULL.
 * NULL: it has not come, so return, or ask for more first. */
json_t *page_ask(struct page *page, enum wf_message message, const char *to, json_t *arguments);
/* Sends an act once, however often the page runs or the form is sent, and waits for its result.
 * Never NULL.  No act is sent while the form has a problem or a question is unanswered.  A failure
 * becomes a problem of the form.  The acts of one run are sent in order without waiting for each
 * other, so a page can send many in a loop. */
const struct page_answer *page_act(struct page *page, const struct page_call *call);
/* An act for bookkeeping only, such as noting that ratings were read.  Unlike page_act(), it is
 * also sent in a GET and when the form has problems.  It does not count among the form's acts, and
 * the page must handle its failure. */
const struct page_answer *page_side_act(struct page *page, const struct page_call *call);
/* NULL unless the answer is ok and is such a message. */
const void *page_unpack(const struct page_answer *answer,
                        const ProtobufCMessageDescriptor *descriptor);
unsigned page_instances(const struct page *page, enum wf_service service);
bool page_is_waiting(const struct page *page);
/* For long work, which keeps its progress with page_stash().  page_forget() drops all answers,
 * which must have arrived.  page_pause() runs the page again after that many ms; with WF_NEVER, the
 * page sleeps until a later call gives a time. */
void page_forget(struct page *page);
void page_pause(struct page *page, wf_time delay);

/* Packs an act's payload as page_act() would.  False: it has noted a problem. */
bool page_pack(struct page *page, const struct page_call *call, struct wf_buffer *packed);

/* ---- work that would hold up other pages ---- */

struct page_work;
typedef void page_work_f(struct page_work *work, void *context);
/* Runs the function once, on a thread of its own, and returns false until it has finished.  A page
 * can have one such thread.  `context` must be the page's stash, which only the thread may touch
 * meanwhile.  Of this header, the thread may call only page_work_call() and page_work_report(). */
bool page_await_work(struct page *page, page_work_f *function, void *context);
/* Waits while the page runs `call`, as often as it takes to get all its answers, which are dropped afterward.  False: the
 * page has ended, and the thread must return. */
typedef void page_work_call_f(struct page *page, void *argument);
bool page_work_call(struct page_work *work, page_work_call_f *call, void *argument);
/* Says how far the work is, for a visitor who has to wait long.  With `all` 0, the step has no count. */
void page_work_report(struct page_work *work, const char *step, size_t done, size_t all);

/* ---- what was sent.  Control characters are spaces, and a broken escape stands for itself. ---- */

const char *page_field(struct page *page, const char *name); /* "" if absent */
json_t *page_fields(struct page *page, const char *name);    /* all values: checked boxes */
/* NULL if absent.  Only those that page_input.c lists are kept. */
const char *page_header(const struct page *page, const char *name);
/* A line of the summary on top, linked to the element whose id is `field` (may be NULL). */
void page_problem(struct page *page, const char *field, const char *sentence);
bool page_has_problems(const struct page *page);
/* Notes a problem if the field is empty, or longer than `max` bytes. */
const char *page_required(struct page *page, const char *name, size_t max, const char *if_empty);

/* A problem until the form comes back with the box checked that {{&error_X}} then shows.  If the template lacks that, the
 * box stands above the form's button.  The yes holds only for `about`, such as the day that was typed. */
void page_ask_sure(struct page *page, const char *field, const char *about, const char *question,
                   const char *yes);

/* ---- a field of each kind (wf_typed.h).  An empty one is a problem, so read an optional one only if it is filled in. ---- */

/* Makes a reader's question a page_ask_sure(), and its problem a page_problem().  Returns `typed`. */
struct wf_typed page_typed(struct page *page, const char *field, struct wf_typed typed);
/* In hundredths, or 0 with a problem. */
int32_t page_amount_field(struct page *page, const char *name,
                          struct wf_plausible_amount plausible);
int32_t page_hours_field(struct page *page, const char *name, struct wf_plausible_hours plausible);

struct wf_plausible_days page_days(const struct page *page, enum wf_period period);
/* Of <input type="date">.  WF_NO_DATE, with a problem, if the field has none. */
wf_date page_date_field(struct page *page, const char *name, struct wf_plausible_days days);
/* Of a text box: a day, a month, or a range.  Only with the locale en-US is "3/4/2022" a day, March 4. */
struct wf_typed page_written_days_field(struct page *page, const char *name,
                                        struct wf_plausible_days days, const char *locale);
/* Asks whether a day outside `days` is right. */
void page_check_day(struct page *page, const char *field, wf_date day,
                    struct wf_plausible_days days);

/* With a problem, these return what was typed.  A check's number may be empty. */
const char *page_address_field(struct page *page, const char *name);
const char *page_name_field(struct page *page, const char *name);
const char *page_check_number_field(struct page *page, const char *name);

struct page_file {
    const char *name;
    struct wf_bytes bytes; /* empty: none was chosen */
};
struct page_file page_upload(struct page *page, const char *field);
/* A field whose name ends in "[]" takes several files, even empty ones.  A new array of struct page_file. */
GArray *page_uploads(struct page *page, const char *field);
const char *page_hidden(struct page *page, const char *name, const char *value); /* HTML */
/* Before a file's field, it names the field with the encoding that was chosen (page_encoding.h). */
#define PAGE_ENCODING "encoding-"
/* Hidden inputs that bring the same file and its encoding along with the next form, which is multipart too. */
const char *page_carry_upload(struct page *page, const char *field);
/* The same for a file that the page has made. */
const char *page_carry_file(struct page *page, const char *field, struct page_file file);
/* Hidden inputs with everything that was sent. */
const char *page_carry_form(struct page *page);

/* ---- cookies and form tokens ---- */

#define PAGE_TOKEN_FIELD "form-token"
const char *page_cookie(struct page *page, const char *name); /* "" if absent */
void page_set_cookie(struct page *page, const char *name, const char *value, wf_time life);
/* A token for a form that counts as drawn at that time of the machine's clock. */
const char *page_token(struct page *page, wf_time drawn);
/* True if the form has the owner's token and is young enough.  If it is the owner's, `drawn` is set. */
bool page_has_token(struct page *page, wf_time *drawn);
/* Under the site's key. */
void page_mac(const struct page *page, const char *text, char hex[static PAGE_HEX + 1]);

/* ---- answering: the first of these in a run that waits for nothing counts ---- */

/* Draws a template inside layout.html, and takes the model.  Templates also have:
 *   [[text]]                      translated (wf_language.h)
 *   {{>other.html}}               that template in place
 *   {{here}}                      this page's path
 *   {{#has_problems}}             with {{#problems}}, each a "field" and a "sentence"
 *   {{typed_X}}                   what was sent as field X, else the model's own typed_X, else ""
 *   {{&error_X}} {{&invalid_X}}   the problem of field X as a paragraph; the attributes for its input
 * The language switch can send only one form, so a translated page breaks if two have something to type or choose.
 * The status is 200, or with problems 422, or 503 if the fate of an act is unknown. */
void page_show(struct page *page, const char *name, const char *title, json_t *model);
void page_show_status(struct page *page, unsigned status, const char *name, const char *title,
                      json_t *model);
/* Any other answer; the body is copied.  False: it does not count. */
bool page_send(struct page *page, unsigned status, const char *type, struct wf_bytes body);
/* Leads to `url`, which shows the sentence (may be NULL) once. */
void page_done(struct page *page, const char *url, const char *sentence);
/* The same with an Undo button, which posts to `undo_url`. */
void page_done_undo(struct page *page, const char *url, const char *sentence, const char *undo_url);
void page_not_found(struct page *page);
/* Reports an error on our side to operations: it logs the cause, as "key=value" pairs, and raises `page-failed` with
 * the page's route.  The page still has to answer.  Do not report an outage, which has a condition of its own. */
void page_report_failure(struct page *page, const char *format, ...) PAGE_PRINTF(2);
/* The same for a question that failed, unless its owner is busy or has found a damaged record. */
void page_report_refusal(struct page *page, enum wf_message message,
                         const struct page_answer *answer);
/* False while the page waits, has failed, or has answered. */
bool page_may_answer(const struct page *page);

/* A part of a page, for {{&part}}.  Borrows the model. */
const char *page_render(struct page *page, const char *name, json_t *model);
/* {{&error_X}} and {{&invalid_X}}, for fields that come from a table. */
const char *page_error_of(struct page *page, const char *field);
const char *page_invalid_of(struct page *page, const char *field);
const char *page_escape(struct page *page, const char *text);

/* ---- questions about a JSON array, beside FIRST_IN and ANY_IN of wf_member.h ---- */

/* clang-format off */
/* The sum and the highest of a value over all elements.  An empty array gives 0, and the sum of a test is a count. */
#define FOLD_IN(one, array, next) __extension__({                                                  \
    int64_t one##_result = 0;                                                                      \
    FOR_EACH_IN(one, array) one##_result = (next);                                                 \
    one##_result; })
#define SUM_IN(one, array, value) FOLD_IN(one, array, one##_result + (value))
#define MAX_IN(one, array, value) FOLD_IN(one, array, MAX(one##_result, value))
/* A new array of the elements that pass the test. */
#define THOSE_IN(one, array, test) __extension__({                                                 \
    json_t *one##_passed = json_array();                                                           \
    FOR_EACH_IN(one, array) if (test) wf_append(one##_passed, json_incref(one));                   \
    one##_passed; })
/* clang-format on */

/* ---- texts and memory ---- */

const char *page_format(struct page *page, const char *format, ...) PAGE_PRINTF(2);
/* Both texts, with the separator between them if neither is empty. */
const char *page_join(struct page *page, const char *first, const char *separator,
                      const char *second);
const char *page_format_values(struct page *page, const char *text, const struct wf_value *values,
                               size_t count);
#define page_format_text(page, text, ...)                                                          \
    page_format_values(page, text, (const struct wf_value[]){__VA_ARGS__},                         \
                       sizeof(const struct wf_value[]){__VA_ARGS__} / sizeof(struct wf_value))
/* These take a value, a text from g_malloc, or a buffer's content, and release it when the run ends. */
json_t *page_keep(struct page *page, json_t *value);
const char *page_own(struct page *page, char *text);
const char *page_own_buffer(struct page *page, struct wf_buffer *buffer);
/* Keeps one costly thing, such as a parsed spreadsheet, from run to run. */
void page_stash(struct page *page, void *thing, void (*release)(void *thing));
void *page_stashed(const struct page *page);

#endif

/* staff_visit.h - the inside of the workspace: the server, and one request from its arrival to its answer. */
#ifndef STAFF_VISIT_H
#define STAFF_VISIT_H

#include "page_site.h"
#include "staff_page.h"

enum { STAFF_REMEMBERED = 2048 };

struct staff_server {
    struct page_site site;
    const struct wf_policy_book *book;
    struct wf_store *intake;
    uint8_t link_key[32]; /* of sign-in links and account ids */
    int64_t restored_ms;  /* wf_restored.h */
    struct wf_buffer style;
    json_t *sent_forms; /* form id -> where it led */
    json_t
        *ops_sessions;  /* session -> its roles and when they were read, for when intake is down */
    json_t *sessions;   /* those that were good when last used, whose uploads may take minutes */
    json_t *today_read; /* association and area -> when its lines were last read */
    json_t *to_notify;  /* members whose email is still to be considered */
    wf_time notified_at,
        notified_before; /* when the last two hourly rounds of the daily email began */
    wf_time round_at;    /* monotonic: when the next one begins; 0: none is due */
    wf_time alerted_at;  /* when the last round of the email to operations began */
};

/* What one run makes.  All of it is dropped when the page runs again. */
struct staff_run {
    json_t *alarms, *wanted_names, *todos, *besides, *question;
    const char *scope_name;
    bool is_download;
    struct staff_record_entry logged;
    bool is_entry_begun; /* `logged` is stored, so further acts need not list its people */
    const char *record_result;
    unsigned acts_kept; /* answered as refused, although they are stored */
};

struct staff_visit {
    struct page page;
    struct staff_server *server;
    wf_time drawn; /* the machine's clock when the form that was sent was drawn */
    const struct staff_route *route;
    char association[STAFF_SCOPE_MAX + 1], account[STAFF_ACCOUNT_LENGTH + 1];
    uint8_t session[32]; /* SHA-256 of its secret */
    wf_time record_ended;
    json_t *names;
    GPtrArray *name_answers; /* not yet in `names` */
    bool lacks_names;
    struct {
        char *name, *type;
        struct wf_buffer bytes;
    } download; /* a file that waits for its entry in the Record, so that it is made only once */
    struct staff_run run;
};

static inline struct staff_visit *visit_of(const struct page *page)
{
    return (struct staff_visit *)page;
}

/* ---- staff_server.c ---- */
int staff_open(struct wf_worker *worker, void **service, struct wf_error *error) WF_MUST_CHECK;
int staff_listen(struct staff_server *server, struct wf_error *error) WF_MUST_CHECK;
wf_time staff_turn(void *service, struct wf_worker *worker, wf_time now);
void staff_close(void **service);
wf_time staff_wall(const struct staff_server *server);
/* Takes the value.  The oldest member makes room. */
void staff_remember(json_t *memory, const char *key, json_t *value);

/* ---- staff_visit.c ---- */
struct staff_visit *staff_visit_create(struct staff_server *server, page_f *serve);
extern const struct page_style staff_style;

/* ---- staff_routes.c ---- */
extern const struct staff_area *const staff_areas[]; /* ends with NULL */
const struct staff_route *staff_route_find(bool is_post, const char *path,
                                           char association[static STAFF_SCOPE_MAX + 1],
                                           struct http_params *params);
/* True for the pages of one case, and for those that lead there. */
bool staff_route_is_for_stand_ins(const struct staff_route *route);

/* ---- staff_gate.c ---- */
/* Checks session, role, and form, then serves the route. */
void staff_gate(struct page *page);
/* Asks for the account of the cookie.  False: not yet, or no one is signed in. */
bool staff_is_signed_in(struct page *page);
json_t *staff_ask_account(struct page *page, json_t *arguments);
const struct page_answer *staff_account_act(struct page *page, const char *account,
                                            Endorse__V1__AccountAct *act);

/* ---- staff_calls.c ---- */
page_f staff_ask_names, staff_take_names; /* after a run, and before the next */

/* ---- staff_record.c ---- */
bool staff_record_begin(struct page *page); /* true: acts may leave */
void staff_record_end(struct page *page);

/* ---- staff_answer.c ---- */
void staff_frame(struct page *page, json_t *frame, const json_t *model);
/* Says why a request was not served, with the words that were typed and, if it may help, a button to send them again. */
void staff_show_again(struct page *page, unsigned status, const char *title, const char *sentence);
void staff_show_failure(struct page *page, enum page_failure failure);

/* ---- progress/waiting.c ---- */
page_f staff_show_waiting;

/* ---- today/ ---- */
void staff_daily_turn(struct staff_server *server, wf_time monotonic);
bool staff_was_signed_in(const struct staff_server *server, const struct wf_http_request *request);

#endif

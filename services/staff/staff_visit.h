/* staff_visit.h - the inside of the kit: the server, and one request from its arrival to its answer. */
#ifndef STAFF_VISIT_H
#define STAFF_VISIT_H

#include "http_text.h"
#include "staff_page.h"
#include "wf_account.h"

#include "endorse/v1/staff.pb-c.h"

#include <glib.h>

enum {
    STAFF_HEX = 32 /* digits of a form's id or a session's secret */,
    STAFF_NAME_MOST = 120,
    STAFF_TICKETS = 8,
    STAFF_REMEMBERED = 2048
};
#define STAFF_TOKEN_FIELD "form-token"
#define ACCOUNT_ACT(name) ENDORSE__V1__ACCOUNT_ACT_KIND__ACCOUNT_ACT_##name
#define RECORD_STATE(name) ENDORSE__V1__DEED_STATE__DEED_##name

struct staff_server {
    struct wf_worker *worker;
    const struct wf_policy_book *book;
    struct wf_store *intake;
    struct wf_http *http;
    uint8_t key[32];      /* of form tokens and of the sentence after an act */
    uint8_t link_key[32]; /* of sign-in links and account ids */
    bool is_secure;       /* behind TLS */
    struct wf_buffer style;
    GQueue visits;
    json_t *sent_forms; /* form id -> where it led */
    json_t
        *ops_sessions;  /* session -> its roles and when they were read, for when intake is down */
    json_t *today_read; /* association and area -> when its lines were last read */
    json_t *to_tell;    /* coordinators whose daily email is still to be considered */
    wf_time told_hour;
};

/* What one run makes.  All of it is dropped when the page runs again. */
struct staff_run {
    GPtrArray *texts;
    json_t *kept, *problems, *alarms, *wanted_names, *todos, *besides;
    json_t *account; /* as intake tells it */
    const char *place_name;
    wf_time patience; /* of calls that name none; 0: the usual */
    bool awaits_answer, awaits_act;
    bool is_download;
    json_t *question;
    enum staff_failure {
        STAFF_NO_FAILURE,
        STAFF_UNAVAILABLE,
        STAFF_NOTHING,
        STAFF_BROKEN,
        STAFF_OWN,
        STAFF_NAMESAKE
    } failure;
    struct staff_record_entry logged;
    const char *record_result, *leads_to;
    struct wf_http_response response; /* status 0: none yet */
};

struct staff_visit {
    struct staff_page page;
    struct staff_server *server;
    staff_page_f *serve;
    uint64_t tickets[STAFF_TICKETS]; /* a form that is sent again meanwhile gets the same answer */
    size_t ticket_count;             /* 0: the program's own work */
    char *path, *query, *cookies;
    bool is_from_elsewhere;
    wf_time began, drawn; /* machine's clock: of the request, and of the form that was sent */
    const struct staff_route *route;
    struct http_params params;
    char association[STAFF_PLACE_MAX + 1], account[STAFF_ACCOUNT_LENGTH + 1];
    char form_id[STAFF_HEX + 1];
    uint8_t session[32]; /* SHA-256 of its secret */
    json_t *fields;      /* name -> values */
    GHashTable *uploads;

    GHashTable *calls;
    GQueue unsent;
    unsigned flying, runs;
    unsigned acts_ok, acts_failed, acts_unsure;
    wf_time record_ended;
    json_t *names;
    bool lacks_names;
    void *stash;
    void (*release_stash)(void *thing);
    struct staff_run run;
};

static inline struct staff_visit *visit_of(const struct staff_page *page)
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
struct staff_visit *staff_visit_create(struct staff_server *server, staff_page_f *serve);
/* Runs the page.  Unless it then waits, this answers and frees the visit. */
void staff_visit_run(struct staff_visit *visit);
void staff_visit_free(struct staff_visit *visit);
/* Takes a text from g_malloc. */
const char *staff_own(struct staff_page *page, char *text);
/* Takes the buffer's content. */
const char *staff_own_buffer(struct staff_page *page, struct wf_buffer *buffer);

/* ---- staff_routes.c ---- */
extern const struct staff_area *const staff_areas[]; /* ends with NULL */
const struct staff_route *staff_route_find(bool is_post, const char *path,
                                           char association[static STAFF_PLACE_MAX + 1],
                                           struct http_params *params);
/* True for the pages of one case, and for those that lead there. */
bool staff_route_is_for_stand_ins(const struct staff_route *route);
/* [{url, label, hint}] in their order, for this role and place. */
json_t *staff_links(struct staff_page *page, unsigned where);
const char *staff_home(struct staff_page *page, const char *association, unsigned role);

/* ---- staff_gate.c ---- */
/* Checks session, role, and form, then serves the route. */
void staff_gate(struct staff_page *page);
/* Asks for the account of the cookie.  False: not yet, or no one is signed in. */
bool staff_is_signed_in(struct staff_page *page);
json_t *staff_ask_account(struct staff_page *page, json_t *arguments);
const struct staff_answer *staff_account_act(struct staff_page *page, const char *account,
                                             Endorse__V1__AccountAct *act);
const char *staff_token(struct staff_page *page);
void staff_mac(const struct staff_server *server, const char *text, char hex[static STAFF_HEX + 1]);
const char *staff_cookie(struct staff_page *page, const char *name); /* "" if absent */
void staff_set_cookie(struct staff_page *page, const char *name, const char *value, wf_time life);

/* ---- staff_calls.c ---- */
void staff_calls_open(struct staff_visit *visit);
/* Sends what is due, and returns when the next is. */
wf_time staff_calls_send(struct staff_visit *visit);
void staff_ask_names(struct staff_page *page);
json_t *staff_team(struct staff_page *page, unsigned roles, bool everywhere);

/* ---- staff_record.c ---- */
bool staff_record_begin(struct staff_page *page); /* true: acts may leave */
void staff_record_end(struct staff_page *page);
const char *staff_actor_name(struct staff_page *page, const char *actor);

/* ---- staff_input.c ---- */
bool staff_input_read(struct staff_visit *visit, const struct wf_http_request *request);
/* Hidden inputs with everything that was sent. */
const char *staff_carry_form(struct staff_page *page);

/* ---- staff_html.c, staff_answer.c, staff_words.c ---- */
const char *staff_escape(struct staff_page *page, const char *text);
const char *staff_restore_choices(struct staff_page *page, const char *html);
/* This address, at the page that has the row at `offset`. */
const char *staff_page_url(struct staff_page *page, size_t offset);
void staff_show_status(struct staff_page *page, unsigned status, const char *name,
                       const char *title, json_t *model);
/* Says why a request was not served, with the words that were typed and, if it may help, a button to send them again. */
void staff_show_again(struct staff_page *page, unsigned status, const char *title,
                      const char *sentence);
void staff_show_failure(struct staff_page *page);
const char *staff_role_name(unsigned role);
const char *staff_association_name(struct staff_page *page, const char *association);

/* ---- today/ ---- */
void staff_daily_turn(struct staff_server *server);

#endif

/* gateway.h - the running gateway, shared by its handlers.  See SPEC.md. */
#ifndef GATEWAY_H
#define GATEWAY_H

#include "badge_cache.h"
#include "gateway_page.h"
#include "ops_metrics.h"
#include "page_site.h"
#include "portal_door.h"
#include "registry_feed.h"
#include "wf_config.h"
#include "wf_ethics.h"
#include "wf_form.h"
#include "wf_http.h"
#include "wf_json_array.h"
#include "wf_policy.h"
#include "wf_worker.h"

enum { GATEWAY_ASK_MS = 10 * 1000, GATEWAY_OPS_MS = 1000, GATEWAY_READY_MS = 5 * 1000 };

/* Each kind of visitor has its own share of connections, so that none can starve another.  A page or a form
 * holds its place for under a second, and the portals' share fits two portals with all their events unanswered. */
enum gateway_share {
    GATEWAY_PUBLIC,
    GATEWAY_RATERS,
    GATEWAY_PORTALS,
    GATEWAY_BATCHES,
    GATEWAY_OPERATIONS,
    GATEWAY_UPLOADS,
    GATEWAY_DOCUMENTS, /* of portals; each may hold 8 MiB of memory */
    GATEWAY_APPLICANTS,
    GATEWAY_OWN_DOCUMENTS /* of applicants who are signed in, and of renewers; likewise */
};

/* A read-only connection to another service's keys, and when to retry it. */
struct gateway_reader {
    struct wf_store *store; /* owned */
    bool lost;
    wf_time retry_at;
};

enum gateway_limit {
#define LIMIT(symbol, ...) LIMIT_##symbol,
#include "gateway_limits.def"
#undef LIMIT
    LIMIT_COUNT
};

struct gateway {
    struct wf_worker *worker;
    struct page_site site;
    struct page_site own_site;   /* the applicants' pages, on the same server */
    struct page_site renew_site; /* the pages behind a renewal link; likewise */
    struct gateway_reader intake, renewal;
    uint8_t person_key[32];
    char ops_token[129]; /* "": the operations pages are for this machine only */
    bool is_sandbox;
    bool is_open;            /* a local sandbox: local requests need no token */
    bool is_https;           /* public_url uses HTTPS */
    bool links_workspace;    /* a visitor of public_url can open staff_url */
    wf_time ops_links_after; /* wall time; older links are invalid */
    char mail_folder[512];
    struct mail_scan *mail_scan; /* owned; NULL until /sandbox/mail is first opened */
    struct clock_move *move;     /* owned; NULL until a portal first moves the clock */
    bool sandbox_mail;           /* no relay is set: kept mail is shown */
    const struct wf_policy_book *policies;
    struct wf_materials *materials; /* Pages call gateway_materials(). */
    struct portal_door portals;
    struct registry_feed registry;
    struct gateway_kept badges;
    struct registry_preferences *preferences; /* owned */
    struct draw_queue *drawings;              /* owned */
    struct wf_brandings *brandings;           /* owned */
    json_t *served; /* owned; intake's last answer to SERVED_ASKED, or NULL */
    struct {
        GArray *uses;   /* owned; NULL until the first */
        wf_time hit_at; /* business time of the last refusal */
    } limits[LIMIT_COUNT];
    unsigned mails_per_day; /* the relay's limit, as the courier last told it; 0: none */
    const struct wf_config *config;
    char tier[16];
    json_t *beats;          /* owned; the rows of struct wf_snapshot */
    wf_time ops_read_at;    /* monotonic */
    wf_time store_heard_at; /* monotonic; of the last answer of the store */
    uint64_t counters[GATEWAY_COUNTER_COUNT];
    wf_time monotonic; /* of this turn */
};

/* A request that the page kit serves (page.h). */
struct page {
    struct page_base web;
    struct gateway *gateway;
    struct gateway_frame frame; /* a page may change it; each run begins with `first_frame` */
    struct gateway_frame first_frame;
    const char *actor;               /* who its calls are from; NULL is no one */
    const char *applicant;           /* whose application an invoice asks about, or NULL */
    uint64_t client;                 /* as in wf_http_request */
    unsigned limits_met, limits_hit; /* a bit for each, so that all runs get the same answer */
    bool had_problems;               /* the language was switched on a form that showed some */

    struct apply_session *session; /* of an applicant's request (apply.h); owned */

    /* Of a portal's request (api.h). */
    struct portal_slot *portal_slot;
    json_t *body; /* NULL: it is no JSON object */
    bool has_credit;
    wf_time arrived; /* monotonic */
};

/* Reads keys and forms; opens nothing. */
int gateway_create(struct gateway **gateway, struct wf_worker *worker,
                   struct wf_error *error) WF_MUST_CHECK;
void gateway_destroy(struct gateway **gateway);
/* Takes the stores and listens. */
int gateway_start(struct gateway *gateway, struct wf_store **intake, struct wf_store **renewal,
                  struct wf_error *error) WF_MUST_CHECK;
/* The registry stays whole while the policies change. */
void gateway_use_rules(void *service, const void *book);
/* Reads the files beside the policies: all take effect, or none. */
int gateway_read_texts(void *service, struct wf_error *error) WF_MUST_CHECK;
/* The codes of ethics, agreements, and rating forms, with all that is published by now. */
const struct wf_materials *gateway_materials(struct gateway *gateway);
/* Call once a turn.  Returns the latest time for the next call. */
wf_time gateway_turn(struct gateway *gateway, wf_time now);

extern const struct wf_setting gateway_settings[];
extern const size_t gateway_setting_count;

/* Reads the heartbeat rows when it is time. */
void gateway_read_beats(struct gateway *gateway);

/* Continues the listing for /sandbox/mail.  Returns true while there is more to do. */
bool gateway_mail_turn(struct gateway *gateway);
void gateway_mail_close(struct gateway *gateway);

/* ---- for pages ---- */

extern const struct page_style gateway_style;
void gateway_serve_page(struct gateway *gateway, const struct wf_http_request *request,
                        const struct http_params *params, page_f *serve, bool trims);
void gateway_serve_at(struct gateway *gateway, struct page_site *site,
                      const struct wf_http_request *request, const struct http_params *params,
                      page_f *serve, bool trims);
/* Makes it an association's page, which can change its language.  `association` may be NULL. */
void gateway_page_for(struct page *page, const struct wf_association *association);
/* A form is sent to an address without a query, so the link to the other language gets the fields that say which form it is. */
void gateway_keep_place(struct page *page);
/* A person's own pages and their letters have one language.  `person` has the "id", "email", and "language" of their
 * record.  True: this request changed the language of their letters. */
bool gateway_share_language(struct page *page, const json_t *person);
/* The associations that this installation serves, and the page's own, by name: [{"id", "name"}]. */
json_t *gateway_served(struct page *page);
/* Whether that list may lack one. */
bool gateway_may_serve_more(const struct gateway *gateway);
/* For a page that exists only in English.  `here` is its place among the main links, or NULL. */
void gateway_page_in_english(struct page *page, const char *here);
/* A heading and one or two paragraphs, translated; `second` may be NULL. */
void gateway_show_message(struct page *page, unsigned status, const char *heading,
                          const char *first, const char *second);
/* Sends the body with an ETag, or 304 if the visitor has it. */
void gateway_send_tagged(struct page *page, const char *type, struct wf_bytes body,
                         const char *cache_control);

/* Whether the address answers in JSON or plain text, and not with pages. */
bool gateway_is_for_programs(const char *path);

/* ---- gateway_switch.c ---- */

/* Calls page_read(), and sets the first frame.  False: the form is cut off.  If the language switch sent the form, the
 * request is no POST, and only shows the page again. */
bool gateway_read_request(struct page *page, const struct wf_http_request *request, bool trims);
/* Whether the form was sent, or its problems are to be shown again in another language.  No act leaves in that case.
 * It is for a form that has fields which only a problem brings out. */
bool gateway_judges_form(const struct page *page);
/* Removes the query's values, which page_read() has put after the form's. */
void gateway_drop_query(json_t *fields, const char *query);

/* ---- gateway_unread.c ---- */

/* Whether the association exists, but its policy file is missing.  NULL asks that of any.  A page whose first {} names
 * such an association is never run. */
bool gateway_lacks_rules(const struct gateway *gateway, const char *association);
/* Whether a handle or number is that of an entry which is damaged, or whose association lacks its rules. */
bool gateway_is_entry_unread(const struct gateway *gateway, const char *digits);
/* Whether a call failed because its owner is away or the record is damaged.  That is no reason to say "not found". */
bool gateway_is_unread(const struct page_answer *answer);
/* Answers 503, as a page or as JSON. */
page_f gateway_show_unread;

/* ---- gateway_limits.c ---- */

/* Counts one use against a limit, once per request.  `email` is valid, or NULL for no mailbox.
 * False: the limit would be exceeded.  The second function also makes that a problem of the form,
 * and counts nothing if the form already has a problem. */
bool gateway_take(struct page *page, enum gateway_limit limit, const char *email, unsigned amount);
bool gateway_allows(struct page *page, enum gateway_limit limit, const char *email,
                    unsigned amount);
/* For a link that anyone can ask for.  If it fails, someone whom we know can still take from LIMIT_RESERVE. */
bool gateway_take_link(struct page *page, const char *email);
/* Treats the limit as reached for this request. */
void gateway_hit(struct page *page, enum gateway_limit limit);
/* The request's act was refused, so it counts only as a form. */
void gateway_give_back(struct page *page);
void gateway_limits_turn(struct gateway *gateway);

/* ---- for the handlers ---- */

/* The association in the address, if this site serves it.  The page is then that association's.  Otherwise it answers, and
 * returns NULL. */
const struct wf_association *gateway_open_association(struct page *page);

/* The machine's clock, which a sandbox does not advance. */
wf_time gateway_wall(const struct gateway *gateway);
/* The association's rules in force today. */
const struct wf_edition *gateway_edition(const struct gateway *gateway,
                                         const struct wf_association *association);

/* Its name, logo, color, and contact, at most a second old. */
const struct wf_branding *gateway_branding(const struct gateway *gateway,
                                           const struct wf_association *association);
/* Appends its logo, if it has one.  False: the store does not answer. */
bool gateway_logo(struct gateway *gateway, const struct wf_association *association,
                  struct wf_buffer *logo);

/* Records the result of a read and returns true on success.  A failure schedules a reconnect. */
bool gateway_read_went(struct gateway *gateway, struct gateway_reader *reader, int result,
                       const struct wf_error *error);

/* For handlers that answer by themselves. */
void gateway_send_problem(struct gateway *gateway, uint64_t ticket, unsigned status,
                          const char *detail, const char *field, const char *reason);
/* The frame of a page in English or Spanish.  It borrows nothing from the request.  Only operators get links to the
 * operations pages. */
struct gateway_frame gateway_visitor_frame(const struct gateway *gateway,
                                           const struct wf_http_request *request);
void gateway_send_not_found(struct gateway *gateway, const struct wf_http_request *request);
/* Puts a page in the place of a JSON problem, unless the address is one for programs. */
wf_http_refuse_f gateway_refuse;
/* May this request see the operations pages? */
bool gateway_is_operator(const struct gateway *gateway, const struct wf_http_request *request);
/* Every page of the share GATEWAY_OPERATIONS is served through this, so only to operators. */
void ops_serve(struct gateway *gateway, const struct wf_http_request *request,
               const struct http_params *params, page_f *serve);

/* Authenticates the portal.  On failure, answers the request and returns NULL. */
struct portal_slot *gateway_portal(struct gateway *gateway, const struct wf_http_request *request);

/* Every link that we did not make gets this same page, so that it reveals nothing. */
page_f rate_show_dead_link;

/* ---- the handlers, one file a part ---- */
extern const struct http_route gateway_routes[];
extern const size_t gateway_route_count;
/* The routes' functions are listed once, in gateway_routes.def. */
#define GATEWAY_ROUTE(share, post, pattern, function) http_route_f function;
#define GATEWAY_PAGE_ROUTE(share, post, pattern, function) page_f function;
#include "gateway_routes.def"
#undef GATEWAY_ROUTE
#undef GATEWAY_PAGE_ROUTE

#endif

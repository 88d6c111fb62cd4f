/* wf_http.h - HTTP server: requests one after the other on each connection, answered now or later.
 *
 * The server has one descriptor, readable when there is work, and never blocks; one thread.  The
 * handler gets a complete request that the guard has passed.  It answers with wf_http_answer, at
 * once or in a later turn, by the request's ticket; a client that has gone meanwhile is not an error.
 * The next request of the connection is read when this one has been answered.
 * See services/gateway/SPEC.md, "The HTTP server". */
#ifndef WF_HTTP_H
#define WF_HTTP_H

#include "wf_bytes.h"
#include "wf_error.h"
#include "wf_time.h"

#include <stdint.h>

struct wf_http;

enum wf_http_method { WF_HTTP_GET, WF_HTTP_HEAD, WF_HTTP_POST };

/* Valid only during the handler's call, except for the ticket. */
struct wf_http_request {
    uint64_t ticket;
    enum wf_http_method method;
    const char *path;  /* decoded, UTF-8, begins with '/', no "." or ".." segment */
    const char *query; /* as it came, behind '?'; "" if there is none */
    struct wf_bytes body;
    /* True if listener, peer, and host name are all loopback, and the peer is no forwarding proxy. */
    bool local;
    uint64_t client; /* stands for its address, also behind a trusted proxy */
    const void *connection;
};
/* NULL if absent; of several the first. */
const char *wf_http_header(const struct wf_http_request *request, const char *name);

struct wf_http_field {
    const char *name;
    const char *value;
};
enum { WF_HTTP_FIELDS_MAX = 8 };

struct wf_http_response {
    unsigned status;
    const char *type;                                /* of the body; NULL: none */
    struct wf_bytes body;                            /* copied */
    struct wf_http_field fields[WF_HTTP_FIELDS_MAX]; /* copied; ends at the first NULL name */
    bool may_be_framed;                              /* by any site */
};

typedef void wf_http_handler_f(void *context, const struct wf_http_request *request);

/* The share and client that a request counts against.  In a full share, the client with the most
 * connections loses one that the server is waiting on. */
struct wf_http_slot {
    unsigned share;      /* 0 unless said otherwise */
    uint64_t client;     /* by address unless said otherwise */
    size_t longest_body; /* as the guard has it unless less is said */
    bool decodes; /* a gzip body is unpacked, up to longest_body; other codings are refused */
    bool
        is_slow; /* its body may take minutes, as a file from a phone does; only for known senders */
};
/* Called after the headers and before the body.  It either assigns the share or answers at once, in
 * which case the body is not read. */
typedef void wf_http_admit_f(void *context, const struct wf_http_request *request,
                             struct wf_http_slot *slot);

/* Called before the server sends a refusal of its own, a JSON problem that lies in `body`.  It may put a page in its
 * place.  The request's path may be as it came, and it has no headers unless they are well formed. */
typedef void wf_http_refuse_f(void *context, const struct wf_http_request *request,
                              struct wf_http_response *response, struct wf_buffer *body);

enum { WF_HTTP_SHARES_MAX = 9 };
struct wf_http_front {
    const char *address;         /* numeric: "127.0.0.1", "::1" */
    uint16_t port;               /* 0 takes a free one */
    const char *trusted_proxies; /* "127.0.0.1, 10.0.0.0/8"; NULL: none */
    wf_http_handler_f *handler;
    wf_http_admit_f *admit;                /* NULL: everyone, in the first share */
    wf_http_refuse_f *refuse;              /* may be NULL */
    bool (*allows_cors)(const char *path); /* whether other sites may read it; NULL: none */
    void *context;
    unsigned slots[WF_HTTP_SHARES_MAX];  /* of each share */
    size_t longest_body, longest_upload; /* as in http_guard_within() */
};

/* How many requests and refusals there were: for the metrics. */
struct wf_http_counts {
    uint64_t answered[6]; /* by hundreds of the status */
    uint64_t refused;     /* of these, by the guard */
    uint64_t connections; /* with a request that is being served */
};

int wf_http_open(struct wf_http **http, const struct wf_http_front *front,
                 struct wf_error *error) WF_MUST_CHECK;
uint16_t wf_http_port(const struct wf_http *http);
int wf_http_fd(const struct wf_http *http);
/* Does pending work and returns the latest time for the next call.  Times are monotonic. */
wf_time wf_http_turn(struct wf_http *http, wf_time now);
void wf_http_answer(struct wf_http *http, uint64_t ticket, const struct wf_http_response *response);
/* False once the request is answered, or its client has hung up. */
bool wf_http_is_awaited(struct wf_http *http, uint64_t ticket);
struct wf_http_counts wf_http_counts(const struct wf_http *http);
/* Takes no new connection; those in service are answered and closed. */
void wf_http_quiesce(struct wf_http *http);
void wf_http_close(struct wf_http **http);

#endif

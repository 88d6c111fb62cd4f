/* wf_reach.h - which addresses webhooks may call. Intake refuses a URL that could never be called.
 * The HTTP client checks again at the socket, after DNS resolution, so that a name cannot resolve
 * to one address for the check and to another for the connection. */
#ifndef WF_REACH_H
#define WF_REACH_H

struct sockaddr;

/* Each allows what those before it allow. */
enum wf_reach {
    WF_REACH_PUBLIC,   /* https to the public Internet */
    WF_REACH_LOOPBACK, /* and this machine itself, also by plain http: sandboxes */
    WF_REACH_PRIVATE   /* and everything else: setting webhook_allow_private */
};

static inline enum wf_reach wf_reach_allowed(bool is_sandbox, bool allow_private)
{
    return allow_private ? WF_REACH_PRIVATE : is_sandbox ? WF_REACH_LOOPBACK : WF_REACH_PUBLIC;
}

/* What a connection needs.  Private, link-local, multicast, documentation and reserved ranges are not public, also
 * when an IPv6 address carries them. */
enum wf_reach wf_reach_of(const struct sockaddr *address, bool is_https);
/* The reach that a URL needs, judged without resolving its host. */
enum wf_reach wf_reach_of_url(const char *url);

#endif

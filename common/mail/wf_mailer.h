/* wf_mailer.h - sends one mail to one recipient. Two adapters: curl_mailer (an SMTP relay) and
 * maildir_mailer (a folder, for the sandbox). */
#ifndef WF_MAILER_H
#define WF_MAILER_H

#include "wf_bytes.h"
#include "wf_error.h"
#include "wf_time.h"

struct wf_mailer;

struct wf_mail {
    const char *id;          /* of the effect: names the file of a maildir */
    uint32_t attempt;        /* given back with the answer */
    const char *return_path; /* an address; bounces go there */
    const char *to;          /* an address */
    struct wf_bytes message; /* headers and body, lines ended by CRLF */
    bool is_test;            /* it gets a new connection, and 30 seconds in all */
    bool needs_new_token;    /* with OAuth: get a fresh token, not a cached answer */
};

enum wf_mail_result {
    WF_MAIL_ACCEPTED = 1,
    WF_MAIL_FAILED,    /* may succeed later */
    WF_MAIL_REJECTED,  /* this address or message will never be taken */
    WF_MAIL_UNCERTAIN, /* fully sent but unanswered: it may have arrived */
    /* The relay refuses all our mail, whoever the recipient is. That says nothing about this
     * letter, so it is not given up. */
    WF_MAIL_REFUSED_US
};

/* The steps of sending, in their order.  With smtps://, TLS and the certificate come before the greeting. */
enum wf_mail_step {
    WF_MAIL_STEP_NONE, /* nothing failed, or there is no relay */
    WF_MAIL_STEP_TOKEN,
    WF_MAIL_STEP_LOOKUP,
    WF_MAIL_STEP_CONNECT,
    WF_MAIL_STEP_GREETING,
    WF_MAIL_STEP_TLS,
    WF_MAIL_STEP_CERTIFICATE,
    WF_MAIL_STEP_LOGIN,
    WF_MAIL_STEP_SENDER,
    WF_MAIL_STEP_RECIPIENT,
    WF_MAIL_STEP_MESSAGE
};

enum wf_login_fault {
    WF_FAULT_NONE,
#define WF_LOGIN_FAULT(symbol) WF_FAULT_##symbol,
#include "wf_login_faults.def"
#undef WF_LOGIN_FAULT
};

enum wf_mail_limit {
    WF_MAIL_LIMIT_NONE,
    WF_MAIL_LIMIT_CONNECTIONS,
    WF_MAIL_LIMIT_RATE,
    WF_MAIL_LIMIT_DAY
};

enum { WF_MAIL_DETAIL = 40, WF_MAIL_TEXT = 400 };
struct wf_mail_answer {
    enum wf_mail_result result;
    char detail[WF_MAIL_DETAIL]; /* codes only, "550 5.1.1": a server's words repeat addresses */
    bool is_silence;             /* the relay did not answer: no connection, or a timeout */
    /* With REFUSED_US: the address may be at fault instead.  The results of other letters decide. */
    bool is_unsure;
    bool may_be_narrow;       /* with REFUSED_US: it may concern only this recipient or message */
    bool is_unfit;            /* with REJECTED: for its size or content, and not for its address */
    enum wf_mail_limit limit; /* with REFUSED_US, if the relay named one */
    enum wf_mail_step step;   /* the one that failed */
    unsigned passed; /* for a test, the bit 1 << step of each step that took place and succeeded */
    enum wf_login_fault fault; /* with REFUSED_US, if the cause is known: wf_mail_condition.h */
    char text[WF_MAIL_TEXT];   /* a refusal's raw words, or "": never store or log them */
};
typedef void wf_mail_done_f(void *context, const char *id, uint32_t attempt,
                            const struct wf_mail_answer *answer);

/* Starts sending; everything is copied.  `done` is called once, from a later wf_mailer_turn.  WF_LIMIT:
 * too many are in flight. */
int wf_mailer_send(struct wf_mailer *mailer, const struct wf_mail *mail, wf_mail_done_f *done,
                   void *context, struct wf_error *error) WF_MUST_CHECK;
/* Call once per turn of the loop.  Returns the latest monotonic time for the next call. */
wf_time wf_mailer_turn(struct wf_mailer *mailer, wf_time now);
/* Whether an answer from the relay is overdue. */
bool wf_mailer_is_stuck(struct wf_mailer *mailer);
/* Drops letters in flight without calling `done`. */
void wf_mailer_destroy(struct wf_mailer **mailer);

/* A newline in an address is an SMTP command: no control characters, spaces, quotes, brackets or separators, one '@' inside, a
 * domain in ASCII, at most 254 bytes.  A local part beyond ASCII wants a relay with SMTPUTF8. */
bool wf_mail_address_is_safe(const char *address);

struct wf_mailer_ops {
    int (*send)(struct wf_mailer *, const struct wf_mail *, wf_mail_done_f *, void *,
                struct wf_error *);
    wf_time (*turn)(struct wf_mailer *, wf_time);
    bool (*is_stuck)(struct wf_mailer *); /* NULL: never */
    void (*destroy)(struct wf_mailer **);
};
/* First member of every adapter's own struct. */
struct wf_mailer {
    const struct wf_mailer_ops *ops;
};

#endif

/* cards.h - the courier's shell for payments by card. */
#ifndef CARDS_H
#define CARDS_H

#include "courier.h"
#include "payer_core.h"
#include "wf_member.h"

#include "endorse/v1/internal.pb-c.h"
#include "endorse/v1/staff.pb-c.h"

#include <glib.h>

#define CARD_NEWS(name) ENDORSE__V1__CARD_NEWS_KIND__CARD_NEWS_##name
#define STRIPE_CHECKOUTS "/v1/checkout/sessions"

typedef int cards_answer_f(void *service, struct wf_worker *worker, const ProtobufCMessage *payload,
                           const char *id, const void *state, struct wf_buffer *reply,
                           struct wf_error *error);

/* ---- payer_codec.c, card_views.c ---- */

extern const struct wf_machine payer_machine;
int payer_decode(void *service, const ProtobufCMessage *payload, void *event,
                 struct wf_error *error);
/* Writes a paid order's rows of the workspace's lists. */
void card_list_plan(const struct payer *payer, const struct order *order, struct wf_plan *plan);
json_t *card_view(const struct payer *payer, const struct order *order);
cards_answer_f card_answer_order, card_answer_offered, card_answer_list;

/* ---- stripe_client.c ---- */

/* An association that has a key.  It lives as long as the program. */
struct stripe_account {
    struct courier *courier;
    char association[STAFF_SCOPE_MAX + 1];
    const char *key;
    const char *unfit; /* why the key must not be used here, or NULL */
    bool is_pretend;
    char refused[2][80], silent[80]; /* for status; the refusals are of reading and of writing */
    wf_time sweep_at, deep_sweep_at; /* business time; WF_NEVER during a sweep */
};
struct stripe_answer {
    enum { STRIPE_OK, STRIPE_SILENT, STRIPE_REFUSED } result;
    int status;
    const json_t *json;
    const char *detail; /* "403", "timeout": never Stripe's words, which may quote the key */
};
typedef void stripe_done_f(struct stripe_account *account, void *context,
                           const struct stripe_answer *answer);

/* NULL: the association has no key. */
struct stripe_account *stripe_account_of(struct courier *courier, const char *association);
bool cards_are_offered(const struct courier *courier, const char *association);
/* A GET, or with a `form` a POST.  The context is copied, and `done` is called once. */
void stripe_call(struct stripe_account *account, const char *path, const char *form,
                 stripe_done_f *done, const void *context, size_t size);
void stripe_report(struct courier *courier);

/* ---- card_orders.c, card_sweep.c, card_test.c ---- */

struct card_job {
    char association[STAFF_SCOPE_MAX + 1], application[WF_ID_MAX + 1];
    struct order order;
};
/* Makes the order's next call, to Stripe or to intake, and reports the result to the payer's machine. */
void card_perform(struct courier *courier, const struct card_job *job);
/* The form that creates the order's checkout. */
char *card_checkout_form(const struct courier *courier, const struct card_job *job);
/* The order that a checkout or a payment intent carries, if it is ours.  Free it with protobuf-c. */
Endorse__V1__CardOrder *card_order_in(const struct stripe_account *account, const json_t *object);
/* False unless the checkout is ours and paid. */
bool card_report_paid(const struct stripe_account *account, const json_t *checkout);
void card_report(struct courier *courier, const char *order, Endorse__V1__CardNews *news);

enum stripe_list { STRIPE_PAYMENTS, STRIPE_REFUNDS, STRIPE_DISPUTES, STRIPE_LISTS };
extern const char *const stripe_list_paths[STRIPE_LISTS]; /* each ends inside its query */
/* Returns the latest monotonic time for the next call. */
wf_time cards_turn(struct courier *courier, wf_time now);
cards_answer_f card_answer_test;

#endif

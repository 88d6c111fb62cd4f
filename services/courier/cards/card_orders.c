/* Makes the calls that a card order needs, when the payer's machine (payer_core.c) asks for one.  By the order's state,
 * card_perform creates a checkout at Stripe, checks or closes it, or sends the next paid fee to intake.  Each result
 * goes back to the machine as a CardNews message.  A checkout carries a sealed copy of its order, so a payment can be
 * recorded even if a restore has lost the order. */
#include "cards.h"

#include "courier_acts.h"
#include "wf_config.h"
#include "wf_keyring.h"
#include "wf_results.h"
#include "wf_seal.h"

#include "card_texts.def"

#define RESULT(kind) ENDORSE__V1__RESULT_KIND__RESULT_KIND_##kind
/* We close a checkout after an hour.  This ends it if we cannot. */
static const wf_time expires_after = 2 * WF_HOUR;

void card_report(struct courier *courier, const char *order, Endorse__V1__CardNews *news)
{
    g_autofree char *payer = g_strndup(order, CARD_PAYER_LENGTH);
    unsigned instances = wf_config_instances(courier->config, WF_COURIER);
    news->order_id = order;
    /* Every instance sweeps the whole account, and takes only its own payers' news. */
    if (wf_partition(payer) % instances == wf_config_number(courier->config, "instance"))
        courier_submit(courier->worker, WF_MESSAGE_CARD_REPORTED, "payer", payer, order,
                       &news->base);
}

static void report(struct courier *courier, const struct card_job *job,
                   Endorse__V1__CardNewsKind kind, const char *id, const char *url)
{
    Endorse__V1__CardNews news = ENDORSE__V1__CARD_NEWS__INIT;
    news.kind = kind;
    news.id = id;
    news.url = url;
    card_report(courier, job->order.id, &news);
}

/* ---- the sealed copy of an order, which Stripe keeps for us and cannot read ---- */

static char *seal_order(const struct courier *courier, const struct card_job *job)
{
    const struct order *order = &job->order;
    Endorse__V1__CardOrder copy = ENDORSE__V1__CARD_ORDER__INIT;
    Endorse__V1__CardFee fees[ORDER_FEES], *list[ORDER_FEES];
    struct wf_buffer packed = {0}, sealed = {0};
    char day[WF_DATE_TEXT];
    wf_date_format(order->on, day);
    for (int32_t i = 0; i < order->fee_count; i++) {
        endorse__v1__card_fee__init(list[i] = &fees[i]);
        fees[i].kind = (Endorse__V1__FeeKind)order->fees[i].kind;
        fees[i].amount_minor = order->fees[i].amount_minor;
    }
    copy.order_id = order->id;
    copy.association = job->association;
    copy.person_id = order->person;
    copy.application_id = job->application;
    copy.currency = order->currency;
    copy.ordered_on = day;
    copy.fees = list;
    copy.n_fees = (size_t)order->fee_count;
    wf_pack(&copy.base, &packed);
    wf_seal(wf_keyring_newest(courier->person_key, WF_KEY_SEALS), "card order",
            wf_buffer_bytes(&packed), &sealed);
    char *text = g_base64_encode(sealed.data, sealed.length);
    wf_buffer_fini(&packed);
    wf_buffer_fini(&sealed);
    return text;
}

Endorse__V1__CardOrder *card_order_in(const struct stripe_account *account, const json_t *object)
{
    struct wf_buffer packed = {0};
    gsize length = 0;
    g_autofree guchar *sealed =
        g_base64_decode(wf_text_in(json_object_get(object, "metadata"), "endorse"), &length);
    Endorse__V1__CardOrder *order =
        wf_keyring_unseal(account->courier->person_key, WF_KEY_SEALS, "card order",
                          (struct wf_bytes){sealed, length}, &packed)
            ? endorse__v1__card_order__unpack(NULL, packed.length, packed.data)
            : NULL;
    wf_buffer_fini(&packed);
    if (!order || strcmp(order->association, account->association) == 0)
        return order;
    endorse__v1__card_order__free_unpacked(order, NULL); /* two associations share the account */
    return NULL;
}

/* ---- the checkout ---- */

static void add_form_field(GString *form, const char *name, const char *value)
{
    g_string_append_printf(form, "&%s=", name);
    g_string_append_uri_escaped(form, value, NULL, FALSE);
}

/* Creating a checkout needs no idempotency key.  If the answer is lost, no one has its address, so no one can pay it. */
char *card_checkout_form(const struct courier *courier, const struct card_job *job)
{
    const struct order *order = &job->order;
    struct wf_clock *clock = wf_worker_clock(courier->worker);
    /* An account can have these on by default, and would then refuse the checkout or charge another total. */
    GString *form = g_string_new("mode=payment&allowed_payment_method_types[0]=card"
                                 "&adaptive_pricing[enabled]=false&automatic_tax[enabled]=false"
                                 "&managed_payments[enabled]=false");
    g_autofree char *sealed = seal_order(courier, job),
                    *currency = g_ascii_strdown(order->currency, -1),
                    *description = g_strconcat(CARD_DESCRIPTION, order->id, NULL),
                    *back = g_strdup_printf("%s/pay/%s", courier->public_url, order->id);
    g_string_append_printf(form, "&expires_at=%lld",
                           (long long)((clock->wall(clock) + expires_after) / WF_SECOND));
    add_form_field(form, "success_url", back);
    add_form_field(form, "cancel_url", back);
    add_form_field(form, "locale", strcmp(order->language, "es") == 0 ? "es-419" : "en");
    add_form_field(form, "metadata[endorse]", sealed);
    add_form_field(form, "payment_intent_data[metadata][endorse]", sealed);
    add_form_field(form, "payment_intent_data[description]", description);
    for (int i = 0; i < order->fee_count; i++) {
        g_autofree char *name =
            g_strdup_printf("line_items[%d][price_data][product_data][name]", i);
        g_string_append_printf(form,
                               "&line_items[%d][quantity]=1&line_items[%d][price_data][currency]=%s"
                               "&line_items[%d][price_data][unit_amount]=%lld",
                               i, i, currency, i, (long long)order->fees[i].amount_minor);
        add_form_field(form, name, order->fees[i].name);
    }
    return g_string_free(form, FALSE);
}

static void checkout_created(struct stripe_account *account, void *job,
                             const struct stripe_answer *answer)
{
    const char *id = wf_text_in(answer->json, "id"), *url = wf_text_in(answer->json, "url");
    bool is_sandbox = wf_config_flag(account->courier->config, "sandbox");
    if (answer->result == STRIPE_OK && id[0] && strlen(id) <= CARD_REF && strlen(url) <= CARD_URL &&
        g_str_has_prefix(url, is_sandbox ? "http" : "https://"))
        report(account->courier, job, CARD_NEWS(OPEN), id, url);
    else
        report(account->courier, job,
               answer->result == STRIPE_SILENT ? CARD_NEWS(FAILED) : CARD_NEWS(ENDED), "", "");
}

bool card_report_paid(const struct stripe_account *account, const json_t *checkout)
{
    Endorse__V1__CardNews news = ENDORSE__V1__CARD_NEWS__INIT;
    int64_t total = 0;
    news.kind = CARD_NEWS(PAID);
    news.id = wf_text_in(checkout, "payment_intent");
    if (strcmp(wf_text_in(checkout, "payment_status"), "paid") != 0 || !news.id[0] ||
        !(news.order = card_order_in(account, checkout)))
        return false;
    for (size_t i = 0; i < news.order->n_fees; i++)
        total += news.order->fees[i]->amount_minor;
    /* The total and the currency must match the order, and the payment must be live unless this is a sandbox. */
    if (wf_number_in(checkout, "amount_total") != total ||
        g_ascii_strcasecmp(wf_text_in(checkout, "currency"), news.order->currency) != 0 ||
        wf_flag_in(checkout, "livemode") == wf_config_flag(account->courier->config, "sandbox"))
        news.reason = TEXT_CARD_DIFFERS;
    card_report(account->courier, news.order->order_id, &news);
    endorse__v1__card_order__free_unpacked(news.order, NULL);
    return true;
}

/* Handles the answer to reading a checkout, and to expiring it.  An open checkout that must close is expired, and
 * that answer comes here again.  It is read first because it may have been paid. */
static void checkout_checked(struct stripe_account *account, void *context,
                             const struct stripe_answer *answer)
{
    struct card_job *job = context;
    const char *status = answer->result == STRIPE_OK ? wf_text_in(answer->json, "status") : "";
    bool is_open = strcmp(status, "open") == 0;
    if (is_open && job->order.must_close) {
        g_autofree char *path =
            g_strconcat(STRIPE_CHECKOUTS "/", job->order.checkout, "/expire", NULL);
        job->order.must_close = false;
        stripe_call(account, path, "", checkout_checked, job, sizeof *job);
    } else if (is_open || strcmp(status, "expired") == 0) {
        report(account->courier, job, is_open ? CARD_NEWS(OPEN) : CARD_NEWS(ENDED), "", "");
    } else if (!status[0] || !card_report_paid(account, answer->json)) {
        report(account->courier, job, CARD_NEWS(FAILED), "", "");
    }
}

/* ---- the fees ---- */

struct recording {
    struct courier *courier;
    struct card_job job;
    bool asks_result; /* false: send the fee; true: ask for the result of a fee that was sent */
};
static void send_fee(struct recording recording);

/* Handles intake's answer about one fee:
 *   pending, after sending the fee    ask for the result, since renewal judges a fee on an account later
 *   still pending, or no answer       report FAILED, so that the machine tries again
 *   refused, or not taken             report RECORDED with a reason, which makes a task for the coordinator
 *   anything else                     report RECORDED */
static void fee_answered(void *context, const struct wf_outcome *outcome)
{
    const struct recording *recording = context;
    Endorse__V1__CardNews news = ENDORSE__V1__CARD_NEWS__INIT;
    struct wf_arena arena;
    wf_arena_init(&arena, WF_RESULT_ARENA);
    bool is_taken = outcome->reply == WF_REPLY_OK || outcome->reply == WF_REPLY_DUPLICATE ||
                    outcome->reply == WF_REPLY_REFUSED;
    const Endorse__V1__EventResult *result = is_taken ? wf_result_of(outcome, &arena) : NULL;
    bool is_pending = result && result->kind == RESULT(PENDING);
    bool is_unanswered = !result && (outcome->reply == WF_REPLY_BUSY || recording->asks_result);
    /* Use intake's own words, except for the "other-" reasons.  Intake also gives those for a record that it does
     * not have, and would then wrongly call it another portal's or another association's. */
    bool is_known = result && !g_str_has_prefix(result->reason, "other-");
    g_autofree char *reason = g_utf8_make_valid(is_known ? result->text : TEXT_CARD_NOT_TAKEN, -1);
    if (strlen(reason) >= sizeof((struct card_task){0}).reason)
        *g_utf8_find_prev_char(reason, reason + sizeof((struct card_task){0}).reason) = '\0';
    news.kind = is_pending || is_unanswered ? CARD_NEWS(FAILED) : CARD_NEWS(RECORDED);
    news.place = (uint32_t)recording->job.order.fees_sent;
    if (!result || result->kind == RESULT(REFUSED))
        news.reason = reason[0] ? reason : TEXT_CARD_NOT_TAKEN;
    if (is_pending && !recording->asks_result)
        send_fee((struct recording){recording->courier, recording->job, .asks_result = true});
    else
        card_report(recording->courier, recording->job.order.id, &news);
    wf_arena_fini(&arena);
}

/* Sends the order's next fee to intake, or with asks_result, asks what became of it.  The payment's ID makes a repeat
 * harmless for good, and the key makes it get the first answer. */
static void send_fee(struct recording recording)
{
    const struct card_job *job = &recording.job;
    const struct order_fee *fee = &job->order.fees[job->order.fees_sent];
    Endorse__V1__FeePaid paid = ENDORSE__V1__FEE_PAID__INIT;
    Endorse__V1__StaffQuestion question = ENDORSE__V1__STAFF_QUESTION__INIT;
    struct wf_buffer packed = {0};
    char day[WF_DATE_TEXT];
    bool is_on_file = job->application[0];
    g_autofree char *id = g_strdup_printf(CARD_FEE_ID, job->order.payment, fee->kind),
                    *actor = g_strconcat(STAFF_ACTOR, job->association, "/" CARD_ACCOUNT, NULL),
                    *subject = g_strconcat(is_on_file ? "application/" : "person/",
                                           is_on_file ? job->application : job->order.person, NULL),
                    *to = g_strconcat("intake/", subject, NULL);
    json_auto_t *asked = json_pack("{s:s s:s}", "subject", subject, "key", id);
    g_autofree char *json = json_dumps(asked, JSON_COMPACT);
    wf_date_format(job->order.on, day);
    paid.payment_id = id;
    paid.kind = (Endorse__V1__FeeKind)fee->kind;
    paid.amount_minor = fee->amount_minor;
    paid.currency = job->order.currency;
    paid.paid_on = day;
    paid.association = is_on_file ? "" : job->association;
    question.association = job->association;
    question.account = CARD_ACCOUNT;
    question.json = json;
    wf_pack(recording.asks_result ? &question.base : &paid.base, &packed);
    wf_worker_ask(recording.courier->worker,
                  &(struct wf_ask){.message = recording.asks_result ? WF_MESSAGE_RESULT_ASKED
                                              : is_on_file          ? WF_MESSAGE_FEE_PAID
                                                                    : WF_MESSAGE_STANDING_FEE_PAID,
                                   .to = to,
                                   .actor = actor,
                                   .key = recording.asks_result ? "" : id,
                                   .traceparent = "",
                                   .payload = wf_buffer_bytes(&packed),
                                   .timeout = 5 * WF_SECOND,
                                   .done = fee_answered,
                                   .context = g_memdup2(&recording, sizeof recording),
                                   .frees_context = true});
    wf_buffer_fini(&packed);
}

void card_perform(struct courier *courier, const struct card_job *job)
{
    const struct order *order = &job->order;
    struct stripe_account *account = stripe_account_of(courier, job->association);
    bool is_usable = account && !account->unfit, is_new = order->state == ORDER_CREATING;
    bool is_pretend =
        is_new ? is_usable && account->is_pretend : strcmp(order->checkout, CARD_PRETEND) == 0;
    if (order->state == ORDER_PAID) {
        send_fee((struct recording){courier, *job, .asks_result = false});
    } else if (is_pretend) {
        g_autofree char *url = g_strconcat(CARD_PRETEND_PATH, order->id, NULL);
        report(courier, job, order->must_close ? CARD_NEWS(ENDED) : CARD_NEWS(OPEN), CARD_PRETEND,
               url);
    } else if (!is_usable || account->is_pretend) {
        report(courier, job, is_new ? CARD_NEWS(ENDED) : CARD_NEWS(FAILED), "", "");
    } else if (is_new) {
        g_autofree char *form = card_checkout_form(courier, job);
        stripe_call(account, STRIPE_CHECKOUTS, form, checkout_created, job, sizeof *job);
    } else {
        g_autofree char *path = g_strconcat(STRIPE_CHECKOUTS "/", order->checkout, NULL);
        stripe_call(account, path, NULL, checkout_checked, job, sizeof *job);
    }
}

/* Reads each account's payments, refunds, and disputes once an hour.  The sweep stores nothing: it reports all that is
 * ours, and the payer's machine ignores what it knows.
 *
 * A refund or a dispute becomes a task, and the workspace offers to record the difference. If Stripe refunded $25
 * and the coordinator has entered $15 by hand, one click records $10. */
#include "cards.h"

static const wf_time sweep_every = WF_HOUR, sweep_retry = WF_MINUTE, deep_sweep_every = WF_DAY;
static const wf_time recent = 2 * WF_DAY, deep = 180 * WF_DAY;

const char *const stripe_list_paths[] = {STRIPE_CHECKOUTS "?status=complete",
                                         "/v1/refunds?expand[0]=data.payment_intent",
                                         "/v1/disputes?expand[0]=data.payment_intent"};

struct sweep {
    enum stripe_list list;
    wf_time began; /* by the machine's clock, which is Stripe's too */
    bool is_deep;  /* it reads the payments of half a year, as it always does for the other lists */
};

/* Whether the association has, or has again, the money of a refund or a dispute.  Stripe prevents a dispute either by
 * blocking it, or by a "resolution", which pays the cardholder back.  The sources are
 * docs.stripe.com/changelog/basil/2025-08-27/add-preventions-to-dispute and docs.stripe.com/radar/rules/disputes. */
static bool is_money_kept(const json_t *object)
{
    static const char *const kept_statuses[] = {"failed", "canceled", "won", "warning_closed",
                                                NULL};
    const char *status = wf_text_in(object, "status");
    const json_t *card = json_object_get(json_object_get(object, "payment_method_details"), "card");
    if (strcmp(status, "prevented") == 0)
        return strcmp(wf_text_in(card, "case_type"), "resolution") != 0;
    return g_strv_contains(kept_statuses, status);
}

/* Reports a refund or a dispute of one of our orders to its payer.  It is pending if no money has left: a refund
 * that Stripe holds, or an inquiry, whose status begins with "warning_". */
static void report_return(const struct stripe_account *account, enum stripe_list list,
                          const json_t *object)
{
    static const char *const pending_statuses[] = {"pending", "requires_action", NULL};
    const struct wf_policy_book *book = account->courier->policies;
    const struct wf_association *association = wf_policy_association(book, account->association);
    const char *status = wf_text_in(object, "status");
    Endorse__V1__CardNews news = ENDORSE__V1__CARD_NEWS__INIT;
    char day[WF_DATE_TEXT], today[WF_DATE_TEXT];
    if (!association)
        return;
    Endorse__V1__CardOrder *order =
        card_order_in(account, json_object_get(object, "payment_intent"));
    if (!order)
        return;
    wf_date_format(
        wf_policy_local_date(book, association, wf_number_in(object, "created") * WF_SECOND), day);
    news.kind = list == STRIPE_REFUNDS ? CARD_NEWS(REFUND) : CARD_NEWS(DISPUTE);
    news.id = wf_text_in(object, "id");
    news.amount_minor = wf_number_in(object, "amount");
    news.made_on = day;
    wf_date_format(wf_policy_local_date(book, association, wf_worker_now(account->courier->worker)),
                   today);
    news.seen_on = today;
    news.is_pending =
        g_strv_contains(pending_statuses, status) || g_str_has_prefix(status, "warning_");
    news.is_reversed = is_money_kept(object);
    card_report(account->courier, order->order_id, &news);
    endorse__v1__card_order__free_unpacked(order, NULL);
}

static stripe_done_f page_answered;

static void read_page(struct stripe_account *account, const struct sweep *sweep, const char *after)
{
    wf_time from =
        sweep->began - (sweep->is_deep || sweep->list != STRIPE_PAYMENTS ? deep : recent);
    g_autofree char *path =
        g_strdup_printf("%s&limit=100&created[gte]=%lld%s%s", stripe_list_paths[sweep->list],
                        (long long)(from / WF_SECOND), after[0] ? "&starting_after=" : "", after);
    stripe_call(account, path, NULL, page_answered, sweep, sizeof *sweep);
}

static void page_answered(struct stripe_account *account, void *context,
                          const struct stripe_answer *answer)
{
    struct sweep *sweep = context;
    wf_time now = wf_worker_now(account->courier->worker);
    const char *last = "";
    if (answer->result != STRIPE_OK) {
        account->sweep_at = now + (answer->result == STRIPE_SILENT ? sweep_retry : sweep_every);
        return;
    }
    FOR_EACH_IN (object, json_object_get(answer->json, "data")) {
        last = wf_text_in(object, "id");
        if (sweep->list == STRIPE_PAYMENTS)
            (void)card_report_paid(account, object);
        else
            report_return(account, sweep->list, object);
    }
    if (wf_flag_in(answer->json, "has_more") && last[0]) {
        read_page(account, sweep, last);
    } else if (++sweep->list < STRIPE_LISTS) {
        read_page(account, sweep, "");
    } else {
        account->sweep_at = now + sweep_every;
        account->deep_sweep_at = sweep->is_deep ? now + deep_sweep_every : account->deep_sweep_at;
    }
}

/* Each policy is looked up once a second, since a reload can bring an association whose key is there already. */
wf_time cards_turn(struct courier *courier, wf_time monotonic)
{
    struct wf_clock *clock = wf_worker_clock(courier->worker);
    wf_time now = wf_worker_now(courier->worker);
    if (wf_worker_is_time(courier->worker, courier->cards_look_at) &&
        !wf_worker_is_paused(courier->worker)) {
        courier->cards_look_at = monotonic + WF_SECOND;
        for (int32_t i = 0; i < courier->policies->count; i++) {
            struct stripe_account *account =
                stripe_account_of(courier, courier->policies->associations[i].id);
            if (!account || account->unfit || account->is_pretend || now < account->sweep_at)
                continue;
            account->sweep_at = WF_NEVER; /* until this sweep ends */
            read_page(
                account,
                &(struct sweep){STRIPE_PAYMENTS, clock->wall(clock), now >= account->deep_sweep_at},
                "");
        }
        stripe_report(courier);
    }
    wf_time next = wf_http_client_turn(courier->stripe, monotonic);
    wf_worker_still_working(courier->worker, g_hash_table_size(courier->stripe_calls) > 0);
    return next;
}

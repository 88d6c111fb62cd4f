/* Paying by card: the way to Stripe's checkout and back, and the sandbox's pretend checkout.  Only the courier talks
 * to Stripe.  pay_begin() places an order with it and redirects to /pay/<order>, where serve_pay() polls the order
 * until the checkout is ready and sends the browser there.  Stripe leads back to the same page, which then shows the
 * result.  An order's ID begins with the ID of its "payer", the courier's record for one application or one person's
 * account. */
#include "pay.h"

#include "wf_card.h"
#include "wf_locale.h"

#include "pay_texts.def"

enum { POLLS = 60, POLL_MS = 200 }; /* the payer waits up to 12 seconds for Stripe */
#define WAY_BACK "paying"

json_t *pay_fee(const char *kind, const char *name, int64_t minor)
{
    return json_pack("{s:s s:s s:I}", "kind", kind, "name", name, "amountMinor", (json_int_t)minor);
}

int64_t pay_total(const json_t *fees)
{
    return SUM_IN(fee, fees, wf_required_number(fee, "amountMinor"));
}

bool pay_is_offered(struct page *page, const json_t *fees)
{
    struct page_call call = {.message = WF_MESSAGE_CARDS_OFFERED,
                             .to = "courier",
                             .timeout = 2 * WF_SECOND,
                             .is_optional = true};
    return pay_total(fees) >= CARD_MIN_MINOR &&
           wf_flag_in(page_query(page, &call)->json, "isOffered");
}

static const char *payer_of(struct page *page, const char *order)
{
    return page_format(page, "courier/payer/%.*s", CARD_PAYER_LENGTH, order);
}

/* Asks the courier about an order.  `poll` numbers the repeated questions of one request, and those from 2 on are
 * delayed.  With `wants_current`, the answer is the payer's current order, which may be another.  Only pay_begin()
 * may ask for that, because anyone can work out a payer's ID. */
static const struct page_answer *ask_order(struct page *page, const char *order, unsigned poll,
                                           bool wants_current)
{
    return page_query(page, &(struct page_call){.message = WF_MESSAGE_CARD_ORDER_ASKED,
                                                .to = payer_of(page, order),
                                                .data = json_pack("{s:s s:b}", "order", order,
                                                                  "current", wants_current),
                                                .number = poll,
                                                .delay = poll > 1 ? POLL_MS : 0,
                                                .is_optional = true});
}

static bool is_in(const json_t *order, const char *state)
{
    return strcmp(wf_text_in(order, "state"), state) == 0;
}

/* The page to go back to after paying.  Stripe must not get the private link of a renewal or an invoice, so
 * pay_begin() leaves that in a cookie. */
static const char *way_back(struct page *page, const json_t *order)
{
    const char *association = page->frame.policy->id, *kept = page_cookie(page, WAY_BACK);
    if (g_str_has_prefix(kept, page_format(page, "%.*s/invoice/", CARD_PAYER_LENGTH,
                                           wf_text_in(order, "order"))))
        return kept + CARD_PAYER_LENGTH;
    if (wf_text_in(order, "application")[0])
        return page_format(page, "/my/%s/applications/%s", association,
                           wf_text_in(order, "application"));
    if (g_str_has_prefix(
            kept, page_format(page, "%.*s/renew/", CARD_PAYER_LENGTH, wf_text_in(order, "order"))))
        return kept + CARD_PAYER_LENGTH;
    return page_format(page, "/renew?association=%s", association);
}

static void show(struct page *page, const char *name, const json_t *order, const char *state,
                 const char *back)
{
    json_t *model =
        json_pack("{s:b s:s s:s s:b}", page_format(page, "is_%s", state), true, "back", back, "url",
                  wf_text_in(order, "url"), "is_on_file", g_str_has_prefix(back, "/my/"));
    wf_put_flag(model, "is_invoiced", g_str_has_prefix(back, "/invoice/"));
    wf_put_text(model, "amount",
                order ? wf_money(page->web.locale, wf_required_text(order, "currency"),
                                 wf_required_number(order, "amountMinor"))
                      : "");
    wf_put_text(model, "pay_text", page->frame.branding->paying.text);
    wf_put_text(model, "pay_link", page->frame.branding->paying.link);
    page->frame.quiet = page->frame.is_unlisted = true;
    page_show(page, name, TEXT_PAY_TITLE, model);
}

void pay_begin(struct page *page, const char *person, const char *application, json_t *fees,
               const char *currency)
{
    const struct wf_association *association = page->frame.policy;
    char random[PAGE_HEX + 1], day[WF_DATE_TEXT];
    const char *subject =
        page_format(page, "%s/%s/%s", association->id, application, application[0] ? "" : person);
    /* Each click is a new order, even of one form.  The courier decides whether an earlier order serves. */
    page_mac(page,
             page_format(page, "order %s %lld", page->web.form_id, (long long)page->web.began),
             random);
    const char *id =
        page_format(page, "%.*s%.*s", CARD_PAYER_LENGTH,
                    page_own(page, g_compute_checksum_for_string(G_CHECKSUM_SHA256, subject, -1)),
                    CARD_ORDER_LENGTH - CARD_PAYER_LENGTH, random);
    wf_date_format(wf_policy_local_date(page->gateway->policies, association, page->web.now), day);
    json_t *order = json_pack(
        "{s:s s:s s:s s:s s:s s:O s:s s:I}", "orderId", id, "association", association->id,
        "personId", person, "currency", currency, "orderedOn", day, "fees", fees, "language",
        wf_language_known(page->web.locale), "askedMs", (json_int_t)page->web.now);
    wf_put_optional(order, "applicationId", application);
    const struct page_answer *answer =
        page_act(page, &(struct page_call){.message = WF_MESSAGE_CARD_ORDERED,
                                           .to = payer_of(page, id),
                                           .data = order,
                                           .key = id,
                                           .is_optional = true});
    const json_t *current = answer->is_ok ? ask_order(page, id, 0, true)->json : NULL;
    if (!current) {
        show(page, "pay.html", NULL, "unavailable", page->web.path);
        return;
    }
    if (!application[0] || page->web.serve == serve_invoice)
        page_set_cookie(page, WAY_BACK,
                        page_format(page, "%.*s%s", CARD_PAYER_LENGTH, id, page->web.path),
                        2 * WF_HOUR);
    page_done(page, page_format(page, "/pay/%s?go=1", wf_text_in(current, "order")), NULL);
}

/* The order in the address.  NULL: the page waits, or has answered. */
static const json_t *open_order(struct page *page)
{
    const char *id = page->web.params.values[0];
    const struct page_answer *answer = wf_is_card_order(id) ? ask_order(page, id, 0, false) : NULL;
    const struct wf_association *association = wf_policy_association(
        page->gateway->policies, wf_text_in(answer ? answer->json : NULL, "association"));
    gateway_page_for(page, association);
    if (answer && association)
        return answer->json;
    bool is_unknown = !answer || answer->reply == WF_REPLY_NOT_FOUND;
    gateway_show_message(page, is_unknown ? 404 : 503, TEXT_PAY_TITLE,
                         is_unknown ? TEXT_PAY_UNKNOWN : TEXT_PAY_AWAY, TEXT_PAY_NOT_LOST);
    return NULL;
}

static void send_check(struct page *page, const json_t *order, bool pretends)
{
    const char *id = wf_text_in(order, "order");
    (void)page_side_act(page, &(struct page_call){.message = WF_MESSAGE_CARD_CHECK_WANTED,
                                                  .to = payer_of(page, id),
                                                  .data = json_pack("{s:s s:b}", "orderId", id,
                                                                    "pretendsToPay", pretends),
                                                  .is_optional = true});
}

/* With "go" in the query, waits for the checkout and sends the browser there.  Without it, has the courier check the
 * order with Stripe, and shows the result.  The visit itself proves nothing, because Stripe leads here both after a
 * payment and after "Back". */
void serve_pay(struct page *page)
{
    const json_t *order = open_order(page), *next = order;
    bool goes_on = page_field(page, "go")[0];
    if (!order)
        return;
    if (!goes_on && (is_in(order, "open") || is_in(order, "unsure")))
        send_check(page, order, false);
    for (unsigned poll = 1; next && poll <= POLLS && !page_is_waiting(page); poll++) {
        next = ask_order(page, page->web.params.values[0], poll, false)->json;
        order = next ? next : order;
        if (!is_in(order, "starting") && !is_in(order, "checking") && !is_in(order, "recording"))
            break;
    }
    const char *state = wf_flag_in(order, "isRefused")      ? "refused"
                        : is_in(order, "starting")          ? "unavailable"
                        : is_in(order, "checking") || !next ? "unsure"
                                                            : wf_text_in(order, "state");
    /* The pages' form-action policy would block a redirect to Stripe that follows a form. */
    bool is_ready = goes_on && strcmp(state, "open") == 0;
    if (is_ready)
        http_field(&page->web.run.response, "Refresh",
                   page_format(page, "0; url=%s", wf_text_in(order, "url")));
    show(page, "pay.html", order, is_ready ? "ready" : state, way_back(page, order));
}

void serve_pretend_checkout(struct page *page)
{
    if (!page->gateway->is_sandbox) {
        page_not_found(page);
        return;
    }
    const json_t *order = open_order(page);
    const char *back = page_format(page, "/pay/%s", wf_text_in(order, "order"));
    bool is_pretend = g_str_has_prefix(wf_text_in(order, "url"), CARD_PRETEND_PATH);
    if (is_pretend && page->web.is_post)
        send_check(page, order, true);
    if (is_pretend && !page->web.is_post)
        show(page, "pay_pretend.html", order, "open", back);
    else if (order)
        page_done(page, back, NULL);
}

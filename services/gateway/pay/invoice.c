/* An invoice for someone who pays another person's fees.  Nothing of it is stored: invoice_offer() makes a signed
 * link that names the person, the application (none for a renewal), and the link's last day.  serve_invoice() asks
 * what is owed whenever the link is opened, and lets the visitor print the invoice or pay by card.  The link opens
 * nothing else. */
#include "pay.h"

#include "registry_pages.h"
#include "renew.h"
#include "wf_invoice_number.h"
#include "wf_link.h"
#include "wf_locale.h"

#include <sodium.h>

#include "pay_texts.def"

enum { TYPED_MAX = 400 };

static void derive(const uint8_t *person_key, const char *name, uint8_t key[static 32])
{
    WF_ASSERT(crypto_kdf_derive_from_key(key, 32, 1, name, person_key) == 0);
}
/* An invoice's link has "<person>~<application>" as its `id`, its last day as `request`, and a hash of the
 * association as `generation`, because the ID has no room for that. */
static const struct wf_link_kind invoices = {derive, "wf-billd"};

json_t *invoice_offer(struct page *page, const char *person, const char *name,
                      const char *application, const json_t *fees)
{
    const char *association = page->frame.policy->id,
               *id = page_format(page, "%s~%s", person, application);
    char token[WF_LINK_TEXT];
    struct wf_link link = {
        .request = (uint32_t)(wf_time_to_utc_date(page->web.now) + WF_INVOICE_LINK_DAYS),
        .generation = g_str_hash(association)};
    if (pay_total(fees) == 0 || g_strlcpy(link.id, id, sizeof link.id) >= sizeof link.id)
        return NULL;
    wf_link_make_as(invoices, page->gateway->person_key, &link, token);
    return json_pack("{s:s s:s}", "invoice_url",
                     page_format(page, "/invoice/%s/%s", association, token), "payee", name);
}

struct invoice {
    const char *person, *application;
    wf_date last_day; /* of the link */
    json_t *fees;     /* that are owed now */
    wf_date due;      /* of a renewal, or 0 */
};

/* An application that is no draft, or that is not theirs, owes nothing here, and the page does not say which. */
static bool ask_application(struct page *page, struct invoice *invoice)
{
    page->applicant = invoice->person;
    const struct page_answer *answer = page_query(
        page,
        &(struct page_call){.message = WF_MESSAGE_OWN_FILE_ASKED,
                            .to = page_format(page, "intake/application/%s", invoice->application),
                            .data = json_object(),
                            .is_optional = true});
    page->applicant = NULL;
    invoice->fees =
        apply_fees_owed(page, wf_required_flag(answer->json, "is_draft") ? answer->json : NULL);
    return answer->is_ok || answer->reply == WF_REPLY_NOT_FOUND;
}

/* False: the page waits, or has answered. */
static bool open_invoice(struct page *page, struct invoice *invoice)
{
    const struct wf_association *association =
        wf_policy_association(page->gateway->policies, page->web.params.values[0]);
    struct wf_link link;
    gateway_page_for(page, association);
    page->frame.quiet = page->frame.is_unlisted = page->frame.is_for_passing_on = true;
    if (!association ||
        !wf_link_open_as(invoices, page->gateway->person_key, page->web.params.values[1], &link) ||
        link.generation != g_str_hash(association->id) ||
        wf_time_to_utc_date(page->web.now) > (wf_date)link.request) {
        gateway_show_message(page, 404, TEXT_INVOICE, TEXT_INVOICE_DEAD, NULL);
        return false;
    }
    const char *application = strrchr(link.id, '~') + 1;
    *invoice = (struct invoice){
        .person = page_format(page, "%.*s", (int)(application - 1 - link.id), link.id),
        .application = page_format(page, "%s", application),
        .last_day = (wf_date)link.request};
    bool has_come = application[0]
                        ? ask_application(page, invoice)
                        : renew_ask_owed(page, &invoice->person, &invoice->fees, &invoice->due);
    if (!has_come && !page_is_waiting(page))
        gateway_show_message(page, 503, TEXT_INVOICE, TEXT_INVOICE_AWAY, NULL);
    return has_come;
}

static const char *number_of(struct page *page, const struct invoice *invoice)
{
    char number[WF_INVOICE_NUMBER];
    if (invoice->application[0])
        return invoice->application;
    return page_format(page, "%s",
                       wf_invoice_number(page->gateway->person_key, invoice->person,
                                         wf_invoice_year(invoice->last_day - WF_INVOICE_LINK_DAYS),
                                         number));
}

/* Adds what the printed invoice shows, including the payee, payer, and order that the visitor typed.  It is printed
 * from the invoice's own address, because a browser puts the address on the paper, and that of a renewal is private. */
static void add_print(struct page *page, const struct invoice *invoice, json_t *model,
                      const char *currency)
{
    static const char *const typed[] = {"payee", "payer", "order"};
    const char *locale = page->web.locale,
               *url = page_format(page, "%s%s", wf_config_text(page->gateway->config, "public_url"),
                                  page->web.path);
    const struct wf_branding *branding = page->frame.branding;
    for (size_t i = 0; i < G_N_ELEMENTS(typed); i++)
        wf_put_text(
            model, typed[i],
            page_own(page, g_utf8_substring(
                               page_field(page, typed[i]), 0,
                               MIN(g_utf8_strlen(page_field(page, typed[i]), -1), TYPED_MAX))));
    FOR_EACH_IN (fee, invoice->fees)
        wf_put_text(fee, "amount",
                    wf_money(locale, currency, wf_required_number(fee, "amountMinor")));
    wf_date today =
        wf_policy_local_date(page->gateway->policies, page->frame.policy, page->web.now);
    wf_put(model, "fees", json_incref(invoice->fees));
    wf_put_text(model, "issued", wf_day(locale, today));
    wf_put_text(model, "due", invoice->due >= today ? wf_day(locale, invoice->due) : "");
    wf_put_text(model, "link_until", wf_day(locale, invoice->last_day - 1));
    wf_put_text(model, "link", url);
    wf_put(model, "issuer",
           json_pack("{s:s s:s s:s s:s}", "name", branding->name, "email", branding->contact.email,
                     "phone", branding->contact.phone, "website", branding->contact.website));
    registry_add_qr_code(model, url);
}

void serve_invoice(struct page *page)
{
    struct invoice invoice;
    if (!open_invoice(page, &invoice))
        return;
    const char *currency = gateway_edition(page->gateway, page->frame.policy)->currency;
    bool takes_cards = pay_is_offered(page, invoice.fees), is_owed = pay_total(invoice.fees) > 0;
    bool prints = page->web.has_form && page_field(page, "print")[0] && is_owed &&
                  !page->web.is_from_elsewhere;
    if (page->web.is_post && page_field(page, "pay")[0] && takes_cards &&
        gateway_allows(page, LIMIT_FORMS, NULL, 1)) {
        pay_begin(page, invoice.person, invoice.application, invoice.fees, currency);
        return;
    }
    json_t *model =
        json_pack("{s:s s:s s:b s:s s:s}", "number", number_of(page, &invoice), "owed",
                  is_owed ? wf_money(page->web.locale, currency, pay_total(invoice.fees)) : "",
                  "takes_cards", takes_cards, "pay_text", page->frame.branding->paying.text,
                  "pay_link", page->frame.branding->paying.link);
    if (prints)
        add_print(page, &invoice, model, currency);
    page->frame.style = "invoice.css";
    page_show(page, prints ? "invoice_print.html" : "invoice.html", TEXT_INVOICE, model);
}

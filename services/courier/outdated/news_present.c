/* Brings what a waiting letter says of money and missing items up to date.  Whenever those change, the standing notes
 * the arguments that its letters would have now (WF_FACT_PRESENT).  Each such argument of the letter takes that value,
 * or goes with its sentence if there is none.  The letter gains no sentence, since news has its own letter.  Only
 * arguments change, so an association's own wording follows too. */
#include "news_present.h"

#include "news_dates.h"
#include "wf_mail_facts.h"
#include "wf_member.h"

#include <string.h>

static const char *const of_account[] = {"credit",     "unused", "undecided", "owed",
                                         "noticed-on", "debt",   NULL};
static const char *const of_list[] = {"needs",        "missing-items",   "missing-items-es",
                                      "late-fee",     "credit-used",     "unfinished-on",
                                      "waiting-on",   "late-waiting-on", "finish-by",
                                      "listed-until", "closed-on",       NULL};

static bool is_letter(const struct effect_mail *mail, const char *name)
{
    return strcmp(mail->template_name, name) == 0;
}

static bool announces_wait(const struct effect_mail *mail)
{
    return is_letter(mail, "renewal-waiting") || is_letter(mail, "renewal-unconfirmed");
}

/* That takes another template, because an association's own wording would still say "does not lapse". */
void news_present_choose_template(struct effect_mail *mail)
{
    if (announces_wait(mail) && effect_has_value(mail, "lapsed_on"))
        (void)g_strlcpy(mail->template_name, "renewal-late-waiting", sizeof mail->template_name);
}

/* A deadline that waits for the letter is left to news_facts.c. */
static void follow(struct effect_mail *mail, const char *const *names, const json_t *part)
{
    for (; *names; names++) {
        if (effect_has_value(mail, *names) &&
            news_date_of(mail->template_name, *names) != NEWS_DATE_MOVES)
            effect_set_value(mail, *names, wf_text_in(part, *names));
    }
}

/* A letter stops telling of a payment that was removed or returned, or of a return that was undone. */
static void follow_payment(struct effect_mail *mail, const json_t *account,
                           struct news_verdict *verdict)
{
    bool is_receipt = is_letter(mail, "payment-receipt") || is_letter(mail, "renewal-paid");
    const char *paid_on = effect_value(mail, "paid-on");
    const char *amount = is_letter(mail, "payment-receipt") ? effect_value(mail, "amount")
                                                            : effect_value(mail, "paid");
    if (!paid_on)
        return;
    g_autofree char *told =
        g_strdup_printf(WF_PAYMENT, paid_on, amount ? amount : WF_PAYMENT_RETURNED);
    if (strstr(wf_text_in(account, "payments"), told))
        return;
    verdict->is_dropped |= is_receipt || is_letter(mail, "payment-returned");
    follow(mail, (const char *const[]){"amount", "paid", "paid-on", "method", NULL}, NULL);
}

static void follow_account(struct effect_mail *mail, const json_t *account)
{
    /* This letter says only what was left over at the time. */
    if (!is_letter(mail, "renewal-paid"))
        follow(mail, of_account, account);
    /* Here the date stands in the sentence that says that nothing is owed. */
    if (is_letter(mail, "payment-returned") && json_object_get(account, "owed"))
        effect_set_value(mail, "next_due_on", "");
}

/* A letter is dropped if all that it asks for is in, or if the wait that it announces is over. */
static void follow_list(struct effect_mail *mail, const json_t *part, struct news_verdict *verdict)
{
    if (announces_wait(mail))
        verdict->is_dropped |= !json_object_get(
            part, effect_has_value(mail, "lapsed_on") ? "late-waiting-on" : "waiting-on");
    if (effect_has_value(mail, "missing-items")) {
        verdict->is_dropped |= !json_object_get(part, "missing-items") && news_only_asks(mail);
        effect_set_value(mail, "owes-fee", wf_text_in(part, "owes-fee"));
        effect_set_value(mail, "unsent", wf_text_in(part, "unsent"));
    }
    /* A receipt must not go on asking once the time to renew has ended. */
    if (effect_has_value(mail, "unfinished-on"))
        effect_set_value(mail, "closed-on", wf_text_in(part, "closed-on"));
    follow(mail, of_list, part);
}

/* A letter about returning may also list what the renewal whose time has ended lacks. */
static void follow_missed(struct effect_mail *mail, json_t *parts)
{
    const json_t *missed = NULL, *part;
    const char *name;
    json_object_foreach(parts, name, part)
    {
        if (!missed && json_object_get(part, "closed-on"))
            missed = part;
    }
    if (!effect_has_value(mail, "missed-items"))
        return;
    effect_set_value(mail, "missed-items", wf_text_in(missed, "missing-items"));
    effect_set_value(mail, "missed-items-es", wf_text_in(missed, "missing-items-es"));
}

void news_present_apply(GHashTable *noted, wf_time written, struct effect_mail *mail,
                        struct news_verdict *verdict)
{
    char *fact = g_hash_table_lookup(noted, WF_FACT_PRESENT);
    if (!fact || g_ascii_strtoll(fact, &fact, 10) <= written)
        return;
    json_auto_t *parts = json_loads(fact, 0, NULL);
    const json_t *account = json_object_get(parts, WF_PART_ACCOUNT);
    if (!account)
        return;
    follow_payment(mail, account, verdict);
    follow_account(mail, account);
    follow_missed(mail, parts);
    /* A letter of an earlier release names no part, and keeps its list. */
    const char *list_of = effect_value(mail, "list-of");
    const json_t *part = list_of ? json_object_get(parts, list_of) : NULL;
    if (part)
        follow_list(mail, part, verdict);
}

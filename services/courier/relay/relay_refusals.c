/* Decides whether the relay's refusal of a letter is about that letter or about us, since its reply often does not say.
 * The evidence is what happened to other letters.  If others were accepted meanwhile, the refusal is "narrow": it
 * concerns only this recipient.  If several domains get the same refusal and nothing is accepted, the relay refuses us.
 * A "doubt" remembers how many letters had been accepted when one was first refused.  Addresses are kept as hashes. */
#include "relay_refusals.h"

#include "hash/wf_fnv.h"

#include <string.h>

/* A collision costs one attempt. */
static uint64_t digest(const char *text)
{
    uint64_t sum = WF_FNV64_START;
    for (; *text; text++) {
        uint8_t byte = (uint8_t)(*text >= 'A' && *text <= 'Z' ? *text - 'A' + 'a' : *text);
        sum = wf_fnv64_byte(sum, byte);
    }
    return sum;
}

static uint64_t domain_of(const char *to)
{
    const char *at = strchr(to, '@');
    return digest(at ? at + 1 : to);
}

static void add_domain(struct mail_domains *domains, uint64_t domain)
{
    for (unsigned i = 0; i < domains->count; i++) {
        if (domains->digests[i] == domain)
            return;
    }
    if (domains->count < RELAY_REFUSALS_DOMAINS)
        domains->digests[domains->count++] = domain;
}

static void note_refusal(struct relay_refusals *history, const char *to, const char *refusal)
{
    if (strcmp(history->refusal, refusal) != 0)
        history->alike.count = 0;
    memcpy(history->refusal, refusal, strlen(refusal) + 1);
    add_domain(&history->alike, domain_of(to));
}

static void note_accepted(struct relay_refusals *history, const char *to)
{
    uint64_t address = digest(to), domain = domain_of(to);
    history->accepted++;
    history->alike.count = 0;
    if (domain != history->open_domain && history->open_domain)
        history->closed.count = 0;
    history->open_domain = domain;
    for (unsigned i = 0; i < RELAY_REFUSALS_DOUBTS && i < history->next_doubt; i++) {
        if (history->doubts[i].blocked == address)
            history->doubts[i].blocked = 0;
    }
}

/* Finds or adds the entry for a refused letter.  Letters to a blocked address share one entry, or
 * each would look like a new outage. */
static struct mail_doubt *doubt_of(struct relay_refusals *history, const char *id, const char *to)
{
    uint64_t letter = digest(id), address = digest(to);
    for (unsigned i = 0; i < RELAY_REFUSALS_DOUBTS; i++) {
        if (history->doubts[i].letter == letter || history->doubts[i].blocked == address)
            return &history->doubts[i];
    }
    struct mail_doubt *doubt = &history->doubts[history->next_doubt++ % RELAY_REFUSALS_DOUBTS];
    *doubt = (struct mail_doubt){.letter = letter, .accepted = history->accepted};
    return doubt;
}

/* Returns whether the refusal concerns only this recipient: the relay has accepted another letter since it first
 * refused this one.  That is no proof once RELAY_REFUSALS_DOMAINS domains are `closed`, because a relay that denies
 * relaying still takes mail for its own domain. */
static bool proves_narrow(struct relay_refusals *history, const char *id, const char *to)
{
    struct mail_doubt *doubt = doubt_of(history, id, to);
    bool others_have_left = history->accepted > doubt->accepted;
    if (!others_have_left && domain_of(to) != history->open_domain)
        add_domain(&history->closed, domain_of(to));
    if (!others_have_left || history->closed.count == RELAY_REFUSALS_DOMAINS)
        return false;
    doubt->blocked = digest(to);
    return true;
}

enum wf_mail_result relay_refusals_judge(struct relay_refusals *history, const char *id,
                                         const char *to, const struct wf_mail_answer *answer)
{
    if (answer->result == WF_MAIL_ACCEPTED)
        note_accepted(history, to);
    if (answer->result == WF_MAIL_ACCEPTED || answer->result == WF_MAIL_UNCERTAIN)
        return answer->result;
    if (answer->may_be_narrow && !answer->fault && proves_narrow(history, id, to))
        return WF_MAIL_FAILED;
    note_refusal(history, to, answer->detail);
    bool same_for_all = history->alike.count == RELAY_REFUSALS_DOMAINS;
    if (answer->result == WF_MAIL_FAILED)
        return same_for_all ? WF_MAIL_REFUSED_US : WF_MAIL_FAILED;
    /* A rejection is about us only if, in addition, nothing was accepted since this letter was first refused. */
    if (answer->result == WF_MAIL_REJECTED && same_for_all &&
        doubt_of(history, id, to)->accepted == history->accepted)
        return WF_MAIL_REFUSED_US;
    return answer->result;
}

bool relay_refusals_is_sure(const struct relay_refusals *history,
                            const struct wf_mail_answer *answer)
{
    return !answer->is_unsure || history->alike.count > 1 ||
           history->closed.count == RELAY_REFUSALS_DOMAINS;
}

bool relay_refusals_is_about_us(const struct relay_refusals *history,
                                const struct wf_mail_answer *answer)
{
    bool is_shared = history->alike.count > 1 && strcmp(history->refusal, answer->detail) == 0;
    return answer->result == WF_MAIL_REFUSED_US &&
           (!answer->may_be_narrow || answer->fault || is_shared);
}

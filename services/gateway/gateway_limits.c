/* Limits what visitors may use of the email and the disk.  Each row of gateway_limits.def has a window of time, and
 * a maximum for one mailbox, for one client, and for everyone.  Recent uses are kept in memory and summed at each
 * check.  A page function may run several times for one request, so the page remembers in limits_met and limits_hit
 * which limits it has passed or reached, and is counted only once. */
#include "gateway.h"

#include "wf_entry.h"

#include <sys/statvfs.h>

#include "gateway_texts.def"
#include "limit_texts.def"

enum { USES_KEPT = 100000, FEW_MAILS = 2000, LINKS_MIN = 150, LINKS_PERCENT = 30 };
static const uint64_t disk_kept = (uint64_t)500 * 1000 * 1000;

static const struct row {
    wf_time window;
    unsigned of_mailbox, of_client, of_all;
    const char *name, *sentence;
} rows[] = {
#define LIMIT(symbol, ...) {__VA_ARGS__},
#include "gateway_limits.def"
#undef LIMIT
};

struct use {
    wf_time at;
    uint64_t ticket, client;
    unsigned mailbox, amount;
};

/* The clock can also go back. */
static bool is_recent(wf_time at, wf_time now, wf_time window)
{
    return at && at > now - window && at < now + window;
}

static bool is_disk_short(const struct gateway *gateway)
{
    struct statvfs disk;
    return statvfs(wf_config_text(gateway->config, "state_dir"), &disk) == 0 && disk.f_blocks > 0 &&
           (uint64_t)disk.f_bavail * disk.f_frsize < disk_kept;
}

/* Whether one more use stays within the limit.  Also drops the uses that have left their window. */
static bool fits(struct gateway *gateway, enum gateway_limit limit, const struct use *wanted)
{
    struct row row = rows[limit];
    GArray *uses = gateway->limits[limit].uses;
    uint64_t mailbox_sum = wanted->amount, client_sum = mailbox_sum, total = mailbox_sum;
    guint kept = 0, per_day = gateway->mails_per_day;
    /* A full list also drops its oldest use, by starting at 1.  An amount of 0 is a use that was given back. */
    for (guint i = uses->len >= USES_KEPT; i < uses->len; i++) {
        struct use use = g_array_index(uses, struct use, i);
        if (!use.amount || !is_recent(use.at, wanted->at, row.window))
            continue;
        mailbox_sum += use.mailbox && use.mailbox == wanted->mailbox ? use.amount : 0;
        client_sum += use.client == wanted->client ? use.amount : 0;
        total += use.amount;
        g_array_index(uses, struct use, kept++) = use;
    }
    (void)g_array_set_size(uses, kept);
    /* The limits from LIMIT_LETTERS on count emails.  `per_day` is what the mail relay allows, or 0 for no limit. */
    if (limit >= LIMIT_LETTERS && (!per_day || per_day >= FEW_MAILS))
        row.of_client *= 2;
    if (limit == LIMIT_LINKS && per_day)
        row.of_all = CLAMP(per_day / 100 * LINKS_PERCENT, LINKS_MIN, row.of_all);
    return (!row.of_mailbox || mailbox_sum <= row.of_mailbox) &&
           (!row.of_client || client_sum <= row.of_client) &&
           (!row.of_all || total <= row.of_all) &&
           (limit != LIMIT_KILOBYTES || !is_disk_short(gateway));
}

void gateway_give_back(struct page *page)
{
    for (int limit = LIMIT_FORMS + 1; limit < LIMIT_COUNT; limit++) {
        GArray *uses = page->gateway->limits[limit].uses;
        for (guint i = 0; page->limits_met >> limit & 1 && i < uses->len; i++) {
            if (g_array_index(uses, struct use, i).ticket == page->web.tickets[0])
                g_array_index(uses, struct use, i).amount = 0;
        }
    }
}

void gateway_hit(struct page *page, enum gateway_limit limit)
{
    if (!(page->limits_hit >> limit & 1))
        gateway_give_back(page);
    page->limits_hit |= 1u << limit;
    page->gateway->limits[limit].hit_at = page->web.now;
}

bool gateway_take(struct page *page, enum gateway_limit limit, const char *email, unsigned amount)
{
    struct gateway *gateway = page->gateway;
    if ((page->limits_met | page->limits_hit) >> limit & 1)
        return !(page->limits_hit >> limit & 1);
    g_autofree char *mailbox = email ? wf_watcher_id(gateway->person_key, email) : NULL;
    struct use use = {page->web.now, page->web.tickets[0], page->client,
                      mailbox ? g_str_hash(mailbox) : 0, amount};
    if (!gateway->limits[limit].uses)
        gateway->limits[limit].uses = g_array_new(false, false, sizeof use);
    if (!fits(gateway, limit, &use)) {
        gateway_hit(page, limit);
        return false;
    }
    (void)g_array_append_val(gateway->limits[limit].uses, use);
    page->limits_met |= 1u << limit;
    return true;
}

bool gateway_allows(struct page *page, enum gateway_limit limit, const char *email, unsigned amount)
{
    if (page->web.typed) /* A change of language only shows the form again. */
        return false;
    if (!page_has_problems(page) && !gateway_take(page, limit, email, amount))
        page_problem(page, "send", rows[limit].sentence);
    return !page_has_problems(page);
}

bool gateway_take_link(struct page *page, const char *email)
{
    return gateway_take(page, LIMIT_LINKS, email, 1) && gateway_take(page, LIMIT_LETTERS, NULL, 1);
}

void gateway_limits_turn(struct gateway *gateway)
{
    char names[200] = "";
    for (int limit = 0; limit < LIMIT_COUNT; limit++) {
        if (is_recent(gateway->limits[limit].hit_at, wf_worker_now(gateway->worker), WF_DAY))
            (void)g_snprintf(names + strlen(names), sizeof names - strlen(names), "%s%s",
                             names[0] ? ", " : "", rows[limit].name);
    }
    wf_worker_condition(gateway->worker, WF_CONDITION_LIMIT_REACHED, names[0] ? names : NULL);
}

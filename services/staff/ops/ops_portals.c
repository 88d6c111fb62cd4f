/* Operations' pages about portals, the outside systems that send events and get outcomes by webhook.  They show when
 * each portal was last heard and whether its webhook works.  Operations can correct or end a webhook, revoke a portal's
 * access, and send missed outcomes again.
 *
 * The rows come from all instances of intake.  A portal's outcomes are numbered: `outcomes` is the last that exists, and
 * `delivered` the last that arrived.  Sending again sets the next number to deliver, and then looks a few times how
 * many have arrived. */
#include "ops_portals.h"

#include "ops.h"

#define PART(name) ENDORSE__V1__PORTAL_PART__PORTAL_##name

typedef Endorse__V1__PortalRow portal_row;
enum { URL_MAX = 500 };

/* ---- asking ---- */

static bool is_troubled(const portal_row *portal)
{
    return portal->webhook_url[0] && (portal->webhook_off || portal->webhook_failing);
}

static gint troubled_first(gconstpointer one, gconstpointer other)
{
    const portal_row *a = *(portal_row *const *)one, *b = *(portal_row *const *)other;
    if (is_troubled(a) != is_troubled(b))
        return is_troubled(b) - is_troubled(a);
    return a->revoked != b->revoked ? a->revoked - b->revoked : g_ascii_strcasecmp(a->id, b->id);
}

/* The caller frees the array; its rows belong to the page.  NULL while an answer is missing.  Each further `look`
 * asks anew, a little later. */
static GPtrArray *ask_portals(struct page *page, unsigned look)
{
    static const Endorse__V1__PortalList question = ENDORSE__V1__PORTAL_LIST__INIT;
    struct page_call call = {.message = WF_MESSAGE_PORTAL_LIST,
                             .to = "intake",
                             .payload = &question.base,
                             .number = look,
                             .delay = ops_pause_before(look),
                             .timeout = OPS_TIMEOUT_MS,
                             .is_optional = true};
    g_autoptr(GPtrArray) portals = g_ptr_array_new();
    bool is_whole = true;
    for (; call.instance < page_instances(page, WF_INTAKE); call.instance++) {
        const Endorse__V1__PortalPage *answer =
            page_unpack(page_query(page, &call), &endorse__v1__portal_page__descriptor);
        is_whole = is_whole && answer;
        for (size_t i = 0; answer && i < answer->n_portals; i++)
            g_ptr_array_add(portals, answer->portals[i]);
    }
    return is_whole ? g_steal_pointer(&portals) : NULL;
}

/* The courier's heartbeat row, if it says that this webhook fails or was given up. */
static const json_t *row_that_names(const struct wf_health *health, const char *id)
{
    return FIRST_IN(row, health->rows, json_object_get(json_object_get(row, "webhooks"), id));
}

/* Intake hears of a failing webhook only after several tries, but the courier's heartbeat names it at once. */
static GPtrArray *portals_to_show(struct page *page, const struct wf_health *health)
{
    /* After a retry that brought nothing, the first look is outdated. */
    unsigned look = page_has_problems(page) ? OPS_LOOKS : 0;
    GPtrArray *portals = wf_health_is_running(health, WF_INTAKE) ? ask_portals(page, look) : NULL;
    if (!portals)
        return NULL;
    for (guint i = 0; i < portals->len; i++) {
        portal_row *portal = g_ptr_array_index(portals, i);
        const json_t *row = row_that_names(health, portal->id);
        if (!row || portal->delivered >= portal->outcomes)
            continue;
        portal->webhook_failing = true;
        portal->webhook_answer = (char *)wf_text_in(
            json_object_get(json_object_get(row, "webhooks"), portal->id), "answer");
    }
    g_ptr_array_sort(portals, troubled_first);
    return portals;
}

static const portal_row *find(const GPtrArray *portals, const char *id)
{
    for (guint i = 0; portals && i < portals->len; i++) {
        const portal_row *portal = g_ptr_array_index(portals, i);
        if (strcmp(portal->id, id) == 0)
            return portal;
    }
    return NULL;
}

const json_t *ops_portals_progress(struct page *page)
{
    g_autoptr(GPtrArray) portals = ask_portals(page, 0);
    if (!portals)
        return NULL;
    json_t *rows = page_keep(page, json_array());
    g_ptr_array_sort(portals, troubled_first);
    for (guint i = 0; i < portals->len; i++) {
        const portal_row *portal = g_ptr_array_index(portals, i);
        wf_append(rows,
                  json_pack("{s:s,s:b,s:I,s:I}", "id", portal->id, "has_webhook",
                            portal->webhook_url[0] != 0, "delivered", (json_int_t)portal->delivered,
                            "outcomes", (json_int_t)portal->outcomes));
    }
    return rows;
}

/* ---- showing ---- */

static const char *webhook_in_words(const portal_row *portal)
{
    if (portal->revoked)
        return TEXT_ACCESS_ENDED;
    if (!portal->webhook_url[0])
        return TEXT_NO_WEBHOOK;
    if (is_troubled(portal))
        return portal->webhook_off ? TEXT_WEBHOOK_OFF : TEXT_WEBHOOK_FAILING;
    return portal->delivered < portal->outcomes ? TEXT_WEBHOOK_BEHIND : TEXT_WEBHOOK_FINE;
}

static const char *answer_in_words(struct page *page, const char *answer)
{
    static const char *const meanings[][2] = {{"404", TEXT_ANSWER_NOT_FOUND},
                                              {"410", TEXT_ANSWER_GONE},
                                              {"401", TEXT_ANSWER_DENIED},
                                              {"403", TEXT_ANSWER_DENIED},
                                              {"5", TEXT_ANSWER_ERROR}};
    for (size_t i = 0; i < G_N_ELEMENTS(meanings); i++) {
        if (g_str_has_prefix(answer, meanings[i][0]))
            return page_format(page, "%s (%s)", meanings[i][1], answer);
    }
    return answer;
}

static void describe(struct page *page, const portal_row *portal, json_t *row)
{
    bool is_behind = portal->webhook_url[0] && portal->delivered < portal->outcomes;
    wf_put_text(row, "id", portal->id);
    wf_put_text(row, "prefix", portal->id_prefix);
    wf_put_flag(row, "bars_readers", portal->bars_readers || portal->is_vendor);
    wf_put_flag(row, "is_vendor", portal->is_vendor);
    wf_put_text(row, "heard",
                portal->last_heard_ms ? wf_age_words(page->web.now - portal->last_heard_ms) : "");
    wf_put_text(row, "webhook", webhook_in_words(portal));
    wf_put_text(row, "answer",
                is_troubled(portal) ? answer_in_words(page, portal->webhook_answer) : "");
    wf_put_text(row, "url", portal->webhook_url);
    wf_put_flag(row, "troubled", is_troubled(portal));
    wf_put_flag(row, "revoked", portal->revoked);
    wf_put_number(row, "waiting", is_behind ? (int64_t)(portal->outcomes - portal->delivered) : 0);
    if (is_behind)
        wf_put_text(row, "missed",
                    page_format(page, "%s %llu %llu", portal->id,
                                (unsigned long long)portal->delivered,
                                (unsigned long long)portal->outcomes));
}

/* What the portal's team will ask.  Just after a retry, the heartbeat may still say that it was given up. */
static void describe_tries(const struct wf_health *health, const portal_row *portal, json_t *model)
{
    const json_t *row = row_that_names(health, portal->id);
    const json_t *webhook = json_object_get(json_object_get(row, "webhooks"), portal->id);
    wf_time passed = health->now - wf_number_in(row, "at");
    if (!webhook || !is_troubled(portal))
        return;
    wf_put_text(model, "failing_for", wf_age_words(wf_number_in(webhook, "oldest_ms") + passed));
    wf_put_flag(model, "is_given_up", portal->webhook_off);
    if (portal->webhook_off || !json_object_get(webhook, "gives_up_ms"))
        return;
    wf_put_text(model, "next_try",
                wf_age_words(MAX(wf_number_in(webhook, "next_try_ms") - passed, 0)));
    wf_time left = MAX(wf_number_in(webhook, "gives_up_ms") - passed, 0);
    wf_put_text(model, "gives_up", wf_age_words(left < WF_DAY ? left : left + WF_DAY / 2));
}

static const char *portals_part(struct page *page, const struct wf_health *health)
{
    g_autoptr(GPtrArray) portals = portals_to_show(page, health);
    json_auto_t *model =
        json_pack("{s:b,s:b}", "known", portals != NULL, "any", portals && portals->len);
    for (guint i = 0; portals && i < portals->len; i++) {
        const portal_row *portal = g_ptr_array_index(portals, i);
        describe(page, portal, ops_add_row(model, "rows"));
        if (is_troubled(portal))
            wf_put_flag(model, "any_troubled", true);
    }
    return page_render(page, "ops_portals.html", model);
}

void ops_portals(struct page *page)
{
    struct wf_health health;
    ops_look(page, &health);
    page_show(page, "ops_part.html", TEXT_PORTALS,
              json_pack("{s:s,s:s}", "heading", TEXT_PORTALS, "part", portals_part(page, &health)));
}

/* Takes the model. */
static void show_portal(struct page *page, const char *template, const char *title, json_t *model)
{
    struct wf_health health;
    ops_look(page, &health);
    g_autoptr(GPtrArray) portals = portals_to_show(page, &health);
    const portal_row *portal = find(portals, page->id);
    if (!portal) {
        json_decref(model);
        if (portals)
            page_not_found(page);
        else
            ops_portals(page);
        return;
    }
    describe(page, portal, model);
    describe_tries(&health, portal, model);
    for (size_t i = 0; i < portal->n_associations; i++) {
        const struct wf_association *association =
            wf_policy_association(page->book, portal->associations[i]);
        wf_put_text(ops_add_row(model, "serves"), "name",
                    association ? association->name : portal->associations[i]);
    }
    wf_put_text(model, "typed_url", portal->webhook_url);
    wf_put_text(model, "contact_email", portal->contact);
    wf_put_text(model, "typed_email", portal->contact);
    wf_put_flag(model, "narrow", true);
    page_show(page, template, title, model);
}

void ops_portal(struct page *page)
{
    show_portal(page, "ops_portal.html", page->id, json_object());
}

/* ---- changing one ---- */

static bool send_portal_act(struct page *page, const char *id, enum wf_message message,
                            const ProtobufCMessage *payload, const char *field)
{
    return page_act(page, &(struct page_call){.message = message,
                                              .to = page_format(page, "intake/portal/%s", id),
                                              .payload = payload,
                                              .field = field})
        ->is_ok;
}

static bool set_webhook(struct page *page, const char *url)
{
    Endorse__V1__PortalSet set = ENDORSE__V1__PORTAL_SET__INIT;
    set.part = PART(WEBHOOK);
    set.webhook_url = url;
    return send_portal_act(page, page->id, WF_MESSAGE_PORTAL_SET, &set.base, *url ? "url" : NULL);
}

/* The new address gets their decisions, so each association of the portal hears of it. */
static void notify_associations(struct page *page, const portal_row *portal)
{
    for (size_t i = 0; i < portal->n_associations; i++) {
        Endorse__V1__AccountAct act = ENDORSE__V1__ACCOUNT_ACT__INIT;
        act.kind = ENDORSE__V1__ACCOUNT_ACT_KIND__ACCOUNT_ACT_TELL_WEBHOOK;
        act.association = portal->associations[i];
        act.portal = portal->id;
        staff_record_also(page, act.association);
        (void)page_side_act(
            page, &(struct page_call){.message = WF_MESSAGE_ACCOUNT_ACT,
                                      .to = page_format(page, "intake/account/%s", page->account),
                                      .payload = &act.base,
                                      .number = (unsigned)i});
    }
}

static bool correct_webhook(struct page *page)
{
    const char *url = page_required(page, "url", URL_MAX, TEXT_URL_NEEDED);
    if (*url && !g_str_has_prefix(url, "https://") && !g_str_has_prefix(url, "http://"))
        page_problem(page, "url", TEXT_URL_NEEDED);
    g_autoptr(GPtrArray) portals = ask_portals(page, 0);
    const portal_row *portal = find(portals, page->id);
    if (!portal && !page_is_waiting(page))
        page_problem(page, NULL, TEXT_NO_ANSWER);
    if (!portal || !set_webhook(page, url))
        return false;
    if (strcmp(portal->webhook_url, url) != 0)
        notify_associations(page, portal);
    return true;
}

static bool end_webhook(struct page *page)
{
    return set_webhook(page, "");
}

static bool set_contact(struct page *page)
{
    Endorse__V1__PortalSet set = ENDORSE__V1__PORTAL_SET__INIT;
    set.part = PART(CONTACT);
    set.contact = page_field(page, "email")[0] ? page_address_field(page, "email") : "";
    return send_portal_act(page, page->id, WF_MESSAGE_PORTAL_SET, &set.base, "email");
}

static bool revoke_access(struct page *page)
{
    Endorse__V1__PortalRevoke revoke = ENDORSE__V1__PORTAL_REVOKE__INIT;
    revoke.reason = TEXT_REASON_ON_RECORD;
    return send_portal_act(page, page->id, WF_MESSAGE_PORTAL_REVOKE, &revoke.base, NULL);
}

static const struct change {
    const char *word;
    bool (*act)(struct page *page);
    const char *title, *logged, *done;
} changes[] = {
    {"correct", correct_webhook, TEXT_CORRECT_WEBHOOK, TEXT_DID_CORRECT, TEXT_WEBHOOK_CORRECTED},
    {"end", end_webhook, TEXT_END_WEBHOOK, TEXT_DID_END, TEXT_WEBHOOK_ENDED},
    {"contact", set_contact, TEXT_SET_CONTACT, TEXT_DID_CONTACT, TEXT_CONTACT_SAVED},
    {"revoke", revoke_access, TEXT_REVOKE, TEXT_DID_REVOKE, TEXT_REVOKED}};

static void serve_change(struct page *page, const struct change *change)
{
    if (page->web.is_post) {
        staff_record(page,
                     &(struct staff_record_entry){.what = change->logged,
                                                  .about = page_format(page, "portal/%s", page->id),
                                                  .reason = staff_reason(page)});
        if (change->act(page))
            page_done(page, staff_url(page, "/portals/%s", page->id), change->done);
        if (!page_has_problems(page))
            return;
    }
    show_portal(page, "ops_portal_change.html", change->title,
                json_pack("{s:s,s:b}", "heading", change->title, change->word, true));
}

void ops_portal_change(struct page *page)
{
    for (size_t i = 0; i < G_N_ELEMENTS(changes); i++) {
        if (strcmp(changes[i].word, page->second_id) == 0) {
            serve_change(page, &changes[i]);
            return;
        }
    }
    page_not_found(page);
}

/* ---- sending again ---- */

/* The outcomes that a portal lacked when the form was drawn. */
struct missed {
    const char *portal;
    guint64 after, last;
};

static GArray *read_missed(struct page *page)
{
    const json_t *values = page_fields(page, "missed");
    GArray *list = g_array_new(FALSE, FALSE, sizeof(struct missed));
    FOR_EACH_IN (value, values) {
        g_auto(GStrv) words = g_strsplit(json_string_value(value), " ", 3);
        struct missed missed;
        if (g_strv_length(words) != 3 || !wf_id_is_valid(words[0]) ||
            !g_ascii_string_to_unsigned(words[1], 10, 0, G_MAXUINT32, &missed.after, NULL) ||
            !g_ascii_string_to_unsigned(words[2], 10, missed.after, G_MAXUINT32, &missed.last,
                                        NULL))
            continue;
        missed.portal = page_format(page, "%s", words[0]);
        g_array_append_val(list, missed);
    }
    return list;
}

/* Says how many have arrived; NULL if none has. */
static const char *count_arrivals(struct page *page, const GArray *list)
{
    guint64 arrived = 0, total = 0;
    unsigned look = 0;
    do {
        g_autoptr(GPtrArray) portals = ask_portals(page, ++look);
        if (!portals)
            return TEXT_NO_ANSWER;
        arrived = total = 0;
        for (guint i = 0; i < list->len; i++) {
            const struct missed *missed = &g_array_index(list, struct missed, i);
            const portal_row *portal = find(portals, missed->portal);
            total += missed->last - missed->after;
            arrived +=
                portal ? CLAMP(portal->delivered, missed->after, missed->last) - missed->after : 0;
        }
    } while (arrived < total && look < OPS_LOOKS);
    if (total && !arrived)
        return NULL;
    return page_format_text(page, TEXT_OUTCOMES_WENT, {"done", wf_number(arrived)},
                            {"total", wf_number(total)},
                            {"left", ops_unless_zero(page, (int64_t)(total - arrived))});
}

static bool push(struct page *page, const struct missed *missed)
{
    Endorse__V1__PortalSet set = ENDORSE__V1__PORTAL_SET__INIT;
    set.part = PART(WEBHOOK_NEXT);
    set.webhook_next = missed->after + 1;
    return send_portal_act(page, missed->portal, WF_MESSAGE_PORTAL_SET, &set.base, NULL);
}

bool ops_portals_retry(struct page *page, const char *portal, uint64_t from)
{
    struct missed oldest = {portal, from - 1, from};
    if (!push(page, &oldest))
        return false;
    g_autoptr(GArray) list = g_array_new(FALSE, FALSE, sizeof oldest);
    (void)count_arrivals(page, g_array_append_val(list, oldest));
    return true;
}

/* Has the missed outcomes sent again. A portal whose `delivered` has moved since the form was drawn is left alone. */
static bool push_missed(struct page *page, const GArray *list)
{
    g_autoptr(GPtrArray) portals = ask_portals(page, 0);
    bool is_ok = portals != NULL;
    for (guint i = 0; portals && i < list->len; i++) {
        const struct missed *missed = &g_array_index(list, struct missed, i);
        const portal_row *portal = find(portals, missed->portal);
        if (portal && portal->delivered == missed->after)
            is_ok &= push(page, missed);
    }
    return is_ok;
}

void ops_portals_resend(struct page *page)
{
    g_autoptr(GArray) list = read_missed(page);
    staff_record(page, &(struct staff_record_entry){.what = TEXT_DID_PUSH});
    if (!push_missed(page, list)) {
        ops_portals(page);
        return;
    }
    const char *result = list->len ? count_arrivals(page, list) : TEXT_NOTHING_TO_SEND;
    staff_record_result(page, result ? result : TEXT_NO_OUTCOME_WENT);
    if (result) {
        page_done(page, staff_url(page, "/portals"), result);
        return;
    }
    page_problem(page, NULL, TEXT_NO_OUTCOME_WENT);
    ops_portals(page);
}

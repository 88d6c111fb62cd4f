/* Copies an association's branding, its wordings of letters, and its fees into indexes, in the same commit that changes
 * them.  Other programs read those indexes and never the records.  The sentences for `endorsectl show` and the three
 * machines' tables for the runtime follow. */
#include "branding_codec.h"

#include "intake.h"
#include "wf_branding.h"
#include "wf_fees.h"
#include "wf_format_text.h"

#include <glib.h>
#include <string.h>

#include "branding_texts.def"

/* An empty value drops the member. */
static void put(struct wf_plan *plan, const char *index, const char *id, const char *member,
                struct wf_bytes value)
{
    g_autofree char *name = g_strconcat(index, id, NULL);
    wf_plan_index(plan,
                  &(struct wf_index){.op = value.length ? WF_INDEX_HASH_PUT : WF_INDEX_HASH_DROP,
                                     .name = wf_bytes_of(name),
                                     .member = wf_bytes_of(member),
                                     .value = value});
}

static int branding_plan(void *service, const void *before, const void *event,
                         struct wf_verdict verdict, const void *after, const void *effects,
                         struct wf_plan *plan, struct wf_error *error)
{
    const struct branding_event *set = event;
    const struct wf_branding *branding = after;
    const char *id = set->meta.self.id;
    (void)service, (void)before, (void)effects, (void)error;
    if (verdict.step != WF_APPLIED)
        return 0;
    g_autofree char *version = g_strdup_printf("%u", branding->version);
#define BRANDING_FIELD(number, field, place)                                                       \
    put(plan, WF_BRANDING_DETAILS, id, #field, wf_bytes_of(branding->place));
#include "wf_branding_fields.def"
#undef BRANDING_FIELD
    put(plan, WF_BRANDING_DETAILS, id, "logo", wf_bytes_of(branding->logo));
    put(plan, WF_BRANDING_DETAILS, id, "version", wf_bytes_of(version));
    if (set->kind == BRANDING_EVENT_LIST)
        put(plan, WF_BRANDING_DETAILS, id, "inactive-list",
            wf_bytes_of(branding->inactive_list == WF_INACTIVE_LIST_SHOWN ? "shown" : "hidden"));
    if (set->kind == BRANDING_EVENT_PAGES)
        put(plan, WF_BRANDING_DETAILS, id, "own-pages",
            wf_bytes_of(branding->has_own_pages ? "1" : ""));
    if (!set->keeps_logo)
        put(plan, WF_BRANDING_LOGO, id, "value", (struct wf_bytes){set->logo, set->logo_length});
    return 0;
}

static int wording_plan(void *service, const void *before, const void *event,
                        struct wf_verdict verdict, const void *after, const void *effects,
                        struct wf_plan *plan, struct wf_error *error)
{
    const struct wording_state *wording = after;
    const char *id = ((const struct wording_event *)event)->meta.self.id;
    (void)service, (void)before, (void)effects, (void)error;
    if (verdict.step != WF_APPLIED)
        return 0;
    put(plan, WF_BRANDING_WORDING, id, "value", wf_bytes_of(wording->texts[0].text));
    put(plan, WF_BRANDING_WORDING, id, "draft", wf_bytes_of(wording->draft[0] ? "1" : ""));
    return 0;
}

static int fees_plan(void *service, const void *before, const void *event,
                     struct wf_verdict verdict, const void *after, const void *effects,
                     struct wf_plan *plan, struct wf_error *error)
{
    const struct fees_state *fees = after;
    const char *id = ((const struct fees_event *)event)->meta.self.id;
    (void)service, (void)before, (void)effects, (void)error;
    if (verdict.step != WF_APPLIED)
        return 0;
    for (int32_t i = 0; i < fees->count; i++) {
        g_autofree char *line = fees_line(fees, i);
        put(plan, WF_FEES_INDEX, id, wf_number(i + 1), wf_bytes_of(line));
    }
    put(plan, WF_BRANDING_DETAILS, id, "pay-text", wf_bytes_of(fees->paying.text));
    put(plan, WF_BRANDING_DETAILS, id, "pay-link", wf_bytes_of(fees->paying.link));
    put(plan, WF_BRANDING_DETAILS, id, "join-link", wf_bytes_of(fees->paying.join_link));
    return 0;
}

static void format_branding_event(const void *event, const char *locale, struct wf_buffer *out)
{
    const struct branding_event *set = event;
    bool is_shown = set->branding.inactive_list == WF_INACTIVE_LIST_SHOWN;
    (void)locale;
    if (set->kind == BRANDING_EVENT_LIST)
        wf_buffer_text(out, is_shown ? TEXT_LIST_SHOWN : TEXT_LIST_HIDDEN);
    else if (set->kind == BRANDING_EVENT_PAGES)
        wf_buffer_text(out, set->branding.has_own_pages ? TEXT_PAGES_ON : TEXT_PAGES_OFF);
    else
        wf_buffer_text(out, TEXT_BRANDING_SET);
}

static void format_wording_event(const void *event, const char *locale, struct wf_buffer *out)
{
    const struct wording_event *set = event;
    (void)locale;
    wf_buffer_text(out, set->kind == WORDING_EVENT_DRAFT ? TEXT_WORDING_DRAFT : TEXT_WORDING_USED);
}

static void format_fees_event(const void *event, const char *locale, struct wf_buffer *out)
{
    static const char *const texts[FEES_EVENT_COUNT] = {[FEES_EVENT_TICK] = "",
                                                        [FEES_EVENT_SET] = TEXT_FEES_SET,
                                                        [FEES_EVENT_WITHDRAW] = TEXT_FEES_WITHDRAWN,
                                                        [FEES_EVENT_PAYING] = TEXT_PAYING_SET};
    (void)locale;
    wf_buffer_text(out, texts[((const struct fees_event *)event)->kind]);
}

static void format_waiting(const void *policy, const void *state, struct wf_buffer *out)
{
    (void)policy, (void)state;
    wf_buffer_text(out, TEXT_BRANDING_IDLE);
}

static void show_branding(const void *state, struct wf_buffer *json)
{
    wf_buffer_format(json, "{\"version\":%u}", ((const struct wf_branding *)state)->version);
}

static void show_wording(const void *state, struct wf_buffer *json)
{
    wf_buffer_format(json, "{\"version\":%u}", ((const struct wording_state *)state)->version);
}

static void show_fees(const void *state, struct wf_buffer *json)
{
    wf_buffer_format(json, "{\"version\":%u}", ((const struct fees_state *)state)->version);
}

static const struct wf_reason reasons[] = {
#define BRANDING_REASON(symbol, code, text) {code, text},
#include "branding_reasons.def"
#undef BRANDING_REASON
};

const struct wf_machine branding_machine = {
    .kind = "face",
    .state_size = sizeof(struct wf_branding),
    .event_size = sizeof(struct branding_event),
    .step = branding_step,
    .next_deadline = intake_no_deadline,
    .is_valid = branding_is_valid,
    .reasons = reasons,
    .reason_count = BRANDING_REASON_COUNT,
    .read = branding_read,
    .write = branding_write,
    .plan = branding_plan,
    .format_event = format_branding_event,
    .format_waiting = format_waiting,
    .show = show_branding,
};

const struct wf_machine wording_machine = {
    .kind = "wording",
    .state_size = sizeof(struct wording_state),
    .event_size = sizeof(struct wording_event),
    .step = wording_step,
    .next_deadline = intake_no_deadline,
    .is_valid = wording_is_valid,
    .reasons = reasons,
    .reason_count = BRANDING_REASON_COUNT,
    .read = wording_read,
    .write = wording_write,
    .plan = wording_plan,
    .format_event = format_wording_event,
    .format_waiting = format_waiting,
    .show = show_wording,
};

const struct wf_machine fees_machine = {
    .kind = "fees",
    .state_size = sizeof(struct fees_state),
    .event_size = sizeof(struct fees_event),
    .step = fees_step,
    .next_deadline = intake_no_deadline,
    .is_valid = fees_is_valid,
    .reasons = reasons,
    .reason_count = BRANDING_REASON_COUNT,
    .read = fees_read,
    .write = fees_write,
    .plan = fees_plan,
    .format_event = format_fees_event,
    .format_waiting = format_waiting,
    .show = show_fees,
};

/* Copies a version of a material, such as a code of ethics or an exam, into indexes in the commit that changes it.  A
 * draft goes into its scope's list of drafts.  A published or retired version goes into the index from which every
 * program loads materials. */
#include "material.h"

#include "wf_arena.h"
#include "wf_format_text.h"
#include "wf_json.h"

#include "endorse/v1/face.pb-c.h"

#include "material_texts.def"

/* An empty value drops the member. */
static void put(struct wf_plan *plan, const char *index, const char *member, struct wf_bytes value)
{
    wf_plan_index(plan,
                  &(struct wf_index){.op = value.length ? WF_INDEX_HASH_PUT : WF_INDEX_HASH_DROP,
                                     .name = wf_bytes_of(index),
                                     .member = wf_bytes_of(member),
                                     .value = value});
}

static void index_draft(struct wf_plan *plan, const char *id, const struct material_state *state)
{
    g_autofree char *index = g_strconcat(MATERIAL_DRAFTS, state->scope, NULL);
    json_auto_t *row = json_pack(
        "{ss ss ss ss sI}", "id", id, "kind", wf_material_kind_code(wf_material_kind_of(id)),
        "origin", "draft", "title", state->content.title, "savedAt", (json_int_t)state->saved_at);
    struct wf_buffer text = {0};
    if (material_state_of(state) == MATERIAL_DRAFT)
        wf_json_dump(row, &text);
    put(plan, index, id, wf_buffer_bytes(&text));
    wf_buffer_fini(&text);
}

static ProtobufCBinaryData data_of(const struct material_state *state, enum material_part part)
{
    struct wf_bytes bytes = material_stored(&state->content, part);
    return (ProtobufCBinaryData){bytes.length, (uint8_t *)bytes.data};
}

static void index_published(struct wf_plan *plan, const char *id,
                            const struct material_state *state)
{
    g_autofree char *index =
        g_strconcat(WF_MATERIALS_INDEX, wf_material_kind_code(wf_material_kind_of(id)), NULL);
    g_autofree char *change = g_strdup_printf("%s/%u", id, state->version);
    Endorse__V1__MaterialIndexed row = ENDORSE__V1__MATERIAL_INDEXED__INIT;
    struct wf_buffer packed = {0};
    row.text = data_of(state, MATERIAL_TEXT);
    row.spanish = data_of(state, MATERIAL_SPANISH);
    row.since_ms = state->since;
    row.until_ms = state->until;
    wf_pack(&row.base, &packed);
    put(plan, index, id, wf_buffer_bytes(&packed));
    put(plan, WF_MATERIALS_OWNERS, id, wf_bytes_of(material_association(state->scope)));
    put(plan, WF_MATERIALS_CHANGE, "last", wf_bytes_of(change));
    wf_buffer_fini(&packed);
}

static int material_plan(void *service, const void *before, const void *event,
                         struct wf_verdict verdict, const void *after, const void *effects,
                         struct wf_plan *plan, struct wf_error *error)
{
    const struct material_state *state = after;
    const char *id = ((const struct material_event *)event)->meta.self.id;
    (void)service, (void)before, (void)effects, (void)error;
    if (verdict.step != WF_APPLIED)
        return 0;
    index_draft(plan, id, state);
    if (state->since)
        index_published(plan, id, state);
    return 0;
}

static void format_event(const void *event, const char *locale, struct wf_buffer *out)
{
    static const char *const texts[MATERIAL_EVENT_COUNT] = {
        [MATERIAL_EVENT_TICK] = "",
        [MATERIAL_EVENT_SAVE] = TEXT_MATERIAL_SAVED,
        [MATERIAL_EVENT_PUBLISH] = TEXT_MATERIAL_PUBLISHED,
        [MATERIAL_EVENT_RETIRE] = TEXT_MATERIAL_RETIRED,
        [MATERIAL_EVENT_ADOPT] = TEXT_MATERIAL_ADOPTED};
    (void)locale;
    wf_buffer_text(out, texts[((const struct material_event *)event)->kind]);
}

static void format_waiting(const void *policy, const void *state, struct wf_buffer *out)
{
    (void)policy, (void)state;
    wf_buffer_text(out, TEXT_MATERIAL_IDLE);
}

static void show(const void *state, struct wf_buffer *json)
{
    wf_buffer_format(json, "{\"version\":%u}", ((const struct material_state *)state)->version);
}

static const struct wf_reason reasons[] = {
#define MATERIAL_REASON(symbol, code, text) {code, text},
#include "material_reasons.def"
#undef MATERIAL_REASON
};

const struct wf_machine material_machine = {
    .kind = "material",
    .state_size = sizeof(struct material_state),
    .event_size = sizeof(struct material_event),
    .step = material_step,
    .next_deadline = intake_no_deadline,
    .is_valid = material_is_valid,
    .reasons = reasons,
    .reason_count = MATERIAL_REASON_COUNT,
    .read = material_read,
    .write = material_write,
    .plan = material_plan,
    .format_event = format_event,
    .format_waiting = format_waiting,
    .show = show,
};

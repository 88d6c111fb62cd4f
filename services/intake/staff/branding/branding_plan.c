/* Faces and wordings go into the indexes that common/domain/branding reads. */
#include "branding_codec.h"

#include "wf_branding.h"
#include "wf_say.h"

#include <glib.h>
#include <string.h>

#include "branding_texts.def"

static struct wf_bytes bytes_of(const char *text)
{
    return (struct wf_bytes){(const uint8_t *)text, strlen(text)};
}

/* An empty value drops the member. */
static void put(struct wf_plan *plan, const char *index, const char *id, const char *member,
                struct wf_bytes value)
{
    g_autofree char *name = g_strconcat(index, id, NULL);
    wf_plan_index(plan,
                  &(struct wf_index){.op = value.length ? WF_INDEX_HASH_PUT : WF_INDEX_HASH_DROP,
                                     .name = bytes_of(name),
                                     .member = bytes_of(member),
                                     .value = value});
}

static int face_plan(void *service, const void *before, const void *event,
                     struct wf_verdict verdict, const void *after, const void *effects,
                     struct wf_plan *plan, struct wf_error *error)
{
    const struct face_event *set = event;
    const struct wf_face *face = after;
    const char *id = set->meta.self.id;
    (void)service;
    (void)before;
    (void)effects;
    (void)error;
    if (verdict.step != WF_APPLIED)
        return 0;
    g_autofree char *version = g_strdup_printf("%u", face->version);
#define FACE_FIELD(number, field, place)                                                           \
    put(plan, WF_FACE_DETAILS, id, #field, bytes_of(face->place));
#include "wf_branding_fields.def"
#undef FACE_FIELD
    put(plan, WF_FACE_DETAILS, id, "logo", bytes_of(face->logo));
    put(plan, WF_FACE_DETAILS, id, "version", bytes_of(version));
    if (set->kind == FACE_EVENT_LIST)
        put(plan, WF_FACE_DETAILS, id, "inactive-list",
            bytes_of(face->inactive_list == WF_INACTIVE_LIST_SHOWN ? "shown" : "hidden"));
    if (!set->keeps_logo)
        put(plan, WF_FACE_LOGO, id, "value", (struct wf_bytes){set->logo, set->logo_length});
    return 0;
}

static int wording_plan(void *service, const void *before, const void *event,
                        struct wf_verdict verdict, const void *after, const void *effects,
                        struct wf_plan *plan, struct wf_error *error)
{
    const struct wording_state *wording = after;
    const char *id = ((const struct wording_event *)event)->meta.self.id;
    (void)service;
    (void)before;
    (void)effects;
    (void)error;
    if (verdict.step != WF_APPLIED)
        return 0;
    put(plan, WF_FACE_WORDING, id, "value", bytes_of(wording->texts[0].text));
    put(plan, WF_FACE_WORDING, id, "draft", bytes_of(wording->draft[0] ? "1" : ""));
    return 0;
}

static wf_time no_deadline(const void *policy, const void *state)
{
    (void)policy;
    (void)state;
    return WF_NEVER;
}

static void say_face(const void *event, const char *locale, struct wf_buffer *out)
{
    const struct face_event *set = event;
    bool is_shown = set->face.inactive_list == WF_INACTIVE_LIST_SHOWN;
    (void)locale;
    if (set->kind == FACE_EVENT_LIST)
        wf_buffer_text(out, is_shown ? TEXT_LIST_SHOWN : TEXT_LIST_HIDDEN);
    else
        wf_buffer_text(out, TEXT_FACE_SET);
}

static void say_wording(const void *event, const char *locale, struct wf_buffer *out)
{
    const struct wording_event *set = event;
    (void)locale;
    wf_buffer_text(out, set->kind == WORDING_EVENT_DRAFT ? TEXT_WORDING_DRAFT : TEXT_WORDING_USED);
}

static void say_waiting(const void *policy, const void *state, struct wf_buffer *out)
{
    (void)policy;
    (void)state;
    wf_buffer_text(out, TEXT_FACE_IDLE);
}

static void show_face(const void *state, struct wf_buffer *json)
{
    wf_buffer_format(json, "{\"version\":%u}", ((const struct wf_face *)state)->version);
}

static void show_wording(const void *state, struct wf_buffer *json)
{
    wf_buffer_format(json, "{\"version\":%u}", ((const struct wording_state *)state)->version);
}

static const struct wf_reason reasons[] = {
#define FACE_REASON(symbol, code, text) {code, text},
#include "branding_reasons.def"
#undef FACE_REASON
};

const struct wf_machine face_machine = {
    .kind = "face",
    .state_size = sizeof(struct wf_face),
    .event_size = sizeof(struct face_event),
    .step = face_step,
    .next_deadline = no_deadline,
    .holds = face_holds,
    .reasons = reasons,
    .reason_count = FACE_REASON_COUNT,
    .read = face_read,
    .write = face_write,
    .plan = face_plan,
    .say_event = say_face,
    .say_waiting = say_waiting,
    .show = show_face,
};

const struct wf_machine wording_machine = {
    .kind = "wording",
    .state_size = sizeof(struct wording_state),
    .event_size = sizeof(struct wording_event),
    .step = wording_step,
    .next_deadline = no_deadline,
    .holds = wording_holds,
    .reasons = reasons,
    .reason_count = FACE_REASON_COUNT,
    .read = wording_read,
    .write = wording_write,
    .plan = wording_plan,
    .say_event = say_wording,
    .say_waiting = say_waiting,
    .show = show_wording,
};

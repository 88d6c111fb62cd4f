/* One step, as the runtime would carry it out.
 *
 * In a file of codec/steps, a step begins with a time and a sentence. The lines `stores`, `sends`, `mails`, `lists`,
 * and `drops` give the stored members that changed (`-` means cleared), the messages, the letters, and the index
 * rows. Lines such as `coordinator` and `portal` give what that audience is shown. A line that came earlier in the
 * file is left out, or shown as an ellipsis. The witness is off with CK_RUN_CASE or CK_FORK. */
#include "witness.h"

#include "golden_stored.h"
#include "golden_words.h"
#include "record.h"
#include "wf_arena.h"
#include "wf_json.h"
#include "wf_mail_facts.h"
#include "wf_plan.h"
#include "wf_show.h"

#include "endorse/v1/envelope.pb-c.h"
#include "endorse/v1/journal.pb-c.h"

#include <check.h>
#include <glib.h>

struct step {
    struct witnessed of;
    const void *policy, *before, *event, *after, *effects;
    wf_time now;
    struct wf_verdict verdict;
};

/* ---- the stored members by name: a codec writes records, and then adds them as a field ---- */

static json_t *open_record, *named_fields;

static json_t *value_of(const struct record_member *member, const char *at)
{
    int64_t wide = 0;
    int32_t narrow = 0;
    size_t zeros = 0;
    while (zeros < member->size && !at[zeros] && member->type != RECORD_TEXT)
        zeros++;
    if (member->type == RECORD_TEXT)
        return *at ? json_string(at) : NULL;
    if (member->type == RECORD_BYTES || zeros == member->size)
        return zeros < member->size ? json_string("(bytes)") : NULL;
    if (member->size == 1)
        return json_integer((uint8_t)*at);
    memcpy(member->type == RECORD_LONG ? (void *)&wide : &narrow, at, member->size);
    if (member->name)
        return json_string(member->name(narrow));
    return narrow == WF_NO_DATE ? NULL : json_integer(wide + narrow);
}

typeof(record_write) real_write __asm__("__real_record_write"), write_named
    __asm__("__wrap_record_write");
void write_named(struct record_table table, const void *object, struct wf_buffer *bytes)
{
    real_write(table, object, bytes);
    for (size_t i = 0; open_record && i < table.count; i++)
        wf_put(open_record, table.members[i].label,
               value_of(&table.members[i], (const char *)object + table.members[i].offset));
}

typeof(wf_fields_add) real_add __asm__("__real_wf_fields_add"), add_named
    __asm__("__wrap_wf_fields_add");
void add_named(struct wf_fields *fields, struct wf_bytes name, struct wf_bytes value)
{
    real_add(fields, name, value);
    if (!open_record)
        return;
    (void)json_object_setn_new(named_fields, (const char *)name.data, name.length, open_record);
    open_record = json_object();
}

static json_t *members_of(const struct wf_machine *machine, const void *state)
{
    struct wf_fields fields = {0};
    open_record = json_object();
    named_fields = json_object();
    machine->write(state, &fields);
    wf_fields_fini(&fields);
    g_clear_pointer(&open_record, json_decref);
    return named_fields;
}

static json_t *changes(json_t *old, json_t *new)
{
    json_t *changed = json_object(), *value;
    const char *name;
    json_object_foreach(new, name, value)
    {
        if (!json_equal(value, json_object_get(old, name)))
            wf_put(changed, name,
                   json_is_object(value) ? changes(json_object_get(old, name), value)
                                         : json_incref(value));
    }
    json_object_foreach(old, name, value)
    {
        if (!json_object_get(new, name))
            wf_put_text(changed, name, "-");
    }
    return changed;
}

static void tell_changes(const struct step *step)
{
    json_auto_t *old = members_of(step->of.machine, step->before);
    json_auto_t *new = members_of(step->of.machine, step->after);
    json_auto_t *changed = changes(old, new);
    const char *name;
    json_t *value;
    json_object_foreach(changed, name, value)
    {
        g_autofree char *topic = g_strdup_printf("stores %.*s", (int)strcspn(name, ":"), name);
        witness_result(topic, json_incref(value));
    }
}

/* ---- the plan ---- */

static json_t *text_of(struct wf_bytes bytes)
{
    bool is_text = true;
    for (size_t i = 0; i < bytes.length; i++)
        is_text &= bytes.data[i] >= ' ';
    return is_text && bytes.length ? json_stringn((const char *)bytes.data, bytes.length) : NULL;
}

static void tell_message(const struct wf_plan_send *send, struct wf_arena *arena)
{
    char type[80];
    const Endorse__V1__Envelope *envelope =
        (const void *)wf_unpack(&endorse__v1__envelope__descriptor, send->envelope, arena);
    const struct wf_message_row *row = wf_message_row(wf_message_find(envelope->type));
    ck_assert_uint_le(envelope->payload.len, row->bytes_max);
    const ProtobufCMessage *message = wf_unpack(
        row->descriptor, (struct wf_bytes){envelope->payload.data, envelope->payload.len}, arena);
    json_t *json = wf_json_write(message), *arguments = json_object_get(json, "arguments");
    for (size_t i = 0; i < json_array_size(arguments); i++)
        wf_put_text(json, wf_text_in(json_array_get(arguments, i), "name"),
                    wf_text_in(json_array_get(arguments, i), "value"));
    const char *kind = wf_text_in(json, arguments ? "templateName" : "type");
    const ProtobufCFieldDescriptor *data =
        protobuf_c_message_descriptor_get_field_by_name(row->descriptor, "data");
    if (data && wf_message_find(kind)) {
        ProtobufCBinaryData packed = G_STRUCT_MEMBER(ProtobufCBinaryData, message, data->offset);
        wf_put(json, "data",
               wf_json_write(wf_unpack(wf_message_row(wf_message_find(kind))->descriptor,
                                       (struct wf_bytes){packed.data, packed.len}, arena)));
    }
    g_autofree char *topic = g_strdup_printf("%s %s", arguments ? "mails" : "sends",
                                             golden_type(*kind ? kind : row->type, type));
    wf_put_text(json, "to", send->to.id);
    for (const char *const *name =
             (const char *[]){"arguments", "templateName", "type", "fields", NULL};
         *name; name++)
        (void)json_object_del(json, *name);
    witness_result(topic, json);
}

static void tell_index(const struct wf_index *index)
{
    g_autofree char *name = g_strndup((const char *)index->name.data, index->name.length);
    bool drops = index->op == WF_INDEX_HASH_DROP || index->op == WF_INDEX_ZSET_DROP;
    g_autofree char *topic =
        g_strdup_printf("%s %.*s", drops ? "drops" : "lists", (int)strcspn(name, ":"), name);
    json_t *row =
        json_pack("{s:o* s:o*}", "key", text_of(index->member), "", text_of(index->value));
    /* This fact repeats the letters' arguments, and standing_held_letters_test.c reads it. */
    if (strcmp(wf_text_in(row, "key"), WF_FACT_PRESENT) == 0)
        (void)json_object_del(row, "");
    wf_put_when(row, "score", index->score);
    witness_result(topic, row);
}

static void tell_plan(const struct step *step)
{
    static struct wf_arena arena;
    static struct wf_pool pool;
    const struct wf_machine *machine = step->of.machine;
    struct wf_cache cache;
    struct wf_error error = {0};
    g_autofree struct wf_event_meta *event = g_memdup2(step->event, machine->event_size);
    if (!event->self.id[0])
        event->self = wf_address_make(witness_program, machine->kind, "it");
    struct wf_work work = {.self = event->self,
                           .message_id = "",
                           .causation = "",
                           .correlation = "",
                           .traceparent = "",
                           .type = ""};
    if (!arena.memory)
        wf_arena_init(&arena, 1 << 22);
    wf_cache_init(&cache, SIZE_MAX);
    struct wf_entity *entity = wf_cache_get(&cache, machine->kind, work.self.id);
    entity->incarnation = 1;
    struct wf_plan *plan = wf_plan_begin(&pool, &work, entity, step->now);
    if (machine->plan(step->of.service(step->policy), step->before, event, step->verdict,
                      step->after, step->effects, plan, &error))
        witness_result("is parked", json_string(error.text));
    for (size_t i = 0; i < plan->send_count; i++)
        tell_message(&plan->sends[i], &arena);
    for (size_t i = 0; i < plan->index_count; i++)
        tell_index(&plan->indexes[i]);
    if (plan->judgement.length)
        witness_view("journal", wf_json_write(wf_unpack(&endorse__v1__judgement__descriptor,
                                                        plan->judgement, &arena)));
    witness_view("plan", json_pack("{s:s* s:b s:b}", "edition", plan->edition, "job",
                                   plan->first_job != NULL, "ends", plan->is_ending));
    wf_cache_fini(&cache);
    wf_pool_clear(&pool);
    wf_arena_clear(&arena);
}

/* ---- the step ---- */

static void tell_text(const char *topic, struct wf_buffer *text)
{
    if (text->length)
        witness_view(topic, json_string(wf_buffer_string(text)));
    wf_buffer_fini(text);
}

static void tell_views(const struct step *step)
{
    const struct wf_machine *machine = step->of.machine;
    struct wf_buffer text = {0};
    if (machine->format_waiting)
        machine->format_waiting(step->policy, step->after, &text);
    tell_text("waits", &text);
    if (machine->show)
        machine->show(step->after, &text);
    tell_text("operator", &text);
    if (machine->judged)
        machine->judged(step->policy, step->after, step->now, &text);
    tell_text("judged", &text);
    if (step->of.views)
        step->of.views(step->policy, step->after, step->now);
}

static void say_title(const struct step *step, struct wf_buffer *title)
{
    const struct wf_machine *machine = step->of.machine;
    char when[WF_TIME_TEXT];
    wf_time_format(step->now, when);
    wf_buffer_format(title, "%.16s ", when);
    size_t length = title->length;
    if (machine->format_event)
        machine->format_event(step->event, "en-US", title);
    if (title->length == length)
        wf_buffer_format(title, "The %s steps.", machine->kind);
    wf_time due = step->after ? machine->next_deadline(step->policy, step->after) : WF_NEVER;
    if (!step->after)
        wf_buffer_format(title, " (refused: %s)", machine->reasons[step->verdict.reason].code);
    if (due != WF_NEVER) {
        wf_time_format(due, when);
        wf_buffer_format(title, " (next: %.16s)", when);
    }
    wf_buffer_text(title, "\n");
}

static void tell_step(const struct step *step)
{
    struct wf_buffer title = {0}, whole = {0};
    struct wf_fields fields = {0};
    say_title(step, &title);
    /* Most cases begin with the same steps. */
    wf_buffer_text(&whole, wf_buffer_string(&title));
    if (step->after)
        step->of.machine->write(step->after, &fields);
    wf_buffer_append(&whole, fields.memory.data, fields.memory.length);
    wf_fields_sort(&fields);
    if (witness_is_new(wf_buffer_bytes(&whole))) {
        witness_begin(wf_buffer_string(&title));
        if (step->after)
            tell_changes(step);
        if (step->of.service)
            tell_plan(step);
        if (step->after && witness_has_written()) {
            tell_views(step);
            for (size_t i = 0; i < fields.count; i++)
                if (witness_is_new(fields.rows[i].name))
                    told_check_damage(step->of.machine, &fields, i);
        }
    }
    wf_fields_fini(&fields);
    wf_buffer_fini(&whole);
    wf_buffer_fini(&title);
}

struct wf_verdict witness_step(struct witnessed of, witness_step_f *step, const void *policy,
                               const void *before, const void *event, wf_time now, void *after,
                               void *effects)
{
    bool was_on = witness_is_on;
    witness_is_on = false; /* Some cores and views try steps on a copy. */
    struct wf_verdict verdict = step(policy, before, event, now, after, effects);
    bool is_applied = verdict.step == WF_APPLIED;
    if (was_on && before != after && (is_applied || verdict.step == WF_REFUSED))
        tell_step(&(struct step){of, policy, before, event, is_applied ? after : NULL,
                                 is_applied ? effects : NULL, now, verdict});
    witness_is_on = was_on;
    return verdict;
}

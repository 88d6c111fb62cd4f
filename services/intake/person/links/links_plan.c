/* Connects the machine in links_core.c to the runtime: its stored fields, its one message (LinksTold), and what it
 * sends.  A page of links holds the subscriptions that do not fit a person's record.  The event keeps its message
 * packed, so that the plan can pass the person's facts to each link, and the whole message to the next page. */

#include "links_core.h"
#include "outcome_plan.h"
#include "person_link_rows.h"
#include "person_plan.h"
#include "record_collection.h"
#include "wf_arena.h"
#include "wf_format_text.h"
#include "wf_json.h"
#include "wf_payload.h"

#include "endorse/v1/internal.pb-c.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "person_texts.def"

enum { PAGE_ARENA = 32 * 1024 };

static const struct record_member head[] = {
    RECORD(1, TEXT, page_state, person),
    RECORD(2, BOOL, page_state, is_full),
};
static const struct record_collection links =
    RECORD_COLLECTION("link", page_state, link_count, links, PAGE_LINKS, person_link_rows, NULL);

static void write_page(const void *state, struct wf_fields *fields)
{
    record_write_field(RECORD_TABLE(head), "head", state, fields);
    record_write_collections(&links, 1, state, fields);
    wf_fields_sort(fields);
}

static int read_page(const struct wf_fields *fields, void *state, struct wf_error *error)
{
    const struct wf_field *stored = wf_fields_find(fields, "head");
    if (!stored)
        return fields->count ? wf_fail(error, WF_BROKEN, "a page of links has no head") : 0;
    if (record_read(RECORD_TABLE(head), stored->value, state, error))
        return -1;
    return record_read_collections(&links, 1, fields, state, error);
}

int page_decode(void *service, const ProtobufCMessage *payload, void *event, struct wf_error *error)
{
    const Endorse__V1__LinksTold *from = (const Endorse__V1__LinksTold *)payload;
    struct wf_payload_reader reader = {.error = error};
    struct page_event *page_event = event;
    size_t size = protobuf_c_message_get_packed_size(payload);
    (void)service;
    if (size > sizeof page_event->data)
        return wf_fail(error, WF_INVALID, "a message to a page of links is too long: %zu bytes",
                       size);
    page_event->size = (uint32_t)protobuf_c_message_pack(payload, page_event->data);
    PAYLOAD_TEXT(&reader, page_event->person, from, person_id);
    PAYLOAD_TEXT(&reader, page_event->association, from, association);
    page_event->roles = from->roles;
    page_event->moved = from->moved;
    if (from->link) {
        PAYLOAD_TEXT(&reader, page_event->link.application, from->link, application_id);
        PAYLOAD_TEXT(&reader, page_event->link.association, from->link, association);
        page_event->link.role = (int32_t)from->link->role;
        page_event->ended = from->link->ended;
    }
    return reader.bad ? -1 : 0;
}

void page_id(const char *person, int32_t number, char id[static WF_ID_MAX + 1])
{
    (void)snprintf(id, WF_ID_MAX + 1, "%.*s.%d", (int)WF_PERSON_MAX, person, number);
}

/* "<person>.<n>" overflows into "<person>.<n + PERSON_PAGES>". */
static void next_page(const struct page_event *event, char id[static WF_ID_MAX + 1])
{
    const char *number = strrchr(event->meta.self.id, '.');
    page_id(event->person, (number ? atoi(number + 1) : 0) + PERSON_PAGES, id);
}

static int plan_page(void *service, const void *before, const void *event,
                     struct wf_verdict verdict, const void *after, const void *effects,
                     struct wf_plan *plan, struct wf_error *error)
{
    const struct page_event *page_event = event;
    const struct page_state *page = after;
    const struct page_effects *list = effects;
    struct wf_bytes data = {.data = page_event->data, .length = page_event->size};
    struct wf_arena arena;
    (void)service, (void)before;
    if (verdict.step != WF_APPLIED || list->count == 0)
        return 0;
    wf_arena_init(&arena, PAGE_ARENA);
    const Endorse__V1__LinksTold *message = (const Endorse__V1__LinksTold *)wf_unpack(
        &endorse__v1__links_told__descriptor, data, &arena);
    if (!message) {
        wf_arena_fini(&arena);
        return wf_fail(error, WF_BROKEN, "what a page was told cannot be read again");
    }
    for (int32_t i = 0; i < list->count; i++) {
        const struct page_effect *effect = &list->list[i];
        char next[WF_ID_MAX + 1];
        if (effect->kind == PAGE_FACTS_TO && message->facts)
            person_send_facts(plan, message->facts, &page->links[effect->index]);
        if (effect->kind == PAGE_MOVED_TO)
            person_send_moved(plan, page->person, &page->links[effect->index],
                              message->facts && message->facts->erased);
        if (effect->kind == PAGE_PASS_ON) {
            next_page(page_event, next);
            wf_plan_send(plan, WF_MESSAGE_LINKS_TOLD, next, &message->base);
        }
    }
    wf_arena_fini(&arena);
    return 0;
}

static void format_event(const void *event, const char *locale, struct wf_buffer *out)
{
    const struct page_event *page_event = event;
    (void)locale;
    if (page_event->link.application[0])
        person_format_link(&page_event->link, page_event->ended, out);
    else
        wf_format_text(out, TEXT_PAGE_TOLD, {"person", page_event->person});
}

static void format_waiting(const void *policy, const void *state, struct wf_buffer *out)
{
    const struct page_state *page = state;
    (void)policy;
    wf_format_text(out, TEXT_PAGE_IDLE, {"person", page->person},
                   {"count", wf_number(page->link_count)});
}

static void show(const void *state, struct wf_buffer *json)
{
    const struct page_state *page = state;
    json_t *object = json_object();
    wf_put(object, "person", json_string(page->person));
    wf_put(object, "applications", person_links_json(page->links, page->link_count));
    wf_json_dump(object, json);
    json_decref(object);
}

const struct wf_machine page_machine = {
    .kind = "links",
    .state_size = sizeof(struct page_state),
    .event_size = sizeof(struct page_event),
    .effects_size = sizeof(struct page_effects),
    .step = page_step,
    .next_deadline = page_next_deadline,
    .is_valid = page_state_is_valid,
    .read = read_page,
    .write = write_page,
    .plan = plan_page,
    .format_event = format_event,
    .format_waiting = format_waiting,
    .show = show,
};

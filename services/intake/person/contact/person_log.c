/* The history on a person's page in the workspace: staff's notes, changes of name and address, joins, and the like.
 * person_log_plan() adds a step to the log in the same commit as the event.  person_log_answer() merges the logs of a
 * record and of those that were joined into it, keeps the steps that the asking association may see, and decrypts the
 * notes of one slice.  A step's `writer` is the association that emailed the person's former address about it. */
#include "person_log.h"

#include "intake.h"
#include "person_directory.h"
#include "person_rules.h"
#include "person_tier.h"
#include "wf_activity.h"
#include "wf_member.h"
#include "wf_personal.h"
#include "wf_staff.h"

#include <string.h>

enum { LOG_STEPS = 1000, SLICE_ROWS = 20 }; /* 20 of the longest notes fit one answer */

static bool is_replaced(const struct person_sealed *was, const struct person_sealed *is)
{
    return was->length > 0 && !person_is_same_text(was, is);
}

static bool is_denied(const struct person_state *state, const char *association)
{
    const struct person_recognition *answer = person_recognition_at(state, association);
    return answer && !answer->as[0];
}

/* The event's name in the person's log, or NULL. Renewal logs what concerns an endorsement. */
static const char *step_of(const struct person_event *event, const struct person_state *before,
                           const struct person_state *after)
{
    switch ((int)event->kind) {
    case PERSON_EVENT_NAME:
        return is_replaced(&before->name, &after->name) ? "name" : NULL;
    case PERSON_EVENT_ADDRESS:
        return is_replaced(&before->email, &after->email) ? "email" : NULL;
    case PERSON_EVENT_CONTACT:
        return memcmp(before->contacts, after->contacts, sizeof after->contacts) ? "contact" : NULL;
    case PERSON_EVENT_IMPORT_UNDONE:
        /* This relies on the order of the PERSON_PART constants. */
        return event->is.fact.part > PERSON_PART_MEMBERSHIP &&
                       event->is.fact.part < PERSON_PART_RECORD
                   ? "import-undone"
                   : NULL;
    case PERSON_EVENT_REMARK:
        return event->is.remark.text[0] ? "note" : "note-removed";
    case PERSON_EVENT_DEATH:
        if (person_has_standing_at(after, event->is.death.entry.association, after->standing_count))
            return NULL;
        return event->is.death.is_undone ? "death-undone" : "death";
    case PERSON_EVENT_RECOGNIZED: {
        const char *association = event->is.recognized.entry.association;
        if (is_denied(before, association) == is_denied(after, association))
            return NULL;
        return is_denied(after, association) ? "denial" : "denial-undone";
    }
    case PERSON_EVENT_SAID:
        return after->other_count > before->other_count ? "joined" : NULL;
    default:
        return NULL;
    }
}

void person_log_plan(struct wf_plan *plan, const struct person_event *event,
                     const struct person_state *before, const struct person_state *after,
                     const struct person_effects *effects)
{
    /* Only the record that ends learns who joined the two, so it logs that for person_log_answer() to pick up. */
    if (event->kind == PERSON_EVENT_JOINING && after->state == PERSON_JOINED &&
        before->state != PERSON_JOINED) {
        json_auto_t *joiner = json_pack("{s:s}", "joinedBy", event->is.join.portal);
        wf_activity_put(plan, PERSON_LOG, event->meta.self.id, NULL, LOG_STEPS, joiner);
    }
    const char *did = after->state == PERSON_KNOWN ? step_of(event, before, after) : NULL;
    if (!did)
        return;
    json_auto_t *entry = json_pack("{s:s}", "did", did);
    g_autofree char *member = NULL;
    wf_put_optional(entry, "actor", event->meta.actor);
    if (event->kind == PERSON_EVENT_CONTACT)
        wf_put_text(entry, "association", event->is.contact.texts.association);
    if (event->kind == PERSON_EVENT_DEATH)
        wf_put_text(entry, "association", event->is.death.entry.association);
    if (event->kind == PERSON_EVENT_IMPORT_UNDONE)
        wf_put_text(entry, "association", event->is.fact.association);
    if (event->kind == PERSON_EVENT_RECOGNIZED)
        wf_put_text(entry, "association", event->is.recognized.entry.association);
    if (event->kind == PERSON_EVENT_SAID)
        wf_put_text(entry, "record", event->meta.from.id);
    if (event->kind == PERSON_EVENT_REMARK) {
        member = g_strconcat(event->is.remark.association, ":", event->is.remark.id, NULL);
        wf_put_text(entry, "association", event->is.remark.association);
        wf_put_text(entry, "id", event->is.remark.id);
        wf_put_optional(entry, "note", event->is.remark.text);
    }
    for (int32_t i = 0; i < effects->count; i++) {
        if (effects->list[i].kind == PERSON_NOTIFY_FORMER)
            wf_put_optional(entry, "writer", effects->list[i].association);
    }
    wf_activity_put(plan, PERSON_LOG, event->meta.self.id, member, LOG_STEPS, entry);
}

/* ---- reading ---- */

struct reading {
    const struct person_entry *entry;
    const char *association;
    GPtrArray *records;
    json_t *seen, *rows;
};

static bool has_record(const struct reading *reading, const char *id)
{
    bool has = false;
    for (guint i = 0; i < reading->records->len; i++)
        has |= strcmp(((const struct person_entry *)reading->records->pdata[i])->id, id) == 0;
    return has;
}

/* Adds a step if the association may see it.  The actor is shown only if they are its own staff. */
static void add_row(struct reading *reading, json_t *step)
{
    const char *association = wf_text_in(step, "association"), *actor = wf_text_in(step, "actor");
    const char *id = wf_text_in(step, "id"), *record = wf_text_in(step, "record");
    /* A step that names an association is only for that one, and a join only for those that knew the joined record.
     * Any other step is for the associations to which the person is open. */
    if (association[0] ? strcmp(association, reading->association) != 0
        : record[0]    ? !has_record(reading, record)
                       : !person_entry_is_open_to(reading->entry, reading->association))
        return;
    if (id[0] && json_object_get(reading->seen, id)) /* the note was removed after a join */
        return;
    wf_put_flag(reading->seen, id, true);
    if (strcmp(wf_text_in(step, "writer"), reading->association) == 0)
        wf_put(step, "letters", json_pack("[s]", record[0] ? "records-joined" : "address-changed"));
    if (!wf_is_staff_of(actor, reading->association))
        (void)json_object_del(step, "actor");
    (void)json_object_del(step, "writer");
    (void)json_array_append(reading->rows, step);
}

static int open_notes(const struct intake *intake, const json_t *rows, struct wf_error *error)
{
    int result = 0;
    for (size_t i = 0; result == 0 && i < json_array_size(rows); i++) {
        json_t *row = json_array_get(rows, i);
        struct wf_buffer text = {0};
        if (!json_object_get(row, "note"))
            continue;
        result = wf_personal_open(wf_worker_store(intake->worker), intake->person_key,
                                  wf_text_in(row, "note"), &text, error);
        wf_put_text(row, "note", wf_buffer_string(&text));
        wf_buffer_fini(&text);
    }
    return result;
}

int person_log_joined_at(struct wf_store *store, const char *id, wf_time *at,
                         struct wf_error *error)
{
    json_auto_t *steps = json_array();
    int result = wf_activity_read(store, PERSON_LOG, id, steps, error);
    *at = 0;
    for (size_t i = 0; i < json_array_size(steps); i++) {
        if (json_object_get(json_array_get(steps, i), "record"))
            *at = MAX(*at, wf_number_in(json_array_get(steps, i), "at"));
    }
    return result;
}

int person_log_letters(struct wf_store *store, const char *association, const char *id,
                       wf_time since, json_t *letters, struct wf_error *error)
{
    json_auto_t *steps = json_array();
    int result = wf_activity_read(store, PERSON_LOG, id, steps, error);
    FOR_EACH_IN (step, steps) {
        if (wf_number_in(step, "at") >= since &&
            strcmp(wf_text_in(step, "writer"), association) == 0)
            wf_append(letters, json_string(wf_text_in(step, "record")[0] ? "records-joined"
                                                                         : "address-changed"));
    }
    return result;
}

json_t *person_log_answer(const struct intake *intake, const char *association, const char *id,
                          const json_t *asked, struct wf_error *error)
{
    g_autoptr(GPtrArray) records = person_directory_joined(intake, id, association);
    json_auto_t *seen = json_object();
    json_auto_t *rows = json_array();
    json_auto_t *joiners = json_object();
    struct reading reading = {person_directory_get(intake, id), association, records, seen, rows};
    g_ptr_array_insert(records, 0, (void *)reading.entry);
    for (guint i = 0; i < records->len; i++) {
        json_auto_t *steps = json_array();
        const char *record = ((const struct person_entry *)records->pdata[i])->id;
        if (wf_activity_read(wf_worker_store(intake->worker), PERSON_LOG, record, steps, error))
            return NULL;
        FOR_EACH_IN (step, steps) {
            if (json_object_get(step, "joinedBy"))
                wf_put_text(joiners, record, wf_text_in(step, "joinedBy"));
            else
                add_row(&reading, step);
        }
    }
    FOR_EACH_IN (row, rows) {
        const char *actor = wf_text_in(joiners, wf_text_in(row, "record"));
        if (wf_is_staff_of(actor, association))
            wf_put_text(row, "actor", actor);
    }
    json_auto_t *answer = wf_activity_slice(asked, rows, SLICE_ROWS);
    return open_notes(intake, json_object_get(answer, "rows"), error) ? NULL : json_incref(answer);
}

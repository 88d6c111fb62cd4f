/* Stores and reads the details of a person's hours, such as a training's title.  An entry on the record holds only a
 * digest of its sealed details, and the details are in an index under that digest.  A join does not move them, so
 * reading also searches the indexes of the records that were joined into this one. */
#include "person_hours_details.h"

#include "erasure_texts.h"
#include "person_codec.h"
#include "wf_current.h"
#include "wf_member.h"
#include "wf_seal.h"

#include <glib.h>
#include <inttypes.h>

/* The index is "hours:<person>".  Its members are digests alone, since a join can give an entry another ID. */
static const char index_name[] = "hours";
enum { MEMBER_SIZE = 17 }; /* 16 hexadecimal digits and a NUL */

/* The digest is a 1 followed by seven bytes of the hash.  So it is positive and never 0, which means no details. */
int64_t person_details_digest(const char *sealed)
{
    uint8_t hash[32];
    int64_t digest = 1;
    wf_sha256(wf_bytes_of(sealed), hash);
    for (int i = 0; i < 7; i++)
        digest = digest << 8 | hash[i];
    return digest;
}

static const char *member_of(int64_t digest, char member[static MEMBER_SIZE])
{
    (void)g_snprintf(member, MEMBER_SIZE, "%" PRIx64, (uint64_t)digest);
    return member;
}

static bool refers_to(const struct person_state *state, int64_t digest)
{
    return ANY(activity, activities, state, activity->details == digest);
}

static bool archives(const struct person_effects *effects, int64_t digest)
{
    for (int32_t i = 0; i < effects->count; i++) {
        if (effects->list[i].kind == PERSON_ARCHIVE_OWN && effects->list[i].details == digest)
            return true;
    }
    return false;
}

/* Updates the index of details.  Archived entries keep their rows, and so does a joined record, which the continuing
 * one reads. */
void person_details_plan(struct wf_plan *plan, const struct person_event *event,
                         const struct person_state *before, const struct person_state *after,
                         const struct person_effects *effects)
{
    const char *id = event->meta.self.id;
    char member[MEMBER_SIZE];
    for (int32_t i = 0; i < before->activity_count && after->state != PERSON_JOINED; i++) {
        int64_t digest = before->activities[i].details;
        bool is_in_place = i < after->activity_count && after->activities[i].details == digest;
        if (digest && !is_in_place && !refers_to(after, digest) && !archives(effects, digest))
            erasure_texts_write(plan, index_name, id, member_of(digest, member), "");
    }
    if (event->kind == PERSON_EVENT_ACTIVITY && event->is.hours.details[0] &&
        refers_to(after, event->is.activity.details))
        erasure_texts_write(plan, index_name, id, member_of(event->is.activity.details, member),
                            event->is.hours.details);
}

static void add_others(const struct person_state *state, GPtrArray *records)
{
    FOR_EACH (other, others, state) {
        if (!g_ptr_array_find_with_equal_func(records, other->id, g_str_equal, NULL))
            g_ptr_array_add(records, g_strdup(other->id));
    }
}

GPtrArray *person_hours_records(const struct intake *intake, const char *id,
                                const struct person_state *state, struct wf_error *error)
{
    g_autoptr(GPtrArray) records = g_ptr_array_new_with_free_func(g_free);
    g_ptr_array_add(records, g_strdup(id));
    add_others(state, records);
    /* A joined record may have had others joined into it, so the list grows.  A damaged one is not followed. */
    for (guint i = 1; i < records->len; i++) {
        g_autofree struct person_state *ended = g_new0(struct person_state, 1);
        if (wf_current_read(intake->worker, &person_machine, records->pdata[i], ended, error) == 0)
            add_others(ended, records);
        else if (error->code != WF_BROKEN)
            return NULL;
    }
    return g_steal_pointer(&records);
}

json_t *person_details_open(const struct intake *intake, const char *id,
                            const struct person_state *state, const struct person_activity *hours,
                            size_t count, struct wf_error *error)
{
    g_autoptr(GPtrArray) records = person_hours_records(intake, id, state, error);
    json_auto_t *rows = json_object(), *found = json_object();
    char member[MEMBER_SIZE];
    guint records_read = 0;
    if (!records)
        return NULL;
    for (size_t i = 0; i < count; i++) {
        if (!hours[i].details)
            continue;
        (void)member_of(hours[i].details, member);
        /* Reads the index of one more record until the digest is found. */
        for (; !json_object_get(rows, member) && records_read < records->len; records_read++) {
            json_auto_t *own =
                erasure_texts_rows(intake, index_name, records->pdata[records_read], error);
            if (!own || json_object_update(rows, own))
                return NULL;
        }
        wf_put_optional(found, member, wf_text_in(rows, member));
    }
    json_auto_t *opened = erasure_texts_opened(intake, found, error);
    json_t *list = opened ? json_array() : NULL;
    for (size_t i = 0; opened && i < count; i++) {
        json_t *details = json_object_get(opened, member_of(hours[i].details, member));
        wf_append(list, details ? json_incref(details) : json_object());
    }
    return list;
}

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
enum { MEMBER = 17 };

int64_t person_details_digest(const char *sealed)
{
    uint8_t hash[32];
    int64_t digest = 1;
    wf_sha256(wf_bytes_of(sealed), hash);
    for (int i = 0; i < 7; i++)
        digest = digest << 8 | hash[i];
    return digest;
}

static const char *member_of(int64_t digest, char member[static MEMBER])
{
    (void)g_snprintf(member, MEMBER, "%" PRIx64, (uint64_t)digest);
    return member;
}

static bool refers_to(const struct person_state *state, int64_t digest)
{
    return ANY(activity, activities, state, activity->details == digest);
}

/* Updates the index of details.  A joined record keeps its rows, which the continuing one reads. */
void person_details_plan(struct wf_plan *plan, const struct person_event *event,
                         const struct person_state *before, const struct person_state *after)
{
    const char *id = event->meta.self.id;
    char member[MEMBER];
    for (int32_t i = 0; i < before->activity_count && after->state != PERSON_JOINED; i++) {
        int64_t digest = before->activities[i].details;
        if (digest && !refers_to(after, digest))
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

/* Adds the rows of one of the records.  All but the first have ended, and others may have ended in them before. */
static int add_rows(const struct intake *intake, GPtrArray *records, guint place, json_t *rows,
                    struct wf_error *error)
{
    const char *id = records->pdata[place];
    if (place > 0) {
        struct person_state *ended = g_new(struct person_state, 1);
        int result = wf_current_read(intake->worker, &person_machine, id, ended, error);
        if (result == 0)
            add_others(ended, records);
        g_free(ended);
        if (result && error->code != WF_BROKEN)
            return -1;
    }
    json_auto_t *own = erasure_texts_rows(intake, index_name, id, error);
    return own ? json_object_update(rows, own) : -1;
}

json_t *person_details_open(const struct intake *intake, const char *id,
                            const struct person_state *state, struct wf_error *error)
{
    g_autoptr(GPtrArray) records = g_ptr_array_new_with_free_func(g_free);
    json_auto_t *rows = json_object(), *found = json_object();
    char member[MEMBER];
    guint read = 0;
    g_ptr_array_add(records, g_strdup(id));
    add_others(state, records);
    FOR_EACH (hours, activities, state) {
        if (!hours->details)
            continue;
        for (; !json_object_get(rows, member_of(hours->details, member)) && read < records->len;
             read++) {
            if (add_rows(intake, records, read, rows, error))
                return NULL;
        }
        wf_put_optional(found, hours->id, wf_text_in(rows, member));
    }
    return erasure_texts_opened(intake, found, error);
}

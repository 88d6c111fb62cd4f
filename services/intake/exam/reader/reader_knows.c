/* Handles the two lists that an exam reader enters at the desk: the people they know and their workplaces, one to a
 * line.  The lists are sealed before they are journaled, opened for showing, and turned into conflict tokens, which
 * keep the reader from those people's papers. */
#include "reader_knows.h"

#include "erasure.h"
#include "reader_codec.h"
#include "wf_member.h"
#include "wf_personal.h"

#include "endorse/v1/exam.pb-c.h"

static int seal(const struct intake *intake, const struct wf_about *about, const char **text,
                struct wf_buffer *sealed, struct wf_error *error)
{
    if (about->person[0] && **text && erasure_seal(intake, about, *text, sealed, error))
        return -1;
    *text = wf_buffer_string(sealed);
    return 0;
}

int reader_knows_seal(void *service, const struct wf_event_meta *meta, struct wf_bytes payload,
                      struct wf_buffer *kept, struct wf_error *error)
{
    struct reader_state state = {0};
    struct wf_about about = {.person = ""};
    struct wf_buffer people = {0}, workplaces = {0};
    struct wf_arena arena;
    if (reader_load(service, meta->self.id, &state, error))
        return -1;
    memcpy(about.person, state.person, sizeof about.person);
    wf_arena_init(&arena, 64 * WF_KIB);
    Endorse__V1__ReaderDetailsSet *set =
        (void *)wf_unpack(&endorse__v1__reader_details_set__descriptor, payload, &arena);
    WF_ASSERT(set); /* the runtime has validated it */
    bool failed = seal(service, &about, &set->people, &people, error) ||
                  seal(service, &about, &set->workplaces, &workplaces, error);
    if (!failed)
        wf_pack(&set->base, kept);
    wf_arena_clear(&arena);
    wf_arena_fini(&arena);
    wf_buffer_fini(&people);
    wf_buffer_fini(&workplaces);
    return failed ? -1 : 0;
}

static int put_opened(const struct intake *intake, json_t *object, const char *name,
                      const char *sealed, struct wf_error *error)
{
    struct wf_buffer text = {0};
    int result =
        wf_personal_open(wf_worker_store(intake->worker), intake->person_key, sealed, &text, error);
    wf_put_optional(object, name, wf_buffer_string(&text));
    wf_buffer_fini(&text);
    return result;
}

int reader_knows_open(const struct intake *intake, const struct reader_knows *knows, json_t *object,
                      struct wf_error *error)
{
    if (put_opened(intake, object, "knownPeople", knows->people, error))
        return -1;
    return put_opened(intake, object, "workplaces", knows->workplaces, error);
}

static void add_workplaces(struct conflict_set *set, const char *text)
{
    g_auto(GStrv) lines = g_strsplit(text, "\n", 0);
    for (char **line = lines; *line && set->count < READER_AVOIDS; line++)
        conflict_of_employer(set, *line);
}

int reader_knows_tokens(const struct intake *intake, const struct reader_knows *knows,
                        struct conflict_set *set, struct wf_error *error)
{
    json_auto_t *opened = json_object();
    if (reader_knows_open(intake, knows, opened, error))
        return -1;
    add_workplaces(set, wf_text_in(opened, "workplaces"));
    conflict_of_acquaintances(set, wf_text_in(opened, "knownPeople"), READER_AVOIDS);
    return 0;
}

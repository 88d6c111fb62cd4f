/* Keeps the details of an application's entries: their words, such as a title or an employer, which no rule reads.
 * They are sealed (encrypted) before the event is journaled, and the state has only a digest of them.  An index in
 * the store has a working copy until the application ends; after that, readers search the journal by the digest.
 * The details that could identify the applicant, called identifiers, have a second index for the redaction of exam
 * papers.
 *
 * The file also stores an outline of the entries when a review sends the application back, so that the next round
 * can see what changed, and finds an advisor's comments. */
#include "application_details.h"

#include "application_codec.h"
#include "application_judge.h"
#include "application_tier.h"
#include "erasure_texts.h"
#include "person_codec.h"
#include "wf_current.h"
#include "wf_json.h"
#include "wf_json_array.h"
#include "wf_pick.h"
#include "wf_seal.h"

#include "endorse/v1/events.pb-c.h"
#include "endorse/v1/internal.pb-c.h"

#include <glib.h>
#include <string.h>

enum { ENTRY_ARENA = 64 * 1024 };

/* Both indexes are "<name>:<application>", with a member "<entry>/<digest>" for each entry. */
static const char details_index[] = "details", identifiers_index[] = "identifiers";
/* The member that takes the place of all identifiers when the application ends. */
static const char merged_member[] = "merged";
/* The member of the details that outlines the entries as they were when the last round of review ended. */
static const char reviewed_member[] = "reviewed";

static bool application_adds_entry(enum wf_message message)
{
    return message == WF_MESSAGE_EDUCATION_ADDED || message == WF_MESSAGE_WORK_ADDED ||
           message == WF_MESSAGE_TRAINING_ADDED || message == WF_MESSAGE_RSC_ADDED;
}

/* ---- sealing ---- */

/* The same competencies in another order, or named twice, are no change. */
static void sort_competencies(json_t *event)
{
    const json_t *codes = json_object_get(event, "competencies");
    json_auto_t *sorted = json_array();
    FOR_EACH_IN (code, codes) {
        size_t index = 0;
        while (index < json_array_size(sorted) &&
               strcmp(json_string_value(json_array_get(sorted, index)), json_string_value(code)) <
                   0)
            index++;
        if (!json_equal(json_array_get(sorted, index), code))
            (void)json_array_insert(sorted, index, code);
    }
    if (codes)
        wf_put(event, "competencies", json_incref(sorted));
}

static void take_details(json_t *event, json_t *details, json_t *identifiers)
{
    static const struct {
        const char *name;
        bool identifies;
    } rows[] = {
#define APPLICATION_DETAIL(name, identifies) {name, identifies},
#include "application_details.def"
#undef APPLICATION_DETAIL
    };
    for (size_t i = 0; i < G_N_ELEMENTS(rows); i++) {
        json_t *value = json_object_get(event, rows[i].name);
        wf_put(details, rows[i].name, json_incref(value));
        if (rows[i].identifies)
            wf_put(identifiers, rows[i].name, json_incref(value));
        (void)json_object_del(event, rows[i].name);
    }
}

static int put_sealed(const struct intake *intake, const struct wf_about *about,
                      const json_t *object, json_t *kept, const char *name, struct wf_error *error)
{
    struct wf_buffer text = {0}, sealed = {0};
    if (json_object_size(object) > 0)
        wf_json_dump(object, &text);
    int result = erasure_seal(intake, about, wf_buffer_string(&text), &sealed, error);
    wf_put_optional(kept, name, wf_buffer_string(&sealed));
    wf_buffer_fini(&text);
    wf_buffer_fini(&sealed);
    return result;
}

static int seal_details(const struct intake *intake, const struct wf_address *self, json_t *event,
                        struct wf_error *error)
{
    json_auto_t *details = json_object(), *identifiers = json_object(), *kept = json_object();
    struct wf_about about;
    sort_competencies(event);
    take_details(event, details, identifiers);
    if (json_object_size(details) == 0)
        return 0;
    if (strcmp(self->kind, "application") != 0) /* redaction reads only applications */
        (void)json_object_clear(identifiers);
    if (erasure_find_owner(intake, self->kind, self->id, true, &about, error) ||
        put_sealed(intake, &about, details, kept, "details", error) ||
        put_sealed(intake, &about, identifiers, kept, "identifiers", error))
        return -1;
    wf_put(event, "kept", json_incref(kept));
    return 0;
}

int application_details_seal(void *service, const struct wf_event_meta *meta,
                             struct wf_bytes payload, struct wf_buffer *kept,
                             struct wf_error *error)
{
    const ProtobufCMessageDescriptor *type = wf_message_row(meta->message)->descriptor;
    char path[WF_PATH_MAX];
    struct wf_arena arena;
    wf_arena_init(&arena, ENTRY_ARENA);
    const ProtobufCMessage *message = wf_unpack(type, payload, &arena);
    json_auto_t *event = message ? wf_json_write(message) : NULL;
    int result = event ? seal_details(service, &meta->self, event, error)
                       : wf_fail(error, WF_INVALID, "payload is no %s", type->short_name);
    message = result ? NULL : wf_json_read(event, type, &arena, path, error);
    if (message)
        wf_pack(message, kept);
    wf_arena_clear(&arena);
    wf_arena_fini(&arena);
    return message ? 0 : -1;
}

static const void *field_of(const ProtobufCMessage *message, const char *name)
{
    unsigned offset =
        protobuf_c_message_descriptor_get_field_by_name(message->descriptor, name)->offset;
    return *(const void *const *)(const void *)((const char *)message + offset);
}

/* 30 bits are enough to tell the versions of one entry apart, and keep the state small.  Bit 30 is always set, so
 * that 0 can mean "no details". */
int32_t application_digest(const char *sealed)
{
    uint8_t hash[32];
    wf_sha256(wf_bytes_of(sealed), hash);
    return 1 << 30 | (hash[0] & 0x3f) << 24 | hash[1] << 16 | hash[2] << 8 | hash[3];
}

void application_details_decode(const ProtobufCMessage *payload, struct application_event *event)
{
    const Endorse__V1__EntryKept *kept = field_of(payload, "kept");
    if (!kept || !kept->details[0])
        return;
    event->details = kept->details;
    event->identifiers = kept->identifiers;
    event->is.entry.details = application_digest(kept->details);
}

/* ---- the working copy ---- */

static char *member_of(const char *entry, int32_t digest)
{
    return g_strdup_printf("%s/%x", entry, (unsigned)digest);
}

static void add_member(json_t *members, const struct application_entry *entry)
{
    g_autofree char *member = entry->details ? member_of(entry->id, entry->details) : NULL;
    if (member)
        wf_put_text(members, member, entry->id);
}

/* The index members that the state refers to, each with the ID of its entry. */
static json_t *members_of(const struct application_state *state)
{
    json_t *members = json_object();
    for (int32_t i = 0; i < state->entry_count; i++)
        add_member(members, &state->entries[i]);
    FOR_EACH (held, held, state) {
        if (held->kind == APPLICATION_EVENT_ENTRY)
            add_member(members, &held->is.entry);
    }
    return members;
}

static void add_once(json_t *names, json_t *name)
{
    if (!wf_array_has_value(names, name))
        (void)json_array_append(names, name);
}

/* An entry's row has one name for each detail, and the merged row has lists. */
static json_t *identifiers_of(const struct intake *intake, json_t *rows, struct wf_error *error)
{
    json_auto_t *opened = erasure_texts_opened(intake, rows, error);
    json_t *all = opened ? json_object() : NULL, *row = NULL, *value = NULL;
    const char *member = NULL, *detail = NULL;
    json_object_foreach(opened, member, row)
    {
        json_object_foreach(row, detail, value)
        {
            json_auto_t *names =
                json_is_array(value) ? json_incref(value) : json_pack("[O]", value);
            if (!json_object_get(all, detail))
                wf_put(all, detail, json_array());
            for (size_t i = 0; i < json_array_size(names); i++)
                add_once(json_object_get(all, detail), json_array_get(names, i));
        }
    }
    return all;
}

/* Seals all identifiers of an ended application together, which takes a third of the room.  They
 * are kept because it may be reopened, and redaction cannot search the journal.  A failure changes
 * nothing. */
static void merge_identifiers(const struct intake *intake, struct wf_plan *plan, const char *id)
{
    struct wf_error error = {0};
    struct wf_about about;
    json_auto_t *rows = erasure_texts_rows(intake, identifiers_index, id, &error);
    json_auto_t *all = json_object_size(rows) > 1 ? identifiers_of(intake, rows, &error) : NULL;
    json_auto_t *kept = json_object();
    if (!all || erasure_find_owner(intake, "application", id, false, &about, &error) ||
        put_sealed(intake, &about, all, kept, merged_member, &error) ||
        !wf_text_in(kept, merged_member)[0])
        return;
    for (void *at = json_object_iter(rows); at; at = json_object_iter_next(rows, at))
        erasure_texts_write(plan, identifiers_index, id, json_object_iter_key(at), "");
    erasure_texts_write(plan, identifiers_index, id, merged_member,
                        wf_text_in(kept, merged_member));
}

/* ---- what has changed since the last round ---- */

/* Sums up an entry for a later comparison.  "figures" is a digest of the fields that rules read, "details" that of
 * the sealed details, and "said" that of the opened details without the competencies.  So a change of competencies
 * alone does not mark the entry as edited. */
static json_t *outline_of(const struct application_entry *entry, json_t *details)
{
    json_auto_t *words = json_copy(details);
    (void)json_object_del(words, "competencies");
    g_autofree char *words_json =
        json_object_size(words) ? json_dumps(words, JSON_SORT_KEYS) : NULL;
    g_autofree char *figures = g_strdup_printf(
        "%d %s %s %d %d %d %d %d %d %d %d %d %d%d%d%d%d", entry->kind, entry->slug, entry->provider,
        entry->provider_category, entry->provider_age_line, entry->level, entry->hours_hundredths,
        entry->hours_per_week, entry->week_hundredths, entry->from, entry->until, entry->families,
        entry->month_only, entry->paid, entry->group, entry->peer, entry->about_given);
    return json_pack("{s:i s:i s:i s:i s:O*}", "figures", application_digest(figures), "details",
                     entry->details, "said", application_digest(words_json ? words_json : ""),
                     "hours", entry->hours_hundredths, "competencies",
                     json_object_get(details, "competencies"));
}

/* Stores an outline of the entries as reviewed.  If that fails, the pages mark no changes. */
static void keep_reviewed(const struct intake *intake, struct wf_plan *plan, const char *id,
                          const struct application_state *state)
{
    struct wf_error error = {0};
    struct wf_about about;
    json_auto_t *rows = erasure_texts_rows(intake, details_index, id, &error);
    json_auto_t *opened = erasure_texts_opened(intake, rows, &error);
    json_auto_t *kept = json_object(), *entries = json_object();
    json_auto_t *all = json_pack("{s:i s:I s:O}", "round", state->round, "at",
                                 (json_int_t)wf_plan_now(plan), "entries", entries);
    for (int32_t i = 0; i < state->entry_count; i++) {
        const struct application_entry *entry = &state->entries[i];
        g_autofree char *member = member_of(entry->id, entry->details);
        if (!entry->withdrawn)
            wf_put(entries, entry->id, outline_of(entry, json_object_get(opened, member)));
    }
    if (opened && !erasure_find_owner(intake, "application", id, false, &about, &error) &&
        !put_sealed(intake, &about, all, kept, reviewed_member, &error))
        erasure_texts_write(plan, details_index, id, reviewed_member,
                            wf_text_in(kept, reviewed_member));
}

json_t *application_reviewed_open(const struct intake *intake, const char *id,
                                  const struct application_state *state, struct wf_error *error)
{
    /* The last round that has ended: the current one for a draft, and otherwise the one before. */
    int32_t round = state->round - !application_is_draft(state->state);
    json_auto_t *rows =
        round > 0 ? erasure_texts_rows(intake, details_index, id, error) : json_object();
    json_auto_t *one = json_pack("{s:O*}", reviewed_member, json_object_get(rows, reviewed_member));
    json_auto_t *opened = rows ? erasure_texts_opened(intake, one, error) : NULL;
    json_t *reviewed = json_object_get(opened, reviewed_member);
    if (reviewed && wf_number_in(reviewed, "round") == round)
        return json_incref(reviewed);
    return opened ? json_object() : NULL;
}

static void add_lacking(json_t *lacking, const json_t *one, const json_t *other)
{
    FOR_EACH_IN (code, json_object_get(one, "competencies")) {
        if (!wf_array_has_value(json_object_get(other, "competencies"), code))
            (void)json_array_append(lacking, code);
    }
}

json_t *application_entry_change(const json_t *reviewed, const struct application_entry *entry,
                                 json_t *details)
{
    const json_t *entries = json_object_get(reviewed, "entries"),
                 *old_outline = json_object_get(entries, entry->id);
    json_auto_t *new_outline = entries && !entry->withdrawn ? outline_of(entry, details) : NULL;
    if (!old_outline && !new_outline)
        return NULL;
    bool is_in_both = old_outline && new_outline,
         has_same_details = is_in_both && wf_number_in(old_outline, "details") == entry->details;
    bool differs = wf_number_in(old_outline, "figures") != wf_number_in(new_outline, "figures") ||
                   (!has_same_details &&
                    wf_number_in(old_outline, "said") != wf_number_in(new_outline, "said"));
    json_t *shifted = json_array();
    json_t *change =
        json_pack("{s:b s:b s:b s:o}", "is_added", !old_outline, "is_taken_out", !new_outline,
                  "is_edited", is_in_both && differs, "shifted", shifted);
    if (is_in_both && wf_number_in(old_outline, "hours") != entry->hours_hundredths)
        wf_put_number(change, "hours_before", wf_number_in(old_outline, "hours"));
    if (!has_same_details) {
        add_lacking(shifted, old_outline, new_outline);
        add_lacking(shifted, new_outline, old_outline);
    }
    return change;
}

void application_details_plan(const struct intake *intake, struct wf_plan *plan,
                              const struct application_event *event,
                              const struct application_state *before,
                              const struct application_state *after)
{
    const char *id = event->meta.self.id;
    bool ends =
        application_state_is_final(after->state) && !application_state_is_final(before->state);
    bool has_no_exam = after->state == APPLICATION_ENDORSED && after->exam.attempt == 0;
    json_auto_t *old_members = members_of(before), *new_members = members_of(after);
    /* Deletes the rows (by writing "") that the state no longer refers to.  When the application ends, all details
     * go, and the identifiers too if it was endorsed without an exam. */
    for (void *at = json_object_iter(old_members); at;
         at = json_object_iter_next(old_members, at)) {
        const char *member = json_object_iter_key(at);
        if (ends || !json_object_get(new_members, member))
            erasure_texts_write(plan, details_index, id, member, "");
        if ((ends && has_no_exam) || !json_object_get(new_members, member))
            erasure_texts_write(plan, identifiers_index, id, member, "");
    }
    if (ends && before->round > 0)
        erasure_texts_write(plan, details_index, id, reviewed_member, "");
    if (intake->worker && application_is_with_reviewers(before->state) &&
        application_is_draft(after->state))
        keep_reviewed(intake, plan, id, before);
    if (json_object_size(old_members) > 0 &&
        (json_object_size(new_members) == 0 || (ends && has_no_exam)))
        erasure_texts_write(plan, identifiers_index, id, merged_member, "");
    else if (ends && json_object_size(new_members) > 0)
        merge_identifiers(intake, plan, id);
    /* Stores the details that this event brought, if the state now refers to them. */
    g_autofree char *member =
        event->details ? member_of(event->is.entry.id, event->is.entry.details) : NULL;
    if (!member || !json_object_get(new_members, member))
        return;
    if (!application_state_is_final(after->state))
        erasure_texts_write(plan, details_index, id, member, event->details);
    if (event->identifiers[0])
        erasure_texts_write(plan, identifiers_index, id, member, event->identifiers);
}

/* ---- reading ---- */

int application_named_is_erased(const struct intake *intake, const char *person,
                                const char *association, bool *is_erased, struct wf_error *error)
{
    struct wf_about about = {0};
    /* A pick from the registry is no person, and stands for the one who was picked. */
    g_autofree struct person_state *record = wf_is_pick(person) ? g_malloc0(sizeof *record) : NULL;
    if (record && wf_current_read(intake->worker, &person_machine, person, record, error))
        return -1;
    (void)g_strlcpy(about.person,
                    record && record->pick.supervisor[0] ? record->pick.supervisor : person,
                    sizeof about.person);
    (void)g_strlcpy(about.association, association ? association : "", sizeof about.association);
    return wf_personal_is_erased(wf_worker_store(intake->worker), &about, is_erased, error);
}

int application_details_hide_erased(const struct intake *intake, const char *supervisor,
                                    const char *association, json_t *details,
                                    struct wf_error *error)
{
    bool is_erased = false;
    if (details && supervisor[0] &&
        application_named_is_erased(intake, supervisor, association, &is_erased, error))
        return -1;
    if (!is_erased)
        return 0;
    /* The name reads "erased" rather than empty, since a form that sends the same name back keeps
     * the entry's supervisor. */
    (void)json_object_update_existing_new(
        details,
        json_pack("{s:s s:s}", "providerName", WF_ERASED_TEXT, "supervisorName", WF_ERASED_TEXT));
    (void)json_object_del(details, "providerEmail");
    return 0;
}

/* `missing` maps each index member that is still sought to the ID of its entry or section.  `found` maps those IDs
 * to the sealed texts. */
struct search {
    json_t *missing, *found;
};

static void take_if_missing(struct search *search, const char *member, const char *sealed)
{
    const char *entry = wf_text_in(search->missing, member);
    if (entry[0])
        wf_put_text(search->found, entry, sealed);
    (void)json_object_del(search->missing, member);
}

static bool take_line(void *context, enum wf_message message, struct wf_bytes payload)
{
    struct search *search = context;
    ProtobufCMessage *line = protobuf_c_message_unpack(wf_message_row(message)->descriptor, NULL,
                                                       payload.length, payload.data);
    const Endorse__V1__FileAct *act = message == WF_MESSAGE_FILE_ACT ? (const void *)line : NULL;
    const Endorse__V1__EntryKept *kept = line && !act ? field_of(line, "kept") : NULL;
    if (act && act->kept) {
        g_autofree char *member = member_of(act->item_id, application_digest(act->kept->words));
        take_if_missing(search, member, act->kept->words);
    } else if (kept) {
        g_autofree char *member =
            member_of(field_of(line, "entry_id"), application_digest(kept->details));
        take_if_missing(search, member, kept->details);
    }
    protobuf_c_message_free_unpacked(line, NULL);
    return json_object_size(search->missing) == 0;
}

static bool has_words(enum wf_message message)
{
    return application_adds_entry(message) || message == WF_MESSAGE_FILE_ACT;
}

/* A line that is in neither the journal nor the audit copy is not an error. */
static int search_journal(const struct intake *intake, const struct application_state *state,
                          struct search *search, struct wf_error *error)
{
    struct wf_error cause = {0};
    wf_time ended = application_state_is_final(state->state) ? state->since : 0;
    if (json_object_size(search->missing) == 0 ||
        !wf_worker_find_payload(intake->worker,
                                &(struct wf_payload_search){has_words, take_line, search, ended},
                                &cause) ||
        cause.code == WF_BROKEN)
        return 0;
    *error = cause;
    return -1;
}

json_t *application_details_open(const struct intake *intake, const char *id,
                                 const struct application_state *state, const int32_t *indexes,
                                 size_t count, struct wf_error *error)
{
    json_auto_t *missing = json_object(), *found = json_object();
    for (size_t i = 0; i < count; i++)
        add_member(missing, &state->entries[indexes[i]]);
    if (json_object_size(missing) == 0)
        return json_incref(found);
    json_auto_t *rows = erasure_texts_rows(intake, details_index, id, error);
    struct search search = {missing, found};
    if (!rows)
        return NULL;
    for (void *at = json_object_iter(rows); at; at = json_object_iter_next(rows, at))
        take_if_missing(&search, json_object_iter_key(at),
                        json_string_value(json_object_iter_value(at)));
    return search_journal(intake, state, &search, error)
               ? NULL
               : erasure_texts_opened(intake, found, error);
}

/* `kinds` has a bit for each kind of entry. */
static json_t *open_working_copy(const struct intake *intake, const char *id,
                                 const struct application_state *state, unsigned kinds,
                                 struct wf_error *error)
{
    json_auto_t *members = json_object(), *found = json_object();
    for (int32_t i = 0; i < state->entry_count; i++) {
        if (kinds >> state->entries[i].kind & 1 && !state->entries[i].withdrawn)
            add_member(members, &state->entries[i]);
    }
    json_auto_t *rows = json_object_size(members)
                            ? erasure_texts_rows(intake, details_index, id, error)
                            : json_object();
    for (void *at = json_object_iter(rows); at; at = json_object_iter_next(rows, at))
        take_if_missing(&(struct search){members, found}, json_object_iter_key(at),
                        json_string_value(json_object_iter_value(at)));
    return rows ? erasure_texts_opened(intake, found, error) : NULL;
}

json_t *application_supervision_open(const struct intake *intake, const char *id,
                                     const struct application_state *state, struct wf_error *error)
{
    return open_working_copy(intake, id, state, 1u << ENTRY_RSC | 1u << ENTRY_WORK, error);
}

json_t *application_trainings_open(const struct intake *intake, const char *id,
                                   const struct application_state *state, struct wf_error *error)
{
    return open_working_copy(intake, id, state, 1u << ENTRY_TRAINING, error);
}

json_t *application_identifiers_open(const struct intake *intake, const char *id,
                                     struct wf_error *error)
{
    json_auto_t *rows = erasure_texts_rows(intake, identifiers_index, id, error);
    return identifiers_of(intake, rows, error);
}

/* ---- an advisor's comments ---- */

const char *const application_sections[APPLICATION_SECTIONS] = {
    "education", "work", "training", "rsc", "competencies", "documents", "overall"};

int32_t application_section_named(const char *code)
{
    int32_t index = APPLICATION_SECTIONS - 1;
    while (index >= 0 && strcmp(application_sections[index], code) != 0)
        index--;
    return index;
}

json_t *application_advice_find(const struct intake *intake, const struct application_state *state,
                                struct wf_error *error)
{
    json_auto_t *missing = json_object(), *found = json_object();
    for (int32_t i = 0; i < state->advice_count; i++) {
        const struct application_advice *advice = &state->advice[i];
        g_autofree char *member = member_of(application_sections[i], advice->digest);
        if (advice->words[0])
            wf_put_text(found, application_sections[i], advice->words);
        else if (advice->digest)
            wf_put_text(missing, member, application_sections[i]);
    }
    return search_journal(intake, state, &(struct search){missing, found}, error)
               ? NULL
               : json_incref(found);
}

int application_find_owner(const struct intake *intake, const char *id, bool is_current,
                           struct wf_about *about, struct wf_error *error)
{
    struct application_state *state = &intake->application->looked_up;
    int result = 0;
    if (!is_current ||
        wf_current_read(intake->worker, &application_machine, id, state, &(struct wf_error){0}))
        result =
            erasure_load(wf_worker_store(intake->worker), &application_machine, id, state, error);
    (void)g_strlcpy(about->application, id, sizeof about->application);
    (void)g_strlcpy(about->person, state->registration.person, sizeof about->person);
    (void)g_strlcpy(about->association, state->registration.association, sizeof about->association);
    return result;
}

/* Seals free texts about a person, such as reasons and notes, so that erasing the person destroys them.  The key
 * depends on whom a text is about (struct wf_about), so sealing first finds the person and the association behind an
 * event.  The rest of the file opens such texts for showing, and keeps sealed working copies in indexes named
 * "<index>:<id>". */
#include "erasure_texts.h"

#include "intake_part.h"
#include "person_codec.h"
#include "person_tier.h"
#include "portal_codec.h"
#include "wf_arena.h"
#include "wf_people.h"
#include "wf_sealed_fields.h"
#include "wf_staff.h"
#include "wf_store_round.h"

#include "endorse/v1/events.pb-c.h"
#include "endorse/v1/journal.pb-c.h"
#include "endorse/v1/staff.pb-c.h"

/* ---- owners ---- */

int erasure_load(struct wf_store *store, const struct wf_machine *machine, const char *id,
                 void *state, struct wf_error *error)
{
    struct wf_load wanted = {.kind = machine->kind, .id = id};
    int result = wf_store_load(store, &wanted, 1, error);
    memset(state, 0, machine->state_size);
    if (!result && wanted.fields.count &&
        machine->read(&wanted.fields, state, &(struct wf_error){0}))
        memset(state, 0, machine->state_size);
    wf_fields_fini(&wanted.fields);
    return result;
}

int erasure_find_owner(const struct intake *intake, const char *kind, const char *id,
                       bool is_current, struct wf_about *about, struct wf_error *error)
{
    intake_owner_f *find = intake_owner_finder(intake, kind);
    *about = (struct wf_about){0};
    if (strcmp(kind, "person") == 0 || strcmp(kind, "account") == 0)
        (void)g_strlcpy(about->person, id, sizeof about->person);
    return find ? find(intake, id, is_current, about, error) : 0;
}

/* Finds the text's association: the one that the event names, or else the sender's only one. */
static int find_association(struct wf_store *store, const char *actor,
                            const ProtobufCMessage *message, struct wf_about *about,
                            struct wf_error *error)
{
    const ProtobufCFieldDescriptor *field =
        protobuf_c_message_descriptor_get_field_by_name(message->descriptor, "association");
    const char *named_association =
        field ? *(char *const *)(const void *)((const char *)message + field->offset) : "";
    const char *portal_id = g_str_has_prefix(actor, "portal/") ? strchr(actor, '/') + 1 : NULL;
    (void)g_strlcpy(about->association, named_association, sizeof about->association);
    if (!named_association[0] && wf_is_staff(actor))
        (void)wf_staff_association(actor, about->association);
    if (named_association[0] || !portal_id)
        return 0;
    struct portal_state *portal = g_new0(struct portal_state, 1);
    int result = erasure_load(store, &portal_machine, portal_id, portal, error);
    if (portal->association_count == 1)
        (void)g_strlcpy(about->association, portal->associations[0].id, sizeof about->association);
    g_free(portal);
    return result;
}

/* ---- sealing ---- */

int erasure_seal(const struct intake *intake, const struct wf_about *about, const char *text,
                 struct wf_buffer *sealed, struct wf_error *error)
{
    struct wf_clock *clock = wf_worker_clock(intake->worker);
    uint8_t fresh[32];
    if (!text[0] || (!about->person[0] && !about->application[0]))
        return 0;
    clock->entropy(clock, fresh, sizeof fresh);
    int result = wf_personal_seal(wf_worker_store(intake->worker), intake->person_key, about, text,
                                  fresh, sealed, error);
    explicit_bzero(fresh, sizeof fresh);
    return result;
}

int erasure_seal_text(void *service, const struct wf_event_meta *meta,
                      const ProtobufCMessage *message, const char *text, struct wf_buffer *sealed,
                      struct wf_error *error)
{
    const struct intake *intake = service;
    struct wf_store *store = wf_worker_store(intake->worker);
    struct wf_about about;
    if (erasure_find_owner(intake, meta->self.kind, meta->self.id, true, &about, error))
        return -1;
    /* A portal's contact is no one on record, so the installation's key seals it, and no new secret is needed. */
    if (text[0] && strcmp(meta->self.kind, portal_machine.kind) == 0)
        return wf_personal_seal(store, intake->person_key, &about, text, meta->entropy, sealed,
                                error);
    if (about.person[0] && !about.association[0] &&
        find_association(store, meta->actor, message, &about, error))
        return -1;
    return erasure_seal(intake, &about, text, sealed, error);
}

/* Takes the person and the association from a registration's payload, since an application that this batch
 * registers has no owner on record yet. */
static void find_applicant(struct wf_bytes payload, struct wf_about *about)
{
    Endorse__V1__ApplicationRegistered *registered =
        endorse__v1__application_registered__unpack(NULL, payload.length, payload.data);
    if (registered && wf_id_is_valid(registered->person_id) &&
        wf_id_is_valid(registered->association)) {
        (void)g_strlcpy(about->person, registered->person_id, sizeof about->person);
        (void)g_strlcpy(about->association, registered->association, sizeof about->association);
    }
    endorse__v1__application_registered__free_unpacked(registered, NULL);
}

void erasure_foresee_keys(void *service, const struct wf_address *aggregate, const char *actor,
                          enum wf_message message, struct wf_bytes payload)
{
    const struct intake *intake = service;
    struct wf_store *store = wf_worker_store(intake->worker);
    struct wf_about about;
    bool is_person = strcmp(aggregate->kind, "person") == 0;
    if (is_person && !wf_has_sealed_fields(wf_message_row(message)->descriptor)) {
        char name[WF_KEY_NAME];
        wf_people_key_name(name, aggregate->id);
        wf_store_foresee(store, wf_partition(aggregate->id), name);
    } else if ((is_person || strcmp(aggregate->kind, "application") == 0) &&
               !erasure_find_owner(intake, aggregate->kind, aggregate->id, true, &about,
                                   &(struct wf_error){0})) {
        if (message == WF_MESSAGE_APPLICATION_REGISTERED)
            find_applicant(payload, &about);
        else if (is_person && wf_is_staff(actor))
            (void)wf_staff_association(actor, about.association);
        wf_personal_foresee(store, &about);
    }
}

/* ---- showing ---- */

/* Appends one line of a judgement with its sealed reason opened.  The reason is the end of the line, which
 * requirements_words.c writes as ", by <id>: <reason>". */
static int show_line(const struct intake *intake, const struct wf_about *about, const char *line,
                     struct wf_buffer *shown, struct wf_error *error)
{
    const char *by = strstr(line, ", by "), *colon = by ? strstr(by, ": ") : NULL;
    const char *reason = colon ? colon + 2 : line + strlen(line);
    wf_buffer_append(shown, line, (size_t)(reason - line));
    return wf_personal_show(wf_worker_store(intake->worker), intake->person_key, about, reason,
                            shown, error);
}

static int show_judgement(const struct intake *intake, const struct wf_about *about,
                          struct wf_bytes stored, struct wf_buffer *shown, struct wf_error *error)
{
    Endorse__V1__Judgement *judgement =
        endorse__v1__judgement__unpack(NULL, stored.length, stored.data);
    g_autoptr(GPtrArray) lines = g_ptr_array_new_with_free_func(g_free);
    int result = 0;
    if (!judgement)
        return 0;
    for (size_t i = 0; !result && i < judgement->n_reasons; i++) {
        struct wf_buffer line = {0};
        result = show_line(intake, about, judgement->reasons[i], &line, error);
        g_ptr_array_add(lines, g_strdup(wf_buffer_string(&line)));
        wf_buffer_fini(&line);
    }
    Endorse__V1__Judgement opened = *judgement;
    opened.reasons = (const char **)lines->pdata;
    opened.n_reasons = lines->len;
    wf_pack(&opened.base, shown);
    endorse__v1__judgement__free_unpacked(judgement, NULL);
    return result;
}

/* An erased application has its own erasure mark, so its applicant need not be looked up. */
int erasure_show(void *service, const struct wf_address *aggregate, enum wf_shown_as form,
                 struct wf_bytes stored, struct wf_buffer *shown, struct wf_error *error)
{
    const struct intake *intake = service;
    struct wf_store *store = wf_worker_store(intake->worker);
    const char *text = (const char *)stored.data;
    struct wf_about about = {0};
    if (strcmp(aggregate->kind, "application") == 0)
        memcpy(about.application, aggregate->id, sizeof about.application);
    else if (strcmp(aggregate->kind, person_machine.kind) == 0)
        memcpy(about.person, aggregate->id, sizeof about.person);
    if (form == WF_SHOWN_AS_JUDGEMENT)
        return show_judgement(intake, &about, stored, shown, error);
    if (form == WF_SHOWN_AS_JSON)
        return wf_personal_reveal_text(store, intake->person_key, &about, text, shown, error);
    return wf_personal_show(store, intake->person_key, &about, text, shown, error);
}

int erasure_show_outcome(void *service, struct wf_bytes stored, struct wf_buffer *shown,
                         struct wf_error *error)
{
    const struct intake *intake = service;
    return wf_personal_reveal_outcome(wf_worker_store(intake->worker), intake->person_key, stored,
                                      shown, error);
}

int erasure_texts_answer(void *service, struct wf_worker *worker, const ProtobufCMessage *payload,
                         const char *id, const void *state, struct wf_buffer *reply,
                         struct wf_error *error)
{
    const Endorse__V1__StaffQuestion *question = (const void *)payload;
    const struct intake *intake = service;
    struct wf_about about = {0};
    (void)id, (void)state;
    if (question->role & (STAFF_REVIEWER | STAFF_ADVISOR | STAFF_OPERATIONS))
        return wf_fail(error, WF_DENIED, "these reasons are not yours to read");
    (void)g_strlcpy(about.association, question->association, sizeof about.association);
    return wf_personal_reveal_text(wf_worker_store(worker), intake->person_key, &about,
                                   question->json, reply, error);
}

/* ---- working copies ---- */

void erasure_texts_write(struct wf_plan *plan, const char *index, const char *id,
                         const char *member, const char *value)
{
    g_autofree char *name = g_strconcat(index, ":", id, NULL);
    wf_plan_index(plan, &(struct wf_index){.op = value[0] ? WF_INDEX_HASH_PUT : WF_INDEX_HASH_DROP,
                                           .name = wf_bytes_of(name),
                                           .member = wf_bytes_of(member),
                                           .value = wf_bytes_of(value)});
}

static void take_row(void *rows, struct wf_bytes member, struct wf_bytes value)
{
    (void)json_object_setn_new(rows, (const char *)member.data, member.length,
                               json_stringn((const char *)value.data, value.length));
}

json_t *erasure_texts_rows(const struct intake *intake, const char *index, const char *id,
                           struct wf_error *error)
{
    g_autofree char *name = g_strconcat(index, ":", id, NULL);
    json_auto_t *rows = json_object();
    return wf_store_hash(wf_worker_store(intake->worker), wf_partition(id), name, take_row, rows,
                         error)
               ? NULL
               : json_incref(rows);
}

json_t *erasure_texts_opened(const struct intake *intake, json_t *sealed, struct wf_error *error)
{
    return !sealed || wf_personal_open_objects(wf_worker_store(intake->worker), intake->person_key,
                                               sealed, error)
               ? NULL
               : json_incref(sealed);
}

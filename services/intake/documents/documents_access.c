/* Decides who may see and change uploaded documents, and answers reads of them.  Documents lie on a shelf, which
 * belongs to an application or to a person at one association.  A struct visit says who asks about which shelf, and
 * admit() checks that against the owner's current record.  documents_seal() does so before an act is journaled, and
 * makes a new document's key; documents_answer() does so for a read.  Every refusal reads the same, so it does not
 * reveal what exists.
 *
 * A degree that is copied to another application leaves its transcript on the first one's shelf.  is_reused() says
 * which documents those are, both for the list of the new application and for its readers' downloads. */
#include "documents.h"

#include "application_codec.h"
#include "application_staff.h"
#include "erasure_texts.h"
#include "person_belonging_core.h"
#include "person_codec.h"
#include "person_directory.h"
#include "person_sender.h"
#include "portal_admit.h"
#include "wf_applicant.h"
#include "wf_arena.h"
#include "wf_config.h"
#include "wf_current.h"
#include "wf_json.h"
#include "wf_json_array.h"
#include "wf_views.h"

#include "endorse/v1/internal.pb-c.h"

#include <sodium.h>

struct visit {
    struct intake *intake;
    struct wf_documents_of of;
    const char *portal, *staff_of; /* who asks: one of these is "" */
    const char *reviewer;          /* NULL unless a reviewer or an advisor asks */
    unsigned role;                 /* reviewer or advisor; an act does not say */
    const char *applicant;         /* "" unless the person asks, on the pages of `staff_of` */
    const char *entry;             /* that a new document names, or NULL */
    const struct document *wanted; /* the one whose key is asked for, or NULL */

    struct wf_about about; /* for whom names and keys are sealed */
    bool has_entry, takes_more;
};

static int refuse(struct wf_error *error)
{
    return wf_fail(error, WF_NOT_FOUND, "no such documents");
}

static bool is_assigned(const struct visit *visit, const struct application_state *state)
{
    return (visit->role != STAFF_ADVISOR && application_reading_reviewer(state, visit->reviewer)) ||
           (visit->role != STAFF_REVIEWER && application_advisor_reads(state, visit->reviewer));
}

/* ---- reused transcripts ---- */

/* Whether the document, which lies on the shelf of `origin`, is one that the application reuses as this transcript.
 * A later upload is not, because the degree may have become another one there. */
static bool is_reused(const struct application_state *state,
                      const struct application_transcript *transcript, const char *origin,
                      const struct document *document)
{
    bool has_degree = false;
    for (int32_t i = 0; i < state->entry_count; i++)
        has_degree |=
            !state->entries[i].withdrawn && strcmp(state->entries[i].id, transcript->entry) == 0;
    return has_degree && strcmp(transcript->origin, origin) == 0 &&
           document->state == DOCUMENT_KEPT &&
           document->kind == ENDORSE__V1__DOCUMENT_KIND__DOCUMENT_TRANSCRIPT &&
           strcmp(document->entry, transcript->origin_entry) == 0 &&
           document->added_at <= transcript->reused_at;
}

static void note_file(void *ids, const char *id, const struct read_brief *brief)
{
    if (!brief->is_mistaken)
        wf_append(ids, json_string(id));
}

/* Appends the IDs of the applicant's applications at the same association. */
static int list_files(const struct visit *visit, const struct application_state *state, json_t *ids,
                      struct wf_error *error)
{
    if (person_directory_refresh(visit->intake, error))
        return -1;
    return read_files_of(visit->intake, state->registration.association,
                         person_directory_continued(visit->intake, state->registration.person),
                         note_file, ids, error);
}

/* Refuses a reviewer or an advisor, unless an application that they now read reuses the wanted document. */
static int admit_by_reuse(const struct visit *visit, const struct application_state *origin,
                          struct wf_error *error)
{
    json_auto_t *ids = json_array();
    if (!visit->wanted)
        return refuse(error);
    if (list_files(visit, origin, ids, error))
        return -1;
    g_autofree struct application_state *file = g_malloc0(sizeof *file);
    FOR_EACH_IN (id, ids) {
        if (person_check_record(visit->intake, &application_machine, json_string_value(id), file,
                                error))
            return -1;
        if (is_assigned(visit, file) &&
            ANY(one, transcripts, file, is_reused(file, one, visit->of.application, visit->wanted)))
            return 0;
    }
    return refuse(error);
}

/* ---- admission ---- */

/* Admits the application's portal, the staff of its association, and the applicant if the application has no portal.
 * A reviewer or an advisor must also be assigned to it, or want a reused transcript.  Fills in the second half of `visit`. */
static int admit_to_application(struct visit *visit, const struct application_state *state,
                                struct wf_error *error)
{
    const struct application_registration *registration = &state->registration;
    bool is_owner = visit->portal[0] ? portal_is_actor(visit->portal, state->portal)
                                     : strcmp(registration->association, visit->staff_of) == 0;
    if (visit->applicant[0])
        is_owner &= !state->portal[0] && strcmp(registration->person, visit->applicant) == 0;
    if (!registration->person[0] || !is_owner)
        return refuse(error);
    if (visit->reviewer && !is_assigned(visit, state) && admit_by_reuse(visit, state, error))
        return -1;
    (void)g_strlcpy(visit->about.application, visit->of.application, WF_ID_MAX + 1);
    (void)g_strlcpy(visit->about.person, registration->person, WF_ID_MAX + 1);
    (void)g_strlcpy(visit->about.association, registration->association, WF_ID_MAX + 1);
    visit->takes_more =
        visit->applicant[0] ? application_is_draft(state->state) : !state->removed_on;
    for (int32_t i = 0; visit->entry && i < state->entry_count; i++)
        visit->has_entry |= strcmp(state->entries[i].id, visit->entry) == 0;
    return 0;
}

/* Admits the staff of the association, a portal that owns the person's standing there, and the person, but no
 * reviewer.  Fills in the second half of `visit`.  A record that was joined into another keeps its documents, but
 * takes no more. */
static int admit_to_person(struct visit *visit, const struct person_state *state,
                           struct wf_error *error)
{
    Endorse__V1__OwnerAsked asked = ENDORSE__V1__OWNER_ASKED__INIT;
    const char *association = asked.association = visit->of.association;
    asked.portal = visit->portal;
    if (visit->applicant[0] && strcmp(visit->applicant, visit->of.person) != 0)
        return refuse(error);
    if (visit->reviewer || !wf_policy_association(visit->intake->policy.book, association))
        return refuse(error);
    if (visit->portal[0]
            ? portal_owns_standing(NULL, NULL, &asked.base, "", state, NULL, error) != 0
            : strcmp(association, visit->staff_of) != 0)
        return refuse(error);
    (void)g_strlcpy(visit->about.person, visit->of.person, WF_ID_MAX + 1);
    (void)g_strlcpy(visit->about.association, association, WF_ID_MAX + 1);
    visit->takes_more = !state->joined[0] && person_belongs_to(state, association);
    return 0;
}

/* Checks that `id` is the shelf that the visit names and that exactly one of `portal` and `staff_of` is set, and
 * then checks the asker against the record of the shelf's owner. */
static int admit(struct visit *visit, const char *id, struct wf_error *error)
{
    bool is_person = !visit->of.application[0];
    const struct wf_machine *machine = is_person ? &person_machine : &application_machine;
    const char *owner = is_person ? visit->of.person : visit->of.application;
    char shelf[WF_DOCUMENT_HEX + 1];
    wf_documents_shelf(visit->of, shelf);
    if (strcmp(shelf, id) != 0 || !wf_id_is_valid(owner) ||
        !visit->portal[0] == !visit->staff_of[0])
        return refuse(error);
    void *state = g_malloc0(machine->state_size);
    int result = wf_current_read(visit->intake->worker, machine, owner, state, error);
    if (!result)
        result = is_person ? admit_to_person(visit, state, error)
                           : admit_to_application(visit, state, error);
    g_free(state);
    return result;
}

/* ---- acts ---- */

/* Makes a new document's key, and seals it with the name.  The key is not derived from the event's
 * entropy, which is journaled.  After an erasure, nothing is sealed. */
static int seal_new(const struct visit *visit, Endorse__V1__DocumentAct act, struct wf_buffer *kept,
                    struct wf_error *error)
{
    g_autofree char *label = g_strconcat(act.digest, act.name, NULL);
    struct wf_buffer sealed_label = {0}, sealed_key = {0};
    uint8_t random[32];
    char key[sodium_base64_ENCODED_LEN(sizeof random, sodium_base64_VARIANT_ORIGINAL)],
        file[WF_DOCUMENT_HEX + 1];
    if (!visit->takes_more)
        return refuse(error);
    if (!act.digest[0] || !act.name[0] || !act.media[0] || !act.kind || !act.size)
        return wf_fail(error, WF_INVALID, "a new document is not fully described");
    randombytes_buf(random, sizeof random);
    (void)sodium_bin2base64(key, sizeof key, random, sizeof random, sodium_base64_VARIANT_ORIGINAL);
    randombytes_buf(random, sizeof random);
    act.file = sodium_bin2hex(file, sizeof file, random, WF_DOCUMENT_HEX / 2);
    bool has_failed = erasure_seal(visit->intake, &visit->about, label, &sealed_label, error) ||
                      erasure_seal(visit->intake, &visit->about, key, &sealed_key, error);
    act.digest = "";
    act.name = wf_buffer_string(&sealed_label);
    act.key = wf_buffer_string(&sealed_key);
    act.lacks_entry = act.entry_id[0] && !visit->has_entry;
    wf_pack(&act.base, kept);
    explicit_bzero(key, sizeof key);
    wf_buffer_fini(&sealed_label);
    wf_buffer_fini(&sealed_key);
    return has_failed ? -1 : 0;
}

int documents_seal(void *service, const struct wf_event_meta *meta, struct wf_bytes payload,
                   struct wf_buffer *kept, struct wf_error *error)
{
    Endorse__V1__DocumentAct *act =
        endorse__v1__document_act__unpack(NULL, payload.length, payload.data);
    char scope[STAFF_SCOPE_MAX + 1];
    WF_ASSERT(act); /* it was validated */
    struct visit visit = {
        .intake = service,
        .of = {act->application_id, act->person_id, act->association},
        .portal = g_str_has_prefix(meta->actor, "portal/") ? strchr(meta->actor, '/') + 1 : "",
        .staff_of = wf_actor_association(meta->actor, scope),
        .applicant = wf_applicant_person(meta->actor),
        .reviewer = act->reviewer_id[0] ? act->reviewer_id : NULL,
        .entry = act->entry_id};
    g_autofree struct documents *shelf = visit.reviewer ? g_malloc0(sizeof *shelf) : NULL;
    int result = 0;
    /* A reviewer may only read, and so may an applicant once the shelf takes no more. */
    if (visit.reviewer) {
        result = act->act == ENDORSE__V1__DOCUMENT_ACT_KIND__DOCUMENT_ACT_READ
                     ? person_check_record(service, &documents_machine, meta->self.id, shelf, error)
                     : refuse(error);
        visit.wanted = documents_find(shelf, act->document_id);
    }
    if (!result)
        result = admit(&visit, meta->self.id, error);
    if (!result && visit.applicant[0] && !visit.takes_more &&
        act->act != ENDORSE__V1__DOCUMENT_ACT_KIND__DOCUMENT_ACT_READ)
        result = refuse(error);
    if (!result && act->act == ENDORSE__V1__DOCUMENT_ACT_KIND__DOCUMENT_ACT_BEGIN)
        result = seal_new(&visit, *act, kept, error);
    else if (!result && (act->name[0] || act->digest[0]))
        result = wf_fail(error, WF_INVALID, "only a new document has a name");
    else
        wf_buffer_append(kept, payload.data, payload.length);
    endorse__v1__document_act__free_unpacked(act, NULL);
    return result;
}

/* ---- questions ---- */

/* Decrypts `sealed` into the member `name`, without its first `prefix_length` bytes.  Sets nothing if the text was
 * erased. */
static int put_opened(const struct visit *visit, json_t *object, const char *name,
                      const char *sealed, size_t prefix_length, struct wf_error *error)
{
    struct wf_buffer text = {0};
    int result = wf_personal_open(wf_worker_store(visit->intake->worker), visit->intake->person_key,
                                  sealed, &text, error);
    if (text.length > prefix_length)
        wf_put_text(object, name, wf_buffer_string(&text) + prefix_length);
    wf_buffer_fini(&text);
    return result;
}

static json_t *day_of(const struct visit *visit, wf_time time)
{
    const struct wf_policy_book *book = visit->intake->policy.book;
    const struct wf_association *association =
        wf_policy_association(book, visit->about.association);
    return json_date(association ? wf_policy_local_date(book, association, time)
                                 : (wf_date)(time / WF_DAY));
}

/* Adds nothing once an erasure has destroyed the key.  Applicants see only their own uploads, since what staff add can be
 * a rating on paper. */
static int add_row(const struct visit *visit, const struct document *document, json_t *rows,
                   struct wf_error *error)
{
    json_auto_t *row = json_pack("{s:s}", "documentId", document->id);
    if (visit->applicant[0] && !wf_is_applicant(document->added_by))
        return 0;
    if (put_opened(visit, row, "name", document->label, DOCUMENT_HEX, error))
        return -1;
    wf_put(row, "kind", json_enum_name(&endorse__v1__document_kind__descriptor, document->kind));
    wf_put_optional(row, "entryId", document->entry);
    wf_put_text(row, "mediaType", document->media);
    wf_put_number(row, "size", document->size);
    wf_put_flag(row, "official", document->is_official);
    wf_put(row, "addedOn", day_of(visit, document->added_at));
    wf_put_flag(row, "removed", document->state == DOCUMENT_REMOVED);
    if (document->state == DOCUMENT_REMOVED)
        wf_put(row, "deletedOn", day_of(visit, document->until));
    if (!visit->portal[0] && !visit->applicant[0])
        wf_put_number(row, "added_at", document->added_at);
    if (!visit->portal[0] && !visit->reviewer) {
        wf_put_text(row, "added_by", document->added_by);
        wf_put_number(row, "reads", document->reads);
    }
    if (json_object_get(row, "name"))
        (void)json_array_append(rows, row);
    return 0;
}

static void mark_if_lost(const struct visit *visit, const char *shelf,
                         const struct document *document, json_t *row)
{
    const char *state_dir = wf_config_text(wf_worker_config(visit->intake->worker), "state_dir");
    if (row && wf_document_is_lost((struct wf_document_location){state_dir, shelf, document->file}))
        wf_put_flag(row, "fileLost", true);
}

static int list_all(const struct visit *visit, const struct documents *documents, json_t *answer,
                    struct wf_error *error)
{
    json_t *rows = json_array(), *removals = json_array();
    char shelf[WF_DOCUMENT_HEX + 1];
    wf_documents_shelf(visit->of, shelf);
    wf_put(answer, "documents", rows);
    wf_put(answer, "removals", removals);
    for (int32_t i = 0; documents && i < documents->count; i++) {
        const struct document *one = &documents->list[i];
        size_t index = json_array_size(rows);
        /* A reviewer learns that a document is gone, but not its name. */
        if (one->state == DOCUMENT_REMOVED && !visit->portal[0] && !visit->applicant[0])
            wf_append(removals,
                      json_pack("{s:o s:I s:I}", "kind",
                                json_enum_name(&endorse__v1__document_kind__descriptor, one->kind),
                                "added_at", (json_int_t)one->added_at, "removed_at",
                                (json_int_t)(one->until - DOCUMENT_WAY_BACK)));
        if ((one->state == DOCUMENT_KEPT || (one->state == DOCUMENT_REMOVED && !visit->reviewer)) &&
            add_row(visit, one, rows, error))
            return -1;
        mark_if_lost(visit, shelf, one, json_array_get(rows, index));
    }
    return 0;
}

/* Appends the documents of one reused transcript.  Each names its "origin", and the degree by its ID in `file`. */
static int add_reused(const struct visit *visit, const struct application_state *file,
                      const struct application_transcript *transcript, json_t *rows,
                      struct wf_error *error)
{
    g_autofree struct documents *documents = g_malloc0(sizeof *documents);
    char shelf[WF_DOCUMENT_HEX + 1];
    wf_documents_shelf((struct wf_documents_of){transcript->origin, "", ""}, shelf);
    if (person_check_record(visit->intake, &documents_machine, shelf, documents, error))
        return -1;
    for (int32_t i = 0; i < documents->count; i++) {
        const struct document *one = &documents->list[i];
        size_t index = json_array_size(rows);
        if (is_reused(file, transcript, transcript->origin, one) &&
            add_row(visit, one, rows, error))
            return -1;
        json_t *row = json_array_get(rows, index);
        if (!row)
            continue;
        mark_if_lost(visit, shelf, one, row);
        wf_put_text(row, "origin", transcript->origin);
        wf_put_text(row, "entryId", transcript->entry);
    }
    return 0;
}

/* Adds the list "reused" to the answer about an application, if it reuses a transcript. */
static int list_reused(const struct visit *visit, json_t *answer, struct wf_error *error)
{
    g_autofree struct application_state *file = g_malloc0(sizeof *file);
    json_auto_t *ids = json_array(), *rows = json_array();
    if (wf_current_read(visit->intake->worker, &application_machine, visit->of.application, file,
                        error))
        return -1;
    if (!ANY(one, transcripts, file, one->origin[0]))
        return 0;
    if (list_files(visit, file, ids, error))
        return -1;
    FOR_EACH (one, transcripts, file) {
        if (wf_array_has(ids, one->origin) && add_reused(visit, file, one, rows, error))
            return -1;
    }
    wf_put(answer, "reused", json_incref(rows));
    return 0;
}

/* Answers with one document, its file, and its key.  The document must be in the state `wanted`, or KEPT.  A KEPT
 * one where COMING was wanted is a repeated upload ("is_repeat"), which needs the file and the key to replace a file
 * that is lost. */
static int describe_one(const struct visit *visit, const struct document *document,
                        enum document_state_id wanted, json_t *answer, struct wf_error *error)
{
    json_auto_t *rows = json_array();
    if (!document || (document->state != wanted && document->state != DOCUMENT_KEPT))
        return refuse(error);
    if (add_row(visit, document, rows, error) ||
        put_opened(visit, answer, "key", document->key, 0, error))
        return -1;
    wf_put(answer, "document", json_incref(json_array_get(rows, 0)));
    wf_put_text(answer, "file", document->file);
    wf_put_flag(answer, "is_repeat", document->state != wanted);
    return json_array_size(rows) && json_object_get(answer, "key") ? 0 : refuse(error);
}

/* Only the gateway asks without a role.  Auditors see that a document is there, but cannot open it. */
int documents_answer(void *service, struct wf_worker *worker, const ProtobufCMessage *payload,
                     const char *id, const void *state, struct wf_buffer *reply,
                     struct wf_error *error)
{
    const Endorse__V1__StaffQuestion *question = (const void *)payload;
    json_auto_t *asked = json_loads(question->json, 0, NULL), *answer = json_object();
    enum wf_view view = wf_view_asked(WF_MESSAGE_DOCUMENTS_ASKED, asked);
    if (view == WF_VIEW_UNKNOWN)
        return wf_view_refuse(error);
    bool is_upload = view == WF_VIEW_DOCUMENTS_COMING,
         is_of_one = is_upload || view == WF_VIEW_DOCUMENTS_OPEN;
    const char *applicant = question->role ? "" : wf_text_in(asked, "applicant");
    unsigned assigned = STAFF_REVIEWER | STAFF_ADVISOR;
    /* These staff roles may ask.  Any other gets an empty `staff_of`, which admit() refuses. */
    unsigned roles =
        STAFF_COORDINATOR | (is_upload ? 0 : assigned) | (is_of_one ? 0 : STAFF_AUDITOR);
    struct visit visit = {.intake = service,
                          .applicant = applicant,
                          .of = {wf_text_in(asked, "application"), wf_text_in(asked, "person"),
                                 wf_text_in(asked, "association")},
                          .portal = question->role ? "" : wf_text_in(asked, "portal"),
                          .staff_of =
                              question->role & roles || applicant[0] ? question->association : "",
                          .reviewer = question->role & assigned ? question->person : NULL,
                          .role = question->role};
    (void)worker;
    /* Today asks about many shelves.  With {ifAny}, an empty one is refused without reading its owner's record. */
    if (wf_flag_in(asked, "ifAny") && (!state || ((const struct documents *)state)->count == 0))
        return refuse(error);
    if (is_of_one && state)
        visit.wanted = documents_find(state, wf_text_in(asked, "document"));
    if (admit(&visit, id, error))
        return -1;
    if (is_of_one ? describe_one(&visit, visit.wanted, is_upload ? DOCUMENT_COMING : DOCUMENT_KEPT,
                                 answer, error)
                  : list_all(&visit, state, answer, error))
        return -1;
    if (!is_of_one && question->role && visit.of.application[0] &&
        list_reused(&visit, answer, error))
        return -1;
    wf_put_text(answer, "shelf", id);
    wf_put_flag(answer, "takes_more", visit.takes_more);
    wf_json_dump(answer, reply);
    return 0;
}

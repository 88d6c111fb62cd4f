/* The job that prepares a paper for blind reading.  It needs keys and other records, so the paper's pure core requests
 * it, and intake_paper_perform() runs it after the commit.  The job opens the answers and the records of the writer and of
 * those who worked on their applications.  From these it builds a dictionary of names to remove, and the conflict
 * tokens: keyed hashes by which the exam program keeps the paper from readers who know the writer.  It then redacts the
 * answers, seals the result, and reports to the paper with PaperGathered.  A failure is only logged, since the paper's
 * deadline starts the job again.  See SPEC.md, "Redaction". */
#include "intake_paper_gather.h"

#include "application_briefs.h"
#include "application_codec.h"
#include "application_details.h"
#include "application_staff.h"
#include "conflict_tokens.h"
#include "erasure.h"
#include "exam_tier.h"
#include "intake_paper_codec.h"
#include "intake_paper_queue.h"
#include "intake_paper_redact.h"
#include "operator_desk.h"
#include "paper_key.h"
#include "person_directory.h"
#include "reader_examinees.h"
#include "redact_fold.h"
#include "wf_arena.h"
#include "wf_current.h"
#include "wf_log.h"
#include "wf_member.h"
#include "wf_names.h"
#include "wf_seal.h"
#include "wf_staff.h"
#include "wf_wipe.h"

#include "endorse/v1/events.pb-c.h"
#include "endorse/v1/exam.pb-c.h"
#include "endorse/v1/internal.pb-c.h"

#include <glib.h>
#include <stdio.h>
#include <string.h>

enum { ANSWERS_ARENA = 256 * 1024 };

/* ---- opening ---- */

int intake_paper_load(const struct intake *intake, const char *handle,
                      struct intake_paper_state *state, struct wf_error *error)
{
    return intake_load(intake, &intake_paper_machine, handle, state, error);
}

const void *intake_paper_open_answers(const struct intake *intake, const char *handle,
                                      const struct intake_paper_state *state,
                                      struct wf_arena *arena, struct wf_error *error)
{
    struct wf_bytes sealed = {.data = state->answers.bytes, .length = state->answers.length};
    struct wf_buffer opened = {0};
    char scope[PAPER_SCOPE_MAX];
    uint8_t key[PAPER_KEY];
    const void *message = NULL;
    if (paper_key(wf_worker_store(intake->worker), intake->essay_key, handle, NULL, key, error) < 0)
        return NULL;
    paper_scope(scope, handle, "answers");
    if (wf_unseal(key, scope, sealed, &opened))
        message =
            wf_unpack(&endorse__v1__essay_submitted__descriptor, wf_buffer_bytes(&opened), arena);
    if (!message)
        (void)wf_fail(error, WF_BROKEN, "the answers of a paper do not open");
    explicit_bzero(key, sizeof key);
    wf_buffer_wipe(&opened);
    return message;
}

/* ---- the dictionary and the tokens ---- */

struct gathering {
    struct intake *intake;
    const char *handle;
    const struct intake_paper_state *state;
    struct redact_dictionary dictionary;
    struct conflict_set tokens;
    struct redact_result result;
    enum wf_redaction_check check;
    bool without_profile;
    GHashTable *records; /* by ID: a reviewer's record is long, and is needed twice */
};

static void free_record(void *record)
{
    intake_paper_record_close(record);
    g_free(record);
}

static const struct intake_paper_record *record_of(struct gathering *gathering, const char *id,
                                                   struct wf_error *error)
{
    struct intake_paper_record *record = g_hash_table_lookup(gathering->records, id);
    if (record)
        return record;
    record = g_new(struct intake_paper_record, 1);
    if (intake_paper_record_open(gathering->intake, id, record, error) < 0) {
        g_free(record);
        return NULL;
    }
    g_hash_table_replace(gathering->records, record->card.id, record);
    return record;
}

static int gather_person(struct gathering *gathering, const char *id, bool is_writer,
                         struct wf_error *error)
{
    const struct intake_paper_record *record = record_of(gathering, id, error);
    if (!record)
        return -1;
    if (is_writer) {
        const Endorse__V1__PersonProfileChanged *profile = record->profile;
        gathering->without_profile = !profile->n_employers && !profile->n_places &&
                                     !profile->n_programmes && !profile->n_supervisors;
        conflict_of_writer(&gathering->tokens, record);
        redact_learn_writer(&gathering->dictionary, record);
    } else {
        conflict_of_companion(&gathering->tokens, record);
        redact_learn_companion(&gathering->dictionary, record);
    }
    return 0;
}

static void learn_name(struct gathering *gathering, enum redact_kind kind, const char *name)
{
    /* If the dictionary is full, the paper needs a person's check, as if it had no profile. */
    if (!redact_learn(&gathering->dictionary, kind, name, kind == REDACT_PERSON))
        gathering->without_profile = true;
    if (kind == REDACT_PERSON)
        conflict_of_supervisor(&gathering->tokens, name);
    else if (kind == REDACT_EMPLOYER)
        conflict_of_employer(&gathering->tokens, name);
    else if (kind == REDACT_PROGRAMME)
        conflict_of_school(&gathering->tokens, name);
    else /* learn_identifiers() takes the towns after all employers */
        conflict_drop_town(&gathering->tokens, name);
}

static void learn_identifiers(struct gathering *gathering, const json_t *identifiers)
{
    static const struct {
        const char *detail;
        enum redact_kind kind;
    } rows[] = {{"supervisorName", REDACT_PERSON},
                {"providerName", REDACT_PERSON},
                {"employer", REDACT_EMPLOYER},
                {"school", REDACT_PROGRAMME},
                {"town", REDACT_PLACE}};
    for (size_t i = 0; i < G_N_ELEMENTS(rows); i++) {
        const json_t *names = json_object_get(identifiers, rows[i].detail);
        for (size_t n = 0; n < json_array_size(names); n++) {
            const char *name = json_string_value(json_array_get(names, n));
            /* "Sampletown, MA" and "Ann Example, MSW" are also mentioned without what follows the comma. */
            g_autofree char *head = wf_name_before_comma(name);
            learn_name(gathering, rows[i].kind, name);
            learn_name(gathering, rows[i].kind, head);
        }
    }
}

/* Learns the names in the application's entries.  This comes last, so that the tokens of many
 * entries cannot crowd out those of the people who worked on the application. */
static int gather_portfolio(struct gathering *gathering, struct wf_error *error)
{
    json_auto_t *identifiers =
        application_identifiers_open(gathering->intake, gathering->state->application, error);
    learn_identifiers(gathering, identifiers);
    return identifiers ? 0 : -1;
}

/* ---- staff who could read one of the writer's applications ---- */

static int gather_reviewer(struct gathering *gathering, const char *id, struct wf_error *error)
{
    if (!id[0])
        return 0;
    const struct intake_paper_record *record =
        record_of(gathering, person_directory_continued(gathering->intake, id), error);
    if (!record)
        return -1;
    conflict_of_id(&gathering->tokens, id);
    conflict_of_companion(&gathering->tokens, record);
    conflict_of_email(&gathering->tokens, record->card.email);
    redact_learn_companion(&gathering->dictionary, record);
    return 0;
}

static int gather_reviewers_of(struct gathering *gathering, const char *id, struct wf_error *error)
{
    struct wf_worker *worker = gathering->intake->worker;
    g_autofree struct application_state *state = g_malloc0(sizeof *state);
    json_auto_t *log = json_array();
    if (wf_current_read(worker, &application_machine, id, state, error) ||
        application_log_read(wf_worker_store(worker), id, log, error))
        return -1;
    conflict_of_staff(&gathering->tokens, state->registration.association);
    int result = gather_reviewer(gathering, state->advisor, error);
    for (int32_t i = 0; result == 0 && i < state->reviewer_count; i++)
        result = gather_reviewer(gathering, state->reviewers[i].id, error);
    for (size_t i = 0; result == 0 && i < json_array_size(log); i++)
        result =
            gather_reviewer(gathering, wf_text_in(json_array_get(log, i), "former_advisor"), error);
    return result;
}

struct search {
    const struct intake *intake;
    const char *writer;
    GPtrArray *applications;
};

static void take_application(void *context, const char *id, const struct read_brief *brief)
{
    const struct search *search = context;
    if (strcmp(person_directory_continued(search->intake, brief->applicant), search->writer) == 0)
        g_ptr_array_add(search->applications, g_strdup(id));
}

/* Gathers the reviewers and advisors of all the writer's applications.  It searches every association's list,
 * because an application that has ended is no longer linked to the writer. */
static int gather_all_reviewers(struct gathering *gathering, struct wf_error *error)
{
    struct intake *intake = gathering->intake;
    g_autoptr(GPtrArray) applications = g_ptr_array_new_with_free_func(g_free);
    if (person_directory_refresh(intake, error) < 0)
        return -1;
    struct search search = {intake, person_directory_continued(intake, gathering->state->person),
                            applications};
    int result = 0;
    for (int32_t i = 0; result == 0 && i < intake->policy.book->count; i++)
        result = read_files_each(intake, intake->policy.book->associations[i].id, take_application,
                                 &search, error);
    for (guint i = 0; result == 0 && i < applications->len; i++)
        result = gather_reviewers_of(gathering, applications->pdata[i], error);
    return result;
}

/* Nicknames and employers' short names are guesses, so they come last and get only the room that is left. */
static void add_guesses(struct gathering *gathering)
{
    const struct intake_paper_state *state = gathering->state;
    const struct intake_paper_record *writer =
        g_hash_table_lookup(gathering->records, state->person);
    if (state->has_nickname_tokens)
        conflict_of_nicknames(&gathering->tokens, writer);
    if (!state->has_short_name_tokens)
        return;
    for (size_t i = 0; i < writer->profile->n_places; i++)
        conflict_drop_town(&gathering->tokens, writer->profile->places[i]);
    conflict_add_short_names(&gathering->tokens, INTAKE_PAPER_TOKENS);
}

static int gather_people(struct gathering *gathering, struct wf_error *error)
{
    const struct intake_paper_state *state = gathering->state;
    gathering->tokens.key = gathering->intake->exam->conflict_key;
    conflict_of_staff(&gathering->tokens, STAFF_OPS);
    /* Exam knows a paper's office by the second token. */
    conflict_of_staff(&gathering->tokens, state->association);
    examinee_form_tokens(wf_exam_form_named(gathering->intake->materials, state->form),
                         &gathering->tokens);
    if (gather_person(gathering, state->person, true, error) < 0)
        return -1;
    for (int32_t i = 0; i < state->person_count; i++) {
        if (gather_person(gathering, state->people[i].id, false, error) < 0)
            return -1;
    }
    if (gather_all_reviewers(gathering, error) < 0 || gather_portfolio(gathering, error) < 0)
        return -1;
    add_guesses(gathering);
    return 0;
}

int intake_paper_learn(struct intake *intake, const struct intake_paper_state *state,
                       struct redact_dictionary *dictionary, struct wf_error *error)
{
    g_autofree struct gathering *gathering = g_new0(struct gathering, 1);
    gathering->intake = intake;
    gathering->state = state;
    gathering->records = g_hash_table_new_full(g_str_hash, g_str_equal, NULL, free_record);
    int result = gather_people(gathering, error);
    *dictionary = gathering->dictionary;
    explicit_bzero(&gathering->dictionary, sizeof gathering->dictionary);
    g_hash_table_unref(gathering->records);
    return result;
}

/* ---- sealing and reporting ---- */

/* Derives the key of the redacted texts from the paper's key.  The desk gets only the derived key, because its
 * wrapping key is permanent.  Destroying the paper's key is then enough to destroy the answers. */
int intake_paper_text_key(const struct intake *intake, const char *handle,
                          uint8_t text_key[static PAPER_KEY], struct wf_error *error)
{
    uint8_t key[PAPER_KEY];
    if (paper_key(wf_worker_store(intake->worker), intake->essay_key, handle, NULL, key, error) < 0)
        return -1;
    wf_hmac(key, wf_bytes_of("text"), text_key);
    explicit_bzero(key, sizeof key);
    return 0;
}

int intake_paper_lay_aside(void *service, enum wf_message message, ProtobufCMessage *payload,
                           struct wf_buffer *aside, struct wf_error *error)
{
    Endorse__V1__PaperGathered *gathered = (Endorse__V1__PaperGathered *)payload;
    (void)service, (void)error;
    if (message != WF_MESSAGE_PAPER_GATHERED)
        return 0;
    wf_buffer_append(aside, gathered->sealed_key.data, gathered->sealed_key.len);
    gathered->sealed_key = (ProtobufCBinaryData){0};
    return 0;
}

static int seal_text(const struct gathering *gathering, uint32_t version, struct wf_buffer *sealed,
                     struct wf_buffer *sealed_key, struct wf_error *error)
{
    const struct intake *intake = gathering->intake;
    char scope[32];
    uint8_t text_key[PAPER_KEY];
    if (intake_paper_text_key(intake, gathering->handle, text_key, error) < 0)
        return -1;
    (void)snprintf(scope, sizeof scope, "text/%u", (unsigned)version);
    wf_seal(text_key, scope, wf_buffer_bytes(&gathering->result.text), sealed);
    wf_seal(intake->desk_key, "key", (struct wf_bytes){.data = text_key, .length = sizeof text_key},
            sealed_key);
    explicit_bzero(text_key, sizeof text_key);
    return 0;
}

static void submit_gathered(struct gathering *gathering, const struct wf_address *paper,
                            uint32_t number, uint32_t version, struct wf_buffer *sealed,
                            struct wf_buffer *sealed_key)
{
    Endorse__V1__PaperGathered message = ENDORSE__V1__PAPER_GATHERED__INIT;
    struct intake_paper_token_rows tokens;
    g_autofree struct intake_paper_hit_rows *hits = g_new(struct intake_paper_hit_rows, 1);
    uint8_t digest[32];
    wf_sha256(wf_buffer_bytes(&gathering->result.text), digest);
    message.gathering = number;
    message.check = gathering->check;
    message.without_profile = gathering->without_profile;
    message.crowded = gathering->result.crowded;
    message.text_version = version;
    message.sealed_text = (ProtobufCBinaryData){.len = sealed->length, .data = sealed->data};
    message.sealed_key = (ProtobufCBinaryData){.len = sealed_key->length, .data = sealed_key->data};
    message.text_sha256 = (ProtobufCBinaryData){.len = sizeof digest, .data = digest};
    message.n_tokens = (size_t)gathering->tokens.count;
    message.tokens =
        intake_paper_pack_tokens(gathering->tokens.tokens, gathering->tokens.count, &tokens);
    message.n_hits = (size_t)gathering->result.hit_count;
    message.hits = intake_paper_pack_hits(gathering->state, gathering->result.hits,
                                          gathering->result.hit_count, hits);
    message.n_lengths = (size_t)gathering->state->prompt_count;
    message.lengths = gathering->result.lengths;
    (void)intake_submit(gathering->intake, WF_MESSAGE_PAPER_GATHERED, *paper, "gathered",
                        &message.base);
}

static int gather(struct gathering *gathering, const struct wf_address *paper, uint32_t number,
                  struct wf_error *error)
{
    struct wf_arena arena;
    struct wf_buffer sealed = {0};
    struct wf_buffer sealed_key = {0};
    const struct wf_exam_form *form =
        wf_exam_form_named(gathering->intake->materials, gathering->state->form);
    uint32_t version = gathering->state->text.version + 1;
    wf_arena_init(&arena, ANSWERS_ARENA);
    const Endorse__V1__EssaySubmitted *essay = intake_paper_open_answers(
        gathering->intake, gathering->handle, gathering->state, &arena, error);
    int result = essay && form ? gather_people(gathering, error) : -1;
    if (essay && !form)
        (void)wf_fail(error, WF_CONFIG, "form %s is not in exam_forms_dir any more",
                      gathering->state->form);
    if (result == 0)
        result =
            intake_paper_check_now(gathering->intake, gathering->state, &gathering->check, error);
    if (result == 0) {
        const struct wf_association *association =
            wf_policy_association(gathering->intake->policy.book, gathering->state->association);
        gathering->result.terms = association ? association->redaction_terms : NULL;
        gathering->result.unattended = gathering->check == WF_CHECK_NEVER;
        redact_essay(&gathering->dictionary, form, gathering->state, essay, &gathering->result);
        result = seal_text(gathering, version, &sealed, &sealed_key, error);
    }
    if (result == 0)
        submit_gathered(gathering, paper, number, version, &sealed, &sealed_key);
    redact_result_fini(&gathering->result);
    wf_arena_clear(&arena);
    wf_arena_fini(&arena);
    wf_buffer_fini(&sealed);
    wf_buffer_fini(&sealed_key);
    return result;
}

static int perform_gather(struct intake *intake, const struct wf_address *paper, uint32_t number,
                          struct wf_error *error)
{
    g_autofree struct intake_paper_state *state = g_new0(struct intake_paper_state, 1);
    g_autofree struct gathering *gathering = g_new0(struct gathering, 1);
    gathering->intake = intake;
    gathering->handle = paper->id;
    gathering->state = state;
    gathering->records = g_hash_table_new_full(g_str_hash, g_str_equal, NULL, free_record);
    int result = intake_paper_load(intake, paper->id, state, error);
    if (result == 0 && state->gathering == number && state->answers.length > 0)
        result = gather(gathering, paper, number, error);
    explicit_bzero(&gathering->dictionary, sizeof gathering->dictionary);
    g_hash_table_unref(gathering->records);
    return result;
}

void intake_paper_perform(struct intake *intake, const struct wf_address *paper, const void *given)
{
    const struct intake_paper_job *job = given;
    Endorse__V1__PaperKeyForgotten forgotten = ENDORSE__V1__PAPER_KEY_FORGOTTEN__INIT;
    struct wf_error error = {0};
    int result;
    if (job->kind == INTAKE_PAPER_JOB_GATHER) {
        result = perform_gather(intake, paper, job->gathering, &error);
    } else if (job->kind == INTAKE_PAPER_JOB_CALL) {
        result = operator_call_redactors(intake, &error);
    } else {
        result = paper_key_forget(wf_worker_store(intake->worker), paper->id, &error);
        if (result == 0)
            (void)intake_submit(intake, WF_MESSAGE_PAPER_KEY_FORGOTTEN, *paper, "forgotten",
                                &forgotten.base);
        erasure_rewrite_soon(intake);
    }
    if (result < 0)
        wf_log(WF_LOG_PAPER_JOB, "cause=%s", error.text);
}

int intake_paper_find_owner(const struct intake *intake, const char *id, bool is_current,
                            struct wf_about *about, struct wf_error *error)
{
    g_autofree struct intake_paper_state *paper = g_new0(struct intake_paper_state, 1);
    (void)is_current;
    if (erasure_load(wf_worker_store(intake->worker), &intake_paper_machine, id, paper, error))
        return -1;
    return paper->application[0]
               ? application_find_owner(intake, paper->application, false, about, error)
               : 0;
}

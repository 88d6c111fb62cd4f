/* Decides who may change and read a material, such as a code of ethics or an exam, and answers the workspace's
 * questions about materials.  Chief readers publish exams, and coordinators and operations the other kinds.  No one
 * publishes or reads an exam that they could need to take, except to read a draft that they saved.  materials_answer()
 * serves the list and the materials that come from files, and material_answer() one stored version.  A text can be
 * longer than a reply, so it goes out in pieces, a slice at a time. */
#include "material.h"

#include "material_notices.h"
#include "wf_format_text.h"
#include "wf_json_array.h"
#include "wf_slice.h"
#include "wf_views.h"

#include "material_texts.def"

enum { ROWS_AT_ONCE = 100 };
/* JSON can make six bytes of one, and a slice of pieces must still fit a frame. */
enum { PIECE_MAX = 4096, PIECES_AT_ONCE = 5 };

struct viewing {
    struct intake *intake;
    const Endorse__V1__StaffQuestion *question;
    const char *id;                     /* of MATERIAL_ASKED */
    const struct material_state *state; /* likewise */
};

/* ---- rights ---- */

static uint32_t publishers_of(enum wf_material_kind kind)
{
    return kind == WF_MATERIAL_EXAM ? STAFF_CHIEF_READER : STAFF_COORDINATOR | STAFF_OPERATIONS;
}

/* Sets `exam` to a stored exam as it is or would be published, or to NULL if it has no text.  The caller frees it. */
static int load_exam(struct intake *intake, const char *id, struct wf_material **exam,
                     bool *is_published, struct wf_error *error)
{
    g_autofree struct material_state *state = g_new0(struct material_state, 1);
    struct wf_load load = {.kind = material_machine.kind, .id = id};
    int result = wf_store_load(wf_worker_store(intake->worker), &load, 1, error);
    if (result == 0 && load.fields.count)
        result = material_read(&load.fields, state, error);
    wf_fields_fini(&load.fields);
    g_autofree char *text = material_open(intake, id, &state->content, MATERIAL_TEXT);
    *exam = result == 0 && text && text[0] ? wf_material_parse(id, text, "", NULL) : NULL;
    *is_published = state->since != 0;
    if (*exam)
        (void)g_strlcpy((*exam)->association, material_association(state->scope),
                        sizeof(*exam)->association);
    return result;
}

/* Refuses to publish an exam, or to retire a published one, that the chief reader could need to take.  Either act
 * would let them choose their own exam. */
static int judge_exam_act(const struct own *own, const struct wf_staff_request *request,
                          struct wf_error *error)
{
    struct wf_material *exam = NULL;
    bool is_published = false, is_needed = false;
    int result = load_exam(own->intake, request->to.id, &exam, &is_published, error);
    if (exam && (is_published || request->message == WF_MESSAGE_MATERIAL_PUBLISHED)) {
        struct own member;
        own_open_beside(&member, own, own->member, own->scope);
        result = own_could_need(&member, exam, &is_needed, error);
        own_close(&member);
    }
    wf_material_free(exam);
    return is_needed ? wf_fail(error, WF_DENIED, "%s", TEXT_MATERIAL_OWN_EXAM) : result;
}

int material_admit(const struct own *own, const struct wf_staff_request *request,
                   struct wf_error *error)
{
    const Endorse__V1__StaffQuestion *question = (const void *)request->payload;
    const struct account_state *account = &own->member->state;
    uint32_t roles = account_roles_at(account, own->scope);
    bool may = true;
    if (request->message == WF_MESSAGE_MATERIAL_ASKED ||
        request->message == WF_MESSAGE_MATERIALS_ASKED) {
        /* The views trust the scope, account, and role that the question names. */
        roles |= account_roles_at(account, STAFF_OPS) & STAFF_AUDITOR;
        may = strcmp(question->association, own->scope) == 0 &&
              strcmp(question->account, wf_staff_account(request->actor)) == 0 && question->role &&
              !(question->role & ~roles);
    } else if (strcmp(request->to.kind, material_machine.kind) == 0) {
        enum wf_material_kind kind = wf_material_kind_of(request->to.id);
        may = roles & publishers_of(kind);
        if (may && kind == WF_MATERIAL_EXAM && request->message != WF_MESSAGE_MATERIAL_SAVED)
            return judge_exam_act(own, request, error);
    }
    return may ? 0 : wf_fail(error, WF_DENIED, "%s", TEXT_MATERIAL_NOT_THEIR_ROLE);
}

static json_t *not_found(struct wf_error *error)
{
    (void)wf_fail(error, WF_NOT_FOUND, "%s", TEXT_MATERIAL_UNKNOWN);
    return NULL;
}

/* Sets `refusal` to why the asker may not read the words of this version, or to NULL. */
static int judge_reading(const struct viewing *viewing, const struct wf_material *material,
                         const char **refusal, struct wf_error *error)
{
    const Endorse__V1__StaffQuestion *question = viewing->question;
    bool is_exam = material->kind == WF_MATERIAL_EXAM, is_needed = false;
    uint32_t readers = publishers_of(material->kind) | (is_exam ? 0 : STAFF_AUDITOR);
    *refusal = question->role & readers ? NULL : TEXT_MATERIAL_NOT_THEIR_ROLE;
    if (*refusal || !is_exam)
        return 0;
    struct own own;
    if (own_open(&own, viewing->intake, question->account, question->association, error))
        return -1;
    int result = own_could_need(&own, material, &is_needed, error);
    own_close(&own);
    *refusal = is_needed ? TEXT_MATERIAL_SECRET : NULL;
    return result;
}

/* ---- the words of a version, as rows {part, words} ---- */

static void add_pieces(json_t *pieces, enum material_part part, const char *words)
{
    g_autofree char *valid = g_utf8_make_valid(words ? words : "", -1);
    for (const char *at = valid, *end = NULL; *at; at = end) {
        (void)g_utf8_validate_len(at, strnlen(at, PIECE_MAX), &end);
        wf_append(pieces, json_pack("{ss ss%}", "part", material_part_names[part], "words", at,
                                    (size_t)(end - at)));
    }
}

/* The slice that was asked for, with the members of `head`, which it takes. */
static json_t *slice_of_pieces(const json_t *asked, const json_t *pieces, json_t *head)
{
    uint32_t mark = 0;
    FOR_EACH_IN (piece, pieces)
        mark = wf_slice_mark(mark, wf_text_in(piece, "words"));
    struct wf_slice slice = wf_slice_of(asked, json_array_size(pieces), PIECES_AT_ONCE, mark);
    for (size_t i = slice.from; i < slice.to; i++)
        wf_append(slice.rows, json_incref(json_array_get(pieces, i)));
    (void)json_object_update_new(slice.answer, head);
    return slice.answer;
}

/* ---- all versions of a scope ---- */

static bool is_listed(const struct wf_material *material, const char *scope)
{
    return material->origin != WF_MATERIAL_CANARY &&
           wf_material_serves(material, material_association(scope));
}

static json_t *row_of(const struct wf_material *material)
{
    static const char *const origins[] = {[WF_MATERIAL_FILE] = "file",
                                          [WF_MATERIAL_SAMPLE] = "sample",
                                          [WF_MATERIAL_PUBLISHED] = "published"};
    return json_pack("{ss si ss ss ss ss si si si sI sI s[iii]}", "id", material->name, "number",
                     material->version, "kind", wf_material_kind_code(material->kind), "origin",
                     origins[material->origin], "title", material->title, "association",
                     material->association, "categories", material->categories, "ageLines",
                     material->age_lines, "from", material->from, "since",
                     (json_int_t)material->since, "until", (json_int_t)material->until, "gaps",
                     material->gaps[0], material->gaps[1], material->gaps[2]);
}

static void take_draft(void *rows, struct wf_bytes member, struct wf_bytes value)
{
    g_autofree char *id = g_strndup((const char *)member.data, member.length);
    wf_put(rows, id, json_loadb((const char *)value.data, value.length, 0, NULL));
}

/* "list": slices of rows for the files, the published versions, and the scope's drafts. */
static json_t *view_list(void *context, const json_t *asked, struct wf_error *error)
{
    const struct viewing *viewing = context;
    const struct wf_materials *book = viewing->intake->materials;
    const char *scope = viewing->question->association;
    g_autofree char *index = g_strconcat(MATERIAL_DRAFTS, scope, NULL);
    json_auto_t *rows = json_array(), *drafts = json_object();
    uint32_t mark = 0;
    if (wf_store_hash(wf_worker_store(viewing->intake->worker), WF_MATERIALS_PARTITION, index,
                      take_draft, drafts, error))
        return NULL;
    for (size_t i = 0; i < book->count; i++) {
        if (is_listed(book->all[i], scope))
            wf_append(rows, row_of(book->all[i]));
    }
    for (void *at = json_object_iter(drafts); at; at = json_object_iter_next(drafts, at))
        wf_append(rows, json_incref(json_object_iter_value(at)));
    FOR_EACH_IN (row, rows)
        mark = wf_slice_mark(mark, wf_text_in(row, "id"));
    struct wf_slice slice = wf_slice_of(asked, json_array_size(rows), ROWS_AT_ONCE, mark);
    for (size_t i = slice.from; i < slice.to; i++)
        wf_append(slice.rows, json_incref(json_array_get(rows, i)));
    return slice.answer;
}

/* "file" {kind, id, number, association}: the row of a file, with slices of its words, or with a `refusal`. */
static json_t *view_file(void *context, const json_t *asked, struct wf_error *error)
{
    const struct viewing *viewing = context;
    const char *refusal = NULL;
    FOR_EACH_MATERIAL (file, viewing->intake->materials,
                       wf_material_kind_of(wf_text_in(asked, "kind"))) {
        if (!file->source.text || !is_listed(file, viewing->question->association) ||
            strcmp(file->name, wf_text_in(asked, "id")) != 0 ||
            file->version != wf_number_in(asked, "number") ||
            strcmp(file->association, wf_text_in(asked, "association")) != 0)
            continue;
        if (judge_reading(viewing, file, &refusal, error))
            return NULL;
        json_t *row = row_of(file);
        json_auto_t *pieces = json_array();
        wf_put_optional(row, "refusal", refusal);
        if (!refusal) {
            add_pieces(pieces, MATERIAL_TEXT, file->source.text);
            add_pieces(pieces, MATERIAL_SPANISH, file->spanish_source.text);
        }
        return slice_of_pieces(asked, pieces, row);
    }
    return not_found(error);
}

static json_t *view_samples(void *context, const json_t *asked, struct wf_error *error)
{
    const struct viewing *viewing = context;
    unsigned only = viewing->question->role & STAFF_EXAM_OFFICE ? 1u << WF_MATERIAL_EXAM : ~0u;
    (void)asked;
    return material_samples(viewing->intake, material_association(viewing->question->association),
                            only, error);
}

/* "notices": those of all associations, or with {association} the samples that it can adopt. */
static json_t *view_notices(void *context, const json_t *asked, struct wf_error *error)
{
    const struct viewing *viewing = context;
    const char *code = wf_text_in(asked, "association");
    const struct wf_association *association =
        wf_policy_association(viewing->intake->policy.book, code);
    if (strcmp(viewing->question->association, STAFF_OPS) != 0 || (code[0] && !association))
        return not_found(error);
    return association ? material_adoptable(viewing->intake, association)
                       : material_notices(viewing->intake, error);
}

/* A page that has just published something must find it, so these answers do not wait for the next `amend`. */
static int load_published(struct intake *intake, struct wf_error *error)
{
    return wf_materials_load(intake->materials, wf_worker_store(intake->worker), intake->desk_key,
                             error);
}

int materials_answer(void *service, struct wf_worker *worker, const ProtobufCMessage *payload,
                     const char *id, const void *state, struct wf_buffer *reply,
                     struct wf_error *error)
{
    static const struct wf_view_handler views[] = {{WF_VIEW_MATERIALS_LIST, view_list},
                                                   {WF_VIEW_MATERIALS_FILE, view_file},
                                                   {WF_VIEW_MATERIALS_SAMPLES, view_samples},
                                                   {WF_VIEW_MATERIALS_NOTICES, view_notices},
                                                   {0}};
    struct viewing viewing = {.intake = service, .question = (const void *)payload};
    (void)worker, (void)id, (void)state;
    return load_published(service, error)
               ? -1
               : wf_view_answer(views, &viewing, viewing.question, reply, error);
}

/* ---- one stored version ---- */

/* judge_reading() for a stored version.  A draft is judged as if for every category, since it can still become any
 * category's.  A publisher may read a draft that they saved last, since they know its words; `refusal` is then not
 * set. */
static int judge_stored(const struct viewing *viewing, const char **refusal, struct wf_error *error)
{
    const struct material_state *state = viewing->state;
    struct wf_material draft = {.kind = wf_material_kind_of(viewing->id)};
    const struct wf_material *exam =
        wf_material_named(viewing->intake->materials, WF_MATERIAL_EXAM, viewing->id, 0);
    if (!state->since && viewing->question->role & publishers_of(draft.kind) &&
        strcmp(wf_staff_account(state->saved_by), viewing->question->account) == 0)
        return 0;
    (void)g_strlcpy(draft.association, material_association(state->scope),
                    sizeof draft.association);
    return judge_reading(viewing, exam ? exam : &draft, refusal, error);
}

/* "one": the head of the version, with slices of its words, or with a `refusal`. */
static json_t *view_one(void *context, const json_t *asked, struct wf_error *error)
{
    const struct viewing *viewing = context;
    const struct material_state *state = viewing->state;
    const char *refusal = NULL;
    if (!state || material_state_of(state) == MATERIAL_NONE)
        return not_found(error);
    bool is_ours = strcmp(state->scope, viewing->question->association) == 0;
    /* Another scope's version is visible only if it is published and belongs to no one association. */
    if (!is_ours && (!state->since || material_association(state->scope)[0]))
        return not_found(error);
    if (judge_stored(viewing, &refusal, error))
        return NULL;
    json_auto_t *pieces = json_array();
    json_auto_t *answer = json_pack(
        "{ss sI ss sb sI sI sI ss*}", "id", viewing->id, "version", (json_int_t)state->version,
        "title", state->content.title, "isOurs", is_ours, "savedAt", (json_int_t)state->saved_at,
        "since", (json_int_t)state->since, "until", (json_int_t)state->until, "refusal", refusal);
    for (enum material_part part = 0; !refusal && part < MATERIAL_PARTS; part++) {
        g_autofree char *words = material_open(viewing->intake, viewing->id, &state->content, part);
        if (!words) {
            (void)wf_fail(error, WF_BROKEN, "%s does not open with desk-key", viewing->id);
            return NULL;
        }
        add_pieces(pieces, part, words);
    }
    return slice_of_pieces(asked, pieces, json_incref(answer));
}

int material_answer(void *service, struct wf_worker *worker, const ProtobufCMessage *payload,
                    const char *id, const void *state, struct wf_buffer *reply,
                    struct wf_error *error)
{
    static const struct wf_view_handler views[] = {{WF_VIEW_MATERIAL_ONE, view_one}, {0}};
    struct viewing viewing = {service, (const void *)payload, id, state};
    (void)worker;
    return load_published(service, error)
               ? -1
               : wf_view_answer(views, &viewing, viewing.question, reply, error);
}

/* Opens and seals what is written about a paper, which exam keeps but cannot read.  The writer's
 * details are removed from readers' words.  They stay in the chief reader's own text, because a
 * chief reader could otherwise type names until one vanished. */
#include "office.h"

#include "erasure_texts.h"
#include "intake_paper_gather.h"
#include "paper_key.h"
#include "reader_roll.h"
#include "redact_fold.h"
#include "wf_arena.h"
#include "wf_exam_feedback.h"
#include "wf_member.h"
#include "wf_seal.h"
#include "wf_wipe.h"

#include "endorse/v1/exam.pb-c.h"

/* What is needed to unseal the feedback on one paper, and to find the names in it. */
struct feedback_context {
    const uint8_t *key; /* the paper's text key */
    bool hides_names;   /* readers' names become a placeholder; otherwise they are marked */
    struct redact_dictionary readers; /* the names of the paper's readers */
    struct redact_dictionary writer;  /* the details of the examinee who wrote the paper */
    struct redact_allowed vignettes;  /* the names that occur in the exam's prompts */
};

static int learn_readers(struct intake *intake, const json_t *sheets,
                         struct feedback_context *context, struct wf_error *error)
{
    FOR_EACH_IN (sheet, sheets) {
        const struct reader_entry *reader =
            reader_roll_find(intake, wf_text_in(sheet, "reader"), error);
        if (reader)
            (void)redact_learn(&context->readers, REDACT_PERSON, reader->card.name, true);
        else if (error->code != WF_NOT_FOUND)
            return -1;
    }
    return 0;
}

/* Fills `writer` with the examinee's details, and adds the first word of each employer and program as an entry of
 * its own, unless that word is a title or a particle (bit 0 of `small`).  In an essay, a person would notice
 * "Harborlight" for the Harborlight Family Center, but no one checks readers' words. */
static int learn_writer(struct intake *intake, const struct intake_paper_state *paper,
                        struct redact_dictionary *writer, struct wf_error *error)
{
    if (intake_paper_learn(intake, paper, writer, error))
        return -1;
    for (int32_t i = 0, count = writer->count; i < count && writer->count < REDACT_ENTRIES; i++) {
        const struct redact_entry *whole = &writer->entries[i];
        bool is_organization = whole->kind == REDACT_EMPLOYER || whole->kind == REDACT_PROGRAMME;
        if (is_organization && whole->count > 1 && !(whole->small & 1))
            writer->entries[writer->count++] = (struct redact_entry){
                .kind = whole->kind, .count = 1, .part = true, .words = {whole->words[0]}};
    }
    return 0;
}

/* Returns `count` spans, which the caller frees. */
static struct redact_span *find_spans(const struct feedback_context *context,
                                      const struct redact_dictionary *dictionary, const char *text,
                                      uint32_t *count)
{
    struct redact_tokens cut = {0};
    redact_cut(wf_bytes_of(text), &cut);
    redact_look_up(wf_bytes_of(text), NULL, &cut);
    struct redact_span *spans = g_new0(struct redact_span, cut.count + 1);
    *count = redact(dictionary, &context->vignettes, &(struct redact_text){cut.tokens, cut.count},
                    spans);
    redact_tokens_fini(&cut);
    return spans;
}

/* Removing a word that can be guessed, as in "I [NAME] you pass", would itself tell the name. */
static bool can_be_guessed(const struct redact_span *span)
{
    return span->rule == REDACT_BY_AS_WORD || span->rule == REDACT_BY_ALSO_WORD ||
           span->rule == REDACT_BY_ALSO_TERM || span->rule == REDACT_BY_ALLOWED ||
           span->rule == REDACT_BY_LOWER || span->rule == REDACT_BY_LONG;
}

/* Replaces the writer's details in `text` with placeholders, from the end, so that earlier offsets stay valid. */
static void remove_writer(const struct feedback_context *context, GString *text)
{
    uint32_t count = 0;
    g_autofree struct redact_span *spans = find_spans(context, &context->writer, text->str, &count);
    while (count > 0) {
        const struct redact_span *span = &spans[--count];
        if (can_be_guessed(span))
            continue;
        g_string_erase(text, span->begin, span->end - span->begin);
        g_string_insert(text, span->begin, redact_placeholder(span->kind));
    }
}

/* True if the span is to be marked or hidden as a reader's name or contact detail.  A name that is used as an
 * ordinary word is not.  When names are hidden, a name that the vignette has too (REDACT_BY_ALLOWED) also stays as
 * it is, because hiding it would tell the committee that a reader has that name. */
static bool is_reader_name(const struct feedback_context *context, const struct redact_span *span)
{
    return (span->kind == REDACT_PERSON || span->kind == REDACT_CONTACT) &&
           span->rule != REDACT_BY_AS_WORD &&
           !(context->hides_names && span->rule == REDACT_BY_ALLOWED);
}

static void add_piece(json_t *pieces, const char *text, size_t length, bool is_marked)
{
    if (length)
        wf_append(pieces, json_pack("{s:s% s:b}", "text", text, length, "isName", is_marked));
}

static void add_plain_piece(const struct feedback_context *context, json_t *pieces,
                            const char *text, size_t length, bool is_by_reader)
{
    g_autoptr(GString) piece = g_string_new_len(text, (gssize)length);
    if (is_by_reader)
        remove_writer(context, piece);
    add_piece(pieces, piece->str, piece->len, false);
}

/* Returns `text` as a list of {text, isName}, in which each reader's name is a piece of its own.  If a reader wrote
 * the text, the writer's details are removed from the other pieces. */
static json_t *split_into_pieces(const struct feedback_context *context, const char *text,
                                 bool is_by_reader)
{
    const char *placeholder = redact_placeholder(REDACT_PERSON);
    json_t *pieces = json_array();
    uint32_t count = 0;
    g_autofree struct redact_span *spans = find_spans(context, &context->readers, text, &count);
    size_t at = 0;
    for (const struct redact_span *span = spans; span < spans + count; span++) {
        if (!is_reader_name(context, span))
            continue;
        add_plain_piece(context, pieces, text + at, span->begin - at, is_by_reader);
        if (context->hides_names)
            add_piece(pieces, placeholder, strlen(placeholder), false);
        else
            add_piece(pieces, text + span->begin, span->end - span->begin, true);
        at = span->end;
    }
    add_plain_piece(context, pieces, text + at, strlen(text + at), is_by_reader);
    return pieces;
}

/* Returns the pieces of a sealed text, or an empty list if it is empty or does not unseal.  The chief reader writes
 * the text with WF_EDITED_FEEDBACK_LABEL, and readers write all others. */
static json_t *unseal_pieces(const struct feedback_context *context, const char *label,
                             const char *sealed)
{
    struct wf_buffer text = {0};
    json_t *pieces = sealed[0] && wf_unseal_text(context->key, label, sealed, &text)
                         ? split_into_pieces(context, wf_buffer_string(&text),
                                             strcmp(label, WF_EDITED_FEEDBACK_LABEL) != 0)
                         : json_array();
    wf_buffer_wipe(&text);
    return pieces;
}

json_t *office_open_feedback(struct intake *intake, const struct intake_paper_state *paper,
                             const uint8_t text_key[static 32], const json_t *asked,
                             bool hides_names, struct wf_error *error)
{
    const struct wf_exam_form *exam = wf_exam_form_named(intake->materials, paper->form);
    const json_t *sealed = json_object_get(asked, "sheets");
    g_autofree struct feedback_context *context = g_new0(struct feedback_context, 1);
    context->key = text_key;
    context->hides_names = hides_names;
    for (int32_t i = 0; exam && i < exam->prompt_count; i++)
        redact_allow_prompt(&context->vignettes, &exam->prompts[i]);
    if (learn_readers(intake, sealed, context, error) ||
        learn_writer(intake, paper, &context->writer, error))
        return NULL;
    json_t *sheets = json_array();
    FOR_EACH_IN (sheet, sealed)
        wf_append(sheets, json_pack("{s:o s:o}", "feedback",
                                    unseal_pieces(context, WF_READER_FEEDBACK_LABEL,
                                                  wf_text_in(sheet, "feedback")),
                                    "note",
                                    unseal_pieces(context, WF_COMMITTEE_NOTE_LABEL,
                                                  wf_text_in(sheet, "note"))));
    return json_pack("{s:o s:o}", "sheets", sheets, "edited",
                     unseal_pieces(context, WF_EDITED_FEEDBACK_LABEL, wf_text_in(asked, "edited")));
}

int office_seal_feedback(const struct intake *intake, const char *handle, const char *text,
                         struct wf_buffer *sealed, struct wf_error *error)
{
    uint8_t key[PAPER_KEY];
    if (!text[0])
        return 0;
    if (intake_paper_text_key(intake, handle, key, error))
        return -1;
    wf_seal_text(key, WF_EDITED_FEEDBACK_LABEL, text, sealed);
    explicit_bzero(key, sizeof key);
    return 0;
}

/* Appends nothing once the paper's key is destroyed. */
static int open_approved(const struct intake *intake, const char *handle, const char *sealed,
                         struct wf_buffer *text, struct wf_error *error)
{
    uint8_t key[PAPER_KEY];
    if (intake_paper_text_key(intake, handle, key, error))
        return error->code == WF_NOT_FOUND ? 0 : -1;
    bool is_open = !sealed[0] || wf_unseal_text(key, WF_EDITED_FEEDBACK_LABEL, sealed, text);
    explicit_bzero(key, sizeof key);
    return is_open ? 0 : wf_fail(error, WF_BROKEN, "the feedback of a paper does not open");
}

int office_seal_for_applicant(void *service, const struct wf_event_meta *meta,
                              struct wf_bytes payload, struct wf_buffer *kept,
                              struct wf_error *error)
{
    Endorse__V1__FeedbackApproved *given =
        endorse__v1__feedback_approved__unpack(NULL, payload.length, payload.data);
    Endorse__V1__FeedbackApproved resealed = ENDORSE__V1__FEEDBACK_APPROVED__INIT;
    struct wf_buffer text = {0}, sealed = {0};
    struct wf_about about = {0};
    if (!given)
        return wf_fail(error, WF_INVALID, "the feedback of a paper cannot be read");
    bool has_failed = open_approved(service, meta->self.id, given->text, &text, error) ||
                      intake_paper_find_owner(service, meta->self.id, false, &about, error) ||
                      erasure_seal(service, &about, wf_buffer_string(&text), &sealed, error);
    resealed.text = wf_buffer_string(&sealed);
    wf_pack(&resealed.base, kept);
    endorse__v1__feedback_approved__free_unpacked(given, NULL);
    wf_buffer_wipe(&text);
    wf_buffer_fini(&sealed);
    return has_failed ? -1 : 0;
}

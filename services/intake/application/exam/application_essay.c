/* Takes in the essays of an exam (part two), so that their text is never journaled in the clear.
 * application_seal_essay() runs first: it makes a random handle and a key for the paper, and replaces the answers
 * with their encrypted form.  application_decode_essay() then makes the event, and checks the number of answers and
 * the chosen prompts against the exam form.  If the event is not accepted, application_discard_essay() destroys the
 * key. */
#include "application_essay.h"

#include "application_codec.h"
#include "intake.h"
#include "paper_key.h"
#include "wf_arena.h"
#include "wf_exam_form.h"
#include "wf_log.h"
#include "wf_payload.h"
#include "wf_seal.h"

#include "endorse/v1/events.pb-c.h"

#include <glib.h>
#include <string.h>

enum { ESSAY_ARENA = 256 * 1024 };

/* Appends the packed answers, sealed for "<handle>/answers". */
static int seal_answers(const struct intake *intake, const char *handle, struct wf_bytes payload,
                        struct wf_buffer *sealed, struct wf_error *error)
{
    struct wf_clock *clock = wf_worker_clock(intake->worker);
    char scope[PAPER_SCOPE_MAX];
    uint8_t fresh[PAPER_KEY];
    uint8_t key[PAPER_KEY];
    clock->entropy(clock, fresh, sizeof fresh);
    int result =
        paper_key(wf_worker_store(intake->worker), intake->essay_key, handle, fresh, key, error);
    explicit_bzero(fresh, sizeof fresh);
    if (result < 0)
        return -1;
    paper_scope(scope, handle, "answers");
    wf_seal(key, scope, payload, sealed);
    explicit_bzero(key, sizeof key);
    return 0;
}

int application_seal_essay(void *service, const struct wf_event_meta *meta, struct wf_bytes payload,
                           struct wf_buffer *kept, struct wf_error *error)
{
    Endorse__V1__EssaySubmitted message = ENDORSE__V1__ESSAY_SUBMITTED__INIT;
    Endorse__V1__EssayKept inside = ENDORSE__V1__ESSAY_KEPT__INIT;
    struct wf_buffer sealed = {0};
    struct wf_arena arena;
    char handle[PAPER_NAME + 1];
    int result = -1;
    wf_arena_init(&arena, ESSAY_ARENA);
    const Endorse__V1__EssaySubmitted *essay = (const Endorse__V1__EssaySubmitted *)wf_unpack(
        &endorse__v1__essay_submitted__descriptor, payload, &arena);
    paper_name_make(meta->entropy, "paper", handle);
    if (!essay)
        (void)wf_fail(error, WF_INVALID, "payload is no EssaySubmitted");
    else
        result = seal_answers(service, handle, payload, &sealed, error);
    if (result == 0) {
        inside.handle = handle;
        inside.sealed_answers = (ProtobufCBinaryData){.len = sealed.length, .data = sealed.data};
        inside.answers = (uint32_t)essay->n_answers;
        message.exam_id = essay->exam_id;
        message.form = essay->form;
        message.language = essay->language;
        message.prompts = essay->prompts;
        message.n_prompts = essay->n_prompts;
        message.kept = &inside;
        wf_pack(&message.base, kept);
    }
    wf_arena_clear(&arena); /* wipes the answers */
    wf_arena_fini(&arena);
    wf_buffer_fini(&sealed);
    return result;
}

void application_discard_essay(void *service, enum wf_message message, struct wf_bytes kept)
{
    const struct intake *intake = service;
    struct wf_error error = {0};
    struct wf_arena arena;
    if (message != WF_MESSAGE_ESSAY_SUBMITTED)
        return;
    wf_arena_init(&arena, ESSAY_ARENA);
    const Endorse__V1__EssaySubmitted *essay = (const Endorse__V1__EssaySubmitted *)wf_unpack(
        &endorse__v1__essay_submitted__descriptor, kept, &arena);
    if (essay && essay->kept &&
        paper_key_forget(wf_worker_store(intake->worker), essay->kept->handle, &error) < 0)
        wf_log(WF_LOG_ESSAY_KEY, "cause=%s", error.text);
    wf_arena_fini(&arena);
}

static bool is_redactable(const char *language)
{
    return g_regex_match_simple("^(en|es)([-_]|$)", language, G_REGEX_CASELESS, 0);
}

/* An English form can be answered in Spanish, and vice versa.  Readers are chosen by the answers'
 * language. */
static bool takes_language(const struct wf_exam_form *form, const char *language)
{
    return strcmp(form->language, language) == 0 ||
           (is_redactable(form->language) && is_redactable(language));
}

static enum application_reason_id check_answers(const struct wf_exam_form *form,
                                                const Endorse__V1__EssaySubmitted *essay)
{
    if (!essay->n_prompts && form->answer_count < form->prompt_count)
        return APPLICATION_REASON_PROMPTS_NEEDED;
    if (essay->kept->answers != (uint32_t)form->answer_count)
        return APPLICATION_REASON_ANSWERS_DIFFER;
    if (!essay->n_prompts)
        return APPLICATION_REASON_NONE;
    if (essay->n_prompts != essay->kept->answers)
        return APPLICATION_REASON_PROMPTS_DIFFER;
    bool is_answered[WF_EXAM_PROMPTS_MAX] = {0};
    for (size_t i = 0; i < essay->n_prompts; i++) {
        int32_t index = wf_exam_prompt_find(form, essay->prompts[i]);
        if (index < 0 || is_answered[index])
            return APPLICATION_REASON_PROMPTS_DIFFER;
        is_answered[index] = true;
    }
    for (int32_t i = 0; i < form->prompt_count; i++) {
        if (form->prompts[i].is_required && !is_answered[i])
            return APPLICATION_REASON_PROMPT_REQUIRED;
    }
    return APPLICATION_REASON_NONE;
}

int application_decode_essay(void *service, const ProtobufCMessage *payload, void *event,
                             struct wf_error *error)
{
    const struct intake *intake = service;
    const Endorse__V1__EssaySubmitted *from = (const Endorse__V1__EssaySubmitted *)payload;
    struct application_event *decoded = event;
    struct application_essay *essay = &decoded->is.essay;
    struct wf_payload_reader reader = {.error = error};
    decoded->kind = APPLICATION_EVENT_EXAM_ESSAY;
    application_decode_check(payload, decoded);
    if (!from->kept)
        return wf_fail(error, WF_INVALID, "the answers came unsealed");
    PAYLOAD_FIELD(&reader, essay->exam, essay_submitted, from, exam_id);
    PAYLOAD_FIELD(&reader, essay->language, essay_submitted, from, language);
    PAYLOAD_TEXT(&reader, essay->handle, from->kept, handle);
    essay->sealed = from->kept->sealed_answers.data;
    essay->sealed_size = from->kept->sealed_answers.len;
    const struct wf_exam_form *form = wf_exam_form_named(intake->materials, from->form);
    if (form && takes_language(form, from->language)) {
        essay->form_known = true;
        essay->form_categories = form->categories;
        essay->refusal = check_answers(form, from);
        memcpy(essay->form, form->name, sizeof essay->form);
    }
    return reader.bad ? -1 : 0;
}

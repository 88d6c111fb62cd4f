/* Answers the exam office's questions for a paper's redacted text, the form with its rubric, and what readers wrote.
 * The exam program decides who may read a paper, and gives them the text's wrapped key as a ticket, which this file
 * unwraps.  A form is secret from a staff member who could need to take that exam, and so are the papers written on it. */
#include "office.h"

#include "exam_tier.h"
#include "intake_paper_gather.h"
#include "paper_key.h"
#include "wf_seal.h"
#include "wf_views.h"
#include "wf_wipe.h"

#include "endorse/v1/exam.pb-c.h"

#include "office_texts.def"

struct viewing {
    struct intake *intake;
    const char *scope;
    bool is_chief;
    struct own own;
};

int office_is_secret(const struct own *own, const char *form, bool *is_secret,
                     struct wf_error *error)
{
    const struct wf_material *exam =
        wf_material_named(own->intake->materials, WF_MATERIAL_EXAM, form, 0);
    struct own member;
    *is_secret = false;
    if (!exam)
        return 0;
    own_open_beside(&member, own, own->member, own->scope);
    int result = own_could_need(&member, exam, is_secret, error);
    own_close(&member);
    return result;
}

int office_check_secrecy(const struct own *own, const char *form, struct wf_error *error)
{
    bool is_secret;
    if (office_is_secret(own, form, &is_secret, error))
        return -1;
    return is_secret ? wf_fail(error, WF_DENIED, "%s", TEXT_OFFICE_SECRET) : 0;
}

static json_t *criterion_json(const struct wf_exam_criterion *criterion)
{
    json_t *levels = json_array();
    for (int32_t points = criterion->min; points <= criterion->max; points++)
        wf_append(levels, json_pack("{s:i s:s}", "points", points, "text",
                                    criterion->levels[points - criterion->min]));
    return json_pack("{s:s s:s s:s s:o}", "id", criterion->id, "title", criterion->title,
                     "guidance", criterion->guidance, "levels", levels);
}

/* Answers {form} with that exam form, or with {isSecret}. */
static json_t *view_form(void *context, const json_t *asked, struct wf_error *error)
{
    const struct viewing *viewing = context;
    const struct wf_exam_form *form =
        wf_exam_form_named(viewing->intake->materials, wf_text_in(asked, "form"));
    const char *owner = form ? form->material->association : "";
    if (!form || (owner[0] && !wf_office_serves(viewing->scope, owner))) {
        (void)wf_fail(error, WF_NOT_FOUND, "there is no such form");
        return NULL;
    }
    bool is_secret;
    if (office_is_secret(&viewing->own, form->name, &is_secret, error))
        return NULL;
    if (is_secret)
        return json_pack("{s:s s:b}", "title", form->title, "isSecret", true);
    json_t *prompts = json_array(), *criteria = json_array();
    for (int32_t i = 0; i < form->prompt_count; i++) {
        const struct wf_exam_prompt *prompt = &form->prompts[i];
        wf_append(prompts, json_pack("{s:s s:s s:s s:s}", "id", prompt->id, "title", prompt->title,
                                     "vignette", prompt->vignette, "question", prompt->question));
    }
    for (int32_t i = 0; i < form->criterion_count; i++)
        wf_append(criteria, criterion_json(&form->criteria[i]));
    return json_pack("{s:s s:o s:o}", "title", form->title, "prompts", prompts, "criteria",
                     criteria);
}

/* Loads the paper of {handle}, and unwraps the key of its text from {ticket}. */
static int admit(const struct viewing *viewing, const json_t *asked,
                 struct intake_paper_state *paper, struct wf_buffer *key, struct wf_error *error)
{
    const char *handle = wf_text_in(asked, "handle");
    size_t length = 0;
    g_autofree uint8_t *wrapped = g_base64_decode(wf_text_in(asked, "ticket"), &length);
    if (wf_id_is_valid(handle) && (intake_paper_load(viewing->intake, handle, paper, error) ||
                                   office_check_secrecy(&viewing->own, paper->form, error)))
        return -1;
    bool is_theirs =
        paper->text.version && wf_office_serves(viewing->scope, paper->association) &&
        wf_unseal(viewing->intake->desk_key, "key", (struct wf_bytes){wrapped, length}, key) &&
        key->length == PAPER_KEY;
    return is_theirs ? 0 : wf_fail(error, WF_DENIED, "%s", TEXT_OFFICE_NO_PAPER);
}

static json_t *open_answers(const struct paper_text *text, const uint8_t *key,
                            struct wf_error *error)
{
    struct wf_buffer plain = {0};
    Endorse__V1__PaperText *opened = NULL;
    g_autofree char *label = g_strdup_printf("text/%u", text->version);
    if (wf_unseal(key, label, (struct wf_bytes){text->sealed.bytes, text->sealed.length}, &plain))
        opened = endorse__v1__paper_text__unpack(NULL, plain.length, plain.data);
    wf_buffer_wipe(&plain);
    if (!opened) {
        (void)wf_fail(error, WF_DENIED, "%s", TEXT_OFFICE_NO_PAPER);
        return NULL;
    }
    json_t *answers = json_object();
    for (size_t i = 0; i < opened->n_answers; i++)
        wf_put_text(answers, opened->answers[i]->prompt, opened->answers[i]->text);
    endorse__v1__paper_text__free_unpacked(opened, NULL);
    return answers;
}

/* Answers {handle, ticket} with the redacted answers, by prompt. */
static json_t *view_text(void *context, const json_t *asked, struct wf_error *error)
{
    g_autofree struct intake_paper_state *paper = g_new0(struct intake_paper_state, 1);
    struct wf_buffer key = {0};
    json_t *answers = admit(context, asked, paper, &key, error)
                          ? NULL
                          : open_answers(&paper->text, key.data, error);
    wf_buffer_wipe(&key);
    return answers;
}

/* Answers {handle, ticket, sheets, edited, marksNames} as office_open_feedback() does.  Only a chief
 * reader may see readers' names. */
static json_t *view_feedback(void *context, const json_t *asked, struct wf_error *error)
{
    const struct viewing *viewing = context;
    g_autofree struct intake_paper_state *paper = g_new0(struct intake_paper_state, 1);
    struct wf_buffer key = {0};
    bool hides_names = !(viewing->is_chief && wf_flag_in(asked, "marksNames"));
    json_t *opened =
        admit(viewing, asked, paper, &key, error)
            ? NULL
            : office_open_feedback(viewing->intake, paper, key.data, asked, hides_names, error);
    wf_buffer_wipe(&key);
    return opened;
}

int office_text_answer(void *service, struct wf_worker *worker, const ProtobufCMessage *payload,
                       const char *id, const void *state, struct wf_buffer *reply,
                       struct wf_error *error)
{
    static const struct wf_view_handler views[] = {{WF_VIEW_PAPER_TEXT_FORM, view_form},
                                                   {WF_VIEW_PAPER_TEXT_TEXT, view_text},
                                                   {WF_VIEW_PAPER_TEXT_FEEDBACK, view_feedback},
                                                   {0}};
    const Endorse__V1__StaffQuestion *question = (const void *)payload;
    (void)worker, (void)id, (void)state;
    struct viewing viewing = {service, .scope = question->association,
                              .is_chief = question->role & STAFF_CHIEF_READER};
    if (own_open(&viewing.own, service, question->account, viewing.scope, error))
        return -1;
    int result = wf_view_answer(views, &viewing, question, reply, error);
    own_close(&viewing.own);
    return result;
}

/* A person's notes, emails, and what happened, from the logs of their record and their standing (wf_steps.h). */
#include "people.h"

#include "files/files_unsent.h"
#include "mail_titles.h"
#include "people_form.h"

#include "person_story_texts.def"

enum { PHONE_MOST = 40, POSTAL_MOST = 200, NOTE_MOST = 2000 }; /* as in fields.def */

/* ---- the fields of their forms ---- */

static void read_phone(struct staff_form *form, const struct staff_row *row)
{
    const char *phone = staff_typed(form, row, PHONE_MOST);
    if (phone[0] && !strpbrk(phone, "0123456789"))
        page_problem(form->page, row->name, TEXT_ENTER_PHONE);
    wf_put_optional(form->data, row->name, phone);
}

static void read_postal(struct staff_form *form, const struct staff_row *row)
{
    wf_put_optional(form->data, row->name, staff_typed(form, row, POSTAL_MOST));
}

static void read_note(struct staff_form *form, const struct staff_row *row)
{
    wf_put_text(form->data, row->name,
                files_prose(form->page, row->name, NOTE_MOST, TEXT_WRITE_NOTE));
}

const struct staff_field phone_field = {read_phone, .input = "tel"};
const struct staff_field postal_field = {read_postal, .input = "text"};
const struct staff_field note_field = {.read = read_note};

/* ---- the story ---- */

struct story {
    struct page *page;
    json_t *lines, *emails, *notes;
};

static const char *doer_of(struct page *page, const json_t *step)
{
    const char *actor = wf_text_in(step, "actor");
    if (wf_is_staff(actor))
        return wf_is_staff_of(actor, page->association) ? staff_actor_name(page, actor) : "";
    if (g_str_has_prefix(actor, "portal/"))
        return TEXT_BY_PORTAL;
    if (g_str_has_prefix(actor, "operator/"))
        return TEXT_BY_OPERATOR;
    return strcmp(actor, "self") == 0 ? TEXT_BY_SELF : "";
}

static const char *did_text(const char *did)
{
    static const struct wf_value texts[] = {
        {"name", TEXT_DID_NAME},       {"email", TEXT_DID_EMAIL},
        {"contact", TEXT_DID_CONTACT}, {"note-removed", TEXT_DID_REMOVE_NOTE},
        {"death", TEXT_DID_DEATH},     {"death-undone", TEXT_DID_UNDO_DEATH},
        {"joined", TEXT_DID_JOIN},     {"import-undone", TEXT_DID_UNDO_IMPORT}};
    for (size_t i = 0; i < G_N_ELEMENTS(texts); i++) {
        if (strcmp(texts[i].name, did) == 0)
            return texts[i].value;
    }
    return "";
}

static void add_step(const struct story *story, const json_t *step)
{
    struct page *page = story->page;
    const json_t *said = json_object_get(step, "said"), *letters = json_object_get(step, "letters");
    const char *text = did_text(wf_text_in(step, "did")), *note = wf_text_in(step, "note");
    wf_time at = wf_number_in(step, "at");
    for (size_t i = 0; i < json_array_size(said); i++)
        text = page_format(page, "%s%s%s", text, text[0] ? " " : "",
                           json_string_value(json_array_get(said, i)));
    if (text[0] || note[0]) {
        json_t *line =
            files_add_line(page, note[0] ? story->notes : story->lines, at, note[0] ? note : text);
        wf_put_text(line, "by", doer_of(page, step));
        wf_put_text(line, "entry", wf_text_in(step, "id"));
    }
    for (size_t i = 0; i < json_array_size(letters); i++) {
        const char *letter = json_string_value(json_array_get(letters, i));
        wf_put_text(files_add_line(page, story->emails, at, mail_letter_title(letter)), "letter",
                    letter);
    }
    if (json_object_get(step, "failed"))
        files_mark_failed(
            files_add_line(page, story->emails, at, mail_letter_title(wf_text_in(step, "failed"))),
            step);
}

static void add_log(const struct story *story, enum wf_message message, const char *to,
                    json_t *asked)
{
    wf_put_text(asked, "view", "log");
    const json_t *steps = json_object_get(staff_ask_list(story->page, message, to, asked), "rows");
    for (size_t i = 0; i < json_array_size(steps); i++)
        add_step(story, json_array_get(steps, i));
}

void person_add_story(struct page *page, json_t *model, const json_t *person)
{
    const json_t *ended = json_object_get(person, "endedRecords");
    struct story story = {page, json_array(), json_array(), json_array()};
    for (size_t i = 0; i <= json_array_size(ended); i++) {
        const char *standing =
            page_format(page, "%s~%s", page->association,
                        wf_text_in(i == 0 ? person : json_array_get(ended, i - 1), "id"));
        if (!wf_id_is_valid(standing))
            continue;
        add_log(&story, WF_MESSAGE_RENEWAL_READ, page_format(page, "renewal/standing/%s", standing),
                json_object());
        files_mark_unsent(page, model, story.emails, "standing", standing);
    }
    add_log(&story, WF_MESSAGE_PEOPLE_READ, "intake",
            json_pack("{s:s}", "person", wf_text_in(person, "id")));
    files_mark_unsent(page, model, story.emails, "person", wf_text_in(person, "id"));
    (void)json_object_update_new(model, json_pack("{s:o s:o s:o}", "story", story.lines, "emails",
                                                  story.emails, "notes", story.notes));
}

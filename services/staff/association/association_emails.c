/* The pages "Email texts" and "Privacy and accessibility", on which a coordinator rewords the standard texts in English
 * or Spanish.  Intake keeps an association's own text with its earlier versions, and for an email also a draft.  The
 * courier, which sends the emails, checks and previews their texts; one that fails the check is saved only as a draft.
 *
 * An email's text is "Subject: ...", a blank line, and the body.  Each form carries the version that it was drawn from,
 * so that the page can show a colleague's newer text ("overtaking"). */
#include "association_pages.h"

#include "wf_branding.h"
#include "wf_language.h"
#include "wf_text.h"

#include "endorse/v1/internal.pb-c.h"

#include <stdlib.h>

#include "association_texts.def"
#include "privacy_texts.def"

#define SUBJECT "Subject: "
enum { SUBJECT_MAX = 200, BODY_MAX = WF_BRANDING_WORDING_MAX - 500, EXAMPLE_CHARACTERS = 70 };

static const char *title_in(struct page *page, const char *title, const char *language)
{
    return strcmp(language, "es") == 0 ? page_format_text(page, TEXT_IN_SPANISH, {"title", title})
                                       : title;
}

void emails_list(struct page *page)
{
    json_t *letters = page_ask(page, WF_MESSAGE_LETTERS_ASKED, "courier", NULL);
    json_t *groups = json_array(), *part = NULL;
    const char *group = "";
    FOR_EACH_IN (letter, letters) {
        json_t *row = json_copy(letter);
        if (!staff_is(row, "group", group)) {
            group = wf_text_in(row, "group");
            part = json_pack("{ss s[] s[]}", "group", group, "en", "es");
            wf_append(groups, part);
        }
        wf_put_text(row, "label",
                    title_in(page, wf_text_in(row, "title"), wf_text_in(row, "language")));
        bool is_spanish = staff_is(row, "language", "es");
        wf_put_flag(part, "has_spanish", is_spanish || wf_flag_in(part, "has_spanish"));
        if (is_spanish && (wf_flag_in(row, "is_own") || wf_flag_in(row, "is_unfit") ||
                           wf_flag_in(row, "has_draft")))
            wf_put_flag(part, "is_open", true);
        wf_append(json_object_get(part, is_spanish ? "es" : "en"), row);
    }
    page_show(page, "association_emails.html", TEXT_EMAILS, json_pack("{so}", "groups", groups));
}

/* ---- one text: the route's two IDs are its letter and its language ---- */

struct email {
    const char *address, *title;
    const Endorse__V1__LetterShown *in_use;
    json_t *kept; /* intake's answer */
};

/* The courier's preview of `text`, or of the text in use if that is "".  NULL: not yet. */
static const Endorse__V1__LetterShown *preview_of(struct page *page, const char *text)
{
    Endorse__V1__MailRequested mail = ENDORSE__V1__MAIL_REQUESTED__INIT;
    Endorse__V1__LetterPreview preview = ENDORSE__V1__LETTER_PREVIEW__INIT;
    mail.association = page->association;
    mail.template_name = page->id;
    mail.language = page->second_id;
    preview.text = text;
    preview.is_sample = true;
    return staff_preview(page, &mail.base, &preview);
}

static bool load(struct page *page, struct email *email)
{
    char id[WF_ID_MAX + 1];
    json_int_t earlier = strtoll(page_field(page, "earlier"), NULL, 10);
    if (strcmp(page->second_id, "en") != 0 && strcmp(page->second_id, "es") != 0) {
        page_not_found(page);
        return false;
    }
    wf_branding_wording_id(page->association, page->id, page->second_id, id);
    email->address = page_format(page, "intake/wording/%s", id);
    email->in_use = preview_of(page, "");
    email->kept = page_ask(page, WF_MESSAGE_WORDING_ASKED, email->address,
                           json_pack("{sI}", "earlier", earlier));
    if (!email->in_use || !email->kept)
        return false;
    email->title = title_in(page, email->in_use->title, page->second_id);
    return true;
}

/* The member `which` of intake's answer, or the standard text if that is empty. */
static const char *kept_text(const struct email *email, const char *which)
{
    const char *text = wf_text_in(email->kept, which);
    return text[0] ? text : email->in_use->standard;
}

static const char *latest_text(const struct email *email)
{
    return kept_text(email, wf_text_in(email->kept, "draft")[0] ? "draft" : "text");
}

static json_t *versions_model(struct page *page, const json_t *kept)
{
    json_t *versions = json_deep_copy(json_object_get(kept, "versions"));
    for (size_t i = 0; i < json_array_size(versions); i++) {
        json_t *row = json_array_get(versions, i);
        wf_time at = wf_number_in(row, "at");
        wf_put_text(row, "day", staff_day_of(page, at));
        wf_put_text(row, "time", staff_clock(page, at));
        wf_put_text(row, "by", staff_name(page, wf_text_in(row, "account")));
        wf_put_flag(row, "is_in_use", i == 0);
    }
    return versions ? versions : json_array();
}

static json_t *placeholders_model(struct page *page, const Endorse__V1__LetterShown *shown)
{
    json_t *rows = json_array();
    for (size_t i = 0; i < shown->n_placeholders; i++) {
        const Endorse__V1__LetterPlaceholder *one = shown->placeholders[i];
        char example[4 * EXAMPLE_CHARACTERS + 1];
        (void)g_utf8_strncpy(example, one->value, EXAMPLE_CHARACTERS);
        wf_append(rows, json_pack("{ss ss sb}", "written", page_format(page, "{{%s}}", one->name),
                                  "example", example, "is_cut", strcmp(example, one->value) != 0));
    }
    return rows;
}

static void add_text(struct page *page, json_t *model, const char *text)
{
    const char *subject = g_str_has_prefix(text, SUBJECT) ? text + strlen(SUBJECT) : text;
    const char *end = subject + strcspn(subject, "\n");
    wf_put_text(model, "typed_subject", page_format(page, "%.*s", (int)(end - subject), subject));
    wf_put_text(model, "typed_body", end + strspn(end, "\n"));
}

uint32_t association_version_sent(struct page *page)
{
    return (uint32_t)strtoul(page_field(page, "version"), NULL, 10);
}

/* `text` is "" if what was typed is not fit for a preview. */
static void show(struct page *page, const struct email *email, const char *text)
{
    const Endorse__V1__LetterShown *shown = preview_of(page, text);
    int64_t version = wf_number_in(email->kept, "version");
    if (!shown)
        return;
    if (shown->problem[0])
        page_problem(page, "body", shown->problem);
    json_t *model = json_pack("{ss ss so so}", "heading", email->title, "language", page->second_id,
                              "versions", versions_model(page, email->kept), "placeholders",
                              placeholders_model(page, shown));
    add_text(page, model, text);
    wf_put_number(model, "version", version);
    wf_put_flag(model, "has_draft", wf_text_in(email->kept, "draft")[0]);
    wf_put_flag(model, "is_own", wf_text_in(email->kept, "text")[0]);
    wf_put_flag(model, "is_unused", strcmp(text, kept_text(email, "text")) != 0);
    wf_put_flag(model, "is_draft", text[0] && strcmp(text, wf_text_in(email->kept, "draft")) == 0);
    if (page->web.is_post && association_version_sent(page) != version)
        wf_put_text(model, "overtaking", latest_text(email));
    if (text[0] && !shown->problem[0])
        wf_put(model, "preview",
               json_pack("{ss ss ss ss}", "from", shown->from, "reply_to", shown->reply_to,
                         "subject", shown->subject, "body", shown->body));
    page_show(page, "association_email.html", email->title, model);
}

void emails_show(struct page *page)
{
    const char *earlier = page_field(page, "earlier");
    struct email email;
    if (!load(page, &email))
        return;
    if (!earlier[0])
        show(page, &email, latest_text(&email));
    else if (strcmp(earlier, "standard") == 0 || json_object_get(email.kept, "earlier"))
        show(page, &email, kept_text(&email, "earlier"));
    else
        page_not_found(page);
}

/* "" if the form has a problem. */
static const char *typed_text(struct page *page)
{
    const char *subject = page_required(page, "subject", SUBJECT_MAX, TEXT_NO_SUBJECT);
    const char *body = page_required(page, "body", BODY_MAX, TEXT_NO_BODY);
    if (!wf_text_is_readable(subject, strlen(subject), false))
        page_problem(page, "subject", TEXT_BAD_BODY);
    if (!wf_text_is_readable(body, strlen(body), true))
        page_problem(page, "body", TEXT_BAD_BODY);
    return page_has_problems(page) ? "" : page_format(page, SUBJECT "%s\n\n%s\n", subject, body);
}

/* Saves `text` as the draft, or puts it in use. An empty draft discards the draft. The standard text is put in use
 * by storing none, so that it follows later releases. */
static void store(struct page *page, const struct email *email, const char *text, bool is_draft,
                  const char *done)
{
    Endorse__V1__WordingSet set = ENDORSE__V1__WORDING_SET__INIT;
    struct page_call call = {
        .message = WF_MESSAGE_WORDING_SET, .to = email->address, .payload = &set.base};
    if (is_draft || strcmp(text, email->in_use->standard) != 0)
        set.text = text;
    set.is_draft = is_draft;
    set.version = association_version_sent(page);
    const char *what = page_format_text(page, is_draft ? TEXT_DRAFT_RECORD : TEXT_USE_RECORD,
                                        {"title", email->title});
    staff_record(page, &(struct staff_record_entry){.what = what});
    if (page_act(page, &call)->is_ok)
        page_done(page, staff_url(page, "/more/emails/%s/%s", page->id, page->second_id), done);
    else
        show(page, email, text);
}

/* The field "do" names the button: "discard" drops the draft, "draft" saves one, and "use" puts the text in use, or
 * saves it as a draft if the courier finds a problem. Any other only shows the preview. */
void emails_save(struct page *page)
{
    const char *button = page_field(page, "do");
    struct email email;
    if (!load(page, &email))
        return;
    if (strcmp(button, "discard") == 0) {
        store(page, &email, "", true, TEXT_DRAFT_DISCARDED);
        return;
    }
    const char *text = typed_text(page);
    const Endorse__V1__LetterShown *tried = preview_of(page, text);
    if (!tried)
        return;
    if (strcmp(button, "draft") == 0)
        store(page, &email, text, true, TEXT_DRAFT_SAVED);
    else if (strcmp(button, "use") != 0)
        show(page, &email, text);
    else if (tried->problem[0])
        store(page, &email, text, true, TEXT_DRAFT_UNFIT);
    else
        store(page, &email, text, false, TEXT_IN_USE);
}

/* ---- the page on privacy and accessibility: the route's ID is its language ---- */

static bool save_privacy(struct page *page, const char *address, const char *standard)
{
    Endorse__V1__WordingSet set = ENDORSE__V1__WORDING_SET__INIT;
    const char *body = page_required(page, "body", WF_BRANDING_WORDING_MAX, TEXT_NO_PRIVACY);
    if (!wf_text_is_readable(body, strlen(body), true))
        page_problem(page, "body", TEXT_BAD_PRIVACY);
    if (strcmp(body, standard) != 0)
        set.text = body;
    set.version = association_version_sent(page);
    const char *what = page_format_text(page, TEXT_PRIVACY_RECORD,
                                        {"title", title_in(page, TEXT_PRIVACY, page->id)});
    staff_record(page, &(struct staff_record_entry){.what = what});
    return page_act(page, &(struct page_call){.message = WF_MESSAGE_WORDING_SET,
                                              .to = address,
                                              .payload = &set.base})
        ->is_ok;
}

void privacy_form(struct page *page)
{
    char id[WF_ID_MAX + 1];
    const char *earlier = page_field(page, "earlier");
    const char *standard = wf_in(page->id, TEXT_PRIVACY_STANDARD);
    if (strcmp(page->id, "en") != 0 && strcmp(page->id, "es") != 0) {
        page_not_found(page);
        return;
    }
    wf_branding_wording_id(page->association, WF_BRANDING_PRIVACY, page->id, id);
    const char *address = page_format(page, "intake/wording/%s", id);
    json_t *kept = page_ask(page, WF_MESSAGE_WORDING_ASKED, address,
                            json_pack("{sI}", "earlier", (json_int_t)strtoll(earlier, NULL, 10)));
    if (!kept)
        return;
    if (page->web.is_post && save_privacy(page, address, standard)) {
        page_done(page, staff_url(page, "/more/privacy/%s", page->id), TEXT_PRIVACY_SAVED);
        return;
    }
    const char *own = wf_text_in(kept, "text"), *title = title_in(page, TEXT_PRIVACY, page->id);
    const char *shown = earlier[0] ? wf_text_in(kept, "earlier") : own;
    json_t *model =
        json_pack("{ss ss ss sb sb sb so}", "heading", title, "language", page->id, "typed_body",
                  shown[0] ? shown : standard, "is_own", own[0] != '\0', "is_unused",
                  page->web.is_post || strcmp(shown, own) != 0, "is_spanish",
                  strcmp(page->id, "es") == 0, "versions", versions_model(page, kept));
    wf_put_number(model, "version", wf_number_in(kept, "version"));
    if (page->web.is_post && association_version_sent(page) != wf_number_in(kept, "version"))
        wf_put_text(model, "overtaking", own[0] ? own : standard);
    page_show(page, "association_privacy.html", title, model);
}

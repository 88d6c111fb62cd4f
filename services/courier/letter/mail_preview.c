/* Answers two questions from the workspace: which letters an association can reword, and how one letter would read.  A
 * preview builds a temporary letter from the request, or from sample values, and fills it with the same code as a real
 * one (mail_letter.c).  It can try a wording that is not saved yet.  Nothing is sent or stored. */
#include "mail_preview.h"

#include "mail_letter.h"
#include "mail_own_wording.h"
#include "wf_arena.h"
#include "wf_json.h"
#include "wf_people.h"

#include "endorse/v1/face.pb-c.h"
#include "endorse/v1/internal.pb-c.h"
#include "endorse/v1/staff.pb-c.h"

#include <glib.h>
#include <string.h>

enum { REQUEST_ARENA = 128 * 1024, SAMPLE_DAYS_AHEAD = 30 };

/* ---- the list ---- */

static int list_text(struct courier *courier, const char *association,
                     const struct mail_template *standard, const char *language, json_t *list,
                     struct wf_error *error)
{
    const struct mail_title *title = mail_title_of(standard->name);
    char id[WF_ID_MAX + 1];
    struct wf_buffer text = {0}, problem = {0};
    struct mail_template own = {0};
    bool has_draft;
    wf_branding_wording_id(association, standard->name, language, id);
    int result = wf_branding_wording(courier->people, id, &text, &has_draft, error);
    if (result && !wf_store_reconnect(courier->people, error))
        result = wf_branding_wording(courier->people, id, &text, &has_draft, error);
    bool is_own =
        text.length && mail_wording_take(standard, wf_buffer_string(&text), &own, &problem);
    wf_append(list, json_pack("{ss ss ss ss sb sb sb}", "letter", title->name, "language", language,
                              "group", title->group, "title", title->title, "is_own", is_own,
                              "has_draft", has_draft, "is_unfit", problem.length > 0));
    g_free(own.text);
    wf_buffer_fini(&text);
    wf_buffer_fini(&problem);
    return result;
}

int mail_answer_letters(void *service, struct wf_worker *worker, const ProtobufCMessage *payload,
                        const char *id, const void *state, struct wf_buffer *reply,
                        struct wf_error *error)
{
    struct courier *courier = service;
    const char *association = ((const Endorse__V1__StaffQuestion *)payload)->association;
    json_auto_t *list = json_array();
    (void)worker;
    (void)id;
    (void)state;
    for (size_t i = 0; mail_title_at(i); i++) {
        const struct mail_template *english =
            mail_template_find(courier->templates, mail_title_at(i)->name);
        WF_ASSERT(english);
        if (list_text(courier, association, english, "en", list, error) ||
            (english->spanish &&
             list_text(courier, association, english->spanish, "es", list, error)))
            return -1;
    }
    wf_json_dump(list, reply);
    return 0;
}

/* ---- what is filled in ---- */

static void add_argument(struct effect_mail *mail, const char *name, const char *value)
{
    if (mail->argument_count == EFFECT_ARGUMENTS_MAX)
        return;
    struct effect_argument *argument = &mail->arguments[mail->argument_count++];
    (void)g_strlcpy(argument->name, name, sizeof argument->name);
    (void)g_strlcpy(argument->value, value, sizeof argument->value);
}

/* `date` is for placeholders that are dates. */
static const char *sample_of(const char *letter, const char *name, const char *date)
{
    static const struct {
        const char *letters, *names, *value;
    } samples[] = {
#define MAIL_SAMPLE(letters, names, value) {letters, names, value},
#include "mail_preview_samples.def"
#undef MAIL_SAMPLE
    };
    for (size_t i = 0; i < G_N_ELEMENTS(samples); i++) {
        if (g_pattern_match_simple(samples[i].letters, letter) &&
            g_pattern_match_simple(samples[i].names, name))
            return samples[i].value ? samples[i].value : date;
    }
    return "";
}

static void add_samples(const struct mail_template *which, struct effect *effect)
{
    char name[EFFECT_NAME_MAX + 1], date[WF_DATE_TEXT];
    bool optional;
    wf_date_format(wf_time_to_utc_date(effect->requested) + SAMPLE_DAYS_AHEAD, date);
    for (const char *at = which->arguments;
         mail_template_next_argument(&at, name, sizeof name, &optional);)
        add_argument(&effect->mail, name, sample_of(which->name, name, date));
    (void)g_strlcpy(effect->mail.to_person, sample_of("", "person", ""),
                    sizeof effect->mail.to_person);
    (void)g_strlcpy(effect->mail.asker.id, sample_of("", "application", ""),
                    sizeof effect->mail.asker.id);
}

/* An unreadable request leaves the mail without a template. */
static void take_request(const Endorse__V1__LetterPreview *preview, struct effect_mail *mail)
{
    struct wf_arena arena;
    wf_arena_init(&arena, REQUEST_ARENA);
    const Endorse__V1__MailRequested *from = (const Endorse__V1__MailRequested *)wf_unpack(
        &endorse__v1__mail_requested__descriptor,
        (struct wf_bytes){preview->mail.data, preview->mail.len}, &arena);
    if (from) {
        (void)g_strlcpy(mail->template_name, from->template_name, sizeof mail->template_name);
        (void)g_strlcpy(mail->association, from->association, sizeof mail->association);
        (void)g_strlcpy(mail->to_person, from->to_person_id, sizeof mail->to_person);
        (void)g_strlcpy(mail->language, from->language, sizeof mail->language);
        mail->has_no_portal = from->has_no_portal;
        for (size_t i = 0; i < from->n_arguments; i++)
            add_argument(mail, from->arguments[i]->name, from->arguments[i]->value);
    }
    (void)g_strlcpy(mail->asker.kind, "application", sizeof mail->asker.kind);
    (void)g_strlcpy(mail->asker.id, preview->application_id, sizeof mail->asker.id);
    wf_arena_fini(&arena);
}

/* ---- the answer ---- */

/* Appends one placeholder to the reply as a LetterShown of its own.  Protobuf merges concatenated messages of one
 * type, so the asker reads all the parts as one message. */
static void pack_placeholder(const struct wf_value *value, struct wf_buffer *reply)
{
    Endorse__V1__LetterPlaceholder row = ENDORSE__V1__LETTER_PLACEHOLDER__INIT, *rows = &row;
    Endorse__V1__LetterShown shown = ENDORSE__V1__LETTER_SHOWN__INIT;
    row.name = value->name;
    row.value = value->value;
    shown.placeholders = &rows;
    shown.n_placeholders = 1;
    wf_pack(&shown.base, reply);
}

static void pack_template(const struct mail_template *which, const struct mail_filled *filled,
                          struct wf_buffer *reply)
{
    Endorse__V1__LetterShown shown = ENDORSE__V1__LETTER_SHOWN__INIT;
    g_autofree char *standard = g_strdup_printf("Subject: %s\n\n%s", which->subject, which->body);
    shown.standard = standard;
    shown.title = mail_title_of(which->name)->title;
    wf_pack(&shown.base, reply);
    for (size_t i = 0; i < filled->count; i++) {
        if (mail_template_allows(which, filled->values[i].name, false))
            pack_placeholder(&filled->values[i], reply);
    }
}

static void pack_letter(const struct courier *courier, const struct mail_look *look,
                        struct mail_filled *filled, const char *problem, struct wf_buffer *reply)
{
    Endorse__V1__LetterShown shown = ENDORSE__V1__LETTER_SHOWN__INIT;
    const char *sender = mail_sender_name(courier, look);
    g_autofree char *from = sender ? g_strdup_printf("%s <%s>", sender, courier->mail_address)
                                   : g_strdup(courier->mail_from);
    shown.from = from;
    shown.reply_to = look->branding.reply_to;
    shown.problem = problem;
    if (!problem[0]) {
        shown.subject = wf_buffer_string(&filled->subject);
        shown.body = wf_buffer_string(&filled->body);
    }
    wf_pack(&shown.base, reply);
}

static void show(const struct courier *courier, const Endorse__V1__LetterPreview *preview,
                 struct effect *effect, const struct mail_look *in_use, struct wf_buffer *reply)
{
    struct mail_look look = *in_use;
    struct mail_template tried = {0};
    struct wf_buffer problem = {0};
    struct mail_letter letter = {.id = "",
                                 .effect = effect,
                                 .address = "",
                                 .name = preview->name,
                                 .about_name = preview->about_name,
                                 .look = &look,
                                 .is_preview = true};
    if (preview->text[0] && mail_wording_take(look.standard, preview->text, &tried, &problem))
        look.own = tried;
    if (preview->is_sample) {
        add_samples(look.standard, effect);
        letter.name = sample_of("", "name", "");
        letter.about_name = sample_of("", "about_name", "");
        letter.about_email = sample_of("", "about-email", "");
        letter.check_number = sample_of("", "check-number", "");
        letter.check_writer = sample_of("", "check-writer", "");
    }
    struct mail_filled *filled = mail_letter_fill(courier, &letter);
    pack_letter(courier, &look, filled, wf_buffer_string(&problem), reply);
    if (preview->is_sample)
        pack_template(look.standard, filled, reply);
    mail_filled_free(filled);
    wf_buffer_fini(&problem);
    g_free(tried.text);
}

/* A letter is shown in the language in which its recipient would get it. */
static int take_language(const struct courier *courier, struct effect_mail *mail,
                         struct wf_error *error)
{
    struct wf_person_card to = {.association = mail->association};
    if (mail->language[0] || !mail->to_person[0])
        return 0;
    memcpy(to.id, mail->to_person, sizeof to.id);
    int result = wf_people_read(courier->people, courier->person_key, &to, 1, error);
    memcpy(mail->language, to.language, sizeof mail->language);
    explicit_bzero(&to, sizeof to);
    return result;
}

int mail_answer_preview(void *service, struct wf_worker *worker, const ProtobufCMessage *payload,
                        const char *id, const void *state, struct wf_buffer *reply,
                        struct wf_error *error)
{
    const Endorse__V1__LetterPreview *preview = (const Endorse__V1__LetterPreview *)payload;
    g_autofree struct effect *effect = g_new0(struct effect, 1);
    const struct effect_mail *mail = &effect->mail;
    (void)id;
    (void)state;
    effect->requested = wf_worker_now(worker);
    take_request(preview, &effect->mail);
    mail_looks_forget(service);
    /* The first mail_look_of() is called only because it reconnects to the store if needed.  The second gets the
     * look for the language that take_language() has found. */
    if (!mail_look_of(service, mail, error) || take_language(service, &effect->mail, error))
        return -1;
    const struct mail_look *look = mail_look_of(service, mail, error);
    if (!look)
        return -1;
    bool can_be_reworded =
        mail_title_of(mail->template_name) && g_str_has_prefix(look->locale, mail->language);
    if (!look->standard || (preview->is_sample && !can_be_reworded))
        return wf_fail(error, WF_NOT_FOUND, "there is no such letter");
    show(service, preview, effect, look, reply);
    return 0;
}

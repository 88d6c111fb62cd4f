#include "mail_letter.h"

#include "mail_message.h"
#include "mail_older.h"
#include "mail_relay.h"
#include "mail_template.h"
#include "wf_link.h"
#include "wf_locale.h"
#include "wf_people.h"
#include "wf_validate.h"

#include "endorse/v1/internal.pb-c.h"

#include <glib.h>
#include <string.h>

#include "courier_texts.def"

enum {
#define MAIL_VALUE(symbol, placeholder, in_subject) VALUE_##symbol,
#include "mail_values.def"
#undef MAIL_VALUE
    VALUE_COUNT
};

static const char *name_or(const char *name, const char *otherwise)
{
    return wf_text_is_clean(name, strlen(name), WF_NAME_MAX) ? name : otherwise;
}

static const char *text_or(const char *text, const char *otherwise)
{
    return text[0] ? text : otherwise;
}

static void write_secure_link(const struct courier *courier, const struct effect_mail *mail,
                              struct wf_buffer *out)
{
    char token[WF_LINK_TEXT];
    struct wf_link link = {.request = mail->link_request, .generation = mail->link_generation};
    bool to_desk = mail->link_purpose == ENDORSE__V1__LINK_PURPOSE__LINK_DESK;
    if (!mail->link_application[0])
        return;
    memcpy(link.id, mail->link_application, sizeof link.id);
    wf_link_make(to_desk ? courier->desk_link_key : courier->link_key, &link, token);
    wf_buffer_format(out, "%s/%s/%s", to_desk ? courier->desk_url : courier->public_url,
                     to_desk ? "enter" : "rate", token);
}

/* An address that needs an ID which the letter does not have is left out. */
static void write_portal_link(const char *url, const struct effect_mail *mail,
                              struct wf_buffer *out)
{
    bool of_application =
        strcmp(mail->asker.kind, "application") == 0 || strcmp(mail->asker.kind, "ratings") == 0;
    char *application = g_uri_escape_string(of_application ? mail->asker.id : "", NULL, FALSE);
    char *person = g_uri_escape_string(mail->to_person, NULL, FALSE);
    wf_say(out, url, {"application", application}, {"person", person});
    g_free(application);
    g_free(person);
}

static void write_signature(const struct wf_contact *contact, const char *association,
                            struct wf_buffer *out)
{
    const char *const lines[] = {contact->name, contact->name[0] ? TEXT_COORDINATOR : "",
                                 association, contact->email, contact->phone};
    for (size_t i = 0; i < G_N_ELEMENTS(lines); i++) {
        if (lines[i][0])
            wf_buffer_format(out, "%s%s", out->length ? "\n" : "", lines[i]);
    }
}

static void write_contact(const struct wf_contact *contact, const char *association,
                          struct wf_buffer *out)
{
    const char *way =
        text_or(contact->phone, text_or(contact->email, contact->name[0] ? association : ""));
    if (way[0])
        wf_say(out, TEXT_CONTACT, {"name", text_or(contact->name, association)},
               {"phone-or-email", way});
    else
        wf_buffer_text(out, association);
}

/* What a letter needs of an association, also of one whose policy file is gone. */
struct sender {
    const char *name, *locale;
    const struct wf_contact *contact;
    bool has_registry;
    int32_t offset_s;                 /* from UTC, at the date of the letter */
    const struct wf_edition *edition; /* of that date, or NULL */
};

static struct sender sender_of(const struct courier *courier, const char *id, wf_time date)
{
    static const struct wf_contact no_contact;
    const struct wf_association *found = wf_policy_association(courier->policies, id);
    return found ? (struct sender){found->name,
                                   found->locale,
                                   &found->contact,
                                   true,
                                   wf_policy_offset(courier->policies, found, date),
                                   wf_policy_edition(found, wf_time_to_utc_date(date))}
                 : (struct sender){id, "", &no_contact, false, 0, NULL};
}

static void write_values(const struct courier *courier, const struct mail_letter *letter,
                         const struct sender *sender, struct wf_buffer out[static VALUE_COUNT])
{
    const struct effect_mail *mail = &letter->effect->mail;
    const struct wf_ethics *code = wf_ethics_of(courier->ethics, mail->association);
    const struct wf_contact *contact = sender->contact;
    wf_buffer_text(&out[VALUE_NAME], name_or(letter->name, TEXT_NO_NAME));
    wf_buffer_text(&out[VALUE_ABOUT_NAME], name_or(letter->about_name, TEXT_NO_APPLICANT_NAME));
    wf_buffer_text(&out[VALUE_ABOUT_NAME_IF_KNOWN], name_or(letter->about_name, ""));
    write_secure_link(courier, mail, &out[VALUE_LINK]);
    wf_buffer_text(&out[VALUE_ASSOCIATION], mail->association);
    wf_buffer_text(&out[VALUE_ASSOCIATION_NAME], sender->name);
    wf_buffer_text(&out[VALUE_CODE_TEXT], code->text);
    wf_buffer_text(&out[VALUE_CODE_VERSION], code->version);
    wf_buffer_format(&out[VALUE_CODE_LINK], "%s/ethics/%s", courier->public_url, mail->association);
    if (sender->has_registry)
        wf_buffer_format(&out[VALUE_REGISTRY_LINK], "%s/registry/%s", courier->public_url,
                         mail->association);
    write_signature(contact, sender->name, &out[VALUE_SIGNATURE]);
    write_contact(contact, sender->name, &out[VALUE_CONTACT]);
    wf_buffer_text(&out[VALUE_COORDINATOR_NAME], contact->name);
    wf_buffer_text(&out[VALUE_COORDINATOR_PHONE], contact->phone);
    wf_buffer_text(&out[VALUE_COORDINATOR_EMAIL], contact->email);
    wf_buffer_text(&out[VALUE_WEBSITE], contact->website);
    write_portal_link(contact->application_url, mail, &out[VALUE_APPLICATION_LINK]);
    write_portal_link(contact->new_application_url, mail, &out[VALUE_NEW_APPLICATION_LINK]);
    write_portal_link(contact->renewal_url, mail, &out[VALUE_RENEWAL_LINK]);
}

/* An argument that is a date is written in the association's locale. */
static const char *in_words(const char *value, const char *locale, char text[static WF_LOCALE_DATE])
{
    wf_date date;
    bool is_date = strlen(value) == WF_DATE_TEXT - 1 && wf_date_parse(value, &date);
    return is_date ? wf_locale_date(locale, date, text) : value;
}

/* By this header, a sandbox shows portals the emails of their own cases.  An exam reader's never has it. */
static void write_case(const struct effect_mail *mail, struct wf_buffer *message)
{
    if (mail->link_purpose != ENDORSE__V1__LINK_PURPOSE__LINK_DESK)
        wf_buffer_format(message, "X-Endorse-Case: %s/%s\r\n", mail->asker.kind, mail->asker.id);
}

static bool has_own_name(const char *mail_from)
{
    const char *bracket = strchr(mail_from, '<');
    return bracket && bracket > mail_from + strspn(mail_from, " ") &&
           strcmp(mail_from, MAIL_NO_SENDER) != 0;
}

bool mail_letter_write(const struct courier *courier, const struct mail_letter *letter,
                       struct wf_buffer *message)
{
    g_autofree struct effect_mail *mail = g_memdup2(&letter->effect->mail, sizeof *mail);
    const struct mail_template *which = mail_template_find(courier->templates, mail->template_name);
    if (!which)
        return false;
    wf_time date = MAX(letter->effect->requested, mail->not_before);
    struct sender sender = sender_of(courier, mail->association, date);
    struct wf_buffer texts[VALUE_COUNT] = {0}, subject = {0}, body = {0};
    char dates[EFFECT_ARGUMENTS_MOST][WF_LOCALE_DATE], reply_to[WF_EMAIL_SMTP];
    struct wf_value values[VALUE_COUNT + EFFECT_ARGUMENTS_MOST] = {
#define MAIL_VALUE(symbol, placeholder, in_subject) {placeholder, NULL},
#include "mail_values.def"
#undef MAIL_VALUE
    };
    size_t count = 0;
    mail_older_reword(mail, sender.edition, sender.locale);
    write_values(courier, letter, &sender, texts);
    for (; count < VALUE_COUNT; count++) {
        wf_buffer_append(&texts[count], "", 1);
        values[count].value = (const char *)texts[count].data;
    }
    for (int32_t i = 0; i < mail->argument_count && i < EFFECT_ARGUMENTS_MOST; i++)
        values[count++] = (struct wf_value){
            mail->arguments[i].name, in_words(mail->arguments[i].value, sender.locale, dates[i])};
    mail_template_render(which, values, count, &subject, &body);
    bool is_named = has_own_name(courier->mail_from);
    bool takes_replies =
        sender.contact->email[0] && wf_email_for_smtp(sender.contact->email, reply_to);
    if (courier->names_cases)
        write_case(mail, message);
    mail_message_write(
        &(struct mail_parts){.from_name = is_named ? NULL : sender.name,
                             .from = is_named ? courier->mail_from : courier->mail_address,
                             .reply_to = takes_replies ? reply_to : NULL,
                             .to = letter->address,
                             .id = letter->id,
                             .domain = courier->mail_domain,
                             .date = date,
                             .offset_s = sender.offset_s,
                             .subject = wf_buffer_bytes(&subject),
                             .body = wf_buffer_bytes(&body)},
        message);
    for (size_t i = 0; i < VALUE_COUNT; i++)
        wf_buffer_fini(&texts[i]);
    wf_buffer_fini(&subject);
    wf_buffer_fini(&body);
    return true;
}

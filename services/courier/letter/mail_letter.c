/* Fills in one letter, for the mail sender and for previews in the workspace.  A template's placeholders get two kinds
 * of values: those that every letter has (mail_placeholders.def), such as names, links, and the signature; and the
 * arguments of the request.  mail_letter_fill computes both, puts any notes about a delay first, and renders the
 * subject and body.  mail_letter_write adds the HTML part and the headers.  A letter's "look" is its association's
 * branding, language, and wording.  effect_value returns a request's argument, or NULL, so many arguments serve as
 * flags. */
#include "mail_letter.h"

#include "cards.h"
#include "mail_html.h"
#include "mail_message.h"
#include "mail_template.h"
#include "migrations/courier_format1.h"
#include "relay_settings.h"
#include "wf_category_names.h"
#include "wf_entry.h"
#include "wf_ethics_text.h"
#include "wf_language.h"
#include "wf_link.h"
#include "wf_locale.h"
#include "wf_payment.h"
#include "wf_people.h"
#include "wf_renew_link.h"
#include "wf_restored.h"
#include "wf_sign_in.h"
#include "wf_staff.h"
#include "wf_validate.h"

#include "endorse/v1/internal.pb-c.h"

#include <glib.h>
#include <string.h>

#include "letter_texts.def"

static const char *name_or(const char *name, const char *otherwise)
{
    return wf_text_is_clean(name, strlen(name), WF_NAME_MAX) ? name : otherwise;
}

static const char *text_or(const char *text, const char *otherwise)
{
    return text[0] ? text : otherwise;
}

/* Where one kind of mailed link leads, and the key that its token is made with. */
struct door {
    const uint8_t *key;
    const char *url, *path;
};

static struct door door_of(const struct courier *courier, uint8_t purpose)
{
    switch (purpose) {
    case ENDORSE__V1__LINK_PURPOSE__LINK_DESK:
        return (struct door){courier->desk_link_key, courier->desk_url, "enter"};
    case ENDORSE__V1__LINK_PURPOSE__LINK_STAFF:
        return (struct door){courier->staff_link_key, courier->staff_url, "staff/enter"};
    default:
        return (struct door){courier->link_key, courier->public_url, "rate"};
    }
}

/* Whether the letter links to the association's workspace.  Letters that also go to people without
 * a role there link to the reader's start page instead. */
static bool leads_to_association(const struct effect_mail *mail)
{
    static const char *const to_outsiders[] = {"staff-first-coordinator", "staff-namesake-alone",
                                               "staff-role-near-own-case", NULL};
    if (strcmp(mail->association, STAFF_NETWORK) == 0 &&
        strcmp(mail->template_name, "staff-role-given") == 0)
        return false;
    return mail->association[0] && strcmp(mail->association, STAFF_OPS) != 0 &&
           !g_strv_contains(to_outsiders, mail->template_name);
}

static void write_secure_link(const struct courier *courier, const struct effect_mail *mail,
                              struct wf_buffer *out)
{
    char token[WF_LINK_TEXT];
    struct wf_link link = {.request = mail->link_request, .generation = mail->link_generation};
    struct door door = door_of(courier, mail->link_purpose);
    if (!mail->link_application[0])
        return;
    if (mail->link_purpose == ENDORSE__V1__LINK_PURPOSE__LINK_STAFF && !link.request) {
        bool names_association = leads_to_association(mail);
        /* This link signs no one in.  It names the association, as some staff have several. */
        wf_buffer_format(out, "%s/staff%s%s", door.url, names_association ? "/" : "",
                         names_association ? mail->association : "");
        return;
    }
    memcpy(link.id, mail->link_application, sizeof link.id);
    if (mail->link_purpose == ENDORSE__V1__LINK_PURPOSE__LINK_REGISTRY) {
        door.path = wf_is_watcher(link.id) ? "watcher" : "listing";
        wf_entry_link_make(courier->person_key, door.path, &link, token);
    } else if (door.key != courier->link_key) { /* a rater's link signs no one in */
        wf_restored_link_make(courier->restored_ms, door.key, &link, token);
    } else {
        wf_link_make(door.key, &link, token);
    }
    wf_buffer_format(out, "%s/%s/%s", door.url, door.path, token);
}

static void write_sign_in_link(const struct courier *courier, const struct mail_letter *letter,
                               struct wf_buffer *out)
{
    const struct effect_mail *mail = &letter->effect->mail;
    struct wf_sign_in sign_in = {.number = mail->link_request};
    (void)g_strlcpy(sign_in.email, letter->address, sizeof sign_in.email);
    if (strcmp(mail->template_name, "applicant-new-address") == 0)
        (void)g_strlcpy(sign_in.move, mail->link_application, sizeof sign_in.move);
    g_autofree char *key =
        wf_sign_in_key(courier->restored_ms, courier->person_key, mail->association, &sign_in);
    wf_buffer_format(out, "%s/my/%s/enter?key=%s", courier->public_url, mail->association, key);
    const char *category = effect_value(mail, "wanted-category");
    if (category && wf_id_is_valid(category))
        wf_buffer_format(out, "&category=%s", category);
    if (g_str_has_prefix(letter->look->locale, "es"))
        wf_buffer_text(out, "&lang=es");
}

/* Fills in a portal's URL, or nothing if the URL needs an ID that the letter lacks. */
static void write_portal_link(const char *url, const struct effect_mail *mail,
                              struct wf_buffer *out)
{
    bool of_application =
        strcmp(mail->asker.kind, "application") == 0 || strcmp(mail->asker.kind, "ratings") == 0;
    char *application = g_uri_escape_string(of_application ? mail->asker.id : "", NULL, FALSE);
    char *person = g_uri_escape_string(mail->to_person, NULL, FALSE);
    wf_format_text(out, url, {"application", application}, {"person", person});
    g_free(application);
    g_free(person);
}

static void write_entry_link(const struct courier *courier, const struct effect_mail *mail,
                             const char *handle, struct wf_buffer *out)
{
    if (handle)
        wf_buffer_format(out, "%s/registry/%s/entry/%s", courier->public_url, mail->association,
                         handle);
}

/* The link to a registry entry needs the person's name and `designation`, which a letter that an
 * earlier release queued lacks. */
static void write_public_links(const struct courier *courier, const struct mail_letter *letter,
                               struct wf_buffer out[static VALUE_COUNT])
{
    const struct effect_mail *mail = &letter->effect->mail;
    const char *designation = effect_value(mail, "designation");
    const char *dash = designation ? strchr(designation, '-') : NULL;
    if (dash)
        wf_buffer_format(&out[VALUE_QUESTIONS_LINK], "%s/questions/%s/%s", courier->public_url,
                         mail->association, designation);
    if (dash && letter->name[0] && !letter->is_preview) {
        char handle[WF_HANDLE_TEXT];
        g_autofree char *category = g_strndup(designation, (size_t)(dash - designation));
        wf_people_handle(courier->person_key, mail->association,
                         letter->joined ? letter->joined : mail->to_person,
                         wf_category_find(category), wf_age_line_find(dash + 1), handle);
        write_entry_link(courier, mail, handle, &out[VALUE_REGISTRY_LINK]);
    } else {
        wf_buffer_format(&out[VALUE_REGISTRY_LINK], "%s/registry/%s", courier->public_url,
                         mail->association);
    }
}

/* Whether to link to the applicant's own page: not if a portal owns it, and not for an advisor. */
static bool leads_to_own_page(const struct mail_letter *letter)
{
    const struct effect_mail *mail = &letter->effect->mail;
    return letter->look->branding.has_own_pages && mail->has_no_portal &&
           !g_str_has_prefix(mail->template_name, "advisor-");
}

/* Fills in where an applicant continues their application, and where they start a new one. */
static void write_applicant_links(const struct courier *courier, const struct mail_letter *letter,
                                  struct wf_buffer out[static VALUE_COUNT])
{
    const struct effect_mail *mail = &letter->effect->mail;
    const struct mail_look *look = letter->look;
    const struct wf_contact *contact = &look->branding.contact;
    if (leads_to_own_page(letter)) {
        g_autofree char *id = g_uri_escape_string(mail->asker.id, NULL, FALSE);
        wf_buffer_format(&out[VALUE_OWN_PAGE_LINK], "%s/my/%s/applications/%s", courier->public_url,
                         mail->association, id);
        wf_buffer_text(&out[VALUE_APPLICATION_LINK], wf_buffer_string(&out[VALUE_OWN_PAGE_LINK]));
        wf_buffer_text(&out[VALUE_HOW_TO_ADD], wf_in(look->locale, TEXT_ADD_ON_OWN_PAGE));
    } else if (mail->has_no_portal) {
        wf_buffer_text(&out[VALUE_HOW_TO_ADD], wf_in(look->locale, TEXT_HOW_TO_ADD));
    } else {
        write_portal_link(contact->application_url, mail, &out[VALUE_APPLICATION_LINK]);
    }
    if (look->branding.has_own_pages)
        wf_buffer_format(&out[VALUE_PROOF_LINK], "%s/my/%s/documents", courier->public_url,
                         mail->association);
    if (look->branding.has_own_pages && !contact->new_application_url[0])
        wf_buffer_format(&out[VALUE_NEW_APPLICATION_LINK], "%s/my/%s/start", courier->public_url,
                         mail->association);
    else
        write_portal_link(contact->new_application_url, mail, &out[VALUE_NEW_APPLICATION_LINK]);
}

static void write_signature(const struct mail_look *look, struct wf_buffer *out)
{
    const struct wf_contact *contact = &look->branding.contact;
    const char *association = look->branding.name;
    const char *const lines[] = {contact->name,
                                 contact->name[0] ? wf_in(look->locale, TEXT_COORDINATOR) : "",
                                 association, contact->email, contact->phone};
    for (size_t i = 0; i < G_N_ELEMENTS(lines); i++) {
        if (lines[i][0])
            wf_buffer_format(out, "%s%s", out->length ? "\n" : "", lines[i]);
    }
}

static void write_contact(const struct mail_look *look, struct wf_buffer *out)
{
    const struct wf_contact *contact = &look->branding.contact;
    const char *association = look->branding.name;
    const char *way =
        text_or(contact->phone, text_or(contact->email, contact->name[0] ? association : ""));
    if (way[0])
        wf_format_text(out, wf_in(look->locale, TEXT_CONTACT),
                       {"name", text_or(contact->name, association)}, {"phone-or-email", way});
    else
        wf_buffer_text(out, association);
}

static void write_renewal_link(const struct courier *courier, const struct mail_letter *letter,
                               struct wf_buffer *out)
{
    char token[WF_LINK_TEXT];
    wf_renew_link_make(courier->person_key, letter->effect->mail.asker.id, letter->address,
                       letter->effect->requested, token);
    wf_buffer_format(out, "%s/renew/%s", courier->public_url, token);
}

/* For someone who must apply again, `renewal-link` leads to a new application.  Changing the
 * placeholder's value keeps an association's own wording true too. */
static void write_way_to_apply(const struct mail_letter *letter,
                               struct wf_buffer out[static VALUE_COUNT])
{
    const struct mail_look *look = letter->look;
    if (strcmp(effect_value(&letter->effect->mail, "by-application"), "closed") == 0)
        return; /* the category takes no applications any more */
    wf_buffer_text(&out[VALUE_RENEWAL_LINK], wf_buffer_string(&out[VALUE_NEW_APPLICATION_LINK]));
    if (out[VALUE_RENEWAL_LINK].length == 0)
        wf_format_text(&out[VALUE_HOW_TO_APPLY], wf_in(look->locale, TEXT_HOW_TO_APPLY),
                       {"contact", wf_buffer_string(&out[VALUE_CONTACT])});
}

static wf_time date_of(const struct mail_letter *letter)
{
    return MAX(letter->effect->requested, letter->effect->mail.not_before);
}

static wf_date local_day(const struct courier *courier, const struct mail_look *look, wf_time at)
{
    return look->association ? wf_policy_local_date(courier->policies, look->association, at)
                             : wf_time_to_utc_date(at);
}

/* A letter quotes the Code of Ethics of its own date, so every attempt sends the same words. */
static void write_code(const struct courier *courier, const struct mail_letter *letter,
                       struct wf_buffer out[static VALUE_COUNT])
{
    const char *association = letter->effect->mail.association, *locale = letter->look->locale;
    struct wf_material_need need = {.association = association, .now = date_of(letter)};
    const struct wf_material *code =
        wf_material_choose(courier->materials, WF_MATERIAL_ETHICS, &need);
    if (code->is_marked)
        wf_buffer_format(&out[VALUE_CODE_TEXT], "%s\n\n", wf_in(locale, TEXT_SAMPLE_CODE));
    if (g_str_has_prefix(locale, "es") && !code->spanish)
        wf_buffer_format(&out[VALUE_CODE_TEXT], "%s\n\n", wf_in(locale, TEXT_ONLY_IN_ENGLISH));
    wf_ethics_plain(wf_material_in(code, locale), &out[VALUE_CODE_TEXT]);
    if (code->origin == WF_MATERIAL_PUBLISHED)
        wf_buffer_format(&out[VALUE_CODE_VERSION], "%d (%s)",
                         wf_material_number(courier->materials, code),
                         wf_day(locale, local_day(courier, letter->look, code->since)));
    else
        wf_buffer_text(&out[VALUE_CODE_VERSION], code->name);
    wf_buffer_format(&out[VALUE_CODE_LINK], "%s/ethics/%s", courier->public_url, association);
    if (code->spanish)
        wf_buffer_format(&out[VALUE_CODE_LINK], "?lang=%.2s", locale);
}

static bool is_unlisted(const struct effect_mail *mail)
{
    return effect_has_value(mail, "unlisted");
}

static void write_values(const struct courier *courier, const struct mail_letter *letter,
                         struct wf_buffer out[static VALUE_COUNT])
{
    const struct effect_mail *mail = &letter->effect->mail;
    const struct mail_look *look = letter->look;
    const struct wf_contact *contact = &look->branding.contact;
    wf_buffer_text(&out[VALUE_NAME], name_or(letter->name, wf_in(look->locale, TEXT_NO_NAME)));
    wf_buffer_text(&out[VALUE_ABOUT_NAME],
                   name_or(letter->about_name, wf_in(look->locale, TEXT_NO_APPLICANT_NAME)));
    wf_buffer_text(&out[VALUE_ABOUT_NAME_IF_KNOWN],
                   letter->is_preview || letter->effect->mail.about_person[0]
                       ? name_or(letter->about_name, "")
                       : "");
    /* Only these letters may show the address, whatever an association's own wording asks for. */
    if (effect_value(mail, "shares-address") && letter->about_email)
        wf_buffer_text(&out[VALUE_ABOUT_EMAIL], letter->about_email);
    if (letter->is_preview)
        wf_buffer_text(&out[VALUE_LINK], wf_in(look->locale, TEXT_PERSONAL_LINK));
    else if (mail->link_purpose == ENDORSE__V1__LINK_PURPOSE__LINK_SIGN_IN)
        write_sign_in_link(courier, letter, &out[VALUE_LINK]);
    else
        write_secure_link(courier, mail, &out[VALUE_LINK]);
    wf_buffer_text(&out[VALUE_ASSOCIATION], mail->association);
    wf_buffer_text(&out[VALUE_ASSOCIATION_NAME], look->branding.name);
    write_code(courier, letter, out);
    if (look->association)
        write_public_links(courier, letter, out);
    bool shows_inactive = look->branding.inactive_list == WF_INACTIVE_LIST_SHOWN;
    wf_buffer_text(&out[VALUE_REGISTRY],
                   wf_in(look->locale, shows_inactive ? TEXT_ACTIVE_REGISTRY : TEXT_REGISTRY));
    if (!is_unlisted(mail))
        wf_buffer_text(&out[VALUE_PUBLIC_REGISTRY], wf_in(look->locale, TEXT_PUBLIC_REGISTRY));
    if (shows_inactive && !is_unlisted(mail))
        wf_buffer_text(&out[VALUE_INACTIVE_REGISTRY], wf_in(look->locale, TEXT_INACTIVE_REGISTRY));
    write_entry_link(courier, mail, effect_value(mail, "entry"), &out[VALUE_ENTRY_LINK]);
    if (effect_value(mail, "reads-draft"))
        wf_buffer_format(&out[VALUE_DRAFT_LINK], "%s/staff/%s/advising/%s", courier->staff_url,
                         mail->association, effect_value(mail, "application"));
    write_signature(look, &out[VALUE_SIGNATURE]);
    write_contact(look, &out[VALUE_CONTACT]);
    wf_buffer_text(&out[VALUE_COORDINATOR_NAME], contact->name);
    wf_buffer_text(&out[VALUE_COORDINATOR_PHONE], contact->phone);
    wf_buffer_text(&out[VALUE_COORDINATOR_EMAIL], contact->email);
    wf_buffer_text(&out[VALUE_WEBSITE], contact->website);
    write_applicant_links(courier, letter, out);
    if (effect_value(mail, "by-application"))
        write_way_to_apply(letter, out);
    else if (contact->renewal_url[0])
        write_portal_link(contact->renewal_url, mail, &out[VALUE_RENEWAL_LINK]);
    else if (letter->is_preview)
        wf_buffer_text(&out[VALUE_RENEWAL_LINK], wf_in(look->locale, TEXT_PERSONAL_LINK));
    else if (mail->asker.service == WF_RENEWAL)
        write_renewal_link(courier, letter, &out[VALUE_RENEWAL_LINK]);
}

/* In a Spanish letter, an argument "<name>-es" stands in for "<name>".  In any letter, "<name>-more-1" and so on
 * continue it.  Free the result with g_free(). */
static char *value_in(const char *locale, const struct effect_mail *mail,
                      const struct effect_argument *argument)
{
    g_autofree char *other = g_strdup_printf("%s-%.2s", argument->name, locale);
    GString *value =
        g_string_new(effect_value(mail, other) ? effect_value(mail, other) : argument->value);
    for (int number = 1;; number++) {
        g_autofree char *more = g_strdup_printf("%s-more-%d", argument->name, number);
        if (!effect_value(mail, more))
            return g_string_free(value, FALSE);
        g_string_append(value, effect_value(mail, more));
    }
}

/* Dates and known phrases are written in the letter's language. */
static void write_argument(const char *value, const char *locale, struct wf_buffer *out)
{
    wf_date date;
    bool is_date = strlen(value) == WF_DATE_TEXT - 1 && wf_date_parse(value, &date);
    g_auto(GStrv) lines = g_strsplit(is_date ? wf_day(locale, date) : value, "\n", -1);
    for (char **line = lines; *line; line++) {
        const char *dash = g_str_has_prefix(*line, "- ") ? "- " : "";
        wf_buffer_format(out, "%s%s%s", line == lines ? "" : "\n", dash,
                         wf_in(locale, *line + strlen(dash)));
    }
}

/* The names of categories stay English in a Spanish letter, but the article before them and the "and" between them do
 * not.  A name is known to end where its abbreviation does. */
static void write_categories_in_spanish(const char *value, struct wf_buffer *out)
{
    g_auto(GStrv) names = g_regex_split_simple("^an? |(?<=\\))(?:,? and |, )", value, 0, 0);
    wf_format_list_in("es", out, (const char *const *)names, g_strv_length(names));
}

static bool names_categories(const char *argument)
{
    return g_strv_contains((const char *const[]){"category", "categories", "still-held",
                                                 "not-covered", "emerging", NULL},
                           argument);
}

/* The link to our own page on which the letter's reader finds "Pay by card", or "". */
static const char *page_with_cards(const struct courier *courier, const struct mail_look *look,
                                   struct mail_filled *filled)
{
    const struct effect_mail *mail = &filled->mail;
    bool is_renewal = mail->asker.service == WF_RENEWAL;
    bool is_lapse = strcmp(mail->template_name, "standing-lapsed") == 0 &&
                    !effect_value(&filled->mail, "by-application");
    /* Our renewal page has the button for renewals, returns, and lapses that need no new application, unless the
     * association has a renewal_url of its own.  The applicant's page has it except after "application-emerging"
     * letters. */
    bool has_button =
        is_renewal ? !look->branding.contact.renewal_url[0] &&
                         (g_str_has_prefix(mail->template_name, "renewal-") ||
                          strcmp(mail->template_name, "reinstatement-received") == 0 || is_lapse)
                   : !g_str_has_prefix(mail->template_name, "application-emerging");
    return has_button && courier->config && cards_are_offered(courier, mail->association)
               ? wf_buffer_string(
                     &filled->texts[is_renewal ? VALUE_RENEWAL_LINK : VALUE_OWN_PAGE_LINK])
               : "";
}

/* Writes `before` and then the ways to pay, if there are any.  `page` is ours with "Pay by card", or "". */
static void write_how_to_pay(const char *before, const struct mail_look *look, const char *page,
                             struct wf_buffer *out)
{
    const struct wf_paying *paying = &look->branding.paying;
    if (page[0] || paying->text[0] || paying->link[0])
        wf_buffer_format(out, "%s%s", before, wf_in(look->locale, TEXT_HOW_TO_PAY));
    if (page[0])
        wf_buffer_format(out, "\n%s\n%s", wf_in(look->locale, TEXT_PAY_BY_CARD), page);
    if (paying->text[0])
        wf_buffer_format(out, "\n%s", paying->text);
    if (paying->link[0])
        wf_buffer_format(out, "\n%s", paying->link);
}

/* Whether the argument lists what the reader can still do.  Once the time to renew has ended, a payment or a membership
 * of today would not count. */
static bool is_open_list(const struct mail_filled *filled, const char *argument)
{
    return g_str_has_prefix(argument, "missing") && !effect_has_value(&filled->mail, "closed-on");
}

/* Appends how to pay to the list of what is missing, so that an association's own texts have it
 * too. */
static void add_how_to_pay(const struct courier *courier, const struct mail_look *look,
                           struct mail_filled *filled, const char *argument)
{
    if (effect_value(&filled->mail, "owes-fee") && is_open_list(filled, argument))
        write_how_to_pay("\n\n", look, page_with_cards(courier, look, filled),
                         &filled->texts[filled->count]);
}

/* Begins the list of what is missing with our page's button, unless people renew on a page of the association's. */
static void add_sending(const struct mail_look *look, struct mail_filled *filled,
                        const char *argument)
{
    if (effect_value(&filled->mail, "unsent") && is_open_list(filled, argument) &&
        !look->branding.contact.renewal_url[0])
        wf_buffer_format(&filled->texts[filled->count], "- %s\n",
                         wf_in(look->locale, TEXT_SEND_RENEWAL));
}

/* The link for joining follows a list that asks for a membership.  The argument holds the list in English. */
static void add_how_to_join(const struct mail_look *look, struct mail_filled *filled,
                            const struct effect_argument *argument)
{
    const char *link = look->branding.paying.join_link;
    if (link[0] && is_open_list(filled, argument->name) && strstr(argument->value, "membership"))
        wf_buffer_format(&filled->texts[filled->count], "\n\n%s\n%s",
                         wf_in(look->locale, TEXT_HOW_TO_JOIN), link);
}

/* The fixed start of a list item, to find it by.  `words` is from standing_letter_texts.def. */
static char *start_of_item(const char *locale, const char *words)
{
    const char *item = wf_in(locale, words);
    return g_strdup_printf("- %.*s", (int)strcspn(item, "{"), item);
}

/* After a deadline has moved, the form may be sent after the due date.  This adds to the list that
 * membership must then last until the form is sent. */
static void extend_membership(const char *locale, struct wf_buffer *list)
{
    g_autofree char *start = start_of_item(locale, "membership through {{date}}");
    g_autofree char *form_day_item =
        start_of_item(locale, "a renewed membership if the form is sent after {{date}}");
    if (strstr(wf_buffer_string(list), form_day_item))
        return;
    g_auto(GStrv) lines = g_strsplit(wf_buffer_string(list), "\n", -1);
    wf_buffer_clear(list);
    for (char **line = lines; *line; line++) {
        wf_buffer_format(list, "%s%s", line == lines ? "" : "\n", *line);
        if (g_str_has_prefix(*line, start))
            wf_buffer_format(list, " (%s)", wf_in(locale, TEXT_OR_FORM_DAY));
    }
}

static void add_arguments(const struct courier *courier, const struct mail_letter *letter,
                          struct mail_filled *filled)
{
    const char *locale = letter->look->locale;
    for (int32_t i = 0; i < filled->mail.argument_count && i < EFFECT_ARGUMENTS_MAX; i++) {
        const struct effect_argument *argument = &filled->mail.arguments[i];
        bool is_unsealed_words = letter->words && strcmp(argument->name, "sealed-words") == 0;
        g_autofree char *whole = value_in(locale, &filled->mail, argument);
        const char *value = is_unsealed_words ? letter->words : whole;
        if (strcmp(argument->name, "by-hand") == 0 && leads_to_own_page(letter))
            value = TEXT_ANSWER_ON_OWN_PAGE;
        add_sending(letter->look, filled, argument->name);
        if (g_str_has_prefix(locale, "es") && names_categories(argument->name))
            write_categories_in_spanish(value, &filled->texts[filled->count]);
        else
            write_argument(value, locale, &filled->texts[filled->count]);
        if (letter->news.has_moved && g_str_has_prefix(filled->mail.template_name, "renewal-"))
            extend_membership(locale, &filled->texts[filled->count]);
        add_how_to_pay(courier, letter->look, filled, argument->name);
        add_how_to_join(letter->look, filled, argument);
        filled->values[filled->count++].name = is_unsealed_words ? "words" : argument->name;
    }
}

static const struct mail_template *template_of(const struct mail_look *look)
{
    return look->own.text ? &look->own : look->standard;
}

/* Writes the notes that open a delayed letter, such as its date of writing or that its deadline has passed. */
static void write_notes(const struct courier *courier, const struct mail_letter *letter,
                        const char *contact, struct wf_buffer *body)
{
    const struct mail_look *look = letter->look;
    const struct effect *effect = letter->effect;
    if (letter->news.is_overtaken || letter->news.lacks_original)
        wf_buffer_format(
            body, "%s\n",
            wf_in(look->locale, letter->news.is_overtaken ? TEXT_OVERTAKEN : TEXT_NO_ORIGINAL));
    if (letter->news.is_old || letter->news.is_changed) {
        wf_time written = effect->asked ? MIN(effect->asked, effect->requested) : effect->requested;
        wf_date day = local_day(courier, look, written);
        wf_format_text(body, wf_in(look->locale, TEXT_WRITTEN_ON),
                       {"date", wf_day(look->locale, day)});
        wf_buffer_text(body, "\n");
    }
    if (letter->news.has_passed) {
        wf_buffer_format(body, "%s\n", wf_in(look->locale, TEXT_DAY_PASSED));
    } else if (letter->news.missed_on) {
        wf_format_text(body, wf_in(look->locale, TEXT_DAY_MISSED),
                       {"date", wf_day(look->locale, letter->news.missed_on)},
                       {"contact", contact});
        wf_buffer_text(body, "\n");
    }
}

/* Names the check, in every letter that can tell of a returned one.  The amount is only the recipient's part, since one
 * check can pay for several people, and the check is never called theirs. */
static void write_returned_check(const struct mail_letter *letter, struct wf_buffer *out)
{
    const char *locale = letter->look->locale,
               *amount = effect_value(&letter->effect->mail, "amount"),
               *paid_on = effect_value(&letter->effect->mail, "paid-on");
    wf_date date;
    if (!strstr(letter->look->standard->arguments, "sealed-check-number") || !amount || !paid_on ||
        !wf_date_parse(paid_on, &date))
        return;
    wf_format_text(out, wf_in(locale, TEXT_CHECK_RETURNED), {"date", wf_day(locale, date)},
                   {"amount", amount});
    if (letter->check_number && letter->check_number[0]) {
        wf_buffer_text(out, " ");
        wf_format_text(out, wf_in(locale, TEXT_CHECK_NUMBER),
                       {"number", wf_check_number_bare(letter->check_number)});
    }
    if (letter->check_writer && letter->check_writer[0]) {
        wf_buffer_text(out, " ");
        wf_format_text(out, wf_in(locale, TEXT_CHECK_WRITER), {"writer", letter->check_writer});
    }
    wf_buffer_format(out, " %s", wf_in(locale, TEXT_CHECK_NO_RECEIPT));
    const char *paid_back = effect_value(&letter->effect->mail, "paid-back");
    if (paid_back) {
        wf_buffer_text(out, " ");
        wf_format_text(out, wf_in(locale, TEXT_CHECK_PAID_BACK), {"amount", paid_back});
    }
}

struct mail_filled *mail_letter_fill(const struct courier *courier,
                                     const struct mail_letter *letter)
{
    const struct mail_look *look = letter->look;
    wf_date day = wf_time_to_utc_date(date_of(letter));
    struct mail_filled *filled = g_new0(struct mail_filled, 1);
    filled->mail = letter->effect->mail;
    if (mail_is_format1(&filled->mail))
        mail_format1_reword(&filled->mail,
                            look->association ? wf_policy_edition(look->association, day) : NULL,
                            look->locale);
#define MAIL_VALUE(symbol, placeholder, in_subject)                                                \
    filled->values[filled->count++].name = placeholder;
#include "mail_placeholders.def"
#undef MAIL_VALUE
    write_values(courier, letter, filled->texts);
    write_returned_check(letter, &filled->texts[VALUE_RETURNED_CHECK]);
    if ((effect_value(&filled->mail, "owes-fee") && is_open_list(filled, "missing")) ||
        effect_value(&filled->mail, "owed"))
        write_how_to_pay("", look, "", &filled->texts[VALUE_HOW_TO_PAY]);
    add_arguments(courier, letter, filled);
    for (size_t i = 0; i < filled->count; i++)
        filled->values[i].value = wf_buffer_string(&filled->texts[i]);
    write_notes(courier, letter, filled->values[VALUE_CONTACT].value, &filled->body);
    /* Tell an unlisted person so in a note before the text, where they read it before any mention of the registry.
     * As a note, it also keeps an association's own wording true. */
    if (is_unlisted(&filled->mail))
        wf_buffer_format(&filled->body, "%s\n\n", wf_in(look->locale, TEXT_UNLISTED));
    /* No other letter tells of the check, so an association's own wording must not lose it. */
    const char *returned = filled->values[VALUE_RETURNED_CHECK].value;
    if (returned[0] && !strstr(template_of(look)->body, "{{returned-check}}"))
        wf_buffer_format(&filled->body, "%s\n\n", returned);
    mail_template_render(template_of(look), filled->values, filled->count, &filled->subject,
                         &filled->body);
    return filled;
}

void mail_filled_free(struct mail_filled *filled)
{
    for (size_t i = 0; i < filled->count; i++)
        wf_buffer_fini(&filled->texts[i]);
    wf_buffer_fini(&filled->subject);
    wf_buffer_fini(&filled->body);
    g_free(filled);
}

static void write_html(const struct mail_look *look, struct mail_filled *filled,
                       struct wf_buffer *html)
{
    bool is_form = filled->mail.link_purpose == ENDORSE__V1__LINK_PURPOSE__LINK_PURPOSE_UNSPECIFIED;
    /* Collect the texts whose URLs we trust: the template, the association's links, and our own link values. */
    struct wf_buffer trusted = {0};
    wf_buffer_format(&trusted, "%s %s %s", template_of(look)->body, look->branding.paying.link,
                     look->branding.paying.join_link);
    for (size_t i = 0; i < filled->count; i++) {
        if (i == VALUE_WEBSITE || g_str_has_suffix(filled->values[i].name, "link"))
            wf_buffer_format(&trusted, " %s", filled->values[i].value);
    }
    mail_html_write(&(struct mail_html){.locale = look->locale,
                                        .sender = look->branding.name,
                                        .color = text_or(look->branding.color, WF_PRODUCT_COLOR),
                                        .subject = wf_buffer_string(&filled->subject),
                                        .body = wf_buffer_string(&filled->body),
                                        .trusted = wf_buffer_string(&trusted),
                                        .link = filled->values[VALUE_LINK].value,
                                        .button = wf_in(look->locale,
                                                        is_form ? TEXT_OPEN_FORM : TEXT_OPEN_LINK)},
                    html);
    wf_buffer_fini(&trusted);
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

const char *mail_sender_name(const struct courier *courier, const struct mail_look *look)
{
    return has_own_name(courier->mail_from) ? NULL : look->branding.name;
}

bool mail_letter_write(const struct courier *courier, const struct mail_letter *letter,
                       struct wf_buffer *message)
{
    const struct mail_look *look = letter->look;
    if (!look->standard)
        return false;
    struct mail_filled *filled = mail_letter_fill(courier, letter);
    struct wf_buffer html = {0};
    char reply_to[WF_EMAIL_SMTP];
    const char *sender = mail_sender_name(courier, look);
    bool takes_replies =
        look->branding.reply_to[0] && wf_email_for_smtp(look->branding.reply_to, reply_to);
    wf_time date = date_of(letter);
    int32_t offset_s =
        look->association ? wf_policy_offset(courier->policies, look->association, date) : 0;
    bool is_subscribed = strcmp(filled->mail.template_name, "registry-changed") == 0;
    write_html(look, filled, &html);
    if (courier->names_cases)
        write_case(&filled->mail, message);
    mail_message_write(
        &(struct mail_parts){.from_name = sender,
                             .from = sender ? courier->mail_address : courier->mail_from,
                             .reply_to = takes_replies ? reply_to : NULL,
                             .to = letter->address,
                             .id = letter->id,
                             .domain = courier->mail_domain,
                             .unsubscribe = is_subscribed ? filled->values[VALUE_LINK].value : NULL,
                             .date = date,
                             .offset_s = offset_s,
                             .subject = wf_buffer_bytes(&filled->subject),
                             .body = wf_buffer_bytes(&filled->body),
                             .html = wf_buffer_bytes(&html)},
        message);
    wf_buffer_fini(&html);
    mail_filled_free(filled);
    return true;
}

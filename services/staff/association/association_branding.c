/* The coordinator's pages "Name, logo, and contact", which sets how the association appears on pages and in letters,
 * and "Applicants' pages", which turns those pages on or off.  The branding is read straight from intake's store, and
 * changed by acts to intake, whose messages call it a "face".  Today, the home page, gets a line if the contact is
 * no longer a coordinator. */
#include "association_pages.h"

#include "samples/samples.h"
#include "wf_branding.h"
#include "wf_language.h"
#include "wf_text.h"
#include "wf_validate.h"

#include "association_texts.def"

enum { KILOBYTE = 1000 };

/* ---- showing ---- */

static struct wf_brandings brandings; /* for the header of every page */

void branding_name_scope(struct page *page)
{
    struct wf_clock *clock = wf_worker_clock(page->web.worker);
    if (page->policy)
        staff_scope_name(
            page,
            wf_brandings_of(&brandings, page->intake, page->policy, clock->monotonic(clock))->name);
}

void branding_today(struct page *page)
{
    if (!page->policy || page->role != STAFF_COORDINATOR)
        return;
    const json_t *left = staff_left_contacts(page);
    FOR_EACH_IN (member, left)
        staff_todo(page, &(struct staff_todo){
                             .key = page_format(page, "contact/%s", wf_text_in(member, "account")),
                             .title = page_format_text(page, TEXT_TODO_CONTACT,
                                                       {"name", wf_text_in(member, "name")}),
                             .detail = TEXT_TODO_CONTACT_DETAIL,
                             .url = staff_url(page, "/more/association"),
                             .button = TEXT_CHANGE_CONTACT});
}

static bool is_usable_logo(struct wf_bytes picture)
{
    return wf_branding_logo_type(picture) && picture.length <= WF_BRANDING_LOGO_MAX;
}

void branding_show(struct page *page)
{
    struct wf_branding branding;
    json_t *model = json_object();
    if (!staff_read_branding(page, &branding))
        page_problem(page, NULL, TEXT_BRANDING_UNREAD);
    if (strcmp(branding.reply_to, branding.contact.email) == 0)
        branding.reply_to[0] = '\0';
    if (!branding.color[0])
        (void)g_strlcpy(branding.color, WF_PRODUCT_COLOR, sizeof branding.color);
#define BRANDING_FIELD(number, field, place)                                                       \
    wf_put_text(model, "typed_" #field, branding.place);                                           \
    wf_put_text(model, "saved_" #field, branding.place);
#include "wf_branding_fields.def"
#undef BRANDING_FIELD
    wf_put_flag(model, "narrow", true);
    wf_put_flag(model, "is_english", strcmp(branding.language, "en") == 0);
    wf_put_flag(model, "is_spanish", strcmp(branding.language, "es") == 0);
    wf_put_flag(model, "browser_may_choose", page->policy->language == WF_LANGUAGE_OF_BROWSER);
    wf_put_flag(model, "was_overtaken",
                page->web.is_post && association_version_sent(page) != branding.version);
    wf_put_number(model, "version", branding.version);
    wf_put_text(model, "logo", branding.logo);
    if (is_usable_logo(page_upload(page, "logo").bytes)) {
        wf_put_text(model, "carried", page_carry_upload(page, "logo"));
        wf_put_text(model, "carried_name", page_upload(page, "logo").name);
    }
    page_show(page, "association_branding.html", TEXT_BRANDING, model);
}

void branding_send_logo(struct page *page)
{
    struct wf_buffer picture = {0};
    struct wf_error error = {0};
    if (wf_branding_logo(page->intake, page->association, &picture, &error) == 0 && picture.length)
        staff_download(page, NULL, wf_branding_logo_type(wf_buffer_bytes(&picture)),
                       wf_buffer_bytes(&picture));
    else
        page_not_found(page);
    wf_buffer_fini(&picture);
}

/* ---- saving ---- */

/* The value to store for a field: what was typed, or "" if that equals `standard` or has a problem. What equals the
 * policy is not stored, so that it keeps following the policy. */
static char *own_value(struct page *page, const char *field, const char *standard, size_t size)
{
    const char *value = page_field(page, field);
    if (value[0] && strcmp(field, "website") == 0 && !strchr(value, ':'))
        value = page_format(page, "https://%s", value);
    if (value[0] && !wf_text_is_clean(value, strlen(value), size - 1)) {
        page_problem(page, field,
                     page_format_text(page, TEXT_BAD_LINE, {"most", wf_number(size - 1)}));
        value = "";
    }
    return (char *)(strcmp(value, standard) == 0 ? "" : value);
}

static void check_texts(struct page *page, const Endorse__V1__FaceSet *set)
{
    if (set->color[0] && !wf_color_is_valid(set->color))
        page_problem(page, "color", TEXT_BAD_COLOR);
    if (set->language[0] && g_strcmp0(wf_language_known(set->language), set->language) != 0)
        page_problem(page, "language", TEXT_BAD_LANGUAGE);
    if (set->contact_name[0])
        (void)page_name_field(page, "contact_name");
    if (set->email[0])
        (void)page_address_field(page, "email");
    if (set->website[0] && !wf_text_is_url(set->website))
        page_problem(page, "website", TEXT_BAD_WEBSITE);
    if (set->reply_to[0])
        (void)page_address_field(page, "reply_to");
}

static void take_logo(struct page *page, Endorse__V1__FaceSet *set)
{
    struct wf_bytes picture = page_upload(page, "logo").bytes;
    set->drops_logo = page_field(page, "drops_logo")[0] != '\0';
    if (is_usable_logo(picture))
        set->logo = (ProtobufCBinaryData){picture.length, (uint8_t *)picture.data};
    else if (wf_branding_logo_type(picture))
        page_problem(
            page, "logo",
            page_format_text(page, TEXT_LARGE_LOGO,
                             {"size", wf_number((picture.length + KILOBYTE - 1) / KILOBYTE)},
                             {"most", wf_number(WF_BRANDING_LOGO_MAX / KILOBYTE)}));
    else if (picture.length)
        page_problem(page, "logo", TEXT_BAD_LOGO);
}

void branding_save(struct page *page)
{
    Endorse__V1__FaceSet set = ENDORSE__V1__FACE_SET__INIT;
    struct wf_branding standard;
    char readable[WF_COLOR];
    wf_branding_default(page->policy, &standard);
    (void)g_strlcpy(standard.color, WF_PRODUCT_COLOR, sizeof standard.color);
    standard.reply_to[0] = '\0';
#define BRANDING_FIELD(number, field, place)                                                       \
    set.field = own_value(page, #field, standard.place, sizeof standard.place);
#include "wf_branding_fields.def"
#undef BRANDING_FIELD
    set.version = association_version_sent(page);
    take_logo(page, &set);
    check_texts(page, &set);
    staff_record(page, &(struct staff_record_entry){.what = TEXT_BRANDING_RECORD});
    struct page_call call = {.message = WF_MESSAGE_FACE_SET,
                             .to = page_format(page, "intake/face/%s", page->association),
                             .payload = &set.base};
    if (!page_act(page, &call)->is_ok) {
        branding_show(page);
        return;
    }
    memset(&brandings, 0, sizeof brandings); /* so that the header shows the new name at once */
    wf_color_on_light(set.color, readable);
    page_done(page, staff_url(page, "/more/association"),
              g_ascii_strcasecmp(readable, set.color) == 0 ? TEXT_BRANDING_SAVED
                                                           : TEXT_BRANDING_DARKENED);
}

/* ---- the applicants' pages ---- */

static bool switch_own_pages(struct page *page, bool is_on)
{
    staff_record(page, &(struct staff_record_entry){.what = is_on ? TEXT_OWN_PAGES_ON_RECORD
                                                                  : TEXT_OWN_PAGES_OFF_RECORD});
    struct page_call call = {.message =
                                 is_on ? WF_MESSAGE_OWN_PAGES_OPENED : WF_MESSAGE_OWN_PAGES_CLOSED,
                             .data = json_object(),
                             .to = page_format(page, "intake/face/%s", page->association)};
    return page_act(page, &call)->is_ok;
}

void own_pages_form(struct page *page)
{
    struct wf_branding branding;
    bool turns_on = strcmp(page_field(page, "pages"), "on") == 0;
    if (page->web.is_post && (turns_on || strcmp(page_field(page, "pages"), "off") == 0) &&
        switch_own_pages(page, turns_on)) {
        page_done(page, staff_url(page, "/more/own-pages"),
                  turns_on ? TEXT_OWN_PAGES_ON : TEXT_OWN_PAGES_OFF);
        return;
    }
    const json_t *found = samples_ask(page);
    const char *samples = wf_text_in(found, "names");
    if (page_is_waiting(page))
        return;
    bool is_read = staff_read_branding(page, &branding);
    if (!is_read)
        page_problem(page, NULL, TEXT_BRANDING_UNREAD);
    page_show(page, "association_own_pages.html", TEXT_OWN_PAGES,
              json_pack("{sb sb ss* sb sb sb sb}", "narrow", true, "waits",
                        wf_flag_in(found, "waits"), "samples", samples[0] ? samples : NULL,
                        "is_known", is_read, "is_on", branding.has_own_pages, "says_how_to_pay",
                        branding.paying.text[0] || branding.paying.link[0], "has_contact",
                        branding.contact.email[0] || branding.contact.phone[0]));
}

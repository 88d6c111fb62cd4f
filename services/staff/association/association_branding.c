/* The page "Name, logo, and contact". */
#include "association_pages.h"

#include "wf_branding.h"
#include "wf_language.h"
#include "wf_text.h"
#include "wf_validate.h"

#include "endorse/v1/face.pb-c.h"

#include <glib.h>
#include <stdlib.h>

#include "association_texts.def"

enum { KILOBYTE = 1000 };

/* ---- showing ---- */

static struct wf_faces faces; /* for the header of every page */

void face_name_place(struct staff_page *page)
{
    struct wf_clock *clock = wf_worker_clock(page->worker);
    if (page->policy)
        staff_place_name(
            page, wf_faces_of(&faces, page->intake, page->policy, clock->monotonic(clock))->name);
}

static bool read_face(struct staff_page *page, struct wf_face *face)
{
    struct wf_error error = {0};
    return wf_face_read(page->intake, page->policy, face, &error) == 0 ||
           (wf_store_reconnect(page->intake, &error) == 0 &&
            wf_face_read(page->intake, page->policy, face, &error) == 0);
}

static bool is_usable_logo(struct wf_bytes picture)
{
    return wf_face_logo_type(picture) && picture.length <= WF_FACE_LOGO_MAX;
}

static uint32_t version_sent(struct staff_page *page)
{
    return (uint32_t)strtoul(staff_field(page, "version"), NULL, 10);
}

void face_show(struct staff_page *page)
{
    struct wf_face face;
    json_t *model = json_object();
    if (!read_face(page, &face))
        staff_problem(page, NULL, TEXT_FACE_UNREAD);
    if (strcmp(face.reply_to, face.contact.email) == 0)
        face.reply_to[0] = '\0';
    if (!face.color[0])
        (void)g_strlcpy(face.color, WF_PRODUCT_COLOR, sizeof face.color);
#define FACE_FIELD(number, field, place)                                                           \
    model_text(model, "typed_" #field, face.place);                                                \
    model_text(model, "saved_" #field, face.place);
#include "wf_branding_fields.def"
#undef FACE_FIELD
    model_flag(model, "narrow", true);
    model_flag(model, "is_english", strcmp(face.language, "en") == 0);
    model_flag(model, "is_spanish", strcmp(face.language, "es") == 0);
    model_flag(model, "browser_may_choose", page->policy->language == WF_LANGUAGE_OF_BROWSER);
    model_flag(model, "was_overtaken", page->is_post && version_sent(page) != face.version);
    model_number(model, "version", face.version);
    model_text(model, "logo", face.logo);
    if (is_usable_logo(staff_upload(page, "logo").bytes)) {
        model_text(model, "carried", staff_carry_upload(page, "logo"));
        model_text(model, "carried_name", staff_upload(page, "logo").name);
    }
    staff_show(page, "association_branding.html", TEXT_FACE, model);
}

void face_send_logo(struct staff_page *page)
{
    struct wf_buffer picture = {0};
    struct wf_error error = {0};
    if (wf_face_logo(page->intake, page->association, &picture, &error) == 0 && picture.length)
        staff_download(page, NULL, wf_face_logo_type(wf_buffer_bytes(&picture)),
                       wf_buffer_bytes(&picture));
    else
        staff_not_found(page);
    wf_buffer_fini(&picture);
}

/* ---- saving ---- */

/* What equals the policy is not stored, so that it keeps following the policy. */
static char *own_value(struct staff_page *page, const char *field, const char *standard,
                       size_t size)
{
    const char *value = staff_field(page, field);
    if (value[0] && strcmp(field, "website") == 0 && !strchr(value, ':'))
        value = staff_format(page, "https://%s", value);
    if (value[0] && !wf_text_is_clean(value, strlen(value), size - 1)) {
        staff_problem(page, field, staff_say(page, TEXT_BAD_LINE, {"most", wf_number(size - 1)}));
        value = "";
    }
    return (char *)(strcmp(value, standard) == 0 ? "" : value);
}

static void check_texts(struct staff_page *page, const Endorse__V1__FaceSet *set)
{
    if (set->color[0] && !wf_color_is_valid(set->color))
        staff_problem(page, "color", TEXT_BAD_COLOR);
    if (set->language[0] && g_strcmp0(wf_language_known(set->language), set->language) != 0)
        staff_problem(page, "language", TEXT_BAD_LANGUAGE);
    if (set->email[0] && !wf_email_is_valid(set->email))
        staff_problem(page, "email", TEXT_BAD_EMAIL);
    if (set->website[0] && !wf_text_is_url(set->website))
        staff_problem(page, "website", TEXT_BAD_WEBSITE);
    if (set->reply_to[0] && !wf_email_is_valid(set->reply_to))
        staff_problem(page, "reply_to", TEXT_BAD_EMAIL);
}

static void take_logo(struct staff_page *page, Endorse__V1__FaceSet *set)
{
    struct wf_bytes picture = staff_upload(page, "logo").bytes;
    set->drops_logo = staff_field(page, "drops_logo")[0] != '\0';
    if (is_usable_logo(picture))
        set->logo = (ProtobufCBinaryData){picture.length, (uint8_t *)picture.data};
    else if (wf_face_logo_type(picture))
        staff_problem(page, "logo",
                      staff_say(page, TEXT_LARGE_LOGO,
                                {"size", wf_number((picture.length + KILOBYTE - 1) / KILOBYTE)},
                                {"most", wf_number(WF_FACE_LOGO_MAX / KILOBYTE)}));
    else if (picture.length)
        staff_problem(page, "logo", TEXT_BAD_LOGO);
}

void face_save(struct staff_page *page)
{
    Endorse__V1__FaceSet set = ENDORSE__V1__FACE_SET__INIT;
    struct wf_face standard;
    char readable[WF_COLOR];
    wf_face_default(page->policy, &standard);
    (void)g_strlcpy(standard.color, WF_PRODUCT_COLOR, sizeof standard.color);
    standard.reply_to[0] = '\0';
#define FACE_FIELD(number, field, place)                                                           \
    set.field = own_value(page, #field, standard.place, sizeof standard.place);
#include "wf_branding_fields.def"
#undef FACE_FIELD
    set.version = version_sent(page);
    take_logo(page, &set);
    check_texts(page, &set);
    staff_deed(page, &(struct staff_deed){.what = TEXT_FACE_DEED});
    struct staff_call call = {.message = WF_MESSAGE_FACE_SET,
                              .to = staff_format(page, "intake/face/%s", page->association),
                              .payload = &set.base};
    if (!staff_act(page, &call)->is_ok) {
        face_show(page);
        return;
    }
    memset(&faces, 0, sizeof faces);
    wf_color_on_light(set.color, readable);
    staff_done(page, staff_url(page, "/more/association"),
               g_ascii_strcasecmp(readable, set.color) == 0 ? TEXT_FACE_SAVED : TEXT_FACE_DARKENED);
}

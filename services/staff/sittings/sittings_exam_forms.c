/* The menus in which a registrar chooses an exam form, that is, the version of the exam that examinees get.  A page
 * that schedules examinees has one menu for each association and category among them.  `form` in this file is the web
 * form, and the menus are kept in its fact "menus". */
#include "sittings.h"

#include "sittings_texts.def"

static const char *key_of(struct page *page, const json_t *examinee)
{
    return page_format(page, "form-%s-%s", wf_text_in(examinee, "association"),
                       wf_text_in(examinee, "category"));
}

static json_t *menu_of(const struct staff_form *form, const json_t *examinee)
{
    return wf_array_find(json_object_get(form->facts, "menus"), "key",
                         key_of(form->page, examinee));
}

static json_t *add_menu(const struct staff_form *form, const json_t *examinee, const char *on)
{
    json_t *offers =
        staff_ask_list(form->page, WF_MESSAGE_ESSAYS_ASKED, "intake",
                       json_pack("{s:s s:s s:i s:s}", "view", "offers", "association",
                                 wf_text_in(examinee, "association"), "categoryNumber",
                                 (int)wf_number_in(examinee, "categoryNumber"), "on", on));
    bool is_first_scheduling = staff_form_is(form, "schedule") && !wf_flag_in(examinee, "canMove");
    json_t *choices = json_array();
    FOR_EACH_IN (offer, json_object_get(offers, "rows")) {
        const char *name = wf_text_in(offer, "name");
        wf_put_flag(staff_add_choice(choices, name, wf_text_in(offer, "label")), "is_proposed",
                    is_first_scheduling && strcmp(name, wf_text_in(offers, "proposed")) == 0);
    }
    json_t *menu = json_pack("{s:s s:s s:s s:o s:b}", "key", key_of(form->page, examinee),
                             "endorsement", wf_text_in(examinee, "endorsement"), "belongs_to",
                             wf_text_in(examinee, "belongs_to"), "choices", choices, "is_new",
                             is_first_scheduling);
    wf_put_flag(menu, "is_required", staff_form_is(form, "choose"));
    wf_append(json_object_get(form->facts, "menus"), menu);
    return menu;
}

void sittings_offer_forms(const struct staff_form *form, const json_t *examinee, const char *on)
{
    if (form->row[1].message != WF_MESSAGE_EXAM_SCHEDULED)
        return;
    if (!json_object_get(form->facts, "menus"))
        wf_put(form->facts, "menus", json_array());
    json_t *menu = menu_of(form, examinee);
    if (!menu)
        menu = add_menu(form, examinee, on);
    json_t *failed = wf_array_find(json_object_get(menu, "choices"), "value",
                                   wf_text_in(examinee, "failedForm"));
    if (failed)
        wf_put_flag(failed, "is_repeated", true);
}

/* Intake judges the choice, so it need not be on the menu anymore. */
const char *sittings_chosen_form(const struct staff_form *form, const json_t *examinee)
{
    json_t *menu = menu_of(form, examinee);
    if (!menu)
        return "";
    const char *key = key_of(form->page, examinee), *name = page_field(form->page, key);
    bool is_valid = name[0] ? wf_id_is_valid(name) : !staff_form_is(form, "choose");
    if (!is_valid && !wf_text_in(menu, "problem")[0]) {
        page_problem(form->page, key, TEXT_CHOOSE_FORM);
        wf_put_text(menu, "problem", page_error_of(form->page, key));
        wf_put_text(menu, "marks", page_invalid_of(form->page, key));
    }
    json_t *choice = wf_array_find(json_object_get(menu, "choices"), "value", name);
    if (choice)
        wf_put_text(menu, "chosen", wf_text_in(choice, "label"));
    return is_valid ? name : "";
}

/* A sitting's day opens its forms to the registrar, so the Record says when that happens at once. */
static void note_opened_forms(struct staff_form *form)
{
    struct page *page = form->page;
    wf_date on = sittings_date(wf_text_in(form->data, "sittingOn"));
    const char *label = "";
    size_t count = 0;
    if (!on || on > page->today)
        return;
    FOR_EACH_IN (menu, json_object_get(form->facts, "menus")) {
        if (wf_text_in(menu, "chosen")[0] && count++ == 0)
            label = wf_text_in(menu, "chosen");
    }
    form->reason = page_format_text(page, TEXT_FORMS_OPENED, {"date", staff_day(page, on)},
                                    {"form", count == 1 ? label : ""});
}

/* In a form for many, the facts are no examinee, and each row has its own choice. */
static void read_exam_form(struct staff_form *form, const struct staff_row *row)
{
    wf_put_optional(form->data, row->name, sittings_chosen_form(form, form->facts));
    note_opened_forms(form);
}
const struct staff_field exam_form_field = {.read = read_exam_form};

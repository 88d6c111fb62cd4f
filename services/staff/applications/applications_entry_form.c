/* The types of fields that the forms for an application's entries use (applications_forms.def): a work week, competencies, a day or
 * a month, and so on.  A field's reader puts what was typed into `form->data`, the act that is being filled.  In an
 * edit, the fact "as_sent" is the entry as it is on record, and applications_start_edit() makes the fields' first values from
 * it. */
#include "applications.h"

#include "import_typed.h"
#include "wf_category_names.h"

#include "applications_texts.def"

enum { FIGURE_MAX = 64 };

static bool is_field(const struct staff_row *row)
{
    return row->kind == STAFF_FIELD;
}

static bool is_asked(const struct staff_row *rows, const char *member)
{
    for (const struct staff_row *row = rows; is_field(row); row++) {
        if (strcmp(row->name, member) == 0 || strcmp(row->source, member) == 0)
            return true;
    }
    return false;
}

/* An edit replaces the whole entry, so what a portal sent and the form does not ask goes along. */
static void read_edited(struct staff_form *form, const struct staff_row *row)
{
    json_t *sent = json_object_get(form->facts, "as_sent"), *value = NULL;
    const char *member = NULL;
    json_object_foreach(sent, member, value)
    {
        if (!is_asked(row + 1, member))
            wf_put(form->data, member, json_incref(value));
    }
    wf_put_text(form->data, row->name, wf_text_in(sent, row->name));
    wf_put_flag(form->data, "replaces", true);
}

/* Codes that are not on the list have no box, and stay: the category may change back. */
static void read_competencies(struct staff_form *form, const struct staff_row *row)
{
    json_t *codes = json_copy(page_fields(form->page, row->name));
    (void)json_array_extend(codes, json_object_get(form->facts, "unknownCompetencies"));
    wf_put(form->data, row->name, codes);
}

static json_t *competency_choices(const struct staff_form *form, const struct staff_row *row)
{
    struct page *page = form->page;
    json_t *items = applications_competencies(page);
    applications_check_competencies(items, page->web.is_post
                                               ? page_fields(page, row->name)
                                               : json_object_get(form->facts, row->name));
    return applications_areas(items);
}

static void read_week(struct staff_form *form, const struct staff_row *row)
{
    if (staff_typed(form, row, FIGURE_MAX)[0])
        import_put_week(form->data,
                        page_hours_field(form->page, row->name,
                                         (struct wf_plausible_hours){.of = WF_HOURS_WORK_WEEK}));
}

/* Of a range, this takes the last day, on which a training was completed. */
static void read_day_or_month(struct staff_form *form, const struct staff_row *row)
{
    struct page *page = form->page;
    if (!staff_typed(form, row, FIGURE_MAX)[0])
        return;
    struct wf_typed typed =
        page_written_days_field(page, row->name, page_days(page, WF_CAREER), page->locale);
    wf_put_text(form->data, row->name, staff_iso(page, typed.days.last));
    wf_put_flag(form->data, "monthOnly", typed.is_month);
}

/* Handles supervision that is longer than the months in which hours must fall. Unless "undivided" is checked, it
 * shortens the entry to those months and the typed "hours_within". The rest becomes a second entry in the fact
 * "division", which applications_send_divided() sends. A return is not divided. */
static void read_division(struct staff_form *form, const struct staff_row *row)
{
    struct page *page = form->page;
    int category = wf_category_find(wf_text_in(form->facts, "entered_category"));
    int32_t months = staff_edition(page)->categories[category].rsc_months_max;
    struct import_division last = import_division_of(form->data, months, NULL);
    (void)row;
    if (!last.from || wf_text_in(form->facts, "entered_return")[0])
        return;
    const char *from = staff_day(page, last.from), *until = staff_day(page, last.until);
    json_t *earlier = json_object();
    wf_put(form->facts, "division",
           json_pack("{s:s s:s s:s s:o}", "first_day", from, "last_day", until, "even",
                     wf_hundredths(last.even, "", ""), "earlier", earlier));
    if (!page_field(page, "undivided")[0] &&
        !import_divide(form->data, last.from, page_field(page, "hours_within"),
                       page_format(page, "%s-2", wf_text_in(form->facts, "new_id")), earlier))
        page_problem(
            page, "hours_within",
            page_format_text(
                page, TEXT_DIVIDE, {"months", wf_number(months)}, {"from", from}, {"until", until},
                {"hours", wf_hundredths(wf_number_in(form->data, "hoursHundredths"), "", "")}));
}

bool applications_send_divided(struct staff_form *form, struct page_call call)
{
    json_t *earlier = json_object_get(json_object_get(form->facts, "division"), "earlier");
    return staff_form_act(form, call)->is_ok &&
           (json_object_size(earlier) == 0 ||
            staff_form_act(form, (struct page_call){.message = call.message,
                                                    .data = json_copy(earlier),
                                                    .number = 1})
                ->is_ok);
}

const struct staff_field week_field = {read_week, "text", true, .is_decimal = true};
const struct staff_field day_or_month_field = {read_day_or_month, .input = "text"};
const struct staff_field division_field = {.read = read_division};
const struct staff_field detail_field = {staff_read_text, .input = "text"};
const struct staff_field description_field = {staff_read_text, .section = "is_prose"};
const struct staff_field edited_field = {.read = read_edited};
const struct staff_field competencies_field = {read_competencies, .choices = competency_choices,
                                               .section = "is_competencies"};

void applications_start_edit(const struct staff_form *form)
{
    const json_t *sent = json_object_get(form->facts, "as_sent");
    json_t *entered = json_object();
    /* The fields begin after the form's own row and its act's. */
    for (const struct staff_row *row = form->row + 2; is_field(row); row++) {
        json_t *codes = json_object_get(form->facts, row->name);
        if (row->type == &competencies_field)
            wf_put(entered, row->name, codes ? json_incref(codes) : json_array());
        else if (g_strcmp0(row->type->section, "is_person") == 0)
            wf_put_text(entered, row->name, wf_text_in(form->facts, "provider_name"));
        else if (row->type == &flag_field && !wf_flag_in(sent, row->name))
            wf_put_text(entered, row->name, "");
        else
            wf_put_text(entered, row->name,
                        page_own(form->page, import_as_typed(sent, row->name, form->page->locale)));
    }
    wf_put(form->facts, "as_entered", entered);
    wf_put_text(form->facts, "typed_name", wf_text_in(form->facts, "provider_name"));
}

/* Removes a paper renewal with all its parts.  The standing remembers which those are, from the act that
 * paper_announce() sends before them. */
#include "checks.h"

#include "people/people.h"
#include "people/people_form.h"

#include "checks_texts.def"
#include "people/people_texts.def"

static const json_t *paper_of(const struct staff_form *form)
{
    return json_object_get(person_of(form), "paper");
}

static bool is_part(const json_t *paper, const json_t *entry)
{
    return paper && g_str_has_prefix(wf_text_in(entry, "id"), wf_text_in(paper, "id"));
}

static void put_day(struct page *page, json_t *data, const char *member, wf_date day)
{
    if (day > 0)
        wf_put_text(data, member, staff_iso(page, day));
}

/* Sends the act that tells the standing the paper's ID and the membership before and after it. It is a side act,
 * since a form whose first part is refused has saved nothing. Its refusal is ignored, because that part is then
 * refused too. */
bool paper_announce(struct staff_form *form, struct page_call call)
{
    struct page *page = form->page;
    const json_t *person = person_of(form);
    wf_put_text(call.data, "paperId", checks_key(page, "paper"));
    if (page_field(page, "until")[0])
        put_day(page, call.data, "memberUntilOn",
                page_date_field(page, "until", page_days(page, WF_ANY_DAY)));
    if (!wf_flag_in(person, "isMemberElsewhere"))
        put_day(page, call.data, "formerMemberUntilOn", people_int(person, "memberUntil"));
    wf_put_text(call.data, "association", page->association);
    call.to = page_format(page, "intake/person/%s", form->id);
    if (!page_has_problems(page) && !page_is_waiting(page))
        return page_side_act(page, &call)->has_come;
    json_decref(call.data);
    return false;
}

/* ---- removing ---- */

/* Fills the act that removes the whole paper, unless the form names only an "entry". The field holds the ID of the
 * paper that was shown, so that an old page cannot remove a newer one. */
static void read_whole(struct staff_form *form, const struct staff_row *row)
{
    struct page *page = form->page;
    const json_t *paper = paper_of(form);
    const char *whole = page_field(page, row->field);
    if (!whole[0] && page_field(page, "entry")[0])
        return;
    if (!paper || !staff_is(paper, "id", whole)) {
        page_problem(page, NULL, TEXT_PAPER_GONE);
        return;
    }
    wf_put_text(form->data, "paperId", whole);
    put_day(page, form->data, "datedOn", people_int(paper, "on"));
    if (people_int(paper, "memberUntil") == people_int(person_of(form), "memberUntil"))
        put_day(page, form->data, "memberUntilOn", people_int(paper, "memberUntil"));
    put_day(page, form->data, "formerMemberUntilOn", people_int(paper, "formerMemberUntil"));
    form->done = TEXT_PAPER_REMOVED;
}

const struct staff_field paper_whole_field = {.read = read_whole};

bool paper_remove_form_alone(struct staff_form *form, struct page_call call)
{
    if (!page_field(form->page, "whole")[0])
        return staff_form_act(form, call)->is_ok;
    json_decref(call.data);
    return true;
}

/* ---- the page ---- */

void paper_add_undo_facts(const struct staff_form *form)
{
    struct page *page = form->page;
    const json_t *paper = paper_of(form), *person = person_of(form);
    const json_t *hours = json_object_get(person, "hours");
    const json_t *check =
        wf_array_find(json_object_get(person, "payments"), "id", wf_text_in(paper, "id"));
    bool is_about_form = page_field(page, "entry")[0] != '\0';
    if (!paper || (is_about_form && !wf_flag_in(paper, "hasForm")))
        return;
    json_t *model = json_deep_copy(paper);
    int64_t hundredths = 0;
    FOR_EACH_IN (entry, hours)
        hundredths +=
            is_part(paper, entry) ? people_int(entry, "training") + people_int(entry, "rsc") : 0;
    wf_put_text(model, "paper_id", wf_text_in(paper, "id"));
    wf_put_text(model, "paper_day", people_day(page, paper, "on"));
    wf_put_text(model, "paper_member", people_day(page, paper, "memberUntil"));
    wf_put_text(model, "paper_check",
                check ? staff_money(page, wf_required_number(check, "amount")) : "");
    wf_put_text(model, "paper_hours",
                hundredths ? wf_hundredths(hundredths, TEXT_HOUR, TEXT_HOURS) : "");
    wf_put(form->facts, "paper", model);
}

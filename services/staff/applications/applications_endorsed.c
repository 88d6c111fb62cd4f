/* The facts for the forms on which a coordinator says whether a rater or a provider of supervision is an endorsed
 * professional.  That person is the "named" one.  applications_add_named() asks intake for the periods in which they count as
 * endorsed, and for people on a registry who may be the same person ("suggested").  The form's fields start with what
 * the application claims about them.
 * See intake/SPEC.md, "Endorsements of raters and providers". */
#include "applications.h"

#include "people/people.h"

#include "wf_category_names.h"
#include "wf_names.h"

#include "applications_texts.def"

enum { TYPED_MAX = 254 };

bool applications_is_about_named(const char *form)
{
    static const char *const forms[] = {"confirm", "unverify",   "link",  "unlink", "deny",
                                        "undeny",  "vet-person", "unvet", NULL};
    return g_strv_contains(forms, form);
}

/* Turns the typed name into the ID of an endorsed person. If it is still the name of the chosen suggestion, that
 * person is taken, even if someone else has that name too. */
static void read_endorsed(struct staff_form *form, const struct staff_row *row)
{
    const json_t *named = json_object_get(form->facts, "about_named"),
                 *chosen = json_object_get(named, "chosen");
    /* The button that confirms a pick sends no name. */
    if (wf_text_in(named, "picked_by")[0] && json_is_object(chosen) &&
        !json_object_get(form->page->web.fields, row->field)) {
        wf_put_text(form->data, row->name, wf_text_in(chosen, "id"));
        return;
    }
    const char *typed = staff_typed(form, row, TYPED_MAX), *problem = NULL;
    const char *id = !typed[0] ? NULL
                     : staff_is(chosen, "name", typed)
                         ? wf_text_in(chosen, "id")
                         : people_supervisor(form->page, typed, &problem);
    if (id && !id[0])
        page_problem(form->page, row->field, TEXT_NO_ONE_ENDORSED);
    wf_put_optional(form->data, row->name, id);
}

const struct staff_field endorsed_field = {read_endorsed, .input = "text"};

static void add_words(struct page *page, json_t *person)
{
    const json_t *periods = json_object_get(person, "periods");
    if (!json_is_object(person))
        return;
    wf_put_text(person, "name", applications_person(page, wf_text_in(person, "id")));
    wf_put_text(person, "email", staff_email(page, wf_text_in(person, "id")));
    FOR_EACH_IN (one, periods) {
        int category = people_int(one, "category"), line = people_int(one, "ageLine");
        const char *from = staff_iso(page, people_int(one, "from"));
        wf_put_text(one, "title", category ? people_title(page, one) : "");
        wf_put_text(one, "first", people_day(page, one, "from"));
        wf_put_text(one, "last", people_day(page, one, "until"));
        wf_put_text(one, "key",
                    page_format(page, "%s-%s",
                                category ? people_kind(page, category, line) : "vetted", from));
        wf_put(one, "held",
               json_pack("{s:s s:s s:s}", "held_category", wf_category_code(category), "held_line",
                         wf_age_line_code(line), "held_from", from));
    }
}

/* The names of the applicant and other raters that are like this one.  Anyone can get a second record by
 * using another address. */
static json_t *namesakes_of(const json_t *file, const json_t *named)
{
    const json_t *raters = json_object_get(file, "raters");
    const char *name = wf_text_in(named, "name");
    json_t *id = json_object_get(file, "named_id"), *names = json_array();
    if (wf_names_lead_to_one(name, wf_text_in(file, "applicant_name")))
        (void)json_array_append(names, json_object_get(file, "applicant_name"));
    for (size_t i = 0; staff_find(raters, "rater_id", id) && i < json_array_size(raters); i++) {
        const json_t *rater = json_array_get(raters, i);
        if (!json_equal(json_object_get(rater, "rater_id"), id) &&
            !wf_flag_in(rater, "is_canceled") && !wf_flag_in(rater, "discounted") &&
            wf_names_lead_to_one(name, wf_text_in(rater, "rater_name")))
            (void)json_array_append(names, json_object_get(rater, "rater_name"));
    }
    return names;
}

/* The form starts with what the application says, from the first day of their hours, or else the day of their rating.
 * If renewers wait with earlier hours, it starts with those. */
static json_t *claim_of(struct page *page, const json_t *file, const char *person)
{
    const json_t *entries = json_object_get(file, "entries");
    /* The link's day does not come back with the form, which must not take that for a newer change. */
    const char *category = "", *since = page_field(page, page->web.is_post ? "fromOn" : "since");
    FOR_EACH_IN (entry, entries) {
        const char *from = wf_text_in(entry, "provided_from");
        if (!staff_is(entry, "provider_id", person) || wf_flag_in(entry, "dropped"))
            continue;
        since = !since[0] || strcmp(from, since) < 0 ? from : since;
        if (!category[0] || staff_is(entry, "entry", page_field(page, "item")))
            category = wf_text_in(entry, "provided_as");
    }
    const json_t *rater =
        staff_find(json_object_get(file, "raters"), "rater_id", json_object_get(file, "named_id"));
    const char *waiting = wf_text_in(json_object_get(file, "hours_waiting"), "waiting_since");
    since = since[0] ? since : wf_text_in(rater, "rated_on");
    /* Hours that came in while the form was open must not move a day that the coordinator has checked. */
    if (waiting[0] && page->web.is_post && page_field(page, "fromOn")[0])
        since = page_field(page, "fromOn");
    else if (waiting[0] && (!since[0] || strcmp(waiting, since) < 0))
        since = waiting;
    return json_pack("{s:s s:s}", "category", category, "fromOn", since);
}

/* A form that is sent with only a reason confirms what the application says. */
static void take_claim(struct page *page, json_t *claim)
{
    const char *name = NULL;
    json_t *value = NULL;
    json_object_foreach(claim, name, value)
    {
        if (page->web.is_post && !json_object_get(page->web.fields, name))
            wf_put(page->web.fields, name, json_pack("[O]", value));
    }
}

bool applications_add_named(struct page *page, json_t *facts, const char *person, const char *forms)
{
    json_t *named =
        applications_ask_list(page, json_pack("{s:s s:s s:O*}", "view", "endorsed", "named", person,
                                              "involved", json_object_get(facts, "involved")));
    /* Hours wait only until the first answer. */
    bool is_unanswered = json_array_size(json_object_get(named, "periods")) == 0 &&
                         !json_is_object(json_object_get(named, "linked")) &&
                         !wf_flag_in(named, "is_denied");
    if (!named || (is_unanswered && !applications_add_waiting(page, facts, person)))
        return false;
    const json_t *suggested = json_object_get(named, "suggested");
    const json_t *item = page_keep(page, json_string(page_field(page, "item")));
    bool is_pick = wf_text_in(named, "picked_by")[0];
    json_t *chosen = is_pick ? json_array_get(suggested, 0) : staff_find(suggested, "id", item);
    wf_put_text(facts, "named_id", person);
    applications_add_link_outlook(page, facts, json_object_get(chosen, "periods"));
    add_words(page, named);
    add_words(page, json_object_get(named, "linked"));
    FOR_EACH_IN (suggestion, suggested)
        add_words(page, suggestion);
    (void)json_object_update(
        facts, json_object_get(staff_find(json_object_get(named, "periods"), "key", item), "held"));
    wf_put(named, "chosen", chosen ? json_incref(chosen) : json_false());
    wf_put(named, "namesakes", namesakes_of(facts, named));
    wf_put_text(named, "forms", forms);
    wf_put(facts, "about_named", json_incref(named));
    wf_put(facts, "as_entered", claim_of(page, facts, person));
    take_claim(page, json_object_get(facts, "as_entered"));
    wf_put_text(json_object_get(facts, "as_entered"), "endorsedId", wf_text_in(chosen, "name"));
    return !page_is_waiting(page);
}

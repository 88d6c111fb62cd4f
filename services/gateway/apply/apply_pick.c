/* Offers the people on the active public registry who have the name that someone typed for their supervisor, in an
 * application or a renewal.  The offers are made anew for each form that is sent, so only one that the registry still
 * shows can be picked. */
#include "apply.h"

#include "registry_pages.h"
#include "wf_names.h"
#include "wf_pick.h"

#include "apply_texts.def"

enum { NAME_LETTERS_MAX = 120 };

/* The ID is the same in all of the person's applications and renewals here, so the coordinator is asked once. */
static const char *pick_id(const struct visit *visit, const char *person, const char *supervisor)
{
    char digits[PAGE_HEX + 1];
    page_mac(
        visit->page,
        page_format(visit->page, "pick %s\n%s\n%s", visit->association->id, person, supervisor),
        digits);
    return page_format(visit->page, WF_PICK_PREFIX "%.*s", WF_PICK_DIGITS, digits);
}

/* The person's row in a search of all registries.  Its "value" is the entry's public handle. */
static json_t *offer_of(const struct visit *visit, const struct registry_query *query,
                        const struct registry_entry *entry)
{
    struct page *page = visit->page;
    struct registry_page registry = gateway_registry_page(
        page->gateway, wf_policy_association(page->gateway->policies, entry->row.association),
        page->web.locale);
    json_t *row = registry_row_model(&registry, query, entry);
    wf_put_text(row, "value", entry->handle);
    wf_put_text(row, "held_at", registry.name);
    wf_put_text(row, "picked_record", entry->row.person);
    return row;
}

/* Someone with the person's own name is left out too, since that may be their other record. */
static json_t *offers_for(const struct visit *visit, const char *person, const char *own_name,
                          const char *name)
{
    struct gateway *gateway = visit->page->gateway;
    json_t *offers = page_keep(visit->page, json_array());
    size_t exact = 0; /* These come first. */
    g_auto(GStrv) searches = wf_name_searches(name);
    for (char **search = searches; *search; search++) {
        struct registry_result found = {0};
        struct registry_query query = {
            .name = *search, .status = "active", .limit = REGISTRY_SEARCH_ROWS};
        gateway_gather(gateway, &query, &found);
        for (size_t i = 0; i < found.count; i++) {
            const struct registry_entry *entry = found.rows[i];
            if (wf_name_may_be_meant(entry->name, name) && strcmp(entry->row.person, person) != 0 &&
                !wf_names_differ_only_in_titles(own_name, entry->name) &&
                !wf_array_find(offers, "value", entry->handle))
                (void)json_array_insert_new(offers,
                                            wf_names_differ_only_in_titles(name, entry->name)
                                                ? exact++
                                                : json_array_size(offers),
                                            offer_of(visit, &query, entry));
        }
    }
    return offers;
}

const char *apply_supervisor_record(const struct visit *visit, const json_t *known, bool is_named)
{
    const json_t *registered = json_object_get(known, "registered");
    bool is_hidden = registered && !is_named &&
                     !wf_array_find(offers_for(visit, "", "", wf_text_in(registered, "name")),
                                    "picked_record", wf_text_in(registered, "id"));
    return is_hidden ? wf_text_in(registered, "otherwise") : wf_text_in(known, "person");
}

bool apply_can_pick_again(const struct visit *visit, const char *person, const char *own_name,
                          const char *id, const char *name)
{
    return wf_is_pick(id) && json_array_size(offers_for(visit, person, own_name, name)) > 0;
}

/* Whether someone who is endorsed may be missing from the offers. */
static bool is_incomplete(struct gateway *gateway, const char *name)
{
    struct registry_result found = {0};
    gateway_gather(gateway, &(struct registry_query){.name = name, .status = "active", .limit = 1},
                   &found);
    return found.is_incomplete;
}

/* "Someone else" holds only for this name, so another name is asked about again. */
static const char *someone_else(struct visit *visit, const char *name)
{
    return apply_id_for(visit, "other", name) + strlen("P-");
}

static void show_offers(struct visit *visit, const char *field, const char *name, json_t *offers)
{
    if (json_array_size(offers) > 0)
        wf_put(visit->model, field,
               json_pack("{s:O s:s}", "listed", offers, "someone_else", someone_else(visit, name)));
}

bool apply_find_supervisor(struct visit *visit, const char *person, const char *own_name,
                           const char *typed)
{
    /* After a change of language, the list that someone was picked from is shown again. */
    if (!page_field(visit->page, "find")[0] && gateway_judges_form(visit->page))
        return false;
    const char *name = page_own(
        visit->page,
        g_strstrip(g_utf8_substring(typed, 0, MIN(g_utf8_strlen(typed, -1), NAME_LETTERS_MAX))));
    json_t *offers = offers_for(visit, person, own_name, name);
    show_offers(visit, "supervisor_listed", name, offers);
    wf_put_flag(visit->model, "is_incomplete", is_incomplete(visit->page->gateway, name));
    wf_put_flag(visit->model, "finds_no_one", json_array_size(offers) == 0);
    return true;
}

bool apply_has_pick_answer(struct page *page, const char *suffix)
{
    return page_field(page, page_format(page, "supervisor_listed%s", suffix))[0] != '\0';
}

const json_t *apply_read_pick(struct visit *visit, const char *person, const char *own_name,
                              const char *name, const char *email, const char *suffix,
                              bool must_ask)
{
    struct page *page = visit->page;
    const char *field = page_format(page, "supervisor_listed%s", suffix),
               *answer = page_field(page, field);
    json_t *offers = offers_for(visit, person, own_name, name),
           *picked = wf_array_find(offers, "value", answer);
    bool is_other = strcmp(answer, someone_else(visit, name)) == 0,
         needs_answer = must_ask || !email[0] || answer[0] || page_field(page, "offered")[0];
    show_offers(visit, field, name, offers);
    const char *record = wf_text_in(picked, "picked_record");
    /* Someone on a renewer's own list keeps that record, so that overlapping hours are found. */
    if (picked && wf_array_find(json_object_get(visit->model, "supervisors"), "id", record))
        wf_put_text(picked, "id", record);
    else if (picked)
        wf_put_text(picked, "id", pick_id(visit, person, record));
    else if (!is_other && needs_answer && json_array_size(offers) > 0)
        page_problem(page, field, TEXT_PICK_ASKED);
    else if (!is_other && answer[0] && is_incomplete(page->gateway, name))
        page_problem(page, "send", TEXT_PICK_FAILED);
    return picked;
}

bool apply_is_pick_of(const json_t *pick, const char *record)
{
    return strcmp(wf_text_in(pick, "picked_record"), record) == 0;
}

bool apply_only_asks_pick(struct page *page)
{
    return json_array_size(page->web.run.problems) == 1 &&
           page_error_of(page, "supervisor_listed")[0];
}

bool apply_save_pick(struct visit *visit, const json_t *pick)
{
    struct page *page = visit->page;
    const struct page_answer *answer = page_act(
        page,
        &(struct page_call){.message = WF_MESSAGE_SUPERVISOR_PICKED,
                            .to = page_format(page, "intake/person/%s", wf_text_in(pick, "id")),
                            .data = json_pack("{s:s s:s}", "association", visit->association->id,
                                              "endorsedId", wf_text_in(pick, "picked_record")),
                            .is_optional = true});
    if (!answer->is_ok && !page_is_waiting(page))
        page_problem(page, "send", TEXT_PICK_FAILED);
    return answer->is_ok;
}

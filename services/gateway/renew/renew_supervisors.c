/* Finds out whom someone means as the supervisor of hours that they enter for a renewal.  They pick one whom they
 * have named before, or type a name and perhaps an email address.  renew_read_supervisor() returns {id} for a known
 * record, or what renew_add_supervisor() must create: {id, name, email}, or a pick from the registry.  The form of a spreadsheet asks
 * about several supervisors at once, so the names of their fields end in a `suffix`. */
#include "renew.h"

#include "wf_applicant.h"
#include "wf_locale.h"
#include "wf_names.h"
#include "wf_pick.h"

#include "renew_texts.def"

static const char *field_of(struct page *page, const char *name, const char *suffix)
{
    return page_format(page, "%s%s", name, suffix);
}

static json_t *supervisors_of(const struct renewal *renewal)
{
    return json_object_get(renewal->visit.model, "supervisors");
}

/* Puts the supervisors whom the person has named before into the model, latest first.  A choice's value is a digest,
 * since the pages never show another person's ID.  Namesakes are told apart by their last day. */
void renew_add_supervisors(struct renewal *renewal)
{
    struct page *page = renewal->page;
    /* Without an answer, a name can still be typed. */
    struct page_call call = {
        .message = WF_MESSAGE_PEOPLE_READ,
        .to = "intake",
        .data = json_pack("{s:s s:s}", "view", "supervisors", "person", renew_person(renewal)),
        .is_optional = true};
    const json_t *rows = json_object_get(page_query(page, &call)->json, "rows");
    if (!rows)
        return;
    json_t *choices = json_array();
    FOR_EACH_IN (row, rows) {
        const char *name = wf_text_in(row, "name"), *label = name;
        json_t *choice = json_copy(row);
        size_t index = 0;
        if (SUM_IN(other, rows, wf_names_are_same(name, wf_text_in(other, "name"))) > 1)
            label = page_format_text(
                page, wf_in(page->web.locale, TEXT_RENEW_LAST_WITH), {"name", name},
                {"date", wf_day(page->web.locale, (wf_date)wf_number_in(row, "until"))});
        wf_put_text(choice, "label", label);
        wf_put_text(choice, "value",
                    apply_id_for(&renewal->visit, "pick", wf_text_in(row, "id")) + strlen("P-"));
        while (wf_number_in(json_array_get(choices, index), "until") > wf_number_in(row, "until"))
            index++;
        (void)json_array_insert_new(choices, index, choice);
    }
    wf_put(renewal->visit.model, "supervisors", choices);
}

void renew_propose_supervisor(struct renewal *renewal, const char *name, const char *suffix)
{
    struct page *page = renewal->page;
    const char *typed = field_of(page, "supervisor", suffix);
    json_auto_t *alike = THOSE_IN(one, supervisors_of(renewal),
                                  wf_names_differ_only_in_titles(name, wf_text_in(one, "name")));
    if (json_object_get(page->web.fields, typed))
        return;
    apply_fill(page, typed, name);
    if (name[0] && json_array_size(alike) == 1)
        apply_fill(page, field_of(page, "supervisor_pick", suffix),
                   wf_text_in(json_array_get(alike, 0), "value"));
}

/* The ID of the record for a supervisor whom we do not know.  It stays, so the coordinator is asked only once. */
static const char *unknown_supervisor(const struct renewal *renewal, const char *name,
                                      const char *email)
{
    enum { ID_DIGITS = 12 };
    struct page *page = renewal->page;
    char digits[PAGE_HEX + 1];
    const char *typed = page_format(page, "%s\n%s", name, email);
    page_mac(page,
             page_format(page, "person %s\n%s", renewal->link.id,
                         page_own(page, g_utf8_casefold(typed, -1))),
             digits);
    return page_format(page, "P-%.*s", ID_DIGITS, digits);
}

static json_t *refuse(struct page *page, const char *name, const char *suffix, const char *sentence)
{
    page_problem(page, field_of(page, name, suffix), sentence);
    return NULL;
}

static const char *typed_in(struct page *page, const char *name, const char *suffix)
{
    return page_own(page, g_strstrip(g_strdup(page_field(page, field_of(page, name, suffix)))));
}

/* Looks up the typed name and address.  As in an application, only both together lead to a record.  NULL: the form
 * has a problem, or the answer has not come. */
static json_t *find_supervisor(struct renewal *renewal, const char *suffix)
{
    struct page *page = renewal->page;
    const char *name = typed_in(page, "supervisor", suffix),
               *email = typed_in(page, "supervisor_email", suffix);
    const char *name_field = field_of(page, "supervisor", suffix),
               *email_field = field_of(page, "supervisor_email", suffix);
    bool is_name = page_typed(page, name_field, wf_typed_name(name, page->web.locale)).verdict !=
                   WF_TYPED_PROBLEM;
    if (email[0] &&
        page_typed(page, email_field, wf_typed_address(email, page->web.locale)).verdict ==
            WF_TYPED_PROBLEM)
        return NULL;
    const json_t *found = is_name && renewal->standing
                              ? renew_ask(renewal, WF_MESSAGE_PEOPLE_READ, "named",
                                          json_pack("{s:s s:s s:s}", "find", name, "email", email,
                                                    "applicant", renew_person(renewal)))
                              : NULL;
    const char *id = apply_supervisor_record(
                   &renewal->visit, found,
                   wf_array_find(supervisors_of(renewal), "id", wf_text_in(found, "person"))),
               *unknown = unknown_supervisor(renewal, name, email);
    if (!found)
        return NULL;
    if (wf_flag_in(found, "is_applicants") ||
        (!id[0] && wf_names_are_same(name, wf_text_in(renewal->person, "name"))))
        return refuse(page, "supervisor", suffix, TEXT_RENEW_OWN_SUPERVISOR);
    bool was_picked =
        wf_is_pick(wf_text_in(wf_array_find(supervisors_of(renewal), "name", name), "id"));
    const json_t *pick = id[0] && !apply_has_pick_answer(page, suffix)
                             ? NULL
                             : apply_read_pick(&renewal->visit, renew_person(renewal),
                                               wf_text_in(renewal->person, "name"), name, email,
                                               suffix, suffix[0] || renewal->edited || was_picked);
    if (pick && !apply_is_pick_of(pick, id))
        return page_keep(page, wf_is_pick(wf_text_in(pick, "id"))
                                   ? json_deep_copy(pick)
                                   : json_pack("{s:s}", "id", wf_text_in(pick, "id")));
    if (id[0] && strcmp(id, unknown) != 0)
        return page_keep(page, json_pack("{s:s}", "id", id));
    return page_keep(page, json_pack("{s:s s:s s:s}", "id", unknown, "name", name, "email", email));
}

json_t *renew_read_supervisor(struct renewal *renewal, const char *suffix)
{
    struct page *page = renewal->page;
    const char *pick = typed_in(page, "supervisor_pick", suffix);
    const json_t *picked = wf_array_find(supervisors_of(renewal), "value", pick);
    if (!pick[0])
        return find_supervisor(renewal, suffix);
    if (!supervisors_of(renewal))
        return refuse(page, "send", "", TEXT_RENEW_AWAY);
    if (!picked)
        return refuse(page,
                      json_array_size(supervisors_of(renewal)) ? "supervisor_pick" : "supervisor",
                      suffix, TEXT_RENEW_PICK_GONE);
    return page_keep(page, json_pack("{s:s}", "id", wf_text_in(picked, "id")));
}

/* Creates the record of a supervisor who has a "name", and returns true once that is answered.  A refusal is
 * ignored, because the record may exist from an earlier entry.  A pick must be accepted. */
bool renew_add_supervisor(struct renewal *renewal, const json_t *who)
{
    struct page *page = renewal->page;
    const char *actor = page->actor, *id = wf_text_in(who, "id"), *email = wf_text_in(who, "email");
    if (!json_object_get(who, "name"))
        return true;
    page->actor =
        page_format(page, APPLICANT_ACTOR "%s/%s", renewal->association->id, renew_person(renewal));
    bool is_added =
        wf_is_pick(id)
            ? apply_save_pick(&renewal->visit, who)
            : (!email[0] ||
               renew_act(renewal, id,
                         (struct page_call){.message = WF_MESSAGE_PERSON_ADDRESS_CHANGED,
                                            .data = json_pack("{s:s}", "email", email)})) &&
                  renew_act(renewal, id,
                            (struct page_call){.message = WF_MESSAGE_PERSON_NAME_CHANGED,
                                               .data = json_pack("{s:s}", "displayName",
                                                                 wf_text_in(who, "name"))});
    page->actor = actor;
    return is_added;
}

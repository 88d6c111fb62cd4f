/* Three pages of someone who is signed in at /my/<association>: apply_home() lists their applications and
 * endorsements, apply_details() changes their name, residence, and email address, and apply_begin() starts an
 * application.  For a newcomer, visit->person is NULL until they start their first application, or say that a record
 * with their address is theirs.  If a portal keeps the record ("is_portals"), the name and the address cannot be
 * changed here. */
#include "apply_trainings.h"

#include "page_mail.h"

#include "endorse/v1/internal.pb-c.h"

#include "apply_known_texts.def"
#include "apply_texts.def"

enum { PERSON_DIGITS = 12, FILE_DIGITS = 8 };
#define STATUS(name) ENDORSE__V1__STANDING_STATUS__STANDING_##name

/* A copy of the person's list, with each row's category as a code and in words. */
static json_t *with_titles(struct visit *visit, const char *list)
{
    json_t *rows = page_keep(visit->page, json_deep_copy(json_object_get(visit->person, list)));
    FOR_EACH_IN (row, rows) {
        wf_put_text(row, "code", apply_category_code(visit, row));
        wf_put_text(row, "title", apply_category_title(visit, row));
        wf_put_text(row, "state_words", apply_state_words(visit, wf_text_in(row, "state")));
        wf_put_flag(row, "is_active", wf_number_in(row, "status") == STATUS(ACTIVE));
    }
    return rows;
}

void apply_home(struct page *page)
{
    struct visit visit;
    if (!apply_open(page, &visit))
        return;
    if (page->web.is_post) {
        apply_done(&visit, "", NULL);
        apply_choose(&visit, page_field(page, "person"));
        return;
    }
    if (json_array_size(visit.people) > 1)
        wf_put(visit.model, "sharing", json_pack("{s:O}", "people", visit.people));
    if (!visit.person && json_array_size(visit.people) == 0)
        wf_put(visit.model, "records", THOSE_IN(one, visit.records, wf_text_in(one, "name")[0]));
    wf_put_flag(visit.model, "must_choose", !visit.person && json_array_size(visit.people) > 1);
    wf_put_flag(visit.model, "is_known", visit.person);
    wf_put(visit.model, "applications", json_incref(with_titles(&visit, "applications")));
    json_t *standings = with_titles(&visit, "standings");
    apply_add_standings(&visit, standings);
    wf_put_flag(visit.model, "holds_several",
                SUM_IN(one, standings, wf_flag_in(one, "is_active")) > 1);
    apply_show(&visit, "apply_home.html", TEXT_MY_PAGE);
}

/* ---- name and residence ---- */

static bool may_rename(const struct visit *visit)
{
    return !visit->person || wf_required_flag(visit->person, "may_rename");
}

/* The prefix of region codes in the association's country, such as "US-". */
static const char *country_of(const struct visit *visit)
{
    return page_format(visit->page, "%s-", visit->association->locale + strlen("en-"));
}

/* Reads "MI" or "US-MI", and returns "US-MI".  Returns "" if the field is empty and the association allows that. */
static const char *read_region(struct visit *visit)
{
    struct page *page = visit->page;
    const char *typed = page_own(page, g_ascii_strup(page_field(page, "region"), -1));
    const char *code =
        strchr(typed, '-') ? typed : page_format(page, "%s%s", country_of(visit), typed);
    if (!typed[0] && !visit->edition->residents_only)
        return "";
    if (!g_regex_match_simple("^[A-Z]{2}-[A-Z0-9]{1,3}$", code, 0, 0))
        page_problem(page, "region", TEXT_ENTER_REGION);
    return code;
}

static bool send_to_person(struct visit *visit, const char *id, enum wf_message message,
                           json_t *data)
{
    return apply_act(visit,
                     (struct page_call){.message = message,
                                        .to = page_format(visit->page, "intake/person/%s", id),
                                        .data = data});
}

/* Begins the record of a newcomer.  Their letters follow the language of the page.  The name "" stays as it is. */
static bool save_details(struct visit *visit, const char *id, const char *name)
{
    struct page *page = visit->page;
    const char *region = read_region(visit);
    apply_act_as(visit, id);
    return (!name[0] ||
            apply_add_person(visit, id, name, visit->person ? "" : page->session->sign_in.email)) &&
           (!region[0] || send_to_person(visit, id, WF_MESSAGE_PERSON_RESIDENCE_CHANGED,
                                         json_pack("{s:s s:s%}", "region", region, "country",
                                                   region, (size_t)2))) &&
           send_to_person(visit, id, WF_MESSAGE_PERSON_LANGUAGE_CHOSEN,
                          json_pack("{s:s}", "language", wf_language_known(page->web.locale)));
}

static bool save_own_details(struct visit *visit)
{
    return save_details(visit, wf_text_in(visit->person, "id"),
                        may_rename(visit) ? page_name_field(visit->page, "name") : "");
}

/* Puts the stored name and region into the model.  Call it before the form is read. */
static void add_details(struct visit *visit, bool edits_name)
{
    const char *region = wf_text_in(visit->person, "region"), *country = country_of(visit);
    const char *name = wf_text_in(visit->person, "name");
    region += g_str_has_prefix(region, country) ? strlen(country) : 0;
    wf_put_text(visit->model, "typed_name", name);
    wf_put_text(visit->model, "typed_region", region);
    apply_merge(visit, json_pack("{s:s* s:s}", "name", edits_name ? name : NULL, "region", region));
    wf_put_flag(visit->model, "may_rename", may_rename(visit));
    wf_put_flag(visit->model, "needs_region", visit->edition->residents_only);
}

static bool is_changed(struct visit *visit, const char *field, const char *stored)
{
    return json_array_size(page_fields(visit->page, field)) > 0 &&
           strcmp(page_field(visit->page, field), wf_text_in(visit->model, stored)) != 0;
}

/* The address shares its form with the other details, so it first saves what has changed of those. */
static void move_address(struct visit *visit)
{
    struct page *page = visit->page;
    const char *email = page_address_field(page, "email");
    if ((is_changed(visit, "name", "typed_name") || is_changed(visit, "region", "typed_region")) &&
        !save_own_details(visit))
        return;
    char move[WF_MOVE_TEXT];
    wf_sign_in_move(page->gateway->person_key, wf_text_in(visit->person, "id"),
                    wf_text_in(visit->person, "email"), move);
    if (apply_mail_link(visit, email, move))
        apply_done(visit, "/details?sent=yes", TEXT_MOVE_SENT);
}

void apply_details(struct page *page)
{
    struct visit visit;
    if (!apply_open(page, &visit))
        return;
    bool may_move = !wf_required_flag(visit.person, "is_portals");
    wf_put_flag(visit.model, "asks_name", may_rename(&visit));
    add_details(&visit, may_rename(&visit));
    if (!visit.person)
        apply_done(&visit, "/start", NULL);
    else if (page->web.is_post && may_move &&
             (page_field(page, "move")[0] || page_field(page, "email")[0]))
        move_address(&visit);
    else if (page->web.is_post && save_own_details(&visit))
        apply_done(&visit, "", TEXT_DETAILS_SAVED);
    wf_put_flag(visit.model, "may_move", may_move);
    if (!page->web.is_post && page_field(page, "sent")[0])
        wf_put_text(visit.model, "mail_delay", page_mail_delay(page, PAGE_PUBLIC_LINK));
    apply_show(&visit, "apply_details.html", TEXT_MY_DETAILS);
}

/* ---- starting ---- */

static const json_t *open_application(struct visit *visit, const char *code)
{
    const json_t *all = with_titles(visit, "applications");
    return FIRST_IN(one, all,
                    wf_required_flag(one, "is_open") && strcmp(wf_text_in(one, "code"), code) == 0);
}

void apply_check_standing(struct visit *visit)
{
    json_t *standing =
        wf_array_find(with_titles(visit, "standings"), "code", page_field(visit->page, "category"));
    if (visit->page->web.is_post && wf_flag_in(standing, "is_active"))
        page_problem(visit->page, "category", TEXT_HOLDS_IT);
}

/* Puts the endorsements that can become active again into the model, as "ways_back". */
static void add_ways_back(struct visit *visit)
{
    json_t *standings = with_titles(visit, "standings");
    if (ANY_IN(one, standings, !wf_flag_in(one, "is_active")))
        apply_add_standings(visit, standings);
    wf_put(visit->model, "ways_back", THOSE_IN(one, standings, wf_flag_in(one, "has_way_back")));
}

/* Whoever chooses a category that they held takes its way back, unless they ask for a whole new application.  That
 * sets "returning" in `data`, or leads to the renewal page.  False: no application is to be started. */
static bool take_way_back(struct visit *visit, json_t *data)
{
    struct page *page = visit->page;
    const json_t *held = wf_array_find(json_object_get(visit->model, "ways_back"), "code",
                                       page_field(page, "category"));
    if (!held || strcmp(page_field(page, "way"), "new") == 0)
        return true;
    if (wf_flag_in(held, "by_application"))
        wf_put_flag(data, "returning", true);
    else if (wf_flag_in(held, "by_asking") || wf_flag_in(held, "has_applied"))
        page_problem(page, "way", TEXT_CHOOSE_WAY);
    else
        page_done(page, wf_text_in(visit->model, "renewal_url"), NULL);
    return wf_flag_in(held, "by_application");
}

/* The typed name, or "" if the record has it already.  Someone who has a record need not type one. */
static const char *read_new_name(struct visit *visit)
{
    const char *typed = page_field(visit->page, "name");
    if (visit->person &&
        (!typed[0] || g_ascii_strcasecmp(typed, wf_text_in(visit->person, "name")) == 0))
        return "";
    return page_name_field(visit->page, "name");
}

/* A name that only staff can change goes to them as a question, so that it is not lost. */
static bool ask_for_name(struct visit *visit, const char *name)
{
    return apply_send(visit, NOTICE_GIVEN,
                      json_pack("{s:s s:s s:s}", "topic", "NOTICE_FOR_COORDINATOR", "section",
                                "overall", "note",
                                page_format_text(visit->page, TEXT_NAME_WANTED, {"name", name})));
}

/* Says what happened.  It is the same whether or not an earlier record matches the claim. */
static void show_started(struct visit *visit, const char *person, bool asks_for_name,
                         bool has_claim)
{
    struct page *page = visit->page;
    const char *news =
        apply_in(visit, json_array_size(json_object_get(visit->person, "applications"))
                            ? TEXT_STARTED_ANOTHER
                            : TEXT_STARTED);
    if (asks_for_name)
        news = page_join(page, news, " ", apply_in(visit, TEXT_NAME_ASKED));
    if (has_claim)
        news = page_join(page, news, " ", apply_in(visit, TEXT_HISTORY_CLAIMED));
    page_done(page,
              page_format(page, "%s/applications/%s", visit->home, wf_text_in(visit->model, "id")),
              news);
    apply_choose(visit, person);
}

/* The IDs come from the form, so sending it twice makes one person and one application. */
static void begin(struct visit *visit)
{
    struct page *page = visit->page;
    const json_t *open = open_application(visit, page_field(page, "category"));
    const char *person = visit->person
                             ? wf_text_in(visit->person, "id")
                             : page_format(page, "P-%.*s", PERSON_DIGITS, page->web.form_id);
    json_auto_t *data =
        json_pack("{s:s s:s s:s}", "association", visit->association->id, "personId", person,
                  "registeredOn", apply_iso(visit, visit->today));
    if (open) {
        apply_done(visit, page_format(page, "/applications/%s", wf_text_in(open, "id")),
                   TEXT_STARTED_BEFORE);
        return;
    }
    if (!take_way_back(visit, data))
        return;
    /* One page has a button for each reinstatement, and each button opens its own. */
    char mixed[PAGE_HEX + 1];
    page_mac(page,
             page_format(page, "return %s %s", page->web.form_id, page_field(page, "category")),
             mixed);
    const char *digits = wf_flag_in(data, "returning") ? mixed : page->web.form_id;
    wf_put_text(
        visit->model, "id",
        page_format(page, "%.4s-%.*s", apply_iso(visit, visit->today), FILE_DIGITS, digits));
    if (apply_read_category(visit, data))
        apply_check_standing(visit);
    /* The button for a reinstatement has a form without the details. */
    bool has_details =
        json_array_size(page_fields(page, "region")) > 0 || !wf_flag_in(data, "returning");
    const char *name = read_new_name(visit);
    bool asks_for_name = name[0] && !may_rename(visit);
    json_t *claim = apply_read_history(visit);
    apply_act_as(visit, person);
    if ((!has_details || save_details(visit, person, asks_for_name ? "" : name)) &&
        (!claim || send_to_person(visit, person, WF_MESSAGE_HISTORY_CLAIMED, json_incref(claim))) &&
        apply_send(visit, APPLICATION_REGISTERED, json_incref(data)) &&
        (!asks_for_name || ask_for_name(visit, name)))
        show_started(visit, person, asks_for_name, claim);
}

void apply_begin(struct page *page)
{
    struct visit visit;
    if (!apply_open(page, &visit))
        return;
    apply_settle_applicant(&visit);
    add_details(&visit, false);
    add_ways_back(&visit);
    if (page->web.is_post)
        begin(&visit);
    wf_put(visit.model, "categories", apply_categories(&visit));
    wf_put_flag(visit.model, "needs_cohort", visit.edition->cohorts);
    const json_t *earlier = json_object_get(visit.person, "applications");
    wf_put_flag(visit.model, "must_wait",
                !visit.edition->simultaneous_categories &&
                    ANY_IN(one, earlier, wf_required_flag(one, "is_open")));
    apply_show(&visit, "apply_start.html", TEXT_START);
}

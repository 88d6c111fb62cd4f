/* The Staff pages: list who works here, invite someone, change or end a role, and erase a former member's account.
 * Coordinators use them for their association, and a chief reader for the exam committee.  Operations uses them for its
 * own staff and the network's exam office, and to name an association's first coordinator.
 *
 * Roles are bits of enum staff_role, and each is held at a scope: an association, "ops", or "network".  Every change is
 * an act on the person's account at intake, and is entered in the Record, the log of what staff did. */
#include "staff_visit.h"

#include "wf_validate.h"

#include "team_texts.def"

static unsigned roles_here(const struct page *page)
{
    if (page->role == STAFF_CHIEF_READER)
        return STAFF_COMMITTEE;
    return STAFF_AUDITOR | STAFF_EXAM_OFFICE |
           (page->policy ? STAFF_COORDINATOR | STAFF_REVIEWER | STAFF_ADVISOR | STAFF_STAND_IN
                         : STAFF_OPERATIONS);
}

static unsigned roles_offered(const struct page *page)
{
    return roles_here(page) | (staff_is_at_ops(page) ? STAFF_COORDINATOR : 0);
}

/* Where a role that this page gives or ends is held. */
static const char *scope_of(const struct page *page, unsigned role)
{
    return staff_is_at_ops(page) && role & STAFF_EXAM_OFFICE ? STAFF_NETWORK : page->association;
}

static json_t *member_model(struct page *page, json_t *member)
{
    const char *association = wf_text_in(member, "association"),
               *account = wf_text_in(member, "account");
    unsigned role = (unsigned)wf_required_number(member, "role");
    bool is_here = strcmp(association, page->association) == 0,
         is_me = strcmp(account, page->account) == 0;
    json_t *row = json_copy(member);
    wf_put_text(row, "role", staff_role_name(role));
    wf_put_text(row, "since", staff_day_of(page, wf_number_in(member, "since")));
    wf_put_text(row, "place",
                is_here        ? ""
                : page->policy ? TEXT_ALL_ASSOCIATIONS
                               : staff_association_name(page, association));
    wf_put_text(row, "records",
                page->policy && page->role != STAFF_CHIEF_READER &&
                        strcmp(association, STAFF_NETWORK) != 0
                    ? staff_url(page, "/records-of/%s", account)
                    : "");
    wf_put_text(row, "change",
                strcmp(association, scope_of(page, role)) == 0 &&
                        (!is_me || role == STAFF_REGISTRAR)
                    ? staff_url(page, "/staff/%s/%s", account, wf_role_code(role))
                    : "");
    wf_put_flag(row, "is_me", is_me);
    return row;
}

static json_t *former_model(struct page *page, json_t *member)
{
    wf_time erase_at = wf_number_in(member, "eraseAt");
    json_t *row = json_copy(member);
    wf_put_text(row, "url", staff_url(page, "/former-staff/%s", wf_text_in(member, "account")));
    wf_put_text(row, "erased_at", erase_at ? staff_undo_clock(page, erase_at, WF_UNDO_PLAIN) : "");
    return row;
}

static void show_team(struct page *page)
{
    const json_t *team =
        staff_team(page, roles_offered(page) | (staff_is_at_ops(page) ? STAFF_STAND_IN : 0), true);
    bool is_committee = page->role == STAFF_CHIEF_READER;
    const json_t *left = is_committee ? NULL : staff_colleagues(page, STAFF_FORMER);
    json_t *rows = json_array(), *former = json_array();
    FOR_EACH_IN (one, left)
        wf_append(former, former_model(page, one));
    FOR_EACH_IN (member, team)
        wf_append(rows, member_model(page, member));
    page_show(page, "team.html",
              is_committee   ? TEXT_COMMITTEE
              : page->policy ? TEXT_TITLE
                             : TEXT_MENU,
              json_pack("{s:b, s:o, s:o, s:b}", "is_committee", is_committee, "rows", rows,
                        "former", former, "is_ops", staff_is_at_ops(page)));
}

static const char *role_choices(struct page *page, unsigned roles)
{
    json_t *model = page_keep(page, json_pack("{s:b}", "is_ops", staff_is_at_ops(page)));
    for (unsigned role = 1; role <= STAFF_COMMITTEE; role <<= 1)
        wf_put_flag(model, page_own(page, g_strdelimit(g_strdup(wf_role_code(role)), "-", '_')),
                    roles & role);
    return page_render(page, "team_roles.html", model);
}

static unsigned role_field(struct page *page, unsigned roles)
{
    unsigned role = wf_role_of(page_field(page, "role")) & roles;
    if (!role)
        page_problem(page, "role", TEXT_NO_ROLE);
    return role;
}

/* ---- inviting ---- */

static void show_invitation(struct page *page)
{
    json_t *places = json_array();
    for (int32_t i = 0; staff_is_at_ops(page) && i < page->book->count; i++)
        wf_append(places, json_pack("{s:s, s:s}", "id", page->book->associations[i].id, "name",
                                    page->book->associations[i].name));
    page_show(page, "team_invite.html", TEXT_TITLE_INVITE,
              json_pack("{s:b, s:b, s:b, s:o, s:s}", "is_blind", page->role == STAFF_CHIEF_READER,
                        "narrow", true, "is_ops", staff_is_at_ops(page), "places", places, "roles",
                        role_choices(page, roles_offered(page))));
}

/* Someone other than `account` who has the role, and this value as their member `name`. */
static const json_t *other_with(struct page *page, const char *account, unsigned role,
                                const char *name, const char *value)
{
    const json_t *team = staff_team(page, role, staff_is_at_ops(page));
    return FIRST_IN(member, team,
                    staff_is(member, name, value) && !staff_is(member, "account", account));
}

static const char *association_without_coordinator(struct page *page, const char *account)
{
    const char *association = page_field(page, "association");
    if (!wf_policy_association(page->book, association))
        page_problem(page, "association", TEXT_NO_ASSOCIATION);
    else if (other_with(page, account, STAFF_COORDINATOR, "association", association))
        page_problem(page, "association", TEXT_HAS_COORDINATOR);
    return association;
}

static const char *person_field(struct page *page, const char *account, unsigned role)
{
    const char *person = page_field(page, "person");
    const json_t *other =
        other_with(page, account, role & (STAFF_REVIEWER | STAFF_ADVISOR), "person", person);
    if (person[0] && !wf_id_is_valid(person))
        page_problem(page, "person", TEXT_BAD_PERSON);
    else if (other)
        page_problem(
            page, "person",
            page_format_text(page, TEXT_PERSON_TAKEN, {"name", wf_text_in(other, "name")}));
    return person;
}

static void invite(struct page *page)
{
    Endorse__V1__AccountAct act = ENDORSE__V1__ACCOUNT_ACT__INIT;
    char account[STAFF_ACCOUNT_LENGTH + 1];
    act.kind = ACCOUNT_ACT(GRANT);
    act.name = page_name_field(page, "name");
    act.email = page_address_field(page, "email");
    wf_account_id(visit_of(page)->server->link_key, act.email, account);
    const char *stored_as =
        wf_text_in(staff_ask_account(page, json_pack("{s:s}", "email", act.email)), "storedAs");
    if (stored_as[0])
        (void)g_strlcpy(account, stored_as, sizeof account);
    act.role = role_field(page, roles_offered(page));
    act.association = scope_of(page, act.role);
    if (act.role == STAFF_COORDINATOR && staff_is_at_ops(page))
        act.association = association_without_coordinator(page, account);
    act.person = person_field(page, account, act.role);
    staff_record(page, &(struct staff_record_entry){
                           .what = page_format_text(page, TEXT_RECORD_GRANTED,
                                                    {"role", wf_role_words(act.role)}),
                           .about = page_format(page, "account/%s", account),
                           .reason = staff_reason(page),
                           .association = act.association});
    const struct page_answer *answer = staff_account_act(page, account, &act);
    const char *has_role = act.person[0] ? TEXT_HAS_ROLE_TIED : TEXT_HAS_ROLE;
    if (answer->is_unchanged)
        staff_record_result(page, has_role);
    /* If the account had the role already, the grant changed nothing, so a record that the form names is tied by an
     * act of its own. */
    if (answer->is_ok &&
        (!answer->is_unchanged || !act.person[0] ||
         staff_send_account_act(page, account, ACCOUNT_ACT(TIE), act.person, ACCOUNT_ACT(TIE))))
        page_done(page, staff_url(page, "/staff"),
                  answer->is_unchanged ? has_role
                                       : page_format_text(page, TEXT_INVITED, {"name", act.name}));
    else
        show_invitation(page);
}

/* ---- changing and ending ---- */

static json_t *find_member(struct page *page)
{
    unsigned role = wf_role_of(page->second_id) & roles_here(page);
    const json_t *team = staff_team(page, role, true);
    FOR_EACH_IN (member, team) {
        if (staff_is(member, "account", page->id) &&
            staff_is(member, "association", scope_of(page, role)))
            return member;
    }
    if (page->web.is_post)
        page_done(page, staff_url(page, "/staff"), TEXT_ROLE_GONE);
    else
        page_not_found(page);
    return NULL;
}

static void show_change(struct page *page)
{
    json_t *member = find_member(page);
    if (!member)
        return;
    json_t *model = member_model(page, member);
    wf_put_flag(model, "narrow", true);
    wf_put_flag(model, "advises", wf_role_of(page->second_id) == STAFF_ADVISOR);
    wf_put_text(model, "roles",
                role_choices(page, roles_here(page) & ~wf_role_of(page->second_id)));
    page_show(page, "team_change.html", TEXT_TITLE_CHANGE, model);
}

static bool act_on_role(struct page *page, Endorse__V1__AccountActKind kind, unsigned role)
{
    Endorse__V1__AccountAct act = ENDORSE__V1__ACCOUNT_ACT__INIT;
    act.kind = kind;
    act.association = scope_of(page, role);
    act.role = role;
    return staff_account_act(page, page->id, &act)->is_ok;
}

/* The new role comes first, so that a refusal leaves the old one.  A stand-in cannot have both at once. */
static bool replace_role(struct page *page, unsigned old, unsigned role)
{
    if (role && (old | role) & STAFF_STAND_IN)
        return act_on_role(page, ACCOUNT_ACT(END), old) &&
               act_on_role(page, ACCOUNT_ACT(GRANT), role);
    return (!role || act_on_role(page, ACCOUNT_ACT(GRANT), role)) &&
           act_on_role(page, ACCOUNT_ACT(END), old);
}

static void change(struct page *page)
{
    const json_t *member = find_member(page);
    if (!member)
        return;
    bool ends = strcmp(page_field(page, "role"), "none") == 0;
    unsigned old = wf_role_of(page->second_id),
             role = ends ? old : role_field(page, roles_here(page) & ~old);
    staff_record(page, &(struct staff_record_entry){
                           .what = page_format_text(
                               page, ends ? TEXT_RECORD_ENDED : TEXT_RECORD_CHANGED,
                               {"old", wf_role_words(old)}, {"role", wf_role_words(role)}),
                           .about = page_format(page, "account/%s", page->id),
                           .reason = staff_reason(page)});
    if (replace_role(page, old, ends ? 0 : role))
        page_done(page, staff_url(page, "/staff"),
                  page_format_text(page, ends ? TEXT_ENDED : TEXT_CHANGED,
                                   {"name", wf_text_in(member, "name")},
                                   {"role", wf_role_words(role)}));
    else
        show_change(page);
}

/* ---- erasing ---- */

static void erase(struct page *page)
{
    json_t *member = wf_array_find(staff_colleagues(page, STAFF_FORMER), "account", page->id);
    const char *back = staff_url(page, "/staff");
    if (!member) {
        page_not_found(page);
        return;
    }
    json_t *contact = wf_array_find(staff_left_contacts(page), "account", page->id);
    if (page->web.is_post) {
        if (wf_flag_in(contact, "isNamed") || (contact && !page_field(page, "shared")[0]))
            page_problem(page, NULL, TEXT_STILL_CONTACT);
        staff_record(
            page, &(struct staff_record_entry){.what = TEXT_RECORD_ERASED,
                                               .about = page_format(page, "account/%s", page->id),
                                               .reason = staff_reason(page)});
        if (act_on_role(page, ACCOUNT_ACT(ERASE), 0))
            page_done_undo(page, back, TEXT_ERASING,
                           staff_url(page, "/former-staff/%s/keep", page->id));
    }
    json_t *model = former_model(page, member);
    wf_put_flag(model, "narrow", true);
    if (contact)
        wf_put(model, "contact", json_incref(contact));
    page_show(page, "team_erase.html", TEXT_TITLE_ERASE, model);
}

static void keep(struct page *page)
{
    staff_record(page,
                 &(struct staff_record_entry){.what = TEXT_RECORD_KEPT,
                                              .about = page_format(page, "account/%s", page->id),
                                              .undoes = TEXT_RECORD_ERASED});
    if (act_on_role(page, ACCOUNT_ACT(KEEP), 0))
        page_done(page, staff_url(page, "/staff"), TEXT_KEPT);
    else
        show_team(page);
}

static const struct staff_route routes[] = {
    STAFF_GET_AND_POST("/A/former-staff/{}", STAFF_COORDINATOR, erase),
    {STAFF_POST, "/A/former-staff/{}/keep", STAFF_COORDINATOR, keep},
    STAFF_GET_AND_POST("/ops/former-staff/{}", STAFF_OPERATIONS, erase),
    {STAFF_POST, "/ops/former-staff/{}/keep", STAFF_OPERATIONS, keep},
    {STAFF_GET, "/A/staff", STAFF_COORDINATOR | STAFF_CHIEF_READER | STAFF_AUDITOR, show_team},
    {STAFF_GET, "/A/staff/invite", STAFF_COORDINATOR | STAFF_CHIEF_READER, show_invitation},
    {STAFF_POST, "/A/staff/invite", STAFF_COORDINATOR | STAFF_CHIEF_READER, invite},
    {STAFF_GET, "/A/staff/{}/{}", STAFF_COORDINATOR | STAFF_CHIEF_READER, show_change},
    {STAFF_POST, "/A/staff/{}/{}", STAFF_COORDINATOR | STAFF_CHIEF_READER, change},
    {STAFF_GET, "/ops/staff", STAFF_OPERATIONS | STAFF_AUDITOR, show_team},
    {STAFF_GET, "/ops/staff/invite", STAFF_OPERATIONS, show_invitation},
    {STAFF_POST, "/ops/staff/invite", STAFF_OPERATIONS, invite},
    {STAFF_GET, "/ops/staff/{}/{}", STAFF_OPERATIONS, show_change},
    {STAFF_POST, "/ops/staff/{}/{}", STAFF_OPERATIONS, change},
    {0},
};
static const struct staff_link links[] = {
    {STAFF_MORE_PEOPLE, 10, "/A/staff", TEXT_TITLE, TEXT_HINT},
    {STAFF_MENU, 80, "/ops/staff", TEXT_MENU, NULL},
    {0},
};

/* A line on Today for each staff member who is recorded as dead.  They see it too if they still
 * sign in, which helps to catch a mistake. */
static void today(struct page *page)
{
    const json_t *team = staff_colleagues(page, roles_offered(page));
    FOR_EACH_IN (member, team) {
        const char *account = wf_text_in(member, "account");
        unsigned role = (unsigned)wf_required_number(member, "role");
        if (wf_flag_in(member, "hasDied"))
            staff_todo(page, &(struct staff_todo){
                                 .key = page_format(page, "died/%s/%u", account, role),
                                 .title = page_format_text(page, TEXT_TODO_DIED,
                                                           {"name", wf_text_in(member, "name")},
                                                           {"role", staff_role_name(role)}),
                                 .detail = TEXT_TODO_DIED_MORE,
                                 .url = staff_url(page, "/staff"),
                                 .button = TEXT_DO_END});
    }
}

const struct staff_area team_area = {.routes = routes, .links = links, .today = today};

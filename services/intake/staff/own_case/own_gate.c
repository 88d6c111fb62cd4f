/* Keeps staff off their own cases.  Every request of the workspace passes own_admit(), at the end of this file, and is
 * checked by whom it is about, so a new act or question is covered without a change here.  It is refused if one of
 * those subjects is the asker's own record (OWN_TIED) or has their name (OWN_NAMESAKE).  A stand-in handles only the
 * coordinators' own cases, those that they serve, so every other case is OWN_OUTSIDE to them.  own_admit() then runs
 * the narrower checks: the exam office's roles, materials, the people who help with the asker's application, and acts
 * on accounts. */
#include "own_witness.h"

#include "application_codec.h"
#include "material.h"
#include "office.h"
#include "person_core.h"
#include "person_directory.h"
#include "staff_tier.h"
#include "wf_current.h"
#include "wf_format_text.h"
#include "wf_named_field.h"
#include "wf_views.h"

#include "endorse/v1/internal.pb-c.h"
#include "endorse/v1/staff.pb-c.h"

#include "own_gate_texts.def"

#define KIND(name) ENDORSE__V1__ACCOUNT_ACT_KIND__ACCOUNT_ACT_##name
#define STATUS(name) ENDORSE__V1__STANDING_STATUS__STANDING_##name

static int refuse(struct wf_error *error, const char *text)
{
    return wf_fail(error, WF_DENIED, "%s", text);
}

/* ---- whom a request is about ---- */

static void add_subject(GPtrArray *subjects, const char *kind, const char *id)
{
    if (id[0])
        g_ptr_array_add(subjects, g_strconcat(kind, "/", id, NULL));
}

static void add_address(GPtrArray *subjects, const struct wf_address *to)
{
    if (strcmp(to->kind, "application") == 0 || to->service == WF_REFERENCE)
        add_subject(subjects, "application", to->id);
    else if (strcmp(to->kind, "person") == 0)
        add_subject(subjects, "person", to->id);
    else if (to->service == WF_RENEWAL && strchr(to->id, '~'))
        add_subject(subjects, "person", strchr(to->id, '~') + 1);
}

/* Lists whom the request is about, as "person/<id>" and "application/<id>".  The arguments of FILES_ASKED do not
 * count, because the list of files shows one's own too, without what is confidential. */
static GPtrArray *subjects_of(const struct wf_staff_request *request, const json_t *arguments)
{
    GPtrArray *subjects = g_ptr_array_new_with_free_func(g_free);
    add_address(subjects, &request->to);
    add_subject(subjects, "person", wf_named_text(request->payload, "person_id"));
    add_subject(subjects, "person", wf_named_text(request->payload, "other_person_id"));
    if (request->message == WF_MESSAGE_ACCOUNT_ACT)
        add_subject(subjects, "person", wf_named_text(request->payload, "person"));
    if (request->message == WF_MESSAGE_DOCUMENT_ACT)
        add_subject(subjects, "application", wf_named_text(request->payload, "application_id"));
    if (request->message != WF_MESSAGE_FILES_ASKED) {
        add_subject(subjects, "person", wf_text_in(arguments, "person"));
        add_subject(subjects, "person", wf_text_in(arguments, "other"));
        add_subject(subjects, "application", wf_text_in(arguments, "application"));
        FOR_EACH_IN (id, json_object_get(arguments, "cases"))
            add_subject(subjects, "person", json_is_string(id) ? json_string_value(id) : "");
    }
    return subjects;
}

/* ---- stand-ins ---- */

static bool are_all_served(const struct own *own, const char *ids)
{
    g_auto(GStrv) list = g_strsplit(ids, " ", 0);
    for (char **id = list; *id; id++) {
        if (**id && own_person(own, *id) == OWN_OUTSIDE)
            return false;
    }
    return true;
}

static bool are_rows_served(const struct own *own, const json_t *rows)
{
    return !ANY_IN(one, rows, own_person(own, wf_text_in(one, "person")) == OWN_OUTSIDE);
}

static bool names_only_served(const struct own *own, json_t *only)
{
    bool are_served = json_is_object(only);
    const char *id = NULL;
    const json_t *value = NULL;
    json_object_foreach(only, id, value) are_served &= own_person(own, id) != OWN_OUTSIDE;
    return are_served;
}

static bool is_view_for_stand_in(const struct own *own, enum wf_message message,
                                 const json_t *arguments)
{
    switch (wf_view_row(wf_view_asked(message, arguments))->stand_in) {
    case WF_STAND_IN_ALWAYS:
        return true;
    case WF_STAND_IN_FOR_ONLY:
        return names_only_served(own, json_object_get(arguments, "only"));
    case WF_STAND_IN_FOR_IDS:
        return are_all_served(own, wf_text_in(arguments, "ids"));
    case WF_STAND_IN_FOR_ROWS:
        return are_rows_served(own, json_object_get(arguments, "rows"));
    case WF_STAND_IN_NEVER:
        break;
    }
    return false;
}

static bool has_own_case(const struct person_state *person)
{
    return person->standing_count || person->membership_count ||
           person_next_application(person, &(int32_t){0});
}

/* True for someone who is known only as a rater or a supervisor of a coordinator, and with `may_be_new` for one who is
 * just being entered.  What cannot be read counts as neither. */
static bool helps_served_case(const struct own *own, const char *id, bool may_be_new)
{
    struct person_state *person = g_new0(struct person_state, 1);
    bool is_read = own_load_person(own, id, person, NULL) == 0;
    bool may_help = is_read && !has_own_case(person);
    bool helps = may_help && may_be_new && !person->name.length;
    for (int32_t i = 0; may_help && i < person->link_count && !helps; i++) {
        bool is_renewal = person->links[i].role == LINKED_SUPERVISED;
        g_autofree char *subject = g_strconcat(is_renewal ? "person/" : "application/",
                                               person->links[i].application, NULL);
        enum own_kind kind = OWN_OUTSIDE;
        helps = (is_renewal || person->links[i].role == LINKED_RATER ||
                 person->links[i].role == LINKED_PROVIDER) &&
                own_subject(own, subject, &kind, NULL) == 0 && kind == OWN_OTHER;
    }
    g_free(person);
    return helps;
}

/* Whether the act ties or unties a record that a colleague has denied, and the asker may confirm that denial. */
static bool settles_a_question(const struct own *own, const struct wf_staff_request *request)
{
    const Endorse__V1__AccountAct *act = (const void *)request->payload;
    const struct account_member *member = g_hash_table_lookup(own->members, request->to.id);
    return (act->kind == KIND(TIE) || act->kind == KIND(UNTIE)) && member &&
           account_tie_of(&member->state, act->person) == ACCOUNT_DENIED &&
           own_may_confirm(own, member, act->person);
}

/* Whether a stand-in may make this request although it is not just about a case that they serve.  These are what the
 * pages of one case need beside that case.  The lists of files and of the Record filter their own rows. */
static bool is_allowed_to_stand_in(const struct own *own, const struct wf_staff_request *request,
                                   const json_t *arguments)
{
    switch ((int)request->message) {
    case WF_MESSAGE_FILES_ASKED:
    case WF_MESSAGE_ACCOUNT_ASKED:
    case WF_MESSAGE_TEXTS_ASKED:
    case WF_MESSAGE_RESTORES_ASKED:
    case WF_MESSAGE_RESTORE_SETTLED:
        return true;
    case WF_MESSAGE_ACCOUNT_ACT:
        return settles_a_question(own, request);
    case WF_MESSAGE_BULKS_READ:
        return wf_flag_in(arguments, "isOwn");
    case WF_MESSAGE_DEEDS_ASKED:
        return wf_text_in(arguments, "about")[0];
    case WF_MESSAGE_PERSON_NAME_CHANGED:
    case WF_MESSAGE_PERSON_ADDRESS_CHANGED:
        return helps_served_case(own, request->to.id, true);
    case WF_MESSAGE_PERSON_RECOGNIZED:
    case WF_MESSAGE_ENDORSEMENT_VERIFIED:
    case WF_MESSAGE_ENDORSEMENT_WITHDRAWN:
        return helps_served_case(own, request->to.id, false);
    default:
        return is_view_for_stand_in(own, request->message, arguments);
    }
}

/* ---- the judgement ---- */

/* Refuses a request about the asker's own case or a namesake's, and a stand-in's request outside their task.  A
 * damaged subject is let through if the request goes to intake: it takes no act and gives no answer there, and the
 * attempt is how operations hears of the damage. */
static int judge(const struct own *own, struct wf_staff_request *request, const json_t *arguments,
                 struct wf_error *error)
{
    g_autoptr(GPtrArray) subjects = subjects_of(request, arguments);
    bool is_outside = own->served && (!subjects->len || request->message == WF_MESSAGE_ACCOUNT_ACT);
    for (guint i = 0; i < subjects->len; i++) {
        enum own_kind kind = OWN_OTHER;
        if (own_subject(own, subjects->pdata[i], &kind, error) &&
            (error->code != WF_BROKEN || request->to.service != WF_INTAKE))
            return -1;
        if (kind == OWN_TIED || kind == OWN_NAMESAKE) {
            request->reason = kind == OWN_TIED ? STAFF_OWN_CASE : STAFF_OWN_NAME;
            return refuse(error, kind == OWN_TIED ? TEXT_OWN_CASE : TEXT_OWN_NAME);
        }
        is_outside |= kind == OWN_OUTSIDE;
    }
    return is_outside && !is_allowed_to_stand_in(own, request, arguments)
               ? refuse(error, TEXT_OWN_OUTSIDE)
               : 0;
}

/* True for acts that only record what a person paid, sent, or signed, and need no judgement. */
static bool is_bookkeeping(const struct wf_staff_request *request)
{
    enum wf_message message = request->message;
    static const enum wf_message all[] = {WF_MESSAGE_STANDING_FEE_PAID,
                                          WF_MESSAGE_STANDING_FEE_WITHDRAWN,
                                          WF_MESSAGE_STANDING_FEE_REFUNDED,
                                          WF_MESSAGE_STANDING_REFUND_WITHDRAWN,
                                          WF_MESSAGE_STANDING_PAYMENT_RETURNED,
                                          WF_MESSAGE_STANDING_CREDIT_DECIDED,
                                          WF_MESSAGE_ACTIVITY_ADDED,
                                          WF_MESSAGE_ACTIVITY_WITHDRAWN,
                                          WF_MESSAGE_MEMBERSHIP_VERIFIED,
                                          WF_MESSAGE_MEMBERSHIP_EXPIRED,
                                          WF_MESSAGE_RENEWAL_SUBMITTED,
                                          WF_MESSAGE_RENEWAL_WITHDRAWN,
                                          WF_MESSAGE_RENEWAL_PAPER_ENTERED,
                                          WF_MESSAGE_RENEWAL_ETHICS_SIGNED,
                                          WF_MESSAGE_NO_SANCTION_ATTESTED,
                                          WF_MESSAGE_RENEWAL_REMINDED,
                                          WF_MESSAGE_RENEWAL_REMINDER_WITHDRAWN,
                                          WF_MESSAGE_PERSON_PROFILE_CHANGED,
                                          WF_MESSAGE_PERSON_RESIDENCE_CHANGED,
                                          WF_MESSAGE_PERSON_CONTACT_CHANGED,
                                          WF_MESSAGE_PERSON_NOTED,
                                          WF_MESSAGE_REGISTRY_CHOSEN,
                                          WF_MESSAGE_REVIEWER_ENROLLED,
                                          WF_MESSAGE_IMPORT_RELEASED,
                                          WF_MESSAGE_PERSON_LANGUAGE_CHOSEN};
    for (size_t i = 0; i < G_N_ELEMENTS(all); i++) {
        if (all[i] == message)
            return true;
    }
    const Endorse__V1__ImportUndone *undone = (const void *)request->payload;
    return message == WF_MESSAGE_IMPORT_UNDONE && (int)undone->part != PERSON_PART_EMAIL &&
           (int)undone->part != PERSON_PART_NAME;
}

/* The steps of an application that give or withhold an endorsement. */
static bool decides(const struct wf_staff_request *request)
{
#define FILE_KIND(name) (1U << ENDORSE__V1__FILE_ACT_KIND__FILE_##name)
    static const unsigned kinds = FILE_KIND(DECIDE) | FILE_KIND(RECALL) | FILE_KIND(REVIEW) |
                                  FILE_KIND(UNDO) | FILE_KIND(DISCOUNT) | FILE_KIND(EXCEPT) |
                                  FILE_KIND(EXAM) | FILE_KIND(ROLE);
    switch ((int)request->message) {
    case WF_MESSAGE_FILE_ACT: {
        unsigned kind = ((const Endorse__V1__FileAct *)(const void *)request->payload)->kind;
        return kind < CHAR_BIT * sizeof kinds && kinds >> kind & 1;
    }
    case WF_MESSAGE_DECISION_RECORDED:
    case WF_MESSAGE_DECISION_WITHDRAWN:
    case WF_MESSAGE_APPLICATION_EXCEPTION_GRANTED:
    case WF_MESSAGE_APPLICATION_EXCEPTION_WITHDRAWN:
    case WF_MESSAGE_ESSAY_SUBMITTED:
    case WF_MESSAGE_EXAM_MISSED:
    case WF_MESSAGE_EXAM_PART_RESULT:
    case WF_MESSAGE_EXAM_PART_WITHDRAWN:
        return true;
    default:
        return false;
    }
}

/* Refuses acts on the raters, supervisors, and advisor of the asker's own application.  With them,
 * the asker could answer in a rater's place, erase a rater, or change what a rating counts for.
 * Every act on such a person is refused unless is_bookkeeping() lists it. */
static int judge_helpers(struct own *own, const struct wf_staff_request *request,
                         struct wf_error *error)
{
    bool is_on_person = strcmp(wf_message_row(request->message)->kind, "person") == 0;
    if (is_on_person ? is_bookkeeping(request) : !decides(request))
        return 0;
    g_autoptr(GPtrArray) subjects = subjects_of(request, NULL);
    bool is_helper = false;
    for (guint i = 0; i < subjects->len && !is_helper; i++) {
        if (own_is_helped_by(own, subjects->pdata[i], &is_helper, error))
            return -1;
    }
    return is_helper ? refuse(error, TEXT_OWN_HELPER) : 0;
}

/* Refuses a review by someone involved in the application.  The assignment cannot ensure this: a
 * portal assigns by ID alone, and a rater can get the reviewer's address later. */
static int judge_review(const struct own *own, const struct wf_staff_request *request,
                        struct wf_error *error)
{
    const Endorse__V1__FileAct *act = (const void *)request->payload;
    enum own_kind part = OWN_OTHER;
    if (act->kind == ENDORSE__V1__FILE_ACT_KIND__FILE_REVIEW &&
        own_has_stored_part(own, request->to.id, &part, error) && error->code != WF_BROKEN)
        return -1;
    return part == OWN_TIED ? refuse(error, TEXT_OWN_PART) : 0;
}

/* Sets `*exists` if a coordinator here has no part in the application, and is not its applicant. */
static int find_uninvolved(const struct own *own, const char *id,
                           const struct application_state *file, bool *exists,
                           struct wf_error *error)
{
    g_autoptr(GList) members = g_hash_table_get_values(own->members);
    int result = 0;
    for (const GList *at = members; at && result == 0 && !*exists; at = at->next) {
        const struct account_member *member = at->data;
        struct own other;
        enum own_kind part = OWN_OTHER;
        if (!(account_roles_at(&member->state, own->scope) & STAFF_COORDINATOR))
            continue;
        own_open_beside(&other, own, member, own->scope);
        result = own_has_part(&other, id, file, &part, error);
        *exists = part != OWN_TIED && own_person(&other, file->registration.person) == OWN_OTHER;
        own_close(&other);
    }
    return result;
}

/* Refuses a decision in place of the reviewers' by someone involved in the application, if a colleague can make it.
 * Otherwise a rater could take back any decision of the reviewers, and make their own. */
static int judge_overruling(const struct own *own, const struct wf_staff_request *request,
                            struct wf_error *error)
{
    const Endorse__V1__FileAct *act = (const void *)request->payload;
    enum own_kind part = OWN_OTHER;
    bool has_colleague = false;
    if (act->kind != ENDORSE__V1__FILE_ACT_KIND__FILE_DECIDE)
        return 0;
    g_autofree struct application_state *file = g_new0(struct application_state, 1);
    const char *id = request->to.id;
    bool has_failed = wf_current_read(own->intake->worker, &application_machine, id, file, error) ||
                      (file->is_stopped && file->undone_round == file->round &&
                       own_has_part(own, id, file, &part, error)) ||
                      (part == OWN_TIED && find_uninvolved(own, id, file, &has_colleague, error));
    if (has_failed)
        return error->code == WF_BROKEN ? 0 : -1;
    return has_colleague ? refuse(error, TEXT_OWN_OVERRULING) : 0;
}

static bool is_inactive_at(const struct person_state *person, const char *association)
{
    return ANY(standing, standings, person,
               strcmp(standing->association, association) == 0 &&
                   (standing->status == STATUS(LAPSED) ||
                    standing->status == STATUS(INACTIVE_VOLUNTARY) ||
                    standing->status == STATUS(INACTIVE_SANCTION)));
}

/* Refuses to turn the inactive registry off if it lists the asker. */
static int judge_inactive_registry_off(struct own *own, struct wf_error *error)
{
    g_autoptr(GPtrArray) closed = own_closed_records(own);
    int result = 0;
    for (guint i = 0; result == 0 && i < closed->len; i++) {
        struct person_state *person = g_new0(struct person_state, 1);
        result = own_load_person(own, closed->pdata[i], person, error);
        if (result == 0 && is_inactive_at(person, own->scope))
            result = refuse(error, TEXT_OWN_INACTIVE);
        g_free(person);
    }
    return result;
}

static int judge_passing_on(const struct own *own, const struct wf_address *to,
                            struct wf_error *error)
{
    bool works_on = false;
    if (own_works_on(own, to, &works_on, error))
        return -1;
    return works_on ? 0 : refuse(error, TEXT_OWN_NOT_THEIRS);
}

static bool has_other_coordinator(const struct own *own, const char *association,
                                  const char *account)
{
    GHashTableIter all;
    void *id = NULL, *member = NULL;
    g_hash_table_iter_init(&all, own->members);
    while (g_hash_table_iter_next(&all, &id, &member)) {
        if (strcmp(id, account) != 0 &&
            account_roles_at(&((struct account_member *)member)->state, association) &
                STAFF_COORDINATOR)
            return true;
    }
    return false;
}

/* Refuses to untie a record that only other associations have, and to give a role in another scope that has a
 * coordinator.  An account's core cannot check these, since they depend on other accounts and on people's records. */
static int judge_account_act(const struct own *own, const struct wf_staff_request *request,
                             struct wf_error *error)
{
    const Endorse__V1__AccountAct *act = (const void *)request->payload;
    const struct person_entry *entry =
        person_directory_get(own->intake, person_directory_continued(own->intake, act->person));
    if (act->kind == KIND(UNTIE) && entry->associations[0] &&
        !person_entry_is_at(entry, own->scope))
        return refuse(error, TEXT_OWN_UNTIE_ELSEWHERE);
    if (act->kind == KIND(GRANT) && strcmp(act->association, own->scope) != 0 &&
        has_other_coordinator(own, act->association, request->to.id))
        return refuse(error, TEXT_OWN_HAS_COORDINATOR);
    return 0;
}

/* True for requests that skip the gate: they are about staff, or tell nothing of a case.  Those on one's own account
 * skip it because signing in must not wait for the list of people.  A bulk act skips it because each of its steps
 * comes here by itself. */
static bool needs_no_judgement(const struct wf_staff_request *request)
{
    enum wf_message message = request->message;
    if (message == WF_MESSAGE_ACCOUNT_ACT || message == WF_MESSAGE_ACCOUNT_ASKED)
        return strcmp(request->to.id, wf_staff_account(request->actor)) == 0;
    return message == WF_MESSAGE_TEAM_ASKED || message == WF_MESSAGE_NAMES_ASKED ||
           message == WF_MESSAGE_RESULT_ASKED || message == WF_MESSAGE_DEED_ENTERED ||
           message == WF_MESSAGE_BULK_PART || message == WF_MESSAGE_BULK_BEGUN ||
           message == WF_MESSAGE_PORTAL_LIST || message == WF_MESSAGE_PORTAL_REVOKE ||
           message == WF_MESSAGE_SERVED_ASKED;
}

/* Which associations a portal serves, and what it may read, is set in the terminal only. */
static int judge_portal_set(const Endorse__V1__PortalSet *set, struct wf_error *error)
{
    return set->part == ENDORSE__V1__PORTAL_PART__PORTAL_WEBHOOK ||
                   set->part == ENDORSE__V1__PORTAL_PART__PORTAL_CONTACT ||
                   set->part == ENDORSE__V1__PORTAL_PART__PORTAL_WEBHOOK_NEXT
               ? 0
               : refuse(error, TEXT_OWN_TERMINAL_ONLY);
}

/* Refreshes the caches of staff and people.  That costs more than a bulk act's step, so steps reuse
 * a refresh for a second.  Dry runs and questions that arrive together share one. */
static int refresh(struct intake *intake, const struct wf_staff_request *request,
                   struct wf_error *error)
{
    wf_time now = wf_worker_now(intake->worker), age = now - intake->staff->gate_read_at;
    bool only_reads =
        request->is_dry || request->payload->descriptor == &endorse__v1__staff_question__descriptor;
    if ((request->is_bulk_step && age >= 0 && age < WF_SECOND) || (only_reads && age == 0))
        return 0;
    if (own_refresh(intake, error))
        return -1;
    intake->staff->gate_read_at = now;
    return 0;
}

/* Caches for a second which records are closed to the actor.  The search for namesakes grows with
 * the number of people, and would slow each row of an import. */
static void use_cached_closed_records(struct own *own, const char *actor)
{
    struct intake *intake = own->intake;
    wf_time age = wf_worker_now(intake->worker) - intake->staff->gate_closed_at;
    /* The cache `gate_closed` is the actor, then the IDs of the closed records, then NULL. */
    if (!intake->staff->gate_closed || age < 0 || age >= WF_SECOND ||
        strcmp(intake->staff->gate_closed[0], actor) != 0) {
        g_autoptr(GPtrArray) closed = own_closed_records(own);
        g_ptr_array_insert(closed, 0, (char *)actor);
        g_ptr_array_add(closed, NULL);
        g_strfreev(intake->staff->gate_closed);
        intake->staff->gate_closed = g_strdupv((char **)closed->pdata);
        intake->staff->gate_closed_at = intake->staff->gate_read_at;
    }
    own->closed = intake->staff->gate_closed + 1;
}

int own_admit(void *service, struct wf_staff_request *request, struct wf_error *error)
{
    char scope[STAFF_SCOPE_MAX + 1];
    struct own own;
    struct intake *intake = service;
    struct wf_clock *clock = wf_worker_clock(intake->worker);
    if (!request->is_bulk_step)
        intake->page_asked_at = clock->monotonic(clock);
    if (request->message == WF_MESSAGE_BULK_BEGUN)
        intake->staff->gate_read_at = intake->staff->gate_closed_at = 0;
    if (needs_no_judgement(request))
        return 0;
    if (request->message == WF_MESSAGE_PORTAL_SET)
        return judge_portal_set((const void *)request->payload, error);
    if (refresh(service, request, error))
        return -1;
    json_auto_t *arguments = json_loads(wf_named_text(request->payload, "json"), 0, NULL);
    own_open_as_read(&own, service, wf_staff_account(request->actor),
                     wf_staff_association(request->actor, scope));
    if (request->is_bulk_step)
        use_cached_closed_records(&own, request->actor);
    wf_forget_missing();
    int result = judge(&own, request, arguments, error);
    if (result == 0)
        result = office_admit(&own, request, error);
    if (result == 0)
        result = material_admit(&own, request, error);
    if (result == 0)
        result = judge_helpers(&own, request, error);
    if (result == 0 && request->message == WF_MESSAGE_FILE_ACT)
        result = judge_review(&own, request, error);
    if (result == 0 && request->message == WF_MESSAGE_FILE_ACT)
        result = judge_overruling(&own, request, error);
    if (result == 0 && request->to.service != WF_INTAKE)
        result = request->to.service == WF_EXAM ? office_pass_on(&own, request, error)
                                                : judge_passing_on(&own, &request->to, error);
    if (result == 0 && request->message == WF_MESSAGE_ACCOUNT_ACT)
        result = judge_account_act(&own, request, error);
    if (result == 0 && request->message == WF_MESSAGE_INACTIVE_LIST_HIDDEN)
        result = judge_inactive_registry_off(&own, error);
    if (result == 0 && wf_missing_member())
        result = wf_fail(error, WF_DENIED, "the member \"%s\" is missing", wf_missing_member());
    own_close(&own);
    return result;
}

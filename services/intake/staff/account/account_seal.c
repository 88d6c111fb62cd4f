/* Prepares an act on a staff account before it is journaled.  The account's core is pure and sees only that account, so
 * account_seal() does all that needs more.  It seals the name and the email address, adds the wall-clock time, lists
 * the other staff who must be emailed about the act, and refuses what only other records rule out, such as making an
 * exam reader a registrar.  A tie says that a person's record is the account holder's own. */
#include "account_acts.h"

#include "own_witness.h"
#include "person_directory.h"
#include "reader_staff.h"
#include "wf_arena.h"
#include "wf_member.h"
#include "wf_personal.h"

#include "endorse/v1/staff.pb-c.h"

#define KIND(name) ENDORSE__V1__ACCOUNT_ACT_KIND__ACCOUNT_ACT_##name

static int seal_text(struct intake *intake, const char *id, const char *what, const char *text,
                     struct wf_buffer *sealed, struct wf_error *error)
{
    struct wf_clock *clock = wf_worker_clock(intake->worker);
    uint8_t fresh[32];
    if (!text[0])
        return 0;
    clock->entropy(clock, fresh, sizeof fresh);
    int result = wf_people_seal(wf_worker_store(intake->worker), intake->person_key, id, NULL, what,
                                wf_bytes_of(text), fresh, sealed, error);
    explicit_bzero(fresh, sizeof fresh);
    return result;
}

/* An address that is invited after its erasure gets a new key, but not before the old one is known to be gone. */
static int admit_again(struct intake *intake, const char *id, struct wf_error *error)
{
    GHashTable *members = account_members(intake, error);
    const struct account_member *member = members ? g_hash_table_lookup(members, id) : NULL;
    if (!members)
        return -1;
    if (member && member->state.key_due)
        return wf_fail(error, WF_AGAIN, "the account's key is being destroyed");
    return member && member->state.erased_at && !member->state.name.length
               ? wf_personal_admit(wf_worker_store(intake->worker), id, error)
               : 0;
}

/* True if this staff member is emailed about the act.  The first row that fits applies:
 *   a role in the network       operations, and for a registrar all coordinators
 *   a role in operations        operations, and for an auditor all coordinators
 *   a role given by operations  everyone there or in operations, since a first coordinator has no colleague
 *   anything else               the association's coordinators */
static bool hears_of(const struct wf_event_meta *meta, const Endorse__V1__AccountAct *act,
                     const json_t *member)
{
    const char *scope = json_string_value(json_object_get(member, "association"));
    json_int_t role = wf_number_in(member, "role");
    bool is_here = strcmp(scope, act->association) == 0;
    if (act->kind == KIND(GRANT) && strcmp(act->association, STAFF_NETWORK) == 0)
        return role == STAFF_OPERATIONS ||
               (role == STAFF_COORDINATOR && act->role == STAFF_REGISTRAR);
    if (act->kind == KIND(GRANT) && strcmp(act->association, STAFF_OPS) == 0)
        return role == STAFF_OPERATIONS ||
               (role == STAFF_COORDINATOR && act->role == STAFF_AUDITOR);
    if (act->kind == KIND(GRANT) && wf_is_staff_of(meta->actor, STAFF_OPS))
        return is_here || strcmp(scope, STAFF_OPS) == 0;
    return is_here && role == STAFF_COORDINATOR;
}

/* Adds who is emailed when someone with an own case gives a role, or denies that a record is
 * theirs. */
static int add_witnesses(struct intake *intake, const struct wf_event_meta *meta,
                         Endorse__V1__AccountAct *act, GPtrArray *ids, struct wf_error *error)
{
    const char *actor = wf_staff_account(meta->actor);
    bool denies_own_record = act->kind == KIND(UNTIE) && strcmp(actor, meta->self.id) == 0;
    bool grants_access_to_files =
        act->kind == KIND(GRANT) && !(act->role & (STAFF_REVIEWER | STAFF_ADVISOR | STAFF_BLIND)) &&
        wf_is_staff_of(meta->actor, act->association) && strcmp(act->association, STAFF_OPS) != 0;
    char here[STAFF_SCOPE_MAX + 1];
    struct own own;
    if (!denies_own_record && !grants_access_to_files)
        return 0;
    if (own_open(&own, intake, actor, wf_staff_association(meta->actor, here), error))
        return -1;
    act->is_alone = denies_own_record && own_notify_of_denial(&own, act->person, ids);
    act->is_concerned = grants_access_to_files && own_notify_of_role(&own, meta->self.id, ids);
    own_close(&own);
    return 0;
}

/* Whether the act can send its holder a letter that they did not ask for. */
static bool writes_unasked(const Endorse__V1__AccountAct *act)
{
    return act->kind == KIND(GRANT) || act->kind == KIND(SIGN_IN) ||
           act->kind == KIND(TELL_WAITING) || act->kind == KIND(TELL_REVIEW) ||
           act->kind == KIND(TELL_CONDITIONS);
}

/* Someone who has died gets no letter.  A sign-in link still goes, so a false death locks no one out. */
static int skip_deceased_recipients(struct intake *intake, const char *id,
                                    Endorse__V1__AccountAct *act, GPtrArray *others,
                                    struct wf_error *error)
{
    if (!others->len && !writes_unasked(act))
        return 0;
    GHashTable *members = account_members(intake, error);
    if (!members || person_directory_refresh(intake, error))
        return -1;
    bool has_died = own_has_died(intake, g_hash_table_lookup(members, id));
    if (has_died && act->kind == KIND(GRANT))
        return wf_fail(error, WF_INVALID,
                       "A death is recorded for this person, so they cannot get a new role.");
    act->is_quiet |= has_died && writes_unasked(act);
    for (guint i = others->len; i-- > 0;) {
        if (own_has_died(intake, g_hash_table_lookup(members, others->pdata[i])))
            (void)g_ptr_array_remove_index(others, i);
    }
    return 0;
}

/* Keeps staff who see papers from renaming themselves or claiming a record.  Their own paper is
 * hidden from them, so posing as an examinee would show which paper is that examinee's. */
static int refuse_unblinding_change(struct intake *intake, const struct wf_event_meta *meta,
                                    const Endorse__V1__AccountAct *act, struct wf_error *error)
{
    char here[STAFF_SCOPE_MAX + 1];
    struct own own;
    bool renames = act->kind == KIND(CHOOSE) && act->sealed_name.len;
    if ((!renames && act->kind != KIND(TIE)) ||
        strcmp(wf_staff_account(meta->actor), meta->self.id) != 0)
        return 0;
    if (own_open(&own, intake, meta->self.id, wf_staff_association(meta->actor, here), error))
        return -1;
    bool is_probe = account_roles(&own.member->state) & STAFF_BLIND &&
                    (renames || own_relation(&own, act->person) == OWN_OTHER);
    own_close(&own);
    return is_probe ? wf_fail(error, WF_INVALID,
                              "A chief reader or committee member cannot change their own name or "
                              "records. Please ask a coordinator or an operator.")
                    : 0;
}

static int pack_with_coordinators(struct intake *intake, const struct wf_event_meta *meta,
                                  Endorse__V1__AccountAct act, struct wf_buffer *kept,
                                  struct wf_error *error)
{
    json_auto_t *team = act.kind == KIND(GRANT) || act.kind == KIND(TELL_WEBHOOK)
                            ? account_team(intake, "", STAFF_ANY_ROLE, error)
                            : json_array();
    g_autoptr(GPtrArray) ids = g_ptr_array_new_with_free_func(g_free);
    if (!team || refuse_unblinding_change(intake, meta, &act, error) ||
        add_witnesses(intake, meta, &act, ids, error))
        return -1;
    FOR_EACH_IN (member, team) {
        const char *id = json_string_value(json_object_get(member, "account"));
        if (hears_of(meta, &act, member) &&
            !g_ptr_array_find_with_equal_func(ids, id, g_str_equal, NULL))
            g_ptr_array_add(ids, g_strdup(id));
    }
    if (skip_deceased_recipients(intake, meta->self.id, &act, ids, error))
        return -1;
    if (ids->len > ACCOUNT_COORDINATORS)
        return wf_fail(error, WF_INVALID,
                       "We cannot tell more than %d people of a new role. Please give it in one "
                       "association at a time.",
                       ACCOUNT_COORDINATORS);
    if (act.kind == KIND(GRANT))
        act.given_by = wf_staff_account(meta->actor);
    act.coordinators = (const char **)ids->pdata;
    act.n_coordinators = ids->len;
    wf_pack(&act.base, kept);
    return 0;
}

int account_seal(void *service, const struct wf_event_meta *meta, struct wf_bytes payload,
                 struct wf_buffer *kept, struct wf_error *error)
{
    struct wf_clock *clock = wf_worker_clock(((struct intake *)service)->worker);
    struct wf_buffer name = {0}, email = {0};
    struct wf_arena arena;
    int result = -1;
    if (!wf_is_staff_account(meta->self.id))
        return wf_fail(error, WF_NOT_FOUND, "nothing here has that ID");
    wf_arena_init(&arena, 64 * WF_KIB);
    Endorse__V1__AccountAct *act =
        (void *)wf_unpack(&endorse__v1__account_act__descriptor, payload, &arena);
    WF_ASSERT(act); /* the runtime has validated it */
    bool names_registrar = act->kind == KIND(GRANT) && act->role == STAFF_REGISTRAR;
    if ((!names_registrar ||
         !reader_admit_registrar(service, meta->self.id, act->email, act->person, error)) &&
        (act->kind != KIND(GRANT) || !admit_again(service, meta->self.id, error)) &&
        !seal_text(service, meta->self.id, "name", act->name, &name, error) &&
        !seal_text(service, meta->self.id, "email", act->email, &email, error)) {
        act->wall_ms = clock->wall(clock);
        act->name = act->email = "";
        act->sealed_name = (ProtobufCBinaryData){name.length, name.data};
        act->sealed_email = (ProtobufCBinaryData){email.length, email.data};
        result = pack_with_coordinators(service, meta, *act, kept, error);
    }
    wf_buffer_fini(&name);
    wf_buffer_fini(&email);
    wf_arena_fini(&arena);
    return result;
}

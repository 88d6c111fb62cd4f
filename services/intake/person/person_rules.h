/* person_rules.h - what the files of the person's core share.  Pure. */
#ifndef PERSON_RULES_H
#define PERSON_RULES_H

#include "person_core.h"

struct person_work {
    const struct intake_policy *policy;
    const struct person_event *event;
    wf_time now;
    struct person_state *after;
    struct person_effects *effects;
};

typedef struct wf_verdict person_rule(struct person_work *work);

/* ---- person_core.c ---- */
/* The list holds an effect for every link, portal and activity, so it cannot overflow. */
struct person_effect *person_push(struct person_work *work, enum person_effect_id kind,
                                  int32_t index);
struct wf_verdict person_refuse(enum person_reason_id reason);
/* Why these hours would be refused, whatever the person has on record. */
enum person_reason_id person_hours_fault(const struct person_activity *activity, const char *person,
                                         wf_time now);
/* True if hours that end on this day are refused, because they might repeat an archived entry. */
bool person_hours_are_closed(const struct person_state *state, wf_date until);
person_rule person_rule_nothing_new;
person_rule person_rule_refuse_erased;
person_rule person_rule_refuse_joined;
person_rule person_rule_refuse_unknown;

/* ---- person_identity_core.c ---- */
/* The first portal to send an event about a person becomes their keeper.  An operator never
 * does. */
void person_set_known_and_keeper(struct person_work *work);
/* True if the record has a keeper other than the sender.  False for staff and applicants. */
bool person_has_other_keeper(const struct person_work *work);
/* The first is true if the keeper already sent this kind of event with a later `time`.  The second
 * stores the event's `time` for that comparison. */
bool person_is_outdated(const struct person_work *work);
void person_note_time(struct person_work *work);
/* A full list drops its oldest portal; in practice no one has sixteen. */
void person_remember_portal(struct person_state *state, const char *association,
                            const char *portal);
void person_set_name(struct person_work *work, const struct person_sealed *name);
void person_set_address(struct person_work *work, const struct person_sealed *email);
person_rule person_rule_name;
person_rule person_rule_address;
person_rule person_rule_residence;
person_rule person_rule_language;
person_rule person_rule_profile;

/* ---- person_corrections_core.c ---- */
/* True if the portal's event is from before `at`, when our clock was `ahead` of the real time. */
bool person_event_precedes(const struct person_work *work, wf_time at, wf_time ahead);
/* True if the portal's event is older than a correction that it would overwrite. */
bool person_precedes_correction(const struct person_work *work);
/* After every applied event: dates a correction, or notes that a portal has reversed one. */
void person_follow_corrections(struct person_work *work, const struct person_state *before);
/* In a join, takes the corrections that are later than the continuing record's. */
void person_take_corrections(struct person_state *after, const struct person_state *joined);
person_rule person_rule_accept_reversal;

/* ---- person_history_claim_core.c ---- */
person_rule person_rule_claim_history, person_rule_dismiss_history;
/* For a join into this record, before it takes the other's details. */
void person_settle_history_claims(struct person_work *work, const struct person_state *joined);
/* Ends the claim that is open at the association, or with NULL at any. */
void person_end_history_claim(struct person_state *state, const char *association);

/* ---- person_phone_and_notes_core.c ---- */
/* Sets an association's phone number and mailing address; two "" remove them.  False: no room. */
bool person_set_contact(struct person_state *state, const struct person_contact *contact);
person_rule person_rule_contact;
person_rule person_rule_remark;
/* In a join, copies the phone numbers and mailing addresses that the continuing record lacks. */
void person_take_contacts(struct person_state *after, const struct person_state *joined);

/* ---- person_email_change_core.c ---- */
bool person_is_same_text(const struct person_sealed *one, const struct person_sealed *other);
/* After every applied event: emails a replaced address, and ends the links that went to it. */
void person_follow_address(struct person_work *work, const struct person_state *before);
person_rule person_rule_bounced;

/* ---- person_exam_reader_core.c ---- */
/* Keeps an exam reader's sign-in links going to their former address, unless a portal changed
 * it. */
void person_follow_sign_in(struct person_work *work, const struct person_state *before);
person_rule person_rule_reader;
person_rule person_rule_invited;
person_rule person_rule_reader_amended;

/* ---- person_import_core.c ---- */
/* After every applied event: notes whether an import waits for its release. */
void person_follow_import(struct person_work *work);
person_rule person_rule_import_claimed;

/* ---- person_import_undo_core.c ---- */
/* After every applied event: saves the values that an import replaced, for its Undo, and drops a
 * saved value once anyone else has changed or confirmed the field. */
void person_track_import_changes(struct person_work *work, const struct person_state *before);
/* True if an import's Undo would withdraw a payment or hours of a record that has since been joined
 * into this one.  They stay, because the join may have merged them with this record's. */
bool person_undo_follows_join(const struct person_event *event);
person_rule person_rule_import_undone;

/* ---- person_admit_core.c ---- */
/* Returns why the sender may not send this event about this person, or NONE. */
enum person_reason_id person_admit(const struct person_state *state,
                                   const struct person_event *event);
/* True if the portal that sent the event is the keeper, or may become it. */
bool person_may_keep(const struct person_state *state, const struct person_event *event);
/* Records that the event's association means this person, if the sender has proved that. */
void person_note_admitted(struct person_work *work, const struct person_state *before);
/* True for events that need an existing case at the association, and so must not open one. */
bool person_needs_case(const struct person_event *event);

/* ---- person_claims_core.c ---- */
/* If the portal is known to mean this person, records the same of the association. */
void person_note_case(struct person_work *work, const char *actor, const char *association);
/* Records that the association means this person, as an import or a transfer has proved. */
void person_vouch(struct person_work *work, const char *association);
/* This portal, or else the association's own pages, named the person as a rater or a provider. */
void person_note_helper(struct person_work *work, const char *portal, const char *association);
/* If others entered the person first, has the new keeper's name and address compared. */
void person_note_keeper(struct person_work *work);
void person_forget_replaced(struct person_state *state);
/* Gives the record to an association that had it without proof, once all others have erased the person. */
void person_hand_over(struct person_work *work, const char *association);
/* Notes that the portal has used the ID for a rater or a supervisor at the association.  "": it has not. */
void person_note_unproven(struct person_state *state, const char *portal, const char *association);
/* Acts on a step that has brought proof, or has shown that it is needed: a rater's letters are held or released, and
 * followers are told the periods again. */
void person_follow_proof(struct person_work *work, const struct person_state *before);
void person_take_claims(struct person_state *after, const struct person_state *joined);
/* Compares a name or an address from a portal that may not change it, and keeps the finding. */
person_rule person_compare_only;
/* The same for the keeper.  False: it means someone else, and its event was refused. */
bool person_compare_keepers_text(struct person_work *work);
person_rule person_rule_ruled;

/* ---- person_held_letters_core.c ---- */
/* Holds the association's letters, unless the record is its own or it is known to mean this person. */
void person_hold(struct person_work *work, const char *portal, const char *association,
                 bool ends_links);
/* Notes that a letter is being sent during the hold, so raters are asked again when it ends. */
void person_note_letter_during_hold(struct person_work *work, const char *association);
void person_end_hold(struct person_work *work, const char *association);
/* Ends the holds of these associations, except of those that mean someone else by the ID. */
void person_end_holds(struct person_work *work, const struct person_associations *associations);
/* Tells the applications that name the person as a rater if a hold has begun or ended in this step. */
void person_announce_holds(struct person_work *work, const struct person_state *before);
void person_take_holds(struct person_state *after, const struct person_state *joined);

/* ---- person_links_core.c ---- */
/* Notifies the links that have this role.  A NULL association means all associations. */
void person_notify_links(struct person_work *work, enum person_effect_id kind, int32_t role,
                         const char *association);
/* Tells the exam papers linked to the person, and their exam reader, to reread the record. */
void person_touch_papers(struct person_work *work);
/* Sends changed endorsements to every link that depends on them: all except reviewers and papers. */
void person_send_spans(struct person_work *work);
/* Returns the link's index, -1 if a page stores it, or PERSON_LINKS if there is no room. */
int32_t person_keep_link(struct person_work *work, const struct person_link *link);
struct wf_verdict person_drop_link(struct person_work *work, const struct person_link *link);
person_rule person_rule_linked;

/* ---- person_membership_core.c ---- */
/* Sends the membership to a new standing, if its association accepts memberships in others. */
void person_pass_membership(struct person_work *work, const char *association);
/* Sends the date that counts to each standing that a membership in this association concerns. */
void person_pass_memberships(struct person_work *work, const char *association, bool cuts);
/* Restores the membership that an import replaced.  A `former` without association removes it. */
void person_restore_membership(struct person_work *work, const char *association,
                               const struct person_membership *former);
person_rule person_rule_membership_verified;
person_rule person_rule_membership_expired;
person_rule person_rule_enrolled;

/* ---- person_hours_core.c ---- */
/* A new standing gets all hours on record. */
void person_pass_activities(struct person_work *work, const char *association);
/* Drops all hours and stops following their providers. */
void person_forget_activities(struct person_work *work);
/* Withdraws the hours of the paper renewal that the event undoes. */
void person_withdraw_paper_hours(struct person_work *work);
void person_follow_providers(struct person_work *work); /* in migrations/ */
person_rule person_rule_activity;
/* Adds the hours of a joined record, without duplicates, and archives the oldest of both if they do not all fit.  Returns
 * the index of the first entry that it added. */
int32_t person_take_activities(struct person_work *work);
/* In a join, true if this entry of the ending record is not taken, since it is a duplicate or was given by this record. */
bool person_join_skips(const struct person_state *state, const struct person_event *event,
                       const struct person_activity *theirs);
person_rule person_rule_activity_withdrawn;
/* The categories held on every day from `from` to `until`, as bits by Category; bit 0: vetted. */
uint32_t person_endorsed_as(const struct person_span *spans, int32_t count, wf_date from,
                            wf_date until);
person_rule person_rule_provider_asked;
person_rule person_rule_provider_notice;

/* ---- person_standing_core.c ---- */
/* Returns why an event cannot go to the standing at this association, or NONE. */
enum person_reason_id person_may_pass_on(const struct person_work *work, const char *association);
bool person_has_status_at(const struct person_state *state, const char *association,
                          int32_t status);
/* True if one of the first `before` standings is at the association. */
bool person_has_standing_at(const struct person_state *state, const char *association,
                            int32_t before);
person_rule person_rule_standing_fact;
person_rule person_rule_transferred;
person_rule person_rule_verified;
person_rule person_rule_verified_withdrawn;
void person_drop_span(struct person_state *state, int32_t index);
/* Tells the portals of the person's applications at the association, or their keeper if there are
 * none. */
void person_notify_portals(struct person_work *work, enum person_effect_id kind, int32_t index,
                           const char *association);
person_rule person_rule_standing_changed;
person_rule person_rule_standing_handed;
person_rule person_rule_fact_answered;
person_rule person_rule_noted;

/* Records whether the application has a negative rating of the person.  True if that changed. */
bool person_note_opposed(struct person_state *state, const struct person_link *link,
                         bool is_opposed);

/* ---- person_recognition_core.c ---- */
person_rule person_rule_recognized;
person_rule person_rule_picked;
/* Stores the periods that the record of a linked professional has sent. */
person_rule person_take_linked;

/* ---- person_sanction_core.c ---- */
person_rule person_rule_sanction_notice;

/* ---- person_erasure_core.c ---- */
/* Adds one effect for each association where renewal may have data about the person. */
void person_notify_standings(struct person_work *work, enum person_effect_id kind);
/* Erases without checking who asked. */
struct wf_verdict person_erase_all(struct person_work *work);
person_rule person_rule_erase;
person_rule person_rule_erase_unknown;
person_rule person_rule_schedule;
person_rule person_rule_erasure_due;
wf_time person_erasure_deadline(const struct person_state *state);
/* A joined record is erased wherever the continuing one is. */
void person_follow_erasures(struct person_work *work, const struct person_state *joined);
person_rule person_rule_key_destroyed;

/* ---- person_join_core.c ---- */
person_rule person_rule_join;
person_rule person_rule_join_due;
person_rule person_rule_undo_join;
person_rule person_rule_take_over;
person_rule person_rule_end_in;
person_rule person_rule_forward;
person_rule person_rule_mirror;

/* ---- person_death_core.c ---- */
person_rule person_rule_death;
void person_pass_death(struct person_work *work, const char *association);
/* When a link ends, remembers an application that a death ended, so that an Undo can reopen it. */
void person_note_closed(struct person_state *state, const struct person_link *link);
void person_drop_death(struct person_state *state, const char *association);
/* Copies the deaths of the continuing record (`joined`) to a record that was joined into it. */
void person_follow_deaths(struct person_work *work, const struct person_state *joined);

#endif

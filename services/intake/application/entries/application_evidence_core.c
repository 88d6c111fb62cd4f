/* The rules for the events that bring evidence to an application: entries (education, work, training, and reflective
 * supervision, or RSC), transcripts, payments, and signatures.  The assignment of an advisor is here too.  The rules
 * check that a fact is plausible and store it in work->after; whether it is enough is judged in requirements/.  A
 * fact that is sent again is answered as unchanged, and a doubt_ function returns the reason to refuse one. */
#include "application_rules.h"

#include "application_judge.h"
#include "wf_card.h"
#include "wf_ethics.h"

#include <string.h>

/* Makes same_entry and its like, which compare every field. */
/* clang-format off */
#define CONTENT(content) __attribute__((unused)) \
    static bool same_##content(const struct application_##content *a, const struct application_##content *b) { return true
#define FIELD(content, held, listed, type, name) && memcmp(&a->name, &b->name, sizeof a->name) == 0
#define FIELD_TEXT(content, held, listed, max, name) && !a->name[0] == !b->name[0] && !wf_sealed_surely_differ(a->name, b->name)
#define FIELD_CODES(content, held, listed, name) && memcmp(a->name, b->name, sizeof a->name) == 0
#define CONTENT_END ; }
#include "application_fields.def"
/* clang-format on */

static int32_t find_entry(const struct application_state *state, const char *id)
{
    for (int32_t i = 0; i < state->entry_count; i++) {
        if (strcmp(state->entries[i].id, id) == 0)
            return i;
    }
    return -1;
}

/* Limits that catch typing errors.  One training cannot exceed a year of full-time work. */
enum { DAY_HUNDREDTHS = 24 * 100, TRAINING_MAX = 2080 * 100 };

static bool has_impossible_hours(const struct application_entry *entry)
{
    if (entry->kind == ENTRY_TRAINING)
        return entry->hours_hundredths > TRAINING_MAX;
    if (entry->kind != ENTRY_RSC || entry->from == WF_NO_DATE || entry->until == WF_NO_DATE)
        return false;
    int64_t days = (int64_t)entry->until - entry->from + 1;
    return entry->hours_hundredths > days * DAY_HUNDREDTHS;
}

static enum application_reason_id doubt_entry(struct application_work *work,
                                              const struct application_entry *entry)
{
    bool is_ahead = (entry->from != WF_NO_DATE && application_is_ahead(work, entry->from)) ||
                    (entry->until != WF_NO_DATE && application_is_ahead(work, entry->until));
    if (entry->from != WF_NO_DATE && entry->until != WF_NO_DATE && entry->until < entry->from)
        return APPLICATION_REASON_PERIOD_REVERSED;
    if (is_ahead)
        return APPLICATION_REASON_DATE_AHEAD;
    if (has_impossible_hours(entry))
        return APPLICATION_REASON_HOURS_IMPOSSIBLE;
    if (strcmp(entry->provider, work->after->registration.person) == 0)
        return APPLICATION_REASON_PROVIDER_IS_APPLICANT;
    if (entry->provider[0] && application_find_reviewer(work->after, entry->provider) >= 0)
        return APPLICATION_REASON_CONFLICT;
    return application_add_provider(work, entry->provider, /*look_only=*/true);
}

static bool differs_in_figures(const struct application_entry *known, struct application_entry sent)
{
    sent.details = known->details;
    sent.replaces = false;
    return !same_entry(known, &sent);
}

/* Whether the event changes an entry that stands.  Details decide nothing, so new ones need no `replaces`. */
static bool is_edit(const struct application_work *work)
{
    const struct application_entry *sent = &work->event->is.entry;
    int32_t index = find_entry(work->after, sent->id);
    if (index < 0 || work->after->entries[index].withdrawn)
        return false;
    const struct application_entry *known = &work->after->entries[index];
    if (differs_in_figures(known, *sent))
        return sent->replaces;
    return sent->details != known->details && (sent->details != 0 || sent->replaces);
}

/* An entry dated on or before the submission belongs to it, however late it arrives. */
struct wf_verdict application_rule_entry_late(struct application_work *work)
{
    const struct application_entry *entry = &work->event->is.entry;
    wf_date day = entry->from != WF_NO_DATE ? entry->from : entry->until;
    if (entry->until != WF_NO_DATE && entry->until > day)
        day = entry->until;
    return day > work->after->submitted_on || is_edit(work) ? application_rule_staff_amends(work)
                                                            : application_rule_entry(work);
}

/* The transcript without a confirmation, and so without a claim on another application's document. */
static struct application_transcript unconfirmed(const struct application_transcript *transcript)
{
    struct application_transcript bare = {0};
    memcpy(bare.entry, transcript->entry, sizeof bare.entry);
    return bare;
}

/* Makes a transcript unofficial, and puts it on the coordinator's to-do list to be checked
 * again. */
static void make_unofficial(struct application_work *work,
                            struct application_transcript *transcript)
{
    wf_time *since = &work->after->noticed_at[NOTICE_TRANSCRIPTS];
    if (transcript->official && !*since &&
        (work->after->by_applicant || !application_by_staff(work)))
        *since = work->now;
    *transcript = unconfirmed(transcript);
}

/* Updates the transcript of a degree when its entry changes from `stored` to `sent`.  If the kind or level changes,
 * the transcript is removed: a bachelor's transcript proves no master's degree.  If the applicant edits or restores
 * the degree, the transcript becomes unofficial. */
static void forget_transcript(struct application_work *work, const struct application_entry *stored,
                              const struct application_entry *sent)
{
    struct application_state *state = work->after;
    bool is_same_kind = sent->kind == stored->kind && sent->level == stored->level;
    /* The applicant's edit of a degree may change the school, which is sealed, so its transcript
     * must be checked again.  So must that of a restored degree.  An edit of competencies alone
     * comes without `replaces`. */
    bool is_changed =
        sent->replaces && (sent->until != stored->until || sent->details != stored->details);
    bool needs_check =
        wf_is_applicant(work->event->meta.actor) && (is_changed || stored->withdrawn);
    if (application_is_exempt_from_later_checks(state) || stored->kind != ENTRY_EDUCATION ||
        (is_same_kind && !needs_check))
        return;
    for (int32_t i = 0; i < state->transcript_count; i++) {
        if (strcmp(state->transcripts[i].entry, stored->id) != 0)
            continue;
        if (is_same_kind) {
            make_unofficial(work, &state->transcripts[i]);
            continue;
        }
        state->transcripts[i] = state->transcripts[--state->transcript_count];
        memset(&state->transcripts[state->transcript_count], 0, sizeof state->transcripts[0]);
    }
}

struct wf_verdict application_rule_entry(struct application_work *work)
{
    struct application_state *after = work->after;
    const struct application_entry *entry = &work->event->is.entry;
    int32_t index = find_entry(after, entry->id);
    bool stands = index >= 0 && !after->entries[index].withdrawn;
    bool differs = stands && differs_in_figures(&after->entries[index], *entry);
    if (stands && !is_edit(work))
        return differs ? application_refuse(APPLICATION_REASON_ENTRY_DIFFERS)
                       : application_unchanged(work, APPLICATION_REASON_KNOWN);
    if (index < 0 && after->entry_count == APPLICATION_ENTRIES)
        return application_refuse(APPLICATION_REASON_ENTRIES_FULL);
    enum application_reason_id doubt = doubt_entry(work, entry);
    if (doubt != APPLICATION_REASON_NONE)
        return application_refuse(doubt);
    if (index < 0)
        index = after->entry_count++;
    else if (strcmp(after->entries[index].provider, entry->provider) != 0 ||
             after->entries[index].provider_category != entry->provider_category)
        application_unconfirm(after, entry);
    forget_transcript(work, &after->entries[index], entry);
    after->entries[index] = *entry;
    after->entries[index].replaces = false;
    if (differs)
        application_require_recheck(after);
    (void)application_add_provider(work, entry->provider, /*look_only=*/false);
    return wf_applied();
}

struct wf_verdict application_rule_entry_withdrawn(struct application_work *work)
{
    int32_t index = find_entry(work->after, work->event->is.entry.id);
    if (index < 0)
        return application_refuse(APPLICATION_REASON_ENTRY_UNKNOWN);
    if (work->after->entries[index].withdrawn)
        return application_unchanged(work, APPLICATION_REASON_KNOWN);
    work->after->entries[index].withdrawn = true;
    application_require_recheck(work->after);
    return wf_applied();
}

struct wf_verdict application_rule_entry_restored(struct application_work *work)
{
    int32_t index = find_entry(work->after, work->event->is.entry.id);
    if (index < 0)
        return application_refuse(APPLICATION_REASON_ENTRY_UNKNOWN);
    struct application_entry *entry = &work->after->entries[index];
    if (!entry->withdrawn)
        return application_unchanged(work, APPLICATION_REASON_KNOWN);
    enum application_reason_id doubt = doubt_entry(work, entry);
    if (doubt != APPLICATION_REASON_NONE)
        return application_refuse(doubt);
    forget_transcript(work, entry, entry);
    entry->withdrawn = false;
    return wf_applied();
}

/* The event's transcript as it is stored.  A reused one brings who confirmed it and when, because the application in
 * which they did may be deleted first. */
static struct application_transcript received_transcript(const struct application_work *work)
{
    struct application_transcript transcript = work->event->is.transcript;
    const char *actor = work->event->meta.actor;
    if (!transcript.official)
        return unconfirmed(&transcript);
    if (transcript.origin[0]) {
        transcript.reused_at = work->now;
    } else if (!wf_is_applicant(actor)) {
        const char *account = wf_staff_account(actor);
        memcpy(transcript.confirmed_by, account, strnlen(account, WF_ID_MAX));
        transcript.confirmed_at = work->now;
    }
    return transcript;
}

struct wf_verdict application_rule_transcript(struct application_work *work)
{
    struct application_state *after = work->after;
    const struct application_transcript transcript = received_transcript(work);
    FOR_EACH (one, transcripts, after) {
        if (strcmp(one->entry, transcript.entry) != 0)
            continue;
        if (one->official == transcript.official || (one->official && !application_by_staff(work)))
            return application_unchanged(work, APPLICATION_REASON_KNOWN);
        if (one->official) {
            make_unofficial(work, one);
            application_require_recheck(after);
        }
        *one = transcript;
        return wf_applied();
    }
    if (after->transcript_count == APPLICATION_TRANSCRIPTS)
        return application_refuse(APPLICATION_REASON_TRANSCRIPTS_FULL);
    after->transcripts[after->transcript_count++] = transcript;
    return wf_applied();
}

/* Whether the fee's requirement is unmet and lacks at least this amount.  A card payment that is not owed is refused
 * and comes before the coordinator, since an application has no credit. */
static bool is_owed(const struct application_work *work, const struct application_fee *fee)
{
    struct requirement_list list;
    enum requirement_id id = fee->kind == FEE_KIND_REGISTRATION ? REQUIREMENT_REGISTRATION_FEE
                             : fee->kind == FEE_KIND_PROCESSING ? REQUIREMENT_PROCESSING_FEE
                                                                : REQUIREMENT_RETURN_FEE;
    if (!application_judge(work->policy, work->after, work->now, &list))
        return false;
    for (int32_t i = 0; i < list.count; i++) {
        const struct requirement_result *result = &list.results[i];
        if (result->id == id)
            return !result->met && result->needed - result->have >= fee->amount_minor;
    }
    return false;
}

static enum application_reason_id doubt_fee(const struct application_work *work,
                                            const struct application_fee *fee)
{
    wf_date today = application_today(work);
    const struct wf_edition *edition = application_edition(work, today);
    bool returns = fee->kind == FEE_KIND_REINSTATEMENT && work->after->registration.returning;
    if (fee->kind != FEE_KIND_REGISTRATION && fee->kind != FEE_KIND_PROCESSING && !returns)
        return APPLICATION_REASON_FEE_KIND;
    if (wf_is_card_actor(work->event->meta.actor) && work->after->state >= APPLICATION_WITHDRAWN)
        return APPLICATION_REASON_CARD_CLOSED;
    if (wf_is_card_actor(work->event->meta.actor) && !is_owed(work, fee))
        return APPLICATION_REASON_CARD_NOT_OWED;
    if (fee->set_aside_minor > 0 && fee->set_aside_minor >= fee->amount_minor)
        return APPLICATION_REASON_SET_ASIDE_TOO_HIGH;
    if (fee->paid_on != WF_NO_DATE && application_is_ahead(work, fee->paid_on))
        return APPLICATION_REASON_DATE_AHEAD;
    return edition && strcmp(fee->currency, edition->currency) != 0
               ? APPLICATION_REASON_FEE_CURRENCY
               : APPLICATION_REASON_NONE;
}

struct wf_verdict application_rule_fee(struct application_work *work)
{
    struct application_state *after = work->after;
    const struct application_fee *fee = &work->event->is.fee;
    FOR_EACH (known, fees, after) {
        if (strcmp(known->payment, fee->payment) != 0)
            continue;
        bool same = known->kind == fee->kind && known->amount_minor == fee->amount_minor &&
                    strcmp(known->currency, fee->currency) == 0 && known->paid_on == fee->paid_on;
        return same ? application_unchanged(work, APPLICATION_REASON_KNOWN)
                    : application_refuse(APPLICATION_REASON_FEE_DIFFERS);
    }
    enum application_reason_id doubt = doubt_fee(work, fee);
    if (doubt != APPLICATION_REASON_NONE)
        return application_refuse(doubt);
    if (after->fee_count == APPLICATION_FEES)
        return application_refuse(APPLICATION_REASON_FEES_FULL);
    after->fees[after->fee_count++] = *fee;
    return wf_applied();
}

/* Staff take out a signature that was entered by mistake. */
static struct wf_verdict unsign(struct application_work *work,
                                char version[static APPLICATION_CODE + 1], wf_date *on)
{
    if (*on == WF_NO_DATE)
        return application_unchanged(work, APPLICATION_REASON_KNOWN);
    memset(version, 0, APPLICATION_CODE + 1);
    *on = WF_NO_DATE;
    application_require_recheck(work->after);
    return wf_applied();
}

/* Stores the event's signature in `version` and `on`.  `stored_counts` and `new_counts` say whether the stored and
 * the new signature are valid.  Of two valid ones the earlier is kept, because it covers more submission dates.  Any
 * signature replaces one that is not valid. */
static struct wf_verdict sign(struct application_work *work,
                              char version[static APPLICATION_CODE + 1], wf_date *on,
                              bool stored_counts, bool new_counts)
{
    const struct application_signature *signature = &work->event->is.signature;
    if (!signature->version[0])
        return unsign(work, version, on);
    wf_date today = application_today(work);
    wf_date day = signature->on == WF_NO_DATE ? today : signature->on;
    if (application_is_ahead(work, day))
        return application_refuse(APPLICATION_REASON_DATE_AHEAD);
    bool is_known = *on == day && strcmp(version, signature->version) == 0;
    if (stored_counts && (is_known || !new_counts || *on < day))
        return application_unchanged(work, is_known      ? APPLICATION_REASON_KNOWN
                                           : !new_counts ? APPLICATION_REASON_ETHICS_VERSION
                                                         : APPLICATION_REASON_SIGNED_BEFORE);
    memcpy(version, signature->version, APPLICATION_CODE + 1);
    *on = day;
    return new_counts ? wf_applied()
                      : application_unchanged(work, APPLICATION_REASON_ETHICS_VERSION);
}

struct wf_verdict application_rule_ethics(struct application_work *work)
{
    struct application_state *after = work->after;
    const struct wf_materials *book = work->policy->materials;
    const char *association = after->registration.association;
    bool counted =
        after->ethics_on != WF_NO_DATE && wf_ethics_was_in_force(book, association, after->ethics);
    return sign(work, after->ethics, &after->ethics_on, counted,
                wf_ethics_was_in_force(book, association, work->event->is.signature.version));
}

struct wf_verdict application_rule_agreement(struct application_work *work)
{
    struct application_state *after = work->after;
    return sign(work, after->agreement, &after->agreement_on, after->agreement_on != WF_NO_DATE,
                true);
}

struct wf_verdict application_rule_advisor(struct application_work *work)
{
    const char *advisor = work->event->is.person.id;
    if (strcmp(advisor, work->after->registration.person) == 0 ||
        application_find_reviewer(work->after, advisor) >= 0)
        return application_refuse(APPLICATION_REASON_CONFLICT);
    if (strcmp(advisor, work->after->advisor) == 0)
        return application_unchanged(work, APPLICATION_REASON_KNOWN);
    memcpy(work->after->advisor, advisor, sizeof work->after->advisor);
    return wf_applied();
}

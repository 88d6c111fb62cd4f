/* The pure machine of a paper: the essays of one exam attempt, on their way to readers who must not learn the writer.
 * On receipt, the paper subscribes to the records of the writer and of the people around them.  A job (intake_paper_gather.c)
 * then "gathers": it redacts the answers, and reports the text, the passages that may identify someone (hits), and the
 * conflict tokens.  If a hit is uncertain or the policy asks for a check, the paper waits for a redactor; otherwise the
 * text goes to the exam program.  A change in one of the records starts the job again, and each run has a number, so
 * that a late report is ignored.  Results from exam are passed to the application.  intake_paper_transitions.def names the rule for
 * each event and state. */
#include "intake_paper_core.h"

#include "wf_grid.h"
#include "wf_material.h"

#include <string.h>

/* These are bit numbers in a signer's `roles`, and equal the protocol's OperatorRole. */
enum { ROLE_IS_COORDINATOR = 1, ROLE_IS_REDACTOR = 2 };

const struct wf_reason intake_paper_reasons[INTAKE_PAPER_REASON_COUNT] = {
#define INTAKE_PAPER_REASON(symbol, its_code, its_text)                                            \
    [INTAKE_PAPER_REASON_##symbol] = {.code = its_code, .text = its_text},
#include "intake_paper_reasons.def"
#undef INTAKE_PAPER_REASON
};

const char *intake_paper_state_name(int state)
{
    static const char *const names[INTAKE_PAPER_STATE_COUNT] = {
#define INTAKE_PAPER_STATE(symbol, name) [INTAKE_PAPER_##symbol] = name,
#include "intake_paper_states.def"
#undef INTAKE_PAPER_STATE
    };
    return names[state];
}

struct work {
    const struct intake_policy *policy;
    const struct intake_paper_event *event;
    wf_time now;
    struct intake_paper_state *after;
    struct intake_paper_effects *effects;
};

static struct intake_paper_effect *push(struct work *work, enum intake_paper_effect_id kind,
                                        int32_t index)
{
    work->effects->list[work->effects->count++] =
        (struct intake_paper_effect){.kind = kind, .index = index};
    return &work->effects->list[work->effects->count - 1];
}

static struct wf_verdict refuse(enum intake_paper_reason_id reason)
{
    return wf_refused((uint16_t)reason);
}

static void enter(struct work *work, enum intake_paper_state_id state)
{
    struct intake_paper_state *after = work->after;
    if (after->state == state)
        return;
    if (after->state == INTAKE_PAPER_CHECKING)
        push(work, INTAKE_PAPER_UNQUEUE, 0);
    if (state == INTAKE_PAPER_CHECKING)
        push(work, INTAKE_PAPER_QUEUE, 0);
    after->state = state;
    after->since = work->now;
}

/* The state of a paper that does not need a redactor. */
static enum intake_paper_state_id resting(const struct intake_paper_state *state)
{
    if (state->text.version == 0)
        return INTAKE_PAPER_GATHERING;
    return state->resolution > 0 ? INTAKE_PAPER_RESOLVED : INTAKE_PAPER_SEALED;
}

/* No reader gets essays on a sample exam before the association has chosen it. */
static bool awaits_choice(const struct work *work)
{
    const struct intake_paper_state *paper = work->after;
    const struct wf_materials *book = work->policy ? work->policy->materials : NULL;
    return paper->state == INTAKE_PAPER_GATHERING &&
           wf_material_is_withheld(book, wf_material_named(book, WF_MATERIAL_EXAM, paper->form, 0),
                                   paper->association, work->now);
}

static void gather(struct work *work)
{
    work->after->gathering++;
    work->after->due = work->now + INTAKE_PAPER_JOB_TIMEOUT;
    push(work, INTAKE_PAPER_GATHER, 0);
}

/* ---- nothing and refusals ---- */

static struct wf_verdict rule_nothing(struct work *work)
{
    (void)work;
    return wf_ignored();
}
static struct wf_verdict rule_refuse_unknown(struct work *work)
{
    (void)work;
    return refuse(INTAKE_PAPER_REASON_UNKNOWN);
}
static struct wf_verdict rule_refuse_void(struct work *work)
{
    (void)work;
    return refuse(INTAKE_PAPER_REASON_VOID);
}
static struct wf_verdict rule_refuse_not_checking(struct work *work)
{
    (void)work;
    return refuse(INTAKE_PAPER_REASON_NOT_CHECKING);
}

/* ---- receipt and gathering ---- */

/* The index -1 stands for the writer. */
static void link_people(struct work *work, enum intake_paper_effect_id effect)
{
    for (int32_t i = -1; i < work->after->person_count; i++)
        push(work, effect, i);
}

static struct wf_verdict rule_received(struct work *work)
{
    struct intake_paper_state *after = work->after;
    const struct intake_paper_event *event = work->event;
    memcpy(after->application, event->is.received.application, sizeof after->application);
    memcpy(after->person, event->is.received.person, sizeof after->person);
    memcpy(after->association, event->is.received.association, sizeof after->association);
    after->category = event->is.received.category;
    after->age_line = event->is.received.age_line;
    memcpy(after->form, event->is.received.form, sizeof after->form);
    memcpy(after->language, event->is.received.language, sizeof after->language);
    memcpy(after->rule_pack, event->is.received.rule_pack, sizeof after->rule_pack);
    after->prompt_count = event->is.received.prompt_count;
    memcpy(after->prompts, event->is.received.prompts, sizeof after->prompts);
    after->person_count = event->is.received.person_count;
    memcpy(after->people, event->is.received.people, sizeof after->people);
    after->answers = event->is.received.answers;
    after->has_nickname_tokens = after->has_short_name_tokens = true;
    enter(work, INTAKE_PAPER_GATHERING);
    after->awaited = (uint32_t)after->person_count + 1;
    after->due = work->now + INTAKE_PAPER_JOB_TIMEOUT;
    link_people(work, INTAKE_PAPER_LINK);
    return wf_applied();
}

static struct wf_verdict rule_gather_again(struct work *work)
{
    if (work->after->due == 0 || work->now < work->after->due || awaits_choice(work))
        return wf_ignored();
    gather(work);
    return wf_applied();
}

static struct wf_verdict rule_ended(struct work *work);

static struct wf_verdict rule_touched(struct work *work)
{
    struct intake_paper_state *after = work->after;
    if (work->event->is.touched.erased &&
        strcmp(work->event->is.touched.person, after->person) == 0)
        return rule_ended(work);
    if (work->event->is.touched.answer && after->awaited > 0)
        after->awaited--;
    /* If some linked records have not answered yet, their last answer starts the job instead. */
    if (after->awaited == 0 && !awaits_choice(work))
        gather(work);
    return wf_applied();
}

static bool is_same_span(const struct intake_paper_hit *a, const struct intake_paper_hit *b)
{
    return a->prompt == b->prompt && a->begin == b->begin && a->end == b->end;
}

static int32_t find_prompt(const struct intake_paper_state *state, const char *id)
{
    for (int32_t i = 0; i < state->prompt_count; i++) {
        if (strcmp(state->prompts[i].id, id) == 0)
            return i;
    }
    return -1;
}

/* Resolves each hit's prompt name to its index, or -1 if it is not on the form. */
static void resolve_prompts(const struct intake_paper_state *state,
                            const struct intake_paper_named_hit *named, int32_t count,
                            struct intake_paper_hit *hits)
{
    for (int32_t i = 0; i < count; i++) {
        hits[i] = named[i].hit;
        hits[i].prompt = find_prompt(state, named[i].prompt);
    }
}

static const struct intake_paper_hit *find_span(const struct intake_paper_hit *list, int32_t count,
                                                const struct intake_paper_hit *wanted)
{
    for (int32_t i = 0; i < count; i++) {
        if (is_same_span(&list[i], wanted))
            return &list[i];
    }
    return NULL;
}

bool intake_paper_hit_lasts(const struct intake_paper_hit *hit)
{
    return (hit->rule == REDACT_BY_HUMAN && hit->judgement != HIT_STAYS) ||
           (redact_is_proposal(hit->rule) && hit->judgement == HIT_GOES);
}

/* Whether a passage surely holds the writer's name or contact details.  Any email address may be theirs.  An answer
 * that is removed whole (REDACT_BY_LONG) has no other hits, so its names would come back with it. */
static bool is_writers_own(const struct intake_paper_hit *hit)
{
    return hit->certain && (hit->kind == REDACT_NAME || hit->kind == REDACT_CONTACT ||
                            hit->rule == REDACT_BY_OWN || hit->rule == REDACT_BY_LONG);
}

bool intake_paper_hit_goes(const struct intake_paper_hit *hit)
{
    return hit->judgement == HIT_GOES || is_writers_own(hit) ||
           (hit->certain && hit->judgement != HIT_PUT_BACK);
}

bool intake_paper_hit_is_final(const struct intake_paper_state *state,
                               const struct intake_paper_hit *hit)
{
    return is_writers_own(hit) || (state->text.version > 0 && intake_paper_hit_goes(hit));
}

/* Takes the new hits, keeping a redactor's decisions and additions.  Returns true if any needs a
 * decision.  A new proposal alone does not take an unchanged text back from its readers. */
static bool merge_hits(struct intake_paper_state *after, const struct intake_paper_event *event)
{
    const struct intake_paper_state *before = after;
    struct intake_paper_hit merged[INTAKE_PAPER_HITS];
    int32_t count = event->is.gathered.hit_count;
    bool needs_decision = false;
    bool is_text_unchanged =
        after->text.version > 0 &&
        memcmp(after->text.sha256, event->is.gathered.text.sha256, sizeof after->text.sha256) == 0;
    memset(merged, 0, sizeof merged);
    resolve_prompts(after, event->is.gathered.hits, count, merged);
    for (int32_t i = 0; i < count; i++) {
        const struct intake_paper_hit *known =
            find_span(before->hits, before->hit_count, &merged[i]);
        merged[i].judgement = known ? known->judgement : HIT_OPEN;
        merged[i].blank = known && known->blank;
        needs_decision |= !merged[i].certain && merged[i].judgement == HIT_OPEN &&
                          !(is_text_unchanged && redact_is_proposal(merged[i].rule));
    }
    for (int32_t i = 0; i < before->hit_count && count < INTAKE_PAPER_HITS; i++) {
        if (intake_paper_hit_lasts(&before->hits[i]) && !find_span(merged, count, &before->hits[i]))
            merged[count++] = before->hits[i];
    }
    memcpy(after->hits, merged, sizeof after->hits);
    after->hit_count = count;
    return needs_decision;
}

/* Stores the job's conflict tokens.  Returns whether they changed. */
static bool take_tokens(struct intake_paper_state *after, const struct intake_paper_event *event)
{
    if (after->token_count == event->is.gathered.token_count &&
        memcmp(after->tokens, event->is.gathered.tokens, sizeof after->tokens) == 0)
        return false;
    after->token_count = event->is.gathered.token_count;
    memcpy(after->tokens, event->is.gathered.tokens, sizeof after->tokens);
    return true;
}

/* Stores the job's text and sends it to exam.  An unchanged text is sent again only if a reader's report has pulled
 * it.  The first text is followed by the operators who were excluded before exam knew the paper. */
static void take_text(struct work *work)
{
    struct intake_paper_state *after = work->after;
    const struct paper_text *text = &work->event->is.gathered.text;
    bool first = after->text.version == 0;
    bool same = memcmp(after->text.sha256, text->sha256, sizeof text->sha256) == 0;
    if (!first && same && !after->pulled)
        return;
    after->text = *text;
    after->pulled = false;
    push(work, first ? INTAKE_PAPER_SEAL : INTAKE_PAPER_REPLACE_TEXT, 0);
    for (int32_t i = 0; first && i < after->excluded_count; i++)
        push(work, INTAKE_PAPER_EXCLUDE, i);
}

enum wf_redaction_check intake_paper_check_policy(const struct wf_policy_book *book,
                                                  const char *code, wf_time now)
{
    const struct wf_association *association = wf_policy_association(book, code);
    const struct wf_edition *edition =
        association ? wf_policy_edition(association, wf_policy_local_date(book, association, now))
                    : NULL;
    return edition ? edition->redaction_check : WF_CHECK_ALWAYS;
}

/* Whether a person must read the paper even if no hit is in doubt.  That applies only to a first text that no one
 * has read: if the policy checks every paper, if there were too many proposals to keep (`crowded`), or if the policy
 * checks doubts and too little is known about the writer. */
static bool needs_reading(const struct intake_paper_state *state,
                          const struct intake_paper_event *event)
{
    if (state->text.version > 0 || state->read)
        return false;
    return state->check == WF_CHECK_ALWAYS || event->is.gathered.crowded ||
           (state->check == WF_CHECK_DOUBTS && event->is.gathered.without_profile);
}

static struct wf_verdict rule_gathered(struct work *work)
{
    struct intake_paper_state *after = work->after;
    if (work->event->is.gathered.gathering != after->gathering ||
        after->gathering == after->gathered)
        return wf_ignored();
    after->gathered = after->gathering;
    after->due = 0;
    for (int32_t i = 0; i < after->prompt_count; i++)
        after->prompts[i].length = work->event->is.gathered.lengths[i];
    after->check = work->event->is.gathered.check;
    after->unread = needs_reading(after, work->event);
    bool needs_decision = merge_hits(after, work->event) || after->questioned[0] || after->unread;
    if (take_tokens(after, work->event) && after->text.version > 0)
        push(work, INTAKE_PAPER_CHANGE_TOKENS, 0);
    if (needs_decision) {
        enter(work, INTAKE_PAPER_CHECKING);
        return wf_applied();
    }
    take_text(work);
    enter(work, resting(after));
    return wf_applied();
}

/* ---- the redactor ---- */

static bool is_excluded(const struct intake_paper_state *state, const char *operator_id)
{
    return ANY(excluded, excluded, state, strcmp(excluded->id, operator_id) == 0);
}

/* A portal can send the canary's form for a real person, so the IDs are checked too. */
bool intake_paper_is_canary(const struct intake_paper_state *state)
{
    static const char prefix[] = "canary-";
    return memcmp(state->application, prefix, sizeof prefix - 1) == 0 &&
           memcmp(state->person, prefix, sizeof prefix - 1) == 0 &&
           strcmp(state->form, "canary-1") == 0 && strcmp(state->language, "qaa") == 0;
}

enum intake_paper_reason_id intake_paper_may_redact(const struct intake_paper_state *state,
                                                    const struct intake_paper_signer *signer)
{
    if (!(signer->roles >> ROLE_IS_REDACTOR & 1) || signer->roles >> ROLE_IS_COORDINATOR & 1)
        return INTAKE_PAPER_REASON_ROLE;
    if (strcmp(signer->id, INTAKE_PAPER_CANARY_REDACTOR) == 0 && !intake_paper_is_canary(state))
        return INTAKE_PAPER_REASON_ROLE;
    if (signer->reads)
        return INTAKE_PAPER_REASON_READS;
    return is_excluded(state, signer->id) ? INTAKE_PAPER_REASON_EXCLUDED : INTAKE_PAPER_REASON_NONE;
}

/* Refuses a redactor's spans if one is empty or outside its answer, or if the new ones do not fit among the hits. */
static enum intake_paper_reason_id check_spans(const struct intake_paper_state *state,
                                               const struct intake_paper_hit *spans, int32_t count)
{
    int32_t added_count = 0;
    for (int32_t i = 0; i < count; i++) {
        const struct intake_paper_hit *span = &spans[i];
        if (span->prompt < 0 || span->prompt >= state->prompt_count || span->begin >= span->end ||
            span->end > state->prompts[span->prompt].length)
            return INTAKE_PAPER_REASON_SPAN;
        added_count += !find_span(state->hits, state->hit_count, span);
    }
    return state->hit_count + added_count > INTAKE_PAPER_HITS ? INTAKE_PAPER_REASON_SPANS_FULL
                                                              : INTAKE_PAPER_REASON_NONE;
}

/* Applies the spans that a redactor wants removed.  A hit goes if it is among them, and an open doubt otherwise
 * stays.  A complete list also puts back what it leaves out, unless that is final.  A span that matches no hit is added
 * as one. */
static void apply_decisions(struct intake_paper_state *after, const struct intake_paper_hit *spans,
                            int32_t count, bool is_complete)
{
    FOR_EACH (hit, hits, after) {
        const struct intake_paper_hit *span = find_span(spans, count, hit);
        if (span) {
            hit->blank = span->blank;
            hit->judgement = HIT_GOES;
        } else if (is_complete && intake_paper_hit_goes(hit) &&
                   !intake_paper_hit_is_final(after, hit)) {
            hit->judgement = hit->certain ? HIT_PUT_BACK : HIT_STAYS;
        } else if (!hit->certain && hit->judgement == HIT_OPEN) {
            hit->judgement = HIT_STAYS;
        }
    }
    for (int32_t i = 0; i < count; i++) {
        const struct intake_paper_hit *span = &spans[i];
        if (find_span(after->hits, after->hit_count, span))
            continue;
        after->hits[after->hit_count] = *span;
        after->hits[after->hit_count].rule = REDACT_BY_HUMAN;
        after->hits[after->hit_count].certain = false;
        after->hits[after->hit_count++].judgement = HIT_GOES;
    }
}

static struct wf_verdict rule_checked(struct work *work)
{
    struct intake_paper_state *after = work->after;
    struct intake_paper_hit spans[INTAKE_PAPER_HITS];
    int32_t count = work->event->is.checked.span_count;
    enum intake_paper_reason_id reason = intake_paper_may_redact(after, &work->event->signer);
    if (reason != INTAKE_PAPER_REASON_NONE)
        return refuse(reason);
    if (after->due != 0)
        return refuse(INTAKE_PAPER_REASON_JOB_OUT);
    /* The redactor must have seen the coming version of the text and, if they name a job, the latest job's hits. */
    if (work->event->is.checked.version != after->text.version + 1 ||
        (work->event->is.checked.gathering && work->event->is.checked.gathering != after->gathered))
        return refuse(INTAKE_PAPER_REASON_VERSION);
    memset(spans, 0, sizeof spans);
    resolve_prompts(after, work->event->is.checked.spans, count, spans);
    reason = check_spans(after, spans, count);
    if (reason != INTAKE_PAPER_REASON_NONE)
        return refuse(reason);
    apply_decisions(after, spans, count, work->event->is.checked.is_complete);
    after->read |= after->unread;
    memset(after->questioned, 0, sizeof after->questioned);
    gather(work);
    enter(work, resting(after));
    return wf_applied();
}

static struct wf_verdict rule_questioned(struct work *work)
{
    if (work->after->text.version == 0)
        return wf_ignored();
    memcpy(work->after->questioned, work->event->is.prompt, sizeof work->after->questioned);
    work->after->pulled = true;
    enter(work, INTAKE_PAPER_CHECKING);
    return wf_applied();
}

/* ---- results and appeals ---- */

/* Passes a newer result on to the application, which decides which result stands. */
static struct wf_verdict rule_result(struct work *work)
{
    struct intake_paper_state *after = work->after;
    struct application_paper_result *sent_result = &work->effects->result;
    const struct application_paper_result *result = &work->event->is.result;
    if (after->text.version == 0 || result->resolution <= after->resolution)
        return wf_ignored();
    *sent_result = *result;
    memcpy(sent_result->handle, work->event->meta.self.id, sizeof sent_result->handle);
    after->resolution = result->resolution;
    after->passed = sent_result->passed;
    after->score_hundredths = sent_result->score_hundredths;
    after->max = sent_result->max;
    push(work, INTAKE_PAPER_SEND_RESULT, 0);
    if (after->state != INTAKE_PAPER_CHECKING)
        enter(work, INTAKE_PAPER_RESOLVED);
    return wf_applied();
}

static struct wf_verdict rule_waiting(struct work *work)
{
    if (strcmp(work->after->waiting, work->event->is.waiting) == 0)
        return wf_ignored();
    memcpy(work->after->waiting, work->event->is.waiting, sizeof work->after->waiting);
    if (strcmp(work->after->waiting, "doubted") == 0 ||
        strcmp(work->after->waiting, "settled") == 0)
        push(work, INTAKE_PAPER_SEND_DOUBT, 0);
    return wf_applied();
}

/* Passes approved feedback on to the application, which decides when the examinee gets it. */
static struct wf_verdict rule_feedback(struct work *work)
{
    push(work, INTAKE_PAPER_SEND_FEEDBACK, 0);
    return wf_applied();
}

static struct wf_verdict rule_appeal(struct work *work)
{
    if (work->after->resolution == 0)
        return wf_ignored();
    push(work, INTAKE_PAPER_SEND_APPEAL, 0)->appeal_kind = work->event->is.appeal;
    return wf_applied();
}

/* ---- the end ---- */

static struct wf_verdict rule_ended(struct work *work)
{
    struct intake_paper_state *after = work->after;
    if (after->text.version > 0)
        push(work, INTAKE_PAPER_SEND_VOID, 0);
    link_people(work, INTAKE_PAPER_UNLINK);
    memset(&after->answers, 0, sizeof after->answers);
    memset(&after->text, 0, sizeof after->text);
    memset(after->hits, 0, sizeof after->hits);
    after->hit_count = 0;
    enter(work, INTAKE_PAPER_VOIDING);
    after->due = work->now + INTAKE_PAPER_JOB_TIMEOUT;
    push(work, INTAKE_PAPER_FORGET_KEY, 0);
    return wf_applied();
}

static struct wf_verdict rule_forget_again(struct work *work)
{
    if (work->now < work->after->due)
        return wf_ignored();
    work->after->due = work->now + INTAKE_PAPER_JOB_TIMEOUT;
    push(work, INTAKE_PAPER_FORGET_KEY, 0);
    return wf_applied();
}

static struct wf_verdict rule_forgotten(struct work *work)
{
    work->after->due = 0;
    enter(work, INTAKE_PAPER_VOID);
    return wf_applied();
}

/* ---- a hold while a concern about integrity is checked ---- */

static struct wf_verdict rule_hold_ordered(struct work *work)
{
    const struct intake_paper_signer *signer = &work->event->signer;
    if (!(signer->roles >> ROLE_IS_COORDINATOR & 1))
        return refuse(INTAKE_PAPER_REASON_ROLE);
    if (is_excluded(work->after, signer->id))
        return refuse(INTAKE_PAPER_REASON_EXCLUDED);
    if (work->after->text.version == 0)
        return refuse(INTAKE_PAPER_REASON_NOT_SEALED);
    push(work, INTAKE_PAPER_SEND_HOLD, 0)->is_held = work->event->is.hold;
    return wf_applied();
}

/* ---- unblinding ---- */

static struct wf_verdict rule_unblind_requested(struct work *work)
{
    struct intake_paper_unblinding *unblinding = &work->after->unblinding;
    memset(unblinding, 0, sizeof *unblinding);
    memcpy(unblinding->requester, work->event->signer.id, sizeof unblinding->requester);
    unblinding->requester_roles = work->event->signer.roles;
    unblinding->requested = work->now;
    return wf_applied();
}

static void exclude(struct work *work, const char *operator_id)
{
    struct intake_paper_state *after = work->after;
    if (is_excluded(after, operator_id))
        return;
    if (after->excluded_count ==
        INTAKE_PAPER_OPERATORS) { /* the oldest is dropped here; exam keeps it */
        memmove(&after->excluded[0], &after->excluded[1],
                (INTAKE_PAPER_OPERATORS - 1) * sizeof after->excluded[0]);
        after->excluded_count--;
    }
    struct intake_paper_operator *row = &after->excluded[after->excluded_count];
    memset(row, 0, sizeof *row);
    memcpy(row->id, operator_id, sizeof row->id);
    if (after->text.version > 0)
        push(work, INTAKE_PAPER_EXCLUDE, after->excluded_count);
    after->excluded_count++;
}

static struct wf_verdict rule_unblind_approved(struct work *work)
{
    struct intake_paper_unblinding *unblinding = &work->after->unblinding;
    const struct intake_paper_signer *signer = &work->event->signer;
    if (!unblinding->requester[0] || unblinding->approver[0] ||
        work->now >= unblinding->requested + INTAKE_PAPER_UNBLIND_LIFE)
        return refuse(INTAKE_PAPER_REASON_UNBLIND_NONE);
    if (strcmp(unblinding->requester, signer->id) == 0)
        return refuse(INTAKE_PAPER_REASON_UNBLIND_OWN);
    if (unblinding->requester_roles & signer->roles)
        return refuse(INTAKE_PAPER_REASON_UNBLIND_ROLE);
    memcpy(unblinding->approver, signer->id, sizeof unblinding->approver);
    unblinding->approved = work->now;
    exclude(work, unblinding->requester);
    exclude(work, unblinding->approver);
    return wf_applied();
}

bool intake_paper_is_unblinded_for(const struct intake_paper_state *state, const char *operator_id,
                                   wf_time now)
{
    const struct intake_paper_unblinding *unblinding = &state->unblinding;
    return unblinding->approver[0] && now >= unblinding->approved &&
           now < unblinding->approved + INTAKE_PAPER_UNBLIND_LIFE &&
           (strcmp(operator_id, unblinding->requester) == 0 ||
            strcmp(operator_id, unblinding->approver) == 0);
}

/* ---- the machine ---- */

typedef struct wf_verdict rule_f(struct work *work);
static rule_f *const transitions[INTAKE_PAPER_EVENT_COUNT][INTAKE_PAPER_STATE_COUNT] = {
#define WF_TRANSITIONS(event, ...) WF_ROW(INTAKE_PAPER_STATE_COUNT, rule_, __VA_ARGS__),
#include "intake_paper_transitions.def"
#undef WF_TRANSITIONS
};

struct wf_verdict intake_paper_step(const void *policy, const void *before, const void *event,
                                    wf_time now, void *after, void *effects)
{
    const struct intake_paper_state *paper = before;
    struct work work = {policy, event, now, after, effects};
    *work.after = *paper;
    struct wf_verdict verdict = transitions[work.event->kind][paper->state](&work);
    if (verdict.step != WF_APPLIED) {
        memset(after, 0, sizeof *work.after);
        memset(effects, 0, sizeof *work.effects);
    }
    return verdict;
}

wf_time intake_paper_next_deadline(const void *policy, const void *state)
{
    const struct intake_paper_state *paper = state;
    (void)policy;
    return paper->due == 0 ? WF_NEVER : paper->due;
}

bool intake_paper_is_valid(const void *state, const char **broken)
{
    const struct intake_paper_state *p = state;
    bool over = p->state == INTAKE_PAPER_NONE || p->state == INTAKE_PAPER_VOIDING ||
                p->state == INTAKE_PAPER_VOID;
    if (p->hit_count > INTAKE_PAPER_HITS || p->token_count > INTAKE_PAPER_TOKENS ||
        p->person_count > INTAKE_PAPER_PEOPLE || p->prompt_count > INTAKE_PAPER_PROMPTS ||
        p->excluded_count > INTAKE_PAPER_OPERATORS)
        *broken = "every collection is bounded";
    else if (over && (p->answers.length || p->text.sealed.length))
        *broken = "a paper that is over has no text";
    else if (!over && !p->answers.length)
        *broken = "a living paper has answers";
    else if (p->state == INTAKE_PAPER_GATHERING && p->due == 0)
        *broken = "gathering has a deadline";
    else if ((p->state == INTAKE_PAPER_SEALED || p->state == INTAKE_PAPER_RESOLVED) &&
             p->text.version == 0)
        *broken = "what exam has is sealed";
    else
        return true;
    return false;
}

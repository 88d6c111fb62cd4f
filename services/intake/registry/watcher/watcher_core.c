/* The pure machine of a watcher: one email address that follows entries of the public registry.  Anyone can type an
 * address, so a watch counts only once a mailed link has confirmed it, and unanswered letters are limited.  Watches
 * expire, and when none is left and `quiet_at` has passed, the address and its key are destroyed.  The same machine
 * numbers the sign-in links for applicants' pages, which also go to a typed address; a link up to `spent` no longer
 * works.  watcher_transitions.def names the rule for each event and state. */
#include "watcher_core.h"

#include "wf_grid.h"
#include "wf_lists.h"

#include <string.h>

const struct wf_reason watcher_reasons[WATCHER_REASON_COUNT] = {
    {"none", ""},
#define WATCHER_REASON(symbol, code, text) {code, text},
#include "watcher_reasons.def"
#undef WATCHER_REASON
};

const char *watcher_state_name(int state)
{
    static const char *const names[WATCHER_STATE_COUNT] = {
#define WATCHER_STATE(symbol, name) name,
#include "watcher_states.def"
#undef WATCHER_STATE
    };
    return names[state];
}

struct work {
    const struct watcher_event *event;
    wf_time now;
    struct watcher *after;
    struct watcher_effects *effects;
};
typedef struct wf_verdict rule_f(struct work *work);

int32_t watcher_find(const struct watcher *watcher, uint32_t number)
{
    for (int32_t i = 0; i < watcher->watch_count; i++) {
        if (watcher->watches[i].number == number)
            return i;
    }
    return -1;
}

static struct watch *named_watch(struct work *work)
{
    int32_t index = watcher_find(work->after, work->event->watch.number);
    return index < 0 ? NULL : &work->after->watches[index];
}

static void remove_watch(struct watcher *watcher, struct watch *watch)
{
    struct watch *last = &watcher->watches[--watcher->watch_count];
    memmove(watch, last, sizeof *last);
    memset(last, 0, sizeof *last);
}

/* Call this for each letter about a watch.  It moves `quiet_at` on, and restarts the count of unanswered letters if
 * that time had passed. */
static void note_letter(struct work *work)
{
    if (work->now >= work->after->quiet_at)
        work->after->unanswered = 0;
    work->after->quiet_at = work->now + WATCH_CONFIRM_WITHIN;
}

static struct wf_verdict rule_nothing(struct work *work)
{
    (void)work;
    return wf_ignored();
}

/* Postpones the event while the key is being destroyed, which would also destroy the new
 * address. */
static struct wf_verdict rule_later(struct work *work)
{
    (void)work;
    return wf_later(WF_SECOND);
}

static struct wf_verdict rule_refuse_unknown(struct work *work)
{
    (void)work;
    return wf_refused(WATCHER_REASON_UNKNOWN);
}

/* The watch of the event's entry, which is added if it is new.  NULL: there is no room. */
static struct watch *watch_of_entry(struct work *work)
{
    struct watcher *after = work->after;
    for (int32_t i = 0; i < after->watch_count; i++) {
        if (strcmp(after->watches[i].entry, work->event->watch.entry) == 0)
            return &after->watches[i];
    }
    if (after->watch_count == WATCHES_MAX)
        return NULL;
    struct watch *watch = &after->watches[after->watch_count++];
    *watch = work->event->watch;
    watch->number = ++after->last_number;
    return watch;
}

/* A repeat is answered like a first request, so that a stranger cannot learn who follows whom. */
static struct wf_verdict rule_ask(struct work *work)
{
    struct watcher *after = work->after;
    note_letter(work);
    if (after->unanswered++ == WATCHER_UNANSWERED_MAX)
        return wf_refused(WATCHER_REASON_UNANSWERED);
    if (after->watch_count == 0)
        after->address = work->event->address;
    struct watch *watch = watch_of_entry(work);
    if (!watch)
        return wf_refused(WATCHER_REASON_FULL);
    if (!watch->is_confirmed)
        watch->until = after->quiet_at;
    after->state = WATCHER_KNOWN;
    work->effects->ask = watch->number;
    return wf_applied();
}

static struct wf_verdict rule_confirm(struct work *work)
{
    struct watch *watch = named_watch(work);
    if (!watch)
        return rule_refuse_unknown(work);
    watch->is_confirmed = true;
    watch->until = work->now + WATCH_LASTS;
    work->after->unanswered = 0;
    return wf_applied();
}

/* Ends the watch that the event names.  The number 0 ends all of them. */
static struct wf_verdict rule_stop(struct work *work)
{
    struct watcher *after = work->after;
    int32_t count = after->watch_count;
    uint32_t number = work->event->watch.number;
    for (int32_t i = count - 1; i >= 0; i--) {
        if (number == 0 || after->watches[i].number == number)
            remove_watch(after, &after->watches[i]);
    }
    return after->watch_count < count ? wf_applied() : wf_ignored();
}

/* Notes that what the registry shows for a confirmed watch has changed.  The letter waits, since the change may be a
 * slip, and none leaves if the entry is as before by then. */
static struct wf_verdict rule_tell(struct work *work)
{
    struct watch *watch = named_watch(work);
    if (!watch || !watch->is_confirmed || watch->shown == work->event->watch.shown)
        return wf_ignored();
    if (!watch->notify_at)
        watch->announced = watch->shown;
    watch->shown = work->event->watch.shown;
    watch->notify_at = watch->shown != watch->announced ? work->now + WF_UNDO_WINDOW : 0;
    return wf_applied();
}

/* ---- signing in to an applicant's pages ---- */

/* Sends a sign-in link.  After too many unused ones, the next is sent only once the last has
 * expired.  So no one can flood the mailbox or lock its owner out. */
static struct wf_verdict rule_link(struct work *work)
{
    struct watcher *after = work->after;
    bool is_last_link_live = work->now < after->linked_at + SIGN_IN_WITHIN;
    if (after->unanswered >= SIGN_IN_UNANSWERED_MAX && is_last_link_live)
        return wf_refused(WATCHER_REASON_LINKED);
    if (!is_last_link_live)
        after->spent = after->last_number;
    after->unanswered++;
    after->last_number++;
    after->linked_at = work->now;
    after->quiet_at = work->now + WF_DAY;
    after->address = work->event->address;
    after->state = WATCHER_KNOWN;
    work->effects->mails_link = true;
    return wf_applied();
}

static struct wf_verdict rule_refuse_spent(struct work *work)
{
    (void)work;
    return wf_refused(WATCHER_REASON_SPENT);
}

static struct wf_verdict rule_sign_in(struct work *work)
{
    struct watcher *after = work->after;
    uint32_t number = work->event->watch.number;
    if (number <= after->spent || number > after->last_number ||
        work->now >= after->linked_at + SIGN_IN_WITHIN)
        return rule_refuse_spent(work);
    after->spent = number;
    after->unanswered = 0;
    return wf_applied();
}

/* Ends every session that began with a link so far: those whose link's number is at most `signed_out`. */
static struct wf_verdict rule_sign_out(struct work *work)
{
    if (work->after->signed_out == work->after->spent)
        return wf_ignored();
    work->after->signed_out = work->after->spent;
    return wf_applied();
}

/* ---- the end ---- */

/* Records a death, which stops the letters, or its Undo.  The watches stay for the Undo. */
static struct wf_verdict rule_hush(struct work *work)
{
    if (work->after->has_died == work->event->has_died)
        return wf_ignored();
    work->after->has_died = work->event->has_died;
    return wf_applied();
}

static struct wf_verdict rule_forget(struct work *work)
{
    work->after->has_died = false;
    work->after->state = WATCHER_ENDING;
    work->after->address = (struct watcher_address){0};
    work->after->quiet_at = work->now + WF_MINUTE;
    work->effects->forget = true;
    return wf_applied();
}

/* Removes the watches that have run out.  A confirmed one gets a letter, through the bit of its old index in
 * `effects->expired`.  The loop runs backward because remove_watch() moves the last watch into the gap. */
static struct wf_verdict rule_expire(struct work *work)
{
    struct watcher *after = work->after;
    if (work->now < watcher_next_deadline(NULL, after))
        return wf_ignored();
    for (int32_t i = after->watch_count - 1; i >= 0; i--) {
        if (after->watches[i].until > work->now)
            continue;
        work->effects->expired |= (uint64_t)after->watches[i].is_confirmed << i;
        remove_watch(after, &after->watches[i]);
    }
    if (work->effects->expired)
        note_letter(work);
    bool is_over = after->watch_count == 0 && work->now >= after->quiet_at;
    return is_over ? rule_forget(work) : wf_applied();
}

/* Sends one letter that has waited long enough.  The next tick sends the next. */
static struct wf_verdict rule_due(struct work *work)
{
    for (int32_t i = 0; i < work->after->watch_count; i++) {
        struct watch *watch = &work->after->watches[i];
        if (!wf_undo_is_over(&work->event->meta.undo, watch->notify_at, work->now))
            continue;
        watch->notify_at = 0;
        work->effects->notify = watch->number;
        note_letter(work);
        return wf_applied();
    }
    return rule_expire(work);
}

/* last_number stays, so that an old link cannot confirm a new request. */
static struct wf_verdict rule_end(struct work *work)
{
    work->after->state = WATCHER_NONE;
    work->after->unanswered = 0;
    work->after->quiet_at = 0;
    return wf_applied();
}

static rule_f *const transitions[WATCHER_EVENT_COUNT][WATCHER_STATE_COUNT] = {
#define WF_TRANSITIONS(event, ...) WF_ROW(WATCHER_STATE_COUNT, rule_, __VA_ARGS__),
#include "watcher_transitions.def"
#undef WF_TRANSITIONS
};

struct wf_verdict watcher_step(const void *policy, const void *before, const void *event,
                               wf_time now, void *after, void *effects)
{
    struct watcher draft = *(const struct watcher *)before;
    struct work work = {.event = event, .now = now, .after = &draft, .effects = effects};
    (void)policy;
    struct wf_verdict verdict = transitions[work.event->kind][draft.state](&work);
    if (verdict.step == WF_APPLIED)
        *(struct watcher *)after = draft;
    return verdict;
}

wf_time watcher_next_deadline(const void *policy, const void *state)
{
    const struct watcher *watcher = state;
    (void)policy;
    if (watcher->watch_count == 0)
        return watcher->state == WATCHER_NONE ? WF_NEVER : watcher->quiet_at;
    wf_time first = WF_NEVER;
    for (int32_t i = 0; i < watcher->watch_count; i++)
        first =
            wf_earlier(wf_earlier(first, watcher->watches[i].until), watcher->watches[i].notify_at);
    return first;
}

bool watcher_is_valid(const void *state, const char **broken)
{
    const struct watcher *watcher = state;
    *broken = "only a known watcher has an address and watches";
    if (watcher->state == WATCHER_KNOWN)
        return watcher->address.length > 0;
    return watcher->address.length == 0 && watcher->watch_count == 0;
}

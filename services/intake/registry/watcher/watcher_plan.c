/* Carries out a decision about a watcher, an email address that follows entries of the registry or signs in to an
 * applicant's pages.  It sends the letters, and keeps the index "watches", by which the gateway notices that a followed
 * entry has changed.  watcher_forget() is the job that destroys the key of the address. */
#include "watcher_codec.h"

#include "intake.h"
#include "wf_entry.h"
#include "wf_format_text.h"
#include "wf_log.h"
#include "wf_plan_mail.h"

#include "endorse/v1/internal.pb-c.h"

#include <glib.h>
#include <string.h>

#include "watcher_texts.def"

enum letter { CONFIRM, CHANGED, EXPIRED };

static const char *change_of(const struct watch *watch)
{
    if (watch->shown == WF_SHOWN_ACTIVE)
        return TEXT_NOW_ACTIVE;
    return watch->shown == WF_SHOWN_INACTIVE ? TEXT_NOW_INACTIVE : TEXT_NOW_OFF;
}

static void send_letter(struct wf_plan *plan, enum letter letter, const char *id,
                        const struct watcher *watcher, int32_t index)
{
    static const char *const names[] = {"registry-confirm", "registry-changed", "registry-expired"};
    const struct watch *watch = &watcher->watches[index];
    char number[WF_ENTRY_NUMBER];
    const struct wf_value values[] = {{"number", wf_entry_number(watch->entry, number)},
                                      {"entry", watch->entry},
                                      {"change", change_of(watch)}};
    Endorse__V1__MailRequested mail = ENDORSE__V1__MAIL_REQUESTED__INIT;
    mail.template_name = names[letter];
    mail.to_person_id = id;
    mail.about_person_id = watch->person;
    mail.association = watch->association;
    mail.language = watch->language;
    if (letter != EXPIRED) {
        mail.link_purpose = ENDORSE__V1__LINK_PURPOSE__LINK_REGISTRY;
        mail.link_application = id;
        mail.link_request = watch->number;
    }
    /* The courier keeps the values that the letter names. */
    wf_plan_mail(plan, (unsigned)index, mail, values, G_N_ELEMENTS(values));
}

/* Sends a sign-in link.  If the link confirms a new address, `watch.entry` carries the token of that move.
 * The link's `link_application` is that token, or else the watcher. */
static void send_link(struct wf_plan *plan, const struct watcher_event *event, uint32_t number)
{
    Endorse__V1__MailRequested mail = ENDORSE__V1__MAIL_REQUESTED__INIT;
    const char *move = event->watch.entry;
    mail.template_name = move[0] ? "applicant-new-address" : "applicant-link";
    mail.to_person_id = event->meta.self.id;
    mail.link_application = move[0] ? move : mail.to_person_id;
    mail.association = event->watch.association;
    mail.language = event->watch.language;
    mail.link_purpose = ENDORSE__V1__LINK_PURPOSE__LINK_SIGN_IN;
    mail.link_request = number;
    wf_plan_mail(plan, 0, mail, &(struct wf_value){"wanted-category", event->category},
                 event->category[0] ? 1 : 0);
}

/* Puts the watch into the index "watches" if it `stays`, and otherwise drops it from there.  The index maps
 * "<watcher> <number>" to "<association> <handle> <status last seen>", where 0 means an unconfirmed watch. */
static void index_watch(struct wf_plan *plan, const char *id, const struct watch *watch, bool stays)
{
    g_autofree char *member = g_strdup_printf("%s %u", id, watch->number);
    g_autofree char *value = g_strdup_printf("%s %s %d", watch->association, watch->entry,
                                             watch->is_confirmed ? watch->shown : 0);
    wf_plan_index(plan, &(struct wf_index){.op = stays ? WF_INDEX_HASH_PUT : WF_INDEX_HASH_DROP,
                                           .name = wf_bytes_of("watches"),
                                           .member = wf_bytes_of(member),
                                           .value = wf_bytes_of(stays ? value : "")});
}

static int watcher_plan(void *service, const void *before, const void *event,
                        struct wf_verdict verdict, const void *after, const void *effects,
                        struct wf_plan *plan, struct wf_error *error)
{
    static const Endorse__V1__Empty empty = ENDORSE__V1__EMPTY__INIT;
    const struct watcher *old = before, *new = after;
    const struct watcher_event *input = event;
    const struct watcher_effects *decided = effects;
    const char *id = input->meta.self.id;
    (void)service, (void)error;
    if (verdict.step != WF_APPLIED)
        return 0;
    if (decided->mails_link)
        send_link(plan, input, new->last_number);
    for (int32_t i = 0; i < old->watch_count; i++) {
        if (watcher_find(new, old->watches[i].number) < 0)
            index_watch(plan, id, &old->watches[i], false);
        if (decided->expired >> i & 1)
            send_letter(plan, EXPIRED, id, old, i);
    }
    uint32_t mailed = decided->ask ? decided->ask : decided->notify;
    int32_t index = watcher_find(new, mailed ? mailed : input->watch.number);
    if (index >= 0)
        index_watch(plan, id, &new->watches[index], true);
    if (index >= 0 && mailed)
        send_letter(plan, decided->ask ? CONFIRM : CHANGED, id, new, index);
    if (old->watch_count > 0 || new->watch_count > 0)
        wf_plan_index(
            plan, &(struct wf_index){.op = WF_INDEX_COUNT_UP, .name = wf_bytes_of("wishes-mark")});
    if (input->kind == WATCHER_EVENT_FORGOTTEN)
        wf_plan_send(plan, WF_MESSAGE_MAILS_ERASED, "all", &empty.base);
    if (decided->forget)
        wf_plan_perform(plan, id, strlen(id) + 1);
    return 0;
}

/* Destroys the key of the address.  Unlike an erasure, it leaves the key in the store's log until the daily rewrite,
 * because visitors must not be able to cause a rewrite. */
void watcher_forget(struct intake *intake, const struct wf_address *watcher, const void *job)
{
    (void)job;
    struct wf_error error = {0};
    g_autofree char *key = g_strconcat("watcher:", watcher->id, NULL);
    if (wf_store_forget(wf_worker_store(intake->worker), wf_partition(watcher->id), key, &error) <
        0) {
        wf_log(WF_LOG_ERASURE, "person=%s cause=%s", watcher->id, error.text);
        return;
    }
    (void)intake_submit(intake, WF_MESSAGE_WATCHER_FORGOTTEN, *watcher, "key-destroyed", NULL);
}

static void name_waits(void *state, struct wf_waits *waits)
{
    struct watcher *watcher = state;
    for (struct watch *watch = watcher->watches; watch < watcher->watches + watcher->watch_count;
         watch++)
        wf_waits_add(waits, &watch->notify_at, watch->association, WF_UNDO_UNTIL_SEEN);
}

const struct wf_machine watcher_machine = {
    .kind = "watcher",
    .discreet = true,
    .state_size = sizeof(struct watcher),
    .event_size = sizeof(struct watcher_event),
    .effects_size = sizeof(struct watcher_effects),
    .step = watcher_step,
    .next_deadline = watcher_next_deadline,
    .waits = name_waits,
    .is_valid = watcher_is_valid,
    .reasons = watcher_reasons,
    .reason_count = WATCHER_REASON_COUNT,
    .read = watcher_read,
    .write = watcher_write,
    .plan = watcher_plan,
};

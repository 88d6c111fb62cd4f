/* The work on either side of the rule for a death.  Before the event is journaled, person_seal_death() looks for a
 * watcher (someone who follows registry entries by email) with the person's address.  After the rule,
 * person_death_plan() tells that watcher, or the person's standing in renewal, of the death or its Undo. */
#include "person_death_plan.h"

#include "intake.h"
#include "person_tier.h"
#include "wf_arena.h"
#include "wf_entry.h"
#include "wf_messages.h"
#include "wf_people.h"

#include "endorse/v1/internal.pb-c.h"

#include <glib.h>
#include <string.h>

enum { DEATH_ARENA = 4096 };

/* A watcher's ID is a hash of an address, so it enters the journal only if that watcher exists. */
static int find_watcher(const struct intake *intake, const char *person,
                        struct wf_person_card *watcher, struct wf_error *error)
{
    struct wf_store *store = wf_worker_store(intake->worker);
    struct wf_person_card card = {0};
    (void)g_strlcpy(card.id, person, sizeof card.id);
    int result = wf_people_read(store, intake->person_key, &card, 1, error);
    if (!result && strchr(card.email, '@')) {
        g_autofree char *id = wf_watcher_id(intake->person_key, card.email);
        (void)g_strlcpy(watcher->id, id, sizeof watcher->id);
        result = wf_people_read(store, intake->person_key, watcher, 1, error);
    }
    explicit_bzero(&card, sizeof card);
    return result;
}

int person_seal_death(void *service, const struct wf_event_meta *meta, struct wf_bytes payload,
                      struct wf_buffer *kept, struct wf_error *error)
{
    struct wf_person_card watcher = {0};
    struct wf_arena arena;
    wf_arena_init(&arena, DEATH_ARENA);
    Endorse__V1__DeathRecorded *death = (Endorse__V1__DeathRecorded *)wf_unpack(
        &endorse__v1__death_recorded__descriptor, payload, &arena);
    WF_ASSERT(death); /* it was validated */
    int result = find_watcher(service, meta->self.id, &watcher, error);
    death->watcher_id = watcher.email[0] ? watcher.id : "";
    wf_pack(&death->base, kept);
    explicit_bzero(&watcher, sizeof watcher);
    wf_arena_clear(&arena);
    wf_arena_fini(&arena);
    return result;
}

/* The standing and the watcher get the record's current state, so the message is idempotent. */
void person_death_plan(const struct person_state *after, const struct person_event *event,
                       const struct person_effect *effect, struct wf_plan *plan)
{
    bool is_for_watcher = effect->kind == PERSON_NOTIFY_WATCHER;
    wf_date died_on = person_died_on(after, is_for_watcher ? NULL : effect->association);
    Endorse__V1__DeathRecorded death = ENDORSE__V1__DEATH_RECORDED__INIT;
    death.is_undone = died_on == WF_NO_DATE;
    if (is_for_watcher) {
        death.association = event->is.death.entry.association;
        wf_plan_send(plan, WF_MESSAGE_WATCHER_DIED, event->is.death.watcher, &death.base);
        return;
    }
    g_autofree char *standing = g_strconcat(effect->association, "~", event->meta.self.id, NULL);
    Endorse__V1__StandingFact fact = ENDORSE__V1__STANDING_FACT__INIT;
    struct wf_buffer packed = {0};
    char on[WF_DATE_TEXT];
    wf_date_format(died_on, on);
    death.association = effect->association;
    death.on = on;
    wf_pack(&death.base, &packed);
    fact.type = wf_message_row(WF_MESSAGE_DEATH_RECORDED)->type;
    fact.data = (ProtobufCBinaryData){.data = packed.data, .len = packed.length};
    if (event->kind ==
        PERSON_EVENT_DEATH) { /* so that the person's history names who recorded it */
        fact.portal = event->meta.actor;
        fact.event_id = event->meta.message_id;
    }
    wf_plan_send(plan, WF_MESSAGE_STANDING_FACT, standing, &fact.base);
    wf_buffer_fini(&packed);
}

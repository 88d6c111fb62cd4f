/* The real second implementation, on the world's journal.  The events are as paper_release_gate.c words them. */
#include "exam_world.h"

#include "recheck.h"
#include "wf_member.h"

#include <stdio.h>
#include <stdlib.h>

static json_t *scores_json(const struct exam_scores *scores)
{
    json_t *json = scores->count ? json_object() : NULL;
    for (int32_t i = 0; i < scores->count; i++)
        wf_put_number(json, scores->criterion[i], scores->points[i]);
    return json;
}

static json_t *paper_event_json(const struct paper_event *event)
{
    static const char *const types[PAPER_EVENT_COUNT] = {
        [PAPER_EVENT_SEALED] = "sealed",     [PAPER_EVENT_VOIDED] = "voided",
        [PAPER_EVENT_APPEALED] = "appealed", [PAPER_EVENT_RESCORE] = "appealed",
        [PAPER_EVENT_SPLIT] = "split",       [PAPER_EVENT_VOTED] = "voted",
        [PAPER_EVENT_CALLED] = "reread"};
    bool rescores = event->rescore || event->kind == PAPER_EVENT_RESCORE;
    if (!types[event->kind] || (event->kind == PAPER_EVENT_CALLED && !rescores))
        return NULL;
    return json_pack("{s:s s:b s:s s:o* s:s s:i}", "type", types[event->kind], "by_office",
                     event->kind == PAPER_EVENT_RESCORE, "kind", rescores ? "rescore" : "clerical",
                     "scores", scores_json(&event->scores), "member", event->by.id, "quorum",
                     (int)event->quorum);
}

static json_t *seat_event_json(const struct seat_event *event)
{
    static const char *const types[SEAT_EVENT_COUNT] = {
        [SEAT_EVENT_WANTED] = "wanted",     [SEAT_EVENT_SUBMITTED] = "submitted",
        [SEAT_EVENT_CORRECT] = "correct",   [SEAT_EVENT_KNOWN] = "known",
        [SEAT_EVENT_DECLINED] = "declined", [SEAT_EVENT_RECUSED] = "recused",
        [SEAT_EVENT_CLOSE] = "closed",      [SEAT_EVENT_ASIDE] = "set-aside"};
    if (!types[event->kind])
        return NULL;
    return json_pack("{s:s s:i s:i s:s s:o* s:s}", "type", types[event->kind], "place",
                     (int)event->place, "round", (int)event->round, "reader", event->reader,
                     "scores", scores_json(&event->scores), "known",
                     event->known == ENDORSE__V1__WRITER_KNOWN__WRITER_KNOWN_YES ? "yes" : "no");
}

static json_t *history(const struct exam_world *world, enum world_kind kind, const char *id)
{
    json_t *events = json_array();
    for (const struct world_entry *entry = world->journal; entry; entry = entry->next) {
        const struct wf_event_meta *meta = entry->event;
        if (entry->kind != kind || strcmp(meta->self.id, id) != 0)
            continue;
        json_t *event =
            kind == WORLD_PAPER ? paper_event_json(entry->event) : seat_event_json(entry->event);
        if (event) {
            wf_put_number(event, "at", entry->now);
            (void)json_array_append_new(events, event);
        }
    }
    return events;
}

static bool has_mail_with_seats(const struct exam_world *world, int at)
{
    for (const struct world_message *sent = world->first; sent; sent = sent->next)
        if ((sent->from == WORLD_SEAT && sent->to == WORLD_PAPER && sent->to_at == at) ||
            (sent->to == WORLD_SEAT && sent->from_at == at))
            return true;
    return false;
}

bool exam_world_recheck(struct exam_world *world, int at)
{
    const struct paper *paper = &world->papers[at];
    struct wf_buffer why = {0};
    json_t *seats = json_array();
    for (const struct paper_seat *seat = paper->seats; seat < paper->seats + paper->seat_count;
         seat++)
        (void)json_array_append_new(seats, json_pack("{s:s s:o}", "code", seat->code, "events",
                                                     history(world, WORLD_SEAT, seat->code)));
    json_auto_t *whole = json_pack("{s:o s:o s:o}", "pack", exam_gate_pack(&paper->pack), "paper",
                                   history(world, WORLD_PAPER, world->handles[at]), "seats", seats);
    char *input = json_dumps(whole, JSON_COMPACT), *answer = recheck(input);
    bool agrees = exam_gate_compare(paper, answer, &why);
    if (!agrees && !has_mail_with_seats(world, at) && !world->disagreements++)
        (void)fprintf(stderr, "%s\n%s\n%s\n", wf_buffer_string(&why), answer, input);
    free(input);
    free(answer);
    wf_buffer_fini(&why);
    return agrees;
}

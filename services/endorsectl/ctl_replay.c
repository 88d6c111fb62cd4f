/* Has one instance of a program replay its journal, for decision explain and policy dry-run.  The replay comes in
 * slices, each of which names the session with which to ask for the next.  A reported line becomes a JSON row that
 * sets what was recorded ("was") beside what the replay decides ("now").  Reports of missing lines, of gaps in the
 * audit copy, and of cases that could not be reproduced go into `total` instead. */
#include "ctl_replay.h"

#include "endorse/v1/journal.pb-c.h"

#include <glib.h>
#include <stdio.h>
#include <string.h>

/* ---- judgements as JSON ---- */

static json_t *rule_json(const Endorse__V1__JudgedRule *rule)
{
    json_t *by = json_array();
    for (size_t i = 0; i < rule->n_by; i++)
        wf_append(by, json_string(rule->by[i]));
    return json_pack("{s:s,s:s,s:I,s:I,s:s,s:b,s:o}", "requirement", rule->requirement, "rule",
                     rule->rule, "needed", (json_int_t)rule->needed, "have", (json_int_t)rule->have,
                     "unit", rule->unit, "met", (int)rule->met, "by", by);
}

static json_t *doubt_json(const Endorse__V1__JudgedDoubt *doubt)
{
    return json_pack("{s:s,s:s,s:s,s:s}", "id", doubt->id, "why", doubt->why, "rule", doubt->rule,
                     "edition", doubt->edition);
}

static json_t *judgement_json(ProtobufCBinaryData packed)
{
    Endorse__V1__Judgement *judgement =
        packed.len ? endorse__v1__judgement__unpack(NULL, packed.len, packed.data) : NULL;
    if (!judgement)
        return json_null();
    json_t *rules = json_array();
    json_t *doubts = json_array();
    json_t *reasons = json_array();
    for (size_t i = 0; i < judgement->n_rules; i++)
        wf_append(rules, rule_json(judgement->rules[i]));
    for (size_t i = 0; i < judgement->n_doubts; i++)
        wf_append(doubts, doubt_json(judgement->doubts[i]));
    for (size_t i = 0; i < judgement->n_reasons; i++)
        wf_append(reasons, json_string(judgement->reasons[i]));
    json_t *object = json_pack("{s:s,s:s,s:s,s:s,s:s,s:I,s:o,s:o,s:o}", "decision",
                               judgement->decision, "result", judgement->result, "association",
                               judgement->association, "edition", judgement->edition, "judgedOn",
                               judgement->judged_on, "at_ms", (json_int_t)judgement->at_ms, "rules",
                               rules, "doubts", doubts, "reasons", reasons);
    endorse__v1__judgement__free_unpacked(judgement, NULL);
    return object;
}

/* ---- asking ---- */

static void add_row(json_t *rows, enum wf_service service, const Endorse__V1__ReplayedLine *line)
{
    json_t *row =
        json_pack("{s:s,s:s,s:I,s:I,s:s,s:s,s:s,s:b,s:s}", "program", wf_service_name(service),
                  "aggregate", line->aggregate, "version", (json_int_t)line->version, "time_ms",
                  (json_int_t)line->time_ms, "type", line->type, "was", line->was, "now", line->now,
                  "agrees", (int)line->agrees, "problem", line->problem);
    wf_put_text(row, "editionWas", line->edition_was);
    wf_put_text(row, "editionNow", line->edition_now);
    wf_put_text(row, "rulesWas", line->rules_was);
    wf_put_text(row, "release", line->release_was[0] ? line->release_was : "0.1.0");
    if (line->is_earlier || line->builds_on_earlier)
        wf_put_flag(row, line->is_earlier ? "earlier" : "buildsOnEarlier", true);
    wf_put(row, "judgementWas", judgement_json(line->judgement_was));
    wf_put(row, "judgementNow", judgement_json(line->judgement_now));
    wf_append(rows, row);
}

/* Sorts one reported line into `rows` or `total`.  The first missing version of each aggregate that lacks lines goes
 * into "incomplete" of `total`.  What happens to that aggregate's rows depends on the replay:
 *   - Of a single case, rows before the gap stay, and those that are reported after it are marked "behindGap".
 *   - Of all cases, as in a comparison of rules, the aggregate gets no rows. */
static void take_row(json_t *rows, json_t *total, enum wf_service service, bool is_single_case,
                     const Endorse__V1__ReplayedLine *line)
{
    bool lacks_lines = json_object_get(json_object_get(total, "incomplete"), line->aggregate);
    if (strcmp(line->problem, "gaps") == 0) {
        wf_put_flag(total, "copyHasGaps", true);
    } else if (strcmp(line->problem, "strayed") == 0) {
        wf_append(json_object_get(total, "notReproduced"), json_string(line->aggregate));
    } else if (strcmp(line->problem, "missing") == 0) {
        if (!json_object_get(total, "incomplete"))
            wf_put(total, "incomplete", json_object());
        if (!lacks_lines)
            wf_put_number(json_object_get(total, "incomplete"), line->aggregate,
                          (json_int_t)line->version);
        for (size_t i = json_array_size(rows); i-- > 0;) {
            const json_t *row = json_array_get(rows, i);
            if (strcmp(wf_text_in(row, "aggregate"), line->aggregate) == 0 &&
                (!is_single_case || (uint64_t)wf_number_in(row, "version") >= line->version))
                (void)json_array_remove(rows, i);
        }
    } else if (is_single_case || !lacks_lines) {
        add_row(rows, service, line);
        if (lacks_lines)
            wf_put_flag(json_array_get(rows, json_array_size(rows) - 1), "behindGap", true);
    }
}

static void print_progress(const struct ctl *ctl, enum wf_service service,
                           const Endorse__V1__ReplayPage *page)
{
    g_autofree char *line =
        g_strdup_printf("%s: %u of %u partitions, %llu lines", wf_service_name(service),
                        page->partitions_done, page->partitions, (unsigned long long)page->lines);
    ctl_progress(ctl, page->session[0] ? line : "");
}

/* One slice; *session becomes that of the next, empty at the end. */
static int ask_slice(struct ctl *ctl, enum wf_service service, unsigned instance,
                     const Endorse__V1__Replay *question, char session[static 33], json_t *rows,
                     json_t *total, struct wf_error *error)
{
    struct ctl_answer answer;
    if (ctl_ask_instance(ctl, WF_MESSAGE_REPLAY, service, instance, instance, NULL, &question->base,
                         &answer, error) < 0)
        return -1;
    if (!answer.ok)
        return wf_fail(error, WF_NOT_FOUND, "%s: %s", wf_service_name(service), answer.text);
    const Endorse__V1__ReplayPage *page =
        ctl_unpack(ctl, &answer, &endorse__v1__replay_page__descriptor, error);
    if (!page)
        return -1;
    for (size_t i = 0; i < page->n_told; i++)
        take_row(rows, total, service, question->kind[0], page->told[i]);
    (void)snprintf(session, 33, "%s", page->session);
    wf_put_text(total, "rules", page->rules);
    wf_put_text(total, "release", page->release);
    print_progress(ctl, service, page);
    if (!page->session[0]) {
        wf_put_more(total, "lines", (int64_t)page->lines);
        wf_put_more(total, "aggregates", (int64_t)page->aggregates);
    }
    return 0;
}

int ctl_replay(struct ctl *ctl, enum wf_service service, unsigned instance,
               const Endorse__V1__Replay *wanted, json_t *rows, json_t *total,
               struct wf_error *error)
{
    char session[33] = "";
    Endorse__V1__Replay question = *wanted;
    do {
        question.session = session;
        if (ask_slice(ctl, service, instance, &question, session, rows, total, error))
            return -1;
    } while (session[0]);
    return 0;
}

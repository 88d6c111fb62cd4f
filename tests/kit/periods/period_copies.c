#include "period_copies.h"

#include "standing_fixture.h"

#include "endorse/v1/internal.pb-c.h"

#include <glib.h>
#include <string.h>

static wf_date day_or(const char *text, wf_date if_empty)
{
    return text[0] ? day(text) : if_empty;
}

static void tell_intake(struct copies *copies, const Endorse__V1__StandingChanged *report,
                        wf_time now)
{
    static struct person_state person, after;
    static struct person_effects done;
    static struct person_event event;
    memset(&event, 0, offsetof(struct person_event, joined));
    event.kind = PERSON_EVENT_STANDING_CHANGED;
    event.meta.self = wf_address_make(WF_INTAKE, "person", state.person);
    event.gone_on = day_or(report->gone_on, 0);
    event.is.standing =
        (struct person_standing){.category = (int32_t)report->category,
                                 .age_line = (int32_t)report->age_line,
                                 .status = (int32_t)report->status,
                                 .since = day_or(report->since_on, WF_NO_DATE),
                                 .held_from = day_or(report->held_from_on, 0),
                                 .renewal_due = day_or(report->renewal_due_on, WF_NO_DATE)};
    (void)g_strlcpy(event.is.standing.association, report->association,
                    sizeof event.is.standing.association);
    (void)g_strlcpy(event.is.standing.application, report->application_id,
                    sizeof event.is.standing.application);
    if (report->corrects != NULL)
        event.mistake = (struct person_mistake){(int32_t)report->corrects->category,
                                                (int32_t)report->corrects->age_line,
                                                day_or(report->corrects->endorsed_on, WF_NO_DATE),
                                                day_or(report->corrects->corrected_on, WF_NO_DATE)};
    person.state = PERSON_KNOWN;
    person.standing_count = copies->standing_count;
    person.span_count = copies->span_count;
    memcpy(person.standings, copies->standings, sizeof copies->standings);
    memcpy(person.spans, copies->spans, sizeof copies->spans);
    done.count = 0;
    struct wf_verdict verdict = person_step(&(struct intake_policy){.book = policy.book}, &person,
                                            &event, now, &after, &done);
    if (verdict.step != WF_APPLIED)
        ck_abort_msg("intake answers %s", person_reasons[verdict.reason].code);
    copies->standing_count = after.standing_count;
    copies->span_count = after.span_count;
    memcpy(copies->standings, after.standings, sizeof copies->standings);
    memcpy(copies->spans, after.spans, sizeof copies->spans);
}

static bool is_text(struct wf_bytes bytes, const char *text)
{
    return bytes.length == strlen(text) && memcmp(bytes.data, text, bytes.length) == 0;
}

static void write_row(struct copies *copies, const struct wf_index *index)
{
    bool is_active = is_text(index->name, "registry");
    if (!is_active && !is_text(index->name, "registry-ended"))
        return;
    for (int32_t i = 0; i < state.designation_count; i++) {
        char member[STANDING_MEMBER_TEXT], *row = is_active ? copies->active[i] : copies->ended[i];
        standing_registry_member(&state, i, member);
        if (!is_text(index->member, member))
            continue;
        memset(row, 0, STANDING_VALUE_TEXT);
        if (index->op == WF_INDEX_HASH_PUT)
            memcpy(row, index->value.data, index->value.length);
    }
}

void copies_follow(struct copies *copies, const struct wf_plan *plan)
{
    for (size_t i = 0; i < plan->index_count; i++)
        write_row(copies, &plan->indexes[i]);
    for (size_t i = 0; i < plan->send_count; i++) {
        if (plan->sends[i].message != WF_MESSAGE_STANDING_CHANGED)
            continue;
        struct wf_bytes bytes = wf_buffer_bytes(&plan->sends[i].payload);
        Endorse__V1__StandingChanged *report =
            endorse__v1__standing_changed__unpack(NULL, bytes.length, bytes.data);
        tell_intake(copies, report, plan->now);
        endorse__v1__standing_changed__free_unpacked(report, NULL);
    }
}

static bool is_of(const struct person_span *span, int32_t designation)
{
    return span->category == state.designations[designation].category &&
           span->age_line == state.designations[designation].age_line;
}

/* A day that an import only assumed is blank. */
static bool is_row_of(const char *row, const struct standing_designation *one)
{
    struct standing_period last = standing_last_period(one);
    g_auto(GStrv) parts = g_strsplit(row, "|", 0);
    if (g_strv_length(parts) < 3)
        return false;
    return day_or(parts[1], one->assumed_start) == last.from &&
           (last.gone == 0 || day_or(parts[2], one->imported_on) == last.gone);
}

static const char *fault_of(const struct copies *copies, int32_t designation)
{
    const struct standing_designation *one = &state.designations[designation];
    struct standing_period last = standing_last_period(one);
    bool is_active = one->status == STANDING_IS_ACTIVE;
    int equal = 0, others = 0;
    if ((copies->active[designation][0] != '\0') != is_active ||
        (is_active && copies->ended[designation][0] != '\0'))
        return "the registry has another status";
    for (int32_t i = 0; i < copies->span_count; i++) {
        const struct person_span *span = &copies->spans[i];
        wf_date gone = span->until == WF_NO_DATE ? 0 : span->until + 1;
        if (is_of(span, designation) && span->from == last.from && gone == last.gone)
            equal++;
        else if (is_of(span, designation) && (gone == 0 || (last.from && span->from >= last.from)))
            others++;
    }
    if (others != 0 || equal != (last.from != last.gone))
        return "intake has another last period";
    if (last.from == 0)
        return NULL;
    if (!is_active && one->since < last.from)
        return "it became inactive before it began";
    return is_row_of(is_active ? copies->active[designation] : copies->ended[designation], one)
               ? NULL
               : "the registry has other days";
}

const char *copies_fault(const struct copies *copies)
{
    const char *fault = NULL;
    for (int32_t i = 0; i < copies->span_count; i++) {
        if (copies->spans[i].until != WF_NO_DATE && copies->spans[i].until < copies->spans[i].from)
            return "a period of intake begins after it ends";
    }
    for (int32_t i = 0; fault == NULL && i < state.designation_count; i++)
        fault = fault_of(copies, i);
    return fault;
}

static bool has_span(const struct copies *copies, const struct person_span *span)
{
    return ANY(own, spans, copies,
               own->category == span->category && own->age_line == span->age_line &&
                   own->from == span->from && own->until == span->until);
}

/* An active row also has the due date, which an Undo may move to give time back. */
bool copies_have_same_days(const struct copies *one, const struct copies *other)
{
    for (size_t i = 0; i < STANDING_DESIGNATIONS_MAX; i++) {
        if (strncmp(one->active[i], other->active[i], strlen("active|2026-01-01")) != 0 ||
            strcmp(one->ended[i], other->ended[i]) != 0)
            return false;
    }
    return one->span_count == other->span_count && !ANY(span, spans, one, !has_span(other, span));
}

bool copies_count_day(const struct copies *copies, int32_t designation, wf_date on)
{
    return ANY(span, spans, copies,
               is_of(span, designation) && span->from <= on &&
                   (span->until == WF_NO_DATE || on <= span->until));
}

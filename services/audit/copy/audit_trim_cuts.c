/* Computes and records "cuts": the points up to which a journal stream is trimmed from Redis, once the audit copy has
 * its lines.  For each stream, it notes the last entry of each day, so that a cut falls at the end of a day.  A cut
 * also says how many lines the stream will then lack, so that the trim raises no alarm.  An entry's ID is the pair (ms,
 * n).  See SPEC.md, "What leaves Redis". */
#include "audit_state.h"

#include <inttypes.h>
#include <stdlib.h>
#include <string.h>

bool audit_service_is_cut(enum wf_service service)
{
    return service == WF_INTAKE || service == WF_REFERENCE || service == WF_RENEWAL ||
           service == WF_COURIER || service == WF_DESK;
}

static bool is_after_cut(uint64_t ms, uint64_t n, const struct audit_cut *cut)
{
    return ms > cut->ms || (ms == cut->ms && n > cut->n);
}

bool audit_state_is_cut(const struct audit_stream *stream, uint64_t ms, uint64_t n)
{
    return !is_after_cut(ms, n, &stream->cut);
}

/* ---- days ---- */

/* The clock may be set back.  Days never decrease here, so no line is trimmed early. */
void audit_days_note(struct audit_stream *stream, wf_time time)
{
    wf_date day = wf_time_to_utc_date(time);
    if (!stream->day_count || day > stream->days[stream->day_count - 1].day) {
        if (stream->day_count == stream->day_capacity) {
            stream->day_capacity = stream->day_capacity ? stream->day_capacity * 2 : 8;
            stream->days = realloc(stream->days, stream->day_capacity * sizeof *stream->days);
            WF_ASSERT(stream->days);
        }
        stream->days[stream->day_count++].day = day;
    }
    struct audit_day *last = &stream->days[stream->day_count - 1];
    last->count = stream->count;
    last->ms = stream->last_ms;
    last->n = stream->last_n;
}

static void drop_days(struct audit_stream *stream)
{
    size_t gone = 0;
    while (gone < stream->day_count &&
           audit_state_is_cut(stream, stream->days[gone].ms, stream->days[gone].n))
        gone++;
    stream->day_count -= gone;
    if (gone)
        memmove(stream->days, stream->days + gone, stream->day_count * sizeof *stream->days);
}

/* ---- cuts ---- */

bool audit_state_cut(const struct audit_state *state, unsigned stream, wf_date day,
                     struct audit_cut *cut)
{
    const struct audit_stream *row = &state->streams[stream];
    const struct audit_day *last = NULL;
    for (size_t i = 0; i < row->day_count && row->days[i].day < day; i++)
        last = &row->days[i];
    if (!last || !audit_service_is_cut((enum wf_service)(stream / WF_PARTITIONS)))
        return false;
    /* Earlier alarms found lines removed or inserted at unknown positions, which this cut may or
     * may not cover. Expect the shortest possible stream, and tolerate `doubtful` more lines. */
    int64_t missing_by_alarms = row->missing - (int64_t)row->cut.lines;
    *cut = (struct audit_cut){
        .stream = stream,
        .ms = last->ms,
        .n = last->n,
        .lines = last->count,
        .missing = (int64_t)last->count + (missing_by_alarms > 0 ? missing_by_alarms : 0),
        .doubtful = missing_by_alarms > 0 ? missing_by_alarms : -missing_by_alarms};
    return true;
}

void audit_cut_text(const struct audit_cut *cut, wf_time time, struct wf_buffer *text)
{
    char name[AUDIT_STREAM_NAME];
    audit_stream_name(cut->stream, name);
    wf_buffer_format(text,
                     "cut time=%" PRId64 " stream=%s entry=%" PRIu64 "-%" PRIu64 " lines=%" PRIu64
                     " missing=%" PRId64 " doubtful=%" PRId64,
                     time, name, cut->ms, cut->n, cut->lines, cut->missing, cut->doubtful);
}

static bool read_cut(struct wf_bytes body, struct audit_cut *cut)
{
    char stream[AUDIT_STREAM_NAME], entry[48];
    *cut = (struct audit_cut){0};
    if (!audit_text_value(body, "stream", stream, sizeof stream) ||
        !audit_text_value(body, "entry", entry, sizeof entry) ||
        !audit_entry_parse(entry, &cut->ms, &cut->n) ||
        !audit_text_number(body, "lines", &cut->lines) ||
        !audit_text_signed(body, "missing", &cut->missing) ||
        !audit_text_signed(body, "doubtful", &cut->doubtful))
        return false;
    cut->stream = audit_stream_index(stream);
    return cut->stream != AUDIT_NO_STREAM;
}

int audit_cut_take(struct audit_state *state, const struct audit_record *record,
                   struct wf_error *error)
{
    struct audit_cut cut;
    if (!read_cut(record->body, &cut) || cut.lines > state->streams[cut.stream].count)
        return wf_fail(error, WF_BROKEN, "a cut that fits no stream");
    struct audit_stream *row = &state->streams[cut.stream];
    row->is_continued = row->is_continued || !row->count;
    row->is_stale = row->is_stale || (row->count && row->missing != cut.missing);
    row->cut = cut;
    row->missing = cut.missing;
    drop_days(row);
    return 0;
}

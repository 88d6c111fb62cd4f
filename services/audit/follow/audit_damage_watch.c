/* The running audit's watch over its own files; audit.c calls it from its loop.  It keeps the index up to date, and has
 * each file read again every few days (the "slow pass").  Damage raises a condition for operators.  If it is in the
 * generation that is being written, a new generation begins.  See SPEC.md, "Damage". */
#include "audit.h"

#include "audit_scan.h"
#include "wf_config.h"

#include <inttypes.h>
#include <jansson.h>

enum { PIECE = 256 * 1024 }; /* bytes per turn, which bounds how long a question waits */
/* A file is rechecked after 3 days, with 20 ms between pieces. After 4 days the pauses stop, so
 * that every file is still checked within a week. */
static const wf_time check_after = 3 * WF_DAY, hurry_after = 4 * WF_DAY, pause_between_pieces = 20;

/* A corrupt index removes itself when it is closed, and the next turn builds it again. */
int audit_follow_index(struct audit *audit, struct wf_error *error)
{
    bool is_done = false;
    if ((audit->index ||
         audit_index_open(&audit->index, audit->folder, audit->key.public, error) == 0) &&
        audit_index_follow(audit->index, audit_wall(audit), PIECE, &is_done, error) == 0) {
        audit->is_index_behind =
            !is_done && (audit->is_index_behind || !audit_index_is_current(audit->index));
        audit->is_passing = audit->is_passing && !is_done;
        audit->is_judged = false;
        return 0;
    }
    audit->is_index_behind = audit->index && audit_index_is_corrupt(audit->index);
    audit->is_passing = false;
    audit_index_close(&audit->index);
    return audit->is_index_behind ? 0 : -1;
}

bool audit_has_gaps(const struct audit *audit)
{
    return audit->index && audit_index_survey(audit->index)->damage->len;
}

wf_time audit_next_look(const struct audit *audit, wf_time now)
{
    if (audit->is_passing)
        return now + (audit->is_hurried ? 0 : pause_between_pieces);
    /* While there is damage, check twice a second, so that the status shows a repair at once. */
    return audit->index && audit_survey_open(audit_index_survey(audit->index), 0)
               ? now + WF_SECOND / 2
               : WF_NEVER;
}

static char *name_damage(const struct audit_mark *damage)
{
    return g_strdup_printf("%s at %" PRIu64 ": %s", audit_name_of(damage->file).text, damage->at,
                           audit_damage_why(damage));
}

void audit_report_damage(struct audit *audit)
{
    const struct audit_survey *survey = audit_index_survey(audit->index);
    const struct audit_mark *first = audit_survey_open(survey, 0), *other = first;
    g_autoptr(GString) detail = g_string_new("");
    unsigned files = 0;
    if (first)
        g_string_printf(detail, "audit/%s: %s", audit_name_of(first->file).text,
                        audit_damage_why(first));
    while (other && (other = audit_survey_open(survey, other->file + 1)))
        if (++files <= 2)
            g_string_append_printf(detail, "; also %s", audit_name_of(other->file).text);
    if (files > 2)
        g_string_append_printf(detail, "; %u more", files - 2);
    wf_worker_condition(audit->worker, WF_CONDITION_AUDIT_DAMAGED, first ? detail->str : NULL);
}

/* Rechecks the files that `repair` or a backup has reported as damaged. Those read every byte, so
 * they can be days ahead of the slow pass. */
static void recheck_reported_files(struct audit *audit)
{
    g_autofree char *path =
        g_strconcat(wf_config_text(wf_worker_config(audit->worker), "state_dir"),
                    "/damage/conditions.json", NULL);
    json_auto_t *report = json_load_file(path, 0, NULL);
    json_t *files = json_object_get(report, "audit"), *since = NULL;
    const char *name = NULL;
    uint64_t generation = 0, number = 0;
    json_object_foreach(files, name, since)
    {
        if (!json_equal(since, json_object_get(audit->heard, name)) &&
            audit_file_parse(name, &generation, &number))
            audit_index_doubt_file(audit->index, audit_file_id(generation, number));
    }
    json_decref(audit->heard);
    audit->heard = json_incref(files);
}

/* Signs a `found` note for each given-up file that is whole again. Otherwise, new damage at the
 * same place would pass for the old loss. */
static int note_found(struct audit *audit, const struct audit_survey *survey,
                      struct wf_error *error)
{
    for (guint i = 0; i < survey->notes->len; i++) {
        const struct audit_mark *note = &g_array_index(survey->notes, struct audit_mark, i);
        struct audit_mark found = {.kind = AUDIT_MARK_FOUND, .file = note->file};
        bool is_found = note->kind == AUDIT_MARK_GIVEN_UP;
        for (guint n = 0; is_found && n < survey->damage->len; n++)
            is_found = g_array_index(survey->damage, struct audit_mark, n).file != note->file;
        if (is_found && audit_writer_note(audit->writer, audit_wall(audit), &found, "audit", error))
            return -1;
    }
    return 0;
}

int audit_judge_damage(struct audit *audit, struct wf_error *error)
{
    const struct audit_state *state = audit_writer_state(audit->writer);
    const struct audit_survey *survey = audit_index_survey(audit->index);
    const struct audit_alarm *altered = audit_first_alarm(state);
    const struct audit_mark *open_damage =
        audit_survey_open(survey, audit_file_id(state->generation, 1));
    const char *files_before = audit->files;
    wf_time wall = audit_wall(audit);
    /* Recheck every file that was last read before the "altered" alarm.  The writer may have seen a change that left
     * no trace in a file's size or time. */
    if (altered && altered->time <= wall)
        audit_index_doubt(audit->index, altered->time);
    recheck_reported_files(audit);
    audit->is_index_behind = !audit_index_is_current(audit->index);
    if (audit->is_index_behind)
        return 0;
    audit->is_judged = true;
    audit->files = audit_survey_open(survey, 0) ? "damaged"
                   : survey->damage->len        ? "gaps"
                                                : "whole";
    audit_report_damage(audit);
    if (files_before != audit->files)
        wf_worker_report(audit->worker);
    if (open_damage && audit_generation_of(open_damage->file) == state->generation) {
        g_autofree char *location = name_damage(open_damage);
        return audit_begin_anew(audit, location, error);
    }
    if (note_found(audit, survey, error))
        return -1;
    wf_time waited = audit_index_recheck(audit->index, wall, check_after);
    audit->is_passing = waited > 0;
    audit->is_hurried = waited > hurry_after;
    /* Acknowledge the "altered" alarm once no damage is open. */
    if (!altered || audit_survey_open(survey, 0))
        return 0;
    wf_worker_report(audit->worker);
    return audit_writer_settle_altered(audit->writer, wall, "audit", error);
}

#include "cells.h"

#include "case_table.h"
#include "wf_error.h"

#include <ctype.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

enum { NAMES_MAX = 32 };

static int place_of(const char *word, const char *const *names)
{
    for (int i = 0; names[i]; i++) {
        const char *name = names[i], *at = word;
        for (; *at && *at == (*name == '_' ? '-' : tolower((unsigned char)*name)); at++)
            name++;
        if (!*at && !*name)
            return i;
    }
    return -1;
}

static bool read_cell(const struct case_row *row, const char *const *states,
                      const char *const *events, struct cell *cell)
{
    if (strncmp(row->column[0], "in ", 3) != 0 || strncmp(row->column[2], "day ", 4) != 0)
        return false;
    *cell = (struct cell){.line = row->line,
                          .state = place_of(row->column[0] + 3, states),
                          .event = place_of(row->column[1], events),
                          .day = (int)strtol(row->column[2] + 4, NULL, 10)};
    WF_ASSERT(cell->state < NAMES_MAX && cell->event < NAMES_MAX);
    return cell->state >= 0 && cell->event >= 0;
}

bool cells_hold(const char *path, const char *const *states, const char *const *events,
                cell_play_f *play)
{
    struct case_table table;
    bool played[NAMES_MAX][NAMES_MAX] = {{false}}, hold = true;
    case_table_read(&table, path);
    for (int i = 0; i < table.count; i++) {
        const struct case_row *row = &table.rows[i];
        struct wf_buffer then = {0};
        struct cell cell;
        if (read_cell(row, states, events, &cell)) {
            play(&cell, &then);
            played[cell.state][cell.event] = true;
        } else {
            wf_buffer_text(&then, "no such state, event, or day");
        }
        if (strcmp(wf_buffer_string(&then), row->column[3]) != 0) {
            (void)fprintf(stderr, "%s:%d: got \"%s\"\n", path, row->line, wf_buffer_string(&then));
            hold = false;
        }
        wf_buffer_fini(&then);
    }
    case_table_free(&table);
    for (int state = 0; states[state]; state++)
        for (int event = 0; events[event]; event++)
            if (!played[state][event]) {
                (void)fprintf(stderr, "%s: no line for %s in %s\n", path, events[event],
                              states[state]);
                hold = false;
            }
    return hold;
}

void cell_verdict(struct wf_buffer *then, struct wf_verdict verdict, const char *const *codes,
                  const char *state)
{
    if (verdict.step == WF_APPLIED)
        wf_buffer_format(then, "applied %s", state);
    else if (verdict.step == WF_REFUSED)
        wf_buffer_format(then, "refused %s", codes[verdict.reason]);
    else
        wf_buffer_text(then, verdict.step == WF_IGNORED ? "ignored" : "later");
}

void cell_effect(struct wf_buffer *then, bool happened, const char *words)
{
    if (happened)
        wf_buffer_format(then, "%s %s", strchr(wf_buffer_string(then), ':') ? "," : ":", words);
}

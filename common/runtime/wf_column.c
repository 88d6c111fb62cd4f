#include "wf_column.h"

#include <string.h>

#include "timeline_row_texts.def"

static const struct wf_value columns[WF_COLUMN_COUNT] = {
    [WF_COLUMN_NONE] = {"", ""},
    [WF_COLUMN_READY] = {"ready", TEXT_COLUMN_READY},
    [WF_COLUMN_RETRY] = {"retry", TEXT_COLUMN_RETRY},
    [WF_COLUMN_GIVEN_UP] = {"given-up", TEXT_COLUMN_GIVEN_UP}};

const char *wf_column_word(enum wf_column column)
{
    return columns[column].name;
}

const char *wf_column_name(enum wf_column column)
{
    return columns[column].value;
}

enum wf_column wf_column_find(const char *word)
{
    FOR_EACH_COLUMN (column) {
        if (strcmp(wf_column_word(column), word) == 0)
            return column;
    }
    return WF_COLUMN_NONE;
}

enum wf_column wf_column_of(const struct wf_pending *pending)
{
    return pending->ready      ? WF_COLUMN_READY
           : pending->retry    ? WF_COLUMN_RETRY
           : pending->given_up ? WF_COLUMN_GIVEN_UP
                               : WF_COLUMN_NONE;
}

/* Rows of renewal's index. */
#include "registry_view.h"

#include "wf_category_names.h"

#include <glib.h>
#include <string.h>

/* Copies the text before `separator` and advances past it.  Use '\0' for the last part. */
static bool part(const char **text, char separator, char *to, size_t size)
{
    const char *end = strchr(*text, separator);
    size_t length = end ? (size_t)(end - *text) : 0;
    if (!end || length >= size)
        return false;
    memcpy(to, *text, length);
    to[length] = '\0';
    *text = separator ? end + 1 : end;
    return true;
}

/* Returns WF_NO_DATE for an empty or invalid date. */
static wf_date date_of(const char *text)
{
    wf_date date = WF_NO_DATE;
    (void)wf_date_parse(text, &date);
    return date;
}

/* The person's id may hold the separator; the other parts cannot. */
static bool read_member(const char *member, struct registry_row *row)
{
    char category[16] = "";
    if (!part(&member, '~', row->association, sizeof row->association))
        return false;
    const char *line = strrchr(member, '~');
    if (!line || line == member)
        return false;
    const char *before = memrchr(member, '~', (size_t)(line - member));
    if (!before || before - member > WF_ID_MAX || line - before - 1 >= (ptrdiff_t)sizeof category)
        return false;
    memcpy(row->person, member, (size_t)(before - member));
    memcpy(category, before + 1, (size_t)(line - before - 1));
    row->category = wf_category_find(category);
    row->line = wf_age_line_find(line + 1);
    return row->category && row->line && wf_id_is_valid(row->person);
}

bool registry_row_read(const char *member, const char *value, struct registry_row *row)
{
    char since[16], due[32 + WF_ID_MAX];
    *row = (struct registry_row){0};
    if (!read_member(member, row))
        return false;
    if (!part(&value, '|', row->status, sizeof row->status) ||
        !part(&value, '|', since, sizeof since) || !part(&value, '\0', due, sizeof due)) {
        row->is_damaged = true;
        (void)g_strlcpy(row->status, "active", sizeof row->status); /* as it may be */
        row->since = row->due = WF_NO_DATE;
        return true;
    }
    char *mark = strchr(due, '|');
    row->is_inactive = mark && g_str_has_prefix(mark, "|inactive");
    row->is_emerging = mark && (g_str_has_prefix(mark, "|emerging") ||
                                g_str_has_prefix(mark, "|inactive|emerging"));
    row->is_unlisted = mark && g_str_has_suffix(mark, "|unlisted");
    if (mark && g_str_has_prefix(mark, "|joined:"))
        (void)g_strlcpy(row->joined, mark + strlen("|joined:"), sizeof row->joined);
    if (mark)
        *mark = '\0';
    row->since = date_of(since);
    row->due = date_of(due);
    return true;
}

void registry_row_publish(struct registry_row *row, enum wf_inactive_list list)
{
    /* Release 0.3 wrote the status "inactive" only for a sanction or a leave, so showing such a row
     * would reveal the reason.  These rows are rewritten before the inactive registry opens. */
    bool is_older = strcmp(row->status, "inactive") == 0;
    if (is_older || (row->is_inactive && list != WF_INACTIVE_LIST_UNDECIDED))
        row->since = row->due = WF_NO_DATE;
    if (row->since == WF_NO_DATE || row->first >= row->since)
        row->first = 0;
    if (is_older || row->is_inactive)
        (void)g_strlcpy(row->status,
                        row->is_inactive && list == WF_INACTIVE_LIST_SHOWN ? "inactive" : "ended",
                        sizeof row->status);
}

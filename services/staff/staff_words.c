/* Texts, dates, times, and money for pages. */
#include "staff_visit.h"

#include "staff_texts.def"

enum { REASON_MAX = 200 };

const char *staff_reason(struct page *page)
{
    const char *reason = page_required(page, "reason", REASON_MAX, TEXT_NO_REASON);
    return page_own(page, g_strdelimit(g_strdup(reason), "\t\n", ' '));
}

const char *staff_url(struct page *page, const char *format, ...)
{
    va_list arguments;
    va_start(arguments, format);
    g_autofree char *rest = g_strdup_vprintf(format, arguments);
    va_end(arguments);
    return page_format(page, "/staff/%s%s", page->association, rest);
}

wf_date staff_date_of(const struct page *page, wf_time time)
{
    return page->policy ? wf_policy_local_date(page->book, page->policy, time)
                        : wf_time_to_utc_date(time);
}

const char *staff_day(struct page *page, wf_date date)
{
    return page_format(page, "%s", wf_day(page->locale, date));
}

const char *staff_day_of(struct page *page, wf_time time)
{
    return staff_day(page, staff_date_of(page, time));
}

const char *staff_iso(struct page *page, wf_date date)
{
    char text[WF_DATE_TEXT];
    wf_date_format(date != 0 ? date : WF_NO_DATE, text);
    return page_format(page, "%s", text);
}

static const char *clock_with(struct page *page, wf_time time, const char *seconds)
{
    wf_time offset =
        page->policy ? wf_policy_offset(page->book, page->policy, time) * WF_SECOND : 0;
    int minutes = (int)((time + offset) % WF_DAY / WF_MINUTE), hour = minutes / 60;
    return page_format(page, "%d:%02d%s %s%s", (hour + 11) % 12 + 1, minutes % 60, seconds,
                       hour < 12 ? TEXT_AM : TEXT_PM, page->policy ? "" : " UTC");
}

const char *staff_clock(struct page *page, wf_time time)
{
    return clock_with(page, time, "");
}

wf_time staff_undo_end(struct page *page, wf_time due, enum wf_undo_kind kind)
{
    return wf_worker_undo_end(page->web.worker, due, page->association, kind);
}

const char *staff_undo_clock(struct page *page, wf_time due, enum wf_undo_kind kind)
{
    wf_time end = staff_undo_end(page, due, kind);
    return staff_clock(page, end == WF_NEVER ? page->web.now + WF_UNDO_WINDOW : end);
}

const char *staff_exact_clock(struct page *page, wf_time time)
{
    return clock_with(page, time, page_format(page, ":%02d", (int)(time % WF_MINUTE / WF_SECOND)));
}

const char *staff_age(struct page *page, wf_time since)
{
    wf_date days = page->today - staff_date_of(page, since);
    return days <= 0 ? TEXT_TODAY : page_format(page, "%s", wf_counted(days, TEXT_DAY, TEXT_DAYS));
}

const struct wf_edition *staff_edition(const struct page *page)
{
    return wf_policy_edition(page->policy, page->today);
}

const char *staff_money(struct page *page, int64_t minor)
{
    return page_format(page, "%s", wf_money(page->locale, staff_edition(page)->currency, minor));
}

const char *staff_look_up(const struct wf_value *table, const char *name)
{
    while (table->name && strcmp(table->name, name) != 0)
        table++;
    return table->value;
}

const char *staff_role_name(unsigned role)
{
    static const char *const names[] = {
        [STAFF_COORDINATOR] = TEXT_COORDINATOR,   [STAFF_REVIEWER] = TEXT_REVIEWER,
        [STAFF_OPERATIONS] = TEXT_OPERATIONS,     [STAFF_AUDITOR] = TEXT_AUDITOR,
        [STAFF_STAND_IN] = TEXT_STAND_IN,         [STAFF_ADVISOR] = TEXT_ADVISOR,
        [STAFF_REGISTRAR] = TEXT_REGISTRAR,       [STAFF_CHIEF_READER] = TEXT_CHIEF_READER,
        [STAFF_COMMITTEE] = TEXT_COMMITTEE_MEMBER};
    return role < G_N_ELEMENTS(names) && names[role] ? names[role] : TEXT_TERMINAL;
}

const char *staff_association_name(struct page *page, const char *association)
{
    const struct wf_association *policy = wf_policy_association(page->book, association);
    if (strcmp(association, STAFF_OPS) == 0)
        return TEXT_INSTALLATION;
    if (strcmp(association, STAFF_NETWORK) == 0)
        return TEXT_NETWORK;
    return policy ? policy->name : association;
}

static gint by_member(gconstpointer one, gconstpointer other, gpointer name)
{
    int64_t first = wf_number_in(one, name), second = wf_number_in(other, name);
    if (first != second)
        return first < second ? -1 : 1;
    return g_ascii_strcasecmp(wf_text_in(one, name), wf_text_in(other, name));
}

json_t *staff_sorted(struct page *page, const json_t *rows, const char *name)
{
    g_autoptr(GSList) list = NULL;
    json_t *sorted = page_keep(page, json_array());
    for (size_t i = json_array_size(rows); i-- > 0;)
        list = g_slist_prepend(list, json_array_get(rows, i));
    list = g_slist_sort_with_data(list, by_member, (gpointer)name);
    for (const GSList *each = list; each; each = each->next)
        json_array_append(sorted, each->data);
    return sorted;
}

json_t *staff_models(struct page *page, const json_t *rows,
                     json_t *(*model_of)(struct page *page, const json_t *row))
{
    json_t *models = json_array();
    FOR_EACH_IN (one, rows)
        wf_append(models, model_of(page, one));
    return models;
}

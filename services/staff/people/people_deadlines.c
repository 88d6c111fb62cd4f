/* The deadlines of endorsements that Today reports, their lists, and the first steps of a new association. */
#include "lines/people_lines.h"

#include "deadlines_texts.def"

/* A list is called "ends-<kind>" or "ended-<kind>", by the kinds of renewal's standing_summary.h. */
const struct staff_deadline people_deadlines[] = {
    {"ended-listing", true, TEXT_LAPSED_ONE, TEXT_LAPSED_MANY, TEXT_LAPSED_MORE},
    {"ended-leave", true, TEXT_LEAVE_OVER_ONE, TEXT_LEAVE_OVER_MANY, TEXT_LEAVE_OVER_MORE},
    {"ended-audit", true, TEXT_AUDIT_OVER_ONE, TEXT_AUDIT_OVER_MANY, TEXT_AUDIT_OVER_MORE},
    {"ended-more-time", true, TEXT_TIME_OVER_ONE, TEXT_TIME_OVER_MANY, TEXT_TIME_OVER_MORE},
    {"ended-due", true, TEXT_DUE_OVER_ONE, TEXT_DUE_OVER_MANY, NULL},
    {"ended-late", true, TEXT_LATE_OVER_ONE, TEXT_LATE_OVER_MANY, NULL},
    {"ended-archive", true, TEXT_ARCHIVE_OVER_ONE, TEXT_ARCHIVE_OVER_MANY, NULL},
    {"ends-listing", false, TEXT_LAPSING_ONE, TEXT_LAPSING_MANY, TEXT_LAPSING_MORE},
    {"ends-leave", false, TEXT_LEAVE_ONE, TEXT_LEAVE_MANY, TEXT_LEAVE_MORE},
    {"ends-more-time", false, TEXT_TIME_ONE, TEXT_TIME_MANY, TEXT_TIME_MORE},
    {"ends-late", false, TEXT_LATE_ONE, TEXT_LATE_MANY, TEXT_LATE_MORE},
    {"ends-archive", false, TEXT_ARCHIVE_ONE, TEXT_ARCHIVE_MANY, NULL},
    {0}};

static const struct staff_deadline *deadline_of(const char *list)
{
    for (const struct staff_deadline *one = people_deadlines; one->name; one++) {
        if (strcmp(one->name, list) == 0)
            return one;
    }
    return NULL;
}

const char *people_deadline_title(const char *list)
{
    const struct staff_deadline *deadline = deadline_of(list);
    if (!deadline)
        return NULL;
    return deadline->is_past ? TEXT_LIST_ENDED : TEXT_LIST_ENDS;
}

void people_deadline_ask(struct page *page, const char *list, json_t *asked)
{
    const struct staff_deadline *deadline = deadline_of(list);
    if (!deadline)
        return;
    wf_put_text(asked, "deadline", strchr(list, '-') + 1);
    wf_put_flag(asked, "isPast", deadline->is_past);
    wf_put_number(asked, "firstDay", g_ascii_strtoll(page_field(page, "from"), NULL, 10));
    wf_put_number(asked, "lastDay", staff_deadline_span(page).until);
}

GPtrArray *people_deadline_ids(struct page *page, const char *list)
{
    json_t *asked = json_pack("{s:s}", "list", list);
    people_deadline_ask(page, list, asked);
    wf_put_number(asked, "firstDay", staff_deadline_span(page).from);
    return people_ids(page, WF_MESSAGE_RENEWALS_READ, asked);
}

static void add_imports(struct page *page, const json_t *summary)
{
    json_t *imports = json_object_get(summary, "imports");
    const json_t *import = NULL, *first = NULL;
    const char *id = NULL;
    json_object_foreach(imports, id, import)
    {
        if (people_int(import, "undoable") > 0 &&
            (!first || people_int(import, "undoUntil") < people_int(first, "undoUntil")))
            first = import;
    }
    if (first)
        staff_beside(page, &(struct staff_beside){.side = STAFF_DATES,
                                                  .label = TEXT_UNDO_ENDS,
                                                  .url = staff_url(page, "/import"),
                                                  .date = people_int(first, "undoUntil")});
    if (people_int(summary, "undoEnded") != 0)
        staff_beside(
            page, &(struct staff_beside){
                      .side = STAFF_CHANGED,
                      .label = page_format_text(page, TEXT_UNDO_ENDED,
                                                {"date", people_day(page, summary, "undoEnded")})});
}

/* Applicants count as people too, so an association without any people is new and gets the first
 * steps. */
static void add_first_steps(struct page *page, const json_t *summary)
{
    static const char *const steps[][3] = {
        {"/more/association", TEXT_STEP_NAME, TEXT_STEP_NAME_MORE},
        {"/more/rules", TEXT_STEP_RULES, TEXT_STEP_RULES_MORE},
        {"/materials", TEXT_STEP_MATERIALS, TEXT_STEP_MATERIALS_MORE},
        {"/staff", TEXT_STEP_STAFF, TEXT_STEP_STAFF_MORE},
        {"/import", TEXT_STEP_IMPORT, TEXT_STEP_IMPORT_MORE},
        {"/paper", TEXT_STEP_PAPER, TEXT_STEP_PAPER_MORE}};
    if (page->role != STAFF_COORDINATOR || people_count(summary, "endorsed") > 0)
        return;
    g_autoptr(GPtrArray) people = people_ids(page, WF_MESSAGE_PEOPLE_READ, NULL);
    for (size_t i = 0; people && people->len == 0 && i < G_N_ELEMENTS(steps); i++)
        staff_beside(page, &(struct staff_beside){.side = STAFF_FIRST_STEPS,
                                                  .url = staff_url(page, "%s", steps[i][0]),
                                                  .label = steps[i][1],
                                                  .figure = steps[i][2]});
}

void people_deadlines_today(struct page *page, const json_t *summary)
{
    if (page->is_stand_in)
        return;
    add_imports(page, summary);
    add_first_steps(page, summary);
}

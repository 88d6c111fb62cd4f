/* The registrar's lines on Today, the home page.  Intake counts the examinees of each exam sitting by stage, and the
 * table `lines` has the stages that need the registrar.  One more line counts those who wait to be scheduled. */
#include "sittings.h"

#include "wf_labels.h"

#include "sittings_texts.def"

static const struct line {
    const char *stage, *title, *button, *path;
} lines[] = {
    {"lapsed", TEXT_TODO_LAPSED, TEXT_DO_LOOK, NULL},
    {"missing", TEXT_TODO_MISSING, TEXT_DO_IMPORT, "import"},
    {"lost", TEXT_TODO_LOST, TEXT_DO_IMPORT, "import"},
    {"held", TEXT_TODO_HELD, TEXT_DO_RELEASE, "do/release"},
    {"slow", TEXT_TODO_SLOW, TEXT_DO_LOOK, NULL},
};

static const char *examinees(struct page *page, int64_t count)
{
    return page_format(page, "%s", wf_counted(count, TEXT_EXAMINEE_ONE, TEXT_EXAMINEE_MANY));
}

static void add_sitting(struct page *page, const json_t *sitting)
{
    const json_t *stages = json_object_get(sitting, "stages");
    const char *on = wf_text_in(sitting, "on"), *url = staff_url(page, "/sittings/%s", on);
    const char *name = page_format_text(page, TEXT_SITTING, {"date", wf_text_in(sitting, "day")});
    int64_t scored = wf_number_in(stages, "scoring") + wf_number_in(stages, "appeal");
    for (const struct line *line = lines; line < lines + G_N_ELEMENTS(lines); line++) {
        int64_t count = wf_number_in(stages, line->stage);
        const char *list = page_format(page, "%s?stage=%s", url, line->stage);
        wf_date since =
            strcmp(line->stage, "held") == 0   ? (wf_date)wf_number_in(sitting, "firstReady")
            : strcmp(line->stage, "slow") == 0 ? (wf_date)wf_number_in(sitting, "firstSlow")
                                               : sittings_date(on);
        if (count > 0)
            staff_todo(
                page,
                &(struct staff_todo){
                    .key = page_format(page, "sitting-%s/%s/%d", line->stage, on, (int)count),
                    .title = page_format_text(page, line->title, {"count", examinees(page, count)}),
                    .detail = page_format(page, "%s. %s", name,
                                          wf_label("examinee-next", line->stage, "")),
                    .url = list,
                    .button = line->button,
                    .button_url = line->path ? page_format(page, "%s/%s", url, line->path) : list,
                    .since = wf_time_from_utc_date(since) + 12 * WF_HOUR});
    }
    if (wf_number_in(stages, "scheduled") > 0)
        staff_beside(page, &(struct staff_beside){.side = STAFF_DATES,
                                                  .label = TEXT_A_SITTING,
                                                  .url = url,
                                                  .date = sittings_date(on)});
    if (scored > 0)
        staff_beside(page, &(struct staff_beside){.side = STAFF_OTHERS,
                                                  .label = name,
                                                  .url = url,
                                                  .figure = examinees(page, scored)});
}

static void add_waiting(struct page *page, const json_t *waiting)
{
    const char *url = staff_url(page, "/sittings-schedule");
    int64_t count = wf_number_in(waiting, "total"),
            retakes = wf_number_in(json_object_get(waiting, "stages"), "retake");
    if (count > 0)
        staff_todo(page,
                   &(struct staff_todo){
                       .key = page_format(page, "examinees/%d/%d", (int)count, (int)retakes),
                       .title = wf_counted(count, TEXT_WAITS_ONE, TEXT_WAITS_MANY),
                       .detail = page_format_text(page, TEXT_WAITS_MORE,
                                                  {"retakes", retakes ? wf_number(retakes) : ""}),
                       .url = url,
                       .button = TEXT_DO_SCHEDULE,
                       .button_url = url,
                       .due = (wf_date)wf_number_in(waiting, "firstDue")});
}

void sittings_today(struct page *page)
{
    const json_t *sittings = json_object_get(sittings_ask(page, "sittings", json_object()), "rows");
    add_waiting(page, sittings_ask(page, "waiting", json_pack("{s:i}", "limit", 1)));
    FOR_EACH_IN (sitting, sittings)
        add_sitting(page, sitting);
    sittings_add_undelivered(page);
    if (sittings && json_array_size(sittings) == 0)
        staff_beside(page, &(struct staff_beside){.side = STAFF_FIRST_STEPS,
                                                  .label = TEXT_FIRST_STEP,
                                                  .url = staff_url(page, "/sittings-schedule"),
                                                  .figure = TEXT_FIRST_STEP_MORE});
}

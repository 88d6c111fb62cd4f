/* Counts the unreleased papers once a day.  Only the first instance counts, and its board has the papers of all.
 * Operations can read the heartbeat row, so what they must not learn is dropped here. */
#include "office_unreleased.h"

#include "office_board.h"
#include "wf_config.h"
#include "wf_health.h"
#include "wf_json_array.h"
#include "wf_member.h"

enum { PAPERS_SHOWN_MIN = 3 };
static const wf_time week = 7 * WF_DAY;
static const wf_time first_monday = 4 * WF_DAY; /* of 1970 */

struct tally {
    wf_time midnight, oldest;
    int64_t papers;
};

static bool is_first_instance(const struct exam_service *exam)
{
    return wf_config_number(wf_worker_config(exam->worker), "instance") == 0;
}

/* What arrived or ended since midnight is left for the next count, so a late count tells nothing about its own hour. */
static gboolean add_paper(void *, void *value, void *context)
{
    const struct board_paper *paper = value;
    struct tally *tally = context;
    bool is_over = paper->state == PAPER_RELEASED || paper->state == PAPER_VOID;
    if (paper->state == PAPER_UNKNOWN || paper->sealed_at >= tally->midnight ||
        (is_over && paper->since < tally->midnight))
        return false;
    /* A paper that is read again has not been waiting since it first arrived. */
    bool is_reopened = paper->released_at && paper->released_at < tally->midnight;
    tally->papers++;
    tally->oldest = MIN(tally->oldest, is_reopened ? paper->since : paper->sealed_at);
    return false;
}

/* Ages grow only on Mondays.  Otherwise the weekday on which the figure grows would be that of the paper's arrival. */
static struct exam_unreleased count_papers(GTree *board, wf_time midnight)
{
    wf_time monday = midnight - (midnight - first_monday) % week;
    struct tally tally = {.midnight = midnight, .oldest = monday};
    g_tree_foreach(board, add_paper, &tally);
    if (tally.papers < PAPERS_SHOWN_MIN)
        return (struct exam_unreleased){.midnight = midnight};
    return (struct exam_unreleased){
        .midnight = midnight, .papers = tally.papers, .weeks = (monday - tally.oldest) / week};
}

wf_time office_unreleased_turn(struct exam_service *exam, wf_time now)
{
    wf_time business = wf_worker_now(exam->worker);
    wf_time midnight = business - business % WF_DAY;
    if (!is_first_instance(exam) || exam->unreleased.midnight == midnight)
        return WF_NEVER; /* the heartbeat brings the next turn soon enough */
    if (wf_worker_is_time(exam->worker, exam->next_count_try)) {
        GTree *board = office_board(exam, &(struct wf_error){0});
        if (board) {
            exam->unreleased = count_papers(board, midnight);
            wf_worker_report(exam->worker);
            return WF_NEVER;
        }
        exam->next_count_try = now + WF_SECOND;
    }
    wf_worker_still_working(exam->worker, true);
    return exam->next_count_try;
}

void office_unreleased_report(const void *service, struct wf_buffer *json)
{
    const struct exam_unreleased *count = &((const struct exam_service *)service)->unreleased;
    if (!count->midnight)
        return;
    wf_buffer_format(json, ",\"unreleased\":{\"at\":%lld", (long long)count->midnight);
    if (count->papers)
        wf_buffer_format(json, ",\"papers\":%lld,\"weeks\":%lld", (long long)count->papers,
                         (long long)count->weeks);
    wf_buffer_text(json, "}");
}

int office_unreleased_recall(struct exam_service *exam, struct wf_error *error)
{
    json_auto_t *rows = json_array();
    if (!is_first_instance(exam))
        return 0;
    if (!wf_snapshot_read(exam->store, wf_worker_config(exam->worker), rows))
        return wf_fail(error, WF_AGAIN, "the store does not answer");
    const json_t *count = json_object_get(wf_array_find(rows, "name", "exam.0"), "unreleased");
    exam->unreleased = (struct exam_unreleased){.midnight = wf_number_in(count, "at"),
                                                .papers = wf_number_in(count, "papers"),
                                                .weeks = wf_number_in(count, "weeks")};
    return 0;
}

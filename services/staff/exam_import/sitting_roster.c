/* The roster of an exam sitting, for the pages that import its results: who sat, and what is on record for them.  A
 * "mark" is a fingerprint of an examinee's essays, by which an import tells whether they are the ones on record. */
#include "sitting_import.h"

#include "wf_category_names.h"

enum { MARKS_AT_ONCE = 50 };

void sitting_add_marks(struct page *page, enum roster_depth depth, const json_t *examinees)
{
    for (size_t from = 0; from < json_array_size(examinees); from += MARKS_AT_ONCE) {
        size_t to = MIN(from + MARKS_AT_ONCE, json_array_size(examinees));
        json_t *ids = page_keep(page, json_array());
        for (size_t i = from; i < to; i++) {
            if (wf_flag_in(json_array_get(examinees, i), "hasEssays") ||
                wf_number_in(json_array_get(examinees, i), "attempt") > 1)
                (void)json_array_append(ids, json_object_get(json_array_get(examinees, i), "id"));
        }
        const json_t *marks =
            json_array_size(ids)
                ? page_ask(page, WF_MESSAGE_ESSAYS_ASKED, "intake",
                           json_pack("{s:s s:b s:s s:O}", "view", "marks", "isBrief",
                                     depth != ROSTER_WHOLE, "on", page->id, "applications", ids))
                : NULL;
        for (size_t i = from; marks && i < to; i++) {
            json_t *row = json_array_get(examinees, i);
            (void)json_object_update(row, json_object_get(marks, wf_text_in(row, "id")));
        }
    }
}

bool sitting_roster_read(struct page *page, enum roster_depth depth, const json_t *among,
                         struct sitting_roster *roster)
{
    roster->on = wf_day_to_look_up(page->id);
    const json_t *answer =
        roster->on != WF_NO_DATE
            ? staff_ask_list(page, WF_MESSAGE_EXAMINEES_ASKED, "intake",
                             json_pack("{s:s s:s s:s s:o* s:o*}", "view", "sitting", "on", page->id,
                                       "only", depth == ROSTER_WHOLE ? "" : "roster", "limit",
                                       depth == ROSTER_FIRST ? json_integer(1) : NULL, "among",
                                       json_deep_copy(among)))
            : NULL;
    roster->examinees = json_object_get(answer, "rows");
    roster->hides_own = wf_number_in(answer, "own") > 0;
    roster->has_exam_holds =
        wf_number_in(answer, "holds") > 0 && wf_number_in(answer, "canHold") == 0;
    if (!answer) {
        page_not_found(page);
        return false;
    }
    FOR_EACH_IN (row, roster->examinees) {
        wf_put_flag(row, "isEndorsed", wf_flag_in(row, "canCorrect") && !wf_flag_in(row, "isOpen"));
        if (depth != ROSTER_WHOLE)
            continue;
        const struct wf_association *policy =
            wf_policy_association(page->book, wf_text_in(row, "association"));
        const struct wf_edition *edition = policy ? wf_policy_edition(policy, roster->on) : NULL;
        wf_put_number(row, "questions", edition ? edition->exam_part1_items : 0);
        wf_put_number(row, "passMark", edition ? edition->exam_part1_pass : 0);
        wf_put_text(row, "categoryName",
                    wf_category_title(edition, (int)wf_number_in(row, "categoryNumber"),
                                      wf_age_line_find(wf_text_in(row, "ageLine"))));
    }
    if (depth == ROSTER_WHOLE)
        sitting_add_marks(page, depth, roster->examinees);
    return !page_is_waiting(page) && !page->web.run.failure;
}

json_t *sitting_roster_model(struct page *page, const struct sitting_roster *roster)
{
    return json_pack("{s:s s:s s:b s:b s:b s:b}", "sitting",
                     staff_url(page, "/sittings/%s", page->id), "day", staff_day(page, roster->on),
                     "hides_own", roster->hides_own, "is_held", roster->has_exam_holds, "is_ahead",
                     roster->on > page->today, "is_empty", json_array_size(roster->examinees) == 0);
}

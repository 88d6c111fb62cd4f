#include "wf_form_message.h"

#include <string.h>

/* Clamps a length that does not fit an int32 to one that every limit refuses. */
static int32_t bytes_of(const char *text)
{
    size_t length = strlen(text);
    return length > INT32_MAX ? INT32_MAX : (int32_t)length;
}

bool wf_form_answers_from(const Endorse__V1__RatingForm *message, struct wf_form_answers *answers,
                          enum wf_form_problem *problem)
{
    memset(answers, 0, sizeof *answers);
    *problem = WF_FORM_UNKNOWN_ITEM;
    if (message->n_answers > WF_FORM_ITEMS_MAX)
        return false;
    for (size_t i = 0; i < message->n_answers; i++) {
        const Endorse__V1__RatingAnswer *from = message->answers[i];
        if (from->unanswered)
            continue;
        struct wf_form_answer *row = &answers->rows[answers->count++];
        size_t length = strlen(from->item);
        if (length > WF_FORM_ID_MAX)
            return false;
        memcpy(row->item, from->item, length + 1);
        row->score = from->score;
        row->remark_bytes = bytes_of(from->remark);
    }
    answers->remarks_bytes = bytes_of(message->remarks);
    *problem = WF_FORM_RECOMMENDATION_UNKNOWN;
    if (!wf_form_recommendation_find(message->recommendation, &answers->recommendation))
        return false;
    *problem = WF_FORM_OK;
    return true;
}

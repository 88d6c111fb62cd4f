/* links: wf_reference */
/* wf_form_check and the message check: one row, one problem. */
#include "check_main.h"
#include "wf_form_message.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

/* Two items on a scale of 1, 2, 3; remarks of at most 4 and 6 bytes. */
static const struct wf_form form = {
    .name = "small",
    .version = 1,
    .item_remarks = true,
    .item_remark_max = 4,
    .remarks_max = 6,
    .scale_count = 3,
    .scale = {{.value = 1}, {.value = 2}, {.value = 3}},
    .item_count = 2,
    .items = {{.id = "a", .section = 0}, {.id = "b", .section = 2}}};

struct answer {
    char item[50];
    int32_t score;
    char remark[8];
};
static const struct {
    const char *what;
    struct answer answers[3];
    char recommendation[20], remarks[8];
    const char *draft_field, *final_field; /* "": accepted */
    enum wf_form_problem final_problem;
} rows[] = {
    {"complete", {{"a", 1, ""}, {"b", 3, "fine"}}, "recommend", "thanks", "", "", WF_FORM_OK},
    {"complete, against", {{"a", 1, ""}, {"b", 3, ""}}, "do-not-recommend", "", "", "", WF_FORM_OK},
    {"not enough", {{"b", 0, ""}, {"a", 0, ""}}, "recommend", "", "", "", WF_FORM_OK},
    {"nothing yet", {{"", 0, ""}}, "", "", "", "item:a", WF_FORM_MISSING},
    {"one missing", {{"a", 2, ""}}, "recommend", "", "", "item:b", WF_FORM_MISSING},
    {"no recommendation",
     {{"a", 2, ""}, {"b", 2, ""}},
     "",
     "",
     "",
     "recommendation",
     WF_FORM_RECOMMENDATION_MISSING},
    {"other recommendation",
     {{"a", 2, ""}, {"b", 2, ""}},
     "maybe",
     "",
     "recommendation",
     "recommendation",
     WF_FORM_RECOMMENDATION_UNKNOWN},
    {"unknown item",
     {{"a", 2, ""}, {"c", 2, ""}},
     "recommend",
     "",
     "item:c",
     "item:c",
     WF_FORM_UNKNOWN_ITEM},
    {"above the scale", {{"a", 4, ""}}, "", "", "item:a", "item:a", WF_FORM_OUT_OF_SCALE},
    {"below the scale", {{"a", -1, ""}}, "", "", "item:a", "item:a", WF_FORM_OUT_OF_SCALE},
    {"twice",
     {{"a", 1, ""}, {"b", 1, ""}, {"a", 2, ""}},
     "recommend",
     "",
     "item:a",
     "item:a",
     WF_FORM_TWICE},
    {"long remark", {{"a", 1, "fives"}}, "", "", "remark:a", "remark:a", WF_FORM_REMARK_TOO_LONG},
    {"long remarks", {{"a", 1, ""}}, "", "sevens!", "remarks", "remarks", WF_FORM_REMARKS_TOO_LONG},
    {"item id too long",
     {{"an-item-id-of-more-than-thirty-two-bytes", 1, ""}},
     "",
     "",
     "item:",
     "item:",
     WF_FORM_UNKNOWN_ITEM},
};

enum { FIELD_MAX = 80 };

static const char *field_prefix(enum wf_form_problem problem)
{
    switch (problem) {
    case WF_FORM_REMARK_NOT_ASKED:
    case WF_FORM_REMARK_TOO_LONG:
        return "remark:";
    case WF_FORM_REMARKS_TOO_LONG:
    case WF_FORM_TOTAL_TOO_LONG:
        return "remarks";
    case WF_FORM_RECOMMENDATION_MISSING:
    case WF_FORM_RECOMMENDATION_UNKNOWN:
        return "recommendation";
    case WF_FORM_UNKNOWN_ITEM:
    case WF_FORM_TWICE:
    case WF_FORM_OUT_OF_SCALE:
    case WF_FORM_MISSING:
        return "item:";
    case WF_FORM_OK:
    case WF_FORM_PROBLEM_COUNT:
        break;
    }
    return "";
}

/* True for a valid draft or a complete answer.  Otherwise `field` names the offending control. */
static bool message_check(const Endorse__V1__RatingForm *message, bool draft,
                          char field[static FIELD_MAX], const char **sentence)
{
    struct wf_form_answers answers;
    enum wf_form_problem problem;
    const char *item = "";
    if (wf_form_answers_from(message, &answers, &problem))
        problem = wf_form_check(&form, &answers, draft, &item);
    (void)snprintf(field, FIELD_MAX, "%s%s", field_prefix(problem), item);
    *sentence = wf_form_problem_sentence(problem);
    return problem == WF_FORM_OK;
}

START_LOOP_TEST(each_row_as_draft_and_as_answer, 0, sizeof rows / sizeof rows[0])
{
    Endorse__V1__RatingForm message = ENDORSE__V1__RATING_FORM__INIT;
    Endorse__V1__RatingAnswer answers[3], *list[3];
    char texts[4][24];
    struct answer copies[3];
    char field[FIELD_MAX];
    const char *sentence;
    memcpy(copies, rows[_i].answers, sizeof copies);
    strcpy(texts[0], rows[_i].recommendation);
    strcpy(texts[1], rows[_i].remarks);
    for (size_t i = 0; i < 3 && copies[i].item[0]; i++) {
        endorse__v1__rating_answer__init(&answers[i]);
        answers[i].item = copies[i].item;
        answers[i].score = copies[i].score;
        answers[i].remark = copies[i].remark;
        list[i] = &answers[i];
        message.n_answers = i + 1;
    }
    message.answers = list;
    message.recommendation = texts[0];
    message.remarks = texts[1];
    bool good = message_check(&message, true, field, &sentence);
    ck_assert_msg(good == !*rows[_i].draft_field, "draft: %s", rows[_i].what);
    ck_assert_str_eq(field, rows[_i].draft_field);
    good = message_check(&message, false, field, &sentence);
    ck_assert_msg(good == !*rows[_i].final_field, "answer: %s", rows[_i].what);
    ck_assert_str_eq(field, rows[_i].final_field);
    ck_assert_str_eq(sentence, wf_form_problem_sentence(rows[_i].final_problem));
}
END_TEST

START_TEST(remarks_where_none_are_asked)
{
    struct wf_form plain = form;
    struct wf_form_answers answers = {.count = 1, .rows = {{.item = "b", .remark_bytes = 1}}};
    const char *item;
    plain.item_remarks = false;
    plain.item_remark_max = 0;
    ck_assert_int_eq(wf_form_check(&plain, &answers, true, &item), WF_FORM_REMARK_NOT_ASKED);
    ck_assert_str_eq(item, "b");
    answers.rows[0].remark_bytes = 0;
    ck_assert_int_eq(wf_form_check(&plain, &answers, true, NULL), WF_FORM_OK);
}
END_TEST

START_TEST(more_answers_than_any_form_has)
{
    Endorse__V1__RatingForm message = ENDORSE__V1__RATING_FORM__INIT;
    Endorse__V1__RatingAnswer answer = ENDORSE__V1__RATING_ANSWER__INIT;
    Endorse__V1__RatingAnswer *list[WF_FORM_ITEMS_MAX + 1];
    char field[FIELD_MAX], item[] = "a";
    const char *sentence;
    answer.item = item;
    for (size_t i = 0; i <= WF_FORM_ITEMS_MAX; i++)
        list[i] = &answer;
    message.answers = list;
    message.n_answers = WF_FORM_ITEMS_MAX + 1;
    ck_assert(!message_check(&message, true, field, &sentence));
}
END_TEST

START_TEST(not_enough_information_is_counted)
{
    struct wf_form_answers answers = {.count = 3,
                                      .rows = {{.score = 0}, {.score = 2}, {.score = 0}}};
    ck_assert_int_eq(wf_form_not_enough(&answers), 2);
}
END_TEST

TEST_MAIN("check");

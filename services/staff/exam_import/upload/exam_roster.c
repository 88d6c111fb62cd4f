/* Reads what intake says of a sitting, its examinees and its forms, into the structs that an import works with. */
#include "exam_reading.h"

/* A part that failed only by a deadline is no absence. */
static bool was_absent(const json_t *row, int part)
{
    const char *stage = wf_text_in(row, "stage");
    if (wf_flag_in(row, "isEarlier"))
        return strcmp(wf_text_in(row, part == 1 ? "partOne" : "partTwo"), "open") != 0 &&
               !wf_flag_in(row, "isLapsed") && (part == 1 || strcmp(stage, "lost") != 0);
    return strcmp(stage, "absent") == 0 ||
           (wf_number_in(row, "unsatPart") == part && strcmp(stage, "lapsed") != 0);
}

struct exam_record exam_record_of(const json_t *row)
{
    return (struct exam_record){
        .id = wf_text_in(row, "id"),
        .exam_id = wf_text_in(row, "examId"),
        .person = wf_text_in(row, "person"),
        .name = wf_text_in(row, "name"),
        .email = wf_text_in(row, "email"),
        .association = wf_text_in(row, "association"),
        .category_name = wf_text_in(row, "categoryName"),
        .category = wf_number_in(row, "categoryNumber"),
        .part_one = {wf_flag_in(row, "hasOne"), wf_flag_in(row, "wantsOne"), was_absent(row, 1)},
        .essays = {wf_flag_in(row, "hasEssays"), wf_flag_in(row, "wantsEssays"),
                   was_absent(row, 2)},
        .correct = wf_number_in(row, "correct"),
        .items = wf_number_in(row, "items"),
        .questions = wf_number_in(row, "questions"),
        .pass_mark = wf_number_in(row, "passMark"),
        .sitting_form = wf_text_in(row, "sittingForm"),
        .form = wf_text_in(row, "form"),
        .essays_language = wf_text_in(row, "essaysLanguage"),
        .essays_mark = json_string_value(json_object_get(row, "essaysMark")),
        .answer_marks = json_object_get(row, "answerMarks"),
        .earlier_marks = json_object_get(row, "earlierMarks"),
        .is_earlier = wf_flag_in(row, "isEarlier"),
        .has_result = wf_text_in(row, "resultOn")[0] != '\0',
        .has_lost_essays = strcmp(wf_text_in(row, "stage"), "lost") == 0,
        .is_endorsed = wf_flag_in(row, "isEndorsed"),
        .can_correct = wf_flag_in(row, "canCorrect")};
}

static struct examinee examinee_of(struct exam_reading *reading, const json_t *row)
{
    struct exam_record record = exam_record_of(row);
    char *label = g_strdup_printf("%s (%s%s%s)", record.name, record.email,
                                  record.email[0] ? ", " : "", record.id);
    return (struct examinee){.record = record,
                             .name = record.name[0] ? record.name : record.id,
                             .label = exam_keep(reading, label),
                             .scores = exam_list(reading, g_free),
                             .pieces = exam_list(reading, g_free)};
}

static struct exam_form form_of(struct exam_reading *reading, const json_t *row)
{
    const json_t *titles = json_object_get(row, "prompts");
    size_t count = MIN(json_array_size(titles), WF_EXAM_PROMPTS_MAX);
    int spare = (int)wf_number_in(row, "spare");
    struct exam_form form = {.name = wf_text_in(row, "name"),
                             .title = wf_text_in(row, "title"),
                             .label = wf_text_in(row, "label"),
                             .introduction = wf_text_in(row, "introduction"),
                             .association = wf_text_in(row, "association"),
                             .categories = wf_number_in(row, "categories"),
                             .offered_to = json_object_get(row, "offeredTo"),
                             .is_secret = wf_flag_in(row, "isSecret"),
                             .is_early = wf_flag_in(row, "isEarly"),
                             .prompt_count = (int)count,
                             .answer_count = (int)count - spare};
    for (size_t i = 0; i < count; i++)
        form.prompts[i] = (struct exam_prompt){
            .id = exam_text_at(json_object_get(row, "promptIds"), i),
            .title = exam_text_at(titles, i),
            .title_words = exam_words(reading, exam_text_at(titles, i)),
            .is_required = !spare || wf_number_in(row, "required") >> i & 1,
            .passages = exam_passages_of(reading, exam_text_at(json_object_get(row, "texts"), i),
                                         exam_text_at(json_object_get(row, "questions"), i))};
    return form;
}

void exam_read_terms(struct exam_reading *reading)
{
    reading->count = json_array_size(reading->terms->examinees);
    reading->examinees = g_new(struct examinee, reading->count);
    for (size_t i = 0; i < reading->count; i++)
        reading->examinees[i] = examinee_of(reading, json_array_get(reading->terms->examinees, i));
    reading->form_count = json_array_size(reading->terms->forms);
    reading->forms = g_new(struct exam_form, reading->form_count);
    for (size_t i = 0; i < reading->form_count; i++)
        reading->forms[i] = form_of(reading, json_array_get(reading->terms->forms, i));
}

/* links: wf_exam_import wf_outline wf_table wf_base */
/* A testing vendor's upload, to scores and essays.  The first line is the file's name.  With none, the rest is the
 * list that a browser carries from one form to the next.  Each file is also read as every kind of material. */
#include "fuzz_files.h"
#include "fuzz_outline.h"

#include "exam_import.h"

#define EXAMINEE(id, name)                                                                         \
    "{'id':'" id "','email':'" id "@example.org','name':'" name "','questions':60,'passMark':48,"  \
    "'wantsOne':true,'wantsEssays':true}"

static json_t *load(const char *text)
{
    g_autofree char *quoted = g_strdelimit(g_strdup(text), "'", '"');
    return json_loads(quoted, 0, NULL);
}

/* What is ready belongs to an examinee, and comes once. */
static void check_ready(const json_t *rows, bool are_essays)
{
    unsigned seen = 0;
    for (size_t i = 0; i < json_array_size(rows); i++) {
        const json_t *row = json_array_get(rows, i), *answers = json_object_get(row, "answers");
        const char *id = wf_text_in(row, "id");
        WF_ASSERT(g_pattern_match_simple("APP-?", id) && strchr("123", id[4]));
        WF_ASSERT(!(seen & 1U << (id[4] - '0')));
        seen |= 1U << (id[4] - '0');
        WF_ASSERT(wf_number_in(row, "correct") >= 0 && wf_number_in(row, "correct") <= 60);
        WF_ASSERT(json_array_size(answers) == (are_essays ? 2 : 0));
        for (size_t k = 0; k < json_array_size(answers); k++)
            WF_ASSERT(*wf_text_in(json_array_get(answers, k), "text"));
    }
}

/* Returns whether there was a question to answer. */
static bool answer(const json_t *questions, size_t choice, json_t *answers)
{
    for (size_t i = 0; i < json_array_size(questions); i++) {
        const json_t *question = json_array_get(questions, i),
                     *options = json_object_get(question, "options");
        WF_ASSERT(*wf_text_in(question, "field") && json_array_size(options) > 0);
        const json_t *option = json_array_get(options, choice % json_array_size(options));
        wf_put(answers, wf_text_in(question, "field"),
               json_pack("[s]", wf_text_in(option, "value")));
    }
    return json_array_size(questions) > 0;
}

static void try(const json_t *files, size_t choice)
{
    static struct exam_terms terms;
    json_auto_t *answers = json_object();
    if (!terms.forms) {
        terms.on = wf_date_from_civil((struct wf_civil){2026, 11, 2});
        terms.forms =
            load("[{'name':'form-1','offeredTo':{'':1},'spare':1,'required':1,"
                 "'prompts':['The quiet baby','Biting','Twins'],'texts':['Pim is quiet.'],"
                 "'questions':['a) Why? b) What would you do first?']}]");
        terms.examinees = load("[" EXAMINEE("APP-1", "Ada Sample") "," EXAMINEE(
            "APP-2", "José Ejemplo") "," EXAMINEE("APP-3", "José Ejemplo") "]");
    }
    terms.answers = answers;
    for (int round = 0; round < 2; round++) {
        json_auto_t *trial = exam_trial(files, &terms);
        check_ready(json_object_get(trial, "scores"), false);
        check_ready(json_object_get(trial, "essays"), true);
        if (!answer(json_object_get(trial, "questions"), choice, answers))
            break;
    }
}

static json_t *read_upload(const char *name, const uint8_t *data, size_t size)
{
    struct exam_files files = {.list = json_array()};
    struct wf_buffer file = {0};
    fuzz_pack(data, size, &file);
    exam_files_add(&files, name, wf_buffer_bytes(&file));
    fuzz_outline(name, wf_buffer_bytes(&file));
    wf_buffer_fini(&file);
    /* No file vanishes without a word. */
    WF_ASSERT(json_array_size(files.list) > 0 && files.unpacking.bytes <= WF_UNPACK_BYTES_MAX);
    for (size_t i = 0; i < json_array_size(files.list); i++) {
        const json_t *kept = json_array_get(files.list, i);
        WF_ASSERT(*wf_text_in(kept, "fault") || json_object_get(kept, "text") ||
                  json_array_size(json_object_get(kept, "rows")));
    }
    return files.list;
}

static json_t *read_carried(const uint8_t *data, size_t size)
{
    json_auto_t *sent = json_loadb((const char *)data, size, 0, NULL);
    struct wf_buffer packed = {0};
    if (!sent)
        return json_array();
    exam_files_pack(sent, &packed);
    json_t *files = exam_files_unpack(wf_buffer_bytes(&packed));
    WF_ASSERT(json_array_size(files) == 0 || json_equal(files, sent));
    wf_buffer_fini(&packed);
    return files;
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    g_autofree char *name = fuzz_line(&data, &size);
    json_auto_t *files = *name ? read_upload(name, data, size) : read_carried(data, size);
    try(files, size);
    return 0;
}

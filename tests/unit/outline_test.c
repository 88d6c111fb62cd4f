/* links: wf_outline wf_import wf_office_files */
/* Documents as associations bring them become materials, and each mistake is reported at its line. */
#include "check_main.h"

#include "../fuzz/fuzz_files.h"
#include "../fuzz/fuzz_outline.h"
#include "wf_unpack_file.h"

static void assert_like(const char *what, const char *text, const char *pattern)
{
    ck_assert_msg(g_pattern_match_simple(pattern ? pattern : "", text), "%s: %.3000s", what, text);
}

/* Findings are compared as "field:line", and counts and notices for a whole field by their words. */
static void assert_list(const char *what, const json_t *result, const char *name,
                        const char *pattern)
{
    g_autoptr(GString) text = g_string_new(NULL);
    g_autofree char *all = json_dumps(json_object_get(result, name), 0);
    g_autofree char *context = g_strdup_printf("%s, %s %.900s", what, name, all);
    FOR_EACH_IN (one, json_object_get(result, name)) {
        if (json_is_string(one))
            g_string_append_printf(text, "%s%s", one_at ? "; " : "", json_string_value(one));
        else if (strcmp(name, "notices") == 0 && !wf_number_in(one, "line"))
            g_string_append(text, wf_text_in(one, "message"));
        else
            g_string_append_printf(text, "%s:%d ", wf_text_in(one, "field"),
                                   (int)wf_number_in(one, "line"));
    }
    assert_like(context, g_strchomp(text->str), pattern);
}

/* The page prepares the fields at each save, so a second time must change nothing. */
static json_t *convert(enum wf_material_kind kind, json_t *typed)
{
    wf_outline_prepare(kind, typed);
    json_auto_t *again = json_deep_copy(typed);
    wf_outline_prepare(kind, again);
    ck_assert_msg(json_equal(typed, again), "%.3000s", wf_text_in(again, "outline"));
    return wf_outline_convert(kind, typed);
}

/* What programs load, as the fields of a next version. */
static json_t *published(enum wf_material_kind kind, const json_t *typed, const json_t *result)
{
    struct wf_material *material = fuzz_material(kind, typed, result);
    json_t *fields = material ? wf_outline_of(material) : NULL;
    wf_material_free(material);
    return fields;
}

static void assert_round_trip(enum wf_material_kind kind, const json_t *fields)
{
    json_auto_t *typed = json_deep_copy(fields), *result = convert(kind, typed);
    json_auto_t *again = published(kind, typed, result);
    const char *name;
    json_t *value;
    assert_list(wf_text_in(fields, "title"), result, "problems", NULL);
    assert_list(wf_text_in(fields, "title"), result, "unused", NULL);
    json_object_foreach((json_t *)fields, name, value)
        assert_like(name, wf_text_in(again, name), json_string_value(value));
}

/* ---- files ---- */

static void read_file(const char *folder, const char *name, struct wf_buffer *file)
{
    g_autofree char *path = g_build_filename(WF_SOURCE_DIR, "tests", folder, name, NULL),
                    *bytes = NULL;
    size_t length;
    ck_assert(g_file_get_contents(path, &bytes, &length, NULL));
    fuzz_pack((const uint8_t *)bytes, length, file);
}

static json_t *upload(json_t *typed, const char *field, const char *folder, const char *name)
{
    struct wf_buffer file = {0};
    read_file(folder, name, &file);
    json_t *result = wf_outline_upload(typed, field, name, wf_buffer_bytes(&file),
                                       &(struct wf_encoding){.name = ""});
    wf_buffer_fini(&file);
    return result;
}

static const struct {
    const char *name;
    enum wf_material_kind kind;
    const char *counts, *unused;
    struct wf_value published[7];
} files[] = {
    {"code-of-ethics.docx",
     WF_MATERIAL_ETHICS,
     "8 headings; 2 paragraphs; 28 list items",
     "outline:??",
     {{"title", "Code of Ethics"},
      {"outline", "People *\n# If You Have a Concern\n\n1. Talk *\n4. Tell * practice.\n"}}},
    {"code-of-ethics-pasted.txt",
     WF_MATERIAL_ETHICS,
     "8 headings; 2 paragraphs; 28 list items",
     NULL,
     {{"outline", "People *\n# Plain Dealing\n\n- A Prairie *"}}},
    {"agreement.docx",
     WF_MATERIAL_AGREEMENT,
     "1 paragraph; 13 list items",
     NULL,
     {{"outline",
       "By signing*\n6. Keeping *\n  a) report *\n  c) sign *\n7. The registry*\n10. Ending*"}}},
    {"competencies.xlsx",
     WF_MATERIAL_COMPETENCIES,
     "11 areas; 61 items; 36 for IFA; *; 61 for IMHM-R/F; none *",
     NULL,
     {{"title", "Prairie AIMH competencies (invented)"},
      {"outline", "*\n1.10 | a parent’s own illness | IMHS, *# Research\n11.1 | designing a study "
                  "| IMHM-R/F\n*"}}},
    {"rating-forms.xlsx",
     WF_MATERIAL_RATING,
     "5 sections; 40 items; 24 for IFA; 33 for IFS; *; 40 for IMHM-C, *",
     NULL,
     {{"scale", "1 = Not yet: *\n5 = A model: *"}, {"ageLines", "IMH"}}},
    {"rating-form-ifs.docx",
     WF_MATERIAL_RATING,
     "5 sections; 33 items; 33 for IFS; none *; “A model” (5) counts as the best answer",
     "outline:??",
     {{"scale", "1 = Not yet: *\n5 = A model: *"},
      {"categories", "FS"},
      {"outline", "Mark one * see it.\n\n# Knowledge in Use\n- Explains *"}}},
    {"exam-mentor-clinical.docx",
     WF_MATERIAL_EXAM,
     "3 vignettes; 2 to answer; 1 required; 12 questions; 5 criteria",
     NULL,
     {{"categories", "MHM_C"},
      {"required", "1"},
      {"answer", "2"},
      {"pass", "75%"},
      {"outline", "You have 90 *# The Friday hour\nYou have *Questions:\na) What is Wren *"},
      {"rubric",
       "Criterion | Look for | 1 | 2 | 3 | 4\nThe child’s experience | Is the child *"}}}};

START_LOOP_TEST(an_associations_files_need_no_correction, 0, G_N_ELEMENTS(files))
{
    enum wf_material_kind kind = files[_i].kind;
    const char *name = files[_i].name;
    json_auto_t *typed = json_pack("{s:s}", "title", strstr(name, "pasted") ? "Ours" : "");
    json_decref(upload(typed, "outline", "materials", name));
    if (kind == WF_MATERIAL_EXAM)
        json_decref(upload(typed, "rubric", "materials", "exam-rubric.xlsx"));
    json_auto_t *result = convert(kind, typed), *fields = published(kind, typed, result);
    assert_list(name, result, "problems", NULL);
    assert_list(name, result, "unused", files[_i].unused);
    assert_list(name, result, "counts", files[_i].counts);
    for (const struct wf_value *field = files[_i].published; field->name; field++)
        assert_like(name, wf_text_in(fields, field->name), field->value);
    assert_round_trip(kind, fields);
}
END_TEST

START_TEST(word_keeps_its_numbers_and_tables)
{
    json_auto_t *typed = json_object(),
                *result = upload(typed, "outline", "fuzz/corpus/docx", "layout");
    wf_outline_prepare(WF_MATERIAL_ETHICS, typed);
    ck_assert_str_eq(wf_text_in(typed, "outline"),
                     "# Styled\nIV. Four\n  (a) Inner\nV. Five\n  (a) Again\nI. Restarted\n- "
                     "Bullet\n  - Below\n\n# Bold\n\nA bold sentence.\n\n"
                     "# Merged\nWide \\| cell | | ✓\n| Two lines | Last");
    assert_list("deleted text", result, "unused", "outline:0");
}
END_TEST

START_TEST(hidden_parts_of_a_workbook_are_reported)
{
    json_auto_t *typed = json_object(),
                *result = upload(typed, "outline", "unit/outline", "untidy.xlsx");
    assert_like("sheets", wf_text_in(typed, "outline"),
                "*Sheet: List\nLakeside *| new\nTheory | 3 | attachment, loss | *✓\nLaw | 5 | "
                "ethics | x | x | x\n");
    assert_list("two rows and a sheet", result, "unused", "outline:0 outline:0 outline:0");
}
END_TEST

START_TEST(a_cell_of_items_becomes_a_row_for_each)
{
    const char *csv = "Play,\"Waits\nlong\nSings\"\n1.2,\"Sits\nstill\"\n";
    json_auto_t *typed = json_object();
    json_decref(wf_outline_upload(typed, "outline", "a.csv", wf_bytes_of(csv),
                                  &(struct wf_encoding){.name = ""}));
    ck_assert_str_eq(wf_text_in(typed, "outline"),
                     "Play | Waits long\n| Sings\n1.2 | Sits still\n");
}
END_TEST

static void check_essay(void *context, const struct wf_unpacked *file)
{
    (void)context;
    assert_like("essay", file->text,
                "Styled\n\nIV. Four\n\n(a) Inner\n\n*\n\n• Bullet\n\n• Below\n\nBold\n\n*\n\nWide "
                "| cell\n\n*");
}

START_TEST(an_essay_gets_only_the_numbers)
{
    struct wf_buffer file = {0};
    read_file("fuzz/corpus/docx", "layout", &file);
    wf_unpack_file(&(struct wf_unpacking){.take = check_essay}, "a.docx", wf_buffer_bytes(&file));
    wf_buffer_fini(&file);
}
END_TEST

START_TEST(a_refused_file_keeps_what_was_typed)
{
    g_autofree char *large = g_strnfill(WF_MATERIAL_BYTES_MAX + 1, 'a');
    const char *const texts[] = {"%PDF-1.4", " \n", "== a.txt\nOne\n== b.txt\nTwo", large};
    for (size_t i = 0; i < G_N_ELEMENTS(texts); i++) {
        struct wf_buffer file = {0};
        fuzz_pack((const uint8_t *)texts[i], strlen(texts[i]), &file);
        json_auto_t *typed = json_pack("{s:s}", "outline", "Kept");
        json_auto_t *result = wf_outline_upload(typed, "outline", "a", wf_buffer_bytes(&file),
                                                &(struct wf_encoding){.name = ""});
        assert_list("file", result, "problems", "outline:0");
        ck_assert_str_eq(wf_text_in(typed, "outline"), "Kept");
        wf_buffer_fini(&file);
    }
}
END_TEST

START_TEST(a_version_can_start_from_each_sample)
{
    const char *ethics = WF_SOURCE_DIR "/deploy/ethics", *forms = WF_SOURCE_DIR "/deploy/forms";
    struct wf_materials *book = wf_materials_new();
    ck_assert_int_eq(
        wf_materials_read(book,
                          (struct wf_material_folders){ethics, ethics, forms, forms,
                                                       WF_SOURCE_DIR "/deploy/exam/forms"},
                          NULL),
        0);
    for (size_t i = 0; i < book->count; i++) {
        json_auto_t *fields = wf_outline_of(book->all[i]);
        if (book->all[i]->kind == WF_MATERIAL_EXAM)
            wf_put_text(fields, "pass", "80%");
        if (book->all[i]->origin != WF_MATERIAL_CANARY)
            assert_round_trip(book->all[i]->kind, fields);
    }
    wf_materials_free(book);
}
END_TEST

/* ---- typed and pasted ---- */

#define VIGNETTES "# A\nAda cries.\nWhy?\n# B\nBo naps.\nWhy?\n# C\nCy eats.\nWhy?"

static const struct {
    const char *name;
    enum wf_material_kind kind;
    const char *outline;
    struct wf_value fields[3];
    const char *problems, *unused;
    struct wf_value published;
    const char *notices; /* NULL: not compared */
} cases[] = {
    {"areas beside their items", WF_MATERIAL_COMPETENCIES,
     "Play\tWaits\n\tSings\nPlay\tHums\nRest\t\"Naps\nYawns\"\nFood\t\"• Eats\nwell\n• Drinks\"",
     .notices = "outline:1",
     .published = {"outline", "*# Play\n* | Waits |*| Sings |*| Hums |*# Rest\n*| Naps |*| Yawns |*"
                              "# Food\n*| Eats well |*| Drinks | all"}},
    {"sections beside their items", WF_MATERIAL_RATING, "Play |\n| Waits\nRest | Naps",
     .notices = "outline:1", .published = {"outline", "*# Play\n- Waits\n\n# Rest\n- Naps"}},
    {"guidance of a heading that a table replaces", WF_MATERIAL_RATING,
     "# All\nThink back.\nPlay | Waits\nRest | Naps", .unused = "outline:1 outline:2",
     .published = {"outline", "*\n# Play\n- Waits\n\n# Rest\n- Naps"}},
    {"areas under another name", WF_MATERIAL_RATING, "Topic | Items\nPlay | Waits", .notices = "",
     .published = {"outline", "*\n# Play\n- Waits"}},
    {"two columns of items and their categories", WF_MATERIAL_COMPETENCIES,
     "# Play\nWaits | IFA\nSings | IFS", .problems = "outline:2", .unused = "outline:1"},
    {"blanks and boxes in an agreement", WF_MATERIAL_AGREEMENT,
     "I, ____, agree.\n☐ List me.\n- Mail me ☒ or not.\nI sign.\nCalls | [ ]\nDate: ____",
     .unused = "outline:6", .notices = "outline:1 outline:2",
     .published = {"outline", "I, ____, agree.\n\n☐ List me.\n*"}},
    {"check boxes in items", WF_MATERIAL_RATING,
     "# Play\n1. Waits ☒☐☐\n2. ☐ Sings\n3. Naps 1 ☐ 2 ☒\n4. Eats ☐ 1 ☐ 2 ☐ N/A\n5. Runs? No ☐ Yes "
     "☐\n"
     "6. Hums ☐ Badly ☐ Well\n7. Sits ❑\n- ☐ No ☐ Yes\n8. What now? ☐ ☐ (scored)",
     .unused = "outline:7 outline:9",
     .published = {"outline", "*# Play\n- Waits\n- Sings\n- Naps\n- Eats\n- Runs?\n- Hums\n- Sits\n"
                              "- What now? (scored)"}},
    {"check boxes under plain lines", WF_MATERIAL_RATING, "# Play\nWaits\n☐ No ☒ Yes\n☐Sings\n☐",
     .unused = "outline:3 outline:5", .published = {"outline", "*# Play\n- Waits\n- Sings"}},
    {"check boxes in rows", WF_MATERIAL_RATING,
     "# Play\nWaits | ☒ | ☐\nSings | ☐ 1 ☐ 2\n☐ | Naps\nEats | ☐ No | ☐ Yes\nHums | ☐ Badly | ☐ "
     "Well",
     .unused = "outline:6",
     .published = {"outline", "*# Play\n- Waits\n- Sings\n- Naps\n- Eats\n- Hums"}},
    {"rows of only answers", WF_MATERIAL_RATING,
     "# Play\n- Waits\n☐ 1 | ☐ 2\n- Sings\n☐ 1 Never | ☐ 2 Often", .fields = {{"scale", ""}},
     .unused = "outline:3", .published = {"outline", "*# Play\n- Waits\n- Sings"}},
    {"check boxes in the lines of a scale", WF_MATERIAL_RATING,
     "☐ 1 = Never\n☒ 2 = Often\n# Play\n- Waits", .fields = {{"scale", ""}},
     .published = {"scale", "1 = Never\n2 = Often"}},
    {"check boxes in a scale of one line", WF_MATERIAL_RATING,
     "# Play\n- Waits\n☐ 1 Never ☐ 2 Often\n- Sings\n☐ 1 Never ☐ 2 Often",
     .fields = {{"scale", ""}}, .published = {"scale", "1 = Never\n2 = Often"}},
    {"check boxes in the scale's field", WF_MATERIAL_RATING, "# Play\n- Waits",
     .fields = {{"scale", "☐ 1 = Never\n3 = Often ☐"}},
     .published = {"scale", "1 = Never\n3 = Often"}},
    {"footers of a PDF", WF_MATERIAL_ETHICS,
     "Families\n1. I listen.\nLakeside\n2. I wait, and\n© Lakeside. Page 1 of 2\nthen I ask.\n"
     "Lakeside\n3. I learn.",
     .unused = "outline:5", .notices = "We guessed*: “Families”. *",
     .published = {"outline", "# Families\n\n1. I listen.\n\nLakeside\n\n2. I wait, and\n\nthen I "
                              "ask.\n\nLakeside\n\n3. I learn.\n"}},
    {"numbers under a question", WF_MATERIAL_RATING,
     "Play\n1. Waits.\n1 2 3 4 5 N/A\n2. Sings.\nRest\n3. Naps.", .unused = "outline:3",
     .notices = "We guessed*: “Play”, “Rest”. *",
     .published = {"outline", "*\n# Play\n- Waits.\n- Sings.\n\n# Rest\n- Naps."}},
    {"subheadings that each area repeats", WF_MATERIAL_COMPETENCIES,
     "Play\nKnowledge\nShown by\n• Waits\nRest\nKnowledge\nShown by\n• Naps",
     .unused = "outline:2 outline:3 outline:6 outline:7",
     .notices = "We guessed*: “Play”, “Rest”. *",
     .published = {"outline", "*\n# Play\nwaits*\n# Rest\nnaps*"}},
    {"an area that each sheet repeats", WF_MATERIAL_COMPETENCIES,
     "Sheet: IFA\nPlay\n1.1 Waits\nSheet: IFS\nPlay\n1.1 Waits",
     .notices = "We guessed*: “Play”, “Play”. *",
     .published = {"outline", "*\n# Play\n1.1 | Waits | IFA, IFS"}},
    {"a guess in Spanish only", WF_MATERIAL_ETHICS, "# Real\n- One.",
     .fields = {{"spanish", "Real\n- Uno."}, {"spanishTitle", "Nuestro"}},
     .notices = "We guessed*: “Real”. *", .published = {"spanish", "# Real\n*"}},
    {"a guess that was taken back", WF_MATERIAL_ETHICS, "# Care\n- One.\nFees\n- Two.",
     .fields = {{"guessed", "# Care\n# Fees\n"}}, .notices = "We guessed*: “Care”. *",
     .published = {"outline", "# Care\n*\n\nFees\n*"}},
    {"Word's bullets and tabs", WF_MATERIAL_ETHICS,
     "Code of Ethics\r\n"
     "\r\n"
     "Care\r\n"
     "•\tListen.\r\n"
     "o\tTwice.\r\n"
     "\r\n"
     "Steps\r\n"
     "1.\tAsk:\r\n"
     "a)\tfirst\r\n"
     "2.\tAct.\r\n"
     "Signature: _____ Date: _____",
     .fields = {{"title", ""}}, .unused = "outline:9",
     .published = {"outline", "# Care\n"
                              "\n"
                              "- Listen.\n"
                              "  - Twice.\n"
                              "\n"
                              "# Steps\n"
                              "\n"
                              "1. Ask:\n"
                              "  a) first\n"
                              "2. Act.\n"}},
    {"a blank in a promise", WF_MATERIAL_ETHICS, "I, ______, sign this.",
     .published = {"outline", "I, ______, sign this.\n"}},
    {"lines of a PDF", WF_MATERIAL_ETHICS,
     "- We listen to each family for as long as it takes, and\n"
     "then we act.",
     .published = {"outline", "- We listen * takes, and then we act.\n"}},
    {"a clause that Spanish lacks", WF_MATERIAL_ETHICS,
     "1. One.\n"
     "2. Two.",
     .fields = {{"spanish", "1. Uno."}}, .problems = "spanishTitle:0 spanish:0"},
    {"cells from Excel", WF_MATERIAL_COMPETENCIES,
     "Area\tNo.\tItem\tIFA\tIFS\tERS\n"
     "Play\t1.1\t\"Sits\n"
     "and \"\"waits\"\"\"\tx\t✓\t\n"
     "\t1.2\tThis | that\tNo\tYes\tx\n",
     .published = {"outline", "Code | Competency | Categories\n"
                              "\n"
                              "# Play\n"
                              "1.1 | Sits and \"waits\" | IFA, IFS\n"
                              "1.2 | This \\| that | IFS, ERS (IMH)"}},
    {"columns that list categories", WF_MATERIAL_COMPETENCIES,
     "Domain | Item | Competency | Category | Age line | Source\n"
     "Play | TF-3 | Waits | Family Associate; MHM-R/F | ECMH | A book\n"
     "| TF-4 | Sings",
     .unused = "outline:1",
     .published = {"outline", "Code | Competency | Categories\n"
                              "\n"
                              "# Play\n"
                              "TF-3 | Waits | ECFA, ECMHM-R/F\n"
                              "TF-4 | Sings | all"}},
    {"a sheet for each category", WF_MATERIAL_COMPETENCIES,
     "Sheet: IFA\n"
     "# Play\n"
     "1.1 Waits\n"
     "Sheet: IFS\n"
     "# Play\n"
     "1.1 Waits\n"
     "1.2 Sings",
     .published = {"outline", "Code | Competency | Categories\n"
                              "\n"
                              "# Play\n"
                              "1.1 | Waits | IFA, IFS\n"
                              "1.2 | Sings | IFS"}},
    {"age lines that differ", WF_MATERIAL_COMPETENCIES,
     "# Play\n"
     "# | Item | IFA | ECFS\n"
     "1 | Waits | x | x",
     .published = {"outline", "Code | Competency | Categories\n"
                              "\n"
                              "# Play\n"
                              "1 | Waits | IFA\n"
                              "1-ec | Waits | ECFS"}},
    {"a code from the words", WF_MATERIAL_COMPETENCIES,
     "Play\n"
     "Waits\n"
     "Sings\n"
     "\n"
     "Rest\n"
     "Waits",
     .published = {"outline", "Code | Competency | Categories\n"
                              "\n"
                              "# Play\n"
                              "waits-008dbe | Waits | all\n"
                              "sings-* | Sings | all\n"
                              "\n"
                              "# Rest\n"
                              "waits-rest-* | Waits | all"}},
    {"numbered areas", WF_MATERIAL_COMPETENCIES,
     "1. Play\n"
     "1.1 Waits\n"
     "2. Rest\n"
     "2.1 Naps",
     .published = {"outline", "Code | Competency | Categories\n"
                              "\n"
                              "# 1. Play\n"
                              "1.1 | Waits | all\n"
                              "\n"
                              "# 2. Rest\n"
                              "2.1 | Naps | all"}},
    {"all problems at once", WF_MATERIAL_COMPETENCIES,
     "- Early\n"
     "# Play\n"
     "Code | Item | IFA | Level II\n"
     "1 | Waits | maybe | x\n"
     "1 | Sings | x\n"
     "3 & 4 | Naps | x\n"
     "5 | Eats\n"
     "6 | Runs | x | | more\n"
     "A remark.\n"
     "# Empty",
     .fields = {{"title", ""}},
     .problems = "title:0 outline:1 outline:3 outline:4 outline:5 outline:6 outline:7 outline:8",
     .unused = "outline:9 outline:10"},
    {"a table without a header", WF_MATERIAL_COMPETENCIES,
     "Play | Waits | x\n"
     "| Sings | x",
     .problems = "outline:1"},
    {"Spanish in another order", WF_MATERIAL_COMPETENCIES,
     "# Play\n"
     "1.1 Waits\n"
     "1.2 Sings\n"
     "# Rest\n"
     "- Naps",
     .fields = {{"spanish", "# Juego\n"
                            "1.2 Canta\n"
                            "1.1 Espera\n"
                            "# Paz\n"
                            "- Uno\n"
                            "- Dos"}},
     .problems = "spanish:2 spanish:3 spanish:4"},
    {"a scale in one line", WF_MATERIAL_RATING,
     "Scale: 3 = Often, 2 = At times, 1 = Never\n"
     "# Play\n"
     "1. Waits",
     .fields = {{"scale", ""}},
     .published = {"scale", "1 = Never\n"
                            "2 = At times\n"
                            "3 = Often"}},
    {"a paper form", WF_MATERIAL_RATING,
     "Welcome.\n"
     "Your answers are confidential.\n"
     "Name: ______\n"
     "# Play\n"
     "Think of a visit.\n"
     "1. Waits 1 2 3 4 5\n"
     "2. Sings ☐ ☐ ☐\n"
     "Thank you.",
     .unused = "outline:2 outline:3 outline:8",
     .published = {"outline", "Welcome.\n"
                              "\n"
                              "# Play\n"
                              "Think of a visit.\n"
                              "- Waits\n"
                              "- Sings"}},
    {"a letterhead and a table for each section", WF_MATERIAL_RATING,
     "# Lakeside\n# Rating Form\nYour name: |\n# Instructions\nBe fair.\n1 - Never\n2 - Often\n"
     "Play | 1 | 2 | 3\nWaits | | |\n\nRest | 1 | 2 | 3\nNaps | | |\n# Last\nMail it.",
     .fields = {{"title", ""}, {"scale", ""}},
     .unused = "outline:1 outline:2 outline:10 outline:11",
     .published = {"outline", "Be fair.\n\n# Play\n- Waits\n\n# Rest\n- Naps"}},
    {"a row that repeats the scale above boxes or blanks", WF_MATERIAL_RATING,
     "Play | 1 | 2 | 3\nWaits | ☐ | ☐ | ☐\nRest | 1 | 2 | 3\nNaps | ☐ | ☐ | ☐\n"
     "Food | 1 | 2 | 3\nEats | | |",
     .published = {"outline", "*\n# Play\n- Waits\n\n# Rest\n- Naps\n\n# Food\n- Eats"}},
    {"a repeated scale beside codes and categories", WF_MATERIAL_RATING,
     "No. | Item | 1 | 2 | 3 | IFA\nA | Play | 1 | 2 | 3\n1 | Waits | | | | x\n"
     "B | Rest | 1 | 2 | 3\n2 | Naps | | | | x",
     .fields = {{"categories", "FA"}, {"ageLines", "IMH"}},
     .published = {"outline", "*\n# Play\n- Waits\n\n# Rest\n- Naps"}},
    {"a spreadsheet's rows end at their last word", WF_MATERIAL_RATING,
     "Play\t1\t2\t3\nWaits\t\t\t\n2. Sings\nRest\t1\t2\t3\nNaps",
     .published = {"outline", "*\n# Play\n- Waits\n- Sings\n\n# Rest\n- Naps"}},
    {"numbers to circle", WF_MATERIAL_RATING,
     "# Play\nItem | 1 | 2 | 3\nWaits | 1 | 2 | 3\nSings | 1 | 2 | 3\nNaps | | |\n"
     "Eats | 1 | 2 | 3",
     .published = {"outline", "*\n# Play\n- Waits\n- Sings\n- Naps\n- Eats"}},
    {"numbers to circle in a spreadsheet", WF_MATERIAL_RATING,
     "Play\nWaits\t1\t2\t3\nRest\nNaps\t1\t2\t3\nEats\t1\t2\t3",
     .published = {"outline", "*\n# Play\n- Waits\n\n# Rest\n- Naps\n- Eats"}},
    {"sections called categories", WF_MATERIAL_RATING, "Category | Question\nPlay | Waits",
     .published = {"outline", "*\n# Play\n- Waits"}},
    {"a header of two rows", WF_MATERIAL_COMPETENCIES,
     "| | IMH | ECMH\nArea | Item | FA | FA\nPlay | Waits | x", .problems = "outline:2",
     .unused = "outline:1"},
    {"a cover above the vignettes", WF_MATERIAL_EXAM,
     "# Lakeside\n# Case A (REQUIRED)\nAda cries.\n# Discussion questions\nExplain.",
     .published = {"required", "1"}},
    {"two scales", WF_MATERIAL_RATING,
     "1 = Never\n"
     "2 = Often\n"
     "# Play\n"
     "- Waits",
     .problems = "outline:1"},
    {"a scale from zero", WF_MATERIAL_RATING,
     "# Play\n"
     "- Waits",
     .fields = {{"scale", "0 = Never\n"
                          "1 = Often\n"
                          "1 = Always\n"
                          "N/A"}},
     .problems = "scale:1 scale:3", .unused = "scale:4"},
    {"competencies for the chosen categories", WF_MATERIAL_COMPETENCIES,
     "Area | Code | Item | IFA | IFS\nPlay | 1 | Waits | x | x\nRest | 2 | Naps | x |",
     .fields = {{"categories", "FS"}}, .unused = "outline:3",
     .published = {"outline", "Code | Competency | Categories\n\n# Play\n1 | Waits | IFS"}},
    {"a category without items", WF_MATERIAL_RATING,
     "Section | Item | IFA\n"
     "Play | Waits | x",
     .problems = "categories:0", .unused = "outline:2"},
    {"a pasted exam", WF_MATERIAL_EXAM,
     "Answer one of the two vignettes.\n"
     "Vignette 1: Tea\n"
     "Ada has:\n"
     "•\ta cup\n"
     "She cries.\n"
     "1.\tWhy?\n"
     "Think back.\n"
     "2.\tWhat now?\n"
     "Vignette 2\n"
     "Bo sleeps.\n"
     "What do you see?\n"
     "The end.",
     .fields = {{"names", "Ada, Bob"}}, .unused = "outline:12 names:1",
     .published = {"outline", "Answer one of the two vignettes.\n"
                              "\n"
                              "# Tea\n"
                              "Ada has:\n"
                              "\n"
                              "- a cup\n"
                              "\n"
                              "She cries.\n"
                              "\n"
                              "Questions:\n"
                              "1. Why?\n"
                              "\n"
                              "Think back.\n"
                              "\n"
                              "2. What now?\n"
                              "\n"
                              "# Vignette 2\n"
                              "Bo sleeps.\n"
                              "\n"
                              "Questions:\n"
                              "What do you see?"}},
    {"a rubric below the vignettes", WF_MATERIAL_EXAM,
     "# One\n"
     "Ada cries.\n"
     "a) Why?\n"
     "# Scoring rubric\n"
     "Criteria\tStrong (2)\t1 - Fair\t0 points\n"
     "Care\tMuch\tSome\tNone\n"
     "Pass: 1 of 2",
     .fields = {{"rubric", ""}, {"pass", ""}},
     .published = {"rubric", "Criterion | Look for | 0 | 1 | 2\n"
                             "Care |  | None | Fair: Some | Strong: Much"}},
    {"required only by the introduction", WF_MATERIAL_EXAM,
     "Vignette 2 is required.\n# A\nAda cries.\nWhy?\n# B\nBo naps.\nWhy?",
     .fields = {{"answer", "all"}}, .published = {"required", "2"}},
    {"points round down", WF_MATERIAL_EXAM,
     "# One\n"
     "Ada cries.\n"
     "a) Why?\n",
     .fields = {{"rubric", "Criterion | 1 | 2 | 3\n"
                           "Care | a | b | c"},
                {"pass", "2 points"}},
     .published = {"pass", "66%"}},
    {"minimums", WF_MATERIAL_EXAM, "# A\nAda cries.\nWhy?",
     .fields = {{"rubric", "Criterion | 1 | 2 | 3\nA child’s view | a | b | c\nCare | a | b | "
                           "c\nLaw: Part 2 | a | b | c"},
                {"minimums", "law: part 2 = 3 points\n\nA child's view: 2"}},
     .published = {"minimums", "A child’s view: 2\nLaw: Part 2: 3"}},
    {"minimums that cannot apply", WF_MATERIAL_EXAM, "# A\nAda cries.\nWhy?",
     .fields =
         {{"rubric", "Criterion | 1 | 2\nCare | a | b\nLaw | a | b\nPlay | a | b\nRest | a | "
                     "b\nRest | a | b"},
          {"minimums",
           "Care: 1\nLaw: 3\nPlay: 2\nPlay: 2\nRest: 2\nFood: 2\nA 1 in Law fails\nLaw: 1.5"}},
     .problems = "minimums:1 minimums:2 minimums:4 minimums:5 minimums:6 minimums:7 minimums:8"},
    {"a minimum in a sentence", WF_MATERIAL_EXAM, "# A\nAda cries.\nWhy?",
     .fields = {{"rubric", "Criterion | 1 | 2\nCare | a | b\nA 1 in Care fails."}},
     .unused = "rubric:3", .published = {"minimums", ""}},
    {"a minimum in a column", WF_MATERIAL_EXAM, "# A\nAda cries.\nWhy?",
     .fields = {{"rubric", "Criterion | Minimum | 1 | 2\nCare | 2 | a | b"}},
     .problems = "rubric:1"},
    {"points of another total", WF_MATERIAL_EXAM,
     "# One\n"
     "Ada cries.\n"
     "a) Why?\n",
     .fields = {{"pass", "15 of 20"}}, .problems = "pass:0"},
    {"points or percent", WF_MATERIAL_EXAM,
     "# One\n"
     "Ada cries.\n"
     "a) Why?\n",
     .fields = {{"pass", "1"}}, .problems = "pass:0"},
    {"fields against the text", WF_MATERIAL_EXAM,
     "Answer two of the three vignettes.\n"
     "You pass with 80%.\n"
     "# Zero (required)\n"
     "A story.\n"
     "# One\n"
     "Ada cries.\n"
     "a) Why?\n"
     "# One\n"
     "Ada cries.\n"
     "a) Why?\n",
     .fields = {{"answer", "3"}, {"required", "2, 7"}},
     .problems = "outline:1 outline:2 outline:3 required:0 outline:3"},
    {"a number to answer in other words", WF_MATERIAL_EXAM, "Answer any two vignettes.\n" VIGNETTES,
     .problems = "answer:0"},
    {"a required vignette in other words", WF_MATERIAL_EXAM,
     "Respond to 2 of the 3 vignettes. Vignette 1 is mandatory.\n" VIGNETTES,
     .problems = "required:0"},
    {"a choice among the others", WF_MATERIAL_EXAM,
     "Everyone answers Case 1. Then choose ONE of Cases 2 and 3.\n"
     "That is, choose one of the two vignettes at the end.\n" VIGNETTES,
     .problems = "answer:0"},
    {"the whole rule beside a choice among the others", WF_MATERIAL_EXAM,
     "Everyone answers Case 1. Then choose ONE of Cases 2 and 3.\n" VIGNETTES,
     .fields = {{"answer", "2"}, {"required", "1"}}, .published = {"answer", "2"}},
    {"conditions beside the pass mark", WF_MATERIAL_EXAM,
     "Take your time. To pass, a candidate needs 75% on each vignette.\n" VIGNETTES,
     .fields =
         {{"answer", "all"},
          {"rubric",
           "Criterion | 1 | 2 | 3 | 4\nCare | a | b | c | d\n"
           "Passing score: 75%, with no criterion scored 1.\nPass: 75%. Safety must be 2 or more.\n"
           "The minimum passing score is 75% of the possible points."}},
     .problems = "outline:1 rubric:3 rubric:4"},
    {"a pass mark in percent and in points of another total", WF_MATERIAL_EXAM, VIGNETTES,
     .fields =
         {{"rubric",
           "Criterion | 1 | 2 | 3 | 4\nCare | a | b | c | d\n"
           "A passing score is 75% (6 of 8 points).\nA passing score is 75% (3 of 4 points)."}},
     .problems = "rubric:3"},
    {"sections as rows of a table", WF_MATERIAL_RATING,
     "The applicant… | 1 Rarely | 2 Often\nPlay | |\nWaits | ☐ | ☐\nRest | |\nNaps | ☐ | ☐",
     .fields = {{"scale", ""}}, .published = {"outline", "*# Play\n- Waits\n\n# Rest\n- Naps"}},
    {"a narrow column of a PDF", WF_MATERIAL_ETHICS,
     "We serve families and we\nkeep faith with them.",
     .published = {"outline", "We serve families and we keep faith with them.\n"}},
    {"a free choice", WF_MATERIAL_EXAM, "Answer any two vignettes.\n" VIGNETTES,
     .fields = {{"answer", "2"}, {"required", "None"}}, .published = {"required", "none"}},
    {"no introduction", WF_MATERIAL_EXAM, VIGNETTES, .published = {"answer", "all"}},
    {"an answer without a number at the end of a scale", WF_MATERIAL_RATING,
     "Scale: 1 = Minimal, 2 = Good, if asked, 3 = Exceptional, N/A = not observed\n# Play\n- Waits",
     .fields = {{"scale", ""}}, .unused = "scale:4",
     .published = {"scale", "1 = Minimal\n2 = Good, if asked\n3 = Exceptional"}},
    {"two answers in a line of the scale", WF_MATERIAL_RATING, "# Play\n- Waits",
     .fields = {{"scale", "1 = Never\n2 = Often 3 = Always"}}, .problems = "scale:2"},
    {"lead-ins and open questions", WF_MATERIAL_RATING,
     "# Play\n- In supervision, the applicant:\n  - comes prepared\n- How long have you known the "
     "applicant?\n- Please describe a strength.\n- Comments\n- Comments on play.\n- How well do "
     "they wait?\n- Tact: 1 2 3\n- What is their skill? (scored)",
     .unused = "outline:2 outline:4 outline:5 outline:6",
     .published = {"outline", "*# Play\n- comes prepared\n- Comments on play.\n- How well do they "
                              "wait?\n- Tact: (scored)\n- What is their skill? (scored)"}},
    {"a scale in which 1 is best", WF_MATERIAL_RATING, "# Play\n- Waits",
     .fields = {{"scale", "1 = Always\n2 = At times\n3 = Never"}}, .problems = "scale:0"},
    {"a rubric in which 1 is best", WF_MATERIAL_EXAM, VIGNETTES,
     .fields = {{"rubric", "Criterion | 1 Excellent | 2 Poor\nCare | a | b"}},
     .problems = "rubric:1"},
    {"a scale in the header", WF_MATERIAL_RATING,
     "The applicant… | 1 Rarely | 2 - Sometimes | Usually (3) | Not observed\n# Play\n1. Waits | ☐ "
     "| ☐ | ☐ | ☐",
     .fields = {{"scale", ""}}, .unused = "scale:4",
     .published = {"scale", "1 = Rarely\n2 = Sometimes\n3 = Usually"}},
    {"headers with different scales", WF_MATERIAL_RATING,
     "Play | 1 Rarely | 2 Often\nWaits | ☐ | ☐\n\nRest | 1 Poor | 2 Good\nNaps | ☐ | ☐",
     .fields = {{"scale", ""}}, .unused = "outline:4",
     .published = {"outline", "*# Play\n- Waits\n\n# Rest\n- Naps"}},
    {"a column for all mentors", WF_MATERIAL_COMPETENCIES,
     "Area | Code | Item | IFA | Mentors\nPlay | 1 | Waits | | x",
     .published = {"outline", "*Waits | IMHM-C, IMHM-P, IMHM-R/F"}},
    {"names of all mentors", WF_MATERIAL_COMPETENCIES,
     "Area | Code | Item | Categories\nPlay | 1 | Waits | Infant Mental Health Mentor\n| 2 | Sings "
     "| ECMHM\n| 3 | Naps | MHM",
     .published = {"outline", "*Waits | IMHM-C, IMHM-P, IMHM-R/F\n2 | Sings | ECMHM-C, ECMHM-P, "
                              "ECMHM-R/F\n3 | Naps | IMHM-C, *, ECMHM-R/F"}},
    {"a title for one kind of mentor", WF_MATERIAL_EXAM,
     "Title: Policy exam for Mentors\n" VIGNETTES, .fields = {{"title", ""}, {"categories", ""}},
     .problems = "categories:0"},
    {"pages of a PDF", WF_MATERIAL_AGREEMENT,
     "Prairie Lakes Association for Infant Mental Health\nENDORSEMENT AGREEMENT\n"
     "I agree to these terms of the Prairie Lakes Association for\nInfant Mental Health:\n"
     "1. All of this is true, and I understand that a false state-\nment ends it.\n"
     "2. I will renew each year by December 31, and complete at least\n15 hours of training.\n"
     "Page 1 of 2\n"
     "3. I will look after myself, and make time each week for self-\nreflection.",
     .fields = {{"title", ""}}, .unused = "outline:5",
     .published = {"outline",
                   "*Health\n\nI agree * for Infant Mental Health:\n\n1. * statement ends it.\n2. "
                   "* at least 15 hours of training.\n3. * self-reflection.\n"}},
    {"a heading below a long item", WF_MATERIAL_ETHICS,
     "- We listen to each family for as long as it takes them\nFees\n- We pay.",
     .published = {"outline", "* them\n\n# Fees\n\n- We pay.\n"}},
    {"a table in a Code of Ethics", WF_MATERIAL_ETHICS, "Step | Who | Within\nHearing | | 90 days",
     .published = {"outline", "- Step – Who – Within\n- Hearing – 90 days\n"}},
    {"a percent with a fraction", WF_MATERIAL_EXAM, "You pass with 66.7%.\n# One\nAda cries.\nWhy?",
     .fields = {{"pass", ""}}, .published = {"pass", "66%"}},
    {"a faulty rubric", WF_MATERIAL_EXAM,
     "# One\n"
     "Ada cries.\n"
     "a) Why?\n",
     .fields = {{"rubric", "Criterion | Weight | 1 | 2 | 4\n"
                           "Care | 2 | a | | c\n"
                           "| 1 | a | b | c\n"
                           "Total | 3"}},
     .problems = "rubric:1 rubric:1 rubric:2 rubric:3", .unused = "rubric:4"}};

START_LOOP_TEST(a_text_is_read_or_its_lines_are_named, 0, G_N_ELEMENTS(cases))
{
    json_auto_t *typed = fuzz_fields();
    if (cases[_i].kind == WF_MATERIAL_COMPETENCIES)
        wf_put_text(typed, "categories", "");
    wf_put_text(typed, "outline", cases[_i].outline);
    for (const struct wf_value *field = cases[_i].fields; field->name; field++)
        wf_put_text(typed, field->name, field->value);
    json_auto_t *result = convert(cases[_i].kind, typed),
                *fields = published(cases[_i].kind, typed, result);
    assert_list(cases[_i].name, result, "problems", cases[_i].problems);
    assert_list(cases[_i].name, result, "unused", cases[_i].unused);
    if (cases[_i].notices)
        assert_list(cases[_i].name, result, "notices", cases[_i].notices);
    if (fields)
        assert_like(cases[_i].name, wf_text_in(fields, cases[_i].published.name),
                    cases[_i].published.value);
}
END_TEST

START_TEST(boxes_share_one_notice_that_names_each_line)
{
    json_auto_t *typed =
                    json_pack("{s:s}", "outline", "☐ List me.\nI sign.\n☐ Call me.\n☐ Mail me."),
                *result = convert(WF_MATERIAL_AGREEMENT, typed);
    assert_like("boxes",
                wf_text_in(json_array_get(json_object_get(result, "notices"), 0), "message"),
                "This line has a box*Other lines with one: 3, 4.");
}
END_TEST

START_TEST(a_scale_from_zero_is_told_how_to_change)
{
    json_auto_t *typed = fuzz_fields();
    wf_put_text(typed, "outline", "# Play\n- Waits");
    wf_put_text(typed, "scale", "0 = Never\n1 = Often");
    json_auto_t *result = convert(WF_MATERIAL_RATING, typed);
    assert_like("zero",
                wf_text_in(json_array_get(json_object_get(result, "problems"), 0), "message"),
                "*Add 1 to each number*");
}
END_TEST

START_TEST(too_much_is_one_problem_and_is_kept)
{
    static const struct {
        char byte;
        size_t count;
    } texts[] = {{'a', WF_MATERIAL_BYTES_MAX}, {'\n', 2001}, {'|', 1001}, {'\t', 1001}};
    for (size_t i = 0; i < G_N_ELEMENTS(texts); i++) {
        g_autofree char *text = g_strnfill(texts[i].count, texts[i].byte);
        json_auto_t *typed = json_pack("{s:s}", "outline", text),
                    *result = convert(WF_MATERIAL_RATING, typed);
        assert_list("too much", result, "problems", "outline:?");
        ck_assert(strcmp(wf_text_in(typed, "outline"), text) == 0);
    }
}
END_TEST

TEST_MAIN("outline", .timeout = 60);

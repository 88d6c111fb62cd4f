/* links: witness_file wf_exam_import wf_table wf_base */
/* A vendor's files, from their bytes to what is ready, asked, left out, or refused. */
#include "check_main.h"
#include "exam_import.h"

#include "wf_exam_answer_mark.h"
#include "witness.h"

#include <glib.h>
#include <stdlib.h>
#include <zip.h>

#define ONE "I would listen to the mother and the baby."
#define TWO "I would ask the teachers what they see."
#define BOTH "Vignette 1\n" ONE "\nVignette 2\n" TWO
#define ADAS "APP-1 en[" ONE "][" TWO "]"
#define VIGNETTE                                                                                   \
    "Pim is four months old, and seldom cries. His mother says, “He does not need me at all.”"
#define QUESTION "What do you wonder about first? Why?"
#define PROMPT_1 VIGNETTE "\n\n" QUESTION
#define PROMPT_2 "Odo bites at his day care.\n\nWhom do you talk to, and when?"
#define RUN(text) "<w:r><w:t>" text "</w:t></w:r>"
#define PARAGRAPH(runs) "<w:p>" runs "</w:p>"

static struct exam_files files;
static json_t *examinees, *forms, *answers, *trial;
static char said[4000];

static void set_up(void)
{
    static const char *const names[] = {"Ada Sample", "José Núñez Ejemplo", "Kim B. O'Test",
                                        "Sam Twin",   "Sam Twin",           "Lee Done"};
    char mark[WF_EXAM_MARK + 1];
    wf_exam_essays_mark("form-1", "en", (const char *const[]){ONE, TWO}, 2, mark);
    files = (struct exam_files){.list = json_array()};
    examinees = json_array();
    answers = json_object();
    trial = NULL;
    forms = json_pack("[{s:s s:i s:[s s]} {s:s s:i s:[s]}]", "name", "form-1", "categories", 1,
                      "prompts", "The quiet baby", "Biting", "name", "form-2", "categories", 2,
                      "prompts", "A waiting list");
    wf_put(json_array_get(forms, 0), "texts", json_pack("[s s]", PROMPT_1, PROMPT_2));
    FOR_EACH_IN (form, forms)
        wf_put(form, "offeredTo", json_pack("{s:O}", "", json_object_get(form, "categories")));
    for (int i = 0; i < 6; i++)
        (void)json_array_append_new(
            examinees, json_pack("{s:o s:o s:s s:i s:i s:i s:s s:b s:b s:b}", "id",
                                 json_sprintf("APP-%d", i + 1), "email",
                                 json_sprintf("p%d@example.org", i + 1), "name", names[i],
                                 "questions", 60, "passMark", 48, "correct", 50, "essaysMark", mark,
                                 "canCorrect", true, i == 5 ? "hasOne" : "wantsOne", true,
                                 i == 5 ? "hasEssays" : "wantsEssays", true));
}

static void tear_down(void)
{
    json_decref(json_pack("[o o o o o?]", files.list, examinees, forms, answers, trial));
}

static const json_t *row_of(const char *list, size_t index)
{
    return json_array_get(json_object_get(trial, list), index);
}

enum wf_service witness_open(void)
{
    return WF_STAFF;
}

/* The cases compare beginnings.  The witness gets every row, with its place and its choices. */
static void witness_trial(void)
{
    json_auto_t *lists = json_deep_copy(trial);
    const char *list = NULL;
    json_t *rows = NULL;
    witness_begin("A trial run.\n");
    json_object_foreach(lists, list, rows)
    {
        for (size_t i = 0; i < json_array_size(rows); i++) {
            json_t *row = json_array_get(rows, i);
            (void)json_object_del(row, "field");
            witness_result(list, json_incref(row));
        }
    }
    g_autofree char *whole = json_dumps(lists, JSON_SORT_KEYS);
    witness_result("checksum", json_sprintf("%08x", g_str_hash(whole)));
}

/* "APP-1=52", "APP-1 en[first][second]", "?question", "-left out", and "!refused", in this order. */
static const char *try(void)
{
    struct exam_terms terms = {.examinees = examinees, .forms = forms, .answers = answers};
    struct wf_buffer packed = {0};
    g_autoptr(GString) all = g_string_new(NULL);
    const json_t *row = NULL;
    ck_assert(wf_date_parse("2026-11-02", &terms.on));
    exam_files_pack(files.list, &packed);
    json_auto_t *carried = exam_files_unpack(wf_buffer_bytes(&packed));
    wf_buffer_fini(&packed);
    json_decref(trial);
    trial = exam_trial(carried, &terms);
    if (witness_is_on)
        witness_trial();
    for (size_t i = 0; (row = row_of("scores", i)); i++)
        g_string_append_printf(all, " %s=%d", wf_text_in(row, "id"),
                               (int)wf_number_in(row, "correct"));
    for (size_t i = 0; (row = row_of("essays", i)); i++) {
        const json_t *texts = json_object_get(row, "answers");
        g_string_append_printf(all, " %s %s[%s][%s]", wf_text_in(row, "id"),
                               wf_text_in(row, "language"),
                               wf_text_in(json_array_get(texts, 0), "text"),
                               wf_text_in(json_array_get(texts, 1), "text"));
    }
    for (size_t i = 0; (row = row_of("questions", i)); i++) {
        if (wf_flag_in(row, "is_open"))
            g_string_append_printf(all, " ?%s", wf_text_in(row, "text"));
    }
    for (size_t i = 0; (row = row_of("left_out", i)); i++)
        g_string_append_printf(all, " -%s", wf_text_in(row, "text"));
    for (size_t i = 0; (row = row_of("refused", i)); i++)
        g_string_append_printf(all, " !%s: %s", wf_text_in(row, "where"), wf_text_in(row, "text"));
    (void)g_strlcpy(said, all->str, sizeof said);
    return g_strchug(said);
}

static void expect(const char *pattern)
{
    ck_assert_msg(g_pattern_match_simple(pattern, try()) && (pattern[0] != '?' || said[0] == '?'),
                  "%s\nis not\n%s", said, pattern);
}

static const struct {
    const char *name, *content, *first, *answer, *then;
} cases[] = {
#define READS(name, content, result)                                                               \
    {                                                                                              \
        name, content, result, NULL, NULL                                                          \
    }
#define SCORE(cell) "s.csv", "Name;Score\nAda Sample;" cell
    {SCORE("52/60"), .first = "APP-1=52"},
    {SCORE("52 out of 60 (87%)"), .first = "APP-1=52"},
    {SCORE("86,7 %"), .first = "APP-1=52"},
    {SCORE("86%"), .first = "APP-1=52"},
    {SCORE("79%"), "?The score for Ada*", "47", "APP-1=47"},
    {SCORE("52/65"), "?The score for Ada*", "out", "-You chose*"},
    {SCORE("52/60 (80%)"), .first = "?The score for Ada*"},
    {SCORE("55"), "?What is under*", "percent", "APP-1=33"},
    {SCORE("0/60"), "?The score for Ada Sample is 0*", "import", "APP-1=0"},
    {SCORE("No-show"), .first = "-The file says that Ada Sample did not take*"},
    READS("s.csv",
          "Results\n\nCandidate Last Name,First Name,# Correct,% Correct,Test Date\nNUNEZ "
          "EJEMPLO,JOSE,48,0.8,11/2/2026 9:00\nAverage,,48",
          "APP-2=48 -This row names no*"),
    READS("s.txt", "Candidate\tRaw Score\nSAMPLE, ADA M., LCSW\t50\nKim OTest\t49",
          "APP-1=50 APP-3=49"),
    READS("s.csv", "Name,Correct\nKim C. O'Test,49", "?Whose*"),
    {"s.csv", "Name,Correct\nSam Twin,49", "?Whose*", "APP-5", "APP-5=49"},
    {"s.csv", "Name,Correct\nNo One,49", "?Whose*", "APP-9", "?Whose*"},
    READS("s.csv", "Name,Email,Correct\nSam Twin,P4@example.org,49", "APP-4=49"),
    READS("s.csv", "Name,ID,Correct\nAda Sample,APP-2,49", "?Whose*"),
    READS("s.csv", "Name,ID,Correct\nPat Stranger,APP-2,49", "?Whose*"),
    READS("s.csv", "ID,Correct,Status\nAPP-1,0,Absent", "-The file says*"),
    READS("s.csv", "ID,Correct,Status\nAPP-1,50,Absent", "?The row for Ada*"),
    READS("s.csv", "ID,Correct,Result\nAPP-1,45,Pass", "?The file says*"),
    READS("s.csv", "ID,Correct,Status\nAPP-1,50,Held", "?Some rows have*"),
    READS("s.csv", "ID,Correct,Voided\nAPP-1,50,Y\nAPP-2,50,N", "APP-2=50 ?The row for Ada*"),
    READS("s.csv", "ID,Correct,Date\nAPP-1,50,2025-11-02", "?Some rows are dated*"),
    READS("s.csv", "ID,Correct,Items\nAPP-1,45,50", "?The score*"),
    READS("s.csv", "ID,Scaled score\nAPP-1,50", "!s.csv: This sheet needs*"),
    {"s.csv", "ID,Correct\nAPP-1,45\nAPP-1,50", "?The files have different*", "50", "APP-1=50"},
    READS("s.csv", "ID,Correct\nAPP-6,50", ""),
    {"s.csv", "ID,Correct\nAPP-6,51", "?Part One is on record*", "replace", "APP-6=51"},

    READS("e.csv", "ID,Essay 2,The quiet baby\nAPP-1," TWO "," ONE, ADAS),
    READS("e.csv", "ID,Prompt,Response\nAPP-1,vignette-2," TWO "\nAPP-1,1," ONE, ADAS),
    READS("e.csv", "ID,Q1,Q2\nAPP-1," ONE "_x000B_Yes.," TWO, "APP-1 en[" ONE "\nYes.][" TWO "]"),
    READS("e.csv", "ID,Q1,Q2,Language\nAPP-1," ONE "," TWO ",Spanish", "?In which language*"),
    READS("e.csv", "ID,Q1,Q2\nAPP-1," ONE "," ONE, "?The text that begins*"),
    {"e.csv", "ID,Essay 1,Essay 1 (continued),Essay 2\nAPP-1," ONE ",Yes.," TWO, "?What is under*",
     "essay-1", "APP-1 en[" ONE "\nYes.][" TWO "]"},
    {"e.csv", "ID,Q1,Q2,Field 9\nAPP-1," ONE "," TWO ",Then I wait.", "?What is under*", "out",
     ADAS},
    READS("e.csv", "ID,Q1,Q1 - more,Q2\nAPP-1," ONE ",too," TWO, "?What is under*"),
    READS("e.csv", "ID,Q1,Essay 1 words,Q2,Site\nAPP-1," ONE ",9," TWO ",North Hall", ADAS),
    READS("e.csv",
          "ID,Q1,Q2\nAPP-1,<p class='a'>" ONE
          "</p><P>Ni&ntilde;o&#39;s&nbsp;<b>a</b>ge<br/>&lt;3</P>," TWO " a<b and c>d",
          "APP-1 en[" ONE "\n\nNiño's age\n<3][" TWO " a<b and c>d]"),
    READS("e.csv", "ID,Q1,Q2\nAPP-1," ONE "<img src=a.png>," TWO, "?*web page*"),
    {"Ada Sample A2.txt", TWO, "?We did not find an answer*", "blank",
     "APP-1 en[(no answer)][" TWO "]"},
    READS("Ada Sample A4.txt", BOTH, ADAS),
    READS("Sample_Ada_essays_2026-11-02.txt", BOTH, ADAS),
    READS("7731.txt",
          "Endorsement Exam\nName: Ada Sample\nSeat 14\n\n2. Biting\n" TWO
          "\nPage 1 of 2\fQuestion 1 - The Quiet Baby\n" ONE "\n\nAda Sample",
          ADAS),
    READS("APP-1.txt", "Answer 1: " ONE "\r\nAnswer 2: " TWO, ADAS),
    READS("APP-1.txt", BOTH "\fQuestion 1\vMore\xe2\x80\x8e.",
          "APP-1 en[" ONE "][" TWO "\n\nQuestion 1\nMore.]"),
    READS("APP-1.txt", BOTH "\x93", "!APP-1.txt: This text file is not in UTF-8*"),
    READS(
        "José Núñez Ejemplo.txt",
        "Viñeta 1\nHablaría con el niño y su madre.\nViñeta 2\n“Por las tardes”, con los maestros.",
        "APP-2 es[Hablaría con el niño y su madre.][“Por las tardes”, con los maestros.]"),
    READS("Ada Sample.txt", "Name: Sam Twin\n" BOTH, "?Whose*"),
    READS("Ada Sample.txt", "Name: Pat Stranger\n" BOTH, "?Whose*"),
    READS("Twin resent.txt", "Name: Ada Sample\n" BOTH, "?Whose*"),
    READS("Ada Sample.txt", BOTH "\nName: Sam Twin\n" BOTH, "?This goes to Ada*"),
    READS("Ada Sample.txt", "A waiting list\n" ONE, "?This names*"),
    {"Ada Sample.txt", "I promise that this is my own work.\n" BOTH, "?Which prompt*", "out",
     ADAS
     " -You chose to leave out the passage that begins “I promise that this is my own work.”."},
    {"Ada Sample essay 2.txt", TWO, "?We did not find an answer*", "blank",
     "APP-1 en[(no answer)][" TWO "]"},
    READS("Ada Sample.txt", BOTH " El niÃ±o.", "?Some letters*"),
    READS("APP-1.txt", "The quiet baby\n" ONE "\n2\nMore.\nBiting\n" TWO,
          "APP-1 en[" ONE "\n2\nMore.][" TWO "]"),
    READS("APP-1.txt", "Case 1\n" ONE "\nCase 2: it is alike.\nCase 2\n" TWO,
          "?The files have several*"),
    READS("APP-1.txt", BOTH "\nCandidate: Ada Sample (7731)", ADAS),
    READS("Lee Done.txt", BOTH, ""),
    {"Lee Done.txt", BOTH " More.", "?Other essays are on record*", "replace", "APP-6 en*"},

    {"APP-1.txt", ONE "\nVignette 2\n" TWO, "?Which prompt*", "1", ADAS},
    {"e.csv", "ID,Q1,Q2,Form\nAPP-1," ONE "," TWO ",form-2", "?This names*", "import", ADAS},
    {"e.csv", "ID,Q1,Q2,Language\nAPP-1," ONE "," TWO ",pt-BR", "?In which*", "pt-BR",
     "APP-1 pt-BR[*"},

    READS("s.csv", "ID,Correct\nAPP-1,\nAPP-2,48\nAPP-2,48", "APP-2=48 -The row for Ada*"),
    {"s.csv", "ID,Correct,Raw\nAPP-1,48,49", "?What is under*", "correct", "!s.csv: Two columns*"},
    {"e.csv", "ID,Q1,Q2\nAPP-1," ONE "," TWO "\nAPP-1,So.,", "?The files have several*", "all",
     "APP-1 en[" ONE "\n\nSo.][" TWO "]"},
    {"e.csv", "ID,Q1,Q2\nAPP-1,I would ask her.," TWO, "?The whole answer*", "import",
     "APP-1 en[*"},
    {"e.csv", "ID,Q1,Q2\nAPP-1,Click or tap here to enter text.," TWO, "?The whole answer*",
     "import", "APP-1 en[*"},
    READS("e.csv", "ID,Q1,Q2,Language\nAPP-1,a b c d e,f g h j k,Spanish", "APP-1 es[*"),
    READS("APP-1.txt", "Name: Ada Sample", "*We found no essay*"),

    READS("APP-1.txt", "Vignette 1\n" PROMPT_1 "\nVignette 2\n" PROMPT_2, "!*but no answer*"),
    READS("APP-1.txt", "Q1\n" PROMPT_1 "\n" ONE "\nQ2\n" PROMPT_2, "?We did not find an answer*"),
    READS("APP-1.txt", PROMPT_2 "\n" TWO "\n" PROMPT_1 "\n" ONE, ADAS),
    READS("APP-1.txt", "Write in ink.\n" PROMPT_1 "\n" ONE "\nQ2\n" TWO, "?Which prompt*"),
    {"APP-1.txt",
     "Q1\nPim is four months old, and seldom cries. His mother says, He does not need me "
     "much.\n" ONE "\nQ2\n" TWO,
     "?*starts like the exam's own*", "import", "APP-1 en[Pim is*"},
    READS("Ada Sample.txt", "Sam Twin - Endorsement Exam\n" BOTH, "?Whose*"),

    READS("a.docx", "%PDF-1.7", "!a.docx: This is a PDF*(.docx)*"),
    READS("a.doc", "\xd0\xcf\x11\xe0", "!a.doc: This is an older*"),
    READS("a.txt", "{\\rtf1{\\author Ada}}", "!a.txt: This is a rich*"),
    READS("a.eml", "From: Ada", "!a.eml: This kind*"),
    READS("a.docx", "PK\x03\x04 cut off", "!a.docx: This file is damaged*"),
    READS("a.txt", "", "!a.txt: This file is empty*"),
};

static void answer_all(const char *answer)
{
    for (size_t i = 0; row_of("questions", i); i++) {
        if (wf_flag_in(row_of("questions", i), "is_open"))
            wf_put(answers, wf_text_in(row_of("questions", i), "field"), json_pack("[s]", answer));
    }
}

START_LOOP_TEST(a_file_is_read_or_asked_about, 0, G_N_ELEMENTS(cases))
{
    exam_files_add(&files, cases[_i].name, wf_bytes_of(cases[_i].content));
    expect(cases[_i].first);
    if (!cases[_i].answer)
        return;
    answer_all(cases[_i].answer);
    expect(cases[_i].then);
}
END_TEST

/* One text holds two answers.  The choice is found by its label. */
static const struct {
    const char *name, *content, *label, *then;
} joined[] = {
    {"APP-1.txt", "Vignette 1\n" ONE "\n\nSo.\nVignette Two (Odo)\n" TWO,
     "Both, and the second begins “Vignette Two*",
     "APP-1 en[" ONE "\n\nSo.][Vignette Two (Odo)\n" TWO "]"},
    {"APP-1.txt", "Vignette 2\n" TWO "\n\n" ONE, "Both, but*prompt 1*", ADAS},
    {"Ada Sample Part 2.txt", ONE "\f" TWO, "Both, and the second*", ADAS},
    {"APP-1 essay 2.txt", ONE "\n\n" TWO, "Both, and the second*", ADAS},
    {"e.csv", "ID,Q1,Q2\nAPP-1,\"" ONE "\n" TWO "\",\nAPP-1,\"" ONE "\n" TWO "\",",
     "Both, and the second*", ADAS},
};

START_LOOP_TEST(a_lacking_answer_may_be_part_of_another, 0, G_N_ELEMENTS(joined))
{
    exam_files_add(&files, joined[_i].name, wf_bytes_of(joined[_i].content));
    expect("?*");
    for (size_t i = 0; row_of("questions", i); i++) {
        FOR_EACH_IN (option, json_object_get(row_of("questions", i), "options")) {
            if (g_pattern_match_simple(joined[_i].label, wf_text_in(option, "label")))
                answer_all(wf_text_in(option, "value"));
        }
    }
    expect(joined[_i].then);
}
END_TEST

/* What is on record for Ada, and her file.  Any question is answered with "import". */
static const struct {
    const char *record, *name, *content, *first, *then;
} records[] = {
    {"{\"stage\":\"absent\"}", SCORE("52/60"), "?*recorded as absent*", "APP-1=52"},
    {"{\"isEarlier\":true,\"partOne\":\"not-passed\"}", SCORE("52/60"), "?*as absent*", "APP-1=52"},
    {"{\"unsatPart\":1}", SCORE("52/60"), "?*recorded as absent*", "APP-1=52"},
    {"{\"unsatPart\":1,\"resultOn\":\"2026-03-09\"}", SCORE("52/60"),
     "?*withdraws the result*email*", "APP-1=52"},
    {"{\"unsatPart\":2}", "APP-1.txt", BOTH, "?*recorded as absent*", ADAS},
    {"{\"unsatPart\":2,\"stage\":\"lapsed\"}", "APP-1.txt", BOTH, ADAS, ADAS},
    {"{\"hasOne\":true,\"isEndorsed\":true}", SCORE("40/60"), "?Ada Sample is endorsed*", "?*"},
    {"{\"hasOne\":true,\"isEarlier\":true}", SCORE("40/60"), "?*retake*Replace it?*", "?*"},
    {"{\"hasOne\":true,\"canCorrect\":false}", SCORE("40/60"), "-*cannot be changed*", "-*"},
    {"{\"wantsOne\":false}", SCORE("52/60"), "-*", "-*"},
    {"{\"wantsEssays\":false}", "APP-1.txt", BOTH, "-No essays are awaited*", "-*"},
    {"{\"isEarlier\":true,\"partTwo\":\"open\"}", "APP-1.txt", BOTH, ADAS, ADAS},
    {"{\"isEarlier\":true,\"isLapsed\":true}", "APP-1.txt", BOTH, ADAS, ADAS},
    {"{\"isEarlier\":true,\"stage\":\"lost\"}", "APP-1.txt", BOTH, ADAS, ADAS},
    {"{\"isEarlier\":true,\"stage\":\"lost\"}", SCORE("52/60"), "?*as absent*", "APP-1=52"},
    {"{\"name\":\"Ada A4\"}", "Ada A4.txt", BOTH, ADAS, ADAS},
};

START_TEST(the_absent_are_not_missing_and_namesakes_differ)
{
    wf_put_text(json_array_get(examinees, 0), "stage", "absent");
    exam_files_add(&files, "APP-2.txt", wf_bytes_of(BOTH));
    (void)try();
    ck_assert_str_eq(wf_text_in(row_of("missing", 3), "where"), "Sam Twin (p5@example.org, APP-5)");
}
END_TEST

START_LOOP_TEST(the_record_is_heeded, 0, G_N_ELEMENTS(records))
{
    ck_assert(!json_object_update_new(json_array_get(examinees, 0),
                                      json_loads(records[_i].record, 0, NULL)));
    exam_files_add(&files, records[_i].name, wf_bytes_of(records[_i].content));
    expect(records[_i].first);
    answer_all("import");
    expect(records[_i].then);
}
END_TEST

START_TEST(a_text_on_record_for_someone_else_is_a_question)
{
    char mark[WF_EXAM_MARK + 1];
    wf_exam_answer_mark("I would ask the Teachers\nwhat they see", mark);
    wf_put(json_array_get(examinees, 5), "answerMarks", json_pack("[s]", mark));
    exam_files_add(&files, "APP-1.txt", wf_bytes_of(BOTH));
    expect("?*on record for Lee Done. Did Ada Sample write it?");
    answer_all("import");
    expect(ADAS);
}
END_TEST

/* An archive of two entries.  It lives until the next call. */
static struct wf_bytes zipped_with(const char *name, struct wf_bytes content, const char *other,
                                   const char *its)
{
    static uint8_t bytes[1 << 16];
    zip_source_t *source = zip_source_buffer_create(NULL, 0, 0, NULL);
    zip_source_keep(source);
    zip_t *archive = zip_open_from_source(source, ZIP_TRUNCATE, NULL);
    ck_assert(zip_file_add(archive, name,
                           zip_source_buffer(archive, content.data, content.length, 0), 0) >= 0);
    ck_assert(zip_file_add(archive, other, zip_source_buffer(archive, its, strlen(its), 0), 0) >=
              0);
    ck_assert(zip_close(archive) == 0 && zip_source_open(source) == 0);
    struct wf_bytes made = {bytes, (size_t)zip_source_read(source, bytes, sizeof bytes)};
    zip_source_free(source);
    return made;
}

static struct wf_bytes zipped(const char *name, struct wf_bytes content)
{
    return zipped_with(name, content, "__MACOSX/._a", "x");
}

static void add_document(const char *name, const char *xml)
{
    exam_files_add(&files, name, zipped("word/document.xml", wf_bytes_of(xml)));
}

START_TEST(only_the_visible_body_of_a_document_is_read)
{
    /* clang-format off */
    add_document("1.docx", "<w:body><w:tbl>" PARAGRAPH(RUN("Name")) PARAGRAPH(RUN("Ada Sample")) "</w:tbl>"
        PARAGRAPH(RUN("Vig") RUN("nette 1") "<w:r><w:br/></w:r><w:ins w:author='SECRET'>" RUN(ONE) "</w:ins>"
                  "<w:del>" RUN("SECRET") "</w:del><w:moveFrom>" RUN("SECRET") "</w:moveFrom>"
                  "<w:r><w:rPr><w:vanish/></w:rPr><w:t>SECRET</w:t></w:r><w:r><w:instrText>SECRET</w:instrText></w:r>"
                  "<w:r><w:br w:type='page'/></w:r>" RUN("Vignette 2"))
        PARAGRAPH("<w:r><w:rPr><w:vanish w:val='0'/></w:rPr><w:t>" TWO "</w:t></w:r>") "</w:body>");
    /* clang-format on */
    expect(ADAS);
    ck_assert(strstr(wf_text_in(row_of("remarks", 0), "text"), "deleted text and hidden text"));
    add_document("APP-2.docx", PARAGRAPH(RUN(ONE) "<w:r><w:footnoteReference/></w:r>"));
    expect(ADAS " ?This document has pictures*");
}
END_TEST

#define BODY(runs) "<w:body>" PARAGRAPH(RUN("Q1: " ONE) runs) PARAGRAPH(RUN("Q2: " TWO)) "</w:body>"
#define HEADER(text)                                                                               \
    "word/header2.xml", "<w:hdr>" PARAGRAPH(RUN(text) "<w:r><w:drawing/></w:r>") "</w:hdr>"
#define BOX "<w:txbxContent>" PARAGRAPH(RUN("So.")) "</w:txbxContent>"
#define NOTES(kind)                                                                                \
    "word/" kind "s.xml",                                                                          \
        "<w:" kind "s><w:" kind " w:id='2'>" PARAGRAPH(RUN("So.")) "</w:" kind "></w:" kind "s>"
#define ASIDE "?Is this footnote or text box part of the answer? “So.”"
#define KEPT "APP-1 en[" ONE "\n\nSo.][" TWO "]"
/* A Word file with one more part. */
static const struct {
    const char *name, *body, *part, *content, *first, *answer, *then;
} documents[] = {
    {"Ada Sample.docx", BODY(""), HEADER("Ada Sample - Endorsement Exam"), .first = ADAS},
    {"Ada Sample.docx", BODY(""), HEADER("Sample Testing, Inc."), .first = ADAS},
    {"Ada Sample.docx", BODY(""), HEADER("Exam of Kim O'Test"), "?Whose*Exam of Kim O'Test*",
     "APP-3", "APP-3 en*"},
    {"Ada Sample.docx", BODY(""), HEADER("José Núñez, page 1"), .first = "?Whose*"},
    {"Ada Sample.docx", BODY(""), HEADER("K. O'Test\tPart Two"), "?Whose*K. O'Test*", "APP-1",
     ADAS},
    {"Ada Sample.docx", BODY(""), HEADER("Núñez 1"), .first = "?Whose*Núñez 1*"},
    {"Ada Sample.docx", BODY(""), HEADER("Ada Sample, from Done's copy"), .first = "?Whose*"},
    {"Ada Sample.docx", BODY(""), "docProps/core.xml",
     "<a><dc:creator>Pepe Ejemplo</dc:creator></a>", .first = "?Whose*Pepe Ejemplo*"},
    {"APP-4.docx", BODY(""), HEADER("Twin 1"), .first = "APP-4 en*"},
    {"7731.docx", BODY(""), HEADER("A. Sample"), .first = "?Whose*"},
    {"Ada Sample.docx",
     "<w:body>" PARAGRAPH("<w:r><w:pict><w:txbxContent>" PARAGRAPH(
         RUN("Lee Done")) "</w:txbxContent></w:pict></w:r>") PARAGRAPH(RUN(ONE)) "</w:body>",
     "a", "a", .first = "?Whose*“Ada Sample.docx; Lee Done”*"},
    {"Ada Sample.docx", BODY(""), "word/footer1.xml", PARAGRAPH(RUN("Candidate APP-2")),
     .first = "?Whose*"},
    {"Ada Sample.docx", BODY(""), "docProps/core.xml", "<a><dc:creator>Twin, Sam</dc:creator></a>",
     .first = "?Whose*"},
    {"7731.docx", BODY(""), "docProps/core.xml", "<a><dc:creator>Ada Sample</dc:creator></a>",
     .first = ADAS},
    {"7731.docx", BODY(""), HEADER("Sample, Ada: essays"), .first = ADAS},
    {"7731.docx", BODY(""), HEADER("José Núñez Stranger"), .first = "?Whose*"},
    {"Sam Twin.docx", BODY(""), HEADER("Exam of p5@example.org"), .first = "APP-5 en*"},
    {"APP-1.docx", BODY("<w:r><w:footnoteReference w:id='2'/></w:r>"), NOTES("footnote"), ASIDE,
     "keep", KEPT},
    {"APP-1.docx", BODY("<w:r><w:endnoteReference w:id='2'/></w:r>"), NOTES("endnote"), ASIDE,
     "out", ADAS},
    {"APP-1.docx",
     BODY("<w:del><w:r><w:footnoteReference w:id='2'/><w:pict>" BOX "</w:pict></w:r></w:del>"),
     NOTES("footnote"), .first = ADAS},
    {"APP-1.docx", BODY("<w:r><w:pict>" BOX "</w:pict></w:r>"), "a", "a", ASIDE, "keep", KEPT},
    {"APP-1.docx",
     BODY("<w:r><mc:AlternateContent><mc:Choice><w:drawing>" BOX
          "</w:drawing></mc:Choice><mc:Fallback><w:pict>" BOX
          "</w:pict></mc:Fallback></mc:AlternateContent></w:r>"),
     "a", "a", ASIDE, "keep", KEPT},
    {"APP-1.docx", BODY("<w:r><w:drawing><a:blip/>" BOX "</w:drawing></w:r>"), "a", "a",
     .first = ASIDE " ?This document has pictures*"},
};

START_LOOP_TEST(margins_say_whose_it_is_and_asides_can_be_kept, 0, G_N_ELEMENTS(documents))
{
    exam_files_add(&files, documents[_i].name,
                   zipped_with("word/document.xml", wf_bytes_of(documents[_i].body),
                               documents[_i].part, documents[_i].content));
    expect(documents[_i].first);
    if (!documents[_i].answer)
        return;
    answer_all(documents[_i].answer);
    expect(documents[_i].then);
}
END_TEST

START_TEST(a_page_number_and_a_particle_are_no_family_names)
{
    wf_put_text(json_array_get(examinees, 5), "name", "Lee de Page Jr.");
    exam_files_add(&files, "APP-1.docx",
                   zipped_with("word/document.xml", wf_bytes_of(BODY("")), "word/footer1.xml",
                               "<w:ftr>" PARAGRAPH(RUN("Page 1 of 2"))
                                   PARAGRAPH(RUN("Examen de Ada")) "</w:ftr>"));
    expect(ADAS);
    exam_files_add(
        &files, "APP-2.docx",
        zipped_with("word/document.xml", wf_bytes_of(BODY(RUN(" So."))), HEADER("L. Page")));
    expect(ADAS " ?Whose*");
    wf_put_text(json_array_get(examinees, 1), "name", "Page Turner");
    expect("?The text that begins*"); /* It is hers, and only its copied answer is a question. */
}
END_TEST

START_TEST(a_file_beyond_a_limit_is_refused_and_the_others_go_on)
{
    g_autofree char *huge = g_strnfill(5 << 20, 'a');
    g_autofree char *lengthy = g_strdup_printf("ID,Q1,Q2\nAPP-2,a b c d %.30000s,e f g h i", huge);
    g_autoptr(GString) deep = g_string_new(NULL);
    for (int i = 0; i < 65; i++)
        g_string_append(deep, "<a>");
    add_document("huge.docx", huge);
    add_document("deep.docx", deep->str);
    add_document("type.docx", "<!DOCTYPE a [<!ENTITY b 'c'>]><a/>");
    exam_files_add(&files, "a.odt", zipped("content.xml", wf_bytes_of("<a/>")));
    exam_files_add(&files, "a.zip",
                   zipped("b.zip", zipped("c.zip", zipped("d.txt", wf_bytes_of(ONE)))));
    exam_files_add(&files, "long.csv", wf_bytes_of(lengthy));
    exam_files_add(&files, "all.zip",
                   zipped("Ada Sample.zip", zipped("essay1.txt", wf_bytes_of(ONE))));
    exam_files_add(&files, "SampleAda_2.txt", wf_bytes_of(TWO));
    expect(ADAS " !huge.docx: This file is larger* !deep.docx: This document is nested* "
                "!type.docx: This file is damaged*"
                " !a.odt: This is an OpenDocument* !a.zip/b.zip/c.zip: This is an archive* "
                "!long.csv, row 2*too long*");
}
END_TEST

START_TEST(essays_need_exactly_one_form_of_their_category)
{
    exam_files_add(&files, "APP-1.txt", wf_bytes_of(BOTH));
    wf_put_number(json_object_get(json_array_get(forms, 0), "offeredTo"), "", 2);
    expect("-There is no exam form for the category of Ada Sample*");
    wf_put_number(json_object_get(json_array_get(forms, 0), "offeredTo"), "", 3);
    wf_put_number(json_object_get(json_array_get(forms, 1), "offeredTo"), "", 3);
    expect("?Which exam form*");
    answer_all("form-1");
    expect(ADAS);
}
END_TEST

START_TEST(an_answer_of_an_earlier_attempt_is_a_question)
{
    char mark[WF_EXAM_MARK + 1];
    wf_exam_answer_mark(TWO, mark);
    exam_files_add(&files, "APP-1.txt", wf_bytes_of(BOTH));
    wf_put(json_array_get(examinees, 0), "earlierMarks", json_pack("[s]", "another"));
    expect(ADAS);
    wf_put(json_array_get(examinees, 0), "earlierMarks", json_pack("[s]", mark));
    expect("?*earlier*");
    wf_put(json_array_get(examinees, 0), "answerMarks", json_pack("[s s]", "another", mark));
    expect(ADAS);
}
END_TEST

START_TEST(a_hidden_sheet_counts_only_if_someone_says_so)
{
    exam_files_add(&files, "s.csv", wf_bytes_of("Name,Correct\nAda Sample,52"));
    wf_put_flag(json_array_get(files.list, 0), "isHidden", true);
    expect("?This sheet is hidden*");
    answer_all("import");
    expect("APP-1=52");
}
END_TEST

#define ESSAYS(first) "e.csv", "ID,Q1,Q2\nAPP-1,\"" first "\"," TWO
#define FIRST_IS(text) "APP-1 en[" text "][" TWO "]"
#define WORDS_12 "a b c d e f g h i j k l"

/* Each of the texts takes the place of the tilde in the name, the content, and the result. */
static const struct {
    const char *name, *content, *texts, *result;
} variants[] = {
    {SCORE("~"), "52 of 60|52 de 60|52 correct|52 points|52 pts|52.0/60", "APP-1=52"},
    {SCORE("~"), "52.|52 or so|x", "?The score*"},
    {SCORE("~"), "DNS|ausente", "-The file says*"},
    {"s.csv", "ID,Percent\nAPP-1,~", "1|100", "APP-1=60"},
    {"s.csv", "ID,Correct,Result\nAPP-1,~", "48,Pass|47,Fail", "APP-1=4?"},
    {"s.csv", "ID,~\nAPP-1,52/60", "Part One|Multiple choice|Result", "APP-1=52"},
    {"s.csv", "ID,Score,Items\nAPP-1,~,60", "2|60", "APP-1=~"},
    {"s.csv", "ID,Score,Items\nAPP-1,~,60", "1|61", "?What is under*"},
    {"s.csv", "ID,~\nAPP-1,50\nAPP-2,50\nAPP-3,50\nAPP-4,50\nAPP-5,50", "Score|Result",
     "APP-1=50*APP-5=50"},
    {"s.csv", "ID,Correct,~",
     "Score\nAPP-1,48,80%|Notes\nAPP-1,48,none|Notes\nAPP-1,48,-|Percent\nAPP-1,48,n/"
     "a|Site\nAPP-1,48,Hall|Q1\nAPP-1,48,B|Misc\nAPP-1,48," WORDS_12 " " WORDS_12,
     "APP-1=48"},
    {"s.csv", "ID,Correct,~",
     "Score\nAPP-1,48,80|Percent,Score\nAPP-1,48,80,80%|Misc\nAPP-1,48,a " WORDS_12 " " WORDS_12,
     "?What is under*"},
    {"s.csv", "ID,Correct,~", "Notes\nAPP-1,48,ill|\nAPP-1,48,ill|Site\nAPP-1,48,void",
     "?The row for Ada*"},
    {"s.csv", "ID,Correct,Status\nAPP-1,48,~", "no|1", "?Some rows have*"},
    {"s.csv", "ID,Correct,~\nAPP-1,0,absent", "Notes|Percent", "-The file says*"},
    {"s.csv", "~,Surname,Correct\nAda,Sample,48", "Name|First", "APP-1=48"},
    {"s.csv", "Last,First,Correct\nSample,Ada,48\n~", "Printed today|Last,First,Correct|,Total,48",
     "APP-1=48 -This row names no*"},
    {"s.~", "ID,Correct\nAPP-1,48", "tsv|xls", "APP-1=48"},
    {"s.csv", "~", "ID,Correct", "!s.csv: *"},
    {"e.csv", "ID,Q1,Q2,~",
     "\nAPP-1," ONE "," TWO ",so|Q6\nAPP-1," ONE "," TWO ",so|Misc\nAPP-1," ONE "," TWO
     ",a b c d e f",
     "?What is under*"},
    {"e.csv", "ID,Q1,Q2,More\nAPP-1," ONE "," TWO ",~", "x|n/a|12", ADAS},
    {"e.csv", "ID,Q1,Q2,Form\nAPP-1," ONE "," TWO ",~", "FORM-1|B", ADAS},

    {"APP-1~", BOTH, ".text|.md||.d/essays", ADAS},
    {"a.~", BOTH, "docx|xlsx|zip", "!a.~: This file is damaged*"},
    {"APP-1/my ~.txt", TWO, "essay (2)|11-2|draft 2|2 final", "?Which prompt*"},
    {"Ada Sample ~.txt", TWO, "Q2 final|essay 2 final", "?We did not find an answer*"},
    {"7731.txt", "~\n" BOTH,
     "Ada Sample|ID: APP-1|Email\np1@example.org|Candidate: 7731\nAda Sample", ADAS},
    {"APP-1.txt", "~\n" BOTH,
     "Endorsement examination of the association in fall 2026|Ada Sample - Part Two|November 2, "
     "2026|11/2/2026|"
     "Date\n2026-11-02|Seat 14|Name:\nDate:|-----",
     ADAS},
    {"APP-1.txt", "~\n" BOTH, "My own work.|Safety first|Site: It was in the hall.",
     "?Which prompt*"},
    {"APP-1.txt", "Q1\n~\n" ONE "\nQ2\n" TWO,
     "Why?|Language: delayed|Application: start small|What do you wonder about "
     "first, she asks.",
     FIRST_IS("~\n" ONE)},
    {"APP-1.txt", "~" ONE "\nVignette 2\n" PROMPT_2 "\n" TWO,
     "Vignette 1\n" PROMPT_1 "\n|Vignette 1: " VIGNETTE "\nQuestion 1: " QUESTION " |" VIGNETTE
     " " QUESTION "\n|"
     "Pim is four months old, and\nseldom cries. His mother says, \"He does\nnot need me at "
     "all.\"\nQuestion\n" QUESTION "\n",
     ADAS},
    {"APP-1.txt", "~\n" ONE "\n2\n" TWO, "1|uno", ADAS},
    {ESSAYS("~\n" ONE), "Question 1|Date: today|page 2|Página 1 de 2", ADAS},
    {ESSAYS("~\n" ONE),
     "Question 2|1|Date:|Site: It was in the hall.|Question 1 2|On biting|1. Listen",
     FIRST_IS("~\n" ONE)},
    {ESSAYS(ONE "\n~"), "ID: 7731|Candidate: 7731", ADAS},
    {ESSAYS(ONE "\n~"), "Date: today|Question 1|Page one|_x000G_|_x000B|_y000B_",
     FIRST_IS(ONE "\n~")},
    {"APP-1.txt", "Q1\n" ONE "~So.\nQ2\n" TWO, "\r|\r\n|\xc2\x85|\u2028", FIRST_IS(ONE "\nSo.")},
    {"APP-1.txt", "Q1\n" ONE "~So.\nQ2\n" TWO, "\r\r|\u2029", FIRST_IS(ONE "\n\nSo.")},
    {"APP-1.txt", "Q1\n" ONE " ~\nQ2\n" TWO, "a\u0300|\u00adà|\u200bà", FIRST_IS(ONE " à")},
    {ESSAYS(ONE "~"),
     "<p hidden>a</p>|<span style='display:none'>a</span>|<span "
     "style='text-decoration:line-through'>a</span>|<b>&#1;</b>|<b>&#55296;</b>",
     "?*web page*"},
    {"APP-1.txt", "Q1\nthe and b c d\nQ2\nb c d e ~", "to|to of el", "APP-1 en[*"},
    {"APP-1.txt", "Q1\nthe and b c d\nQ2\nb c d e ~", "baby|to el", "?In which language*"},
};

static GString *with(const char *pattern, const char *text)
{
    GString *whole = g_string_new(pattern);
    (void)g_string_replace(whole, "~", text, 0);
    return whole;
}

START_LOOP_TEST(files_that_mean_the_same_are_read_alike, 0, G_N_ELEMENTS(variants))
{
    g_auto(GStrv) texts = g_strsplit(variants[_i].texts, "|", 0);
    for (char **text = texts; *text; text++) {
        g_autoptr(GString) name = with(variants[_i].name, *text),
                           content = with(variants[_i].content, *text),
                           result = with(variants[_i].result, *text);
        (void)json_array_clear(files.list);
        exam_files_add(&files, name->str, wf_bytes_of(content->str));
        ck_assert_msg(g_pattern_match_simple(result->str, try()) && said[0] == result->str[0],
                      "%s: %s", *text, said);
    }
}
END_TEST

static const char *const openings[] = {
    "My three concerns:\n• The baby is losing weight\n• Suspected neglect, which I must report",
    "Safety comes first.", "The mother says, “I cannot do this anymore.”", "Infant mental health",
    "Agency: call them"};

START_LOOP_TEST(the_opening_of_an_answer_is_no_cover, 0, G_N_ELEMENTS(openings))
{
    g_autoptr(GString) content = with("Ada Sample\nDate:\n~\n" ONE, openings[_i]),
                       result = with(FIRST_IS("~\n" ONE), openings[_i]);
    exam_files_add(&files, "Ada Sample essay 1.txt", wf_bytes_of(content->str));
    exam_files_add(&files, "Ada Sample essay 2.txt", wf_bytes_of(TWO));
    expect(result->str);
}
END_TEST

/* The tilde stands for `max` times the filler, and then for one more. */
static const struct {
    const char *name, *content, *filler;
    int max;
    const char *within, *beyond;
} edges[] = {
    {ESSAYS("a b c d ~"), "e", 30000 - 8, "APP-1 en[*", "!*too long*"},
    {"e.csv", "ID,Q1,Q2\nAPP-1,I b c d ~,I to c d~ f", "e", 30000 - 10, "APP-1 en[*",
     "!*too long*"},
    {ESSAYS("~z"), "e", 89, "?What is*ez”*", "?What is*e…”*"},
    {"s.csv", "~ID,Correct\nAPP-1,48", "x,x\n", 29, "APP-1=48", "!s.csv: This sheet needs*"},
    {"s.csv", "ID,Score~", "\nAPP-1,50", 4, "?What is under*", "APP-1=50"},
    {"s.csv", "ID~,Correct\nAPP-1~,48", ",", 24, "APP-1=48", "APP-1=48"}, /* columns Z and AA */
    {"e.csv", "ID,Q1,Q2,Misc\nAPP-1," ONE "," TWO ",~", "b ", 5, ADAS, "?What is under*"},
    {"APP-1.txt", "Q1\nthe and to c d\nQ2\n~", "b ", 37, "APP-1 en[*", "?In which language*"},
    {"7731.txt", "~Name: Ada Sample\n" BOTH, "Exam\n", 58, ADAS, "?Whose*"},
    {"APP-1.txt", "Q1\n" ONE "\nBiting~\n" TWO, "-", 193, ADAS, "?*"},
    {"APP-1.txt", "~", ONE "\n\n", 79, "?Which prompt*",
     "?Which prompt*"}, /* its choices end at 80 */
};

#define ENDS_WITH(run)                                                                             \
    "APP-1.docx", "word/document.xml",                                                             \
        PARAGRAPH(RUN("Q1: " ONE) "<w:r>" run                                                      \
                                  "<w:t>So.</w:t></w:r><w:r><w:br/></w:r>" RUN("Q2: " TWO))
static const struct {
    const char *name, *entry, *content, *result;
} archives[] = {
    {"a.zip", "content.xml", "a", "!a.zip: This is an OpenDocument*"},
    {"a.odt", "a", "a", "!a.odt: This is an OpenDocument*"},
    {"a.zip", "Index/Document.iwa", "a", "!a.zip: *Pages*"},
    {"a.pages", "a", "a", "!a.pages: *Pages*"},
    {"a.zip", "xl/workbook.xml", "a", "!a.zip: *spreadsheet is damaged*"},
    {"a.xlsx", "a", "a", "!a.xlsx: *no workbook*"},
    {"a.zip", "[Content_Types].xml", "a", "!a.zip: This kind*"},
    {"a.zip", "~$a.docx", "a", "!a.zip: This file is empty*"},
    {"a.zip", "b/Thumbs.db", "a", "!a.zip: This file is empty*"},
    {ENDS_WITH("<w:rPr><w:strike/></w:rPr>"), ADAS},
    {ENDS_WITH("<w:rPr><w:dstrike/></w:rPr>"), ADAS},
    {ENDS_WITH("<w:cr/>"), FIRST_IS(ONE "\nSo.")},
    {ENDS_WITH("<w:tab/>"), FIRST_IS(ONE " So.")},
    {ENDS_WITH("<w:sym/>"), "?This document has a symbol*"},
    {ENDS_WITH("<w:noBreakHyphen/>"), FIRST_IS(ONE "-So.")},
};

START_LOOP_TEST(an_archive_is_known_by_its_name_or_its_parts, 0, G_N_ELEMENTS(archives))
{
    exam_files_add(&files, archives[_i].name,
                   zipped(archives[_i].entry, wf_bytes_of(archives[_i].content)));
    expect(archives[_i].result);
}
END_TEST

START_TEST(the_last_file_that_an_upload_may_have_is_read)
{
    exam_files_add(&files, "APP-1 Q1.txt", wf_bytes_of(ONE));
    files.unpacking.files = WF_UNPACK_FILES_MAX - 3;
    exam_files_add(&files, "a.zip", zipped("APP-1 Q2.txt", wf_bytes_of(TWO)));
    exam_files_add(&files, "APP-2.txt", wf_bytes_of(BOTH));
    expect(ADAS " !APP-2.txt: *");
}
END_TEST

START_LOOP_TEST(a_limit_is_reached_and_then_passed, 0, 2 * G_N_ELEMENTS(edges))
{
    g_autoptr(GString) filling = g_string_new(NULL);
    for (int i = 0; i < edges[_i / 2].max + _i % 2; i++)
        g_string_append(filling, edges[_i / 2].filler);
    g_autoptr(GString) content = with(edges[_i / 2].content, filling->str);
    witness_is_on = witness_is_on && content->len < 10000;
    exam_files_add(&files, edges[_i / 2].name, wf_bytes_of(content->str));
    expect(_i % 2 ? edges[_i / 2].beyond : edges[_i / 2].within);
}
END_TEST

START_TEST(the_last_byte_of_text_is_kept_and_no_sheet_is_cut)
{
    exam_files_add(&files, "s.csv", wf_bytes_of("ID,Correct\nAPP-1,48"));
    files.size = (16 << 20) - files.size;
    exam_files_add(&files, "s.csv", wf_bytes_of("ID,Correct\nAPP-3,48\nAPP-4,48"));
    exam_files_add(&files, "s.csv", wf_bytes_of("ID,Correct\nAPP-5,048"));
    exam_files_add(&files, "s.csv", wf_bytes_of("ID,Correct\nAPP-2,48"));
    expect("APP-1=48 APP-2=48 !s.csv*2*16 MB* !s.csv*3*16 MB*");
}
END_TEST

/* ---- two of three vignettes, with lettered questions ---- */

#define THREE "I would wait with the father and the twins."
#define ASK_A "What might the baby be feeling?"
#define ASK_B "Describe your first three visits."
#define SECOND "\nVignette 2\n" TWO
#define THIRD "\nVignette 3\n" THREE
#define TWINS                                                                                      \
    "Two cribs stand in the room.\na) Whom would you ask to come?\nb) What would you leave for "   \
    "later?"
#define SHEET(first, second, third)                                                                \
    "Answer two. You have 90 minutes.\nVignette 1: The quiet baby (required)\n" VIGNETTE           \
    "\na) " ASK_A "\nb) " ASK_B "\nc) Why?\n" first "\nVignette 2: Biting\n" PROMPT_2 "\n" second  \
    "\nVignette 3: Twins\n" TWINS "\n" third

static void use_two_of_three(const char *first_questions)
{
    ck_assert(!json_object_update_new(
        json_array_get(forms, 0),
        json_pack("{s:i s:i s:s s:[sss] s:[sss] s:[sss] s:[sss]}", "spare", 1, "required", 1,
                  "introduction", "Answer two. You have 90 minutes.", "prompts", "The quiet baby",
                  "Biting", "Twins", "promptIds", "p1", "p2", "p3", "texts", VIGNETTE, PROMPT_2, "",
                  "questions", first_questions, "", TWINS)));
}

/* The ways in which a form's file can list its questions. */
static const char *const listings[] = {"a) " ASK_A "\n\nb) " ASK_B "\n\nc) Why?",
                                       "a) " ASK_A "\nb) " ASK_B "\nc) Why?",
                                       "a) " ASK_A " b) " ASK_B " c) Why?"};

/* `dialog` has each question and then its answer.  `second` and `text` are what goes in beside the first answer. */
static const struct {
    const char *name, *content, *second, *text, *dialog[5];
} choices[] = {
    {"APP-1.txt", BOTH, "p2", .text = TWO},
    {"APP-1.txt", THIRD "\nVignette 1\n" ONE, "p3", .text = THREE},
    {"APP-1.txt", "1. Vignette 1\n" ONE "\n2. Vignette 3\n" THREE, "p3", .text = THREE},
    {"APP-1.txt", SHEET(ONE, TWO, ""), "p2", .text = TWO},
    {"APP-1.txt", SHEET(ONE, "", THREE), "p3", .text = THREE},
    {"APP-1.txt", SHEET(ONE, "Not chosen", THREE), "p3", .text = THREE},
    {"APP-1.txt", SHEET(ONE, TWO, "Click or tap here to enter text."), "p2", .text = TWO},
    {"e.csv", "ID,Essay 1,Essay 2,Essay 3\nAPP-1," ONE "," TWO ",", "p2", .text = TWO},
    {"e.csv", "ID,Essay 1,Essay 2,Essay 3\nAPP-1," ONE ",n/a," THREE, "p3", .text = THREE},
    {"e.csv", "ID,Prompt,Response\nAPP-1,Twins," THREE "\nAPP-1,1," ONE, "p3", .text = THREE},
    {"e.csv", "ID,Essay 1,Essay 2\nAPP-1," ONE ",Vignette 3: " THREE, "p3", .text = THREE},
    {"e.csv", "ID,Essay 1,Essay 2\nAPP-1," ONE "," THREE, "p3", THREE, {"?Which prompt*", "3"}},
    {"APP-1.txt", "Answer 1\n" ONE "\nAnswer 2\n" THREE, "p3", THREE, {"?Which prompt*", "3"}},
    {"APP-1.txt", BOTH THIRD, "p3", THREE, {"?*2 of its 3*has 3*", "2"}},
    {"APP-1.txt", BOTH THIRD, "p2", TWO, {"?*has 3*", "1", "?*has 3*", "3"}},
    {"APP-1.txt",
     SHEET(ONE, "", ""),
     "p3",
     "(no answer)",
     {"?*only 1*", "3", "?*“Twins”*", "blank"}},
    {"e.csv",
     "ID,Q1,Vignette 3a,Vignette 3b\nAPP-1," ONE "," TWO "," THREE,
     "p3",
     "a)\n" TWO "\n\nb)\n" THREE,
     {"?What is under*", "essay-3"}},
};

START_LOOP_TEST(two_of_three_answers_go_in, 0, G_N_ELEMENTS(choices))
{
    use_two_of_three(listings[0]);
    exam_files_add(&files, choices[_i].name, wf_bytes_of(choices[_i].content));
    for (const char *const *step = choices[_i].dialog; *step; step += 2) {
        expect(step[0]);
        answer_all(step[1]);
    }
    expect("APP-1 en[" ONE "]*");
    const json_t *ready = json_object_get(row_of("essays", 0), "answers");
    ck_assert_uint_eq(json_array_size(ready), 2);
    ck_assert_str_eq(wf_text_in(json_array_get(ready, 1), "promptId"), choices[_i].second);
    ck_assert_str_eq(wf_text_in(json_array_get(ready, 1), "text"), choices[_i].text);
}
END_TEST

START_TEST(no_other_answer_replaces_a_required_one)
{
    use_two_of_three(listings[0]);
    exam_files_add(&files, "APP-1.txt", wf_bytes_of(SECOND THIRD));
    expect("?We did not find an answer to “The quiet baby”*");
    answer_all("blank");
    expect("?*includes “The quiet baby”, which is required even if it is blank. Which*");
    answer_all("3");
    expect("APP-1 en[(no answer)][" TWO "] -“Twins” counts as not chosen*");
}
END_TEST

static const struct {
    const char *written, *kept;
} lettered[] = {
    {"a) " ASK_A "\n" ONE "\nb) " ASK_B "\nc) Why?\n" THREE, "a)\n" ONE "\n\nb)\n\nc)\n" THREE},
    {"• " ASK_A "\n" ONE "\n• " ASK_B "\n• Why?\n" THREE, "a)\n" ONE "\n\nb)\n\nc)\n" THREE},
    {"(i) " ASK_A " " ONE "\n(ii) " ASK_B " So.\n(iii) Why? " THREE,
     "a)\n" ONE "\n\nb)\nSo.\n\nc)\n" THREE},
    {"a) " ASK_A "\nb) " ASK_B "\n" ONE "\nc) Why?", "a)\n\nb)\n" ONE "\n\nc)"},
    {ASK_B "\n" ONE, "b)\n" ONE},
    {"a) " ONE "\nc) " THREE, "a) " ONE "\nc) " THREE},
};

START_LOOP_TEST(answers_keep_their_letters, 0, G_N_ELEMENTS(lettered) * G_N_ELEMENTS(listings))
{
    size_t index = (size_t)_i / G_N_ELEMENTS(listings);
    g_autofree char *text = g_strconcat("Vignette 1\n", lettered[index].written, SECOND, NULL);
    g_autofree char *ready = g_strconcat("APP-1 en[", lettered[index].kept, "][" TWO "]", NULL);
    use_two_of_three(listings[(size_t)_i % G_N_ELEMENTS(listings)]);
    exam_files_add(&files, "APP-1.txt", wf_bytes_of(text));
    expect(ready);
}
END_TEST

START_TEST(the_sheet_gives_the_letters_that_a_form_lacks)
{
    use_two_of_three(ASK_A " " ASK_B);
    exam_files_add(&files, "APP-1.txt",
                   wf_bytes_of("Vignette 1\nA. " ASK_A "\n" ONE "\nB. " ASK_B "\n" THREE SECOND));
    expect("APP-1 en[A.\n" ONE "\n\nB.\n" THREE "][" TWO "]");
}
END_TEST

static const struct {
    const char *stored, *written, *result;
} repeats[] = {
    {ONE "\n1. " THREE, "a) " ASK_A "\n" ONE "\nb) " ASK_B "\n1. " THREE, ""},
    {"• " ONE "\n• " THREE, "a) " ONE "\nb) " THREE, ""},
    {ONE, "a) " ASK_A "\n" ONE " More.", "?Other essays*"},
    {"a)\n" ONE, "b) " ASK_B "\n" ONE, "?Other essays*"},
};

START_LOOP_TEST(essays_that_were_imported_without_letters_are_known, 0, G_N_ELEMENTS(repeats))
{
    char first[WF_EXAM_MARK + 1], second[WF_EXAM_MARK + 1];
    g_autofree char *text = g_strconcat("Vignette 1\n", repeats[_i].written, SECOND, NULL);
    wf_exam_answer_mark(repeats[_i].stored, first);
    wf_exam_answer_mark(TWO, second);
    ck_assert(
        !json_object_update_new(json_array_get(examinees, 5),
                                json_pack("{s:s s:s s:[ss]}", "form", "form-1", "essaysLanguage",
                                          "en", "answerMarks", first, second)));
    wf_put(json_array_get(forms, 0), "questions", json_pack("[s]", listings[0]));
    wf_put(json_array_get(forms, 0), "offeredTo",
           json_object()); /* A newer form has replaced it. */
    exam_files_add(&files, "Lee Done.txt", wf_bytes_of(text));
    expect(repeats[_i].result);
}
END_TEST

START_TEST(a_title_counts_by_the_examinees_own_form)
{
    wf_put(json_array_get(forms, 1), "prompts", json_pack("[ss]", "Biting", "The quiet baby"));
    wf_put_text(json_array_get(examinees, 0), "sittingForm", "form-2");
    exam_files_add(&files, "e.csv", wf_bytes_of("ID,The quiet baby,Biting\nAPP-1," TWO "," ONE));
    expect(ADAS);
}
END_TEST

TEST_MAIN("imports", .before_each = set_up, .after_each = tear_down, .timeout = 30);

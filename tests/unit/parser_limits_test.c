/* links: audit_copy wf_mailbox_adapters wf_mail wf_exam_import wf_page wf_conf wf_base */
/* The limits of tests/fuzz/README.md that no other test reaches.  The fuzzer's inputs are too small for them. */
#include "../fuzz/fuzz_files.h"
#include "../fuzz/imap_script.h"
#include "check_main.h"

#include "audit_record.h"
#include "exam_import.h"
#include "http_chunks.h"
#include "page_site.h"
#include "policy_source.h"
#include "wf_mime.h"

#include <unistd.h>
#include <zlib.h>

static struct wf_buffer input;

/* "#" in the repeated text becomes its number. */
static void repeat(const char *before, const char *text, size_t times, const char *after)
{
    size_t length = strcspn(text, "#");
    wf_buffer_text(&input, before);
    for (size_t i = 0; i < times; i++) {
        wf_buffer_append(&input, text, length);
        if (text[length])
            wf_buffer_format(&input, "%zu%s", i, text + length + 1);
    }
    wf_buffer_text(&input, after);
}

static void forget_input(void)
{
    wf_buffer_fini(&input);
}

#define RELATIONS "== xl/_rels/workbook.xml.rels\n<Relationship Id='1' Target='s'/>\n"
#define BOOK "== xl/workbook.xml\n<w><s><sheet r:id='1'/>"
#define SHEET "== xl/s\n<w><row><c><v>1</v></c></row>"
#define IN_SHEET RELATIONS BOOK "</s></w>\n" SHEET
#define SIXTEEN "aaaaaaaaaaaaaaaa"

static const struct {
    const char *name, *before, *text, *closing, *after;
    size_t taken, refused; /* repeats */
    const char *why;
} files[] = {
    {"a.xlsx", IN_SHEET, "<a>", "</a>", "</w>", 31, 32, "nested too deeply"},
    {"a.xlsx", RELATIONS SHEET "</w>\n" BOOK, "<sheet/>", "", "</s></w>", 199, 200, "many sheets"},
    {"a.xlsx", IN_SHEET "<a b='", SIXTEEN, "", "'/></w>", 65000, 75000, "without end"},
    {"a.xlsx", IN_SHEET "<!--", SIXTEEN, "", "--></w>", 65000, 75000, "without end"},
    {"a.docx", "== word/document.xml\n", "<a>", "</a>", "", 64, 65, "64 levels"},
    {"a.docx", "== word/document.xml\n<r><t>", SIXTEEN, "", "</t></r>", 16384, 16385, "256 KB"},
    {"a.txt", "", SIXTEEN, "", "", 16384, 16385, "256 KB"},
    {"a.csv", "", "a\n", "", "", 5000, 5001, "5000 rows"},
    {"a.csv", "", "a,", "", "", 256, 257, "256 columns"},
    {"a.zip", "", "== #.txt\na\n", "", "", 2999, 3000, "3,000 files"},
};

static void note_fault(void *faults, const struct wf_unpacked *file)
{
    (void)g_string_append(faults, file->fault ? file->fault : "");
}

static char *faults_of(int row, size_t times, size_t bytes_so_far)
{
    GString *faults = g_string_new("");
    struct wf_buffer file = {0};
    forget_input();
    repeat(files[row].before, files[row].text, times, "");
    repeat("", files[row].closing, times, files[row].after);
    fuzz_pack(input.data, input.length, &file);
    wf_unpack_file(&(struct wf_unpacking){note_fault, faults, .bytes = bytes_so_far},
                   files[row].name, wf_buffer_bytes(&file));
    wf_buffer_fini(&file);
    return g_string_free(faults, FALSE);
}

START_LOOP_TEST(a_file_is_read_up_to_its_limit, 0, G_N_ELEMENTS(files))
{
    g_autofree char *within = faults_of(_i, files[_i].taken, 0),
                    *past = faults_of(_i, files[_i].refused, 0);
    ck_assert_str_eq(within, "");
    ck_assert_msg(strstr(past, files[_i].why), "said: %s", past);
}
END_TEST

START_TEST(the_files_of_an_upload_share_its_bytes)
{
    g_autofree char *faults = faults_of(G_N_ELEMENTS(files) - 1, 2, WF_UNPACK_BYTES_MAX - 1);
    ck_assert_uint_eq(fuzz_count(faults, "256 MB"), 1);
}
END_TEST

/* Each level once kept a copy of the text, which no limit counted. */
START_TEST(nested_shared_strings_are_kept_once)
{
    struct wf_buffer file = {0};
    wf_buffer_text(&input, IN_SHEET "<row><c t='s'><v>0</v></c><c t='s'><v>1</v></c></row></w>\n"
                                    "== xl/sharedStrings.xml\n<si><si><t>a</t></si></si>");
    fuzz_pack(input.data, input.length, &file);
    struct wf_table *table = fuzz_table(wf_buffer_bytes(&file));
    ck_assert_uint_eq(wf_table_cells(table, 1), 1);
    wf_table_free(&table);
    wf_buffer_fini(&file);
}
END_TEST

START_TEST(a_carried_list_cannot_unpack_to_millions_of_values)
{
    static uint8_t packed[64 << 10];
    uLongf length = sizeof packed;
    repeat("[", "0,0,0,0,0,0,0,0,", 1 << 18, "0]");
    ck_assert_int_eq(compress2(packed, &length, input.data, input.length, 1), Z_OK);
    json_auto_t *list = exam_files_unpack((struct wf_bytes){packed, length});
    ck_assert_uint_eq(json_array_size(list), 0);
}
END_TEST

START_LOOP_TEST(extensions_and_trailers_are_refused_before_their_end, 0, 2)
{
    struct wf_buffer body = {0};
    size_t used = 0;
    repeat(_i ? "0\r\nT:" : "1;", SIXTEEN, 1000, "");
    ck_assert_int_eq(
        http_chunks_read(&(struct http_chunks){0}, wf_buffer_bytes(&input), &body, &used),
        HTTP_CHUNKS_BAD);
    ck_assert(used > 4096 && used < 4096 + 16);
}
END_TEST

START_TEST(a_form_is_not_read_past_its_last_value)
{
    json_auto_t *fields = json_object();
    repeat("", "a&", 40000, "");
    ck_assert_uint_eq(page_fields_read(fields, wf_buffer_bytes(&input), true), 30001);
}
END_TEST

static const struct {
    const char *before, *text;
    size_t times;
    const char *why;
} policies[] = {
    {"", " ", WF_CONF_TEXT_MAX - 1, NULL},
    {"", " ", WF_CONF_TEXT_MAX, "at most 524287 bytes"},
    {"edition 2026-01-01 {", "category FS {", 2, "no such option"},
    {"", "edition a# {}\n", 101, "more than 100 sections"},
    {"edition 2026-01-01 {", "category a# {}\n", 101, "more than 100 sections"},
    {"edition 2026-01-01 { renewal_reminder_days = {", "1,", 101, "more than 100 items"},
};

START_LOOP_TEST(a_policy_file_is_read_up_to_its_limits, 0, G_N_ELEMENTS(policies))
{
    char path[] = "/tmp/endorse-limits-XXXXXX";
    struct wf_policy_source source;
    int fd = mkstemp(path);
    repeat(policies[_i].before, policies[_i].text, policies[_i].times, "");
    ck_assert_int_eq(write(fd, input.data, input.length), (ssize_t)input.length);
    (void)close(fd);
    wf_policy_source_read("/tmp", path + strlen("/tmp/"), NULL, &source);
    (void)remove(path);
    const char *last = source.mistakes->len ? source.mistakes->pdata[source.mistakes->len - 1] : "";
    ck_assert_msg(policies[_i].why ? !!strstr(last, policies[_i].why) : !*last, "said: %s", last);
    ck_assert(!source.text || strlen(source.text) < WF_CONF_TEXT_MAX);
    wf_policy_source_free(&source);
}
END_TEST

#define LISTED "e OK\n* SEARCH 1\ne OK\n* (UID 1 {32}\nContent-Type: multipart/report\n\n)\ne OK\n"

static const struct {
    const char *before, *text;
    size_t times;
    const char *after, *trouble;
    size_t offered;
} scans[] = {
    {"* ", SIXTEEN, 512 << 10, "\ne OK\ne OK\n", "connection lost", 0},
    {"e OK\n", "* SEARCH 1 2 3 4 5 6 7 8 9 10\n", 100001, "e OK\n",
     "over a million recent messages; use another folder", 0},
    {LISTED "* {320000}\n", SIXTEEN, 20000, "\ne OK\n", "", WF_MAIL_RETURN_MAX},
};

START_LOOP_TEST(an_imap_server_cannot_fill_the_memory, 0, G_N_ELEMENTS(scans))
{
    struct wf_buffer told = {0};
    repeat(scans[_i].before, scans[_i].text, scans[_i].times, scans[_i].after);
    struct wf_mailbox_scan found = imap_script_play(wf_buffer_bytes(&input), SIZE_MAX, &told);
    const char *report = strstr(wf_buffer_string(&told), SIXTEEN);
    ck_assert_str_eq(found.trouble, scans[_i].trouble);
    ck_assert_uint_eq(report ? strlen(report) : 0, scans[_i].offered);
    wf_buffer_fini(&told);
}
END_TEST

static void count_part(void *count, const struct wf_mime_part *part, unsigned depth)
{
    (void)part, (void)depth;
    ++*(unsigned *)count;
}

START_TEST(a_mail_is_read_four_levels_deep)
{
    unsigned parts = 0;
    for (int i = 0; i < 9; i++)
        wf_buffer_format(&input, "Content-Type: multipart/mixed; boundary=%d\n\n--%d\n", i, i);
    wf_mime_read(wf_buffer_bytes(&input), count_part, &parts);
    ck_assert_uint_eq(parts, 1 + 4);
}
END_TEST

START_TEST(an_audit_record_is_refused_by_its_head)
{
    static uint8_t body[AUDIT_BODY_MAX];
    struct audit_record record;
    audit_record_write(&input, AUDIT_LINE, (struct wf_bytes){body, sizeof body}, &record);
    const struct wf_bytes head = {input.data, AUDIT_HEAD};
    ck_assert_int_eq(audit_record_read(head, &record), AUDIT_READ_SHORT);
    input.data[AUDIT_HEAD - 1]++; /* a byte of the length */
    ck_assert_int_eq(audit_record_read(head, &record), AUDIT_READ_BAD);
}
END_TEST

START_TEST(an_upload_takes_its_last_file_and_a_file_its_last_byte)
{
    g_autoptr(GString) faults = g_string_new("");
    g_autofree uint8_t *zeros = g_malloc0(WF_TABLE_FILE_MAX + 1);
    struct wf_unpacking unpacking = {note_fault, faults, .files = WF_UNPACK_FILES_MAX - 2};
    for (size_t i = 0; i < 3; i++)
        wf_unpack_file(&unpacking, "a.bin", (struct wf_bytes){zeros, WF_TABLE_FILE_MAX + i % 2});
    ck_assert_msg(g_pattern_match_simple("This kind of file*than 16 MB*3,000 files*", faults->str),
                  "said: %s", faults->str);
}
END_TEST

START_TEST(a_cell_composes_64_accents)
{
    repeat("", "e\xcc\x81", 64, "\n");
    repeat("", "e\xcc\x81", 65, "\n");
    struct wf_table *table = fuzz_table(wf_buffer_bytes(&input));
    ck_assert_uint_eq(strlen(wf_table_cell(table, 0, 0)), 128);
    ck_assert_uint_eq(strlen(wf_table_cell(table, 1, 0)), 195);
    wf_table_free(&table);
}
END_TEST

TEST_MAIN("limits", .after_each = forget_input, .timeout = 60);

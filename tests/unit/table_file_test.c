/* links: wf_import */
/* Lists as people save them: every letter and separator gives the same rows, and what cannot be read says what to do. */
#include "check_main.h"
#include "wf_table.h"

#include <glib.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <zip.h>

static struct wf_error error;
static char said[4000];

/* "2:Name|Email/3:..." or "! why" */
static const char *rows_of(struct wf_table *table)
{
    size_t length = 0;
    said[0] = '\0';
    for (size_t i = 0; i < wf_table_rows(table); i++) {
        length += (size_t)snprintf(said + length, sizeof said - length, "%s%s%s%u:", i ? "/" : "",
                                   wf_table_has_mark(table, i, WF_TABLE_HIDDEN) ? "hidden " : "",
                                   wf_table_has_mark(table, i, WF_TABLE_STRUCK) ? "struck " : "",
                                   wf_table_row_number(table, i));
        for (size_t c = 0; c < wf_table_cells(table, i); c++)
            length += (size_t)snprintf(said + length, sizeof said - length, "%s%s%s", c ? "|" : "",
                                       wf_table_has_color(table, i, c) ? "colored " : "",
                                       wf_table_cell(table, i, c));
        if (*wf_table_comment(table, i))
            length += (size_t)snprintf(said + length, sizeof said - length, " [%s]",
                                       wf_table_comment(table, i));
        ck_assert_str_eq(wf_table_cell(table, i, 1000), "");
    }
    wf_table_free(&table);
    return said;
}

static const char *read_bytes(const void *bytes, size_t length)
{
    struct wf_table *table = NULL;
    error = (struct wf_error){0};
    if (wf_table_read((struct wf_bytes){bytes, length}, NULL, &table, &error) == 0)
        return rows_of(table);
    ck_assert_ptr_null(table);
    (void)snprintf(said, sizeof said, "! %s", error.text);
    return said;
}

#define UTF16(text) (const char *)u"" text, sizeof u"" text - 2

static const struct {
    const char *bytes;
    size_t length;
    const char *rows; /* after "!": part of the error */
} texts[] = {
#define TEXT(text, rows)                                                                           \
    {                                                                                              \
        text, sizeof text - 1, rows                                                                \
    }
    TEXT("a,b\n1,2\n", "1:a|b/2:1|2"),
    TEXT("\xef\xbb\xbf"
         "a;b\r\n1,5;2\r\n3,5;4",
         "1:a|b/2:1,5|2/3:3,5|4"),
    TEXT("a\tb\r1\t2\r", "1:a|b/2:1|2"),
    TEXT("sep=|\r\na|b\r\n1|2", "2:a|b/3:1|2"),
    TEXT("People, as of May 3, 2024\n\n \na;b\n1;2\n3;4\n",
         "1:People, as of May 3, 2024/4:a|b/5:1|2/6:3|4"),
    TEXT("\"a \"\"x\"\"\",\"b,c\nd\"\n1, \"2\"\n", "1:a \"x\"|b,c\nd/2:1|2"),
    TEXT("No\xebl,Zo\xc3\xab\n1,2\n",
         "! its encoding is not UTF-8: save the list as .xlsx or \"CSV UTF-8\""),
    TEXT("a,b,,\n,,,\n,1,,\n", "1:a|b/3:|1"),
    {UTF16(u"ab\tcd\n1\t2"), "! its encoding is not UTF-8"},
    TEXT("\xef\xbb\xbf", "! the file has no rows"),
    TEXT("x\0y\0zz", "! its encoding is not UTF-8"),
    TEXT("sep=a,b\n1,2", "1:sep=a|b/2:1|2"),
    TEXT("a,\"b\n1,2\n", "! row 1 has a quotation mark"),
    TEXT("", "! the file has no rows"),
    {UTF16(u"\ufeffab\tcé\n1\t2"), "1:ab|cé/2:1|2"},
    TEXT("\xfe\xff\0a\0,\0\xe9", "1:a|é"),
    TEXT("\n ,\n", "! the file has no rows"),
    TEXT("\x7f"
         "ELF\0\1\2\3\4\5\6\7\x80",
         "! its encoding is not UTF-8"),
    TEXT("%PDF-1.7", "! this is a PDF"),
    TEXT("\xd0\xcf\x11\xe0\xa1\xb1", "! this is an older Excel file (.xls)"),
    TEXT("\xef\xbb\xbf <HTML><table>", "! this is a web page"),
    TEXT("PK\x03\x04 and no more", "! the spreadsheet is damaged"),
#undef TEXT
};

START_LOOP_TEST(every_way_of_saving_text_gives_the_rows, 0, sizeof texts / sizeof texts[0])
{
    const char *rows = read_bytes(texts[_i].bytes, texts[_i].length);
    if (texts[_i].rows[0] == '!')
        ck_assert_msg(strncmp(rows, texts[_i].rows, strlen(texts[_i].rows)) == 0, "%s", rows);
    else
        ck_assert_str_eq(rows, texts[_i].rows);
}
END_TEST

START_LOOP_TEST(another_encoding_is_read_only_if_it_is_named, 0, WF_ENCODINGS)
{
    struct wf_encoding encoding = {.name = ""};
    struct wf_table *table = NULL;
    gsize length = 0;
    g_autofree char *bytes =
        g_convert("José,Muñoz\n“a”,2\n", -1, wf_encodings[_i], "UTF-8", NULL, &length, NULL);
    struct wf_bytes file = {(const uint8_t *)bytes, length};
    ck_assert(wf_table_read_upload(file, &encoding, 9, &table, &error) &&
              strstr(error.text, "add --encoding") && strstr(error.text, "for \"José\""));
    ck_assert_str_eq(encoding.words[_i], "José");
    encoding.name = "Klingon";
    ck_assert(wf_table_read_upload(file, &encoding, 9, &table, &error) &&
              strstr(error.text, "no encoding Klingon"));
    encoding.name = wf_encodings[_i];
    ck_assert_int_eq(wf_table_read_upload(file, &encoding, 9, &table, &error), 0);
    ck_assert_str_eq(rows_of(table), "1:José|Muñoz/2:“a”|2");
    /* The choice holds for a whole upload, whose other files may be in UTF-8. */
    ck_assert(!wf_table_read_upload(wf_bytes_of("Zoë,b"), &encoding, 9, &table, &error));
    ck_assert_str_eq(rows_of(table), "1:Zoë|b");
}
END_TEST

static const struct {
    const char *files[3], *windows, *mac;
} doubts[] = {{{"a,A baby\x92s year,Jos\xe9"}, "baby’s", "babyís"},
              {{"a,Play \x96 part 1,b"}, "Play – part 1", "Play ñ part 1"},
              {{"\xa9 2026\nIMH-E\xae"}, "IMH-E®", "IMH-EÆ"},
              {{"a,\xa3"}, "£", "£"},
              {{"Fran\x8dois"}, "", "François"},
              {{"Jos\xe9", "Jos\xe9", "I\xd5m"}, "José, IÕm", "JosÈ, I’m"},
              {{"%PDF-1.7 \xe2\xe3"}, "", ""},
              {{"PK\x03\x04\xe2"}, "", ""}};

START_LOOP_TEST(the_first_word_that_tells_the_encodings_apart_is_shown, 0, G_N_ELEMENTS(doubts))
{
    struct wf_encoding encoding = {.name = ""};
    struct wf_table *table = NULL;
    for (size_t i = 0; i < 3 && doubts[_i].files[i]; i++)
        ck_assert(
            wf_table_read_upload(wf_bytes_of(doubts[_i].files[i]), &encoding, 9, &table, &error));
    ck_assert_str_eq(encoding.words[0], doubts[_i].windows);
    ck_assert_str_eq(encoding.words[1], doubts[_i].mac);
}
END_TEST

/* Each name is saved in the first encoding, and opened in the second. */
START_TEST(a_name_that_was_read_in_a_wrong_encoding_is_garbled)
{
    static const char *const names[] = {"Ramón Peña", "José Muñoz",   "Zoë Šimková",
                                        "Nguyễn Thị", "Łucja O’Neil", "Наталья"};
    static const char *const slips[][2] = {
        {"UTF-8", "ISO-8859-1"}, {"UTF-8", "MACINTOSH"}, {"MACINTOSH", "WINDOWS-1252"}};
    for (size_t i = 0; i < G_N_ELEMENTS(names); i++) {
        ck_assert_msg(!wf_text_is_garbled(names[i], true), "%s", names[i]);
        for (size_t k = 0; k < (i < 2 ? G_N_ELEMENTS(slips) : 1); k++) {
            g_autofree char *saved =
                g_convert(names[i], -1, slips[k][0], "UTF-8", NULL, NULL, NULL);
            g_autofree char *opened = g_convert(saved, -1, "UTF-8", slips[k][1], NULL, NULL, NULL);
            ck_assert_msg(wf_text_is_garbled(opened, true), "%s", opened);
        }
    }
    ck_assert(
        !wf_text_is_garbled("“José’s bebé…” is a mother–infant story, isn’t it? ¿Qué más?", false));
}
END_TEST

START_TEST(a_rare_name_is_not_garbled)
{
    static const char *const names[] = {
        "Ka’iulani", "Keali‘i", "Kaʻaihue", "Gal·la",   "Lebœuf",      "Mª José",
        "Žofia",     "Miloš",   "Çelik",    "D´Angelo", "Smith–Jones", "Ann “Nan” Lee, IMH-E®"};
    for (size_t i = 0; i < G_N_ELEMENTS(names); i++)
        ck_assert_msg(!wf_text_is_garbled(names[i], true), "%s", names[i]);
    ck_assert(wf_text_is_garbled("Jos\xc2\x8e", true));
}
END_TEST

/* ---- spreadsheets, made part by part ---- */

#define MAIN                                                                                       \
    "<workbook xmlns:r='r'>%s<sheets><sheet name='One' r:id='r1'/><sheet name='Two' "              \
    "r:id='r2'/></sheets></workbook>"
#define RELATIONS                                                                                  \
    "<Relationships><Relationship Id='r1' Target='worksheets/one.xml'/>"                           \
    "<Relationship Id='r2' Target='/xl/two.xml'/></Relationships>"
#define STYLES                                                                                     \
    "<styleSheet><numFmts><numFmt numFmtId='164' formatCode='[$-409]mmm\\ d;@'/>"                  \
    "<numFmt numFmtId='165' formatCode='0.0\" "                                                    \
    "days\"'/></numFmts><fonts><font/><font><strike/></font></fonts><cellStyleXfs><xf "            \
    "numFmtId='14'/>"                                                                              \
    "</cellStyleXfs><cellXfs><xf numFmtId='0'/><xf numFmtId='14'/><xf numFmtId='164'/>"            \
    "<xf numFmtId='165'/><xf numFmtId='20'/><xf numFmtId='22'/><xf "                               \
    "fontId='1'/></cellXfs></styleSheet>"
#define SHARED                                                                                     \
    "<sst><si><t>a</t></si><si><r><t>No</t></r><r><t xml:space='preserve'>ël </t></r>"            \
    "<rPh><t>x</t></rPh></si></sst>"

static void add_part(zip_t *archive, const char *name, const char *text)
{
    zip_source_t *source = zip_source_buffer(archive, text, strlen(text), 0);
    ck_assert_ptr_nonnull(source);
    ck_assert_int_ge(zip_file_add(archive, name, source, 0), 0);
}

/* `parts`: names and texts by turns, then NULL. */
static const char *read_parts(const char *const *parts)
{
    char path[] = "/tmp/endorse-table-XXXXXX";
    struct wf_table *table = NULL;
    int fd = mkstemp(path);
    ck_assert_int_ge(fd, 0);
    zip_t *archive = zip_open(path, ZIP_TRUNCATE, NULL);
    ck_assert_ptr_nonnull(archive);
    for (; *parts; parts += 2)
        add_part(archive, parts[0], parts[1]);
    ck_assert_int_eq(zip_close(archive), 0);
    error = (struct wf_error){0};
    int result = wf_table_read_file(path, NULL, &table, &error);
    (void)remove(path);
    if (result == 0)
        return rows_of(table);
    (void)snprintf(said, sizeof said, "! %s", error.text);
    return said;
}
#define READ_PARTS(...) read_parts((const char *const[]){__VA_ARGS__, NULL})

/* With `one` as the first sheet, `two` as the second. */
static const char *read_book(const char *settings, const char *one, const char *two)
{
    char book[400];
    (void)snprintf(book, sizeof book, MAIN, settings);
    return READ_PARTS("xl/workbook.xml", book, "xl/_rels/workbook.xml.rels", RELATIONS,
                      "xl/styles.xml", STYLES, "xl/sharedStrings.xml", SHARED,
                      "xl/worksheets/one.xml", one, "xl/two.xml", two);
}

#define SHEET(rows) "<worksheet><sheetData>" rows "</sheetData></worksheet>"
#define TWO                                                                                        \
    SHEET("<row r='3'><c r='B3' t='s'><v>0</v></c><c r='C3' t='s'><v>1</v></c></row>"              \
          "<row r='5'><c r='B5' s='1'><v>45355.75</v></c><c "                                      \
          "t='inlineStr'><is><t>in</t></is></c></row>")

START_TEST(escapes_are_characters_and_a_raised_digit_stays_apart)
{
    ck_assert_str_eq(
        read_book("",
                  SHEET("<row><c t='inlineStr'><is><t>a_x000D_\nb_x000b_c_x0002_d</t></is></c><c "
                        "t='str'><f>A1</f><v>_x00e9_ _x005F_x1234_</v></c></row>"
                        "<row><c t='inlineStr'><is><r><t>15</t></r><r><rPr><vertAlign "
                        "val='superscript'/></rPr><t>1</t></r></is></c><c><v>2</v></c></row>"),
                  TWO),
        "1:a\nb\nc d|é _x1234_/2:15¹|2");
}
END_TEST

START_TEST(cells_are_what_the_person_sees)
{
    ck_assert_str_eq(read_book("", SHEET("<row><c t='str'><v>A cover</v></c></row>"), TWO),
                     "3:|a|Noël/5:|2024-03-04|in");
    ck_assert_str_eq(read_book("<workbookPr date1904='1'/>", TWO, ""),
                     "3:|a|Noël/5:|2028-03-05|in");
    ck_assert_str_eq(
        read_book(
            "",
            "<x:worksheet><x:row><x:c s='2'><x:v>45355</x:v></x:c><x:c s='3'><x:v>45355</x:v>"
            "</x:c><x:c t='b'><x:v>1</x:v></x:c><x:c t='e'><x:v>#REF!</x:v></x:c>"
            "<x:c><x:v>0.30000000000000004</x:v></x:c></x:row><x:row><x:c><x:v>1E3</x:v></x:c>"
            "<x:c t='s'><x:v>7</x:v></x:c><x:c><x:v>2</x:v></x:c></x:row></x:worksheet>",
            ""),
        "1:Mar 4|45355 days|yes|#REF!|0.3/2:1000||2");
    ck_assert_str_eq(
        read_book("<workbookPr date1904='1'/><extLst><ext><x15:workbookPr/></ext></extLst>", TWO,
                  ""),
        "3:|a|Noël/5:|2028-03-05|in");
    ck_assert_str_eq(
        read_book("",
                  SHEET("<row><c s='4'><v>0.0625</v></c><c s='5'><v>45355.75</v></c></row>"
                        "<row hidden='1'><c t='inlineStr'><v>a</v><is><t>a</t></is></c>"
                        "<c t='inlineStr'><is><t>b</t></is><v>b</v></c></row>"
                        "<row><c s='6'><v>1</v></c></row>"),
                  ""),
        "1:1:30|2024-03-04 18:00/hidden 2:a|b/struck 3:1");
}
END_TEST

/* 47088 is December 1, 2028.  A format of digits alone, other than zeros, is the number of a built-in one. */
static const struct {
    const char *format, *value, *row;
} formats[] = {
    {"17", "47088", "1:Dec 2028"},
    {"[$-409]mmmm\\ yyyy;@", "47088", "1:Dec 2028"},
    {"MM/YYYY", "47088", "1:Dec 2028"},
    {"yyyy", "47088", "1:2028"},
    {"mmmm", "47088", "1:Dec"},
    {"16", "47088", "1:Dec 1"},
    {"dddd, mmmm yyyy", "47088", "1:Dec 2028"},
    {"m/d h:mm AM/PM", "47088.5", "1:Dec 1 12:00"},
    {"[$-F800]dddd\\,\\ mmmm\\ dd\\,\\ yyyy", "47088", "1:2028-12-01"},
    {"d \"de\" mmmm \"de\" yyyy", "47088", "1:2028-12-01"},
    {"h:mm m/d/yy", "47088.5", "1:2028-12-01 12:00"},
    {"m/d/yy\" (lapsed)\"", "47088", "1:2028-12-01 (lapsed)"},
    {"26", "47088", "1:47088"},
    {"27", "47088", "1:2028-12-01"},
    {"31", "47088", "1:2028-12-01"},
    {"34", "47088", "1:2028-12-01"},
    {"36", "47088", "1:2028-12-01"},
    {"37", "47088", "1:47088"},
    {"48", "47088", "1:47088"},
    {"50", "47088", "1:2028-12-01"},
    {"58", "47088", "1:2028-12-01"},
    {"59", "47088", "1:47088"},
    {"14", "0.5", "1:0.5"},
    {"20", "0", "1:0:00"},
    {"14", "47088x", "1:47088x"},
    {"14", "1e999", "1:1e999"},
    {"46", "1.5", "1:36:00"},
    {"20", "47088.5", "1:2028-12-01 12:00"},
    {"9", "0.07", "1:7%"},
    {"0.0%", "1", "1:100%"},
    {"\"Lapsed\"", "47088", "1:Lapsed"},
    {"\"Paid\";;\"pending\"", "0", "1:pending"},
    {"[=1]\"Active\";[=2]\"Lapsed\";General", "2", "1:Lapsed"},
    {"[=1]\"Active\";[=2]\"Lapsed\";General", "3", "1:3"},
    {"#,##0.00\\ [$€-407]", "25", "1:25 €"},
    {"\"€\"0.00", "25", "1:€25"},
    {"General\" min\"", "90", "1:90 min"},
    {"@\" (pending)\"", "Ada", "1:Ada (pending)"},
    {"0\" min\"", "Ada", "1:Ada"},
    {"_(\"$\"* #,##0.00_);[Red]_(\"$\"* \\(#,##0.00\\);_(\"$\"* \"-\"??_);_(@_)", "-25", "1:-25"},
    {"00000", "2134", "1:02134"},
    {"0", "1.5", "1:1.5"},
    {"0;-0;;@", "0", "1:0"},
    {";;;", "25", "hidden 1:25"},
    {";;;", "Lapsed", "hidden 1:Lapsed"},
    {"0\"open[", "1", "1:1open["},
};

START_LOOP_TEST(a_cell_is_what_its_format_shows, 0, sizeof formats / sizeof formats[0])
{
    const char *format = formats[_i].format, *value = formats[_i].value;
    char styles[400], sheet[200];
    (void)snprintf(styles, sizeof styles,
                   "<s><numFmts><numFmt numFmtId='164' formatCode='%s'/></numFmts><cellXfs><xf "
                   "numFmtId='%s'/></cellXfs></s>",
                   format, strchr("123456789", *format) ? format : "164");
    (void)snprintf(sheet, sizeof sheet, SHEET("<row><c t='%s'><v>%s</v></c></row>"),
                   *value < 'A' ? "n" : "str", value);
    ck_assert_str_eq(READ_PARTS("xl/workbook.xml", MAIN, "xl/_rels/workbook.xml.rels", RELATIONS,
                                "xl/styles.xml", styles, "xl/two.xml", sheet),
                     formats[_i].row);
}
END_TEST

START_TEST(a_merged_cell_is_in_every_row_that_it_covers)
{
    /* The exception is the amount, which would count twice. */
    ck_assert_str_eq(
        read_book(
            "",
            "<w><d><row><c><v>Ann</v></c><c><v>2</v></c><c><v>3/4/27</v></c><c><v>$50</v></c></row>"
            "<row><c/><c><v>4</v></c></row><row><c/></row><row><c/><c><v>5</v></c></row><row/></d>"
            "<mergeCell ref='A1:A3'/><mergeCell ref='C1:C9'/><mergeCell ref='D1:E2'/><mergeCell "
            "ref='Z1:Z2'/>"
            "<mergeCell ref='A7:A8'/><mergeCell ref='A'/><c><v>6</v></c></w>",
            ""),
        "1:Ann|2|3/4/27|$50/2:Ann|4|3/4/27/4:|5|3/4/27");
}
END_TEST

static const char *read_commented(const char *comments)
{
    return READ_PARTS(
        "xl/workbook.xml", MAIN, "xl/_rels/workbook.xml.rels", RELATIONS, "xl/worksheets/one.xml",
        "<w><row><c><v>1</v></c></row><row><c><v>2</v></c></row><legacyDrawing/></w>",
        "xl/worksheets/_rels/one.xml.rels",
        "<R><Relationship Id='r2' Type='a/comments' Target='../c.xml'/></R>", "xl/c.xml", comments);
}

START_TEST(comments_belong_to_their_rows)
{
    ck_assert_str_eq(
        read_commented(
            "<c><author>Robin</author><comment ref='A2'><r><t>Ask </t></r><r><t>first "
            "</t></r></comment>"
            "<comment ref='C2'><t>[Threaded comment] Learn more: "
            "https://go.microsoft.com/fwlink/?linkid=870924\n\n"
            "Comment:\n    Moved</t></comment><comment ref='A9'><t>x</t></comment><comment/></c>"),
        "1:1/2:2 [Ask first; Moved]");
    struct wf_buffer many = {0};
    wf_buffer_text(&many, "<c>");
    for (int i = 0; i < 2000; i++)
        wf_buffer_text(&many, "<comment ref='A1'><t>word</t></comment>");
    wf_buffer_text(&many, "</c>");
    ck_assert_ptr_nonnull(
        strstr(read_commented(wf_buffer_string(&many)), "! the file holds too much"));
    wf_buffer_fini(&many);
}
END_TEST

START_TEST(parts_are_found_where_other_programs_put_them)
{
    ck_assert_str_eq(
        READ_PARTS("_rels\\.rels",
                   "<R><Relationship Id='r1' Type='a/officeDocument' Target='Book/Main.xml'/></R>",
                   "book\\main.xml", MAIN, "book\\_rels\\main.xml.rels",
                   "<R><Relationship Id='r2' Target='../one.xml'/><Relationship Id='r3' "
                   "Type='a/sharedStrings' Target='./words.xml'/></R>",
                   "book\\words.xml", SHARED, "one.xml", TWO),
        "3:|a|Noël/5:|45355.75|in");
    ck_assert_ptr_nonnull(strstr(READ_PARTS("content.xml", "<a/>"), "(.ods): open the list"));
    ck_assert_ptr_nonnull(strstr(READ_PARTS("Index/Document.iwa", "a"), "a Numbers file"));
    ck_assert_ptr_nonnull(strstr(READ_PARTS("list.csv", "a,b"), "a zip archive"));
}
END_TEST

/* Each unpacks to thousands of times its size: by one long text, by far columns, or by nothing at all. */
START_LOOP_TEST(a_small_file_cannot_unpack_to_much, 0, 3)
{
    static const char *const rows[] = {"<row><c t='s'><v>0</v></c></row>",
                                       "<row><c r='IV1'><v>0</v></c></row>", "<row/>"};
    struct wf_buffer text = {0}, sheet = {0};
    wf_buffer_text(&text, "<sst><si><t>");
    for (int i = 0; i < 1500; i++)
        wf_buffer_text(&text, "word ");
    wf_buffer_text(&text, "</t></si></sst>");
    wf_buffer_text(&sheet, "<worksheet>");
    while (sheet.length < (_i < 2 ? 1 << 17 : 1 << 20))
        wf_buffer_text(&sheet, rows[_i]);
    wf_buffer_text(&sheet, "</worksheet>");
    ck_assert_str_eq(READ_PARTS("xl/workbook.xml", MAIN, "xl/_rels/workbook.xml.rels", RELATIONS,
                                "xl/sharedStrings.xml", wf_buffer_string(&text), "xl/two.xml",
                                wf_buffer_string(&sheet)),
                     "! the file holds too much: copy only the list to a new file");
    wf_buffer_fini(&text);
    wf_buffer_fini(&sheet);
}
END_TEST

START_TEST(what_is_made_to_hurt_is_refused)
{
    char deep[2000] = "";
    for (int i = 0; i < 200; i++)
        strcat(deep, "<row>");
    ck_assert_ptr_nonnull(strstr(read_book("", deep, ""), "! the spreadsheet"));
    ck_assert_ptr_nonnull(strstr(read_book("", "<!DOCTYPE a [<!ENTITY b 'c'>]><a>&b;</a>", ""),
                                 "! the spreadsheet defines things of its own"));
    ck_assert_ptr_nonnull(strstr(read_book("", "<worksheet><row>", ""), "is damaged"));
    ck_assert_ptr_nonnull(
        strstr(read_book("", SHEET("<row r='2'/><row r='2'/>"), ""), "rows out of order"));
    ck_assert_ptr_nonnull(strstr(read_book("", SHEET("<row><c r='ZZZ1'><v>1</v></c></row>"), ""),
                                 "more than 256 columns"));
    ck_assert_ptr_nonnull(
        strstr(read_book("", SHEET("<row><c r='B1'><v>1</v></c><c r='A1'><v>1</v></c></row>"), ""),
               "names a column twice"));
}
END_TEST

START_TEST(limits_are_said)
{
    struct wf_buffer text = {0};
    for (int i = 0; i <= WF_TABLE_ROWS_MAX; i++)
        wf_buffer_text(&text, "a,b\n");
    ck_assert_ptr_nonnull(strstr(read_bytes(text.data, text.length), "more than 50000 rows"));
    wf_buffer_clear(&text);
    for (int i = 0; i <= WF_TABLE_CELL_MAX; i++)
        wf_buffer_text(&text, "a");
    ck_assert_ptr_nonnull(strstr(read_bytes(text.data, text.length), "a text of more than"));
    wf_buffer_reserve(&text, WF_TABLE_FILE_MAX + 1);
    ck_assert_ptr_nonnull(strstr(read_bytes(text.data, WF_TABLE_FILE_MAX + 1), "more than 16 MiB"));
    wf_buffer_fini(&text);
}
END_TEST

static const struct {
    const char *font, *fill, *row;
} looks[] = {
    {"<strike val='true'/>", "<fgColor rgb='FFFFFFFF'/>", "struck 1:a|b"},
    {"<strike val='0'/>", "<fgColor rgb='FFFF0000'/>", "1:colored a|b"},
    {"<b/>", "<fgColor theme='0'/>", "1:a|b"},
    {"", "<fgColor theme='0' tint='-0.1'/>", "1:colored a|b"},
    {"<fgColor theme='4'/>", "<strike/><bgColor theme='4'/>", "1:a|b"},
};

START_LOOP_TEST(only_a_color_or_a_line_that_shows_is_a_mark, 0, sizeof looks / sizeof looks[0])
{
    char styles[400];
    (void)snprintf(styles, sizeof styles,
                   "<s><fonts><strike/><font>%s</font></fonts><fills><fgColor/><fill>%s</fill></"
                   "fills><cellXfs><other fontId='1' fillId='1'/><xf/><xf fontId='1' "
                   "fillId='1'/></cellXfs></s>",
                   looks[_i].font, looks[_i].fill);
    ck_assert_str_eq(READ_PARTS("xl/workbook.xml", MAIN, "xl/_rels/workbook.xml.rels", RELATIONS,
                                "xl/styles.xml", styles, "xl/two.xml",
                                "<row><c><is><rPh><t>x</t></rPh><t>a</t></is></c><c "
                                "s='1'><v>b</v></c><c s='1' t='s'/></row>"),
                     looks[_i].row);
}
END_TEST

START_LOOP_TEST(damage_in_any_part_refuses_the_workbook, 0, 7)
{
    const char *parts[] = {"_rels/.rels",
                           "<a/>",
                           "xl/workbook.xml",
                           MAIN,
                           "xl/_rels/workbook.xml.rels",
                           RELATIONS,
                           "xl/styles.xml",
                           "<a/>",
                           "xl/sharedStrings.xml",
                           "<a/>",
                           "xl/two.xml",
                           "<w><row r='16777216'><c><v>1</v></c></row><legacyDrawing/></w>",
                           "xl/_rels/two.xml.rels",
                           "<a/>",
                           NULL};
    ck_assert_str_eq(read_parts(parts), "16777216:1");
    parts[2 * _i + 1] = "<a>";
    ck_assert_msg(strstr(read_parts(parts), "is damaged"), "%s", said);
}
END_TEST

TEST_MAIN("tables");

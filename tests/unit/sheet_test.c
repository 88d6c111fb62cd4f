/* links: wf_office_files */
/* A written list reads back as it was, and people's text never becomes a formula or markup. */
#include "check_main.h"
#include "wf_sheet.h"
#include "wf_table.h"

#include <stdlib.h>

static const struct {
    const char *text, *in_csv;
} names[] = {
    {"Nguyễn Ví Dụ", "Nguyễn Ví Dụ"},
    {"Sample, \"Betsy\"; <b>&", "Sample, \"Betsy\"; <b>&"},
    {"<r><t>Blake</r>", "<r><t>Blake</r>"},
    {"=1+1", "'=1+1"},
    {"+1 555 0142", "'+1 555 0142"},
    {"-2+3", "'-2+3"},
    {"@SUM(A1)", "'@SUM(A1)"},
};

static void check_row(enum wf_sheet_format format, const char *name, const char *expected)
{
    struct wf_sheet *sheet = wf_sheet_create("No sheet can have this title: it has a colon");
    struct wf_buffer file = {0};
    struct wf_table *table = NULL;
    struct wf_error error = {0};
    wf_sheet_text(sheet, "Name");
    wf_sheet_text(sheet, "Since");
    wf_sheet_text(sheet, "Balance");
    wf_sheet_end_row(sheet);
    wf_sheet_text(sheet, name);
    wf_sheet_date(sheet, "2024-02-29");
    wf_sheet_number(sheet, -12.5);
    wf_sheet_end_row(sheet);
    ck_assert_msg(wf_sheet_write(sheet, format, &file, &error) == 0, "%s", error.text);
    ck_assert_msg(wf_table_read(wf_buffer_bytes(&file), NULL, &table, &error) == 0, "%s",
                  error.text);
    ck_assert_uint_eq(wf_table_rows(table), 2);
    ck_assert_str_eq(wf_table_cell(table, 1, 0), expected);
    ck_assert_str_eq(wf_table_cell(table, 1, 1), "2024-02-29");
    ck_assert_str_eq(wf_table_cell(table, 1, 2), "-12.5");
    wf_table_free(&table);
    wf_buffer_fini(&file);
    wf_sheet_free(&sheet);
}

START_LOOP_TEST(text_stays_text, 0, sizeof names / sizeof names[0])
{
    check_row(WF_SHEET_XLSX, names[_i].text, names[_i].text);
    check_row(WF_SHEET_CSV, names[_i].text, names[_i].in_csv);
}
END_TEST

TEST_MAIN("sheet");

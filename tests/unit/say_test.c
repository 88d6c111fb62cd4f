/* links: wf_base */
/* common/base/wf_format_text.h: nobody reads a hole, and lists read as people write them. */
#include "check_main.h"
#include "wf_format_text.h"
#include "wf_wait.h"

#include <stdlib.h>

static const struct {
    const char *text, *day, *said;
} sentences[] = {
    {"Ask {{day}}. Thanks.", "Example, Inc.", "Ask Example, Inc. Thanks."},
    {"It is due on {{day}}. Thank you.", "May 1, 2027", "It is due on May 1, 2027. Thank you."},
    {"It is due on {{day}}. Thank you.", "", "Thank you."},
    {"It is due on {{day}}. Thank you.", NULL, "Thank you."},
    {"Thank you. It is due on {{day}}.", "", "Thank you."},
    {"It is due on {{day}}.", "", ""},
};

START_LOOP_TEST(an_empty_value_takes_its_sentence_with_it, 0,
                sizeof sentences / sizeof sentences[0])
{
    struct wf_buffer out = {0};
    wf_format_text(&out, sentences[_i].text, {"day", sentences[_i].day});
    wf_buffer_append(&out, "", 1);
    ck_assert_str_eq((char *)out.data, sentences[_i].said);
    wf_buffer_fini(&out);
}
END_TEST

static const struct {
    const char *parts[4], *said;
} lists[] = {
    {{"", NULL}, ""},
    {{"ethics"}, "ethics"},
    {{"ethics", "", "fee"}, "ethics and fee"},
    {{"ethics", "fee", "hours", NULL}, "ethics, fee, and hours"},
};

START_LOOP_TEST(a_list_reads_as_people_write_it, 0, sizeof lists / sizeof lists[0])
{
    struct wf_buffer out = {0};
    wf_format_list(&out, lists[_i].parts, 4);
    wf_buffer_append(&out, "", 1);
    ck_assert_str_eq((char *)out.data, lists[_i].said);
    wf_buffer_fini(&out);
}
END_TEST

START_TEST(a_figure_has_no_needless_digits_and_the_right_noun)
{
    ck_assert_pstr_eq(wf_number(0), "0");
    ck_assert_pstr_eq(wf_wait_words(0), "1 minute");
    ck_assert_pstr_eq(wf_wait_words(WF_MINUTE + 1), "2 minutes");
    ck_assert_pstr_eq(wf_wait_words(WF_DAY - 1), "24 hours");
    ck_assert_pstr_eq(wf_wait_words(3 * WF_DAY - 1), "3 days");
    ck_assert_pstr_eq(wf_wait_words(3 * WF_DAY + 1), "3 days");
    ck_assert_pstr_eq(wf_counted(1, "rating", "ratings"), "1 rating");
    ck_assert_pstr_eq(wf_hundredths(150, "hour", "hours"), "1.5 hours");
    ck_assert_pstr_eq(wf_hundredths(-1205, "", ""), "-12.05");
}
END_TEST

TEST_MAIN("texts");

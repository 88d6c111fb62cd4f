/* links: wf_hours_form */
/* The one reader of the forms for renewal hours: the days that it takes, and what it refuses or asks about. */
#include "check_main.h"
#include "wf_hours_form.h"

struct page {
    struct page_base web;
};

static const struct form {
    const char *topic, *amount, *from, *until;
    const char
        *result; /* its days, or else its one problem's field, with "?" if that is a question */
} forms[] = {{"Training", "1.5", "2026-01-01", "", "2026-01-01 2026-01-01"},
             {"Training", "20 min", "March 4, 2026", "", "2026-03-04 2026-03-04"},
             {"Training", "2", "March 8-11, 2026", "", "2026-03-08 2026-03-11"},
             {"Training", "2", "February 2026", "", "2026-02-01 2026-02-28"},
             {"Training", "2", "June 2026", "", "2026-06-01 2026-06-20"},
             {"Training", "2", "February 2026", "2026-04-02", "2026-02-01 2026-04-02"},
             {"Training", "400", "2026-01-01", "2026-05-31", "2026-01-01 2026-05-31"},
             {"Reflective supervision", "2", "2026-01-01", "2026-06-20", "2026-01-01 2026-06-20"},
             {"", "2", "2026-03-01", "", "topic"},
             {"Training", "0", "2026-03-01", "", "amount"},
             {"Training", "400", "2026-03-01", "", "amount"},
             {"Training", "400", "March 2026", "", "amount?"},
             {"Reflective supervision", "3000", "2026-01-01", "2026-05-31", "amount?"},
             {"Training", "2", "3/4/2026", "", "from"},
             {"Training", "2", "2026-02-30", "", "from"},
             {"Training", "2", "2019-03-01", "", "from?"},
             {"Training", "2", "2017-12-31", "", "from"},
             {"Training", "2", "July 2026", "", "from"},
             {"Training", "2", "June 19-21, 2026", "", "from"},
             {"Training", "2", "2026-03-01", "soon", "until"},
             {"Training", "2", "2026-03-01", "2026-02-28", "until"},
             {"Training", "2", "2026-03-01", "2026-06-21", "until"}};

static char *result_of(const struct page_run *run, const struct import_row *row)
{
    char first[WF_DATE_TEXT], last[WF_DATE_TEXT];
    ck_assert_uint_le(json_array_size(run->problems), 1);
    if (json_array_size(run->problems) == 1)
        return g_strconcat(wf_text_in(json_array_get(run->problems, 0), "field"),
                           json_array_size(run->boxes) ? "?" : "", NULL);
    wf_date_format(row->on, first);
    wf_date_format(row->until, last);
    return g_strconcat(first, " ", last, NULL);
}

START_TEST(a_form_gives_its_days_or_a_problem_or_a_question)
{
    for (const struct form *form = forms; form < forms + G_N_ELEMENTS(forms); form++) {
        struct wf_hours_form fields = {"topic", "amount", "from",
                                       "until", "who",    .if_early = "Too early."};
        json_auto_t *typed = json_pack("{s:[s] s:[s] s:[s] s:[s] s:[s]}", "topic", form->topic,
                                       "amount", form->amount, "from", form->from, "until",
                                       form->until, "who", "Rowan Placeholder");
        json_auto_t *kept = json_array(), *problems = json_array(), *boxes = json_array();
        g_autoptr(GPtrArray) texts = g_ptr_array_new_with_free_func(g_free);
        struct import_row row;
        ck_assert(wf_date_parse("2018-01-01", &fields.earliest) &&
                  wf_date_parse("2026-06-20", &fields.latest));
        struct page page = {
            {.fields = typed,
             .now = fields.latest * WF_DAY,
             .run = {.texts = texts, .kept = kept, .problems = problems, .boxes = boxes}}};
        wf_hours_form_read(&page, &fields, &row);
        g_autofree char *result = result_of(&page.web.run, &row);
        ck_assert_msg(g_str_equal(result, form->result), "%s from %s: %s", form->amount, form->from,
                      result);
        ck_assert((row.provider[0] != '\0') == (row.topic == IMPORT_SUPERVISION));
    }
}
END_TEST

TEST_MAIN("all");

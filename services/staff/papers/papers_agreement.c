/* The chief reader's page "How readers agree".  The exam program does the counting, and decides how sure each figure is.
 * Intake has the readers' names and the criteria's titles.  See exam/SPEC.md, "How readers agree". */
#include "papers.h"

#include "exam_report/exam_report.h"

/* The titles that these forms, or their criteria with this ID, have.  A form that is secret from the asker has no
 * criteria. */
static const char *titles_of(struct page *page, const json_t *forms, const char *criterion)
{
    const char *titles = "";
    FOR_EACH_IN (form, forms) {
        const json_t *holder = criterion ? FIRST_IN(each, json_object_get(form, "criteria"),
                                                    strcmp(wf_text_in(each, "id"), criterion) == 0)
                                         : form;
        if (!strstr(titles, wf_text_in(holder, "title")))
            titles = page_join(page, titles, " / ", wf_text_in(holder, "title"));
    }
    return titles;
}

static json_t *criteria_model(struct page *page, const json_t *rubric, const json_t *forms)
{
    json_t *rows = json_array(), *criterion = NULL;
    const char *id = NULL;
    json_object_foreach(json_object_get(rubric, "criteria"), id, criterion)
    {
        const char *label = id[0] ? titles_of(page, forms, id) : TEXT_AGREEMENT_TOTAL;
        if (!label[0])
            label = page_format_text(page, TEXT_AGREEMENT_CRITERION,
                                     {"number", wf_number(json_array_size(rows) + 1)});
        wf_append(rows, json_pack("{s:s s:o s:o}", "label", label, "same",
                                  exam_report_range(page, criterion, "same"), "near",
                                  exam_report_range(page, criterion, "near")));
    }
    return rows;
}

static const char *points_of(struct page *page, int64_t halves)
{
    return page_format(page, "%s",
                       wf_hundredths(50 * halves, TEXT_AGREEMENT_POINT, TEXT_AGREEMENT_POINTS));
}

/* The bar is drawn from the middle of a line that is 100 long, and reaches an end at the widest gap. */
static json_t *reader_model(struct page *page, const json_t *reader, const char *name,
                            int64_t widest)
{
    int64_t halves = wf_number_in(reader, "halves"), length = 25 * ABS(halves) / MAX(widest, 1);
    const char *gap = halves < 0 ? TEXT_AGREEMENT_LOWER : TEXT_AGREEMENT_HIGHER;
    json_t *row = json_pack(
        "{s:s s:s s:I s:s s:I s:I}", "name", name, "url",
        staff_url(page, "/readers/%s", wf_text_in(reader, "reader")), "papers",
        (json_int_t)wf_number_in(reader, "papers"), "certainty", wf_text_in(reader, "certainty"),
        "start", (json_int_t)(halves < 0 ? 50 - length : 50), "length", (json_int_t)length);
    wf_put_flag(row, page_format(page, "is_%s", wf_text_in(reader, "certainty")), true);
    if (json_object_get(reader, "halves"))
        wf_put_formatted(row, "gap", halves ? gap : TEXT_AGREEMENT_LEVEL,
                         {"points", points_of(page, ABS(halves))});
    return row;
}

static json_t *rubric_model(struct page *page, const json_t *rubric, const json_t *names)
{
    json_t *forms = page_keep(page, json_array()), *readers = page_keep(page, json_array());
    const json_t *counted = json_object_get(rubric, "readers"), *is_used = NULL;
    int64_t widest = wf_number_in(rubric, "widest");
    const char *form = NULL, *form_ids = "";
    json_object_foreach(json_object_get(rubric, "forms"), form, is_used)
    {
        (void)json_array_append(forms, (json_t *)papers_ask_form(page, form));
        form_ids = page_join(page, form_ids, ", ", form);
    }
    FOR_EACH_IN (reader, counted) {
        const char *name = wf_text_in(names, wf_text_in(reader, "reader"));
        if (name[0])
            wf_append(readers, reader_model(page, reader, name, widest));
    }
    const char *title = titles_of(page, forms, NULL);
    return json_pack("{s:s s:s s:s s:s s:o s:O s:b}", "form_ids", form_ids, "exam",
                     title[0] ? title : TEXT_AGREEMENT_GONE, "counted",
                     wf_number(wf_number_in(rubric, "papers")), "widest",
                     points_of(page, 2 * widest), "criteria", criteria_model(page, rubric, forms),
                     "readers", staff_sorted(page, readers, "name"), "has_others",
                     json_array_size(readers) < json_array_size(counted));
}

void papers_agreement(struct page *page)
{
    const json_t *answer =
        page_ask(page, WF_MESSAGE_EXAM_AGREEMENT_ASKED, "exam/office/report", json_object());
    if (!answer)
        return;
    const json_t *rubrics = json_object_get(answer, "rubrics"),
                 *names = papers_ask_names(page, rubrics, "readers");
    json_t *rows = page_keep(page, json_array());
    FOR_EACH_IN (rubric, rubrics)
        wf_append(rows, rubric_model(page, rubric, names));
    page_show(page, "papers_agreement.html", TEXT_AGREEMENT,
              json_pack("{s:O}", "rubrics", staff_sorted(page, rows, "exam")));
}

/* Writes the page of `endorsectl exam stats --page FILE.html`, one self-contained file of charts and tables.
 * ctl_exam_page() takes the statistics as JSON, from a score file or a running installation, and makes the model for
 * the template exam_stats.html, including all SVG coordinates.  The sections are the agreement of two readers
 * (kappa, and intraclass correlation or ICC), each reader's severity, and the "lottery": how much the pass rate
 * depends on which pair reads.  A figure that is missing is NAN here, and a dash on the page. */
#include "command_exam.h"

#include "ctl_assets.h"
#include "wf_member.h"
#include "wf_template.h"

#include <errno.h>
#include <math.h>
#include <stdio.h>
#include <string.h>

/* The plot area of every chart, in units of its viewBox. */
enum { LEFT = 160, WIDTH = 520, ROW = 28, BAR = 16, BELOW = 26 };
enum { CHART_NAME = 20, CHART_READER = 8 }; /* letters of a name that have room beside a chart */
static const char undefined[] = "\u2013";   /* an en dash */
static const double coefficient_min = -.2;  /* what lies below is drawn at the edge */

static double number_of(const json_t *line, const char *name)
{
    const json_t *value = json_object_get(line, name);
    return json_is_number(value) ? json_number_value(value) : NAN;
}

enum figure { WHOLE, PERCENT, SIGNED_2, SIGNED_3, PLAIN_2, PLAIN_3 };

static void model_figure(json_t *model, const char *name, double value, enum figure figure)
{
    char text[48];
    int decimals = figure <= PERCENT ? 0 : figure == SIGNED_3 || figure == PLAIN_3 ? 3 : 2;
    if ((figure == SIGNED_2 || figure == SIGNED_3) && value != 0)
        (void)snprintf(text, sizeof text, "%+.*f", decimals, value);
    else
        (void)snprintf(text, sizeof text, "%.*f%s", decimals, value, figure == PERCENT ? " %" : "");
    wf_put_text(model, name, isnan(value) ? undefined : text);
}

static void model_span(json_t *model, const char *name, double min, double max)
{
    wf_put_text(model, name,
                isnan(min) || isnan(max) ? undefined : ctl_format("%.2f to %.2f", min, max));
}

/* Returns the x coordinate of `value` on an axis from `min` to `max`.  A value outside that range is drawn at the
 * edge. */
static int64_t plot_x(double value, double min, double max)
{
    double share = (value - min) / (max - min);
    return LEFT + (int64_t)lround(WIDTH * fmin(1, fmax(0, share)));
}

static void add_mark(json_t *marks, double value, double min, double max, enum figure figure,
                     int64_t bottom)
{
    json_t *mark = json_object();
    wf_put_number(mark, "x", plot_x(value, min, max));
    wf_put_number(mark, "bottom", bottom);
    wf_put_number(mark, "label_y", bottom + 18);
    wf_put_text(mark, "kind", fabs(value) < 1e-9 ? "zero" : "grid");
    model_figure(mark, "text", value, figure);
    wf_append(marks, mark);
}

static void position_row(json_t *model, size_t number)
{
    int64_t top = (int64_t)number * ROW + 4;
    wf_put_number(model, "y", top);
    wf_put_number(model, "text_y", top + 13);
    wf_put_number(model, "middle_y", top + BAR / 2);
}

/* ---- agreement ---- */

static void add_coefficients(json_t *row, const json_t *line, int64_t top)
{
    double kappa = number_of(line, "kappa_quadratic"), icc = number_of(line, "icc_1_1");
    double min = number_of(line, "icc_1_1_least"), max = number_of(line, "icc_1_1_most");
    model_figure(row, "kappa_linear", number_of(line, "kappa_linear"), PLAIN_3);
    model_figure(row, "kappa_quadratic", kappa, PLAIN_3);
    model_figure(row, "icc_1_1", icc, PLAIN_3);
    model_span(row, "icc_1_1_interval", min, max);
    model_figure(row, "icc_1_2", number_of(line, "icc_1_2"), PLAIN_3);
    model_figure(row, "smd", number_of(line, "smd"), SIGNED_3);
    bool is_defined = !isnan(kappa) && !isnan(icc) && !isnan(min) && !isnan(max);
    wf_put_flag(row, "sure", is_defined);
    if (!is_defined)
        return;
    wf_put_number(row, "kappa_x", plot_x(kappa, coefficient_min, 1));
    wf_put_number(row, "kappa_y", top + 1);
    wf_put_number(row, "icc_x", plot_x(icc, coefficient_min, 1));
    wf_put_number(row, "icc_least_x", plot_x(min, coefficient_min, 1));
    wf_put_number(row, "icc_most_x", plot_x(max, coefficient_min, 1));
    wf_put_number(row, "icc_y", top + 13);
}

static json_t *agreement_row(const json_t *line, size_t number)
{
    json_t *row = json_object();
    char label[128];
    double exact = number_of(line, "exact"), adjacent = number_of(line, "adjacent");
    bool few = wf_flag_in(line, "few");
    const char *score = json_string_value(json_object_get(line, "score"));
    int letters = (int)strcspn(score, "0123456789");
    const char *form = json_string_value(json_object_get(line, "form"));
    if (form)
        (void)snprintf(label, sizeof label, "%s, %.*s %s", form, letters, score, score + letters);
    else
        (void)snprintf(label, sizeof label, "Set %d, %.*s %s", (int)wf_number_in(line, "set"),
                       letters, score, score + letters);
    position_row(row, number);
    wf_put_text(row, "label", label);
    /* To save room, a chart names a form only once, next to its total. */
    if (form && score[letters])
        (void)snprintf(label, sizeof label, "%.*s %s", letters, score, score + letters);
    else if (form)
        (void)snprintf(label, sizeof label, "%.*s%s", CHART_NAME, form,
                       strlen(form) > CHART_NAME ? "\u2026" : "");
    wf_put_text(row, "chart_label", label);
    wf_put_flag(row, "few", few);
    wf_put_text(row, "why_not", few ? "too few readings" : "not defined by these readings");
    wf_put_number(row, "n", wf_number_in(line, "n"));
    wf_put_number(row, "exact_count", wf_number_in(line, "exact_count"));
    wf_put_number(row, "adjacent_count", wf_number_in(line, "adjacent_count"));
    if (!few) {
        wf_put_number(row, "exact_w", plot_x(exact, 0, 1) - LEFT);
        wf_put_number(row, "adjacent_w", plot_x(adjacent, 0, 1) - LEFT);
        model_figure(row, "exact", 100 * exact, WHOLE);
    }
    add_coefficients(row, line, (int64_t)number * ROW + 4);
    return row;
}

static void add_agreement(json_t *model, const json_t *lines)
{
    static const double coefficients[] = {0, .5, .75, .9, 1};
    json_t *rows = json_array(), *marks = json_array();
    bool few = false;
    for (size_t i = 0; i < json_array_size(lines); i++) {
        json_t *row = agreement_row(json_array_get(lines, i), i);
        few = few || wf_flag_in(row, "few");
        wf_append(rows, row);
    }
    int64_t bottom = (int64_t)json_array_size(lines) * ROW;
    for (size_t i = 0; i < sizeof coefficients / sizeof *coefficients; i++)
        add_mark(marks, coefficients[i], coefficient_min, 1, PLAIN_2, bottom);
    wf_put_flag(model, "agreement_any", bottom > 0);
    wf_put_flag(model, "few_any", few);
    wf_put_number(model, "height", bottom + BELOW);
    wf_put(model, "rows", rows);
    wf_put(model, "marks", marks);
}

/* Percent, under the bars and the ranges. */
static void add_shares(json_t *model, size_t rows)
{
    json_t *shares = json_array();
    for (int percent = 0; percent <= 100; percent += 25)
        add_mark(shares, percent, 0, 100, PERCENT, (int64_t)rows * ROW);
    wf_put(model, "shares", shares);
}

/* ---- severity and lottery ---- */

static double widest(const json_t *lines)
{
    double max = .1;
    FOR_EACH_IN (line, lines) {
        max = fmax(max, fmax(fabs(number_of(line, "least")), fabs(number_of(line, "most"))));
    }
    return max;
}

/* Labels a reader: by number in a score file, and by random name in a running installation. */
static void name_reader(json_t *row, const json_t *line)
{
    const json_t *reader = json_object_get(line, "reader");
    const char *form = json_string_value(json_object_get(line, "form"));
    char text[128];
    if (json_is_integer(reader))
        (void)snprintf(text, sizeof text, "%lld", (long long)json_integer_value(reader));
    else
        (void)snprintf(text, sizeof text, "%.*s\u2026", CHART_READER, json_string_value(reader));
    wf_put_text(row, "reader", text);
    if (form)
        (void)snprintf(text, sizeof text, "%s, %s", json_string_value(reader), form);
    wf_put_text(row, "reader_name", text);
}

static void add_severity(json_t *model, const json_t *lines)
{
    json_t *rows = json_array(), *marks = json_array();
    double max = widest(lines);
    for (size_t i = 0; i < json_array_size(lines); i++) {
        const json_t *line = json_array_get(lines, i);
        json_t *row = json_object();
        position_row(row, i);
        name_reader(row, line);
        wf_put_number(row, "n", wf_number_in(line, "n"));
        wf_put_number(row, "x", plot_x(number_of(line, "severity"), -max, max));
        wf_put_number(row, "least_x", plot_x(number_of(line, "least"), -max, max));
        wf_put_number(row, "most_x", plot_x(number_of(line, "most"), -max, max));
        model_figure(row, "severity_text", number_of(line, "severity"), SIGNED_2);
        model_span(row, "interval", number_of(line, "least"), number_of(line, "most"));
        wf_append(rows, row);
    }
    int64_t bottom = (int64_t)json_array_size(lines) * ROW;
    for (int i = -2; i <= 2; i++)
        add_mark(marks, max * i / 2, -max, max, SIGNED_2, bottom);
    wf_put_flag(model, "severity_any", bottom > 0);
    wf_put_number(model, "severity_height", bottom + BELOW);
    wf_put(model, "severity", rows);
    wf_put(model, "severity_marks", marks);
}

static void add_draw(json_t *rows, const json_t *value, const char *name, const char *label)
{
    const json_t *line = json_object_get(value, name);
    double min = number_of(line, "pass_rate_least"), max = number_of(line, "pass_rate_most");
    if (!line)
        return;
    json_t *row = json_object();
    position_row(row, json_array_size(rows) + 1);
    wf_put_text(row, "label", label);
    wf_put_number(row, "least_x", plot_x(min, 0, 1));
    wf_put_number(row, "most_x", plot_x(max, 0, 1));
    wf_put_text(row, "sentence",
                ctl_format("%s: %.1f %% to %.1f %% pass, with a standard deviation of %.1f points.",
                           label, 100 * min, 100 * max,
                           100 * number_of(line, "pass_rate_deviation")));
    wf_append(rows, row);
}

static void add_lottery(json_t *model, const json_t *value)
{
    json_t *rows = json_array();
    add_draw(rows, value, "lottery", "Any pair");
    add_draw(rows, value, "lottery_severe_with_lenient", "Severe with lenient");
    wf_put_flag(model, "lottery_any", json_array_size(rows) > 0);
    wf_put(model, "lottery", rows);
}

/* ---- intraclass correlations of a crossed table ---- */

static void add_icc(json_t *model, const json_t *icc)
{
    static const char *const names[][2] = {{"icc_1_1", "ICC(1,1)"}, {"icc_2_1", "ICC(2,1)"},
                                           {"icc_3_1", "ICC(3,1)"}, {"icc_1_k", "ICC(1,k)"},
                                           {"icc_2_k", "ICC(2,k)"}, {"icc_3_k", "ICC(3,k)"}};
    json_t *rows = json_array();
    for (size_t i = 0; icc && i < sizeof names / sizeof *names; i++) {
        char min[32], max[32];
        json_t *row = json_object();
        (void)snprintf(min, sizeof min, "%s_least", names[i][0]);
        (void)snprintf(max, sizeof max, "%s_most", names[i][0]);
        wf_put_text(row, "label", names[i][1]);
        model_figure(row, "value", number_of(icc, names[i][0]), PLAIN_3);
        model_span(row, "interval", number_of(icc, min), number_of(icc, max));
        wf_append(rows, row);
    }
    wf_put_flag(model, "icc_any", json_array_size(rows) > 0);
    wf_put(model, "icc", rows);
}

/* ---- the forms of a running installation ---- */

static json_t *form_row(const json_t *form)
{
    static const char *const counts[] = {"papers", "third_read", "committees", "passed"};
    const json_t *blindness = json_object_get(form, "blindness");
    const json_t *anonymity = json_object_get(form, "anonymity");
    json_t *row = json_object();
    wf_put_text(row, "label",
                ctl_format("%s, %s", wf_text_in(form, "form"), wf_text_in(form, "language")));
    for (size_t i = 0; i < sizeof counts / sizeof *counts; i++)
        wf_put_number(row, counts[i], wf_number_in(form, counts[i]));
    wf_put_text(row, "answers",
                ctl_format("%lld / %lld / %lld", (long long)wf_number_in(blindness, "no"),
                           (long long)wf_number_in(blindness, "suspect"),
                           (long long)wf_number_in(blindness, "yes")));
    model_figure(row, "index", number_of(blindness, "index"), PLAIN_2);
    model_span(row, "known_interval", number_of(blindness, "known_least"),
               number_of(blindness, "known_most"));
    wf_put_number(row, "k", wf_number_in(anonymity, "k"));
    wf_put_number(row, "k_pooled", wf_number_in(anonymity, "k_pooled"));
    wf_put_text(row, "k_few", wf_flag_in(anonymity, "few") ? " (too few)" : "");
    return row;
}

static void add_forms(json_t *model, const json_t *forms)
{
    json_t *rows = json_array();
    for (size_t i = 0; i < json_array_size(forms); i++)
        wf_append(rows, form_row(json_array_get(forms, i)));
    wf_put_flag(model, "forms_any", json_array_size(rows) > 0);
    wf_put(model, "forms", rows);
}

/* ---- the page ---- */

static void add_lead(json_t *model, const json_t *value)
{
    char text[160];
    const json_t *readers = json_object_get(value, "readers");
    const json_t *forms = json_object_get(value, "forms");
    if (forms)
        (void)snprintf(text, sizeof text, "Released papers: %lld.",
                       (long long)wf_number_in(value, "papers"));
    else if (readers)
        (void)snprintf(text, sizeof text, "%lld papers, each read by all of %lld readers.",
                       (long long)wf_number_in(value, "exams"),
                       (long long)json_integer_value(readers));
    else
        (void)snprintf(text, sizeof text, "%lld papers on file.",
                       (long long)wf_number_in(value, "rows"));
    wf_put_text(model, "lead", text);
}

static json_t *page_model(const json_t *value)
{
    json_t *model = json_object();
    struct wf_bytes style = wf_asset_bytes(ctl_assets, "style.css");
    wf_put(model, "style", json_stringn((const char *)style.data, style.length));
    add_lead(model, value);
    wf_put_number(model, "few_below", wf_number_in(value, "few_below"));
    add_shares(model, json_array_size(json_object_get(value, "agreement")));
    add_agreement(model, json_object_get(value, "agreement"));
    add_severity(model, json_object_get(value, "severity"));
    add_lottery(model, value);
    add_icc(model, json_object_get(value, "icc"));
    add_forms(model, json_object_get(value, "forms"));
    wf_put_flag(model, "nothing",
                json_array_size(json_object_get(value, "agreement")) == 0 &&
                    json_array_size(json_object_get(value, "severity")) == 0);
    return model;
}

int ctl_exam_page(const json_t *value, const char *path, struct wf_error *error)
{
    struct wf_buffer html = {0};
    json_auto_t *model = page_model(value);
    int result =
        wf_template_render(wf_asset_bytes(ctl_assets, "exam_stats.html"), model, &html, error);
    FILE *file = result ? NULL : fopen(path, "we");
    if (!result &&
        (!file || fwrite(html.data, 1, html.length, file) != html.length || fclose(file) != 0))
        result = wf_fail(error, WF_INVALID, "Cannot write %s: %s.", path, strerror(errno));
    wf_buffer_fini(&html);
    return result;
}

/* Shows the rows of a spreadsheet as they were understood, and saves them as an application's trainings or a
 * renewal's hours.  apply_columns.c has turned each cell into a form field, such as "day7".  Nothing is stored in
 * between: the cells travel in the form, and every row is judged again whenever it is sent.  judge() takes one row,
 * and leaves it out (a total, or a "twin" of a known entry), asks about it (complain, doubt), or finds it ready.
 * Questions such as the order of day and month are asked once for all rows.  Rows are saved only when no question is
 * open.  finish_row() asks about a row that may replace an entry which the sheet lacks. */
#include "apply_trainings.h"

#include "import_reading.h"
#include "import_typed.h"
#include "renew.h"
#include "wf_hours.h"
#include "wf_locale.h"
#include "wf_names.h"
#include "wf_payload.h"
#include "wf_titles.h"

#include "apply_texts.def"
#include "apply_trainings_texts.def"
#include "renew_texts.def"

enum { ROWS_MAX = 300 };
enum { HOURS_USUAL_OF_UNITS = 1200 /* one answer covers all CEUs, and may not fit each row */ };
enum { SUPERVISORS_MAX = 10 /* each may become a record and a question for the coordinator */ };
enum { ROOM_LITTLE = 20 /* entries: from here on, the page says how many are left */ };

struct paste {
    struct visit *visit;
    struct renewal *renewal; /* the visit's, or NULL */
    json_t *known;           /* the entries on record, and then the rows that will be added */
    json_t *listed; /* has the IDs of the entries that a row repeats, overlaps, or may replace */
    json_t *topics; /* the choices */
    json_t *supervisor_questions; /* a question for each supervisor of the rows */
    enum wf_day_order dates;
    int64_t room;
    struct wf_hours hours;
    bool lacks_order, lacks_unit, lacks_topic;
    bool has_come_again;  /* a row repeats an entry on record */
    struct wf_range days; /* of the row, once it has a "completedOn" */
    struct wf_typed day;  /* what the reader says of them */
    const char *number;   /* of the row that is being read */
    json_t *row, *data;   /* as it is shown, and as it is sent */
};

static const char *field_name(const struct paste *paste, const char *cell)
{
    return page_format(paste->visit->page, "%s%s", cell, paste->number);
}

static const char *cell_of(const struct paste *paste, const char *cell)
{
    struct page *page = paste->visit->page;
    char *text = g_strstrip(g_strdup(page_field(page, field_name(paste, cell))));
    return page_own(page,
                    strcmp(cell, "description") == 0 ? text : g_strdelimit(text, "\t\n", ' '));
}

static void complain(struct paste *paste, const char *cell, const char *sentence)
{
    struct visit *visit = paste->visit;
    page_problem(visit->page, field_name(paste, cell),
                 page_format_text(visit->page, apply_in(visit, TEXT_ROW_SAYS),
                                  {"row", paste->number}, {"sentence", apply_in(visit, sentence)}));
    wf_put_flag(paste->row, "is_open", true);
}

/* Asks the applicant to confirm a doubtful row.  One checkbox answers all of a row's doubts, and it
 * is shown as long as the row has one.  The row's "yes" is the box's value. */
static void doubt(struct paste *paste, const char *question)
{
    wf_put_flag(paste->row, "is_doubted", true);
    if (strcmp(cell_of(paste, "sure"), wf_text_in(paste->row, "yes")) != 0)
        complain(paste, "sure", question);
}

/* ---- the cells ---- */

/* As in an import, a date that can be read only one way settles the order, unless another contradicts it. */
static void survey_dates(struct paste *paste, const json_t *numbers)
{
    const char *answer = page_field(paste->visit->page, "dates");
    bool seen[WF_DAY_FIRST + 1] = {false};
    FOR_EACH_IN (number, numbers) {
        paste->number = json_string_value(number);
        seen[wf_day_order_of(cell_of(paste, "day"))] = true;
        seen[wf_day_order_of(cell_of(paste, "began"))] = true;
    }
    if (answer[0])
        paste->dates = strcmp(answer, "day") == 0 ? WF_DAY_FIRST : WF_MONTH_FIRST;
    else if (seen[WF_MONTH_FIRST] != seen[WF_DAY_FIRST])
        paste->dates = seen[WF_DAY_FIRST] ? WF_DAY_FIRST : WF_MONTH_FIRST;
}

/* If the cell's day and month could be swapped, puts both readings into the model as the example for the question
 * about their order.  It does not if other dates have settled the order. */
static void ask_order(struct paste *paste, const char *cell)
{
    struct visit *visit = paste->visit;
    const char *locale = visit->page->web.locale;
    struct wf_typed typed =
        wf_typed_written_days(cell, WF_ORDER_UNKNOWN, page_days(visit->page, WF_ANY_DAY), NULL);
    struct wf_range days = typed.readings[0], other = typed.readings[1];
    if (typed.is_ambiguous && (!paste->dates || page_field(visit->page, "dates")[0])) {
        bool shows_last = days.last != other.last;
        wf_put(visit->model, "order",
               json_pack("{s:s s:s s:s}", "cell", cell, "month_first",
                         wf_day(locale, shows_last ? days.last : days.first), "day_first",
                         wf_day(locale, shows_last ? other.last : other.first)));
    }
}

/* A problem is noted here.  A question waits until it is clear that the row will be added. */
static struct wf_typed read_days(struct paste *paste, const char *cell)
{
    struct visit *visit = paste->visit;
    struct wf_plausible_days plausible = page_days(visit->page, WF_CAREER);
    plausible.last = visit->today;
    struct wf_typed typed = wf_typed_written_days(cell_of(paste, cell), paste->dates, plausible,
                                                  visit->page->web.locale);
    paste->lacks_order |= typed.is_ambiguous;
    if (typed.verdict == WF_TYPED_PROBLEM && !typed.is_ambiguous)
        complain(paste, cell, typed.days.first == WF_NO_DATE ? TEXT_ROW_NO_DAY : typed.sentence);
    return typed;
}

/* Sets "fromOn" and "untilOn" for a renewal, which keeps all the days of a row.  The cell "began" can give the first
 * day.  As on the renewal's form, a month lasts to its end, or through today. */
static void keep_days(struct paste *paste, struct wf_range days)
{
    struct visit *visit = paste->visit;
    struct wf_typed began = cell_of(paste, "began")[0] ? read_days(paste, "began") : paste->day;
    if (wf_flag_in(paste->data, "monthOnly"))
        days.last = MIN(wf_date_add_months(days.first, 1) - 1, visit->today);
    if (began.is_ambiguous) {
        ask_order(paste, cell_of(paste, "began"));
        (void)json_object_del(paste->data, "completedOn");
    } else if (began.verdict != WF_TYPED_PROBLEM && began.days.first > days.last) {
        complain(paste, "began", TEXT_RENEW_REVERSED);
    } else if (began.verdict != WF_TYPED_PROBLEM) {
        days.first = began.days.first;
    }
    paste->days = days;
    wf_put_text(paste->data, "fromOn", apply_iso(visit, days.first));
    wf_put_text(paste->data, "untilOn", apply_iso(visit, days.last));
    wf_put_flag(paste->row, "is_span",
                strcmp(wf_text_in(paste->data, "fromOn"), wf_text_in(paste->data, "completedOn")) <
                    0);
}

/* A training of several days was completed on the last. */
static void read_day(struct paste *paste)
{
    ask_order(paste, cell_of(paste, "day"));
    paste->day = read_days(paste, "day");
    paste->days = paste->day.days;
    if (paste->day.verdict == WF_TYPED_PROBLEM)
        return;
    if (paste->day.is_month)
        wf_put_flag(paste->data, "monthOnly", true);
    wf_put_text(paste->data, "completedOn", apply_iso(paste->visit, paste->days.last));
    if (paste->renewal)
        keep_days(paste, paste->days);
}

int32_t apply_units_in(const char *cell)
{
    size_t length = strspn(cell, "0123456789.,/ ");
    g_autofree char *number = g_strndup(cell, length), *words = import_words(cell + length);
    return import_is_units(words) && !strpbrk(words, "0123456789")
               ? wf_typed_hours(number, (struct wf_plausible_hours){}, NULL).hundredths
               : 0;
}

/* Only the certificate says whether a CEU is one hour or ten.  0: the applicant has not said it yet. */
static int32_t hours_of_units(struct paste *paste, int32_t units)
{
    struct visit *visit = paste->visit;
    const char *answer = page_field(visit->page, "unit");
    if (!json_object_get(visit->model, "units"))
        wf_put(visit->model, "units",
               json_pack("{s:s s:s s:s}", "cell", cell_of(paste, "hours"), "tenfold",
                         apply_hours_words(visit, 10 * (int64_t)units), "same",
                         apply_hours_words(visit, units)));
    return strcmp(answer, "10") == 0 ? 10 * units : strcmp(answer, "1") == 0 ? units : 0;
}

static void read_hours(struct paste *paste)
{
    const char *cell = cell_of(paste, "hours"), *locale = paste->visit->page->web.locale;
    int32_t units = apply_units_in(cell), of_units = units ? hours_of_units(paste, units) : 0;
    if (units && !of_units) {
        paste->lacks_unit = true;
        return;
    }
    /* The questions come later, with the row's topic. */
    struct wf_typed typed =
        units ? wf_typed_judge_hours(of_units, (struct wf_plausible_hours){}, locale)
              : wf_typed_hours(cell, (struct wf_plausible_hours){}, locale);
    int32_t hundredths = typed.hundredths;
    if (typed.verdict == WF_TYPED_PROBLEM) {
        complain(paste, "hours", typed.sentence);
        return;
    }
    wf_put_number(paste->data, "hoursHundredths", hundredths);
    wf_put_text(paste->row, "amount", apply_hours_words(paste->visit, hundredths));
}

static void read_words(struct paste *paste, const char *cell, size_t max)
{
    if (strlen(cell_of(paste, cell)) > max)
        complain(paste, cell, TEXT_ROW_TOO_LONG);
    wf_put_optional(paste->data, cell, cell_of(paste, cell));
}

/* The choice that the row's own words name, or NULL.  *read is IMPORT_NO_TOPIC if they leave a doubt. */
static const json_t *topic_from_words(struct paste *paste, enum import_topic *read)
{
    static const char *const codes[IMPORT_TOPIC_COUNT] = {
        [IMPORT_DIVERSITY] = "TRAINING_DEI", [IMPORT_PROVIDING] = "TRAINING_GIVING_RSC"};
    const char *said = cell_of(paste, "said"), *title = cell_of(paste, "title");
    const json_t *by_label = wf_array_find(paste->topics, "label", said);
    *read = import_pasted_topic(said, title);
    if (!paste->renewal)
        return codes[*read] ? wf_array_find(paste->topics, "value", codes[*read]) : by_label;
    enum import_topic kind = import_pasted_kind(said, title);
    if (!kind && *read == IMPORT_NO_TOPIC && by_label == json_array_get(paste->topics, 0))
        return NULL; /* It is called a training, but its title suggests a special topic. */
    return by_label ? by_label : wf_array_find(paste->topics, "value", import_topic_name(kind));
}

/* Takes the row's topic from the first of these that applies:
 *   1. The applicant's choice for this row, or else the row's own words.
 *   2. A question about this row, if its words leave a doubt, because the rules count some topics apart.
 *   3. In a renewal, the one answer for all rows without a title, which may as well be supervision.
 *   4. The one answer for all other rows, by default the first topic. */
static void read_topic(struct paste *paste)
{
    struct visit *visit = paste->visit;
    enum import_topic read = IMPORT_NO_TOPIC;
    const json_t *from_words = topic_from_words(paste, &read),
                 *topic = wf_array_find(paste->topics, "value", cell_of(paste, "topic"));
    topic = topic ? topic : from_words;
    wf_put_flag(paste->row, "own_topic", topic != NULL);
    if (!topic && read == IMPORT_NO_TOPIC) {
        complain(paste, "topic", paste->renewal ? TEXT_ROW_WHICH_KIND : TEXT_ROW_OWN_TOPIC);
    } else if (!topic && paste->renewal && !cell_of(paste, "title")[0]) {
        topic = wf_array_find(paste->topics, "value", page_field(visit->page, "untitled"));
        paste->lacks_topic |= !topic;
        wf_put_flag(visit->model, "asks_untitled", true);
    } else if (!topic) {
        topic = wf_array_find(paste->topics, "value", page_field(visit->page, "topic"));
        topic = topic ? topic : json_array_get(paste->topics, 0);
        wf_put_flag(visit->model, "asks_topic", true);
    }
    wf_put_optional(paste->data, "topic", wf_text_in(topic, "value"));
    wf_put_text(paste->row, "topic_words", wf_text_in(topic, "label"));
    if (wf_flag_in(topic, "is_supervision")) {
        wf_put_flag(paste->data, "is_supervision", true);
        wf_put_flag(paste->row, "is_supervision", true);
    }
}

/* Finds or adds the question of who the supervisor `name` is; NULL if there are too many.  One question covers all
 * rows with that name, whatever titles it has.  It proposes the one supervisor whom the person has named so before. */
static json_t *question_about(struct paste *paste, const char *name)
{
    struct visit *visit = paste->visit;
    struct page *page = visit->page;
    const char *suffix =
        apply_id_for(visit, page_own(page, g_utf8_casefold(name, -1)), "") + strlen("P");
    json_t *question = wf_array_find(paste->supervisor_questions, "suffix", suffix);
    FOR_EACH_IN (other, paste->supervisor_questions) {
        if (!question && wf_names_differ_only_in_titles(name, wf_text_in(other, "as_written")))
            question = other;
    }
    if (question || json_array_size(paste->supervisor_questions) > SUPERVISORS_MAX)
        return question;
    question = json_pack("{s:s s:s}", "suffix", suffix, "as_written", name);
    wf_append(paste->supervisor_questions, question);
    renew_propose_supervisor(paste->renewal, name, suffix);
    wf_put(question, "who", json_incref(renew_read_supervisor(paste->renewal, suffix)));
    wf_put(question, "fields", apply_supervisor_fields(visit, suffix));
    return question;
}

/* In a row of supervision, the column of presenters has the supervisor.  Peers need none. */
static void read_supervisor(struct paste *paste)
{
    const char *name = cell_of(paste, "presenter");
    if (!name[0] && strcmp(wf_text_in(paste->data, "topic"), import_topic_name(IMPORT_PEER)) == 0)
        return;
    const char *id = wf_text_in(json_object_get(question_about(paste, name), "who"), "id");
    wf_put_optional(paste->data, "providerId", id);
    wf_put_flag(paste->row, "lacks_supervisor", !id[0]);
}

/* ---- a row ---- */

static bool has_same(const json_t *one, const json_t *other, const char *name)
{
    return json_equal(json_object_get(one, name), json_object_get(other, name));
}

static bool shares_a_day(const json_t *one, const json_t *data)
{
    if (!json_object_get(data, "fromOn"))
        return json_object_get(one, "topic") && has_same(one, data, "completedOn");
    return strcmp(wf_text_in(one, "fromOn"), wf_text_in(data, "untilOn")) <= 0 &&
           strcmp(wf_text_in(data, "fromOn"), wf_text_in(one, "untilOn")) <= 0;
}

/* Rows of a renewal may lack a title, so the presenter or supervisor tells them apart too. */
static const char *id_of(struct paste *paste)
{
    struct page *page = paste->visit->page;
    const char *words = cell_of(paste, "title");
    char plain[WF_MAX_training_added_title + 1];
    import_plain(paste->renewal ? page_join(page, words, " ", cell_of(paste, "presenter")) : words,
                 plain, sizeof plain);
    const char *figures = page_format(page, "%s %d", wf_text_in(paste->data, "completedOn"),
                                      (int)wf_number_in(paste->data, "hoursHundredths"));
    return page_format(page, "%s%s", paste->renewal ? RENEW_OWN : "",
                       apply_id_for(paste->visit, plain, figures) + strlen("P-"));
}

/* Gives the row its "entryId", and returns the known entry that it repeats, or NULL.  A twin has the same ID, or the
 * same day, hours, and title; one that is not removed is preferred.  The ID is a hash of the row, so the twin is
 * found even after it was edited. */
static const json_t *find_twin(struct paste *paste)
{
    json_t *data = paste->data;
    const json_t *twin = NULL;
    wf_put_text(data, "entryId", id_of(paste));
    FOR_EACH_IN (one, paste->known) {
        bool is_same = shares_a_day(one, data) && has_same(one, data, "hoursHundredths") &&
                       (has_same(one, data, "completedOn") || has_same(one, data, "fromOn")) &&
                       wf_text_in(one, "title")[0] && wf_text_in(data, "title")[0] &&
                       apply_titles_fit(one, data);
        if ((is_same || has_same(one, data, "entryId")) && (!twin || wf_flag_in(twin, "dropped")))
            twin = one;
    }
    return twin;
}

static bool is_alike(const json_t *one, const json_t *data)
{
    bool is_supervision = wf_flag_in(data, "is_supervision");
    return shares_a_day(one, data) && !wf_flag_in(one, "dropped") &&
           wf_flag_in(one, "is_supervision") == is_supervision &&
           (is_supervision ||
            !wf_titles_plainly_differ(wf_text_in(one, "title"), wf_text_in(data, "title")));
}

static void note_listed(const struct paste *paste, const json_t *entry)
{
    wf_put_flag(paste->listed, wf_text_in(entry, "entryId"), true);
}

static void note_overlapped(const struct paste *paste)
{
    FOR_EACH_IN (one, paste->known) {
        if (json_object_get(paste->data, "completedOn") && is_alike(one, paste->data))
            note_listed(paste, one);
    }
}

/* A row that corrects an entry is to be left out, and still stands for that entry.  Only its day and title are read. */
static void note_skipped(const struct paste *paste)
{
    struct wf_typed day = wf_typed_written_days(cell_of(paste, "day"), paste->dates,
                                                page_days(paste->visit->page, WF_ANY_DAY), NULL);
    if (day.verdict == WF_TYPED_PROBLEM)
        return;
    const char *first = apply_iso(paste->visit, day.days.first),
               *last = apply_iso(paste->visit, day.days.last);
    FOR_EACH_IN (one, paste->known) {
        if ((strcmp(wf_text_in(one, "fromOn"), first) == 0 ||
             strcmp(wf_text_in(one, "completedOn"), last) == 0) &&
            !wf_titles_plainly_differ(wf_text_in(one, "title"), cell_of(paste, "title")))
            note_listed(paste, one);
    }
}

static const char *day_in(struct page *page, const json_t *entry, const char *name)
{
    wf_date day = WF_NO_DATE;
    return wf_date_parse(wf_text_in(entry, name), &day)
               ? page_format(page, "%s", wf_day(page->web.locale, day))
               : "";
}

static struct wf_hours_mark mark_of(const json_t *entry)
{
    return (struct wf_hours_mark){wf_flag_in(entry, "is_supervision"), wf_text_in(entry, "title"),
                                  wf_text_in(entry, "providerId")};
}

/* A sheet that repeats entries has come again.  Returns an entry that it lacks now, and that the row may replace. */
static const json_t *find_replaced(const struct paste *paste)
{
    const json_t *data = paste->data;
    const char *kind = wf_flag_in(data, "is_supervision") ? "rsc" : "training";
    if (!paste->has_come_again || wf_flag_in(paste->row, "lacks_supervisor"))
        return NULL;
    return FIRST_IN(
        one, paste->known,
        strcmp(wf_text_in(one, "kind_of_entry"), kind) == 0 && !wf_flag_in(one, "dropped") &&
            has_same(one, data, "hoursHundredths") &&
            !json_object_get(paste->listed, wf_text_in(one, "entryId")) &&
            wf_hours_may_replace(mark_of(data), mark_of(one), has_same(one, data, "completedOn")));
}

/* Adds the title, hours, and days of the entry or earlier row that this one may repeat, and how to correct an entry. */
static const char *question_of_repeat(const struct paste *paste, const char *question,
                                      const json_t *alike)
{
    struct visit *visit = paste->visit;
    struct page *page = visit->page;
    const char *first = day_in(page, alike, "fromOn"),
               *last = day_in(page, alike, first[0] ? "untilOn" : "completedOn");
    const char *figures =
        page_join(page, apply_hours_words(visit, wf_number_in(alike, "hoursHundredths")), ", ",
                  page_join(page, first, " – ", strcmp(first, last) == 0 ? "" : last));
    const char *named = page_format(page, "%s (%s)", apply_in(visit, question),
                                    page_join(page, wf_text_in(alike, "title"), ": ", figures));
    return json_object_get(alike, "kind_of_entry")
               ? page_join(page, named, " ", apply_in(visit, TEXT_ROW_HOW_TO_CORRECT))
               : named;
}

/* The sentence for a row that has a twin.  A twin without "kind_of_entry" is an earlier row of this sheet, and any
 * other is noted as repeated. */
static const char *why_not_again(struct paste *paste, const json_t *twin)
{
    if (!json_object_get(twin, "kind_of_entry"))
        return TEXT_ROW_REPEATS;
    note_listed(paste, twin);
    paste->has_come_again = true;
    return paste->renewal ? TEXT_ROW_AMONG_HOURS : TEXT_ROW_ENTERED;
}

/* Asks now about what the person's record would refuse, since by then other rows would be saved.  Returns why the
 * row is not added, or NULL. */
static const char *judge_for_renewal(struct paste *paste)
{
    const json_t *data = paste->data;
    wf_date since = renew_hours_from(paste->renewal);
    if (paste->days.first < since)
        complain(paste, cell_of(paste, "began")[0] ? "began" : "day",
                 renew_format_since(paste->renewal, TEXT_RENEW_TOO_EARLY));
    const json_t *other =
        FIRST_IN(one, paste->known, has_same(one, data, "providerId") && shares_a_day(one, data));
    if (other && has_same(other, data, "fromOn") && has_same(other, data, "hoursHundredths"))
        return why_not_again(paste, other);
    if (other)
        complain(paste, "day",
                 json_object_get(other, "kind_of_entry")
                     ? question_of_repeat(paste, TEXT_ROW_OVERLAPS, other)
                     : TEXT_RENEW_OVERLAP);
    return NULL;
}

static bool is_required(const struct paste *paste, const char *code)
{
    return wf_number_in(apply_requirement(paste->visit, code), "needed") > 0;
}

/* NULL if it counts. */
static const char *why_uncounted(const struct paste *paste)
{
    const char *topic = wf_text_in(paste->data, "topic");
    struct visit *visit = paste->visit;
    wf_date year_ago = wf_date_add_months(visit->today, -12);
    if (paste->renewal)
        return NULL;
    if (is_required(paste, "recent-training"))
        return strcmp(wf_text_in(paste->data, "completedOn"), apply_iso(visit, year_ago)) >= 0
                   ? NULL
                   : page_format_text(visit->page, apply_in(visit, TEXT_ROW_TOO_OLD),
                                      {"date", wf_day(visit->page->web.locale, year_ago)});
    return is_required(paste, "training") ||
                   (strcmp(topic, "TRAINING_DEI") == 0 &&
                    is_required(paste, "training-diversity")) ||
                   (strcmp(topic, "TRAINING_GIVING_RSC") == 0 &&
                    is_required(paste, "training-giving-rsc"))
               ? NULL
               : TEXT_ROW_NOT_ASKED;
}

/* Whether the row is no training, but a sum, a year that heads a group, a repeated heading, or a caption. */
static bool is_total(const struct paste *paste)
{
    const char *day = cell_of(paste, "day"), *title = cell_of(paste, "title");
    g_autofree char *both = g_strconcat(day, " ", title, NULL);
    g_autofree char *words = import_words(g_strdelimit(both, "0123456789", ' '));
    if (!title[0] && g_regex_match_simple("^(19|20)\\d\\d$", day, 0, 0))
        return true;
    if (strpbrk(day, "0123456789") && g_ascii_strncasecmp(day, "total", strlen("total")) != 0)
        return false;
    return !(day[0] || (title[0] && cell_of(paste, "hours")[0])) ||
           import_pasted_heading(day, &(bool){0}) == IMPORT_DATE ||
           import_has_only(words, IMPORT_TOTALS "|totales|suma",
                           "grand|hours|hrs|ceus|training|trainings|of|for|de|horas");
}

static bool has_day_and_hours(const struct paste *paste)
{
    return !wf_flag_in(paste->row, "is_open") && json_object_get(paste->data, "completedOn") &&
           json_object_get(paste->data, "hoursHundredths");
}

static bool is_ready(const struct paste *paste)
{
    return has_day_and_hours(paste) && json_object_get(paste->data, "topic") &&
           !wf_flag_in(paste->row, "lacks_supervisor");
}

static void ask_about_doubts(struct paste *paste, bool was_removed)
{
    const char *split = cell_of(paste, "split");
    struct wf_plausible_hours plausible = {
        .of = wf_flag_in(paste->data, "is_supervision") ? WF_HOURS_SUPERVISION : WF_HOURS_TRAINING,
        .days = paste->days,
        .is_month = paste->day.is_month && paste->days.first == paste->day.days.first,
        .has_all_days = paste->renewal && json_object_get(paste->data, "completedOn")};
    struct wf_typed hours =
        wf_typed_judge_hours((int32_t)wf_number_in(paste->data, "hoursHundredths"), plausible,
                             paste->visit->page->web.locale);
    /* A yes to a day or to hours holds only for that value. */
    wf_put_text(paste->row, "yes",
                page_format(paste->visit->page, "yes%s%s",
                            paste->day.verdict == WF_TYPED_QUESTION ? paste->day.text : "",
                            hours.verdict == WF_TYPED_QUESTION ? hours.text : ""));
    const json_t *alike =
        is_ready(paste) ? FIRST_IN(one, paste->known, is_alike(one, paste->data)) : NULL;
    if (was_removed)
        doubt(paste, TEXT_ROW_REMOVED);
    else if (alike)
        doubt(paste, question_of_repeat(
                         paste, paste->renewal ? TEXT_ROW_SHARES_DAYS : TEXT_ROW_ALIKE, alike));
    wf_put_flag(paste->row, "has_alike", alike != NULL);
    if (split[0])
        doubt(paste, strcmp(split, "marked") == 0 ? TEXT_ROW_MARKED : TEXT_ROW_SPLIT);
    if (paste->day.verdict == WF_TYPED_QUESTION)
        doubt(paste, paste->day.sentence);
    if (hours.verdict == WF_TYPED_PROBLEM && json_object_get(paste->data, "hoursHundredths"))
        complain(paste, "day", TEXT_ROW_NEEDS_DAYS);
    else if (hours.verdict == WF_TYPED_QUESTION)
        doubt(paste, hours.sentence);
    else if (apply_units_in(cell_of(paste, "hours")) && hours.hundredths > HOURS_USUAL_OF_UNITS)
        doubt(paste, TEXT_ROW_MANY_HOURS);
}

/* Returns why the row is not added, or NULL. */
static const char *judge(struct paste *paste)
{
    if (cell_of(paste, "skip")[0]) {
        note_skipped(paste);
        return TEXT_ROW_LEFT_OUT;
    }
    if (is_total(paste))
        return TEXT_ROW_TOTAL;
    if (!cell_of(paste, "title")[0] && !paste->renewal)
        complain(paste, "title", TEXT_ROW_NO_TITLE);
    read_words(paste, "title", WF_MAX_training_added_title);
    read_day(paste);
    if (json_object_get(paste->data, "fromOn") &&
        paste->days.last < renew_hours_from(paste->renewal))
        return renew_format_since(paste->renewal, TEXT_ROW_BEFORE);
    read_hours(paste);
    const json_t *twin = has_day_and_hours(paste) ? find_twin(paste) : NULL;
    if (twin && !wf_flag_in(twin, "dropped"))
        return why_not_again(paste, twin);
    read_topic(paste);
    if (wf_flag_in(paste->data, "is_supervision"))
        read_supervisor(paste);
    else
        read_words(paste, "presenter", WF_MAX_training_added_presenter);
    read_words(paste, "description", WF_MAX_training_added_description);
    const char *left_out =
        paste->renewal && has_day_and_hours(paste) ? judge_for_renewal(paste) : NULL;
    if (left_out)
        return left_out;
    note_overlapped(paste);
    ask_about_doubts(paste, twin != NULL);
    if (twin) {
        wf_put_text(paste->data, "entryId", wf_text_in(twin, "entryId"));
        wf_put(paste->data, "competencies", json_copy(json_object_get(twin, "competencies")));
    }
    paste->room -= !twin;
    (void)json_array_append(paste->known, paste->data);
    return NULL;
}

static json_t *read_row(struct paste *paste)
{
    struct visit *visit = paste->visit;
    paste->data = json_object();
    paste->row = json_pack("{s:s s:o s:s s:b}", "n", paste->number, "data", paste->data,
                           "topic_words", "", "is_open", false);
    const char *left_out = judge(paste), *uncounted = why_uncounted(paste);
    wf_put_text(paste->row, "left_out", left_out ? apply_in(visit, left_out) : "");
    wf_put_text(paste->row, "uncounted", uncounted ? apply_in(visit, uncounted) : "");
    return paste->row;
}

/* Runs once all rows are read, since only then is it known which entries the sheet lacks. */
static void finish_row(struct paste *paste, json_t *row)
{
    static const char *const cells[] = {"title", "day",  "hours", "presenter", "description",
                                        "topic", "sure", "said",  "split",     "began"};
    struct visit *visit = paste->visit;
    paste->row = row;
    paste->data = json_object_get(row, "data");
    paste->number = wf_text_in(row, "n");
    bool is_kept = !wf_text_in(row, "left_out")[0];
    const json_t *replaced = is_kept && !wf_flag_in(row, "has_alike") ? find_replaced(paste) : NULL;
    if (replaced) {
        note_listed(paste, replaced);
        doubt(paste, question_of_repeat(paste, TEXT_ROW_MAY_REPLACE, replaced));
    }
    wf_put_flag(row, "is_ready", is_kept && is_ready(paste));
    if (wf_flag_in(row, "is_ready"))
        wf_hours_add(&paste->hours, wf_hours_of(wf_number_in(paste->data, "hoursHundredths")));
    for (size_t i = 0; i < G_N_ELEMENTS(cells); i++) {
        const char *name = field_name(paste, cells[i]);
        wf_put(paste->row, page_format(visit->page, "its_%s", cells[i]),
               json_pack("{s:s s:s s:s s:s}", "key", name, "value", cell_of(paste, cells[i]),
                         "problem", page_error_of(visit->page, name), "marks",
                         page_invalid_of(visit->page, name)));
    }
}

/* ---- the page ---- */

static void ask_about_all(const struct paste *paste)
{
    struct page *page = paste->visit->page;
    int64_t room = wf_number_in(paste->visit->model, "room");
    if (paste->lacks_order)
        page_problem(page, "dates", TEXT_WHICH_ORDER);
    if (paste->lacks_unit)
        page_problem(page, "unit", TEXT_WHICH_UNIT);
    if (paste->lacks_topic)
        page_problem(page, "untitled", TEXT_WHICH_KIND);
    if (json_array_size(paste->supervisor_questions) > SUPERVISORS_MAX)
        page_problem(page, "send", TEXT_MANY_SUPERVISORS);
    if (paste->room < 0)
        page_problem(page, "send",
                     page_format_text(page, apply_in(paste->visit, TEXT_NO_ROOM),
                                      {"room", page_format(page, "%d", (int)room)},
                                      {"over", page_format(page, "%d", (int)-paste->room)}));
}

static bool save_row(const struct paste *paste, json_t *data, unsigned number)
{
    if (paste->renewal)
        return renew_save_row(paste->renewal, data, number);
    return apply_act(paste->visit, (struct page_call){.message = WF_MESSAGE_TRAINING_ADDED,
                                                      .data = json_copy(data),
                                                      .number = number});
}

static void save(const struct paste *paste, const json_t *rows)
{
    struct visit *visit = paste->visit;
    bool is_saved = true, has_any = false;
    FOR_EACH_IN (question, paste->supervisor_questions) {
        if (!renew_add_supervisor(paste->renewal, json_object_get(question, "who")))
            return;
    }
    for (size_t i = 0; i < json_array_size(rows) && !page_has_problems(visit->page); i++) {
        const json_t *row = json_array_get(rows, i);
        if (!wf_flag_in(row, "is_ready"))
            continue;
        has_any = true;
        is_saved &= save_row(paste, json_object_get(row, "data"), (unsigned)i);
    }
    if (!is_saved || page_has_problems(visit->page))
        return;
    if (paste->renewal)
        renew_lead_back(paste->renewal, "hours");
    else
        apply_done(visit, "/entries?of=training",
                   has_any ? TEXT_TRAININGS_SAVED : TEXT_NOTHING_NEW);
}

static void add_sum(const struct paste *paste, const json_t *rows)
{
    struct visit *visit = paste->visit;
    int ready = 0, skipped = 0, asked = 0, all = (int)json_array_size(rows);
    FOR_EACH_IN (row, rows) {
        ready += wf_flag_in(row, "is_ready");
        asked += wf_flag_in(row, "is_open");
        skipped += wf_text_in(row, "left_out")[0] != 0;
    }
    wf_put(visit->model, "sum",
           json_pack("{s:i s:i s:i s:b s:s s:I s:b s:b}", "ready", ready, "open",
                     all - ready - skipped, "skipped", skipped, "has_others", all > asked + skipped,
                     "all_hours", apply_hours_words(visit, wf_hours_total(paste->hours)), "left",
                     (json_int_t)paste->room, "is_tight",
                     paste->room >= 0 && paste->room < ROOM_LITTLE, "can_save",
                     ready && !page_has_problems(visit->page)));
}

static void preview(struct visit *visit, json_t *entries)
{
    struct page *page = visit->page;
    const json_t *numbers = page_fields(page, "row");
    struct paste paste = {.visit = visit,
                          .renewal = visit->renewal,
                          .known = entries,
                          .listed = page_keep(page, json_object()),
                          .topics = visit->renewal ? renew_topics(visit->renewal, "")
                                                   : apply_choices(visit, "topic"),
                          .supervisor_questions = json_array(),
                          .room = APPLY_ENTRIES_MAX - (int64_t)json_array_size(entries)};
    /* A renewal has no limit here, because the person's record makes room by dropping old hours. */
    if (paste.renewal)
        paste.room = INT32_MAX;
    wf_put(visit->model, "named", paste.supervisor_questions);
    json_t *rows = json_array();
    wf_put(visit->model, "topics", paste.topics);
    wf_put(visit->model, "rows", rows);
    wf_put_number(visit->model, "room", paste.room);
    survey_dates(&paste, numbers);
    for (size_t i = 0; i < MIN(json_array_size(numbers), ROWS_MAX); i++) {
        paste.number = json_string_value(json_array_get(numbers, i));
        wf_append(rows, read_row(&paste));
    }
    FOR_EACH_IN (row, rows) {
        finish_row(&paste, row);
    }
    ask_about_all(&paste);
    add_sum(&paste, rows);
    if (page_field(page, "save")[0])
        save(&paste, rows);
}

void apply_take_sheet(struct visit *visit, json_t *entries)
{
    struct page *page = visit->page;
    /* In another language, the page stays at its step. */
    bool reads = page->web.is_post ||
                 (page->web.has_form &&
                  (page_field(page, "row")[0] || json_array_size(page_fields(page, "column")) ||
                   page_upload(page, "file").bytes.length));
    if (page_field(page, APPLY_TOO_LARGE)[0])
        page_problem(page, "file", TEXT_SHEET_LARGE);
    else if (reads && apply_read_sheet(visit))
        preview(visit, entries);
    /* The flag "calm" hides the list of problems at the top of the page.  Questions about columns and rows are no
     * mistakes of the applicant's. */
    if (wf_flag_in(visit->model, "has_columns") && !page_error_of(page, "send")[0] &&
        (page_field(page, "reads")[0] || page->web.typed || json_object_get(visit->model, "sum")))
        wf_put(visit->model, "calm", json_pack("{s:b}", "has_problems", false));
    wf_put_flag(visit->model, "only_asks",
                !page_field(page, "save")[0] && page_field(page, "row")[0]);
}

void apply_paste(struct page *page)
{
    struct visit visit;
    json_t *entries = apply_open_draft(page, &visit) ? apply_all_entries(&visit) : NULL;
    if (!entries)
        return;
    wf_put_text(visit.model, "list_url", page_format(page, "%s/entries?of=training", visit.url));
    apply_take_sheet(&visit, entries);
    apply_show(&visit, "apply_paste.html", TEXT_PASTE);
}

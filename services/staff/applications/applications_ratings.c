/* The reference ratings of an application (a "file"), side by side for its coordinator or reviewers: a column for each
 * rater, and a row for each question, grouped by the form's sections ("domains").  Only the reference program has the
 * answers.  Reading them takes an act that announces the reader, and then questions that fetch the text in parts.
 *
 * applications_quotes_rating() reads them too, to keep a reviewer from quoting a rater's remarks to the applicant. */
#include "applications.h"

#include "wf_names.h"

#include "endorse/v1/internal.pb-c.h"

#include "applications_texts.def"

enum { DIFFERENCE = 2, BAR_STEPS = 5, ATTEMPTS = 3, QUOTE_WORDS = 6 };

/* ---- reading ---- */

static bool has_answers(const json_t *file)
{
    static const char *const states[] = {"RATING_COMPLETED", "RATING_NOT_COUNTABLE",
                                         "RATING_DECLINED", "RATING_EXPIRED"};
    const json_t *raters = json_object_get(file, "raters");
    bool found = false;
    FOR_EACH_IN (rater, raters) {
        for (size_t state = 0; state < G_N_ELEMENTS(states); state++)
            found |= (staff_is(rater, "state", states[state]) || wf_flag_in(rater, "is_against")) &&
                     !wf_flag_in(rater, "elsewhere");
    }
    return found && !json_object_get(file, "ratings_removed_on");
}

/* Fills the array, and returns the last answer. */
static const struct page_answer *try_reading(struct page *page, unsigned attempt, json_t *ratings)
{
    const char *reader = page->role == STAFF_REVIEWER ? page->person : "";
    struct page_call call = {.message = WF_MESSAGE_RATINGS_READ,
                             .to = page_format(page, "reference/ratings/%s", page->id),
                             .data = json_pack("{s:s}", "reviewerId", reader),
                             .number = attempt,
                             .is_optional = true};
    const struct page_answer *answer = page_side_act(page, &call);
    uint32_t after = 0;
    (void)json_array_clear(ratings);
    while (answer->is_ok) {
        call.message = WF_MESSAGE_RATINGS_WANTED;
        call.data = json_pack("{s:s s:i}", "reviewerId", reader, "after", (int)after);
        answer = page_query(page, &call);
        const Endorse__V1__RatingsText *text =
            page_unpack(answer, &endorse__v1__ratings_text__descriptor);
        if (text)
            (void)json_array_extend(ratings,
                                    page_keep(page, json_loads(text->ratings_json, 0, NULL)));
        if (!text || text->next <= after)
            break;
        after = text->next;
    }
    return answer;
}

/* Fills `ratings`, and returns whether that worked. A denied reading is tried again, up to ATTEMPTS in all:
 * reference remembers one reader, so another who came in between takes the permission away. */
static bool read_ratings(struct page *page, json_t *ratings)
{
    if (page->role == STAFF_AUDITOR)
        applications_log(page, (struct staff_record_entry){.what = TEXT_DID_READ});
    const struct page_answer *answer = try_reading(page, 0, ratings);
    for (unsigned attempt = 1; answer->reply == WF_REPLY_DENIED && attempt < ATTEMPTS; attempt++)
        answer = try_reading(page, attempt, ratings);
    return answer->is_ok;
}

/* ---- quotations ---- */

/* Adds each run of words to the set, whatever its letter case and punctuation. */
static void add_runs(GHashTable *runs, const char *text)
{
    g_autofree char *valid = g_utf8_make_valid(text, -1);
    g_auto(GStrv) words = g_str_tokenize_and_fold(valid, NULL, NULL);
    for (guint from = 0, count = g_strv_length(words); from + QUOTE_WORDS <= count; from++) {
        char *run[QUOTE_WORDS + 1] = {NULL};
        memcpy(run, words + from, QUOTE_WORDS * sizeof *run);
        (void)g_hash_table_add(runs, g_strjoinv(" ", run));
    }
}

static void add_remarks(GHashTable *runs, json_t *value)
{
    static const char *const written[] = {"remark", "remarks", "reason", NULL};
    const char *key;
    json_t *member;
    FOR_EACH_IN (element, value)
        add_remarks(runs, element);
    json_object_foreach(value, key, member)
    {
        if (json_is_string(member) && g_strv_contains(written, key))
            add_runs(runs, json_string_value(member));
        add_remarks(runs, member);
    }
}

bool applications_quotes_rating(struct page *page, const json_t *file, const char *text)
{
    g_autoptr(GHashTable) own = g_hash_table_new_full(g_str_hash, g_str_equal, g_free, NULL);
    g_autoptr(GHashTable) theirs = g_hash_table_new_full(g_str_hash, g_str_equal, g_free, NULL);
    json_t *ratings = page_keep(page, json_array());
    GHashTableIter runs;
    void *run = NULL;
    bool quotes = false;
    add_runs(own, text);
    if (g_hash_table_size(own) > 0 && has_answers(file) && read_ratings(page, ratings))
        add_remarks(theirs, ratings);
    for (g_hash_table_iter_init(&runs, own); g_hash_table_iter_next(&runs, &run, NULL);)
        quotes |= g_hash_table_contains(theirs, run);
    return quotes;
}

/* ---- the table ---- */

/* The rating's own answers to a section of any rating, or NULL if it was not asked. */
static json_t *domain_of(const json_t *rating, const json_t *domain)
{
    return staff_find(json_object_get(rating, "domains"), "id", json_object_get(domain, "id"));
}

static json_t *question_row(const json_t *columns, const json_t *domain, const json_t *question)
{
    json_t *cells = json_array();
    int64_t lowest = INT32_MAX, highest = 0;
    FOR_EACH_IN (rating, columns) {
        json_t *answer = staff_find(json_object_get(domain_of(rating, domain), "answers"), "item",
                                    json_object_get(question, "item"));
        int64_t score = wf_number_in(answer, "score");
        json_t *cell = answer
                           ? json_copy(answer)
                           : json_pack("{s:s s:b}", "answer", TEXT_NOT_ASKED, "is_unasked", true);
        wf_put_number(cell, "bar", score * BAR_STEPS / MAX(wf_number_in(rating, "most"), 1));
        wf_append(cells, cell);
        lowest = score > 0 ? MIN(lowest, score) : lowest;
        highest = MAX(highest, score);
    }
    return json_pack("{s:s s:s s:o s:b}", "item", wf_text_in(question, "item"), "question",
                     wf_text_in(question, "question"), "cells", cells, "differs",
                     highest - lowest >= DIFFERENCE);
}

/* Raters may have had different items or versions of the form, so it has every question that any of them got. */
static json_t *domain_rows(const json_t *columns, const json_t *domain)
{
    json_t *means = json_array(), *questions = json_array();
    FOR_EACH_IN (column, columns) {
        const json_t *own = domain_of(column, domain);
        const json_t *mean = json_object_get(own, "mean"),
                     *answers = json_object_get(own, "answers");
        wf_append(means,
                  json_pack("{s:o}", "mean",
                            json_is_number(mean) ? json_sprintf("%.1f", json_number_value(mean))
                                                 : json_false()));
        FOR_EACH_IN (answer, answers) {
            if (!staff_find(questions, "item", json_object_get(answer, "item")))
                wf_append(questions, question_row(columns, domain, answer));
        }
    }
    return json_pack("{s:s s:s s:o s:o}", "id", wf_text_in(domain, "id"), "domain",
                     wf_text_in(domain, "domain"), "means", means, "questions", questions);
}

static void fill_table(json_t *table)
{
    json_t *columns = json_object_get(table, "columns"), *parts = json_array();
    wf_put(table, "parts", parts);
    FOR_EACH_IN (column, columns) {
        FOR_EACH_IN (domain, json_object_get(column, "domains")) {
            if (!staff_find(parts, "id", json_object_get(domain, "id")))
                wf_append(parts, domain_rows(columns, domain));
        }
    }
    FOR_EACH_IN (part, parts) {
        FOR_EACH_IN (row, json_object_get(part, "questions")) {
            wf_put_more(table, "question_count", 1);
            if (wf_flag_in(row, "differs"))
                wf_put_more(table, "differences", 1);
            if (ANY_IN(cell, json_object_get(row, "cells"), wf_text_in(cell, "remark")[0]))
                wf_put_more(table, "remarked", 1);
        }
    }
}

/* Adds the rating to the table for its form and scale, which it begins if need be. Only such scores can be compared. */
static void add_column(json_t *tables, json_t *rating)
{
    json_int_t min = wf_number_in(rating, "min"), max = wf_number_in(rating, "most");
    json_auto_t *key = json_sprintf("%s %lld %lld", wf_text_in(rating, "form"), min, max);
    json_t *table = staff_find(tables, "key", key);
    if (!table) {
        table = json_pack("{s:O s:I s:I s:[]}", "key", key, "min", min, "most", max, "columns");
        wf_append(tables, table);
    }
    wf_append(json_object_get(table, "columns"), json_incref(rating));
}

/* The name of a rater whose rating counts and who is named like another such rater, or "". One person with two
 * addresses has two records, and so counts twice. */
static const char *alike_rater(const json_t *raters)
{
    for (size_t i = 0; i < json_array_size(raters); i++) {
        const json_t *one = json_array_get(raters, i);
        for (size_t n = 0;
             n < i && wf_flag_in(one, "is_answered") && !wf_flag_in(one, "discounted"); n++) {
            const json_t *other = json_array_get(raters, n);
            if (wf_flag_in(other, "is_answered") && !wf_flag_in(other, "discounted") &&
                !staff_is(other, "rater_id", wf_text_in(one, "rater_id")) &&
                wf_names_are_alike(wf_text_in(one, "rater_name"), wf_text_in(other, "rater_name")))
                return wf_text_in(one, "rater_name");
        }
    }
    return "";
}

void applications_add_ratings(struct page *page, json_t *file)
{
    json_t *ratings = page_keep(page, json_array()), *tables = json_array();
    wf_put_flag(file, "ratings_away", has_answers(file) && !read_ratings(page, ratings));
    ratings = staff_sorted(page, ratings, "request");
    FOR_EACH_IN (rating, ratings) {
        (void)json_object_update(rating, staff_find(json_object_get(file, "raters"), "request",
                                                    json_object_get(rating, "request")));
        wf_put_flag(rating, "recommends", staff_is(rating, "recommendation", "recommend"));
        wf_put_flag(rating, "counts",
                    wf_flag_in(rating, "is_answered") && !wf_flag_in(rating, "discounted"));
        if (!wf_flag_in(rating, "readable")) {
            wf_put_flag(file, "has_unreadable", true);
            if (wf_flag_in(rating, "is_against"))
                wf_put_flag(file, "is_against_unreadable", true);
        }
        if (json_object_get(rating, "domains"))
            add_column(tables, rating);
    }
    wf_put_optional(file, "rated_twice", alike_rater(json_object_get(file, "raters")));
    FOR_EACH_IN (table, tables)
        fill_table(table);
    wf_put(file, "rating_tables", tables);
    wf_put_flag(file, "has_several_forms", json_array_size(tables) > 1);
    wf_put(file, "voices", json_incref(ratings));
    wf_put_text(file, "ratings_part", page_render(page, "applications_ratings.html", file));
}

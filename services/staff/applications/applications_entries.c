/* Arranges the entries of an application (a "file") for its pages: a table each for education, work, supervision
 * ("rsc"), and training, newest first.  In a long table, the older entries that need no attention are folded away.  It
 * also sums up what has changed since the last round of review.  In the model, "papers" are uploaded documents. */
#include "applications.h"

#include "applications_texts.def"

enum { ROWS_IN_SIGHT = 6, FEWEST_FOLDED = 3 };

static const struct kind {
    const char *code, *when, *what, *figure;
    bool adds_up;
} kinds[] = {{"education", TEXT_COMPLETED, TEXT_DEGREE, "", false},
             {"work", TEXT_STARTED, TEXT_POSITION, TEXT_WEEKLY_HOURS, false},
             {"rsc", TEXT_STARTED, TEXT_PROVIDER, TEXT_HOURS_COLUMN, true},
             {"training", TEXT_COMPLETED, TEXT_TITLE_COLUMN, TEXT_HOURS_COLUMN, true}};

static void add_change(json_t *file, const char *anchor, const char *what, const char *how)
{
    if (how[0])
        wf_append(json_object_get(file, "changes"),
                  json_pack("{s:s s:s s:s}", "anchor", anchor, "what", what, "how", how));
}

bool applications_is_new(const json_t *file, wf_time at)
{
    return json_object_get(file, "round_ended_at") && at > wf_number_in(file, "round_ended_at");
}

bool applications_has_shifted(const json_t *file, const json_t *item)
{
    return ANY_IN(entry, json_object_get(file, "entries"),
                  wf_array_has(json_object_get(entry, "shifted"), wf_text_in(item, "code")));
}

const char *applications_entry_name(const json_t *entry)
{
    bool is_of_provider =
        staff_is(entry, "section", "rsc") && json_object_get(entry, "provider_name");
    return wf_text_in(entry, json_object_get(entry, "title") ? "title"
                             : is_of_provider                ? "provider_name"
                                                             : "text");
}

static void add_words(struct page *page, json_t *entry)
{
    const json_t *before = json_object_get(entry, "hours_before");
    wf_date dated = (wf_date)wf_number_in(entry, "dated"),
            ended = (wf_date)wf_number_in(entry, "ended");
    wf_put_text(entry, "entry_name", applications_entry_name(entry));
    if (dated)
        wf_put_text(entry, "dated_day",
                    wf_flag_in(entry, "is_by_month") ? wf_month(page->locale, dated)
                                                     : staff_day(page, dated));
    if (ended)
        wf_put_text(entry, "ended_month", wf_month(page->locale, ended));
    if (wf_number_in(entry, "hundredths"))
        wf_put_text(entry, "hours_text", wf_hundredths(wf_number_in(entry, "hundredths"), "", ""));
    if (before)
        wf_put_text(entry, "hours_were", wf_hundredths(json_integer_value(before), "", ""));
}

static bool needs_attention(const json_t *entry)
{
    return wf_flag_in(entry, "is_added") || wf_flag_in(entry, "is_edited") ||
           wf_flag_in(entry, "is_taken_out") || wf_flag_in(entry, "has_new_paper") ||
           wf_flag_in(entry, "is_repeated") || wf_flag_in(entry, "overlaps") ||
           wf_flag_in(entry, "detailsLost") || json_object_get(entry, "doubt") ||
           json_object_get(entry, "claim") || json_object_get(entry, "waiver") ||
           json_object_get(entry, "edited_at");
}

/* "3 new, 1 changed" */
static const char *format_changes(struct page *page, const json_t *entries)
{
    static const struct wf_value words[] = {
        {"is_added", TEXT_ADDED}, {"is_edited", TEXT_EDITED}, {"is_taken_out", TEXT_TAKEN_OUT}};
    const char *summary = "";
    for (size_t i = 0; i < G_N_ELEMENTS(words); i++) {
        int64_t count = SUM_IN(entry, entries, wf_flag_in(entry, words[i].name));
        if (count)
            summary = page_join(page, summary, ", ",
                                page_format(page, "%d %s", (int)count, words[i].value));
    }
    return summary;
}

/* Makes the table of one kind. Every entry that needs attention is in sight, and the newest of the others fill what
 * is left of ROWS_IN_SIGHT. The rest are folded, unless they are fewer than FEWEST_FOLDED. */
static json_t *group_of(struct page *page, const struct kind *kind, const json_t *oldest_first)
{
    json_t *shown = json_array(), *folded = page_keep(page, json_array());
    json_t *asked = page_keep(page, json_object());
    int64_t count = 0, hundredths = 0, room = ROWS_IN_SIGHT, plain = 0;
    FOR_EACH_IN (entry, oldest_first) {
        room -= needs_attention(entry);
        plain += !needs_attention(entry);
        count += !wf_flag_in(entry, "dropped");
        hundredths += wf_flag_in(entry, "dropped") ? 0 : wf_number_in(entry, "hundredths");
    }
    room = plain - MAX(room, 0) < FEWEST_FOLDED ? plain : room;
    for (size_t i = json_array_size(oldest_first); i-- > 0;) {
        json_t *entry = json_array_get(oldest_first, i);
        add_words(page, entry);
        /* One answer covers all the hours with a provider, so only their newest entry asks. */
        if (json_object_get(entry, "claim")) {
            wf_put_flag(entry, "asks_provider",
                        !wf_flag_in(asked, wf_text_in(entry, "provider_id")));
            wf_put_flag(asked, wf_text_in(entry, "provider_id"), true);
        }
        (void)json_array_append(needs_attention(entry) || room-- > 0 ? shown : folded, entry);
    }
    json_t *group =
        json_pack("{s:s s:s s:s s:s s:s s:s s:[{s:o}]}", "anchor", kind->code, "heading",
                  applications_name("section", kind->code), "when_column", kind->when,
                  "what_column", kind->what, "figure_column", kind->figure, "count",
                  wf_counted(count, TEXT_ENTRY_ONE, TEXT_ENTRY_MANY), "tables", "rows", shown);
    if (json_array_size(folded) > 0)
        wf_append(json_object_get(group, "tables"),
                  json_pack("{s:O s:i}", "rows", folded, "fold", (int)json_array_size(folded)));
    if (kind->adds_up)
        wf_put_text(group, "sum",
                    wf_hundredths(hundredths, applications_name("one", "hour-hundredths"),
                                  applications_name("many", "hour-hundredths")));
    return group;
}

/* Adds the changes to documents, competencies, and ratings.  A new document is found with its entry, if it has one. */
static void add_other_changes(struct page *page, json_t *file)
{
    size_t papers = 0, ratings = 0;
    int64_t shifted = SUM_IN(item, json_object_get(file, "competency_items"),
                             applications_has_shifted(file, item));
    const char *anchor = "documents";
    FOR_EACH_IN (paper, json_object_get(file, "documents")) {
        papers += wf_flag_in(paper, "is_new_paper");
        if (wf_flag_in(paper, "is_new_paper") && wf_flag_in(paper, "is_placed"))
            anchor = page_format(page, "entry-%s", wf_text_in(paper, "entryId"));
    }
    FOR_EACH_IN (rater, json_object_get(file, "raters"))
        ratings += json_object_get(file, "ratings_part") && wf_flag_in(rater, "is_answered") &&
                   applications_is_new(file, wf_number_in(rater, "changed_at"));
    size_t gone = json_array_size(json_object_get(file, "gone_papers"));
    add_change(file, gone ? "documents" : anchor, applications_name("section", "documents"),
               page_join(page, papers ? wf_counted(papers, TEXT_ADDED, TEXT_ADDED) : "", ", ",
                         gone ? wf_counted(gone, TEXT_TAKEN_OUT, TEXT_TAKEN_OUT) : ""));
    add_change(file, "competencies", applications_name("section", "competencies"),
               shifted ? wf_counted(shifted, TEXT_SHIFTED, TEXT_SHIFTED) : "");
    add_change(file, "ratings", applications_name("requirement", "ratings"),
               ratings ? wf_counted(ratings, TEXT_ADDED, TEXT_ADDED) : "");
}

void applications_group_entries(struct page *page, json_t *file)
{
    const json_t *sorted = staff_sorted(page, json_object_get(file, "entries"), "dated");
    json_t *groups = staff_put_list(file, "groups");
    (void)staff_put_list(file, "changes");
    for (size_t i = 0; i < G_N_ELEMENTS(kinds); i++) {
        json_auto_t *entries = THOSE_IN(entry, sorted, staff_is(entry, "section", kinds[i].code));
        if (json_array_size(entries) > 0)
            wf_append(groups, group_of(page, &kinds[i], entries));
        add_change(file, kinds[i].code, applications_name("section", kinds[i].code),
                   format_changes(page, entries));
    }
    add_other_changes(page, file);
}

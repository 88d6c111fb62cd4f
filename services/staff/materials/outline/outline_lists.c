/* Converts an outline into the text of a list of competencies or of a rating form, in the format of their files.  Both
 * are items in groups, which outline_items.c reads.  This file checks their lengths, pairs them with the Spanish
 * outline, gives each a code, and writes `job->text` and `job->spanish`.  A rating form also gets its scale and its
 * fixed texts.  An item's "audience" is the categories and age lines that it is for. */
#include "outline.h"

#include "wf_competencies.h"
#include "wf_form.h"
#include "wf_language.h"

#include "rater_texts.def"

enum { CODE_WORDS_MAX = 20, SCORE_MAX = 100 };

/* What differs between the two kinds. */
struct list_kind {
    const char *group_key, *group, *groups;
    size_t groups_max, heading_max, text_max;
};
static const struct list_kind competencies = {"area",
                                              "area",
                                              "areas",
                                              WF_COMPETENCY_AREAS_MAX,
                                              WF_COMPETENCY_AREA_TITLE_MAX,
                                              WF_COMPETENCY_TEXT_MAX};
static const struct list_kind rating = {"domain",
                                        "section",
                                        "sections",
                                        WF_FORM_SECTIONS_MAX,
                                        ROOM(wf_form_section, title),
                                        ROOM(wf_form_item, text)};

static struct item_list read_list(struct outline *job, const struct list_kind *kind,
                                  const char *field)
{
    struct item_list list = outline_items(job, field);
    (void)outline_check_length(job, FIELD(field), TEXT_OUTLINE_THE_INTRODUCTION, list.introduction,
                               ROOM(wf_form, introduction));
    for (const struct item_group *group = list.groups; group < list.groups + list.group_count;
         group++) {
        if (!group->item_count)
            continue;
        (void)outline_check_length(job, group->line, TEXT_OUTLINE_THE_HEADING, group->title,
                                   kind->heading_max);
        (void)outline_check_length(job, group->line, TEXT_OUTLINE_THE_GUIDANCE, group->guidance,
                                   ROOM(wf_form_section, guidance));
    }
    for (size_t i = 0; i < list.item_count; i++)
        (void)outline_check_length(job, list.items[i].line, TEXT_OUTLINE_THE_ITEM,
                                   list.items[i].text, kind->text_max);
    return list;
}

/* ---- Spanish ---- */

static size_t count_groups(const struct item_list *list)
{
    size_t count = 0;
    for (size_t i = 0; i < list->group_count; i++)
        count += list->groups[i].item_count > 0;
    return count;
}

static void pair_items(struct outline *job, const struct item_list *list,
                       const struct item_group *group, const struct item *spanish)
{
    for (struct item *item = list->items; item < list->items + list->item_count; item++) {
        if (item->group != group)
            continue;
        while (spanish->group != group->spanish)
            spanish++;
        if (item->code[0] && spanish->code[0] && strcmp(item->code, spanish->code) != 0)
            problem_report(job, spanish->line, TEXT_OUTLINE_OTHER_CODE, {"code", item->code});
        item->spanish = spanish++;
    }
}

/* Headings are paired in their order, and so are the items under each. */
static void pair_lists(struct outline *job, const struct list_kind *kind,
                       const struct item_list *list, const struct item_list *spanish)
{
    const struct item_group *other = spanish->groups;
    if (!outline_check_same(job, FIELD("spanish"), kind->groups, count_groups(list),
                            count_groups(spanish)))
        return;
    for (struct item_group *group = list->groups; group < list->groups + list->group_count;
         group++) {
        if (!group->item_count)
            continue;
        while (!other->item_count)
            other++;
        group->spanish = other++;
        if (outline_check_same(job, group->spanish->line, "items", group->item_count,
                               group->spanish->item_count))
            pair_items(job, list, group, spanish->items);
    }
}

/* ---- items ---- */

/* Makes a code from the beginning of the text and a digest of it, so the same words give the same code in every
 * version, wherever they stand. */
static const char *code_from(struct outline *job, const char *text)
{
    g_autofree char *lower = g_utf8_strdown(text, -1), *ascii = g_str_to_ascii(lower, "C");
    g_autofree char *start = g_ascii_strdown(ascii, (gssize)strnlen(ascii, CODE_WORDS_MAX));
    g_autofree char *digest = g_compute_checksum_for_string(G_CHECKSUM_SHA256, text, -1);
    const char *code =
        outline_replace(job, "[^a-z0-9]+", outline_format(job, "%s-%.6s", start, digest), "-");
    return code + (code[0] == '-');
}

static void write_groups(struct outline *job, const struct list_kind *kind,
                         const struct item_list *list)
{
    size_t count = 0;
    for (const struct item_group *group = list->groups; group < list->groups + list->group_count;
         group++) {
        if (!group->item_count)
            continue;
        if (count++ == kind->groups_max)
            problem_report(job, group->line, TEXT_OUTLINE_TOO_MANY,
                           {"count", wf_counted(count_groups(list), kind->group, kind->groups)},
                           {"max", wf_number(kind->groups_max)});
        for (const struct item_group *words = group; words; words = words->spanish) {
            GString *out = words == group ? job->text : job->spanish;
            g_string_append_printf(out, "%s \"%s\" {\n", kind->group_key,
                                   code_from(job, group->title));
            outline_write(out, "title", words->title);
            outline_write(out, "guidance", words->guidance);
            g_string_append(out, "}\n");
        }
    }
    outline_count(job, count, kind->group, kind->groups);
}

/* `taken` has the line of each code so far. */
static void write_item(struct outline *job, const struct list_kind *kind, const struct item *item,
                       unsigned implied, json_t *taken)
{
    if (strlen(item->code) > WF_COMPETENCY_CODE_MAX ||
        !outline_matches("(?-i)^[A-Za-z0-9_][A-Za-z0-9._-]*$", item->code))
        problem_report(job, item->line, TEXT_OUTLINE_BAD_CODE, {"code", item->code},
                       {"max", wf_number(WF_COMPETENCY_CODE_MAX)});
    else if (json_object_get(taken, item->code))
        problem_report(job, item->line, TEXT_OUTLINE_SAME_CODE, {"code", item->code},
                       {"line", wf_number(wf_number_in(taken, item->code))});
    wf_put_number(taken, item->code, item->line->number);
    /* The loop runs for the English item, and again for its translation if it has one. */
    for (const struct item *words = item; words; words = words->spanish) {
        GString *out = words == item ? job->text : job->spanish;
        g_string_append_printf(out, "item \"%s\" {\n", item->code);
        outline_write(out, "text", words->text);
        if (words == item || kind == &rating)
            outline_write(out, kind->group_key, code_from(job, item->group->title));
        if (words == item)
            audience_write(job, out, item->audience, implied);
        g_string_append(out, "}\n");
    }
}

/* Returns how many it wrote.  An item has one list of categories, so it becomes two if its age lines differ in them. */
static size_t write_items(struct outline *job, const struct list_kind *kind,
                          const struct item_list *list, unsigned implied)
{
    json_auto_t *taken = json_object();
    size_t count = 0;
    write_groups(job, kind, list);
    for (size_t i = 0; i < list->item_count; i++) {
        struct item item = list->items[i];
        if (!item.audience)
            continue;
        count++;
        if (!item.code[0]) {
            item.code = code_from(job, item.text);
            if (json_object_get(taken, item.code))
                item.code = code_from(job, outline_join(job, item.text, "\n", item.group->title));
        }
        if (item.audience !=
            audience_of(audience_categories(item.audience), audience_age_lines(item.audience))) {
            item.audience &= audience_named("IMH");
            write_item(job, kind, &item, implied, taken);
            item.audience ^= list->items[i].audience;
            item.code = outline_format(job, "%s-ec", item.code);
        }
        write_item(job, kind, &item, implied, taken);
    }
    outline_count(job, count, "item", "items");
    return json_object_size(taken);
}

/* Adds to `job->counts` how many items each category gets. `audiences[n]` collects those that get exactly n. */
static void count_by_category(struct outline *job, const struct item_list *list)
{
    unsigned *audiences = outline_keep(job, g_new0(unsigned, list->item_count + 1));
    for (unsigned bit = 1; bit <= EVERYONE; bit <<= 1) {
        size_t count = 0;
        for (size_t i = 0; i < list->item_count; i++)
            count += (list->items[i].audience & bit) != 0;
        audiences[count] |= bit & EVERYONE;
    }
    for (size_t count = 1; count <= list->item_count; count++) {
        if (!audiences[count])
            continue;
        const char *words = audience_words(job, audiences[count]);
        wf_append(job->counts, audiences[count] == EVERYONE
                                   ? json_sprintf("for %s", words)
                                   : json_sprintf("%zu for %s", count, words));
        if (job->kind == WF_MATERIAL_COMPETENCIES && count > WF_COMPETENCIES_MAX)
            problem_report(job, FIELD("outline"), TEXT_OUTLINE_TOO_MANY,
                           {"count", outline_format(job, "%zu items for %s", count, words)},
                           {"max", wf_number(WF_COMPETENCIES_MAX)});
    }
    if (audiences[0] && audiences[0] != EVERYONE)
        wf_append(job->counts, json_string(TEXT_OUTLINE_NONE_FOR_OTHERS));
}

/* Narrows the items to the chosen categories and age lines, and returns who has any. */
static unsigned choose_items(struct outline *job, const struct item_list *list)
{
    unsigned chosen = audience_chosen(job, "categories") & audience_chosen(job, "ageLines"),
             served = 0;
    for (struct item *item = list->items; item < list->items + list->item_count; item++) {
        item->audience &= chosen;
        served |= item->audience;
        if (!item->audience) {
            unused_report(job, item->line, TEXT_OUTLINE_NOT_CHOSEN);
            item->group->item_count--;
        }
    }
    unsigned missing = audience_categories(chosen) & ~audience_categories(served);
    if (list->item_count &&
        (!served || (missing && audience_categories(chosen) != audience_categories(EVERYONE))))
        problem_report(job, FIELD("categories"), TEXT_OUTLINE_NOTHING_FOR,
                       {"categories", audience_words(job, chosen & audience_of(missing, 0))});
    return served;
}

void outline_competencies(struct outline *job)
{
    g_string_append(job->text, "version = 1\nfrom = \"2000-01-01\"\n");
    outline_write(job->text, "title", outline_title(job, "title", WF_MATERIAL_TITLE_MAX));
    struct item_list list = read_list(job, &competencies, "outline");
    if (outline_has_spanish(job)) {
        struct item_list spanish = read_list(job, &competencies, "spanish");
        pair_lists(job, &competencies, &list, &spanish);
    }
    (void)choose_items(job, &list);
    (void)write_items(job, &competencies, &list, EVERYONE);
    count_by_category(job, &list);
}

/* ---- rating forms ---- */

bool outline_is_reversed(const char *lowest, const char *highest)
{
    return outline_matches(
               "^(?:(?:almost |nearly |casi )?(?:always|siempre)|consistently|excellent|excelente|"
               "exceptional|outstanding|exemplary|superior|strongly agree)\\.?(?:$|:)",
               lowest) ||
           outline_matches(
               "^(?:(?:almost |casi )?(?:never|nunca)|rarely|not yet|not at all|(?:very )?poor|"
               "minimal|unsatisfactory|inadequate|strongly disagree)\\.?(?:$|:)",
               highest);
}

/* Reviewers read a higher average as a better one.  Returns the phrase that names the best answer, or NULL. */
static const char *check_direction(struct outline *job, const char *field,
                                   const char *const *labels)
{
    int lowest = 1, highest = SCORE_MAX;
    while (highest && !labels[highest])
        highest--;
    while (lowest < highest && !labels[lowest])
        lowest++;
    if (lowest >= highest)
        return NULL;
    if (outline_is_reversed(labels[lowest], labels[highest]))
        problem_report(job, FIELD(field), TEXT_OUTLINE_REVERSED, {"words", labels[highest]});
    return outline_format(job, "“%s” (%d) counts as the best answer",
                          outline_replace(job, ": .*", labels[highest], ""), highest);
}

struct scale {
    const char *numbers; /* "1, 2, 3" */
    const char *best;    /* a phrase for the counts, or NULL */
};

static struct scale write_scale(struct outline *job, const char *field, GString *out)
{
    const char *labels[SCORE_MAX + 1] = {0}, *numbers = "";
    struct line *lines = outline_lines(job, field);
    bool has_numbers = false;
    int count = 0;
    for (struct line *line = lines; line->type; line++) {
        if (outline_matches(BOX ".*" BOX "|^" BOX "$", line->whole)) {
            problem_report(job, line, TEXT_OUTLINE_SEVERAL_ANSWERS);
        } else {
            line->whole = outline_without_boxes(job, line->whole);
            line->text = outline_without_boxes(job, line->text);
        }
        has_numbers |= outline_matches(SCALE_LINE, line->whole);
    }
    for (const struct line *line = lines; line->type; line++) {
        const char *label = has_numbers
                                ? outline_capture(job, SCALE_LINE, outline_words(job, line), 2)
                                : line->text;
        if (!label) {
            unused_report(job, line, TEXT_OUTLINE_NO_SCORE);
            continue;
        }
        count++;
        int score =
            has_numbers ? outline_number(outline_capture(job, SCALE_LINE, line->whole, 1)) : count;
        if (score < 1 || score > SCORE_MAX || labels[score])
            problem_report(job, line, score ? TEXT_OUTLINE_BAD_SCORE : TEXT_OUTLINE_ZERO_SCORE);
        else if (strchr(label, '='))
            problem_report(job, line, TEXT_OUTLINE_SEVERAL_ANSWERS);
        else
            labels[score] = outline_check_length(job, line, TEXT_OUTLINE_THE_ANSWER, label,
                                                 ROOM(wf_form_choice, label));
    }
    if (count < 2 || count > WF_FORM_SCALE_MAX)
        problem_report(job, FIELD(field), TEXT_OUTLINE_SCALE_SIZE,
                       {"max", wf_number(WF_FORM_SCALE_MAX)});
    for (int score = 1; score <= SCORE_MAX; score++) {
        if (!labels[score])
            continue;
        g_string_append_printf(out, "choice \"%d\" {\n", score);
        outline_write(out, "label", labels[score]);
        g_string_append(out, "}\n");
        numbers = outline_join(job, numbers, ", ", wf_number(score));
    }
    return (struct scale){numbers, check_direction(job, field, labels)};
}

static void write_form_head(GString *out, const char *locale, const char *title,
                            const char *introduction)
{
    static const struct wf_value texts[] = {
        {"privacy_waived", TEXT_RATER_PRIVACY_WAIVED},
        {"privacy_not_waived", TEXT_RATER_PRIVACY_NOT_WAIVED},
        {"privacy_nothing", TEXT_RATER_PRIVACY_NOTHING},
        {"privacy_form", TEXT_RATER_PRIVACY_FORM},
        {"not_enough_label", TEXT_RATER_NOT_ENOUGH_LABEL},
        {"item_remark_label", TEXT_RATER_ITEM_REMARK_LABEL},
        {"remarks_label", TEXT_RATER_REMARKS_LABEL},
        {"recommendation_question", TEXT_RATER_RECOMMENDATION_QUESTION},
        {"recommend_label", TEXT_RATER_RECOMMEND_LABEL},
        {"do_not_recommend_label", TEXT_RATER_DO_NOT_RECOMMEND_LABEL},
        {"decline_question", TEXT_RATER_DECLINE_QUESTION}};
    g_string_append(out, "name = \"draft\"\nversion = 1\nfrom = \"2000-01-01\"\n"
                         "item_remarks = true\nitem_remark_max = 800\nremarks_max = 4000\n"
                         "reviewers_read_declines = true\n");
    outline_write(out, "title", title);
    outline_write(out, "introduction",
                  introduction[0] ? introduction : wf_in(locale, TEXT_RATER_INTRODUCTION));
    for (size_t i = 0; i < G_N_ELEMENTS(texts); i++)
        outline_write(out, texts[i].name, wf_in(locale, texts[i].value));
}

void outline_rating(struct outline *job)
{
    const char *title = outline_title(job, "title", ROOM(wf_form, title));
    struct item_list list = read_list(job, &rating, "outline");
    write_form_head(job->text, NULL, title, list.introduction);
    struct scale scale = write_scale(job, "scale", job->text);
    if (outline_has_spanish(job)) {
        struct item_list spanish = read_list(job, &rating, "spanish");
        write_form_head(job->spanish, "es-US",
                        outline_title(job, "spanishTitle", ROOM(wf_form, title)),
                        spanish.introduction);
        const char *spanish_numbers = write_scale(job, "spanishScale", job->spanish).numbers;
        if (scale.numbers[0] && spanish_numbers[0] && strcmp(scale.numbers, spanish_numbers) != 0)
            problem_report(job, FIELD("spanishScale"), TEXT_OUTLINE_OTHER_SCALE,
                           {"numbers", scale.numbers});
        pair_lists(job, &rating, &list, &spanish);
    }
    unsigned served = choose_items(job, &list);
    audience_write(job, job->text, served, EVERYONE);
    size_t count = write_items(job, &rating, &list, served);
    if (count > WF_FORM_ITEMS_MAX)
        problem_report(job, FIELD("outline"), TEXT_OUTLINE_LONG_FORM, {"count", wf_number(count)},
                       {"max", wf_number(WF_FORM_ITEMS_MAX)});
    count_by_category(job, &list);
    if (scale.best)
        wf_append(job->counts, json_string(scale.best));
}

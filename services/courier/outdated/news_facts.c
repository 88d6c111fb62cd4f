/* Edits the arguments of a delayed letter just before it is sent, so that it is still true.  The letter's asker (the
 * aggregate that requested it) notes later changes as facts, which the caller passes in `facts->noted`.  From them,
 * this file renames or removes categories, moves deadlines, and marks the letter as dropped if it has no point any
 * more.  Emptying an argument removes its sentence from the letter. */
#include "news_facts.h"

#include "news_dates.h"
#include "wf_mail_facts.h"

#include <string.h>

/* Empties an argument, which removes its sentence from the letter. */
static void clear(struct effect_mail *mail, const char *name)
{
    char *value = effect_value(mail, name);
    if (value)
        value[0] = '\0';
}

/* ---- categories ---- */

#define BETWEEN "(?:,? and |, )"

/* Replaces the title `old` in a list such as "A, B, and C".  An empty `new` removes the title with one separator.
 * `list` is the value of an argument, or NULL.  Returns whether the title was found. */
static bool replace_title(char *list, const char *old, const char *new)
{
    g_autofree char *title = g_regex_escape_string(old, -1);
    g_autofree char *pattern =
        new[0]
            ? g_strdup_printf("(?:^|" BETWEEN ")\\K%s(?=$|" BETWEEN ")", title)
            : g_strdup_printf("^%s(?:$|" BETWEEN ")|" BETWEEN "%s(?=$|" BETWEEN ")", title, title);
    g_autoptr(GRegex) regex = g_regex_new(pattern, 0, 0, NULL);
    if (!list || !regex || !g_regex_match(regex, list, 0, NULL))
        return false;
    g_autofree char *result = g_regex_replace_literal(regex, list, -1, 0, new, 0, NULL);
    (void)g_strlcpy(list, result, EFFECT_VALUE_MAX + 1);
    return true;
}

/* Applies the facts of one kind about category titles that were noted after `written`.  Such a fact has the value
 * "<time> <new title>", with an empty title for a removal.  One call applies either the removals (`removes`) or the
 * renamings.  Returns whether `list` changed. */
static bool replace_titles(GHashTable *noted, const char *fact, wf_time written, char *list,
                           bool removes)
{
    GHashTableIter each;
    void *member, *value;
    bool is_changed = false;
    g_hash_table_iter_init(&each, noted);
    while (g_hash_table_iter_next(&each, &member, &value)) {
        char *rest;
        if (g_str_has_prefix(member, fact) && g_ascii_strtoll(value, &rest, 10) > written &&
            rest[0] && removes == !rest[1])
            is_changed |= replace_title(list, (char *)member + strlen(fact), rest + 1);
    }
    return is_changed;
}

bool news_facts_rename(const struct news_facts *facts, wf_time written, struct effect_mail *mail)
{
    static const char *const lists[] = {"categories", "category", "still-held", "not-covered"};
    bool is_changed = false;
    /* A new title may itself have been renamed, and the facts have no order, so this makes one pass for each fact. */
    for (guint round = 0; round < g_hash_table_size(facts->noted); round++) {
        for (size_t i = 0; i < G_N_ELEMENTS(lists); i++)
            is_changed |= replace_titles(facts->noted, WF_FACT_TITLE, written,
                                         effect_value(mail, lists[i]), false);
    }
    return is_changed;
}

/* Makes a mere receipt of a confirmation that names money.  That takes another template, because the subject and an
 * association's own wording would still say "renewed". */
static bool become_receipt(struct effect_mail *mail)
{
    if (strcmp(mail->template_name, "renewal-accepted") != 0 ||
        !(effect_has_value(mail, "paid") || effect_has_value(mail, "paid-in-all") ||
          effect_has_value(mail, "credit")))
        return false;
    (void)g_strlcpy(mail->template_name, "renewal-paid", sizeof mail->template_name);
    clear(mail, "unlisted");
    return true;
}

/* Removes the categories that the facts name from `named`, which is the letter's list or NULL.  If none would be left,
 * the list stays as it is, and a letter that needs an endorsement is dropped, or becomes a receipt. */
static void remove_categories(GHashTable *noted, const char *fact, wf_time written, char *named,
                              struct effect_mail *mail, struct news_verdict *verdict)
{
    char left[EFFECT_VALUE_MAX + 1];
    if (!named)
        return;
    (void)g_strlcpy(left, named, sizeof left);
    if (!replace_titles(noted, fact, written, left, true))
        return;
    verdict->is_changed = true;
    clear(mail, "designation");
    if (left[0]) {
        (void)g_strlcpy(named, left, sizeof left);
    } else if (!become_receipt(mail)) {
        verdict->is_dropped |= news_needs_endorsement(mail) || news_says_endorsed(mail);
        clear(mail, "next_due_on");
    }
}

/* ---- the recipient's standing ---- */

/* The letter's endorsements, as a standing names them.  An application's has an article. */
static char *endorsements_of(struct effect_mail *mail)
{
    char *category = effect_value(mail, "category");
    char *space = category ? strchr(category, ' ') : NULL;
    return space ? space + 1 : effect_value(mail, "categories");
}

void news_facts_follow_standing(GHashTable *noted, wf_time written, bool names_registry,
                                struct effect_mail *mail, struct news_verdict *verdict)
{
    const char *listing = g_hash_table_lookup(noted, WF_FACT_LISTING);
    if (listing && names_registry)
        effect_set_value(mail, "unlisted", strcmp(listing, "unlisted") == 0 ? "yes" : "");
    /* "Endorsed" is untrue whenever the endorsement stopped, even if the asker heard of that too late.  But a letter
     * about renewing may be meant for someone who had lapsed already. */
    verdict->is_changed |=
        replace_titles(noted, WF_FACT_INACTIVE, 0, effect_value(mail, "still-held"), true);
    if (news_says_endorsed(mail) || news_is_about_renewing(mail))
        remove_categories(noted, WF_FACT_INACTIVE, news_says_endorsed(mail) ? 0 : written,
                          endorsements_of(mail), mail, verdict);
    /* The letter that corrects this one is not written at once.  The renewal may have reopened for want of the money,
     * so this one goes on only as the receipt of one payment, which news_present.c can check. */
    if (strcmp(mail->template_name, "renewal-accepted") != 0)
        return;
    remove_categories(noted, WF_FACT_REOPENED, written, endorsements_of(mail), mail, verdict);
    verdict->is_dropped |=
        strcmp(mail->template_name, "renewal-paid") == 0 && !effect_has_value(mail, "paid-on");
}

/* ---- deadlines ---- */

/* An exam reader's delays are all counted from the same notice, so only the longest counts. */
void news_facts_add_try(struct news_facts *facts, const struct effect_mail *mail, int32_t days)
{
    if (strcmp(mail->asker.kind, "reader") == 0)
        facts->days_given = MAX(facts->days_given, days - facts->days_late);
    else
        facts->days_given += days;
}

/* The standing's name for the deadline in an argument. */
static const char *deadline_of(struct effect_mail *mail, const char *argument)
{
    if (strstr(mail->template_name, "audit"))
        return strcmp(argument, "until_on") == 0 ? "audit" : "records";
    if (g_str_has_prefix(mail->template_name, "leave-"))
        return "leave";
    if (strcmp(argument, "listed-until") == 0)
        return "listed";
    if (strcmp(argument, "next_due_on") == 0)
        return "due";
    const char *late = effect_value(mail, "late-until");
    return strcmp(argument, "due_on") == 0 && late && late[0] ? "due" : "late";
}

struct wf_named_days news_facts_named(struct effect_mail *mail)
{
    struct wf_named_days named = {0};
    for (int32_t i = 0; mail->announces && i < mail->argument_count; i++) {
        const struct effect_argument *argument = &mail->arguments[i];
        wf_date day;
        if (!wf_date_parse(argument->value, &day) ||
            news_date_of(mail->template_name, argument->name) != NEWS_DATE_MOVES)
            continue;
        const char *deadline = deadline_of(mail, argument->name);
        if (strcmp(deadline, "due") == 0)
            named.on_time = day;
        else if (strcmp(deadline, "listed") == 0)
            named.listed = day;
        else
            named.last = MAX(named.last, day);
    }
    return named;
}

/* Returns the deadline to print in place of `written`.  The asker may have noted the deadline, for up to two cycles,
 * as "<first day> <day now> <day of the last move>".  If `written` lies between the first two, the result is the day
 * now, plus the days that this attempt has lost since the last move; so days that two letters lost together count
 * once.  Otherwise, the result is `written` plus all the days that this letter has lost. */
static wf_date current_deadline(const struct news_facts *facts, const char *deadline,
                                wf_date written)
{
    for (int cycle = 0; cycle < 2; cycle++) {
        g_autofree char *member = g_strdup_printf(WF_FACT_DAY, deadline, cycle);
        char *at = g_hash_table_lookup(facts->noted, member);
        if (!at)
            continue;
        wf_date first = (wf_date)g_ascii_strtoll(at, &at, 10);
        wf_date now = (wf_date)g_ascii_strtoll(at, &at, 10);
        wf_date moved_on = (wf_date)g_ascii_strtoll(at, &at, 10);
        if (first <= written && written <= now)
            return now + CLAMP(facts->today - moved_on, 0, facts->days_late);
    }
    return written + facts->days_given + facts->days_late;
}

static bool has_passed(const struct news_facts *facts, const char *value)
{
    wf_date day;
    return value && wf_date_parse(value, &day) && day < facts->today;
}

/* If the date in the argument `first` has passed, replaces it with the one in `second`. */
static bool fall_back(const struct news_facts *facts, struct effect_mail *mail, const char *first,
                      const char *second)
{
    char *early = effect_value(mail, first), *late = effect_value(mail, second);
    if (!early || !late || !has_passed(facts, early))
        return false;
    (void)g_strlcpy(early, late, WF_DATE_TEXT);
    return true;
}

/* Brings each deadline in the letter up to date, and replaces or removes dates that have passed.  A letter that only
 * asks for something is dropped if its first deadline has passed. */
static void move_days(const struct news_facts *facts, struct effect_mail *mail,
                      struct news_verdict *verdict)
{
    const char *first_deadline = NULL, *name;
    if (effect_value(mail, "next_due_on") && !mail->announces)
        return;
    for (unsigned n = 0; (name = effect_deadline(mail->template_name, n)); n++) {
        char *value = effect_value(mail, name);
        wf_date day;
        if (!value || !wf_date_parse(value, &day))
            continue;
        /* The argument already includes days_late, so this gives the date as it was written. */
        day -= facts->days_late;
        wf_date current = current_deadline(facts, deadline_of(mail, name), day);
        verdict->has_moved |= current != day;
        wf_date_format(current, value);
        first_deadline = first_deadline ? first_deadline : value;
    }
    if (fall_back(facts, mail, "due_on", "late-until")) {
        clear(mail, "late-until");
        verdict->has_moved = true;
    }
    if (g_strcmp0(effect_value(mail, "due_on"), effect_value(mail, "late-until")) == 0)
        clear(mail, "late-until"); /* an extension covers the late period */
    (void)fall_back(facts, mail, "records-by", "until_on");
    if (has_passed(facts, effect_value(mail, "listed-until")))
        clear(mail, "listed-until");
    verdict->has_passed = has_passed(facts, first_deadline);
    verdict->is_dropped |= verdict->has_passed && news_only_asks(mail);
}

static bool came_after(const struct news_facts *facts, const char *member, wf_time written)
{
    const char *since = g_hash_table_lookup(facts->noted, member);
    return since && g_ascii_strtoll(since, NULL, 10) > written;
}

void news_facts_apply(const struct news_facts *facts, wf_time written, struct effect_mail *mail,
                      struct news_verdict *verdict)
{
    g_autofree char *link = g_strdup_printf(WF_FACT_LINK, mail->link_request);
    const char *first_valid_generation = g_hash_table_lookup(facts->noted, link);
    /* The letter is dropped if its link is of an outdated generation, or if one of the facts below has made it
     * pointless. */
    if (first_valid_generation && mail->link_application[0])
        verdict->is_dropped |=
            mail->link_generation < g_ascii_strtoull(first_valid_generation, NULL, 10);
    verdict->is_dropped |=
        came_after(facts, WF_FACT_CLOSED, written) && news_needs_application(mail);
    verdict->is_dropped |= came_after(facts, WF_FACT_ADVISOR, written) &&
                           strstr(mail->template_name, "advisor") != NULL;
    g_autofree char *rater = g_strconcat(WF_FACT_RATER, effect_value(mail, "request"), NULL);
    verdict->is_dropped |= came_after(facts, rater, written);
    verdict->is_dropped |= came_after(facts, WF_FACT_RETURNED, written) &&
                           strcmp(mail->template_name, "standing-transferred") == 0;
    verdict->is_changed |= replace_titles(facts->noted, WF_FACT_TITLE, written,
                                          effect_value(mail, "still-held"), true);
    remove_categories(facts->noted, WF_FACT_TITLE, written, effect_value(mail, "categories"), mail,
                      verdict);
    if (verdict->is_changed) {
        clear(mail, "designation"); /* its entry on the registry is gone */
        clear(mail, "exam");        /* the right category may have none */
    }
    if (verdict->is_extended) { /* the newer letter names the day */
        clear(mail, "draft-until");
        clear(mail, "eligible-until");
        clear(mail, "retake-until");
        clear(mail, "emerging-until");
    }
    move_days(facts, mail, verdict);
}

/* Decides whether a delayed letter should still be sent, given the other letters from the same asker (the aggregate
 * that requested it) to the same person.  The bits below are topics.  For each template, news.def gives the topics that
 * it announces, those that it ends, and those that it corrects as a mistake.  news_judge drops a letter that a newer
 * one has ended.  It also drops a correction of a letter that never left, unless the recipient still needs it. */
#include "news_core.h"

#include <string.h>

enum : uint32_t {
    LASTING = 1 << 0, /* no letter ends it */
    /* Of a standing: */
    DUE = 1 << 1,
    MORE_TIME = 1 << 2, /* also of an application */
    REDATED = 1 << 3,
    RENEWED = 1 << 4,
    LAPSED = 1 << 5,
    SANCTION = 1 << 6,
    UNSANCTIONED = 1 << 7,
    LEAVE = 1 << 8,
    ENDED = 1 << 9, /* also a withdrawn application */
    INACTIVE = 1 << 10,
    RETURNING = 1 << 11,
    ACTIVE = 1 << 12, /* also a reopened application */
    AUDIT = 1 << 13,
    AUDIT_RESULT = 1 << 14,
    /* Of an application: */
    TASK = 1 << 15,
    IN_REVIEW = 1 << 16,
    DECISION = 1 << 17,
    ENDORSED = 1 << 18,
    EXPIRED = 1 << 19,
    PAUSE = 1 << 20,
    SITTING = 1 << 21,
    NO_SITTING = 1 << 22,
    RESULT = 1 << 23,
    UPDATE = 1 << 24,
    PAYMENT = 1 << 28,
    /* Of a rater: */
    RATING = 1 << 29,
    NO_RATING = 1 << 30,
    /* Of a reviewer: */
    REVIEW = 1 << 25,
    NO_REVIEW = 1 << 26,
    OPENED = 1 << 27, /* the first letter of a renewal, which a reminder repeats */
    /* Of a portal: */
    OUTAGE = 1U << 31,
    PLANNED = REVIEW, /* of a standing, which shares the bit since it writes to no reviewer */

    DATES = DUE | MORE_TIME | REDATED,
    IN = DATES | ACTIVE,
    OUT = LAPSED | LEAVE | ENDED | INACTIVE | RETURNING,
    OPEN = TASK | MORE_TIME | IN_REVIEW | PAUSE | SITTING | NO_SITTING | ACTIVE,
    /* Undoing one of these restores everything, so someone who was never told needs no
     * correction. */
    TRACELESS = SANCTION | ENDED | AUDIT | REVIEW | PAYMENT | RATING | OUTAGE
};

const struct news_row *news_row_of(const char *template_name)
{
    static const struct {
        const char *name;
        struct news_row row;
    } rows[] = {
#define NEWS(name, tells, ends, corrects) {name, {tells, (ends) | (corrects), corrects}},
#include "news.def"
#undef NEWS
    };
    for (size_t i = 0; i < sizeof rows / sizeof rows[0]; i++) {
        if (strcmp(rows[i].name, template_name) == 0)
            return &rows[i].row;
    }
    return NULL;
}

struct news news_of(const struct effect_mail *mail)
{
    const struct news_row *row = news_row_of(mail->template_name);
    struct news news = {.row = row ? *row : (struct news_row){0}, .categories = ""};
    for (int32_t i = 0; i < mail->argument_count; i++) {
        const struct effect_argument *argument = &mail->arguments[i];
        if (strcmp(argument->name, "categories") == 0)
            news.categories = argument->value;
        if (strcmp(argument->name, "case") == 0 || strcmp(argument->name, "entry") == 0)
            memcpy(news.matter, argument->value, WF_ID_MAX);
        if (strcmp(argument->name, "opened-on") == 0 && argument->value[0])
            news.announces_opening = true;
        /* An extension is undone by an ordinary letter that names the last day. */
        if (strcmp(argument->name, "until") == 0 && argument->value[0])
            news.row.ends |= MORE_TIME;
        if (strcmp(argument->name, "withdrawn-until") == 0 && argument->value[0]) {
            news.row.ends |= DATES;
            news.row.corrects |= MORE_TIME;
        }
    }
    if (strcmp(mail->template_name, "application-rater") == 0)
        memcpy(news.matter, mail->about_person, WF_ID_MAX);
    /* A letter to a reviewer from an earlier release does not name its case, so it neither ends another nor is
     * ended. */
    if ((news.row.announces & (REVIEW | NO_REVIEW)) && !news.matter[0])
        news.row = (struct news_row){.announces = LASTING};
    return news;
}

bool news_needs_endorsement(const struct effect_mail *mail)
{
    return (news_of(mail).row.announces & (IN | OUT | AUDIT)) != 0;
}

bool news_says_endorsed(const struct effect_mail *mail)
{
    static const char *const names[] = {
        "application-endorsed",   "application-held",  "application-emerging",
        "application-not-needed", "renewal-accepted",  "renewal-extended",
        "standing-reinstated",    "standing-restored", "audit-failed"};
    for (size_t i = 0; i < sizeof names / sizeof names[0]; i++) {
        if (strcmp(names[i], mail->template_name) == 0)
            return true;
    }
    return false;
}

bool news_is_about_renewing(const struct effect_mail *mail)
{
    return (news_of(mail).row.announces & DATES) && effect_value(mail, "categories");
}

bool news_needs_application(const struct effect_mail *mail)
{
    return (news_of(mail).row.announces & OPEN) != 0;
}

bool news_only_asks(const struct effect_mail *mail)
{
    struct news_row row = news_of(mail).row;
    return (row.announces & DATES) && !row.corrects;
}

static bool contains(const char *text, const char *part)
{
    while (*text && strncmp(text, part, strlen(part)) != 0)
        text++;
    return *text != '\0';
}

/* Whether the two letters are about different raters, reviews, payments, or entries of the registry. */
static bool are_apart(const struct news *one, const struct news *other)
{
    return one->matter[0] && other->matter[0] && strcmp(one->matter, other->matter) != 0;
}

/* Whether `newer` makes `older` obsolete.  It must cover all of the older letter's endorsements. */
static bool ends(const struct news *newer, const struct news *older)
{
    return newer->written > older->written && (newer->row.ends & older->row.announces) &&
           !are_apart(newer, older) &&
           (!newer->categories[0] || contains(newer->categories, older->categories));
}

static bool corrects(const struct news *newer, const struct news *older)
{
    return ends(newer, older) && (newer->row.corrects & older->row.announces);
}

static bool is_corrected(const struct news *letter, const struct news *others, size_t count)
{
    for (size_t i = 0; i < count; i++) {
        if (corrects(&others[i], letter))
            return true;
    }
    return false;
}

/* Whether `older` was made obsolete by the correction, or by a letter that the correction ends. */
static bool is_displaced(const struct news *older, const struct news *correction,
                         const struct news *others, size_t count)
{
    for (size_t i = 0; i < count; i++) {
        if (ends(correction, &others[i]) && ends(&others[i], older))
            return true;
    }
    return ends(correction, older);
}

/* Compares `letter` with each other letter about the same matter.  The three branches are:
 *   - A newer letter drops this one if it corrects it, or if it ends it and was not itself corrected.
 *   - An older letter that may have left shows what the recipient may know already.
 *   - An older letter that never left can be the original that this one corrects, or news that the recipient missed.
 * A correction whose original never left is dropped, unless it still tells the recipient something
 * (`is_useful_anyway`). */
struct news_verdict news_judge(const struct news *letter, const struct news *others, size_t count)
{
    struct news_verdict verdict = {0};
    bool mistake_may_have_left = false, is_useful_anyway = false, knows_of_renewal = false;
    for (size_t i = 0; i < count; i++) {
        const struct news *other = &others[i];
        if (are_apart(letter, other))
            continue;
        if (other->written > letter->written) {
            verdict.is_extended |= (other->row.announces & MORE_TIME) != 0;
            verdict.is_dropped |= corrects(other, letter) ||
                                  (ends(other, letter) && !is_corrected(other, others, count));
            verdict.is_overtaken |= other->may_have_left;
        } else if (other->may_have_left) {
            knows_of_renewal |= (other->row.announces & DUE) != 0;
            mistake_may_have_left |= (letter->row.corrects & other->row.announces) != 0;
        } else if ((other->row.announces & IN) || is_displaced(other, letter, others, count)) {
            verdict.lacks_original |= corrects(letter, other);
            /* Only the correction of a TRACELESS letter, for the same categories or for all, says nothing new. */
            is_useful_anyway |=
                !corrects(letter, other) || !(other->row.announces & TRACELESS) ||
                (letter->categories[0] && strcmp(letter->categories, other->categories) != 0);
        }
    }
    is_useful_anyway |= letter->announces_opening && !knows_of_renewal;
    verdict.lacks_original &= !mistake_may_have_left;
    verdict.is_dropped |= verdict.lacks_original && !is_useful_anyway;
    return verdict;
}

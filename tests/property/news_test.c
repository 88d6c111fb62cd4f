/* links: wf_courier_core wf_base */
/* Letters leave in any order, and their reader still ends up with the truth. */
#include "check_main.h"
#include "news_core.h"

#include <stdlib.h>
#include <string.h>

enum { SEEDS = 20000, LETTERS = 7 };
#define COUNT(list) (sizeof(list) / sizeof(list)[0])

static struct news letter(const char *name, wf_time written, const char *categories)
{
    return (struct news){.row = *news_row_of(name), .written = written, .categories = categories};
}

START_TEST(every_template_is_judged)
{
    static const char *const names[] = {
#define TEMPLATE(name, ...) name,
#include "templates.def"
#undef TEMPLATE
    };
    for (size_t i = 0; i < COUNT(names); i++)
        ck_assert_msg(news_row_of(names[i]), "add %s to news.def", names[i]);
}
END_TEST

START_TEST(what_is_still_needed_leaves)
{
    static const char *const kept[] = {
        "renewal-accepted",   "exam-feedback", "application-deferred", "application-endorsed",
        "application-advice", "renewal-link",  "rating-link"};
    static const char *const later[] = {
        "standing-ended",      "standing-inactive", "standing-lapsed", "application-withdrawn",
        "application-expired", "exam-feedback",     "rating-thanks"};
    for (size_t i = 0; i < COUNT(kept) * COUNT(later); i++) {
        struct news older = letter(kept[i / COUNT(later)], 1, ""),
                    newer = letter(later[i % COUNT(later)], 2, "");
        ck_assert(!news_judge(&older, &newer, 1).is_dropped);
    }
    /* A deferral does not say that the endorsement before it was a mistake. */
    struct news correction = letter("application-corrected", 1, "");
    struct news deferral = letter("application-deferred", 2, "");
    ck_assert(!news_judge(&correction, &deferral, 1).is_dropped);
    struct news both = letter("renewal-opened", 1, "One and Two");
    struct news ends[] = {letter("standing-ended", 2, "One"),
                          letter("standing-ended", 3, "One and Two"),
                          letter("standing-restored", 4, "One and Two")};
    ck_assert(!news_judge(&both, ends, 1).is_dropped);
    ck_assert(news_judge(&both, ends, 2).is_dropped);
    ck_assert(!news_judge(&both, ends, 3).is_dropped);
}
END_TEST

START_TEST(a_correction_leaves_if_it_alone_says_that_the_renewal_is_open)
{
    static const struct effect_mail mail = {.template_name = "standing-restored",
                                            .arguments = {{"opened-on", "2030-10-01"}},
                                            .argument_count = 1};
    struct news correction = news_of(&mail);
    struct news older[] = {letter("standing-ended", -1, ""), letter("renewal-opened", -2, "")};
    older[1].may_have_left = true;
    ck_assert(!news_judge(&correction, older, 1).is_dropped);
    ck_assert(news_judge(&correction, older, 2).is_dropped);
}
END_TEST

START_TEST(a_reminder_ends_extra_time_only_if_it_names_the_day)
{
    static struct effect_mail mail = {.template_name = "application-reminder",
                                      .arguments = {{"until", "2030-01-15"}}};
    struct news extended = letter("application-extended", -1, "");
    for (mail.argument_count = 0; mail.argument_count < 2; mail.argument_count++) {
        struct news reminder = news_of(&mail);
        ck_assert_int_eq(news_judge(&extended, &reminder, 1).is_dropped, mail.argument_count);
    }
}
END_TEST

/* A model that knows nothing of news.def: each letter tells of a move from one state to another. */
static const struct move {
    const char *from, *name, *to;
} moves[] = {{"active", "standing-lapsed", "lapsed"},
             {"lapsed", "renewal-extended", "active"},
             {"lapsed", "standing-reinstated", "active"},
             {"lapsed", "standing-restored", "active"},
             {"active", "standing-inactive", "barred"},
             {"barred", "standing-restored", "active"},
             {"active", "standing-ended", "ended"},
             {"ended", "standing-restored", "active"},
             {"active", "leave-started", "away"},
             {"away", "standing-reinstated", "active"},
             {"away", "standing-lapsed", "lapsed"},
             {"active", "renewal-reminder", "active"},
             {"unaudited", "audit-started", "audited"},
             {"audited", "audit-withdrawn", "unaudited"},
             {"audited", "audit-cleared", "unaudited"},
             {"review", "application-endorsed", "endorsed"},
             {"endorsed", "application-corrected", "review"},
             {"review", "application-withdrawn", "closed"},
             {"closed", "application-reopened", "review"},
             {"eligible", "application-exam-scheduled", "May"},
             {"May", "application-exam-moved", "June"},
             {"June", "application-exam-canceled", "eligible"},
             {"draft", "application-expired", "expired"},
             {"expired", "application-extended", "draft"}};

static const struct move *move_from(const char *state, unsigned *seed)
{
    for (;;) {
        const struct move *move = &moves[(size_t)rand_r(seed) % COUNT(moves)];
        if (strcmp(move->from, state) == 0)
            return move;
    }
}

static struct news_verdict judge(const struct news all[static LETTERS], size_t count, size_t which)
{
    struct news others[LETTERS];
    memcpy(others, all, sizeof others);
    others[which] = all[count - 1];
    return news_judge(&all[which], others, count - 1);
}

static void walk(unsigned first_seed)
{
    static const char *const starts[] = {"active", "unaudited", "review", "eligible", "draft"};
    unsigned seed = first_seed;
    const char *truth = starts[seed % COUNT(starts)], *belief = truth;
    const struct move *waiting[LETTERS] = {0};
    struct news all[LETTERS] = {0};
    for (size_t written = 0, ended = 0; ended < LETTERS;) {
        size_t at = (size_t)rand_r(&seed) % LETTERS;
        if (at >= written) {
            waiting[written] = move_from(truth, &seed);
            truth = waiting[written]->to;
            all[written] = letter(waiting[written]->name, (wf_time)written, "");
            written++;
        } else if (waiting[at]) {
            struct news_verdict verdict = judge(all, written, at);
            all[at].may_have_left = !verdict.is_dropped;
            if (!verdict.is_dropped && strcmp(waiting[at]->to, truth) != 0)
                ck_abort_msg("seed %u: %s left while %s", first_seed, waiting[at]->name, truth);
            belief = verdict.is_dropped ? belief : waiting[at]->to;
            waiting[at] = NULL;
            ended++;
        }
    }
    if (strcmp(belief, truth) != 0)
        ck_abort_msg("seed %u: last told %s, but is %s", first_seed, belief, truth);
}

START_TEST(nothing_untrue_leaves_and_the_last_word_is_true)
{
    for (unsigned seed = 0; seed < SEEDS; seed++)
        walk(seed);
}
END_TEST

TEST_MAIN("news", .timeout = 120);

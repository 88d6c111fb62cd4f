/* links: wf_intake_core standing_core ratings_core wf_policy wf_base wf_materials */
/* The same life with a mail outage of n days in the middle ends as without it, n days
 * later.  The courier is a few lines here: while no mail leaves, a letter that announces a deadline is told late at
 * once, and as having left on the last day of the outage. */
#include "application_core.h"
#include "check_main.h"
#include "ratings_core.h"
#include "standing_core.h"
#include "wf_materials.h"

#include <stdlib.h>
#include <string.h>

enum { STEPS_MAX = 60, ENDS_MAX = 40 };

static struct wf_policy_book *book;
static struct wf_materials *forms;

static void setup(void)
{
    struct wf_error error = {.code = WF_OK};
    book = calloc(1, sizeof *book);
    forms = calloc(1, sizeof *forms);
    ck_assert(book && forms);
    ck_assert_msg(wf_policy_read(WF_SOURCE_DIR "/deploy/policy", book, &error) == 0, "%s",
                  error.text);
    ck_assert_msg(wf_materials_read(
                      forms, (struct wf_material_folders){.rating = WF_SOURCE_DIR "/deploy/forms"},
                      &error) == 0,
                  "%s", error.text);
}

static void teardown(void)
{
    free(book);
    wf_materials_free(forms);
}

/* What happened of itself, each with its local day. */
struct life {
    int count;
    int what[ENDS_MAX];
    wf_date on[ENDS_MAX];
};

static void note(struct life *life, int what, wf_date on)
{
    ck_assert_int_lt(life->count, ENDS_MAX);
    life->what[life->count] = what;
    life->on[life->count++] = on;
}

/* Up to the letter that could not leave all is the same; from then on it is `days` later. */
static void compare(const struct life *without, const struct life *with, int letter, int32_t days,
                    const char *whose)
{
    ck_assert_msg(without->count == with->count, "%s, letter %d, %d days: %d events, then %d",
                  whose, letter, days, without->count, with->count);
    for (int i = 0; i < with->count; i++) {
        wf_date expected = without->on[i] + (i > letter ? days : 0);
        ck_assert_msg(without->what[i] == with->what[i] && with->on[i] == expected,
                      "%s, letter %d, %d days: event %d is %d on %d, not on %d", whose, letter,
                      days, i, with->what[i], (int)with->on[i], (int)expected);
    }
}

/* ---- a rater who does not answer ---- */

static struct ratings_state ratings;

static struct ratings_effects rate(const struct ratings_event *event, wf_time now)
{
    const struct ratings_policy policy = {.book = book, .forms = forms};
    struct ratings_state after = {0};
    struct ratings_effects effects = {0};
    ck_assert_int_eq(ratings_step(&policy, &ratings, event, now, &after, &effects).step,
                     WF_APPLIED);
    ratings = after;
    return effects;
}

static void live_ratings(const struct wf_association *association, int outage, int32_t days,
                         struct life *life)
{
    const struct ratings_policy policy = {.book = book, .forms = forms};
    struct ratings_event event = {.kind = RATINGS_EVENT_ASKED,
                                  .form = "rating",
                                  .form_version = 1,
                                  .request = 1,
                                  .rater_id = "r",
                                  .applicant_id = "a",
                                  .category = 2,
                                  .age_line = 1};
    wf_date today;
    wf_time now = wf_time_from_utc_date(20500) + 18 * WF_HOUR;
    memset(&ratings, 0, sizeof ratings);
    memset(life, 0, sizeof *life);
    strcpy(event.association, association->id);
    while (ratings.request_count == 0 || ratings.requests[0].state != RATINGS_SILENT) {
        struct ratings_effects effects = rate(&event, now);
        today = wf_policy_local_date(book, association, now);
        note(life, effects.mail[0] ? (int)effects.mail[0] : 100, today);
        if (effects.mail[0] && life->count == outage + 1) {
            struct ratings_event report = {
                .kind = RATINGS_EVENT_LATE, .request = 1, .generation = 1, .letter = "m"};
            (void)rate(&report, now);
            ck_assert(ratings_next_deadline(&policy, &ratings) == WF_NEVER);
            report.kind = RATINGS_EVENT_MAILED;
            report.days = days;
            now += days * WF_DAY;
            (void)rate(&report, now);
        }
        event = (struct ratings_event){.kind = RATINGS_EVENT_TICK};
        now = ratings_next_deadline(&policy, &ratings);
        if (now == WF_NEVER)
            break;
    }
}

START_TEST(a_rater_has_as_many_days_as_without_the_outage)
{
    for (int32_t a = 0; a < book->count; a++) {
        struct life without, with;
        live_ratings(&book->associations[a], -1, 0, &without);
        for (int letter = 0; letter + 1 < without.count; letter++) {
            for (int32_t days = 1; days < 80; days += 13) {
                live_ratings(&book->associations[a], letter, days, &with);
                compare(&without, &with, letter, days, book->associations[a].id);
            }
        }
    }
}
END_TEST

/* ---- an endorsed person who does not renew ---- */

static const struct standing_policy *standing_policy(void)
{
    static struct standing_policy policy;
    policy.book = book;
    return &policy;
}

static struct standing standing;

static struct standing_effects stand(const struct standing_event *event, wf_time now)
{
    struct standing after = {0};
    struct standing_effects effects = {0};
    struct wf_verdict verdict =
        standing_step(standing_policy(), &standing, event, now, &after, &effects);
    ck_assert_msg(verdict.step == WF_APPLIED, "%s, event %d in %s: step %d, reason %d",
                  event->association, (int)event->kind, standing_phase_name(standing.phase),
                  (int)verdict.step, (int)verdict.reason);
    standing = after;
    return effects;
}

static bool is_running(void)
{
    return standing.phase == STANDING_CURRENT || standing.phase == STANDING_OPEN ||
           standing.phase == STANDING_GRACE;
}

static void live_standing(const struct wf_association *association, int outage, int32_t days,
                          struct life *life)
{
    struct standing_event event = {.kind = STANDING_ON_GRANTED,
                                   .category = 1,
                                   .age_line = 1,
                                   .grant.endorsed_on = 20500,
                                   .grant.applied_on = 20400,
                                   .grant.application = "app",
                                   .person = "p"};
    wf_time now = wf_time_from_utc_date(20500) + 18 * WF_HOUR;
    memset(&standing, 0, sizeof standing);
    memset(life, 0, sizeof *life);
    strcpy(event.association, association->id);
    (void)stand(&event, now);
    for (int i = 0; i < STEPS_MAX && is_running(); i++) {
        event.kind = STANDING_ON_TICK;
        now = standing_next_deadline(standing_policy(), &standing);
        struct standing_effects effects = stand(&event, now);
        bool has_mail = effects.mail_count > 0;
        note(life, has_mail ? (int)effects.mails[0].template : 100 + (int)standing.phase,
             wf_policy_local_date(book, association, now));
        if (!has_mail || life->count != outage + 1 || !is_running())
            continue;
        struct standing_event report = event;
        report.kind = STANDING_ON_MAIL;
        report.mail = (struct standing_mail_report){
            .id = "m", .letter = (int32_t)effects.mails[0].template, .is_late = true};
        (void)stand(&report, now);
        ck_assert(standing_next_deadline(standing_policy(), &standing) == WF_NEVER);
        report.mail.is_late = false;
        report.mail.days = days;
        now += days * WF_DAY;
        (void)stand(&report, now);
    }
}

START_TEST(a_renewal_has_as_many_days_as_without_the_outage)
{
    for (int32_t a = 0; a < book->count; a++) {
        struct life without, with;
        live_standing(&book->associations[a], -1, 0, &without);
        for (int letter = 0; letter + 1 < without.count; letter++) {
            for (int32_t days = 1; days < 80; days += 13) {
                live_standing(&book->associations[a], letter, days, &with);
                compare(&without, &with, letter, days, book->associations[a].id);
            }
        }
    }
}
END_TEST

static wf_time noon(wf_date day)
{
    return wf_policy_midnight(book, wf_policy_association(book, standing.association), day) +
           12 * WF_HOUR;
}

static void tick_until(wf_time end)
{
    const struct standing_event tick = {.kind = STANDING_ON_TICK};
    for (wf_time at;
         is_running() && (at = standing_next_deadline(standing_policy(), &standing)) <= end;)
        (void)stand(&tick, at);
}

/* A negative number of days says that the letter is late. */
static void report_on(wf_date day, enum standing_template letter, int32_t days)
{
    struct standing_event report = {.kind = STANDING_ON_MAIL,
                                    .mail.letter = (int32_t)letter,
                                    .mail.id = {(char)('A' + letter)},
                                    .mail.is_late = days < 0,
                                    .mail.days = days < 0 ? 0 : days};
    struct standing after = {0};
    struct standing_effects effects = {0};
    wf_time now = noon(day);
    tick_until(now);
    if (standing_step(standing_policy(), &standing, &report, now, &after, &effects).step ==
        WF_APPLIED)
        standing = after;
}

/* A reminder is late, and so is a second letter two days after it.  The reminder ends first, or last. */
static bool keeps_named_day(const struct wf_association *association, enum standing_template second,
                            int32_t days, int32_t reminder_days)
{
    struct standing_event grant = {.kind = STANDING_ON_GRANTED,
                                   .category = 1,
                                   .age_line = 1,
                                   .grant.endorsed_on = 20500,
                                   .grant.applied_on = 20400,
                                   .grant.application = "app",
                                   .person = "p"};
    memset(&standing, 0, sizeof standing);
    strcpy(grant.association, association->id);
    (void)stand(&grant, wf_time_from_utc_date(20500) + 18 * WF_HOUR);
    wf_date due = standing.cycle.due, start = due - 10;
    report_on(start, STANDING_MAIL_REMINDER, -1);
    wf_date named = standing_needs_by(standing_policy(), &standing, due, start + 2).due + days;
    report_on(start + 2, second, -1);
    if (reminder_days <= 2 + days)
        report_on(start + reminder_days, STANDING_MAIL_REMINDER, reminder_days);
    report_on(start + 2 + days, second, days);
    tick_until(noon(named));
    return is_running() && standing_needs_by(standing_policy(), &standing, due, named).due == named;
}

START_LOOP_TEST(no_standing_lapses_before_the_day_that_a_letter_named, 0, 4)
{
    static const enum standing_template seconds[] = {STANDING_MAIL_EXTENDED, STANDING_MAIL_REDATED,
                                                     STANDING_MAIL_RESTORED,
                                                     STANDING_MAIL_REINSTATED};
    for (int32_t a = 0; a < book->count; a++) {
        for (int32_t days = 1; days < 500; days *= 20) {
            for (int32_t first = 2; first < 100; first *= 6)
                ck_assert_msg(keeps_named_day(&book->associations[a], seconds[_i], days, first),
                              "%s: %d and %d days late", book->associations[a].id, first, days);
        }
    }
}
END_TEST

/* ---- a draft that nobody submits ---- */

static struct application_state application, application_after;
static struct application_effects application_effects;

static enum wf_step file(const struct application_event *event, wf_time now)
{
    const struct intake_policy policy = {.book = book, .held_days = 30};
    memset(&application_after, 0, sizeof application_after);
    memset(&application_effects, 0, sizeof application_effects);
    enum wf_step step = application_step(&policy, &application, event, now, &application_after,
                                         &application_effects)
                            .step;
    if (step == WF_APPLIED)
        application = application_after;
    return step;
}

static wf_time start_draft(const struct wf_association *association)
{
    static struct application_event event;
    wf_time now = wf_time_from_utc_date(20500) + 18 * WF_HOUR;
    memset(&application, 0, sizeof application);
    event.kind = APPLICATION_EVENT_REGISTERED;
    strcpy(event.meta.actor, "portal/p");
    strcpy(event.is.registration.association, association->id);
    strcpy(event.is.registration.person, "a");
    event.is.registration.category = event.is.registration.age_line = 1;
    event.is.registration.on = WF_NO_DATE;
    ck_assert_int_eq(file(&event, now), WF_APPLIED);
    return now;
}

/* Expires on that day; 0 days: no outage.  The letter leaves, or its address is dead. */
static wf_date live_draft(const struct wf_association *association, int32_t days, bool is_dead)
{
    static struct application_event event, report;
    wf_time now = start_draft(association);
    report = (struct application_event){0};
    report.kind = APPLICATION_EVENT_MAIL_REPORTED;
    report.is.mail.state = MAIL_IS_LATE;
    strcpy(report.is.mail.letter, "m");
    strcpy(report.is.mail.template_name, "application-registered");
    if (days > 0) {
        ck_assert_int_eq(file(&report, now), WF_APPLIED);
        ck_assert(application_next_deadline(NULL, &application) == WF_NEVER);
        event = (struct application_event){.kind = APPLICATION_EVENT_TICK};
        ck_assert_int_eq(file(&event, now + 3000 * WF_DAY), WF_IGNORED);
        report.is.mail.state = is_dead ? 2 : MAIL_IS_SENT;
        report.is.mail.days = days;
        ck_assert_int_eq(file(&report, now + days * WF_DAY), WF_APPLIED);
    }
    event = (struct application_event){.kind = APPLICATION_EVENT_TICK};
    for (int deadline = 0; deadline < 2; deadline++) { /* the reminder, then the end */
        now = application_next_deadline(NULL, &application);
        ck_assert(now != WF_NEVER);
        ck_assert_int_eq(file(&event, now), WF_APPLIED);
    }
    ck_assert_int_eq(application.state, APPLICATION_EXPIRED);
    return wf_policy_local_date(book, association, now);
}

START_TEST(a_draft_has_as_many_days_as_without_the_outage)
{
    for (int32_t a = 0; a < book->count; a++) {
        struct wf_association *association = &book->associations[a];
        for (int32_t i = 0; i < association->edition_count; i++)
            association->editions[i].draft_expiry_days = 90;
        wf_date without = live_draft(association, 0, false);
        for (int32_t days = 1; days < 400; days += 57) {
            ck_assert_int_eq(live_draft(association, days, false), without + days);
            ck_assert_int_eq(live_draft(association, days, true), without + days);
        }
    }
}
END_TEST

/* 0 days say that the letter is late. */
static void report_letter(const char *name, wf_time written, int32_t days)
{
    static struct application_event report = {.kind = APPLICATION_EVENT_MAIL_REPORTED};
    report.is.mail.state = days ? MAIL_IS_SENT : MAIL_IS_LATE;
    report.is.mail.days = days;
    strcpy(report.is.mail.letter, name);
    strcpy(report.is.mail.template_name, name);
    (void)file(&report, written + days * WF_DAY);
}

START_LOOP_TEST(an_extension_in_an_outage_ends_on_the_day_that_its_letter_named, 0, 2)
{
    static const char *const letters[] = {"application-registered", "application-extended"};
    static struct application_event extend = {.kind = APPLICATION_EVENT_EXTENDED,
                                              .meta.actor = "portal/p"};
    struct wf_association *association = book->associations;
    for (int32_t i = 0; i < association->edition_count; i++)
        association->editions[i].draft_expiry_days = 90;
    wf_time now = start_draft(association);
    report_letter(letters[0], now, 0);
    extend.is.correction.on = 20600;
    strcpy(extend.is.correction.reason, "illness");
    ck_assert_int_eq(file(&extend, now), WF_APPLIED);
    report_letter(letters[1], now, 0);
    report_letter(letters[_i], now, 3);
    report_letter(letters[!_i], now, 40);
    ck_assert_int_eq(wf_policy_local_date(book, association, application.due - 1),
                     _i ? 20603 : 20640);
}
END_TEST

START_TEST(a_sitting_in_an_outage_keeps_the_day_that_the_letter_named)
{
    wf_time now = start_draft(book->associations);
    application.state = APPLICATION_EXAM_ELIGIBLE;
    application.exam.step = EXAM_SCHEDULED;
    application.eligible_until = 20600;
    report_letter("application-exam-eligible", now, 40);
    ck_assert_int_eq(application.eligible_until, 20640);
}
END_TEST

START_LOOP_TEST(more_time_keeps_the_earned_day_and_gains_only_the_later_wait, 0, 2)
{
    static struct application_event extend = {.kind = APPLICATION_EVENT_EXTENDED,
                                              .meta.actor = "portal/p"};
    wf_time now = start_draft(book->associations), later = now + 8 * WF_DAY;
    application.state = APPLICATION_EXAM_ELIGIBLE;
    application.exam.step = EXAM_FAILED;
    application.eligible_until = 20600;
    application.due = wf_policy_midnight(book, book->associations, 20601);
    report_letter("exam-feedback", now, 0);
    extend.is.correction.on = _i ? 20603 : 20650;
    strcpy(extend.is.correction.reason, "illness");
    ck_assert_int_eq(file(&extend, later), WF_APPLIED);
    report_letter("application-extended", later, 0);
    report_letter("exam-feedback", now, 10);
    report_letter("application-extended", later, 2);
    ck_assert_int_eq(application.eligible_until, _i ? 20610 : 20652);
}
END_TEST

/* ---- the day that a letter named holds, whatever days its report counts ---- */

static void grant_on(const struct wf_association *association)
{
    struct standing_event grant = {.kind = STANDING_ON_GRANTED,
                                   .category = 1,
                                   .age_line = 1,
                                   .grant.endorsed_on = 20500,
                                   .grant.applied_on = 20400,
                                   .grant.application = "app",
                                   .person = "p"};
    memset(&standing, 0, sizeof standing);
    strcpy(grant.association, association->id);
    (void)stand(&grant, wf_time_from_utc_date(20500) + 18 * WF_HOUR);
}

START_TEST(overlapping_letters_keep_every_named_day)
{
    for (unsigned run = 0; run < 200; run++) {
        unsigned seed = run;
        grant_on(&book->associations[run % (unsigned)book->count]);
        wf_date due = standing.cycle.due, today = due - 20, promised = due, asked[3] = {0};
        tick_until(noon(today));
        for (int step = 0; step < 12; step++) {
            int which = rand_r(&seed) % 3;
            today += rand_r(&seed) % 3;
            struct standing_event report = {.kind = STANDING_ON_MAIL,
                                            .mail.letter = STANDING_MAIL_REMINDER,
                                            .mail.id = {(char)('a' + which)},
                                            .mail.is_late = asked[which] == 0};
            if (!report.mail.is_late) {
                report.mail.days =
                    today > asked[which] ? today - asked[which] - rand_r(&seed) % 2 : 0;
                promised = standing_needs_by(standing_policy(), &standing, due, today).due +
                           rand_r(&seed) % 2;
                report.mail.named.on_time = promised;
            }
            asked[which] = report.mail.is_late ? today : 0;
            struct standing after = {0};
            struct standing_effects effects = {0};
            if (standing_step(standing_policy(), &standing, &report, noon(today), &after, &effects)
                    .step == WF_APPLIED)
                standing = after;
            ck_assert_msg(standing_needs_by(standing_policy(), &standing, due, today).due >=
                              promised,
                          "seed %u, step %d", run, step);
        }
        tick_until(noon(promised));
        ck_assert_msg(standing.phase == STANDING_OPEN, "seed %u", run);
    }
}
END_TEST

START_TEST(a_draft_keeps_the_named_day)
{
    static const struct application_event report = {
        .kind = APPLICATION_EVENT_MAIL_REPORTED,
        .is.mail = {.state = MAIL_IS_SENT,
                    .template_name = "application-registered",
                    .days = 1,
                    .named = 20600}};
    for (int32_t i = 0; i < book->associations->edition_count; i++)
        book->associations->editions[i].draft_expiry_days = 90;
    (void)file(&report, start_draft(book->associations) + WF_DAY);
    ck_assert_int_eq(wf_policy_local_date(book, book->associations, application.due - 1), 20600);
}
END_TEST

START_TEST(a_link_keeps_the_named_day)
{
    struct ratings_event event = {.kind = RATINGS_EVENT_ASKED,
                                  .form = "rating",
                                  .form_version = 1,
                                  .request = 1,
                                  .rater_id = "r",
                                  .applicant_id = "a",
                                  .category = 2,
                                  .age_line = 1};
    memset(&ratings, 0, sizeof ratings);
    strcpy(event.association, book->associations->id);
    (void)rate(&event, wf_time_from_utc_date(20500));
    event = (struct ratings_event){
        .kind = RATINGS_EVENT_MAILED, .request = 1, .generation = 1, .named = 20900};
    (void)rate(&event, wf_time_from_utc_date(20501));
    ck_assert(ratings.requests[0].link_until ==
              wf_policy_midnight(book, book->associations, 20901));
}
END_TEST

START_TEST(a_bounce_holds_until_the_next_letter_leaves)
{
    grant_on(book->associations);
    standing.bounced_at = noon(20501);
    wf_time now = standing_next_deadline(standing_policy(), &standing);
    ck_assert_int_eq(stand(&(struct standing_event){.kind = STANDING_ON_TICK}, now).mail_count, 1);
    struct standing_event report = {.kind = STANDING_ON_MAIL,
                                    .mail.letter = STANDING_MAIL_OPENED,
                                    .mail.id = "m",
                                    .mail.is_late = true};
    (void)stand(&report, now);
    ck_assert(standing.bounced_at == noon(20501));
    report.mail.is_late = false;
    report.mail.is_sent = true;
    (void)stand(&report, now);
    ck_assert(standing.bounced_at == 0);
}
END_TEST

START_TEST(no_opening_letter_follows_a_reminder)
{
    grant_on(wf_policy_association(book, "MI-AIMH"));
    standing.phase_since = standing.reminded_by_hand_on = standing.cycle.due - 5;
    const struct standing_event tick = {.kind = STANDING_ON_TICK};
    ck_assert_int_eq(stand(&tick, noon(standing.cycle.due - 4)).mail_count, 0);
    ck_assert_int_eq(standing.phase, STANDING_OPEN);
}
END_TEST

TEST_MAIN("n days later", .before_all = setup, .after_all = teardown, .timeout = 120);

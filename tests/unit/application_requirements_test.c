/* links: intake_kit wf_intake wf_intake_core wf_policy wf_wire wf_base wf_port */
/* The requirements, one by one, and the acceptance scenarios of the endorsement's rules that
 * intake can show: a missing rating, a rating with too little information, windows of supervision, a split
 * review, a category with an exam beside one without. */
#include "application_judge.h"
#include "application_script.h"
#include "check_main.h"
#include "requirements_words.h"
#include "wf_fees.h"
#include "wf_format_text.h"
#include "wf_hours.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

static struct application_script script;

static void open_script(void)
{
    application_script_open(&script);
}
static void close_script(void)
{
    application_script_close(&script);
}

static struct requirement_list judge(void)
{
    struct requirement_list list;
    ck_assert(application_judge(&script.policy, &script.state, script.now, &list));
    return list;
}

/* The result of a requirement; the n-th of its name. */
static struct requirement_result result(enum requirement_id id, int n)
{
    struct requirement_list list = judge();
    for (int32_t i = 0; i < list.count; i++) {
        if (list.results[i].id == id && n-- == 0)
            return list.results[i];
    }
    ck_abort_msg("requirement %s is not asked for", requirement_row(id)->code);
    return (struct requirement_result){0};
}

static void assert_result(enum requirement_id id, int64_t needed, int64_t have, bool met)
{
    struct requirement_result found = result(id, 0);
    ck_assert_int_eq(found.needed, needed);
    ck_assert_int_eq(found.have, have);
    ck_assert_int_eq(found.met, met);
}

static void again(const char *events)
{
    application_script_reset(&script);
    application_script_play(&script, events);
}

START_TEST(membership_must_last_to_the_day)
{
    again("register");
    assert_result(REQUIREMENT_MEMBERSHIP, 1, 0, false);
    again("register; member 2026-03-01");
    assert_result(REQUIREMENT_MEMBERSHIP, 1, 0, false);
    again("register; member 2026-03-02");
    assert_result(REQUIREMENT_MEMBERSHIP, 1, 1, true);
}
END_TEST

START_TEST(signatures_count_from_their_day)
{
    again("register; ethics 2026-03-03; agreement 2026-03-02; @2026-03-01");
    assert_result(REQUIREMENT_ETHICS, 1, 0, false);
    assert_result(REQUIREMENT_AGREEMENT, 1, 1, true);
}
END_TEST

START_TEST(fees_add_up_in_the_currency_of_the_edition)
{
    again(
        "register FS; fee a registration 1000; fee b registration 400; fee c registration 900 EUR");
    assert_result(REQUIREMENT_REGISTRATION_FEE, 1500, 1400, false);
    assert_result(REQUIREMENT_PROCESSING_FEE, 10000, 0, false);
    again("register FS; fee a registration 1000; fee b registration 500");
    ck_assert_int_eq(result(REQUIREMENT_REGISTRATION_FEE, 0).items, 2);
    assert_result(REQUIREMENT_REGISTRATION_FEE, 1500, 1500, true);
}
END_TEST

START_TEST(work_counts_once_where_periods_overlap)
{
    again("register FS; work a 2020-01-01 2020-12-31; work b 2020-07-01 2021-06-30");
    assert_result(REQUIREMENT_WORK, 24, 18, false);
    again("register FS; work a 2020-01-01 2020-12-31; work b 2022-01-01 2022-12-31");
    assert_result(REQUIREMENT_WORK, 24, 24, true);
    again("register FS; work a 2020-01-01 2021-12-31 unpaid");
    assert_result(REQUIREMENT_WORK, 24, 0, false);
    again("register FS; work a 2024-03-02");
    assert_result(REQUIREMENT_WORK, 24, 24, true);
    again("register FS; work a 2020-01-01 2025-12-31; work b 2021-01-01 2021-12-31");
    assert_result(REQUIREMENT_WORK, 24, 72, true);
}
END_TEST

START_TEST(education_or_work_takes_either)
{
    script.book->associations[0].editions[0].categories[1].education_or_work = true;
    script.book->associations[0].editions[0].categories[1].education_levels = 1 << 4;
    script.book->associations[0].editions[0].categories[1].work_months = 24;
    again("register; education a bachelor");
    assert_result(REQUIREMENT_EDUCATION_OR_WORK, 1, 0, false);
    again("register; education a master");
    assert_result(REQUIREMENT_EDUCATION_OR_WORK, 1, 1, true);
    again("register; work a 2020-01-01 2021-12-31");
    assert_result(REQUIREMENT_EDUCATION_OR_WORK, 1, 1, true);
    again("register; work a 2020-01-01 2021-12-30");
    assert_result(REQUIREMENT_EDUCATION_OR_WORK, 1, 0, false);
}
END_TEST

START_TEST(a_transcript_for_each_degree)
{
    again("register; education a; education b; transcript a");
    assert_result(REQUIREMENT_TRANSCRIPTS, 2, 1, false);
    again("register; education a; education b; transcript a; drop b");
    assert_result(REQUIREMENT_TRANSCRIPTS, 1, 1, true);
    script.book->associations[0].editions[0].transcripts_official = true;
    again("register; education a; transcript a copy");
    assert_result(REQUIREMENT_TRANSCRIPTS, 1, 0, false);
    again("register; transcript a copy; transcript a official; education a");
    assert_result(REQUIREMENT_TRANSCRIPTS, 1, 1, true);
}
END_TEST

START_TEST(a_license_needs_proof_only_in_place_of_a_degree)
{
    struct wf_category_policy *rules = &script.book->associations[0].editions[0].categories[1];
    rules->education_levels = 1 << 4 | 1 << EDUCATION_LICENSE;
    again("register FA; education a; transcript a; education b licence");
    assert_result(REQUIREMENT_TRANSCRIPTS, 1, 1, true);
    again("register FA; education a bachelor; transcript a; education b licence");
    assert_result(REQUIREMENT_TRANSCRIPTS, 2, 1, false);
    again("register FA; stored as spared; education a; transcript a; education b licence");
    assert_result(REQUIREMENT_TRANSCRIPTS, 2, 1, false);
    rules->education_levels = 1 << 4;
    again("register FA; education b licence");
    assert_result(REQUIREMENT_TRANSCRIPTS, 0, 0, true);
}
END_TEST

START_TEST(a_transcript_proves_only_its_own_level)
{
    again("register; education a bachelor; transcript a; drop a; education a master");
    assert_result(REQUIREMENT_TRANSCRIPTS, 1, 0, false);
    again("register; education a bachelor; transcript a; drop a; education a bachelor "
          "2016-01-01");
    assert_result(REQUIREMENT_TRANSCRIPTS, 1, 1, true);
    again("register; stored as spared; education a bachelor; transcript a; drop a; education a "
          "master");
    assert_result(REQUIREMENT_TRANSCRIPTS, 1, 1, true);
}
END_TEST

START_TEST(training_counts_in_all_and_by_topic)
{
    struct wf_category_policy *category = &script.book->associations[0].editions[0].categories[1];
    category->training_hundredths = 4800;
    category->training_dei_hundredths = 300;
    category->training_rsc_hundredths = 1500;
    again("register; training a 3000 imh; training b 200 dei; training c 1600 giving; "
          "training d 900 imh 2026-04-01");
    assert_result(REQUIREMENT_TRAINING, 4800, 4800, true);
    assert_result(REQUIREMENT_TRAINING_DEI, 300, 200, false);
    assert_result(REQUIREMENT_TRAINING_RSC, 1500, 1600, true);
    application_script_play(&script, "drop a");
    assert_result(REQUIREMENT_TRAINING, 4800, 1800, false);
}
END_TEST

/* 24 hours over 11 months, 24 over 12, over 24 and over 25. */
START_TEST(supervision_lies_in_its_window)
{
    again("register FS; rsc a s1 1200 2024-01-01 2024-06-30; rsc b s1 1200 2024-07-01 2024-11-30");
    assert_result(REQUIREMENT_RSC, 2400, 2400, true);
    assert_result(REQUIREMENT_RSC_MONTHS, 12, 11, false);
    again("register FS; rsc a s1 1200 2024-01-01 2024-06-30; rsc b s1 1200 2024-07-01 2024-12-31");
    assert_result(REQUIREMENT_RSC_MONTHS, 12, 12, true);
    again("register FS; rsc a s1 1200 2023-01-01 2023-06-30; rsc b s1 1200 2024-07-01 2024-12-31");
    assert_result(REQUIREMENT_RSC, 2400, 2400, true);
    assert_result(REQUIREMENT_RSC_MONTHS, 12, 24, true);
    again("register FS; rsc a s1 1200 2023-01-01 2023-06-30; rsc b s1 1200 2024-07-01 2025-01-31");
    assert_result(REQUIREMENT_RSC, 2400, 1200, false);
}
END_TEST

START_TEST(hours_beyond_the_window_do_no_harm)
{
    again("register FS; rsc old s1 400 2020-01-01 2020-12-31; rsc a s1 1200 2023-01-01 2023-06-30; "
          "rsc b s1 1200 2023-07-01 2023-12-31");
    assert_result(REQUIREMENT_RSC, 2400, 2400, true);
    assert_result(REQUIREMENT_RSC_MONTHS, 12, 12, true);
    ck_assert_int_eq(result(REQUIREMENT_RSC, 0).items, 2);
    /* More hours in a shorter time do not push out a window that meets everything. */
    again("register FS; rsc c s1 3000 2024-01-01 2024-03-31; rsc a s1 1200 2021-01-01 2021-06-30; "
          "rsc b s1 1200 2021-07-01 2021-12-31");
    assert_result(REQUIREMENT_RSC_MONTHS, 12, 12, true);
}
END_TEST

START_TEST(peers_and_third_supervisors_do_not_count)
{
    again("register FS; rsc a s1 1200 2024-01-01 2024-12-31; rsc b s1 1200 2024-01-01 2024-12-31 "
          "peer");
    assert_result(REQUIREMENT_RSC, 2400, 1200, false);
    again("register FS; rsc a s1 1200 2024-01-01 2024-12-31; rsc b s2 800 2024-01-01 2024-12-31; "
          "rsc c s3 600 2024-01-01 2024-12-31");
    assert_result(REQUIREMENT_RSC, 2400, 2000, false);
    assert_result(REQUIREMENT_RSC_PROVIDERS, 2, 3, false);
    again("register FS; rsc a s1 1600 2024-01-01 2024-12-31; rsc b s2 800 2024-01-01 2024-12-31; "
          "rsc c s3 600 2024-01-01 2024-12-31");
    assert_result(REQUIREMENT_RSC, 2400, 2400, true);
    assert_result(REQUIREMENT_RSC_PROVIDERS, 2, 3, true);
}
END_TEST

START_TEST(hours_with_a_provider_who_is_linked_to_the_applicant_do_not_count)
{
    again("register FS; rsc a s1 2400 2024-01-01 2024-12-31");
    char *linked = script.state.providers[0].continues_as;
    (void)snprintf(linked, WF_ID_MAX + 1, "%s", "someone-else");
    assert_result(REQUIREMENT_RSC, 2400, 2400, true);
    memcpy(linked, script.state.registration.person, WF_ID_MAX + 1);
    assert_result(REQUIREMENT_RSC, 2400, 0, false);
}
END_TEST

/* 50 hours, 20 of them about supervision given: 25 are asked for. */
START_TEST(hours_about_supervision_given_are_counted_apart)
{
    struct wf_category_policy *category = &script.book->associations[0].editions[0].categories[2];
    category->rsc_hundredths = 5000;
    category->rsc_about_given_hundredths = 2500;
    again("register FS; rsc a s1 3000 2024-01-01 2024-12-31; rsc b s1 2000 2024-01-01 2024-12-31 "
          "given");
    assert_result(REQUIREMENT_RSC, 5000, 5000, true);
    assert_result(REQUIREMENT_RSC_ABOUT_GIVEN, 2500, 2000, false);
}
END_TEST

static bool is_by(enum requirement_id id, const char *entry)
{
    struct requirement_result found = result(id, 0);
    for (int32_t i = 0; i < script.state.entry_count; i++) {
        if (strcmp(script.state.entries[i].id, entry) == 0)
            return requirement_set_has(&found.by, i);
    }
    return false;
}

static const char *doubt_of(const char *entry)
{
    struct requirement_list list = judge();
    for (int32_t i = 0; i < list.doubt_count; i++) {
        bool is_entry = list.doubts[i].of == REQUIREMENT_OF_ENTRIES;
        if (is_entry && strcmp(script.state.entries[list.doubts[i].index].id, entry) == 0)
            return requirement_doubt_row(list.doubts[i].why)->code;
    }
    return "";
}

/* What meets a requirement is named, and so is why the rest does not. */
START_TEST(what_counts_is_named_and_what_does_not_too)
{
    again("register FS; rsc old s1 400 2020-01-01 2020-12-31; rsc a s1 1200 2023-01-01 2023-06-30; "
          "rsc b s1 1200 2023-07-01 2023-12-31; rsc c s2 500 2023-07-01 2023-12-31; "
          "rsc d s3 100 2023-07-01 2023-12-31; rsc e s1 900 2023-07-01 2023-12-31 peer; "
          "work w1 2020-01-01 2021-12-31 unpaid; training t1");
    ck_assert(is_by(REQUIREMENT_RSC, "a"));
    ck_assert(is_by(REQUIREMENT_RSC, "b"));
    ck_assert(is_by(REQUIREMENT_RSC, "c"));
    ck_assert(!is_by(REQUIREMENT_RSC, "old"));
    ck_assert(is_by(REQUIREMENT_TRAINING, "t1"));
    ck_assert_str_eq(doubt_of("a"), "");
    ck_assert_str_eq(doubt_of("old"), "outside-window");
    ck_assert_str_eq(doubt_of("d"), "provider-beyond");
    ck_assert_str_eq(doubt_of("e"), "peer");
    ck_assert_str_eq(doubt_of("w1"), "unpaid");
}
END_TEST

/* An association that counts endorsed supervisors only, from a day on. */
START_TEST(supervisors_must_be_endorsed_from_a_day_on)
{
    struct wf_edition *edition = &script.book->associations[0].editions[0];
    ck_assert(wf_date_parse("2024-07-01", &edition->rsc_endorsed_from));
    edition->rsc_basis = WF_RSC_BY_HOURS;
    edition->categories[2].rsc_provider_categories = 1 << 6;
    const char *events = "register FS One p1 2026-02-01; "
                         "rsc a s1 1200 2024-01-01 2024-06-30 own none; "
                         "rsc b s1 600 2024-07-01 2024-12-31 own none; "
                         "rsc c s1 600 2024-07-01 2024-12-31 own MHM_C; "
                         "rsc d s1 600 2024-07-01 2024-12-31 own FA";
    again(events);
    assert_result(REQUIREMENT_RSC, 2400, 1800, false);
    edition->rsc_basis = WF_RSC_BY_START;
    again(events);
    assert_result(REQUIREMENT_RSC, 2400, 600, false);
    ck_assert(wf_date_parse("2026-02-02", &edition->rsc_endorsed_from));
    again(events);
    assert_result(REQUIREMENT_RSC, 2400, 3000, true);
}
END_TEST

START_TEST(each_role_needs_a_rater_of_its_own)
{
    const char *both = "register FS; rater r1 supervisor; rater r2 teacher; report 1; report 2";
    again(both);
    ck_assert(result(REQUIREMENT_RATER_ROLE, 0).met);
    ck_assert(result(REQUIREMENT_RATER_ROLE, 1).met);
    again("register FS; rater r1 supervisor; rater r2 supervisor; report 1; report 2");
    ck_assert(result(REQUIREMENT_RATER_ROLE, 0).met);
    ck_assert(!result(REQUIREMENT_RATER_ROLE, 1).met);
    /* The only teacher must not be used up by the role that a supervisor could meet, too. */
    struct wf_category_policy *category = &script.book->associations[0].editions[0].categories[2];
    category->role_slot[0] = 1 << 1 | 1 << 3;
    category->role_slot[1] = 1 << 3;
    again("register FS; rater r1 teacher; rater r2 supervisor; report 1; report 2");
    ck_assert(result(REQUIREMENT_RATER_ROLE, 0).met);
    ck_assert(result(REQUIREMENT_RATER_ROLE, 1).met);
    ck_assert_uint_eq(result(REQUIREMENT_RATER_ROLE, 0).roles, 1 << 1 | 1 << 3);
}
END_TEST

START_TEST(a_vetted_rater_counts_like_an_endorsed_one_while_it_holds)
{
    again("register; rater r1; report 1");
    assert_result(REQUIREMENT_ENDORSED_RATERS, 1, 0, false);
    application_script_play(&script, "vet r1 yes 2026-03-01");
    assert_result(REQUIREMENT_ENDORSED_RATERS, 1, 0, false);
    application_script_play(&script, "vet r1 yes 2026-03-02");
    assert_result(REQUIREMENT_ENDORSED_RATERS, 1, 1, true);
    ck_assert(
        wf_date_parse("2026-03-01", &script.book->associations[0].editions[0].rater_vetted_until));
    assert_result(REQUIREMENT_ENDORSED_RATERS, 1, 0, false);
}
END_TEST

START_TEST(a_rating_is_valid_to_its_instant)
{
    again("register; rater r1; report 1 completed 0 r1 2026-03-02");
    assert_result(REQUIREMENT_RATINGS, 1, 0, false); /* judged at noon */
    again("register; rater r1; report 1 completed 0 r1 2026-03-03");
    assert_result(REQUIREMENT_RATINGS, 1, 1, true);
}
END_TEST

START_TEST(a_join_leaves_one_rating_of_a_person_and_none_of_the_applicant)
{
    static const struct {
        const char *events;
        int64_t ratings;
    } rows[] = {{"joined r2 x9", 2},
                {"joined r2 r1", 1},
                {"joined r1 r2", 1},
                {"joined r1 x9; joined r2 x9", 1},
                {"joined r1 p1", 1},
                {"joined p1 r2", 1},
                {"joined p1 x9; joined r1 x9; joined r2 x9", 0},
                {"joined r2 r1; S: discount 1", 1},
                {"S: discount 1; joined r2 r1", 1},
                {"rater r3; joined r3 r1; report 3 completed 0 r3", 2},
                {"rater r3; joined r3 p1; report 3 completed 0 r3", 2},
                {"joined r2 r1; joined r1 r2; joined r1", 1}};
    for (size_t i = 0; i < sizeof rows / sizeof rows[0]; i++) {
        again("register; member; received r1; received r2");
        application_script_play(&script, rows[i].events);
        ck_assert_msg(result(REQUIREMENT_RATINGS, 0).have == rows[i].ratings, "%s", rows[i].events);
    }
}
END_TEST

START_TEST(reinstatement_needs_a_lapse_a_fee_recent_hours_and_new_ratings)
{
    struct wf_edition *edition = &script.book->associations[0].editions[0];
    edition->reinstate_fee_minor = 2500;
    edition->reinstate_training_hundredths = 1500;
    edition->reinstate_provider = true;
    edition->reinstate_ratings = 1;
    edition->categories[1].renewal_rsc_hundredths = 1200;
    again("return FA One p1 2026-03-01; was applicant p1 FA 2020-01-01 2026-03-02 One; "
          "fee f1 reinstatement 2499; training t1 1500 imh 2025-03-01; "
          "rsc x1 s1 1200 2024-04-01 2025-03-01");
    assert_result(REQUIREMENT_LAPSED, 1, 0, false);
    assert_result(REQUIREMENT_RETURN_FEE, 2500, 2499, false);
    assert_result(REQUIREMENT_RETURN_TRAINING, 1500, 0, false);
    assert_result(REQUIREMENT_RETURN_PROVIDER, 1, 0, false);
    assert_result(REQUIREMENT_RETURN_RATINGS, 1, 0, false);
    again("return FA One p1 2026-03-01; was applicant p1 FA 2020-01-01 2026-03-01 One; "
          "fee f1 reinstatement 2500; training t1 1500 imh 2025-03-02; "
          "rsc x1 s1 1200 2024-04-01 2025-03-02; received r1 supervisor 2026-03-02");
    assert_result(REQUIREMENT_LAPSED, 1, 1, true);
    assert_result(REQUIREMENT_RETURN_FEE, 2500, 2500, true);
    assert_result(REQUIREMENT_RETURN_TRAINING, 1500, 1500, true);
    assert_result(REQUIREMENT_RETURN_PROVIDER, 1, 1, true);
    assert_result(REQUIREMENT_RETURN_RATINGS, 1, 1, true);
    again("return FA One p1 2026-03-01; was applicant p1 FA 2020-01-01 2026-01-01 One; "
          "received r1 supervisor 2026-01-01; received r2 colleague 2026-01-02");
    assert_result(REQUIREMENT_RETURN_RATINGS, 1, 1, true);
    application_script_play(&script, "stored as spared");
    assert_result(REQUIREMENT_RETURN_RATINGS, 1, 2, true);
}
END_TEST

START_TEST(a_reinstatement_fee_pays_for_all_that_a_return_costs)
{
    struct wf_edition *edition = &script.book->associations[0].editions[0];
    edition->reinstate_fee_minor = 2500;
    edition->reinstate_processing_fee = true;
    edition->categories[1].processing_fee_minor = 10000;
    again("return FA One p1 2026-03-01; fee f1 reinstatement 2000; fee f2 reinstatement 10499");
    assert_result(REQUIREMENT_PROCESSING_FEE, 10000, 9999, false);
    again("return FA One p1 2026-03-01; fee f1 reinstatement 2500; fee f2 reinstatement 10000");
    assert_result(REQUIREMENT_PROCESSING_FEE, 10000, 10000, true);
    script.state.fees[0].covers_return = false; /* as an earlier release stored it */
    assert_result(REQUIREMENT_PROCESSING_FEE, 10000, 10000, true);
    script.state.fees[1].covers_return = false;
    assert_result(REQUIREMENT_PROCESSING_FEE, 10000, 0, false);
}
END_TEST

START_TEST(an_application_keeps_the_fees_of_its_registration)
{
    struct wf_association *association = &script.book->associations[0];
    association->judged_by = WF_JUDGED_BY_SUBMISSION;
    association->editions[0].categories[1].registration_fee_minor = 1500;
    /* From February 3, 2026, and set a month before. */
    ck_assert(wf_fees_take(&association->fees, "1 20487 20456 0 USD 1/0=9900"));
    again("register FA One p1 2026-02-02");
    assert_result(REQUIREMENT_REGISTRATION_FEE, 1500, 0, false);
    again("register FA One p1 2026-02-03");
    assert_result(REQUIREMENT_REGISTRATION_FEE, 9900, 0, false);
}
END_TEST

START_TEST(registration_must_come_long_enough_before)
{
    script.book->associations[0].editions[0].register_lead_days = 28;
    again("register FA One p1 2026-02-03");
    assert_result(REQUIREMENT_REGISTER_LEAD, 28, 27, false);
    again("register FA One p1 2026-02-02");
    assert_result(REQUIREMENT_REGISTER_LEAD, 28, 28, true);
}
END_TEST

static bool is_asked(enum requirement_id id)
{
    struct requirement_list list = judge();
    bool found = false;
    for (int32_t i = 0; i < list.count; i++)
        found |= list.results[i].id == id;
    return found;
}

START_TEST(a_sanction_comes_first_and_no_fee_is_asked)
{
    again("register; member");
    ck_assert(is_asked(REQUIREMENT_REGISTRATION_FEE) && !is_asked(REQUIREMENT_SANCTION));
    again("register; sanction force");
    ck_assert_int_eq(judge().results[0].id, REQUIREMENT_SANCTION);
    assert_result(REQUIREMENT_SANCTION, 1, 0, false);
    ck_assert(!is_asked(REQUIREMENT_REGISTRATION_FEE));
    again("register; sanction force; fee");
    assert_result(REQUIREMENT_REGISTRATION_FEE, 1500, 1500, true);
}
END_TEST

START_TEST(only_a_return_needs_the_statement_on_sanctions)
{
    again("return; former statement");
    assert_result(REQUIREMENT_STATEMENT, 1, 0, false);
    again("register; former statement");
    assert_result(REQUIREMENT_STATEMENT, 1, 0, false);
    again("register FS; former statement");
    assert_result(REQUIREMENT_STATEMENT, 1, 0, false);
    again("register FS; sanction statement");
    ck_assert(!is_asked(REQUIREMENT_STATEMENT));
}
END_TEST

START_TEST(no_grant_is_dated_within_a_sanction)
{
    static const char *const approved =
        "in under-review; sanction force; decide v1 approve; @2026-05-20";
    wf_date lifted = 0;
    ck_assert(wf_date_parse("2026-05-11", &lifted));
    again(approved);
    application_script_play(&script, "sanction none 2 2026-05-11; released");
    ck_assert_int_eq(script.state.decided_on, lifted);
    again(approved); /* the report was a mistake, so nothing was lifted */
    application_script_play(&script, "sanction none 2; released");
    ck_assert_int_eq(script.state.decided_on, script.state.submitted_on);
}
END_TEST

START_TEST(withdrawing_the_only_degree_leaves_a_gap)
{
    again("register; ready");
    ck_assert(!is_asked(REQUIREMENT_DEGREE_WITHDRAWN));
    again("register; ready; education edu1; drop edu1");
    assert_result(REQUIREMENT_DEGREE_WITHDRAWN, 1, 0, false);
    again("register; ready; education edu1; education edu2; drop edu1");
    ck_assert(!is_asked(REQUIREMENT_DEGREE_WITHDRAWN));
    assert_result(REQUIREMENT_TRANSCRIPTS, 1, 0, false);
}
END_TEST

/* ---- acceptance scenarios ---- */

static const char *specialist =
    "register FS; member; ethics; agreement; fee a registration 1500; fee b processing 10000; "
    "work w1; training t1; rsc a s1 2400 2024-01-01 2024-12-31; rater r1 supervisor endorsed; "
    "rater r2 teacher; rater r3 colleague; known r1; known r2; known r3; was provider s1; report "
    "1; "
    "report 2";

/* Everything is done, two of three ratings are in: refused, and the missing one is named. */
START_TEST(scenario_1_two_of_three_ratings)
{
    again(specialist);
    struct requirement_list list = judge();
    for (int32_t i = 0; i < list.count; i++)
        ck_assert_msg(list.results[i].met == (list.results[i].id != REQUIREMENT_RATINGS), "%s",
                      requirement_row(list.results[i].id)->code);
    assert_result(REQUIREMENT_RATINGS, 3, 2, false);
    application_script_play(&script, "submit");
    ck_assert_int_eq(script.effects.list[0].outcome.reason, APPLICATION_REASON_INCOMPLETE);
    ck_assert_int_eq(script.state.state, APPLICATION_REGISTERED);
    application_script_play(&script, "report 3");
    ck_assert_int_eq(script.state.state, APPLICATION_SUBMITTED);
}
END_TEST

/* The third rating has too many "not enough information": stored, but still two of three. */
START_TEST(scenario_2_a_rating_with_too_little_information)
{
    again(specialist);
    application_script_play(&script, "report 3 not-countable 6");
    ck_assert_int_eq(script.state.raters[2].not_enough_information, 6);
    assert_result(REQUIREMENT_RATINGS, 3, 2, false);
    again(specialist);
    application_script_play(&script, "report 3 completed 5");
    assert_result(REQUIREMENT_RATINGS, 3, 3, true);
}
END_TEST

/* Two reviewers who must agree, one approves, one defers: nothing is decided and the coordinator sees the
 * split.  Where one reviewer is enough, one approval decides. */
START_TEST(scenario_8_reviewers_disagree)
{
    const char *reviewed = "ready; submit; assign v1; assign v2; enrolled v1; enrolled v2; "
                           "decide v1 approve";
    again("register FA Two");
    application_script_play(&script, reviewed);
    ck_assert_int_eq(script.state.state, APPLICATION_UNDER_REVIEW);
    application_script_play(&script, "decide v2 defer");
    ck_assert_int_eq(script.state.state, APPLICATION_UNDER_REVIEW);
    ck_assert(script.state.split);
    again("register FA One");
    application_script_play(&script, reviewed);
    ck_assert_int_eq(script.state.state, APPLICATION_ENDORSED);
}
END_TEST

/* Approved on the same day: a category without an exam is endorsed, a mentor is eligible for a year. */
START_TEST(scenario_9_with_and_without_an_exam)
{
    wf_date until;
    ck_assert(wf_date_parse("2027-03-02", &until));
    again("in under-review; decide v1 approve 2026-03-02");
    ck_assert_int_eq(script.state.state, APPLICATION_ENDORSED);
    again("register MHM_P; ready; submit; assign; enrolled; decide v1 approve 2026-03-02");
    ck_assert_int_eq(script.state.state, APPLICATION_EXAM_ELIGIBLE);
    ck_assert_int_eq(script.state.eligible_until, until);
    application_script_play(&script, "@2027-02-15; tick"); /* the reminder */
    ck_assert_int_eq(application_next_deadline(&script.policy, &script.state),
                     wf_time_from_utc_date(until + 1));
}
END_TEST

/* On an American evening, a portal on UTC already writes tomorrow's date. */
static const struct {
    const char *fact;
    enum requirement_id id;
} tomorrows[] = {{"fee pay1 registration 1500 USD 2026-03-03", REQUIREMENT_REGISTRATION_FEE},
                 {"ethics 2026-03-03", REQUIREMENT_ETHICS},
                 {"agreement 2026-03-03", REQUIREMENT_AGREEMENT},
                 {"training t1 3000 imh 2026-03-03", REQUIREMENT_TRAINING},
                 {"received r1 teacher 2026-03-03", REQUIREMENT_RATINGS}};

START_LOOP_TEST(a_fact_accepted_for_tomorrow_counts_at_once, 0,
                sizeof tomorrows / sizeof tomorrows[0])
{
    again("register");
    wf_date today = judge().on;
    application_script_play(&script, tomorrows[_i].fact);
    ck_assert(result(tomorrows[_i].id, 0).met);
    ck_assert_int_eq(judge().on, today + 1);
}
END_TEST

/* Staff have seen the transcript of the degree as it was. */
START_LOOP_TEST(an_applicant_s_change_of_a_degree_makes_its_transcript_unofficial, 0, 2)
{
    static struct application_event edit;
    application_script_play(&script, "A: register FA One p1 2026-03-01; A: education edu1; "
                                     "A: education edu2; S: transcript edu1; S: transcript edu2");
    ck_assert(application_script_event(
        &script, _i ? "A: education edu2 master 2016-06-30" : "S: education edu2 master 2016-06-30",
        &edit));
    edit.is.entry.replaces = true;
    application_script_step(&script, &edit);
    ck_assert_int_eq(script.verdict.step, WF_APPLIED);
    ck_assert(script.state.transcripts[0].official);
    ck_assert_int_eq(script.state.transcripts[1].official, !_i);
    ck_assert_int_eq(script.state.noticed_at[NOTICE_TRANSCRIPTS], _i ? script.now : 0);
}
END_TEST

/* The page of a competency sends a degree again with other details, and without `replaces`. */
START_LOOP_TEST(a_competency_leaves_a_transcript_official_unless_the_degree_was_removed, 0, 2)
{
    static struct application_event edit;
    application_script_play(&script, "A: register FA One p1 2026-03-01; A: education edu1; "
                                     "S: transcript edu1");
    script.state.entries[0].withdrawn = _i;
    ck_assert(application_script_event(&script, "A: education edu1", &edit));
    edit.is.entry.details = 7;
    application_script_step(&script, &edit);
    ck_assert_int_eq(script.state.entries[0].details, 7);
    ck_assert_int_eq(script.state.transcripts[0].official, !_i);
}
END_TEST

/* The ID of a payment may be a bank's reference. */
START_TEST(a_removed_file_keeps_amounts_without_their_references)
{
    static struct application_event removal;
    application_script_play(&script, "register; fee bank-77 registration 1500; withdraw");
    ck_assert(application_script_event(&script, "remove file", &removal));
    application_script_step(&script, &removal);
    ck_assert_int_eq(script.state.fee_count, 1);
    ck_assert_int_eq(script.state.fees[0].amount_minor, 1500);
    ck_assert_str_eq(script.state.fees[0].payment, "payment.001");
}
END_TEST

/* Each applicant has a degree of June 30, 2015.  `told` is how much they have, the entries that count, and all doubts. */
static const struct {
    const char *events;
    enum requirement_id id;
    const char *told;
} edges[] = {
    /* Work. */
    {"work a 2020-01-01 2020-01-15; work b 2020-01-16 2020-01-31", REQUIREMENT_WORK, "1 a b"},
    {"work a 2020-01-01 2020-01-15; work b 2020-01-17 2020-01-31", REQUIREMENT_WORK, "0 a b"},
    {"work a 2020-01-01 2020-01-30; work b 2020-01-31 2020-01-31", REQUIREMENT_WORK, "1 a b"},
    {"work a 2020-01-01 2020-06-30; work b 2020-01-01 2020-12-31", REQUIREMENT_WORK, "12 b"},
    {"work a 2020-01-01 2020-12-31; work b 2020-01-01 2020-12-31 paid s1", REQUIREMENT_WORK,
     "12 a"},
    {"work a 2014-01-01 2015-06-29", REQUIREMENT_WORK, "0 a:work-before-degree"},
    {"work a 2014-01-01 2015-06-30", REQUIREMENT_WORK, "0 a"},
    {"work a 2014-01-01 2014-12-31; except x - a", REQUIREMENT_WORK, "12 a"},
    {"work a 2014-01-01 2014-12-31; education f master 2014-07-01", REQUIREMENT_WORK, "6 a"},
    {"work a 2014-01-01 2014-12-31; education f cda 2014-07-01; except x - f", REQUIREMENT_WORK,
     "6 a"},
    {"work a 2020-01-01 - unpaid; drop a", REQUIREMENT_WORK, "0"},
    {"work a 2020-01-01 - volunteer", REQUIREMENT_WORK, "0 a:volunteer"},
    {"work a 2020-01-01 - internship", REQUIREMENT_WORK, "0 a:internship"},
    {"work a 2020-01-01 - internship s1; was provider s1 FS", REQUIREMENT_WORK, "6 a"},
    {"work a 2020-01-01 2020-12-31 giving", REQUIREMENT_RSC_GIVEN, "12 met a"},
    {"work a 2020-01-01 2020-12-30 leading", REQUIREMENT_LEADERSHIP, "11 a"},
    {"work a 2026-03-02 - paid s1 10; work b", REQUIREMENT_FAMILIES, "10 met a"},
    {"work a 2020-01-01 - paid s1 9; work b 2020-01-01 - giving s1 1", REQUIREMENT_FAMILIES, "9 a"},
    /* Supervision. */
    {"rsc a s1 100 2024-07-01; rsc b s1 100 2024-01-01 2024-01-01", REQUIREMENT_RSC_MONTHS,
     "12 met a b"},
    {"rsc a s1 200 2024-07-01; rsc b s2 100 2024-01-01 2024-01-01", REQUIREMENT_RSC_MONTHS,
     "12 met a b"},
    {"rsc a s1 100 2024-07-01; rsc b s2 200 2024-01-01 2024-01-01", REQUIREMENT_RSC_MONTHS,
     "12 met a b"},
    {"rsc a s1 200; rsc b s1 100 2025-06-01 2026-01-01", REQUIREMENT_RSC, "300 a b"},
    {"rsc a s1 200; rsc b s1 100 2025-06-01 2026-01-02", REQUIREMENT_RSC, "200 a b:outside-window"},
    {"rsc a s1 2400 2023-12-15 2025-12-15", REQUIREMENT_RSC, "2400 met a"},
    {"rsc a s1 2400 2022-02-28 2024-02-29", REQUIREMENT_RSC, "2400 met a"},
    {"rsc a s1 2400 2022-02-28 2024-03-01", REQUIREMENT_RSC, "0 a:outside-window"},
    /* Minutes add up, also across providers. */
    {"rsc a s1 1133; rsc b s1 1233; rsc c s2 33", REQUIREMENT_RSC, "2400 met a b c"},
    {"training a 2933; training b 33; training c 33", REQUIREMENT_TRAINING, "3000 met a b c"},
    {"training a 2867; training b 67; training c 67", REQUIREMENT_TRAINING, "3000 met a b c"},
    {"training a 2867; training b 67; training c 66", REQUIREMENT_TRAINING, "3000 met a b c"},
    {"training a 2999", REQUIREMENT_TRAINING, "2999 a"},
    {"rsc a s1 200; rsc b s1 200 2020-01-01 2020-12-31", REQUIREMENT_RSC, "200 a b:outside-window"},
    {"rsc a s1 2500; rsc b s1 2400 2020-01-01 2021-01-31", REQUIREMENT_RSC,
     "2400 met b a:outside-window"},
    {"rsc b s1 2400 2020-01-01 2021-01-31; rsc a s1 2500", REQUIREMENT_RSC,
     "2400 met b a:outside-window"},
    {"rsc a s1 800; rsc b s2 800; rsc c s3 800", REQUIREMENT_RSC_PROVIDERS,
     "3 a b c:provider-beyond"},
    {"rsc a s1 800; rsc b s2 800; rsc c s3 799", REQUIREMENT_RSC_PROVIDERS,
     "3 met a b c:provider-beyond"},
    {"rsc a s1 100 2015-06-30 2015-12-31; rsc b s1 50 2015-06-29", REQUIREMENT_RSC,
     "100 a b:before-degree"},
    {"rsc a; rsc b", REQUIREMENT_RSC, "2400 met a b:twice"},
    {"rsc a; rsc b; drop a", REQUIREMENT_RSC, "2400 met b"},
    {"rsc a s1 100 2024-01-01 2024-12-31 own none", REQUIREMENT_RSC, "0 a:provider-unknown"},
    {"rsc a; was provider s1 FS 2024-01-01 2024-12-31", REQUIREMENT_RSC, "2400 met a"},
    {"rsc a; was provider s1 FS 2024-01-02", REQUIREMENT_RSC, "0 a:provider-not-endorsed"},
    {"rsc a; was provider s1 FS 2024-01-01 2024-12-30", REQUIREMENT_RSC,
     "0 a:provider-not-endorsed"},
    {"rsc a s1 100 2024-12-31; was provider s1 FS", REQUIREMENT_RSC, "100 a"},
    {"rsc a s1 9 2024-01-01 2024-12-31 own none; was provider s1 vetted 2024-01-02",
     REQUIREMENT_RSC, "0 a:provider-not-endorsed"},
    {"rsc a s1 9 2024-01-01 2024-12-31 own none; rsc b s2; was provider s2 vetted", REQUIREMENT_RSC,
     "2400 met b a:provider-unknown"},
    /* What is dated today is not ahead. */
    {"@2026-03-09; training a 3000 imh 2026-03-05; training b 1 imh 2026-03-09; @2026-03-05",
     REQUIREMENT_TRAINING, "3000 met a b:ahead"},
};

START_TEST(entries_count_exactly_to_their_edges)
{
    struct wf_edition *edition = &script.book->associations[0].editions[0];
    struct wf_category_policy *category = &edition->categories[2];
    edition->rsc_endorsed_from = 1;
    category->education_levels = 1 << 4;
    category->work_after_degree = category->rsc_after_degree = true;
    category->rsc_given_months = category->leadership_months = 12;
    category->internship_months = 6;
    category->families = 10;
    for (size_t i = 0; i < sizeof edges / sizeof edges[0]; i++) {
        char told[200];
        again("register FS; education e");
        application_script_play(&script, edges[i].events);
        const struct application_entry *entries = script.state.entries;
        struct requirement_result found = result(edges[i].id, 0);
        FILE *out = fmemopen(told, sizeof told, "w");
        (void)fprintf(out, "%d%s", (int)found.have, found.met ? " met" : "");
        for (int32_t n = 0; n < script.state.entry_count; n++) {
            if (requirement_set_has(&found.by, n))
                (void)fprintf(out, " %s", entries[n].id);
        }
        for (int32_t n = 0; n < script.state.entry_count; n++) {
            if (doubt_of(entries[n].id)[0])
                (void)fprintf(out, " %s:%s", entries[n].id, doubt_of(entries[n].id));
        }
        (void)fclose(out);
        ck_assert_msg(strcmp(told, edges[i].told) == 0, "%s: %s", edges[i].events, told);
    }
}
END_TEST

START_TEST(fees_raters_and_recent_hours_count_exactly_to_their_edges)
{
    struct wf_edition *edition = &script.book->associations[0].editions[0];
    again("register; @2026-03-09; fee a registration 900 USD 2026-03-05; fee b registration 600 "
          "USD 2026-03-09; @2026-03-05");
    assert_result(REQUIREMENT_REGISTRATION_FEE, 1500, 900, false);
    strcpy(edition->currency, "AUD");
    ck_assert_int_eq(judge().doubt_count, 2);
    ck_assert(wf_date_parse("2026-03-02", &edition->rater_vetted_until));
    again("register; rater; report; vet");
    assert_result(REQUIREMENT_ENDORSED_RATERS, 1, 1, true);
    edition->categories[1].endorsed_rater_categories = 1 << 2;
    again("register; rater r1 supervisor endorsed; report");
    for (int claimed = 0; claimed <= WF_CATEGORIES; claimed++) {
        script.state.raters[0].endorsed_category = claimed;
        ck_assert_int_eq(result(REQUIREMENT_ENDORSED_RATERS, 0).met,
                         claimed == 0 || claimed == 2 || claimed == WF_CATEGORIES);
    }
    edition->reinstate_provider = true;
    edition->categories[1].renewal_rsc_hundredths = 1;
    again("return; rsc a s1 100 2025-01-01 2025-03-01");
    assert_result(REQUIREMENT_RETURN_PROVIDER, 1, 0, false);
    ck_assert_str_eq(doubt_of("a"), "too-old");
    again("return; rsc a s1 100 2025-01-01 2025-03-02");
    assert_result(REQUIREMENT_RETURN_PROVIDER, 1, 1, true);
}
END_TEST

START_TEST(any_sum_of_minutes_is_right)
{
    for (int64_t minutes = 1; minutes <= 120; minutes++) {
        struct wf_hours sum = {0};
        for (int64_t count = 1; count <= 200; count++) {
            if (wf_hours_count(&sum, wf_hundredths_of_minutes(minutes)) !=
                wf_hundredths_of_minutes(count * minutes))
                ck_abort_msg("%d times %d minutes", (int)count, (int)minutes);
        }
        ck_assert_int_eq(wf_hours_total(wf_hours_of(minutes)), minutes);
    }
}
END_TEST

START_TEST(the_reason_in_a_letter_names_what_would_count)
{
    static const struct wf_value cases[] = {
        {"rsc a s1 7200 2022-12-15 2025-12-15", "December 15, 2023 through December 15, 2025"},
        {"rsc a s1 900 2024-07-01 2025-06-30; rsc b s1 800 2022-07-01 2024-06-30",
         "June 30, 2023 through June 30, 2025"},
        {"rsc a s1 900 2022-07-01 2023-06-30; rsc b s1 800 2023-07-01 2025-06-30",
         "July 1, 2022 through July 1, 2024"},
        {"rsc a s1 900 2015-01-01 2015-12-31", "June 30, 2015 through March 2, 2026"},
        {"rsc a s1 900 2024-01-01 2024-12-31 own FA", "Specialist or "},
        {"rsc a; rsc b s1 800 2019-01-01 2019-12-31", NULL}};
    struct wf_edition *edition = &script.book->associations[0].editions[0];
    edition->rsc_endorsed_from = 1;
    edition->categories[2].education_levels = 1 << 4;
    edition->categories[2].rsc_after_degree = true;
    edition->categories[2].rsc_provider_categories = 1 << 5 | 1 << 6;
    for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
        struct wf_buffer text = {0};
        again("register FS; education e");
        application_script_play(&script, cases[i].name);
        struct requirement_list list = judge();
        requirements_format_uncounted(&script.state, &list, &text);
        const char *said = wf_buffer_string(&text);
        ck_assert_msg(cases[i].value ? strstr(said, cases[i].value) != NULL : !said[0], "%s: %s",
                      cases[i].name, said);
        wf_buffer_fini(&text);
    }
}
END_TEST

START_TEST(the_letter_that_all_is_there_names_the_first_day_to_submit)
{
    script.book->associations[0].editions[0].register_lead_days = 10;
    again("A: register FA One p1 2026-03-01; member; A: ethics; A: agreement; A: training; A: "
          "rater; S: vet; known; S: fee; +11; tick; report");
    const struct application_effect *last = &script.effects.list[script.effects.count - 1];
    ck_assert_int_eq(last->mail.id, APPLICATION_MAIL_RATED);
    ck_assert_int_eq(last->mail.day, script.state.registration.on + 10);
}
END_TEST

TEST_MAIN("requirements", .before_each = open_script, .after_each = close_script);

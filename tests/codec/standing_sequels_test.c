/* links: periods_kit case_table_kit standing_kit ratings_kit wf_renewal wf_intake_core wf_policy wf_wire wf_base */
/* Each life of the standing's tables goes on with drawn acts, on and beside the days that its record names.
 *
 * Every step must keep the invariants and make a plan, after which the registry and intake have each endorsement's last
 * period.  The stored record must be readable, and its views and the board's figures must be made. */
#include "case_table.h"
#include "check_main.h"
#include "period_copies.h"
#include "standing_roster.h"
#include "standing_rules.h"
#include "standing_script.h"
#include "wf_show.h"
#include "wf_store.h"

#include <glib.h>

enum { SEQUELS = 7, ACTS = 7 };

/* '@' is an endorsement of the person, '<' a day up to today, '>' one from today on, '?' any day, '$' a payment on
 * record, and '#' a digit.  What follows a comma happens on the same day, and what follows a semicolon maybe later. */
static const char phrases[] =
    "tick|index|link|ask|remind;no-remind|remind;remind|readdress|submit @|submit @ gives on <|"
    "no-form @|ethics on <|attest on <|ethics 1999 on <;accept yes|ethics 1999;accept no;ethics "
    "1999|"
    "member ?|member bought <|member-ended <|member-ended < wrong|fee renewal 25 pay-# on <|"
    "fee renewal 40 pay-#|fee late 25 pay-# on <|fee reinstatement 50 pay-# on <|no-fee $|"
    "refund $ renewal 10;refund $ undone|refund $ renewal 25|no-hours h#|"
    "hours h# training 15 dei rsc 12 by MHM_C <..=|hours h# training 4 imh reviewing replaces <..=|"
    "hours h# training 3 giving rsc 6 peer by MHS <..=|except x# count h#|no-exception x#|"
    "except x# waive renewal-fee|except x# waive submission|except x# waive training|"
    "member 2035-12-31,ethics,attest,hours h# training 30 dei rsc 24 by MHM_C =..=,"
    "fee renewal 90 pay-#,submit @|"
    "member 2035-12-31,ethics on <,attest on =,hours h# training 30 dei rsc 24 by MHM_C =..=,"
    "fee renewal 90 pay-# on =,submit @ on =|"
    "return on <,member 2035-12-31,ethics,attest,hours h# training 45 dei rsc 24 by MHM_C =..=,"
    "fee reinstatement 150 pay-#|return|no-change return|sanction on <|sanction on <;lift on "
    "<|lift|"
    "sanction;no-change sanction|no-change sanction|no-change lift|leave > on <|no-change leave|"
    "leave >;no-change leave|retire on <|retire on <;no-change retirement|archive @|unarchive @|"
    "archive @ staff;unarchive @|mistake @;mistake @ undone|extend >|order|order;no-order|"
    "order;audit no;no-change result|audit yes|audit no|no-change result|transfer CT-AIMH by "
    "portal/p|"
    "grant @ endorsed < transferred out-of CT-AIMH|grant @ back asked|grant MHS endorsed <|"
    "grant FS ECMH asked|grant @ app app-2 asked;no-grant @ app app-2 on <|no-grant @ on <|"
    "grant @ app app-2 asked;no-grant @ on = by-application|archive @ by-application|"
    "grant @ asked emerging app e1;archive @ by-application app e1|end retirement on > by-staff|"
    "transfer CT-AIMH;no-fee $;grant @ transferred undone|grant @ endorsed < until > moved <|"
    "import @ i1 endorsed 2019-05-01 until ?;release i1|release i1|no-import i1 spare|no-import i1|"
    "import FA ECMH i1 endorsed < until ? spare|import @ i1 endorsed 2015-05-01 until < lapsed|"
    "end resignation on <;no-end resignation|end death on <;no-end death|correct @ <|correct @ due "
    "?|"
    "correct @ to MHS|correct @ undone|letter renewal-opened late;letter renewal-opened sent #|"
    "letter renewal-audit late;letter renewal-audit sent #|letter renewal-reminder bounced|"
    "letter leave-ending late;letter leave-ending dropped|letter renewal-overdue sent #";

static GRand *dice;
static wf_date today;
static wf_time stepped_at;
static struct standing before;
static struct copies copies;
static GString *story; /* for the message of a failure */

/* ---- what each step must keep ---- */

static void check_record(void)
{
    static struct standing again;
    struct wf_fields fields = {0};
    struct wf_error error = {0};
    standing_write(&state, &fields);
    memset(&again, 0, sizeof again);
    ck_assert_msg(standing_read(&fields, &again, &error) == 0, "%s", error.text);
    ck_assert(standing_next_deadline(&policy, &again) == standing_next_deadline(&policy, &state));
    wf_fields_fini(&fields);
}

/* The index rows that were planned, each as a name, a line break, and a member. */
static GPtrArray *indexed;
static uint64_t version;

static void keep_index(const struct wf_index *index)
{
    guint at = 0;
    if (index->member.length == 0)
        return;
    g_autofree char *row =
        g_strdup_printf("%.*s\n%.*s", (int)index->name.length, (const char *)index->name.data,
                        (int)index->member.length, (const char *)index->member.data);
    if (g_ptr_array_find_with_equal_func(indexed, row, g_str_equal, &at))
        (void)g_ptr_array_remove_index(indexed, at);
    if (index->op == WF_INDEX_HASH_PUT)
        g_ptr_array_insert(indexed, 0, g_steal_pointer(&row)); /* The reader must sort them. */
}

static int count_rows(struct wf_store *store, const char *name, uint64_t *counts,
                      struct wf_error *error)
{
    (void)store, (void)name, (void)error;
    for (unsigned i = 0; i < WF_PARTITIONS; i++)
        counts[i] = i == 0;
    return 0;
}

static int read_rows(struct wf_store *store, unsigned partition, const char *name,
                     wf_store_hash_f *each, void *context, struct wf_error *error)
{
    (void)store, (void)partition, (void)error;
    for (guint i = 0; i < indexed->len; i++) {
        if (g_str_has_prefix(indexed->pdata[i], name))
            each(context, wf_bytes_of(strchr(indexed->pdata[i], '\n') + 1), wf_bytes_of("1"));
    }
    return 0;
}

static void check_made(json_t *shown)
{
    ck_assert_msg(json_object_size(shown) > 0, "no view after %s", story->str);
    json_decref(shown);
}

/* The board's figures, as if this were the association's only person. */
static void check_figures(void)
{
    static const struct wf_store_ops reads = {.counts = count_rows, .hash = read_rows};
    g_autoptr(GHashTable) entries = g_hash_table_new(g_str_hash, g_str_equal);
    struct roster roster = {.at = standing_case_at(&policy, &state, stepped_at),
                            .store = &(struct wf_store){.ops = &reads},
                            .entries = entries};
    if (roster.at.association == NULL)
        return;
    struct roster_entry entry = {.person = state.person, .summary = standing_summarize(&roster.at)};
    json_auto_t *asked = json_pack("{s:i}", "year", wf_date_to_civil(today - 60).year);
    figures_note(&entry, &state);
    (void)g_hash_table_insert(entries, entry.person, &entry);
    check_made(figures_view(&roster, asked, &(struct wf_error){0}));
    g_array_unref(entry.designations);
    g_array_unref(entry.payments);
    g_free(entry.joined_to);
}

static void check_step(const struct standing_event *event, wf_time now)
{
    static struct standing_service service;
    static struct wf_plan plan;
    struct wf_error error = {0};
    service.policy = policy;
    plan_recorder_begin(&plan, now, ++version);
    ck_assert_msg(
        standing_plan(&service, &before, event, wf_applied(), &state, &effects, &plan, &error) == 0,
        "%s", error.text);
    for (size_t i = 0; i < plan.index_count; i++)
        keep_index(&plan.indexes[i]);
    copies_follow(&copies, &plan);
    const char *fault = copies_fault(&copies);
    ck_assert_msg(fault == NULL, "%s: %s", fault, story->str);
    plan_recorder_end(&plan);
    before = state;
    stepped_at = now;
}

static int32_t draw(int32_t count)
{
    return g_rand_int_range(dice, 0, MAX(count, 1));
}

/* A whole view costs more than ten steps, so only some steps get one. */
static void check_views(wf_time now)
{
    static const unsigned audiences[] = {TO_COORDINATOR, TO_PORTAL, TO_RENEWING};
    struct standing_case at = standing_case_at(&policy, &state, now);
    size_t turn = (size_t)draw(24);
    if (at.association != NULL && turn < G_N_ELEMENTS(audiences))
        check_made(standing_shown(&at, audiences[turn], now));
}

/* ---- the acts ---- */

/* A day that the record names, or one beside it; today if none is within the limits. */
static wf_date edge(wf_date first, wf_date last)
{
    static const int32_t beside[] = {0, 0, 0, 0, 0, 0, 1, 1, -1, -1, 30, -30, 31};
    const struct standing_designation *one = &state.designations[draw(state.designation_count)];
    wf_time next = standing_next_deadline(&policy, &state);
    wf_date paid_on = state.payments[draw(state.payment_count)].paid_on;
    /* Most seasons open 91 days before the due date, and end 31 days after it. */
    const wf_date days[] = {today,
                            next == WF_NEVER ? 0 : (wf_date)(next / WF_DAY),
                            paid_on,
                            one->since,
                            one->endorsed_on,
                            one->term.due,
                            one->term.due - 91,
                            one->term.due + 31,
                            one->term.hours_from,
                            one->term.renewal_on,
                            one->last.due,
                            one->last.renewal_on,
                            one->leave_on,
                            one->leave_until,
                            one->sanctioned_on,
                            standing_dates_of(&state, state.cycle.due).extended_until,
                            state.charge_count,
                            state.member_until,
                            state.audit_until,
                            state.lifted_on,
                            state.return_on};
    for (int tries = 0; tries < 20; tries++) {
        wf_date found = days[draw(G_N_ELEMENTS(days))];
        found += beside[draw(G_N_ELEMENTS(beside))];
        if (found >= first && found <= last)
            return found;
    }
    return today;
}

/* '=' repeats the day that was named last. */
static void fill(GString *words, char sign, char named[static WF_DATE_TEXT])
{
    static const char *const categories[] = {"FS",  "FA",    "FS",    "FRS",   "ERS",
                                             "MHS", "MHM_C", "MHM_P", "MHM_RF"};
    if (strchr("<>?", sign))
        wf_date_format(edge(sign == '>' ? today : today - 3000, sign == '<' ? today : today + 800),
                       named);
    if (strchr("<>?=", sign)) {
        g_string_append(words, named);
    } else if (sign == '@') {
        const struct standing_designation *one = &state.designations[draw(state.designation_count)];
        g_string_append_printf(words, "%s %s", categories[one->category],
                               one->age_line == ECMH ? "ECMH" : "IMH");
    } else if (sign == '$') {
        g_string_append(words, state.payments[draw(state.payment_count)].id);
    } else {
        g_string_append_c(words, sign == '#' ? "123"[draw(3)] : sign);
    }
}

/* Unlike ticks_until, this lets two deadlines fall on one moment, as those of an audit and a renewal can. */
static void pass_time(wf_time until)
{
    struct standing_event tick = event_of(STANDING_ON_TICK, NULL);
    for (int count = 0; standing_next_deadline(&policy, &state) <= until; count++) {
        ck_assert_int_lt(count, 100);
        wf_time due = standing_next_deadline(&policy, &state);
        ck_assert_int_eq(step(&tick, MAX(due, stepped_at)).step, WF_APPLIED);
    }
}

/* Plays a phrase up to its next semicolon, and returns the rest. */
static const char *act(const char *phrase)
{
    char on[WF_DATE_TEXT], named[WF_DATE_TEXT];
    if (draw(3) == 0)
        today = edge(today, today + 400);
    wf_date_format(today, on);
    wf_date_format(today, named);
    pass_time(noon(on));
    do {
        g_autoptr(GString) words = g_string_new("");
        for (; !strchr(",;", *phrase); phrase++)
            fill(words, *phrase, named);
        g_string_append_printf(story, "; %s %s", on, words->str);
        script_act(words->str, on);
    } while (*phrase && *phrase++ == ',');
    check_record();
    check_views(noon(on));
    return phrase;
}

static void take_over(const struct standing *other, wf_date its_day)
{
    char on[WF_DATE_TEXT];
    struct standing_event event = event_of(STANDING_ON_JOINED, NULL);
    today = MAX(today, its_day);
    wf_date_format(today, on);
    pass_time(noon(on));
    strcpy(event.join.ended_person, "p2");
    event.join.ended = other;
    event.join.same_payments = draw(2) == 0;
    g_string_append_printf(story, "; %s takes over the sequel before", on);
    (void)step(&event, noon(on));
    check_record();
}

static void check_step_of_life(const struct standing_event *event, wf_time now)
{
    today = MAX(today, (wf_date)(now / WF_DAY));
    check_step(event, now);
}

/* The life is the seed, so a new row changes no other's sequels. */
static void go_on(const char *life, char **all)
{
    static struct standing start, other;
    static struct copies copies_at_start;
    today = day("2024-01-01");
    before = state;
    copies = (struct copies){0};
    on_step = check_step_of_life;
    g_string_assign(story, life);
    script_play(life);
    on_step = check_step;
    start = state;
    copies_at_start = copies;
    g_rand_set_seed(dice, g_str_hash(life));
    const wf_date first_day = today;
    for (int sequel = 0; sequel < SEQUELS; sequel++) {
        const wf_date other_day = today;
        const char *rest = "";
        other = state;
        version = 0;
        g_ptr_array_set_size(indexed, 0);
        copies = copies_at_start;
        before = state = start;
        today = first_day;
        stepped_at = wf_time_from_utc_date(today) + 17 * WF_HOUR;
        g_string_assign(story, life);
        for (int i = 0; i < ACTS; i++) {
            if (sequel % 2 == 1 && i == ACTS - 2 && other.person[0] &&
                other.phase != STANDING_ERASED)
                take_over(&other, other_day);
            if (*rest && draw(4) == 0)
                (void)act(all[draw((int32_t)g_strv_length(all))]);
            rest = act(*rest ? rest : all[draw((int32_t)g_strv_length(all))]);
        }
        check_figures();
    }
    on_step = NULL;
}

START_TEST(every_life_can_go_on)
{
    static const char *const files[] = {"rules", "mends", "fair", "waiting"};
    g_auto(GStrv) all = g_strsplit(phrases, "|", 0);
    g_autoptr(GHashTable) seen = g_hash_table_new_full(g_str_hash, g_str_equal, g_free, NULL);
    for (size_t i = 0; i < G_N_ELEMENTS(files); i++) {
        g_autofree char *path =
            g_strdup_printf(WF_SOURCE_DIR "/tests/table/standing_%s.cases", files[i]);
        struct case_table table;
        case_table_read(&table, path);
        for (const struct case_row *row = table.rows; row < table.rows + table.count; row++) {
            if (strstr(row->column[1], " stops") ||
                !g_hash_table_add(seen, g_strdup(row->column[1])))
                continue;
            setup();
            go_on(row->column[1], all);
            teardown();
        }
        case_table_free(&table);
    }
}
END_TEST

static void load(void)
{
    story = g_string_new("");
    indexed = g_ptr_array_new_with_free_func(g_free);
    dice = g_rand_new_with_seed(0);
}

static void unload(void)
{
    g_rand_free(dice);
    g_ptr_array_unref(indexed);
    (void)g_string_free(story, true);
}

TEST_MAIN("sequels", .load = load, .unload = unload, .is_unforked = true);

/* links: standing_kit standing_core wf_policy wf_base */
/* Two acts of staff, of which the first is a mistake.  "A, B, undo A" and "A, undo A, B" must come to the same as
 * "B alone", but for the time that an Undo gives back.  Each story then goes on for over a year, once with nobody
 * acting and once with a person who does what is asked.  An act of staff with its Undo on the same day, in any
 * state of a random life, gives no time at all, even if a letter is delayed or an outage ends between them.  A failure prints the story in the words of the tables. */
#include "check_main.h"
#include "standing_history.h"
#include "standing_rules.h"
#include "standing_script.h"

#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#define COUNT(list) (sizeof(list) / sizeof(list)[0])
#define EACH(i) for (int32_t i = 0; i < state.designation_count; i++)
#define HOLDS(truth, what) ((truth) ? (void)0 : fault(what))

/* Every renewal costs FEE, and late fees never add up to it, so a sum tells how many renewals it paid. */
enum { FEE = 10000, LATE_FEE = 700, PLACES = 3, POINTS = 16, ONE_IN = 12 * WF_FEWER };

static const char *const associations[] = {"VAIMH", "SCIMHA", "MI-AIMH", "CT-AIMH", "NAIMH"};
#define GRANT(what) "2026-03-01 grant " what " endorsed 2022-06-01 asked; "
#define HELD GRANT("FA") "2026-03-01 member 2035-12-31; 2026-11-01 !renew; "
static const char *const starts[] = {HELD "2027-05-01",
                                     HELD "2027-11-20",
                                     HELD "2027-11-01 !renew; 2027-11-20",
                                     HELD "2027-11-01 !pay; 2027-12-20",
                                     HELD "2027-11-01 !papers; 2027-12-20",
                                     HELD "2028-01-10",
                                     HELD "2027-11-01 order; 2027-11-20",
                                     GRANT("FA ECMH") HELD "2027-11-20",
                                     "2027-11-01 import FA old endorsed 2022-06-01 until "
                                     "2027-12-31; 2027-11-02 release old; 2027-11-20"};

/* "#" is the act's own ID, "@" its day, and "+" 70 days later.  Words with "!" are in act().  "A, B, undo A" is
 * not compared if both are of one group: B is then meant for A, builds on it, or is what the Undo takes back. */
enum { AWAY = 1, SANCTION = 2, TIME = 4, MONEY = 8, DATES = 16, AUDIT = 32, RESULT = 64 };
static const struct {
    const char *words, *undo;
    unsigned groups;
} acts[] = {{"sanction", "no-change sanction", SANCTION | TIME | MONEY},
            {"sanction; lift", "no-change sanction", SANCTION | TIME | MONEY},
            {"leave +", "no-change leave", AWAY | TIME | MONEY},
            {"retire", "no-change retirement", AWAY | SANCTION},
            {"end resignation", "no-end resignation", AWAY},
            {"extend +", "no-extend", TIME},
            {"except # waive renewal-fee", "no-exception #", MONEY},
            {"!pay", "no-fee #", MONEY},
            {"order", "no-order", AUDIT},
            {"audit yes", "no-change result", AUDIT | RESULT},
            {"audit no", "no-change result", AUDIT | RESULT},
            {"correct FA 2021-06-01", "correct FA undone", DATES},
            {"grant FS app # asked", "no-grant FS on @", DATES | TIME},
            {"!renew", NULL, MONEY},
            {"!papers", NULL, 0},
            {"!return", NULL, 0},
            {"!unpay", NULL, MONEY | RESULT},
            {"!unhours", NULL, RESULT},
            {"no-form FA", NULL, RESULT},
            {"member-ended 2027-01-01 wrong", NULL, RESULT}};

/* What the person, the board, and the treasurer know. */
static struct books {
    wf_date today, renewed_for; /* the last renewal before the two acts */
    wf_time now;
    struct {
        unsigned told;    /* bits: the statuses that the last letter allows; 0: any */
        unsigned renewed; /* bits by year of the due date */
        struct standing_point points[POINTS];
        size_t count;
    } of[PLACES];
    bool got_time, is_behind, has_lapsed, is_by_staff;
    int ids;
    char story[3000];
} books;
static struct standing before;
struct life {
    struct standing state;
    struct books books;
};

static void load(const struct life *life)
{
    before = state = life->state;
    books = life->books;
}

static const char *text_of(wf_date date)
{
    static char texts[4][WF_DATE_TEXT];
    static unsigned next;
    wf_date_format(date, texts[++next % 4]);
    return texts[next % 4];
}

static void fault(const char *what)
{
    ck_abort_msg("%s: at %s%s; %s comes", what, association, books.story, text_of(books.today));
}

static unsigned year_bit(wf_date due)
{
    return due != 0 ? 1u << (wf_date_to_civil(due).year - 2020) : 0;
}

#define TELLS(letter, status) [STANDING_MAIL_##letter] = 1u << STANDING_IS_##status
static const unsigned told_by[STANDING_MAIL_COUNT] = {
    TELLS(OPENED, ACTIVE),
    TELLS(OVERDUE, ACTIVE),
    TELLS(EXTENDED, ACTIVE),
    TELLS(ACCEPTED, ACTIVE),
    TELLS(RESTORED, ACTIVE),
    TELLS(REINSTATED, ACTIVE),
    TELLS(LAPSED, LAPSED),
    TELLS(LATE, LAPSED),
    TELLS(INACTIVE, SANCTIONED),
    TELLS(LEAVE, ON_LEAVE),
    TELLS(EMERITUS, EMERITUS),
    TELLS(ENDED, ARCHIVED),
    [STANDING_MAIL_UNENDED] = ~(1u << STANDING_IS_ACTIVE),
    [STANDING_MAIL_UNRETIRED] = ~(1u << STANDING_IS_ACTIVE)};

static void keep_books(const struct standing_event *event, wf_time now)
{
    EACH(i)
    {
        const struct standing_designation *one = &state.designations[i];
        struct standing_point passed[2];
        size_t count = standing_points_passed(event, &before, &state, i, books.today, passed);
        for (size_t n = 0; n < count; n++)
            books.of[i].count =
                standing_history_add(books.of[i].points, books.of[i].count, passed[n]);
        if (!standing_has_lost_while_out(&policy, &before, i, books.today))
            books.of[i].renewed |= year_bit(standing_renewal_passed(&before, &state, i));
        books.has_lapsed |= one->status == STANDING_IS_LAPSED &&
                            before.designations[i].status == STANDING_IS_ACTIVE;
        if (one->status == STANDING_IS_NOTHING) /* the application writes of that */
            books.of[i].told = 0;
        for (int32_t n = 0; n < effects.mail_count; n++) {
            if ((effects.mails[n].designations >> i & 1) != 0 &&
                told_by[effects.mails[n].template] != 0)
                books.of[i].told = told_by[effects.mails[n].template];
        }
    }
    books.is_behind |=
        books.has_lapsed || state.phase == STANDING_GRACE || state.audit == STANDING_AUDIT_FAILED;
    struct standing_dates dates = standing_dates_of(&state, state.cycle.due);
    books.got_time |=
        dates.extended_until > standing_dates_of(&before, before.cycle.due).extended_until ||
        dates.given > 0 || state.audit_until > before.audit_until ||
        (event->kind != STANDING_ON_TICK && state.cycle.due != before.cycle.due);
    books.now = now;
    before = state;
}

static void wait_until(wf_date date)
{
    for (wf_time at; (at = standing_next_deadline(&policy, &state)) <= noon(text_of(date));) {
        const struct standing_event tick = {.kind = STANDING_ON_TICK, .meta.happened = at};
        HOLDS(step(&tick, at > books.now ? at : books.now).step == WF_APPLIED,
              "a tick does nothing");
    }
    books.today = date;
}

/* True if the event was applied. */
__attribute__((format(printf, 1, 2))) static bool say(const char *format, ...)
{
    char words[200], told[600];
    size_t used = strlen(books.story);
    va_list list;
    va_start(list, format);
    (void)vsnprintf(words, sizeof words, format, list);
    va_end(list);
    if (books.is_by_staff)
        strcat(words, " by-staff");
    script_act(words, text_of(books.today));
    script_tell(told, sizeof told);
    if (told[0] == 'a')
        (void)snprintf(books.story + used, sizeof books.story - used, "; %s %s",
                       text_of(books.today), words);
    return told[0] == 'a';
}

/* What a designation lacks for the renewal that is asked for now. */
static unsigned lacks(int32_t place, int64_t *fee)
{
    struct standing_work view = standing_view(&policy, &state, books.today);
    *fee = 0;
    return state.designations[place].term.due == standing_owed_due(&view)
               ? standing_missing(&policy, &state, place, books.today, fee)
               : 0;
}

static bool pay(const char *id)
{
    int64_t fee = 0;
    for (int32_t i = 0; fee == 0 && i < state.designation_count; i++)
        (void)lacks(i, &fee);
    return fee > 0 && say("fee renewal %d %s", (int)(fee / 100), id);
}

static bool supply(unsigned needs, int32_t id, wf_date from, wf_date until)
{
    bool did = (needs & (WF_NEED_TRAINING | WF_NEED_RSC | WF_NEED_SUBMISSION)) &&
               say("hours h%d training 50 dei rsc 50 by MHM_C %s..%s", (int)id, text_of(from),
                   text_of(until));
    did |= (needs & WF_NEED_MEMBERSHIP) && say("member 2035-12-31");
    did |= (needs & WF_NEED_ETHICS) && say("ethics");
    return ((needs & WF_NEED_NO_SANCTION) && say("attest")) || did;
}

static bool send_papers(void)
{
    bool did = false;
    EACH(i)
    {
        const struct standing_designation one = state.designations[i];
        unsigned needs = lacks(i, &(int64_t){0});
        /* A renewal that reopened may have taken this cycle's hours.  New ones begin on the day that letters name. */
        wf_date first =
            needs != 0 ? standing_hours_of(&policy, &state, i, false).first : one.term.hours_from;
        did |= first == one.term.hours_from
                   ? supply(needs, wf_date_to_civil(one.term.due).year, first, one.term.due - 100)
                   : supply(needs, ++books.ids, first, first + 4);
        did |= (needs & WF_NEED_SUBMISSION) && say("submit %s %s", one.category == FS ? "FS" : "FA",
                                                   one.age_line == IMH ? "IMH" : "ECMH");
    }
    return did;
}

static bool come_back(void)
{
    if (!say("return"))
        return false;
    if (state.phase != STANDING_RETURNING)
        return true;
    struct standing_return needs = standing_return_needs(&policy, &state, books.today);
    (void)supply(needs.missing, ++books.ids, books.today - 9, books.today - 1);
    if (needs.missing & WF_NEED_FEE)
        (void)say("fee reinstatement %d r%d", (int)(needs.fee_missing_minor / 100), ++books.ids);
    HOLDS(state.phase != STANDING_RETURNING,
          "a return that has all that was asked is not complete");
    return true;
}

static bool act(const char *words, const char *id, wf_date on)
{
    char line[200] = "", own[16];
    for (size_t used = 0; *words != '\0' && *words != ';'; words++) {
        const char same[] = {*words, '\0'};
        const char *part = *words == '#'   ? id
                           : *words == '@' ? text_of(on)
                           : *words == '+' ? text_of(on + 70)
                                           : same;
        used += (size_t)snprintf(line + used, sizeof line - used, "%s", part);
    }
    if (strcmp(line, "!renew") == 0) {
        (void)snprintf(own, sizeof own, "p%d", (int)wf_date_to_civil(state.cycle.due).year);
        bool paid = pay(own) || ((void)snprintf(own, sizeof own, "q%d", ++books.ids), pay(own));
        return send_papers() || paid;
    }
    /* Only the last renewal reopens, and none that a lapse has followed. */
    if (strncmp(line, "!un", 3) == 0)
        return books.renewed_for != 0 && state.designations[0].last.due == books.renewed_for &&
               !books.has_lapsed &&
               say(line[3] == 'p' ? "no-fee p%d" : "no-hours h%d",
                   (int)wf_date_to_civil(books.renewed_for).year);
    if (line[0] == '!')
        return strcmp(line, "!pay") == 0      ? pay(id)
               : strcmp(line, "!papers") == 0 ? send_papers()
                                              : come_back();
    return say("%s", line) && (*words == '\0' || act(words + 2, id, on));
}

/* Without padding, since two are compared whole. */
struct outcome {
    int32_t status, since, endorsed_on, due, renewed, needs, owed, audit;
    int figures[3][STANDING_FIGURE_COUNT];
};

static void count_figure(void *counts, enum standing_figure figure,
                         const struct standing_point *point)
{
    (void)point;
    ((int *)counts)[figure]++;
}

static struct outcome outcome_of(int32_t place)
{
    const struct standing_designation *one = &state.designations[place];
    struct standing_point points[POINTS];
    int64_t owed = 0;
    if (one->status == STANDING_IS_NOTHING)
        return (struct outcome){0};
    struct outcome is = {.status = (int32_t)one->status,
                         .since = one->since,
                         .endorsed_on = one->endorsed_on,
                         .due = one->status == STANDING_IS_ACTIVE ? one->term.due : 0,
                         .renewed = (int32_t)books.of[place].renewed,
                         .needs = (int32_t)lacks(place, &owed),
                         .audit = state.audit >= STANDING_AUDIT_ASKED ? (int32_t)state.audit : 0};
    is.owed = (int32_t)owed;
    if (!standing_has_lost_while_out(&policy, &state, place, books.today))
        is.renewed |= (int32_t)year_bit(standing_renewed_for(&state, place));
    memcpy(points, books.of[place].points, sizeof points);
    size_t count = standing_history_add(points, books.of[place].count, standing_point_of(one));
    for (int32_t year = 0; year < 3; year++)
        standing_history_count(points, count, 2027 + year, count_figure, is.figures[year]);
    return is;
}

static void all_agrees(void)
{
    EACH(i)
    {
        struct outcome is = outcome_of(i);
        HOLDS(books.of[i].told == 0 || (books.of[i].told >> is.status & 1) != 0,
              "the last letter tells of another status");
        HOLDS(is.due == 0 || standing_next_deadline(&policy, &state) != WF_NEVER,
              "it is active without a deadline");
        HOLDS(is.figures[2][STANDING_FIGURE_END] == (is.due != 0),
              "the figures end beside the registry");
    }
}

static struct standing_account *account_today(void)
{
    static struct standing_account account;
    struct standing_work view = standing_view(&policy, &state, books.today);
    account = standing_account(&view);
    return &account;
}

/* What is paid toward a designation's next renewal, or left over. */
static int64_t held_for_next(int32_t place)
{
    struct standing_account *account = account_today();
    const struct standing_line *line =
        standing_line_of(account, state.designations[place].term.due);
    return account->credit + (line != NULL && line->is_open ? line->paid : 0);
}

/* The person answers each letter by the next day, and staff find their records in order. */
static void do_as_asked(wf_date until)
{
    unsigned renewed = 0, waived = 0;
    int64_t paid = 0, carried = 0;
    bool is_whole = !books.has_lapsed;
    books.has_lapsed = false;
    while (books.today < until) {
        is_whole &= state.cycle.due != 0;
        (void)(say("audit yes"), state.phase == STANDING_LEAVE && come_back());
        wf_date due = state.cycle.due;
        (void)act("!renew", "", 0);
        wf_time at = standing_next_deadline(&policy, &state);
        wf_date next = at < noon(text_of(until)) ? wf_time_to_utc_date(at) : until;
        wait_until(next > books.today && due == state.cycle.due ? next : books.today + 1);
    }
    HOLDS(!books.has_lapsed, "someone who did all that was asked lapses");
    EACH(i)
    {
        renewed |= (unsigned)outcome_of(i).renewed;
        carried = outcome_of(i).due != 0 ? held_for_next(i) : carried;
    }
    for (int32_t i = 0; i < state.payment_count; i++)
        paid += state.payments[i].kind != STANDING_FEE_REINSTATEMENT
                    ? state.payments[i].amount_minor
                    : 0;
    for (int32_t i = 0; i < state.exception_count; i++)
        waived |= year_bit(state.exceptions[i].due);
    HOLDS((paid + account_today()->debt) / FEE >= __builtin_popcount(renewed & ~waived),
          "a renewal was free");
    HOLDS(!is_whole || (paid - carried) / FEE <= __builtin_popcount(renewed),
          "a renewal was paid twice");
}

/* False if one of the acts is refused. */
static bool try_pair(const struct life *start, size_t a, size_t b, const int gaps[2],
                     bool is_undone_last)
{
    static struct life end;
    struct outcome right[PLACES];
    wf_date on = start->books.today, later = on + gaps[0], last = later + gaps[1];
    load(start);
    wait_until(is_undone_last ? later : last);
    bool compares = act(acts[b].words, "b", books.today) &&
                    !(is_undone_last && (acts[a].groups & acts[b].groups) != 0);
    wait_until(last + 1);
    for (int32_t i = 0; i < PLACES; i++)
        right[i] = outcome_of(i);
    bool is_behind = books.is_behind;
    load(start);
    for (int turn = 0; turn < 3; turn++) {
        bool is_b = turn == (is_undone_last ? 1 : 2);
        const char *words = is_b ? acts[b].words : turn == 0 ? acts[a].words : acts[a].undo;
        wait_until((const wf_date[]){on, later, last}[turn]);
        if (!act(words, is_b ? "b" : "a", is_b ? books.today : on))
            return false;
    }
    wait_until(last + 1);
    for (int32_t i = 0;
         compares && !(books.got_time && (is_behind || books.is_behind)) && i < PLACES; i++) {
        struct outcome is = outcome_of(i);
        HOLDS(memcmp(&is, &right[i], sizeof is) == 0, "it is not as after the second act alone");
    }
    all_agrees();
    end = (struct life){state, books};
    wait_until(day("2029-06-01"));
    all_agrees();
    load(&end);
    do_as_asked(day("2029-06-01"));
    all_agrees();
    return true;
}

static void begin(const char *steps, struct life *start)
{
    char words[100], date[WF_DATE_TEXT];
    memset(start, 0, sizeof *start);
    load(start);
    for (; sscanf(steps, "%10s %99[^;]", date, words) == 2; steps = strchr(steps, ';') + 2) {
        wait_until(day(date));
        (void)act(words, "first", books.today);
    }
    wait_until(day(date));
    books.got_time = books.is_behind = false;
    books.renewed_for = state.designations[0].last.due;
    *start = (struct life){state, books};
}

START_LOOP_TEST(a_mistake_leaves_the_other_act_as_it_would_be, 0, (int)COUNT(associations))
{
    static struct life start;
    static const int gaps[][2] = {{2, 2}, {2, 50}, {25, 3}, {50, 20}};
    struct wf_association *own =
        (struct wf_association *)wf_policy_association(policy.book, association = associations[_i]);
    uint64_t seed = (uint64_t)_i;
    int stories = 0;
    for (int32_t e = 0; e < own->edition_count; e++) {
        own->editions[e].renewal_late_fee_minor =
            own->editions[e].renewal_late_fee_minor != 0 ? LATE_FEE : 0;
        for (int c = 0; c < WF_CATEGORIES; c++)
            own->editions[e].categories[c].renewal_fee_minor = FEE;
    }
    on_step = keep_books;
    for (size_t s = 0; s < COUNT(starts); s++) {
        begin(starts[s], &start);
        for (size_t pair = 0; acts[pair / COUNT(acts)].undo != NULL; pair++) {
            for (size_t way = 0; way < 2 * COUNT(gaps); way++) {
                seed = seed * 6364136223846793005u + 1442695040888963407u;
                if ((seed >> 33) % ONE_IN == 0)
                    stories += try_pair(&start, pair / COUNT(acts), pair % COUNT(acts),
                                        gaps[way / 2], way % 2);
            }
        }
    }
    ck_assert_int_gt(stories, 2000 / ONE_IN);
}
END_TEST

/* ---- slips ---- */

/* "<" is 20 days ago, and "^" the due date a year later or earlier. */
static const struct {
    const char *words, *undo;
} slips[] = {{"end death", "no-end death"},
             {"end resignation on <", "no-end resignation"},
             {"sanction", "no-change sanction"},
             {"sanction on <", "no-change sanction"},
             {"lift", "no-change lift"},
             {"leave +", "no-change leave"},
             {"leave + on <", "no-change leave"},
             {"retire on <", "no-change retirement"},
             {"archive FA staff", "mistake FA undone"},
             {"mistake FA", "mistake FA undone"},
             {"return", "no-change return"},
             {"transfer AzAIMH", "grant FA endorsed 2022-06-01 transferred undone"},
             {"extend +", "no-extend"},
             {"order", "no-order"},
             {"audit yes", "no-change result"},
             {"audit no", "no-change result"},
             {"correct FA due ^", "correct FA undone"},
             {"!pay", "no-fee #"},
             {"fee reinstatement 500 #", "no-fee #"},
             {"except # waive renewal-fee", "no-exception #"},
             {"except # waive code-of-ethics", "no-exception #"}};
static const char *const others[] = {"!renew", "!papers", "!papers", "!return",         "ethics",
                                     "attest", "return",  "lift",    "fee renewal 60 #"};

/* Without padding, since two are compared whole. */
struct seen {
    struct {
        int64_t status, since, due, in_time_until, listed_until, last_day, needs, owed;
    } of[PLACES];
    int64_t phase, leave_until, return_on, return_needs, audit, audit_until, given, balance;
};

static struct seen seen_today(void)
{
    struct standing_work view = standing_view(&policy, &state, books.today);
    const struct standing_account *account = account_today();
    /* An Undo opens a renewal at once whose opening letter was due the next morning. */
    struct seen is = {
        .phase = state.phase == STANDING_OPEN ? STANDING_CURRENT : state.phase,
        .leave_until = state.leave_until,
        .return_on = state.return_on,
        .audit = state.audit >= STANDING_AUDIT_ASKED ? state.audit : 0,
        .audit_until = state.audit_until,
        .given = state.leave_until != 0 ? standing_dates_of(&state, state.last.due).given : 0,
        .balance = account->owed - account->credit - account->undecided};
    if (standing_is_out(state.phase) && standing_out_since(&state) != 0)
        is.return_needs = standing_return_needs(&policy, &state, books.today).missing;
    EACH(i)
    {
        const struct standing_designation *one = &state.designations[i];
        is.of[i].status = one->status;
        is.of[i].since = one->since;
        is.of[i].due = one->term.due;
        if (!standing_is_open(one, one->term.due))
            continue;
        is.of[i].in_time_until = standing_in_time_until(&view, one->term.due);
        is.of[i].listed_until = standing_listed_until(&view, one->term.due);
        is.of[i].last_day = standing_last_day(&view, one->term.due);
        is.of[i].needs = standing_missing(&policy, &state, i, books.today, &is.of[i].owed);
    }
    return is;
}

static bool act_today(const char *words, uint32_t chance)
{
    char line[100], id[16];
    size_t plain = strcspn(words, "<^");
    wf_date due = state.designations[0].term.due;
    wf_date date = words[plain] == '<' ? books.today - 20
                   : due != 0          ? wf_date_add_months(due, chance % 2 ? 12 : -12)
                                       : books.today;
    (void)snprintf(line, sizeof line, "%.*s%s", (int)plain, words,
                   words[plain] != '\0' ? text_of(date) : "");
    (void)snprintf(id, sizeof id, "s%d", books.ids);
    bool is_done = act(line, id, books.today);
    books.now = noon(text_of(books.today));
    wait_until(books.today);
    return is_done;
}

/* What can give time, whatever staff do. */
enum delay { NO_DELAY, LETTER_STUCK, LETTER_SENT_LATE, OUTAGE, DELAY_COUNT };

/* Endorse is back at noon, and has not looked at its deadlines yet. */
static void begin_delay(enum delay delay)
{
    if (delay != OUTAGE)
        return;
    size_t used = strlen(books.story);
    (void)snprintf(books.story + used, sizeof books.story - used, "; %s stops; %s starts",
                   text_of(books.today), text_of(books.today + 12));
    books.today += 12;
    books.now = noon(text_of(books.today));
}

static void end_delay(const struct life *start, enum delay delay)
{
    wf_date since = start->state.late[STANDING_END_RENEWAL].since;
    if (delay == LETTER_STUCK && start->state.phase != STANDING_CURRENT)
        (void)say("letter renewal-reminder late");
    if (delay == LETTER_SENT_LATE)
        (void)say("letter renewal-reminder sent %d",
                  since != 0 ? (int)(books.today - since) + 1 : 9);
    wait_until(books.today);
}

/* No date of an open renewal is earlier than in `least`, nor later than in `most`, unless that is NULL. */
static void is_between(const struct seen *least, const struct seen *most)
{
    const struct seen is = seen_today();
    for (size_t i = 0; i < PLACES; i++) {
        const struct seen *all[] = {least, &is, most != NULL ? most : &is};
        for (size_t n = 1; n < COUNT(all) && all[0]->of[i].last_day != 0; n++) {
            const struct seen *early = all[n - 1], *late = all[n];
            HOLDS(late->of[i].last_day == 0 ||
                      (early->of[i].in_time_until <= late->of[i].in_time_until &&
                       early->of[i].listed_until <= late->of[i].listed_until &&
                       early->of[i].last_day <= late->of[i].last_day),
                  n == 1 ? "a slip and its Undo take time" : "a slip and its Undo give time");
        }
    }
}

static bool try_slip(const struct life *start, size_t which, uint32_t chance, enum delay delay)
{
    load(start);
    begin_delay(delay);
    const struct seen undelayed = seen_today();
    end_delay(start, delay);
    const struct seen was = seen_today();
    load(start);
    begin_delay(delay);
    bool has_stuck_letter = standing_waits(&state, STANDING_END_RENEWAL);
    wf_date cycle_due = state.cycle.due;
    wf_date due = state.designations[0].term.due;
    bool is_correction = strncmp(slips[which].words, "correct", 7) == 0;
    books.is_by_staff = true;
    /* The Undo of a correction takes back the earlier ones too, and that of a transfer comes for one designation. */
    if ((is_correction && state.designations[0].granted.category != 0) ||
        (slips[which].undo[0] == 'g' && state.designation_count > 1) ||
        !act_today(slips[which].words, chance))
        return false;
    /* More time for an audit or a leave has no Undo, and neither it nor a due date has one after a renewal. */
    if (strcmp(slips[which].undo, "no-extend") == 0 &&
        (state.audit_until != was.audit_until || state.leave_until != 0 ||
         !standing_dates_of(&state, state.cycle.due).has_extension ||
         state.designations[0].term.due != due))
        return false;
    if (is_correction && state.designations[0].granted.due == 0)
        return false;
    bool is_extension = strcmp(slips[which].undo, "no-extend") == 0;
    bool has_left_cycle = state.cycle.due != cycle_due;
    end_delay(start, delay);
    bool is_undone = act_today(slips[which].undo, 0);
    /* An act that cancels a delayed letter is no slip, and an extension may leave someone better off after
     * an outage.  A delay gives nothing while the slip has put the deadline out of its reach. */
    bool may_gain = (has_left_cycle && has_stuck_letter) || (is_extension && delay == OUTAGE) ||
                    (cycle_due == 0 && delay != NO_DELAY);
    bool may_miss_delay = has_left_cycle ? delay != NO_DELAY : is_extension && delay == OUTAGE;
    /* After an outage only the renewal's dates compare, since the slip came before an audit could run out. */
    if (may_gain || may_miss_delay || delay == OUTAGE) {
        is_between(may_miss_delay ? &undelayed : &was, may_gain ? NULL : &was);
        return true;
    }
    HOLDS(is_undone, slips[which].undo);
    const struct seen is = seen_today();
    for (size_t i = 0; i < sizeof is / sizeof(int64_t); i++) {
        char what[100];
        if (((const int64_t *)&is)[i] == ((const int64_t *)&was)[i])
            continue;
        (void)snprintf(what, sizeof what, "a slip and its Undo change number %zu from %d to %d", i,
                       (int)((const int64_t *)&was)[i], (int)((const int64_t *)&is)[i]);
        fault(what);
    }
    return true;
}

static uint32_t draw(uint64_t *seed, size_t below)
{
    *seed = *seed * 6364136223846793005u + 1442695040888963407u;
    return (uint32_t)((*seed >> 33) % below);
}

START_LOOP_TEST(a_slip_and_its_undo_on_one_day_are_no_slip, 0, (int)COUNT(associations))
{
    enum { LIVES = 5 * COUNT(starts) / WF_FEWER, STEPS = 8 };
    static struct life life;
    struct wf_association *own =
        (struct wf_association *)wf_policy_association(policy.book, association = associations[_i]);
    uint64_t seed = (uint64_t)_i;
    int tried = 0;
    on_step = NULL;
    for (size_t n = 0; n < LIVES; n++) {
        for (int32_t e = 0; e < own->edition_count; e++)
            own->editions[e].audit_lapses = n % 4 == 3;
        begin(starts[n % COUNT(starts)], &life);
        for (int i = 0; i < STEPS; i++) {
            for (size_t which = 0; which < COUNT(slips); which++)
                tried += try_slip(&life, which, draw(&seed, 2),
                                  draw(&seed, 2) ? NO_DELAY
                                                 : (enum delay)(1 + draw(&seed, DELAY_COUNT - 1)));
            load(&life);
            enum delay delay = draw(&seed, 2) ? NO_DELAY : (enum delay)draw(&seed, DELAY_COUNT);
            begin_delay(delay);
            end_delay(&life, delay);
            books.is_by_staff = draw(&seed, 2);
            uint32_t what = draw(&seed, COUNT(slips) + 2 * COUNT(others));
            if (what >= COUNT(slips))
                (void)act_today(others[(what - COUNT(slips)) / 2], 0);
            else if (what > 1 && slips[what].undo[0] != 'g') /* the others end a life */
                (void)act_today(slips[what].words, draw(&seed, 2));
            books.ids++;
            wait_until(books.today + 1 + (wf_date)draw(&seed, draw(&seed, 3) ? 12 : 60));
            life = (struct life){state, books};
        }
    }
    ck_assert_int_gt(tried, 5 * LIVES * STEPS);
}
END_TEST

TEST_MAIN("pairs", .shared_fixture = add_tests_of_standing, .timeout = 60);

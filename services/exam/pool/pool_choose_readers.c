/* Chooses readers for the pool's empty places.  pool_choose, at the end, poses the pool as a problem for the assignment
 * library, in which a paper is an "exam" and a reader a "reviewer".  If places stay empty, it solves again with more
 * readers: first the "silent" ones, who let an offer expire, and then those whom a paper had passed over.  The result
 * is an event with a row for each choice, and a "certificate" that explains each shortage.  The core checks every row
 * again, and the auditor's replay must get the same result from the same pool. */
#include "assignment.h"
#include "exam_service.h"

#include "wf_seal.h"

#include <glib.h>
#include <stdio.h>
#include <string.h>

enum { CLOSED_MAX = (ASSIGNMENT_EXAMS_MAX - POOL_PAPERS_MAX) / POOL_READERS_MAX };

/* The pool as an assignment problem. */
struct problem {
    const struct pool *pool;
    wf_date today;
    struct assignment_reviewer *reviewers;
    uint32_t *lists; /* storage for the eligible lists */
    size_t listed;
    int32_t *live;     /* reader -> places held now */
    int32_t *recalled; /* paper -> how many of its passed[] readers may be asked again */
    /* Exam -> the readers that it got among those who answer.  While it is NULL, silent readers are left out. */
    uint32_t (*answering)[EXAM_SLOTS];
    bool whole;      /* include all papers, not only those that lack a reader */
    int32_t *papers; /* exam -> index in pool->papers; finished readings come after exam_count */
    uint32_t exam_count, closed_count;
    struct assignment_plan *plan;
};

static uint64_t number_of(const char *handle)
{
    uint8_t digest[32];
    uint64_t number = 0;
    wf_sha256(wf_bytes_of(handle), digest);
    for (int i = 0; i < 8; i++)
        number = number << 8 | digest[i];
    return number;
}

static void count_live(const struct problem *problem)
{
    const struct pool *pool = problem->pool;
    for (int32_t i = 0; i < pool->paper_count; i++)
        for (int32_t place = 0; pool->papers[i].handle[0] && place < EXAM_SLOTS; place++)
            if (pool->papers[i].slots[place].reader != POOL_NOBODY)
                problem->live[pool->papers[i].slots[place].reader]++;
}

static uint32_t places_of(const struct pool_paper *paper)
{
    uint32_t places = 0;
    for (int32_t i = 0; i < EXAM_SLOTS; i++)
        places += paper->slots[i].wanted || paper->slots[i].reader != POOL_NOBODY;
    return places;
}

/* Adds a paper as an exam. Its present readers are always eligible. If it needs candidates, so is everyone who may
 * read it, except for silent and passed-over readers who are not admitted yet. The exam has only the places that are
 * filled or wanted, so `place` counts those, and `i` counts all of the paper's. */
static void add_paper(struct problem *problem, int32_t paper_index)
{
    const struct pool *pool = problem->pool;
    const struct pool_paper *paper = &pool->papers[paper_index];
    uint32_t exam = problem->exam_count++, count = 0, place = 0;
    uint32_t *list = problem->lists + problem->listed;
    uint32_t readers[EXAM_SLOTS];
    bool needs_candidates = problem->whole || pool_is_open(paper);
    for (int32_t i = 0; i < pool->reader_count; i++)
        if (pool_has_slot(paper, i) ||
            (needs_candidates &&
             pool_passed_at(paper, i) <
                 problem->recalled[paper_index] && /* -1 if not passed over */
             (problem->answering || !pool_is_silent(pool, &pool->readers[i], problem->today)) &&
             pool_may_read(pool, paper, i, problem->today)))
            list[count++] = (uint32_t)i;
    problem->listed += count;
    struct assignment_exam row = {.handle = number_of(paper->handle),
                                  .category = (uint32_t)paper->category % ASSIGNMENT_CATEGORIES_MAX,
                                  .demand = places_of(paper),
                                  .listed = true,
                                  .eligible = {list, count}};
    problem->papers[exam] = paper_index;
    for (int32_t i = 0; i < EXAM_SLOTS; i++)
        if (paper->slots[i].wanted || paper->slots[i].reader != POOL_NOBODY)
            readers[place++] = paper->slots[i].reader == POOL_NOBODY
                                   ? ASSIGNMENT_NOBODY
                                   : (uint32_t)paper->slots[i].reader;
    assignment_keep(problem->plan, &row, problem->answering ? problem->answering[exam] : readers);
    place = 0;
    for (int32_t i = 0; i < EXAM_SLOTS; i++) {
        if (!paper->slots[i].wanted && paper->slots[i].reader == POOL_NOBODY)
            continue;
        if (!pool_may_move(pool, &paper->slots[i]))
            assignment_open(problem->plan, exam, place);
        place++;
    }
}

/* Finished readings within the window, which still count against each reader's capacity. */
static int32_t closed_of(const struct problem *problem, int32_t reader)
{
    int32_t closed =
        pool_load(&problem->pool->readers[reader], problem->today) - problem->live[reader];
    return closed < 0 ? 0 : closed > CLOSED_MAX ? CLOSED_MAX : closed;
}

/* Adds a reader's finished readings as opened dummy exams, which use capacity and cannot move. */
static void add_closed(struct problem *problem, int32_t reader)
{
    int32_t closed = closed_of(problem, reader);
    uint32_t only = (uint32_t)reader;
    struct assignment_exam row = {.demand = 1, .listed = true};
    for (int32_t i = 0; i < closed; i++) {
        assignment_keep(problem->plan, &row, &only);
        assignment_open(problem->plan, problem->exam_count + problem->closed_count++, 0);
    }
}

static void pose(struct problem *problem)
{
    const struct pool *pool = problem->pool;
    size_t readers = (size_t)pool->reader_count, papers = (size_t)pool->paper_count;
    size_t looked_at = 0, loads = 0;
    static const uint8_t no_seed[ASSIGNMENT_SEED];
    for (int32_t i = 0; i < pool->paper_count; i++)
        looked_at += problem->whole || pool_is_open(&pool->papers[i]);
    problem->reviewers = g_malloc0_n(readers + 1, sizeof *problem->reviewers);
    problem->lists =
        g_malloc0_n(readers * looked_at + papers * EXAM_SLOTS + 1, sizeof *problem->lists);
    problem->papers = g_malloc0_n(papers + 1, sizeof *problem->papers);
    problem->live = g_malloc0_n(readers + 1, sizeof *problem->live);
    count_live(problem);
    for (int32_t i = 0; i < pool->reader_count; i++) {
        int32_t closed = closed_of(problem, i);
        problem->reviewers[i].capacity =
            (uint32_t)(problem->live[i] + closed + pool_room(&pool->readers[i], problem->today));
        loads += (size_t)closed;
    }
    problem->plan =
        assignment_new(problem->reviewers, (uint32_t)readers, (uint32_t)(papers + loads),
                       pool->seed_count > 0 ? pool->seeds[pool->seed_count - 1].bytes : no_seed);
    for (int32_t i = 0; i < pool->paper_count; i++)
        if (pool->papers[i].handle[0] && places_of(&pool->papers[i]) > 0)
            add_paper(problem, i);
    for (int32_t i = 0; i < pool->reader_count; i++)
        add_closed(problem, i);
}

/* Frees what pose() made, and keeps the readers who were admitted for the next attempt. */
static void clear_problem(struct problem *problem)
{
    assignment_free(problem->plan);
    g_free(problem->reviewers);
    g_free(problem->lists);
    g_free(problem->papers);
    g_free(problem->live);
    *problem = (struct problem){.pool = problem->pool,
                                .today = problem->today,
                                .recalled = problem->recalled,
                                .answering = problem->answering};
}

/* Fills the empty places.  Returns false if a paper still lacks a reader. */
static bool complete(const struct problem *problem)
{
    bool is_complete = true;
    for (uint32_t exam = 0; exam < problem->exam_count; exam++)
        if (pool_is_open(&problem->pool->papers[problem->papers[exam]]))
            is_complete = assignment_complete(problem->plan, exam) == 0 && is_complete;
    return is_complete;
}

static void solve_whole(struct problem *problem)
{
    clear_problem(problem);
    problem->whole = true;
    pose(problem);
    (void)complete(problem);
}

static int32_t empty_places(const struct problem *problem, uint32_t exam)
{
    const uint32_t *readers = assignment_readers(problem->plan, exam);
    int32_t empty = 0;
    for (uint32_t place = 0; place < places_of(&problem->pool->papers[problem->papers[exam]]);
         place++)
        empty += readers[place] == ASSIGNMENT_NOBODY;
    return empty;
}

/* Adds the readers who recently let an offer expire.  Their low load would put them first, so they
 * get only the places that the others leave empty. */
static void admit_silent(struct problem *problem)
{
    bool has_silent = false, has_empty = false;
    for (int32_t i = 0; i < problem->pool->reader_count; i++)
        has_silent |= pool_is_silent(problem->pool, &problem->pool->readers[i], problem->today);
    for (uint32_t exam = 0; exam < problem->exam_count; exam++)
        has_empty |= empty_places(problem, exam) > 0;
    if (!has_silent || !has_empty)
        return;
    problem->answering = g_malloc0_n(problem->exam_count, sizeof *problem->answering);
    for (uint32_t exam = 0; exam < problem->exam_count; exam++)
        memcpy(problem->answering[exam], assignment_readers(problem->plan, exam),
               places_of(&problem->pool->papers[problem->papers[exam]]) * sizeof(uint32_t));
    solve_whole(problem);
}

/* For each place that is still empty, admits the next reader whom the paper had passed over.
 * Returns false if there is none. */
static bool recall(const struct problem *problem)
{
    bool any = false;
    for (uint32_t exam = 0; exam < problem->exam_count; exam++) {
        const struct pool_paper *paper = &problem->pool->papers[problem->papers[exam]];
        int32_t *next = &problem->recalled[problem->papers[exam]];
        for (int32_t empty = empty_places(problem, exam);
             empty > 0 && *next < paper->passed_count;) {
            bool may = pool_may_read(problem->pool, paper, paper->passed[(*next)++].reader,
                                     problem->today);
            empty -= may;
            any = any || may;
        }
    }
    return any;
}

/* ---- what came out ---- */

static void take_rows(const struct problem *problem, struct pool_event *planned)
{
    for (uint32_t exam = 0; exam < problem->exam_count; exam++) {
        const struct pool_paper *paper = &problem->pool->papers[problem->papers[exam]];
        const uint32_t *readers = assignment_readers(problem->plan, exam);
        uint32_t place = 0;
        for (int32_t i = 0; i < EXAM_SLOTS; i++) {
            if (!paper->slots[i].wanted && paper->slots[i].reader == POOL_NOBODY)
                continue;
            uint32_t reader = readers[place++];
            if (reader == ASSIGNMENT_NOBODY || (int32_t)reader == paper->slots[i].reader ||
                planned->row_count == POOL_ROWS_MAX)
                continue;
            struct pool_row *row = &planned->rows[planned->row_count++];
            memcpy(row->handle, paper->handle, sizeof row->handle);
            row->place = i + 1;
            memcpy(row->reader, problem->pool->readers[reader].id, sizeof row->reader);
        }
    }
}

/* How many readers each rule keeps from a paper. */
struct barred {
    int32_t qualified, unagreed, conflict, seated, away, recalibrating, kinds[8];
};

static void count_kinds(const struct pool_reader *reader, const struct pool_paper *paper,
                        struct barred *barred)
{
    for (int32_t kind = 1; kind < 8; kind++)
        for (int32_t i = 0; i < paper->token_count; i++)
            if (paper->tokens[i].kind == kind &&
                pool_tokens_common(reader->card.tokens, reader->card.token_count, &paper->tokens[i],
                                   1)) {
                barred->kinds[kind]++;
                break;
            }
}

static struct barred count_barred(const struct problem *problem, const struct pool_paper *paper)
{
    struct barred barred = {0};
    const struct pool *pool = problem->pool;
    for (int32_t i = 0; i < pool->reader_count; i++) {
        if (!pool_is_qualified(pool, &pool->readers[i], paper, problem->today)) {
            barred.unagreed += pool_is_able(pool, &pool->readers[i], paper, problem->today);
            continue;
        }
        barred.qualified++;
        if (pool_has_conflict(pool, paper, i) ||
            (pool_avoids(pool, paper, i) && !pool_has_slot(paper, i))) {
            barred.conflict++;
            count_kinds(&pool->readers[i], paper, &barred);
        } else if (!pool_may_read(pool, paper, i, problem->today) && !pool_has_slot(paper, i)) {
            bool was_seated = pool_was_seated(pool, paper, i);
            barred.seated += was_seated;
            barred.recalibrating += !was_seated && pool->readers[i].recalibrating;
            barred.away += !was_seated && !pool->readers[i].recalibrating;
        }
    }
    return barred;
}

static void format_conflicts(const struct barred *barred, struct wf_buffer *out)
{
    static const char *const texts[8] = {
        [ENDORSE__V1__TOKEN_KIND__TOKEN_PERSON] = TEXT_SAME_PERSON,
        [ENDORSE__V1__TOKEN_KIND__TOKEN_EMPLOYER] = TEXT_SAME_EMPLOYER,
        [ENDORSE__V1__TOKEN_KIND__TOKEN_ADDRESS] = TEXT_SAME_ADDRESS,
        [ENDORSE__V1__TOKEN_KIND__TOKEN_PHONE] = TEXT_SAME_PHONE,
        [ENDORSE__V1__TOKEN_KIND__TOKEN_MAIL_DOMAIN] = TEXT_SAME_DOMAIN,
        [ENDORSE__V1__TOKEN_KIND__TOKEN_AUTHOR] = TEXT_SAME_AUTHOR,
    };
    struct wf_buffer kinds = {0};
    for (int32_t kind = 1; kind < 8; kind++) {
        if (!barred->kinds[kind] || !texts[kind])
            continue;
        if (kinds.length)
            wf_buffer_text(&kinds, ", ");
        wf_format_text(&kinds, texts[kind], {"count", wf_number(barred->kinds[kind])});
    }
    wf_format_text(out, kinds.length ? TEXT_CONFLICTS_BY_KIND : TEXT_CONFLICTS,
                   {"count", wf_number(barred->conflict)}, {"kinds", wf_buffer_string(&kinds)});
    wf_buffer_fini(&kinds);
}

static void write_certificate(const struct problem *problem,
                              const struct assignment_certificate *found,
                              const struct pool_paper *paper, char *text, size_t size)
{
    struct barred barred = count_barred(problem, paper);
    struct wf_buffer out = {0};
    wf_format_text(&out, TEXT_NEEDED,
                   {"papers", wf_counted(found->exam_count, TEXT_PAPER, TEXT_PAPERS)},
                   {"readings", wf_number(found->wanted)},
                   {"readers", wf_counted(found->reviewer_count, TEXT_READER, TEXT_READERS)},
                   {"capacity", wf_number(found->room)});
    if (found->elsewhere)
        wf_buffer_format(&out, " %s", TEXT_ELSEWHERE);
    wf_buffer_text(&out, " ");
    wf_format_text(&out, TEXT_SHORT, {"short", wf_number(found->shortage)},
                   {"qualified", wf_number(barred.qualified)});
    wf_buffer_text(&out, " ");
    format_conflicts(&barred, &out);
    wf_buffer_text(&out, " ");
    wf_format_text(&out, TEXT_BARRED, {"held", wf_number(barred.seated)},
                   {"away", wf_number(barred.away)},
                   {"recalibrating", wf_number(barred.recalibrating)});
    wf_buffer_text(&out, " ");
    wf_format_text(&out, TEXT_REMEDY, {"short", wf_number(found->shortage)});
    if (barred.unagreed)
        wf_buffer_format(&out, " %s", TEXT_UNAGREED);
    (void)snprintf(text, size, "%s", wf_buffer_string(&out));
    wf_buffer_fini(&out);
}

static void take_lacks(const struct problem *problem, struct pool_event *planned)
{
    g_autofree uint8_t *seen = g_malloc0_n(problem->exam_count + problem->closed_count + 1, 1);
    struct assignment_certificate found;
    while (assignment_certificate(problem->plan, seen, &found)) {
        for (uint32_t i = 0; i < found.exam_count; i++) {
            uint32_t exam = found.exams[i];
            if (exam >= problem->exam_count || planned->lack_count == POOL_LACKS_MAX)
                continue;
            const struct pool_paper *paper = &problem->pool->papers[problem->papers[exam]];
            /* A plan holds only POOL_LACKS_MAX shortages, so papers that know of theirs are
             * skipped. */
            bool is_reported = paper->lacking && problem->pool->rules.version >= POOL_RULES_FREEING;
            if (is_reported || empty_places(problem, exam) == 0)
                continue;
            struct pool_lack *lack = &planned->lacks[planned->lack_count++];
            memcpy(lack->handle, paper->handle, sizeof lack->handle);
            write_certificate(problem, &found, paper, lack->certificate, sizeof lack->certificate);
        }
        assignment_certificate_free(&found);
    }
}

void pool_choose(const struct pool *pool, wf_date today, bool repair, struct pool_event *planned)
{
    int32_t recalled[POOL_PAPERS_MAX] = {0};
    struct problem problem = {.pool = pool, .today = today, .recalled = recalled, .whole = repair};
    planned->rules = pool->rules;
    planned->kind = POOL_EVENT_PLANNED;
    planned->plan = pool->changes;
    planned->made_on = today;
    planned->repaired = repair;
    pose(&problem);
    if (!complete(&problem) && !repair) /* version 0 of the rules can move other papers' readers */
        solve_whole(&problem);
    admit_silent(&problem);
    while (recall(&problem))
        solve_whole(&problem);
    if (repair && !problem.answering) /* a repair would shift work to the silent readers */
        assignment_repair(problem.plan);
    take_rows(&problem, planned);
    take_lacks(&problem, planned);
    g_free(problem.answering);
    clear_problem(&problem);
}

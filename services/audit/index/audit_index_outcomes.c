/* Recomputes the sequence numbers of a portal's outcomes from its journal: each applied outcome
 * gets the next number. A lost line may or may not have been an outcome, so outcomes after a gap
 * are numbered only where the number is certain. An anchor is an outcome whose number the caller
 * knows. See SPEC.md, "What it serves". */
#include "audit_index_tables.h"

/* A run of outcomes in consecutive journal lines. */
struct run {
    int64_t version, count; /* the version of the first line, and the number of lines */
    int64_t known;          /* outcomes in the copy before this run */
    int64_t gaps;           /* lost lines before this run */
    int64_t sequence;       /* the number of the first outcome; 0 if it is not certain */
    int64_t lost;           /* how many lost lines were outcomes, if an anchor tells; else -1 */
};

struct counting {
    const struct audit_outcomes_query *query;
    GArray *runs;              /* newest first; `known` and `gaps` count from the end at first */
    GHashTable *vouched;       /* chains of the unproved lines that later ones vouch for */
    int64_t version, previous; /* of the line taken last */
    int64_t known, gaps;
};

/* The numbering of one portal's outcomes, as cached in index->numbers.  `last` is the highest certain number. */
struct numbers {
    GArray *runs;
    GHashTable *vouched;
    int64_t last;
};

void audit_table_free_numbers(void *pointer)
{
    struct numbers *numbers = pointer;
    g_array_unref(numbers->runs);
    g_hash_table_unref(numbers->vouched);
    g_free(numbers);
}

/* Adds the outcome at counting->version to the front of the current run, or starts a run if it is not adjacent.
 * Lines come newest first, so a run's known first number falls by one with each; an anchor sets it. */
static void count_outcome(struct counting *counting, int64_t outcome)
{
    GArray *runs = counting->runs;
    if (!runs->len ||
        g_array_index(runs, struct run, runs->len - 1).version != counting->version + 1)
        g_array_set_size(runs, runs->len + 1);
    struct run *run = &g_array_index(runs, struct run, runs->len - 1);
    run->version = counting->version;
    run->count++;
    run->known = ++counting->known;
    run->gaps = counting->gaps;
    run->sequence -= run->sequence > 0;
    for (size_t i = 0; i < counting->query->anchor_count; i++)
        if (audit_table_short_hash(counting->query->anchors[i].id_hash) == outcome)
            run->sequence = (int64_t)counting->query->anchors[i].sequence;
}

/* Counts one row of STEPS.  Lines come newest first, and of one version the proved ones first.  A second copy of a
 * version is skipped.  So is an unproved line, unless the line taken last names it as its predecessor. */
static void count_step(struct counting *counting, sqlite3_stmt *row)
{
    int64_t version = sqlite3_column_int64(row, 0), chain = sqlite3_column_int64(row, 2);
    bool is_proved = sqlite3_column_int(row, 1);
    if (version == counting->version || (!is_proved && chain != counting->previous))
        return;
    if (!is_proved)
        g_hash_table_add(counting->vouched, g_memdup2(&chain, sizeof chain));
    counting->gaps += counting->version ? counting->version - version - 1 : 0;
    counting->version = version;
    counting->previous = sqlite3_column_int64(row, 3);
    if (sqlite3_column_int64(row, 4))
        count_outcome(counting, sqlite3_column_int64(row, 4));
}

/* Changes each run's `known` and `gaps` to count from the start of the journal, and sets `lost`. */
static void count_from_start(struct counting *counting)
{
    counting->gaps += MAX(counting->version - 2, 0); /* the first line is never an outcome */
    for (guint i = 0; i < counting->runs->len; i++) {
        struct run *run = &g_array_index(counting->runs, struct run, i);
        run->known = counting->known - run->known;
        run->gaps = counting->gaps - run->gaps;
        run->lost = run->sequence ? run->sequence - 1 - run->known : -1;
    }
}

/* Numbers the runs. Each lost line was one outcome or none, and the next anchor tells how many were
 * outcomes in all. A run is numbered if that leaves only one possible count before it. */
static void number_runs(struct numbers *numbers)
{
    const struct run *anchor = NULL;
    for (guint i = 0; i < numbers->runs->len; i++) {
        struct run *run = &g_array_index(numbers->runs, struct run, i);
        anchor = run->lost >= 0 ? run : anchor;
        int64_t min = anchor ? MAX(0, anchor->lost - (anchor->gaps - run->gaps)) : 0;
        int64_t max = anchor ? MIN(run->gaps, anchor->lost) : run->gaps;
        run->sequence = min == max ? run->known + min + 1 : 0;
        if (run->sequence)
            numbers->last = MAX(numbers->last, run->sequence + run->count - 1);
    }
}

static const struct numbers *numbers_of(struct audit_index *index, int64_t portal,
                                        const struct audit_outcomes_query *query)
{
    struct numbers *numbers = g_hash_table_lookup(index->numbers, query->portal);
    if (numbers && query->after < (uint64_t)numbers->last && !query->anchor_count)
        return numbers;
    numbers = g_new0(struct numbers, 1);
    numbers->runs = g_array_new(FALSE, TRUE, sizeof(struct run));
    numbers->vouched = g_hash_table_new_full(g_int64_hash, g_int64_equal, g_free, NULL);
    g_hash_table_insert(index->numbers, g_strdup(query->portal), numbers);
    struct counting counting = {.query = query, .runs = numbers->runs, .vouched = numbers->vouched};
    sqlite3_stmt *row = AUDIT_BIND(index, STEPS, portal);
    while (sqlite3_step(row) == SQLITE_ROW)
        count_step(&counting, row);
    if (sqlite3_reset(row) != SQLITE_OK)
        return NULL;
    count_from_start(&counting);
    number_runs(numbers);
    return numbers;
}

/* Returns 1 if a generation still has the line. */
static int read_step(struct audit_index *index, const struct numbers *numbers, int64_t portal,
                     int64_t version, struct audit_line *line)
{
    sqlite3_stmt *row = AUDIT_BIND(index, ONE_STEP, portal, version);
    struct audit_opened opened = {0};
    bool is_found = false;
    while (!is_found && sqlite3_step(row) == SQLITE_ROW) {
        int64_t location = sqlite3_column_int64(row, 0), chain = sqlite3_column_int64(row, 3);
        if (!sqlite3_column_int(row, 2) && !g_hash_table_contains(numbers->vouched, &chain))
            continue;
        is_found = audit_table_line(index, &opened, location, sqlite3_column_int64(row, 1), line);
        if (!is_found && !index->survey.damage->len)
            (void)audit_table_doubt(index, location);
    }
    audit_table_close(&opened);
    return sqlite3_reset(row) == SQLITE_OK ? is_found : -1;
}

int audit_index_outcomes(struct audit_index *index, const struct audit_outcomes_query *query,
                         audit_outcome_f *each, void *context, uint64_t *last,
                         struct wf_error *error)
{
    g_autofree char *name = g_strconcat("portal/", query->portal, NULL);
    int64_t portal = audit_table_number(name);
    const struct numbers *numbers = numbers_of(index, portal, query);
    size_t given = 0;
    if (!numbers)
        return audit_table_fails(index, "read", error);
    *last = (uint64_t)numbers->last;
    for (guint i = numbers->runs->len; query->after < *last && i-- > 0;) {
        const struct run *run = &g_array_index(numbers->runs, struct run, i);
        for (int64_t n = MAX(0, (int64_t)query->after + 1 - run->sequence);
             run->sequence && n < run->count; n++) {
            struct audit_line line;
            int found = read_step(index, numbers, portal, run->version + n, &line);
            if (found < 0)
                return audit_table_fails(index, "read", error);
            if (found &&
                (!each(context, (uint64_t)(run->sequence + n), &line) || ++given == query->max))
                return 0;
        }
    }
    return 0;
}

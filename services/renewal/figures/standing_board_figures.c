/* The yearly figures for an association's board, such as how many were endorsed, renewed, or lapsed. A standing shows
 * only its present, so at each step figures_plan() writes what the standing is about to forget into indexes: earlier
 * statuses (points), renewals, and payments. To answer a question, one pass over all standings (the walk) merges those
 * indexes with the present states, treats joined records as one person, and yields a struct row for each thing that
 * counts. figures_view() counts the rows and figures_list() lists them, so a figure and its list agree. */
#include "standing_roster.h"

#include "standing_migrations.h"

#include "wf_member.h"
#include "wf_views.h"

#include <string.h>

enum { YEARS_SHOWN = 5, FIRST_YEAR = 1970, LAST_YEAR = 2199, NUMBERS_MAX = 9 };

static const char *const figure_names[STANDING_FIGURE_COUNT] = {
#define STANDING_X(symbol, name) name,
    STANDING_FIGURES(STANDING_X)
#undef STANDING_X
};

static int32_t year_of(wf_date date)
{
    return wf_date_to_civil(date).year;
}

/* ---- indexes of past facts. Each member is a person's ID, followed by these numbers. ---- */

/* In "year:<association>:<year>".  Lapses are still read there, but no longer written. */
enum { IS_LAPSE, CATEGORY, AGE_LINE, DATE };
/* In "history:<association>".  A stored member may lack IMPORTED_ON. */
enum { VERSION, ORDER, SLOT, STATUS, SINCE, FIGURE, ON, BEGAN, IMPORTED_ON };
/* ORDER sorts the points of one step, whose changes of status take 0 and 1. This one marks a corrected category, and
 * its ON is the old slot. */
enum { AT_RENAMING = 2 };
/* The ORDER that marks a record's last point before a join. */
enum { BEFORE_JOIN = 3 };
/* The ORDER that marks a join, on the record that continues. SINCE is its date, ON is a hash of the
 * other record's ID, and STATUS says whether that record's designation was adopted. Older histories
 * lack this point. */
enum { AT_JOIN = 4 };

static void keep(struct wf_plan *plan, const char *index, const char *person,
                 const int64_t *numbers, size_t count)
{
    g_autoptr(GString) member = g_string_new(person);
    for (size_t i = 0; i < count; i++)
        g_string_append_printf(member, " %lld", (long long)numbers[i]);
    roster_index_put(plan, index, member->str, 1);
}
#define KEEP(plan, index, person, ...)                                                             \
    keep(plan, index, person, (const int64_t[]){__VA_ARGS__},                                      \
         sizeof(const int64_t[]){__VA_ARGS__} / sizeof(int64_t))

static char *yearly_index(const char *kind, const char *association, int32_t year)
{
    return g_strdup_printf("%s:%s:%d", kind, association, (int)year);
}

uint16_t figures_mark(const char *payment)
{
    return (uint16_t)(g_str_hash(payment) % UINT16_MAX);
}

/* What the roster keeps of a payment. Its mark, a short hash of the ID, tells equal payments of one day apart. */
static struct roster_payment payment_of(const struct standing_payment *payment)
{
    return (struct roster_payment){payment->paid_on, standing_payment_net(payment),
                                   figures_mark(payment->id),
                                   payment->kind == STANDING_FEE_REINSTATEMENT};
}

/* A corrected category moves to another slot. Stores a START point that links the new slot to the
 * history of the old one. */
static void plan_renaming(struct wf_plan *plan, const char *history, const struct standing *before,
                          const struct standing *after)
{
    int32_t from = -1, to = -1;
    for (int32_t i = 0; i < after->designation_count; i++) {
        bool was_present = before->designations[i].status != STANDING_IS_NOTHING;
        if (was_present != (after->designations[i].status != STANDING_IS_NOTHING))
            *(was_present ? &from : &to) = i;
    }
    if (from >= 0 && to >= 0)
        KEEP(plan, history, after->person, (int64_t)wf_plan_version(plan), AT_RENAMING, to, 0, 0,
             STANDING_FIGURE_START, from, 0);
}

/* The renewal that an import showed as made, or 0 if a corrected due date disproves it. */
static wf_date renewed_before(const struct standing_designation *one)
{
    return one->term.due == 0 || one->term.due > one->renewed_before ? one->renewed_before : 0;
}

static void keep_renewal(struct wf_plan *plan, const struct standing *standing,
                         const struct standing_designation *one, wf_date due)
{
    g_autofree char *index = yearly_index("year", standing->association, year_of(due));
    KEEP(plan, index, standing->person, 0, one->category, one->age_line, due);
}

/* Removes the last renewal before a transfer from the index. After the transfer's Undo, the
 * standing shows that renewal again, and it may have reopened. */
static void drop_renewal(struct wf_plan *plan, const struct standing *standing,
                         const struct standing_designation *one)
{
    wf_date due = one->left_last.due;
    g_autofree char *index = yearly_index("year", standing->association, year_of(due));
    g_autofree char *member = g_strdup_printf("%s 0 %d %d %d", standing->person, (int)one->category,
                                              (int)one->age_line, (int)due);
    wf_plan_index(plan, &(struct wf_index){.op = WF_INDEX_HASH_DROP,
                                           .name = wf_bytes_of(index),
                                           .member = wf_bytes_of(member)});
}

/* Indexes the renewals that a join would lose. A designation shows at most two, and the two records
 * together may have more. */
static void plan_joined_renewals(struct wf_plan *plan, const struct standing *record,
                                 const struct standing_case *at)
{
    const struct standing *after = at->standing;
    FOR_EACH (was, designations, record) {
        int32_t i = INDEX_OF(was, designations, record);
        const struct standing_designation *one = STANDING_LIKE(after, was);
        if (was->status == STANDING_IS_NOTHING || one == NULL)
            continue;
        wf_date shown_due = standing_renewed_for(after, (int32_t)(one - after->designations));
        bool is_lost = standing_has_lost_while_out(at->policy, record, i, at->today);
        bool stays_away = standing_has_moved(was) && one->status != STANDING_IS_ACTIVE;
        const wf_date dues[] = {is_lost ? 0 : standing_renewed_for(record, i), renewed_before(was)};
        for (size_t n = 0; n < G_N_ELEMENTS(dues); n++) {
            /* Index a renewal that still stands after the join, unless the joined designation
             * shows it itself. */
            if (dues[n] != 0 && (one->term.due > dues[n] || stays_away) && dues[n] != shown_due &&
                dues[n] != one->renewed_before)
                keep_renewal(plan, after, one, dues[n]);
        }
    }
}

/* Records which record's history continues. Dates cannot tell, since both often have the same. */
static void plan_join(struct wf_plan *plan, const char *history, const struct standing_event *event,
                      const struct standing *before, const struct standing *after, wf_date today)
{
    for (int32_t i = 0; i < after->designation_count; i++) {
        const struct standing_designation *was = &before->designations[i],
                                          *one = &after->designations[i];
        bool is_adopted = was->status != STANDING_IS_ACTIVE &&
                          (was->status != one->status || was->since != one->since);
        KEEP(plan, history, after->person, (int64_t)wf_plan_version(plan), AT_JOIN, i, is_adopted,
             today, STANDING_FIGURE_END, g_str_hash(event->join.ended_person), 0);
    }
}

/* The due date here that a renewal made during a mistaken transfer has met, or 0. A renewal that
 * the Undo itself completes is read from the standing instead. */
static wf_date renewal_brought(const struct standing_event *event,
                               const struct standing_designation *was,
                               const struct standing_designation *one, wf_date today)
{
    bool is_back_already =
        standing_is_transfer_in(event) && event->is_undone && was->status == STANDING_IS_ACTIVE;
    wf_date due = is_back_already                           ? was->term.due
                  : standing_undoes_move(event, was, today) ? was->left.due
                                                            : 0;
    return due != 0 && one->term.due > due && event->grant.renewed_until > due ? due : 0;
}

void figures_plan(struct wf_plan *plan, const struct standing_event *event,
                  const struct standing *before, const struct standing_case *at)
{
    const struct standing *after = at->standing;
    g_autofree char *history = g_strconcat("history:", after->association, NULL);
    for (int32_t i = 0; i < after->designation_count; i++) {
        const struct standing_designation *was = &before->designations[i],
                                          *one = &after->designations[i];
        struct standing_point passed[2];
        size_t count = standing_points_passed(event, before, after, i, at->today, passed);
        bool forgets_import = one->renewed_before == 0 && (event->kind == STANDING_ON_GRANTED ||
                                                           event->kind == STANDING_ON_ERASED);
        bool is_lost = standing_has_lost_while_out(at->policy, before, i, at->today);
        /* A renewal made during a transfer that is undone counts at the original association. */
        bool is_new_here =
            was->moved.found == STANDING_IS_NOTHING && was->status_over == STANDING_IS_NOTHING;
        bool goes_along = standing_goes_back(event, was, at->today) &&
                          (is_new_here || was->last_done_on >= was->moved.on);
        wf_date dues[] = {is_lost || goes_along ? 0 : standing_renewal_passed(before, after, i),
                          forgets_import ? renewed_before(was) : 0,
                          renewal_brought(event, was, one, at->today)};
        for (size_t n = 0; n < count; n++)
            KEEP(plan, history, after->person, (int64_t)wf_plan_version(plan),
                 event->kind == STANDING_ON_JOINED ? BEFORE_JOIN : (int64_t)n, i, passed[n].status,
                 passed[n].since, passed[n].figure, passed[n].on, passed[n].began,
                 passed[n].imported_on);
        /* A join empties all slots, so record now which ones were empty because of a mistake. */
        if (event->kind == STANDING_ON_JOINED && !before->joined_to[0] &&
            i < before->designation_count && before->designations[i].status == STANDING_IS_NOTHING)
            KEEP(plan, history, after->person, (int64_t)wf_plan_version(plan), 0, i,
                 STANDING_IS_NOTHING, 0, STANDING_FIGURE_LEFT, 0, 0);
        for (size_t n = 0; n < G_N_ELEMENTS(dues); n++) {
            if (dues[n] != 0)
                keep_renewal(plan, after, one, dues[n]);
        }
        if (standing_is_transfer_in(event) && standing_has_moved(was) && was->left_last.due != 0 &&
            (was->left_last.due == one->term.due ||
             was->left_last.due == standing_renewed_for(after, i)))
            drop_renewal(plan, after, was);
    }
    if (event->kind == STANDING_ON_JOINED && event->join.ended != NULL && !after->joined_to[0]) {
        plan_join(plan, history, event, before, after, at->today);
        plan_joined_renewals(plan, before, at);
        plan_joined_renewals(plan, event->join.ended, at);
    }
    if (event->kind == STANDING_ON_CORRECTED)
        plan_renaming(plan, history, before, after);
    standing_plan_dropped_payments(plan, event, before, after);
}

void figures_note(struct roster_entry *entry, const struct standing *standing)
{
    entry->joined_to = standing->joined_to[0] ? g_strdup(standing->joined_to) : NULL;
    entry->designations = g_array_new(FALSE, FALSE, sizeof(struct roster_designation));
    entry->payments = g_array_new(FALSE, FALSE, sizeof(struct roster_payment));
    for (int32_t i = 0; i < standing->designation_count; i++) {
        const struct standing_designation *one = &standing->designations[i];
        bool is_void = one->status == STANDING_IS_NOTHING && !entry->joined_to;
        struct roster_designation designation = {
            .category = one->category,
            .age_line = one->age_line,
            .point = standing_point_of(one),
            .renewed_for = is_void ? 0 : standing_renewed_for(standing, i),
            .renewed_before = is_void ? 0 : renewed_before(one),
            .due = one->status == STANDING_IS_ACTIVE ? one->term.due : 0,
            .applied_on = one->applied_on,
            .endorsed_on = one->endorsed_on,
            .began_earlier = one->began_earlier,
            .known_on = one->imported_on != 0 ? one->imported_on
                        : one->edition[0]     ? one->active_since
                                              : 0};
        g_array_append_val(entry->designations, designation);
    }
    FOR_EACH (payment, payments, standing) {
        struct roster_payment one = payment_of(payment);
        g_array_append_val(entry->payments, one);
    }
}

/* ---- the walk ---- */

#define DESIGNATION_AT(entry, slot)                                                                \
    (&g_array_index((entry)->designations, struct roster_designation, slot))

/* One member of an index, parsed. Its kind says which of the enums of positions applies to `numbers`. */
struct kept {
    enum kept_kind { KEPT_YEAR, KEPT_POINT, KEPT_PAYMENT } kind;
    int64_t numbers[NUMBERS_MAX];
    int count;
};

struct row {
    int32_t year;
    enum standing_figure figure;
    const char *person;
    int32_t category, age_line;
    wf_date on;
    int64_t detail; /* a status, or minor units */
    bool is_missed; /* a lapse for want of a renewal */
};

struct walk {
    const struct roster *roster;
    int32_t first, last; /* years */
    void (*each)(struct walk *walk, const struct row *row);
    void *context;
    GHashTable *kept;  /* person -> struct kept, in the order of their steps */
    GHashTable *ended; /* the entry that goes on -> the entries that were joined into it */
    GHashTable *seen;  /* a fact can be in an index and in the state, or in two joined records */
    enum kept_kind reading;                       /* the kind of the index that is being read */
    struct row row;                               /* the one being made */
    const struct roster_designation *designation; /* whose history is being counted */
    wf_date first_import;                         /* the earliest import on any record, or today */
    wf_date known_since; /* the first import, or the first endorsement that was earned here */
};

static void take_kept(void *context, struct wf_bytes member, struct wf_bytes value)
{
    struct walk *walk = context;
    g_autofree char *text = g_strndup((const char *)member.data, member.length);
    char *rest = text, *person = strsep(&rest, " ");
    struct kept one = {.kind = walk->reading};
    GArray *all = g_hash_table_lookup(walk->kept, person);
    (void)value;
    while (rest && one.count < NUMBERS_MAX)
        one.numbers[one.count++] = g_ascii_strtoll(strsep(&rest, " "), NULL, 10);
    if (all == NULL) {
        all = g_array_new(FALSE, FALSE, sizeof one);
        (void)g_hash_table_insert(walk->kept, g_strdup(person), all);
    }
    g_array_append_val(all, one);
}

/* Reads the indexes. Later years are included, since a lapse shows an earlier endorsement. */
static int read_kept(struct walk *walk, struct wf_error *error)
{
    const char *association = walk->roster->at.association->id;
    g_autofree char *history = g_strconcat("history:", association, NULL);
    for (int32_t year = walk->first; year <= year_of(walk->roster->at.today) + 1; year++) {
        g_autofree char *renewals = yearly_index("year", association, year),
                        *payments = yearly_index("paid", association, year);
        walk->reading = KEPT_YEAR;
        if (roster_index_read(walk->roster, renewals, take_kept, walk, error))
            return -1;
        walk->reading = KEPT_PAYMENT;
        if (year <= walk->last && roster_index_read(walk->roster, payments, take_kept, walk, error))
            return -1;
    }
    walk->reading = KEPT_POINT;
    return roster_index_read(walk->roster, history, take_kept, walk, error);
}

static int by_step(const void *left, const void *right)
{
    const struct kept *one = left, *other = right;
    if (one->kind != other->kind)
        return one->kind < other->kind ? -1 : 1;
    return one->numbers[VERSION] != other->numbers[VERSION]
               ? (one->numbers[VERSION] < other->numbers[VERSION] ? -1 : 1)
           : one->kind == KEPT_POINT ? (int)(one->numbers[ORDER] - other->numbers[ORDER])
                                     : (int)(one->numbers[DATE] - other->numbers[DATE]);
}

/* Passes a row on to `walk->each`, unless it has no date, lies outside the walk's years, or was passed before. */
static void report_once(struct walk *walk, enum standing_figure figure, wf_date on, int64_t detail,
                        int64_t mark)
{
    struct row row = walk->row;
    row.year = year_of(on);
    row.figure = figure;
    row.on = on;
    row.detail = detail;
    if (on != 0 && row.year >= walk->first && row.year <= walk->last &&
        g_hash_table_add(walk->seen,
                         g_strdup_printf("%s %d %d %d %d %lld %lld", row.person, (int)figure,
                                         (int)row.category, (int)row.age_line, (int)on,
                                         (long long)detail, (long long)mark)))
        walk->each(walk, &row);
}

/* Whether this due date needs no form. Such a date counts neither for nor against the rate. */
static bool needs_no_form(const struct walk *walk, const struct roster_designation *designation,
                          wf_date began, wf_date due)
{
    const struct wf_edition *edition = standing_edition(walk->roster->at.association, due);
    wf_date applied_on = began == designation->endorsed_on ? designation->applied_on : began;
    return !designation->began_earlier &&
           (wf_policy_first_free(edition, applied_on, began, due) & WF_NEED_SUBMISSION) != 0;
}

static void report_point(void *context, enum standing_figure figure,
                         const struct standing_point *point)
{
    struct walk *walk = context;
    walk->row.figure = figure;
    walk->row.on = figure == STANDING_FIGURE_LAPSED ? point->since : point->on;
    walk->row.detail = point->status;
    walk->row.is_missed =
        point->figure == STANDING_FIGURE_LAPSED &&
        standing_is_of_season(walk->roster->at.association, point->on, point->imported_on) &&
        !needs_no_form(walk, walk->designation, point->began, point->on);
    if (figure < STANDING_FIGURE_COUNT)
        walk->each(walk, &walk->row);
}

/* Whether a point belongs to the designation that is at `index` after all the points up to `end`. */
static bool is_point_of(const struct kept *point, const struct kept *end, int64_t index)
{
    while (--end != point) {
        if (end->kind == KEPT_POINT && end->numbers[FIGURE] == STANDING_FIGURE_START &&
            end->numbers[SLOT] == index)
            index = end->numbers[ON];
    }
    return point->kind == KEPT_POINT && point->numbers[FIGURE] != STANDING_FIGURE_START &&
           point->numbers[SLOT] == index;
}

static const struct kept *kept_of(const struct walk *walk, const struct roster_entry *entry,
                                  guint *count)
{
    static const struct kept none;
    GArray *all = g_hash_table_lookup(walk->kept, entry->person);
    *count = all ? all->len : 0;
    return all ? &g_array_index(all, struct kept, 0) : &none;
}

static GArray *new_history(void)
{
    return g_array_new(FALSE, FALSE, sizeof(struct standing_point));
}

static struct standing_point *points_of(const GArray *history)
{
    return (struct standing_point *)(void *)history->data;
}

static void add_point(GArray *history, struct standing_point point)
{
    guint count = history->len;
    (void)g_array_set_size(history, count + 2);
    (void)g_array_set_size(history, (guint)standing_history_add(points_of(history), count, point));
}

/* The history of a record that was joined into another. */
struct joined {
    GArray *history;
    guint record;     /* the digest of its record's ID */
    bool is_withheld; /* not adopted, unless an AT_JOIN point says so */
    wf_date on;       /* of the join; 0: not known */
};

static void clear_joined(void *one)
{
    g_array_unref(((struct joined *)one)->history);
}

static void add_joined(const struct walk *walk, const struct roster_entry *entry, GArray *history,
                       GArray *joined)
{
    struct joined one = {.history = history, .record = g_str_hash(entry->person)};
    const GArray *all = entry->joined_to ? g_hash_table_lookup(walk->kept, entry->joined_to) : NULL;
    for (guint i = 0; all && i < all->len; i++) {
        const struct kept *kept = &g_array_index(all, struct kept, i);
        one.is_withheld |= kept->kind == KEPT_POINT && kept->numbers[ORDER] == AT_JOIN &&
                           kept->numbers[ON] == one.record;
    }
    g_array_append_val(joined, one);
}

/* Applies the numbers of an AT_JOIN point to the joined histories. It dates those that have no date yet, except
 * any that waits for another join, and lets the history of the record that it names be adopted if STATUS says
 * so. */
static void pass_join(GArray *joined, const int64_t *join)
{
    for (guint i = 0; i < joined->len; i++) {
        struct joined *one = &g_array_index(joined, struct joined, i);
        bool is_other = one->record == join[ON];
        if (one->on == 0 && (is_other || !one->is_withheld))
            one->on = (wf_date)join[SINCE];
        one->is_withheld &= !(is_other && join[STATUS]);
    }
}

/* Adds a point to a history. A first point that equals the last point of a joined history came with
 * the join, so that whole history is adopted. Alone, the point would imply no break since the
 * endorsement. */
static void add_point_or_adopt_history(GArray *history, struct standing_point point, GArray *joined)
{
    bool came_empty = false;
    for (guint i = joined->len; history->len == 0 && i-- > 0;) {
        const GArray *other = g_array_index(joined, struct joined, i).history;
        if (g_array_index(joined, struct joined, i).is_withheld)
            continue;
        came_empty |= other->len == 0;
        const struct standing_point *last =
            other->len > 0 ? &points_of(other)[other->len - 1] : NULL;
        if (last == NULL || last->status != point.status || last->since != point.since)
            continue;
        /* The join may have shown that an endorsement which counted as new was a return. */
        if (last->figure == STANDING_FIGURE_ENDORSED)
            points_of(other)[other->len - 1].figure = point.figure;
        (void)g_array_append_vals(history, other->data, other->len);
        (void)g_array_remove_index(joined, i);
    }
    /* The Undo of a transfer has taken the arrival back on the other record already. */
    if (came_empty && history->len == 0 && point.figure == STANDING_FIGURE_MOVED_IN &&
        point.status != STANDING_IS_ACTIVE)
        return;
    add_point(history, point);
}

/* The day of the import that a point belongs to, or 0. A reinstatement or an erasure clears it from
 * the standing. Without it, a history that begins with a lapse is assumed to be from the first
 * import. */
static wf_date import_day(const struct walk *walk, const struct roster_designation *designation,
                          const struct kept *point, bool is_first)
{
    if (point->count > IMPORTED_ON)
        return (wf_date)point->numbers[IMPORTED_ON];
    if (designation->point.imported_on == 0 && is_first &&
        point->numbers[STATUS] == STANDING_IS_LAPSED)
        return walk->first_import;
    return designation->point.imported_on;
}

/* Returns the indexed history of one slot. The parts that a join ended go to `joined`. */
static GArray *kept_history(const struct walk *walk, const struct roster_entry *entry, guint index,
                            GArray *joined)
{
    const struct roster_designation *designation = DESIGNATION_AT(entry, index);
    GArray *history = new_history();
    guint count = 0;
    const struct kept *kept = kept_of(walk, entry, &count);
    for (const struct kept *one = kept; one != kept + count; one++) {
        const int64_t *numbers = one->numbers;
        if (one->kind == KEPT_YEAR && numbers[IS_LAPSE] &&
            numbers[CATEGORY] == designation->category &&
            numbers[AGE_LINE] == designation->age_line)
            add_point(history, standing_old_lapse(walk->roster->at.association, &designation->point,
                                                  (wf_date)numbers[DATE]));
        if (!is_point_of(one, kept + count, index))
            continue;
        if (numbers[ORDER] == AT_JOIN) {
            pass_join(joined, numbers);
            continue;
        }
        add_point_or_adopt_history(
            history,
            (struct standing_point){(int32_t)numbers[STATUS], (wf_date)numbers[SINCE],
                                    (int32_t)numbers[FIGURE], (wf_date)numbers[ON],
                                    (wf_date)numbers[BEGAN], 0,
                                    import_day(walk, designation, one, history->len == 0)},
            joined);
        /* An active designation continues through a join. Only its dates may change. */
        if (numbers[ORDER] == BEFORE_JOIN && numbers[STATUS] != STANDING_IS_ACTIVE) {
            add_joined(walk, entry, history, joined);
            history = new_history();
        }
    }
    return history;
}

/* The slot in which the entry has the same category and age line as `designation`, or -1. */
static int slot_of_same_kind(const struct roster_entry *entry,
                             const struct roster_designation *designation)
{
    for (guint i = 0; i < entry->designations->len; i++) {
        if (IS_SAME_KIND(DESIGNATION_AT(entry, i), designation))
            return (int)i;
    }
    return -1;
}

/* A lapse after the join applies to both records. It counts on its due date, so the other record's
 * history must end by that date. */
static void end_by_lapse(const struct joined *other, const GArray *history)
{
    for (guint i = 0; other->on != 0 && i < history->len; i++) {
        const struct standing_point *lapse = &points_of(history)[i];
        if (lapse->figure != STANDING_FIGURE_LAPSED || lapse->since <= other->on)
            continue;
        for (guint k = 0; k < other->history->len; k++)
            points_of(other->history)[k].on = MIN(points_of(other->history)[k].on, lapse->on);
    }
}

/* One history for the person, whichever of their records went on. */
static GArray *whole_history(const struct walk *walk, const struct roster_entry *entry, guint index)
{
    const struct roster_designation *designation = DESIGNATION_AT(entry, index);
    const GPtrArray *ended = g_hash_table_lookup(walk->ended, entry);
    g_autoptr(GArray) joined = g_array_new(FALSE, FALSE, sizeof(struct joined));
    g_array_set_clear_func(joined, clear_joined);
    for (guint i = 0; ended && i < ended->len; i++) {
        int theirs = slot_of_same_kind(ended->pdata[i], designation);
        if (theirs >= 0)
            add_joined(walk, ended->pdata[i],
                       kept_history(walk, ended->pdata[i], (guint)theirs, joined), joined);
    }
    GArray *history = kept_history(walk, entry, index, joined);
    add_point_or_adopt_history(history, designation->point, joined);
    for (guint i = 0; history->len > 0 && i < joined->len; i++) {
        const GArray *other = g_array_index(joined, struct joined, i).history;
        end_by_lapse(&g_array_index(joined, struct joined, i), history);
        GArray *both = g_array_set_size(new_history(), history->len + other->len);
        (void)g_array_set_size(both, (guint)standing_history_join(points_of(history), history->len,
                                                                  points_of(other), other->len,
                                                                  points_of(both)));
        g_array_unref(history);
        history = both;
    }
    return history;
}

static void walk_history(struct walk *walk, const struct roster_entry *entry, guint index)
{
    const struct roster_designation *designation = DESIGNATION_AT(entry, index);
    g_autoptr(GArray) all = whole_history(walk, entry, index);
    const struct standing_point *history = points_of(all);
    walk->designation = designation;
    for (walk->row.year = walk->first; walk->row.year <= walk->last; walk->row.year++) {
        const struct standing_point *listed = standing_history_listed(
            history, all->len, wf_date_from_civil((struct wf_civil){walk->row.year, 12, 31}));
        standing_history_count(history, all->len, walk->row.year, report_point, walk);
        if (listed)
            report_point(walk, STANDING_FIGURE_LISTED, listed);
    }
    if (all->len > 0 && history[0].imported_on != 0)
        walk->known_since = MIN(walk->known_since, history[0].imported_on);
    if (all->len > 0 &&
        (designation->known_on != 0 || history[0].figure == STANDING_FIGURE_MOVED_IN))
        walk->known_since = MIN(walk->known_since, MAX(designation->known_on, history[0].on));
}

/* The record that goes on, after any number of joins. */
static const struct roster_entry *continued(const struct walk *walk,
                                            const struct roster_entry *entry, int *joins)
{
    for (*joins = 0; *joins < STANDING_DESIGNATIONS_MAX && entry->joined_to; ++*joins) {
        const struct roster_entry *next =
            g_hash_table_lookup(walk->roster->entries, entry->joined_to);
        if (next == NULL)
            break;
        entry = next;
    }
    return entry;
}

/* Sorts a record before the one that it was joined into, which may adopt its history. */
static int by_joins(const void *left, const void *right, void *walk)
{
    int one = 0, other = 0;
    (void)continued(walk, *(const struct roster_entry *const *)left, &one);
    (void)continued(walk, *(const struct roster_entry *const *)right, &other);
    return other - one;
}

static void prepare_entry(void *person, void *item, void *context)
{
    struct walk *walk = context;
    int joins = 0;
    const struct roster_entry *entry = item, *owner = continued(walk, entry, &joins);
    GArray *all = g_hash_table_lookup(walk->kept, person);
    if (all)
        g_array_sort(all, by_step);
    for (guint i = 0; i < entry->designations->len; i++)
        walk->first_import =
            (wf_date)wf_earlier(walk->first_import, DESIGNATION_AT(entry, i)->point.imported_on);
    if (owner == item)
        return;
    if (!g_hash_table_contains(walk->ended, owner))
        (void)g_hash_table_insert(walk->ended, (void *)owner, g_ptr_array_new());
    g_ptr_array_add(g_hash_table_lookup(walk->ended, owner), item);
    g_ptr_array_sort_with_data(g_hash_table_lookup(walk->ended, owner), by_joins, walk);
}

static void report_payment(struct walk *walk, struct roster_payment payment)
{
    walk->row.category = walk->row.age_line = 0;
    if (payment.amount_minor > 0)
        report_once(walk,
                    payment.is_for_return ? STANDING_FIGURE_PAID_RETURN : STANDING_FIGURE_PAID,
                    payment.on, payment.amount_minor, payment.mark);
}

static void walk_entry(void *person, void *item, void *context)
{
    struct walk *walk = context;
    int joins = 0;
    const struct roster_entry *entry = item, *owner = continued(walk, entry, &joins);
    guint kept_count = 0;
    const struct kept *kept = kept_of(walk, entry, &kept_count);
    (void)person;
    walk->row.person = owner->joined_to ? owner->joined_to : owner->person;
    for (guint i = 0; i < entry->designations->len; i++) {
        const struct roster_designation *designation = DESIGNATION_AT(entry, i);
        walk->row.category = designation->category;
        walk->row.age_line = designation->age_line;
        int owner_slot = slot_of_same_kind(owner, designation);
        /* Count the history once: on the record that goes on, or here if that record lacks the
         * designation. */
        if (owner == entry || owner_slot < 0 ||
            DESIGNATION_AT(owner, owner_slot)->point.status == STANDING_IS_NOTHING)
            walk_history(walk, entry, i);
        if ((entry->summary.unrenewed >> i & 1) == 0)
            report_once(walk, STANDING_FIGURE_RENEWED, designation->renewed_for, 0, 0);
        report_once(walk, STANDING_FIGURE_RENEWED, designation->renewed_before, 0, 0);
        if (designation->due != 0 && designation->due == entry->summary.due &&
            entry->summary.is_owing &&
            !needs_no_form(walk, designation, designation->endorsed_on, designation->due))
            report_once(walk, STANDING_FIGURE_OPEN, designation->due, 0, 0);
    }
    for (const struct kept *one = kept; one != kept + kept_count; one++) {
        const int64_t *numbers = one->numbers;
        walk->row.category = (int32_t)numbers[CATEGORY];
        walk->row.age_line = (int32_t)numbers[AGE_LINE];
        if (one->kind == KEPT_YEAR && !numbers[IS_LAPSE])
            report_once(walk, STANDING_FIGURE_RENEWED, (wf_date)numbers[DATE], 0, 0);
        if (one->kind == KEPT_PAYMENT)
            report_payment(
                walk, (struct roster_payment){.on = (wf_date)numbers[PAID_ON],
                                              .amount_minor = numbers[PAID_NET],
                                              .mark = (uint32_t)numbers[PAID_MARK],
                                              .is_for_return = numbers[PAID_IS_FOR_RETURN] != 0});
    }
    for (guint i = 0; i < entry->payments->len; i++)
        report_payment(walk, g_array_index(entry->payments, struct roster_payment, i));
}

static int walk_years(struct walk *walk, const json_t *asked, int32_t years, struct wf_error *error)
{
    g_autoptr(GHashTable) kept =
        g_hash_table_new_full(g_str_hash, g_str_equal, g_free, (GDestroyNotify)g_array_unref);
    g_autoptr(GHashTable) ended =
        g_hash_table_new_full(NULL, NULL, NULL, (GDestroyNotify)g_ptr_array_unref);
    g_autoptr(GHashTable) seen = g_hash_table_new_full(g_str_hash, g_str_equal, g_free, NULL);
    walk->last = (int32_t)CLAMP(wf_number_in(asked, "year"), FIRST_YEAR + YEARS_SHOWN, LAST_YEAR);
    walk->first = walk->last - years + 1;
    walk->known_since = walk->first_import = walk->roster->at.today;
    walk->kept = kept;
    walk->seen = seen;
    walk->ended = ended;
    int result = read_kept(walk, error);
    if (result == 0) {
        g_hash_table_foreach(walk->roster->entries, prepare_entry, walk);
        g_hash_table_foreach(walk->roster->entries, walk_entry, walk);
    }
    walk->kept = walk->seen = walk->ended = NULL;
    return result;
}

/* ---- the views ---- */

static void count_row(struct walk *walk, const struct row *row)
{
    char name[WF_ID_MAX];
    json_t *counts = json_array_get(walk->context, (size_t)(walk->last - row->year));
    wf_put_more(counts, figure_names[row->figure], 1);
    if (row->figure == STANDING_FIGURE_LAPSED && row->is_missed)
        wf_put_more(counts, "missed", 1);
    (void)g_snprintf(name, sizeof name, "%sMinor", figure_names[row->figure]);
    if (row->figure == STANDING_FIGURE_PAID || row->figure == STANDING_FIGURE_PAID_RETURN)
        wf_put_more(counts, name, row->detail);
    (void)g_snprintf(name, sizeof name, "%s %d %d", figure_names[row->figure], (int)row->category,
                     (int)row->age_line);
    if (row->year == walk->last)
        wf_put_more(counts, name, 1);
}

/* Counts a person who is past a due date of the last year shown but can still renew late, and so may yet change
 * the rate. */
static void count_late(void *person, void *item, void *context)
{
    const struct walk *walk = context;
    const struct standing_summary *summary = &((const struct roster_entry *)item)->summary;
    (void)person;
    if (summary->is_owing && year_of(summary->due) == walk->last &&
        summary->due < walk->roster->at.today)
        wf_put_more(json_array_get(walk->context, 0), "late", 1);
}

json_t *figures_view(void *roster, const json_t *asked, struct wf_error *error)
{
    json_auto_t *years = json_array();
    struct walk walk = {.roster = roster, .each = count_row, .context = years};
    for (int i = 0; i < YEARS_SHOWN; i++)
        wf_append(years, json_object());
    if (walk_years(&walk, asked, YEARS_SHOWN, error))
        return NULL;
    g_hash_table_foreach(walk.roster->entries, count_late, &walk);
    return json_pack("{s:O s:i s:o*}", "years", years, "knownSince", walk.known_since,
                     "isIncomplete", walk.roster->is_incomplete ? json_true() : NULL);
}

struct listing {
    const json_t *asked;
    GPtrArray *lines;
};

static void list_row(struct walk *walk, const struct row *row)
{
    const struct listing *listing = walk->context;
    int64_t category = wf_number_in(listing->asked, "category");
    bool is_its_kind =
        category == row->category && wf_number_in(listing->asked, "ageLine") == row->age_line;
    if (strcmp(figure_names[row->figure], wf_text_in(listing->asked, "figure")) == 0 &&
        (category == 0 || is_its_kind))
        g_ptr_array_add(listing->lines,
                        g_strdup_printf("%s %d %d %d %lld", row->person, (int)row->category,
                                        (int)row->age_line, (int)row->on, (long long)row->detail));
}

json_t *figures_list(const struct roster *roster, const json_t *asked, struct wf_error *error)
{
    g_autoptr(GPtrArray) lines = g_ptr_array_new_with_free_func(g_free);
    struct listing listing = {asked, lines};
    struct walk walk = {.roster = roster, .each = list_row, .context = &listing};
    if (walk_years(&walk, asked, 1, error))
        return NULL;
    for (guint i = 0; wf_flag_in(asked, "onlyPeople") && i < lines->len; i++)
        *strchr(lines->pdata[i], ' ') = '\0';
    json_t *answer = wf_view_ids(asked, (const char *const *)lines->pdata, lines->len);
    if (roster->is_incomplete)
        wf_put_flag(answer, "isIncomplete", true);
    return answer;
}

/* Plans the Undo of an import, as a bulk act for the caller to send.  It decides from the facts of undo_facts.h.
 *
 * plan_record() takes one person or application.  What the import brought to it is
 *   removed, by sending its step;
 *   left out, because something has been built on it since, and stored for a repeated Undo; or
 *   handed on to a later import that has the same thing.  That import is its "heir", whose own Undo removes it. */
#include "undo_facts.h"

#include <string.h>

struct plan {
    struct undo_facts facts;
    json_t *listed; /* the set of the IDs in undo->items */
    json_t *heirs;  /* by person: the import that inherits their endorsements */
};

/* The steps of one record.  Only those of an endorsed list have the first two. */
struct sorted_steps {
    const struct undo_step *withdrawal; /* removes the endorsement, or NULL */
    const struct undo_step *removal;    /* removes the person, or NULL */
    GPtrArray *others;
};

/* The ID that the record has today, after any join. */
static const char *whose(const struct plan *plan, const struct undo_record *record)
{
    return import_whom(plan->facts.undo, record->id);
}

/* ---- other imports ---- */

/* Another import with a row in that state which names what the step would remove, or NULL. */
static const char *find_list_with(const struct plan *plan, enum undo_row_state state,
                                  const struct undo_record *record, const struct undo_step *step)
{
    const GPtrArray *imports = plan->facts.overlap.imports;
    for (guint i = 0; i < imports->len; i++) {
        const char *import = imports->pdata[i];
        if (strcmp(import, plan->facts.import) != 0 &&
            undo_facts_has_too(&plan->facts, import, state, record, step))
            return import;
    }
    return NULL;
}

static const char *heir_of(const struct plan *plan, const struct undo_record *record,
                           const struct undo_step *step)
{
    return find_list_with(plan, UNDO_ROW_IMPORTED, record, step);
}

/* All of a person's endorsements go to the heir of the first.  NULL: they are not handed on. */
static const char *choose_heir_of_endorsement(struct plan *plan, const struct undo_record *record,
                                              const struct undo_step *withdrawal)
{
    if (json_object_get(plan->heirs, record->id))
        return wf_text_in(plan->heirs, record->id);
    const char *heir = heir_of(plan, record, withdrawal);
    wf_put_optional(plan->heirs, record->id, heir);
    return heir;
}

/* Whether a later list has corrected this import's endorsement.  Its word for that is this import's ID.  That list's
 * Undo would restore the endorsement, so its withdrawal must be handed on to that list. */
static bool is_corrected(const struct plan *plan, const struct undo_record *record)
{
    const struct undo_overlap *overlap = &plan->facts.overlap;
    for (guint i = 0; i < overlap->imports->len; i++) {
        if (undo_overlap_has(overlap, overlap->imports->pdata[i], whose(plan, record),
                             UNDO_ROW_IMPORTED, plan->facts.import))
            return heir_of(plan, record, plan->facts.withdrawal) != NULL;
    }
    return false;
}

/* ---- sending, handing on, and leaving out ---- */

static void begin_item(struct plan *plan, const struct undo_record *record, bool is_application)
{
    import_undo_add_item(plan->facts.undo, plan->listed, record->id, is_application);
}

/* Adds a step to the item.  It is also stored as its own undo, where a repeated Undo finds it if it is refused. */
static void send_step(const struct plan *plan, const struct undo_step *step,
                      Endorse__V1__BulkWhen when)
{
    const struct wf_bulk_step sent = undo_step_for_bulk(step, when);
    wf_bulk_add_step(plan->facts.undo->bulk, &sent);
    wf_bulk_add_undo(plan->facts.undo->bulk, &sent);
}

/* Adds a step, unless it is NULL, to the row that was stored last. */
static void store_step(const struct plan *plan, const struct undo_step *step)
{
    if (!step)
        return;
    const struct wf_bulk_step stored = undo_step_for_bulk(step, WF_BULK_WHEN(AFTER_SUCCESS));
    wf_bulk_add_shared_undo(plan->facts.undo->bulk, &stored);
}

/* Stores a row whose first step says what is handed on; the caller may add more.  The row does not name the heir: the
 * Undo of any later list that has the same thing takes it up. */
static void hand_on(const struct plan *plan, const struct undo_record *record, const char *heir,
                    const struct undo_step *first)
{
    struct import_undo *undo = plan->facts.undo;
    import_undo_add_to_group(undo->kept, heir, whose(plan, record));
    if (undo_step_is_for_application(first))
        wf_put_flag(undo->applications, record->id, true);
    wf_bulk_add_shared(undo->bulk, record->id, 0, "", record->since);
    store_step(plan, first);
}

/* Leaves the steps out of this Undo, but stores them: by a repeated Undo, `why` may no longer hold. */
static void leave_out(const struct plan *plan, const struct undo_record *record, const char *why,
                      const GPtrArray *steps)
{
    enum { STEPS_IN_A_ROW = 32 };
    struct import_undo *undo = plan->facts.undo;
    undo->left_out++;
    wf_bulk_add_shared(undo->bulk, whose(plan, record), 0, why, record->since);
    for (guint i = 0; i < steps->len; i++) {
        if (i > 0 && i % STEPS_IN_A_ROW == 0)
            wf_bulk_add_shared(undo->bulk, whose(plan, record), 0, why, record->since);
        store_step(plan, steps->pdata[i]);
    }
}

/* ---- notes for the Undo's preview ---- */

/* Notes that the person loses something by this step, whether they lapse without it, and whether a later list has an
 * open question about it. */
static void note_loss(const struct plan *plan, const struct undo_record *record,
                      const struct undo_step *step)
{
    struct import_undo *undo = plan->facts.undo;
    const char *id = whose(plan, record);
    g_autofree char *key = undo_entry_key(id, step->what);
    wf_put_flag(undo->losing, id, true);
    if (wf_flag_in(plan->facts.ended_a_lapse, key))
        wf_put_flag(undo->lapsing, id, true);
    if (find_list_with(plan, UNDO_ROW_IN_QUESTION, record, step))
        wf_put_flag(undo->asked, id, true);
}

/* True if a later import has overwritten the value that the step would restore.  The owner then silently keeps the
 * newer value, so this lists the person under `kept`. */
static bool note_replaced(const struct plan *plan, const struct undo_record *record,
                          const struct undo_step *step)
{
    const struct undo_facts *facts = &plan->facts;
    if (step->message != WF_MESSAGE_IMPORT_UNDONE)
        return false;
    const char *id = whose(plan, record);
    g_autofree char *word = g_strconcat(IMPORT_REPLACES, step->what, NULL);
    bool is_replaced = false;
    for (guint i = 0; i < facts->overlap.imports->len; i++) {
        const char *import = facts->overlap.imports->pdata[i];
        bool is_later =
            wf_number_in(json_object_get(facts->histories, import), "at") > record->since;
        if (!is_later || strcmp(import, facts->import) == 0 ||
            !undo_overlap_has(&facts->overlap, import, id, UNDO_ROW_IMPORTED, word))
            continue;
        import_undo_add_to_group(facts->undo->kept, import, id);
        wf_bulk_add_shared(facts->undo->bulk, id, 0, "", 0); /* for the result page */
        is_replaced = true;
    }
    return is_replaced;
}

/* Why a person keeps all that the import brought, or NULL.  It also notes them for the preview.
 *   A reinstatement cannot be reopened.
 *   A join merges duplicate entries, so an imported entry may now stand for one of the other record too.
 *   A renewal that a transfer took along would go on counting without the hours or payment behind it. */
static const char *note_spared(const struct plan *plan, const struct undo_record *record)
{
    const struct undo_facts *facts = &plan->facts;
    if (json_object_get(facts->undo->reinstated, record->id))
        return IMPORT_RETURNED_SINCE;
    if (record->is_application)
        return NULL;
    if (wf_number_in(facts->joined_at, whose(plan, record)) > record->since) {
        wf_put_flag(facts->undo->joined_since, whose(plan, record), true);
        return IMPORT_SPARED;
    }
    if (wf_number_in(facts->moved_at, record->id) > record->since) {
        wf_put_flag(facts->undo->moved, record->id, true);
        return IMPORT_MOVED_SINCE;
    }
    return NULL;
}

/* ---- a payment, hours, a membership, or an address ---- */

/* Sends the step as an item of its own, and returns whether its entry will stay.
 *
 * The owner would remove an entry that was edited, or hours that an exception rests on, so those steps are left out.
 * For a payment that stays for another reason the step is sent: its owner refuses it, and the Undo can be repeated. */
static bool plan_single_step(struct plan *plan, const struct undo_record *record,
                             const struct undo_step *step)
{
    struct import_undo *undo = plan->facts.undo;
    g_autofree char *key = undo_entry_key(whose(plan, record), step->what);
    json_t *in_use = json_object_get(plan->facts.entries_in_use, key);
    bool is_edited = wf_flag_in(in_use, "isEdited");
    bool is_excepted = !is_edited && wf_flag_in(in_use, "isHours");
    if (in_use)
        (void)json_array_append(undo->built_on, in_use);
    if (!is_edited && !is_excepted) {
        begin_item(plan, record, undo_step_is_for_application(step));
        send_step(plan, step, WF_BULK_WHEN(ALWAYS));
        return in_use != NULL;
    }
    g_autoptr(GPtrArray) alone = g_ptr_array_new();
    g_ptr_array_add(alone, (void *)step);
    if (undo_step_is_for_application(step))
        wf_put_flag(undo->applications, whose(plan, record), true);
    leave_out(plan, record, is_edited ? IMPORT_EDITED : IMPORT_EXCEPTED, alone);
    return true;
}

/* ---- an endorsement ---- */

/* Such a step puts back the endorsement of an earlier list, which this one had corrected. */
static bool restores_endorsement(const struct undo_step *step)
{
    return step->message == WF_MESSAGE_STANDING_IMPORTED;
}

/* A restoration follows its withdrawal.  If it was refused then, a repeated Undo sends it alone, unless the earlier
 * list has been undone meanwhile. */
static bool is_owed(const struct plan *plan, const struct undo_record *record,
                    const struct undo_step *restoration)
{
    return record->is_withdrawn &&
           !wf_flag_in(json_object_get(plan->facts.histories, restoration->what), "isUndone");
}

/* A restored endorsement is unreleased.  It is released again only if both lists had been released, so that an Undo
 * never starts anyone's emails. */
static void release_again(struct plan *plan, const struct undo_step *restoration)
{
    const char *earlier_import = restoration->what;
    struct undo_facts *facts = &plan->facts;
    const json_t *earlier = json_object_get(facts->histories, earlier_import);
    if (wf_flag_in(earlier, "isReleased") && !wf_flag_in(earlier, "isUndone") &&
        wf_flag_in(json_object_get(facts->histories, facts->import), "isReleased"))
        send_step(plan, undo_step_release(&facts->pool, facts->association, earlier_import),
                  WF_BULK_WHEN(AFTER_FIRST));
}

/* Sends all steps as one item, in this order: withdraw the endorsement, restore the one that it had corrected, take
 * back the rest, release the restored one, and remove a person whom the import added.
 *
 * AFTER_FIRST skips a step if the withdrawal was refused, so everything that came with the endorsement stays.
 * Renewal keeps the first version that it gets back, so the latest restoration goes first. */
static void send_together(struct plan *plan, const struct undo_record *record,
                          const struct sorted_steps *steps)
{
    Endorse__V1__BulkWhen when =
        steps->withdrawal ? WF_BULK_WHEN(AFTER_FIRST) : WF_BULK_WHEN(ALWAYS);
    const GPtrArray *others = steps->others;
    begin_item(plan, record, false);
    g_autoptr(GPtrArray) restorations = g_ptr_array_new();
    if (steps->withdrawal)
        send_step(plan, steps->withdrawal, WF_BULK_WHEN(ALWAYS));
    for (guint i = others->len; i-- > 0;) {
        if (restores_endorsement(others->pdata[i]) &&
            (steps->withdrawal || is_owed(plan, record, others->pdata[i])))
            g_ptr_array_add(restorations, others->pdata[i]);
    }
    for (guint i = 0; i < restorations->len; i++)
        send_step(plan, restorations->pdata[i], when);
    for (guint i = 0; i < others->len; i++) {
        if (!restores_endorsement(others->pdata[i]))
            send_step(plan, others->pdata[i], when);
    }
    for (guint i = 0; i < restorations->len; i++)
        release_again(plan, restorations->pdata[i]);
    if (steps->removal)
        send_step(plan, steps->removal, when);
}

/* ---- one record ---- */

/* Hands on each step that a later import has too, and sends the rest.
 *
 * The person's removal is both sent and handed on.  Intake keeps a record that is still in use, so the person goes with
 * the Undo that takes the last thing from them. */
static void plan_steps(struct plan *plan, const struct undo_record *record,
                       struct sorted_steps *steps)
{
    bool go_together = steps->withdrawal || steps->removal;
    for (guint i = steps->others->len; i-- > 0;) {
        const struct undo_step *step = steps->others->pdata[i];
        const char *heir = heir_of(plan, record, step);
        if (heir) {
            hand_on(plan, record, heir, step);
            store_step(plan, steps->removal);
            (void)g_ptr_array_remove_index(steps->others, i);
            continue;
        }
        bool is_replaced = note_replaced(plan, record, step);
        bool stays = false;
        if (!go_together)
            stays = plan_single_step(plan, record, step);
        if (!is_replaced && !stays)
            note_loss(plan, record, step);
    }
    if (steps->withdrawal)
        note_loss(plan, record, steps->withdrawal);
    if (go_together)
        send_together(plan, record, steps);
}

/* The caller chooses the `withdrawal`, or none, so one among the record's own steps is not used.  Without a `removal`,
 * the record's own is used. */
static void plan_record(struct plan *plan, const struct undo_record *record,
                        const struct undo_step *withdrawal, const struct undo_step *removal)
{
    const char *why_spared = note_spared(plan, record);
    if (why_spared) {
        leave_out(plan, record, why_spared, record->steps);
        return;
    }
    g_autoptr(GPtrArray) others = g_ptr_array_new();
    for (guint i = 0; i < record->steps->len; i++) {
        struct undo_step *step = record->steps->pdata[i];
        if (step->removes_person)
            removal = removal ? removal : step;
        else if (step->message != WF_MESSAGE_IMPORT_WITHDRAWN &&
                 step->message != WF_MESSAGE_IMPORT_RELEASED)
            g_ptr_array_add(others, step);
    }
    const char *heir = withdrawal ? choose_heir_of_endorsement(plan, record, withdrawal) : NULL;
    if (!heir) {
        plan_steps(plan, record, &(struct sorted_steps){withdrawal, removal, others});
        return;
    }
    /* Whatever came with an endorsement is handed on with it. */
    hand_on(plan, record, heir, withdrawal);
    for (guint i = 0; i < others->len; i++)
        store_step(plan, others->pdata[i]);
    store_step(plan, removal);
}

/* ---- all records ---- */

static void plan_own_records(struct plan *plan, bool is_endorsed_list)
{
    const struct undo_facts *facts = &plan->facts;
    for (guint i = 0; i < facts->own.list->len; i++) {
        const struct undo_record *record = facts->own.list->pdata[i];
        bool is_endorsed = record->is_endorsed || is_corrected(plan, record);
        plan_record(plan, record, is_endorsed ? facts->withdrawal : NULL,
                    is_endorsed || is_endorsed_list ? facts->removal : NULL);
    }
}

static int latest_first(const void *left, const void *right)
{
    wf_time ahead =
        (*(struct undo_record *const *)right)->since - (*(struct undo_record *const *)left)->since;
    return (ahead > 0) - (ahead < 0);
}

static void plan_inherited_records(struct plan *plan)
{
    GPtrArray *records = plan->facts.inherited.list;
    g_ptr_array_sort(records, latest_first);
    for (guint i = 0; i < records->len; i++) {
        const struct undo_record *record = records->pdata[i];
        plan_record(plan, record, undo_steps_find(record->steps, WF_MESSAGE_IMPORT_WITHDRAWN),
                    NULL);
    }
}

bool import_plan_undo(const struct wf_bulk_port *port, const char *association, const char *import,
                      json_t *histories, struct import_undo *undo)
{
    const json_t *history = json_object_get(histories, import);
    json_auto_t *listed = json_object(), *heirs = json_object();
    struct plan plan = {.listed = listed, .heirs = heirs};
    *undo = import_undo_new();
    undo->ends_import = json_array_size(json_object_get(history, "runs")) > 0;
    bool is_answered = undo_facts_gather(&plan.facts, port, association, import, histories, undo);
    if (is_answered) {
        plan_own_records(
            &plan, strcmp(wf_text_in(history, "kind"), import_kind_name(IMPORT_ENDORSEMENTS)) == 0);
        plan_inherited_records(&plan);
        /* A repeated Undo is sent even without items, since a later import inherits only what is stored. */
        undo->ends_import |= wf_text_in(history, "rest")[0] && json_object_size(undo->kept) > 0;
        is_answered = undo_facts_add_renewals_letters(&plan.facts);
    }
    undo_facts_free(&plan.facts);
    return is_answered;
}

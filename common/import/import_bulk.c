/* Turns the ready rows of a list into a bulk act: many acts that intake stores as one and then carries out by itself.
 * Each part of a row (name, email address, contact details, listing, membership, and the "fact" that the list is about)
 * becomes a step.  Where an Undo will need them, the steps that take it back are stored with it.
 *
 * Afterward, import_take_results() walks the rows in the same order, and gives each the result of its steps. */
#include "import_bulk.h"

#include <string.h>

#include "import_bulk_texts.def"
#include "import_row_texts.def"

#define PART(name) ENDORSE__V1__IMPORTED_PART__IMPORTED_##name

const char *import_kind_name(enum import_kind kind)
{
    static const char *const names[IMPORT_KIND_COUNT] = {"endorsed", "memberships", "payments",
                                                         "hours"};
    return names[kind];
}

const char *import_kind_title(enum import_kind kind)
{
    static const char *const titles[IMPORT_KIND_COUNT] = {
        TEXT_IMPORTED_ENDORSED, TEXT_IMPORTED_MEMBERSHIPS, TEXT_IMPORTED_PAYMENTS,
        TEXT_IMPORTED_HOURS};
    return titles[kind];
}

/* ---- taking back ---- */

static void add_restoring(struct wf_bulk *bulk, const struct import_terms *terms,
                          Endorse__V1__ImportedPart part)
{
    Endorse__V1__ImportUndone undone = ENDORSE__V1__IMPORT_UNDONE__INIT;
    undone.association = terms->association;
    undone.import_id = terms->import_id;
    undone.part = part;
    wf_bulk_add_undo(bulk,
                     &(struct wf_bulk_step){WF_MESSAGE_IMPORT_UNDONE, .payload = &undone.base});
}

/* If the row corrects an earlier list's endorsement, stores that one for the Undo. Renewal knows
 * which endorsements an import brought (undo/undo_facts.c), but not what they replaced. */
static void add_replaced(struct wf_bulk *bulk, const struct import_row *row,
                         const struct import_terms *terms)
{
    struct import_row earlier = *row;
    struct import_terms earlier_terms = *terms;
    struct import_act act;
    earlier.endorsed = row->whose.replaces.endorsed;
    earlier.is_start_assumed = row->whose.replaces.is_start_assumed;
    earlier.until = row->whose.replaces.until;
    earlier.leave_until = row->whose.replaces.leave_until;
    earlier.reinstated = row->whose.replaces.reinstated;
    earlier.is_unlisted = false;
    earlier.standing = row->whose.replaces.standing;
    earlier.is_renewing = true; /* it was active then, whatever the date */
    earlier_terms.import_id = row->whose.replaces.import;
    if (!earlier_terms.import_id || strcmp(earlier_terms.import_id, terms->import_id) == 0)
        return;
    import_act_fill(&act, &earlier, IMPORT_PART_FACT, &earlier_terms);
    wf_bulk_add_undo(bulk, &(struct wf_bulk_step){act.message, .payload = &act.payload.base});
}

/* Stores the step that removes a payment or hours. It tolerates an entry already removed by
 * hand. */
static void add_withdrawal(struct wf_bulk *bulk, const struct import_act *act)
{
    Endorse__V1__FeeWithdrawn fee = ENDORSE__V1__FEE_WITHDRAWN__INIT;
    Endorse__V1__ActivityWithdrawn hours = ENDORSE__V1__ACTIVITY_WITHDRAWN__INIT;
    struct wf_bulk_step step = {WF_MESSAGE_ACTIVITY_WITHDRAWN, &hours.base,
                                .tolerates = "activity-unknown"};
    fee.payment_id = hours.activity_id = act->id;
    fee.reason = hours.reason = TEXT_UNDONE_BECAUSE;
    if (act->message == WF_MESSAGE_FEE_PAID)
        step = (struct wf_bulk_step){WF_MESSAGE_APPLICATION_FEE_WITHDRAWN, &fee.base,
                                     .tolerates = "fee-unknown"};
    if (act->message == WF_MESSAGE_STANDING_FEE_PAID) {
        fee.association = act->payload.fee.association;
        step = (struct wf_bulk_step){WF_MESSAGE_STANDING_FEE_WITHDRAWN, &fee.base,
                                     .tolerates = "payment-unknown"};
    }
    wf_bulk_add_undo(bulk, &step);
}

static void add_undo(struct wf_bulk *bulk, const struct import_row *row, enum import_part part,
                     const struct import_act *act, const struct import_terms *terms)
{
    if (part <= IMPORT_PART_ADDRESS && row->is_there) /* the Undo removes a new person as a whole */
        add_restoring(bulk, terms, part == IMPORT_PART_NAME ? PART(NAME) : PART(EMAIL));
    if (part == IMPORT_PART_CONTACT && row->phone[0])
        add_restoring(bulk, terms, PART(PHONE));
    if (part == IMPORT_PART_CONTACT && row->postal[0])
        add_restoring(bulk, terms, PART(POSTAL));
    if (part < IMPORT_PART_MEMBERSHIP)
        return;
    if (part == IMPORT_PART_MEMBERSHIP || terms->kind == IMPORT_MEMBERSHIPS)
        add_restoring(bulk, terms, PART(MEMBERSHIP));
    else if (terms->kind == IMPORT_ENDORSEMENTS)
        add_replaced(bulk, row, terms);
    else
        add_withdrawal(bulk, act);
}

/* ---- bringing in ---- */

/* Whether an operator's row must first claim the record for the association. A new record needs
 * that before it gets a name. Hours need it because they name no association, and a record that a
 * portal keeps would refuse them. */
static bool needs_claim(const struct import_row *row, const struct import_terms *terms)
{
    return terms->is_by_operator &&
           (terms->kind == IMPORT_HOURS || import_has_part(row, IMPORT_PART_NAME));
}

/* A payment for an application is an item of its own, after whatever the row brings to the person. */
static bool begins_item(const struct import_row *row, enum import_part part, bool is_first)
{
    return is_first || (part == IMPORT_PART_FACT && row->whose.application);
}

static void add_row(struct wf_bulk *bulk, const struct import_row *row,
                    const struct import_terms *terms)
{
    Endorse__V1__ImportClaimed claim = ENDORSE__V1__IMPORT_CLAIMED__INIT;
    struct import_act act;
    bool is_first = true;
    claim.association = terms->association;
    for (enum import_part part = 0; part < IMPORT_PARTS; part++) {
        if (!import_sends_part(row, part))
            continue;
        import_act_fill(&act, row, part, terms);
        if (begins_item(row, part, is_first))
            wf_bulk_add_item(bulk, act.to, row->number);
        if (is_first && needs_claim(row, terms))
            wf_bulk_add_step(
                bulk, &(struct wf_bulk_step){WF_MESSAGE_IMPORT_CLAIMED, .payload = &claim.base});
        /* If a portal is the person's keeper, no operator changes their name or their address. */
        bool may_have_other_keeper = terms->is_by_operator && part <= IMPORT_PART_ADDRESS;
        wf_bulk_add_step(
            bulk, &(struct wf_bulk_step){act.message, &act.payload.base,
                                         .tolerates = may_have_other_keeper ? "other-portal" : ""});
        add_undo(bulk, row, part, &act, terms);
        is_first = false;
    }
}

/* Records which values the row overwrites, so that an earlier import's Undo can say they stay. */
static void add_replacing(struct wf_bulk *bulk, const struct import_row *row, enum import_kind kind)
{
    g_autoptr(GString) words = g_string_new(NULL);
    if (import_has_part(row,
                        kind == IMPORT_MEMBERSHIPS ? IMPORT_PART_FACT : IMPORT_PART_MEMBERSHIP))
        g_string_append(words, " " IMPORT_REPLACES IMPORT_SHARES_MEMBERSHIP);
    if (import_has_part(row, IMPORT_PART_CONTACT) && row->phone[0])
        g_string_append(words, " " IMPORT_REPLACES IMPORT_SHARES_PHONE);
    if (import_has_part(row, IMPORT_PART_CONTACT) && row->postal[0])
        g_string_append(words, " " IMPORT_REPLACES IMPORT_SHARES_POSTAL);
    if (import_has_part(row, IMPORT_PART_ADDRESS))
        g_string_append(words, " " IMPORT_REPLACES IMPORT_SHARES_EMAIL);
    if (row->is_there && words->len > 0)
        wf_bulk_add_shared(bulk, row->id, row->number, words->str + 1, 0);
}

struct wf_bulk *import_bulk_of(const struct import_list *list, const struct import_terms *terms)
{
    struct wf_bulk *bulk = wf_bulk_create();
    for (guint i = 0; i < list->rows->len; i++) {
        const struct import_row *row = import_row_at(list, i);
        add_row(bulk, row, terms);
        add_replacing(bulk, row, terms->kind);
        if (!row->whose.shared)
            continue;
        g_autofree char *words =
            g_strconcat(row->questions && !row->is_left_out ? IMPORT_IN_QUESTION " " : "",
                        row->whose.shared, NULL);
        wf_bulk_add_shared(bulk, row->whose.shared_with ? row->whose.shared_with : row->id,
                           row->number, words, 0);
    }
    return bulk;
}

/* Gives the row the result of its items, and returns the index of the next row's first item. */
static size_t take_result(struct import_list *list, struct import_row *row,
                          const struct import_terms *terms, const json_t *items, size_t index,
                          const char *way_back)
{
    const json_t *item = NULL, *refused = NULL;
    bool has_changed = false, takes_address = false, is_pending = false;
    for (unsigned part = 0, step = 0; part < IMPORT_PARTS; part++) {
        if (!import_sends_part(row, part))
            continue;
        if (begins_item(row, part, item == NULL)) {
            /* `step` is the part's position in its item, and its bit in "changed".  A claim takes position 0. */
            step = !item && needs_claim(row, terms);
            item = json_array_get(items, index++);
        }
        bool is_change = wf_number_in(item, "changed") >> step++ & 1;
        has_changed |= is_change;
        is_pending |= wf_bulk_is_pending(item);
        takes_address |= is_change && part == IMPORT_PART_ADDRESS;
        refused = !refused && wf_flag_in(item, "isRefused") ? item : refused;
    }
    const char *text =
        g_string_chunk_insert_const(list->texts, wf_text_in(refused ? refused : item, "text"));
    if (row->is_there && !takes_address && item) {
        row->is_known = true;
        row->whose.takes_address = false;
    }
    if (refused)
        import_leave_out(row, text);
    else if (is_pending)
        import_leave_out(row, TEXT_OUT_PENDING);
    else if (item && !has_changed && !terms->is_by_operator)
        import_leave_out(row, TEXT_OUT_HERE);
    else if (!row->note || !strstr(row->note, text))
        import_add_note(list, row, text);
    if (refused && has_changed && !row->is_there)
        import_format_left_behind(list, row, way_back);
    return index;
}

void import_take_results(struct import_list *list, const struct import_terms *terms,
                         const json_t *items, const char *way_back)
{
    size_t index = 0;
    for (guint i = 0; i < list->rows->len; i++)
        index = take_result(list, import_row_at(list, i), terms, items, index, way_back);
}

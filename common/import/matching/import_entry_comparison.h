/* import_entry_comparison.h - what the files share that compare a list's rows with the entries on record. */
#ifndef IMPORT_ENTRY_COMPARISON_H
#define IMPORT_ENTRY_COMPARISON_H

#include "import_entries_on_record.h"
#include "import_reading.h"

#include "wf_locale.h"

enum { MARK_DIGITS = 12 };

#define FEE(name) ENDORSE__V1__FEE_KIND__FEE_##name

struct entry_comparison {
    const struct import_source *source;
    const struct import_answers *answers;
    struct import_list *list;
    GPtrArray *rows;  /* those that are compared */
    json_t *people;   /* intake's answer for each */
    json_t *own_keys; /* "<person> <entry ID>": true, or "<person> <contact detail>": its text */
    json_t
        *paid_fees; /* by fee_value(): true if an earlier row pays it; by "sum <fee>": how much */
    json_t *shared; /* "<person> <ID>" of entries that an earlier row may duplicate */
    json_t *listed; /* by person: [{row, on, amount}] */
    GHashTable *on_record, *fees; /* answers->on_record and answers->fees, by row */
    GHashTable *meanings;         /* answers->readings, by key */
    bool skips_all;               /* an answer says to skip every possible duplicate */
};

static inline const char *format_day(const struct entry_comparison *comparison, int64_t date)
{
    return g_string_chunk_insert_const(comparison->list->texts,
                                       wf_day(import_locale(comparison->source), (wf_date)date));
}

static inline int64_t amount_for_fees(const struct import_row *row)
{
    return row->hundredths - row->set_aside;
}

static inline const char *format_amount(const struct entry_comparison *comparison,
                                        int64_t hundredths)
{
    return g_string_chunk_insert_const(comparison->list->texts,
                                       comparison->answers->kind == IMPORT_HOURS
                                           ? wf_hundredths(hundredths, "hour", "hours")
                                           : wf_money(import_locale(comparison->source),
                                                      comparison->source->currency, hundredths));
}

static inline bool is_confirmed(const struct entry_comparison *comparison, struct import_row *row,
                                const char *code, const char *about, const char *text)
{
    return import_confirm(
        &(struct import_reading){.list = comparison->list, .meanings = comparison->meanings}, row,
        code, about, text);
}

/* ---- import_memberships_on_record.c ---- */

void import_compare_memberships(const struct entry_comparison *comparison);

/* ---- import_endorsed_on_record.c ---- */

void import_note_replaced_days(const struct entry_comparison *comparison, const GPtrArray *rows);
bool import_may_bypass_reinstatement(const struct import_row *row);
void import_judge_sanctions(const struct entry_comparison *comparison);
void import_ask_endings(const struct entry_comparison *comparison, const GPtrArray *ready);
void import_compare_contacts(const struct entry_comparison *comparison);

/* ---- import_entry_ids.c ---- */

void import_name_entries(const struct entry_comparison *comparison);

/* ---- import_alike_entries.c ---- */

json_t *import_entry_query(enum import_kind kind, const struct import_row *row);
json_t *import_near_entries(enum import_kind kind, const struct import_row *row, json_t *entries,
                            json_t *beside);

/* ---- import_duplicate_entries.c ---- */

bool import_confirm_not_duplicate(const struct entry_comparison *comparison, struct import_row *row,
                                  const char *text, bool was_removed);
int import_named_fee(const struct import_row *row);
int import_purpose_fee(const struct import_row *row);
bool import_compare_entry(const struct entry_comparison *comparison, struct import_row *row,
                          const json_t *found, const json_t *standing);

/* ---- import_replaced_hours.c ---- */

/* Gives `whose.corrects` to each new row that may replace an entry that the list lacks.  False: no answer. */
bool import_find_replaced(const struct entry_comparison *comparison);

/* ---- import_fee_choice.c ---- */

void import_note_balance(const struct import_source *source, struct import_list *list,
                         struct import_row *row, const char *text, int64_t balance);
int64_t import_set_rest_aside(const struct import_source *source, struct import_list *list,
                              struct import_row *row, int64_t extra);
void import_ask_cents(const struct entry_comparison *comparison, const json_t *standings);
void import_choose_fee(const struct entry_comparison *comparison, struct import_row *row,
                       const json_t *open, const json_t *standing);

#endif

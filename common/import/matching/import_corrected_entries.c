/* Finds rows that correct an entry on record: same reference or title, other facts. Entries are not
 * searched by reference, but an entry's ID is a digest of its reference and facts. So if the row's
 * reference with the entry's facts gives the entry's ID, they have the same reference. */
#include "import_entries_on_record.h"

#include "import_reading.h"
#include "wf_locale.h"
#include "wf_payment.h"

#include "import_whose_texts.def"

/* How many days around a row are searched. A payment's year can be mistyped, while supervision
 * under one title often recurs weekly. */
enum { PAYMENT_DAYS = 366, SUPERVISION_DAYS = 6 };

struct correction_search {
    const struct import_source *source;
    enum import_kind kind;
    struct import_list *list;
    const json_t *own; /* has the key "<person> <entry ID>" for the entries of this list's rows */
};

static bool is_named_as(struct import_row *row, const json_t *entry)
{
    import_name_entry(row, "", 0);
    return strcmp(row->whose.entry, wf_text_in(entry, "id")) == 0;
}

/* The entry's ID was made from the check's number as its own list spelled it. */
static bool is_named_as_respelled(const struct import_row *row, const json_t *entry)
{
    struct import_row same = *row;
    for (unsigned i = 0; wf_check_number_prefix(i); i++) {
        g_autofree char *spelled =
            g_strconcat(wf_check_number_prefix(i), wf_check_number_bare(row->title), NULL);
        same.title = spelled;
        if (is_named_as(&same, entry))
            return true;
    }
    return false;
}

/* Whether the entry has the row's reference or title: a copy of the row with the entry's days and amount gets the
 * entry's ID.  For hours, each topic is tried. */
static bool has_same_reference(const struct import_row *row, const json_t *entry)
{
    struct import_row same = *row;
    same.on = (wf_date)wf_number_in(entry, "on");
    same.until = MAX(same.on, (wf_date)wf_number_in(entry, "until"));
    same.hundredths = (int32_t)wf_number_in(entry, "amount");
    /* Other hours on another day are another session. */
    if (row->topic && same.hundredths != row->hundredths &&
        (same.on > row->until || same.until < row->on))
        return false;
    if (!row->topic)
        return is_named_as(&same, entry) || is_named_as_respelled(&same, entry);
    for (same.topic = IMPORT_NO_TOPIC; same.topic <= IMPORT_PEER; same.topic++) {
        if (is_named_as(&same, entry))
            return true;
    }
    return false;
}

/* Whether the entry is that of a row of this list, and so is not what another row corrects. */
static bool is_listed(const struct correction_search *search, const char *person,
                      const json_t *entry)
{
    g_autofree char *key = g_strconcat(person, " ", wf_text_in(entry, "id"), NULL);
    return json_object_get(search->own, key) != NULL;
}

const char *import_with_refund(const struct import_source *source, struct import_list *list,
                               const char *question, const json_t *entry)
{
    int64_t refunded = wf_number_in(entry, "refunded");
    if (!refunded)
        return question;
    return import_format_text(
        list, TEXT_WITH_REFUND, {"question", question},
        {"amount", wf_money(import_locale(source), source->currency, refunded)});
}

/* Sets `whose.corrects` to the question whether the row corrects this entry of `person`. */
static void note_correction(const struct correction_search *search, struct import_row *row,
                            const char *person, const json_t *entry)
{
    const char *locale = import_locale(search->source),
               *application = wf_text_in(entry, "application");
    int64_t amount = wf_number_in(entry, "amount");
    bool is_hours = search->kind == IMPORT_HOURS;
    const char *how_to_remove = import_format_text(
        search->list, application[0] ? TEXT_REMOVE_ON_APPLICATION : TEXT_REMOVE_ON_PAGE,
        {"application", application});
    row->whose.corrects = import_format_text(
        search->list, is_hours ? TEXT_CORRECTS_HOURS : TEXT_CORRECTS_PAYMENT, {"person", person},
        {"amount", is_hours ? wf_hundredths(amount, "hour", "hours")
                            : wf_money(locale, search->source->currency, amount)},
        {"date", wf_day(locale, (wf_date)wf_number_in(entry, "on"))},
        {"reference", import_short(search->list, row->title, 80)}, {"way", how_to_remove});
    row->whose.corrects =
        import_with_refund(search->source, search->list, row->whose.corrects, entry);
}

static bool find_on_own_record(const struct correction_search *search, const GPtrArray *rows)
{
    json_auto_t *asked = json_array(), *files = NULL, *standings = NULL;
    for (guint i = 0; i < rows->len; i++) {
        const struct import_row *row = rows->pdata[i];
        bool is_supervision = row->topic >= IMPORT_SUPERVISION;
        int32_t days = search->kind == IMPORT_PAYMENTS ? PAYMENT_DAYS
                       : is_supervision                ? SUPERVISION_DAYS
                                                       : IMPORT_NEAR_DAYS;
        wf_append(asked, json_pack("{s:s s:i s:i s:i s:b}", "person", row->id, "on", row->on - days,
                                   "until", row->until + days, "amount", row->hundredths,
                                   "isSupervision", is_supervision));
    }
    if (!import_ask_entries(search->source, search->kind, asked, &files, &standings))
        return false;
    for (guint i = 0; i < rows->len; i++) {
        struct import_row *row = rows->pdata[i];
        json_auto_t *all =
            import_both_alike(json_array_get(files, i), json_array_get(standings, i));
        for (size_t k = 0; k < json_array_size(all) && !row->whose.corrects; k++) {
            const json_t *one = json_array_get(all, k);
            if (!is_listed(search, row->id, one) && has_same_reference(row, one))
                note_correction(search, row, import_row_person(search->list, row), one);
        }
    }
    return true;
}

json_t *import_ask_payers(const struct import_source *source, json_t *asked)
{
    json_auto_t *standings = import_ask_rows(source, WF_MESSAGE_RENEWALS_READ, "payers",
                                             json_pack("{s:O}", "rows", asked));
    for (size_t i = 0; standings && i < json_array_size(asked); i++)
        (void)json_object_update(json_array_get(asked, i), json_array_get(standings, i));
    return standings ? import_ask_rows(source, WF_MESSAGE_PEOPLE_READ, "entries",
                                       json_pack("{s:O s:s}", "rows", asked, "of", "payers"))
                     : NULL;
}

/* Finds the row's payment on someone else's record. An entry's ID does not depend on the person. */
static bool find_on_other_records(const struct correction_search *search, const GPtrArray *rows)
{
    json_auto_t *asked = json_array();
    for (guint i = 0; i < rows->len; i++) {
        const struct import_row *row = rows->pdata[i];
        wf_append(asked, json_pack("{s:s s:i s:i}", "id", row->whose.entry, "on", row->on, "amount",
                                   row->hundredths));
    }
    json_auto_t *found = import_ask_payers(search->source, asked);
    for (guint i = 0; found && i < rows->len; i++) {
        struct import_row *row = rows->pdata[i];
        const json_t *payers = json_object_get(json_array_get(found, i), "payers");
        for (size_t k = 0; k < json_array_size(payers) && !row->whose.corrects; k++) {
            const json_t *one = json_array_get(payers, k);
            if (!is_listed(search, wf_text_in(one, "person"), one))
                note_correction(search, row, wf_text_in(one, "name"), one);
        }
    }
    return found != NULL;
}

/* Flags rows of this list that repeat a reference. One check may pay two fees or for two people,
 * but not for one person on two days. A processor's ID belongs to one person and day. */
static void find_in_list(const struct correction_search *search, const GPtrArray *rows)
{
    bool has_processor_ids = import_has_transactions(search->source->table, search->list);
    g_autoptr(GHashTable) first = g_hash_table_new_full(g_str_hash, g_str_equal, g_free, NULL);
    for (guint i = 0; i < rows->len; i++) {
        struct import_row *row = rows->pdata[i];
        const char *reference = has_processor_ids ? row->title : wf_check_number_bare(row->title);
        g_autofree char *title = g_utf8_casefold(reference, -1),
                        *key = g_strconcat(has_processor_ids ? "" : row->id, " ", title, NULL);
        const struct import_row *other = g_hash_table_lookup(first, key);
        if (!other)
            (void)g_hash_table_insert(first, g_steal_pointer(&key), row);
        else if (!row->whose.corrects && other->number != row->number &&
                 (other->on != row->on || strcmp(other->id, row->id) != 0))
            row->whose.corrects = import_format_text(
                search->list, TEXT_CORRECTS_ROW, {"row", wf_number(other->number)},
                {"reference", import_short(search->list, row->title, 80)});
    }
}

bool import_find_corrected(const struct import_source *source, enum import_kind kind,
                           struct import_list *list, const GPtrArray *rows, const json_t *own)
{
    const struct correction_search search = {source, kind, list, own};
    g_autoptr(GPtrArray) titled = g_ptr_array_new();
    for (guint i = 0; i < rows->len; i++) {
        const struct import_row *row = rows->pdata[i];
        /* "Cash" is no reference. */
        if (kind == IMPORT_HOURS ? row->title[0] != '\0'
                                 : strpbrk(row->title, "0123456789") != NULL)
            g_ptr_array_add(titled, rows->pdata[i]);
    }
    if (!find_on_own_record(&search, titled) ||
        (kind == IMPORT_PAYMENTS && !find_on_other_records(&search, titled)))
        return false;
    if (kind == IMPORT_PAYMENTS)
        find_in_list(&search, titled);
    return true;
}

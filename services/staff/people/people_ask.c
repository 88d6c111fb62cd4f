/* How the pages about people get their data.  It has two owners: intake (WF_MESSAGE_PEOPLE_READ) knows who people are,
 * and renewal (WF_MESSAGE_RENEWALS_READ) knows their "standing", that is, their endorsements and account.  A list is
 * fetched as IDs first, chosen by renewal and in intake's order of names.  Then both owners are asked for the rows that
 * are needed, and the two halves of each person are merged into one JSON object.
 *
 * A function returns NULL until its answers have come, and the page is then run again (page.h).  A stand-in handles
 * only the coordinators' own cases, so their lists are narrowed to those records. */
#include "import_person_and_events.h"
#include "import_trial.h"

enum { ROWS_AT_ONCE = 50, ONLY_MAX = 800, TRIES = 5, CATCH_UP_MS = 40 };

/* Only intake knows whom a stand-in serves, and a question passes its gate if it is addressed to a standing.  This
 * address names the association and no person. */
static const char *address_of(struct page *page, enum wf_message owner)
{
    if (owner == WF_MESSAGE_PEOPLE_READ)
        return "intake";
    return page->is_stand_in ? page_format(page, "renewal/standing/%s~", page->association)
                             : "renewal";
}

/* Takes the arguments.  A stand-in's lists and counts are of the records that they handle, so that Today finds for
 * them whatever it finds for a coordinator.  A question that has "only" names some of them already.
 * NULL: these are not known yet. */
static json_t *question_of(struct page *page, const char *view, json_t *arguments)
{
    static const char *const lists[] = {"ids",      "summary", "deadlines", "doubles",
                                        "erasures", "joins",   "book",      NULL};
    json_auto_t *asked = arguments ? arguments : json_object();
    wf_put_text(asked, "view", view);
    if (!page->is_stand_in || !g_strv_contains(lists, view) || json_object_get(asked, "only"))
        return json_incref(asked);
    const json_t *cases =
        json_object_get(staff_own_view(page, page->account, "records", NULL), "cases");
    json_t *only = json_object();
    FOR_EACH_IN (person_id, cases)
        wf_put_flag(only, json_string_value(person_id), true);
    wf_put(asked, "only", only);
    return cases ? json_incref(asked) : NULL;
}

json_t *people_view(struct page *page, enum wf_message owner, const char *view, json_t *arguments)
{
    json_t *asked = question_of(page, view, arguments);
    return asked ? page_ask(page, owner, address_of(page, owner), asked) : NULL;
}

json_t *people_view_list(struct page *page, enum wf_message owner, const char *view,
                         json_t *arguments)
{
    json_t *asked = question_of(page, view, arguments);
    return asked ? staff_ask_list(page, owner, address_of(page, owner), asked) : NULL;
}

void people_split(struct page *page, const char *text, GPtrArray *ids)
{
    char *rest = (char *)page_format(page, "%s", text);
    for (char *id; (id = strsep(&rest, " "));) {
        if (id[0] && strlen(id) <= WF_ID_MAX)
            g_ptr_array_add(ids, id);
    }
}

GPtrArray *people_ids(struct page *page, enum wf_message owner, json_t *arguments)
{
    return people_ids_noting(page, owner, arguments, &(bool){false});
}

GPtrArray *people_ids_noting(struct page *page, enum wf_message owner, json_t *arguments,
                             bool *is_incomplete)
{
    const json_t *list = people_view_list(page, owner, "ids", arguments);
    const json_t *rows = json_object_get(list, "rows");
    *is_incomplete |= wf_flag_in(list, "isIncomplete");
    GPtrArray *ids = rows ? g_ptr_array_new() : NULL;
    FOR_EACH_IN (row, rows)
        g_ptr_array_add(ids, (char *)json_string_value(row));
    return ids;
}

/* Merges the person into their standing without a copy, since a download has thousands.
 * The two have no member in common. */
static json_t *merged(json_t *person, json_t *standing)
{
    (void)json_object_update(standing, person);
    return json_incref(standing ? standing : person);
}

static bool add_rows(struct page *page, void *const *ids, size_t count, bool is_for_bulk,
                     json_t *rows)
{
    g_autoptr(GString) text = g_string_new(NULL);
    for (size_t i = 0; i < count; i++)
        g_string_append_printf(text, "%s ", (const char *)ids[i]);
    json_t *people =
        people_view(page, WF_MESSAGE_PEOPLE_READ, "rows", json_pack("{s:s}", "ids", text->str));
    json_t *standings =
        people_view(page, WF_MESSAGE_RENEWALS_READ, "rows",
                    json_pack("{s:s s:b}", "ids", text->str, "forBulk", is_for_bulk));
    for (size_t i = 0; standings && i < count; i++) {
        json_t *person = json_object_get(people, ids[i]);
        if (person)
            wf_append(rows, merged(person, json_object_get(standings, ids[i])));
    }
    return people && standings;
}

static json_t *rows_of(struct page *page, const GPtrArray *ids, size_t from, size_t max,
                       bool is_for_bulk)
{
    if (!ids)
        return NULL;
    json_t *rows = page_keep(page, json_array());
    size_t end = MIN(ids->len, from + max);
    bool have_come = true;
    for (size_t at = from; at < end; at += ROWS_AT_ONCE)
        have_come &=
            add_rows(page, ids->pdata + at, MIN(end - at, (size_t)ROWS_AT_ONCE), is_for_bulk, rows);
    return have_come ? rows : NULL;
}

json_t *people_rows(struct page *page, const GPtrArray *ids, size_t from, size_t max)
{
    return rows_of(page, ids, from, max, false);
}

json_t *people_bulk_rows(struct page *page, const GPtrArray *ids)
{
    return rows_of(page, ids, 0, SIZE_MAX, true);
}

/* True if renewal's standing does not yet show what the person's record has.  Hours, their removal, and a death
 * reach renewal a moment after the record has taken them. */
static bool is_standing_behind(const json_t *person, const json_t *standing)
{
    const json_t *hours = json_object_get(person, "hours"),
                 *known = json_object_get(standing, "hoursKnown");
    return json_array_size(json_object_get(standing, "endorsements")) > 0 &&
           (import_hours_lag(hours, known) || json_object_size(known) > json_array_size(hours) ||
            wf_number_in(person, "diedOn") != wf_number_in(standing, "deathKnown"));
}

/* Renewal has no key, so intake opens the reasons of exceptions and the numbers of checks.  False: the answer has not
 * come. */
static bool open_texts(struct page *page, json_t *whole, const char *id)
{
    json_t *exceptions = json_object_get(whole, "exceptions"),
           *payments = json_object_get(whole, "payments");
    bool is_sealed = json_array_size(exceptions) > 0 ||
                     ANY_IN(one, payments, json_object_get(one, "reference") != NULL);
    if (!is_sealed)
        return true;
    json_t *opened = page_ask(
        page, WF_MESSAGE_TEXTS_ASKED, "intake",
        json_pack("{s:s s:O s:O}", "person", id, "exceptions", exceptions, "payments", payments));
    return opened &&
           json_object_set(whole, "exceptions", json_object_get(opened, "exceptions")) == 0 &&
           json_object_set(whole, "payments", json_object_get(opened, "payments")) == 0;
}

/* A copy of the person with all their hours, if one answer had no room for them.  Takes the question for the list.
 * NULL: it has not come. */
static json_t *with_hours(struct page *page, json_t *person, json_t *asked)
{
    const json_t *list = staff_ask_list(page, WF_MESSAGE_PEOPLE_READ, "intake", asked);
    json_t *whole = list ? page_keep(page, json_copy(person)) : NULL;
    (void)json_object_set(whole, "hours", json_object_get(list, "rows"));
    return whole;
}

json_t *people_one(struct page *page, const char *id)
{
    json_t *person =
        people_view(page, WF_MESSAGE_PEOPLE_READ, "one", json_pack("{s:s}", "person", id));
    const char *standing_id = page_format(page, "%s~%s", page->association, id);
    struct page_call call = {.message = WF_MESSAGE_RENEWAL_READ,
                             .to = page_format(page, "renewal/standing/%s", standing_id)};
    if (wf_flag_in(person, "hasMoreHours"))
        person = with_hours(page, person, json_pack("{s:s s:s}", "view", "hours", "person", id));
    if (!person || !wf_id_is_valid(standing_id))
        return person;
    json_t *standing = page_query(page, &call)->json;
    /* While the standing is behind, ask again after a delay, up to TRIES questions in all.  The last answer is used. */
    for (call.delay = CATCH_UP_MS;
         standing && is_standing_behind(person, standing) && ++call.number < TRIES;)
        standing = page_query(page, &call)->json;
    json_t *whole =
        standing ? page_keep(page, json_copy(page_keep(page, merged(person, standing)))) : NULL;
    return whole && open_texts(page, whole, id) ? whole : NULL;
}

bool people_open_hours(struct page *page, json_t *person)
{
    if (json_array_size(json_object_get(person, "hours")) == 0)
        return true;
    const json_t *list =
        staff_ask_list(page, WF_MESSAGE_PEOPLE_READ, "intake",
                       json_pack("{s:s s:s}", "view", "hours", "person", wf_text_in(person, "id")));
    return list && json_object_set(person, "hours", json_object_get(list, "rows")) == 0;
}

bool people_has_died(struct page *page, const char *id)
{
    /* A stand-in is refused the records of raters. */
    struct page_call call = {.message = WF_MESSAGE_PEOPLE_READ,
                             .to = "intake",
                             .is_optional = true,
                             .data = json_pack("{s:s s:s}", "view", "rows", "ids", id)};
    const json_t *rows = page_query(page, &call)->json;
    return wf_flag_in(json_object_get(rows, id), "hasDied") &&
           wf_number_in(people_one(page, id), "diedOn") != 0;
}

json_t *people_joined(struct page *page, const char *id, const char *other, bool same_payments,
                      bool same_hours)
{
    const json_t *tried = people_view(
        page, WF_MESSAGE_PEOPLE_READ, "joined",
        json_pack("{s:s s:s s:b}", "person", id, "other", other, "sameHours", same_hours));
    json_t *person = json_object_get(tried, "person");
    if (wf_flag_in(person, "hasMoreHours"))
        person = with_hours(page, person,
                            json_pack("{s:s s:s s:s s:b}", "view", "joined-hours", "person", id,
                                      "other", other, "sameHours", same_hours));
    json_t *standing = person ? people_view(page, WF_MESSAGE_RENEWALS_READ, "joined",
                                            json_pack("{s:s s:s s:b s:s}", "person", id, "other",
                                                      other, "samePayments", same_payments,
                                                      "doubles", wf_text_in(tried, "doubles")))
                              : NULL;
    return standing ? page_keep(page, merged(person, standing)) : NULL;
}

json_t *people_summary(struct page *page)
{
    return people_view(page, WF_MESSAGE_RENEWALS_READ, "summary",
                       json_pack("{s:i}", "since", staff_date_of(page, staff_last_visit(page))));
}

int64_t people_count(const json_t *summary, const char *list)
{
    return wf_number_in(json_object_get(summary, "counts"), list);
}

/* The IDs that are in both arrays, in the order of `all`. */
static GPtrArray *common_ids(const GPtrArray *all, const GPtrArray *some)
{
    if (!all || !some)
        return NULL;
    g_autoptr(GHashTable) wanted = g_hash_table_new(g_str_hash, g_str_equal);
    GPtrArray *ids = g_ptr_array_new();
    for (guint i = 0; i < some->len; i++)
        (void)g_hash_table_add(wanted, some->pdata[i]);
    for (guint i = 0; i < all->len; i++) {
        if (g_hash_table_remove(wanted, all->pdata[i]))
            g_ptr_array_add(ids, all->pdata[i]);
    }
    return ids;
}

static GPtrArray *renewal_ids(struct page *page, const char *list)
{
    json_t *asked = json_pack("{s:s}", "list", list);
    if (strcmp(list, "renewed") == 0 || strcmp(list, "lapsed-in") == 0) {
        wf_put_number(asked, "year", people_year(page));
        wf_put_text(asked, "figure", strcmp(list, "renewed") == 0 ? "renewed" : "lapsed");
        wf_put_flag(asked, "onlyPeople", true);
        (void)json_object_update(asked, people_kind_read(page, page_field(page, "endorsement")));
    }
    if (strcmp(list, "completed") == 0)
        wf_put_number(asked, "completedSince", g_ascii_strtoll(page_field(page, "from"), NULL, 10));
    people_deadline_ask(page, list, asked);
    if (strcmp(list, "imported") == 0 && wf_id_is_valid(page_field(page, "import")))
        wf_put_text(asked, "import", page_field(page, "import"));
    return people_ids(page, WF_MESSAGE_RENEWALS_READ, asked);
}

/* Those who owe a renewal and have no address, then those whose last letter came back. */
static GPtrArray *unreachable_ids(struct page *page)
{
    g_autoptr(GPtrArray) without =
        people_ids(page, WF_MESSAGE_PEOPLE_READ, json_pack("{s:b}", "withoutEmail", true));
    g_autoptr(GPtrArray) owing =
        without && without->len > 0 ? renewal_ids(page, "owing") : g_ptr_array_new();
    g_autoptr(GPtrArray) bounced = renewal_ids(page, "bounced");
    const json_t *rows = people_rows(page, bounced, 0, PEOPLE_BULK_MAX);
    GPtrArray *ids = rows ? common_ids(without, owing) : NULL;
    for (size_t i = 0; ids && i < json_array_size(rows); i++) {
        const json_t *person = json_array_get(rows, i);
        if (people_unreachable(person)[0] && !wf_flag_in(person, "hasDied"))
            g_ptr_array_add(ids, (char *)wf_text_in(person, "id"));
    }
    return ids;
}

/* Intake is told the IDs if they fit a question.  Otherwise it lists everyone. */
static GPtrArray *in_order_of_names(struct page *page, const GPtrArray *ids)
{
    json_t *only = ids->len <= ONLY_MAX ? json_object() : NULL;
    for (guint i = 0; only && i < ids->len; i++)
        wf_put_flag(only, ids->pdata[i], true);
    g_autoptr(GPtrArray) all =
        people_ids(page, WF_MESSAGE_PEOPLE_READ, json_pack("{s:o*}", "only", only));
    return common_ids(all, ids);
}

GPtrArray *people_list(struct page *page, const char *list)
{
    if (strcmp(list, "unreachable") == 0)
        return unreachable_ids(page);
    if (strcmp(list, "died") == 0)
        return people_ids(page, WF_MESSAGE_PEOPLE_READ, json_pack("{s:b}", "diedElsewhere", true));
    g_autoptr(GPtrArray) chosen = renewal_ids(page, list);
    return chosen && chosen->len > 0 ? in_order_of_names(page, chosen) : g_steal_pointer(&chosen);
}

static json_t *ask(void *page, enum wf_message owner, const char *view, json_t *arguments)
{
    return people_view(page, owner, view, arguments);
}

struct import_source people_source(struct page *page)
{
    return (struct import_source){ask, page, page->policy,
                                  .currency = staff_edition(page)->currency};
}

const char *people_supervisor(struct page *page, const char *typed, const char **problem)
{
    struct import_source source = people_source(page);
    const char *similar = NULL, *id = import_ask_supervisor(&source, typed, problem, &similar);
    *problem = page_format_text(page, *problem, {"name", similar});
    return id;
}

const struct page_answer *people_act(struct page *page, const char *person, struct page_call call)
{
    const ProtobufCMessageDescriptor *event = wf_message_row(call.message)->descriptor;
    call.to = page_format(page, "intake/person/%s", person);
    if (!call.payload && !call.data)
        call.data = json_object();
    if (call.data && protobuf_c_message_descriptor_get_field_by_name(event, "association"))
        wf_put_text(call.data, "association", page->association);
    return page_act(page, &call);
}

json_t *people_askers(struct page *page, json_t *rows)
{
    return staff_own_view(page, page->account, "entering", json_pack("{s:o}", "rows", rows));
}

json_t *people_barred(struct page *page)
{
    const json_t *own = staff_own_view(page, page->account, "records", NULL);
    const json_t *records = json_object_get(own, "records");
    json_t *barred = page_keep(page, json_object());
    FOR_EACH_IN (record, records) {
        wf_put_optional(barred, wf_text_in(record, "continues"), wf_text_in(record, "refusal"));
    }
    return own ? barred : NULL;
}

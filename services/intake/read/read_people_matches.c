/* The views that find out whom a name means.  "provider" and "named" look for a supervisor whose name was typed.
 * "match" takes the rows of an imported list, and gives for each the ID that it would get and up to MATCHES_MAX
 * people whom it may mean, ranked by the FITS_ bits.  The comment on each view gives its "name" and its JSON
 * {arguments}.  "Letters" are credentials after a name, as in "Ada Example, LCSW".
 * See SPEC.md, "Endorsements of raters and providers". */
#include "read_people_pages.h"

#include "person_import_ids.h"
#include "wf_email.h"
#include "wf_invoice_number.h"

enum { MATCHES_MAX = 5, PROVIDERS_MAX = 50, INVOICE_YEARS = 4 };

/* ---- whom a typed name means ---- */

/* Whether the loaded record may be offered as a supervisor: the person is on a public registry, or this association
 * verified them.  An exact name also finds those who were on a registry, since the hours may be from that time. */
static bool may_provide(const struct viewing *viewing, bool is_exact)
{
    const struct person_state *state = viewing->state;
    bool is_eligible = false;
    FOR_EACH (standing, standings, state)
        is_eligible |= is_exact ? standing->status != 0 : standing->status == STANDING_ACTIVE;
    FOR_EACH (span, spans, state)
        is_eligible |= span->is_verified && strcmp(span->association, viewing->association) == 0;
    return is_eligible && state->state == PERSON_KNOWN &&
           !person_is_erased_at(state, viewing->association);
}

/* Whether a search result is exactly whom `typed` names: by address, ID, a joined record, or all words of the name
 * in any order.  The search alone would also find "Joann Leeds" by "Ann Lee". */
static bool is_named_exactly(const struct viewing *viewing, const struct person_entry *entry,
                             const char *typed, const struct name_words *words)
{
    return strchr(typed, '@') || strcmp(typed, entry->id) == 0 ||
           name_words_are_same(words, entry->words) ||
           (name_words_compare(words, entry->bare_words) == WF_NAME_MATCHES &&
            name_words_compare(entry->bare_words, words) == WF_NAME_MATCHES) ||
           person_directory_ended_as(viewing->intake, entry, viewing->association, typed);
}

/* "provider" {find, whole?}: the {count} of supervisors with exactly that name or address, the {id} of one, and the name of
 * another who is {similar}.  {whole} is the name with its letters, which a record may have without a comma. */
json_t *viewing_provider(void *viewing, const json_t *asked, struct wf_error *error)
{
    const char *typed = wf_text_in(asked, "find");
    g_autoptr(GPtrArray) entries = viewing_find(viewing, NULL, typed, WF_NAME_MATCHES);
    if (!strchr(typed, '@')) /* Whoever is found by an address counts as named exactly. */
        g_ptr_array_extend_and_steal(entries, viewing_find(viewing, NULL, typed, WF_NAME_NEAR));
    g_autofree struct name_words *words = name_words_read(typed),
                                 *whole = name_words_read(wf_text_in(asked, "whole"));
    const char *id = "", *similar = "";
    int count = 0, tried = 0;
    for (guint i = 0; i < entries->len && count < 2; i++) {
        const struct person_entry *entry = entries->pdata[i];
        bool is_exact = entry->words && (is_named_exactly(viewing, entry, typed, words) ||
                                         name_words_are_same(whole, entry->words));
        if (!is_exact && (similar[0] || ++tried > PROVIDERS_MAX))
            continue;
        if (viewing_load(viewing, entry->id, error))
            return NULL;
        if (!may_provide(viewing, is_exact))
            continue;
        id = is_exact ? entry->id : id;
        similar = is_exact ? similar : entry->name;
        count += is_exact;
    }
    return json_pack("{s:i s:s s:s}", "count", count, "id", id, "similar", similar);
}

static const char *if_of_use(const struct viewing *viewing, const char *person)
{
    const char *here = viewing->association;
    const struct person_entry *entry = person_directory_get(viewing->intake, person);
    bool is_of_use = person_entry_is_endorsed(entry, here) ||
                     (person_entry_is_at(entry, here) && person_entry_is_named_at(entry, here));
    return is_of_use ? entry->id : "";
}

/* "named" {find, email, applicant}: read_named() for the renewal page.  It leaves out a {person} about whom no
 * coordinator would be asked, and who is not endorsed either. */
json_t *viewing_named(void *context, const json_t *asked, struct wf_error *error)
{
    const struct viewing *viewing = context;
    struct read_asked question;
    (void)asked;
    if (read_asked_begin(&question, viewing->intake, viewing->question, error))
        return NULL;
    json_auto_t *known = read_named(&question, error);
    json_decref(question.arguments);
    json_t *registered = json_object_get(known, "registered");
    if (registered)
        wf_put_text(registered, "otherwise",
                    if_of_use(viewing, wf_text_in(registered, "otherwise")));
    return known ? json_pack("{s:s s:O* s:b}", "person",
                             if_of_use(viewing, wf_text_in(known, "person")), "registered",
                             registered, "is_applicants", wf_flag_in(known, "is_applicants"))
                 : NULL;
}

/* ---- whom a quoted number means ---- */

struct quoting {
    const struct viewing *viewing;
    const char *typed;
    GPtrArray *owners;
};

static void take_applicant(void *context, const char *id, const struct read_brief *brief)
{
    const struct quoting *quoting = context;
    const struct viewing *viewing = quoting->viewing;
    if (!wf_number_is_quoted(quoting->typed, id))
        return;
    const struct person_entry *entry =
        viewing_entry(viewing, person_directory_continued(viewing->intake, brief->applicant));
    if (entry && !g_ptr_array_find(quoting->owners, entry, NULL))
        g_ptr_array_add(quoting->owners, (void *)entry);
}

static bool has_invoice(const struct viewing *viewing, const struct person_entry *entry,
                        const char *number)
{
    char own[WF_INVOICE_NUMBER];
    int newest = wf_invoice_year(wf_time_to_utc_date(wf_worker_now(viewing->intake->worker)));
    for (int year = newest; year > newest - INVOICE_YEARS; year--) {
        if (strcmp(wf_invoice_number(viewing->intake->person_key, entry->id, year, own), number) ==
            0)
            return true;
    }
    return false;
}

/* An invoice that was printed before a join has the number of the record that ended. */
static bool had_invoice(const struct viewing *viewing, const struct person_entry *entry,
                        const char *number)
{
    g_autoptr(GPtrArray) ended =
        person_directory_joined(viewing->intake, entry->id, viewing->association);
    for (guint i = 0; i < ended->len; i++) {
        if (has_invoice(viewing, ended->pdata[i], number))
            return true;
    }
    return false;
}

/* The association's people whose application or renewal's invoice has the number that staff typed.  NULL: see the
 * error. */
GPtrArray *viewing_quoted(const struct viewing *viewing, const char *typed, struct wf_error *error)
{
    char number[WF_INVOICE_NUMBER];
    g_autoptr(GPtrArray) owners = g_ptr_array_new();
    if (!viewing->is_staff)
        return g_steal_pointer(&owners);
    g_autoptr(GPtrArray) entries =
        wf_invoice_number_read(typed, number) ? viewing_entries(viewing) : g_ptr_array_new();
    for (guint i = 0; i < entries->len; i++) {
        if (has_invoice(viewing, entries->pdata[i], number) ||
            had_invoice(viewing, entries->pdata[i], number))
            g_ptr_array_add(owners, entries->pdata[i]);
    }
    return read_files_each(viewing->intake, viewing->association, take_applicant,
                           &(struct quoting){viewing, typed, owners}, error)
               ? NULL
               : g_steal_pointer(&owners);
}

/* ---- whom a row of a list means ---- */

/* How a record matches a row, weakest first.  FITS_LISTED prefers a record with a case. */
enum { FITS_LISTED = 1, FITS_ALIKE = 2, FITS_NAME = 4, FITS_EMAIL = 8, FITS_ALL = 15 };

struct match {
    const struct person_entry *entry;
    unsigned fit, round;
    bool is_only_named;
};

struct matching {
    const struct viewing *viewing;
    const char *name, *email;
    const struct name_words *words;     /* of the name */
    unsigned round;                     /* counts the searches */
    struct match best[MATCHES_MAX + 1]; /* in order; the last is room to move */
    size_t count;
    bool is_payment;
};

/* The FITS_ bits for a search result.  If the current name does not fit, a former one was found. */
static unsigned fit_of(const struct matching *matching, const struct person_entry *entry,
                       const struct name_words *search)
{
    const struct viewing *viewing = matching->viewing;
    unsigned fit = person_entry_is_at(entry, viewing->association) ? FITS_LISTED : 0;
    if (name_words_are_same(matching->words, entry->bare_words) ||
        name_words_are_same(matching->words, entry->words) ||
        person_directory_ended_as(viewing->intake, entry, viewing->association, matching->name))
        fit |= FITS_NAME | FITS_ALIKE;
    else if (name_words_are_alike(matching->words, entry->bare_words) ||
             name_words_compare(search, entry->words) == WF_NAME_OTHER)
        fit |= FITS_ALIKE;
    if (matching->email[0] &&
        (wf_email_is_same(viewing_email(viewing, entry), matching->email) ||
         person_directory_ended_as(viewing->intake, entry, viewing->association, matching->email)))
        fit |= FITS_EMAIL | FITS_ALIKE;
    return fit;
}

/* Of those who fit equally, the only named come last, an earlier search's come first, and one search's are by last name. */
static bool goes_before(const struct match *later, const struct match *earlier)
{
    if (later->fit != earlier->fit)
        return later->fit > earlier->fit;
    if (later->is_only_named != earlier->is_only_named)
        return earlier->is_only_named;
    return later->round == earlier->round && person_entry_order(&later->entry, &earlier->entry) < 0;
}

/* Inserts the entry into `best` by its fit, unless it is there already.  A full list drops its weakest entry. */
static void add_match(struct matching *matching, const struct person_entry *entry, unsigned fit)
{
    const struct match match = {entry, fit, matching->round,
                                viewing_is_only_named(matching->viewing, entry)};
    size_t index = 0;
    if (matching->is_payment && match.is_only_named)
        return;
    while (index < matching->count && matching->best[index].entry != entry)
        index++;
    if (index < matching->count)
        return;
    for (; index > 0 && goes_before(&match, &matching->best[index - 1]); index--)
        matching->best[index] = matching->best[index - 1];
    matching->best[index] = match;
    matching->count = MIN(matching->count + 1, (size_t)MATCHES_MAX);
}

static void add_matches(struct matching *matching, const char *search)
{
    g_autoptr(GPtrArray) found = viewing_find_unsorted(
        matching->viewing, matching->viewing->association, search, WF_NAME_OTHER);
    g_autofree struct name_words *words = found->len ? name_words_read(search) : NULL;
    matching->round++;
    for (guint i = 0; i < found->len; i++)
        add_match(matching, found->pdata[i], fit_of(matching, found->pdata[i], words));
}

/* Adds those who ever had the row's address, since an old list has the address from before a correction. */
static void add_earlier_addresses(struct matching *matching)
{
    g_autoptr(GPtrArray) found = viewing_ever_at(matching->viewing, matching->email);
    for (guint i = 0; i < found->len; i++) {
        const struct person_entry *entry = found->pdata[i];
        matching->round++;
        if (viewing_is_open(matching->viewing, entry))
            add_match(matching, entry, fit_of(matching, entry, matching->words) | FITS_ALIKE);
    }
}

/* Whether a death is recorded for this association.  One that only another association recorded does not count. */
static bool has_died_here(const struct viewing *viewing, const struct person_entry *entry)
{
    return entry && entry->has_died &&
           viewing_load(viewing, entry->id, &(struct wf_error){0}) == 0 &&
           person_died_on(viewing->state, viewing->association) != WF_NO_DATE;
}

static bool is_applying(const struct viewing *viewing, const struct person_entry *entry)
{
    const struct person_state *state = viewing->state;
    bool has_application = false;
    if (viewing_load(viewing, entry->id, &(struct wf_error){0}))
        return false;
    const struct person_link *open = NULL;
    for (int32_t index = 0; (open = person_next_application(state, &index));)
        has_application |= strcmp(open->association, viewing->association) == 0;
    return has_application;
}

/* `holder` (may be NULL) has the row's ID, under another name. */
static json_t *matches_json(const struct viewing *viewing, const json_t *row,
                            const struct person_entry *holder, bool is_payment)
{
    g_autofree struct name_words *words = name_words_read(person_row_name(row));
    struct matching matching = {viewing, person_row_name(row), wf_text_in(row, "email"),
                                .words = words, .is_payment = is_payment};
    json_t *matches = json_object();
    add_matches(&matching, matching.email);
    if (matching.best[0].fit != FITS_ALL)
        add_matches(&matching, matching.name);
    /* A search needs every word to be on record, so a middle name would hide the person. */
    g_auto(GStrv) shorter = matching.count == 0 ? wf_name_shorter_forms(matching.name) : NULL;
    for (char **form = shorter; form && *form; form++)
        add_matches(&matching, *form);
    add_earlier_addresses(&matching);
    if (holder) {
        matching.round++;
        matching.count = MIN(matching.count, (size_t)MATCHES_MAX - 1);
        add_match(&matching, holder, fit_of(&matching, holder, words));
    }
    for (size_t i = 0; i < matching.count; i++) {
        const struct person_entry *entry = matching.best[i].entry;
        unsigned fit = matching.best[i].fit;
        wf_put(matches, entry->id,
               json_pack("{s:s s:s s:b s:b s:b s:b}", "name", entry->name, "email",
                         viewing_email(viewing, entry), "hasName", fit & FITS_NAME, "hasEmail",
                         fit & FITS_EMAIL, "isAlike", fit & FITS_ALIKE, "isListed",
                         fit & FITS_LISTED));
        if (person_directory_ended_as(viewing->intake, entry, viewing->association, matching.name))
            wf_put_flag(json_object_get(matches, entry->id), "hadName", true);
        if (wf_flag_in(row, "isEndorsed") && (fit & (FITS_NAME | FITS_EMAIL)) &&
            is_applying(viewing, entry))
            wf_put_flag(json_object_get(matches, entry->id), "isApplying", true);
        if (entry == holder)
            wf_put_flag(json_object_get(matches, entry->id), "hasId", true);
        if (has_died_here(viewing, entry))
            wf_put_flag(json_object_get(matches, entry->id), "hasDied", true);
    }
    return matches;
}

static json_t *match_json(const struct viewing *viewing, const json_t *row,
                          const struct person_number *number, bool is_payment)
{
    const struct person_entry *numbered = person_directory_get(viewing->intake, number->id);
    const char *id = number->is_of_number && numbered->joined[0] ? numbered->joined : number->id;
    const struct person_entry *existing = viewing_entry(viewing, id);
    /* A portal of several associations has not said for which of them it entered this person. */
    bool is_portals = number->is_of_number && numbered->name[0];
    return json_pack("{s:s s:b s:b s:b s:o s:s* s:s* s:o*}", "id", id, "isOfNumber",
                     number->is_of_number, "isThere", existing || is_portals, "isIncomplete",
                     existing && (!existing->name[0] || !existing->email[0]), "matches",
                     matches_json(viewing, row, viewing_entry(viewing, number->owner), is_payment),
                     "name", existing ? existing->name : NULL, "email",
                     existing ? viewing_email(viewing, existing) : NULL, "hasDied",
                     has_died_here(viewing, existing) ? json_true() : NULL);
}

/* "match" {rows: [{id, name, bare, email, isEndorsed}], arePayments?}: the ID that each row would get, and who fits it
 * best.  No payment fits someone who is only a rater or a supervisor. */
json_t *viewing_match(void *context, const json_t *asked, struct wf_error *error)
{
    const struct viewing *viewing = context;
    const json_t *rows = json_object_get(asked, "rows");
    json_auto_t *answers = json_array();
    if (read_files_refresh(viewing->intake, error))
        return NULL;
    FOR_EACH_IN (row, rows) {
        struct person_number number;
        if (person_directory_require(viewing->intake, wf_text_in(row, "id"), person_row_name(row),
                                     error) ||
            person_directory_require(viewing->intake, "", wf_text_in(row, "email"), error) ||
            person_number_of(viewing->intake, viewing->association, row, &number, error))
            return NULL;
        wf_append(answers, match_json(viewing, row, &number, wf_flag_in(asked, "arePayments")));
    }
    return json_pack("{s:O}", "rows", answers);
}

/* The pages that list, add, edit, and remove the entries of an application: education, work, training, and
 * reflective supervision ("rsc", whose supervisor is the "provider").  apply_entries() is the list of one kind, and
 * apply_entry() is the form.  Entries are read from intake as JSON, and saved by sending the event that a portal
 * would send.  A removed entry is kept, with the flag "dropped".  A page function runs again from the top when the
 * answers that it asked for have arrived (page.h), so NULL or false often means "not yet". */
#include "apply_trainings.h"
#include "import_typed.h"
#include "wf_email.h"
#include "wf_hours.h"
#include "wf_locale.h"
#include "wf_path.h"
#include "wf_pick.h"
#include "wf_sealed_text.h"

#include "wf_slice.h"

#include "apply_texts.def"

enum { ENTRY_DIGITS = 12 };

static const struct apply_kind kinds[] = {
    {"education", TEXT_ADD_EDUCATION, WF_MESSAGE_EDUCATION_ADDED},
    {"work", TEXT_ADD_WORK, WF_MESSAGE_WORK_ADDED},
    {"training", TEXT_ADD_TRAINING, WF_MESSAGE_TRAINING_ADDED},
    {"rsc", TEXT_ADD_RSC, WF_MESSAGE_RSC_ADDED}};

static json_t *ask(void *visit, enum wf_message message, const char *to, json_t *arguments)
{
    (void)message, (void)to;
    return apply_part(visit, arguments);
}

json_t *apply_all_entries(struct visit *visit)
{
    return apply_some_entries(visit, "", "");
}

json_t *apply_some_entries(struct visit *visit, const char *kind, const char *id)
{
    int number = G_N_ELEMENTS(kinds); /* intake counts them from 1, in this order */
    while (number > 0 && strcmp(kinds[number - 1].name, kind) != 0)
        number--;
    json_auto_t *all =
        wf_slices_ask(ask, visit, WF_MESSAGE_OWN_FILE_ASKED, "",
                      json_pack("{s:s s:i s:s}", "part", "entries", "kind", number, "entry", id));
    if (page_is_waiting(visit->page))
        return NULL;
    json_t *rows = page_keep(visit->page, json_deep_copy(json_object_get(all, "rows")));
    json_auto_t *seen = json_object();
    FOR_EACH_IN (entry, rows) {
        const char *title =
            wf_text_in(entry, json_object_get(entry, "title") ? "title" : "providerName");
        wf_put_text(entry, "name", title);
        char *same = g_strconcat(title, "\n", wf_text_in(entry, "completedOn"), NULL);
        bool is_dated =
            title[0] && wf_text_in(entry, "completedOn")[0] && !wf_flag_in(entry, "dropped");
        wf_put_flag(entry, "is_repeated", is_dated && json_object_get(seen, same));
        if (is_dated)
            wf_put_flag(seen, same, true);
        g_free(same);
        wf_put_text(entry, "doubt", wf_text_in(entry, "doubt"));
        wf_put(entry, "facts", apply_facts(visit, entry));
        wf_put_number(entry, "covers",
                      (int64_t)json_array_size(json_object_get(entry, "competencies")));
    }
    return rows;
}

const struct apply_kind *apply_kind_named(const char *name)
{
    for (size_t i = 0; i < G_N_ELEMENTS(kinds); i++) {
        if (strcmp(kinds[i].name, name) == 0)
            return &kinds[i];
    }
    /* An unknown name means "training". */
    return &kinds[2];
}

json_t *apply_entry_data(const json_t *entry)
{
    const ProtobufCMessageDescriptor *type = wf_message_row(apply_message_of(entry))->descriptor;
    json_t *data = json_object();
    char name[WF_JSON_NAME_MAX];
    for (unsigned i = 0; i < type->n_fields; i++) {
        wf_json_name(type->fields[i].name, name);
        wf_put(data, name, json_incref(json_object_get(entry, name)));
    }
    return data;
}

/* ---- saving ---- */

/* Whether the entry has a supervisor whose name cannot be shown, because it is missing or was erased. */
static bool hides_supervisor(const json_t *entry)
{
    bool is_rsc = wf_text_in(entry, "providerId")[0];
    const char *name = wf_text_in(entry, is_rsc ? "providerName" : "supervisorName");
    return (is_rsc || wf_text_in(entry, "supervisorId")[0]) &&
           (!name[0] || strcmp(name, WF_ERASED_TEXT) == 0);
}

/* The members that name an entry's supervisor. */
struct supervisor {
    const char *id, *name, *email;
};

static struct supervisor supervisor_in(const json_t *entry, bool is_rsc)
{
    return (struct supervisor){wf_text_in(entry, is_rsc ? "providerId" : "supervisorId"),
                               wf_text_in(entry, is_rsc ? "providerName" : "supervisorName"),
                               wf_text_in(entry, "providerEmail")};
}

/* Puts the supervisor's ID into `data`.  False: the page waits, or the form has a problem.
 *   - The stored ID stays if the name and the address are unchanged, or if a hidden name was left empty.
 *     But a pick is asked about again while its entry does not count, since it may be the wrong namesake.
 *   - Otherwise, supervision and internships take the record to which the name and the address may lead.
 *   - The applicant may pick someone of that name from the registry, which sets *pick and counts before both.
 *   - Without a pick, they get a new ID, which the coordinator can link, and *needs_record is set. */
static bool name_supervisor(struct visit *visit, const json_t *old, json_t *data, bool is_rsc,
                            bool *needs_record, const json_t **pick)
{
    struct page *page = visit->page;
    const struct supervisor stored = supervisor_in(old, is_rsc),
                            typed = supervisor_in(data, is_rsc);
    const char *id = "", *email = page_own(page, g_ascii_strdown(typed.email, -1));
    const char *person = wf_text_in(visit->person, "id"),
               *own_name = wf_text_in(visit->person, "name");
    bool has_answer = apply_has_pick_answer(page, ""),
         asks_again =
             has_answer || (!wf_flag_in(old, "counts") &&
                            apply_can_pick_again(visit, person, own_name, stored.id, stored.name));
    if (typed.name[0] ? stored.id[0] && !asks_again && strcmp(stored.name, typed.name) == 0 &&
                            wf_email_is_same(stored.email, email)
                      : hides_supervisor(old)) {
        id = stored.id;
    } else if (typed.name[0] &&
               (is_rsc || strcmp(wf_text_in(data, "kind"), "WORK_INTERNSHIP") == 0)) {
        const json_t *known = apply_recognize(visit, typed.name, email, 0);
        const json_t *all = apply_all_entries(visit);
        if (!known || !all)
            return false;
        const char *found = wf_text_in(known, "person"),
                   *record = apply_supervisor_record(visit, known,
                                                     wf_array_find(all, "providerId", found) ||
                                                         wf_array_find(all, "supervisorId", found));
        if (wf_flag_in(known, "is_applicants"))
            page_problem(page, "providerEmail", TEXT_OWN_PROVIDER);
        *needs_record = !record[0];
        id = *needs_record
                 ? apply_id_for(visit, page_own(page, g_utf8_casefold(typed.name, -1)), email)
                 : record;
        bool was_picked =
            wf_is_pick(wf_text_in(wf_array_find(all, "providerName", typed.name), "providerId"));
        if (*needs_record || has_answer)
            *pick = apply_read_pick(visit, person, own_name, typed.name, email, "",
                                    old || !is_rsc || was_picked);
    }
    if (*pick && apply_is_pick_of(*pick, id))
        *pick = NULL;
    if (*pick) {
        *needs_record = true;
        id = wf_text_in(*pick, "id");
        /* The list shows this name, so a wrong namesake can be noticed. */
        wf_put_text(data, is_rsc ? "providerName" : "supervisorName", wf_text_in(*pick, "name"));
        /* The registry says what they are endorsed as, so the applicant claims nothing. */
        (void)json_object_del(data, "providerCategory");
        (void)json_object_del(data, "providerAgeLine");
    }
    wf_put_optional(data, is_rsc ? "providerId" : "supervisorId", id);
    return !page_has_problems(page);
}

/* Sends the act, and returns whether it was applied or refused.  A busy owner has decided nothing, so the applicant
 * is asked to send the form again. */
static bool is_decided(struct page *page, const struct page_call *call)
{
    const struct page_answer *answer = page_act(page, call);
    bool is_busy = answer->has_come && answer->reply == WF_REPLY_BUSY;
    if (is_busy)
        page_problem(page, "send", TEXT_MAYBE_SAVED);
    return answer->has_come && !is_busy;
}

/* The supervisor's record may exist from an earlier entry, with the name spelled differently, so a
 * refusal to create it does no harm. */
static bool add_supervisor(struct page *page, struct supervisor who)
{
    struct page_call call = {.message = WF_MESSAGE_PERSON_ADDRESS_CHANGED,
                             .to = page_format(page, "intake/person/%s", who.id),
                             .data = who.email[0] ? json_pack("{s:s}", "email", who.email) : NULL,
                             .is_optional = true};
    if (who.email[0] && !is_decided(page, &call))
        return false;
    call.message = WF_MESSAGE_PERSON_NAME_CHANGED;
    call.data = json_pack("{s:s}", "displayName", who.name);
    return is_decided(page, &call);
}

/* Supervision counts only within a window of months, and an entry that is longer would not count at
 * all.  So the form asks how many hours fell inside the window, and splits the entry in two. */
static void divide(struct visit *visit, const json_t *latest, json_t *data, json_t *earlier)
{
    struct page *page = visit->page;
    int32_t months = (int32_t)wf_number_in(visit->model, "within");
    struct import_division last = import_division_of(data, months, latest);
    const char *from = wf_day(page->web.locale, last.from),
               *until = wf_day(page->web.locale, last.until);
    if (!last.from)
        return;
    wf_put(visit->model, "division",
           json_pack("{s:s s:s s:s}", "first_day", from, "last_day", until, "even",
                     apply_hours_words(visit, last.even)));
    if (!page_field(page, "undivided")[0] &&
        !import_divide(data, last.from, page_field(page, "hours_within"),
                       page_format(page, "%.*s-2", ENTRY_DIGITS, page->web.form_id), earlier))
        page_problem(
            page, "hours_within",
            page_format_text(
                page, apply_in(visit, TEXT_DIVIDE), {"months", wf_number(months)}, {"from", from},
                {"until", until},
                {"hours", apply_hours_words(visit, wf_number_in(data, "hoursHundredths"))}));
}

/* Notes an overlap with another entry of the same supervisor.  Overlaps can be right, so the form
 * only asks.  An entry that this same form saved before is skipped.  Returns the other entry that
 * ends last among those that may count. */
static const json_t *compare_hours(struct visit *visit, const json_t *old, const json_t *data)
{
    const json_t *all = apply_some_entries(visit, "rsc", ""), *latest = NULL;
    const struct supervisor typed = supervisor_in(data, true);
    FOR_EACH_IN (other, all) {
        const struct supervisor its_supervisor = supervisor_in(other, true);
        const char *id = wf_text_in(other, "entryId"), *until = wf_text_in(other, "untilOn");
        if (wf_flag_in(other, "dropped") || strcmp(id, wf_text_in(old, "entryId")) == 0 ||
            strncmp(id, visit->page->web.form_id, ENTRY_DIGITS) == 0)
            continue;
        if ((wf_flag_in(other, "counts") || wf_flag_in(other, "is_in_question")) &&
            strcmp(until, wf_text_in(latest, "untilOn")) > 0)
            latest = other;
        if (!old &&
            (strcmp(its_supervisor.id, typed.id) == 0 ||
             g_ascii_strcasecmp(its_supervisor.name, typed.name) == 0) &&
            strcmp(wf_text_in(other, "fromOn"), wf_text_in(data, "untilOn")) <= 0 &&
            strcmp(wf_text_in(data, "fromOn"), until) <= 0)
            wf_put_text(visit->model, "overlap", wf_text_in(other, "text"));
    }
    if (json_object_get(visit->model, "overlap") && !page_field(visit->page, "other_hours")[0])
        page_problem(visit->page, "other_hours", TEXT_HOURS_OVERLAP);
    return latest;
}

/* Asks about a new training that may be one of the application's, as a sheet does. */
static void compare_training(struct visit *visit, const json_t *data)
{
    const json_t *all = apply_some_entries(visit, "training", "");
    const json_t *alike =
        FIRST_IN(other, all,
                 !wf_flag_in(other, "dropped") && apply_are_alike(other, data) &&
                     strcmp(wf_text_in(other, "entryId"), wf_text_in(data, "entryId")) != 0);
    if (!alike)
        return;
    wf_put_text(
        visit->model, "overlap",
        page_join(visit->page, wf_text_in(alike, "title"), ": ", wf_text_in(alike, "text")));
    if (!page_field(visit->page, "other_hours")[0])
        page_problem(visit->page, "other_hours", TEXT_HOURS_OVERLAP);
}

/* A new entry's ID comes from the form, so one that is sent twice is saved once.  Returns the sentence for the next
 * page, or NULL. */
static const char *save(struct visit *visit, const struct apply_kind *kind, const json_t *old)
{
    struct page *page = visit->page;
    const char *id = old ? wf_text_in(old, "entryId")
                         : page_format(page, "%.*s", ENTRY_DIGITS, page->web.form_id);
    json_auto_t *data = json_pack("{s:s s:b}", "entryId", id, "replaces", old != NULL);
    bool supervisor_needs_record = false, is_rsc = kind->message == WF_MESSAGE_RSC_ADDED;
    const json_t *pick = NULL;
    if (apply_find_supervisor(visit, wf_text_in(visit->person, "id"),
                              wf_text_in(visit->person, "name"), page_field(page, "providerName")))
        return NULL;
    apply_read_fields(visit, kind->name, data);
    wf_put(data, "competencies", json_copy(page_fields(page, "competencies")));
    wf_put_optional(data, "field", wf_text_in(old, "field"));
    wf_put_optional(data, "role", wf_text_in(old, "role"));
    if (page_has_problems(page) ||
        ((is_rsc || kind->message == WF_MESSAGE_WORK_ADDED) &&
         !name_supervisor(visit, old, data, is_rsc, &supervisor_needs_record, &pick)))
        return NULL;
    if (!old && kind->message == WF_MESSAGE_TRAINING_ADDED)
        compare_training(visit, data);
    json_t *earlier = page_keep(page, json_object());
    divide(visit, is_rsc ? compare_hours(visit, old, data) : NULL, data, earlier);
    if (page_is_waiting(page) || page_has_problems(page))
        return NULL;
    /* A dry run comes first, so that no supervisor's record is created for an entry that intake would refuse. */
    if (supervisor_needs_record && (!apply_act(visit, (struct page_call){.message = kind->message,
                                                                         .data = json_copy(data),
                                                                         .is_dry = true}) ||
                                    !(pick ? apply_save_pick(visit, pick)
                                           : add_supervisor(page, supervisor_in(data, is_rsc)))))
        return NULL;
    if (!apply_act(visit, (struct page_call){.message = kind->message, .data = json_copy(data)}))
        return NULL;
    if (json_object_size(earlier) > 0)
        return apply_act(visit, (struct page_call){.message = kind->message,
                                                   .data = json_copy(earlier),
                                                   .number = 1})
                   ? TEXT_ENTRY_DIVIDED
                   : NULL;
    bool copies_changed =
        old && kind->message == WF_MESSAGE_TRAINING_ADDED && apply_correct_copies(visit, old, data);
    return page_is_waiting(page) ? NULL : copies_changed ? TEXT_COPIES_SAVED : TEXT_ENTRY_SAVED;
}

/* ---- the pages ---- */

/* NULL: the request is answered, or waits. */
static const struct apply_kind *open_kind(struct page *page, struct visit *visit)
{
    if (!apply_open_draft(page, visit))
        return NULL;
    for (const struct apply_kind *kind = kinds; kind < kinds + G_N_ELEMENTS(kinds); kind++) {
        if (strcmp(kind->name, page_field(page, "of")) != 0)
            continue;
        apply_add_section(visit, kind->name);
        wf_put_text(visit->model, "of", kind->name);
        wf_put_text(visit->model, "form_url",
                    page_format(page, "%s/entry?of=%s", visit->url, kind->name));
        wf_put_text(visit->model, "list_url",
                    page_format(page, "%s/entries?of=%s", visit->url, kind->name));
        wf_put_text(visit->model, "item_field", "item");
        int32_t within =
            visit->edition->categories[wf_number_in(visit->model, "category")].rsc_months_max;
        if (kind->message == WF_MESSAGE_RSC_ADDED && within &&
            !wf_flag_in(visit->model, "is_return"))
            wf_put_number(visit->model, "within", within);
        wf_put_text(visit->model, "adding", apply_in(visit, kind->adding));
        wf_put_flag(visit->model, page_format(page, "is_%s", kind->name), true);
        return kind;
    }
    page_not_found(page);
    return NULL;
}

static const char *list_of(struct visit *visit, const struct apply_kind *kind)
{
    return page_format(visit->page, "/entries?of=%s", kind->name);
}

static const char *first_day_of(const json_t *entry)
{
    return wf_text_in(entry, wf_text_in(entry, "fromOn")[0] ? "fromOn" : "completedOn");
}

json_t *apply_list(const struct visit *visit, const json_t *entries)
{
    json_t *kept = json_array();
    struct wf_hours hours = {0};
    FOR_EACH_IN (entry, entries) {
        size_t index = json_array_size(kept);
        if (wf_flag_in(entry, "dropped"))
            continue;
        while (index > 0 &&
               strcmp(first_day_of(json_array_get(kept, index - 1)), first_day_of(entry)) > 0)
            index--;
        (void)json_array_insert(kept, index, entry);
        wf_hours_add(&hours, wf_hours_of(wf_number_in(entry, "hoursHundredths")));
    }
    return json_pack("{s:o s:i s:s}", "kept", kept, "count", (int)json_array_size(kept), "total",
                     hours.hundredths ? apply_hours_words(visit, wf_hours_total(hours)) : "");
}

void apply_entries(struct page *page)
{
    struct visit visit;
    const struct apply_kind *kind = open_kind(page, &visit);
    if (kind && kind->message == WF_MESSAGE_TRAINING_ADDED)
        apply_compare_copies(&visit,
                             NULL); /* asks at once, since each answer runs the page again */
    const json_t *all = kind ? apply_some_entries(&visit, kind->name, "") : NULL;
    if (!all)
        return;
    if (kind->message == WF_MESSAGE_TRAINING_ADDED)
        apply_compare_copies(&visit, all);
    bool copy_stays =
        wf_flag_in(wf_array_find(all, "entryId", page_field(page, "remove")), "counts_for_renewal");
    if (page->web.is_post && !page_is_waiting(page) &&
        apply_send(&visit, ENTRY_WITHDRAWN,
                   json_pack("{s:s}", "entryId", page_field(page, "remove"))))
        apply_done(&visit, list_of(&visit, kind),
                   copy_stays ? TEXT_COPY_STAYS : TEXT_ENTRY_REMOVED);
    (void)apply_add_known(&visit, all);
    wf_put(visit.model, "list", apply_list(&visit, all));
    wf_put_text(visit.model, "period_hours",
                apply_hours_words(
                    &visit, wf_number_in(json_object_get(visit.model, "period"), "hundredths")));
    wf_put_flag(visit.model, "has_entries", ANY_IN(one, all, !wf_flag_in(one, "dropped")));
    wf_put(visit.model, "removed", THOSE_IN(one, all, wf_flag_in(one, "dropped")));
    apply_show(&visit, "apply_entries.html", wf_text_in(visit.model, "heading"));
}

static void mark_chosen(struct page *page, const json_t *areas)
{
    const json_t *chosen = page_fields(page, "competencies");
    FOR_EACH_IN (area, areas) {
        FOR_EACH_IN (value, chosen) {
            if (wf_array_find(json_object_get(area, "items"), "code", json_string_value(value)))
                wf_put_flag(area, "has_chosen", true);
        }
    }
}

/* Warns that the entry just saved may not count.  The list of entries says so too, but an applicant
 * who goes straight on to the next entry does not see the list. */
static void add_uncounted(struct visit *visit, const struct apply_kind *kind)
{
    const char *id = page_field(visit->page, "saved");
    const json_t *saved = wf_id_is_valid(id) ? apply_some_entries(visit, kind->name, id) : NULL;
    if (wf_text_in(json_array_get(saved, 0), "doubt")[0])
        wf_put(visit->model, "uncounted", json_incref(json_array_get(saved, 0)));
}

/* Saving a removed entry brings it back. */
void apply_entry(struct page *page)
{
    struct visit visit;
    const struct apply_kind *kind = open_kind(page, &visit);
    if (!kind)
        return;
    const char *item = page_field(page, "item");
    const json_t *all = item[0] ? apply_some_entries(&visit, kind->name, item) : NULL;
    const json_t *old = wf_array_find(all, "entryId", item);
    (void)apply_add_competencies(&visit, false);
    add_uncounted(&visit, kind);
    if (page_is_waiting(page))
        return;
    if (item[0] && strcmp(wf_text_in(old, "kind_of_entry"), kind->name) != 0) {
        page_not_found(page);
        return;
    }
    wf_put_flag(visit.model, "hides_supervisor", hides_supervisor(old));
    if (old)
        apply_fill_fields(&visit, kind->name, old);
    bool reads = gateway_judges_form(page) || apply_has_pick_answer(page, "");
    const char *saved = reads ? save(&visit, kind, old) : NULL;
    if (saved)
        apply_done(&visit,
                   page_field(page, "another")[0]
                       ? page_format(page, "/entry?of=%s&saved=%.*s", kind->name, ENTRY_DIGITS,
                                     page->web.form_id)
                       : list_of(&visit, kind),
                   saved);
    mark_chosen(page, json_object_get(visit.model, "areas"));
    wf_put(visit.model, "fields", apply_fields(&visit, kind->name));
    wf_put_flag(visit.model, "names_any", page_field(page, "competencies")[0]);
    wf_put_flag(visit.model, "edits", old);
    wf_put_flag(visit.model, "only_asks", apply_only_asks_pick(page));
    wf_put_text(visit.model, "item", item);
    wf_put_flag(visit.model, "has_hours",
                kind->message == WF_MESSAGE_TRAINING_ADDED ||
                    kind->message == WF_MESSAGE_RSC_ADDED);
    wf_put_flag(visit.model, "has_transcript",
                wf_flag_in(old, "official") || wf_flag_in(old, "unofficial"));
    wf_put_flag(visit.model, "needs_transcript",
                !old && kind->message == WF_MESSAGE_EDUCATION_ADDED &&
                    apply_requirement(&visit, "transcripts"));
    wf_put_flag(visit.model, "has_official", wf_flag_in(old, "official"));
    wf_put_flag(visit.model, "detailsLost", wf_flag_in(old, "detailsLost"));
    wf_put_flag(visit.model, "restores", wf_flag_in(old, "dropped"));
    apply_show(&visit, "apply_entry.html", old ? TEXT_CHANGE_ENTRY : kind->adding);
}

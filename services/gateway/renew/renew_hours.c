/* The hours of training and reflective supervision ("rsc") that a person enters for their renewal.  The list, the
 * form, and the spreadsheet page are those of an application (apply/), so this file translates: it presents the
 * hours on the person's record as an application's entries, and turns a form or a row into an act for that record.
 * `hours` is mostly one such item, not a number.  People can change only
 * items that they entered themselves (the ID begins with RENEW_OWN), and only in the current period. */
#include "renew.h"

#include "apply_trainings.h"
#include "import_entries_on_record.h"
#include "import_typed.h"
#include "page_merge.h"
#include "wf_hours_form.h"
#include "wf_labels.h"
#include "wf_language.h"
#include "wf_locale.h"

#include "apply_texts.def"
#include "apply_trainings_texts.def"
#include "renew_texts.def"

enum { UNFOLDED_MAX = 20 /* entries of one list, so that "Sign and send" stays near */ };

static const struct detail {
    const char *name;
    size_t max;
} details[] = {{"title", WF_MAX_activity_added_title},
               {"presenter", WF_MAX_activity_added_presenter},
               {"frequency", WF_MAX_activity_added_frequency},
               {"description", WF_MAX_activity_added_description}};

wf_date renew_hours_from(const struct renewal *renewal)
{
    return (wf_date)wf_number_in(renewal->standing, "hoursFrom");
}

const char *renew_format_since(const struct renewal *renewal, const char *text)
{
    const char *locale = renewal->page->web.locale;
    return page_format_text(renewal->page, wf_in(locale, text),
                            {"date", wf_day(locale, renew_hours_from(renewal))});
}

static const char *kind_of(enum import_topic topic)
{
    return topic >= IMPORT_SUPERVISION ? "rsc" : "training";
}

json_t *renew_topics(const struct renewal *renewal, const char *kind)
{
    json_t *topics = json_array();
    for (enum import_topic topic = IMPORT_TRAINING; topic < IMPORT_TOPIC_COUNT; topic++) {
        const char *name = import_topic_name(topic);
        if (!kind[0] || strcmp(kind, kind_of(topic)) == 0)
            wf_append(topics, json_pack("{s:s s:s s:b}", "value", name, "label",
                                        apply_in(&renewal->visit, name), "is_supervision",
                                        topic >= IMPORT_SUPERVISION));
    }
    return topics;
}

/* ---- the list ---- */

static const json_t *find_hours(const struct renewal *renewal, const char *id)
{
    return wf_array_find(renewal->hours, "id", id);
}

static bool can_remove(const struct renewal *renewal, const json_t *hours)
{
    wf_date from = renew_hours_from(renewal);
    return from != 0 && wf_number_in(hours, "from") >= from &&
           g_str_has_prefix(wf_text_in(hours, "id"), RENEW_OWN);
}

/* Hours can be edited if they can be removed and import_hours_typed() can put them into the form.  That excludes
 * those of a judged renewal, which an audit asks about, since they are from before `hoursFrom`. */
static bool can_edit(const struct renewal *renewal, const json_t *hours)
{
    json_auto_t *typed = import_hours_typed(hours);
    return typed && can_remove(renewal, hours);
}

/* Adds why the hours do not count in full, if the standing lists them under "notCounted". */
static void put_doubt(const struct renewal *renewal, const json_t *hours, json_t *entry)
{
    const struct visit *visit = &renewal->visit;
    const json_t *doubt =
        json_object_get(json_object_get(renewal->standing, "notCounted"), wf_text_in(hours, "id"));
    const char *why = wf_text_in(doubt, "why");
    const char *text = wf_text_in(json_object_get(renewal->standing, "doubtTexts"), why);
    int64_t counted = wf_number_in(doubt, "counted");
    wf_put_text(entry, "doubt", text[0] ? apply_in(visit, text) : "");
    wf_put_text(entry, "would_count",
                wf_text_in(json_object_get(json_object_get(renewal->standing, "wouldCount"), why),
                           wf_language_known(visit->page->web.locale)));
    wf_put_text(entry, "counted", counted > 0 ? apply_hours_words(visit, counted) : "");
    wf_put_flag(entry, "is_partial", counted > 0 || strcmp(why, "reviewer-credit") == 0);
    wf_put_flag(entry, "is_in_question", strcmp(why, "provider-claimed") == 0);
    wf_put_flag(entry, "is_unconfirmed",
                wf_flag_in(hours, "isUnconfirmed") && strcmp(why, "provider") == 0);
}

/* The hours of that kind as an application's entry.  A portal can send both kinds as one, which is then in both lists. */
static json_t *entry_of(struct renewal *renewal, const json_t *hours, const char *kind)
{
    struct visit *visit = &renewal->visit;
    struct page *page = renewal->page;
    bool is_rsc = strcmp(kind, "rsc") == 0;
    wf_date from = (wf_date)wf_number_in(hours, "from"),
            until = (wf_date)wf_number_in(hours, "until");
    enum import_topic topic =
        import_topic_of(is_rsc ? 0 : (int32_t)wf_number_in(hours, "topic"),
                        wf_flag_in(hours, "peer"), wf_flag_in(hours, "reviewing"));
    const char *supervisor =
        wf_text_in(hours, wf_text_in(hours, "provider")[0] ? "provider" : "providerName");
    const char *days = page_join(page, wf_day(page->web.locale, from), " – ",
                                 until > from ? wf_day(page->web.locale, until) : "");
    json_t *entry = json_deep_copy(hours);
    wf_put_text(entry, "entryId", wf_text_in(hours, "id"));
    wf_put_text(entry, "kind_of_entry", kind);
    wf_put_flag(entry, "is_supervision", is_rsc);
    wf_put_number(entry, "hoursHundredths", wf_number_in(hours, kind));
    wf_put_text(entry, "fromOn", apply_iso(visit, from));
    wf_put_text(entry, "untilOn", apply_iso(visit, until));
    wf_put_text(entry, "completedOn", apply_iso(visit, until));
    wf_put_text(entry, "name",
                page_join(page, is_rsc ? supervisor : "", " · ", wf_text_in(hours, "title")));
    wf_put_text(entry, "text",
                page_format(page, "%s, %s · %s", apply_in(visit, import_topic_name(topic)),
                            apply_hours_words(visit, wf_number_in(hours, kind)), days));
    wf_put(entry, "facts", apply_facts(visit, entry));
    wf_put_flag(entry, "is_fixed", !can_edit(renewal, hours));
    wf_put_flag(entry, "stays", !can_remove(renewal, hours));
    put_doubt(renewal, hours, entry);
    return entry;
}

/* The entries of this cycle, in the order in which they were made. */
static json_t *entries_of(struct renewal *renewal, const char *kind)
{
    json_t *entries = page_keep(renewal->page, json_array());
    for (size_t i = json_array_size(renewal->hours); i-- > 0;) {
        const json_t *hours = json_array_get(renewal->hours, i);
        if (wf_number_in(hours, kind) > 0 &&
            wf_number_in(hours, "until") >= renew_hours_from(renewal))
            wf_append(entries, entry_of(renewal, hours, kind));
    }
    return entries;
}

/* Returns the list of one kind, or NULL if it is empty.  Entries that are in question all have the same reason, so
 * the list gives it once, as "list_note". */
static json_t *list_of(struct renewal *renewal, const char *kind, const char *heading)
{
    const json_t *entries = entries_of(renewal, kind);
    if (json_array_size(entries) == 0)
        return NULL;
    json_t *list = apply_list(&renewal->visit, entries);
    wf_put_text(list, "heading", apply_in(&renewal->visit, heading));
    wf_put_text(list, "form_url",
                page_format(renewal->page, "%s/hours?of=%s", renewal->path, kind));
    wf_put_flag(list, "is_long", json_array_size(entries) > UNFOLDED_MAX);
    wf_put_number(list, "doubted", SUM_IN(one, entries, wf_text_in(one, "doubt")[0] != 0));
    FOR_EACH_IN (entry, entries) {
        if (wf_flag_in(entry, "is_in_question"))
            wf_put_text(list, "list_note", wf_text_in(entry, "doubt"));
        wf_put_flag(entry, "is_explained",
                    wf_flag_in(entry, "is_in_question") || wf_flag_in(entry, "is_unconfirmed"));
    }
    return list;
}

json_t *renew_lists(struct renewal *renewal)
{
    json_t *lists = json_array();
    wf_append(lists, list_of(renewal, "training", TEXT_TASK_TRAINING));
    wf_append(lists, list_of(renewal, "rsc", TEXT_TASK_RSC));
    return lists;
}

void renew_remove_hours(struct renewal *renewal, const char *id)
{
    Endorse__V1__ActivityWithdrawn event = ENDORSE__V1__ACTIVITY_WITHDRAWN__INIT;
    const json_t *hours = find_hours(renewal, id);
    event.activity_id = id;
    event.reason = TEXT_RENEW_REMOVED_BY_OWNER;
    if (hours && !can_remove(renewal, hours))
        page_problem(renewal->page, "send", TEXT_RENEW_REFUSED);
    else if (!hours /* sent twice */ ||
             renew_act(renewal, renew_person(renewal),
                       (struct page_call){.message = WF_MESSAGE_OWN_HOURS_WITHDRAWN,
                                          .payload = &event.base}))
        renew_lead_back(renewal, "removed");
}

/* ---- saving ---- */

/* Sends the hours to the person's record, and returns true once they are stored.  `hours` already has its ID, and
 * `data` has the details.  A refusal becomes a problem of the form. */
static bool store(struct renewal *renewal, const struct import_row *hours, json_t *data,
                  unsigned number)
{
    static const struct {
        const char *code, *field, *sentence;
    } refusals[] = {{"activity-overlaps", "from", TEXT_RENEW_OVERLAP},
                    {"provider-is-self", "supervisor", TEXT_RENEW_OWN_SUPERVISOR},
                    {"activities-full", "send", TEXT_RENEW_FULL},
                    {NULL, "send", TEXT_RENEW_REFUSED}};
    struct import_act event;
    size_t i = 0;
    import_act_fill(&event, hours, IMPORT_PART_FACT, &(struct import_terms){.kind = IMPORT_HOURS});
    import_hours_event(&event.payload.base, renewal->edited, data);
    const struct page_answer *answer = renew_act(
        renewal, renew_person(renewal),
        (struct page_call){
            .message = WF_MESSAGE_OWN_HOURS_ADDED, .data = json_incref(data), .number = number});
    if (!answer || answer->is_ok)
        return answer != NULL;
    while (refusals[i].code && strcmp(refusals[i].code, answer->reason) != 0)
        i++;
    page_problem(renewal->page, refusals[i].field, refusals[i].sentence);
    return false;
}

bool renew_save_row(struct renewal *renewal, const json_t *data, unsigned number)
{
    struct import_row hours = import_row_new(0);
    hours.topic = import_topic_read(wf_text_in(data, "topic"));
    hours.hundredths = (int32_t)wf_number_in(data, "hoursHundredths");
    (void)wf_date_parse(wf_text_in(data, "fromOn"), &hours.on);
    if (!wf_date_parse(wf_text_in(data, "untilOn"), &hours.until))
        hours.until = hours.on;
    json_t *row_details = page_keep(renewal->page, json_object());
    (void)g_strlcpy(hours.provider_id, wf_text_in(data, "providerId"), sizeof hours.provider_id);
    (void)g_strlcpy(hours.whose.entry, wf_text_in(data, "entryId"), sizeof hours.whose.entry);
    for (size_t i = 0; i < G_N_ELEMENTS(details); i++)
        wf_put_optional(row_details, details[i].name, wf_text_in(data, details[i].name));
    return store(renewal, &hours, row_details, number);
}

/* ---- the form ---- */

/* Gives the hours their ID.  Edited hours keep theirs.  New ones get a digest of the form and its figures, so a form
 * that is sent twice counts once. */
static void assign_id(const struct renewal *renewal, struct import_row *hours)
{
    struct import_act event;
    import_act_fill(&event, hours, IMPORT_PART_FACT, &(struct import_terms){.kind = IMPORT_HOURS});
    g_autofree char *figures =
        g_strconcat(page_field(renewal->page, "form"), event.id, hours->provider_id, NULL);
    g_autofree char *digest = g_compute_checksum_for_string(G_CHECKSUM_SHA256, figures, -1);
    (void)g_strlcpy(hours->id, renew_person(renewal), sizeof hours->id);
    if (renewal->edited)
        (void)g_strlcpy(hours->whose.entry, wf_text_in(renewal->edited, "id"),
                        sizeof hours->whose.entry);
    else
        (void)g_snprintf(hours->whose.entry, sizeof hours->whose.entry, RENEW_OWN "%.24s", digest);
}

static void put_overlap(struct renewal *renewal, const json_t *overlap, const char *kind)
{
    struct page *page = renewal->page;
    const json_t *alike = json_object_get(overlap, "alike");
    const char *lines = "";
    FOR_EACH_IN (other, alike) {
        const json_t *hours = find_hours(renewal, wf_text_in(other, "id"));
        json_auto_t *entry = hours ? entry_of(renewal, hours, kind) : NULL;
        lines =
            page_join(page, lines, "\n",
                      page_join(page, wf_text_in(entry, "name"), ": ", wf_text_in(entry, "text")));
    }
    wf_put_text(renewal->visit.model, "overlap", lines[0] || !alike ? lines : "…");
    wf_put_text(renewal->visit.model, "overlap_answer", wf_text_in(overlap, "answer"));
}

/* True if nothing like these hours is on record, or the person has said that they are others. */
static bool confirm_not_duplicate(struct renewal *renewal, const struct import_row *hours)
{
    struct page *page = renewal->page;
    struct import_row titled = *hours;
    titled.title = page_field(page, "title");
    const json_t *overlap = page_keep(
        page, import_ask_alike(&(struct import_source){.ask = renew_ask, .context = renewal},
                               IMPORT_HOURS, &titled));
    if (!overlap && !page_is_waiting(page) && !page_has_problems(page))
        page_problem(page, "send", TEXT_RENEW_REFUSED);
    put_overlap(renewal, overlap, kind_of(hours->topic));
    if (!import_is_another(overlap, page_field(page, "other_hours")))
        page_problem(page, "other_hours", TEXT_HOURS_OVERLAP);
    return overlap && !page_has_problems(page);
}

static void read_figures(struct renewal *renewal, struct import_row *hours)
{
    struct page *page = renewal->page;
    struct wf_hours_form form = {"topic",
                                 "amount",
                                 "from",
                                 "until",
                                 "supervisor",
                                 .earliest = renew_hours_from(renewal),
                                 .latest = renewal->today,
                                 .if_early = renew_format_since(renewal, TEXT_RENEW_TOO_EARLY),
                                 .edited = renewal->edited,
                                 .locale = page->web.locale};
    wf_hours_form_read(page, &form, hours);
    if (form.earliest == 0)
        page_problem(page, "send", TEXT_RENEW_REFUSED);
}

static json_t *read_details(struct page *page)
{
    json_t *data = page_keep(page, json_object());
    for (size_t i = 0; i < G_N_ELEMENTS(details); i++) {
        if (strlen(page_field(page, details[i].name)) > details[i].max)
            page_problem(page, details[i].name, TEXT_RENEW_TOO_LONG);
        wf_put_optional(data, details[i].name, page_field(page, details[i].name));
    }
    if (wf_label("format", page_field(page, "format"), NULL))
        wf_put_text(data, "format", page_field(page, "format"));
    return data;
}

/* A pick is asked about again while its hours do not count, since it may be the wrong namesake. */
static bool asks_again(const struct renewal *renewal, const struct import_row *hours)
{
    const json_t *doubts = json_object_get(renewal->standing, "notCounted");
    return json_object_get(doubts, wf_text_in(renewal->edited, "id")) &&
           apply_can_pick_again(&renewal->visit, renew_person(renewal),
                                wf_text_in(renewal->person, "name"), hours->provider_id,
                                wf_text_in(renewal->edited, "provider"));
}

static void save_form(struct renewal *renewal)
{
    struct page *page = renewal->page;
    struct import_row hours;
    const json_t *who = NULL;
    if (apply_find_supervisor(&renewal->visit, renew_person(renewal),
                              wf_text_in(renewal->person, "name"), page_field(page, "supervisor")))
        return;
    read_figures(renewal, &hours);
    json_t *data = read_details(page);
    if (hours.provider[0] || apply_has_pick_answer(page, "") || asks_again(renewal, &hours) ||
        (hours.topic >= IMPORT_SUPERVISION &&
         (page_field(page, "supervisor_email")[0] || page_field(page, "supervisor_pick")[0]))) {
        who = renew_read_supervisor(renewal, "");
        (void)g_strlcpy(hours.provider_id, wf_text_in(who, "id"), sizeof hours.provider_id);
    }
    if (page_has_problems(page) || page_is_waiting(page))
        return;
    assign_id(renewal, &hours);
    if (!confirm_not_duplicate(renewal, &hours) || !renew_add_supervisor(renewal, who) ||
        !store(renewal, &hours, data, 0))
        return;
    if (strcmp(page_field(page, "another"), "yes") == 0)
        page_done(page,
                  page_format(page, "%s/hours?of=%s&done=hours&saved=%s", renewal->path,
                              kind_of(hours.topic), hours.whose.entry),
                  NULL);
    else
        renew_lead_back(renewal, "hours");
}

/* False: the hours cannot be edited here.  If they were removed under the form, it can add them anew. */
static bool open_edit(struct renewal *renewal)
{
    struct page *page = renewal->page;
    const json_t *hours = renewal->edited = find_hours(renewal, page_field(page, "entry"));
    if (!hours && page->web.has_form && page_field(page, PAGE_SEEN_FIELD)[0]) {
        page_problem(page, "send", TEXT_RENEW_REMOVED_SINCE);
        return true;
    }
    if (!can_edit(renewal, hours))
        return false;
    json_t *stored = import_hours_typed(hours), *value = NULL;
    const char *name = NULL;
    for (size_t i = 0; i < G_N_ELEMENTS(details); i++)
        wf_put_text(stored, details[i].name, wf_text_in(hours, details[i].name));
    wf_put_text(stored, "format", wf_text_in(hours, "format"));
    /* A form of one kind keeps the details that only the other kind asks for. */
    json_object_foreach(stored, name, value)
    {
        if (!page->web.has_form || page_field(page, "of")[0])
            apply_fill(page, name, json_string_value(value));
    }
    wf_put(stored, "topic", json_pack("[s]", wf_text_in(stored, "topic")));
    wf_put(stored, "format", json_pack("[s]", wf_text_in(stored, "format")));
    apply_merge(&renewal->visit, stored);
    return true;
}

/* Prepares the form that follows a save, whose query names the "saved" hours.  It picks their supervisor, who is
 * most likely the next one too.  It also says if they do not count, since the person has not seen the list. */
static void follow_saved(struct renewal *renewal, const char *kind)
{
    json_t *model = renewal->visit.model;
    const json_t *saved = find_hours(renewal, page_field(renewal->page, "saved"));
    if (!saved || renewal->page->web.has_form)
        return;
    json_auto_t *entry = entry_of(renewal, saved, kind);
    const json_t *same =
        wf_array_find(json_object_get(model, "supervisors"), "id", wf_text_in(saved, "providerId"));
    wf_put_flag(model, "is_saved", true);
    if (wf_text_in(entry, "doubt")[0] && !wf_flag_in(entry, "is_partial"))
        wf_put(model, "uncounted", json_incref(entry));
    if (same)
        apply_fill(renewal->page, "supervisor_pick", wf_text_in(same, "value"));
}

/* It is drawn even if an owner is away, so that nothing typed is lost. */
static void show_form(struct renewal *renewal, const char *kind)
{
    g_autofree char *fresh = g_uuid_string_random();
    struct page *page = renewal->page;
    json_t *model = renewal->visit.model;
    const char *item = renewal->standing && !renewal->edited ? "" : page_field(page, "entry"),
               *adding = apply_kind_named(kind)->adding;
    if (strcmp(kind, "rsc") == 0)
        apply_fill(page, "topic", import_topic_name(IMPORT_SUPERVISION));
    if (!json_object_get(model, "seen_fields"))
        wf_put_text(model, "seen_fields", page_field(page, PAGE_SEEN_FIELD));
    if (renew_hours_from(renewal))
        wf_put_text(model, "sinceDay", wf_day(page->web.locale, renew_hours_from(renewal)));
    wf_put_text(model, "form",
                page_hidden(page, "form", page->web.has_form ? page_field(page, "form") : fresh));
    wf_put_text(model, "heading", apply_in(&renewal->visit, TEXT_RENEW_MINE));
    wf_put_text(model, "adding", apply_in(&renewal->visit, adding));
    wf_put_text(model, "of", kind);
    wf_put_text(model, "item", item);
    wf_put_flag(model, "edits", item[0]);
    wf_put_flag(model, "has_hours", true);
    wf_put_flag(model, "only_asks", apply_only_asks_pick(page));
    wf_put_flag(model, "hides_supervisor", import_hours_hide_supervisor(renewal->edited));
    wf_put(model, "fields", apply_fields(&renewal->visit, kind));
    renew_show(renewal, "apply_entry.html", item[0] ? TEXT_CHANGE_ENTRY : adding);
}

/* Whether the form is for "training" or "rsc".  A chosen topic decides that, whichever of the two forms sent it. */
static const char *kind_asked(struct page *page)
{
    enum import_topic topic = import_topic_read(page_field(page, "topic"));
    return !topic && strcmp(page_field(page, "of"), "rsc") == 0 ? "rsc" : kind_of(topic);
}

void serve_renew_hours(struct page *page)
{
    struct renewal renewal;
    bool is_open = renew_open(page, &renewal);
    if (is_open && page_field(page, "entry")[0] && !open_edit(&renewal)) {
        renew_lead_back(&renewal, "unedited");
        return;
    }
    const char *kind = kind_asked(page);
    if (is_open && strcmp(kind, "rsc") == 0)
        renew_add_supervisors(&renewal);
    if (page_is_waiting(page))
        return;
    if (is_open && (gateway_judges_form(page) || apply_has_pick_answer(page, "")))
        save_form(&renewal);
    follow_saved(&renewal, kind);
    show_form(&renewal, kind);
}

void serve_renew_paste(struct page *page)
{
    struct renewal renewal;
    bool is_open = renew_open(page, &renewal);
    if (is_open && !renew_hours_from(&renewal))
        renew_lead_back(&renewal, "");
    else if (is_open && page->web.has_form)
        renew_add_supervisors(&renewal);
    if (!page_may_answer(page))
        return;
    json_t *entries = entries_of(&renewal, "training");
    (void)json_array_extend(entries, entries_of(&renewal, "rsc"));
    apply_take_sheet(&renewal.visit, entries);
    wf_put_text(renewal.visit.model, "form", "");
    apply_add_days(&renewal.visit, renewal.visit.model);
    renew_show(&renewal, "apply_paste.html", TEXT_PASTE);
}

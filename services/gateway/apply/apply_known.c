/* A training is entered once: what a person has elsewhere is offered to an application, and to their renewal.  GATEWAY 8.7. */
#include "apply_trainings.h"

#include "import_list.h"
#include "renew.h"
#include "wf_slice.h"

#include "wf_labels.h"

#include "apply_trainings_texts.def"

enum { ID_DIGITS = 12, DAY_HUNDREDTHS = 2400, HOURS_MOST = 208000 };
#define RECORD "" /* as a source: the person's hours for renewals */

bool apply_titles_fit(const json_t *one, const json_t *other)
{
    char first[WF_MOST_training_added_title + 1], second[sizeof first];
    import_plain(wf_text_in(one, "title"), first, sizeof first);
    import_plain(wf_text_in(other, "title"), second, sizeof second);
    return !first[0] || !second[0] || strcmp(first, second) == 0;
}

const char *apply_hours_words(const struct visit *visit, int64_t hundredths)
{
    return page_format(visit->page, "%s",
                       wf_hundredths(hundredths, apply_in(visit, TEXT_ONE_HOUR),
                                     apply_in(visit, TEXT_MANY_HOURS)));
}

/* ---- finding them ---- */

static json_t *ask(void *page, enum wf_message message, const char *to, json_t *arguments)
{
    return page_ask(page, message, to, arguments);
}

/* A copy keeps the ID that these pages gave a training, so the two stay known as one when either is changed. */
static const char *lasting_id(struct page *page, const char *source, const char *id)
{
    const char *bare = id + (g_str_has_prefix(id, RENEW_OWN) ? strlen(RENEW_OWN) : 0);
    if (strlen(bare) == ID_DIGITS && strspn(bare, "0123456789abcdef") == ID_DIGITS)
        return bare;
    g_autofree char *digest = g_compute_checksum_for_string(
        G_CHECKSUM_SHA256, page_format(page, "%s/%s", source, id), -1);
    return page_format(page, "%.*s", ID_DIGITS, digest);
}

static json_t *trainings_among(struct page *page, const char *source, const json_t *rows)
{
    json_t *trainings = page_keep(page, json_array());
    for (size_t i = 0; i < json_array_size(rows); i++) {
        json_auto_t *row = json_copy(json_array_get(rows, i));
        wf_put_text(row, "id", lasting_id(page, source, wf_text_in(row, "entryId")));
        if (json_object_get(row, "topic"))
            (void)json_array_append(trainings, row);
    }
    return trainings;
}

/* The trainings of an application, also the removed ones, or those of RECORD. */
static json_t *trainings_of(struct visit *visit, const char *source)
{
    struct page *page = visit->page;
    json_auto_t *all =
        source[0]
            ? wf_slices_ask(ask, page, WF_MESSAGE_OWN_FILE_ASKED,
                            page_format(page, "intake/application/%s", source),
                            json_pack("{s:s s:s}", "part", "entries", "locale", page->web.locale))
            : wf_slices_ask(ask, page, WF_MESSAGE_PEOPLE_READ, "intake",
                            json_pack("{s:s s:s}", "view", "trainings", "person",
                                      wf_text_in(visit->person, "id")));
    return trainings_among(page, source, json_object_get(all, "rows"));
}

/* Each that is there stands for one training of a source, since two sessions of a day can look the same. */
static bool is_there(json_t *training, const json_t *there, const char *source)
{
    json_t *twin = wf_list_find(there, "id", wf_text_in(training, "id"));
    for (size_t i = 0; !twin && i < json_array_size(there); i++) {
        json_t *one = json_array_get(there, i);
        if (strcmp(wf_text_in(one, "completedOn"), wf_text_in(training, "completedOn")) != 0 ||
            g_strcmp0(json_string_value(json_object_get(one, "met_in")), source) == 0)
            continue;
        if (wf_number_in(one, "hoursHundredths") == wf_number_in(training, "hoursHundredths") &&
            apply_titles_fit(one, training))
            twin = one;
        else if (!wf_flag_in(one, "dropped"))
            wf_put_flag(training, "is_alike", true);
    }
    wf_put_text(twin ? twin : training, "met_in", source);
    return twin != NULL;
}

/* Adds the model's "offers": what other sources have since that day, and the target lacks.  NULL: not yet. */
static json_t *add_offers(struct visit *visit, json_t *there, const char *target, const char *since)
{
    const json_t *applications = json_object_get(visit->person, "applications");
    json_t *offers = json_array();
    size_t plain = 0;
    wf_put(visit->model, "offers", offers);
    for (size_t n = 0; n <= json_array_size(applications); n++) { /* the last is RECORD */
        const char *source = wf_text_in(json_array_get(applications, n), "id");
        const json_t *rows = strcmp(source, target) != 0 ? trainings_of(visit, source) : NULL;
        FOR_EACH_IN (row, rows) {
            int64_t hundredths = wf_number_in(row, "hoursHundredths");
            if (wf_flag_in(row, "dropped") || strcmp(wf_text_in(row, "completedOn"), since) < 0 ||
                hundredths > HOURS_MOST || is_there(row, there, source))
                continue;
            wf_put_text(row, "amount", apply_hours_words(visit, hundredths));
            wf_put_flag(row, "needs_days", !target[0] && hundredths > DAY_HUNDREDTHS);
            plain += !wf_flag_in(row, "is_alike") && !wf_flag_in(row, "needs_days");
            (void)json_array_append(there, row);
            (void)json_array_append(offers, row);
        }
    }
    wf_put(visit->model, "offered",
           json_array_size(offers) ? json_integer((json_int_t)json_array_size(offers))
                                   : json_false());
    wf_put_flag(visit->model, "offers_all", plain > 1);
    return page_is_waiting(visit->page) ? NULL : offers;
}

json_t *apply_add_known(struct visit *visit, const json_t *entries)
{
    const char *id = wf_text_in(visit->model, "id");
    if (strcmp(page_field(visit->page, "of"), "training") != 0 && !visit->page->web.is_post)
        return NULL;
    return add_offers(visit, trainings_among(visit->page, id, entries), id, "");
}

static const char *const figures[] = {"hoursHundredths", "completedOn", "topic"};

static bool has_same_figures(const json_t *one, const json_t *other)
{
    bool has = true;
    for (size_t i = 0; i < G_N_ELEMENTS(figures); i++)
        has &= json_equal(json_object_get(one, figures[i]), json_object_get(other, figures[i]));
    return has;
}

/* The trainings of RECORD and of the other drafts, each with its "source". */
static json_t *open_copies(struct visit *visit)
{
    const json_t *applications = json_object_get(visit->person, "applications");
    json_t *copies = page_keep(visit->page, json_array());
    for (size_t n = 0; n <= json_array_size(applications); n++) { /* the last is RECORD */
        const json_t *other = json_array_get(applications, n);
        const char *source = wf_text_in(other, "id");
        bool is_open = !other || (wf_flag_in(other, "is_open") &&
                                  strcmp(source, wf_text_in(visit->model, "id")) != 0);
        const json_t *rows = is_open ? trainings_of(visit, source) : NULL;
        for (size_t i = 0; i < json_array_size(rows); i++) {
            wf_put_text(json_array_get(rows, i), "source", source);
            if (!wf_flag_in(json_array_get(rows, i), "dropped"))
                (void)json_array_append(copies, json_array_get(rows, i));
        }
    }
    return copies;
}

void apply_compare_copies(struct visit *visit, const json_t *entries)
{
    const json_t *copies = open_copies(visit);
    for (size_t i = 0; i < json_array_size(entries) * json_array_size(copies); i++) {
        json_t *entry = json_array_get(entries, i % json_array_size(entries));
        json_t *other = json_array_get(copies, i / json_array_size(entries));
        if (strcmp(wf_text_in(entry, "entryId"), wf_text_in(other, "id")) != 0)
            continue;
        bool is_record = !wf_text_in(other, "source")[0];
        if (is_record)
            wf_put_flag(entry, "counts_for_renewal", true);
        if (wf_flag_in(entry, "dropped") || has_same_figures(entry, other))
            continue;
        wf_put(entry, "differs",
               json_pack("{s:s s:s s:s s:b}", "amount",
                         apply_hours_words(visit, wf_number_in(other, "hoursHundredths")),
                         "otherOn", wf_text_in(other, "completedOn"), "topic_words",
                         apply_in(visit, wf_label("topic", wf_text_in(other, "topic"), "")),
                         "in_renewal", is_record));
        wf_put_flag(visit->model, "has_differing", true);
    }
}

/* ---- copying them ---- */

/* "All" leaves out those that may be there under another name. */
static json_t *chosen_of(struct page *page, const json_t *offers)
{
    const char *wanted = page_field(page, "add");
    json_t *chosen = page_keep(page, json_array());
    FOR_EACH_IN (one, offers) {
        if (!wf_flag_in(one, "needs_days") &&
            (strcmp(wanted, "all") == 0 ? !wf_flag_in(one, "is_alike")
                                        : strcmp(wanted, wf_text_in(one, "id")) == 0))
            (void)json_array_append(chosen, one);
    }
    return chosen;
}

static struct page_call copy_of(struct visit *visit, const json_t *training, bool is_for_renewal)
{
    static const char *const kept[] = {"topic",  "title",       "presenter",
                                       "format", "description", "competencies"};
    const char *id = wf_text_in(training, "id"), *day = wf_text_in(training, "completedOn");
    json_int_t hundredths = wf_number_in(training, "hoursHundredths");
    json_t *data = is_for_renewal
                       ? json_pack("{s:s+ s:I s:s s:s}", "activityId", RENEW_OWN, id,
                                   "trainingHundredths", hundredths, "fromOn", day, "untilOn", day)
                       : json_pack("{s:s s:I s:s}", "entryId", id, "hoursHundredths", hundredths,
                                   "completedOn", day);
    for (size_t i = 0; i < G_N_ELEMENTS(kept); i++)
        wf_put(data, kept[i], json_deep_copy(json_object_get(training, kept[i])));
    if (!is_for_renewal && wf_flag_in(training, "monthOnly"))
        wf_put_flag(data, "monthOnly", true);
    return (struct page_call){
        .message = is_for_renewal ? WF_MESSAGE_OWN_HOURS_ADDED : WF_MESSAGE_TRAINING_ADDED,
        .to = page_format(visit->page, "intake/%s/%s", is_for_renewal ? "person" : "application",
                          wf_text_in(is_for_renewal ? visit->person : visit->model, "id")),
        .data = data,
        .number = g_str_hash(id), /* the same if the form comes again, when fewer are offered */
        .is_optional = true};
}

/* Hours that a renewal has used stay, and so do those that a portal or the staff entered.  None move into an earlier
 * period, where the person could not reach them to take that back. */
static bool can_follow(const struct visit *visit, const json_t *renewal, const json_t *other,
                       const json_t *training)
{
    wf_date from = (wf_date)wf_number_in(renewal, "hoursFrom");
    if (wf_flag_in(other,
                   "detailsLost")) /* Saving would replace details that a repair can bring back. */
        return false;
    if (wf_text_in(other, "source")[0])
        return strcmp(wf_text_in(other, "entryId"), wf_text_in(other, "id")) == 0;
    return from && g_str_has_prefix(wf_text_in(other, "entryId"), RENEW_OWN) &&
           g_str_has_suffix(wf_text_in(other, "entryId"), wf_text_in(other, "id")) &&
           strcmp(wf_text_in(other, "completedOn"), apply_iso(visit, from)) >= 0 &&
           strcmp(wf_text_in(training, "completedOn"), apply_iso(visit, from)) >= 0 &&
           wf_number_in(training, "hoursHundredths") <= DAY_HUNDREDTHS;
}

/* The copy with only those figures that the edit changed, since it may have corrections of its own. */
static json_t *corrected(struct page *page, const json_t *other, const json_t *was,
                         const json_t *is)
{
    json_t *copy = page_keep(page, json_deep_copy(other));
    for (size_t i = 0; i < G_N_ELEMENTS(figures); i++) {
        if (!json_equal(json_object_get(was, figures[i]), json_object_get(is, figures[i])))
            wf_put(copy, figures[i], json_deep_copy(json_object_get(is, figures[i])));
    }
    if (!json_equal(json_object_get(was, "completedOn"), json_object_get(is, "completedOn")))
        wf_put_flag(copy, "monthOnly", wf_flag_in(is, "monthOnly"));
    return copy;
}

bool apply_correct_copies(struct visit *visit, const json_t *was, const json_t *is)
{
    struct page *page = visit->page;
    const json_t *copies = open_copies(visit), *renewal = apply_renewal(visit);
    const char *actor = page->actor;
    bool has_followed = false;
    for (size_t i = 0; i < json_array_size(copies) && !page_is_waiting(page); i++) {
        const json_t *other = json_array_get(copies, i);
        const char *source = wf_text_in(other, "source");
        if (strcmp(wf_text_in(other, "id"), wf_text_in(is, "entryId")) != 0)
            continue;
        const json_t *training = corrected(page, other, was, is);
        if (has_same_figures(other, training) || !can_follow(visit, renewal, other, training))
            continue;
        struct page_call call = copy_of(visit, training, !source[0]);
        wf_put_flag(call.data, "replaces", true);
        call.to = source[0] ? page_format(page, "intake/application/%s", source) : call.to;
        page->actor = source[0] ? actor : "self";
        has_followed |= page_act(page, &call)->is_ok;
    }
    page->actor = actor;
    return has_followed;
}

/* Returns the sentence for the next page. */
static const char *copy(struct visit *visit, const json_t *chosen, bool is_for_renewal)
{
    bool is_saved = true;
    for (size_t i = 0; i < json_array_size(chosen); i++) {
        struct page_call call = copy_of(visit, json_array_get(chosen, i), is_for_renewal);
        is_saved &= page_act(visit->page, &call)->is_ok;
    }
    if (json_array_size(chosen) == 0)
        return TEXT_NOTHING_NEW;
    return is_saved ? TEXT_TRAININGS_SAVED : TEXT_KNOWN_FAILED;
}

void apply_known(struct page *page)
{
    struct visit visit;
    const json_t *entries = apply_open_draft(page, &visit) ? apply_all_entries(&visit) : NULL;
    const json_t *offers = entries ? apply_add_known(&visit, entries) : NULL;
    if (!offers)
        return;
    const json_t *chosen = chosen_of(page, offers);
    apply_done(&visit, "/entries?of=training",
               json_array_size(entries) + json_array_size(chosen) > APPLY_ENTRIES_MOST
                   ? TEXT_KNOWN_NO_ROOM
                   : copy(&visit, chosen, false));
}

/* Entered hours that fall short can open an audit, so nothing is copied unless the person asks. */
void apply_hours(struct page *page)
{
    struct visit visit;
    const json_t *renewal = apply_open(page, &visit) ? apply_renewal(&visit) : NULL;
    wf_date from = (wf_date)wf_number_in(renewal, "hoursFrom");
    if (renewal && !from)
        apply_done(&visit, "", NULL);
    const json_t *offers =
        from ? add_offers(&visit, trainings_of(&visit, RECORD), RECORD, apply_iso(&visit, from))
             : NULL;
    if (!offers)
        return;
    page->actor = "self"; /* as on the renewal page, to which this sign-in leads anyway */
    if (page->web.is_post)
        apply_done(&visit, "/hours", copy(&visit, chosen_of(page, offers), true));
    apply_add_standings(&visit, NULL);
    wf_put_text(visit.model, "sinceOn", apply_iso(&visit, from));
    wf_put_flag(visit.model, "is_attested", wf_flag_in(renewal, "isAttested"));
    apply_show(&visit, "apply_hours.html", TEXT_COUNT_TRAININGS);
}

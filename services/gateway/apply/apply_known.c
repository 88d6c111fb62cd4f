/* Saves people from typing an entry twice.  Entries of a person's other applications are offered to the one in hand,
 * and so are the trainings and the supervision of their renewals.  Trainings also pass the other way.  A "source" is an
 * application's ID, or RECORD for the renewals' hours, and an "offer" is an entry of a source that the target lacks.  A
 * copy shares an ID with its original (lasting_id), so that an edit of a training can be applied to its copies.
 * apply_known() copies into an application, and apply_hours() into the renewal. */
#include "apply_trainings.h"

#include "import_list.h"
#include "renew.h"
#include "wf_locale.h"
#include "wf_sealed_text.h"
#include "wf_slice.h"
#include "wf_titles.h"

#include "wf_labels.h"

#include "apply_known_texts.def"
#include "apply_trainings_texts.def"

enum { ID_DIGITS = 12, DAY_HUNDREDTHS = 2400, HOURS_MAX = 208000 };
#define RECORD "" /* as a source: the person's hours for renewals */
#define TRAININGS apply_kind_named("training")
#define SUPERVISION apply_kind_named("rsc")

static bool texts_fit(const json_t *one, const json_t *other, const char *name)
{
    char first[WF_MAX_training_added_title + 1], second[sizeof first];
    import_plain(wf_text_in(one, name), first, sizeof first);
    import_plain(wf_text_in(other, name), second, sizeof second);
    return !first[0] || !second[0] || strcmp(first, second) == 0;
}

bool apply_titles_fit(const json_t *one, const json_t *other)
{
    return texts_fit(one, other, "title");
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

/* The ID that an entry shares with its copies, so that they stay linked when one is edited.  An ID
 * that these pages made is kept; any other is replaced by a hash of the source and the ID. */
static const char *lasting_id(struct page *page, const char *source, const char *id)
{
    const char *bare = id + (g_str_has_prefix(id, RENEW_OWN) ? strlen(RENEW_OWN) : 0);
    if (strlen(bare) == ID_DIGITS && strspn(bare, "0123456789abcdef") == ID_DIGITS)
        return bare;
    g_autofree char *digest = g_compute_checksum_for_string(
        G_CHECKSUM_SHA256, page_format(page, "%s/%s", source, id), -1);
    return page_format(page, "%.*s", ID_DIGITS, digest);
}

static json_t *entries_among(struct page *page, const char *source, const json_t *rows,
                             const struct apply_kind *kind)
{
    json_t *entries = page_keep(page, json_array());
    FOR_EACH_IN (one, rows) {
        json_auto_t *row = json_copy(one);
        /* One entry of RECORD can have hours of both kinds, which are two entries in an application. */
        const char *prefix = !source[0] && kind == SUPERVISION ? "rsc/" : "";
        wf_put_text(row, "id",
                    lasting_id(page, source,
                               page_format(page, "%s%s", prefix, wf_text_in(row, "entryId"))));
        if (kind == TRAININGS ? json_object_get(row, "topic") != NULL
                              : kind == apply_kind_named(wf_text_in(row, "kind_of_entry")))
            (void)json_array_append(entries, row);
    }
    return entries;
}

/* One kind of an application's entries, also the removed ones, or the trainings or supervision of RECORD. */
static json_t *entries_of(struct visit *visit, const char *source, const struct apply_kind *kind)
{
    struct page *page = visit->page;
    json_auto_t *all =
        source[0]
            ? wf_slices_ask(ask, page, WF_MESSAGE_OWN_FILE_ASKED,
                            page_format(page, "intake/application/%s", source),
                            json_pack("{s:s s:s}", "part", "entries", "locale", page->web.locale))
            : wf_slices_ask(ask, page, WF_MESSAGE_PEOPLE_READ, "intake",
                            json_pack("{s:s s:s}", "view",
                                      kind == TRAININGS ? "trainings" : "rsc-hours", "person",
                                      wf_text_in(visit->person, "id")));
    return entries_among(page, source, json_object_get(all, "rows"), kind);
}

static bool are_same(const json_t *one, const json_t *other, const char *name)
{
    return strcmp(wf_text_in(one, name), wf_text_in(other, name)) == 0;
}

static bool ends_before(const json_t *one, const json_t *other)
{
    const char *until = wf_text_in(one, "untilOn");
    return until[0] && strcmp(until, wf_text_in(other, "fromOn")) < 0;
}

/* Whether two entries could be the same thing.  Trainings, which alone have a "topic", must have the same day,
 * and titles that do not tell them apart.  Other entries must have the same level and kind, and neither may end before
 * the other begins. */
bool apply_are_alike(const json_t *one, const json_t *other)
{
    if (json_object_get(one, "topic"))
        return are_same(one, other, "completedOn") &&
               !wf_titles_plainly_differ(wf_text_in(one, "title"), wf_text_in(other, "title"));
    return are_same(one, other, "level") && are_same(one, other, "kind") &&
           !ends_before(one, other) && !ends_before(other, one);
}

/* Whether the target (`target_entries`) already has this entry of `source`.  An entry of the target matches at most
 * one entry of each source, since two real sessions of one day can look the same; "met_in" notes the source that it
 * last matched. */
static bool target_has(json_t *entry, const json_t *target_entries, const char *source)
{
    json_t *twin = wf_array_find(target_entries, "id", wf_text_in(entry, "id"));
    for (size_t i = 0; !twin && i < json_array_size(target_entries); i++) {
        json_t *one = json_array_get(target_entries, i);
        if (!apply_are_alike(one, entry) ||
            g_strcmp0(json_string_value(json_object_get(one, "met_in")), source) == 0)
            continue;
        if (wf_number_in(one, "hoursHundredths") == wf_number_in(entry, "hoursHundredths") &&
            are_same(one, entry, "completedOn") && are_same(one, entry, "fromOn") &&
            apply_titles_fit(one, entry) && texts_fit(one, entry, "employer") &&
            texts_fit(one, entry, "providerName"))
            twin = one;
        else if (!wf_flag_in(one, "dropped"))
            wf_put_flag(entry, "is_alike", true);
    }
    wf_put_text(twin ? twin : entry, "met_in", source);
    return twin != NULL;
}

/* Copying an entry whose supervisor was erased would store that person's name again. */
static bool names_the_erased(const json_t *entry)
{
    return strcmp(wf_text_in(entry, "providerName"), WF_ERASED_TEXT) == 0 ||
           strcmp(wf_text_in(entry, "supervisorName"), WF_ERASED_TEXT) == 0;
}

/* Gives supervision of RECORD the "text" that an application's entries come with. */
static void describe_renewal_rsc(const struct visit *visit, json_t *row)
{
    enum import_topic topic = import_topic_of(0, wf_flag_in(row, "peer"), false);
    const char *locale = visit->page->web.locale;
    wf_put_text(row, "text",
                page_format(visit->page, "%s, %s · %s – %s",
                            apply_in(visit, import_topic_name(topic)), wf_text_in(row, "amount"),
                            wf_day(locale, wf_day_to_look_up(wf_text_in(row, "fromOn"))),
                            wf_day(locale, wf_day_to_look_up(wf_text_in(row, "untilOn")))));
    wf_put_flag(row, "is_renewal_rsc", true);
}

/* Adds the model's "offers": what other sources have since that day, and the target lacks.  NULL: not yet. */
static json_t *add_offers(struct visit *visit, json_t *target_entries, const char *target,
                          const char *since, const struct apply_kind *kind)
{
    const json_t *applications = json_object_get(visit->person, "applications");
    json_t *offers = json_array();
    size_t addable_at_once = 0;
    wf_put(visit->model, "offers", offers);
    for (size_t n = 0; n <= json_array_size(applications); n++) { /* the last is RECORD */
        const char *source = wf_text_in(json_array_get(applications, n), "id");
        bool may_offer =
            strcmp(source, target) != 0 && (source[0] || kind == TRAININGS || kind == SUPERVISION);
        const json_t *rows = may_offer ? entries_of(visit, source, kind) : NULL;
        FOR_EACH_IN (row, rows) {
            int64_t hundredths = wf_number_in(row, "hoursHundredths");
            if (wf_flag_in(row, "dropped") || strcmp(wf_text_in(row, "completedOn"), since) < 0 ||
                hundredths > HOURS_MAX || names_the_erased(row) ||
                target_has(row, target_entries, source))
                continue;
            wf_put_text(row, "source", source);
            wf_put_text(row, "amount", apply_hours_words(visit, hundredths));
            wf_put_flag(row, "is_training", kind == TRAININGS);
            if (!source[0] && kind == SUPERVISION)
                describe_renewal_rsc(visit, row);
            wf_put_flag(row, "goes_on",
                        json_object_get(row, "fromOn") && !json_object_get(row, "untilOn"));
            wf_put_flag(row, "needs_days", !target[0] && hundredths > DAY_HUNDREDTHS);
            addable_at_once += !wf_flag_in(row, "is_alike") && !wf_flag_in(row, "needs_days");
            (void)json_array_append(target_entries, row);
            (void)json_array_append(offers, row);
        }
    }
    wf_put_number(visit->model, "offered", (int64_t)json_array_size(offers));
    wf_put_flag(visit->model, "offers_all", addable_at_once > 1);
    return page_is_waiting(visit->page) ? NULL : offers;
}

json_t *apply_add_known(struct visit *visit, const json_t *entries)
{
    const char *id = wf_text_in(visit->model, "id");
    const struct apply_kind *kind = apply_kind_named(page_field(visit->page, "of"));
    return add_offers(visit, entries_among(visit->page, id, entries, kind), id, "", kind);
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
        const json_t *rows = is_open ? entries_of(visit, source, TRAININGS) : NULL;
        FOR_EACH_IN (row, rows) {
            wf_put_text(row, "source", source);
            if (!wf_flag_in(row, "dropped"))
                (void)json_array_append(copies, row);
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

/* The offers that the applicant chose.  "All" leaves out those that resemble an entry of the
 * target, since they may be the same under another name. */
static json_t *chosen_of(struct page *page, const json_t *offers)
{
    const char *wanted = page_field(page, "add");
    bool wants_all = strcmp(wanted, "all") == 0;
    json_t *chosen = THOSE_IN(one, offers,
                              !wf_flag_in(one, "needs_days") &&
                                  (wants_all ? !wf_flag_in(one, "is_alike")
                                             : strcmp(wanted, wf_text_in(one, "id")) == 0));
    return page_keep(page, chosen);
}

/* The act that adds a copy of the entry to the renewal or to this application.  It takes only the members that the
 * person entered.  What staff confirmed of a supervisor is on that supervisor's record. */
static struct page_call copy_of(struct visit *visit, const json_t *entry, bool is_for_renewal)
{
    static const char for_both[] = "topic title presenter format description competencies";
    static const char for_applications[] =
        " completedOn monthOnly fromOn untilOn hoursHundredths level field school fieldOfStudy"
        " licenseState licenseNumber kind role paid employer town hoursPerWeek families agesServed"
        " hoursPerWeekHundredths supervisorId supervisorName providerId providerName providerEmail"
        " providerCategory providerAgeLine frequency group peer aboutGivenRsc";
    const char *id = wf_text_in(entry, "id"), *day = wf_text_in(entry, "completedOn");
    json_t *data = is_for_renewal ? json_pack("{s:s+ s:I s:s s:s}", "activityId", RENEW_OWN, id,
                                              "trainingHundredths",
                                              (json_int_t)wf_number_in(entry, "hoursHundredths"),
                                              "fromOn", day, "untilOn", day)
                                  : json_pack("{s:s}", "entryId", id);
    g_auto(GStrv) kept = g_strsplit(
        page_format(visit->page, "%s%s", for_both, is_for_renewal ? "" : for_applications), " ",
        -1);
    for (char **name = kept; *name; name++)
        wf_put(data, *name, json_deep_copy(json_object_get(entry, *name)));
    return (struct page_call){
        .message = is_for_renewal ? WF_MESSAGE_OWN_HOURS_ADDED : apply_message_of(entry),
        .to = page_format(visit->page, "intake/%s/%s", is_for_renewal ? "person" : "application",
                          wf_text_in(is_for_renewal ? visit->person : visit->model, "id")),
        .data = data,
        .number = g_str_hash(id), /* the same if the form comes again, when fewer are offered */
        .is_optional = true};
}

/* Whether an edit of `training` may also be applied to its copy `other`.  Not to hours that a
 * renewal has used, or that a portal or staff entered.  Nor may the edit move hours into an earlier
 * renewal period, where the person could no longer change them back. */
static bool may_edit_copy(const struct visit *visit, const json_t *renewal, const json_t *other,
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
    bool has_changed_any = false;
    for (size_t i = 0; i < json_array_size(copies) && !page_is_waiting(page); i++) {
        const json_t *other = json_array_get(copies, i);
        const char *source = wf_text_in(other, "source");
        if (strcmp(wf_text_in(other, "id"), wf_text_in(is, "entryId")) != 0)
            continue;
        const json_t *training = corrected(page, other, was, is);
        if (has_same_figures(other, training) || !may_edit_copy(visit, renewal, other, training))
            continue;
        struct page_call call = copy_of(visit, training, !source[0]);
        wf_put_flag(call.data, "replaces", true);
        call.to = source[0] ? page_format(page, "intake/application/%s", source) : call.to;
        page->actor = source[0] ? actor : "self";
        has_changed_any |= page_act(page, &call)->is_ok;
    }
    page->actor = actor;
    return has_changed_any;
}

static const json_t *list_of(struct page *page, const char *application)
{
    return json_object_get(page_ask(page, WF_MESSAGE_OWN_FILE_ASKED,
                                    page_format(page, "intake/application/%s", application),
                                    json_pack("{s:s}", "part", "competencies")),
                           "items");
}

/* Translates a competency's code from the list `from` to the list `to` by its text, because two lists may give "1.1"
 * to different competencies.  If `to` lacks the text, the code is kept, unless it has a digit and `to` uses it for
 * something else: then the result is NULL. */
static const char *code_in(const json_t *to, const json_t *from, const char *code)
{
    const json_t *was = wf_array_find(from, "code", code), *is = wf_array_find(to, "code", code);
    if (!was || are_same(was, is, "text"))
        return code;
    const json_t *moved = wf_array_find(to, "text", wf_text_in(was, "text"));
    if (moved)
        return wf_text_in(moved, "code");
    return is && strpbrk(code, G_CSET_DIGITS) ? NULL : code;
}

static void convert_codes(struct visit *visit, json_t *entry)
{
    const json_t *had = json_object_get(entry, "competencies");
    if (!had || !wf_text_in(entry, "source")[0])
        return;
    const json_t *from = list_of(visit->page, wf_text_in(entry, "source"));
    const json_t *to = list_of(visit->page, wf_text_in(visit->model, "id"));
    json_t *codes = json_array();
    FOR_EACH_IN (old, had) {
        const char *code = code_in(to, from, json_string_value(old));
        if (code)
            wf_append(codes, json_string(code));
    }
    wf_put(entry, "competencies", codes);
}

/* Intake checks that the other application has the official transcript of this degree. */
static bool reuse_transcript(struct visit *visit, const json_t *degree, struct page_call call)
{
    call.message = WF_MESSAGE_TRANSCRIPT_RECEIVED;
    call.data = json_pack("{s:s s:b s:s}", "entryId", wf_text_in(degree, "id"), "official", true,
                          "confirmedIn", wf_text_in(degree, "source"));
    return page_act(visit->page, &call)->is_ok;
}

/* Returns the sentence for the next page. */
static const char *copy(struct visit *visit, const json_t *chosen, bool is_for_renewal)
{
    bool is_saved = true;
    FOR_EACH_IN (entry, chosen) {
        struct page_call call = copy_of(visit, entry, is_for_renewal);
        bool is_copied = page_act(visit->page, &call)->is_ok;
        is_saved &=
            is_copied && (!wf_flag_in(entry, "official") || reuse_transcript(visit, entry, call));
    }
    if (json_array_size(chosen) == 0)
        return TEXT_NOTHING_NEW;
    return is_saved ? TEXT_COPIES_ADDED : TEXT_KNOWN_FAILED;
}

void apply_known(struct page *page)
{
    struct visit visit;
    const json_t *entries = apply_open_draft(page, &visit) ? apply_all_entries(&visit) : NULL;
    const json_t *offers = entries ? apply_add_known(&visit, entries) : NULL;
    if (!offers)
        return;
    const json_t *chosen = chosen_of(page, offers);
    FOR_EACH_IN (entry, chosen) {
        convert_codes(&visit, entry);
    }
    if (page_is_waiting(page))
        return;
    const struct apply_kind *kind = apply_kind_named(page_field(page, "of"));
    const char *no_room = kind == TRAININGS ? TEXT_KNOWN_NO_ROOM : TEXT_COPIES_NO_ROOM;
    apply_done(&visit, page_format(page, "/entries?of=%s", kind->name),
               json_array_size(entries) + json_array_size(chosen) > APPLY_ENTRIES_MAX
                   ? no_room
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
    const json_t *offers = from ? add_offers(&visit, entries_of(&visit, RECORD, TRAININGS), RECORD,
                                             apply_iso(&visit, from), TRAININGS)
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

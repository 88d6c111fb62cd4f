/* Supervision hours count toward a renewal only if their provider qualifies.  Until the coordinator has answered that
 * question about a provider, renewers' hours with them wait.  This file adds those hours to the forms that give the
 * answer: confirm an endorsement held elsewhere, vet the provider, or link them to someone on a registry.
 *
 * try_provider() works out which hours an answer would count.  The first answer ends the question for all renewers, so
 * the form's last field, waiting_field, asks for a confirmation if any hours would be left out. */
#include "applications.h"

#include "people/people.h"
#include "people/people_form.h"

#include "wf_category_names.h"
#include "wf_hours.h"

#include "waiting_hours_texts.def"

/* A person's row has all their hours with the provider, and this many full records fit one answer. */
enum { PEOPLE_AT_ONCE = 10 };

/* A new entry for each [from, until, hundredths]. */
static json_t *entries_of(const json_t *hours)
{
    json_t *entries = json_array();
    FOR_EACH_IN (one, hours) {
        wf_append(entries, json_pack("{s:O s:O s:O}", "from", json_array_get(one, 0), "until",
                                     json_array_get(one, 1), "rsc", json_array_get(one, 2)));
    }
    return entries;
}

/* The rows of the renewers who wait, each with its `waiting_entries` in order of date.  NULL: not yet. */
static json_t *ask_renewers(struct page *page, const char *provider)
{
    g_autoptr(GPtrArray) asked =
        people_ids(page, WF_MESSAGE_RENEWALS_READ, json_pack("{s:s}", "list", "to-check"));
    g_autoptr(GPtrArray) ids = g_ptr_array_new();
    json_t *found = page_keep(page, json_object());
    for (guint at = 0; asked && at < asked->len; at += PEOPLE_AT_ONCE) {
        const char *some = "";
        for (guint i = at; i < MIN(at + PEOPLE_AT_ONCE, asked->len); i++)
            some = page_join(page, some, " ", asked->pdata[i]);
        (void)json_object_update(
            found, people_view(page, WF_MESSAGE_PEOPLE_READ, "rows",
                               json_pack("{s:s s:s}", "ids", some, "waitingFor", provider)));
    }
    if (!asked || page_is_waiting(page))
        return NULL;
    for (guint i = 0; i < asked->len; i++) {
        if (json_object_get(found, asked->pdata[i]))
            g_ptr_array_add(ids, asked->pdata[i]);
    }
    json_t *renewers = people_rows(page, ids, 0, ids->len);
    FOR_EACH_IN (renewer, renewers) {
        json_t *entries =
            page_keep(page, entries_of(json_object_get(found, wf_text_in(renewer, "id"))));
        wf_put(renewer, "waiting_entries", json_deep_copy(staff_sorted(page, entries, "from")));
    }
    return renewers;
}

static const char *format_hours(struct page *page, struct wf_hours hours)
{
    return page_format(page, "%s",
                       wf_hundredths(wf_hours_total(hours),
                                     applications_name("one", "hour-hundredths"),
                                     applications_name("many", "hour-hundredths")));
}

static const char *format_days(struct page *page, wf_date from, wf_date until)
{
    return until > from
               ? page_format_text(page, TEXT_WAITING_DAYS, {"first", staff_day(page, from)},
                                  {"last", staff_day(page, until)})
               : staff_day(page, from);
}

json_t *applications_sum_waiting(struct page *page, const json_t *entries)
{
    struct wf_hours hours = {0};
    wf_date from = 0, until = 0;
    FOR_EACH_IN (entry, entries) {
        wf_hours_add(&hours, wf_hours_of(wf_number_in(entry, "rsc")));
        from = from ? MIN(from, people_int(entry, "from")) : people_int(entry, "from");
        until = MAX(until, people_int(entry, "until"));
    }
    return json_pack("{s:s s:s s:s}", "waiting_amount", format_hours(page, hours), "waiting_days",
                     format_days(page, from, until), "waiting_since", staff_iso(page, from));
}

/* ---- what an answer makes of them ---- */

/* NULL if the entry counts under one of the `periods` that a link to someone on a registry gives the provider; else
 * the reason to show. */
static const char *why_not_linked(struct page *page, const json_t *renewer, const json_t *entry,
                                  const json_t *periods)
{
    FOR_EACH_IN (one, periods) {
        wf_date until = people_int(one, "until");
        struct provider_answer answer = {people_int(one, "category"), people_int(one, "from"),
                                         until ? until : INT32_MAX};
        if (!provider_why_not(page, renewer, entry, &answer))
            return NULL;
    }
    return TEXT_WAITING_LINKED;
}

/* {counted, all, left_out: [{renewer, lost_amount, lost_days, why_lost}]}, which the page keeps.  Without an answer, it is
 * the result of a link to these `periods`. */
static json_t *try_provider(struct page *page, const json_t *renewers,
                            const struct provider_answer *answer, const json_t *periods)
{
    struct wf_hours all = {0}, counted = {0};
    json_t *left_out = json_array();
    FOR_EACH_IN (renewer, renewers) {
        FOR_EACH_IN (entry, json_object_get(renewer, "waiting_entries")) {
            struct wf_hours hours = wf_hours_of(wf_number_in(entry, "rsc"));
            const char *why = answer ? provider_why_not(page, renewer, entry, answer)
                                     : why_not_linked(page, renewer, entry, periods);
            wf_hours_add(&all, hours);
            if (!why) {
                wf_hours_add(&counted, hours);
                continue;
            }
            wf_append(
                left_out,
                json_pack("{s:s s:s s:s s:s}", "renewer", people_name(page, renewer), "lost_amount",
                          format_hours(page, hours), "lost_days",
                          format_days(page, people_int(entry, "from"), people_int(entry, "until")),
                          "why_lost", why));
        }
    }
    return page_keep(page, json_pack("{s:s s:s s:o}", "counted",
                                     wf_hundredths(wf_hours_total(counted), "", ""), "all",
                                     format_hours(page, all), "left_out", left_out));
}

static bool leaves_out(const json_t *result)
{
    return json_array_size(json_object_get(result, "left_out")) > 0;
}

/* What each choice of the form gives with dates that cover all the hours. */
static void add_outlook(struct page *page, json_t *waiting, const json_t *renewers)
{
    struct provider_answer answer = {.until = INT32_MAX};
    /* Both are masks of categories, which begin at 1. `enough` gets those under which all the hours count. Category
     * 0 in an answer stands for a vetted provider. */
    unsigned enough = 0, every = (1u << WF_CATEGORIES) - 2;
    struct wf_buffer names = {0};
    const json_t *vetted = try_provider(page, renewers, &answer, NULL);
    for (answer.category = 1; answer.category < WF_CATEGORIES; answer.category++)
        enough |= (unsigned)!leaves_out(try_provider(page, renewers, &answer, NULL))
                  << answer.category;
    wf_category_format_any(staff_edition(page), enough, TEXT_WAITING_OR, &names);
    const char *all = wf_text_in(vetted, "all");
    wf_put_text(waiting, "if_endorsed",
                page_format_text(page,
                                 enough == every ? TEXT_OUTLOOK_ANY
                                 : enough        ? TEXT_OUTLOOK_SOME
                                                 : TEXT_OUTLOOK_NONE,
                                 {"all", all}, {"endorsements", wf_buffer_string(&names)}));
    wf_put_text(waiting, "if_vetted",
                page_format_text(page, TEXT_OUTLOOK_VETTED,
                                 {"counted", wf_text_in(vetted, "counted")}, {"all", all}));
    wf_buffer_fini(&names);
}

bool applications_add_waiting(struct page *page, json_t *facts, const char *provider)
{
    json_t *renewers = ask_renewers(page, provider), *entries = page_keep(page, json_array());
    if (json_array_size(renewers) == 0)
        return renewers != NULL;
    json_t *lines = json_array();
    FOR_EACH_IN (renewer, renewers) {
        json_t *own = json_object_get(renewer, "waiting_entries");
        json_t *line = applications_sum_waiting(page, own);
        wf_put_text(line, "renewer", people_name(page, renewer));
        wf_append(lines, line);
        (void)json_array_extend(entries, own);
    }
    json_t *waiting = applications_sum_waiting(page, entries);
    wf_put(waiting, "waiting_lines", lines);
    wf_put(waiting, "renewers", json_incref(renewers));
    add_outlook(page, waiting, renewers);
    wf_put(facts, "hours_waiting", waiting);
    return true;
}

void applications_add_link_outlook(struct page *page, json_t *facts, const json_t *periods)
{
    json_t *waiting = json_object_get(facts, "hours_waiting");
    if (!waiting || !periods)
        return;
    const json_t *result = try_provider(page, json_object_get(waiting, "renewers"), NULL, periods);
    wf_put_text(waiting, "if_linked",
                page_format_text(page, TEXT_OUTLOOK_LINKED,
                                 {"counted", wf_text_in(result, "counted")},
                                 {"all", wf_text_in(result, "all")}));
}

void applications_add_if_saved(const struct staff_form *form)
{
    const json_t *waiting = json_object_get(form->facts, "hours_waiting");
    if (staff_form_is(form, "confirm"))
        wf_put_text(form->facts, "if_saved", wf_text_in(waiting, "if_endorsed"));
    else if (staff_form_is(form, "vet-person"))
        wf_put_text(form->facts, "if_saved", wf_text_in(waiting, "if_vetted"));
    else if (staff_form_is(form, "link"))
        wf_put_text(form->facts, "if_saved", wf_text_in(waiting, "if_linked"));
}

/* Asks for a confirmation if hours would be left out.  A yes holds only for this answer (`answer_key`) and result. */
static void ask_about(struct staff_form *form, const struct staff_row *row, const char *answer_key,
                      json_t *result)
{
    struct page *page = form->page;
    const char *counted = wf_text_in(result, "counted"), *all = wf_text_in(result, "all");
    wf_put_text(form->facts, "waiting_done",
                page_format_text(page, TEXT_WAITING_DONE, {"counted", counted}, {"all", all}));
    if (!leaves_out(result))
        return;
    page_ask_sure(page, row->field,
                  page_format(page, "%s/%s/%zu", answer_key, counted,
                              json_array_size(json_object_get(result, "left_out"))),
                  page_format_text(page, TEXT_WAITING_ASK, {"counted", counted}, {"all", all}),
                  TEXT_WAITING_YES);
    json_t *question = json_copy(result);
    wf_put_text(question, "key", row->field);
    wf_put_text(question, "problem", page_error_of(page, row->field));
    wf_put(form->facts, "asks_result", question);
}

static void read_link(struct staff_form *form, const struct staff_row *row, const json_t *renewers)
{
    const char *id = wf_text_in(form->data, "endorsedId");
    if (!id[0])
        return;
    const json_t *named = applications_ask_list(
        form->page, json_pack("{s:s s:s s:s s:O*}", "view", "endorsed", "named",
                              wf_text_in(form->facts, "named_id"), "candidate", id, "involved",
                              json_object_get(form->facts, "involved")));
    if (named)
        ask_about(form, row, id,
                  try_provider(form->page, renewers, NULL,
                               json_object_get(json_object_get(named, "candidate"), "periods")));
}

static void read_period(struct staff_form *form, const struct staff_row *row,
                        const json_t *renewers)
{
    const char *category = wf_text_in(form->data, "category"),
               *until = wf_text_in(form->data, "untilOn");
    struct provider_answer answer = {category[0] ? wf_category_find(category) : 0,
                                     .until = INT32_MAX};
    if ((!answer.category && !strcmp(row->source, "endorsed")) ||
        !wf_date_parse(wf_text_in(form->data, "fromOn"), &answer.from) ||
        (until[0] && !wf_date_parse(until, &answer.until)) || answer.until < answer.from)
        return;
    ask_about(form, row, page_format(form->page, "%s/%d/%s", category, (int)answer.from, until),
              try_provider(form->page, renewers, &answer, NULL));
}

static void read_result(struct staff_form *form, const struct staff_row *row)
{
    const json_t *renewers =
        json_object_get(json_object_get(form->facts, "hours_waiting"), "renewers");
    if (renewers && strcmp(row->source, "linked") == 0)
        read_link(form, row, renewers);
    else if (renewers)
        read_period(form, row, renewers);
}

const struct staff_field waiting_field = {.read = read_result};

/* The models of the pages on which people renew. */
#include "renew_visit.h"

#include "wf_category_names.h"
#include "wf_locale.h"

#include "renew_texts.def"

static const json_t *need_of(const struct renew_visit *visit, const char *requirement)
{
    return json_object_get(json_object_get(visit->standing, "needs"), requirement);
}

bool renew_lacks(const struct renew_visit *visit, const char *requirement)
{
    const json_t *need = need_of(visit, requirement);
    return wf_number_in(need, "have") < wf_number_in(need, "needed");
}

static bool is_open(const struct renew_visit *visit)
{
    return wf_flag_in(visit->standing, "isOwing") || wf_flag_in(visit->standing, "isReturn");
}

bool renew_can_send(const struct renew_visit *visit)
{
    return is_open(visit) &&
           (wf_flag_in(visit->standing, "lacksForm") || renew_lacks(visit, "code-of-ethics") ||
            renew_lacks(visit, "no-sanction"));
}

bool renew_can_remove(const struct renew_visit *visit, const json_t *entry)
{
    int64_t from = wf_number_in(visit->standing, "hoursFrom");
    return from != 0 && wf_number_in(entry, "from") >= from &&
           g_str_has_prefix(wf_text_in(entry, "id"), RENEW_OWN);
}

static void put_day(const struct renew_visit *visit, json_t *model, const char *name, int64_t date)
{
    wf_put_text(model, name, date != 0 ? wf_day(visit->frame.locale, (wf_date)date) : "");
}

static void put_typed(const struct renew_visit *visit, json_t *model, const char *field)
{
    wf_put_text(model, field, visit->is_post ? renew_field(visit, field) : "");
}

/* ---- what is owed ---- */

static void put_need(const struct renew_visit *visit, json_t *model, const char *name,
                     const char *requirement)
{
    const json_t *need = need_of(visit, requirement);
    int64_t missing = wf_number_in(need, "needed") - wf_number_in(need, "have");
    const char *currency = gateway_edition(visit->gateway, visit->association)->currency;
    if (need)
        wf_put(model, name,
               json_pack("{s:b s:s}", "is_met", missing <= 0, "amount",
                         missing > 0 ? wf_money(visit->frame.locale, currency, missing) : ""));
}

static void put_hours_needed(const struct renew_visit *visit, json_t *model)
{
    const struct wf_value rules[] = {{"training", TEXT_RENEW_ALL_TRAINING},
                                     {"training-diversity", import_topic_name(IMPORT_DIVERSITY)},
                                     {"training-giving-rsc", import_topic_name(IMPORT_PROVIDING)},
                                     {"rsc", import_topic_name(IMPORT_SUPERVISION)},
                                     {"rsc-months", TEXT_RENEW_MONTHS}};
    json_t *rows = json_array();
    bool is_short = false;
    for (size_t i = 0; i < G_N_ELEMENTS(rules); i++) {
        const json_t *need = need_of(visit, rules[i].name);
        bool is_hours = strcmp(wf_text_in(need, "unit"), "hour-hundredths") == 0;
        int64_t scale = is_hours ? 1 : 100;
        int64_t have = MIN(wf_number_in(need, "have"), wf_number_in(need, "needed"));
        is_short |= renew_lacks(visit, rules[i].name);
        if (need)
            (void)json_array_append_new(
                rows,
                json_pack("{s:s s:s s:s s:b}", "label", wf_in(visit->frame.locale, rules[i].value),
                          "have", wf_hundredths(scale * have, "", ""), "needed",
                          wf_hundredths(scale * wf_number_in(need, "needed"), "", ""), "is_met",
                          !renew_lacks(visit, rules[i].name)));
    }
    wf_put(model, "hours_needed", rows);
    wf_put_flag(model, "is_short", is_short && !wf_flag_in(visit->standing, "isAttested"));
}

static json_t *entry_model(const struct renew_visit *visit, const json_t *entry)
{
    const char *locale = visit->frame.locale, *id = wf_text_in(entry, "id");
    enum import_topic topic =
        import_topic_of((int32_t)wf_number_in(entry, "topic"), wf_flag_in(entry, "peer"),
                        wf_flag_in(entry, "reviewing"));
    const json_t *not_counted = json_object_get(json_object_get(visit->standing, "notCounted"), id);
    const char *doubt = wf_text_in(not_counted, "text");
    int64_t counted = wf_number_in(not_counted, "counted");
    int64_t from = wf_number_in(entry, "from"), until = wf_number_in(entry, "until");
    json_t *model = json_pack(
        "{s:s s:s s:s s:b}", "id", id, "label", wf_in(locale, import_topic_name(topic)),
        "supervisor", wf_text_in(entry, "provider"), "can_remove", renew_can_remove(visit, entry));
    wf_put_text(model, "amount",
                wf_hundredths(wf_number_in(entry, "training") + wf_number_in(entry, "rsc"),
                              wf_in(locale, TEXT_RENEW_HOUR), wf_in(locale, TEXT_RENEW_HOURS)));
    wf_put_text(model, "doubt", doubt[0] ? wf_in(locale, doubt) : "");
    wf_put_text(model, "counted",
                counted > 0 ? wf_hundredths(counted, wf_in(locale, TEXT_RENEW_HOUR),
                                            wf_in(locale, TEXT_RENEW_HOURS))
                            : "");
    put_day(visit, model, "from", from);
    put_day(visit, model, "until", until > from ? until : 0);
    return model;
}

static void put_entries(const struct renew_visit *visit, json_t *model)
{
    const json_t *hours = json_object_get(visit->person, "hours");
    json_t *entries = json_array();
    for (size_t i = 0; i < json_array_size(hours); i++) {
        if (wf_number_in(json_array_get(hours, i), "until") >=
            wf_number_in(visit->standing, "hoursFrom"))
            (void)json_array_append_new(entries, entry_model(visit, json_array_get(hours, i)));
    }
    int64_t from = wf_number_in(visit->standing, "hoursFrom");
    wf_put_flag(model, "has_period", from != 0 && from <= visit->today);
    wf_put_flag(model, "has_entries", json_array_size(entries) > 0);
    wf_put(model, "entries", entries);
}

static void put_endorsements(const struct renew_visit *visit, json_t *model)
{
    const json_t *held = json_object_get(visit->standing, "endorsements");
    const struct wf_edition *edition = gateway_edition(visit->gateway, visit->association);
    json_t *titles = json_array();
    for (size_t i = 0; i < json_array_size(held); i++) {
        const json_t *one = json_array_get(held, i);
        if (wf_flag_in(one, "isDue") || wf_flag_in(visit->standing, "isReturn"))
            (void)json_array_append_new(
                titles, json_string(wf_category_title(edition, (int)wf_number_in(one, "category"),
                                                      (int)wf_number_in(one, "ageLine"))));
    }
    wf_put(model, "endorsements", titles);
}

static void put_signing(const struct renew_visit *visit, json_t *model)
{
    const struct wf_ethics *code = wf_ethics_of(visit->gateway->ethics, visit->association->id);
    g_auto(GStrv) texts = g_strsplit(code->text, "\n\n", 0);
    json_t *paragraphs = json_array();
    for (char **text = texts; *text; text++)
        (void)json_array_append_new(paragraphs, json_string(*text));
    wf_put(model, "code", paragraphs);
    wf_put_text(model, "version", code->version);
    wf_put_flag(model, "can_send", renew_can_send(visit));
    wf_put_flag(model, "lacks_form", wf_flag_in(visit->standing, "lacksForm"));
    wf_put_flag(model, "lacks_ethics", renew_lacks(visit, "code-of-ethics"));
    wf_put_flag(model, "lacks_statement", renew_lacks(visit, "no-sanction"));
    wf_put_flag(model, "supervises",
                visit->is_post ? renew_field(visit, "supervises")[0] != '\0'
                               : wf_flag_in(visit->standing, "givesRsc"));
    put_typed(visit, model, "ethics");
    put_typed(visit, model, "statement");
    put_typed(visit, model, "truth");
}

static void put_dates(const struct renew_visit *visit, json_t *model)
{
    int64_t due = wf_number_in(visit->standing, "due"),
            opens = wf_number_in(visit->standing, "opensOn");
    put_day(visit, model, "due", due);
    put_day(visit, model, "late_until",
            due < visit->today ? wf_number_in(visit->standing, "lastDay") : 0);
    put_day(visit, model, "opens", opens > visit->today ? opens : 0);
    put_day(visit, model, "hours_from", wf_number_in(visit->standing, "hoursFrom"));
    put_day(visit, model, "member_through", wf_number_in(visit->standing, "memberThrough"));
}

void renew_show_overview(struct renew_visit *visit)
{
    if (!visit->standing || !visit->association) {
        renew_send(visit, "message.html",
                   gateway_message(&visit->frame, TEXT_RENEW_TITLE, TEXT_RENEW_RELOAD, NULL));
        return;
    }
    g_autofree char *done = g_strconcat("done_", renew_field(visit, "done"), NULL);
    json_t *model =
        json_pack("{s:s s:b s:b s:b s:b}", "name", wf_text_in(visit->person, "name"), "is_open",
                  is_open(visit), "is_return", wf_flag_in(visit->standing, "isReturn"),
                  "is_attested", wf_flag_in(visit->standing, "isAttested"), done, true);
    wf_put_flag(model, "is_paused", wf_flag_in(visit->standing, "isPaused"));
    wf_put_flag(model, "signature_waits", wf_number_in(visit->standing, "doubtedSince") != 0);
    put_dates(visit, model);
    put_endorsements(visit, model);
    put_hours_needed(visit, model);
    put_entries(visit, model);
    put_signing(visit, model);
    put_need(visit, model, "fee", "renewal-fee");
    put_need(visit, model, "membership", "membership");
    put_need(visit, model, "audit", "audit");
    wf_put_flag(model, "has_confirmations",
                need_of(visit, "renewal-fee") || need_of(visit, "membership") ||
                    need_of(visit, "audit"));
    renew_send(visit, "renew.html", model);
}

/* ---- the other forms, which need no owner to be drawn ---- */

void renew_show_hours(struct renew_visit *visit)
{
    static const char *const fields[] = {"amount", "from", "until", "supervisor"};
    g_autofree char *fresh = g_uuid_string_random();
    json_t *topics = json_array();
    for (enum import_topic topic = IMPORT_TRAINING; topic < IMPORT_TOPIC_COUNT; topic++) {
        const char *name = import_topic_name(topic);
        (void)json_array_append_new(topics,
                                    json_pack("{s:s s:s s:b s:b}", "value", name, "label",
                                              wf_in(visit->frame.locale, name), "is_chosen",
                                              strcmp(name, renew_field(visit, "topic")) == 0,
                                              "is_training", topic < IMPORT_SUPERVISION));
    }
    json_t *model = json_pack("{s:o s:s}", "topics", topics, "form",
                              visit->is_post ? renew_field(visit, "form") : fresh);
    for (size_t i = 0; i < G_N_ELEMENTS(fields); i++)
        put_typed(visit, model, fields[i]);
    put_dates(visit, model);
    renew_send(visit, "renew_hours.html", model);
}

void renew_show_request(struct renew_visit *visit)
{
    const struct wf_policy_book *book = visit->gateway->policies;
    json_t *associations = json_array();
    for (int32_t i = 0; i < book->count; i++) {
        const struct wf_association *one = &book->associations[i];
        (void)json_array_append_new(
            associations, json_pack("{s:s s:s s:b}", "id", one->id, "name", one->name, "is_chosen",
                                    one == visit->association || book->count == 1));
    }
    json_t *model = json_pack("{s:o s:b s:b s:b}", "associations", associations, "is_unknown",
                              visit->status == 404, "has_ended", visit->status == 410, "is_sent",
                              strcmp(renew_field(visit, "done"), "link") == 0);
    put_typed(visit, model, "email");
    visit->frame.quiet = visit->path[0] != '\0';
    renew_send(visit, "renew_request.html", model);
}

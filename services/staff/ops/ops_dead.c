/* Operations' page of dead letters, the messages that a program could not apply.  ops_dead_letters() asks each running
 * instance for its own, and the page groups them into one card for each cause.  The exam's letters are confidential,
 * and come only as counts by week.  ops_repair.c has the acts on them. */
#include "ops.h"

static const struct cause {
    const char *code, *heading, *meaning;
} causes[] = {{"damaged", TEXT_DAMAGED, TEXT_DAMAGED_MEANS},
              {"invariant", TEXT_INVARIANT, TEXT_INVARIANT_MEANS},
              {"stray", TEXT_STRAY, TEXT_STRAY_MEANS},
              {"restored", TEXT_RESTORED, TEXT_RESTORED_MEANS},
              {"other", TEXT_OTHER_CAUSE, TEXT_OTHER_CAUSE_MEANS}};

/* ---- one letter in words ---- */

static const struct cause *cause_of(const json_t *letter)
{
    size_t i = 0;
    while (i + 1 < G_N_ELEMENTS(causes) && strcmp(causes[i].code, wf_text_in(letter, "cause")) != 0)
        i++;
    return &causes[i];
}

const char *ops_dead_heading(const json_t *letter)
{
    return cause_of(letter)->heading;
}

/* The key of the letter's card. All damaged records (the first of `causes`) share one, since damage has one cure
 * wherever a record breaks off. Other letters get a card for each cause and detail. */
const char *ops_dead_cause(struct page *page, const json_t *letter)
{
    const struct cause *cause = cause_of(letter);
    return cause == causes
               ? cause->code
               : page_format(page, "%s-%x", cause->code, g_str_hash(wf_text_in(letter, "detail")));
}

static const char *kind_in_words(const char *kind)
{
    static const struct wf_value kinds[] = {{"application", TEXT_APPLICATION},
                                            {"person", TEXT_PERSON},
                                            {"ratings", TEXT_RATINGS},
                                            {"standing", TEXT_ENDORSEMENT},
                                            {"portal", TEXT_PORTAL},
                                            {"endpoint", TEXT_PORTAL},
                                            {"effect", TEXT_EMAIL},
                                            {"recall", TEXT_EMAIL},
                                            {NULL, TEXT_RECORD}};
    return staff_look_up(kinds, kind);
}

/* ---- asking ---- */

static void take_letters(struct page *page, enum wf_service service, const json_t *answer,
                         const char *list, json_t *all)
{
    FOR_EACH_IN (reported, json_object_get(answer, list)) {
        json_t *letter = ops_add_row(all, list);
        const char *from = wf_text_in(reported, "from");
        (void)json_object_update(letter, reported);
        wf_put_text(
            letter, "key",
            page_format(page, "%s.%s", wf_service_name(service), wf_text_in(reported, "id")));
        wf_put_text(letter, "noun", kind_in_words(wf_text_in(reported, "kind")));
        wf_put_text(letter, "message", wf_text_in(reported, "type"));
        wf_put_text(letter, "portal",
                    g_str_has_prefix(from, "portal/") ? from + strlen("portal/") : "");
        wf_put_text(letter, "began", ops_moment(page, wf_number_in(reported, "since")));
        wf_put_text(letter, "until", staff_day_of(page, wf_number_in(reported, "keptUntil")));
    }
}

static void take_cards(struct page *page, enum wf_service service, const json_t *answer,
                       json_t *all)
{
    const char *monday = NULL;
    json_t *count = NULL;
    take_letters(page, service, answer, "letters", all);
    take_letters(page, service, answer, "discarded", all);
    json_object_foreach(json_object_get(answer, "confidential"), monday, count)
    {
        wf_put_more(json_object_get(all, "confidential"), monday, json_integer_value(count));
    }
    wf_put_more(all, "more", wf_number_in(answer, "more"));
    if (wf_number_in(answer, "lastMended") > wf_number_in(all, "lastMended"))
        (void)json_object_set(all, "lastMended", json_object_get(answer, "lastMended"));
}

json_t *ops_dead_letters(struct page *page, const struct wf_health *health, const char *find)
{
    json_t *all = page_keep(page, json_pack("{s:{}}", "confidential"));
    Endorse__V1__DeadCards question = ENDORSE__V1__DEAD_CARDS__INIT;
    struct page_call call = {.message = WF_MESSAGE_DEAD_CARDS,
                             .payload = &question.base,
                             .timeout = OPS_TIMEOUT_MS,
                             .is_optional = true};
    question.find = find;
    for (enum wf_service service = WF_INTAKE; service < WF_GATEWAY; service++) {
        call.to = wf_service_name(service);
        for (call.instance = 0; call.instance < page_instances(page, service); call.instance++) {
            const json_t *answer = wf_health_live_row(health, service, call.instance)
                                       ? page_query(page, &call)->json
                                       : NULL;
            if (answer)
                take_cards(page, service, answer, all);
            else
                wf_put_flag(all, "incomplete", true);
        }
    }
    return all;
}

/* ---- the cards ---- */

static void add_to_card(struct page *page, json_t *card, json_t *letter)
{
    wf_time since = wf_number_in(letter, "since");
    (void)json_object_update(ops_add_row(card, "rows"), letter);
    wf_put_more(card, "count", 1);
    wf_put_more(card, "waiting", wf_number_in(letter, "behind"));
    wf_put_flag(card, "one", wf_number_in(card, "count") == 1);
    if (since && (!json_object_get(card, "first") || since < wf_number_in(card, "first"))) {
        wf_put_number(card, "first", since);
        wf_put_text(card, "first_began", ops_moment(page, since));
    }
}

static json_t *cards_of(struct page *page, const json_t *all)
{
    json_t *cards = page_keep(page, json_array()), *by_cause = page_keep(page, json_object());
    FOR_EACH_IN (letter, json_object_get(all, "letters")) {
        const char *key = ops_dead_cause(page, letter);
        json_t *card = json_object_get(by_cause, key);
        if (!card) {
            card = json_pack("{s:s,s:s,s:s,s:s}", "card", key, "heading", cause_of(letter)->heading,
                             "meaning", cause_of(letter)->meaning, "detail",
                             wf_text_in(letter, "detail"));
            wf_append(cards, card);
            (void)json_object_set(by_cause, key, card);
        }
        add_to_card(page, card, letter);
    }
    return cards;
}

const char *ops_dead_summary(struct page *page, const json_t *all)
{
    size_t count = json_array_size(json_object_get(all, "letters"));
    if (count)
        return page_format_text(
            page, wf_number_in(all, "more") ? TEXT_DEAD_AT_LEAST : TEXT_DEAD_SUMMARY,
            {"messages", wf_counted(count, TEXT_MESSAGE, TEXT_MESSAGES)},
            {"causes", wf_counted(json_array_size(cards_of(page, all)), TEXT_CAUSE, TEXT_CAUSES)});
    if (json_object_size(json_object_get(all, "confidential")))
        return TEXT_DEAD_CONFIDENTIAL;
    return wf_flag_in(all, "incomplete") ? TEXT_NOT_CHECKED : TEXT_NO_DEAD;
}

void ops_dead(struct page *page)
{
    struct wf_health health;
    const char *find = page_field(page, "find");
    ops_look(page, &health);
    json_t *all = ops_dead_letters(page, &health, ops_sought(page)), *model = json_copy(all);
    json_t *cards = cards_of(page, all);
    wf_time last = wf_number_in(all, "lastMended");
    (void)json_object_set(model, "cards", cards);
    wf_put_text(model, "find", find);
    wf_put_text(model, "sought", ops_sought(page));
    wf_put_text(model, "summary",
                *find && !json_array_size(cards) ? TEXT_NO_DEAD_MATCHES
                                                 : ops_dead_summary(page, all));
    wf_put_text(model, "last", last && !json_array_size(cards) ? staff_day_of(page, last) : "");
    wf_put_flag(model, "has_more", wf_number_in(all, "more") > 0);
    wf_put_flag(model, "any_discarded", json_object_get(all, "discarded"));
    if (!*find)
        ops_add_weeks(page, json_object_get(all, "confidential"), model);
    page_show(page, "ops_dead.html", TEXT_DEAD_LETTERS, model);
}

/* A renewal that is sent without a payment or a membership on record has a "notice" for each.  On this page the
 * coordinator answers many notices at once, each on a line of its own.  A yes enters the payment or the membership.  A no
 * refuses the notice, and is offered only where renewal says that it "needsAnswer".  Each answer is a separate act, so
 * those that fail stay on the page while the others are saved. */
#include "people/payment/payment_entry.h"
#include "people/people.h"

#include "notices_texts.def"

static const struct topic {
    const char *name, *member, *about, *what;
    bool is_fee;
} topics[] = {{"paid", "feeNotice", "aboutFee", TEXT_NOTICE_PAYMENT, true},
              {"member", "memberNotice", "aboutMembership", TEXT_NOTICE_MEMBERSHIP, false}};

json_t *people_notice_models(struct page *page, const json_t *person)
{
    json_t *models = json_array();
    for (const struct topic *topic = topics; topic < topics + G_N_ELEMENTS(topics); topic++) {
        const json_t *notice = json_object_get(person, topic->member);
        if (notice)
            wf_append(models, json_pack("{s:s s:s s:s s:b s:b}", "topic", topic->name, "sent_on",
                                        people_day(page, notice, "on"), "what", topic->what,
                                        "needs_answer", wf_flag_in(notice, "needsAnswer"),
                                        "is_unanswered", wf_flag_in(notice, "waits")));
    }
    return models;
}

/* The check that a notice announces is usually dated that day.  Once money has come and was not enough, the rest comes later. */
static int64_t proposed_fee(const json_t *person)
{
    const json_t *notice = json_object_get(person, "feeNotice");
    return wf_number_in(notice, "paidSince") > 0 ? wf_number_in(person, "feeOwed")
                                                 : wf_number_in(notice, "owedThen");
}

void people_propose_from_notices(struct page *page, const json_t *person, json_t *facts)
{
    const json_t *notice = json_object_get(person, "feeNotice");
    bool waits = wf_flag_in(notice, "waits");
    wf_put_text(facts, "paid_on", waits ? "" : staff_iso(page, page->today));
    if (waits && proposed_fee(person) > 0)
        wf_put_text(facts, "owed", wf_hundredths(proposed_fee(person), "", ""));
}

static const char *field_of(struct page *page, const json_t *line, const char *name)
{
    return page_format(page, "%s-%s", name, wf_text_in(line, "key"));
}

static void put_field(struct page *page, json_t *line, const char *name, const char *proposed)
{
    const char *field = field_of(page, line, name);
    wf_put_text(line, name,
                json_object_get(page->web.fields, field) ? page_field(page, field) : proposed);
}

static json_t *line_of(struct page *page, const json_t *person, const struct topic *topic)
{
    const json_t *notice = json_object_get(person, topic->member);
    const char *id = wf_text_in(person, "id");
    int64_t owed = topic->is_fee ? proposed_fee(person) : 0;
    json_t *line = json_pack(
        "{s:s s:s s:s s:s s:s s:b s:I}", "id", id, "name", people_name(page, person), "key",
        page_format(page, "%s-%s", topic->name, id), "about", topic->about, "sent_on",
        people_day(page, notice, "on"), "is_fee", topic->is_fee, "owed", (json_int_t)owed);
    wf_put_text(line, "also_missing", wf_text_in(person, "missing"));
    int64_t paid = wf_number_in(notice, "paidSince");
    wf_put_text(line, "paid_since", paid > 0 ? staff_money(page, paid) : "");
    if (wf_flag_in(notice, "costsMoreNow"))
        wf_put(line, "by_date",
               json_pack("{s:s s:s s:s}", "on_time",
                         staff_money(page, wf_number_in(notice, "owedThen")), "due",
                         people_day(page, person, "due"), "late",
                         staff_money(page, wf_number_in(person, "feeOwed"))));
    put_field(page, line, "answer", "");
    if (!topic->is_fee)
        put_field(page, line, "date", staff_iso(page, people_int(notice, "memberThrough")));
    wf_put_flag(line, "needs_answer", wf_flag_in(notice, "needsAnswer"));
    wf_put_flag(line, "is_yes", staff_is(line, "answer", "yes"));
    wf_put_flag(line, "is_no", staff_is(line, "answer", "no"));
    return line;
}

/* A notice that was settled since the page was drawn has no line, so its answer is not sent. */
static json_t *lines_of(struct page *page, const json_t *people)
{
    json_t *lines = page_keep(page, json_array());
    FOR_EACH_IN (person, people) {
        for (const struct topic *topic = topics; topic < topics + G_N_ELEMENTS(topics); topic++) {
            if (wf_flag_in(json_object_get(person, topic->member), "waits"))
                wf_append(lines, line_of(page, person, topic));
        }
    }
    return lines;
}

static struct payment_fields fields_of(struct page *page, const json_t *line)
{
    /* A line that was sent began with what was owed when it was drawn. */
    const char *seen = page_field(page, field_of(page, line, "owed"));
    int64_t owed = seen[0] ? g_ascii_strtoll(seen, NULL, 10) : wf_required_number(line, "owed");
    struct payment_fields fields =
        payment_line_fields(page, wf_text_in(line, "key"), wf_text_in(line, "name"));
    fields.first_amount = owed > 0 ? page_format(page, "%s", wf_hundredths(owed, "", "")) : "";
    return fields;
}

static void read_payment(struct page *page, json_t *line, json_t *data)
{
    struct payment_entry entry = {.person = wf_text_in(line, "id"),
                                  .id = page->web.form_id,
                                  .kind = ENDORSE__V1__FEE_KIND__FEE_RENEWAL};
    const char *seen = page_field(page, field_of(page, line, "owed"));
    if (payment_read(page, fields_of(page, line), &entry, line))
        payment_put(page, &entry, data);
    if (strcmp(seen, wf_number(wf_required_number(line, "owed"))) != 0)
        page_problem(page, field_of(page, line, "answer"), TEXT_NOTICE_OWED_CHANGED);
}

static void read_membership(struct page *page, const json_t *line, json_t *data)
{
    const char *field = field_of(page, line, "date");
    if (!page_required(page, field, SIZE_MAX, TEXT_NOTICE_MEMBER_DATE)[0])
        return;
    wf_date until = page_date_field(page, field, page_days(page, WF_MEMBERSHIP));
    if (until != WF_NO_DATE)
        wf_put_text(data, "untilOn", staff_iso(page, until));
}

/* Gives a line that is answered the "data" and the "message" of its act. */
static void read_answer(struct page *page, json_t *line)
{
    bool is_fee = wf_flag_in(line, "is_fee");
    if (wf_flag_in(line, "is_no")) {
        wf_put_number(line, "message", WF_MESSAGE_RENEWAL_NOTICE_REFUSED);
        wf_put(line, "data", json_pack("{s:b}", wf_text_in(line, "about"), true));
    } else if (wf_flag_in(line, "is_yes")) {
        json_t *data = json_object();
        wf_put_number(line, "message",
                      is_fee ? WF_MESSAGE_STANDING_FEE_PAID : WF_MESSAGE_MEMBERSHIP_VERIFIED);
        wf_put(line, "data", data);
        if (is_fee)
            read_payment(page, line, data);
        else
            read_membership(page, line, data);
    } else if (is_fee && payment_is_typed(page, fields_of(page, line))) {
        page_problem(page, field_of(page, line, "answer"), TEXT_NOTICE_DATED_ONLY);
    }
}

static void read_and_draw(struct page *page, json_t *line)
{
    if (page->web.is_post)
        read_answer(page, line);
    if (wf_flag_in(line, "is_fee"))
        wf_put_text(line, "payment", payment_draw(page, fields_of(page, line), line));
    wf_put_text(line, "answer_problem", page_error_of(page, field_of(page, line, "answer")));
    wf_put_text(line, "date_problem", page_error_of(page, field_of(page, line, "date")));
    payment_hold_problems(page, line);
}

/* Returns how many answers are saved, which is 0 until all have had their reply. */
static size_t save(struct page *page, json_t *lines)
{
    json_t *answered = page_keep(
        page, THOSE_IN(line, lines, wf_flag_in(line, "is_yes") || wf_flag_in(line, "is_no")));
    size_t saved = 0;
    if (json_array_size(answered) == 0)
        page_problem(page, NULL, TEXT_NOTICE_CHOOSE);
    FOR_EACH_IN (line, lines)
        payment_list_problems(page, line, wf_text_in(line, "name"));
    if (page_has_problems(page))
        return 0;
    staff_record(page,
                 &(struct staff_record_entry){.what = TEXT_RECORD_NOTICES, .people = answered});
    json_t *refused = page_keep(page, json_array());
    FOR_EACH_IN (line, answered) {
        const struct page_answer *answer =
            people_act(page, wf_text_in(line, "id"),
                       (struct page_call){.message = (enum wf_message)wf_number_in(line, "message"),
                                          .data = json_copy(json_object_get(line, "data")),
                                          .number = wf_flag_in(line, "is_fee"),
                                          .is_optional = true});
        wf_put_flag(line, "is_saved", answer->is_ok);
        wf_put_text(line, "refusal",
                    answer->has_come && answer->text[0] ? answer->text : TEXT_NOTICE_UNSAVED);
        saved += answer->is_ok;
        if (!answer->is_ok)
            (void)json_array_append(refused, line);
    }
    if (page_is_waiting(page))
        return 0;
    FOR_EACH_IN (line, refused)
        page_problem(
            page, field_of(page, line, "answer"),
            page_format(page, "%s: %s", wf_text_in(line, "name"), wf_text_in(line, "refusal")));
    return saved;
}

/* Those who need an answer come first, since Today leads here for them. */
static GPtrArray *waiting_people(struct page *page)
{
    g_autoptr(GPtrArray) ids = people_list(page, "noticed");
    g_autoptr(GPtrArray) all = people_list(page, "unconfirmed");
    if (!ids || !all)
        return NULL;
    g_autoptr(GHashTable) first = g_hash_table_new(g_str_hash, g_str_equal);
    for (guint i = 0; i < ids->len; i++)
        (void)g_hash_table_add(first, ids->pdata[i]);
    for (guint i = 0; i < all->len; i++) {
        if (!g_hash_table_contains(first, all->pdata[i]))
            g_ptr_array_add(ids, all->pdata[i]);
    }
    return g_steal_pointer(&ids);
}

void renewal_notices_page(struct page *page)
{
    const char *chosen = page_field(page, "person");
    g_autoptr(GPtrArray) ids = chosen[0] ? g_ptr_array_new() : waiting_people(page);
    if (chosen[0])
        people_split(page, chosen, ids);
    const json_t *people = chosen[0]
                               ? people_rows(page, ids, 0, PEOPLE_BULK_MAX)
                               : people_rows(page, ids, staff_offset(page), staff_page_rows(page));
    if (!people)
        return;
    json_t *lines = lines_of(page, people);
    FOR_EACH_IN (line, lines)
        read_and_draw(page, line);
    size_t saved = page->web.is_post ? save(page, lines) : 0;
    const char *said = page_format_text(
        page, TEXT_NOTICES_SAVED,
        {"answers", wf_counted((int64_t)saved, TEXT_NOTICE_ANSWER_IS, TEXT_NOTICE_ANSWERS_ARE)});
    if (page_is_waiting(page))
        return;
    if (saved > 0 && !page_has_problems(page)) {
        page_done(page, page->web.path, said);
        return;
    }
    json_t *model = json_pack(
        "{s:o s:s s:s}", "lines", THOSE_IN(line, lines, !wf_flag_in(line, "is_saved")), "saved",
        saved > 0 ? said : "", "pages", chosen[0] ? "" : staff_pages(page, ids->len));
    wf_put_flag(model, "has_no", ANY_IN(line, lines, wf_flag_in(line, "needs_answer")));
    wf_put_flag(model, "has_early", ANY_IN(line, lines, !wf_flag_in(line, "needs_answer")));
    wf_put(model, "people", people_row_models(page, people));
    page_show(page, "people_notices.html", TEXT_NOTICES, model);
}

/* Settles whose a row of an imported list is, and makes the events that bring it in.  Nothing here asks or sends.
 * import_person_decide() takes intake's matches and the coordinator's answer, and gives the row a person's ID or a
 * question.  A ready row has up to six parts, such as a name and a membership; its "fact" is the endorsement,
 * membership, payment, or hours that the list is about.  import_act_fill() makes the event for one part.
 *
 * The import_hours_* functions serve the forms for one entry of hours, which are read into the same kind of row. */
#include "import_person_and_events.h"

#include "import_reading.h"
#include "wf_json.h"
#include "wf_member.h"
#include "wf_people.h"
#include "wf_text.h"
#include "wf_validate.h"

#include <stdio.h>
#include <string.h>

#include "import_row_texts.def"
#include "import_whose_texts.def"

#define WITH_ADDRESS "+address"

/* ---- words about a row ---- */

static const char *keep(struct import_list *list, const char *text)
{
    return g_string_chunk_insert_const(list->texts, text);
}

static const char *joined(struct import_list *list, const char *first, const char *between,
                          const char *second)
{
    if (!first || !first[0] || !second || !second[0])
        return first && first[0] ? first : second ? second : "";
    g_autofree char *text = g_strconcat(first, between, second, NULL);
    return keep(list, text);
}

void import_offer(struct import_list *list, struct import_row *row, const char *value,
                  const char *label)
{
    row->whose.choices = joined(list, row->whose.choices, "\n", joined(list, value, "\t", label));
}

void import_add_note(struct import_list *list, struct import_row *row, const char *text)
{
    if (text[0])
        row->note = joined(list, row->note, " ", text);
}

void import_share(struct import_list *list, struct import_row *row, const char *what)
{
    row->whose.shared = joined(list, row->whose.shared, " ", keep(list, what));
}

static const char *format_person(struct import_list *list, const char *text, const char *name,
                                 const char *email)
{
    return import_format_text(list, text, {"name", name},
                              {"email", email[0] ? email : TEXT_NO_ADDRESS});
}

const char *import_row_person(struct import_list *list, const struct import_row *row)
{
    return row->whose.name ? format_person(list, TEXT_PERSON_AT, row->whose.name, row->whose.email)
                           : row->id;
}

static bool has_other_address(const struct import_row *row, const char *email)
{
    return wf_email_is_valid(row->email) && !wf_email_is_same(row->email, email);
}

const char *import_row_record(struct import_list *list, const struct import_row *row)
{
    if (row->whose.new_with)
        return import_format_text(list, TEXT_GOES_WITH_ROW,
                                  {"row", wf_number(row->whose.new_with)});
    if (!row->is_there)
        return format_person(list, TEXT_GOES_TO_NEW, "", row->email);
    const char *text =
        import_format_text(list, TEXT_GOES_TO, {"person", import_row_person(list, row)});
    if (row->whose.email && has_other_address(row, row->whose.email))
        text = joined(list, text, " ",
                      import_format_text(list,
                                         import_has_part(row, IMPORT_PART_ADDRESS)
                                             ? TEXT_ADDRESS_TAKEN
                                             : TEXT_ADDRESS_NOT_TAKEN,
                                         {"email", row->email}));
    if (row->whose.name && strcmp(row->whose.name, row->id) == 0)
        text = joined(list, text, " ", TEXT_NAMELESS);
    return joined(list, text, " ", row->whose.has);
}

/* ---- whose row it is ---- */

const char *import_person_answer_in(const struct import_answers *answers,
                                    const struct import_row *row, char id[static WF_ID_MAX + 1])
{
    const char *answer = import_indexed_answer(answers->people, row->number);
    if (!answer || row->payer)
        return NULL;
    size_t length =
        strlen(answer) - (g_str_has_suffix(answer, WITH_ADDRESS) ? strlen(WITH_ADDRESS) : 0);
    (void)g_strlcpy(id, answer, MIN(length, (size_t)WF_ID_MAX) + 1);
    return id;
}

bool import_person_may_be(const struct import_answers *answers, const json_t *person)
{
    return answers->kind != IMPORT_ENDORSEMENTS || wf_flag_in(person, "hasName") ||
           wf_flag_in(person, "hasEmail") || wf_flag_in(person, "hasId") ||
           (wf_flag_in(person, "isAlike") &&
            (!answers->people ||
             g_strcmp0(g_hash_table_lookup(answers->people, "similar"), "new") != 0));
}

/* Asks about a match in another association. It suggests only "new", so that no one takes over a
 * stranger's record by copying the option. */
static void ask_about_stranger(struct import_list *list, struct import_row *row,
                               const struct import_match *match)
{
    g_autofree char *option = g_strdup_printf("--person %u=new", row->number);
    import_list_ask(list, row, "person-known", option,
                    import_format_text(list,
                                       match->has_email ? TEXT_STRANGER_ALIKE : TEXT_STRANGER_NAMED,
                                       {"id", match->similar}, {"whose", match->whose}));
}

static const char *name_of(const char *id, const json_t *person)
{
    return wf_text_in(person, "name")[0] ? wf_text_in(person, "name") : id;
}

/* Whether the row's address may replace `email`. One that is hidden from the association may
 * not. */
static bool can_move(const struct import_row *row, const char *email)
{
    return has_other_address(row, email) && (!email[0] || wf_email_is_valid(email));
}

/* Offers the person as an answer, and returns their name and address for the question's text. */
static const char *offer_person(struct import_list *list, struct import_row *row, const char *id,
                                const json_t *person)
{
    const char *name = name_of(id, person), *email = wf_text_in(person, "email");
    const char *detail = wf_text_in(person, "detail"),
               *shown = email[0] || !detail[0]
                            ? email
                            : import_format_text(list, TEXT_NO_ADDRESS_BUT,
                                                 {"detail", import_short(list, detail, 80)});
    if (wf_flag_in(person, "hasDied"))
        shown =
            import_format_text(list, TEXT_AND_DEAD, {"email", shown[0] ? shown : TEXT_NO_ADDRESS});
    import_offer(
        list, row, id,
        format_person(list,
                      can_move(row, email) && email[0] ? TEXT_SAME_PERSON_KEEPS : TEXT_SAME_PERSON,
                      name, shown));
    if (can_move(row, email))
        import_offer(list, row, joined(list, id, "", WITH_ADDRESS),
                     format_person(list, TEXT_SAME_PERSON_MOVES, name, row->email));
    return format_person(list, TEXT_PERSON_AT, name, shown);
}

/* Offers each likely match and "new" as answers, and returns the names for the question's text. */
static const char *offer_people(struct import_list *list, struct import_row *row,
                                const struct import_answers *answers, json_t *matches)
{
    const char *id = NULL, *people = "";
    const json_t *person = NULL;
    json_object_foreach(matches, id, person)
    {
        if (import_person_may_be(answers, person))
            people = joined(list, people, "; ", offer_person(list, row, id, person));
    }
    import_offer(list, row, "new",
                 answers->kind == IMPORT_ENDORSEMENTS ? TEXT_OTHER_PERSON : TEXT_OTHER_PERSON_OUT);
    return people;
}

static void ask_who(struct import_list *list, struct import_row *row,
                    const struct import_answers *answers, const struct import_match *match)
{
    json_t *matches = json_object_get(match->found, "matches");
    g_autoptr(GString) option = g_string_new(NULL);
    g_string_printf(option, "--person %u=%s (or ", row->number, match->similar);
    if (can_move(row, wf_text_in(json_object_get(matches, match->similar), "email")))
        g_string_append_printf(option, "%u=%s" WITH_ADDRESS ", or ", row->number, match->similar);
    g_string_append_printf(option, "%u=new)", row->number);
    /* Chooses the wording. Each case below overrides those above it. */
    const char *question = match->has_name ? TEXT_KNOWN_NAME : TEXT_KNOWN_EMAIL;
    if (match->has_name == match->has_email)
        question = match->has_name ? TEXT_KNOWN : TEXT_KNOWN_ALIKE;
    if (wf_flag_in(json_object_get(matches, match->similar), "isRenamed"))
        question = TEXT_KNOWN_RENAMED;
    if (match->has_name && import_is_name_only(row) &&
        !wf_text_in(json_object_get(matches, match->similar), "email")[0])
        question = TEXT_KNOWN_NAME_ONLY;
    if (match->has_other_number && !row->category &&
        (match->has_name ? !row->email[0] : !row->name[0]))
        question = TEXT_KNOWN_OTHER_ID;
    if (match->is_one_of_several && (match->has_name || match->has_email))
        question = TEXT_KNOWN_SEVERAL;
    if (match->is_id_taken)
        question = TEXT_KNOWN_ID;
    import_list_ask(list, row, "person-known", option->str,
                    import_format_text(list, TEXT_KNOWN_ARE, {"question", question},
                                       {"people", offer_people(list, row, answers, matches)}));
}

/* Asks who is meant if the row's ID has found a record, but its email address is not that record's. */
static void ask_about_address(struct import_list *list, struct import_row *row,
                              const struct import_match *match)
{
    json_t *matches = json_object_get(match->found, "matches");
    const json_t *own = json_object_get(matches, row->id);
    bool is_anothers = match->has_email && !match->whose && g_strcmp0(match->similar, row->id) != 0;
    if (!own || wf_flag_in(own, "hasEmail") || !has_other_address(row, wf_text_in(own, "email")))
        return;
    if (!is_anothers && !(match->asks_address && wf_email_is_valid(wf_text_in(own, "email"))))
        return;
    const char *person = offer_person(list, row, row->id, own);
    const char *other = is_anothers ? offer_person(list, row, match->similar,
                                                   json_object_get(matches, match->similar))
                                    : "";
    import_offer(list, row, "new", row->category ? TEXT_OTHER_PERSON : TEXT_OTHER_PERSON_OUT);
    g_autofree char *option = g_strdup_printf(
        "--person %u=%s (or %u=%s%s, or %u=new)", row->number, row->id, row->number,
        is_anothers ? match->similar : row->id, is_anothers ? "" : WITH_ADDRESS, row->number);
    import_list_ask(list, row, "person-known", option,
                    import_format_text(list,
                                       is_anothers ? TEXT_ADDRESS_OF_ANOTHER : TEXT_OTHER_ADDRESS,
                                       {"person", person}, {"other", other}));
}

static void note_record(struct import_list *list, struct import_row *row, const json_t *found)
{
    const json_t *person = json_object_get(json_object_get(found, "matches"), row->id);
    if (!person && strcmp(wf_text_in(found, "id"), row->id) == 0)
        person = found;
    if (!row->is_there || !json_object_get(person, "name"))
        return;
    row->whose.name = keep(list, name_of(row->id, person));
    row->whose.email = keep(list, wf_text_in(person, "email"));
    row->whose.has_died = wf_flag_in(person, "hasDied");
    if (row->whose.has_died)
        import_add_note(list, row, TEXT_HAS_DIED);
    if (wf_flag_in(person, "isApplying"))
        import_add_note(list, row, TEXT_IS_APPLYING);
}

void import_person_decide(struct import_list *list, struct import_row *row,
                          const struct import_answers *answers, const struct import_match *match)
{
    const char *answer = import_person_answer(answers, row);
    bool is_answered_new = answer && strcmp(answer, "new") == 0;
    if ((row->name[0] || answers->kind == IMPORT_ENDORSEMENTS) &&
        !wf_text_is_clean(row->name, strlen(row->name), WF_NAME_MAX))
        import_leave_out(row, TEXT_OUT_BAD_NAME);
    if (answer && !is_answered_new) {
        (void)g_strlcpy(row->id, answer, sizeof row->id);
        row->is_known = row->is_there = match->is_answer_there;
        note_record(list, row, match->found);
        row->whose.takes_address =
            g_str_has_suffix(import_indexed_answer(answers->people, row->number), WITH_ADDRESS) &&
            row->whose.email && can_move(row, row->whose.email);
        if (row->is_known)
            return;
        (void)offer_people(list, row, answers, json_object_get(match->found, "matches"));
        import_list_ask(list, row, "person-unknown", TEXT_OTHER_ID,
                        import_format_text(list, TEXT_NO_PERSON, {"id", answer}));
        return;
    }
    /* The ID comes from the list or from an earlier import of this row.  Sending it again changes nothing. */
    (void)g_strlcpy(row->id, match->id, sizeof row->id);
    const json_t *own = json_object_get(json_object_get(match->found, "matches"), row->id);
    /* Doubt a derived ID if it came from a name alone and may be a namesake's, or if someone else
     * has the ID that the row gives. */
    bool is_in_doubt = match->similar && !is_answered_new &&
                       !wf_flag_in(match->found, "isOfNumber") &&
                       ((import_is_name_only(row) && wf_flag_in(own, "isInDoubt")) ||
                        (match->is_id_taken && !wf_flag_in(own, "hasId")));
    row->is_there = match->is_there && !is_in_doubt;
    note_record(list, row, match->found);
    if (row->is_there && !row->is_left_out && !is_answered_new)
        ask_about_address(list, row, match);
    /* Ask about namesakes in the list only if the row has no record yet, which would settle it. */
    if (!row->is_there && row->namesakes[0]) {
        import_ask_namesakes(list, row);
        return;
    }
    if (is_answered_new || row->is_there || !match->similar)
        return;
    if (match->whose)
        ask_about_stranger(list, row, match);
    else
        ask_who(list, row, answers, match);
}

GPtrArray *import_ready_rows(const struct import_list *list)
{
    GPtrArray *ready = g_ptr_array_new();
    for (guint i = 0; i < list->rows->len; i++) {
        if (import_has_part(import_row_at(list, i), IMPORT_PART_FACT))
            g_ptr_array_add(ready, import_row_at(list, i));
    }
    return ready;
}

const char *import_row_note(struct import_list *list, const struct import_row *row)
{
    if (!*row->given_id || strcmp(row->given_id, row->id) == 0 || !row->category)
        return row->note ? row->note : "";
    return joined(
        list, row->note, " ",
        import_format_text(list, TEXT_OTHER_NUMBER, {"number", row->given_id}, {"id", row->id}));
}

static void free_rows(void *rows)
{
    g_ptr_array_unref(rows);
}

void import_judge_overlaps(struct import_list *list)
{
    g_autoptr(GHashTable) pairs = g_hash_table_new_full(g_str_hash, g_str_equal, g_free, free_rows);
    for (guint i = 0; i < list->rows->len; i++) {
        struct import_row *row = import_row_at(list, i);
        if (row->topic < IMPORT_SUPERVISION || !row->provider_id[0] ||
            !import_has_part(row, IMPORT_PART_FACT))
            continue;
        g_autofree char *pair = g_strconcat(row->id, " ", row->provider_id, NULL);
        GPtrArray *earlier = g_hash_table_lookup(pairs, pair);
        if (!earlier)
            (void)g_hash_table_insert(pairs, g_strdup(pair), earlier = g_ptr_array_new());
        for (guint k = 0; k < earlier->len && !row->is_left_out; k++) {
            const struct import_row *other = earlier->pdata[k];
            if (other->on <= row->until && row->on <= other->until)
                import_leave_out(row, import_format_text(list, TEXT_OUT_OVERLAPS,
                                                         {"row", wf_number(other->number)}));
        }
        if (!row->is_left_out)
            g_ptr_array_add(earlier, row);
    }
}

void import_format_left_behind(struct import_list *list, struct import_row *row,
                               const char *way_back)
{
    g_autofree char *why = g_strconcat(row->why, g_str_has_suffix(row->why, ".") ? " " : ". ",
                                       import_format_text(list, TEXT_LEFT_BEHIND, {"id", row->id}),
                                       " ", way_back, NULL);
    row->why = g_string_chunk_insert(list->texts, why);
}

bool import_hours_hide_supervisor(const json_t *entry)
{
    return wf_number_in(entry, "rsc") > 0 && wf_text_in(entry, "providerId")[0] &&
           !wf_text_in(entry, "provider")[0];
}

json_t *import_hours_typed(const json_t *entry)
{
    int64_t training = wf_number_in(entry, "training"), rsc = wf_number_in(entry, "rsc");
    wf_date from = (wf_date)wf_number_in(entry, "from"),
            until = (wf_date)wf_number_in(entry, "until");
    char amount[32];
    if (!entry || (training > 0 && rsc > 0))
        return NULL;
    (void)g_snprintf(amount, sizeof amount, "%.10g", (double)(training + rsc) / 100);
    return json_pack("{s:s s:s s:o s:o s:s}", "topic",
                     import_topic_name(import_topic_of((int32_t)wf_number_in(entry, "topic"),
                                                       wf_flag_in(entry, "peer"),
                                                       wf_flag_in(entry, "reviewing"))),
                     "amount", amount, "from", json_date(from), "until",
                     until > from ? json_date(until) : json_string(""), "supervisor",
                     wf_text_in(entry, "provider"));
}

void import_hours_event(const ProtobufCMessage *figures, const json_t *entry, json_t *data)
{
    (void)json_object_update_new(data, wf_json_write(figures));
    if (!entry)
        return;
    wf_put_flag(data, "replaces", true);
    wf_put(data, "providerName", json_incref(json_object_get(entry, "providerName")));
    wf_put(data, "competencies", json_incref(json_object_get(entry, "competencies")));
}

/* `sum` is the checksum that hours_known() in renewal's standing_shown.c makes of an entry. Only the newest entry
 * (the first) counts as lagging when renewal does not know it. */
bool import_hours_lag(const json_t *hours, const json_t *known)
{
    for (size_t i = 0; i < json_array_size(hours); i++) {
        const json_t *one = json_array_get(hours, i),
                     *sum = json_object_get(known, wf_text_in(one, "id"));
        if (!sum ? i == 0
                 : wf_flag_in(one, "isEdited") &&
                       json_integer_value(sum) !=
                           wf_number_in(one, "training") + wf_number_in(one, "rsc") +
                               wf_number_in(one, "from") + wf_number_in(one, "until") +
                               wf_number_in(one, "topic"))
            return true;
    }
    return false;
}

bool import_has_part(const struct import_row *row, enum import_part part)
{
    if (row->questions || row->is_left_out)
        return false;
    if (part == IMPORT_PART_NAME)
        return !row->is_known;
    if (part == IMPORT_PART_ADDRESS)
        return row->whose.takes_address || (!row->is_known && *row->email);
    if (part == IMPORT_PART_CONTACT)
        return row->whose.takes_contact;
    if (part == IMPORT_PART_LISTING)
        return row->whose.takes_listing;
    return part == IMPORT_PART_FACT || row->whose.takes_membership;
}

bool import_brings_more(const struct import_row *row)
{
    return row->whose.takes_address || row->whose.takes_contact || row->whose.takes_membership ||
           row->whose.takes_listing;
}

static char *day_or_none(wf_date day, char text[static WF_DATE_TEXT])
{
    wf_date_format(day ? day : WF_NO_DATE, text);
    return text;
}

static void fill_standing(struct import_act *act, const struct import_row *row,
                          const struct import_terms *terms)
{
    Endorse__V1__StandingImported *standing = &act->payload.standing;
    endorse__v1__standing_imported__init(standing);
    act->message = WF_MESSAGE_STANDING_IMPORTED;
    wf_date_format(row->endorsed, act->on);
    standing->association = terms->association;
    standing->category = (Endorse__V1__Category)row->category;
    standing->age_line = (Endorse__V1__AgeLine)row->age_line;
    standing->endorsed_on = act->on;
    standing->endorsed_on_assumed = row->is_start_assumed;
    standing->renewed_until_on = day_or_none(row->until, act->until);
    standing->leave_until_on = day_or_none(row->leave_until, act->leave_until);
    standing->reinstated_on = day_or_none(row->reinstated, act->reinstated);
    standing->unlisted = row->is_unlisted;
    standing->import_id = terms->import_id;
    if (row->standing != IMPORT_ACTIVE)
        standing->status =
            row->standing == IMPORT_EMERITUS   ? ENDORSE__V1__IMPORTED_STATUS__IMPORTED_EMERITUS
            : row->standing == IMPORT_ON_LEAVE ? ENDORSE__V1__IMPORTED_STATUS__IMPORTED_ON_LEAVE
                                               : ENDORSE__V1__IMPORTED_STATUS__IMPORTED_LAPSED;
    else if (row->is_renewing)
        standing->status = ENDORSE__V1__IMPORTED_STATUS__IMPORTED_RENEWING;
}

/* A verification can only extend a membership, so shortening one is sent as an expiration. */
static void fill_membership(struct import_act *act, const struct import_row *row,
                            const struct import_terms *terms)
{
    if (row->whose.shortens_membership) {
        endorse__v1__membership_expired__init(&act->payload.expiration);
        act->message = WF_MESSAGE_MEMBERSHIP_EXPIRED;
        wf_date_format(row->until + 1, act->until);
        act->payload.expiration.association = terms->association;
        act->payload.expiration.expired_on = act->until;
        return;
    }
    endorse__v1__membership_verified__init(&act->payload.membership);
    act->message = WF_MESSAGE_MEMBERSHIP_VERIFIED;
    act->payload.membership.association = terms->association;
    act->payload.membership.until_on = act->until;
    if (row->whose.bought) {
        wf_date_format(row->whose.bought, act->on);
        act->payload.membership.bought_on = act->on;
    }
}

static void fill_fee(struct import_act *act, const struct import_row *row,
                     const struct import_terms *terms)
{
    Endorse__V1__FeePaid *fee = &act->payload.fee;
    endorse__v1__fee_paid__init(fee);
    if (row->whose.application) {
        act->message = WF_MESSAGE_FEE_PAID;
        act->kind = "application";
        act->to = row->whose.application;
    } else {
        act->message = WF_MESSAGE_STANDING_FEE_PAID;
        fee->association = terms->association;
    }
    fee->payment_id = act->id;
    fee->kind = (Endorse__V1__FeeKind)row->whose.fee_kind;
    fee->amount_minor = row->hundredths;
    fee->currency = terms->currency;
    fee->paid_on = act->on;
    fee->for_earlier = row->is_for_earlier;
    fee->method = (Endorse__V1__PaymentMethod)row->method;
    fee->set_aside_minor = row->set_aside;
    /* The title becomes the payment's reference only if it is a check's number. */
    if ((row->has_check_number || (row->method == ENDORSE__V1__PAYMENT_METHOD__METHOD_CHECK &&
                                   strpbrk(row->title, "0123456789"))) &&
        row->title[0] && wf_typed_check_number(row->title, NULL).verdict != WF_TYPED_PROBLEM)
        fee->reference = row->title;
}

/* Copies the title, truncated and with spaces for its control characters, so that it cannot get the hours refused. */
static void fill_title(struct import_act *act, const char *cell)
{
    size_t length = 0;
    for (const char *at = cell; at && *at; at = g_utf8_next_char(at)) {
        size_t size = (size_t)(g_utf8_next_char(at) - at);
        if (strnlen(at, size) < size || length + size >= sizeof act->title)
            break;
        bool is_readable = wf_text_is_readable(at, size, false);
        memcpy(act->title + length, is_readable ? at : " ", is_readable ? size : 1);
        length += is_readable ? size : 1;
    }
    act->title[length] = '\0';
    act->payload.hours.title = g_strstrip(act->title);
}

static void fill_hours(struct import_act *act, const struct import_row *row,
                       const struct import_terms *terms)
{
    static const Endorse__V1__TrainingTopic topics[IMPORT_TOPIC_COUNT] = {
        [IMPORT_TRAINING] = ENDORSE__V1__TRAINING_TOPIC__TRAINING_IMH,
        [IMPORT_DIVERSITY] = ENDORSE__V1__TRAINING_TOPIC__TRAINING_DEI,
        [IMPORT_PROVIDING] = ENDORSE__V1__TRAINING_TOPIC__TRAINING_GIVING_RSC,
        [IMPORT_REVIEWING] = ENDORSE__V1__TRAINING_TOPIC__TRAINING_IMH};
    Endorse__V1__ActivityAdded *hours = &act->payload.hours;
    (void)terms;
    endorse__v1__activity_added__init(hours);
    act->message = WF_MESSAGE_ACTIVITY_ADDED;
    hours->activity_id = act->id;
    fill_title(act, row->title);
    hours->topic = topics[row->topic];
    hours->peer = row->topic == IMPORT_PEER;
    hours->reviewing = row->topic == IMPORT_REVIEWING;
    hours->from_on = act->on;
    hours->until_on = act->until;
    if (row->topic < IMPORT_SUPERVISION) {
        hours->training_hundredths = row->hundredths;
        return;
    }
    hours->rsc_hundredths = row->hundredths;
    hours->provider_id = row->provider_id;
}

void import_act_fill(struct import_act *act, const struct import_row *row, enum import_part part,
                     const struct import_terms *terms)
{
    static void (*const facts[IMPORT_KIND_COUNT])(struct import_act *, const struct import_row *,
                                                  const struct import_terms *) = {
        fill_standing, fill_membership, fill_fee, fill_hours};
    wf_date_format(row->on, act->on);
    wf_date_format(row->until, act->until);
    memcpy(act->id, row->whose.entry, sizeof act->id);
    if (!act->id[0]) /* a form's caller makes its own ID from the facts */
        (void)g_snprintf(act->id, sizeof act->id, "list-%s-%d-%d-%d-0", act->on,
                         (int)(row->until - row->on), (int)row->topic, (int)row->hundredths);
    act->kind = "person";
    act->to = row->id;
    if (part == IMPORT_PART_NAME) {
        endorse__v1__person_name_changed__init(&act->payload.name);
        act->message = WF_MESSAGE_PERSON_NAME_CHANGED;
        act->payload.name.display_name = row->name;
    } else if (part == IMPORT_PART_ADDRESS) {
        endorse__v1__person_address_changed__init(&act->payload.address);
        act->message = WF_MESSAGE_PERSON_ADDRESS_CHANGED;
        act->payload.address.email = row->email;
    } else if (part == IMPORT_PART_CONTACT) {
        endorse__v1__person_contact_changed__init(&act->payload.contact);
        act->message = WF_MESSAGE_PERSON_CONTACT_CHANGED;
        act->payload.contact.association = terms->association;
        act->payload.contact.phone = row->phone;
        act->payload.contact.postal = row->postal;
    } else if (part == IMPORT_PART_LISTING) {
        endorse__v1__registry_chosen__init(&act->payload.listing);
        act->message = WF_MESSAGE_REGISTRY_CHOSEN;
        act->payload.listing.association = terms->association;
        act->payload.listing.choice = ENDORSE__V1__REGISTRY_CHOICE__REGISTRY_UNLISTED;
    } else if (part == IMPORT_PART_MEMBERSHIP) {
        wf_date_format(row->member_until, act->until);
        fill_membership(act, row, terms);
    } else {
        facts[terms->kind](act, row, terms);
    }
}

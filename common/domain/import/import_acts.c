#include "import_acts.h"

#include "wf_people.h"
#include "wf_validate.h"

#include <stdio.h>
#include <string.h>

#include "import_row_texts.def"

const char *import_person_answer(const struct import_answers *answers, const struct import_row *row)
{
    return import_row_answer(answers->people, row->number);
}

/* The option is the safe answer alone, so that no one takes a stranger by copying it. */
static void ask_about_stranger(struct import_list *list, struct import_row *row,
                               const struct import_match *match)
{
    g_autofree char *option = g_strdup_printf("--person %u=new", row->number);
    import_list_ask(list, row, "person-known", option,
                    import_say(list, match->has_email ? TEXT_STRANGER_ALIKE : TEXT_STRANGER_NAMED,
                               {"id", match->similar}, {"whose", match->whose}));
}

void import_person_decide(struct import_list *list, struct import_row *row,
                          const struct import_answers *answers, const struct import_match *match)
{
    const char *answer = import_person_answer(answers, row);
    bool is_new = answer && strcmp(answer, "new") == 0;
    if (!wf_text_is_clean(row->name, strlen(row->name), WF_NAME_MAX))
        import_leave_out(row, TEXT_OUT_BAD_NAME);
    if (answer && !is_new) {
        (void)g_strlcpy(row->id, answer, sizeof row->id);
        row->is_known = row->is_there = match->is_answer_there;
        if (!row->is_known)
            import_list_ask(list, row, "person-unknown", TEXT_OTHER_ID,
                            import_say(list, TEXT_NO_PERSON, {"id", answer}));
        return;
    }
    /* The ID comes from the list or from an earlier import of this row.  Sending it again changes nothing. */
    (void)g_strlcpy(row->id, match->id, sizeof row->id);
    row->is_there = match->is_there;
    if (is_new || row->is_there || !match->similar)
        return;
    if (match->whose) {
        ask_about_stranger(list, row, match);
        return;
    }
    g_autofree char *option =
        g_strdup_printf("--person %u=%s (or %u=new)", row->number, match->similar, row->number);
    const char *partly = match->has_name ? TEXT_KNOWN_NAME : TEXT_KNOWN_EMAIL;
    import_list_ask(list, row, "person-known", option,
                    match->has_name && match->has_email ? TEXT_KNOWN : partly);
}

const char *import_row_note(struct import_list *list, const struct import_row *row)
{
    if (row->note)
        return row->note;
    if (!*row->given_id || strcmp(row->given_id, row->id) == 0)
        return "";
    return import_say(list, TEXT_OTHER_NUMBER, {"number", row->given_id}, {"id", row->id});
}

void import_judge_overlaps(struct import_list *list)
{
    struct import_row *rows = (struct import_row *)(void *)list->rows->data;
    for (struct import_row *row = rows; row < rows + list->rows->len; row++) {
        if (row->topic < IMPORT_SUPERVISION || !row->provider_id[0])
            continue;
        for (const struct import_row *other = rows;
             other < row && import_has_part(row, IMPORT_PART_FACT); other++) {
            if (other->topic >= IMPORT_SUPERVISION && import_has_part(other, IMPORT_PART_FACT) &&
                other->on <= row->until && row->on <= other->until &&
                strcmp(other->id, row->id) == 0 &&
                strcmp(other->provider_id, row->provider_id) == 0)
                import_leave_out(
                    row, import_say(list, TEXT_OUT_OVERLAPS, {"row", wf_number(other->number)}));
        }
    }
}

void import_say_left_behind(struct import_list *list, struct import_row *row, const char *way_back)
{
    g_autofree char *why =
        g_strconcat(row->why, g_str_has_suffix(row->why, ".") ? " " : ". ",
                    import_say(list, TEXT_LEFT_BEHIND, {"id", row->id}), " ", way_back, NULL);
    row->why = g_string_chunk_insert(list->texts, why);
}

/* `faults` are a day's three: none, too early, and in the future. */
static wf_date read_day(const char *text, wf_date earliest, wf_date today, bool faults[static 3])
{
    wf_date day = 0;
    faults[0] = !wf_date_parse(text, &day);
    faults[1] = !faults[0] && day < earliest;
    faults[2] = !faults[0] && !faults[1] && day > today;
    return day;
}

void import_hours_read(struct import_hours *typed, struct import_row *row)
{
    *row = (struct import_row){.topic = import_topic_read(typed->topic),
                               .hundredths = import_hundredths(typed->amount)};
    typed->faults[IMPORT_NO_KIND] = row->topic == IMPORT_NO_TOPIC;
    typed->faults[IMPORT_NO_AMOUNT] = row->hundredths == 0;
    row->on = row->until =
        read_day(typed->from, typed->earliest, typed->today, typed->faults + IMPORT_NO_FROM);
    if (typed->until[0])
        row->until = read_day(typed->until, row->on, typed->today, typed->faults + IMPORT_NO_UNTIL);
    if (row->topic >= IMPORT_SUPERVISION && typed->supervisor[0])
        row->provider = typed->supervisor;
}

bool import_has_part(const struct import_row *row, enum import_part part)
{
    if (row->questions || row->is_left_out)
        return false;
    return part == IMPORT_PART_FACT ||
           (!row->is_known && (part == IMPORT_PART_NAME || *row->email));
}

static void fill_standing(struct import_act *act, const struct import_row *row,
                          const struct import_terms *terms)
{
    Endorse__V1__StandingImported *standing = &act->payload.standing;
    endorse__v1__standing_imported__init(standing);
    act->message = WF_MESSAGE_STANDING_IMPORTED;
    wf_date_format(row->endorsed, act->on);
    standing->association = (char *)terms->association;
    standing->category = (Endorse__V1__Category)row->category;
    standing->age_line = (Endorse__V1__AgeLine)row->age_line;
    standing->endorsed_on = act->on;
    standing->renewed_until_on = act->until;
    standing->import_id = (char *)terms->import_id;
}

static void fill_membership(struct import_act *act, const struct import_row *row,
                            const struct import_terms *terms)
{
    (void)row;
    endorse__v1__membership_verified__init(&act->payload.membership);
    act->message = WF_MESSAGE_MEMBERSHIP_VERIFIED;
    act->payload.membership.association = (char *)terms->association;
    act->payload.membership.until_on = act->until;
}

static void fill_fee(struct import_act *act, const struct import_row *row,
                     const struct import_terms *terms)
{
    Endorse__V1__FeePaid *fee = &act->payload.fee;
    endorse__v1__fee_paid__init(fee);
    act->message = WF_MESSAGE_STANDING_FEE_PAID;
    fee->association = (char *)terms->association;
    fee->payment_id = act->id;
    fee->kind = ENDORSE__V1__FEE_KIND__FEE_RENEWAL;
    fee->amount_minor = row->hundredths;
    fee->currency = (char *)terms->currency;
    fee->paid_on = act->on;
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
    hours->provider_id = (char *)row->provider_id;
}

void import_act_fill(struct import_act *act, const struct import_row *row, enum import_part part,
                     const struct import_terms *terms)
{
    static void (*const facts[IMPORT_KIND_COUNT])(struct import_act *, const struct import_row *,
                                                  const struct import_terms *) = {
        fill_standing, fill_membership, fill_fee, fill_hours};
    wf_date_format(row->on, act->on);
    wf_date_format(row->until, act->until);
    /* Made of the facts, so that a row counts once in whichever file it comes. */
    (void)g_snprintf(act->id, sizeof act->id, "list-%s-%d-%d-%d-%u", act->on,
                     (int)(row->until - row->on), (int)row->topic, (int)row->hundredths,
                     row->ordinal);
    if (part == IMPORT_PART_NAME) {
        endorse__v1__person_name_changed__init(&act->payload.name);
        act->message = WF_MESSAGE_PERSON_NAME_CHANGED;
        act->payload.name.display_name = (char *)row->name;
    } else if (part == IMPORT_PART_ADDRESS) {
        endorse__v1__person_address_changed__init(&act->payload.address);
        act->message = WF_MESSAGE_PERSON_ADDRESS_CHANGED;
        act->payload.address.email = (char *)row->email;
    } else {
        facts[terms->kind](act, row, terms);
    }
}

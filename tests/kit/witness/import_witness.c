/* The witness of imports.  A list has no steps, so it is written down when its test frees it. */
#include "import_list.h"
#include "wf_show.h"
#include "witness.h"

#define NUMBER(member) wf_put_when(json, #member, (int64_t)of->member)
#define TEXT(member) wf_put_optional(json, #member, of->member ? of->member : "")

static json_t *whose_json(const struct import_whose *of)
{
    json_t *json = json_object();
    TEXT(has), TEXT(doubt), TEXT(ending), TEXT(hint), TEXT(choices), TEXT(application),
        TEXT(shared), TEXT(shared_with), TEXT(account), TEXT(renewal_doubt), TEXT(doubt_about),
        TEXT(corrects);
    NUMBER(repeats), NUMBER(new_with), NUMBER(fee_kind), NUMBER(takes_address),
        NUMBER(takes_membership), NUMBER(takes_contact), NUMBER(shortens_membership),
        NUMBER(bought), NUMBER(hours_from), NUMBER(has_died), NUMBER(has_active),
        NUMBER(missed.through), NUMBER(missed.member_by), NUMBER(replaces.endorsed),
        NUMBER(replaces.until);
    return json;
}

static json_t *row_json(const struct import_row *of)
{
    json_t *json = json_object();
    TEXT(why), TEXT(note), TEXT(meant_for), TEXT(payer);
    NUMBER(sibling), NUMBER(same_as), NUMBER(namesakes[0]), NUMBER(asked_with), NUMBER(is_apart),
        NUMBER(is_answered_new), NUMBER(category), NUMBER(age_line), NUMBER(endorsed),
        NUMBER(until), NUMBER(standing), NUMBER(member_until), NUMBER(joined.first),
        NUMBER(joined.last), NUMBER(joined.is_of_term), NUMBER(purpose), NUMBER(fate),
        NUMBER(paid_back_in), NUMBER(mentions_refund), NUMBER(on), NUMBER(hundredths),
        NUMBER(times.from), NUMBER(times.to), NUMBER(topic), NUMBER(mentions_death),
        NUMBER(is_marked_lapsed), NUMBER(is_there), NUMBER(is_known), NUMBER(is_endorsed),
        NUMBER(is_on_record), NUMBER(is_outdated), NUMBER(has_ended), NUMBER(is_left_out),
        NUMBER(questions);
    return json;
}

static json_t *question_json(const struct import_question *of)
{
    json_t *json = json_object();
    TEXT(code), TEXT(text), TEXT(scope);
    wf_put_optional(json, "column", of->cell ? import_column_meaning(of->column) : "");
    wf_put_mark(json, "is_for_all_alike", of->about);
    for (size_t i = 0; i < IMPORT_CHOICES_MAX && of->choices[i].name; i++)
        wf_put_text(json, of->choices[i].name, of->choices[i].value);
    return json;
}

typeof(import_list_free) real_free __asm__("__real_import_list_free"), tell_and_free
    __asm__("__wrap_import_list_free");
void tell_and_free(struct import_list *list)
{
    if (witness_is_on && list->rows) {
        witness_begin("A list.\n");
        for (guint i = 0; i < list->rows->len; i++) {
            witness_result("row", row_json(import_row_at(list, i)));
            witness_result("record", whose_json(&import_row_at(list, i)->whose));
        }
        for (guint i = 0; i < list->questions->len; i++)
            witness_result(
                "asks", question_json(&g_array_index(list->questions, struct import_question, i)));
        for (guint i = 0; i < list->remarks->len; i++)
            witness_view("remarks",
                         json_string(import_format_remark(list, list->remarks->pdata[i])));
    }
    real_free(list);
}

enum wf_service witness_open(void)
{
    return WF_STAFF;
}

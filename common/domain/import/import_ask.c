#include "import_ask.h"

#include "wf_member.h"
#include "wf_people.h"
#include "wf_validate.h"

#include <string.h>

#include "import_row_texts.def"

enum { ROWS_AT_ONCE = 40 };

json_t *import_ask_rows(const struct import_source *source, enum wf_message owner, const char *view,
                        json_t *arguments)
{
    json_auto_t *asked = arguments, *all = json_array();
    const json_t *rows = json_object_get(asked, "rows");
    for (size_t from = 0; from < json_array_size(rows); from += ROWS_AT_ONCE) {
        json_t *some = json_array(), *part = json_copy(asked);
        for (size_t i = from; i < MIN(from + ROWS_AT_ONCE, json_array_size(rows)); i++)
            (void)json_array_append(some, json_array_get(rows, i));
        wf_put(part, "rows", some);
        (void)json_array_extend(
            all, json_object_get(source->ask(source->context, owner, view, part), "rows"));
    }
    return json_array_size(all) == json_array_size(rows) ? json_incref(all) : NULL;
}

/* ---- whose row it is ---- */

static const char *if_clean(const char *text, size_t most)
{
    return wf_text_is_clean(text, strlen(text), most) ? text : "";
}

json_t *import_row_json(const struct import_row *row, const char *id)
{
    return json_pack("{s:s s:s s:s}", "id", if_clean(id, WF_ID_MAX), "name",
                     if_clean(row->name, WF_NAME_MAX), "email", if_clean(row->email, WF_EMAIL_MAX));
}

json_t *import_ask_matches(const struct import_source *source, const struct import_list *list)
{
    json_t *rows = json_array();
    for (guint i = 0; i < list->rows->len; i++) {
        const struct import_row *row = import_row_at(list, i);
        (void)json_array_append_new(rows, import_row_json(row, row->given_id));
    }
    return import_ask_rows(source, WF_MESSAGE_PEOPLE_READ, "match",
                           json_pack("{s:o}", "rows", rows));
}

/* An address says more than a name. */
static int rank_of(bool has_name, bool has_email)
{
    return 2 * has_email + has_name;
}

/* A payment or an entry of hours is for someone on record, so a name that only one person has is enough. */
struct import_match import_match_of(const struct import_answers *answers,
                                    const struct import_row *row, const json_t *found)
{
    json_t *matches = json_object_get(found, "matches");
    const char *answer = import_person_answer(answers, row), *id = NULL;
    bool name_is_enough = answers->kind != IMPORT_ENDORSEMENTS && !row->email[0];
    const json_t *person = NULL;
    struct import_match match = {.id = wf_text_in(found, "id"),
                                 .is_there = wf_flag_in(found, "isThere"),
                                 .is_answer_there = answer && json_object_get(matches, answer)};
    if (name_is_enough && json_object_size(matches) > 1 && strcmp(match.id, row->given_id) != 0)
        match.is_there = false;
    json_object_foreach(matches, id, person)
    {
        bool has_name = wf_flag_in(person, "hasName"), has_email = wf_flag_in(person, "hasEmail");
        if (rank_of(has_name, has_email) <= rank_of(match.has_name, match.has_email))
            continue;
        match.similar = id;
        match.has_name = has_name;
        match.has_email = has_email;
    }
    if (!match.is_there && !answer && match.has_name &&
        (match.has_email || (name_is_enough && json_object_size(matches) == 1))) {
        match.id = match.similar;
        match.is_there = true;
    }
    return match;
}

/* ---- what renewal has ---- */

static void judge_endorsement(struct import_row *row, const json_t *held,
                              const struct wf_association *policy, wf_date today)
{
    for (size_t i = 0; i < json_array_size(held); i++) {
        const json_t *one = json_array_get(held, i);
        if (wf_number_in(one, "category") != row->category ||
            wf_number_in(one, "ageLine") != row->age_line)
            continue;
        int64_t until = wf_number_in(one, "heldUntil");
        bool is_same = wf_number_in(one, "endorsedOn") == row->endorsed;
        row->is_held = is_same && until == row->until;
        if (row->is_held)
            return;
        if (!wf_flag_in(one, "isReplaceable"))
            import_leave_out(row, is_same && until > row->until ? TEXT_OUT_HERE : TEXT_OUT_KNOWN);
    }
    if (policy && row->until < today &&
        wf_policy_grace_end(wf_policy_edition(policy, row->until), row->until) < today)
        import_leave_out(row, TEXT_OUT_OVER);
}

/* A new object by person, or NULL.  A new person has no standing, unless this import has just given them one. */
static json_t *ask_standings(const struct import_source *source, const struct import_list *list,
                             wf_date today)
{
    json_auto_t *all = json_object();
    g_autoptr(GString) ids = g_string_new(NULL);
    bool have_come = true;
    for (guint i = 0, count = 0; i < list->rows->len; i++) {
        const struct import_row *row = import_row_at(list, i);
        if (import_has_part(row, IMPORT_PART_FACT) && (row->is_there || row->until < today)) {
            g_string_append_printf(ids, "%s ", row->id);
            count++;
        }
        if (count == 0 || (count < ROWS_AT_ONCE && i + 1 < list->rows->len))
            continue;
        have_come &=
            json_object_update(all, source->ask(source->context, WF_MESSAGE_RENEWALS_READ, "rows",
                                                json_pack("{s:s}", "ids", ids->str))) == 0;
        (void)g_string_truncate(ids, count = 0);
    }
    return have_come ? json_incref(all) : NULL;
}

bool import_judge_standings(const struct import_source *source,
                            const struct import_answers *answers, struct import_list *list)
{
    json_auto_t *all = ask_standings(source, list, answers->today);
    for (guint i = 0; all && i < list->rows->len; i++) {
        struct import_row *row = import_row_at(list, i);
        const json_t *held = json_object_get(json_object_get(all, row->id), "endorsements");
        row->is_endorsed = json_array_size(held) > 0;
        if (answers->kind == IMPORT_ENDORSEMENTS && import_has_part(row, IMPORT_PART_FACT))
            judge_endorsement(row, held, source->policy, answers->today);
    }
    return all != NULL;
}

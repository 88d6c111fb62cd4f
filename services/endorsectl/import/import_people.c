/* Finds the person of each row. The terminal matches as the workspace does, and then also among the
 * people of other associations, whom only an operator may see. */
#include "import.h"

#include "wf_seal.h"

#include <sodium.h>
#include <string.h>

#include "import_texts.def"

void import_key_name(const struct import_run *run, const char *before, const char *text,
                     size_t bytes, char name[static WF_ID_MAX + 1])
{
    uint8_t digest[32];
    size_t length = g_strlcpy(name, before, WF_ID_MAX + 1);
    WF_ASSERT(length + 2 * bytes <= WF_ID_MAX && bytes <= sizeof digest);
    wf_hmac(run->key, wf_bytes_of(text), digest);
    (void)sodium_bin2hex(name + length, WF_ID_MAX + 1 - length, digest, bytes);
}

/* Derives a person's ID from association, email address, and name, under the terminal's own key.
 * This must not change, so that a list that is imported again finds the same people. */
static void derive_id(const struct import_run *run, struct import_row *row)
{
    char name[300], email[300];
    import_plain(row->name, name, sizeof name);
    import_plain(row->email, email, sizeof email);
    g_autofree char *text = g_strdup_printf("%s\n%s\n%s", run->association, email, name);
    import_key_name(run, "e-", text, 10, row->id);
}

/* Gives the row the ID that it would have as a new person. Returns the question for intake about
 * each ID that the row might get instead. */
static json_t *question_of(const struct import_run *run, const struct import_answers *answers,
                           struct import_row *row, const json_t *found)
{
    struct import_match match = import_match_of(answers, row, found);
    const char *answer = import_person_answer(answers, row);
    if (wf_flag_in(found, "isOfNumber"))
        (void)g_strlcpy(row->id, wf_text_in(found, "id"), sizeof row->id);
    else
        derive_id(run, row);
    json_t *question = import_row_json(row, row->id);
    if (answer && wf_id_is_valid(answer))
        wf_put_text(question, "answer", answer);
    wf_put_flag(question, "seeksNamesake", !match.is_there && !match.similar);
    return question;
}

/* Names the associations that the person belongs to; NULL if that includes the importing one. */
static const char *whose_is(const json_t *person)
{
    if (wf_flag_in(person, "isOwn"))
        return NULL;
    return wf_text_in(person, "others")[0] ? wf_text_in(person, "others") : TEXT_NO_ONES;
}

/* Decides whose row it is. `found` is its match as the workspace would find it. `lookups` is the reply to
 * question_of(), from answer_row() in person_import_ids.c. It describes up to three people:
 *   "id"        the person under the ID that question_of() gave the row
 *   "answer"    the person whom the operator named with --person
 *   "namesake"  someone with the same name at another association */
static void decide(const struct import_answers *answers, struct import_list *list,
                   struct import_row *row, const json_t *found, const json_t *lookups)
{
    const json_t *row_person = json_object_get(lookups, "id"),
                 *answered_person = json_object_get(lookups, "answer"),
                 *namesake = json_object_get(lookups, "namesake");
    struct import_match match = import_match_of(answers, row, found);
    g_autofree char *own_id = g_strdup(row->id);
    /* The row's own ID replaces the match if no one matched, if that ID is in use or was erased, or if the operator
     * answered for this row. */
    if (!match.is_there || wf_flag_in(row_person, "isThere") ||
        wf_flag_in(row_person, "isErased") || import_person_answer(answers, row)) {
        match.id = own_id;
        match.is_there = wf_flag_in(row_person, "isThere");
    }
    if (namesake) {
        match.similar = wf_text_in(namesake, "id");
        match.has_email = wf_flag_in(namesake, "hasEmail");
        match.whose = whose_is(namesake);
    }
    match.is_answer_there = wf_flag_in(answered_person, "isThere");
    import_person_decide(list, row, answers, &match);
    bool has_own_id = strcmp(row->id, own_id) == 0;
    if (wf_flag_in(has_own_id ? row_person : answered_person, "isErased"))
        import_leave_out(row, TEXT_OUT_ERASED);
    if (match.is_answer_there && whose_is(answered_person))
        import_add_note(list, row,
                        import_format_text(list, TEXT_TAKES_STRANGER, {"id", row->id},
                                           {"whose", whose_is(answered_person)}));
    /* A list corrects the name and address of its own people, but only the portal that entered a rater changes theirs. */
    row->is_known |=
        row->is_there &&
        (!has_own_id || (wf_flag_in(row_person, "isOwn") && !wf_flag_in(row_person, "isListed")));
}

int import_people_find(struct import_run *run, const struct import_answers *answers,
                       struct import_list *list)
{
    const struct import_source source = {
        .ask = import_ask, .context = run, .show_progress = import_show_checking};
    /* Other lists create no person, and match only the association's own. */
    if (answers->kind != IMPORT_ENDORSEMENTS)
        return import_judge_people(&source, answers, list) ? 0 : -1;
    json_auto_t *found = import_ask_matches(&source, answers->kind, list);
    if (!found)
        return -1;
    json_t *rows = json_array();
    for (guint i = 0; i < list->rows->len; i++)
        wf_append(rows,
                  question_of(run, answers, import_row_at(list, i), json_array_get(found, i)));
    json_auto_t *lookups =
        import_ask_rows(&source, WF_MESSAGE_NUMBERS_ASKED, "", json_pack("{s:o}", "rows", rows));
    for (guint i = 0; lookups && i < list->rows->len; i++) {
        if (!import_row_at(list, i)->is_left_out)
            decide(answers, list, import_row_at(list, i), json_array_get(found, i),
                   json_array_get(lookups, i));
    }
    return lookups ? 0 : -1;
}

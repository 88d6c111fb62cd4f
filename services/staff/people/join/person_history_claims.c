/* A newcomer's claim to an earlier record, and the records that may be theirs.  Only this association's people are
 * searched, and only its coordinators see what was found. */
#include "people/people.h"

#include "people/people_texts.def"

enum { NAMED_ON_TODAY = 3 };

static void add_found(struct page *page, GPtrArray *ids, const char *how, const char *sought,
                      const char *except)
{
    if (!sought[0] || strlen(sought) > PEOPLE_TYPED_MAX)
        return;
    g_autoptr(GPtrArray) found = people_ids_noting(page, WF_MESSAGE_PEOPLE_READ,
                                                   json_pack("{s:s}", how, sought), &(bool){false});
    for (guint i = 0; found && i < found->len; i++) {
        if (strcmp(found->pdata[i], except) != 0 &&
            !g_ptr_array_find_with_equal_func(ids, found->pdata[i], g_str_equal, NULL))
            g_ptr_array_add(ids, (char *)page_format(page, "%s", (char *)found->pdata[i]));
    }
}

const json_t *person_join_candidates(struct page *page, const json_t *person, const char *typed)
{
    const char *const sought[] = {typed[0] ? typed : wf_text_in(person, "claimedEmail"),
                                  typed[0] ? "" : wf_text_in(person, "claimedName"),
                                  typed[0] ? "" : wf_text_in(person, "name")};
    g_autoptr(GPtrArray) ids = g_ptr_array_new();
    for (size_t i = 0; i < G_N_ELEMENTS(sought); i++) {
        add_found(page, ids, "find", sought[i], wf_text_in(person, "id"));
        add_found(page, ids, "near", sought[i], wf_text_in(person, "id"));
    }
    return page_is_waiting(page) ? NULL : people_rows(page, ids, 0, STAFF_PAGE_ROWS);
}

static const char *claim_in_words(struct page *page, const json_t *person)
{
    const char *name = wf_text_in(person, "claimedName"),
               *email = wf_text_in(person, "claimedEmail");
    return page_format_text(page, name[0] || email[0] ? TEXT_CLAIM_AS : TEXT_CLAIM_PLAIN,
                            {"name", people_name(page, person)},
                            {"earlier", page_join(page, name, ", ", email)});
}

void person_add_history_claim(struct page *page, json_t *model, const json_t *person)
{
    if (wf_flag_in(person, "claimsHistory") && !person_awaits_join(page, wf_text_in(person, "id")))
        wf_put(model, "claim",
               json_pack("{s:s s:s s:s}", "words", claim_in_words(page, person), "claimant",
                         wf_text_in(person, "id"), "claimants_email", wf_text_in(person, "email")));
}

static const char *matches_in_words(struct page *page, const json_t *matches)
{
    const char *names = "";
    for (size_t i = 0; i < MIN(json_array_size(matches), NAMED_ON_TODAY); i++)
        names = page_join(page, names, "; ", people_name(page, json_array_get(matches, i)));
    return page_format_text(page,
                            !names[0]                                   ? TEXT_CLAIM_UNMATCHED
                            : json_array_size(matches) > NAMED_ON_TODAY ? TEXT_CLAIM_MATCHES_MORE
                                                                        : TEXT_CLAIM_MATCHES,
                            {"names", names});
}

void person_history_claim_today(struct page *page, struct staff_todo todo)
{
    const json_t *person =
        people_view(page, WF_MESSAGE_PEOPLE_READ, "one", json_pack("{s:s}", "person", todo.person));
    const json_t *matches = person ? person_join_candidates(page, person, "") : NULL;
    if (!matches || person_awaits_join(page, todo.person))
        return;
    todo.key = page_format(page, "claim/%s", todo.person);
    todo.title = page_format_text(page, TEXT_TODO_CLAIM, {"name", todo.name});
    todo.detail =
        page_join(page, claim_in_words(page, person), " ", matches_in_words(page, matches));
    todo.button = TEXT_DO_FIND_EARLIER;
    todo.button_url = staff_url(page, "/people/%s/join", todo.person);
    todo.since = wf_number_in(person, "claimedAt");
    staff_todo(page, &todo);
}

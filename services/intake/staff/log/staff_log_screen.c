/* Filters the rows of the Record, the log of staff's acts, for one reader.  Someone else's entry about the reader's own
 * case, or about a namesake's, is blanked, and a search leaves it out.  A stand-in gets no entries about cases outside
 * their task.  The other rows get their subject's name if the reader may see it.  The stored entries never change. */
#include "staff_log.h"

#include "own_case.h"
#include "person_directory.h"
#include "wf_views.h"

/* Flags an entry from before its account's erasure.  The ID alone cannot tell: it can be reused. */
static void mark_erased(const struct own *own, json_t *row, const char *account, const char *flag)
{
    const struct account_member *member = g_hash_table_lookup(own->members, account);
    if (member && wf_number_in(row, "time") <= member->state.erased_at)
        wf_put_flag(row, flag, true);
}

/* The row for an entry about the reader's own case: only its subject, association, and time. */
static json_t *blank_row(const json_t *row, enum own_kind kind)
{
    return json_pack("{s:s s:s s:I s:s}", "about", wf_text_in(row, "about"), "association",
                     wf_text_in(row, "association"), "time", (json_int_t)wf_number_in(row, "time"),
                     "hidden", kind == OWN_TIED ? STAFF_OWN_CASE : STAFF_OWN_NAME);
}

/* Sets `kind` to what the subject `about` is to the reader, and caches that in `kinds_by_subject`.  A damaged
 * application does not say whose it is, so it counts as the reader's if they have any record. */
static int judge_subject(const struct own *own, json_t *kinds_by_subject, const char *about,
                         enum own_kind *kind, struct wf_error *error)
{
    struct wf_error failure = {0};
    *kind = (enum own_kind)wf_number_in(kinds_by_subject, about);
    if (json_object_get(kinds_by_subject, about))
        return 0;
    if (own_subject(own, about, kind, &failure) && failure.code != WF_BROKEN)
        return wf_fail(error, failure.code, "%s", failure.text);
    if (failure.code == WF_BROKEN && g_hash_table_size(own->tied))
        *kind = OWN_TIED;
    wf_put_number(kinds_by_subject, about, *kind);
    return 0;
}

/* Adds the subject's name if the association knows them.  Otherwise the row shows only the ID. */
static void add_name(const struct own *own, json_t *names, json_t *row)
{
    const char *about = wf_text_in(row, "about");
    if (!json_object_get(names, about)) {
        char person[WF_ID_MAX + 1];
        own_subject_person(own, about, person);
        const struct person_entry *entry =
            person_directory_get(own->intake, person_directory_continued(own->intake, person));
        bool is_named = person_entry_is_known_at(entry, own->scope) &&
                        person_directory_name(own->intake, person, own->scope)[0];
        wf_put_text(names, about, is_named ? entry->name : "");
    }
    wf_put_optional(row, "aboutName", wf_text_in(names, about));
}

/* The first kind other than OWN_OTHER among the entry's people, since its reason may speak of any of them. */
static enum own_kind judge_people(const struct own *own, const json_t *people)
{
    enum own_kind kind = OWN_OTHER;
    for (size_t i = 0; i < json_array_size(people) && kind == OWN_OTHER; i++)
        kind = own_person(own, json_string_value(json_array_get(people, i)));
    return kind;
}

int staff_log_screen(struct intake *intake, const Endorse__V1__StaffQuestion *question,
                     bool is_search, json_t *rows, struct wf_error *error)
{
    const char *account = question->account, *scope = question->association;
    bool has_names = strcmp(scope, STAFF_OPS) != 0 &&
                     (question->role == STAFF_COORDINATOR || question->role == STAFF_AUDITOR);
    json_auto_t *kinds_by_subject = json_object();
    json_auto_t *names = json_object();
    struct own own;
    int result = own_open(&own, intake, account, scope, error);
    for (size_t i = json_array_size(rows); result == 0 && i-- > 0;) {
        json_t *row = json_array_get(rows, i);
        const char *about = wf_text_in(row, "about"),
                   *actor = wf_staff_account(wf_text_in(row, "actor"));
        enum own_kind kind = OWN_OTHER;
        mark_erased(&own, row, actor, "isByErased");
        if (g_str_has_prefix(about, "account/"))
            mark_erased(&own, row, about + strlen("account/"), "isAboutErased");
        result = judge_subject(&own, kinds_by_subject, about, &kind, error);
        if (kind == OWN_OTHER)
            kind = judge_people(&own, json_object_get(row, "people"));
        (void)json_object_del(row, "people");
        if (kind == OWN_OTHER && has_names)
            add_name(&own, names, row);
        if (kind == OWN_OTHER || strcmp(actor, account) == 0)
            continue;
        if (is_search || kind == OWN_OUTSIDE) /* a match would reveal the hidden text */
            (void)json_array_remove(rows, i);
        else
            (void)json_array_set_new(rows, i, blank_row(row, kind));
    }
    own_close(&own);
    return result;
}

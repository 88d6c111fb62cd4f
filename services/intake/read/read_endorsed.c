/* What a coordinator needs to say whether a rater or a provider is endorsed.  See
 * SPEC.md, "Endorsements of raters and providers". */
#include "read.h"

#include "person_belonging_core.h"
#include "person_directory.h"
#include "person_sender.h"

#include <glib.h>
#include <string.h>

enum { SUGGESTIONS_MAX = 10 };

/* {id, periods}.  What other associations verified or linked is theirs.  `is_named`: the ID is the one that an
 * entry gives, so without proof the periods elsewhere may be a stranger's. */
static json_t *person_json(const struct read_asked *asked, const char *id, bool is_named,
                           struct wf_error *error)
{
    g_autofree struct person_state *state = g_new0(struct person_state, 1);
    const char *here = asked->association->id;
    if (person_check_read(asked->intake, id, state, error))
        return NULL;
    bool is_unproven = is_named && person_is_unproven_at(state, here);
    json_t *periods = json_array();
    FOR_EACH (span, spans, state) {
        if (span->linked_at[0] || person_is_erased_at(state, here) ||
            person_is_erased_at(state, span->association) ||
            ((span->is_verified || is_unproven) && strcmp(span->association, here) != 0))
            continue;
        wf_append(periods, json_pack("{s:i s:i s:s s:b s:i s:i}", "category", span->category,
                                     "ageLine", span->age_line, "held_at", span->association,
                                     "is_verified", span->is_verified, "from", span->from, "until",
                                     span->until == WF_NO_DATE ? 0 : span->until));
    }
    return json_pack("{s:s s:o}", "id", id, "periods", periods);
}

/* Beside the record's own {id, periods}: the one to which it is {linked}, or {is_denied}, and {suggested} ones.
 * A pick has {picked_by}, and suggests only its supervisor.  The argument `candidate` names one more, for whom a link is being considered. */
json_t *read_endorsed(const struct read_asked *asked, const char *person, struct wf_error *error)
{
    const char *here = asked->association->id;
    const char *linked =
        person_entry_recognized_as(person_directory_get(asked->intake, person), here);
    bool is_linked = linked && linked[0];
    const struct person_pick *pick = person_directory_get(asked->intake, person)->pick;
    g_autoptr(GPtrArray) entries = person_directory_suggest(
        asked->intake, pick ? "" : person_directory_name(asked->intake, person, here), here,
        person);
    const struct person_entry *picked =
        person_directory_get(asked->intake, person_directory_picked(asked->intake, person, here));
    if (pick && person_entry_is_endorsed(picked, here))
        g_ptr_array_add(entries, (void *)picked);
    json_auto_t *answer = person_json(asked, person, true, error), *suggested = json_array();
    json_auto_t *other =
        answer && is_linked
            ? person_json(asked, person_directory_continued(asked->intake, linked), false, error)
            : json_false();
    if (!answer || !other)
        return NULL;
    for (guint i = 0; !is_linked && i < MIN(entries->len, SUGGESTIONS_MAX); i++) {
        const struct person_entry *entry = entries->pdata[i];
        if (json_array_append_new(suggested, person_json(asked, entry->id, false, error)))
            return NULL;
    }
    const char *candidate = wf_text_in(asked->arguments, "candidate");
    if (candidate[0] &&
        json_object_set_new(answer, "candidate", person_json(asked, candidate, false, error)))
        return NULL;
    if (pick && strcmp(pick->association, here) == 0)
        wf_put_text(answer, "picked_by", person_directory_continued(asked->intake, pick->by));
    wf_put(answer, "linked", json_incref(other));
    wf_put(answer, "suggested", json_incref(suggested));
    wf_put_flag(answer, "is_denied", linked && !is_linked);
    return json_incref(answer);
}

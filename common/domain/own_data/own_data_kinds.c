/* Makes what follows from the list in own_data_kinds.def: what each copy has and names as left out, the list itself for
 * people to read, and what an erasure would take and leave. */
#include "own_data_kinds.h"

#include "wf_format_text.h"
#include "wf_locale.h"
#include "wf_member.h"
#include "wf_own_data.h"

#include <glib.h>

#include "own_data_texts.def"

enum { IN_ASSOCIATIONS = IN_OWN | IN_COORDINATORS | IN_TERMINALS };
#define OFFICE "Coordinators, auditors, and the association's portal."

const struct held_kind held_kinds[] = {
#define HELD_KIND(...) {__VA_ARGS__},
#include "own_data_kinds.def"
#undef HELD_KIND
    {}};

/* ---- the copies ---- */

static void drop_nested(json_t *value, char **names)
{
    const char *name = NULL;
    json_t *member = NULL;
    for (char **dropped = names; *dropped; dropped++)
        (void)json_object_del(value, *dropped);
    json_object_foreach(value, name, member) drop_nested(member, names);
    FOR_EACH_IN (item, value)
        drop_nested(item, names);
}

static json_t *kinds_json(enum held_copy copy)
{
    static const char *const erasers[] = {
        [WITH_PERSON] = TEXT_WITH_PERSON,   [WITH_PERSON_OR_LIMIT] = TEXT_WITH_PERSON_OR_LIMIT,
        [ONLY_NAME] = TEXT_ONLY_NAME,       [WITH_OTHER] = TEXT_WITH_OTHER,
        [WITH_ACCOUNT] = TEXT_WITH_ACCOUNT, [WITH_CONTACT] = TEXT_WITH_CONTACT,
        [WITH_READER] = TEXT_WITH_READER,   [BY_TIME] = TEXT_BY_TIME,
        [ELSEWHERE] = TEXT_ELSEWHERE};
    json_t *rows = json_array();
    for (const struct held_kind *kind = held_kinds; kind->name; kind++) {
        if (copy != IN_DESKS || kind->copies & copy || kind->is_named_at_desk)
            wf_append(rows, json_pack("{s:s s:s s:b s:s}", "kind", kind->name, "seenBy",
                                      kind->seen_by, "isInCopy", (kind->copies & copy) != 0,
                                      "erasedBy", erasers[kind->eraser]));
    }
    return rows;
}

void held_make_copy(json_t *data, enum held_copy copy)
{
    /* The desk names all of an association's kinds in one sentence. */
    json_t *left_out = copy == IN_DESKS ? json_pack("[s]", TEXT_OUT_ASSOCIATIONS) : json_array();
    for (const struct held_kind *kind = held_kinds; kind->name; kind++) {
        if (kind->copies & copy)
            continue;
        g_auto(GStrv) nested = g_strsplit(kind->nested ? kind->nested : "", " ", 0);
        drop_nested(data, nested);
        if (kind->member)
            (void)json_object_del(data, kind->member);
        if (copy != IN_DESKS || kind->is_named_at_desk)
            wf_append(left_out, json_string(kind->left_out ? kind->left_out : kind->name));
    }
    wf_put(data, "leftOut", left_out);
    wf_put(data, "kinds", kinds_json(copy));
}

json_t *wf_own_data_kinds(void)
{
    return kinds_json(IN_COORDINATORS);
}

void wf_own_data_add_exam_work(json_t *data, json_t *work)
{
    (void)json_object_set(data, "examWork", work);
    held_make_copy(data, IN_TERMINALS);
}

json_t *wf_own_data_without_notes(const json_t *data)
{
    json_t *copy = json_deep_copy(data);
    held_make_copy(copy, IN_OWN);
    return copy;
}

json_t *wf_own_data_of_reader(const json_t *held)
{
    json_t *copy = json_deep_copy(held);
    wf_put_text(copy, "associationName", TEXT_EXAM_OFFICE);
    held_make_copy(copy, IN_DESKS);
    return copy;
}

/* ---- before an erasure ---- */

static size_t count_endorsements(const json_t *data)
{
    size_t count = 0;
    FOR_EACH_IN (renewal, json_object_get(data, "renewals"))
        count += json_array_size(json_object_get(renewal, "endorsements"));
    return count;
}

/* "" for none, which takes the sentence that names it out of its line. */
#define COUNTED(count, one, many) ((count) ? wf_counted(count, one, many) : "")

json_t *wf_own_data_erasure(const json_t *data)
{
    const json_t *applications = json_object_get(data, "applications");
    size_t endorsements = count_endorsements(data), open = 0;
    FOR_EACH_IN (application, applications)
        open += !json_object_get(application, "endedOn");
    const struct wf_value values[] = {
        {"endorsements", COUNTED(endorsements, TEXT_ENDORSEMENT, TEXT_ENDORSEMENTS)},
        {"applications", COUNTED(json_array_size(applications), TEXT_FILE, TEXT_FILES)},
        {"open", COUNTED(open, TEXT_OPEN_FILE, TEXT_OPEN_FILES)}};
    json_t *goes = json_array(), *stays = json_array();
    for (const struct held_kind *kind = held_kinds; kind->name; kind++) {
        struct wf_buffer line = {0};
        wf_format_values(&line, kind->erasure, values, G_N_ELEMENTS(values));
        if (line.length > 0)
            wf_append(kind->eraser <= WITH_PERSON_OR_LIMIT ? goes : stays,
                      json_string(wf_buffer_string(&line)));
        wf_buffer_fini(&line);
    }
    return json_pack("{s:o s:o}", "goes", goes, "stays", stays);
}

/* own_data_kinds.h - the list of what we hold about a person, for the files of this folder. */
#ifndef OWN_DATA_KINDS_H
#define OWN_DATA_KINDS_H

#include <jansson.h>

/* The copies, by who fetches them.  The terminal's is the coordinator's, unless the person works on exams. */
enum held_copy { IN_OWN = 1, IN_COORDINATORS = 2, IN_TERMINALS = 4, IN_DESKS = 8 };

enum held_eraser {
    WITH_PERSON, /* this and the next go when the person is erased */
    WITH_PERSON_OR_LIMIT,
    ONLY_NAME,
    WITH_OTHER,
    WITH_ACCOUNT,
    WITH_CONTACT,
    WITH_READER,
    BY_TIME,
    ELSEWHERE
};

struct held_kind {
    const char *name, *seen_by;
    unsigned copies;      /* the held_copy bits of those that have it */
    const char *left_out; /* what the other copies say instead */
    /* The copy's member that has it, and the title of that part.  Without them, it is inside another kind's member. */
    const char *member, *section;
    const char *
        nested; /* members to take out of the other copies at any depth, with spaces between them */
    bool is_one_row;       /* its list is one section, and not one for each item */
    bool is_named_at_desk; /* the desk's copy says `left_out` too */
    enum held_eraser eraser;
    /* Its line in the check before an erasure.  A sentence that counts {{endorsements}}, {{applications}}, or {{open}} ones is
     * left out for someone who has none. */
    const char *erasure;
};

/* Ends with a row that has no name. */
extern const struct held_kind held_kinds[];

/* Makes `data` that copy: takes out the kinds that it may not have, and sets "leftOut" and "kinds". */
void held_make_copy(json_t *data, enum held_copy copy);

#endif

/* Works out whose papers an exam reader gets.  A reader whom a portal enrolls is limited to the associations that the
 * portal serves, and a chief reader or an operator can agree to others.  Exam must not know an association's name, so
 * the reader's card has the tokens by which it tells a paper's office. */
#include "reader_associations.h"

#include "exam_tier.h"
#include "person_belonging_core.h"
#include "person_sender.h"
#include "reader_staff.h"
#include "wf_fields.h"

#include <string.h>

static_assert((int)WF_ASSOCIATIONS_MAX <= (int)READER_OFFICES, "every association fits");

bool reader_enroller_serves(const struct intake *intake, const struct reader_entry *reader,
                            const char *association)
{
    struct person_associations serves;
    person_served_by(intake, reader->enroller, &serves);
    return person_associations_have(&serves, association);
}

bool reader_reads_for(const struct intake *intake, const struct reader_entry *reader,
                      const char *association)
{
    FOR_EACH (word, agreements, &reader->state) {
        if (strcmp(word->association, association) == 0)
            return word->agrees;
    }
    return !reader->state.is_limited || reader_enroller_serves(intake, reader, association);
}

static void find_offices(const struct intake *intake, const struct reader_entry *reader,
                         struct conflict_set *offices)
{
    const struct wf_policy_book *book = intake->policy.book;
    *offices = (struct conflict_set){.key = intake->exam->conflict_key};
    for (int32_t i = 0; reader_has_offices(&reader->state) && i < book->count; i++) {
        if (reader_reads_for(intake, reader, book->associations[i].id))
            conflict_of_staff(offices, book->associations[i].id);
    }
}

int reader_find_offices(struct intake *intake, const char *reader, struct conflict_set *offices,
                        struct wf_error *error)
{
    const struct reader_entry *entry = reader_roll_find(intake, reader, error);
    if (!entry || person_check_refresh(intake, error))
        return -1;
    find_offices(intake, entry, offices);
    return 0;
}

int reader_recheck_offices(struct intake *intake, struct wf_error *error)
{
    const GPtrArray *roll = reader_roll(intake, error);
    if (!roll || person_check_refresh(intake, error))
        return -1;
    for (guint i = 0; i < roll->len; i++) {
        struct reader_entry *reader = roll->pdata[i];
        struct reader_state *state = &reader->state;
        struct conflict_set offices;
        find_offices(intake, reader, &offices);
        /* The report of a running job is a commit, which brings another check. */
        if (state->due == 0 && !state->erased &&
            memcmp(offices.tokens, state->offices, sizeof state->offices) != 0)
            reader_touch(intake, reader->id, state->person, false);
    }
    return 0;
}

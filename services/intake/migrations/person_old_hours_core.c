/* Earlier releases asked an entry's provider only once.  The person's next step starts following them. */
#include "person_rules.h"

#include <string.h>

void person_follow_providers(struct person_work *work)
{
    struct person_state *after = work->after;
    for (int32_t i = 0; i < after->activity_count; i++) {
        struct person_activity *activity = &after->activities[i];
        if (activity->is_followed || activity->rsc == 0 || !activity->provider[0])
            continue;
        person_push(work, PERSON_ASK_PROVIDER, i);
        for (int32_t j = i; j < after->activity_count; j++) { /* one answer covers all entries */
            if (after->activities[j].rsc > 0 &&
                strcmp(after->activities[j].provider, activity->provider) == 0)
                after->activities[j].is_followed = true;
        }
    }
}

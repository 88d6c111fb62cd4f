#include "wf_typo.h"

/* It strips their common beginning and end, and looks at what is left. */
bool wf_is_one_edit_apart(const char *one, size_t one_length, const char *other,
                          size_t other_length)
{
    for (; one_length && other_length && *one == *other; one++, other++) {
        one_length--;
        other_length--;
    }
    while (one_length && other_length && one[one_length - 1] == other[other_length - 1]) {
        one_length--;
        other_length--;
    }
    if (one_length == 2 && other_length == 2)
        return one[0] == other[1] && one[1] == other[0];
    return one_length <= 1 && other_length <= 1;
}

/* links: wf_intake wf_intake_core standing_core wf_port wf_base */
/* Clearing, copying, and comparing by a layout do what memset, memcpy, and memcmp do.  See wf_sparse.h. */
#include "application_core.h"
#include "check_main.h"
#include "person_core.h"
#include "standing_core.h"

#include <glib.h>

static const struct wf_sparse *const layouts[] = {&application_layout, &person_layout,
                                                  &standing_layout};

/* Each list gets a random length.  Its count may be lower, as after a careless drop. */
static uint8_t *random_state(const struct wf_sparse *layout, GRand *random)
{
    uint8_t *state = g_malloc(layout->size);
    memset(state, g_rand_int_range(random, 1, 256), layout->size);
    for (const struct wf_sparse_list *list = layout->lists; list->max > 0; list++) {
        int32_t used =
            g_rand_boolean(random) ? 0 : g_rand_int_range(random, 0, (int32_t)list->max + 1);
        int32_t count = g_rand_int_range(random, 0, used + 1);
        memset(state + list->offset + (size_t)used * list->item_size, 0,
               (list->max - (size_t)used) * list->item_size);
        if (list->count_offset == SIZE_MAX)
            continue;
        memcpy(state + list->count_offset, &count, sizeof count);
        if (count > 1) /* An item within the count may be blank. */
            memset(state + list->offset, 0, list->item_size);
    }
    return state;
}

START_LOOP_TEST(a_layout_misses_nothing, 0, G_N_ELEMENTS(layouts))
{
    const struct wf_sparse *layout = layouts[_i];
    g_autoptr(GRand) random = g_rand_new_with_seed(1);
    for (int round = 0; round < 200; round++) {
        g_autofree uint8_t *from = random_state(layout, random), *to = random_state(layout, random);
        ck_assert(wf_sparse_equal(layout, to, from) == (memcmp(to, from, layout->size) == 0));
        wf_sparse_copy(layout, to, from);
        ck_assert(memcmp(to, from, layout->size) == 0 && wf_sparse_equal(layout, to, from));
        wf_sparse_clear(layout, to);
        ck_assert(wf_is_zeros(to, layout->size));
    }
}
END_TEST

START_LOOP_TEST(an_empty_state_costs_little, 0, G_N_ELEMENTS(layouts))
{
    const struct wf_sparse *layout = layouts[_i];
    g_autofree uint8_t *state = g_malloc0(layout->size);
    struct wf_sparse_runs runs = wf_sparse_runs_of(layout, state, state);
    size_t cost = 0;
    for (size_t i = 0; i < runs.count; i++) {
        ck_assert_msg(runs.each[i].size <= layout->size,
                      "the lists are not in the order of the struct");
        cost += runs.each[i].size;
    }
    ck_assert_msg(cost < 32 * 1024, "%zu bytes: name the new list in the layout", cost);
}
END_TEST

TEST_MAIN("sparse");

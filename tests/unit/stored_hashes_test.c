/* links: wf_intake_core wf_policy wf_runtime_api wf_base */
/* Stored data is found by these hashes, so their values must never change.  They were computed apart from the product. */
#include "check_main.h"
#include "person_rules.h"
#include "wf_address.h"
#include "wf_former.h"

#include <glib.h>

static const struct {
    const char *id;
    unsigned partition;
    int32_t page;
    const char *former;
    guint glib;
} pinned[] = {
    {"", 17, 9, "\x2b\xc5\x7a\xb2\x0c\x9c\xce\x09", 5381u},
    {"a", 34, 0, "\x3f\xec\xf0\x27\xe1\x47\x6d\x94", 177670u},
    {"P-1", 45, 11, "\xdb\xea\xce\xf9\xb8\x0d\xf3\xbc", 193465651u},
    {"MA-2026-0001", 6, 5, "\xc7\xc2\x02\x19\xf9\x47\x5b\xc9", 989938296u},
    {"MA-2026-0002", 127, 12, "\x93\xef\xb9\xa1\x92\xac\xf0\x96", 989938297u},
    {"Zo\xc3\xab", 29, 14, "\x4f\xa0\xb0\xff\x43\xc6\xb5\x6b", 2089826716u},
};

START_LOOP_TEST(an_id_keeps_its_partition, 0, G_N_ELEMENTS(pinned))
{
    ck_assert_uint_eq(wf_partition(pinned[_i].id), pinned[_i].partition);
}
END_TEST

START_LOOP_TEST(a_link_keeps_its_page, 0, G_N_ELEMENTS(pinned))
{
    g_autofree struct person_state *person = g_new0(struct person_state, 1);
    g_autofree struct person_effects *effects = g_new0(struct person_effects, 1);
    struct person_link link = {.role = LINKED_APPLICANT + 1};
    (void)g_strlcpy(link.application, pinned[_i].id, sizeof link.application);
    person->pages = (1u << PERSON_PAGES) - 1;
    ck_assert_int_eq(
        person_keep_link(&(struct person_work){.after = person, .effects = effects}, &link), -1);
    ck_assert_int_eq(effects->list[0].page, pinned[_i].page);
}
END_TEST

START_LOOP_TEST(a_joined_entry_keeps_its_former_id, 0, G_N_ELEMENTS(pinned))
{
    struct wf_former_id id = wf_former_id(pinned[_i].id, "check-7");
    ck_assert_mem_eq(id.bytes, pinned[_i].former, sizeof id.bytes);
}
END_TEST

/* GLib's hash is in the IDs of Today's lines, in the links to invoices, and in the keys of some acts. */
START_LOOP_TEST(glib_keeps_its_hash_of_a_text, 0, G_N_ELEMENTS(pinned))
{
    ck_assert_uint_eq(g_str_hash(pinned[_i].id), pinned[_i].glib);
}
END_TEST

TEST_MAIN("stored hashes");

/* links: wf_wire */
/* common/wire/wf_slice.h: a list in slices comes whole, in order, and as it was at one time. */
#include "check_main.h"
#include "wf_slice.h"

#include <stdlib.h>
#include <string.h>

enum { AT_ONCE = 2 };

/* Each letter is a row.  The owner has one list for each question, and keeps the last one. */
static const struct story {
    const char *arguments, *lists[8], *told;
    int questions;
} stories[] = {
    {"{}", {""}, "", 1},
    {"{}", {"abcd"}, "abcd", 2},
    {"{\"after\":\"\"}", {"abcde"}, "abcde", 3},
    {"{\"limit\":3}", {"abcde"}, "abc", 2},
    {"{\"limit\":2,\"page\":2}", {"abcde"}, "cd", 1},
    {"{\"limit\":2,\"page\":9223372036854775807}", {"abcde"}, "", 1},
    {"{\"limit\":3,\"skip\":1}", {"abcde"}, "bcd", 2},
    {"{\"skip\":1}", {"abcde", "xabcd"}, "abcd", 3},
    {"{}", {"abcde", "bcde"}, "bcde", 3},
    {"{}", {"abcde", "abcde", "eabcd"}, "eabcd", 5},
    {"{}", {"abc", "bac", "abc", "bac", "abc", "abd", "xyz"}, "abd", 6},
    {"{}", {"abcde", "?"}, NULL, 2},
};

struct owner {
    const char *const *list;
    json_t *answers;
};

static json_t *ask(void *context, enum wf_message message, const char *to, json_t *arguments)
{
    struct owner *owner = context;
    json_auto_t *asked = arguments;
    const char *list = *owner->list;
    (void)message, (void)to;
    owner->list += owner->list[1] != NULL;
    struct wf_slice slice = wf_slice_of(asked, strlen(list), AT_ONCE, wf_slice_mark(0, list));
    for (size_t i = slice.from; i < slice.to; i++)
        (void)json_array_append_new(slice.rows, json_stringn(list + i, 1));
    (void)json_array_append_new(owner->answers, slice.answer);
    return list[0] == '?' ? NULL : slice.answer;
}

START_LOOP_TEST(the_asker_gets_one_list, 0, sizeof stories / sizeof stories[0])
{
    const struct story *story = &stories[_i];
    json_auto_t *answers = json_array();
    json_auto_t *whole =
        wf_slices_ask(ask, &(struct owner){story->lists, answers}, WF_MESSAGE_FILES_ASKED, "intake",
                      json_loads(story->arguments, 0, NULL));
    const json_t *rows = json_object_get(whole, "rows");
    char told[16] = "";
    for (size_t i = 0; i < json_array_size(rows); i++)
        told[i] = json_string_value(json_array_get(rows, i))[0];
    ck_assert_pstr_eq(whole ? told : NULL, story->told);
    ck_assert_int_eq((int)json_array_size(answers), story->questions);
}
END_TEST

TEST_MAIN("lists");

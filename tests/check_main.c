#include "check_main.h"

#include <errno.h>
#include <stdio.h>
#include <stdlib.h>

static struct test_entry *entries; /* in the order of the file */

void test_enter(struct test_entry *entry)
{
    struct test_entry **at = &entries;
    while (*at && (*at)->place < entry->place)
        at = &(*at)->next;
    entry->next = *at;
    *at = entry;
}

/* A test that would silently not run fails the program. */
[[noreturn]] static void refuse(const struct test_entry *entry, const char *why)
{
    (void)fprintf(stderr, "%s:%d: %s %s\n", entry->test.file, entry->test.line, entry->test.name,
                  why);
    exit(EXIT_FAILURE);
}

static TCase *open_case(SRunner *runner, const struct test_case *of)
{
    TCase *tests = tcase_create(of->name);
    if (of->load)
        of->load();
    if (of->before_all || of->after_all)
        tcase_add_unchecked_fixture(tests, of->before_all, of->after_all);
    if (of->shared_fixture)
        of->shared_fixture(tests);
    if (of->before_each || of->after_each)
        tcase_add_checked_fixture(tests, of->before_each, of->after_each);
    if (of->timeout)
        tcase_set_timeout(tests, of->timeout);
    if (of->is_unforked)
        srunner_set_fork_status(runner, CK_NOFORK);
    return tests;
}

static void add_test(SRunner *runner, TCase *tests, const struct test_entry *entry)
{
    const struct test_rounds rounds = entry->rounds();
    if (rounds.from >= rounds.to)
        refuse(entry, "loops over nothing");
    if (!entry->signal || srunner_fork_status(runner) == CK_FORK)
        tcase_add_loop_test_raise_signal(tests, &entry->test, entry->signal, rounds.from,
                                         rounds.to);
}

int test_run_all(void)
{
    Suite *suite = suite_create(program_invocation_short_name);
    SRunner *runner = srunner_create(suite);
    const struct test_entry *first = entries;
    for (const struct test_entry *end = entries; end; end = end->next) {
        if (!end->ends)
            continue;
        TCase *tests = open_case(runner, end->ends);
        for (; first != end; first = first->next)
            add_test(runner, tests, first);
        suite_add_tcase(suite, tests);
        first = end->next;
    }
    if (first)
        refuse(first, "stands below TEST_MAIN");

    srunner_run_all(runner, CK_ENV);
    const int failed = srunner_ntests_failed(runner);
    srunner_free(runner);
    for (const struct test_entry *end = entries; end; end = end->next) {
        if (end->ends && end->ends->unload)
            end->ends->unload();
    }
    return failed ? EXIT_FAILURE : EXIT_SUCCESS;
}

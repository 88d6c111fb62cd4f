/* check_main.h - the main() of every Check program.  A test is named once, where it stands, and runs in that order.
 *
 *     START_TEST(a_fee_is_owed) { ... } END_TEST
 *     START_LOOP_TEST(each_row_holds, 0, G_N_ELEMENTS(rows)) { ... rows[_i] ... } END_TEST
 *     TEST_MAIN("fees", .before_each = setup, .after_each = teardown);
 */
#ifndef CHECK_MAIN_H
#define CHECK_MAIN_H

#include <check.h>

struct test_case {
    const char *name; /* for CK_RUN_CASE */
    /* These run outside Check, so they cannot use ck_assert.  The bounds of a loop may depend on what was loaded. */
    void (*load)(void), (*unload)(void);
    void (*before_all)(void), (*after_all)(void);   /* once, in the process that forks the tests */
    void (*before_each)(void), (*after_each)(void); /* in each test's own process */
    void (*shared_fixture)(TCase *tests); /* a kit adds its fixture, around the two above */
    int timeout;                          /* seconds for each test; 0: Check's default */
    bool is_unforked;                     /* the whole program runs in one process */
};

/* Ends a file, and makes a case of the tests above it.  It takes the name, and then other members of test_case. */
#define TEST_MAIN(...)                                                                             \
    int main(void)                                                                                 \
    {                                                                                              \
        return test_run_all();                                                                     \
    }                                                                                              \
    TEST_CASE_AS(last_case, __VA_ARGS__)
/* Makes a case of the tests above it, where those below need another. */
#define TEST_CASE(...) TEST_CASE_AT(__LINE__, __VA_ARGS__)

/* Check's own START_TEST only defines a test, which main() would have to name again. */
#undef START_TEST
#define START_TEST(name) TEST_AS(name, 0, 1, 0)
/* Runs once for each _i, from `from` up to but not including `to`. */
#define START_LOOP_TEST(name, from, to) TEST_AS(name, from, to, 0)
/* Must end by that signal.  It needs a process of its own, so it is left out with CK_FORK=no. */
#define START_SIGNAL_TEST(name, signal) TEST_AS(name, 0, 1, signal)

/* ---- What the macros are made of ---- */

struct test_rounds {
    int from, to;
};

/* A test, or the end of a case. */
struct test_entry {
    int place; /* in the file; constructors run in no promised order */
    TTest test;
    struct test_rounds (*rounds)(void);
    int signal;
    const struct test_case *ends;
    struct test_entry *next;
};

void test_enter(struct test_entry *entry);
int test_run_all(void);

#define TEST_ENTER(id, ...)                                                                        \
    __attribute__((constructor)) static void id##_enter(void)                                      \
    {                                                                                              \
        static struct test_entry id##_entry = {.place = __COUNTER__, __VA_ARGS__};                 \
        test_enter(&id##_entry);                                                                   \
    }
#define TEST_AS(id, from, to, ending)                                                              \
    static void id##_fn(int);                                                                      \
    static struct test_rounds id##_rounds(void)                                                    \
    {                                                                                              \
        return (struct test_rounds){(int)(from), (int)(to)};                                       \
    }                                                                                              \
    TEST_ENTER(id, .test = {#id, id##_fn, __FILE__, __LINE__}, .rounds = id##_rounds,              \
               .signal = ending)                                                                   \
    static void id##_fn(int _i CK_ATTRIBUTE_UNUSED)
#define TEST_CASE_AS(id, ...)                                                                      \
    static const struct test_case id;                                                              \
    TEST_ENTER(id, .ends = &id)                                                                    \
    static const struct test_case id = {.name = __VA_ARGS__}
#define TEST_CASE_AT(line, ...) TEST_CASE_NUMBERED(line, __VA_ARGS__)
#define TEST_CASE_NUMBERED(line, ...) TEST_CASE_AS(case_at_##line, __VA_ARGS__)

#endif

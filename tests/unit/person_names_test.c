/* links: wf_names */
#include "check_main.h"
#include "wf_name_parsed.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

static const struct {
    const char *search, *name;
    enum wf_name_match match;
} cases[] = {
    {"ery exa", "Avery Example", WF_NAME_MATCHES},
    {"-", "Avery Example-Sample", WF_NAME_MATCHES},
    {"Sample,  Avery", "Avery Example-Sample", WF_NAME_MATCHES},
    {"O'Sample", "Sean O’Sample", WF_NAME_MATCHES},
    {"van der sample", "Kim Vandersample", WF_NAME_MATCHES},
    {"vandersample kim", "Kim van der Sample", WF_NAME_MATCHES},
    {"soren dang", "Søren Đặng", WF_NAME_MATCHES},
    {"kaiulani", "Kaʻiulani Example", WF_NAME_MATCHES},
    {"пример анна", "Анна Пример", WF_NAME_MATCHES},
    {"b c d e f g h i j k l m n o p q r", "a b c d e f g h i j k l m n o p q r", WF_NAME_MATCHES},
    {"Peggy Example", "Margaret Example", WF_NAME_NEAR},
    {"William Exmaple", "Bill Example", WF_NAME_NEAR},
    {"Maria Sample", "Mariana Sample", WF_NAME_NEAR},
    {"Dr. Avery Q. de Example", "Avery Example", WF_NAME_NEAR},
    {"osmple", "Sean O'Sample", WF_NAME_NEAR},
    {"Averyy", "Avery Example", WF_NAME_NEAR},
    {"Every", "Avery Example", WF_NAME_NEAR},
    {"Every Exmaple", "Avery Example", WF_NAME_OTHER},
    {"Avery Avery", "Avery Example", WF_NAME_OTHER},
    {"Tim Example", "Kim Example", WF_NAME_OTHER},
    {"van", "Avery Example", WF_NAME_OTHER},
    {"?", "Avery \xff", WF_NAME_OTHER}};
enum { CASES = sizeof cases / sizeof *cases };

static void note(void *context, void *owner, enum wf_name_match match)
{
    (void)context;
    *(enum wf_name_match *)owner = match;
}

START_LOOP_TEST(index_and_matcher_agree_while_names_are_removed, 0, CASES)
{
    enum wf_name_match seen[CASES];
    uint32_t ids[CASES];
    const char *search = cases[_i].search;
    struct wf_names *names = wf_names_create();
    ck_assert_int_eq(wf_name_compare(search, cases[_i].name), cases[_i].match);
    for (size_t i = 0; i < CASES; i++)
        ids[i] = wf_names_add(names, cases[i].name, &seen[i]);
    for (size_t gone = 0; gone < CASES; gone++) {
        memset(seen, 0, sizeof seen);
        (void)wf_names_search(names, search, note, NULL);
        for (size_t i = 0; i < CASES; i++)
            ck_assert_int_eq(seen[i],
                             i < gone ? WF_NAME_OTHER : wf_name_compare(search, cases[i].name));
        wf_names_remove(names, ids[gone]);
    }
    wf_names_destroy(&names);
}
END_TEST

static const struct {
    const char *search, *name;
    bool is_near;
} fuller[] = {{"Avery Quinn Example", "Avery Example", true},
              {"Avery Example-Sample", "Avery B. Sample, CCC-SLP", true},
              {"Mary Ann Sample", "Ann Sample", true},
              {"Margaret Quinn Example, IMH-E®", "Example, Peggy", true},
              {"Ana Sofía de la Cruz", "Ana Cruz", true},
              {"Prof. Example, M.Ed.", "Avery Example", true},
              {"Avery Quinn Example", "Avery Sample", false},
              {"Avery Quinn Example", "Avery", false},
              {"Avery Quinn Example", "Avery Quinn Sample", false}};

START_LOOP_TEST(only_a_lookup_takes_a_search_with_more_than_the_name, 0,
                sizeof fuller / sizeof *fuller)
{
    enum wf_name_match searched = WF_NAME_OTHER, found = WF_NAME_OTHER;
    struct wf_names *names = wf_names_create();
    (void)wf_names_add(names, fuller[_i].name, &found);
    (void)wf_names_search(names, fuller[_i].search, note, NULL);
    searched = found;
    (void)wf_names_find(names, fuller[_i].search, note, NULL);
    ck_assert_int_eq(searched, WF_NAME_OTHER);
    ck_assert_int_eq(found, fuller[_i].is_near ? WF_NAME_NEAR : WF_NAME_OTHER);
    wf_names_destroy(&names);
}
END_TEST

START_TEST(a_title_is_no_first_name)
{
    ck_assert_str_eq(wf_name_after_titles("Rev. Dr. Ana Ruiz"), "Ana Ruiz");
    ck_assert_str_eq(wf_name_after_titles("Drew Doctor"), "Drew Doctor");
    ck_assert(wf_name_has_last_name("Dr. Ana de la Cruz Soto, MSW", "Dra. De la Cruz"));
    ck_assert(!wf_name_has_last_name("Dr. Ana Cruz, MSW", "Ana"));
    ck_assert(!wf_name_has_last_name("Dr. Ana Cruz, MSW", "MSW"));
}
END_TEST

static const struct {
    const char *typed;
    bool leads, has_only_titles;
} ellens[] = {{"Dr. Ellen Example", true, true},    {"Ellen Example, LICSW", true, true},
              {"Ellen Example LICSW", true, false}, {"Ellen M. Example", true, false},
              {"Example, Ellen", true, false},      {"Helen Example", false, false},
              {"Dr. Example", false, false},        {"", false, false}};

START_LOOP_TEST(titles_letters_and_initials_lead_to_the_same_name, 0,
                sizeof ellens / sizeof ellens[0])
{
    ck_assert_int_eq(wf_names_lead_to_one(ellens[_i].typed, "Ellen Example"), ellens[_i].leads);
    ck_assert_int_eq(wf_names_differ_only_in_titles(ellens[_i].typed, "Ellen Example"),
                     ellens[_i].has_only_titles);
}
END_TEST

static const struct {
    const char *typed, *name;
    bool is_offered;
} offers[] = {{"Renee OBrien", "Renée O'Brien", true},
              {"Renée O’Brien", "Renee OBrien", true},
              {"Dr. Renee M. OBrien", "Renée Marie O’Brien, MSW", true},
              {"O'Brien", "Renee OBrien", true},
              {"Ana Delacruz", "Ana de la Cruz", true},
              {"Renee Brien", "Renée O'Brien", true},
              {"Ann Lee", "Joann Leeds", false},
              {"Renee", "Renée O'Brien", false}};

START_LOOP_TEST(a_name_is_offered_with_or_without_its_apostrophe, 0, sizeof offers / sizeof *offers)
{
    char **searches = wf_name_searches(offers[_i].typed);
    bool is_found = false;
    for (char **search = searches; *search; search++) {
        is_found |= wf_name_compare(*search, offers[_i].name) == WF_NAME_MATCHES;
        free(*search);
    }
    free(searches);
    ck_assert(is_found);
    ck_assert_int_eq(wf_name_may_be_meant(offers[_i].name, offers[_i].typed),
                     offers[_i].is_offered);
}
END_TEST

START_TEST(a_search_reads_only_similar_names)
{
    char name[32];
    enum wf_name_match seen;
    struct wf_names *names = wf_names_create();
    for (unsigned i = 0; i < 3000; i++) {
        (void)snprintf(name, sizeof name, "Example %04u", i);
        (void)wf_names_add(names, name, &seen);
    }
    ck_assert_uint_eq(wf_names_search(names, "1234 example", note, NULL), 1);
    wf_names_destroy(&names);
}
END_TEST

static const char *const shorts[] = {
    "A",    "B",   "A B",     "B A",       "A. B.",     "AB",     "A B C", "Ana Bell", "Bea Ames",
    "Ab C", "Al",  "Al Bell", "Albert",    "Dr. A",     "A de B", "Æ B",   "A Bell",   "Cab Bell",
    "Jo",   "J B", "Jo Bell", "Josephine", "Ann Major", "B 7",    "7",     "Я",        "Яна Bell"};
enum { SHORTS = sizeof shorts / sizeof *shorts, CROWD = 1000 };

START_LOOP_TEST(a_short_name_finds_its_like_without_reading_everyone, 0, SHORTS)
{
    enum wf_name_match seen[SHORTS] = {0}, crowd = WF_NAME_OTHER;
    const char *search = shorts[_i];
    struct wf_names *names = wf_names_create();
    for (size_t i = 0; i < SHORTS; i++)
        (void)wf_names_add(names, shorts[i], &seen[i]);
    for (size_t i = 0; i < CROWD; i++)
        (void)wf_names_add(names, "Marjorie Walnutby", &crowd);
    (void)wf_names_search(names, search, note, NULL);
    for (size_t i = 0; i < SHORTS; i++)
        ck_assert_int_eq(seen[i], wf_name_compare(search, shorts[i]));
    memset(seen, 0, sizeof seen);
    ck_assert_uint_le(wf_names_search_whole(names, search, note, NULL), SHORTS);
    for (size_t i = 0; i < SHORTS; i++) {
        if (seen[i] || strchr(search, ' ') || wf_names_are_alike(search, shorts[i]))
            ck_assert_int_eq(seen[i], wf_name_compare(search, shorts[i]));
    }
    wf_names_destroy(&names);
}
END_TEST

START_TEST(the_last_name_leads_the_sort_key)
{
    static const char *const keys[][2] = {{"Al Sample Jr.", "sample "},
                                          {"Kim D. Sample, IMH-E", "sample "},
                                          {"Sample, Kim", "sample "},
                                          {"Dr Kim Sample IMH-E®", "sample "},
                                          {"Kim Sample MSW IMHM-C ECMH-E", "sample "},
                                          {"Kim de la Sample (she, her)", "delasample "},
                                          {"Kim Example-Sample", "examplesample "}};
    for (size_t i = 0; i < sizeof keys / sizeof *keys; i++) {
        char *key = wf_name_last_first(keys[i][0]);
        ck_assert_msg(strstr(key, keys[i][1]) == key, "%s", key);
        free(key);
    }
}
END_TEST

TEST_MAIN("names");

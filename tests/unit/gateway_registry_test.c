/* links: wf_gateway wf_kit wf_http */
/* Slices, order, search, pages, and the feed over a store. */
#include "check_main.h"
#include "draw_queue.h"
#include "registry_feed.h"
#include "registry_model.h"

#include "mem_store.h"
#include "wf_category_names.h"
#include "wf_people.h"
#include "wf_seal.h"

#include <glib.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

static struct registry_list *list;
static struct registry_result result;

/* What each partition has. */
static struct registry_row rows[WF_PARTITIONS][8];
static size_t row_counts[WF_PARTITIONS];

static void setup(void)
{
    list = registry_list_create();
    memset(row_counts, 0, sizeof row_counts);
}

static void teardown(void)
{
    registry_list_destroy(&list);
}

static unsigned home_of(const struct registry_row *row)
{
    char standing[128];
    (void)snprintf(standing, sizeof standing, "%s~%s", row->association, row->person);
    return wf_partition(standing);
}

static void name_wanting(const char *name)
{
    struct registry_entry *entries[8];
    size_t count = registry_list_wanting(list, entries, 8);
    for (size_t i = 0; i < count; i++)
        registry_list_name(list, entries[i], name);
}

/* What its partition has had so far, and this one more; then everybody who wants a name gets it. */
static void put(const char *member, const char *value, const char *name)
{
    struct registry_row row;
    ck_assert_msg(registry_row_read(member, value, &row), "%s", member);
    unsigned home = home_of(&row);
    ck_assert_uint_lt(row_counts[home], 8);
    rows[home][row_counts[home]++] = row;
    registry_list_put(list, home, rows[home], row_counts[home]);
    name_wanting(name);
}

/* Its partition without this one. */
static void take(const char *member)
{
    struct registry_row row;
    ck_assert(registry_row_read(member, "active||", &row));
    unsigned home = home_of(&row);
    size_t kept = 0;
    for (size_t i = 0; i < row_counts[home]; i++) {
        if (strcmp(rows[home][i].person, row.person) != 0)
            rows[home][kept++] = rows[home][i];
    }
    row_counts[home] = kept;
    registry_list_put(list, home, rows[home], kept);
}

static size_t ask(const char *name, int category, const char *status)
{
    struct registry_query query = {
        .name = name, .category = category, .status = status, .limit = 10};
    registry_list_query(list, &query, &result);
    return result.total;
}

static const char *const malformed[][2] = {{"SC~p1", "active||"},
                                           {"SC~p1~FA", "active||"},
                                           {"p1~FA~IMH", "active||"},
                                           {"SC~~FA~IMH", "active||"},
                                           {"SC~p1~XX~IMH", "active||"},
                                           {"SC~p1~FA~XX", "active||"},
                                           {"SC~p1~FA~IMH", "active"},
                                           {"SC~p1~FA~IMH", "active|x"},
                                           {"SC~-bad~FA~IMH", "active||"},
                                           {"SC~p1~FAFAFAFAFAFAFAFAFAFA~IMH", "active||"},
                                           {"SC~p1~FA~IMH", "a-status-that-is-much-too-long|x|y"}};

START_LOOP_TEST(a_malformed_row_is_no_entry_or_a_damaged_one, 0,
                sizeof malformed / sizeof malformed[0])
{
    struct registry_row row;
    ck_assert(!registry_row_read(malformed[_i][0], malformed[_i][1], &row) || row.is_damaged);
}
END_TEST

START_TEST(a_row_is_read)
{
    struct registry_row row;
    ck_assert(registry_row_read("SC~a~b~MHM_RF~ECMH", "active|2025-01-31|2027-12-31", &row));
    ck_assert_str_eq(row.association, "SC");
    ck_assert_str_eq(row.person, "a~b");
    ck_assert_int_eq(row.category, 8);
    ck_assert_int_eq(row.line, 2);
    ck_assert_str_eq(row.status, "active");
    ck_assert_int_ne(row.since, WF_NO_DATE);
}
END_TEST

START_TEST(an_entry_writes_dates_as_its_association_does)
{
    struct registry_entry entry = {0};
    const struct registry_page page = {.id = "AAIMH-WA", .locale = "en-AU"};
    ck_assert(registry_row_read("AAIMH-WA~p1~FS~IMH", "active|2026-03-02|2026-12-31", &entry.row));
    json_t *model = registry_entry_model(&entry, &page);
    ck_assert_str_eq(json_string_value(json_object_get(model, "due")), "31 December 2026");
    json_decref(model);
}
END_TEST

/* The people of a page, each with what their row holds, such as "p1 MHS FA; p2 FA; ". */
static const char *people_of(struct registry_query query)
{
    static char text[512];
    query.order = REGISTRY_BY_LAST_NAME;
    query.name = query.name ? query.name : "";
    query.status = query.status ? query.status : "active";
    query.limit = query.limit ? query.limit : 10;
    registry_list_query(list, &query, &result);
    text[0] = '\0';
    for (size_t i = 0; i < result.count; i++) {
        const struct registry_entry *held[REGISTRY_HELD_MAX];
        size_t count = registry_held(result.rows[i], &query, held);
        (void)g_strlcat(text, result.rows[i]->row.person, sizeof text);
        for (size_t k = 0; k < count; k++) {
            (void)g_strlcat(text, " ", sizeof text);
            (void)g_strlcat(text, wf_category_code(held[k]->row.category), sizeof text);
        }
        (void)g_strlcat(text, "; ", sizeof text);
    }
    return text;
}
#define PEOPLE(...) people_of((struct registry_query){__VA_ARGS__})

static void put_people_who_moved(void)
{
    put("SC~p1~FA~IMH", "active||", "Pat Example");
    put("SC~p1~FS~IMH", "ended||", "Pat Example");
    put("SC~p1~ERS~IMH", "active||", "Pat Example");
    put("SC~p1~MHS~ECMH", "active||", "Pat Example");
    put("SC~p2~FA~IMH", "active||", "Pat Example");
    put("SC~p3~FA~ECMH", "inactive||", "Lee Sample");
    put("SC~p3~FS~ECMH", "inactive||", "Lee Sample");
}

START_TEST(a_page_has_each_person_once_with_all_that_they_hold)
{
    put_people_who_moved();
    ck_assert_str_eq(PEOPLE(), "p1 MHS FA ERS; p2 FA; ");
    ck_assert(result.all == 2 && result.total == 2);
    ck_assert(result.by_line[0] == 2 && result.by_line[1] == 2 && result.by_line[2] == 1);
    ck_assert_str_eq(PEOPLE(.name = "pat"), "p1 MHS FA ERS; p2 FA; ");
    ck_assert_str_eq(PEOPLE(.category = wf_category_find("FA")), "p1 MHS FA ERS; p2 FA; ");
    ck_assert_str_eq(PEOPLE(.category = wf_category_find("MHS")), "p1 MHS FA ERS; ");
    ck_assert_str_eq(PEOPLE(.category = wf_category_find("FS")), "");
    ck_assert_str_eq(PEOPLE(.line = 1), "p1 FA ERS; p2 FA; ");
    ck_assert_str_eq(PEOPLE(.line = 2), "p1 MHS; ");
    ck_assert_str_eq(PEOPLE(.status = "inactive"), "p3 FS FA; ");
    ck_assert_uint_eq(result.all, 1);
    ck_assert_str_eq(PEOPLE(.status = "", .limit = 1), "p1 MHS FA ERS; ");
    ck_assert_str_eq(PEOPLE(.status = "", .limit = 1, .offset = 1), "p2 FA; ");
    ck_assert(result.all == 3 && result.total == 3);
    ck_assert_uint_eq(ask("", 0, "active"), 4); /* the JSON's entries */
    take("SC~p1~FA~IMH");
    ck_assert_str_eq(PEOPLE(.name = "pat"), "p2 FA; ");
    ck_assert_uint_eq(result.all, 1);
}
END_TEST

START_TEST(near_matches_and_the_search_of_all_registries_count_people)
{
    put_people_who_moved();
    ck_assert_str_eq(PEOPLE(.name = "Pat Exampel"), "");
    ck_assert_uint_eq(result.near_count, 2);
    result = (struct registry_result){0};
    registry_list_gather(list, &(struct registry_query){.name = "pat", .status = "", .limit = 2},
                         &result);
    ck_assert_uint_eq(result.total, 2);
    ck_assert_str_eq(result.rows[1]->row.person, "p2");
}
END_TEST

START_TEST(an_inactive_entry_still_says_that_it_was_emerging)
{
    const struct registry_page page = {.id = "SC"};
    struct registry_entry entry = {
        .row = {.category = 5, .line = 1, .status = "active", .is_emerging = true}};
    json_auto_t *active = registry_entry_model(&entry, &page);
    ck_assert(json_is_true(json_object_get(active, "emerging")));
    (void)g_strlcpy(entry.row.status, "inactive", sizeof entry.row.status);
    json_auto_t *inactive = registry_entry_model(&entry, &page);
    ck_assert(json_is_true(json_object_get(inactive, "emerging")));
}
END_TEST

START_TEST(names_are_found_whatever_their_case_and_accents)
{
    put("SC~p1~FA~IMH", "active||", "\xc3\x89mile Ex\xc3\xa4mple");
    put("SC~p2~FS~IMH", "active||", "avery sample");
    put("SC~p3~FS~IMH", "inactive||", "Blake Sample");
    put("SC~p4~FS~ECMH", "active||", "Aaron Sample");
    put("SC~p5~FS~IMH", "active||", ""); /* nobody told us the name */
    ck_assert_uint_eq(ask("", 0, ""), 4);
    ck_assert_uint_eq(ask("", 0, "active"), 3);
    ck_assert_uint_eq(result.all, 3);
    ck_assert_uint_eq(ask("", 0, "inactive"), 1);
    ck_assert_uint_eq(ask("EMILE", 0, ""), 1);
    ck_assert_uint_eq(ask("example", 0, ""), 1);
    ck_assert_uint_eq(ask("sample", 2, "active"), 2);
    ck_assert_uint_eq(result.by_line[1], 1);
    ck_assert_uint_eq(result.by_line[2], 1);
    ck_assert_uint_eq(ask("nobody", 0, ""), 0);
    ck_assert_uint_eq(ask("", 0, "active"), 3);
    ck_assert_str_eq(result.rows[0]->name, "avery sample"); /* IMH first, then by name */
    ck_assert_str_eq(result.rows[2]->row.person, "p4");
    take("SC~p2~FS~IMH");
    ck_assert_uint_eq(ask("avery", 0, ""), 0);
    ck_assert_uint_eq(result.all, 3);
}
END_TEST

static const char *const searches[][2] = {
    {"Minh Chau Nguyen", "Nguyễn Thị Minh Châu"},
    {"Garcia, Maria", "Maria Garcia"},
    {"jose lopez", "José García López"},
    {"osullivan", "Sean O’Sullivan"},
    {"Elizabeth Van der Berg", "Elizabeth \"Betsy\" Van der Berg"}};

START_TEST(people_are_found_as_visitors_type_and_sorted_by_last_name)
{
    char member[32];
    for (unsigned i = 0; i < 5; i++) {
        (void)snprintf(member, sizeof member, "SC~p%u~FA~IMH", i);
        put(member, "active||", searches[i][1]);
    }
    ck_assert_uint_eq(ask("Maria Garcia ", 0, ""), 1);
    for (size_t i = 0; i < 5; i++) {
        ck_assert_uint_eq(ask(searches[i][0], 0, ""), 1);
        ck_assert_str_eq(result.rows[0]->name, searches[i][1]);
        struct registry_query query = {
            .name = "", .status = "", .order = REGISTRY_BY_LAST_NAME, .offset = i, .limit = 1};
        registry_list_query(list, &query, &result);
        ck_assert_str_eq(result.rows[0]->name, searches[i][1]);
    }
}
END_TEST

START_TEST(near_names_stand_apart_and_reveal_nobody_hidden)
{
    struct registry_query query = {.name = "Maria Sample", .status = "active", .limit = 10};
    put("SC~p1~FA~IMH", "active||", "Mario Sample");
    put("SC~p2~FA~IMH", "inactive||", "Marta Sample");
    put("SC~p3~FA~IMH", "inactive||", "Maria Sample");
    registry_list_query(list, &query, &result);
    json_t *answer = registry_json(
        &(struct registry_page){.id = "SC", .query = &query, .result = &result, .page = 1});
    ck_assert_uint_eq(result.total, 0);
    ck_assert_uint_eq(json_array_size(json_object_get(answer, "didYouMean")), 1);
    ck_assert_str_eq(result.near[0]->name, "Mario Sample");
    json_decref(answer);
}
END_TEST

START_TEST(one_list_of_the_two_can_be_asked_for)
{
    struct registry_query query = {.name = "", .status = "active", .limit = 10, .line = 2};
    put("SC~p1~FA~IMH", "active||", "Avery");
    put("SC~p2~FA~ECMH", "active||", "Blake");
    registry_list_query(list, &query, &result);
    ck_assert_uint_eq(result.total, 1);
    ck_assert_str_eq(result.rows[0]->name, "Blake");
    ck_assert_uint_eq(result.by_line[1], 1);
}
END_TEST

START_TEST(a_changed_name_moves_to_its_place)
{
    bool homes[WF_PARTITIONS] = {false};
    put("SC~p1~FA~IMH", "active||", "Avery");
    put("SC~p2~FA~IMH", "active||", "Blake");
    ck_assert_uint_eq(ask("", 0, ""), 2);
    homes[wf_partition("p1")] = true;
    registry_list_rename(list, homes);
    ck_assert_uint_eq(ask("avery", 0, ""), 1); /* the old one stands until the new one is known */
    name_wanting("Zoe");
    ck_assert_uint_eq(ask("", 0, ""), 2);
    ck_assert_str_eq(result.rows[1]->name, "Zoe");
    registry_list_rename(list, homes);
    name_wanting(""); /* erased */
    ck_assert_uint_eq(ask("", 0, ""), 1);
    ck_assert_uint_eq(result.all, 1);
}
END_TEST

START_TEST(a_slice_read_again_changes_what_differs)
{
    struct registry_entry *entry;
    put("SC~p1~FA~IMH", "active|2025-01-01|2025-12-31", "Avery");
    ck_assert_uint_eq(ask("", 0, "active"), 1);
    const struct registry_entry *before = result.rows[0];
    take("SC~p9~FA~IMH");
    struct registry_row row;
    ck_assert(registry_row_read("SC~p1~FA~IMH", "inactive|2026-01-01|", &row));
    struct registry_row twice[] = {row, row};
    registry_list_put(list, home_of(&row), twice, 2);
    ck_assert_uint_eq(registry_list_wanting(list, &entry, 1), 0); /* the name is known */
    ck_assert_uint_eq(ask("", 0, "active"), 0);
    ck_assert_uint_eq(result.all, 0);
    ck_assert_uint_eq(ask("", 0, ""), 1);
    ck_assert_ptr_eq(result.rows[0], before);
    ck_assert_uint_eq(registry_list_count(list), 1);
}
END_TEST

START_TEST(many_come_and_go_and_the_order_stays)
{
    char member[32], name[32];
    for (unsigned i = 0; i < 200; i++) {
        unsigned number = i * 37 % 200;
        (void)snprintf(member, sizeof member, "SC~p%03u~FA~IMH", number);
        (void)snprintf(name, sizeof name, "Name %03u", number);
        put(member, "active||", name);
        if (i % 5 == 0)
            (void)ask("", 0, "");
        if (i % 3 == 0)
            take(member);
    }
    struct registry_query query = {.name = "", .status = "", .limit = REGISTRY_LIMIT_MAX};
    registry_list_query(list, &query, &result);
    ck_assert_uint_eq(result.count, 133);
    for (size_t i = 1; i < result.count; i++)
        ck_assert_int_lt(strcmp(result.rows[i - 1]->name, result.rows[i]->name), 0);
}
END_TEST

START_TEST(pages_join_without_gap)
{
    char member[32], name[32];
    for (unsigned i = 0; i < 100; i++) {
        (void)snprintf(member, sizeof member, "SC~p%02u~FA~IMH", i);
        (void)snprintf(name, sizeof name, "Name %02u", i);
        put(member, "active||", name);
    }
    for (size_t offset = 0; offset < 100; offset += 30) {
        struct registry_query query = {.name = "", .status = "", .offset = offset, .limit = 30};
        registry_list_query(list, &query, &result);
        ck_assert_uint_eq(result.total, 100);
        ck_assert_uint_eq(result.count, offset < 90 ? 30 : 10);
        (void)snprintf(name, sizeof name, "Name %02zu", offset);
        ck_assert_str_eq(result.rows[0]->name, name);
    }
}
END_TEST

static const struct {
    const char *value;
    enum wf_inactive_list list;
    const char *status;
    bool has_dates;
} published[] = {
    {"active|2020-03-01|2026-12-31", WF_INACTIVE_LIST_SHOWN, "active", true},
    {"ended|2020-03-01|2026-06-01", WF_INACTIVE_LIST_SHOWN, "ended", true},
    {"ended|2020-03-01|2026-06-01|inactive", WF_INACTIVE_LIST_UNDECIDED, "ended", true},
    {"ended|2020-03-01|2026-06-01|inactive", WF_INACTIVE_LIST_SHOWN, "inactive", false},
    {"ended|2020-03-01|2026-06-01|inactive", WF_INACTIVE_LIST_HIDDEN, "ended", false},
    {"ended|2020-03-01|2026-06-01|emerging", WF_INACTIVE_LIST_SHOWN, "ended", true},
    {"ended|2020-03-01|2026-06-01|inactive|emerging", WF_INACTIVE_LIST_SHOWN, "inactive", false},
    {"inactive|2026-06-01|", WF_INACTIVE_LIST_UNDECIDED, "ended", false},
};

START_LOOP_TEST(a_row_says_only_what_the_public_may_know, 0, sizeof published / sizeof published[0])
{
    struct registry_row row;
    ck_assert(registry_row_read("MassAIMH~p1~FA~IMH", published[_i].value, &row));
    ck_assert(wf_date_parse("2015-06-15", &row.first));
    registry_row_publish(&row, published[_i].list);
    ck_assert_int_eq(row.first != 0, published[_i].has_dates);
    ck_assert_int_eq(row.is_emerging, strstr(published[_i].value, "|emerging") != NULL);
    ck_assert_str_eq(row.status, published[_i].status);
    ck_assert_int_eq(row.since != WF_NO_DATE, published[_i].has_dates);
    ck_assert_int_eq(row.due != WF_NO_DATE, published[_i].has_dates);
}
END_TEST

/* ---- the feed ---- */

static void commit_row(struct wf_store *renewal, const char *id, const char *value,
                       uint64_t version)
{
    char member[80];
    struct wf_error error = {0};
    (void)snprintf(member, sizeof member, "MassAIMH~%s~FA~IMH", id);
    const char *name = "registry", *mark = "registry-mark";
    struct wf_index indexes[] = {
        {.op = value ? WF_INDEX_HASH_PUT : WF_INDEX_HASH_DROP,
         .name = {(const uint8_t *)name, strlen(name)},
         .member = {(const uint8_t *)member, strlen(member)},
         .value = {(const uint8_t *)value, value ? strlen(value) : 0}},
        {.op = WF_INDEX_COUNT_UP, .name = {(const uint8_t *)mark, strlen(mark)}}};
    struct wf_field field = {.name = {(const uint8_t *)"f", 1}, .value = {(const uint8_t *)"v", 1}};
    struct wf_commit commit = {.kind = "standing",
                               .id = id,
                               .version_before = version - 1,
                               .version_after = version,
                               .puts = &field,
                               .put_count = 1,
                               .indexes = indexes,
                               .index_count = 2};
    ck_assert_int_eq(wf_store_commit(renewal, &commit, 1, &error), 0);
    ck_assert_int_eq(commit.result, WF_COMMIT_OK);
}

static void feed_all(struct registry_feed *feed, const struct registry_sources *sources,
                     wf_time now)
{
    struct wf_error error = {0};
    for (int i = 0; i < 2 * WF_PARTITIONS; i++)
        ck_assert_int_eq(registry_feed_turn(feed, sources, now, &error), 0);
    ck_assert(!feed->behind);
}

/* What intake has of a person: her sealed name, and the mark. */
static void commit_name(struct wf_store *intake, const char *id, const char *name, uint64_t version)
{
    static const uint8_t master[32], fresh[32] = {7};
    struct wf_error error = {0};
    uint8_t key[32];
    char place[WF_ID_MAX + 8];
    struct wf_buffer sealed = {0};
    ck_assert_int_eq(wf_people_key(intake, master, id, fresh, key, &error), 0);
    (void)snprintf(place, sizeof place, "%s/name", id);
    wf_seal(key, place, (struct wf_bytes){(const uint8_t *)name, strlen(name)}, &sealed);
    struct wf_index mark = {.op = WF_INDEX_COUNT_UP, .name = {(const uint8_t *)"name-mark", 9}};
    struct wf_field field = {.name = {(const uint8_t *)"name", 4},
                             .value = wf_buffer_bytes(&sealed)};
    struct wf_commit commit = {.kind = "person",
                               .id = id,
                               .version_before = version - 1,
                               .version_after = version,
                               .puts = &field,
                               .put_count = 1,
                               .indexes = &mark,
                               .index_count = 1};
    ck_assert_int_eq(wf_store_commit(intake, &commit, 1, &error), 0);
    ck_assert_int_eq(commit.result, WF_COMMIT_OK);
    wf_buffer_fini(&sealed);
}

static struct registry_feed feed;
static struct registry_sources sources;
static struct wf_policy_book *book;
static struct wf_store *renewal, *intake;

static void setup_feed(void)
{
    static const uint8_t key[32];
    book = calloc(1, sizeof *book);
    ck_assert_ptr_nonnull(book);
    book->count = 1;
    (void)strcpy(book->associations[0].id, "MassAIMH");
    renewal = mem_store_create(WF_RENEWAL);
    intake = mem_store_join(renewal, WF_INTAKE);
    sources = (struct registry_sources){
        .renewal = renewal, .intake = intake, .person_key = key, .policies = book};
    registry_feed_open(&feed, book);
}

static void teardown_feed(void)
{
    registry_feed_close(&feed);
    wf_store_destroy(&intake);
    wf_store_destroy(&renewal);
    free(book);
}

static size_t shown(const char *name)
{
    struct registry_query query = {.name = name, .status = "", .limit = 10};
    registry_list_query(registry_feed_list(&feed, book, "MassAIMH"), &query, &result);
    return result.total;
}

enum { WALKERS = 12, WALKER_NAMES = 5 };
enum walker_status { ABSENT, ACTIVE, INACTIVE, ENDED, STATUSES };

static void move_walker(int walker, enum walker_status status)
{
    static const char *const values[] = {"active||", "active||", "inactive||", "ended||"};
    char member[32], name[32];
    struct registry_row row;
    struct registry_entry *entry;
    (void)snprintf(member, sizeof member, "SC~w%d~FA~%s", walker, walker % 2 ? "IMH" : "ECMH");
    (void)snprintf(name, sizeof name, "Pat %cxample", 'A' + walker % WALKER_NAMES);
    ck_assert(registry_row_read(member, values[status], &row));
    registry_list_put(list, home_of(&row), &row, status != ABSENT); /* no two share a partition */
    if (registry_list_wanting(list, &entry, 1)) {
        memset(entry->handle, 'a' + walker, REGISTRY_HANDLE_TEXT - 1);
        registry_list_name(list, entry, name);
    }
}

static void check_walker(const enum walker_status *statuses, int walker)
{
    char number[WF_ENTRY_DIGITS + 1] = "";
    int alike = 0;
    const struct registry_entry *entry =
        registry_list_find(list, memset(number, 'A' + walker, WF_ENTRY_DIGITS));
    for (int other = walker % WALKER_NAMES; other < WALKERS; other += WALKER_NAMES)
        alike += statuses[other] != ABSENT;
    ck_assert_int_eq(entry ? (int)registry_shown(entry) : ABSENT, statuses[walker]);
    ck_assert(!entry || registry_has_namesake(entry) == (alike > 1));
}

static void check_search(size_t listed)
{
    result = (struct registry_result){0};
    registry_list_gather(list, &(struct registry_query){.name = "pat", .status = "", .limit = 3},
                         &result);
    ck_assert_uint_eq(result.total, listed);
    ck_assert_uint_eq(result.count, listed < 3 ? listed : 3);
    for (size_t i = 1; i < result.count; i++)
        ck_assert_str_le(result.rows[i - 1]->name, result.rows[i]->name);
}

START_TEST(whoever_has_left_is_found_by_link_alone)
{
    enum walker_status statuses[WALKERS] = {ABSENT};
    unsigned seed = 1;
    for (int step = 0; step < 600; step++) {
        int moved = rand_r(&seed) % WALKERS;
        size_t listed = 0;
        statuses[moved] = (enum walker_status)(rand_r(&seed) % STATUSES);
        move_walker(moved, statuses[moved]);
        for (int walker = 0; walker < WALKERS; walker++) {
            check_walker(statuses, walker);
            listed += statuses[walker] == ACTIVE || statuses[walker] == INACTIVE;
        }
        check_search(listed);
        ck_assert(step % 9 || ask("", 0, "") == listed);
    }
}
END_TEST

/* Beyond 4,096 hits, the search picks them from the sorted list instead of sorting them. */
START_TEST(a_search_with_very_many_hits_keeps_the_order_and_leaves_no_trace)
{
    enum { MANY = 4100 };
    static struct registry_row many[MANY];
    static struct registry_entry *entries[MANY];
    char text[100];
    for (int i = 0; i < MANY; i++) {
        (void)snprintf(text, sizeof text, "SC~p%04d~FA~IMH", i);
        ck_assert(registry_row_read(text, "active||", &many[i]));
    }
    registry_list_put(list, 0, many, MANY);
    ck_assert_uint_eq(registry_list_wanting(list, entries, MANY), MANY);
    for (int i = 0; i < MANY; i++) {
        const char *person = entries[i]->row.person;
        registry_list_name(list, entries[i],
                           strcmp(person, "p2000") == 0   ? "Avery Example"
                           : strcmp(person, "p3000") == 0 ? "Addison Sample"
                                                          : "Avery Sample");
    }
    ck_assert_uint_eq(ask("avery", 0, ""), MANY - 1);
    ck_assert_str_eq(result.rows[0]->row.person, "p2000");
    ck_assert_uint_eq(ask("sample", 0, ""), MANY - 1);
    ck_assert_str_eq(result.rows[0]->row.person, "p3000");
}
END_TEST

START_TEST(a_row_has_room_for_the_longest_id)
{
    struct registry_row row;
    char member[100];
    for (int length = WF_ID_MAX; length <= WF_ID_MAX + 1; length++) {
        (void)snprintf(member, sizeof member, "SC~%0*d~FA~IMH", length, 1);
        ck_assert_int_eq(registry_row_read(member, "active||", &row), length == WF_ID_MAX);
    }
}
END_TEST

static void count_drawing(void *counts, enum draw_result drawn, struct wf_bytes file)
{
    ck_assert_uint_eq(file.length, 0);
    ((int *)counts)[drawn]++;
}

/* There is no endorse-draw beside this program, so every order that gets its turn fails. */
START_TEST(eight_drawings_wait_for_one_client_and_24_for_all)
{
    int counts[DRAW_FAILED + 1] = {0};
    struct draw_queue *queue = draw_queue_create();
    json_auto_t *order = json_object(), *garbled = json_pack("[o]", json_string_nocheck("\xff"));
    for (int client = 1; client <= 4; client++) {
        for (int i = 0; i < 9; i++)
            draw_queue_add(queue, order, (uint64_t)client, count_drawing, counts);
        ck_assert_int_eq(counts[DRAW_BUSY], client < 4 ? client : 12);
    }
    while (draw_queue_turn(queue))
        continue; /* Under Valgrind, only the child finds out. */
    ck_assert_int_eq(counts[DRAW_FAILED], 24);
    draw_queue_add(queue, garbled, 1, count_drawing, counts);
    draw_queue_add(queue, order, 1, count_drawing, counts);
    draw_queue_destroy(&queue);
    ck_assert(counts[DRAW_FAILED] == 25 && counts[DRAW_BUSY] == 13);
}
END_TEST

TEST_CASE("registry", .before_each = setup, .after_each = teardown);

START_TEST(the_feed_follows_the_marks)
{
    struct wf_error error = {0};
    commit_row(renewal, "p1", "active|2025-01-01|2026-12-31", 1);
    feed_all(&feed, &sources, 10000);
    ck_assert(feed.ready);
    ck_assert_uint_eq(registry_feed_count(&feed), 1);
    commit_row(renewal, "p2", "active|2025-01-01|2026-12-31", 1);
    ck_assert_int_eq(registry_feed_turn(&feed, &sources, 10500, &error), 0);
    ck_assert_uint_eq(registry_feed_count(&feed), 1); /* not before a second has passed */
    feed_all(&feed, &sources, 11000);
    ck_assert_uint_eq(registry_feed_count(&feed), 2);
    commit_row(renewal, "p1", NULL, 2);
    feed_all(&feed, &sources, 12000);
    ck_assert_uint_eq(registry_feed_count(&feed), 1);
    mem_store_fail(renewal, 1, false);
    ck_assert_int_eq(registry_feed_turn(&feed, &sources, 13000, &error), -1);
    ck_assert_int_eq(error.code, WF_AGAIN);
    ck_assert_uint_eq(registry_feed_count(&feed), 1); /* what was read stays shown */
}
END_TEST

START_TEST(the_feed_looks_at_once_only_for_someone_who_waits)
{
    feed_all(&feed, &sources, 10000);
    commit_row(renewal, "p1", "active|2025-01-01|2026-12-31", 1);
    feed_all(&feed, &sources, 10010);
    ck_assert_uint_eq(registry_feed_count(&feed), 0);
    sources.is_awaited = true;
    feed_all(&feed, &sources, 10020);
    ck_assert_uint_eq(registry_feed_count(&feed), 1);
}
END_TEST

START_TEST(a_changed_name_is_shown_after_the_next_look)
{
    commit_row(renewal, "p1", "active|2025-01-01|2026-12-31", 1);
    feed_all(&feed, &sources, 10000);
    ck_assert_uint_eq(shown(""), 0);
    commit_name(intake, "p1", "Avery Example", 1);
    feed_all(&feed, &sources, 11000);
    ck_assert_uint_eq(shown("avery"), 1);
    commit_name(intake, "p1", "Avery Sample", 2);
    feed_all(&feed, &sources, 12000);
    ck_assert_uint_eq(shown("avery sample"), 1);
    ck_assert_uint_eq(shown("example"), 0);
}
END_TEST

/* Two associations now, and the one that was there has another number. */
START_TEST(rules_read_anew_take_no_name_away)
{
    struct wf_policy_book *old = book;
    commit_row(renewal, "p1", "active|2025-01-01|2026-12-31", 1);
    commit_name(intake, "p1", "Avery Example", 1);
    feed_all(&feed, &sources, 10000);
    ck_assert_uint_eq(shown("avery"), 1);
    book = calloc(1, sizeof *book);
    ck_assert_ptr_nonnull(book);
    book->count = 2;
    (void)strcpy(book->associations[0].id, "CoAIMH");
    book->associations[1] = old->associations[0];
    registry_feed_renumber(&feed, book);
    free(old);
    sources.policies = book;
    struct wf_error error = {0};
    for (int i = 0; i < 2 * WF_PARTITIONS; i++) {
        ck_assert_uint_eq(shown("avery"), 1);
        ck_assert_int_eq(registry_feed_turn(&feed, &sources, 11000, &error), 0);
    }
    ck_assert(!feed.behind);
    ck_assert_uint_eq(registry_feed_count(&feed), 1);
    ck_assert_ptr_nonnull(registry_feed_list(&feed, book, "CoAIMH"));
    ck_assert_ptr_eq(registry_association(book, "massaimh"), &book->associations[1]);
}
END_TEST

START_TEST(a_damaged_entry_is_missed_until_it_is_mended)
{
    char handle[WF_HANDLE_TEXT];
    wf_people_handle(sources.person_key, "MassAIMH", "p1", 1, 1, handle);
    struct registry_list *ours = registry_feed_list(&feed, book, "MassAIMH");
    commit_name(intake, "p1", "Avery Example", 1);
    for (unsigned turn = 1; turn <= 5; turn++) {
        bool is_spoiled = turn % 2 == 0;
        commit_row(renewal, "p1", is_spoiled ? "spoiled" : "active|2025-01-01|2026-12-31", turn);
        feed_all(&feed, &sources, 10000 * (wf_time)turn);
        ck_assert_uint_eq(shown("avery"), !is_spoiled);
        ck_assert_int_eq(result.is_incomplete, is_spoiled);
        ck_assert_int_eq(registry_list_is_damaged(ours, handle), is_spoiled);
        ck_assert_int_eq(registry_list_find(ours, handle) == NULL, is_spoiled);
    }
}
END_TEST

TEST_MAIN("feed", .before_each = setup_feed, .after_each = teardown_feed);

/* Keeps what is new of all that the witness sees, and compares it with the test's file. */
#include "witness.h"

#include "golden_words.h"

#include <check.h>
#include <errno.h>
#include <glib.h>
#include <stdlib.h>
#include <sys/mman.h>

enum { SEEN = 1 << 17, WRITTEN = 16 << 20 };

/* Check runs each case in a process of its own, one after another. */
static struct {
    uint64_t seen[SEEN];
    size_t seen_count, length;
    char written[WRITTEN];
} * shared;
static const char *unwritten_title;
bool witness_is_on;
enum wf_service witness_program;

bool witness_is_new(struct wf_bytes text)
{
    uint64_t hash = UINT64_C(14695981039346656037);
    for (size_t i = 0; i < text.length; i++)
        hash = (hash ^ text.data[i]) * UINT64_C(1099511628211);
    size_t at = hash % SEEN;
    for (; shared->seen[at]; at = (at + 1) % SEEN)
        if (shared->seen[at] == hash)
            return false;
    shared->seen[at] = hash;
    shared->seen_count++;
    ck_assert_msg(shared->seen_count < SEEN, "too many steps for a witness: divide this test");
    return true;
}

/* Texts are alike if they differ only in numbers other than 0, and in months. */
static bool is_unlike_all(const char *topic, const char *text)
{
    g_autoptr(GString) shape = g_string_new(topic);
    for (const char *at = text; *at;) {
        size_t word = g_ascii_isupper(*at) ? 1 + strspn(at + 1, "abcdefghijklmnopqrstuvwxyz") : 0;
        size_t digits = strspn(at, "0123456789");
        bool is_month = word > 2 && at[word] == ' ' && g_ascii_isdigit(at[word + 1]);
        g_string_append_c(shape, is_month || digits > (*at == '0') ? '#' : *at);
        at += is_month ? word : MAX(digits, 1);
    }
    return witness_is_new(wf_bytes_of(shape->str));
}

void witness_begin(const char *title)
{
    unwritten_title = title;
}

bool witness_has_written(void)
{
    return !unwritten_title;
}

static void append(const char *text)
{
    shared->length += g_strlcpy(shared->written + shared->length, text, WRITTEN - shared->length);
    ck_assert_uint_lt(shared->length, WRITTEN);
}

static void write_line(const char *topic, const char *members)
{
    g_autofree char *test = g_strdup_printf("\n# %s\n", tcase_name());
    if (witness_is_new(wf_bytes_of(test)))
        append(test);
    g_autofree char *lines =
        g_strdup_printf("%s  %s:%s\n", unwritten_title ? unwritten_title : "", topic, members);
    unwritten_title = NULL;
    append(lines);
}

/* Writes days and times as people do, and leaves out what is drawn or sealed. */
static void append_plain(GString *line, const char *name, const json_t *value)
{
    char when[WF_TIME_TEXT];
    json_int_t number = json_integer_value(value);
    const char *text = json_string_value(value);
    if (number > 1000 * WF_DAY / 100 && number < 40000 * WF_DAY && number % WF_SECOND == 0) {
        wf_time_format(number, when);
        g_string_append_len(line, when, number % WF_MINUTE ? 19 : 16);
    } else if (number > 16000 && number < 24000 && number != 20000 && !strstr(name, "mark")) {
        wf_date_format((wf_date)number, when);
        g_string_append(line, when);
    } else if (text && strspn(text, "0123456789abcdef") >= 16) {
        g_string_append(line, "(drawn)");
    } else if (text && *text && !strpbrk(text, " \n\t")) {
        g_string_append(line, strlen(text) > 60 ? "(long)" : text);
    } else {
        g_autofree char *dumped =
            json_dumps(value, JSON_ENCODE_ANY | JSON_COMPACT | JSON_REAL_PRECISION(9));
        g_string_append(line, dumped);
    }
}

/* Sentences and lists are put together from few parts, so "…" stands for those that came before. */
static bool append_new_clauses(GString *line, const char *text)
{
    bool has_new = false;
    for (const char *end = text; *text; text = end) {
        while (*end && *end != '\n' &&
               !(strchr(".,:", *end) && end[1] == ' ' &&
                 !(end > text && g_ascii_isdigit(end[-1]) && *end == ',' && end[2] == '2')))
            end++;
        end += *end != '\0';
        g_autofree char *clause = g_strstrip(g_strndup(text, (size_t)(end - text)));
        if (is_unlike_all("", clause)) {
            g_string_append_printf(line, "%s%s", g_str_has_suffix(line->str, "\"") ? "" : " ",
                                   clause);
            has_new = true;
        } else if (!g_str_has_suffix(line->str, "…")) {
            g_string_append(line, "…");
        }
    }
    return has_new;
}

struct line {
    const char *topic;
    bool is_whole;
    GString *together; /* the members that are written if they are new together */
    GString *news;
};

static void add_member(struct line *line, const char *name, const json_t *value)
{
    static const char *const usual[] = {
        "association",   "personId", "toPersonId", "aboutPersonId", "to",       "application",
        "applicationId", "subject",  "id",         "edition",       "category", "ageLine",
        "age-line",      "timeMs",   "number",     "cause",         "version",  "at",
        "key",           NULL};
    const char *text = json_string_value(value), *last = strrchr(name, '.');
    g_autoptr(GString) member = g_string_new("");
    g_string_printf(member, " %s%s", name, *name ? "=" : "");
    if (text && strlen(text) > 24 && strchr(text, ' ')) {
        bool is_first = is_unlike_all(line->topic, member->str);
        if (append_new_clauses(g_string_append_c(member, '"'), text) || is_first)
            g_string_append_printf(line->news, "%s\"", member->str);
        return;
    }
    append_plain(member, name, value);
    if (line->is_whole && !g_strv_contains(usual, last ? last + 1 : name))
        g_string_append(line->together, member->str);
    else if (is_unlike_all(line->topic, member->str))
        g_string_append(line->news, member->str);
}

static void take(const char *topic, json_t *value, bool is_whole);

/* Members of inner objects join the line, and each object of a list gets its own. */
static void flatten(struct line *line, const char *name, json_t *value)
{
    const char *key, *text = json_string_value(value);
    json_t *member;
    json_auto_t *inner = text && (*text == '{' || *text == '[') ? json_loads(text, 0, NULL) : NULL;
    if (inner) {
        flatten(line, strcmp(name, "dataJson") == 0 ? "" : name, inner);
    } else if (json_is_object(value)) {
        json_object_foreach(value, key, member)
        {
            g_autofree char *path = g_strconcat(name, *name ? "." : "", key, NULL);
            flatten(line, path, member);
        }
    } else if (json_is_object(json_array_get(value, 0))) {
        g_autofree char *list =
            g_strdup_printf("%.*s %s[]", (int)strcspn(line->topic, " "), line->topic, name);
        for (size_t i = 0; i < json_array_size(value); i++)
            take(list, json_array_get(value, i), line->is_whole);
    } else if (json_array_size(value) > 0) {
        for (size_t i = 0; i < json_array_size(value); i++)
            flatten(line, name, json_array_get(value, i));
    } else {
        add_member(line, name, value);
    }
}

static void take(const char *topic, json_t *value, bool is_whole)
{
    g_autoptr(GString) together = g_string_new(""), news = g_string_new("");
    flatten(&(struct line){topic, is_whole, together, news}, "", value);
    bool is_new = is_whole && is_unlike_all(topic, together->str);
    if (is_new)
        g_string_prepend(news, together->str);
    if (is_new || news->len > 0)
        write_line(topic, news->str);
}

void witness_result(const char *topic, json_t *value)
{
    take(topic, value ? value : json_null(), true);
    json_decref(value);
}

void witness_view(const char *topic, json_t *value)
{
    take(topic, value ? value : json_null(), false);
    json_decref(value);
}

static void compare(void)
{
    const char *name = program_invocation_short_name;
    g_autofree char *path = g_strdup_printf(WF_SOURCE_DIR "/tests/codec/steps/%.*s.txt",
                                            (int)(strlen(name) - strlen("_test")), name);
    golden_expect(path, shared->written);
}

void real_run_all(SRunner *runner, enum print_output mode) __asm__("__real_srunner_run_all");
void run_all(SRunner *runner, enum print_output mode) __asm__("__wrap_srunner_run_all");
void run_all(SRunner *runner, enum print_output mode)
{
    /* What is new depends on which cases ran before, and on what they left behind. */
    if (!getenv("CK_RUN_CASE") && !getenv("CK_FORK")) {
        shared =
            mmap(NULL, sizeof *shared, PROT_READ | PROT_WRITE, MAP_SHARED | MAP_ANONYMOUS, -1, 0);
        WF_ASSERT(shared != MAP_FAILED);
        witness_program = witness_open();
        witness_is_on = true;
    }
    real_run_all(runner, mode);
    if (witness_is_on && srunner_ntests_failed(runner) == 0)
        compare();
}

/* Parses one policy file with libconfuse into a `struct wf_policy_source`; policy_layers.c makes rules of it.  The
 * parser's options are built from the tables of keys, and take every value as a string.  Callbacks check each value and
 * note its line.  They record a mistake and go on, so one reading reports all that it can, with advice for a misspelled
 * key.
 *
 * A file may list keys of a later release under `new_keys`; if this release does not know them, they are skipped. */
#include "policy_source.h"

#include "policy_words.h"
#include "wf_category_names.h"
#include "wf_condition.h"
#include "wf_conf_folder.h"

#include <string.h>
#include <sys/stat.h>

enum { KEY_MAX = 63, TYPING_ERRORS_MAX = 3, EXTRA_KEYS_MAX = 500, INFANT_LINE = 1 };
enum { REPEATS_MAX = 100 };

void wf_policy_mistake(struct wf_policy_source *source, int line, const char *format, ...)
{
    va_list arguments;
    va_start(arguments, format);
    g_autofree char *reason = g_strdup_vprintf(format, arguments);
    va_end(arguments);
    g_autofree char *text = line ? g_strdup_printf("%s:%d: %s", source->name, line, reason)
                                 : g_strdup_printf("%s: %s", source->name, reason);
    /* A quoted value may have been cut inside a character. */
    g_ptr_array_add(source->mistakes, g_utf8_make_valid(text, -1));
}

static const struct wf_policy_keys no_keys;
static const struct {
    const char *name;
    const struct wf_policy_keys *keys;
} sections[] = {{"association", &wf_association_keys},
                {"edition", &wf_edition_keys},
                {"category", &wf_category_keys}};

static const struct wf_policy_keys *keys_of(const cfg_t *section)
{
    for (size_t i = 0; i < G_N_ELEMENTS(sections); i++) {
        if (strcmp(section->name, sections[i].name) == 0)
            return sections[i].keys;
    }
    return &no_keys;
}

/* ---- unknown keys ---- */

/* Levenshtein distance, ignoring the case of what was typed. */
static size_t distance(const char *typed, const char *key)
{
    size_t row[KEY_MAX + 1] = {0}, length = strnlen(key, KEY_MAX);
    for (size_t k = 0; k <= length; k++)
        row[k] = k;
    for (; *typed; typed++) {
        size_t diagonal = row[0]++;
        for (size_t k = 1; k <= length; k++) {
            size_t replaced = diagonal + (g_ascii_tolower(*typed) != key[k - 1]);
            diagonal = row[k];
            row[k] = MIN(replaced, MIN(row[k], row[k - 1]) + 1);
        }
    }
    return row[length];
}

static char *advice_for(const char *typed, const struct wf_policy_keys *keys)
{
    for (size_t i = 0; i < G_N_ELEMENTS(sections); i++) {
        if (wf_policy_key_find(sections[i].keys, typed))
            return g_strdup_printf("it belongs in %s \"...\" { }", sections[i].name);
    }
    g_autoptr(GString) all = g_string_new(keys->count ? "" : "association, edition, new_keys");
    const char *nearest = NULL;
    for (size_t i = 0; i < keys->count; i++) {
        const char *key = keys->rows[i].name;
        g_string_append_printf(all, "%s%s", i ? ", " : "", key);
        if (!nearest || distance(typed, key) < distance(typed, nearest))
            nearest = key;
    }
    return nearest && distance(typed, nearest) <= MIN(TYPING_ERRORS_MAX, strlen(typed) / 3)
               ? g_strdup_printf("did you mean %s?", nearest)
               : g_strdup_printf("the keys here are %s", all->str);
}

static bool is_known(const char *key)
{
    for (size_t i = 0; i < G_N_ELEMENTS(sections); i++) {
        if (wf_policy_key_find(sections[i].keys, key))
            return true;
    }
    return false;
}

/* ---- callbacks of the parser, which know the line ---- */

/* The parser compares each section and item with all before it, so their number is limited. */
static bool has_too_many(cfg_t *section, cfg_opt_t *option)
{
    if (cfg_opt_size(option) <= REPEATS_MAX)
        return false;
    cfg_error(section, "%s: more than %d %s; remove the extra ones", option->name, REPEATS_MAX,
              option->type == CFGT_SEC ? "sections" : "items");
    return true;
}

static int check_unknown_key(cfg_t *section, cfg_opt_t *option, const char *value, void *result)
{
    struct wf_policy_source *source = wf_conf_context();
    *(const char **)result = value;
    if (cfg_opt_size(option) > 1) /* a list is reported once */
        return 0;
    if (g_hash_table_contains(source->new_keys, option->name) && !is_known(option->name)) {
        struct wf_policy_skipped skipped = {.line = section->line};
        (void)g_strlcpy(skipped.key, option->name, sizeof skipped.key);
        g_array_append_val(source->skipped, skipped);
        return 0;
    }
    g_autofree char *advice = advice_for(option->name, keys_of(section));
    wf_policy_mistake(source, section->line, "no such option '%s'; %s", option->name, advice);
    return 0;
}

static int note_new_key(cfg_t *section, cfg_opt_t *option, const char *value, void *result)
{
    struct wf_policy_source *source = wf_conf_context();
    (void)section;
    (void)option;
    (void)g_hash_table_add(source->new_keys, g_strdup(value));
    *(const char **)result = value;
    return 0;
}

static int check_value(cfg_t *section, cfg_opt_t *option, const char *value, void *result)
{
    static thread_local union {
        char association[offsetof(struct wf_association, editions)]; /* no key lies behind that */
        struct wf_edition edition;
        struct wf_category_policy category;
    } scratch;
    struct wf_policy_source *source = wf_conf_context();
    struct wf_error error = {.code = WF_OK};
    const struct wf_policy_key *key = wf_policy_key_find(keys_of(section), option->name);
    WF_ASSERT(key != NULL);
    if (has_too_many(section, option))
        return -1;
    unsigned item = wf_policy_key_is_list(key) ? cfg_opt_size(option) - 1 : 0;
    if (item == 0 && !g_hash_table_insert(source->lines, option, GINT_TO_POINTER(section->line)))
        wf_policy_mistake(source, section->line, "%s: given twice", key->name);
    /* After "+=", other keys have used the scratch space since the earlier items. */
    for (unsigned n = 0; n < item; n++)
        (void)!wf_policy_key_put(key, &scratch, n, cfg_opt_getnstr(option, n), NULL);
    if (wf_policy_key_put(key, &scratch, item, value, &error) != 0) {
        wf_policy_mistake(source, section->line, "%s", error.text);
        (void)g_hash_table_add(source->refused, option);
    }
    *(const char **)result = value;
    return 0;
}

static const char *last_title(cfg_opt_t *option)
{
    return cfg_title(cfg_opt_getnsec(option, cfg_opt_size(option) - 1));
}

static int check_edition(cfg_t *file, cfg_opt_t *option)
{
    wf_date date = 0;
    if (!wf_date_parse(last_title(option), &date))
        wf_policy_mistake(
            wf_conf_context(), file->line,
            "edition \"%s\": its title must be the date it takes effect, such as 2026-01-01",
            last_title(option));
    return has_too_many(file, option) ? -1 : 0;
}

static int check_category(cfg_t *edition, cfg_opt_t *option)
{
    const char *title = last_title(option);
    if (strcmp(title, WF_POLICY_EVERY) == 0 || wf_policy_category_find(title) != 0)
        return 0;
    g_autoptr(GString) all = g_string_new("");
    for (int c = 1; c < WF_CATEGORIES; c++)
        g_string_append_printf(all, "%s (%s), ", wf_category_code(c),
                               wf_category_name(c, INFANT_LINE));
    wf_policy_mistake(wf_conf_context(), edition->line,
                      "category \"%s\": there is no such category; for both age lines, use %sor %s",
                      title, all->str, WF_POLICY_EVERY);
    return has_too_many(edition, option) ? -1 : 0;
}

static int check_association(cfg_t *file, cfg_opt_t *option)
{
    if (cfg_opt_size(option) > 1)
        wf_policy_mistake(wf_conf_context(), file->line, "a file describes only one association");
    return has_too_many(file, option) ? -1 : 0;
}

/* ---- libconfuse's tables, made from ours ---- */

static void add_option(GArray *options, const char *name, bool is_list, cfg_callback_t check)
{
    cfg_opt_t scalar = CFG_STR_CB(name, NULL, CFGF_NODEFAULT, check);
    cfg_opt_t list = CFG_STR_LIST_CB(name, NULL, CFGF_NODEFAULT, check);
    g_array_append_vals(options, is_list ? &list : &scalar, 1);
}

static GArray *options_make(const struct wf_policy_keys *keys, const GPtrArray *extra_keys)
{
    GArray *options = g_array_new(TRUE, TRUE, sizeof(cfg_opt_t));
    for (size_t i = 0; i < keys->count; i++)
        add_option(options, keys->rows[i].name, wf_policy_key_is_list(&keys->rows[i]), check_value);
    for (guint i = 0; i < extra_keys->len; i++) {
        if (!wf_policy_key_find(keys, extra_keys->pdata[i]))
            add_option(options, extra_keys->pdata[i], true, check_unknown_key);
    }
    return options;
}

static void add_section(GArray *options, const char *name, GArray *inner,
                        cfg_validate_callback_t check)
{
    cfg_opt_t section = CFG_SEC(name, (void *)inner->data,
                                CFGF_MULTI | CFGF_TITLE | CFGF_NO_TITLE_DUPES | CFGF_NODEFAULT);
    section.validcb = check;
    g_array_append_val(options, section);
}

static int parse(const char *path, const GPtrArray *extra_keys, struct wf_policy_source *source,
                 struct wf_error *error)
{
    g_autoptr(GArray) association = options_make(&wf_association_keys, extra_keys);
    g_autoptr(GArray) category = options_make(&wf_category_keys, extra_keys);
    g_autoptr(GArray) edition = options_make(&wf_edition_keys, extra_keys);
    g_autoptr(GArray) file = options_make(&no_keys, extra_keys);
    add_section(edition, "category", category, check_category);
    add_section(file, "association", association, check_association);
    add_section(file, "edition", edition, check_edition);
    add_option(file, "new_keys", true, note_new_key);
    g_hash_table_remove_all(source->lines);
    g_hash_table_remove_all(source->refused);
    g_ptr_array_set_size(source->mistakes, 0);
    return wf_conf_file_read(path, source->name,
                             &(struct wf_conf_kind){.options = (void *)file->data}, source,
                             &source->file, error);
}

/* Every word before an "=".  One from a comment or a text does no harm. */
static void find_keys(const char *text, GPtrArray *keys)
{
    static const char *const taken[] = {"association", "edition",       "category",
                                        "new_keys",    WF_CONF_END_KEY, NULL};
    g_autoptr(GRegex) pattern =
        g_regex_new("([A-Za-z0-9_.-]{1,63}+)\\s*+\\+?=", G_REGEX_RAW, 0, NULL);
    g_autoptr(GMatchInfo) match = NULL;
    for (gboolean found = g_regex_match(pattern, text, 0, &match);
         found && keys->len < EXTRA_KEYS_MAX; found = g_match_info_next(match, NULL)) {
        g_autofree char *key = g_match_info_fetch(match, 1);
        if (!g_strv_contains(taken, key) &&
            !g_ptr_array_find_with_equal_func(keys, key, g_str_equal, NULL))
            g_ptr_array_add(keys, g_strdup(key));
    }
}

/* The digest needs the bytes as they are, which wf_conf_text_load does not give. */
static bool read_bytes(const char *path, char **text)
{
    struct stat status;
    return stat(path, &status) == 0 && status.st_size < WF_CONF_TEXT_MAX &&
           g_file_get_contents(path, text, NULL, NULL);
}

void wf_policy_source_read(const char *folder, const char *name,
                           const struct wf_policy_source *network, struct wf_policy_source *source)
{
    struct wf_error error = {0};
    g_autofree char *path = wf_conf_folder_find(folder, name);
    g_autoptr(GPtrArray) extra_keys = g_ptr_array_new_with_free_func(g_free);
    *source = (struct wf_policy_source){
        .name = g_strdup(name),
        .lines = g_hash_table_new(NULL, NULL),
        .refused = g_hash_table_new(NULL, NULL),
        .new_keys = g_hash_table_new_full(g_str_hash, g_str_equal, g_free, NULL),
        .skipped = g_array_new(FALSE, FALSE, sizeof(struct wf_policy_skipped)),
        .mistakes = g_ptr_array_new_with_free_func(g_free)};
    for (unsigned i = 0; network && i < cfg_size(network->file, "new_keys"); i++)
        (void)g_hash_table_add(source->new_keys,
                               g_strdup(cfg_getnstr(network->file, "new_keys", i)));
    bool failed = parse(path, extra_keys, source, &error) != 0;
    if (!read_bytes(path, &source->text)) {
        if (!failed)
            wf_policy_mistake(source, 0, "it cannot be read");
    } else if (failed) {
        /* libconfuse stops at an unknown key, so a second pass makes every key of the text known to it.
         * If that finds nothing (an empty list has no callback), the first error stands. */
        find_keys(source->text, extra_keys);
        failed = parse(path, extra_keys, source, &error) != 0 ||
                 source->mistakes->len + source->skipped->len == 0;
    }
    if (failed)
        g_ptr_array_add(source->mistakes, g_utf8_make_valid(error.text, -1));
}

void wf_policy_source_free(struct wf_policy_source *source)
{
    if (source->name == NULL)
        return;
    if (source->file != NULL)
        (void)cfg_free(source->file);
    g_hash_table_destroy(source->lines);
    g_hash_table_destroy(source->refused);
    g_hash_table_destroy(source->new_keys);
    g_array_unref(source->skipped);
    g_ptr_array_unref(source->mistakes);
    g_free(source->text);
    g_free(source->name);
    *source = (struct wf_policy_source){.file = NULL};
}

bool wf_policy_gives(cfg_t *section, const char *key)
{
    return section != NULL && wf_policy_key_find(keys_of(section), key) &&
           cfg_size(section, key) > 0;
}

int wf_policy_source_line(const struct wf_policy_source *source, cfg_t *section, const char *key)
{
    return GPOINTER_TO_INT(g_hash_table_lookup(source->lines, cfg_getopt(section, key)));
}

/* Where the line begins that has this number, from 1. */
static const char *line_at(const char *text, int line)
{
    for (; line > 1 && text != NULL; line--) {
        text = strchr(text, '\n');
        text = text != NULL ? text + 1 : NULL;
    }
    return text;
}

void wf_policy_source_comment(const struct wf_policy_source *source, int line, char *comment,
                              size_t size)
{
    const char *start = line_at(source->text, line);
    comment[0] = '\0';
    if (start == NULL)
        return;
    char *whole = g_strndup(start, strcspn(start, "\n"));
    char *blanked = g_strdup(whole);
    wf_conf_text_blank(blanked);
    size_t at = 0;
    while (whole[at] != '\0' && whole[at] == blanked[at])
        at++;
    (void)g_strlcpy(comment, g_strstrip(whole + at + strspn(whole + at, "#/*")), size);
    wf_condition_trim(comment);
    g_free(blanked);
    g_free(whole);
}

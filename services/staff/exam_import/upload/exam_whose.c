/* Finds the examinee whom a row or a file of an exam import belongs to.  exam_index_open() lists the examinees under their
 * IDs, email addresses, and names.  Callers then collect "clues" from cells, the file's path, or its cover, each with
 * the examinees whom it fits.  For exam_whose(), a match is sure only if every clue that fits any examinee fits the
 * same one.  Otherwise it asks the registrar, and offers the likely ones. */
#include "exam_reading.h"

#include "wf_name_lists.h"
#include "wf_names.h"

enum {
    NAME_BYTES = 200,
    ID_IN_PATH_MIN = 6 /* with its two spaces */,
    LIKELY_MAX = 8,
    SEARCHES_MAX = 1500
};

static const char titles[] = WF_NAME_TITLES WF_NAME_CREDENTIALS "dra lmhc mph imh ecmh";
static const char particles[] = WF_NAME_PARTICLES WF_NAME_GENERATIONS "di";
static const char file_words[] =
    "essay|essays|exam|part|one|two|ii|answer|answers|response|responses|vignette|question|prompt|"
    "final|copy|"
    "ensayo|ensayos|examen|parte|respuesta|respuestas|vineta|pregunta|docx|txt|text|md|zip";

struct name {
    const char *sorted;              /* its words, without titles and initials */
    const char *joined, *last_first; /* "adasample", "sampleada" */
    const char *initials;
};

static int by_text(const void *one, const void *other)
{
    return strcmp(*(char *const *)one, *(char *const *)other);
}

static const char *words_of_name(struct exam_reading *reading, const char *text)
{
    g_autofree char *joined = wf_name_without_apostrophes(text);
    g_autoptr(GString) plain = g_string_new(joined);
    (void)g_string_replace(plain, "MH-E", "MH", 0);
    return exam_words(reading, plain->str);
}

static struct name name_of(struct exam_reading *reading, const char *text)
{
    g_auto(GStrv) words = g_strsplit(words_of_name(reading, text), " ", 0);
    g_autoptr(GPtrArray) kept = g_ptr_array_new();
    GString *initials = g_string_new(NULL);
    for (char **word = words; *word; word++) {
        if (strlen(*word) == 1 && g_ascii_isalpha(**word))
            g_string_append(initials, *word);
        else if (**word && !wf_name_is_listed(*word, titles))
            g_ptr_array_add(kept, *word);
    }
    guint count = kept->len;
    g_ptr_array_add(kept, NULL);
    char **list = (char **)kept->pdata;
    g_autofree char *last = g_strjoinv("", list + (count > 0));
    struct name name = {.joined = exam_keep(reading, g_strjoinv("", list)),
                        .last_first = exam_keep(reading, g_strconcat(last, list[0], NULL)),
                        .initials = exam_keep(reading, g_string_free(initials, FALSE))};
    qsort(list, count, sizeof *list, by_text);
    name.sorted = exam_keep(reading, g_strjoinv(" ", list));
    return name;
}

/* ---- the index ---- */

/* The key must live as long as the reading, and examinees must be added in the roster's order. */
static void add_to(GHashTable *table, const char *key, struct examinee *examinee)
{
    GPtrArray *group = g_hash_table_lookup(table, key);
    if (!group) {
        group = g_ptr_array_new();
        g_hash_table_insert(table, (void *)key, group);
    }
    if (!exam_is_among(group, examinee))
        g_ptr_array_add(group, examinee);
}

static void index_name(struct exam_reading *reading, struct examinee *examinee)
{
    struct name name = name_of(reading, examinee->name);
    const char *const spellings[] = {name.sorted, name.joined, name.last_first};
    examinee->name_words = name.sorted;
    examinee->initials = name.initials;
    for (size_t i = 0; i < G_N_ELEMENTS(spellings); i++) {
        if (strlen(spellings[i]) > 1)
            add_to(reading->index.by_name, spellings[i], examinee);
    }
    g_auto(GStrv) words = g_strsplit(name.sorted, " ", 0);
    for (char **each = words; *each; each++) {
        const char *word = exam_keep(reading, g_strdup(*each));
        add_to(reading->index.by_name_word, word, examinee);
        if (!g_str_has_prefix(name.joined, word) || g_str_has_suffix(name.joined, word))
            add_to(reading->index.by_family_name, word, examinee);
    }
}

static void index_record(struct exam_reading *reading, struct examinee *examinee)
{
    const struct exam_record *record = &examinee->record;
    const char *const ids[] = {record->id, record->person, record->email};
    for (size_t i = 0; i < G_N_ELEMENTS(ids); i++) {
        examinee->id_words[i] = exam_words(reading, ids[i]);
        if (strlen(examinee->id_words[i]) > 1)
            add_to(reading->index.by_id, examinee->id_words[i], examinee);
    }
    for (size_t i = 0; i < json_array_size(record->answer_marks); i++)
        add_to(reading->index.by_answer_mark, exam_text_at(record->answer_marks, i), examinee);
}

static GHashTable *new_table(void)
{
    return g_hash_table_new_full(g_str_hash, g_str_equal, NULL, (GDestroyNotify)g_ptr_array_unref);
}

void exam_index_open(struct exam_reading *reading)
{
    reading->index =
        (struct exam_index){new_table(), new_table(), new_table(), new_table(), new_table()};
    for (size_t i = 0; i < reading->count; i++) {
        index_name(reading, &reading->examinees[i]);
        index_record(reading, &reading->examinees[i]);
    }
}

void exam_index_close(struct exam_index *index)
{
    g_hash_table_unref(index->by_id);
    g_hash_table_unref(index->by_name);
    g_hash_table_unref(index->by_name_word);
    g_hash_table_unref(index->by_family_name);
    g_hash_table_unref(index->by_answer_mark);
}

static int by_place_in_roster(const void *examinee, const void *element)
{
    const void *other = *(void *const *)element;
    return (examinee > other) - (examinee < other);
}

bool exam_is_among(const GPtrArray *group, const struct examinee *examinee)
{
    return group->len &&
           bsearch(examinee, group->pdata, group->len, sizeof *group->pdata, by_place_in_roster);
}

struct examinee *exam_examinee(const struct exam_reading *reading, const char *application)
{
    for (size_t i = 0; application && application[0] && i < reading->count; i++) {
        if (strcmp(reading->examinees[i].record.id, application) == 0)
            return &reading->examinees[i];
    }
    return NULL;
}

const GPtrArray *exam_named(struct exam_reading *reading, const char *text)
{
    if (!text[0] || strnlen(text, NAME_BYTES) == NAME_BYTES)
        return NULL;
    const GPtrArray *group = g_hash_table_lookup(reading->index.by_id, exam_words(reading, text));
    if (group)
        return group;
    struct name name = name_of(reading, text);
    group = g_hash_table_lookup(reading->index.by_name, name.sorted);
    group = group ? group : g_hash_table_lookup(reading->index.by_name, name.joined);
    if (!group || group->len != 1)
        return group;
    const struct examinee *only = group->pdata[0];
    const char *initials = only->initials;
    /* "Ada B. Sample" is not "Ada C. Sample". */
    return initials[0] && name.initials[0] && initials[0] != name.initials[0] ? NULL : group;
}

/* ---- clues ---- */

static bool is_same_group(const GPtrArray *one, const GPtrArray *other)
{
    return one->len == other->len &&
           memcmp(one->pdata, other->pdata, one->len * sizeof *one->pdata) == 0;
}

static void add_group(struct exam_clues *clues, const GPtrArray *group)
{
    for (size_t i = 0; group && i < clues->count; i++) {
        /* A name on every page must not crowd out another. */
        if (is_same_group(clues->groups[i], group))
            return;
    }
    if (group && clues->count < EXAM_CLUES)
        clues->groups[clues->count++] = group;
}

static void add_clue(struct exam_reading *reading, struct exam_clues *clues, const GPtrArray *group,
                     const char *text)
{
    const char *shown = exam_excerpt(reading, text);
    add_group(clues, group);
    clues->summary =
        clues->summary ? exam_keep(reading, g_strjoin("; ", clues->summary, shown, NULL)) : shown;
}

void exam_clue(struct exam_reading *reading, struct exam_clues *clues, const char *text,
               bool is_name)
{
    const GPtrArray *group = exam_named(reading, text);
    if (!text[0])
        return;
    add_clue(reading, clues, group, text);
    if (!group && is_name)
        clues->stranger = exam_excerpt(reading, text);
}

/* Adds a clue for each of the examinee's IDs among the words, and removes it from `rest`. */
static void take_ids(struct exam_reading *reading, struct exam_clues *clues,
                     const struct examinee *examinee, const char *words, GString *rest)
{
    for (size_t i = 0; i < G_N_ELEMENTS(examinee->id_words); i++) {
        const char *id = examinee->id_words[i];
        if (strlen(id) >= ID_IN_PATH_MIN && strstr(words, id)) {
            add_group(clues, g_hash_table_lookup(reading->index.by_id, id));
            (void)g_string_replace(rest, id, " ", 0);
        }
    }
}

void exam_clues_of_path(struct exam_reading *reading, struct exam_clues *clues, const char *path)
{
    g_auto(GStrv) folders = g_strsplit(path, "/", EXAM_CLUES);
    GString *all = g_string_new(" ");
    for (char **folder = folders; *folder; folder++) {
        const char *whole = exam_words(reading, *folder);
        g_autoptr(GString) rest = g_string_new(whole), name = g_string_new(NULL);
        for (size_t i = 0; i < reading->count; i++)
            take_ids(reading, clues, &reading->examinees[i], whole, rest);
        g_auto(GStrv) words = g_strsplit(rest->str, " ", 0);
        for (char **word = words; *word; word++) {
            if (**word && !strpbrk(*word, "0123456789") && !import_rank(*word, file_words))
                g_string_append_printf(name, "%s%s", *word,
                                       strcmp(*word, "o") == 0 ? "" : " "); /* O'Hara */
        }
        add_group(clues, exam_named(reading, name->str));
        /* A word with a digit may be part of the name, and is then no prompt's number. */
        for (char **word = words; name->len && *word; word++) {
            g_autofree char *spaced = g_strconcat(" ", *word, " ", NULL),
                            *longer = g_strconcat(name->str, spaced, NULL);
            const GPtrArray *group =
                strpbrk(*word, "0123456789") ? exam_named(reading, longer) : NULL;
            add_group(clues, group);
            if (group)
                (void)g_string_replace(rest, spaced, " ", 1);
        }
        g_string_append(all, rest->str + 1);
    }
    clues->path = exam_keep(reading, g_string_free(all, FALSE));
    clues->summary = path;
}

/* ---- the judgement ---- */

static size_t clues_for(const struct exam_clues *clues, const struct examinee *examinee)
{
    size_t count = 0;
    for (size_t i = 0; i < clues->count; i++)
        count += exam_is_among(clues->groups[i], examinee);
    return count;
}

/* How many words of the examinee's name are among `words`, which may be NULL. */
static size_t names_among(const char *words, const struct examinee *examinee)
{
    size_t count = 0;
    for (const char *at = examinee->name_words; words && *at; at += *at == ' ') {
        size_t length = strcspn(at, " ");
        const char *found = memmem(words, strlen(words), at, length);
        count += found && found[-1] == ' ' && found[length] == ' ';
        at += length;
    }
    return count;
}

/* How strongly the words name the examinee: most for an ID, then by matching words; 0 for not. */
static size_t weight_within(const char *words, const struct examinee *examinee, bool may_be_part)
{
    size_t shared = names_among(words, examinee);
    bool is_whole = shared == exam_word_count(examinee->name_words);
    for (size_t i = 0; i < G_N_ELEMENTS(examinee->id_words); i++) {
        if (strlen(examinee->id_words[i]) >= ID_IN_PATH_MIN && strstr(words, examinee->id_words[i]))
            return SIZE_MAX;
    }
    return shared > 1 && (is_whole || may_be_part) ? 2 * shared + is_whole : 0;
}

/* Adds a clue for the examinees whom the line names most strongly.  Two words of a longer name may be a stranger's,
 * so they count only beside another clue. */
void exam_clue_within(struct exam_reading *reading, struct exam_clues *clues, const char *line)
{
    g_autoptr(GPtrArray) strongest = g_ptr_array_new();
    size_t max = 1;
    if (strlen(line) <= 3)
        return;
    const GPtrArray *named = exam_named(reading, line);
    const char *words = words_of_name(reading, line), *all = exam_words(reading, line);
    for (size_t i = 0; !named && i < reading->count; i++) {
        size_t weight = MAX(weight_within(words, &reading->examinees[i], clues->count > 0),
                            weight_within(all, &reading->examinees[i], clues->count > 0));
        if (weight > max)
            g_ptr_array_set_size(strongest, 0);
        if (weight >= max)
            g_ptr_array_add(strongest, &reading->examinees[i]);
        max = MAX(max, weight);
    }
    if (strongest->len) {
        named = strongest;
        g_ptr_array_add(reading->lists, g_steal_pointer(&strongest));
    }
    if (named)
        add_clue(reading, clues, named, line);
}

/* Adds each examinee's family name in the line as a clue, which can only contradict the others. It
 * fits everyone with that word in their name. The "Page" of "Page 2" is not taken for a name. */
void exam_doubt_by_family(struct exam_reading *reading, struct exam_clues *clues, const char *line)
{
    size_t before = clues->count;
    g_autofree char *all =
        g_strconcat(words_of_name(reading, line), exam_words(reading, line), NULL);
    g_auto(GStrv) words = g_regex_split_simple(" (?:page (?:\\d+|of)\\b)?", all, 0, 0);
    for (char **word = words; *word; word++) {
        if (g_hash_table_contains(reading->index.by_family_name, *word) &&
            !wf_name_is_listed(*word, particles))
            add_group(clues, g_hash_table_lookup(reading->index.by_name_word, *word));
    }
    if (clues->count > before && !strstr(clues->summary, line))
        add_clue(reading, clues, NULL, line);
}

/* The only examinee whom all clues fit, or NULL.  It is NULL too if the file's path has more words of another
 * examinee's name, or if an unknown name (`stranger`) is unlike theirs. */
static struct examinee *sure_one(struct exam_reading *reading, const struct exam_clues *clues)
{
    struct examinee *found = NULL;
    size_t count = 0, max_in_path = 0;
    for (size_t i = 0; clues->count && i < reading->count; i++) {
        size_t in_path = names_among(clues->path, &reading->examinees[i]);
        max_in_path = MAX(max_in_path, in_path);
        if (clues_for(clues, &reading->examinees[i]) == clues->count) {
            found = &reading->examinees[i];
            count++;
        }
    }
    if (count != 1 || names_among(clues->path, found) < max_in_path)
        return NULL;
    return !clues->stranger || wf_names_are_alike(clues->stranger, found->name) ? found : NULL;
}

/* The options for the question whose row or file it is.  They are collected in three rounds:
 *  0: those whom a clue fits;
 *  1: those with two words of their name in the clues, or with one word and a name like the stranger's;
 *  2: those with one word of their name in the clues. */
static struct exam_options *likely_ones(struct exam_reading *reading,
                                        const struct exam_clues *clues)
{
    struct exam_options *options = exam_options_new();
    const char *words = exam_words(reading, clues->summary ? clues->summary : "");
    for (int round = 0; round < 3 && g_hash_table_size(reading->asked) < SEARCHES_MAX; round++) {
        for (size_t i = 0; i < reading->count && options->values->len < LIKELY_MAX; i++) {
            const struct examinee *examinee = &reading->examinees[i];
            size_t shared = round ? names_among(words, examinee) : clues_for(clues, examinee);
            if (shared &&
                (round != 1 || shared > 1 ||
                 (clues->stranger && wf_names_are_alike(clues->stranger, examinee->name))))
                exam_offer(options, examinee->record.id, examinee->label);
        }
    }
    return options;
}

struct examinee *exam_whose(struct exam_reading *reading, const struct exam_clues *clues,
                            const char *where)
{
    struct examinee *sure = sure_one(reading, clues);
    if (sure)
        return sure;
    struct exam_options *options = likely_ones(reading, clues);
    const char *text = exam_format_text(
        reading, options->values->len ? TEXT_EXAM_WHO_UNSURE : TEXT_EXAM_WHO_UNKNOWN,
        {"said", clues->summary});
    return exam_examinee(reading, exam_ask(reading, &(struct exam_question){where, text, options,
                                                                            .takes_anyone = true}));
}

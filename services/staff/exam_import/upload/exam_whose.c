/* Finds the examinee whom a row or a file of an exam import belongs to.  exam_index() lists the examinees under their
 * IDs, email addresses, and names.  Callers then collect "clues" from cells, the file's path, or its cover, each with
 * the examinees whom it fits.  For exam_whose(), a match is sure only if every clue that fits any examinee fits the
 * same one.  Otherwise it asks the registrar, and offers the likely ones. */
#include "exam_reading.h"

#include "wf_names.h"

enum {
    NAME_BYTES = 200,
    ID_IN_PATH_MIN = 6 /* with its two spaces */,
    LIKELY_MAX = 8,
    SEARCHES_MAX = 1500
};

static const char titles[] =
    "dr|dra|mr|mrs|ms|mx|phd|psyd|edd|msw|lcsw|lmsw|licsw|lmft|lpc|lmhc|rn|mph|imh|ecmh";
static const char particles[] = "de|del|la|las|los|da|dos|di|el|al|van|von|der|jr|sr|ii|iii|iv";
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
    g_autoptr(GString) plain = g_string_new(text);
    (void)g_string_replace(plain, "'", "", 0);
    (void)g_string_replace(plain, "’", "", 0);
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
        else if (**word && !import_rank(*word, titles))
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

/* ---- the index.  The words of an ID have spaces around them, and those of a name do not. ---- */

static void add_to_index(struct exam_reading *reading, const char *key,
                         const struct examinee *examinee)
{
    if (strlen(key) < 2)
        return;
    if (!json_object_get(reading->index, key))
        wf_put(reading->index, key, json_object());
    wf_put_number(json_object_get(reading->index, key), wf_text_in(examinee->row, "id"),
                  examinee - reading->examinees);
}

void exam_index(struct exam_reading *reading)
{
    static const char *const ids[] = {"id", "person", "email"};
    for (size_t i = 0; i < reading->count; i++) {
        struct examinee *examinee = &reading->examinees[i];
        struct name name = name_of(reading, examinee->name);
        examinee->name_words = name.sorted;
        examinee->initials = name.initials;
        add_to_index(reading, name.sorted, examinee);
        add_to_index(reading, name.joined, examinee);
        add_to_index(reading, name.last_first, examinee);
        g_auto(GStrv) words = g_strsplit(name.sorted, " ", 0);
        /* Each word of the name is entered as "+word".  A word that may be a family name, because it does not begin
         * the name or also ends it, is entered as "=word" too. */
        for (char **word = words; *word; word++) {
            add_to_index(reading, exam_keep(reading, g_strconcat("+", *word, NULL)), examinee);
            if (!g_str_has_prefix(name.joined, *word) || g_str_has_suffix(name.joined, *word))
                add_to_index(reading, exam_keep(reading, g_strconcat("=", *word, NULL)), examinee);
        }
        for (size_t k = 0; k < G_N_ELEMENTS(ids); k++) {
            examinee->id_words[k] = exam_words(reading, wf_text_in(examinee->row, ids[k]));
            add_to_index(reading, examinee->id_words[k], examinee);
        }
    }
}

struct examinee *exam_examinee(const struct exam_reading *reading, const char *application)
{
    for (size_t i = 0; application && application[0] && i < reading->count; i++) {
        if (strcmp(wf_text_in(reading->examinees[i].row, "id"), application) == 0)
            return &reading->examinees[i];
    }
    return NULL;
}

const json_t *exam_named(struct exam_reading *reading, const char *text)
{
    if (!text[0] || strnlen(text, NAME_BYTES) == NAME_BYTES)
        return NULL;
    json_t *hits = json_object_get(reading->index, exam_words(reading, text));
    if (hits)
        return hits;
    struct name name = name_of(reading, text);
    hits = json_object_get(reading->index, name.sorted);
    hits = hits ? hits : json_object_get(reading->index, name.joined);
    if (json_object_size(hits) != 1)
        return hits;
    const char *initials =
        reading->examinees[json_integer_value(json_object_iter_value(json_object_iter(hits)))]
            .initials;
    /* "Ada B. Sample" is not "Ada C. Sample". */
    return initials[0] && name.initials[0] && initials[0] != name.initials[0] ? NULL : hits;
}

/* ---- clues ---- */

static void add_hits(struct exam_clues *clues, const json_t *hits)
{
    for (size_t i = 0; i < clues->count; i++) {
        if (json_equal(clues->hits[i], hits)) /* A name on every page must not crowd out another. */
            return;
    }
    if (hits && clues->count < EXAM_CLUES)
        clues->hits[clues->count++] = hits;
}

static void add_clue(struct exam_reading *reading, struct exam_clues *clues, const json_t *hits,
                     const char *text)
{
    const char *shown = exam_excerpt(reading, text);
    add_hits(clues, hits);
    clues->summary =
        clues->summary ? exam_keep(reading, g_strjoin("; ", clues->summary, shown, NULL)) : shown;
}

void exam_clue(struct exam_reading *reading, struct exam_clues *clues, const char *text,
               bool is_name)
{
    const json_t *hits = exam_named(reading, text);
    if (!text[0])
        return;
    add_clue(reading, clues, hits, text);
    if (!hits && is_name)
        clues->stranger = exam_excerpt(reading, text);
}

void exam_clues_of_path(struct exam_reading *reading, struct exam_clues *clues, const char *path)
{
    g_auto(GStrv) folders = g_strsplit(path, "/", EXAM_CLUES);
    GString *all = g_string_new(" ");
    for (char **folder = folders; *folder; folder++) {
        const char *whole = exam_words(reading, *folder);
        g_autoptr(GString) rest = g_string_new(whole), name = g_string_new(NULL);
        /* Goes through the three `id_words` of each examinee. */
        for (size_t i = 0; i < 3 * reading->count; i++) {
            const char *id = reading->examinees[i / 3].id_words[i % 3];
            if (strlen(id) >= ID_IN_PATH_MIN && strstr(whole, id)) {
                add_hits(clues, json_object_get(reading->index, id));
                (void)g_string_replace(rest, id, " ", 0);
            }
        }
        g_auto(GStrv) words = g_strsplit(rest->str, " ", 0);
        for (char **word = words; *word; word++) {
            if (**word && !strpbrk(*word, "0123456789") && !import_rank(*word, file_words))
                g_string_append_printf(name, "%s%s", *word,
                                       strcmp(*word, "o") == 0 ? "" : " "); /* O'Hara */
        }
        add_hits(clues, exam_named(reading, name->str));
        /* A word with a digit may be part of the name, and is then no prompt's number. */
        for (char **word = words; name->len && *word; word++) {
            g_autofree char *spaced = g_strconcat(" ", *word, " ", NULL),
                            *longer = g_strconcat(name->str, spaced, NULL);
            const json_t *hits = strpbrk(*word, "0123456789") ? exam_named(reading, longer) : NULL;
            add_hits(clues, hits);
            if (hits)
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
        count += json_object_get(clues->hits[i], wf_text_in(examinee->row, "id")) != NULL;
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
    json_auto_t *hits = json_object();
    size_t max = 1;
    if (strlen(line) <= 3)
        return;
    const json_t *named = exam_named(reading, line);
    const char *words = words_of_name(reading, line), *all = exam_words(reading, line);
    for (size_t i = 0; !named && i < reading->count; i++) {
        size_t weight = MAX(weight_within(words, &reading->examinees[i], clues->count > 0),
                            weight_within(all, &reading->examinees[i], clues->count > 0));
        if (weight > max)
            (void)json_object_clear(hits);
        if (weight >= max)
            wf_put_number(hits, wf_text_in(reading->examinees[i].row, "id"), (int64_t)i);
        max = MAX(max, weight);
    }
    if (json_object_size(hits)) /* The index keeps it, under a key that no name or ID has. */
        (void)json_object_set(
            reading->index,
            exam_keep(reading, g_strdup_printf("#%zu", json_object_size(reading->index))), hits);
    if (named || json_object_size(hits))
        add_clue(reading, clues, named ? named : hits, line);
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
        g_autofree char *any = g_strconcat("+", *word, NULL), *last = g_strconcat("=", *word, NULL);
        if (json_object_get(reading->index, last) && !import_rank(*word, particles))
            add_hits(clues, json_object_get(reading->index, any));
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
static json_t *likely_ones(struct exam_reading *reading, const struct exam_clues *clues)
{
    json_t *options = json_object();
    const char *words = exam_words(reading, clues->summary ? clues->summary : "");
    for (int round = 0; round < 3 && json_object_size(reading->asked) < SEARCHES_MAX; round++) {
        for (size_t i = 0; i < reading->count && json_object_size(options) < LIKELY_MAX; i++) {
            const struct examinee *examinee = &reading->examinees[i];
            size_t shared = round ? names_among(words, examinee) : clues_for(clues, examinee);
            if (shared &&
                (round != 1 || shared > 1 ||
                 (clues->stranger && wf_names_are_alike(clues->stranger, examinee->name))))
                wf_put_text(options, wf_text_in(examinee->row, "id"), examinee->label);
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
    json_t *options = likely_ones(reading, clues);
    const char *text = exam_format_text(
        reading, json_object_size(options) ? TEXT_EXAM_WHO_UNSURE : TEXT_EXAM_WHO_UNKNOWN,
        {"said", clues->summary});
    return exam_examinee(reading, exam_ask(reading, &(struct exam_question){where, text, options,
                                                                            .takes_anyone = true}));
}

/* Reads and writes whom an item of an outline is for, as a column, a sheet, a title, or a field names them: "IFS",
 * "Mentor", or "Early Childhood".  An "audience" is a set of bits, one for each pair of a category and an age line: the
 * infant categories first, and the early childhood ones WF_CATEGORIES bits higher.  A text is read by removing each
 * known name from its words.  audience_named() accepts it only if nothing is left. */
#include "outline.h"

#include "wf_category_names.h"
#include "wf_policy.h"

enum {
    ALL_CATEGORIES = (1 << WF_CATEGORIES) - 2,
    INFANT = 1 << 1,
    EARLY_CHILDHOOD = 1 << 2,
    NAMES_BYTES_MAX = 600
};

unsigned audience_of(unsigned categories, unsigned age_lines)
{
    unsigned bits = categories ? categories : ALL_CATEGORIES;
    return (age_lines == EARLY_CHILDHOOD ? 0 : bits) |
           (age_lines == INFANT ? 0 : bits << WF_CATEGORIES);
}

unsigned audience_categories(unsigned audience)
{
    return (audience | audience >> WF_CATEGORIES) & ALL_CATEGORIES;
}

unsigned audience_age_lines(unsigned audience)
{
    return (audience & ALL_CATEGORIES ? INFANT : 0u) |
           (audience >> WF_CATEGORIES ? EARLY_CHILDHOOD : 0u);
}

/* Words in lower case, each between single spaces: " imhm r f ". */
static GString *folded(const char *text)
{
    GString *words = g_string_new(" ");
    do {
        if (g_ascii_isalnum(*text))
            g_string_append_c(words, g_ascii_tolower(*text));
        else if (words->str[words->len - 1] != ' ')
            g_string_append_c(words, ' ');
    } while (*text++);
    return words;
}

static bool remove_name(GString *words, const char *name)
{
    if (!name || words->len == 1)
        return false;
    g_autoptr(GString) wanted = folded(name);
    return g_string_replace(words, wanted->str, " ", 0) > 0;
}

/* Removes the names of Mentors from `words`, and returns their audience. Without a specialty, "Mentor" names all
 * three. */
static unsigned remove_mentors(GString *words)
{
    static const struct {
        const char *name;
        unsigned age_lines;
    } names[] = {{"Infant Mental Health Mentor", INFANT},
                 {"IMHM", INFANT},
                 {"Early Childhood Mental Health Mentor", EARLY_CHILDHOOD},
                 {"ECMHM", EARLY_CHILDHOOD},
                 {"Mental Health Mentor", 0},
                 {"MHM", 0},
                 {"Mentor", 0}};
    unsigned mentors = 0, audience = 0;
    if (outline_matches(" (?:clinical|policy|research|faculty) ", words->str))
        return 0;
    for (int category = 1; category < WF_CATEGORIES; category++)
        mentors |= g_str_has_prefix(wf_category_code(category), "MHM") ? 1u << category : 0;
    (void)g_string_replace(words, " mentors ", " mentor ", 0);
    for (size_t i = 0; i < G_N_ELEMENTS(names); i++) {
        if (remove_name(words, names[i].name))
            audience |= audience_of(mentors, names[i].age_lines);
    }
    return audience;
}

/* "IFA" and "Infant Family Associate" name one age line; "FA" and "Family Associate" name both. */
static unsigned remove_categories(GString *words)
{
    unsigned audience = 0;
    (void)g_string_replace(words, " rf ", " r f ", 0);
    for (int category = 1; category < WF_CATEGORIES; category++) {
        const char *name = wf_category_name(category, 1);
        /* These name the category in both age lines: the tails of its full name, and its code. general[0] is set
         * only for ERS, whose name is the same in both, so the loop over the age lines skips it. */
        const char *general[] = {strstr(name, "Endorsed"), strstr(name, "Family"),
                                 strstr(name, "Mental"), strstr(name, "Mentor"),
                                 strstr(name, "Faculty") ? "MHM R/F" : wf_category_code(category)};
        for (int line = 1; line < WF_AGE_LINES && !general[0]; line++) {
            bool has_name = remove_name(words, wf_category_name(category, line));
            if (remove_name(words, wf_category_short(category, line)) || has_name)
                audience |= audience_of(1u << category, 1u << line);
        }
        for (size_t i = 0; i < G_N_ELEMENTS(general); i++) {
            if (remove_name(words, general[i]))
                audience |= audience_of(1u << category, 0);
        }
    }
    return audience | remove_mentors(words);
}

unsigned audience_in_title(const char *title)
{
    g_autoptr(GString) words = folded(title);
    return remove_categories(words);
}

unsigned audience_named(const char *text)
{
    static const struct {
        const char *name;
        unsigned age_lines;
    } others[] = {{"IMH-E", INFANT},
                  {"IMH", INFANT},
                  {"Infant", INFANT},
                  {"ECMH-E", EARLY_CHILDHOOD},
                  {"ECMH", EARLY_CHILDHOOD},
                  {"Early Childhood", EARLY_CHILDHOOD},
                  {"all", INFANT | EARLY_CHILDHOOD},
                  {"both", INFANT | EARLY_CHILDHOOD},
                  {"and", 0},
                  {"only", 0}};
    if (strlen(text) < 2 || strlen(text) > NAMES_BYTES_MAX)
        return 0;
    g_autoptr(GString) words = folded(text);
    unsigned audience = remove_categories(words), age_lines = 0;
    for (size_t i = 0; i < G_N_ELEMENTS(others); i++)
        age_lines |= remove_name(words, others[i].name) ? others[i].age_lines : 0;
    if (words->len > 1 || (!audience && !age_lines))
        return 0;
    return (audience ? audience : EVERYONE) & audience_of(0, age_lines);
}

unsigned audience_chosen(struct outline *job, const char *field)
{
    const char *text = outline_field(job, field);
    unsigned audience = audience_named(text);
    if (text[0] && !audience)
        problem_report(job, FIELD(field), TEXT_OUTLINE_UNKNOWN_CATEGORY, {"words", text});
    return audience ? audience : EVERYONE;
}

static const char *codes_of(struct outline *job, unsigned bits, const char *(*code)(int),
                            const char *separator)
{
    const char *codes = "";
    for (int i = 1; bits >> i; i++) {
        if (bits >> i & 1)
            codes = outline_join(job, codes, separator, code(i));
    }
    return codes;
}

const char *audience_category_codes(struct outline *job, unsigned categories)
{
    return codes_of(job, categories, wf_category_code, " ");
}

const char *audience_age_line_codes(struct outline *job, unsigned age_lines)
{
    return codes_of(job, age_lines, wf_age_line_code, " ");
}

static const char *abbreviation(int bit)
{
    return wf_category_short(bit % WF_CATEGORIES, 1 + bit / WF_CATEGORIES);
}

const char *audience_words(struct outline *job, unsigned audience)
{
    if (audience == EVERYONE)
        return TEXT_OUTLINE_EVERYONE;
    /* Both age lines call one category ERS. */
    return outline_replace(job, "(\\bERS\\b.*), ERS\\b",
                           codes_of(job, audience, abbreviation, ", "), "\\1");
}

void audience_write(struct outline *job, GString *out, unsigned audience, unsigned implied)
{
    unsigned categories = audience_categories(audience), age_lines = audience_age_lines(audience);
    if (categories != audience_categories(implied))
        g_string_append_printf(out, "categories = {%s}\n",
                               codes_of(job, categories, wf_category_code, ","));
    if (age_lines != audience_age_lines(implied))
        g_string_append_printf(out, "age_lines = {%s}\n",
                               codes_of(job, age_lines, wf_age_line_code, ","));
}

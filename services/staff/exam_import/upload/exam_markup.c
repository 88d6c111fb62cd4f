/* Removes the HTML from imported essays, since vendors export what was typed into a web page with its markup.  Only
 * what merely formats a text is removed, because anything else may hide words or stand for some.  exam_has_markup()
 * finds what is left, so that the import can ask about it. */
#include "exam_reading.h"

/* Only "hidden" may lack a value, since "a<b and c>d" is no tag. */
#define ATTRIBUTES                                                                                 \
    "(?:\\s++[\\w:-]++=(?:\"[^\"<>]*+\"|'[^'<>]*+'|[^\\s<>]++)|\\s++hidden){0,20}+\\s*+/?>"
#define ENTITY "&(#\\d{1,7}|#x[0-9a-f]{1,6}|[a-z]{2,8});"

static const GRegex *markup(void)
{
    static GRegex *regex;
    if (g_once_init_enter(&regex))
        g_once_init_leave(&regex,
                          g_regex_new("<(/?)([a-z][a-z0-9:]{0,12})" ATTRIBUTES "|" ENTITY "|<!--",
                                      G_REGEX_CASELESS | G_REGEX_RAW, 0, NULL));
    return regex;
}

static bool add_entity(GString *plain, const char *name)
{
    static const gunichar signs[] = {'&',    '<',    '>',    '"',    '\'',   ' ',
                                     0x2018, 0x2019, 0x201c, 0x201d, 0x2013, 0x2014,
                                     0x2026, 0xbf,   0xa1,   0xab,   0xbb,   0x2022};
    static const gunichar accents[] = {0x300, 0x301, 0x302, 0x303, 0x308, 0x327};
    unsigned sign = import_rank(name, "amp|lt|gt|quot|apos|nbsp|lsquo|rsquo|ldquo|rdquo|ndash|"
                                      "mdash|hellip|iquest|iexcl|laquo|raquo|bull");
    unsigned accent = import_rank(name + 1, "grave|acute|circ|tilde|uml|cedil");
    gunichar letter = sign ? signs[sign - 1] : 0;
    if (name[0] == '#')
        letter = (gunichar)(g_ascii_isdigit(name[1]) ? strtoul(name + 1, NULL, 10)
                                                     : strtoul(name + 2, NULL, 16));
    else if (accent)
        (void)g_unichar_compose((gunichar)name[0], accents[accent - 1], &letter);
    if (!g_unichar_validate(letter) || !(g_unichar_isprint(letter) || g_unichar_isspace(letter)))
        return false;
    g_string_append_unichar(plain, letter);
    return true;
}

/* NULL: the tag stays. */
static const char *text_of_tag(const char *tag, const char *name, bool closes)
{
    if (strcasestr(tag, "display:") || strcasestr(tag, "hidden") || strcasestr(tag, "line-through"))
        return NULL;
    if (import_rank(name, "p|div|ul|ol|blockquote|pre|table|tr|hr|h1|h2|h3|h4|h5|h6"))
        return "\n\n";
    if (import_rank(name, "li"))
        return closes ? "" : "\n- ";
    if (import_rank(name, "br"))
        return "\n";
    if (import_rank(name, "td|th"))
        return " ";
    return import_rank(name, "a|b|i|u|em|strong|span|font|sub|sup|mark|o:p|html|body|thead|tbody")
               ? ""
               : NULL;
}

static gboolean replace(const GMatchInfo *match, GString *plain, void *context)
{
    enum { WHOLE, SLASH, TAG, ENTITY_NAME };
    g_auto(GStrv) parts = g_match_info_fetch_all(match);
    g_autofree char *name =
        g_strv_length(parts) == TAG + 1 ? g_ascii_strdown(parts[TAG], -1) : NULL;
    const char *text = name ? text_of_tag(parts[WHOLE], name, parts[SLASH][0]) : NULL;
    (void)context;
    if (parts[WHOLE][0] != '&' || !add_entity(plain, parts[ENTITY_NAME]))
        g_string_append(plain, text ? text : parts[WHOLE]);
    return FALSE;
}

char *exam_without_markup(const char *text)
{
    char *plain = exam_has_markup(text)
                      ? g_regex_replace_eval(markup(), text, -1, 0, 0, replace, NULL, NULL)
                      : NULL;
    return plain ? plain : g_strdup(text);
}

bool exam_has_markup(const char *text)
{
    return strpbrk(text, "<&") && g_regex_match(markup(), text, 0, NULL);
}

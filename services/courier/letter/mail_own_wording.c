#include "mail_own_wording.h"

#include <glib.h>
#include <string.h>

#include "courier_texts.def"

enum { QUOTED_CHARACTERS = 24 };

static const struct mail_title titles[] = {
#define MAIL_TITLE(name, group, title) {name, group, title},
#include "mail_titles.def"
#undef MAIL_TITLE
};

const struct mail_title *mail_title_at(size_t n)
{
    return n < G_N_ELEMENTS(titles) ? &titles[n] : NULL;
}

const struct mail_title *mail_title_of(const char *name)
{
    for (size_t i = 0; i < G_N_ELEMENTS(titles); i++) {
        if (strcmp(titles[i].name, name) == 0)
            return &titles[i];
    }
    return NULL;
}

/* Returns the text that says why the placeholder `name` cannot stand here, or NULL if it can.  `before` is the
 * character in front of it. */
static const char *fault_of(const struct mail_template *standard, const char *name, bool in_subject,
                            char before)
{
    if (!mail_template_allows(standard, name, false))
        return TEXT_WORDING_UNKNOWN;
    if (!mail_template_allows(standard, name, in_subject))
        return TEXT_WORDING_SUBJECT;
    /* A personal link inside another URL would leak to that site. */
    return g_str_has_suffix(name, "link") && !g_ascii_isspace(before) ? TEXT_WORDING_LINK : NULL;
}

/* Reports a brace outside a placeholder, which is a typing error. */
static void check_braces(const char *from, size_t length, struct wf_buffer *problem)
{
    char excerpt[4 * QUOTED_CHARACTERS + 1];
    size_t at = strcspn(from, "{}");
    if (at >= length)
        return;
    (void)g_utf8_strncpy(excerpt, from + at, QUOTED_CHARACTERS);
    excerpt[strcspn(excerpt, "\n")] = '\0';
    wf_format_text(problem, TEXT_WORDING_BRACES, {"place", excerpt});
}

static void check_placeholders(const struct mail_template *standard, const char *text,
                               struct wf_buffer *problem)
{
    const char *at = text, *begin, *end;
    char name[WF_PLACEHOLDER_MAX + 1];
    for (; !problem->length && wf_next_placeholder(at, &begin, &end, name); at = end) {
        g_autofree char *written = g_strndup(begin, (size_t)(end - begin));
        /* The first line is the subject.  begin[-1] exists, because the caller has checked that the text starts with
         * "Subject: ". */
        const char *fault = fault_of(standard, name, begin < strchr(text, '\n'), begin[-1]);
        if (fault)
            wf_format_text(problem, fault, {"placeholder", written});
        else
            check_braces(at, (size_t)(begin - at), problem);
    }
    if (!problem->length)
        check_braces(at, strlen(at), problem);
}

static void check_needed(const struct mail_template *standard, const char *text,
                         struct wf_buffer *problem)
{
    const char *const *needed = mail_template_needed;
    for (size_t i = 0; needed[i] && !problem->length; i++) {
        if (strstr(standard->body, needed[i]) && !strstr(text, needed[i]))
            wf_format_text(problem, TEXT_WORDING_NEEDED, {"placeholder", needed[i]});
    }
}

bool mail_wording_take(const struct mail_template *standard, const char *text,
                       struct mail_template *own, struct wf_buffer *problem)
{
    if (!g_regex_match_simple("^Subject: [^\r\n]+\n\n\\s*\\S", text, 0, 0))
        wf_buffer_text(problem, TEXT_WORDING_SHAPE);
    check_placeholders(standard, text, problem);
    check_needed(standard, text, problem);
    if (problem->length)
        return false;
    *own = *standard;
    own->text = g_strdup(text);
    mail_template_split(own);
    return true;
}

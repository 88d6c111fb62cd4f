/* Reads who a row of an imported list is about: the name, the contact details, and the ID.  import_name_read() joins
 * the name's cells, cuts off an addition such as "(deceased)", and turns "Sample, Blake" around.  The functions named
 * "judge" then ask the coordinator about what is still in doubt.
 * A name keeps its letters (wf_name_letters.h). */
#include "import_reading.h"

#include "wf_name_letters.h"
#include "wf_name_lists.h"
#include "wf_validate.h"

#include <string.h>

#include "import_reading_texts.def"
#include "import_row_texts.def"

char *import_name_key(const char *name)
{
    char bare[WF_NAME_READ_MAX], plain[WF_NAME_READ_MAX];
    wf_name_bare(name, bare, sizeof bare);
    import_plain(bare, plain, sizeof plain);
    return g_strdup(plain);
}

/* ---- a row's name ---- */

/* Whether the second of two words is an addition, and not a last name.  "Ola RIP" and "Ola deceased" have no last
 * name, but "Ola Rip" and "OLA RIP" may. */
static bool is_no_last_name(const char *name, const char *word)
{
    g_autofree char *words = import_words(word);
    return import_has_any(words, "deceased|died|lapsed|expired|inactive") ||
           (g_ascii_isupper(name[0]) && g_ascii_islower(name[1]) &&
            !(g_ascii_isupper(word[0]) && g_ascii_islower(word[1])));
}

/* The length of a separator at `at`, such as " - " or ";", or 0. A hyphen within a word is none,
 * nor is the slash of "MSW/MPH" or "1/2". */
static size_t break_at(const char *name, const char *at)
{
    static const char *const signs[] = {" -", "- ", "--", " –", "– ", "—",
                                        ";",  "*",  "|",  ": ", "†"};
    for (size_t i = 0; i < G_N_ELEMENTS(signs); i++) {
        if (g_str_has_prefix(at, signs[i]))
            return strlen(signs[i]);
    }
    if (*at != '/' || (at > name && (at[-1] == '<' || g_ascii_isdigit(at[-1]))))
        return 0;
    struct wf_name_word word = wf_name_last_word(name, (size_t)(at - name) + strcspn(at, " ,;"));
    return !wf_name_is_credential(&word);
}

static bool has_only_letters(const char *text, size_t length)
{
    g_autofree char *part = g_strndup(text, length);
    struct wf_name_word word = wf_name_last_word(part, length);
    bool has_any = word.length > 0;
    while (word.length &&
           (wf_name_is_generation(&word) || (wf_name_is_credential(&word) && word.capitals > 1)))
        word = wf_name_last_word(part, (size_t)(word.start - part));
    return has_any && !word.length;
}

/* The first separator that is followed by anything but known credentials, or NULL. */
static const char *find_break(const char *name)
{
    for (const char *at = name; *at && at < name + WF_NAME_READ_MAX; at++) {
        const char *start = at + break_at(name, at), *end = start;
        if (start == at)
            continue;
        while (*end && (end == start || !break_at(name, end)))
            end++;
        if (*at == '*' || g_str_has_prefix(at, "†") ||
            !has_only_letters(start, (size_t)(end - start)))
            return at;
        at = end - 1;
    }
    return NULL;
}

bool import_has_aside(const char *text)
{
    return find_break(text) || strpbrk(text, "([{");
}

/* Where "Jane Dorrow, deceased", "Jane Dorrow - ask Robin", or "Jane Dorrow*" stops being a name, or NULL.  After one
 * word, as in "Ada / Ben Sample", the rest may have the other half of the name. */
static const char *find_addition(const char *name, enum import_kind kind)
{
    const char *found = NULL, *sign = find_break(name), *space = strchr(name, ' ');
    /* A separator ends the name if two words precede it, if only asterisks remain, or if it is a dash before a word
     * in lower case. */
    if (sign && sign > name &&
        ((space && space + 1 < sign) || !sign[strspn(sign, "*")] ||
         (g_str_has_prefix(sign, " - ") && g_ascii_islower(sign[3]))))
        return sign;
    /* Otherwise only a warning word, such as "deceased", makes an addition. */
    if (strlen(name) > WF_NAME_READ_MAX || !import_has_warning_word(name, kind))
        return NULL;
    for (const char *at = name + 1; *at; at++) {
        bool is_break =
            strchr("([,", *at) || g_str_has_prefix(at, " - ") || g_str_has_prefix(at, " – ");
        bool is_third_word = *at == ' ' && at > strchr(name, ' ') && !found;
        bool is_second_word = *at == ' ' && at == strchr(name, ' ') && !strchr(at + 1, ' ') &&
                              !found && is_no_last_name(name, at + 1);
        if ((is_break || is_second_word || is_third_word) && import_has_warning_word(at, kind))
            found = at;
    }
    return found;
}

/* "(Annie)" or "(AJ)", but not "(DNC)". */
static bool is_nickname(const char *note)
{
    struct wf_name_word word = wf_name_last_word(note, strlen(note));
    return *note == '(' && g_unichar_isupper(g_utf8_get_char(note + 1)) &&
           !strpbrk(note, " 0123456789/*!?:;") && word.capitals <= 2;
}

/* Cuts "(on sabbatical)" out of a name, and returns it as a new text, or NULL.  "Ana (Annie) Sample" keeps hers. */
static char *cut_note(char *name, enum import_kind kind)
{
    char *start = *name && strlen(name) <= WF_NAME_READ_MAX ? strpbrk(name + 1, "([{") : NULL;
    for (; start; start = strpbrk(start + 1, "([{")) {
        char *end = start + strcspn(start, ")]}");
        end += *end != '\0';
        g_autofree char *note = g_strndup(start, (size_t)(end - start));
        if (*end == ' ' && is_nickname(note) && name + wf_name_bare_length(name) > end &&
            !import_has_warning_word(note, kind))
            continue;
        memmove(start - (start[-1] == ' '), end, strlen(end) + 1);
        return g_steal_pointer(&note);
    }
    return NULL;
}

/* The comma of "Sample, Blake", but not that of "Blake Sample, Jr." or "Blake Sample, MSW".  NULL if there is none. */
static const char *find_comma(const char *name)
{
    size_t end = wf_name_bare_length(name);
    const char *comma = memchr(name, ',', end);
    struct wf_name_word last = wf_name_last_word(name, end);
    if (!comma || comma == name || end > WF_NAME_READ_MAX || last.start < comma ||
        (wf_name_is_generation(&last) && last.start <= comma + 2))
        return NULL;
    return comma;
}

static const char particles[] = WF_NAME_PARTICLES "bin den";

/* Particles do not count, so "Van der Sample" is one word.  "Al" is more often a first name. */
static bool has_one_word_before(const char *name, const char *comma)
{
    for (const char *space; (space = memchr(name, ' ', (size_t)(comma - name))); name = space + 1) {
        g_autofree char *word = g_ascii_strdown(name, space - name);
        if (!wf_name_is_listed(word, particles) || strcmp(word, "al") == 0)
            return false;
    }
    return true;
}

/* Sets `is_last_first` if the heading says so, or if most names are plainly "Last, First", with one word before the
 * comma.  That decides a name such as "Mock Sample, Ana", which could also be a name and a title. */
void import_names_survey(struct import_reading *reading)
{
    size_t names = 0, last_first_names = 0;
    const char *example = NULL;
    g_autofree char *heading = import_words(import_heading(reading, IMPORT_NAME));
    for (size_t row = reading->list->header + 1; row < wf_table_rows(reading->table); row++) {
        const char *name = import_cell(reading, row, IMPORT_NAME), *comma = find_comma(name);
        names += *name != '\0';
        last_first_names += comma && has_one_word_before(name, comma);
        example = !example && last_first_names ? import_short(reading->list, name, 80) : example;
    }
    if (example)
        (void)import_assume(
            reading, 0, "name-order", "all names",
            import_format_text(reading->list, TEXT_IS_LAST_FIRST, {"name", example}));
    reading->is_last_first =
        last_first_names * 2 > names || import_has_any(heading, "last first|last name first");
}

/* "Sample, Blake, Jr., MSW" becomes "Blake Sample, Jr., MSW". */
static char *reorder_name(const char *name, const char *comma)
{
    const char *first = comma + 1 + strspn(comma + 1, " ");
    size_t end = wf_name_bare_length(name);
    struct wf_name_word last = wf_name_last_word(name, end);
    if (wf_name_is_generation(&last)) {
        last = wf_name_last_word(name, (size_t)(last.start - name));
        end = (size_t)(last.start - name) + last.length;
    }
    return g_strdup_printf("%.*s %.*s%s", (int)MAX(name + end - first, 0), first,
                           (int)(comma - name), name, name + end);
}

/* How many bytes of a first name's cell are the name.  The rest, such as "Jr.", "LICSW", or a note after a dash,
 * belongs after the last name.  Two capitals without a comma may be initials. */
static size_t given_length(const char *first)
{
    const char *sign = find_break(first);
    size_t end = sign && sign > first && *sign != '/' ? (size_t)(sign - first) : strlen(first);
    while (end <= WF_NAME_READ_MAX) {
        struct wf_name_word word = wf_name_last_word(first, end),
                            before = wf_name_last_word(first, (size_t)(word.start - first));
        const char *gap = before.start + before.length;
        bool has_comma = memchr(gap, ',', (size_t)(word.start - gap)) != NULL;
        bool are_letters = wf_name_is_credential(&word) && word.capitals > 1 &&
                           (has_comma || (word.length > 2 && g_ascii_islower(first[1])));
        if (before.length == 0 || !(are_letters || wf_name_is_generation(&word)))
            break;
        end = (size_t)(gap - first);
    }
    return end;
}

/* The first name, if it and the last name have a cell each; else "". */
static const char *separate_first(const struct import_reading *reading, size_t row)
{
    const char *name = import_cell(reading, row, IMPORT_NAME),
               *first = import_cell(reading, row, IMPORT_FIRST),
               *last = import_cell(reading, row, IMPORT_LAST);
    if (!*first && !strchr(name, ' ') && strcmp(name, last) != 0)
        first = name; /* "Name" beside "Surname" */
    return *last ? first : "";
}

static char *join_name(const struct import_reading *reading, size_t row)
{
    const char *name = import_cell(reading, row, IMPORT_NAME),
               *first = separate_first(reading, row),
               *last = import_cell(reading, row, IMPORT_LAST);
    if (!*first)
        return g_strdup(*name ? name : *last ? last : import_cell(reading, row, IMPORT_FIRST));
    size_t given = given_length(first), family = wf_name_bare_length(last);
    return g_strdup_printf("%.*s %.*s%s%s", (int)given, first, (int)family, last, first + given,
                           last + family);
}

const char *import_name_read(const struct import_reading *reading, struct import_row *row)
{
    g_autofree char *name = join_name(reading, row->index);
    g_autoptr(GString) addition = g_string_new(NULL);
    for (char *note; (note = cut_note(name, reading->answers->kind)); g_free(note))
        g_string_append_printf(addition, " %s", note);
    const char *found = find_addition(name, reading->answers->kind);
    if (found) {
        const char *rest = found + strspn(found, " ,-;/|:");
        if (g_str_has_prefix(rest, "–") || g_str_has_prefix(rest, "—"))
            rest = g_utf8_next_char(rest);
        if (rest[strspn(rest, " ")])
            g_string_append_printf(addition, " %s", rest + strspn(rest, " "));
        name[found - name] = '\0';
        (void)g_strchomp(name);
    }
    const char *comma = find_comma(name);
    /* "Last, First" is reordered if the coordinator said so of this name.  It is also reordered if the list or the
     * name suggests it, unless the coordinator took back that assumption ("all names"). */
    bool is_reordered =
        comma && !*separate_first(reading, row->index) &&
        (((reading->is_last_first || has_one_word_before(name, comma)) &&
          !import_answer_for(reading, "name-order", "all names")) ||
         g_strcmp0(import_answer_for(reading, "name-order", name), "last-first") == 0);
    g_autofree char *reordered = is_reordered ? reorder_name(name, comma) : NULL;
    row->name = g_string_chunk_insert_const(reading->list->texts, is_reordered ? reordered : name);
    return addition->len ? import_short(reading->list, addition->str + 1, 200) : NULL;
}

/* Whether the cell names a couple: "Ada & Ben Sample". Only a list of endorsed people needs this
 * check, since in other lists such a name matches no one on record. */
static bool names_two(const char *name)
{
    g_autofree char *bare = g_ascii_strdown(name, (gssize)wf_name_bare_length(name));
    return strstr(bare, " & ") || strstr(bare, " and ") || strstr(bare, " / ");
}

static bool names_the_dead(const char *name)
{
    static const char *const starts[] = {" the late ",      " late ",         " estate of ",
                                         " the estate of ", " in memory of ", " in memoriam "};
    g_autofree char *words = import_words(name);
    bool does = g_str_has_suffix(words, " estate ");
    for (size_t i = 0; i < G_N_ELEMENTS(starts); i++)
        does |= g_str_has_prefix(words, starts[i]);
    return does;
}

/* Whether a name may end in a note without a separator: "Fay Mock PRIVATE", "Fay Mock ask
 * first". */
static bool may_have_note(const char *name)
{
    g_autofree char *bare = g_strndup(name, wf_name_bare_length(name)), *words = import_words(bare);
    g_auto(GStrv) each = g_strsplit(bare, " ", 0);
    bool is_capitalized = g_ascii_isupper(bare[0]) && g_ascii_islower(bare[1]), is_odd = false;
    unsigned count = 0, long_ones = 0;
    for (char **one = each; *one; one++) {
        struct wf_name_word word = wf_name_last_word(*one, strlen(*one));
        if (wf_name_is_generation(&word) || word.capitals + word.smalls < 2)
            continue;
        count++;
        long_ones += !wf_name_is_listed(g_strstrip(word.key), particles);
        /* A word stands out if it is all capitals without a period, or is the last word and in lower case. */
        bool stands_out = word.capitals
                              ? !word.smalls && !strchr(*one, '.')
                              : !one[1] && g_ascii_islower(word.start[strspn(word.start, "\"'")]);
        is_odd |= is_capitalized && count > 2 && stands_out;
    }
    return is_odd || long_ones > 4 || (count > 2 && import_has_any(words, "no|not")) ||
           find_break(name);
}

/* Whether a website's export has left a tag or an entity in the name, as in "O&#39;Example". */
static bool has_html(const char *name)
{
    return strpbrk(name, "<&") && g_regex_match_simple("</?\\w+ ?/?>|&#?\\w{2}", name, 0, 0);
}

/* Asks about a name that looks wrong for the public registry. Only endorsed people appear there. */
static void judge_registry_name(const struct import_reading *reading, struct import_row *row)
{
    const char *name = row->name;
    size_t bare = wf_name_bare_length(name);
    const char *doubt =
        names_two(name)        ? TEXT_TWO_NAMES
        : names_the_dead(name) ? TEXT_NAME_OF_DEAD
        : strlen(name) <= WF_NAME_READ_MAX && (has_html(name) || may_have_note(name))
            ? TEXT_MORE_THAN_NAME
            : NULL;
    if (doubt)
        (void)import_confirm(reading, row, "name-invalid", name,
                             import_format_text(reading->list, doubt, {"name", name}));
    for (struct wf_name_word word = wf_name_last_word(name, strlen(name)); word.start > name + bare;
         word = wf_name_last_word(name, (size_t)(word.start - name))) {
        if (wf_name_is_credential(&word))
            continue;
        const char *text = import_short(
            reading->list,
            g_string_chunk_insert_len(reading->list->texts, word.start, (gssize)word.length), 80);
        (void)import_confirm(
            reading, row, "name-invalid",
            import_format_text(reading->list, "letters {{text}}", {"text", text}),
            import_format_text(reading->list, TEXT_UNKNOWN_LETTERS, {"text", text}));
    }
}

void import_name_judge(const struct import_reading *reading, struct import_row *row)
{
    const char *comma = find_comma(row->name);
    bool is_endorsed = reading->answers->kind == IMPORT_ENDORSEMENTS;
    struct wf_typed typed = wf_typed_name(row->name, NULL);
    /* Other lists only look the name up, and may have an address or a phone number in its place. */
    bool is_judged = is_endorsed || wf_text_is_garbled(row->name, true);
    if (*row->name == '#') /* a formula's error */
        import_ask_cell(reading, row, IMPORT_NAME, "name-invalid", TEXT_CORRECT_CELL,
                        TEXT_BAD_NAME);
    else if (is_judged && typed.verdict == WF_TYPED_PROBLEM)
        import_take(reading, row, IMPORT_NAME, "name-invalid", "", &typed);
    else if (is_judged && typed.verdict == WF_TYPED_QUESTION)
        (void)import_confirm(
            reading, row, "name-invalid", row->name,
            import_format_text(reading->list, TEXT_DOUBTFUL_NAME, {"question", typed.sentence}));
    else if (is_endorsed)
        judge_registry_name(reading, row);
    if (!comma || strchr(row->name, '\n'))
        return;
    if (*separate_first(reading, row->index)) { /* the columns say which name is which */
        (void)import_confirm(
            reading, row, "name-invalid", row->name,
            import_format_text(reading->list, TEXT_MORE_THAN_NAME, {"name", row->name}));
        return;
    }
    g_autofree char *reordered = reorder_name(row->name, comma);
    (void)import_choose(
        reading, row,
        &(struct import_question){
            .code = "name-order",
            .about = row->name,
            .text = import_format_text(reading->list, TEXT_WHICH_ORDER, {"text", row->name},
                                       {"name", reordered}),
            .choices = {{"last-first", TEXT_LAST_FIRST}, {"as-written", TEXT_AS_WRITTEN}}});
}

/* ---- addresses and IDs ---- */

const char *import_filled(const struct import_reading *reading, const struct import_row *row,
                          enum import_column column)
{
    const char *text = import_cell(reading, row->index, column);
    g_autofree char *words = import_words(text);
    if (!*text || (words[1] && !import_rank(words, "na|none|no|noemail|unknown|tbd|pending|new|0")))
        return text;
    import_remark(reading->list, row->number,
                  import_format_text(reading->list, TEXT_UNUSED_PART,
                                     {"column", import_heading(reading, column)},
                                     {"text", import_short(reading->list, text, 80)}));
    return "";
}

/* Of "Jane <jane@one.example>" or "jane@one.example; jd@two.example", the first address. */
static const char *read_email(const struct import_reading *reading, const struct import_row *row)
{
    g_autofree char *seen = wf_email_read(import_filled(reading, row, IMPORT_EMAIL));
    const char *text = g_string_chunk_insert_const(reading->list->texts, seen),
               *sign = strchr(text, '@');
    if (!sign)
        return text;
    const char *start = g_str_has_prefix(text, "mailto:") ? text + strlen("mailto:") : text,
               *bracket = memchr(text, '<', (size_t)(sign - text));
    start = bracket ? bracket + 1 : start;
    const char *end = sign + strcspn(sign, " >;,/\r\n"), *rest = end + strspn(end, " >;,/\r\n");
    g_autofree char *address = g_strndup(start, (size_t)(end - start));
    if (wf_typed_address(address, NULL).verdict == WF_TYPED_PROBLEM ||
        (*rest && !strchr(rest, '@')))
        return text;
    if (*rest)
        import_remark(reading->list, row->number, TEXT_UNUSED_EMAIL);
    return g_string_chunk_insert_const(reading->list->texts, address);
}

static const char *read_postal(const struct import_reading *reading, const struct import_row *row)
{
    g_autoptr(GString) postal = g_string_new(import_filled(reading, row, IMPORT_STREET));
    for (enum import_column column = IMPORT_STREET_2; column <= IMPORT_ZIP; column++) {
        const char *part = import_cell(reading, row->index, column);
        /* A spreadsheet drops the zero of 02139. */
        bool lost_zero =
            column == IMPORT_ZIP && strlen(part) == 4 &&
            strlen(import_cell(reading, row->index, IMPORT_STATE)) == 2 &&
            strstr("CT MA ME NH NJ RI VT", import_cell(reading, row->index, IMPORT_STATE));
        if (*part && postal->len)
            g_string_append_printf(postal, "%s%s%s", column == IMPORT_ZIP ? " " : ", ",
                                   lost_zero ? "0" : "", part);
        else if (*part)
            import_remark(reading->list, row->number, TEXT_UNUSED_TOWN);
    }
    (void)g_string_replace(postal, "\r", "", 0);
    (void)g_string_replace(postal, "\n", ", ", 0);
    return g_string_chunk_insert_const(reading->list->texts, postal->str);
}

void import_contact_read(const struct import_reading *reading, struct import_row *row)
{
    row->email = read_email(reading, row);
    row->given_id = import_filled(reading, row, IMPORT_ID);
    row->phone = import_filled(reading, row, IMPORT_PHONE);
    row->postal = read_postal(reading, row);
}

/* Notes, for each ID, the first two rows that have it under different names. */
void import_ids_survey(struct import_reading *reading)
{
    int numbered_surplus = 0; /* IDs with a digit, minus IDs without */
    for (size_t index = reading->list->header + 1; index < wf_table_rows(reading->table); index++) {
        struct import_row row = import_row_new(wf_table_row_number(reading->table, index));
        row.index = index;
        const char *id = import_cell(reading, index, IMPORT_ID);
        if (!*id || import_is_left_out(reading, row.number))
            continue;
        numbered_surplus += strpbrk(id, "0123456789") ? 1 : -1;
        reading->are_ids_numbered = numbered_surplus > 0;
        (void)import_name_read(reading, &row);
        struct import_holders *holders = g_hash_table_lookup(reading->ids, id);
        if (!holders) {
            holders = g_new0(struct import_holders, 1);
            (void)g_hash_table_insert(reading->ids, g_strdup(id), holders);
        }
        g_autofree char *key = import_name_key(row.name),
                        *first = import_name_key(holders->names[0] ? holders->names[0] : "");
        if (*key && !holders->names[1] && strcmp(key, first) != 0)
            holders->names[holders->names[0] != NULL] = row.name;
    }
}

void import_id_judge(const struct import_reading *reading, struct import_row *row)
{
    const struct import_holders *holders = g_hash_table_lookup(reading->ids, row->given_id);
    if (!holders || !holders->names[1])
        return;
    const char *id = import_short(reading->list, row->given_id, 80);
    const char *answer = import_choose(
        reading, row,
        &(struct import_question){
            .code = "id-shared",
            .about = import_format_text(reading->list, "ID {{id}}", {"id", id}),
            .text =
                import_format_text(reading->list, TEXT_SHARED_ID, {"id", id},
                                   {"first", import_short(reading->list, holders->names[0], 120)},
                                   {"second", import_short(reading->list, holders->names[1], 120)}),
            .choices = {{"two", TEXT_DIFFERENT_PEOPLE}, {"one", TEXT_FIRST_NAME_STAYS}}});
    if (g_strcmp0(answer, "one") == 0)
        row->name = holders->names[0];
    else
        row->given_id = "";
}

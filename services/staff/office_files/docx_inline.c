/* Reads what stands among the words of a Word document: fields, content controls, links, and symbols.  It also knows which
 * elements the reader understands, and names the place of any other.  Only an outline gets a link's address, because in
 * an essay that could identify the writer. */
#include "docx_reader.h"

enum { FIELDS_DEEP = 16, CODE_MAX = 2048, PLACES_MAX = 10, WORDS_BEFORE = 30, WORDS_MAX = 300 };

#define BLANK "____"

/* Each list has a space around every name. */
static const char elements_read[] =
    " document body p r t br cr tab ptab sym noBreakHyphen tbl tr tc hyperlink fldSimple fldChar "
    "instrText sdt sdtContent ins moveTo smartTag customXml dir bdo AlternateContent Fallback "
    "footnotes footnote footnoteReference endnotes endnote endnoteReference ";
static const char elements_never_shown[] =
    " bookmarkStart bookmarkEnd proofErr permStart permEnd lastRenderedPageBreak softHyphen "
    "commentRangeStart commentRangeEnd annotationRef moveFromRangeStart moveFromRangeEnd "
    "moveToRangeStart moveToRangeEnd customXmlInsRangeStart customXmlInsRangeEnd "
    "customXmlDelRangeStart customXmlDelRangeEnd customXmlMoveFromRangeStart "
    "customXmlMoveFromRangeEnd customXmlMoveToRangeStart customXmlMoveToRangeEnd footnoteRef "
    "endnoteRef separator continuationSeparator fldData ";
/* All that is inside these sets a format, and has no words. */
static const char elements_of_format[] = " pPr rPr sectPr tblPr tblPrEx tblGrid trPr tcPr sdtPr "
                                         "sdtEndPr ffData smartTagPr customXmlPr background ";
static const char fields_never_shown[] = " XE TC TA RD SET ASK PRIVATE ADVANCE ADDIN ";
static const char fields_of_numbers[] = " LISTNUM AUTONUM AUTONUMLGL AUTONUMOUT SEQ ";

/* A field has a code, such as HYPERLINK "https://…", and then the result that Word showed last.  A w:hyperlink is
 * read as such a field. */
struct field {
    char code[CODE_MAX];
    char choice[256];  /* what a list to choose from shows */
    int chosen, entry; /* A check box is chosen if it is checked. */
    bool in_result, has_words, is_contents, has_choice;
    size_t start; /* of its result, in the flow's text */
};

struct docx_inline {
    struct field fields[FIELDS_DEEP];
    unsigned field_count; /* may pass FIELDS_DEEP */
    bool in_code, lacks_fallback;
    char font[DOCX_ID_MAX];  /* of this run */
    bool is_raised;          /* this run */
    unsigned control_depth;  /* of the content control that was begun last */
    unsigned replaced_depth; /* of the one whose own words are left out, or 0 */
    const char *replacement; /* for those words, until it is written */
    bool is_contents;        /* That control is a table of contents. */
    /* The last link of this paragraph, which the next one may continue. */
    char address[CODE_MAX];
    const GString *link_text;
    size_t link_start, address_start, address_length, link_end;
};

static bool is_among(const char *list, const char *name)
{
    const char *colon = strrchr(name, ':');
    char word[DOCX_ID_MAX];
    (void)g_snprintf(word, sizeof word, " %s ", colon ? colon + 1 : name);
    return strstr(list, word) != NULL;
}

struct docx_inline *docx_inline_new(void)
{
    return g_new0(struct docx_inline, 1);
}

/* ---- naming what is left out ---- */

void docx_leave_out(struct document *document, unsigned kinds)
{
    struct flow *flow = &document->flow;
    if (!flow->unnamed)
        flow->unnamed_at = flow->text->len;
    flow->unnamed |= kinds;
}

static void add_places(struct docx *docx, unsigned kinds, const char *text, size_t at)
{
    size_t start = at;
    while (start && text[start - 1] != '\n' &&
           at - start < (text[start - 1] == ' ' ? WORDS_BEFORE : 2 * WORDS_BEFORE))
        start--;
    start += strspn(text + start, " \n");
    const char *from = text + start, *end;
    while ((*from & 0xc0) == 0x80)
        from++;
    (void)g_utf8_validate_len(from, strnlen(from, WORDS_MAX), &end);
    for (unsigned kind = 1; kind <= kinds; kind *= 2) {
        unsigned count = 0;
        for (unsigned i = 0; i < docx->places->len; i++)
            count += g_array_index(docx->places, struct wf_place, i).kind == kind;
        if ((kinds & kind) && count == PLACES_MAX)
            docx->left_out |= WF_LEFT_MORE;
        else if (kinds & kind)
            g_array_append_vals(docx->places,
                                &(struct wf_place){kind, g_strndup(from, (size_t)(end - from))}, 1);
    }
}

/* A paragraph without words passes its places on to the next one. */
void docx_name_places(struct document *document)
{
    struct flow *flow = &document->flow;
    const char *text = flow->text->str;
    size_t at = MIN(flow->unnamed_at, flow->text->len);
    flow->unnamed_at = 0;
    if (!flow->unnamed || !text[strspn(text, " \n")])
        return;
    while (at && g_ascii_isspace(text[at - 1]) && !text[at + strspn(text + at, " \n")])
        at--;
    add_places(document->docx, flow->unnamed, text, at);
    flow->unnamed = 0;
}

void docx_inline_finish(struct document *document)
{
    struct docx *docx = document->docx;
    size_t end = docx->text->len;
    while (end && docx->text->str[end - 1] == '\n')
        end--;
    if (document->inlines->field_count) /* A field without an end may have swallowed words. */
        docx_leave_out(document, WF_LEFT_UNKNOWN);
    add_places(docx, document->flow.unnamed, docx->text->str, end);
    g_clear_pointer(&document->inlines, g_free);
}

/* ---- characters ---- */

/* Whether the font draws pictures in place of letters. */
static bool is_symbol_font(const char *font)
{
    return g_str_has_prefix(font, "Wingdings") || strcmp(font, "Webdings") == 0 ||
           strcmp(font, "Symbol") == 0;
}

gunichar docx_symbol(const char *font, gunichar code)
{
    static const struct {
        const char *font, *codes, *shown;
    } symbols[] = {{"Wingdings", "opqr\xa8x\xfd\xfe\xfc\xfb\xa1mln\xa7\x9fv\xd8\xdf\xe0\xe8JL(*",
                    "☐☐☐☐☐☒☒☒✓✗○○●■▪•❖➢←→→☺☹☎✉"},
                   {"Wingdings 2", "\xa3*05QRSTPO\x99\x97", "☐☐☐☐☒☒☒☒✓✗○•"},
                   {"Webdings", "ca", "☐✓"},
                   {"Symbol",
                    "\xb7-\xbe\xa3\xb3\xb9\xb1\xb0\xb4\xb8\xac\xae\xd2\xe2\xd3\xe3\xd4\xe4\xd6",
                    "•–—≤≥≠±°×÷←→®®©©™™√"},
                   {"Symbol", "abgdeqlmpstcwDSW", "αβγδεθλμπστχωΔΣΩ"},
                   {"Symbol", "0123456789!#%&()+,./:;<=>?[]_", "0123456789!#%&()+,./:;<=>?[]_"}};
    bool is_private = code >= 0xf000 && code <= 0xf0ff;
    if (!is_private && (code > 0xff || !is_symbol_font(font)))
        return g_unichar_validate(code) ? code : 0;
    char byte = (char)(code & 0xff);
    for (size_t i = 0; byte && i < G_N_ELEMENTS(symbols); i++) {
        const char *found = strchr(symbols[i].codes, byte);
        if (found && strcmp(font, symbols[i].font) == 0)
            return g_utf8_get_char(
                g_utf8_offset_to_pointer(symbols[i].shown, found - symbols[i].codes));
    }
    return byte == ' ' ? ' ' : code == 0xf0b7 ? 0x2022 : 0;
}

static struct field *field_at(struct docx_inline *inlines, unsigned count)
{
    return count && count <= FIELDS_DEEP ? &inlines->fields[count - 1] : NULL;
}

/* Whether words at this place show.  Those inside a field's code or a table of contents do not. */
static bool shows_words(struct docx_inline *inlines)
{
    for (unsigned i = 0; i < MIN(inlines->field_count, FIELDS_DEEP); i++) {
        if (!inlines->fields[i].in_result || inlines->fields[i].is_contents)
            return false;
    }
    return !inlines->replaced_depth;
}

static void show(struct document *document, const char *text)
{
    if (shows_words(document->inlines))
        docx_add_text(document, text, strlen(text));
}

static void write_blank(struct document *document)
{
    if (!document->flow.is_hidden)
        docx_leave_out(document, WF_LEFT_PROMPT);
    docx_add_text(document, BLANK, strlen(BLANK));
}

static void write_replacement(struct document *document)
{
    const char *text = g_steal_pointer(&document->inlines->replacement);
    if (text && strcmp(text, BLANK) == 0)
        write_blank(document);
    else if (text)
        docx_add_text(document, text, strlen(text));
}

static void add_character(struct document *document, const char *font, gunichar code)
{
    struct docx_inline *inlines = document->inlines;
    gunichar shown = docx_symbol(font, code);
    char bytes[8] = "";
    write_replacement(document);
    for (unsigned i = 0; i < MIN(inlines->field_count, FIELDS_DEEP); i++)
        inlines->fields[i].has_words |= inlines->fields[i].in_result && !g_unichar_isspace(shown);
    if (!shown && shows_words(inlines) && !document->flow.is_hidden)
        docx_leave_out(document, WF_LEFT_UNKNOWN);
    (void)g_unichar_to_utf8(shown ? shown : ' ', bytes);
    g_autoptr(GString) raised = inlines->is_raised ? g_string_new(NULL) : NULL;
    if (raised)
        append_raised(raised, bytes, strlen(bytes));
    show(document, raised ? raised->str : bytes);
}

void docx_inline_text(struct document *document, const char *text, size_t length)
{
    struct docx_inline *inlines = document->inlines;
    struct field *field = field_at(inlines, inlines->field_count);
    if (inlines->in_code && field) {
        size_t used = strlen(field->code);
        memcpy(field->code + used, text, MIN(length, CODE_MAX - 1 - used));
    }
    for (const char *at = text; !inlines->in_code && at < text + length; at = g_utf8_next_char(at))
        add_character(document, *at == '\n' ? "" : inlines->font, g_utf8_get_char(at));
}

/* ---- links ---- */

/* The first group of a pattern's match, which the caller frees, or NULL. */
static char *captured(const char *pattern, const char *text)
{
    g_autoptr(GRegex) regex = g_regex_new(pattern, G_REGEX_CASELESS | G_REGEX_RAW, 0, NULL);
    g_autoptr(GMatchInfo) match = NULL;
    return g_regex_match(regex, text, 0, &match) ? g_match_info_fetch(match, 1) : NULL;
}

/* Writes an address after the link's words, which begin at `start`, unless they say it already.  Word may split one
 * link into several, and then only the last keeps the address. */
static void add_address(struct document *document, const char *address, size_t start)
{
    struct docx_inline *inlines = document->inlines;
    GString *text = document->flow.text;
    g_autofree char *bare = captured("^(?:https?://)?(?:www\\.)?(.*?)/?$", address);
    if (start && start == inlines->link_end && text == inlines->link_text &&
        strcmp(address, inlines->address) == 0) {
        (void)g_string_erase(text, (gssize)inlines->address_start, (gssize)inlines->address_length);
        start = inlines->link_start;
    }
    size_t end = text->len, length = text->len;
    while (end > start && g_ascii_isspace(text->str[end - 1]))
        end--;
    g_autofree char *words = g_ascii_strdown(text->str + start, -1),
                    *said = g_ascii_strdown(bare ? bare : address, -1),
                    *added = g_strdup_printf(" (%s)", address);
    if (end > start && !strstr(words, said))
        (void)g_string_insert(text, (gssize)end, added);
    (void)g_strlcpy(inlines->address, address, CODE_MAX);
    inlines->link_text = text;
    inlines->link_start = start;
    inlines->address_start = end;
    inlines->address_length = text->len - length;
    inlines->link_end = text->len;
}

/* A link to a place in the document needs no address.  One to a file on someone's computer is of no use to others. */
static void end_link(struct document *document, const struct field *field)
{
    g_autofree char *target = captured("^\\s*HYPERLINK\\s+(?:\\\\[lot]\\s+\"[^\"]*\"\\s*|\\\\[hmn]"
                                       "\\s+)*+(?|\"([^\"]+)\"|([^\\s\"\\\\]+))",
                                       field->code);
    g_autofree char *anchor = captured("\\\\l\\s+\"([^\"]+)\"", field->code);
    if (!target || target[0] == '#' || !document->docx->as_outline)
        return;
    g_autofree char *usable =
        captured("^(?|((?:https?://|ftp://|www\\.).+)|(?:mailto|tel):([^?]+))", target);
    if (!usable || strlen(field->code) == CODE_MAX - 1) {
        docx_leave_out(document, WF_LEFT_LINK);
        return;
    }
    g_autoptr(GString) address = g_string_new(g_strstrip(usable));
    if (anchor)
        g_string_append_printf(address, "#%s", anchor);
    (void)g_string_replace(address, " ", "%20", 0);
    if (document->flow.text->len > WF_UNPACK_TEXT_MAX)
        return; /* The paragraph's end refuses the file. */
    add_address(document, address->str, MIN(field->start, document->flow.text->len));
}

/* ---- fields ---- */

static struct field *begin_field(struct document *document, const char *code)
{
    struct field *field = field_at(document->inlines, ++document->inlines->field_count);
    if (!field) {
        docx_leave_out(document, WF_LEFT_UNKNOWN);
        return NULL;
    }
    *field = (struct field){.start = document->flow.text->len};
    (void)g_strlcpy(field->code, code, CODE_MAX);
    return field;
}

static void type_of(const struct field *field, char type[static DOCX_ID_MAX])
{
    const char *code = field->code + strspn(field->code, " \n");
    size_t length = 0;
    for (; length < DOCX_ID_MAX / 2 && g_ascii_isalpha(code[length]); length++)
        type[length] = g_ascii_toupper(code[length]);
    type[length] = '\0';
}

static void begin_result(struct document *document, struct field *field)
{
    char type[DOCX_ID_MAX];
    if (!field)
        return;
    type_of(field, type);
    field->in_result = true;
    field->is_contents = is(type, "TOC");
    if (field->is_contents)
        docx_leave_out(document, WF_LEFT_CONTENTS);
}

/* Word stores what most fields show.  Any other must be one that is known. */
static void end_field(struct document *document, bool has_stored_result)
{
    struct docx_inline *inlines = document->inlines;
    const struct field *field = field_at(inlines, inlines->field_count);
    char type[DOCX_ID_MAX];
    inlines->field_count -= inlines->field_count > 0;
    if (!field)
        return;
    if (field->is_contents && inlines->is_contents)
        inlines->replaced_depth = inlines->is_contents = false;
    if (!shows_words(inlines) || document->flow.is_hidden || field->is_contents)
        return;
    type_of(field, type);
    if (is(type, "HYPERLINK"))
        end_link(document, field);
    else if (field->has_words || is_among(fields_never_shown, type))
        return;
    else if (is(type, "FORMCHECKBOX"))
        show(document, field->chosen ? "☒" : "☐");
    else if (is(type, "FORMTEXT") || is(type, "FORMDROPDOWN"))
        show(document, field->choice[0] ? field->choice : BLANK);
    else if (is(type, "MACROBUTTON"))
        write_blank(document);
    else if (is_among(fields_of_numbers, type))
        docx_leave_out(document, strstr(field->code, "\\h") ? 0 : WF_LEFT_NUMBER);
    else if (!has_stored_result && type[0])
        docx_leave_out(document, WF_LEFT_UNKNOWN);
}

static void begin_link(struct document *document, const char **attributes)
{
    const char *id = attribute(attributes, "id"),
               *target = id[0] ? g_hash_table_lookup(document->docx->links, id) : "#";
    g_autofree char *code = g_strdup_printf("HYPERLINK \"%s\" \\l \"%s\"", target ? target : "?",
                                            attribute(attributes, "anchor"));
    begin_result(document, begin_field(document, code));
}

/* ---- elements ---- */

static void replace_control(struct docx_inline *inlines, const char *replacement)
{
    if (inlines->replaced_depth && inlines->replaced_depth != inlines->control_depth)
        return;
    inlines->replaced_depth = inlines->control_depth;
    inlines->replacement = replacement;
    inlines->is_contents = !replacement;
}

/* A list's "result" and "default" are indexes.  The default counts only if nothing was chosen. */
static void read_choice(struct field *field, const char *name, const char **attributes)
{
    const char *value = attribute(attributes, "val");
    bool is_choice = is(name, "checked") || is(name, "result");
    if (is_choice || (is(name, "default") && !field->has_choice))
        field->chosen = g_ascii_isdigit(*value)
                            ? (int)MIN(g_ascii_strtoull(value, NULL, 10), G_MAXINT)
                            : is_on(attributes);
    else if (is(name, "listEntry") && field->entry++ == field->chosen &&
             strlen(value) < sizeof field->choice)
        (void)g_strlcpy(field->choice, value, sizeof field->choice);
    field->has_choice |= is_choice;
}

/* Reads what a run's, a content control's, or a form field's properties say about its words. */
static void read_property(struct document *document, const char *name, const char **attributes)
{
    struct docx_inline *inlines = document->inlines;
    struct field *field = field_at(inlines, inlines->field_count);
    const char *value = attribute(attributes, "val");
    if (is(name, "rFonts")) {
        (void)g_strlcpy(inlines->font, attribute(attributes, "ascii"), DOCX_ID_MAX);
    } else if (is(name, "vertAlign")) {
        inlines->is_raised = is_raising(name, attributes);
    } else if (document->flow.in_run && field && !field->in_result) {
        read_choice(field, name, attributes);
    } else if (is(name, "showingPlcHdr") && is_on(attributes) && !inlines->replacement) {
        replace_control(inlines, BLANK);
    } else if (is(name, "checkbox") || is(name, "checked")) {
        replace_control(inlines, is(name, "checked") && is_on(attributes) ? "☒" : "☐");
    } else if (is(name, "docPartGallery") && strcmp(value, "Table of Contents") == 0) {
        replace_control(inlines, NULL);
        docx_leave_out(document, WF_LEFT_CONTENTS);
    }
}

static void read_field_character(struct document *document, const char *type)
{
    struct field *field = field_at(document->inlines, document->inlines->field_count);
    if (strcmp(type, "begin") == 0)
        (void)begin_field(document, "");
    else if (strcmp(type, "separate") == 0)
        begin_result(document, field);
    else
        end_field(document, field && field->in_result);
}

void docx_inline_begin(struct document *document, const char *name, const char **attributes)
{
    struct docx_inline *inlines = document->inlines;
    inlines->in_code = is(name, "instrText");
    document->flow.in_text |= inlines->in_code;
    if (document->flow.properties_depth)
        read_property(document, name, attributes);
    else if (is(name, "r"))
        inlines->font[0] = inlines->is_raised = 0;
    else if (is_among(elements_of_format, name))
        document->flow.properties_depth = document->depth;
    else if (is(name, "sym"))
        add_character(document, attribute(attributes, "font"),
                      (gunichar)g_ascii_strtoull(attribute(attributes, "char"), NULL, 16));
    else if (is(name, "fldChar"))
        read_field_character(document, attribute(attributes, "fldCharType"));
    else if (is(name, "fldSimple"))
        begin_result(document, begin_field(document, attribute(attributes, "instr")));
    else if (is(name, "hyperlink"))
        begin_link(document, attributes);
    else if (is(name,
                "den")) /* An equation is named as unknown, but a half must not read as twelve. */
        show(document, "/");
    else if (is(name, "sdt"))
        inlines->control_depth = document->depth;
    else if (is(name, "AlternateContent") || is(name, "Fallback"))
        inlines->lacks_fallback = is(name, "AlternateContent");
    else if (!is_among(elements_read, name) && !is_among(elements_never_shown, name) &&
             shows_words(inlines))
        docx_leave_out(document, WF_LEFT_UNKNOWN);
}

void docx_inline_end(struct document *document, const char *name)
{
    struct docx_inline *inlines = document->inlines;
    inlines->in_code = false;
    if (document->flow.properties_depth == document->depth) {
        document->flow.properties_depth = 0;
    } else if (inlines->replaced_depth == document->depth) {
        if (inlines->replacement && strcmp(inlines->replacement, BLANK) != 0)
            write_replacement(document);
        inlines->replacement = NULL;
        inlines->replaced_depth = inlines->is_contents = false;
    } else if (is(name, "fldSimple") || is(name, "hyperlink")) {
        end_field(document, false);
    } else if (is(name, "AlternateContent") && inlines->lacks_fallback && !document->has_box) {
        docx_leave_out(document, WF_LEFT_UNKNOWN);
    } else if (is(name, "p") || document->aside_depth == document->depth) {
        inlines->link_end = 0;
        for (unsigned i = 0; document->flow.layout && i < FIELDS_DEEP; i++)
            inlines->fields[i].start = 0;
    }
}

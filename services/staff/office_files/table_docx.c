/* Reads the text of a Word document as it looks with all changes accepted.  The caller unzips the file, and passes its
 * XML parts to table_docx_read() one at a time, with the styles, lists, and notes before the body.  Each kind of part
 * has its own expat handler.
 *
 * Deleted, hidden, and crossed-out text and pictures are left out, and `left_out` says which there were.  Footnotes and
 * text boxes are "asides", which follow their paragraph between marks.  docx_inline.c reads fields, links, and
 * symbols.  For an outline, docx_layout.c adds the structure. */
#include "docx_reader.h"

#include "wf_format_text.h"

#include "unpack_texts.def"

enum { DEPTH_MAX = 64, STYLES_MAX = 10000 };

static void fail_parse(struct document *document, const char *fault)
{
    document->fault = document->fault ? document->fault : fault;
    (void)XML_StopParser(document->parser, XML_FALSE);
}

static void refuse_doctype(void *document, const char *name, const char *system_id,
                           const char *public_id, int has_subset)
{
    (void)name, (void)system_id, (void)public_id, (void)has_subset;
    fail_parse(document, TEXT_UNPACK_DAMAGED);
}

/* What a style says of an effect, or else the style that it is based on. */
static bool style_has(const struct document *document, const char **attributes,
                      enum docx_effect effect)
{
    const struct docx_style *style =
        g_hash_table_lookup(document->docx->styles, attribute(attributes, "val"));
    for (int i = 0; style && !style->sets[effect] && i < DEPTH_MAX; i++)
        style = g_hash_table_lookup(document->docx->styles, style->parent);
    return style && style->has[effect];
}

void docx_add_text(struct document *document, const char *text, size_t length)
{
    struct flow *flow = &document->flow;
    if (flow->is_hidden || flow->is_struck) {
        document->docx->left_out |= flow->is_hidden ? WF_LEFT_HIDDEN : WF_LEFT_STRUCK;
        return;
    }
    if (flow->layout)
        docx_layout_text(flow->layout, text, length);
    else if (flow->is_item && !flow->has_words)
        docx_layout_item(document->docx->layout, flow->style, flow->list, flow->list_level,
                         flow->text);
    flow->is_item = false;
    flow->has_words = true;
    g_string_append_len(flow->text, text, (gssize)length);
    if (flow->text->len > WF_UNPACK_TEXT_MAX)
        fail_parse(document, TEXT_UNPACK_LONG);
}

static void add_run_text(struct document *document, const char *text, size_t length)
{
    (document->inlines ? docx_inline_text : docx_add_text)(document, text, length);
}

static void lay_out(struct document *document)
{
    struct flow *flow = &document->flow;
    if (flow->layout && !docx_layout_paragraph(flow->layout, flow->text))
        fail_parse(document, TEXT_UNPACK_LONG);
    if (document->docx->as_outline && document->inlines &&
        docx_layout_doubts(document->docx->layout))
        flow->unnamed |= WF_LEFT_NUMBER;
    if (document->inlines)
        docx_name_places(document);
    if (flow->layout)
        g_string_truncate(flow->text, 0);
}

/* ---- notes and text boxes ---- */

static void add_aside(struct document *document, GString *asides, const char *mark,
                      const char *text)
{
    if (text[strspn(text, " \n")])
        g_string_append_printf(asides, WF_ASIDE_OPEN "%s%s%s" WF_ASIDE_CLOSE "\n\n", mark,
                               mark[0] ? " " : "", text);
    if (asides->len > WF_UNPACK_TEXT_MAX)
        fail_parse(document, TEXT_UNPACK_LONG);
}

static void append_asides(struct document *document)
{
    if (document->aside_depth)
        return;
    if (!docx_layout_in_table(document->docx->layout)) {
        g_string_append(document->asides, document->notes->str);
        g_string_truncate(document->notes, 0);
    }
    docx_add_text(document, document->asides->str, document->asides->len);
    lay_out(document);
    g_string_truncate(document->asides, 0);
}

static void begin_aside(struct document *document)
{
    document->aside_depth = document->depth;
    document->outer = document->flow;
    document->flow = (struct flow){.text = g_string_new(NULL)};
}

/* Returns to the outer flow.  A note, which has an ID, is kept until the body refers to it.  A text box is queued to
 * follow its paragraph. */
static void end_aside(struct document *document)
{
    g_autofree char *text = g_string_free(document->flow.text, FALSE);
    document->outer.unnamed |= document->flow.unnamed;
    document->flow = document->outer;
    document->aside_depth = 0;
    if (document->id)
        (void)g_hash_table_insert(document->docx->notes, g_steal_pointer(&document->id),
                                  g_steal_pointer(&text));
    else
        add_aside(document, document->asides, "", text);
}

/* A note's ID with a letter for its kind, since footnotes and endnotes are numbered separately. */
static char *note_id(const char *name, const char **attributes)
{
    return g_strdup_printf("%c%.20s", strstr(name, "footnote") ? 'f' : 'e',
                           attribute(attributes, "id"));
}

static void refer_to_note(struct document *document, const char *name, const char **attributes)
{
    g_autofree char *id = note_id(name, attributes);
    const char *text = g_hash_table_lookup(document->docx->notes, id);
    g_autoptr(GString) mark = g_string_new(NULL);
    /* An author's own mark is ordinary text, both here and in the note. */
    const char *own = attribute(attributes, "customMarkFollows");
    if (document->docx->as_outline && !document->flow.is_hidden &&
        !(own[0] && is_on((const char *[]){"val", own, NULL})))
        docx_layout_note(document->docx->layout, id[0] == 'e', mark);
    if (!text) {
        document->docx->left_out |= WF_LEFT_NOTES;
    } else if (!document->flow.is_hidden && !document->flow.is_struck) {
        g_string_append(document->flow.text, mark->str);
        add_aside(document, document->docx->as_outline ? document->notes : document->asides,
                  mark->str, text);
    }
}

/* A shape is a text box if it has text, and otherwise it counts as a picture. */
static void begin_in_shape(struct document *document, const char *name)
{
    if (is(name, "drawing") || is(name, "pict"))
        document->flow.skipped_as = WF_LEFT_OBJECTS;
    else if (is(name, "blip") || is(name, "imagedata"))
        document->docx->left_out |= WF_LEFT_OBJECTS;
    if (!is(name, "txbxContent") || document->aside_depth || document->flow.is_hidden)
        return;
    document->flow.skipped_as = 0;
    document->has_box = true;
    begin_aside(document);
}

/* ---- elements ---- */

/* Goes one element deeper, and starts to skip it if it is no part of the text.  Returns false while skipping. */
static bool enter(struct document *document, const char *name)
{
    static const struct {
        const char *name;
        unsigned as;
        bool may_hold_box;
    } skipped[] = {{"del", WF_LEFT_DELETED, false},
                   {"moveFrom", WF_LEFT_DELETED, false},
                   {"drawing", WF_LEFT_OBJECTS, true},
                   {"pict", WF_LEFT_OBJECTS, true},
                   {"object", WF_LEFT_OBJECTS, false},
                   {"altChunk", WF_LEFT_OBJECTS, false},
                   {"commentReference", WF_LEFT_COMMENTS, false},
                   {"headerReference", WF_LEFT_MARGINS, false},
                   {"footerReference", WF_LEFT_MARGINS, false},
                   {"Choice", 0, true}};
    struct flow *flow = &document->flow;
    if (++document->depth > DEPTH_MAX)
        fail_parse(document, TEXT_UNPACK_DEEP);
    if (flow->skipped_depth) {
        if (flow->may_hold_box)
            begin_in_shape(document, name);
        return false;
    }
    if (!document->aside_depth && is(name, "AlternateContent"))
        document->has_box = false;
    if (!document->aside_depth && document->has_box && is(name, "Fallback")) {
        flow->skipped_depth = document->depth;
        flow->skipped_as = flow->may_hold_box = false;
    }
    /* A paragraph whose mark is deleted runs on into the next one. */
    if ((is(name, "del") || is(name, "moveFrom")) &&
        flow->properties_depth == document->depth - 2 && !flow->in_run)
        flow->runs_on = true;
    /* These hold the format from before a tracked change. */
    if (g_str_has_suffix(name, "Change")) {
        flow->skipped_depth = document->depth;
        flow->skipped_as = flow->may_hold_box = false;
    }
    for (size_t i = 0; i < G_N_ELEMENTS(skipped) && !flow->skipped_depth; i++) {
        if (is(name, skipped[i].name)) {
            flow->skipped_depth = document->depth;
            flow->skipped_as = skipped[i].as;
            flow->may_hold_box = skipped[i].may_hold_box;
        }
    }
    return !flow->skipped_depth;
}

static void begin_style(void *context, const char *name, const char **attributes)
{
    struct document *document = context;
    if (++document->depth > DEPTH_MAX)
        fail_parse(document, TEXT_UNPACK_DEEP);
    docx_layout_style(document->docx->layout, name, attributes);
    if (is(name, "style") && g_hash_table_size(document->docx->styles) < STYLES_MAX) {
        document->style = g_new0(struct docx_style, 1);
        (void)g_hash_table_insert(document->docx->styles,
                                  g_strdup(attribute(attributes, "styleId")), document->style);
    } else if (document->style && is(name, "basedOn")) {
        (void)g_strlcpy(document->style->parent, attribute(attributes, "val"), DOCX_ID_MAX);
    } else if (document->style &&
               (is(name, "vanish") || is(name, "strike") || is(name, "dstrike"))) {
        enum docx_effect effect = is(name, "vanish") ? DOCX_HIDES : DOCX_STRIKES;
        document->style->sets[effect] = true;
        document->style->has[effect] |= is_on(attributes);
    }
}

static void begin_list(void *context, const char *name, const char **attributes)
{
    struct document *document = context;
    if (++document->depth > DEPTH_MAX)
        fail_parse(document, TEXT_UNPACK_DEEP);
    docx_layout_list(document->docx->layout, name, attributes);
}

static void begin_section(void *context, const char *name, const char **attributes)
{
    struct document *document = context;
    if (++document->depth > DEPTH_MAX)
        fail_parse(document, TEXT_UNPACK_DEEP);
    docx_layout_section(document->docx->layout, name, attributes);
}

static void begin_relationship(void *context, const char *name, const char **attributes)
{
    struct document *document = context;
    if (++document->depth > DEPTH_MAX)
        fail_parse(document, TEXT_UNPACK_DEEP);
    bool is_main = g_str_has_suffix(attribute(attributes, "Type"), DOCX_MAIN_PART);
    if (is(name, "Relationship"))
        (void)g_hash_table_insert(document->docx->links,
                                  g_strdup(is_main ? DOCX_MAIN_PART : attribute(attributes, "Id")),
                                  g_strdup(attribute(attributes, "Target")));
}

static void begin_in_run(struct document *document, const char *name, const char **attributes)
{
    document->flow.in_text = is(name, "t");
    if (is(name, "rStyle")) {
        document->flow.is_hidden |= style_has(document, attributes, DOCX_HIDES);
        document->flow.is_struck |= style_has(document, attributes, DOCX_STRIKES);
    }
    if (is(name, "vanish"))
        document->flow.is_hidden = is_on(attributes);
    else if (is(name, "strike"))
        document->flow.is_struck = is_on(attributes);
    else if (is(name, "dstrike"))
        document->flow.is_struck |= is_on(attributes);
    else if (is(name, "br") || is(name, "cr"))
        add_run_text(document, "\n", 1);
    else if (is(name, "tab") || is(name, "ptab") || (is(name, "sym") && !document->inlines))
        add_run_text(document, " ", 1);
    else if (is(name, "footnoteReference") || is(name, "endnoteReference"))
        refer_to_note(document, name, attributes);
    else if (is(name, "noBreakHyphen"))
        add_run_text(document, "-", 1);
}

static void begin_body(void *context, const char *name, const char **attributes)
{
    struct document *document = context;
    document->flow.in_text = false;
    bool is_read = enter(document, name);
    if (document->flow.layout && (is_read || document->flow.skipped_depth == document->depth))
        docx_layout_begin(document->flow.layout, name, attributes);
    if (!is_read)
        return;
    if (is(name, "r")) {
        document->flow.in_run = true;
        document->flow.is_hidden = document->flow.is_paragraph_hidden;
        document->flow.is_struck = document->flow.is_paragraph_struck;
    } else if (document->flow.in_run) {
        begin_in_run(document, name, attributes);
    } else if (is(name, "pStyle")) {
        document->flow.is_paragraph_hidden = style_has(document, attributes, DOCX_HIDES);
        document->flow.is_paragraph_struck = style_has(document, attributes, DOCX_STRIKES);
        if (document->flow.layout && document->flow.is_paragraph_hidden)
            docx_layout_begin(document->flow.layout, "vanish", (const char *[]){NULL});
        document->flow.is_item |= document->docx->as_outline;
        (void)g_strlcpy(document->flow.style,
                        document->docx->as_outline ? attribute(attributes, "val") : "",
                        DOCX_ID_MAX);
    } else if (is(name, "numId")) {
        document->flow.is_item = is_on(attributes);
        (void)g_strlcpy(document->flow.list, attribute(attributes, "val"),
                        sizeof document->flow.list);
    } else if (is(name, "framePr")) { /* A drop cap is a paragraph of one letter. */
        document->flow.runs_on |= is(attribute(attributes, "dropCap"), "drop") ||
                                  is(attribute(attributes, "dropCap"), "margin");
    } else if (is(name, "ilvl")) {
        document->flow.list_level = g_ascii_digit_value(*attribute(attributes, "val"));
    }
    if (document->inlines)
        docx_inline_begin(document, name, attributes);
}

static void begin_notes(void *context, const char *name, const char **attributes)
{
    struct document *document = context;
    begin_body(document, name, attributes);
    if (!document->aside_depth && (is(name, "footnote") || is(name, "endnote"))) {
        document->id = note_id(name, attributes);
        begin_aside(document);
    }
}

static void begin_property(void *context, const char *name, const char **attributes)
{
    struct document *document = context;
    (void)attributes;
    document->flow.in_text =
        enter(document, name) && (is(name, "creator") || is(name, "lastModifiedBy"));
    if (document->flow.in_text)
        docx_add_text(document, "\n", 1);
}

/* Paragraphs that run together have the format of the last one. */
static void end_paragraph(struct document *document)
{
    struct flow *flow = &document->flow;
    bool runs_on = flow->runs_on && flow->has_words;
    flow->is_paragraph_hidden = flow->is_paragraph_struck = flow->is_item = flow->runs_on = false;
    flow->list_level = 0;
    flow->list[0] = flow->style[0] = '\0';
    if (runs_on) {
        if (flow->layout)
            docx_layout_run_on(flow->layout);
        return;
    }
    docx_add_text(document, "\n\n", 2);
    lay_out(document);
    append_asides(document);
    flow->has_words = false;
}

static void end_element(void *context, const char *name)
{
    struct document *document = context;
    struct flow *flow = &document->flow;
    flow->in_text = false;
    if (document->inlines && !flow->skipped_depth)
        docx_inline_end(document, name);
    if (document->aside_depth == document->depth) {
        end_aside(document);
    } else if (flow->skipped_depth == document->depth) {
        document->docx->left_out |= flow->skipped_as;
        flow->skipped_depth = 0;
    } else if (!flow->skipped_depth && is(name, "r")) {
        flow->in_run = flow->is_hidden = flow->is_struck = false;
    } else if (!flow->skipped_depth && is(name, "p")) {
        end_paragraph(document);
    } else if (!flow->skipped_depth && flow->layout) {
        docx_layout_end(flow->layout, name);
        if (is(name, "tbl"))
            append_asides(document);
    }
    document->depth--;
}

static void take_text(void *context, const char *text, int length)
{
    struct document *document = context;
    if (document->flow.in_text)
        add_run_text(document, text, (size_t)length);
}

static void parse(struct document *document, struct wf_bytes part, XML_StartElementHandler begin)
{
    document->parser = XML_ParserCreate(NULL);
    WF_ASSERT(document->parser);
    XML_SetUserData(document->parser, document);
    XML_SetElementHandler(document->parser, begin, end_element);
    XML_SetCharacterDataHandler(document->parser, take_text);
    XML_SetStartDoctypeDeclHandler(document->parser, refuse_doctype);
    if (XML_Parse(document->parser, (const char *)part.data, (int)part.length, true) !=
        XML_STATUS_OK)
        fail_parse(document, TEXT_UNPACK_DAMAGED);
}

struct docx table_docx_open(bool as_outline)
{
    GString *text = g_string_new(NULL);
    return (struct docx){text,
                         g_string_new(NULL),
                         docx_layout_new(text, as_outline),
                         as_outline,
                         .styles = g_hash_table_new_full(g_str_hash, g_str_equal, g_free, g_free),
                         .notes = g_hash_table_new_full(g_str_hash, g_str_equal, g_free, g_free),
                         .links = g_hash_table_new_full(g_str_hash, g_str_equal, g_free, g_free),
                         .places = g_array_new(FALSE, FALSE, sizeof(struct wf_place))};
}

const char *table_docx_read(struct docx *docx, enum docx_part part, struct wf_bytes xml)
{
    static const XML_StartElementHandler begin[] = {
        [DOCX_STYLES] = begin_style,       [DOCX_LISTS] = begin_list,
        [DOCX_LINKS] = begin_relationship, [DOCX_SECTIONS] = begin_section,
        [DOCX_NOTES] = begin_notes,        [DOCX_BODY] = begin_body,
        [DOCX_MARGIN] = begin_body,        [DOCX_PROPERTIES] = begin_property};
    g_autoptr(GString) asides = g_string_new(NULL), notes = g_string_new(NULL),
                       scratch = g_string_new(NULL);
    /* The parts after DOCX_BODY are headers, footers, and properties, whose text goes to `margins`. */
    GString *text = part == DOCX_BODY ? docx->text : part > DOCX_BODY ? docx->margins : scratch;
    struct document document = {.docx = docx, .flow.text = text, .asides = asides, .notes = notes};
    unsigned left_out = docx->left_out;
    if (part == DOCX_BODY && docx->as_outline)
        document.flow = (struct flow){.text = scratch, .layout = docx->layout};
    /* Skips parsing the styles unless they are needed, since they are most of a short document. */
    if (part != DOCX_BODY &&
        (!xml.length || (part == DOCX_STYLES && !docx->as_outline &&
                         !memmem(xml.data, xml.length, "vanish", strlen("vanish")) &&
                         !memmem(xml.data, xml.length, "strike", strlen("strike")))))
        return NULL;
    if (part == DOCX_NOTES || part == DOCX_BODY)
        document.inlines = docx_inline_new();
    parse(&document, xml, begin[part]);
    if (document.aside_depth)
        end_aside(&document);
    if (asides->len)
        append_asides(&document);
    lay_out(&document);
    if (document.inlines)
        docx_inline_finish(&document);
    XML_ParserFree(document.parser);
    g_free(document.id);
    if (part > DOCX_BODY) /* A logo in the header is no part of an answer. */
        docx->left_out = left_out;
    return document.fault;
}

void table_docx_close(struct docx *docx)
{
    (void)g_string_free(docx->text, TRUE);
    (void)g_string_free(docx->margins, TRUE);
    docx_layout_free(docx->layout);
    g_hash_table_destroy(docx->styles);
    g_hash_table_destroy(docx->notes);
    g_hash_table_destroy(docx->links);
    for (unsigned i = 0; i < docx->places->len; i++)
        g_free(g_array_index(docx->places, struct wf_place, i).words);
    (void)g_array_free(docx->places, TRUE);
}

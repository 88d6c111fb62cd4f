/* Reads the body of a Word document as it looks with all changes accepted. */
#include "table_zip.h"

#include "wf_say.h"

#include <expat.h>

#include "unpack_texts.def"

enum { DEPTH_MAX = 64 };

struct document {
    XML_Parser parser;
    const char *fault;
    GString *text;
    unsigned left_out;
    unsigned depth, skipped_at; /* the depth of the element that is being skipped, or 0 */
    GHashTable *hiding;         /* the IDs of the styles that hide their text */
    char *style;                /* that is being defined */
    bool in_run, in_text, is_paragraph_hidden, is_hidden, is_struck, is_item;
};

static void spoil(struct document *document, const char *fault)
{
    document->fault = document->fault ? document->fault : fault;
    (void)XML_StopParser(document->parser, XML_FALSE);
}

static void refuse_type(void *document, const char *name, const char *system_id,
                        const char *public_id, int has_subset)
{
    (void)name, (void)system_id, (void)public_id, (void)has_subset;
    spoil(document, TEXT_UNPACK_DAMAGED);
}

static bool is_on(const char **attributes)
{
    return !g_strv_contains((const char *const[]){"0", "false", "off", NULL},
                            attribute(attributes, "val"));
}

static bool names_hiding_style(const struct document *document, const char **attributes)
{
    return g_hash_table_contains(document->hiding, attribute(attributes, "val"));
}

static void add(struct document *document, const char *text, size_t length)
{
    if (document->is_hidden || document->is_struck) {
        document->left_out |= document->is_hidden ? WF_LEFT_HIDDEN : WF_LEFT_STRUCK;
        return;
    }
    g_string_append(document->text, document->is_item ? "• " : "");
    document->is_item = false;
    g_string_append_len(document->text, text, (gssize)length);
    if (document->text->len > WF_UNPACK_TEXT_MAX)
        spoil(document, TEXT_UNPACK_LONG);
}

/* False inside an element that is no part of the text. */
static bool enter(struct document *document, const char *name)
{
    static const struct {
        const char *name;
        unsigned as;
    } skipped[] = {{"del", WF_LEFT_DELETED},
                   {"moveFrom", WF_LEFT_DELETED},
                   {"drawing", WF_LEFT_OBJECTS},
                   {"pict", WF_LEFT_OBJECTS},
                   {"object", WF_LEFT_OBJECTS},
                   {"altChunk", WF_LEFT_OBJECTS},
                   {"footnoteReference", WF_LEFT_NOTES},
                   {"endnoteReference", WF_LEFT_NOTES},
                   {"commentReference", WF_LEFT_COMMENTS},
                   {"headerReference", WF_LEFT_MARGINS},
                   {"footerReference", WF_LEFT_MARGINS},
                   {"Choice", 0},
                   {"rPrChange", 0},
                   {"pPrChange", 0}};
    if (++document->depth > DEPTH_MAX)
        spoil(document, TEXT_UNPACK_DEEP);
    /* A choice repeats its fallback, but some programs write a drawing without one. */
    document->left_out |= is(name, "drawing") ? WF_LEFT_OBJECTS : 0U;
    for (size_t i = 0; i < G_N_ELEMENTS(skipped) && !document->skipped_at; i++) {
        if (is(name, skipped[i].name)) {
            document->skipped_at = document->depth;
            document->left_out |= skipped[i].as;
        }
    }
    return !document->skipped_at;
}

static void begin_style(void *context, const char *name, const char **attributes)
{
    struct document *document = context;
    if (++document->depth > DEPTH_MAX)
        spoil(document, TEXT_UNPACK_DEEP);
    if (is(name, "style")) {
        g_free(document->style);
        document->style = g_strndup(attribute(attributes, "styleId"), 255);
    } else if (document->style &&
               ((is(name, "vanish") && is_on(attributes)) ||
                (is(name, "basedOn") && names_hiding_style(document, attributes)))) {
        (void)g_hash_table_add(document->hiding, g_strdup(document->style));
    }
}

static void begin_in_run(struct document *document, const char *name, const char **attributes)
{
    document->in_text = is(name, "t");
    if (is(name, "vanish"))
        document->is_hidden = is_on(attributes);
    else if (is(name, "rStyle"))
        document->is_hidden |= names_hiding_style(document, attributes);
    else if (is(name, "strike") || is(name, "dstrike"))
        document->is_struck |= is_on(attributes);
    else if (is(name, "br") || is(name, "cr"))
        add(document, "\n", 1);
    else if (is(name, "tab") || is(name, "ptab") || is(name, "sym"))
        add(document, " ", 1);
    else if (is(name, "noBreakHyphen"))
        add(document, "-", 1);
}

static void begin_body(void *context, const char *name, const char **attributes)
{
    struct document *document = context;
    document->in_text = false;
    if (!enter(document, name))
        return;
    if (is(name, "r")) {
        document->in_run = true;
        document->is_hidden = document->is_paragraph_hidden;
        document->is_struck = false;
    } else if (document->in_run) {
        begin_in_run(document, name, attributes);
    } else if (is(name, "pStyle")) {
        document->is_paragraph_hidden = names_hiding_style(document, attributes);
    } else if (is(name, "numId")) {
        document->is_item = is_on(attributes);
    }
}

static void end_element(void *context, const char *name)
{
    struct document *document = context;
    document->in_text = false;
    if (document->skipped_at) {
        document->skipped_at = document->skipped_at == document->depth ? 0 : document->skipped_at;
    } else if (is(name, "r")) {
        document->in_run = document->is_hidden = document->is_struck = false;
    } else if (is(name, "p")) {
        document->is_paragraph_hidden = document->is_item = false;
        add(document, "\n\n", 2);
    }
    document->depth--;
}

static void take_text(void *context, const char *text, int length)
{
    struct document *document = context;
    if (document->in_text)
        add(document, text, (size_t)length);
}

static void parse(struct document *document, struct wf_bytes part, XML_StartElementHandler begin)
{
    document->parser = XML_ParserCreate(NULL);
    WF_ASSERT(document->parser);
    XML_SetUserData(document->parser, document);
    XML_SetElementHandler(document->parser, begin, end_element);
    XML_SetCharacterDataHandler(document->parser, take_text);
    XML_SetStartDoctypeDeclHandler(document->parser, refuse_type);
    if (XML_Parse(document->parser, (const char *)part.data, (int)part.length, true) !=
        XML_STATUS_OK)
        spoil(document, TEXT_UNPACK_DAMAGED);
    XML_ParserFree(document->parser);
}

const char *table_docx(struct wf_bytes body, struct wf_bytes styles, GString *text,
                       unsigned *left_out)
{
    g_autoptr(GHashTable) hiding = g_hash_table_new_full(g_str_hash, g_str_equal, g_free, NULL);
    struct document document = {.text = text, .hiding = hiding};
    /* The styles are most of a short document, and few of them hide anything. */
    if (styles.length && memmem(styles.data, styles.length, "vanish", strlen("vanish")))
        parse(&document, styles, begin_style);
    if (!document.fault)
        parse(&document, body, begin_body);
    g_free(document.style);
    *left_out |= document.left_out;
    return document.fault;
}

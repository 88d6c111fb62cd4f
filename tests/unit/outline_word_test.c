/* links: wf_outline wf_import wf_office_files */
/* A Word document's outline says what Word shows, or the upload names the place where it may not. */
#include "check_main.h"

#include "../fuzz/fuzz_files.h"
#include "wf_member.h"
#include "wf_outline.h"
#include "wf_unpack_file.h"

#include <glib.h>

/* clang-format off */
#define R(text) "<r><t>" text "</t></r>"
#define BOLD(text) "<r><rPr><b/></rPr><t>" text "</t></r>"
#define RAISED(text) "<r><rPr><vertAlign val='superscript'/></rPr><t>" text "</t></r>"
#define DROP_DOWN(choice) FORM("FORMDROPDOWN", "<ddList>" choice "<listEntry val='a'/><listEntry val='b'/><listEntry val='c'/></ddList>")
#define P(runs) "<p>" runs "</p>"
#define LINE(text) P(R(text))
#define ITEM(list, level, text) \
    "<p><pPr><numPr><ilvl val='" #level "'/><numId val='" #list "'/></numPr></pPr>" R(text) "</p>"
#define STYLED(style, text) "<p><pPr><pStyle val='" style "'/></pPr>" R(text) "</p>"
#define LEVEL(index, start, format, pattern, more) \
    "<lvl ilvl='" #index "'><start val='" #start "'/><numFmt val='" format "'/>" more "<lvlText val='" pattern "'/></lvl>"
#define CLAUSES LEVEL(0, 1, "decimal", "%1.", "") LEVEL(1, 1, "decimal", "%1.%2", "")
#define LISTS(levels, more) \
    "\n== word/numbering.xml\n<numbering><abstractNum abstractNumId='1'>" levels "</abstractNum>" \
    "<num numId='1'><abstractNumId val='1'/></num>" more "</numbering>"
#define SECOND_LIST(overrides) "<num numId='2'><abstractNumId val='1'/>" overrides "</num>"
#define STYLES(styles) "\n== word/styles.xml\n<styles>" styles "</styles>"
#define IN_FIRST_LIST "<pPr><numPr><numId val='1'/></numPr></pPr>"
#define BEGIN(code, data) "<r><fldChar fldCharType='begin'>" data "</fldChar></r><r><instrText>" code "</instrText></r>"
#define SEPARATE "<r><fldChar fldCharType='separate'/></r>"
#define END "<r><fldChar fldCharType='end'/></r>"
#define FIELD(code, result) BEGIN(code, "") SEPARATE result END
#define FORM(code, data) BEGIN(code, "<ffData>" data "</ffData>") END
#define CONTROL(settings, content) "<sdt><sdtPr>" settings "</sdtPr><sdtContent>" content "</sdtContent></sdt>"
#define LINK(runs) "<hyperlink r:id='a'>" runs "</hyperlink>"
#define TARGET(part, address) \
    "\n== word/_rels/" part ".xml.rels\n<Relationships><Relationship Id='a' Target='" address "'/></Relationships>"
#define MARK(kind, id) "<r><" kind "Reference id='" #id "'/></r>"
#define NOTES(kind, runs) "\n== word/" kind "s.xml\n<" kind "s><" kind " id='7'>" P(runs) "</" kind "></" kind "s>"
#define SYMBOL(font, code) "<r><sym font='" font "' char='" code "'/></r>"
#define TABLE(rows) "<tbl>" rows "</tbl>"
#define ROW(left, right) "<tr><tc>" left "</tc><tc>" right "</tc></tr>"
#define FORM_PAGE "https://prairie.example/form"

static const struct {
    const char *what, *body, *parts, *outline, *notices;
} documents[] = {
    {"a list style", ITEM(2, 0, "A") ITEM(2, 1, "B"),
     LISTS(CLAUSES, "<abstractNum abstractNumId='2'><numStyleLink val='Rules'/></abstractNum><num numId='2'><abstractNumId val='2'/></num>")
     STYLES("<style styleId='Rules'>" IN_FIRST_LIST "</style>"), "1. A\n  1.1 B", ""},
    {"levels that name their styles", STYLED("One", "A") STYLED("Ours", "B"),
     LISTS(LEVEL(0, 1, "decimal", "%1.", "") LEVEL(1, 1, "decimal", "%1.%2", "<pStyle val='Two'/>"), "")
     STYLES("<style styleId='One'>" IN_FIRST_LIST "</style><style styleId='Two'><basedOn val='One'/></style>"
            "<style styleId='Ours'><basedOn val='Two'/></style>"), "1. A\n  1.1 B", ""},
    {"a replaced level", ITEM(2, 0, "A") ITEM(2, 1, "B"),
     LISTS(CLAUSES, SECOND_LIST("<lvlOverride ilvl='0'>" LEVEL(0, 3, "upperLetter", "%1.", "") "</lvlOverride>")), "C. A\n  C.1 B", ""},
    {"a replaced level that goes on counting", ITEM(1, 0, "A") ITEM(2, 0, "B"),
     LISTS(CLAUSES, SECOND_LIST("<lvlOverride ilvl='0'>" LEVEL(0, 1, "lowerRoman", "%1.", "") "</lvlOverride>")), "1. A\nii. B", ""},
    {"a start that word processors read differently", ITEM(2, 1, "A") ITEM(2, 0, "B") ITEM(2, 1, "C"),
     LISTS(CLAUSES, SECOND_LIST("<lvlOverride ilvl='1'><startOverride val='5'/></lvlOverride>")), "1.5 A\n2. B\n  2.5 C", "C: *automatic number*"},
    {"a skipped level", ITEM(1, 1, "A") ITEM(1, 0, "B"), LISTS(CLAUSES, ""), "1.1 A\n2. B", ""},
    {"an empty clause", ITEM(1, 0, "A") ITEM(1, 0, "") ITEM(1, 0, "B"), LISTS(CLAUSES, ""), "1. A\n2.\n3. B", ""},
    {"a row of only numbers", TABLE(ROW(ITEM(1, 0, ""), "<p/>")), LISTS(CLAUSES, ""), "1.  |", ""},
    {"paragraphs that have no number", ITEM(1, 0, "A") STYLED("Hidden", "Not") "<p><pPr><numPr><numId val='1'/></numPr><sectPr/></pPr></p>" ITEM(1, 0, "B"),
     LISTS(CLAUSES, "") STYLES("<style styleId='Hidden'>" IN_FIRST_LIST "<rPr><vanish/></rPr></style>"), "1. A\n2. B", ": *hidden*"},
    {"legal numbers that never start again", ITEM(1, 0, "A") ITEM(1, 1, "B") ITEM(1, 0, "C") ITEM(1, 1, "D"),
     LISTS(LEVEL(0, 49, "upperRoman", "%1.", "") LEVEL(1, 1, "decimalZero", "%1.%2", "<lvlRestart val='0'/><isLgl/>"), ""),
     "XLIX. A\n  49.01 B\nL. C\n  50.02 D", ""},
    {"more formats", ITEM(1, 0, "A") ITEM(1, 1, "B") ITEM(1, 2, "C"),
     LISTS(LEVEL(0, 28, "lowerLetter", "%1)", "") LEVEL(1, 22, "ordinal", "%2", "") LEVEL(2, 1, "none", "Note%3:", ""), ""),
     "bb) A\n  22nd B\n    Note: C", ""},
    {"an unknown format", ITEM(1, 0, "A"), LISTS(LEVEL(0, 1, "hebrew1", "%1.", ""), ""), "1. A", "A: *automatic number*"},
    {"stored results", P(R("Rule ") FIELD("SEQ rule", R("4")) R(", see ") "<fldSimple instr='REF a'>" R("2.1") "</fldSimple>" BEGIN("XE a", "") END),
     "", "Rule 4, see 2.1", ""},
    {"a number that is not stored", P(R("I will ") BEGIN("LISTNUM", "") END R("listen.")), "", "I will listen.", "I will listen.: *automatic number*"},
    {"a field in a field's code", P(BEGIN("IF ", "") FIELD("REF a", R("1")) SEPARATE R("Yes") END), "", "Yes", ""},
    {"a field without an end", LINE("Kept") P(BEGIN("REF a", "") R("Lost")), "", "Kept", "Kept: *cannot read*"},

    {"a link in two parts", P(R("Report ") LINK(R("it ")) LINK(R("here ")) R("today.")), TARGET("document", FORM_PAGE),
     "Report it here (" FORM_PAGE ") today.", ""},
    {"a link that says its address", P(LINK(R("prairie.example/form"))), TARGET("document", FORM_PAGE), "prairie.example/form", ""},
    {"links as fields", P(FIELD(" HYPERLINK \"" FORM_PAGE "\" \\l \"top\"", R("Here")) R(" or ") FIELD("HYPERLINK mailto:a@prairie.example", R("us"))),
     "", "Here (" FORM_PAGE "#top) or us (a@prairie.example)", ""},
    {"links within the document", P("<hyperlink anchor='a'>" R("Above") "</hyperlink>" FIELD("HYPERLINK \\l \"a\"", R(" too"))), "", "Above too", ""},
    {"a link to a file", P(LINK(R("Our form"))), TARGET("document", "file:///C:/form.docx"), "Our form", "Our form: A link*"},
    {"a hidden link", P(R("Shown") LINK("<r><rPr><vanish/></rPr><t>Not</t></r>")), TARGET("document", FORM_PAGE), "Shown", ": *hidden*"},

    {"notes", P(BOLD("A rule.") MARK("footnote", 7) MARK("endnote", 7)),
     NOTES("footnote", LINK(R("See"))) NOTES("endnote", R("Last")) TARGET("footnotes", FORM_PAGE) TARGET("document", "https://other.example"),
     "A rule.[1][i]\n[1] See (" FORM_PAGE ")\n[i] Last", ""},
    {"lettered notes in a table", TABLE(ROW(P(R("A") MARK("footnote", 7)), LINE("B")))
     "<sectPr><footnotePr><numFmt val='lowerLetter'/><numStart val='2'/></footnotePr></sectPr>",
     NOTES("footnote", R("Note")), "A[b] | B\n[b] Note", ""},
    {"an author's own mark", P(R("A") "<r><footnoteReference customMarkFollows='1' id='7'/><t>†</t></r>"), NOTES("footnote", R("† Note")), "A†\n† Note", ""},

    {"check boxes", P(CONTROL("<w14:checkbox><w14:checked w14:val='0'/></w14:checkbox>", R("o")) CONTROL("<w14:checkbox><w14:checked w14:val='1'/></w14:checkbox>", "")
       FORM("FORMCHECKBOX", "<checkBox><default val='1'/><checked val='0'/></checkBox>") FORM("FORMCHECKBOX", "<checkBox><checked/></checkBox>")
       SYMBOL("Wingdings 2", "F0A3") SYMBOL("Wingdings", "F0FE") "<r><rPr><rFonts ascii='Wingdings'/></rPr><t>o</t></r>" R("o")), "", "☐☒☐☒☐☒☐o", ""},
    {"a box as a bullet", ITEM(1, 0, "I agree"), LISTS(LEVEL(0, 1, "bullet", "&#xF0A8;", "<rPr><rFonts ascii='Wingdings'/></rPr>"), ""), "☐ I agree", ""},
    {"an unknown symbol", P(R("Call") SYMBOL("Webdings", "F0C5") R("us")), "", "Call us", "Call us: *cannot read*"},
    {"a prompt", P(R("I, ") CONTROL("<showingPlcHdr/>", R("Click ") R("here")) R(", of ") CONTROL("<text/>", R("Prairie"))), "",
     "I, ____, of Prairie", "I, ____, of Prairie: *prompt*"},
    {"older fields", P(FORM("FORMTEXT", "") R(" ") FORM("FORMDROPDOWN", "<ddList><result val='1'/><listEntry val='A'/><listEntry val='B'/></ddList>")), "", "____ B", ""},
    {"a table of contents", P(BEGIN("TOC \\o", "") SEPARATE R("One 1")) P(FIELD("PAGEREF a", R("2")) END) LINE("First"), "", "First", "First: A table of contents*"},
    {"text in the frame of a table of contents", CONTROL("<docPartGallery val='Table of Contents'/>", LINE("Contents") P(FIELD("TOC", R("One 1"))) LINE("First")),
     "", "First", "First: A table of contents*"},

    {"an unknown element", P(R("Many words come long before the place, which is ") "<m:oMath><m:r><m:t>x</m:t></m:r></m:oMath>" R(" here.")), "",
     "Many words come long before the place, which is x here.", "long before the place, which is x here.: *cannot read*"},
    {"a fraction", P(R("For ") "<m:oMath><m:f><m:num><m:r><m:t>1</m:t></m:r></m:num><m:den><m:r><m:t>2</m:t></m:r></m:den></m:f></m:oMath>"), "",
     "For 1/2", "For 1/2: *cannot read*"},
    {"a deleted paragraph mark", "<p><pPr><numPr><numId val='1'/></numPr><rPr><del/></rPr></pPr>" R("A") "</p>" ITEM(1, 0, " and B") ITEM(1, 0, "C"),
     LISTS(CLAUSES, ""), "1. A and B\n2. C", ": *hidden*"},
    {"a drop cap", "<p><pPr><framePr dropCap='drop'/></pPr>" R("W") "</p>" LINE("e listen."), "", "We listen.", ""},
    {"raised text", P(R("In 2019") RAISED("1") R(", on the 21") RAISED("st")), "", "In 2019¹, on the 21st", ""},
    {"a cell's former properties", TABLE(ROW("<tcPr><tcPrChange><tcPr><gridSpan val='2'/></tcPr></tcPrChange></tcPr>" LINE("A"), LINE("B"))), "", "A | B", ""},
    {"lists to choose from", P(DROP_DOWN("<result val='2'/>") DROP_DOWN("<default val='2'/>") DROP_DOWN("<result val='2'/><default val='0'/>")), "", "ccc", ""},
    {"styles that hide or strike", STYLED("Kid", "A") STYLED("Shown", "B") P("<r><rPr><rStyle val='Cut'/></rPr><t>C</t></r>"),
     STYLES("<style styleId='Kid'><basedOn val='Hid'/></style><style styleId='Hid'><vanish/></style>"
            "<style styleId='Shown'><basedOn val='Hid'/><vanish val='0'/></style><style styleId='Cut'><strike/></style>"), "B", ": *hidden*"},
    {"a main part of another name", LINE("Unused"),
     "\n== _rels/.rels\n<Relationships><Relationship Id='r' Type='x/officeDocument' Target='/word/document22.xml'/></Relationships>"
     "\n== word/document22.xml\n<body>" LINE("Hello") "</body>", "Hello", ""},
    {"an unknown element at the end", LINE("Last") "<subDoc/>", "", "Last", "Last: *cannot read*"},
    {"a choice without a fallback", P(R("A") "<AlternateContent><Choice>" R("B") "</Choice></AlternateContent>"), "", "A", "A: *cannot read*"},
    {"a picture", P("<r><drawing/></r>") LINE("Below"), "", "Below", ": Pictures*"},
    {"what never shows", P("<pPr><novel/></pPr><bookmarkStart/><proofErr/>" R("A")), "", "A", ""},

    {"areas with several paragraphs", TABLE(ROW(LINE("Area"), LINE("Skills")) ROW(LINE("Theory"), LINE("A") LINE("B")) ROW(LINE("Ethics"), LINE("C"))), "",
     "Area | Skills\n# Theory\n- A\n- B\n# Ethics\n- C", ""},
    {"areas in merged cells", TABLE(ROW("<tcPr><vMerge val='restart'/></tcPr>" LINE("Theory"), LINE("A")) ROW("<tcPr><vMerge/></tcPr><p/>", LINE("B"))), "",
     "# Theory\n- A\n- B", ""},
    {"other names of the columns", TABLE(ROW(P(BOLD("Topic")), P(BOLD("What it covers"))) ROW(LINE("Theory"), LINE("A") LINE("B"))), "",
     "Topic – What it covers\n# Theory\n- A\n- B", ""},
    {"an item with its categories", TABLE(ROW(LINE("Competency"), LINE("Categories")) ROW(LINE("Attachment"), LINE("IFA,") LINE("IFS"))), "",
     "Competency | Categories\nAttachment | IFA, IFS", ""},
    {"an item with its answers", TABLE(ROW(LINE("Listens"), LINE("☐ Yes") LINE("☐ No"))), "", "Listens | ☐ Yes ☐ No", ""},
    {"a code with its text", TABLE(ROW(LINE("1.1"), LINE("A") LINE("B"))), "", "1.1 | A B", ""}};

static const char essay[] = P(LINK(R("My page")) FIELD("HYPERLINK \"" FORM_PAGE "\"", R(" too")) MARK("footnote", 7)
                              CONTROL("<showingPlcHdr/>", R(" Click")) SYMBOL("Wingdings", "F0A8")) ITEM(1, 1, "A") ITEM(1, 0, "B"),
                  essay_parts[] = TARGET("document", FORM_PAGE) NOTES("footnote", R("Note")) LISTS(CLAUSES, "");
/* clang-format on */

static void pack(const char *body, const char *parts, struct wf_buffer *file)
{
    g_autofree char *all = g_strdup_printf("== word/document.xml\n<body>%s</body>%s", body, parts);
    fuzz_pack((const uint8_t *)all, strlen(all), file);
}

static json_t *upload(json_t *typed, const char *body, const char *parts)
{
    struct wf_buffer file = {0};
    pack(body, parts, &file);
    json_t *result = wf_outline_upload(typed, "outline", "ours.docx", wf_buffer_bytes(&file),
                                       &(struct wf_encoding){.name = ""});
    wf_buffer_fini(&file);
    return result;
}

START_LOOP_TEST(a_document_is_read_as_word_shows_it_or_named, 0, G_N_ELEMENTS(documents))
{
    json_auto_t *typed = json_object(),
                *result = upload(typed, documents[_i].body, documents[_i].parts);
    g_autoptr(GRegex) gaps = g_regex_new("\\s*\n", 0, 0, NULL);
    g_autofree char *outline =
        g_regex_replace(gaps, wf_text_in(typed, "outline"), -1, 0, "\n", 0, NULL);
    const json_t *unused = json_object_get(result, "unused"), *first = json_array_get(unused, 0);
    g_autofree char *notice =
        first ? g_strdup_printf("%s: %s", wf_text_in(first, "quote"), wf_text_in(first, "message"))
              : g_strdup("");
    ck_assert_msg(strcmp(g_strstrip(outline), documents[_i].outline) == 0, "%s: %s",
                  documents[_i].what, outline);
    ck_assert_msg(json_array_size(unused) <= 1 &&
                      g_pattern_match_simple(documents[_i].notices, notice),
                  "%s: %zu notices, %s", documents[_i].what, json_array_size(unused), notice);
}
END_TEST

/* clang-format off */
#define BOXES "<tc>" P(SYMBOL("Wingdings", "F0A8")) "</tc><tc>" P(FORM("FORMCHECKBOX", "<checkBox/>")) "</tc>"
static const struct {
    enum wf_material_kind kind;
    const char *body, *parts, *published;
} materials[] = {
    {WF_MATERIAL_AGREEMENT, P(R("I report it ") LINK(R("here")) R(".")), TARGET("document", FORM_PAGE), "*I report it here (" FORM_PAGE ").*"},
    {WF_MATERIAL_COMPETENCIES, TABLE(ROW(LINE("Area"), LINE("Skills")) ROW(LINE("Theory"), LINE("attachment") LINE("grief"))), "",
     "*\"Theory\"*\"attachment\"*\"grief\"*"},
    {WF_MATERIAL_RATING, TABLE("<tr><tc>" LINE("Reflection") "</tc><tc><p/></tc><tc><p/></tc></tr><tr><tc>" LINE("Listens") "</tc>" BOXES "</tr>"), "",
     "*\"Reflection\"*\"Listens\"*"}};
/* clang-format on */

START_LOOP_TEST(what_was_read_is_published_without_a_correction, 0, G_N_ELEMENTS(materials))
{
    json_auto_t *typed = json_pack("{s:s s:s}", "title", "Ours", "scale", "1 = Rarely\n2 = Often");
    json_decref(upload(typed, materials[_i].body, materials[_i].parts));
    wf_outline_prepare(materials[_i].kind, typed);
    json_auto_t *result = wf_outline_convert(materials[_i].kind, typed);
    g_autofree char *all = json_dumps(result, 0);
    ck_assert_msg(!json_array_size(json_object_get(result, "unused")) &&
                      g_pattern_match_simple(materials[_i].published, wf_text_in(result, "text")),
                  "%.2000s", all);
}
END_TEST

START_TEST(only_the_first_places_of_a_kind_are_listed)
{
    g_autoptr(GString) body = g_string_new(NULL);
    for (int i = 0; i < 500; i++)
        g_string_append(body, P(R("A") "<novel/>"));
    json_auto_t *typed = json_object(), *result = upload(typed, body->str, "");
    const json_t *unused = json_object_get(result, "unused");
    ck_assert_uint_eq(json_array_size(unused), 11);
    ck_assert(strstr(wf_text_in(json_array_get(unused, 10), "message"), "more such places"));
}
END_TEST

static void keep_text(void *text, const struct wf_unpacked *file)
{
    ck_assert(!file->left_out && file->place_count == 1 && file->places[0].kind == WF_LEFT_PROMPT);
    g_string_append(text, file->text);
}

START_TEST(an_essay_gets_no_address_and_nothing_else_of_an_outline)
{
    g_autoptr(GString) text = g_string_new(NULL);
    struct wf_buffer file = {0};
    pack(essay, essay_parts, &file);
    wf_unpack_file(&(struct wf_unpacking){.take = keep_text, .context = text}, "a.docx",
                   wf_buffer_bytes(&file));
    wf_buffer_fini(&file);
    ck_assert_str_eq(text->str, "My page too____☐\n\n" WF_ASIDE_OPEN "Note\n\n" WF_ASIDE_CLOSE
                                "\n\n1.1 A\n\n1. B\n\n");
}
END_TEST

TEST_MAIN("outline_word", .timeout = 60);

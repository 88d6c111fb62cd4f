/* links: wf_import wf_materials */
/* Codes of ethics: the shipped ones are good, an association's own comes before the network's, and a
 * mistake is named with its line. */
#include "check_main.h"
#include "wf_ethics.h"
#include "wf_ethics_text.h"
#include "wf_materials.h"

#include <glib.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

static struct wf_materials *book;
static char folder[64];
static struct wf_error error;

static void setup(void)
{
    book = calloc(1, sizeof *book);
    ck_assert_ptr_nonnull(book);
    (void)strcpy(folder, "/tmp/endorse-ethics-XXXXXX");
    ck_assert_ptr_nonnull(mkdtemp(folder));
}

static void path_of(const char *name, char path[static 128])
{
    (void)snprintf(path, 128, "%s/%s", folder, name);
}

static void teardown(void)
{
    static const char *const names[] = {"network.txt", "SCIMHA.txt"};
    char path[128];
    for (int i = 0; i < 2; i++) {
        path_of(names[i], path);
        (void)unlink(path);
    }
    (void)rmdir(folder);
    wf_materials_free(book);
}

static void write_code(const char *name, const char *text)
{
    char path[128];
    path_of(name, path);
    FILE *file = fopen(path, "we");
    ck_assert_ptr_nonnull(file);
    ck_assert_int_ge(fputs(text, file), 0);
    ck_assert_int_eq(fclose(file), 0);
}

START_TEST(the_shipped_code_is_read)
{
    ck_assert_msg(wf_materials_read(
                      book, (struct wf_material_folders){.ethics = WF_SOURCE_DIR "/deploy/ethics"},
                      &error) == 0,
                  "%s", error.text);
    ck_assert_str_eq(wf_ethics_of(book, "MassAIMH", 0)->title, "Code of Ethics");
}
END_TEST

START_TEST(an_association_may_have_its_own)
{
    write_code("network.txt", "Version: 2026-01\nTitle: Code\n\nFor all.\n");
    write_code("SCIMHA.txt", "Version: sc.2\nTitle: Code\n\nFor us.\n\nAnd ours.\n");
    ck_assert_msg(wf_materials_read(book, (struct wf_material_folders){.ethics = folder}, &error) ==
                      0,
                  "%s", error.text);
    ck_assert_str_eq(wf_ethics_of(book, "SCIMHA", 0)->version, "sc.2");
    ck_assert_str_eq(wf_ethics_of(book, "SCIMHA", 0)->text, "For us.\n\nAnd ours.\n");
    ck_assert_str_eq(wf_ethics_of(book, "VAIMH", 0)->text, "For all.\n");
}
END_TEST

static const char *const mistakes[][2] = {
    {"Version: 1", "network.txt:1: this line"},
    {"Version: 1\nTitle: \n\nText.\n", "network.txt:2: 1 to"},
    {"Version: 1\nTitle: Code\nEarlier: \n\nText.\n", "network.txt:3: 1 to"},
    {"Version: 1\nTitle: Code\nEarlier: 0\n\n", "network.txt:4: an empty line"},
    {"Version: 1\nTitle: Code\nEarlier: 0\n\n\a\n", "network.txt:5:"},
    {"Title: Code\n\nText.\n", "network.txt:1:"},
    {"Version: 2026-01\nCode\n\nText.\n", "network.txt:2:"},
    {"Version: two words\nTitle: Code\n\nText.\n", "network.txt:1:"},
    {"Version: 2026-01\nTitle: Code\nText.\n", "network.txt:3:"},
    {"Version: 2026-01\nTitle: Code\n\nText without an end", "network.txt:"},
    {"Version: 2026-01\nTitle: Code\n\nGood.\nA\aBell.\n", "network.txt:5:"}};

START_LOOP_TEST(a_mistake_is_named_with_its_line, 0, sizeof mistakes / sizeof mistakes[0])
{
    write_code("network.txt", mistakes[_i][0]);
    ck_assert_int_eq(
        wf_materials_read(book, (struct wf_material_folders){.ethics = folder}, &error), -1);
    ck_assert_int_eq(error.code, WF_CONFIG);
    ck_assert_msg(strstr(error.text, mistakes[_i][1]) != NULL, "%s", error.text);
}
END_TEST

START_TEST(the_network_must_have_one)
{
    write_code("SCIMHA.txt", "Version: sc.2\nTitle: Code\n\nFor us.\n");
    ck_assert_int_eq(
        wf_materials_read(book, (struct wf_material_folders){.ethics = folder}, &error), -1);
    ck_assert_ptr_nonnull(strstr(error.text, "network.txt is missing"));
}
END_TEST

static const struct wf_ethics *code_of(const char *text)
{
    g_autofree char *whole = g_strconcat("Version: 1\nTitle: Code\n\n", text, NULL);
    struct wf_material *material = wf_material_parse("ethics-1", whole, "", &error);
    ck_assert_msg(material, "%s", error.text);
    wf_materials_add(book, material);
    return material->body;
}

static const char *const layouts[][2] = {
    {"One\nline.\n\n\nTwo <b> & {{more}}.\n",
     "<p>One|line.</p>|<p>Two &lt;b&gt; &amp; {{more}}.</p>|"},
    {"# A <head>\nText.\n#1 rule\n", "<h3>A &lt;head&gt;</h3>|<p>Text.|#1 rule</p>|"},
    {"We:\n•\tlisten\n\t- well\n* wait\nlong\n\nEnd.\n",
     "<p>We:</p>|<ul><li>listen<ul><li>well</li></ul>|</li>|<li>wait|long</li></ul>|<p>End.</p>|"},
    {"4. Four\n  a) A\n    (iv) Deep\n\n4.1 Next\n- Dot\n",
     "<ol><li><span>4.</span> Four<ol><li><span>a)</span> A<ol><li><span>(iv)</span> "
     "Deep</li></ol>|"
     "</li></ol>|</li>|<li><span>4.1</span> Next</li></ol>|<ul><li>Dot</li></ul>|"},
    {"Until the age of\n18. Then no more.\n\nDr. Example said so.\n",
     "<p>Until the age of|18. Then no more.</p>|<p>Dr. Example said so.</p>|"},
    {"  - In\n- Out\n\n-\n", "<ul><li>In</li>|<li>Out</li></ul>|<p>-</p>|"}};

START_LOOP_TEST(a_page_has_the_authors_layout, 0, G_N_ELEMENTS(layouts))
{
    struct wf_buffer html = {0};
    wf_ethics_html(code_of(layouts[_i][0]), 3, &html);
    g_autofree char *inside = g_strdup(strchr(wf_buffer_string(&html), '>') + 1);
    *strrchr(inside, '<') = '\0';
    ck_assert_str_eq(g_strdelimit(inside, "\n", '|'), layouts[_i][1]);
    wf_buffer_fini(&html);
}
END_TEST

START_TEST(lists_that_nest_too_deeply_lose_no_item)
{
    struct wf_buffer html = {0};
    g_autoptr(GString) text = g_string_new("");
    for (int i = 0; i < 40; i++)
        g_string_append_printf(text, "%*s- x\n", i, "");
    wf_ethics_html(code_of(text->str), 3, &html);
    g_auto(GStrv) parts = g_strsplit(wf_buffer_string(&html), "</li>", -1);
    ck_assert_uint_eq(g_strv_length(parts), 41);
    wf_buffer_fini(&html);
}
END_TEST

START_TEST(a_letter_underlines_headings)
{
    struct wf_buffer text = {0};
    wf_ethics_plain(code_of("First.\n# Niños\n1.\tOne\n  a) A\n"), &text);
    ck_assert_str_eq(wf_buffer_string(&text), "First.\n\nNiños\n=====\n1. One\n  a) A\n");
    wf_buffer_fini(&text);
}
END_TEST

START_TEST(a_signature_finds_only_its_own_text)
{
    write_code("network.txt", "Version: 2\nTitle: Code\nEarlier: 1\n\nFor all.\n");
    write_code("SCIMHA.txt", "Version: 2\nTitle: Code\n\nFor us.\n");
    ck_assert_int_eq(
        wf_materials_read(book, (struct wf_material_folders){.ethics = folder}, &error), 0);
    ck_assert_ptr_eq(wf_ethics_signed(book, WF_MATERIAL_ETHICS, "VAIMH", "2"),
                     wf_ethics_of(book, "VAIMH", 0)->material);
    ck_assert_ptr_null(wf_ethics_signed(book, WF_MATERIAL_ETHICS, "VAIMH", "1"));
    ck_assert_ptr_null(wf_ethics_signed(book, WF_MATERIAL_ETHICS, "SCIMHA", "2"));
}
END_TEST

TEST_MAIN("ethics", .before_each = setup, .after_each = teardown);

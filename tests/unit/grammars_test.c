/* links: wf_page wf_health wf_http wf_runtime wf_wire wf_base */
/* The small readers of common/ against their grammars, written a second time as regular expressions. */
#include "check_main.h"
#include "http_address.h"
#include "http_chunks.h"
#include "http_coding.h"
#include "http_head.h"
#include "http_multipart.h"
#include "http_text.h"
#include "wf_barrier.h"
#include "wf_cloudevent.h"
#include "wf_condition.h"
#include "wf_format_text.h"
#include "wf_json.h"
#include "wf_language.h"
#include "wf_ops_pass.h"
#include "wf_path.h"
#include "wf_template.h"
#include "wf_text.h"

#include "endorse/v1/archive.pb-c.h"

#include <glib.h>

static bool moment(const char *text)
{
    return wf_time_parse(text, &(wf_time){0});
}

static bool chunks(const char *text)
{
    struct wf_buffer body = {0};
    size_t used = 0;
    enum http_chunks_step step =
        http_chunks_read(&(struct http_chunks){0}, wf_bytes_of(text), &body, &used);
    wf_buffer_fini(&body);
    return step == HTTP_CHUNKS_DONE && !text[used];
}

static bool request(const char *text)
{
    return http_guard((const uint8_t *)text, strlen(text)).step == HTTP_GUARD_PASS;
}

/* It asks for the root, and its field A has the value "b". */
static bool root(const char *text)
{
    g_autofree char *block = g_strdup(text);
    struct http_head head;
    if (!request(text))
        return false;
    http_head_open(&head, block, strlen(block));
    return block[head.target] == '/' && strcspn(block + head.target, "?") == 1 &&
           !g_strcmp0(http_head_field(&head, block, "a"), "b");
}

static bool path(const char *text)
{
    g_autofree char *decoded = http_path_decode(text, strlen(text));
    return decoded;
}

static bool cookie(const char *text)
{
    char value[9];
    return http_cookie(text, "k", value, sizeof value);
}

static bool route(const char *text)
{
    static const struct http_route only = {.pattern = "/a/{}"};
    struct http_params params;
    return http_route_find(&only, 1, WF_HTTP_GET, text, &params, &(unsigned){0});
}

static bool networks(const char *text)
{
    struct http_networks all;
    return !http_networks_read(text, &all, &(struct wf_error){0});
}

static bool multipart(const char *type)
{
    struct http_multipart reader;
    g_autofree char *body = g_strconcat("--", strrchr(type, '=') + 1, "\r\n", NULL);
    return http_multipart_open(&reader, type, wf_bytes_of(body));
}

static bool section(const char *name)
{
    g_autofree char *text = g_strconcat("{{#", name, "}}{{!}}{{/", name, "}}{", NULL);
    json_auto_t *model = json_object();
    struct wf_buffer html = {0};
    bool is_good = !wf_template_render(wf_bytes_of(text), model, &html, &(struct wf_error){0}) &&
                   html.length == 1;
    wf_buffer_fini(&html);
    return is_good;
}

static bool placeholder(const char *text)
{
    const char *begin = NULL, *end = NULL;
    char name[WF_PLACEHOLDER_MAX + 1];
    return wf_next_placeholder(text, &begin, &end, name) && !*end;
}

static bool spanish(const char *header)
{
    return !g_strcmp0(wf_language_accepted(header), "es");
}

static bool event(const char *members)
{
    g_autofree char *text =
        g_strconcat("{\"specversion\":\"1.0\",\"id\":\"1\",\"type\":\"a.b\",\"subject\":\"person/"
                    "P\",\"time\":\"2026-01-01T00:00:00Z\",\"data\":{},",
                    members, "}", NULL);
    struct wf_cloudevent read;
    struct wf_buffer data = {0};
    char where[WF_PATH_MAX];
    int failed = wf_cloudevent_read_structured(wf_bytes_of(text), &read, &data, where,
                                               &(struct wf_error){0});
    wf_buffer_fini(&data);
    return !failed;
}

static bool message(const char *text, const ProtobufCMessageDescriptor *type)
{
    json_auto_t *object = json_loads(text, 0, NULL);
    struct wf_arena arena;
    char where[WF_PATH_MAX];
    wf_arena_init(&arena, 1024);
    bool is_good = object && wf_json_read(object, type, &arena, where, &(struct wf_error){0});
    wf_arena_fini(&arena);
    return is_good;
}

static bool natural(const char *value)
{
    g_autofree char *text = g_strconcat("{\"after\":", value, "}", NULL);
    return message(text, &endorse__v1__outcomes_wanted__descriptor);
}

static bool integer(const char *value)
{
    g_autofree char *text = g_strconcat("{\"line\":", value, "}", NULL);
    return message(text, &endorse__v1__lines_place__descriptor);
}

static bool pass_of(const char *time)
{
    char text[WF_OPS_PASS_TEXT];
    wf_ops_pass_make("token", WF_OPS_LINK, g_ascii_strtoll(time, NULL, 10), text);
    return wf_ops_pass_read("token", WF_OPS_LINK, text, &(wf_time){0});
}

static bool duration(const char *text)
{
    return wf_advance_duration(text) != 0;
}

static bool decodes(const char *coding, struct wf_bytes body)
{
    struct wf_buffer room = {0};
    bool is_good = http_decode(coding, 1, &body, &room, &(struct wf_http_response){0});
    wf_buffer_fini(&room);
    return is_good;
}

static bool plain(const char *coding)
{
    return decodes(coding, wf_bytes_of("\x1f\x8b")) && decodes(coding, wf_bytes_of("\x1f{}")) &&
           decodes(coding, wf_bytes_of("{\x8b}"));
}

static bool packed(const char *coding)
{
    static const uint8_t a[] = "\x1f\x8b\x08\0\0\0\0\0\0\x03\x4b\x04\0\x43\xbe\xb7\xe8\x01\0\0";
    return decodes(coding, (struct wf_bytes){a, sizeof a});
}

static bool forwarded(const char *header)
{
    struct http_networks trusted = {.count = 1};
    return http_address_behind(&trusted, &(struct http_address){{0}}, header).bytes[15] == 7;
}

#define TOKEN "[-\\w!#$%&'*+.^`|~]+"
#define FIELD "[\\t -~]*"
#define CLOCK "([01]\\d|2[0-3]):[0-5]\\d"
#define LABEL "\\w([-\\w]*\\w)?"
#define ATOM "[-\\w!#$%&'*+/=?^{}~]+"
#define VERSION " HTTP/1.1\r\nHost: x\r\n"
#define SOURCE "\"source\":\"a\","

/* The grammar says which variants of the sample are good between `before` and `after`. */
static const struct {
    bool (*reads)(const char *);
    const char *before, *sample, *after, *grammar;
} grammars[] = {
    {moment, "", "2199-10-10", "T00:00:00Z",
     "(19|20|21)\\d\\d-(0[1-9]|1[012])-(0[1-9]|[12]\\d|30)"},
    {moment, "1900-01-01", "T23:59:60.09+23:59", "",
     "[Tt]" CLOCK ":([0-5]\\d|60)(\\.\\d+)?([Zz]|[-+]" CLOCK ")"},
    {moment, "1900-01-01T00:00:00", ".9Z", "", "(\\.\\d+)?[Zz]"},
    {wf_email_is_valid, "", "a.bc@def.gh", "",
     "(?!-)" ATOM "(\\." ATOM ")*@" LABEL "(\\." LABEL ")*"},
    {wf_email_is_valid, "", "a", "@b.example", "(?!-)" ATOM},
    {wf_text_is_key, "", "ab", "", "[!-~]+"},
    {wf_text_is_slug, "", "a-bc", "", "[a-z\\d]+(-[a-z\\d]+)*"},
    {wf_text_is_code, "", "ab", "", "[A-Za-z][-A-Za-z\\d]*"},
    {chunks, "", "0;x\r\nTu:v\r\n\r\n", "",
     "0+([; \\t]" FIELD ")?\r\n(" TOKEN ":" FIELD "\r\n)*\r\n"},
    {chunks, "", "9", "\r\n123456789\r\n0\r\n\r\n", "9"},
    {chunks, "", "a", "\r\n123456789a\r\n0\r\n\r\n", "[aA]"},
    {chunks, "", "f", "\r\n123456789abcdef\r\n0\r\n\r\n", "[fF]"},
    {request, "GET /a", "b", VERSION "\r\n", "[-\\w!$&'()*+,./:;=?@[\\]~]?"},
    {request, "GET /a?", "b", VERSION "\r\n", "[!$-;=?-~]?"},
    {request, "GET /a%", "20", VERSION "\r\n", "(?i)(?!2f)[2-9a-f][\\da-f]"},
    {request, "GET /a%", "7c", VERSION "\r\n", "(?i)(?!7f|5c)[2-9a-f][\\da-f]"},
    {request, "GET /" VERSION, "a", ": b\r\n\r\n", TOKEN},
    {request, "GET / HTTP/1.1\r\nHost: x", "y", "\r\n\r\n", "[-\\w.:[\\] \\t]?"},
    {root, "GET /" VERSION "A:", " b ", "\r\n\r\n", "[ \\t]*b[ \\t]*"},
    {root, "GET https://x", "/", VERSION "A:b\r\n\r\n", "[/?]?"},
    {path, "%", "40", "", "[1-7][[:xdigit:]]"},
    {path, "%", "09", "", "(?!00)[0-7][[:xdigit:]]"},
    {cookie, "a=b", "; k=", "", ".*; *k=.*"},
    {route, "", "/a/b", "", "/a/[^/]+"},
    {networks, "192.0.2.0/", "32", "", "([012]?\\d|3[012])[, \\t]?"},
    {multipart, "", "multi", "part/form-data; boundary=b", "(?i)multi"},
    {forwarded, "", " ", "192.0.2.7", "[ \\t,[]?"},
    {plain, "", "identity", "", "(?i)(identity)?"},
    {plain, "", "utf-8", "", "(?i)(utf-8)?"},
    {packed, "", "x-gzip", "", "(?i)x-gzip"},
    {duration, "", "1d", "", "[1-9][dhm]"},
    {duration, "3650", "0d", "", "0?[dhm]"},
    {section, "", "a", "", "[\\w.]"},
    {placeholder, "{{", "a}}", "", "[-a-z\\d_]}}"},
    {spanish, "", "es-", "", "(?i)es[^a-z\\d]?"},
    {spanish, "en;q=0.5,es;q=0.", "5", "", "[6-9]"},
    {event, "\"source\":\"", "a", "\"", "[!#-;=?-[\\]_a-z~]"},
    {event, SOURCE "\"", "ab", "\":1", "[a-z\\d]+"},
    {event, SOURCE "\"datacontenttype\":\"application/jso", "n;", "\"", "[nN][; ]?"},
    {natural, "\"", "10", "\"", "0|[1-9]\\d*"},
    {integer, "\"", "-1", "\"", "0|-?[1-9]\\d*"},
};

/* Each byte becomes every other ASCII character, or is left out, or ends the sample. */
START_LOOP_TEST(a_reader_takes_just_what_its_grammar_allows, 0, G_N_ELEMENTS(grammars))
{
    g_autofree char *whole = g_strconcat("\\A(?:", grammars[_i].grammar, ")\\z", NULL);
    g_autoptr(GRegex) grammar = g_regex_new(whole, G_REGEX_DOTALL, 0, NULL);
    for (gssize at = 0; grammars[_i].sample[at]; at++) {
        for (int c = -1; c < 128; c++) {
            g_autoptr(GString) variant = g_string_new(grammars[_i].sample);
            variant->str[at] = (char)c;
            (void)g_string_erase(variant, at, c < 0);
            g_autofree char *text =
                g_strconcat(grammars[_i].before, variant->str, grammars[_i].after, NULL);
            if (grammars[_i].reads(text) != (bool)g_regex_match(grammar, variant->str, 0, NULL))
                ck_abort_msg("they disagree about '%s' (character %d)", text, c);
        }
    }
}
END_TEST

static const struct {
    bool (*reads)(const char *);
    const char *before, *repeated, *after;
    unsigned max;
} limits[] = {
    {moment, "2026-01-01T00:00:00.", "1", "+01:00", 9},
    {wf_email_is_valid, "", "a", "@b.example", 64},
    {wf_email_is_valid, "a@", "b", ".example", 63},
    {wf_email_is_valid, "aa@", "b.", "example", 122},
    {wf_email_is_valid, "a@", "b.", "example", 122},
    {wf_email_is_valid, "aa@", "b.", "büro.example", 116},
    {wf_email_is_valid, "a@", "b.", "büro.example", 116},
    {chunks, "", "0", "\r\n\r\n", 7},
    {chunks, "0", ";", "\r\n\r\n", HTTP_CHUNKS_EXTRA_MAX},
    {cookie, "k=", "v", "; a=b", 8},
    {route, "/a/", "b", "", HTTP_PARAM_MAX},
    {networks, "", "::1,", "", HTTP_NETWORKS_MAX},
    {networks, "::1/", "0", "", 59},
    {multipart, "multipart/form-data; boundary=", "b", "", 70},
    {section, "", "a", "", WF_TEMPLATE_NAME_MAX},
    {placeholder, "{{", "a", "}}", WF_PLACEHOLDER_MAX},
    {event, SOURCE "\"", "a", "\":1", 40},
    {event, SOURCE "\"data_base64\":null", ",\"a\":[]", "", 0},
    {event, SOURCE "\"datacontenttype\":null", ",\"a\":{}", "", 0},
    {natural, "\"", "1", "\"", 20},
    {natural, "", "-1", "0.0", 0},
    {natural, "", "-1", "0", 0},
    {integer, "9007199254740992", "0", ".0", 0},
    {integer, "-9007199254740992", "0", ".0", 0},
    {pass_of, "", "1", "", 15},
};

START_LOOP_TEST(a_reader_takes_its_limit_and_no_more, 0, G_N_ELEMENTS(limits))
{
    for (unsigned more = 0; more < 2; more++) {
        g_autoptr(GString) text = g_string_new(limits[_i].before);
        for (unsigned i = 0; i < limits[_i].max + more; i++)
            (void)g_string_append(text, limits[_i].repeated);
        (void)g_string_append(text, limits[_i].after);
        ck_assert_int_eq(limits[_i].reads(text->str), !more);
    }
}
END_TEST

START_TEST(each_range_of_unseen_characters_ends_where_unicode_says)
{
    g_autoptr(GString) ranges = g_string_new("");
    bool was_unseen = false;
    for (gunichar c = 1; c < 0xe0100; c = c == 0x10000 ? 0xdfffd : c + 1) {
        char text[8] = "a";
        (void)g_unichar_to_utf8(c, text + 1);
        bool is_unseen = wf_text_unseen(text) == c;
        if (is_unseen != was_unseen)
            g_string_append_printf(ranges, is_unseen ? "%x-" : "%x ", c - was_unseen);
        was_unseen = is_unseen;
    }
    ck_assert_str_eq(ranges->str, "80-9f 61c-61c 200e-200f 2028-202e 2066-206f fdd0-fdef feff-feff "
                                  "fff9-fffb fffe-ffff dfffe-e007f ");
}
END_TEST

START_TEST(a_detail_that_is_cut_anywhere_keeps_its_whole_characters)
{
    static const char whole[] = "\u00e9a\u0905\U0001f331";
    for (size_t length = 0; length < sizeof whole; length++) {
        g_autofree char *cut = g_strndup(whole, length);
        const char *end = NULL;
        (void)g_utf8_validate(cut, -1, &end);
        wf_condition_trim(cut);
        ck_assert_ptr_eq(cut + strlen(cut), end);
    }
}
END_TEST

START_TEST(a_path_that_grows_too_long_keeps_its_beginning)
{
    for (size_t length = WF_PATH_MAX - 9; length < WF_PATH_MAX + 3; length++) {
        g_autofree char *name = g_strnfill(length, 'n'),
                        *whole = g_strconcat(name, "[7].aAZ9", NULL),
                        *kept = g_strndup(whole, WF_PATH_MAX - 1);
        char where[WF_PATH_MAX + WF_JSON_NAME_MAX];
        wf_json_name("a_a_z_9", where);
        wf_path_index(where, 7);
        wf_path_name(where, name);
        ck_assert_str_eq(where, kept);
    }
}
END_TEST

TEST_MAIN("grammars", .timeout = 60);

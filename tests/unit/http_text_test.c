/* links: wf_page wf_http */
#include "check_main.h"
#include "http_text.h"
#include "page_site.h"

#include <stdlib.h>
#include <string.h>

static struct wf_bytes bytes_of(const char *text)
{
    return (struct wf_bytes){.data = (const uint8_t *)text, .length = strlen(text)};
}

static const struct {
    const char *text, *fields;
} forms[] = {
    {"a=1&b=x+y%26z&&c&d=l%0D%0Am&a=2",
     "{'a': ['1', '2'], 'b': ['x y&z'], 'c': [''], 'd': ['l\\nm']}"},
    {"e=%C3%A9=2", "{'e': ['\xc3\xa9=2']}"},
    {"", "{}"},
    {"a=%&a=%0&a=%zz", "{'a': ['%', '%0', '%zz']}"},
    {"a=x%01y%0b%0c\x7f%0d", "{'a': ['x y   ']}"},
    {"a=%ff&a=%00", "{'a': ['\\ufffd', '\\ufffd']}"},
};

START_LOOP_TEST(a_form_becomes_clean_text, 0, G_N_ELEMENTS(forms))
{
    json_auto_t *fields = json_object();
    g_autofree char *expected = g_strdelimit(g_strdup(forms[_i].fields), "'", '"');
    json_auto_t *wanted = json_loads(expected, 0, NULL);
    (void)page_fields_read(fields, bytes_of(forms[_i].text), false);
    ck_assert_msg(json_equal(fields, wanted), "%s", forms[_i].text);
}
END_TEST

START_TEST(paths_and_components_are_coded)
{
    char *path = http_path_decode("/a%20b%C3%A9", 12);
    ck_assert_str_eq(path, "/a b\xc3\xa9");
    free(path);
    ck_assert_ptr_null(http_path_decode("/%ff", 4));
    struct wf_buffer url = {0};
    http_url_component(&url, "a/b ~\xc3\xa9");
    wf_buffer_append(&url, "", 1);
    ck_assert_str_eq((char *)url.data, "a%2Fb%20~%C3%A9");
    wf_buffer_fini(&url);
}
END_TEST

START_TEST(entity_tags_match)
{
    char tag[HTTP_ETAG_SIZE], other[HTTP_ETAG_SIZE];
    http_etag(bytes_of("one"), tag);
    http_etag(bytes_of("two"), other);
    ck_assert_uint_eq(strlen(tag), HTTP_ETAG_SIZE - 1);
    ck_assert_str_ne(tag, other);
    ck_assert(!http_etag_matches(NULL, tag));
    ck_assert(!http_etag_matches(other, tag));
    ck_assert(http_etag_matches("*", tag));
    char list[3 * HTTP_ETAG_SIZE] = "W/\"x\", ";
    ck_assert(http_etag_matches(strcat(list, tag), tag));
}
END_TEST

static void serve_nothing(void *context, const struct wf_http_request *request,
                          const struct http_params *params)
{
    (void)context;
    (void)request;
    (void)params;
}

static const struct http_route routes[] = {{false, "/", serve_nothing, 0},
                                           {false, "/rate/{}", serve_nothing, 0},
                                           {true, "/rate/{}", serve_nothing, 0},
                                           {false, "/rate/{}/questions", serve_nothing, 0},
                                           {false, "/a/{}/{}", serve_nothing, 0}};

static int route(enum wf_http_method method, const char *path, struct http_params *params)
{
    unsigned status = 0;
    const struct http_route *found =
        http_route_find(routes, sizeof routes / sizeof routes[0], method, path, params, &status);
    return found ? (int)(found - routes) : -(int)status;
}

START_TEST(routes_are_found)
{
    struct http_params params = {{"stale", "stale"}, "stale"};
    char path[300];
    ck_assert_int_eq(route(WF_HTTP_GET, "/", &params), 0);
    ck_assert_int_eq(route(WF_HTTP_HEAD, "/rate/abc", &params), 1);
    ck_assert_str_eq(params.values[1], "");
    ck_assert_str_eq(params.values[0], "abc");
    ck_assert_int_eq(route(WF_HTTP_POST, "/rate/abc", &params), 2);
    ck_assert_int_eq(route(WF_HTTP_GET, "/rate/abc/questions", &params), 3);
    ck_assert_int_eq(route(WF_HTTP_GET, "/a/x/y", &params), 4);
    ck_assert_str_eq(params.values[1], "y");
    ck_assert_int_eq(route(WF_HTTP_POST, "/", &params), -405);
    ck_assert_int_eq(route(WF_HTTP_GET, "/rate", &params), -404);
    ck_assert_int_eq(route(WF_HTTP_GET, "/rate/", &params), -404);
    ck_assert_int_eq(route(WF_HTTP_GET, "/rate/abc/", &params), -404);
    ck_assert_int_eq(route(WF_HTTP_GET, "/a//y", &params), -404);
    memset(path, 'x', sizeof path);
    memcpy(path, "/rate/", 6);
    path[sizeof path - 1] = '\0';
    ck_assert_int_eq(route(WF_HTTP_GET, path, &params), -404);
}
END_TEST

START_TEST(a_problem_names_its_field)
{
    struct wf_http_response response = {0};
    struct wf_buffer body = {0};
    http_problem(&response, &body, 400, "It says \"no\".", "data.paidOn", NULL);
    wf_buffer_append(&body, "", 1);
    ck_assert_str_eq((char *)body.data, "{\"type\":\"about:blank\",\"title\":\"Bad Request\","
                                        "\"status\":400,\"detail\":\"It says \\\"no\\\".\","
                                        "\"field\":\"data.paidOn\"}\n");
    ck_assert_uint_eq(response.status, 400);
    wf_buffer_fini(&body);
}
END_TEST

TEST_MAIN("text");

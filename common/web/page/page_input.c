/* Reads what a visitor sent to a page.  page_read runs once for a request, and copies the query, the form's fields, the
 * uploads, and a few headers into the page, which may outlive the request.  Each field is a list of tidied texts.  A
 * form can be "carried" to the next page in hidden fields, files included.  A "problem" is a sentence about what is
 * wrong with the input, which the form shows when it comes back. */
#include "page_site.h"

#include "http_multipart.h"
#include "wf_email.h"
#include "wf_json.h"
#include "wf_json_array.h"
#include "wf_language.h"
#include "wf_text.h"

#include "page_kit_texts.def"

#define CARRIED "carried-"
enum { VALUES_MAX = 30000, UPLOADS_MAX = 4 };

struct upload {
    char *name;
    GBytes *bytes;
};

static const char *const kept_headers[] = {"Accept", "Accept-Language", "Content-Type",
                                           "Cookie", "Idempotency-Key", "If-None-Match"};

static void free_upload(gpointer pointer)
{
    struct upload *upload = pointer;
    g_free(upload->name);
    g_bytes_unref(upload->bytes);
    g_free(upload);
}

/* Returns typed text as valid UTF-8, which the caller frees.  Unreadable characters become spaces, since pasted text
 * often has some that no owner takes and no one can see.  CR is dropped, so that a text has the same fingerprint
 * with either line break. */
static char *tidy(struct wf_bytes typed, bool trims)
{
    g_autofree char *valid =
        g_utf8_make_valid(typed.length ? (const char *)typed.data : "", (gssize)typed.length);
    GString *text = g_string_sized_new(typed.length);
    for (const char *at = valid; *at; at = g_utf8_next_char(at)) {
        gssize length = g_utf8_next_char(at) - at;
        if (!wf_text_is_readable(at, (size_t)length, true))
            g_string_append_c(text, ' ');
        else if (*at != '\r')
            g_string_append_len(text, at, length);
    }
    char *tidied = g_string_free(text, FALSE);
    return trims ? g_strstrip(tidied) : tidied;
}

/* Returns a field's text, which the caller frees.  Its name tells an email address, so no form can forget to read it
 * as one. */
static char *read_value(const char *name, struct wf_bytes typed, bool trims)
{
    if (!strcasestr(name, "email") && strcmp(name, "reply_to") != 0)
        return tidy(typed, trims);
    g_autofree char *text = g_strndup(typed.length ? (const char *)typed.data : "", typed.length),
                    *address = wf_email_read(text);
    return tidy(wf_bytes_of(address), trims);
}

static void add_value(json_t *fields, struct wf_bytes typed_name, struct wf_bytes typed_value,
                      bool trims)
{
    g_autofree char *name = tidy(typed_name, true), *value = read_value(name, typed_value, trims);
    if (!json_object_get(fields, name))
        wf_put(fields, name, json_array());
    wf_append(json_object_get(fields, name), json_string(value));
}

/* Decodes "%XX" and "+" into `to`.  A lone "%" stays, since browsers send it as it is. */
static struct wf_bytes decode(const uint8_t *text, size_t length, uint8_t *to)
{
    size_t made = 0;
    for (size_t i = 0; i < length; i++) {
        if (text[i] == '%' && length - i > 2 && g_ascii_isxdigit(text[i + 1]) &&
            g_ascii_isxdigit(text[i + 2])) {
            to[made++] = (uint8_t)(g_ascii_xdigit_value((char)text[i + 1]) * 16 +
                                   g_ascii_xdigit_value((char)text[i + 2]));
            i += 2;
        } else {
            to[made++] = text[i] == '+' ? ' ' : text[i];
        }
    }
    return (struct wf_bytes){to, made};
}

size_t page_fields_read(json_t *fields, struct wf_bytes text, bool trims)
{
    uint8_t *decoded = g_malloc(text.length + 1);
    size_t count = 0;
    for (size_t start = 0; start < text.length && count <= VALUES_MAX;) {
        const uint8_t *pair = text.data + start, *end = memchr(pair, '&', text.length - start);
        size_t length = end ? (size_t)(end - pair) : text.length - start;
        const uint8_t *equals = memchr(pair, '=', length);
        size_t named = equals ? (size_t)(equals - pair) : length,
               skipped = named + (equals != NULL);
        if (length)
            add_value(fields, decode(pair, named, decoded),
                      decode(pair + skipped, length - skipped, decoded + named), trims);
        count += length > 0;
        start += length + 1;
    }
    g_free(decoded);
    return count;
}

static bool takes_several(const char *field)
{
    return g_str_has_suffix(field, "[]");
}

static void add_upload(struct page_base *web, const char *field, struct wf_bytes name,
                       GBytes *bytes)
{
    struct upload *upload = g_new(struct upload, 1);
    if (!takes_several(field) || !g_hash_table_contains(web->uploads, field))
        g_hash_table_insert(web->uploads, g_strdup(field),
                            g_ptr_array_new_with_free_func(free_upload));
    *upload = (struct upload){.name = tidy(name, true), .bytes = bytes};
    g_ptr_array_add(g_hash_table_lookup(web->uploads, field), upload);
}

/* Restores a file that an earlier form carried along in a hidden field, as "<base64> <file name>".
 * A file that was newly chosen for the field takes precedence. */
static void add_carried(struct page_base *web, const char *field, struct wf_bytes value)
{
    g_autofree char *text = g_strndup((const char *)value.data, value.length);
    char *space = text ? strchr(text, ' ') : NULL;
    gsize length = 0;
    if (!space || (!takes_several(field) && g_hash_table_contains(web->uploads, field)))
        return;
    *space = '\0';
    guchar *bytes = g_base64_decode(text, &length);
    add_upload(web, field, wf_bytes_of(space + 1), g_bytes_new_take(bytes, length));
}

/* Adds a part as an upload if it has a file name, and otherwise as a carried file or a field's value.  An empty file
 * is dropped, unless it has a name and its field takes several. */
static void add_part(struct page_base *web, const struct http_part *part, bool trims)
{
    g_autofree char *name = tidy(part->name, true);
    if (part->file_name.data &&
        (part->content.length || (takes_several(name) && part->file_name.length)))
        add_upload(web, name, part->file_name,
                   g_bytes_new(part->content.data, part->content.length));
    else if (!part->file_name.data && g_str_has_prefix(name, CARRIED))
        add_carried(web, name + strlen(CARRIED), part->content);
    else if (!part->file_name.data)
        add_value(web->fields, part->name, part->content, trims);
}

static bool add_body(struct page_base *web, const struct wf_http_request *request, bool trims)
{
    struct http_multipart parts;
    struct http_part part;
    if (!http_multipart_open(&parts, wf_http_header(request, "Content-Type"), request->body))
        return page_fields_read(web->fields, request->body, trims) <= VALUES_MAX;
    for (size_t count = 1; http_multipart_next(&parts, &part); count++) {
        add_part(web, &part, trims);
        if (count > VALUES_MAX || g_hash_table_size(web->uploads) > UPLOADS_MAX)
            return false;
    }
    return parts.is_whole;
}

static void add_digest(gpointer field, gpointer files, gpointer text)
{
    const GPtrArray *uploads = files;
    for (guint i = 0; i < uploads->len; i++) {
        const struct upload *upload = uploads->pdata[i];
        g_autofree char *digest = g_compute_checksum_for_bytes(G_CHECKSUM_SHA256, upload->bytes);
        wf_buffer_format(text, " %s %s", (const char *)field, digest);
    }
}

/* The same form with the same content has the same id, however it was encoded. */
static void name_form(struct page *page)
{
    struct page_base *web = page_base(page);
    struct wf_buffer text = {0};
    wf_buffer_format(&text, "sent %s ", web->path);
    wf_json_dump(web->fields, &text);
    g_hash_table_foreach(web->uploads, add_digest, &text);
    page_mac(page, wf_buffer_string(&text), web->form_id);
    wf_buffer_fini(&text);
}

bool page_read(struct page *page, const struct wf_http_request *request, bool trims)
{
    struct page_base *web = page_base(page);
    const char *site = wf_http_header(request, "Sec-Fetch-Site");
    web->tickets[web->ticket_count++] = request->ticket;
    web->is_post = web->has_form = request->method == WF_HTTP_POST;
    web->is_from_elsewhere = site && strcmp(site, "same-origin") != 0;
    web->path = g_strdup(request->path);
    web->query = g_strdup(request->query);
    web->headers = json_object();
    for (size_t i = 0; i < G_N_ELEMENTS(kept_headers); i++)
        wf_put(web->headers, kept_headers[i],
               json_string_nocheck(wf_http_header(request, kept_headers[i])));
    web->uploads =
        g_hash_table_new_full(g_str_hash, g_str_equal, g_free, (GDestroyNotify)g_ptr_array_unref);
    bool is_read = add_body(web, request, trims);
    (void)page_fields_read(web->fields, wf_bytes_of(request->query), trims);
    if (web->is_post && web->owner && json_object_get(web->fields, PAGE_TOKEN_FIELD))
        name_form(page);
    return is_read;
}

const char *page_header(const struct page *page, const char *name)
{
    return json_string_value(json_object_get(page_base(page)->headers, name));
}

json_t *page_fields(struct page *page, const char *name)
{
    json_t *values = json_object_get(page_base(page)->fields, name);
    return values ? values : page_keep(page, json_array());
}

const char *page_field(struct page *page, const char *name)
{
    const char *value =
        json_string_value(json_array_get(json_object_get(page_base(page)->fields, name), 0));
    return value ? value : "";
}

GArray *page_uploads(struct page *page, const char *field)
{
    const GPtrArray *uploads = g_hash_table_lookup(page_base(page)->uploads, field);
    GArray *files = g_array_new(false, false, sizeof(struct page_file));
    for (guint i = 0; uploads && i < uploads->len; i++) {
        const struct upload *upload = uploads->pdata[i];
        struct page_file file = {
            upload->name, {g_bytes_get_data(upload->bytes, NULL), g_bytes_get_size(upload->bytes)}};
        g_array_append_val(files, file);
    }
    return files;
}

struct page_file page_upload(struct page *page, const char *field)
{
    g_autoptr(GArray) files = page_uploads(page, field);
    return files->len ? g_array_index(files, struct page_file, 0) : (struct page_file){.name = ""};
}

const char *page_hidden(struct page *page, const char *name, const char *value)
{
    return page_format(page, "<input type=\"hidden\" name=\"%s\" value=\"%s\">",
                       page_escape(page, name), page_escape(page, value));
}

const char *page_carry_file(struct page *page, const char *field, struct page_file file)
{
    if (page_is_waiting(page))
        return "";
    g_autofree char *encoded = g_base64_encode(file.bytes.data, file.bytes.length);
    g_autofree char *value = g_strconcat(encoded, " ", file.name, NULL);
    return page_hidden(page, page_format(page, CARRIED "%s", field), value);
}

const char *page_carry_upload(struct page *page, const char *field)
{
    g_autoptr(GArray) files = page_uploads(page, field);
    const char *encoding = page_format(page, PAGE_ENCODING "%s", field);
    struct wf_buffer html = {0};
    if (page_field(page, encoding)[0])
        wf_buffer_text(&html, page_hidden(page, encoding, page_field(page, encoding)));
    for (guint i = 0; i < files->len; i++)
        wf_buffer_text(&html,
                       page_carry_file(page, field, g_array_index(files, struct page_file, i)));
    return page_own_buffer(page, &html);
}

const char *page_carry_form(struct page *page)
{
    json_t *fields = page_base(page)->fields;
    g_autoptr(GList) uploads = g_hash_table_get_keys(page_base(page)->uploads);
    struct wf_buffer html = {0};
    page_base(page)->run.carries_form = true;
    for (void *at = json_object_iter(fields); at; at = json_object_iter_next(fields, at)) {
        const json_t *values = json_object_iter_value(at);
        FOR_EACH_IN (value, values)
            wf_buffer_text(&html,
                           page_hidden(page, json_object_iter_key(at), json_string_value(value)));
    }
    for (const GList *upload = uploads; upload; upload = upload->next)
        wf_buffer_text(&html, page_carry_upload(page, upload->data));
    return page_own_buffer(page, &html);
}

/* ---- problems ---- */

void page_problem(struct page *page, const char *field, const char *sentence)
{
    json_t *problems = page_base(page)->run.problems;
    json_auto_t *problem = json_object();
    wf_put_text(problem, "field", field);
    wf_put_text(problem, "sentence", wf_in(page_base(page)->locale, sentence));
    if (!wf_array_has_value(problems, problem))
        json_array_append(problems, problem);
}

bool page_has_problems(const struct page *page)
{
    return json_array_size(page_base(page)->run.problems) > 0;
}

const char *page_required(struct page *page, const char *name, size_t max, const char *if_empty)
{
    const char *value = page_field(page, name);
    if (!value[0])
        page_problem(page, name, if_empty);
    else if (strlen(value) > max)
        page_problem(
            page, name,
            page_format_text(
                page, TEXT_TOO_LONG,
                {"characters", wf_counted(g_utf8_strlen(g_utf8_prev_char(value + max + 1), -1),
                                          TEXT_CHARACTER, TEXT_CHARACTERS)}));
    return value;
}

void page_ask_sure(struct page *page, const char *field, const char *about, const char *question,
                   const char *yes)
{
    const char *name = page_format(page, "sure-%s", field);
    bool is_sure = strcmp(page_field(page, name), about) == 0;
    if (!is_sure)
        page_problem(page, field, question);
    const char *html =
        page_format(page,
                    "<div class=\"checks\"><label class=\"box\"><input type=\"checkbox\" "
                    "name=\"%s\" value=\"%s\"%s> <span>%s</span></label></div>",
                    page_escape(page, name), page_escape(page, about), is_sure ? " checked" : "",
                    page_escape(page, yes));
    wf_append(page_base(page)->run.boxes, json_pack("{s:s s:s}", "field", field, "html", html));
}

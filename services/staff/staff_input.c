/* What was typed and uploaded, and what is wrong with it. */
#include "staff_visit.h"

#include "http_multipart.h"
#include "wf_json.h"
#include "wf_text.h"

#include "staff_texts.def"

#define CARRIED "carried-"
enum { VALUES_MOST = 30000, UPLOADS_MOST = 4, REASON_MOST = 200 };

struct upload {
    char *name;
    GBytes *bytes;
};

struct reading {
    struct staff_visit *visit;
    size_t count;
};

static void free_upload(gpointer pointer)
{
    struct upload *upload = pointer;
    g_free(upload->name);
    g_bytes_unref(upload->bytes);
    g_free(upload);
}

/* Pasted text often has characters that no owner takes and no one can see.  They become spaces. */
static char *tidy(struct wf_bytes typed)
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
    return g_strstrip(g_string_free(text, FALSE));
}

static void add_upload(struct staff_visit *visit, const char *field, struct wf_bytes name,
                       GBytes *bytes)
{
    struct upload *upload = g_new(struct upload, 1);
    *upload = (struct upload){.name = tidy(name), .bytes = bytes};
    g_hash_table_insert(visit->uploads, g_strdup(field), upload);
}

/* "<base64> <file name>".  A newly chosen file wins. */
static void add_carried(struct staff_visit *visit, const char *field, struct wf_bytes value)
{
    g_autofree char *text = g_strndup((const char *)value.data, value.length);
    char *space = text ? strchr(text, ' ') : NULL;
    gsize length = 0;
    if (!space || g_hash_table_contains(visit->uploads, field))
        return;
    *space = '\0';
    guchar *bytes = g_base64_decode(text, &length);
    add_upload(visit, field, wf_bytes_of(space + 1), g_bytes_new_take(bytes, length));
}

static bool add_part(struct reading *reading, const struct http_part *part)
{
    struct staff_visit *visit = reading->visit;
    g_autofree char *name = tidy(part->name);
    if (part->file_name.data) {
        if (part->content.length)
            add_upload(visit, name, part->file_name,
                       g_bytes_new(part->content.data, part->content.length));
    } else if (g_str_has_prefix(name, CARRIED)) {
        add_carried(visit, name + strlen(CARRIED), part->content);
    } else {
        g_autofree char *value = tidy(part->content);
        if (!json_object_get(visit->fields, name))
            wf_put(visit->fields, name, json_array());
        json_array_append_new(json_object_get(visit->fields, name), json_string(value));
    }
    return ++reading->count <= VALUES_MOST && g_hash_table_size(visit->uploads) <= UPLOADS_MOST;
}

static bool add_encoded(struct reading *reading, struct wf_bytes text)
{
    GUriParamsIter pairs;
    g_autoptr(GError) error = NULL;
    char *name = NULL, *value = NULL;
    bool is_good = true;
    g_uri_params_iter_init(&pairs, text.length ? (const char *)text.data : "", (gssize)text.length,
                           "&", G_URI_PARAMS_WWW_FORM);
    while (is_good && g_uri_params_iter_next(&pairs, &name, &value, &error)) {
        is_good = add_part(
            reading, &(struct http_part){.name = wf_bytes_of(name), .content = wf_bytes_of(value)});
        g_free(name);
        g_free(value);
    }
    return is_good && !error;
}

static bool add_body(struct reading *reading, const struct wf_http_request *request)
{
    struct http_multipart parts;
    struct http_part part;
    if (!http_multipart_open(&parts, wf_http_header(request, "Content-Type"), request->body))
        return add_encoded(reading, request->body);
    while (http_multipart_next(&parts, &part)) {
        if (!add_part(reading, &part))
            return false;
    }
    return parts.is_whole;
}

static void add_digest(gpointer field, gpointer upload, gpointer text)
{
    g_autofree char *digest =
        g_compute_checksum_for_bytes(G_CHECKSUM_SHA256, ((struct upload *)upload)->bytes);
    wf_buffer_format(text, " %s %s", (const char *)field, digest);
}

/* The same form with the same content has the same id, however it was encoded. */
static void name_form(struct staff_visit *visit)
{
    struct wf_buffer text = {0};
    wf_buffer_format(&text, "sent %s ", visit->path);
    wf_json_dump(visit->fields, &text);
    g_hash_table_foreach(visit->uploads, add_digest, &text);
    staff_mac(visit->server, wf_buffer_string(&text), visit->form_id);
    wf_buffer_fini(&text);
}

bool staff_input_read(struct staff_visit *visit, const struct wf_http_request *request)
{
    struct reading reading = {.visit = visit};
    visit->uploads = g_hash_table_new_full(g_str_hash, g_str_equal, g_free, free_upload);
    bool is_read = add_body(&reading, request);
    (void)add_encoded(&reading,
                      wf_bytes_of(request->query)); /* a damaged bookmark still opens its page */
    if (visit->page.is_post && json_object_get(visit->fields, STAFF_TOKEN_FIELD))
        name_form(visit);
    return is_read;
}

json_t *staff_fields(struct staff_page *page, const char *name)
{
    json_t *values = json_object_get(visit_of(page)->fields, name);
    return values ? values : staff_keep(page, json_array());
}

const char *staff_field(struct staff_page *page, const char *name)
{
    const char *value =
        json_string_value(json_array_get(json_object_get(visit_of(page)->fields, name), 0));
    return value ? value : "";
}

struct staff_file staff_upload(struct staff_page *page, const char *field)
{
    const struct upload *upload = g_hash_table_lookup(visit_of(page)->uploads, field);
    if (!upload)
        return (struct staff_file){.name = ""};
    return (struct staff_file){
        upload->name, {g_bytes_get_data(upload->bytes, NULL), g_bytes_get_size(upload->bytes)}};
}

const char *staff_hidden(struct staff_page *page, const char *name, const char *value)
{
    return staff_format(page, "<input type=\"hidden\" name=\"%s\" value=\"%s\">",
                        staff_escape(page, name), staff_escape(page, value));
}

const char *staff_carry_upload(struct staff_page *page, const char *field)
{
    struct staff_file file = staff_upload(page, field);
    if (!file.bytes.length || staff_is_waiting(page))
        return "";
    g_autofree char *encoded = g_base64_encode(file.bytes.data, file.bytes.length);
    g_autofree char *value = g_strconcat(encoded, " ", file.name, NULL);
    return staff_hidden(page, staff_format(page, CARRIED "%s", field), value);
}

const char *staff_carry_form(struct staff_page *page)
{
    json_t *fields = visit_of(page)->fields;
    g_autoptr(GList) uploads = g_hash_table_get_keys(visit_of(page)->uploads);
    struct wf_buffer html = {0};
    for (void *at = json_object_iter(fields); at; at = json_object_iter_next(fields, at)) {
        const json_t *values = json_object_iter_value(at);
        for (size_t i = 0; i < json_array_size(values); i++)
            wf_buffer_text(&html, staff_hidden(page, json_object_iter_key(at),
                                               json_string_value(json_array_get(values, i))));
    }
    for (const GList *upload = uploads; upload; upload = upload->next)
        wf_buffer_text(&html, staff_carry_upload(page, upload->data));
    return staff_own_buffer(page, &html);
}

/* ---- problems ---- */

void staff_problem(struct staff_page *page, const char *field, const char *sentence)
{
    json_t *problems = visit_of(page)->run.problems;
    json_auto_t *problem = json_object();
    wf_put_text(problem, "field", field);
    wf_put_text(problem, "sentence", sentence);
    for (size_t i = 0; i < json_array_size(problems); i++) {
        if (json_equal(json_array_get(problems, i), problem))
            return;
    }
    json_array_append(problems, problem);
}

bool staff_has_problems(const struct staff_page *page)
{
    return json_array_size(visit_of(page)->run.problems) > 0;
}

const char *staff_required(struct staff_page *page, const char *name, size_t most,
                           const char *if_empty)
{
    const char *value = staff_field(page, name);
    if (!value[0])
        staff_problem(page, name, if_empty);
    else if (strlen(value) > most)
        staff_problem(page, name,
                      staff_say(page, TEXT_TOO_LONG,
                                {"characters",
                                 wf_counted(g_utf8_strlen(g_utf8_prev_char(value + most + 1), -1),
                                            TEXT_CHARACTER, TEXT_CHARACTERS)}));
    return value;
}

const char *staff_reason(struct staff_page *page)
{
    const char *reason = staff_required(page, "reason", REASON_MOST, TEXT_NO_REASON);
    return staff_own(page, g_strdelimit(g_strdup(reason), "\t\n", ' '));
}

wf_date staff_date_field(struct staff_page *page, const char *name)
{
    wf_date date = WF_NO_DATE;
    if (wf_date_parse(staff_field(page, name), &date))
        return date;
    staff_problem(page, name, TEXT_NO_DATE);
    return WF_NO_DATE;
}

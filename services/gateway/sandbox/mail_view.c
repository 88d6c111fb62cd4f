#include "mail_view.h"

#include "gateway_page.h"
#include "wf_address.h"
#include "wf_say.h"

#include <glib.h>
#include <stdio.h>
#include <string.h>
#include <strings.h>

#include "gateway_texts.def"

bool mail_file_is_valid(const char *name)
{
    size_t length = strlen(name);
    return length > 0 && length <= MAIL_FILE_MAX && name[0] != '.' &&
           name[strspn(name, "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789"
                             "._,:=@+-")] == '\0';
}

struct text {
    const char *at;
    size_t length;
};

/* The next line without its end; false at the end of the text. */
static bool next_line(struct text *text, struct text *line)
{
    if (!text->length)
        return false;
    const char *end = memchr(text->at, '\n', text->length);
    size_t whole = end ? (size_t)(end - text->at) + 1 : text->length;
    *line = (struct text){text->at, end ? whole - 1 : whole};
    if (line->length && line->at[line->length - 1] == '\r')
        line->length--;
    text->at += whole;
    text->length -= whole;
    return true;
}

static void append(char *to, size_t size, const char *from, size_t length)
{
    size_t used = strlen(to);
    if (length > size - 1 - used)
        length = size - 1 - used;
    memcpy(to + used, from, length);
    to[used + length] = '\0';
}

enum { PLAIN, QUOTED, BASE64 };

struct parse {
    char *field; /* of the header that a folded line continues, or NULL */
    char coding[32];
    char type[MAIL_HEADER_MAX + 1];
    struct mail *mail;
};

static char *field_of(struct parse *parse, const char *name, size_t length)
{
    const struct {
        const char *name;
        char *field;
    } rows[] = {{"To", parse->mail->to},           {"From", parse->mail->from},
                {"Subject", parse->mail->subject}, {"Content-Type", parse->type},
                {"Date", parse->mail->date},       {"X-Endorse-Case", parse->mail->asker}};
    for (size_t i = 0; i < sizeof rows / sizeof rows[0]; i++) {
        if (strlen(rows[i].name) == length && strncasecmp(rows[i].name, name, length) == 0)
            return rows[i].field;
    }
    return NULL;
}

static void take_header(struct parse *parse, struct text line)
{
    static const char coding[] = "Content-Transfer-Encoding:";
    if (line.at[0] == ' ' || line.at[0] == '\t') {
        if (parse->field)
            append(parse->field, MAIL_HEADER_MAX + 1, line.at, line.length);
        return;
    }
    const char *colon = memchr(line.at, ':', line.length);
    parse->field = NULL;
    if (!colon)
        return;
    const char *value = colon + 1;
    const char *end = line.at + line.length;
    while (value < end && *value == ' ')
        value++;
    if (line.length > strlen(coding) && strncasecmp(line.at, coding, strlen(coding)) == 0)
        append(parse->coding, sizeof parse->coding, value, (size_t)(end - value));
    parse->field = field_of(parse, line.at, (size_t)(colon - line.at));
    if (parse->field)
        append(parse->field, MAIL_HEADER_MAX + 1, value, (size_t)(end - value));
}

static void append_quoted(struct text body, struct wf_buffer *to)
{
    for (size_t i = 0; i < body.length; i++) {
        if (body.at[i] != '=') {
            wf_buffer_append(to, body.at + i, 1);
            continue;
        }
        size_t left = body.length - i - 1;
        if (left >= 1 && body.at[i + 1] == '\n') {
            i += 1;
        } else if (left >= 2 && body.at[i + 1] == '\r') {
            i += 2;
        } else if (left >= 2 && g_ascii_isxdigit(body.at[i + 1]) &&
                   g_ascii_isxdigit(body.at[i + 2])) {
            char c = (char)(g_ascii_xdigit_value(body.at[i + 1]) * 16 +
                            g_ascii_xdigit_value(body.at[i + 2]));
            wf_buffer_append(to, &c, 1);
            i += 2;
        } else {
            wf_buffer_append(to, "=", 1);
        }
    }
}

static void append_base64(struct text body, struct wf_buffer *to)
{
    gsize length = 0;
    char *copy = g_strndup(body.at, body.length);
    guchar *decoded = g_base64_decode(copy, &length);
    wf_buffer_append(to, decoded, length);
    g_free(decoded);
    g_free(copy);
}

static void append_body(const char *coding, struct text body, struct wf_buffer *to)
{
    struct wf_buffer raw = {0};
    if (strcasecmp(coding, "quoted-printable") == 0)
        append_quoted(body, &raw);
    else if (strcasecmp(coding, "base64") == 0)
        append_base64(body, &raw);
    else
        wf_buffer_append(&raw, body.at, body.length);
    char *valid = g_utf8_make_valid(raw.length ? (const char *)raw.data : "", (gssize)raw.length);
    for (const char *at = valid; *at; at++) {
        if (*at != '\r')
            wf_buffer_append(to, at, 1);
    }
    g_free(valid);
    wf_buffer_fini(&raw);
}

/* Decodes the encoded words that the courier writes (RFC 2047). */
static void decode_words(char header[static MAIL_HEADER_MAX + 1])
{
    static const char head[] = "=?UTF-8?Q?";
    struct wf_buffer text = {0};
    const char *at = header, *end;
    while (g_str_has_prefix(at, head) && (end = strstr(at + strlen(head), "?=")) != NULL) {
        at += strlen(head);
        append_quoted((struct text){at, (size_t)(end - at)}, &text);
        at = end + 2;
        at += at[0] == ' ' && g_str_has_prefix(at + 1, head);
    }
    wf_buffer_append(&text, at, strlen(at) + 1);
    memcpy(header, text.data, text.length);
    wf_buffer_fini(&text);
}

/* The courier writes the plain text first, right behind the first boundary. */
static struct text first_part(struct parse *parse, struct text body)
{
    struct text boundary, line;
    if (!next_line(&body, &boundary))
        return body;
    while (next_line(&body, &line) && line.length)
        take_header(parse, line);
    struct text part = {body.at, 0};
    while (next_line(&body, &line) &&
           (line.length < boundary.length || memcmp(line.at, boundary.at, boundary.length) != 0))
        part.length = (size_t)(line.at - part.at) + line.length;
    return part;
}

void mail_read(struct wf_bytes bytes, struct mail *mail, struct wf_buffer *body)
{
    struct text rest = {(const char *)bytes.data, bytes.length};
    struct text line;
    struct parse parse = {.mail = mail};
    mail->to[0] = mail->from[0] = mail->subject[0] = mail->date[0] = mail->asker[0] = '\0';
    while (next_line(&rest, &line) && line.length)
        take_header(&parse, line);
    if (body && g_str_has_prefix(parse.type, "multipart/"))
        rest = first_part(&parse, rest);
    decode_words(mail->from);
    decode_words(mail->subject);
    if (body && rest.length)
        append_body(parse.coding, rest, body);
}

static json_t *headers_model(const struct mail *mail)
{
    json_t *object = json_object();
    wf_put_text(object, "file", mail->file);
    wf_put_text(object, "to", mail->to);
    wf_put_text(object, "from", mail->from);
    wf_put_text(object, "subject", *mail->subject ? mail->subject : TEXT_NO_SUBJECT);
    wf_put_text(object, "date", mail->date);
    return object;
}

json_t *mail_list_model(const struct mail *mails, size_t count, size_t page, size_t pages,
                        size_t total)
{
    char text[48];
    json_t *model = json_object();
    json_t *list = json_array();
    for (size_t i = 0; i < count; i++)
        (void)json_array_append_new(list, headers_model(&mails[i]));
    wf_put(model, "mails", list);
    wf_put_flag(model, "mails_any", count > 0);
    wf_put_said(model, "tally", TEXT_NEWEST_FIRST,
                {"emails", wf_counted(total, TEXT_EMAIL, TEXT_EMAILS)});
    wf_put_flag(model, "paged", pages > 1);
    wf_put_number(model, "page", (int64_t)page);
    wf_put_number(model, "pages", (int64_t)pages);
    (void)snprintf(text, sizeof text, "/sandbox/mail?page=%zu", page - 1);
    wf_put_optional(model, "previous", page > 1 ? text : NULL);
    (void)snprintf(text, sizeof text, "/sandbox/mail?page=%zu", page + 1);
    wf_put_optional(model, "next", page < pages ? text : NULL);
    return model;
}

static void add_part(json_t *parts, const char *from, size_t length, bool link)
{
    char *text = g_strndup(from, length);
    json_t *part = json_object();
    if (length) {
        wf_put_text(part, "text", text);
        wf_put_text(part, "link", link ? text : "");
        (void)json_array_append(parts, part);
    }
    json_decref(part);
    g_free(text);
}

/* Returns the first URL in the text, or NULL. */
static const char *find_link(const char *text)
{
    for (const char *at = text; (at = strstr(at, "http")) != NULL; at += 4) {
        if (strncmp(at, "http://", 7) == 0 || strncmp(at, "https://", 8) == 0)
            return at;
    }
    return NULL;
}

json_t *mail_model(const struct mail *mail, struct wf_bytes body)
{
    json_t *model = headers_model(mail);
    json_t *parts = json_array();
    char *text = g_strndup(body.length ? (const char *)body.data : "", body.length);
    const char *at = text, *link;
    while ((link = find_link(at)) != NULL) {
        size_t length = strcspn(link, " \t\n<>\"");
        while (length && strchr(".,;:)", link[length - 1]))
            length--;
        add_part(parts, at, (size_t)(link - at), false);
        add_part(parts, link, length, true);
        at = link + length;
    }
    add_part(parts, at, strlen(at), false);
    g_free(text);
    wf_put(model, "parts", parts);
    return model;
}

bool mail_case_of(const struct mail *mail, struct mail_case *found)
{
    const char *id = strchr(mail->asker, '/'), *person = strchr(mail->asker, '~');
    *found = (struct mail_case){0};
    if (!id || !wf_id_is_valid(++id))
        return false;
    if (g_str_has_prefix(mail->asker, "application/") ||
        g_str_has_prefix(mail->asker, "ratings/")) {
        (void)snprintf(found->subject, sizeof found->subject, "application/%s", id);
    } else if (g_str_has_prefix(mail->asker, "standing/") && person && person > id &&
               wf_id_is_valid(person + 1)) {
        (void)snprintf(found->subject, sizeof found->subject, "person/%s", person + 1);
        memcpy(found->association, id, (size_t)(person - id));
    }
    return found->subject[0] != '\0';
}

json_t *mail_json(const struct mail *mail, const struct mail_case *its_case, struct wf_bytes body)
{
    json_t *object = mail_model(mail, body), *links = json_array(), *part;
    size_t i;
    json_array_foreach(json_object_get(object, "parts"), i, part)
    {
        if (json_string_length(json_object_get(part, "link")))
            (void)json_array_append(links, json_object_get(part, "link"));
    }
    (void)json_object_del(object, "parts");
    (void)json_object_del(object, "file");
    wf_put_text(object, "id", mail->file);
    wf_put_text(object, "case", its_case->subject);
    wf_put(object, "text", json_stringn(body.length ? (const char *)body.data : "", body.length));
    wf_put(object, "links", links);
    return object;
}

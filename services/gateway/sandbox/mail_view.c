/* Reads an email that a sandbox saved instead of sending, and turns it into JSON: the models of the pages at
 * /sandbox/mail, and the items of GET /v1/sandbox/mail.  Only a few headers and the first part of the body are kept,
 * and the text is split at its URLs so that they can be shown as links.  The header X-Endorse-Case (`asker`) names
 * the record that asked for the email, from which mail_case_of() tells whose case it is. */
#include "mail_view.h"

#include "gateway_page.h"
#include "wf_address.h"
#include "wf_format_text.h"
#include "wf_mime.h"

#include <glib.h>
#include <stdio.h>
#include <string.h>

#include "gateway_texts.def"

bool mail_file_is_valid(const char *name)
{
    size_t length = strlen(name);
    return length > 0 && length <= MAIL_FILE_MAX && name[0] != '.' &&
           name[strspn(name, "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789"
                             "._,:=@+-")] == '\0';
}

struct mail_reader {
    struct mail *mail;
    struct wf_buffer *body; /* NULL once it is read */
};

static void take_header(char field[static MAIL_HEADER_MAX + 1], char *value)
{
    (void)g_strlcpy(field, value, MAIL_HEADER_MAX + 1);
    g_free(value);
}

/* Keeps the headers of the whole message, and as the body its first part that is not a multipart.  The courier
 * writes the plain text first. */
static void take_part(void *context, const struct wf_mime_part *part, unsigned depth)
{
    struct mail_reader *reader = context;
    struct wf_buffer raw = {0};
    if (depth == 0) {
        take_header(reader->mail->to, wf_mime_header(part, "To"));
        take_header(reader->mail->from, wf_mime_words(part, "From"));
        take_header(reader->mail->subject, wf_mime_words(part, "Subject"));
        take_header(reader->mail->date, wf_mime_header(part, "Date"));
        take_header(reader->mail->asker, wf_mime_header(part, "X-Endorse-Case"));
    }
    if (!reader->body || wf_mime_is(part, "multipart", "*"))
        return;
    wf_mime_content(part, &raw);
    g_autofree char *valid =
        g_utf8_make_valid(raw.length ? (const char *)raw.data : "", (gssize)raw.length);
    for (const char *at = valid; *at; at++) {
        if (*at != '\r')
            wf_buffer_append(reader->body, at, 1);
    }
    wf_buffer_fini(&raw);
    reader->body = NULL;
}

void mail_read(struct wf_bytes bytes, struct mail *mail, struct wf_buffer *body)
{
    mail->to[0] = mail->from[0] = mail->subject[0] = mail->date[0] = mail->asker[0] = '\0';
    wf_mime_read(bytes, take_part, &(struct mail_reader){mail, body});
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
        wf_append(list, headers_model(&mails[i]));
    wf_put(model, "mails", list);
    wf_put_flag(model, "mails_any", count > 0);
    wf_put_formatted(model, "tally", TEXT_NEWEST_FIRST,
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
    json_t *object = mail_model(mail, body), *links = json_array();
    FOR_EACH_IN (part, json_object_get(object, "parts")) {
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

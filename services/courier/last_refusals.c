/* Keeps the other side's last words for operations, because a code such as "554" rarely says what to fix.  The words come
 * from outside, so they are masked, cleaned, and shortened before they are kept.  A restart or an erasure forgets them. */
#include "last_refusals.h"

#include "wf_json.h"
#include "wf_member.h"
#include "wf_text.h"
#include "wf_timeline.h"

#include <glib.h>
#include <string.h>

/* A character that can be part of an address.  The others surround one in prose, JSON, or HTML. */
#define IN_ADDRESS "[^\\s<>\"(),;:{}]"
#define ANY_ADDRESS IN_ADDRESS "*(@|%40|\\\\u0040|&#64;|&#x40;)" IN_ADDRESS "*"

enum { SHOWN_CHARACTERS_MAX = 200 };

struct last_refusals {
    json_t *by_speaker;
    wf_time forgotten; /* monotonic */
};

struct last_refusals *last_refusals_create(void)
{
    struct last_refusals *refusals = g_new0(struct last_refusals, 1);
    refusals->by_speaker = json_object();
    return refusals;
}

void last_refusals_destroy(struct last_refusals **refusals)
{
    if (*refusals)
        json_decref((*refusals)->by_speaker);
    g_clear_pointer(refusals, g_free);
}

/* ---- making words fit to show ---- */

/* Returns valid UTF-8 with stars for whatever fits `pattern`, or NULL if that fails. */
static char *masked(struct wf_bytes text, const char *pattern)
{
    /* A text that was cut may end in half an address. */
    g_autofree char *whole = g_strconcat(
        pattern, text.length >= LAST_REFUSALS_BODY_MAX ? "|" IN_ADDRESS "+$" : "", NULL);
    g_autofree char *valid = g_utf8_make_valid((const char *)text.data, (gssize)text.length);
    g_autoptr(GRegex) regex = g_regex_new(whole, G_REGEX_CASELESS, G_REGEX_MATCH_DEFAULT, NULL);
    return regex ? g_regex_replace_literal(regex, valid, -1, 0, "***", G_REGEX_MATCH_DEFAULT, NULL)
                 : NULL;
}

/* Returns one short line that is safe for a terminal. */
static char *shortened(const char *text)
{
    GString *line = g_string_new("");
    for (unsigned count = 0; *text && count < SHOWN_CHARACTERS_MAX; count++) {
        gssize size = g_utf8_next_char(text) - text;
        if (wf_text_is_readable(text, (size_t)size, false))
            g_string_append_len(line, text, size);
        else
            g_string_append_c(line, ' ');
        text += size;
    }
    g_string_append(line, *text ? "..." : "");
    return g_strstrip(g_string_free(line, false));
}

static void keep(struct courier *courier, const char *speaker, struct wf_bytes text,
                 const char *pattern, wf_time begun)
{
    struct last_refusals *refusals = courier->refusals;
    (void)json_object_del(refusals->by_speaker, speaker);
    if (!text.length || begun < refusals->forgotten)
        return;
    g_autofree char *hidden = masked(text, pattern);
    g_autofree char *words = shortened(hidden ? hidden : "");
    if (words[0])
        wf_put(refusals->by_speaker, speaker,
               json_pack("{s:s,s:I}", "words", words, "timeMs",
                         (json_int_t)wf_worker_now(courier->worker)));
}

/* ---- the relay ---- */

/* A relay may quote the subject.  If only the exam's letters went without words, that silence would give them away.  So
 * words are shown only for what a timeline calls by its name, and for the letters that let staff in. */
bool last_refusals_may_show(const char *template_name)
{
    return wf_timeline_kind(template_name) || strcmp(template_name, "staff-link") == 0 ||
           strcmp(template_name, "staff-invited") == 0;
}

static void add_alternative(GString *pattern, const char *literal, const char *ending)
{
    g_autofree char *valid = g_utf8_make_valid(literal, -1);
    g_autofree char *escaped = g_regex_escape_string(valid, -1);
    if (g_utf8_strlen(valid, -1) > 1)
        g_string_append_printf(pattern, "|(?<!\\w)%s%s", escaped, ending);
}

void last_refusals_note_relay(struct courier *courier, const struct wf_mail_answer *answer,
                              const char *personal, wf_time begun)
{
    if (!answer->text[0]) {
        keep(courier, "relay", (struct wf_bytes){0}, "", begun);
        return;
    }
    /* Besides addresses, it may quote a header in the encoding of RFC 2047, a link that signs someone in, or a name. */
    g_autoptr(GString) pattern = g_string_new(ANY_ADDRESS "|=\\?\\S+");
    add_alternative(pattern, courier->public_url, "\\S*");
    add_alternative(pattern, courier->staff_url, "\\S*");
    g_auto(GStrv) parts = g_strsplit_set(personal, " ,@", -1);
    for (char **part = parts; *part; part++)
        add_alternative(pattern, *part, "(?!\\w)");
    keep(courier, "relay", wf_bytes_of(answer->text), pattern->str, begun);
}

json_t *last_refusals_of_relay(const struct last_refusals *refusals)
{
    return json_object_get(refusals->by_speaker, "relay");
}

/* ---- webhooks ---- */

void last_refusals_note_webhook(struct courier *courier, const char *portal, struct wf_bytes body,
                                wf_time begun)
{
    g_autofree char *speaker = g_strconcat("portal/", portal, NULL);
    const uint8_t *end = body.length ? memchr(body.data, '\n', body.length) : NULL;
    if (end)
        body.length = (size_t)(end - body.data);
    keep(courier, speaker, body, ANY_ADDRESS, begun);
}

/* ---- all of them ---- */

void last_refusals_forget(struct last_refusals *refusals, wf_time now)
{
    (void)json_object_clear(refusals->by_speaker);
    refusals->forgotten = now;
}

int last_refusals_answer(void *service, struct wf_worker *worker, const ProtobufCMessage *payload,
                         const char *id, const void *state, struct wf_buffer *reply,
                         struct wf_error *error)
{
    const struct courier *courier = service;
    (void)worker, (void)payload, (void)id, (void)state, (void)error;
    wf_json_dump(courier->refusals->by_speaker, reply);
    return 0;
}

/* Keeps a form from overwriting what someone else changed after it was shown.  The form carries a hidden digest of each
 * value as it was "seen".  When it is posted, page_merge compares the seen, the posted, and the stored value of each
 * field.  A change by others alone replaces the posted value.  If both changed a field in different ways, the form gets
 * a problem and comes back. */
#include "page_merge.h"

#include "page_site.h"
#include "wf_language.h"
#include "wf_seal.h"

#include "page_merge_texts.def"

enum { PASSED_KEPT = 64 };

/* A list's digest is the sum of its texts' digests, so order does not matter.  An empty value gives
 * 0. */
static uint32_t digest_of(const json_t *value)
{
    const char *text =
        json_is_object(value) ? wf_text_in(value, "words") : json_string_value(value);
    uint32_t digest[8] = {0};
    if (text && text[0])
        wf_sha256(wf_bytes_of(text), (uint8_t *)digest);
    FOR_EACH_IN (element, value)
        digest[0] += digest_of(element);
    return digest[0];
}

const char *page_seen(struct page *page, json_t *stored)
{
    struct wf_buffer seen = {0};
    const char *name = NULL;
    json_t *value = NULL;
    wf_buffer_text(&seen, ";");
    json_object_foreach(stored, name, value)
    {
        if (digest_of(value))
            wf_buffer_format(&seen, "%s=%08x;", name, digest_of(value));
    }
    return page_own_buffer(page, &seen);
}

/* Remembers for a minute each form that passed, so that the second click of a double click passes
 * too.  Comparing values would not do, since owners store "1.5" for a typed "1,5". */
bool page_passes(struct page *page, bool is_overtaken)
{
    static struct {
        guint form;
        wf_time until;
    } passed[PASSED_KEPT];
    static unsigned next;
    const struct page_base *web = page_base(page);
    guint form = g_str_hash(web->path) ^ g_str_hash(page_seen(page, web->fields));
    for (size_t i = 0; i < PASSED_KEPT; i++) {
        if (passed[i].form == form && web->began < passed[i].until)
            return true;
    }
    if (!is_overtaken) {
        passed[next % PASSED_KEPT].form = form;
        passed[next++ % PASSED_KEPT].until = web->began + WF_MINUTE;
    }
    return !is_overtaken;
}

enum changer { ONLY_THE_FORM, ONLY_OTHERS, BOTH };

/* Says who changed a field since the form was shown.  ONLY_THE_FORM includes no change at all, and the same change
 * by both.  A stored object only describes a value in words, so others' change to it always counts as BOTH. */
static enum changer changer_of(struct page *page, const char *name, const json_t *stored)
{
    const char *at = strstr(page_field(page, PAGE_SEEN_FIELD), page_format(page, ";%s=", name));
    uint32_t seen = at ? (uint32_t)strtoul(strchr(at, '=') + 1, NULL, 16) : 0;
    uint32_t posted = digest_of(page_fields(page, name));
    if (digest_of(stored) == seen || (digest_of(stored) == posted && !json_is_object(stored)))
        return ONLY_THE_FORM;
    return posted == seen && !json_is_object(stored) ? ONLY_OTHERS : BOTH;
}

/* Reports a disputed field.  The stored value is quoted only if it is words, and not a code or a raw date. */
static void report_dispute(struct page *page, const char *name, const json_t *stored)
{
    const char *words =
        json_is_object(stored) ? wf_text_in(stored, "words") : json_string_value(stored);
    bool is_readable = words && words[0] && wf_day_to_look_up(words) == WF_NO_DATE;
    page_problem(page, name,
                 is_readable
                     ? page_format_text(page, wf_in(page_base(page)->locale, TEXT_CHANGED_TO),
                                        {"words", words})
                     : TEXT_CHANGED_ELSEWHERE);
}

static void use_stored_value(json_t *fields, const char *name, json_t *stored)
{
    if (!digest_of(stored))
        (void)json_object_del(fields, name);
    else
        wf_put(fields, name, json_is_array(stored) ? json_copy(stored) : json_pack("[O]", stored));
}

const char *page_merge(struct page *page, json_t *stored)
{
    struct page_base *web = page_base(page);
    const char *name = NULL;
    json_t *value = NULL;
    bool is_disputed = false;
    (void)page_keep(page, stored);
    /* A form that is only shown again is merged when it is sent, with what it saw at first. */
    if (web->has_form && !web->is_post && page_field(page, PAGE_SEEN_FIELD)[0])
        return page_field(page, PAGE_SEEN_FIELD);
    /* Merged values stay in the form's fields for later runs, so a run that still lacks an answer
     * must not merge. */
    if (!web->is_post || !page_field(page, PAGE_SEEN_FIELD)[0] || web->run.awaits_answer ||
        web->run.failure)
        return page_seen(page, stored);
    json_object_foreach(stored, name, value) is_disputed |= changer_of(page, name, value) == BOTH;
    bool passes = page_passes(page, is_disputed);
    json_object_foreach(stored, name, value)
    {
        enum changer changer = changer_of(page, name, value);
        if (changer == BOTH && !passes)
            report_dispute(page, name, value);
        else if (changer != ONLY_THE_FORM && !json_is_object(value))
            use_stored_value(web->fields, name, value);
    }
    /* If it is unknown whether the acts were stored, the form must come back unchanged, so that a
     * retry has the same idempotency keys. */
    return web->acts_unsure ? page_field(page, PAGE_SEEN_FIELD) : page_seen(page, stored);
}

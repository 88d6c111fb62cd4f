/* Merges a rater's posted form with the stored draft, since the same link may be open on two devices.  The form's
 * hidden field "seen" has a digest of each field as that page last knew it.  A posted value wins if the stored one
 * is still what the page saw, or if the page wrote it itself.  If both sides changed a field, it is a "dispute": the
 * stored choice stays, or both texts are kept, and the rater is told.  Fields are numbered in pairs of a choice and
 * a text: first the recommendation and the closing remarks, then each item's score and remark. */
#include "rate_merge.h"

#include "wf_language.h"
#include "wf_member.h"
#include "wf_seal.h"

#include <glib.h>
#include <stdlib.h>
#include <string.h>

#include "rate_texts.def"

enum { RECOMMENDATION, REMARKS, FIRST_ITEM };
enum { DIGITS = 8, SCORE_TEXT = 12 };

/* ---- fields ---- */

size_t rate_field_count(const struct wf_form *form)
{
    return FIRST_ITEM + 2 * (size_t)form->item_count;
}

/* -1 for the two fields of the whole form. */
static int item_of(size_t field)
{
    return (int)(field / 2) - 1;
}

static bool is_choice(size_t field)
{
    return field % 2 == 0;
}

static void name_field(const struct wf_form *form, size_t field, char name[static RATE_FIELD_MAX])
{
    if (field < FIRST_ITEM)
        (void)g_strlcpy(name, field == REMARKS ? "remarks" : "recommendation", RATE_FIELD_MAX);
    else
        (void)g_snprintf(name, RATE_FIELD_MAX, "%s:%s", is_choice(field) ? "item" : "remark",
                         form->items[item_of(field)].id);
}

static const char *value_in(const struct rate_input *input, size_t field,
                            char score[static SCORE_TEXT])
{
    if (field < FIRST_ITEM)
        return field == REMARKS ? input->remarks : input->recommendation;
    if (!is_choice(field))
        return input->item_remarks[item_of(field)];
    if (input->scores[item_of(field)] == RATE_UNANSWERED)
        return "";
    (void)g_snprintf(score, SCORE_TEXT, "%d", input->scores[item_of(field)]);
    return score;
}
/* As a browser posts it; lives until the end of the enclosing block. */
#define value_of(input, field) value_in(input, field, (char[SCORE_TEXT]){0})

static void set_value(struct rate_input *input, size_t field, const char *value)
{
    if (field == RECOMMENDATION)
        input->recommendation = value;
    else if (field == REMARKS)
        input->remarks = value;
    else if (is_choice(field))
        input->scores[item_of(field)] =
            value[0] ? (int32_t)strtol(value, NULL, 10) : RATE_UNANSWERED;
    else
        input->item_remarks[item_of(field)] = value;
}

static bool differ(const struct rate_input *one, const struct rate_input *other, size_t field)
{
    return strcmp(value_of(one, field), value_of(other, field)) != 0;
}

static const char *label_of(const struct wf_form *form, const struct rate_input *input,
                            size_t field)
{
    if (!value_of(input, field)[0])
        return "";
    if (field == RECOMMENDATION)
        return strcmp(input->recommendation, "recommend") == 0 ? form->recommend_label
                                                               : form->do_not_recommend_label;
    for (int32_t i = 0; i < form->scale_count; i++) {
        if (form->scale[i].value == input->scores[item_of(field)])
            return form->scale[i].label;
    }
    return form->not_enough_label;
}

/* ---- what a page has seen ---- */

static uint32_t digest_of(const char *value)
{
    uint8_t hash[32];
    uint32_t digest;
    wf_sha256(wf_bytes_of(value), hash);
    memcpy(&digest, hash, sizeof digest);
    return digest;
}

/* Writes the field "seen": the number of the page, then a digest of each field, all as DIGITS hex digits. */
void rate_seen(const struct wf_form *form, const struct rate_input *stored, uint32_t page,
               char seen[static RATE_SEEN])
{
    (void)g_snprintf(seen, DIGITS + 1, "%08x", page);
    for (size_t field = 0; field < rate_field_count(form); field++)
        (void)g_snprintf(seen + DIGITS * (field + 1), DIGITS + 1, "%08x",
                         digest_of(value_of(stored, field)));
}

/* Returns one number of "seen": the page's at index 0, and a field's digest at `field` + 1.  0 past the end. */
static uint32_t number_at(const char *seen, size_t index)
{
    char digits[DIGITS + 1] = "";
    if (strlen(seen) >= DIGITS * (index + 1))
        memcpy(digits, seen + DIGITS * index, DIGITS);
    return (uint32_t)strtoul(digits, NULL, 16);
}

/* ---- merging ---- */

static void note_dispute(struct rate_merge *merge, size_t field, const char *sentence)
{
    struct rate_finding *dispute = &merge->disputes.rows[merge->disputes.count++];
    name_field(merge->form, field, dispute->field);
    dispute->item = item_of(field);
    dispute->text = sentence;
}

static void keep_stored_choice(struct rate_merge *merge, size_t field)
{
    wf_format_text(&merge->joined[field], wf_in(merge->locale, TEXT_OTHER_CHOICE),
                   {"kept", label_of(merge->form, &merge->stored, field)},
                   {"yours", label_of(merge->form, &merge->posted, field)});
    note_dispute(merge, field, wf_buffer_string(&merge->joined[field]));
}

static void keep_both_texts(struct rate_merge *merge, size_t field, const char *stored,
                            const char *posted)
{
    struct wf_buffer *both = &merge->joined[field];
    if (strstr(stored, posted))
        wf_buffer_text(both, stored);
    else if (strstr(posted, stored))
        wf_buffer_text(both, posted);
    else
        wf_buffer_format(both, "%s\n\n%s", stored, posted);
    set_value(&merge->merged, field, wf_buffer_string(both));
    merge->writers[field] = 0; /* neither page may write over it unseen */
    note_dispute(merge, field, wf_in(merge->locale, TEXT_OTHER_WORDS));
}

/* Decides a field whose posted and stored values differ.  `seen` is the digest of the value that the page last knew.
 * A post without a page number always wins.  If only the stored value has changed, it stays. */
static void merge_field(struct rate_merge *merge, size_t field, uint32_t seen)
{
    const char *stored = value_of(&merge->stored, field), *posted = value_of(&merge->posted, field);
    bool knows_stored =
        !merge->page || digest_of(stored) == seen || merge->writers[field] == merge->page;
    bool was_edited = digest_of(posted) != seen;
    if (knows_stored) {
        set_value(&merge->merged, field, posted);
        merge->writers[field] = merge->page;
    } else if (was_edited && is_choice(field)) {
        keep_stored_choice(merge, field);
    } else if (was_edited) {
        keep_both_texts(merge, field, stored, posted);
    }
}

void rate_merge(struct rate_merge *merge, const Endorse__V1__RatingForm *draft, const char *seen)
{
    rate_input_from_draft(merge->form, draft, &merge->stored);
    merge->merged = merge->stored;
    merge->page = number_at(seen, 0);
    for (size_t field = 0; field < rate_field_count(merge->form); field++) {
        merge->writers[field] = draft && field < draft->n_writers ? draft->writers[field] : 0;
        if (differ(&merge->posted, &merge->stored, field))
            merge_field(merge, field, number_at(seen, field + 1));
        merge->has_news |= differ(&merge->merged, &merge->stored, field);
        merge->has_pulled |= differ(&merge->merged, &merge->posted, field);
    }
}

void rate_merge_fini(struct rate_merge *merge)
{
    for (size_t field = 0; field < RATE_FIELDS; field++)
        wf_buffer_fini(&merge->joined[field]);
    memset(merge, 0, sizeof *merge);
}

json_t *rate_merge_json(const struct rate_merge *merge)
{
    char name[RATE_FIELD_MAX], seen[RATE_SEEN], unmerged[RATE_SEEN];
    json_t *fields = json_object(), *disputes = json_object();
    for (size_t field = 0; field < rate_field_count(merge->form); field++) {
        name_field(merge->form, field, name);
        if (differ(&merge->merged, &merge->posted, field))
            wf_put_text(fields, name, value_of(&merge->merged, field));
    }
    for (unsigned i = 0; i < merge->disputes.count; i++)
        wf_put_text(disputes, merge->disputes.rows[i].field, merge->disputes.rows[i].text);
    rate_seen(merge->form, &merge->merged, merge->page, seen);
    rate_seen(merge->form, &merge->posted, merge->page, unmerged);
    wf_put_text(fields, "seen", seen);
    json_t *reply =
        json_pack("{so so ss}", "fields", fields, "disputes", disputes, "unmerged", unmerged);
    if (merge->disputes.count || merge->has_pulled)
        wf_put_text(reply, "notice",
                    wf_in(merge->locale, merge->disputes.count ? TEXT_DISPUTED : TEXT_MERGED));
    return reply;
}

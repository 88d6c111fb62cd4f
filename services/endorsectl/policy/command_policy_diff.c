/* endorsectl policy diff: which rules change between two dates at one association, or between two folders of policy
 * files.  compare() lists the figures (the values of the rules) of both sides, which come in the same order, and
 * makes a "change" of each pair that differs.  Two folders are compared on the first day of every edition in either.
 * The text prints a change once for all the associations and categories that share it, while --json lists each. */
#include "command_policy.h"

#include <stdio.h>
#include <string.h>

/* One side of a comparison. */
struct side {
    const struct wf_policy_files *files;
    wf_date on;
};

/* Returns "file:line" for a figure, or "in no file" if the files are older than the rule. */
static json_t *location_of(const json_t *figure)
{
    long long line = (long long)wf_number_in(figure, "line");
    return line ? json_sprintf("%s:%lld", wf_text_in(figure, "file"), line)
                : json_string("in no file");
}

static void add_change(json_t *changes, const char *association, const char *label,
                       const json_t *before, const json_t *after, wf_date from)
{
    char date[WF_DATE_TEXT];
    wf_date_format(from, date);
    json_t *change =
        json_pack("{s:s,s:s,s:s,s:s,s:s,s:s}", "association", association, "category",
                  wf_text_in(after, "category"), "label", label, "key", wf_text_in(after, "key"),
                  "what", wf_text_in(after, "whole"), "from", date);
    (void)json_object_set(change, "before", json_object_get(before, "value"));
    (void)json_object_set(change, "after", json_object_get(after, "value"));
    wf_put(change, "before_at", location_of(before));
    wf_put(change, "after_at", location_of(after));
    (void)json_object_set(change, "source", json_object_get(after, "source"));
    wf_append(changes, change);
}

/* Whether the latest change listed for this key is the same one. */
static bool is_listed(const json_t *changes, const char *association, const json_t *before,
                      const json_t *after)
{
    for (size_t i = json_array_size(changes); i > 0; i--) {
        const json_t *change = json_array_get(changes, i - 1);
        if (strcmp(wf_text_in(change, "association"), association) != 0 ||
            strcmp(wf_text_in(change, "category"), wf_text_in(after, "category")) != 0 ||
            strcmp(wf_text_in(change, "key"), wf_text_in(after, "key")) != 0)
            continue;
        return json_equal(json_object_get(change, "before"), json_object_get(before, "value")) &&
               json_equal(json_object_get(change, "after"), json_object_get(after, "value"));
    }
    return false;
}

static int compare(const struct side *old, const struct side *new, const char *association,
                   json_t *changes, struct wf_error *error)
{
    json_auto_t *before = json_array();
    json_auto_t *after = json_array();
    int result = ctl_policy_rows(old->files, association, old->on, before, error);
    if (!result)
        result = ctl_policy_rows(new->files, association, new->on, after, error);
    for (size_t i = 0; !result && i < json_array_size(after); i++) {
        const json_t *one = json_array_get(before, i);
        const json_t *other = json_array_get(after, i);
        int category = wf_category_find(wf_text_in(other, "category"));
        if (json_equal(json_object_get(one, "value"), json_object_get(other, "value")) ||
            is_listed(changes, association, one, other))
            continue;
        add_change(changes, association,
                   category ? ctl_policy_label(new->files, association, new->on, category) : "",
                   one, other, new->on);
    }
    return result;
}

/* ---- two folders ---- */

/* An association that is in one folder only is a change by itself. */
static void add_presence(json_t *changes, const char *association, bool is_only_in_new)
{
    wf_append(changes,
              json_pack("{s:s,s:s,s:s,s:s,s:s,s:s,s:s,s:s,s:s,s:s,s:s}", "association", association,
                        "category", "", "label", "", "key", "association", "what",
                        "The association", "from", "", "before", is_only_in_new ? "none" : "there",
                        "after", is_only_in_new ? "there" : "none", "before_at", "", "after_at", "",
                        "source", ""));
}

/* Of all editions on either side, the first that begins after a date. */
static wf_date next_edition(const struct wf_association *one, const struct wf_association *other,
                            wf_date after)
{
    wf_date best = WF_NO_DATE;
    const struct wf_association *sides[] = {one, other};
    for (size_t s = 0; s < 2; s++)
        for (int32_t i = 0; i < sides[s]->edition_count; i++) {
            wf_date from = sides[s]->editions[i].from;
            if ((after == WF_NO_DATE || from > after) && (best == WF_NO_DATE || from < best))
                best = from;
        }
    return best;
}

static int compare_folders(const struct wf_policy_files *old, const struct wf_policy_files *new,
                           json_t *changes, struct wf_error *error)
{
    const struct wf_policy_book *before = wf_policy_files_book(old);
    const struct wf_policy_book *after = wf_policy_files_book(new);
    for (int32_t i = 0; i < before->count; i++)
        if (!wf_policy_association(after, before->associations[i].id))
            add_presence(changes, before->associations[i].id, false);
    for (int32_t i = 0; i < after->count; i++) {
        const struct wf_association *own = &after->associations[i];
        const struct wf_association *was = wf_policy_association(before, own->id);
        if (!was) {
            add_presence(changes, own->id, true);
            continue;
        }
        for (wf_date on = next_edition(was, own, WF_NO_DATE); on != WF_NO_DATE;
             on = next_edition(was, own, on))
            if (compare(&(struct side){old, on}, &(struct side){new, on}, own->id, changes, error))
                return -1;
    }
    return 0;
}

/* ---- the command ---- */

static bool is_same_but_for_category(const json_t *one, const json_t *other)
{
    static const char *const members[] = {"association", "key", "from", "before", "after"};
    for (size_t i = 0; i < sizeof members / sizeof *members; i++)
        if (strcmp(wf_text_in(one, members[i]), wf_text_in(other, members[i])) != 0)
            return false;
    return true;
}

/* Whether this change is printed together with an earlier one. */
static bool is_printed(const json_t *changes, size_t index)
{
    for (size_t i = 0; i < index; i++)
        if (is_same_but_for_category(json_array_get(changes, i), json_array_get(changes, index)))
            return true;
    return false;
}

/* "Family Associate, Family Specialist: ", or what all categories have in common. */
static void print_labels(const json_t *changes, size_t index)
{
    const json_t *change = json_array_get(changes, index);
    int count = 0;
    if (!wf_text_in(change, "label")[0])
        return;
    for (size_t i = index; i < json_array_size(changes); i++)
        count += is_same_but_for_category(json_array_get(changes, i), change);
    if (count == WF_CATEGORIES - 1) {
        (void)fputs("Every category: ", stdout);
        return;
    }
    for (size_t i = index; i < json_array_size(changes); i++) {
        const json_t *other = json_array_get(changes, i);
        if (is_same_but_for_category(other, change))
            (void)printf("%s%s", i > index ? ", " : "", wf_text_in(other, "label"));
    }
    (void)fputs(": ", stdout);
}

/* Whether two changes are the same, whichever association each belongs to. */
static bool is_same_but_for_association(const json_t *one, const json_t *other)
{
    static const char *const members[] = {"key", "category", "from", "before", "after", "after_at"};
    for (size_t i = 0; i < sizeof members / sizeof *members; i++)
        if (strcmp(wf_text_in(one, members[i]), wf_text_in(other, members[i])) != 0)
            return false;
    return true;
}

/* Adds "concerned" to each change: all associations that share it, such as "CoAIMH, VAIMH". A change of the
 * network's rules is then printed only once. */
static void add_concerned(json_t *changes)
{
    for (size_t i = 0; i < json_array_size(changes); i++) {
        struct wf_buffer who = {0};
        json_t *change = json_array_get(changes, i);
        FOR_EACH_IN (other, changes) {
            if (is_same_but_for_association(change, other))
                wf_buffer_format(&who, "%s%s", who.length ? ", " : "",
                                 wf_text_in(other, "association"));
        }
        wf_put(change, "concerned", json_stringn((const char *)who.data, who.length));
        wf_buffer_fini(&who);
    }
}

static bool concern_the_same(const json_t *one, const json_t *other)
{
    return strcmp(wf_text_in(one, "concerned"), wf_text_in(other, "concerned")) == 0;
}

static void print_change(const json_t *changes, size_t index, bool compares_folders)
{
    const json_t *change = json_array_get(changes, index);
    const char *from = wf_text_in(change, "from");
    const char *source = wf_text_in(change, "source");
    if (!from[0]) { /* it comes from add_presence() */
        bool is_only_in_new = strcmp(wf_text_in(change, "before"), "none") == 0;
        ctl_line(2, is_only_in_new ? TEXT_POLICY_ONLY_NEW : TEXT_POLICY_ONLY_OLD);
        return;
    }
    (void)fputs("  ", stdout);
    print_labels(changes, index);
    (void)printf("%s: %s, was %s%s%s\n      %s, was %s%s%s\n", wf_text_in(change, "what"),
                 wf_text_in(change, "after"), wf_text_in(change, "before"),
                 compares_folders ? ", from " : "", compares_folders ? from : "",
                 wf_text_in(change, "after_at"), wf_text_in(change, "before_at"),
                 source[0] ? "   " : "", source);
}

/* Prints all changes that concern the same set of associations as changes[first]. Each is printed
 * once, as it is worded for the last association of the set. */
static void print_concerned(const json_t *changes, size_t first, bool compares_folders)
{
    const json_t *change = json_array_get(changes, first);
    const char *last = "";
    for (size_t i = first; i < json_array_size(changes); i++)
        if (concern_the_same(json_array_get(changes, i), change))
            last = wf_text_in(json_array_get(changes, i), "association");
    (void)printf("%s%s\n", first ? "\n" : "", wf_text_in(change, "concerned"));
    for (size_t i = first; i < json_array_size(changes); i++)
        if (concern_the_same(json_array_get(changes, i), change) &&
            strcmp(wf_text_in(json_array_get(changes, i), "association"), last) == 0 &&
            !is_printed(changes, i))
            print_change(changes, i, compares_folders);
}

static void print_changes(json_t *changes, bool compares_folders)
{
    if (json_array_size(changes) == 0)
        (void)puts(TEXT_POLICY_NO_CHANGE);
    add_concerned(changes);
    for (size_t i = 0; i < json_array_size(changes); i++) {
        bool has_printed_group = false;
        for (size_t k = 0; k < i && !has_printed_group; k++)
            has_printed_group =
                concern_the_same(json_array_get(changes, k), json_array_get(changes, i));
        if (!has_printed_group)
            print_concerned(changes, i, compares_folders);
    }
}

static int diff_folders(const char *old, const char *new, json_t *changes, struct wf_error *error)
{
    struct wf_policy_files *before = NULL;
    struct wf_policy_files *after = NULL;
    int result = wf_policy_files_open(old, &before, error);
    if (!result)
        result = wf_policy_files_open(new, &after, error);
    if (!result)
        result = compare_folders(before, after, changes, error);
    wf_policy_files_close(&before);
    wf_policy_files_close(&after);
    return result;
}

static int diff_dates(const char *folder, const char *association, wf_date from, wf_date to,
                      json_t *changes, struct wf_error *error)
{
    struct wf_policy_files *files = NULL;
    int result = wf_policy_files_open(folder, &files, error);
    if (!result)
        result = compare(&(struct side){files, from}, &(struct side){files, to}, association,
                         changes, error);
    wf_policy_files_close(&files);
    return result;
}

int ctl_policy_diff(struct ctl *ctl, struct wf_error *error)
{
    wf_date from = 0;
    wf_date to = 0;
    const char *folder = ctl_policy_folder(ctl);
    if (!ctl_policy_date(ctl, "--from", &from) || !ctl_policy_date(ctl, "--to", &to))
        return CTL_USAGE;
    bool compares_dates = ctl->word_count == 1;
    if (compares_dates && !ctl_flag(ctl, "--from") && !ctl_flag(ctl, "--to") &&
        !ctl_flag(ctl, "--policy"))
        return ctl_usage(ctl);
    json_auto_t *changes = json_array();
    int result = compares_dates
                     ? diff_dates(folder, ctl->words[0], from, to, changes, error)
                     : diff_folders(ctl_policy_completed(ctl, ctl->words[0]),
                                    ctl_policy_completed(ctl, ctl->words[1]), changes, error);
    if (!result && ctl->json)
        ctl_json(changes);
    else if (!result)
        print_changes(changes, !compares_dates);
    return result ? -1 : CTL_OK;
}

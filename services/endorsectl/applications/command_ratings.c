/* endorsectl ratings: what raters answered, and a rater's link.  Each command first sends an act, so that the history
 * records who looked.  The answer itself is not stored. */
#include "ctl.h"
#include "ctl_installation.h"

#include "endorse/v1/internal.pb-c.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

enum { REQUEST_NUMBER_MAX = 12 };

/* ---- asking ---- */

static int ask_page(struct ctl *ctl, const char *to, Endorse__V1__RatingsWanted *wanted,
                    json_t *ratings, struct wf_error *error)
{
    const Endorse__V1__RatingsText *text =
        ctl_query(ctl, WF_MESSAGE_RATINGS_WANTED, to, 0, &wanted->base,
                  &endorse__v1__ratings_text__descriptor, error);
    if (!text)
        return -1;
    json_auto_t *page = json_loads(text->ratings_json, 0, NULL);
    if (!page)
        return wf_fail(error, WF_BROKEN, "The program's answer cannot be read.");
    (void)json_array_extend(ratings, page);
    wanted->after = text->next;
    return 0;
}

/* ---- for people ---- */

static void print_domain(const json_t *domain, long long max)
{
    const json_t *mean = json_object_get(domain, "mean");
    if (json_is_number(mean))
        (void)printf("\n  %s: %.2f of %lld\n", wf_text_in(domain, "domain"),
                     json_number_value(mean), max);
    else
        (void)printf("\n  %s: not enough information\n", wf_text_in(domain, "domain"));
    FOR_EACH_IN (answer, json_object_get(domain, "answers")) {
        const json_t *score = json_object_get(answer, "score");
        if (json_is_integer(score))
            (void)printf("    %lld  %s\n", json_integer_value(score), wf_text_in(answer, "answer"));
        else
            (void)printf("    -  %s\n", wf_text_in(answer, "answer"));
        ctl_prose(stdout, 7, wf_text_in(answer, "question"));
        if (*wf_text_in(answer, "remark")) {
            (void)puts("       Comment:");
            ctl_prose(stdout, 9, wf_text_in(answer, "remark"));
        }
    }
}

static void print_answer(const json_t *rating)
{
    const json_t *domain = NULL;
    size_t i = 0;
    long long max = wf_number_in(rating, "most");
    (void)printf("  %s.\n", wf_text_in(rating, "recommendationText"));
    if (*wf_text_in(rating, "remarks")) {
        (void)puts("  For the reviewers:");
        ctl_prose(stdout, 4, wf_text_in(rating, "remarks"));
    }
    json_array_foreach(json_object_get(rating, "domains"), i, domain) print_domain(domain, max);
}

static void print_rating(const json_t *rating)
{
    static const char *const learns[][2] = {
        {"nothing", "The applicant may not see this rating or be told about it."},
        {"reasons",
         "If the application is deferred because of this rating, the applicant may be told the "
         "reasons. They may not see the rating."},
        {"form", "The applicant may see this rating."}};
    bool declined = strcmp(wf_text_in(rating, "state"), "declined") == 0;
    (void)printf("Rating %lld, from %s (%s), %.10s%s\n", (long long)wf_number_in(rating, "request"),
                 wf_text_in(rating, "raterId"), wf_text_in(rating, "role"),
                 wf_text_in(rating, "answeredAt"),
                 wf_flag_in(rating, "marked") ? " - PLEASE READ BEFORE DECIDING" : "");
    if (json_object_get(rating, "formerRole"))
        (void)printf("  The role was corrected. They answered as %s.\n",
                     wf_text_in(rating, "formerRole"));
    if (strcmp(wf_text_in(rating, "state"), "not-countable") == 0)
        (void)puts(
            "  This rating does not count. Too many answers say \"not enough information\".");
    if (strcmp(wf_text_in(rating, "state"), "expired") == 0)
        (void)puts("  This rating is too old to count.");
    if (wf_flag_in(rating, "lost"))
        (void)puts("  The answers are missing from the audit copy. `endorsectl repair` may bring "
                   "them back.");
    else if (!wf_flag_in(rating, "readable"))
        (void)puts("  The answers can no longer be opened.");
    else if (!declined)
        print_answer(rating);
    else
        (void)puts(*wf_text_in(rating, "reason") ? "  Declined. Their reason:"
                                                 : "  Declined, without a reason.");
    if (declined)
        ctl_prose(stdout, 4, wf_text_in(rating, "reason"));
    for (size_t i = 0; !declined && i < sizeof learns / sizeof learns[0]; i++) {
        if (strcmp(wf_text_in(rating, "applicantMayLearn"), learns[i][0]) == 0)
            (void)printf("\n  %s\n", learns[i][1]);
    }
    (void)puts("");
}

static int show_ratings(struct ctl *ctl, const char *application, const char *to, uint32_t number,
                        struct wf_error *error)
{
    Endorse__V1__RatingsRead read = ENDORSE__V1__RATINGS_READ__INIT;
    Endorse__V1__RatingsWanted wanted = ENDORSE__V1__RATINGS_WANTED__INIT;
    read.request = wanted.request = number;
    if (ctl_send(ctl, WF_MESSAGE_RATINGS_READ, to, &read.base, error) < 0)
        return -1;
    json_auto_t *ratings = json_array();
    do {
        if (ask_page(ctl, to, &wanted, ratings, error))
            return -1;
    } while (wanted.after);
    if (ctl->json)
        ctl_json_new(json_pack("{s:s,s:O}", "application", application, "ratings", ratings));
    for (size_t i = 0; !ctl->json && i < json_array_size(ratings); i++)
        print_rating(json_array_get(ratings, i));
    return 0;
}

static int take_link(struct ctl *ctl, const char *to, uint32_t number, const char *reason,
                     struct wf_error *error)
{
    Endorse__V1__RatingLinkCopy act = ENDORSE__V1__RATING_LINK_COPY__INIT;
    act.request = number;
    act.reason = reason;
    return ctl_send(ctl, WF_MESSAGE_RATING_LINK_COPIED, to, &act.base, error);
}

static int show_link(struct ctl *ctl, const char *to, uint32_t number, struct wf_error *error)
{
    Endorse__V1__RatingLinkWanted question = ENDORSE__V1__RATING_LINK_WANTED__INIT;
    question.request = number;
    const Endorse__V1__RatingLinkText *link =
        ctl_query(ctl, WF_MESSAGE_RATING_LINK_WANTED, to, 0, &question.base,
                  &endorse__v1__rating_link_text__descriptor, error);
    return link ? ctl_public_link(ctl, "/rate/", link->token) : -1;
}

/* With a `reason`, it fetches a rater's link. Without one, it shows the ratings. */
static int read_ratings(struct ctl *ctl, const char *reason, struct wf_error *error)
{
    /* The number of a request starts at 1.  If none is given, it is 0. */
    long number = ctl->words[1] ? strtol(ctl->words[1], NULL, 10) : 0;
    if (!wf_id_is_valid(ctl->words[0]) || number < (ctl->words[1] != NULL) ||
        number > REQUEST_NUMBER_MAX)
        return ctl_usage(ctl);
    const char *to = ctl_address(WF_REFERENCE, "ratings", ctl->words[0]);
    if (ctl_installation_read(ctl, error) < 0)
        return -1;
    if (!reason)
        return show_ratings(ctl, ctl->words[0], to, (uint32_t)number, error);
    return take_link(ctl, to, (uint32_t)number, reason, error)
               ? -1
               : show_link(ctl, to, (uint32_t)number, error);
}

int ctl_ratings_show(struct ctl *ctl, struct wf_error *error)
{
    return read_ratings(ctl, NULL, error);
}

int ctl_ratings_link(struct ctl *ctl, struct wf_error *error)
{
    const char *reason = ctl_value(ctl, "--reason");
    return reason ? read_ratings(ctl, reason, error) : ctl_usage(ctl);
}

/* wf_form.h - rating forms as data: what a rater is asked, and what counts as an answer.
 *
 * A form is a file or a published version (wf_material.h).  A request keeps the form that it got, so an old answer can
 * be judged again the same way.  Look-ups and the check are pure.  The gateway checks answers before sending them, and
 * their owner, reference, checks again. */
#ifndef WF_FORM_H
#define WF_FORM_H

#include "wf_error.h"
#include "wf_material.h"

#include <stdint.h>

enum {
    WF_FORM_ITEMS_MAX = 80,
    WF_FORM_SECTIONS_MAX = 12,
    WF_FORM_LABEL_MAX = 160,
    WF_FORM_SCALE_MAX = 7,
    WF_FORM_ID_MAX = 32,
    WF_FORM_NOT_ENOUGH = 0, /* the score of "not enough information"; no scale may use it */
    /* Bytes of all remarks of one rating together, which must fit one message. */
    WF_FORM_REMARKS_TOTAL_MAX = 20000
};

enum wf_form_recommendation {
    WF_FORM_NO_RECOMMENDATION = 0, /* not answered: a draft only */
    WF_FORM_RECOMMEND,
    WF_FORM_DO_NOT_RECOMMEND
};
/* "recommend", "do-not-recommend", "" ; false for anything else. */
bool wf_form_recommendation_find(const char *name, enum wf_form_recommendation *recommendation);

struct wf_form_item {
    char id[WF_FORM_ID_MAX + 1];    /* stable, stored with answers: "notices-own-reactions" */
    int32_t section;                /* an index into the form's sections */
    unsigned categories, age_lines; /* bits by the proto enums; 0: all */
    char text[320];
};
struct wf_form_choice {
    int32_t value; /* 1..100, ascending */
    char label[WF_FORM_LABEL_MAX + 1];
};
struct wf_form_section {
    char id[WF_FORM_ID_MAX + 1];
    char title[WF_FORM_LABEL_MAX + 1];
    char guidance[1000 + 1]; /* may be empty */
};

struct wf_form {
    const struct wf_material *material; /* whose it is, for whom, and since when */
    char name[WF_FORM_ID_MAX + 1];
    int32_t version;
    char title[WF_MATERIAL_TITLE_MAX + 1];
    char introduction[4000 + 1];  /* An empty line begins a paragraph, also in guidance. */
    char privacy_waived[500];     /* shown if the applicant waived the right to see it */
    char privacy_not_waived[500]; /* shown if not, and reasons for a deferral may be shared */
    /* Shown instead if the association shares nothing, or shares the whole form.  Empty: that rule
     * does not apply to answers on this form. */
    char privacy_nothing[500];
    char privacy_form[500];
    bool reviewers_read_declines; /* as promised to raters; otherwise only staff */
    char not_enough_label[WF_FORM_LABEL_MAX + 1];
    bool item_remarks; /* each item has room for a remark */
    char item_remark_label[WF_FORM_LABEL_MAX + 1];
    int32_t item_remark_max; /* bytes; 0 without item remarks */
    char remarks_label[WF_FORM_LABEL_MAX + 1];
    int32_t remarks_max; /* bytes */
    char recommendation_question[240];
    char recommend_label[WF_FORM_LABEL_MAX + 1];
    char do_not_recommend_label[WF_FORM_LABEL_MAX + 1];
    char decline_question[240];
    int32_t section_count;
    struct wf_form_section sections[WF_FORM_SECTIONS_MAX]; /* Some may have no items. */
    int32_t scale_count;
    struct wf_form_choice scale[WF_FORM_SCALE_MAX];
    int32_t item_count;
    struct wf_form_item items[WF_FORM_ITEMS_MAX]; /* in the order of the file */
};

/* What an applicant who did not waive may learn of an answer: the protocol's RatingPromise. */
enum wf_form_promise {
    WF_FORM_PROMISE_UNSAID, /* the first form, which had no promise: treated as REASONS */
    WF_FORM_PROMISE_NOTHING,
    WF_FORM_PROMISE_REASONS,
    WF_FORM_PROMISE_FORM
};
/* Tells the rater who will read their answers. */
const char *wf_form_privacy(const struct wf_form *form, bool waived, enum wf_form_promise promise);

/* The form that a new request gets; NULL if none fits. */
const struct wf_form *wf_form_for(const struct wf_materials *book,
                                  const struct wf_material_need *need);
/* This exact form; NULL if it is no longer in the folder. */
const struct wf_form *wf_form_named(const struct wf_materials *book, const char *name,
                                    int32_t version);
/* Whether raters for this category and age line get the item.  0 stands for any. */
bool wf_form_item_is_for(const struct wf_form_item *item, int category, int age_line);
/* Copies the form with only those items, and returns the copy.  Sections keep their indexes.  NULL gives NULL. */
const struct wf_form *wf_form_select(const struct wf_form *form, int category, int age_line,
                                     struct wf_form *copy);
/* About how long a rater needs. */
int32_t wf_form_minutes(const struct wf_form *form);
/* NULL if the form has no such item. */
const struct wf_form_item *wf_form_item_find(const struct wf_form *form, const char *id);

/* ---- the check, on plain answers ---- */
struct wf_form_answer {
    char item[WF_FORM_ID_MAX + 1];
    int32_t score;
    int32_t remark_bytes;
};
struct wf_form_answers {
    int32_t count;
    struct wf_form_answer rows[WF_FORM_ITEMS_MAX];
    enum wf_form_recommendation recommendation;
    int32_t remarks_bytes;
};

enum wf_form_problem {
#define FORM_REASON(symbol, code, sentence) WF_FORM_##symbol,
#include "wf_form_reasons.def"
#undef FORM_REASON
    WF_FORM_PROBLEM_COUNT
};
const char *wf_form_problem_sentence(enum wf_form_problem problem);

/* The first problem, in the order of the answers and then of the form; WF_FORM_OK if none.  A draft
 * may miss items and the recommendation.  *item (may be NULL) is the id of the item concerned, ""
 * if none; it points into the answers or the form. */
enum wf_form_problem wf_form_check(const struct wf_form *form,
                                   const struct wf_form_answers *answers, bool draft,
                                   const char **item);
/* How many items say "not enough information". */
int32_t wf_form_not_enough(const struct wf_form_answers *answers);

/* Fills the material from its sources, for wf_materials.h.  WF_CONFIG names file, line, and reason. */
int wf_form_parse(struct wf_material *material, const struct wf_materials *others,
                  struct wf_error *error) WF_MUST_CHECK;

#endif

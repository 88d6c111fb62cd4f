/* Turns a rating form into the JSON model that its templates show: sections with their items, each item with the
 * choices of the scale, and then the recommendation.  The model is that of an unanswered form, so nothing in it is
 * checked or filled in. */
#include "wf_form_page.h"

#include "wf_member.h"

#include <glib.h>
#include <string.h>

static json_t *paragraphs_of(const char *text)
{
    json_t *paragraphs = json_array();
    g_auto(GStrv) parts = g_strsplit(text, "\n\n", -1);
    for (char **part = parts; *part; part++) {
        if (g_strstrip(*part)[0])
            wf_append(paragraphs, json_string(*part));
    }
    return paragraphs;
}

/* ---- the scale ---- */

/* The length of "Steady" in "Steady: does this unprompted", or of the whole label. */
static size_t name_length(const char *label)
{
    const char *colon = strstr(label, ": ");
    return colon && colon > label && colon[2] ? (size_t)(colon - label) : strlen(label);
}

/* "Agree: somewhat" and "Agree: strongly" must stay whole. */
static bool has_distinct_names(const struct wf_form *form)
{
    for (int32_t i = 0; i < form->scale_count; i++) {
        size_t length = name_length(form->scale[i].label);
        for (int32_t other = 0; other < i; other++) {
            if (name_length(form->scale[other].label) == length &&
                strncmp(form->scale[other].label, form->scale[i].label, length) == 0)
                return false;
        }
    }
    return true;
}

static json_t *choice_model(int32_t value, const char *label, bool splits)
{
    size_t length = splits ? name_length(label) : strlen(label);
    g_autofree char *name = g_strndup(label, length);
    json_t *choice = json_object();
    wf_put_number(choice, "value", value);
    wf_put_text(choice, "label", name);
    wf_put_text(choice, "meaning", label[length] ? label + length + strlen(": ") : "");
    wf_put_flag(choice, "checked", false);
    wf_put_flag(choice, "not_enough", value == WF_FORM_NOT_ENOUGH);
    return choice;
}

static json_t *choices_model(const struct wf_form *form)
{
    bool splits = has_distinct_names(form);
    json_t *choices = json_array();
    for (int32_t i = 0; i < form->scale_count; i++)
        wf_append(choices, choice_model(form->scale[i].value, form->scale[i].label, splits));
    wf_append(choices, choice_model(WF_FORM_NOT_ENOUGH, form->not_enough_label, false));
    return choices;
}

static void put_scale(json_t *model, const struct wf_form *form)
{
    json_t *scale = choices_model(form), *meanings = json_array();
    for (size_t i = 0; i < json_array_size(scale); i++) {
        if (wf_text_in(json_array_get(scale, i), "meaning")[0])
            wf_append(meanings, json_incref(json_array_get(scale, i)));
    }
    wf_put(model, "scale", scale);
    wf_put(model, "meanings", meanings);
}

/* ---- the questions ---- */

static json_t *remark_model(const struct wf_form *form, const struct wf_form_item *item)
{
    json_t *remark = json_object();
    wf_put(remark, "field", json_sprintf("remark:%s", item->id));
    wf_put_text(remark, "label", form->item_remark_label);
    wf_put_text(remark, "value", "");
    wf_put_flag(remark, "open", false);
    return remark;
}

static json_t *item_model(const struct wf_form *form, int32_t index)
{
    const struct wf_form_item *item = &form->items[index];
    json_t *model = json_object();
    wf_put_number(model, "index", index);
    wf_put(model, "field", json_sprintf("item:%s", item->id));
    wf_put_text(model, "text", item->text);
    wf_put_text(model, "error", "");
    wf_put(model, "choices", choices_model(form));
    wf_put(model, "remark", form->item_remarks ? remark_model(form, item) : json_false());
    return model;
}

/* A section without items is left out, and takes no number. */
static void add_section(json_t *sections, const struct wf_form *form, int32_t index)
{
    json_auto_t *items = json_array();
    for (int32_t i = 0; i < form->item_count; i++) {
        if (form->items[i].section == index)
            wf_append(items, item_model(form, i));
    }
    if (json_array_size(items) == 0)
        return;
    int number = (int)json_array_size(sections) + 1;
    json_t *section = json_object();
    wf_put(section, "id", json_sprintf("domain-%d", number));
    wf_put_number(section, "number", number);
    wf_put_text(section, "title", form->sections[index].title);
    wf_put(section, "guidance", paragraphs_of(form->sections[index].guidance));
    wf_put(section, "items", json_incref(items));
    wf_append(sections, section);
}

static json_t *recommendation_model(const char *value, const char *label)
{
    json_t *model = json_object();
    wf_put_text(model, "value", value);
    wf_put_text(model, "label", label);
    wf_put_flag(model, "checked", false);
    return model;
}

json_t *wf_form_model(const struct wf_form *form)
{
    json_t *model = json_object(), *sections = json_array(), *recommendations = json_array();
    for (int32_t i = 0; i < form->section_count; i++)
        add_section(sections, form, i);
    wf_append(recommendations, recommendation_model("recommend", form->recommend_label));
    wf_append(recommendations,
              recommendation_model("do-not-recommend", form->do_not_recommend_label));
    wf_put_text(model, "form_title", form->title);
    wf_put(model, "introduction", paragraphs_of(form->introduction));
    wf_put_number(model, "total", form->item_count);
    wf_put_number(model, "minutes", wf_form_minutes(form));
    put_scale(model, form);
    wf_put(model, "sections", sections);
    wf_put_text(model, "recommendation_question", form->recommendation_question);
    wf_put(model, "recommendations", recommendations);
    wf_put_text(model, "remarks_label", form->remarks_label);
    wf_put_text(model, "remarks", "");
    return model;
}

json_t *wf_form_preview(const struct wf_material *material, const char *locale, int category,
                        int age_line)
{
    struct wf_form copy;
    return wf_form_model(
        wf_form_select(wf_material_in(material, locale), category, age_line, &copy));
}

/* /renew/<token>/give-up: someone who holds several endorsements chooses one to give up, reads what follows, and
 * confirms.  The link names the standing, so it can only be their own.  Renewal says which may go, and judges the act
 * again when it arrives. */
#include "renew.h"

#include "registry_view.h"
#include "wf_category_names.h"

#include "renew_texts.def"

/* Puts the endorsements that may go into the model.  Returns the one that the request names, or NULL. */
static const json_t *put_choices(struct renewal *renewal)
{
    const json_t *chosen = NULL;
    json_t *choices = json_array();
    FOR_EACH_IN (one, json_object_get(renewal->standing, "endorsements")) {
        if (!wf_flag_in(one, "mayGiveUp"))
            continue;
        wf_append(choices, renew_held_model(renewal, one));
        if (!chosen && wf_array_find(choices, "code", page_field(renewal->page, "held")))
            chosen = one;
    }
    wf_put(renewal->visit.model, "choices", choices);
    return chosen;
}

static void put_question(struct renewal *renewal, const json_t *chosen)
{
    json_t *model = renewal->visit.model, *kept = json_array();
    bool keeps_full = false;
    FOR_EACH_IN (one, json_object_get(renewal->standing, "endorsements")) {
        if (one == chosen || !wf_flag_in(one, "isActive"))
            continue;
        const struct registry_entry *entry = renew_entry_of(renewal, one);
        keeps_full |= !entry || !entry->row.is_emerging;
        wf_append(kept, renew_held_model(renewal, one));
    }
    wf_put(model, "chosen", renew_held_model(renewal, chosen));
    wf_put(model, "kept", kept);
    wf_put_flag(model, "keeps_full", keeps_full);
}

static void give_up(struct renewal *renewal, const json_t *chosen)
{
    if (renew_send_fact(renewal, WF_MESSAGE_CATEGORY_ARCHIVED,
                        json_pack("{s:s s:s}", "category",
                                  wf_category_code((int)wf_number_in(chosen, "category")),
                                  "ageLine",
                                  wf_age_line_code((int)wf_number_in(chosen, "ageLine")))))
        renew_lead_back(renewal, "given_up");
}

void serve_renew_give_up(struct page *page)
{
    struct renewal renewal;
    if (!renew_open(page, &renewal)) {
        renew_show_overview(&renewal);
        return;
    }
    const json_t *chosen = put_choices(&renewal);
    wf_put_text(renewal.visit.model, "name", wf_text_in(renewal.person, "name"));
    if (chosen)
        put_question(&renewal, chosen);
    if (page->web.is_post && chosen)
        give_up(&renewal, chosen);
    else if (page->web.is_post) /* It was sent twice, or another was given up meanwhile. */
        renew_lead_back(&renewal, "unchanged");
    renew_show(&renewal, "renew_give_up.html", TEXT_RENEW_GIVE_UP);
}

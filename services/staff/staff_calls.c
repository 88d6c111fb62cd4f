/* Questions that many pages ask: the staff, one's own records, the branding, the preview of a letter, and people's
 * names.
 *
 * Names are fetched in batches.  staff_name() only notes an ID that it does not know, and returns "".  After the page
 * function has returned, staff_ask_names() asks intake for all of them, and the page is run again with the answers. */
#include "staff_visit.h"

#include "wf_arena.h"
#include "wf_branding.h"
#include "wf_card.h"

#include "staff_texts.def"

bool staff_is_own_case(const struct page_answer *answer)
{
    return strcmp(answer->reason, STAFF_OWN_CASE) == 0 ||
           strcmp(answer->reason, STAFF_OWN_NAME) == 0;
}

json_t *staff_team(struct page *page, unsigned roles, bool everywhere)
{
    const json_t *rows =
        staff_ask_rows(page, WF_MESSAGE_TEAM_ASKED, "intake",
                       json_pack("{s:i, s:b}", "roles", (int)roles, "everywhere", everywhere));
    return rows ? staff_sorted(page, rows, "name") : NULL;
}

json_t *staff_colleagues(struct page *page, unsigned roles)
{
    return staff_team(page, roles, false);
}

json_t *staff_left_contacts(struct page *page)
{
    return staff_ask_rows(page, WF_MESSAGE_TEAM_ASKED, "intake",
                          json_pack("{s:b}", "leftContacts", true));
}

json_t *staff_own_view(struct page *page, const char *account, const char *view, json_t *arguments)
{
    json_t *asked = arguments ? arguments : json_object();
    wf_put_text(asked, "view", view);
    return page_ask(page, WF_MESSAGE_ACCOUNT_ASKED, page_format(page, "intake/account/%s", account),
                    asked);
}

bool staff_send_account_act(struct page *page, const char *account,
                            Endorse__V1__AccountActKind kind, const char *person, size_t number)
{
    Endorse__V1__AccountAct act = ENDORSE__V1__ACCOUNT_ACT__INIT;
    act.kind = kind;
    act.person = person;
    return page_act(page, &(struct page_call){.message = WF_MESSAGE_ACCOUNT_ACT,
                                              .to = page_format(page, "intake/account/%s", account),
                                              .payload = &act.base,
                                              .number = (unsigned)number})
        ->is_ok;
}

bool staff_read_branding(struct page *page, struct wf_branding *branding)
{
    struct wf_error error = {0};
    return wf_branding_read(page->intake, page->policy, branding, &error) == 0 ||
           (wf_store_reconnect(page->intake, &error) == 0 &&
            wf_branding_read(page->intake, page->policy, branding, &error) == 0);
}

const Endorse__V1__LetterShown *staff_preview(struct page *page, const ProtobufCMessage *mail,
                                              Endorse__V1__LetterPreview *preview)
{
    struct wf_buffer packed = {0};
    if (mail)
        wf_pack(mail, &packed);
    preview->mail = (ProtobufCBinaryData){.data = packed.data, .len = packed.length};
    const struct page_answer *answer =
        page_query(page, &(struct page_call){.message = WF_MESSAGE_LETTER_PREVIEW,
                                             .to = "courier",
                                             .payload = &preview->base,
                                             .is_optional = !preview->is_sample});
    wf_buffer_fini(&packed);
    return page_unpack(answer, &endorse__v1__letter_shown__descriptor);
}

static const json_t *card_of(struct page *page, const char *person)
{
    struct staff_visit *visit = visit_of(page);
    if (!person || !wf_id_is_valid(person))
        return NULL;
    const json_t *card = json_object_get(visit->names, person);
    if (!card) {
        wf_put(visit->run.wanted_names, person, json_null());
        page->web.run.awaits_answer = true;
    } else if (visit->lacks_names && page->role != STAFF_OPERATIONS && !page->web.run.failure) {
        page->web.run.failure = PAGE_UNAVAILABLE;
    }
    return card;
}

const char *staff_name(struct page *page, const char *person)
{
    if (person && strcmp(person, CARD_ACCOUNT) == 0)
        return TEXT_CARD_ACCOUNT;
    return wf_text_in(card_of(page, person), "name");
}

const char *staff_email(struct page *page, const char *person)
{
    return wf_text_in(card_of(page, person), "email");
}

void staff_ask_names(struct page *page)
{
    json_t *wanted = visit_of(page)->run.wanted_names;
    json_object_update(visit_of(page)->names, wanted);
    for (void *at = json_object_iter(wanted); at;) {
        json_t *ids = json_array();
        for (; at && json_array_size(ids) < STAFF_NAMES_MAX; at = json_object_iter_next(wanted, at))
            wf_append(ids, json_string(json_object_iter_key(at)));
        g_ptr_array_add(
            visit_of(page)->name_answers,
            (void *)page_query(page, &(struct page_call){.is_eager = true,
                                                         .is_optional = true,
                                                         .message = WF_MESSAGE_NAMES_ASKED,
                                                         .to = "intake",
                                                         .data = json_pack("{s:o}", "ids", ids)}));
    }
}

void staff_take_names(struct page *page)
{
    struct staff_visit *visit = visit_of(page);
    for (guint n = 0; n < visit->name_answers->len; n++) {
        const struct page_answer *answer = visit->name_answers->pdata[n];
        visit->lacks_names |= !answer->is_ok;
        FOR_EACH_IN (row, answer->json) {
            json_object_set(visit->names, wf_text_in(row, "id"), row);
        }
    }
    g_ptr_array_set_size(visit->name_answers, 0);
}

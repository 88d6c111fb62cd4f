/* Asks for exam papers, for the pages of the chief reader and the committee, and makes their models.  The exam program
 * knows a paper by its random handle, and its readers only by ID, so the readers' names and all texts come from intake.
 * A "seat" is one reader's assignment to a paper. */
#include "papers.h"

#include "wf_labels.h"

enum { NAME_LETTERS = 6, NAMES_MAX = 200 };

const json_t *papers_ask_names(struct page *page, const json_t *holders, const char *member)
{
    json_t *readers = page_keep(page, json_array()), *names = page_keep(page, json_object());
    FOR_EACH_IN (holder, holders)
        (void)json_array_extend(readers, json_object_get(holder, member));
    for (size_t at = 0; at < json_array_size(readers);) {
        json_t *some = json_array();
        for (; at < json_array_size(readers) && json_array_size(some) < NAMES_MAX; at++)
            (void)json_array_append(some, json_object_get(json_array_get(readers, at), "reader"));
        (void)json_object_update(
            names,
            json_object_get(page_ask(page, WF_MESSAGE_READERS_READ, "intake",
                                     json_pack("{s:s s:o}", "view", "names", "readers", some)),
                            "names"));
    }
    return names;
}

static void describe(struct page *page, json_t *paper, const json_t *names)
{
    json_t *seats = json_object_get(paper, "seats"), *value;
    const char *kind;
    FOR_EACH_IN (seat, seats) {
        const char *name = wf_text_in(names, wf_text_in(seat, "reader"));
        wf_put_flag(seat, "is_ours", name[0]);
        wf_put_text(seat, "name", name[0] ? name : TEXT_OTHER_READER);
        wf_put_text(seat, "due", staff_day(page, (wf_date)wf_number_in(seat, "due")));
        wf_put_flag(seat, wf_text_in(seat, "state"), true);
    }
    json_object_foreach(json_object_get(paper, "is"), kind, value)
    {
        wf_put_flag(paper, page_format(page, "is_%s", kind), true);
    }
    (void)json_object_set(paper, "seats", staff_sorted(page, seats, "name"));
    wf_put_formatted(
        paper, "paper", TEXT_PAPER_NAME,
        {"name", page_format(page, "%.*s", NAME_LETTERS, wf_text_in(paper, "handle"))});
    wf_put_text(paper, "category", wf_label("category", wf_text_in(paper, "category"), ""));
}

json_t *papers_ask_list(struct page *page, const char *kind)
{
    json_t *asked = staff_this_page(page);
    wf_put_text(asked, "view", "list");
    wf_put_text(asked, "kind", kind);
    if (wf_id_is_valid(page_field(page, "reader")))
        wf_put_text(asked, "reader", page_field(page, "reader"));
    json_t *list =
        json_deep_copy(staff_ask_list(page, WF_MESSAGE_PAPERS_READ, PAPERS_OWNER, asked));
    if (!list)
        return NULL;
    const json_t *rows = json_object_get(list, "rows"),
                 *names = papers_ask_names(page, rows, "seats");
    FOR_EACH_IN (row, rows)
        describe(page, row, names);
    wf_put_text(list, "pages", staff_pages(page, (size_t)wf_number_in(list, "total")));
    return list;
}

static void add_shortage(struct page *page, json_t *paper)
{
    json_t *asked =
        json_pack("{s:s s:s s:s}", "category", wf_text_in(paper, "category"), "examForm",
                  wf_text_in(paper, "examForm"), "language", wf_text_in(paper, "language"));
    const struct page_answer *answer =
        page_query(page, &(struct page_call){.message = WF_MESSAGE_READER_LOADS_READ,
                                             .to = "exam/pool/readers",
                                             .data = asked,
                                             .is_optional = true});
    (void)json_object_update_new(paper, json_deep_copy(answer->json));
}

json_t *papers_ask_one(struct page *page, const char *view)
{
    json_t *paper =
        json_deep_copy(page_ask(page, WF_MESSAGE_PAPERS_READ, PAPERS_OWNER,
                                json_pack("{s:s s:s}", "view", view, "handle", page->id)));
    if (!paper)
        return NULL;
    if (wf_flag_in(json_object_get(paper, "is"), "reader"))
        add_shortage(page, paper);
    describe(page, paper,
             papers_ask_names(page, page_keep(page, json_pack("[O]", paper)), "seats"));
    wf_put_flag(paper, "narrow", true);
    return paper;
}

json_t *papers_ask_words(struct page *page, const json_t *paper, bool marks_names)
{
    return page_ask(page, WF_MESSAGE_PAPER_TEXT_READ, "intake",
                    json_pack("{s:s s:s s:s s:O s:s s:b}", "view", "feedback", "handle", page->id,
                              "ticket", wf_text_in(paper, "ticket"), "sheets",
                              json_object_get(paper, "sheets"), "edited",
                              wf_text_in(paper, "edited"), "marksNames", marks_names));
}

const json_t *papers_ask_form(struct page *page, const char *form)
{
    struct page_call call = {.message = WF_MESSAGE_PAPER_TEXT_READ,
                             .to = "intake",
                             .data = json_pack("{s:s s:s}", "view", "form", "form", form),
                             .is_optional = true};
    return page_query(page, &call)->json;
}

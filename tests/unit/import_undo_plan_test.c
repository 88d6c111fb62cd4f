/* links: wf_import */
/* What a repeated Undo sends, when the Undo before it withdrew a correction and was refused the version before. */
#include "check_main.h"
#include "import_bulk.h"

#include <string.h>

struct owners {
    json_t *answers; /* keeps them alive */
    bool has_restored;
};

static json_t *refused_restoration(void)
{
    Endorse__V1__StandingImported earlier = ENDORSE__V1__STANDING_IMPORTED__INIT;
    uint8_t packed[64];
    earlier.import_id = "first";
    g_autofree char *payload =
        g_base64_encode(packed, protobuf_c_message_pack(&earlier.base, packed));
    return json_pack("{s:s s:[[s s s]]}", "id", "lou", "undo",
                     wf_message_row(WF_MESSAGE_STANDING_IMPORTED)->type, payload, "");
}

/* Apart from that step, the owners know of nothing. */
static json_t *ask(void *context, enum wf_message owner, const char *view, json_t *arguments)
{
    struct owners *owners = context;
    json_auto_t *asked = arguments;
    json_t *rows = json_array();
    (void)owner;
    for (size_t i = 0; i < json_array_size(json_object_get(asked, "rows")); i++)
        wf_append(rows, json_array());
    if (wf_flag_in(asked, "withRest"))
        wf_append(rows, refused_restoration());
    json_t *answer = json_pack("{s:o}", "rows", rows);
    if (strcmp(view, "one") == 0)
        (void)json_object_clear(answer);
    wf_append(owners->answers, answer);
    return answer;
}

static bool note_steps(void *context, enum wf_message message, const char *to,
                       const ProtobufCMessage *payload)
{
    struct owners *owners = context;
    const Endorse__V1__BulkPart *part = (const void *)payload;
    (void)to;
    for (size_t i = 0; message == WF_MESSAGE_BULK_PART && i < part->n_items; i++) {
        for (size_t k = 0; k < part->items[i]->n_steps; k++)
            owners->has_restored |=
                wf_message_find(part->items[i]->steps[k]->type) == WF_MESSAGE_STANDING_IMPORTED;
    }
    return true;
}

static bool restores(bool is_first_undone)
{
    json_auto_t *answers = json_array();
    json_auto_t *histories =
        json_pack("{s:{s:b} s:{s:s s:i s:s}}", "first", "isUndone", is_first_undone, "second",
                  "kind", "endorsed", "at", 1, "rest", "undo-1");
    struct owners owners = {.answers = answers};
    const struct wf_bulk_port port = {ask, &owners, .send = note_steps};
    struct import_undo undo;
    ck_assert(import_plan_undo(&port, "VAIMH", "second", histories, &undo));
    ck_assert(wf_bulk_begin(undo.bulk, &port, &(struct wf_bulk_head){.id = "undo-2"}));
    import_undo_free(&undo);
    return owners.has_restored;
}

START_TEST(a_refused_restoration_is_sent_again)
{
    ck_assert(restores(false));
}
END_TEST

START_TEST(a_list_that_was_undone_meanwhile_does_not_come_back)
{
    ck_assert(!restores(true));
}
END_TEST

TEST_MAIN("all");

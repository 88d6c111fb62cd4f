/* links: endorsectl_commands wf_base */
/* What endorsectl keeps of a replay whose journal lacks lines.  The test answers in the owner's place. */
#include "check_main.h"
#include "ctl_installation.h"
#include "ctl_replay.h"

#include <glib.h>

int ctl_ask_instance(struct ctl *ctl, enum wf_message message, enum wf_service service,
                     unsigned instance, unsigned partition, const char *key,
                     const ProtobufCMessage *payload, struct ctl_answer *answer,
                     struct wf_error *error)
{
    (void)ctl, (void)message, (void)service, (void)instance, (void)partition, (void)key,
        (void)payload, (void)error;
    answer->ok = true;
    return 0;
}

const void *ctl_unpack(struct ctl *ctl, const struct ctl_answer *answer,
                       const ProtobufCMessageDescriptor *type, struct wf_error *error)
{
    static struct {
        char aggregate[2], problem[8];
        unsigned version;
    } said[] = {{"a", "", 1}, {"a", "", 2},        {"b", "", 7},        {"a", "missing", 2},
                {"a", "", 3}, {"a", "missing", 4}, {"c", "missing", 1}, {"", "gaps", 0}};
    static Endorse__V1__ReplayedLine lines[G_N_ELEMENTS(said)], *told[G_N_ELEMENTS(said)];
    static Endorse__V1__ReplayPage page = ENDORSE__V1__REPLAY_PAGE__INIT;
    (void)ctl, (void)answer, (void)type, (void)error;
    for (size_t i = 0; i < G_N_ELEMENTS(said); i++) {
        told[i] = &lines[i];
        endorse__v1__replayed_line__init(told[i]);
        lines[i].aggregate = said[i].aggregate;
        lines[i].problem = said[i].problem;
        lines[i].version = said[i].version;
    }
    page.told = told;
    page.n_told = G_N_ELEMENTS(said);
    return &page;
}

START_LOOP_TEST(only_a_question_about_one_record_gets_its_lines_around_a_gap, 0, 2)
{
    static struct ctl ctl = {.json = true};
    Endorse__V1__Replay wanted = ENDORSE__V1__REPLAY__INIT;
    json_auto_t *rows = json_array(), *total = json_object();
    json_auto_t *incomplete = json_pack("{s:i s:i}", "a", 2, "c", 1);
    g_autoptr(GString) kept = g_string_new("");
    wanted.kind = _i ? "standing" : "";
    ck_assert_int_eq(ctl_replay(&ctl, WF_RENEWAL, 0, &wanted, rows, total, NULL), 0);
    for (size_t i = 0; i < json_array_size(rows); i++) {
        const json_t *row = json_array_get(rows, i);
        g_string_append_printf(kept, " %s%d%s", wf_text_in(row, "aggregate"),
                               (int)wf_number_in(row, "version"),
                               wf_flag_in(row, "behindGap") ? "?" : "");
    }
    ck_assert_str_eq(kept->str, _i ? " a1 b7 a3?" : " b7");
    ck_assert(json_equal(json_object_get(total, "incomplete"), incomplete));
    ck_assert(wf_flag_in(total, "copyHasGaps"));
}
END_TEST

TEST_MAIN("rows");

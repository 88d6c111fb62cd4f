/* links: wf_intake */
/* One stored version, from the workspace's message through sealing and the stored fields. */
#include "check_main.h"
#include "material.h"
#include "wf_arena.h"

#include "endorse/v1/face.pb-c.h"

#define CODE "Version: 1\nTitle: Ours\n\nBe kind.\n"

enum { NOW = 5000 };

static struct intake intake = {.desk_key = {7}};
static struct material_state state, after;
static struct material_event event;
static struct wf_event_meta meta;

static void begin(void)
{
    state = (struct material_state){0};
    meta = (struct wf_event_meta){.actor = "staff/Prairie/x"};
    wf_material_make_id(WF_MATERIAL_ETHICS, "seed", meta.self.id);
}

static const char *play(enum wf_message message, const ProtobufCMessage *payload)
{
    struct wf_fields fields = {0};
    const char *broken = NULL;
    event = (struct material_event){.meta = meta};
    event.meta.message = message;
    ck_assert_int_eq(material_decode(&intake, payload, &event, NULL), 0);
    struct wf_verdict verdict = material_step(NULL, &state, &event, NOW, &after, NULL);
    if (verdict.step != WF_APPLIED)
        return verdict.reason ? material_machine.reasons[verdict.reason].code : "ignored";
    material_write(&after, &fields);
    state = (struct material_state){0};
    ck_assert(material_read(&fields, &state, NULL) == 0 && material_is_valid(&state, &broken));
    wf_fields_fini(&fields);
    return "applied";
}

static const char *save(uint32_t version, const char *outline, const char *text)
{
    Endorse__V1__MaterialSaved saved = ENDORSE__V1__MATERIAL_SAVED__INIT;
    struct wf_buffer packed = {0}, kept = {0};
    const char *result = "invalid";
    saved.version = version;
    saved.outline = (ProtobufCBinaryData){strlen(outline), (uint8_t *)outline};
    saved.text = (ProtobufCBinaryData){strlen(text), (uint8_t *)text};
    wf_pack(&saved.base, &packed);
    if (material_seal(&intake, &meta, wf_buffer_bytes(&packed), &kept, NULL) == 0) {
        Endorse__V1__MaterialSaved *sealed =
            endorse__v1__material_saved__unpack(NULL, kept.length, kept.data);
        result = play(WF_MESSAGE_MATERIAL_SAVED, &sealed->base);
        endorse__v1__material_saved__free_unpacked(sealed, NULL);
    }
    wf_buffer_fini(&packed);
    wf_buffer_fini(&kept);
    return result;
}

static const char *act(enum wf_message message, uint32_t version)
{
    Endorse__V1__MaterialAct sent = ENDORSE__V1__MATERIAL_ACT__INIT;
    sent.version = version;
    return play(message, &sent.base);
}

START_TEST(a_published_version_never_changes)
{
    ck_assert_str_eq(act(WF_MESSAGE_MATERIAL_PUBLISHED, 0), "material-unknown");
    ck_assert_str_eq(act(WF_MESSAGE_MATERIAL_RETIRED, 0), "material-unknown");
    ck_assert_str_eq(save(0, "Be", ""), "applied");
    ck_assert_str_eq(act(WF_MESSAGE_MATERIAL_PUBLISHED, 1), "material-unfinished");
    ck_assert_str_eq(save(1, "Be kind.", CODE), "applied");
    ck_assert_str_eq(act(WF_MESSAGE_MATERIAL_PUBLISHED, 2), "applied");
    ck_assert_str_eq(act(WF_MESSAGE_MATERIAL_PUBLISHED, 2), "ignored");
    ck_assert_str_eq(save(3, "Be stern.", ""), "material-published");
    ck_assert_str_eq(act(WF_MESSAGE_MATERIAL_RETIRED, 3), "applied");
    ck_assert_str_eq(act(WF_MESSAGE_MATERIAL_RETIRED, 3), "ignored");
    ck_assert_str_eq(act(WF_MESSAGE_MATERIAL_PUBLISHED, 4), "material-retired");
    ck_assert_str_eq(save(4, "Be stern.", ""), "material-retired");
    g_autofree char *text = material_open(&intake, meta.self.id, &state.content, MATERIAL_TEXT);
    ck_assert_str_eq(text, CODE);
    ck_assert(state.since == NOW + WF_MINUTE && state.until == NOW + WF_MINUTE);
}
END_TEST

static void refuses_each_act(uint32_t version, const char *reason)
{
    ck_assert_str_eq(save(version, "Be stern.", ""), reason);
    ck_assert_str_eq(act(WF_MESSAGE_MATERIAL_PUBLISHED, version), reason);
    ck_assert_str_eq(act(WF_MESSAGE_MATERIAL_RETIRED, version), reason);
}

START_TEST(only_its_own_staff_change_a_draft_and_only_as_they_saw_it)
{
    ck_assert_str_eq(save(0, "Be kind.", CODE), "applied");
    refuses_each_act(0, "changed-meanwhile");
    (void)g_strlcpy(meta.actor, "staff/Harbor/x", sizeof meta.actor);
    refuses_each_act(1, "other-association");
}
END_TEST

START_TEST(nothing_is_stored_that_a_program_could_not_load)
{
    ck_assert_str_eq(save(0, "Be kind.", "Be kind.\n"), "invalid");
    ck_assert_str_eq(save(0, "\xe9", CODE), "invalid");
    (void)g_strlcpy(meta.self.id, "ethics-00000000000000", sizeof meta.self.id);
    ck_assert_str_eq(save(0, "Be kind.", CODE), "invalid");
}
END_TEST

START_TEST(the_largest_exam_fits_and_is_sealed)
{
    g_autofree char *text = NULL;
    ck_assert(g_file_get_contents(WF_SOURCE_DIR "/deploy/exam/forms/mentor-clinical-1.conf", &text,
                                  NULL, NULL));
    g_autofree char *outline = g_strnfill(WF_MATERIAL_BYTES_MAX - strlen(text) + 1, 'q');
    wf_material_make_id(WF_MATERIAL_EXAM, "seed", meta.self.id);
    ck_assert_str_eq(save(0, outline, text), "invalid");
    ck_assert_str_eq(save(0, outline + 1, text), "applied");
    ck_assert(!memmem(&state, sizeof state, "Rosalind", 8) &&
              !memmem(&state, sizeof state, outline, 8));
    g_autofree char *opened = material_open(&intake, meta.self.id, &state.content, MATERIAL_TEXT);
    ck_assert(strcmp(opened, text) == 0);
}
END_TEST

TEST_MAIN("version", .before_each = begin);

/* `endorsectl cards test`: makes each kind of call once with an association's key, and explains the one that fails. */
#include "cards.h"

#include "wf_json.h"

#include "card_texts.def"

enum { TEST_MINOR = 100 };
enum { STEP_KEY, STEP_CREATE, STEP_EXPIRE, STEP_LISTS, STEP_COUNT = STEP_LISTS + STRIPE_LISTS };
static const struct {
    const char *label, *permission;
} steps[STEP_COUNT] = {{TEXT_STEP_KEY, ""},
                       {TEXT_STEP_CREATE, TEXT_MAY_WRITE},
                       {TEXT_STEP_EXPIRE, TEXT_MAY_WRITE},
                       {TEXT_STEP_PAYMENTS, TEXT_MAY_WRITE},
                       {TEXT_STEP_REFUNDS, TEXT_MAY_READ_REFUNDS},
                       {TEXT_STEP_DISPUTES, TEXT_MAY_READ_DISPUTES}};

/* The report is in the form of `mails test`.  Its list of steps grows as they pass. */
static size_t add_step(json_t *report, const char *state, const char *note)
{
    json_t *done = json_object_get(report, "steps");
    wf_append(done, json_pack("{s:s s:s s:s}", "label", steps[json_array_size(done)].label, "state",
                              state, "note", note));
    return json_array_size(done);
}

static void conclude(json_t *report, const char *result, const char *summary)
{
    wf_put_text(report, "result", result);
    wf_put_text(report, "summary", summary);
}

static void fail(json_t *report, const struct stripe_answer *answer)
{
    size_t step = add_step(report, "failed", answer->detail) - 1;
    wf_put_text(report, "result", "failed");
    wf_put_formatted(report, "summary",
                     answer->result == STRIPE_SILENT ? TEXT_FIX_SILENT
                     : answer->status == 401         ? TEXT_FIX_UNKNOWN_KEY
                     : answer->status == 403         ? TEXT_FIX_PERMISSION
                                                     : TEXT_FIX_REFUSED,
                     {"permission", steps[step].permission});
}

static void step_answered(struct stripe_account *account, void *context,
                          const struct stripe_answer *answer)
{
    json_t *report = *(json_t **)context;
    if (answer->result != STRIPE_OK) {
        fail(report, answer);
        return;
    }
    /* The checkout is closed before its total is judged. */
    if (json_array_size(json_object_get(report, "steps")) == STEP_EXPIRE &&
        wf_number_in(answer->json, "amount_total") != TEST_MINOR) {
        (void)add_step(report, "failed", "");
        wf_put_text(report, "result", "failed");
        wf_put_formatted(report, "summary", TEXT_FIX_TOTAL, {"asked", wf_number(TEST_MINOR)},
                         {"total", wf_number(wf_number_in(answer->json, "amount_total"))});
        return;
    }
    size_t next = add_step(report, "ok", "");
    if (next == STEP_COUNT) {
        conclude(report, "accepted", TEXT_TEST_PASSED);
        /* The key works, so sweep at once, unless a sweep is running (WF_NEVER). */
        account->sweep_at = account->sweep_at == WF_NEVER ? WF_NEVER : 0;
        return;
    }
    g_autofree char *path =
        next == STEP_EXPIRE
            ? g_strconcat(STRIPE_CHECKOUTS "/", wf_text_in(answer->json, "id"), "/expire", NULL)
            : g_strconcat(stripe_list_paths[next - STEP_LISTS], "&limit=1", NULL);
    stripe_call(account, path, next == STEP_EXPIRE ? "" : NULL, step_answered, &report,
                sizeof(json_t *));
}

/* The test's checkout is closed at once, and no one gets its address. */
static void begin(struct courier *courier, const struct wf_association *association, json_t *report)
{
    struct stripe_account *account = stripe_account_of(courier, association->id);
    wf_date today = wf_time_to_utc_date(wf_worker_now(courier->worker));
    struct card_job job = {
        .order = {.id = "test", .on = today, .fee_count = 1, .fees = {{1, TEST_MINOR, "Test"}}}};
    g_autofree char *code = g_ascii_strdown(association->id, -1);
    (void)add_step(report, account && !account->unfit ? "ok" : "failed", "");
    if (!account) {
        wf_put_text(report, "result", "failed");
        wf_put_formatted(report, "summary", TEXT_FIX_NO_KEY, {"code", code});
    } else if (account->unfit) {
        conclude(report, "failed", account->unfit);
    } else if (account->is_pretend) {
        conclude(report, "accepted", TEXT_TEST_PRETEND);
    } else {
        (void)g_strlcpy(job.order.currency, wf_policy_edition(association, today)->currency,
                        sizeof job.order.currency);
        g_autofree char *form = card_checkout_form(courier, &job);
        stripe_call(account, STRIPE_CHECKOUTS, form, step_answered, &report, sizeof(json_t *));
    }
}

/* The command asks with one key until the test has a result, which is then forgotten. */
int card_answer_test(void *service, struct wf_worker *worker, const ProtobufCMessage *payload,
                     const char *id, const void *state, struct wf_buffer *reply,
                     struct wf_error *error)
{
    struct courier *courier = service;
    const Endorse__V1__StaffQuestion *question = (const void *)payload;
    json_auto_t *asked = json_loads(question->json, 0, NULL);
    const char *key = wf_text_in(asked, "key");
    const struct wf_association *association =
        wf_policy_association(courier->policies, question->association);
    json_t *report = json_object_get(courier->card_tests, key);
    (void)worker, (void)id, (void)state;
    if (!association)
        return wf_fail(error, WF_NOT_FOUND, "%s", TEXT_TEST_NO_ASSOCIATION);
    if (!report) {
        report = json_pack("{s:[]}", "steps");
        wf_put(courier->card_tests, key, report);
        conclude(report, "underway", TEXT_TEST_UNDER_WAY);
        begin(courier, association, report);
    }
    wf_json_dump(report, reply);
    if (strcmp(wf_text_in(report, "result"), "underway") != 0)
        (void)json_object_del(courier->card_tests, key);
    return 0;
}

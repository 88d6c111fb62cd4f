/* Answers the workspace's questions for the chief reader and the exam committee: the list of papers, one paper, its
 * sheets, and its feedback.  Each view_ function takes a JSON question and answers from the board (office_board.c).  A
 * paper's "kinds" are bits for the filters that it matches, such as late or waiting for a vote.  Exam knows no names,
 * so intake adds to each question the token of the asker's "office" (absent for the network), marks for their "own"
 * papers, the "seated" committee accounts, and the marks of all "members". */
#include "office_board.h"

#include "wf_slice.h"
#include "wf_staff.h"
#include "wf_views.h"

enum { ROWS_MAX = 50, NEWS_MAX = 251, FEEDBACK_DAYS = 30 };
/* The filters of the list of papers: each enum paper_wait, and then these. */
enum {
    KIND_LATE = PAPER_WAIT_COUNT,
    KIND_SHORT,
    KIND_MINE,
    KIND_VOTE,
    KIND_OPEN,
    KIND_EDITED,
    KIND_COUNT
};

struct viewer {
    const struct exam_service *service;
    GTree *papers;
    const char *account;
    bool is_chief;
    wf_time now;
};

static const char *kind_word(int kind)
{
    static const char *const words[] = {"late", "short", "mine", "vote", "open", "edited"};
    return kind < KIND_LATE ? office_wait_words[kind] : words[kind - KIND_LATE];
}

/* Whether the asker may see the paper: it exists, is not void, belongs to their office if they have one, and is not
 * their own. */
static bool may_see(const struct board_paper *paper, const json_t *asked)
{
    const char *office = wf_text_in(asked, "office");
    return paper && paper->state != PAPER_UNKNOWN && paper->state != PAPER_VOID &&
           (!office[0] || paper_token_is_marked(&paper->office, office)) &&
           !paper_token_is_marked(&paper->author, wf_text_in(asked, "own"));
}

static bool is_late(const struct viewer *viewer, const struct board_seat *seat)
{
    return seat->is_live && !seat->is_resting && viewer->now >= seat->late_at;
}

/* A copy of a paper that a committee has, with only the votes that still count; otherwise NULL. */
static struct paper *with_current_votes(const struct board_paper *entry, const json_t *asked)
{
    struct paper *paper = g_memdup2(entry->whole, sizeof *paper);
    if (entry->whole)
        paper_drop_former_votes(paper, wf_text_in(asked, "seated"));
    return paper;
}

/* Returns the kinds of a paper that waits for a committee:
 *   KIND_SHORT  the votes so far and the members who could still vote are fewer than the quorum
 *   KIND_MINE   the viewer is not barred from its committee
 *   KIND_VOTE   they are not barred, and either have not voted or the votes already meet the quorum */
static unsigned committee_kinds(const struct viewer *viewer, const struct board_paper *entry,
                                const json_t *asked)
{
    g_autofree struct paper *paper = with_current_votes(entry, asked);
    json_t *members = json_object_get(asked, "members"), *marks;
    const char *account;
    int32_t possible_votes = paper->vote_count, quorum = viewer->service->policy.committee_members;
    json_object_foreach(members, account, marks)
    {
        possible_votes += possible_votes < quorum && !paper_has_vote(paper, account) &&
                          !paper_bars(paper, json_string_value(marks));
    }
    unsigned kinds = possible_votes < quorum ? 1u << KIND_SHORT : 0;
    if (paper_bars(paper, wf_text_in(members, viewer->account)))
        return kinds;
    bool awaits_others = paper_has_vote(paper, viewer->account) && paper->vote_count < quorum;
    return kinds | 1u << KIND_MINE | (awaits_others ? 0 : 1u << KIND_VOTE);
}

/* Returns a bit for each filter that the paper matches, or 0 if the viewer may not see it. Anyone but a chief reader
 * gets only the committee's kinds, and only for a paper that is KIND_MINE. */
static unsigned kinds_of(const struct viewer *viewer, const struct board_paper *paper,
                         const json_t *asked)
{
    unsigned kinds = office_waits(paper);
    if (kinds || paper->state != PAPER_RELEASED)
        kinds |= 1u << KIND_OPEN;
    if (paper->is_feedback_done)
        kinds |= 1u << KIND_EDITED;
    for (guint i = 0; i < paper->seats->len; i++) {
        const struct board_seat *seat = &g_array_index(paper->seats, struct board_seat, i);
        kinds |= (unsigned)(is_late(viewer, seat) && !seat->is_overdue) << KIND_LATE;
        kinds |= (unsigned)seat->is_live << KIND_OPEN;
    }
    if (!kinds || !may_see(paper, asked))
        return 0;
    if (kinds >> PAPER_WAITS_COMMITTEE & 1)
        kinds |= committee_kinds(viewer, paper, asked);
    if (viewer->is_chief)
        return kinds;
    return kinds >> KIND_MINE & 1 ? kinds & (1u << KIND_MINE | 1u << KIND_VOTE | 1u << KIND_SHORT)
                                  : 0;
}

static bool is_shown(const struct board_paper *paper, const struct board_seat *seat)
{
    return seat->is_live || seat->is_asking ||
           (paper->state != PAPER_RELEASED && seat->round == paper->round);
}

static json_t *seat_json(const struct viewer *viewer, const struct board_seat *seat)
{
    return json_pack("{s:s s:s s:s s:i s:b s:b s:b s:b s:b s:b s:b s:b s:b s:b}", "code",
                     seat->code, "reader", seat->reader, "state",
                     seat->is_live ? seat_state_name(seat->state) : "locked", "due",
                     (int)wf_time_to_utc_date(seat->until - 1), "isLive", seat->is_live, "isLate",
                     is_late(viewer, seat), "isAsking", seat->is_asking, "wantsCorrection",
                     seat->wants_correction, "knowsWriter", seat->is_asking && seat->knows_writer,
                     "isFinal", seat->is_final, "isResting", seat->is_resting, "isCalibration",
                     seat->is_calibration, "isOverdue", seat->is_overdue, "isReminded",
                     seat->reminded_at / WF_DAY == viewer->now / WF_DAY);
}

static json_t *paper_json(const struct viewer *viewer, const struct board_paper *paper,
                          const json_t *asked)
{
    unsigned kinds = kinds_of(viewer, paper, asked);
    const ProtobufCEnumValue *category =
        protobuf_c_enum_descriptor_get_value(&endorse__v1__category__descriptor, paper->category);
    g_autofree struct paper *whole = with_current_votes(paper, asked);
    json_t *kind_flags = json_object(), *seats = json_array();
    for (int kind = 0; kind < KIND_COUNT; kind++)
        if (kinds >> kind & 1)
            wf_put_flag(kind_flags, kind_word(kind), true);
    for (guint i = 0; viewer->is_chief && i < paper->seats->len; i++) {
        const struct board_seat *seat = &g_array_index(paper->seats, struct board_seat, i);
        if (is_shown(paper, seat))
            wf_append(seats, seat_json(viewer, seat));
    }
    return json_pack(
        "{s:s s:s s:s s:s s:o s:o s:b s:b s:b s:b s:b s:b s:b s:i s:i}", "handle", paper->handle,
        "examForm", paper->form, "language", paper->language, "category",
        category ? category->name : "", "is", kind_flags, "seats", seats, "isScored",
        paper->state == PAPER_RESOLVED, "isReleased", paper->state == PAPER_RELEASED, "mayCall",
        paper->may_call, "isSpent", paper->is_spent, "hasHalfPin", paper->has_half_pin,
        "hasLostSheet", paper->has_lost_sheet, "takesFeedback", paper->takes_feedback, "votes",
        whole ? whole->vote_count : 0, "quorum", viewer->service->policy.committee_members);
}

static bool is_read_by(const struct board_paper *paper, const char *reader)
{
    bool is_reader = !reader[0];
    for (guint i = 0; !is_reader && i < paper->seats->len; i++) {
        const struct board_seat *seat = &g_array_index(paper->seats, struct board_seat, i);
        is_reader = is_shown(paper, seat) && strcmp(seat->reader, reader) == 0;
    }
    return is_reader;
}

/* A fingerprint that changes whenever there is something new of this kind to say about the
 * paper. */
static uint32_t news_of(const struct viewer *viewer, const struct board_paper *paper, int kind)
{
    uint32_t news = g_str_hash(paper->handle) + paper->round;
    if (kind == KIND_VOTE)
        news += paper->whole->proposal.number;
    for (guint i = 0; i < paper->seats->len; i++) {
        const struct board_seat *seat = &g_array_index(paper->seats, struct board_seat, i);
        if (kind == KIND_LATE ? is_late(viewer, seat)
                              : kind == PAPER_WAITS_CORRECTION && seat->is_asking)
            news += g_str_hash(seat->code) + (uint32_t)(seat->until / WF_DAY) + seat->knows_writer;
    }
    return news;
}

/* Answers {kind, reader} with a slice of papers, and {count, news} for each kind.  The papers are
 * sorted by handle, so their order does not reveal when they arrived. */
static json_t *view_list(void *context, const json_t *asked, struct wf_error *error)
{
    const struct viewer *viewer = context;
    const char *wanted = wf_text_in(asked, "kind"),
               *reader = viewer->is_chief ? wf_text_in(asked, "reader") : "";
    g_autoptr(GPtrArray) found = g_ptr_array_new();
    uint32_t counts[KIND_COUNT] = {0}, news[KIND_COUNT] = {0}, mark = 0;
    (void)error;
    for (GTreeNode *at = g_tree_node_first(viewer->papers); at; at = g_tree_node_next(at)) {
        struct board_paper *paper = g_tree_node_value(at);
        unsigned kinds = is_read_by(paper, reader) ? kinds_of(viewer, paper, asked) : 0;
        for (int kind = 0; kinds >> kind; kind++) {
            if (!(kinds >> kind & 1))
                continue;
            counts[kind]++;
            news[kind] += news_of(viewer, paper, kind);
            if (strcmp(kind_word(kind), wanted) == 0) {
                g_ptr_array_add(found, paper);
                mark = wf_slice_mark(mark, paper->handle);
            }
        }
    }
    struct wf_slice slice = wf_slice_of(asked, found->len, ROWS_MAX, mark);
    for (size_t i = slice.from; i < slice.to; i++)
        wf_append(slice.rows, paper_json(viewer, found->pdata[i], asked));
    for (int kind = 0; kind < KIND_COUNT; kind++)
        wf_put(slice.answer, kind_word(kind),
               json_pack("{s:I s:I}", "count", (json_int_t)counts[kind], "news",
                         (json_int_t)news[kind]));
    wf_put_number(slice.answer, "total", found->len);
    wf_put_number(slice.answer, "quorum", viewer->service->policy.committee_members);
    wf_put_number(slice.answer, "members",
                  (int64_t)json_object_size(json_object_get(asked, "members")));
    return slice.answer;
}

static bool has_old_feedback(const struct viewer *viewer, const struct board_paper *paper)
{
    return paper->waits >> PAPER_WAITS_FEEDBACK & 1 &&
           viewer->now >= paper->released_at + FEEDBACK_DAYS * WF_DAY;
}

/* Answers {chiefs: [{office, own}]} with {news, hasOldFeedback}.  The news is 0 unless a paper needs a chief reader
 * and none can see it.  The askers know the writers, so they are not told which, how many, since when, or why. */
static json_t *view_unattended(void *context, const json_t *asked, struct wf_error *error)
{
    const struct viewer *viewer = context;
    const json_t *chiefs = json_object_get(asked, "chiefs");
    uint32_t news = 0;
    bool is_any_old = false;
    (void)error;
    for (GTreeNode *at = g_tree_node_first(viewer->papers); at; at = g_tree_node_next(at)) {
        const struct board_paper *paper = g_tree_node_value(at);
        bool is_unattended =
            office_waits(paper) & ~(1u << PAPER_WAITS_REDACTOR | 1u << PAPER_WAITS_HOLD) &&
            may_see(paper, asked);
        for (size_t i = 0; is_unattended && i < json_array_size(chiefs); i++)
            is_unattended = !may_see(paper, json_array_get(chiefs, i));
        if (is_unattended)
            news = 1 + (news + g_str_hash(paper->handle)) % NEWS_MAX;
        is_any_old |= has_old_feedback(viewer, paper) && may_see(paper, asked);
    }
    return json_pack("{s:i s:b}", "news", (int)news, "hasOldFeedback", is_any_old);
}

/* Answers {handle} with that paper, if the asker may see it. */
static json_t *view_one(void *context, const json_t *asked, struct wf_error *error)
{
    const struct viewer *viewer = context;
    const struct board_paper *paper = g_tree_lookup(viewer->papers, wf_text_in(asked, "handle"));
    if (may_see(paper, asked))
        return paper_json(viewer, paper, asked);
    (void)wf_fail(error, WF_NOT_FOUND, "there is no paper with this handle");
    return NULL;
}

/* A sheet's points, with the result that they would give if the committee adopted them. */
static json_t *sheet_json(const struct paper *paper, const int32_t *points)
{
    g_autofree struct paper *tried = g_memdup2(paper, sizeof *paper);
    json_t *scores = json_object();
    memcpy(tried->split, points, sizeof tried->split);
    paper_split(tried);
    for (int32_t i = 0; i < paper->pack.criteria_count; i++)
        wf_put_number(scores, paper->pack.criteria[i].name, points[i]);
    return json_pack("{s:o s:i s:i s:b}", "scores", scores, "total",
                     adjudicate_total(&paper->pack, points), "most", paper->pack.total_max,
                     "passes", tried->result.passed);
}

static int load(const struct viewer *viewer, const struct wf_machine *machine, const char *id,
                void *state, struct wf_error *error)
{
    struct wf_load stored = {.kind = machine->kind, .id = id};
    int result = wf_store_load(viewer->service->store, &stored, 1, error);
    wf_fields_sort(&stored.fields);
    if (!result)
        result = machine->read(&stored.fields, state, error);
    wf_fields_fini(&stored.fields);
    return result;
}

/* Appends `sheet`, which it takes, with the reader's sealed words.  Intake needs the reader's random
 * name to find their real one in those words. */
static int add_sheet(const struct viewer *viewer, const struct paper_seat *row, bool with_note,
                     json_t *sheet, json_t *answer, struct wf_error *error)
{
    g_autofree struct seat *seat = g_new0(struct seat, 1);
    int result = load(viewer, &seat_machine, row->code, seat, error);
    wf_put_text(sheet, "reader", row->reader);
    wf_put_text(sheet, "feedback", seat->words.feedback);
    wf_put_text(sheet, "note", with_note ? seat->words.committee_note : "");
    wf_append(json_object_get(answer, "sheets"), sheet);
    return result;
}

static int add_sheets(const struct viewer *viewer, json_t *answer, const struct paper *paper,
                      struct wf_error *error)
{
    wf_put(answer, "sheets", json_array());
    for (int32_t place = 1; place <= EXAM_SLOTS; place++) {
        int32_t at = paper_seat_at(paper, place);
        if (at >= 0 && paper->seats[at].known != EXAM_KNOWN_YES &&
            add_sheet(viewer, &paper->seats[at], true,
                      sheet_json(paper, paper->seats[at].sheet.points), answer, error))
            return -1;
    }
    return 0;
}

static void add_proposal(json_t *answer, const struct paper *paper)
{
    json_t *voters = json_array();
    for (int32_t i = 0; i < paper->vote_count; i++)
        wf_append(voters, json_string(paper->votes[i].id));
    wf_put(answer, "voters", voters);
    wf_put_number(answer, "passMark", adjudicate_pass_mark(&paper->pack));
    json_t *floors = json_object();
    for (int32_t i = 0; i < paper->pack.criteria_count; i++)
        if (adjudicate_result_floor(&paper->pack, i))
            wf_put_number(floors, paper->pack.criteria[i].name, paper->pack.criteria[i].floor);
    wf_put(answer, "floors", floors);
    wf_put_number(answer, "proposal", paper->proposal.number);
    if (paper->proposal.stands)
        wf_put(answer, "proposed", sheet_json(paper, paper->proposal.points));
}

/* Like view_one, and adds the sheets if the asker may decide the paper now. */
static json_t *view_sheets(void *context, const json_t *asked, struct wf_error *error)
{
    const struct viewer *viewer = context;
    const struct board_paper *paper = g_tree_lookup(viewer->papers, wf_text_in(asked, "handle"));
    json_auto_t *answer = view_one(context, asked, error);
    if (wf_flag_in(json_object_get(answer, "is"), kind_word(KIND_MINE))) {
        g_autofree struct paper *whole = with_current_votes(paper, asked);
        add_proposal(answer, whole);
        if (add_sheets(viewer, answer, whole, error) ||
            exam_open_to_committee(viewer->service, paper->handle, paper->whole, answer, error))
            return NULL;
    }
    return json_incref(answer);
}

/* Like view_one, and adds the sealed feedback if the asker may edit it.  It has no scores. */
static json_t *view_feedback(void *context, const json_t *asked, struct wf_error *error)
{
    const struct viewer *viewer = context;
    const char *handle = wf_text_in(asked, "handle");
    const char *marks = wf_text_in(json_object_get(asked, "members"), viewer->account);
    json_auto_t *answer = view_one(context, asked, error);
    g_autofree struct paper *paper = g_new0(struct paper, 1);
    if (!answer || load(viewer, &paper_machine, handle, paper, error))
        return NULL;
    if (!viewer->is_chief || !paper_takes_feedback(paper) || paper_has_met(paper, marks))
        return json_incref(answer);
    wf_put(answer, "sheets", json_array());
    for (const struct paper_seat *seat = paper->seats; seat < paper->seats + paper->seat_count;
         seat++) {
        if (seat->is_source && seat->known != EXAM_KNOWN_YES &&
            add_sheet(viewer, seat, false,
                      json_pack("{s:b}", "isEarlier", seat->round < paper->feedback.round), answer,
                      error))
            return NULL;
    }
    wf_put_flag(answer, "mayEdit", true);
    wf_put_flag(answer, "isDone", paper->feedback.is_done);
    wf_put_flag(answer, "isEarlier", paper->feedback.is_earlier);
    wf_put_flag(answer, "wasSent", paper->feedback.was_sent);
    wf_put_flag(answer, "isDelayed", paper->feedback.send_at);
    wf_put_number(answer, "version", paper->feedback.version);
    wf_put_text(answer, "edited", paper->feedback.text);
    return exam_add_ticket(viewer->service, handle, answer, error) ? NULL : json_incref(answer);
}

int office_answer(void *service, struct wf_worker *worker, const ProtobufCMessage *payload,
                  const char *id, const void *state, struct wf_buffer *reply,
                  struct wf_error *error)
{
    static const struct wf_view_handler views[] = {{WF_VIEW_PAPERS_LIST, view_list},
                                                   {WF_VIEW_PAPERS_ONE, view_one},
                                                   {WF_VIEW_PAPERS_SHEETS, view_sheets},
                                                   {WF_VIEW_PAPERS_FEEDBACK, view_feedback},
                                                   {WF_VIEW_PAPERS_UNATTENDED, view_unattended},
                                                   {0}};
    const Endorse__V1__StaffQuestion *question = (const void *)payload;
    struct viewer viewer = {.service = service,
                            .papers = office_board(service, error),
                            .account = question->account,
                            .is_chief = question->role & STAFF_CHIEF_READER,
                            .now = wf_worker_now(worker)};
    (void)id;
    (void)state;
    return viewer.papers ? wf_view_answer(views, &viewer, question, reply, error) : -1;
}

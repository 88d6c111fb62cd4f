/* wf_exam_feedback.h - what readers and the chief reader write about a paper.  Each text is sealed
 * under the key of the paper's text, which the writer's erasure destroys, and which exam lacks. */
#ifndef WF_EXAM_FEEDBACK_H
#define WF_EXAM_FEEDBACK_H

/* Bytes before sealing. */
enum {
    WF_READER_FEEDBACK_MAX = 6000,
    WF_COMMITTEE_NOTE_MAX = 3000,
    WF_EDITED_FEEDBACK_MAX = 12000
};

/* The labels under which they are sealed, so that one cannot pass for another. */
#define WF_READER_FEEDBACK_LABEL "feedback"
#define WF_COMMITTEE_NOTE_LABEL "committee-note"
#define WF_EDITED_FEEDBACK_LABEL "edited-feedback"

#endif

# What the outcomes mean.  Their names and members come from services/intake/portal/outcomes.def.
# requests.yaml explains the lines of members.  `shape` names an outcome's data, so that answers can refer to it.
opening: |
  # Outcomes
  Outcomes tell you what happened. [Read them from your log](/docs/requests#listOutcomes), or have them [pushed to you](/docs/guide#webhooks).
  The full type of `application.endorsed` is `org.endorse.application.endorsed.v1`. Ignore types and members that you do not know.
envelope: |
  specversion     1.0|     The version of CloudEvents.
  id              string   The outcome's ID.
  source          string   A URI for Endorse.
  type            string   The full type.
  subject         string   `application/{id}`, `person/{id}`, or `portal/{id}`.
  time            time     When it happened.
  sequence        integer  Its place in your log: 1, 2, 3, without gaps.
  number          integer  Its place among the outcomes of its subject.
  cause?          string   The ID of your event that led to it. `data.causedBy` also names other causes.
  datacontenttype application/json| The format of `data`.
  data            object   The members of this type.
groups:
  About your events:
    event.refused:
      does: A rule refused your event. Correct it and send it under a new ID. An incomplete submission is kept, so you only need to send what is missing.
    event.held:
      does: Your event arrived before the application was registered, or it is a step of the review and the submission is still incomplete. Once that has changed, it is applied or refused.
      members: until time When we give up waiting and refuse the event.
    event.applied:
      does: An event that was held or pending, or a renewal form that was short of hours, is now applied. A submission gets `application.submission.accepted` instead.
    event.unchanged:
      does: Your event changed nothing, usually because we had the fact already.
    staff.acted:
      does: The association's staff changed your case in their workspace. Read the case again to see how it stands.
  Applications:
    application.accepted: {does: The application is registered.}
    application.confirmed: {does: This is the dated proof of registration that was requested.}
    application.category.recorded: {does: The draft has a new category.}
    application.file.completed: {does: The application now meets every requirement. Invite the applicant to submit it.}
    application.corrected:
      does: A correction, exception, or extension was applied. This is how the application stands now. If `type` is that of the registration, the coordinator corrected it, so read the application again.
      members: |
        reason string The reason that you gave.
        until  date   The new deadline.
        essaysNeededFor string The `examId` whose essays were destroyed. Send them again.
    application.withdrawal.recorded: {does: The application is withdrawn.}
    application.expired: {does: A deadline passed and the application is closed. `application.extended` reopens it.}
    application.mail.failed:
      does: An email did not reach someone. Check their address and send `person.address.changed`.
      members: |
        personId string    The recipient.
        state    MailState What happened to the email.
        template string    Which email it was.
        detail   string    What the mail server said, if anything.
  Raters:
    application.rating.changed:
      does: A rating request has a new state, or was corrected. No outcome contains what a rater wrote.
      members: state RatingState The state of the request.
    application.rater.silent: {does: A rater's link expired without a rating. `text` says if no email reached them. Send `application.rater.replaced`.}
    application.rater.declined: {does: A rater declined. Send `application.rater.replaced`.}
    application.rater.unreachable: {does: We cannot email a rater. Correct their address or replace them. `text` says when only replacing them helps.}
  Review:
    application.submission.accepted: {does: The submission is complete. Assign a reviewer.}
    application.reviewer.checked: {does: We checked whether an assigned reviewer is enrolled.}
    application.review.started: {does: The reviewers can now decide.}
    application.review.split: {does: The reviewers disagree. Record another decision or change the reviewers.}
    application.information.requested: {does: The reviewers need more. Add it and send `application.amended`.}
    application.deferred: {does: The application is not approved yet. It can be completed and submitted again.}
    application.emerging: {does: The applicant has emerging status. They add what is missing and submit again.}
    application.emerging.ended: {does: Emerging status ran out.}
    application.exam.eligible: {does: The applicant is approved to take the exam. Send `exam.scheduled`.}
    application.endorsed: {does: The applicant is endorsed and on the registry. `standing.changed` has the dates.}
    application.sanction.changed:
      does: A sanction holds up the application, or no longer does. Ask for no fee while it waits for the lift.
      members: |
        waitsFor string `lift` (send `standing.sanction.lifted`), `statement` (send `renewal.no-sanction.attested`), or `nothing`.
        text     string The same in words.
  Exams:
    exam.sitting.recorded: {does: The exam is scheduled.}
    exam.part.recorded: {does: The result of part one is on record.}
    exam.review.started: {does: The essays have arrived. They are checked for names and then scored.}
    exam.result.released: {does: An exam or appeal has its result. It comes again if a new reading raises the score., shape: ExamResult}
    exam.retake.accepted: {does: The retake is allowed. Send `exam.scheduled` for that day.}
    exam.appeal.started:
      does: An appeal is under way.
      members: |
        kind            AppealKind The kind of appeal.
        essaysNeededFor string     The `examId` whose essays were destroyed. The appeal goes on once you send them again.
  People and renewals:
    standing.changed:
      does: An endorsement began, was renewed, or has a new status. The registry follows.
      shape: Standing
      members: status string `STANDING_` and one of `ACTIVE`, `LAPSED`, `INACTIVE_VOLUNTARY`, `INACTIVE_SANCTION`, `ARCHIVED`, `EMERITUS`, and `ERASED`. `STANDING_STATUS_UNSPECIFIED` means that it was granted by mistake.
    renewal.opened: {does: The person can now renew. The list shows what they need.}
    renewal.judged:
      does: A renewal form was judged.
      members: state received|accepted Whether the renewal still waits for something, or is complete.
    renewal.audit.changed:
      does: An audit of a renewal was opened, or its audit has a new state.
      members: |
        state asked|satisfied|failed|next-renewal|withdrawn The state of the audit. Staff can withdraw one that they started.
        until date|null The last day for the person's records, or else for its result.
        recordsOn date The day on which [proof was uploaded](/docs/requests#uploadProof), or staff marked the records as received. The audit then waits for its result, and `until` no longer applies.
        seed  string    The random number of the draw, in hexadecimal.
        draw  integer   The seed modulo 100. Below the association's percentage, the renewal is audited.
        cause string    `hours-short` if the form attested the hours, but those entered fall short. Such a renewal is audited whatever the draw. `staff` if they started the audit, which then has no draw.
    person.erased: {does: The person's data is erased at one or all of your associations. You or their staff asked for it.}
  Webhooks:
    webhook.stopped:
      does: We stopped pushing to your endpoint. Repair it, then [push again](/docs/requests#pushAgain).
      members: |
        undeliveredFrom integer The first `sequence` that you did not get.
        answer          string  What your endpoint last answered.
  The service:
    service.restored:
      does: We went back to a backup. [Send your recent events again](/docs/guide#after-a-restore).
      members: |
        restoredAt  time    When Endorse was restored from a backup.
        resendSince time    Events that we accepted since this time may be lost.
        lastKept    integer The last `sequence` that is sure to be as you read it.

members: |
  ageLine         AgeLine       The age range.
  answerBy        date          The day by which the coordinator asked for an answer. Nothing expires then.
  applicationId   string        The application that led to the endorsement.
  association     string        The association's ID.
  attempt         integer       The attempt, counted from 1.
  attested        boolean       The association takes the form's word for the hours.
  category        Category      The category of endorsement.
  causedBy        Cause         What led to this outcome.
  comments        string[]      Feedback for the applicant.
  confirmedOn     date          The day of this proof.
  correct         integer       The number of correct answers.
  countable       boolean       The rating is complete and counts.
  criteria        Criterion[]   The score for each criterion. They may not add up to `score`, because the total and each of them are settled separately. If you show both, please say so.
  decidedBy       string        The person ID of whoever decided. For the result of a review, `coordinator` unless the reviewers decided.
  decidedOn       date          The day of the decision.
  decisions       ReviewDecision[] The decisions of this round.
  draftUntil      date          The last day to submit.
  edition         string        The edition of the association's rules that applied.
  endedBy         death|resignation|retirement|move Why an archived endorsement ended, if staff recorded that.
  eligibleUntil   date          The last day to take the exam.
  emerging        boolean       The submission is enough for emerging status only.
  emergingUntil   date          The last day of emerging status.
  endedOn         date          The day it ended.
  endorsedOn      date          The day of the endorsement.
  enrolled        boolean       If false, send `reviewer.enrolled` so that their decision counts.
  event           string        The ID of your event. It is empty if staff made a correction.
  examId          string        Your ID for the attempt.
  expiredOn       date          The day it expired.
  extendedUntil   date          The extended deadline.
  field           string        The field at fault.
  from            string        The application's state before.
  items           integer       The number of questions.
  judgedBy        string        The edition under which an approved application fell short.
  judgedOn        date          The day as of which the requirements were judged.
  lateUntil       date          The last day for a late renewal.
  missing         string[]      The codes of the requirements that are not met.
  most            integer       The highest possible score.
  notCounted      NotCounted[]  What does not count, and why.
  notEnoughInformation integer  How many questions the rater could not answer.
  opensOn         date          The first day to renew.
  part            integer       The part of the exam.
  partOne         open|passed|not-passed The multiple-choice part.
  partTwo         open|passed|not-passed The essays.
  parts           integer[]     The parts to retake.
  passed          boolean       The applicant passed.
  personId        string        The applicant's person ID.
  questions       string        The path of a public page with the questions that raters get.
  passPercent     integer       The percent of `most` that these essays needed.
  raterId         string        The rater's person ID.
  reason          string        The [reason's code](/docs/reasons).
  reasons         string[]      The codes that the reviewers gave.
  reasonsWithheld boolean       Reasons that would reveal a rating were replaced by `reference-rating`.
  registeredOn    date          The day of the registration.
  renewalDue      date          The last day through which the endorsement is held.
  request         integer       The number of the rating request.
  requirements    Requirement[] Every requirement, met or not.
  resolution      integer       The number of this result. An appeal brings a higher one.
  retakeFrom      date          The first day for a retake.
  reviewerId      string        The reviewer's person ID.
  reviewOpens     date          The first day on which reviewers can decide.
  right           string        A value or limit that would be accepted.
  role            RaterRole     How the rater knows the applicant.
  round           integer       The round of review, counted from 1.
  rule            string        The rule that set the next step.
  score           number        The score of the essays.
  since           date          The day this status began.
  form            string        The exam form for part two, if one was chosen.
  sittingOn       date          The day of the exam.
  staffId         string        The ID of the staff member who acted.
  state           string        The [application's state](/docs/objects#ApplicationSummary).
  submitFrom      date          The earliest `submittedOn` with which it is complete.
  submittedOn     date          The day it was submitted.
  text            string        An explanation for people.
  transferFrom    string        The association that the endorsement comes from.
  type            string        The type of your event.
  validUntil      time          When the rating stops counting.

shapes:
  Cause: |
    kind     event|other-portal|operator|rater|deadline|delivery|exam|service Who or what acted.
    event?   string The ID of your event.
    subject? string The subject of your event.
  Rule: |
    requirement string  The [requirement's code](/docs/reasons#requirements-of-applications).
    text        string  The requirement as a sentence, or what is missing for it.
    unit        string  What the figures count, such as `hour-hundredths`, `minor-units` (cents), `months`, or `yes` (0 or 1).
    needed      integer How much is needed.
    rule        string  The key in the association's rules.
    roles?      RaterRole[] One rater must have one of these roles.
  Requirement: |
    +Rule
    met        boolean   The requirement is met.
    have       integer   How much counts.
    short      integer   How much is missing.
    edition    string    The edition of the rules.
    items?     integer   How many entries, payments, or ratings count.
    by?        string[]  Their IDs.
    byLeftOut? integer   How many IDs did not fit in `by`.
    elsewhere? string    The association that serves the region where the applicant lives.
    exception? Exception The exception that waives it for an application.
    waived?    Waiver    The exception that waives it for a renewal.
  Exception: |
    exceptionId  string Your ID for the exception.
    requirement? string The requirement that it waives.
    entryId?     string The entry that it lets count.
    reason?      string The reason that you gave.
    decidedBy?   string The person ID of whoever decided.
  Waiver: |
    exception string Your ID for the exception.
    reason    string The reason that you gave.
    decidedBy string The person ID of whoever decided.
  NotCounted: |
    id       string The ID of the entry, payment, or rater.
    why      string The [cause's code](/docs/reasons#what-does-not-count).
    text     string The cause as a sentence.
    rule?    string The key in the association's rules.
    edition? string The edition of the rules.
    countedHundredths? integer Of hours that are `divided` between two renewal periods, the part that counts for this one.
  ReviewDecision: |
    reviewerId string   The reviewer's person ID.
    decision   Decision What they decided.
    decidedOn  date     The day of the decision.
    counts     boolean  False while the reviewer is not enrolled.
  Criterion: |
    criterion string  The criterion's ID.
    title?    string  Its name.
    score     number  The applicant's score.
    most      integer The highest possible score.
    minimum?  integer A score below this fails the essays, whatever their total.

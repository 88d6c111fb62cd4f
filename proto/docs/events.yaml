# What the events mean.  Their names, fields, and limits come from messages.def, events.proto, and fields.def.
# The examples of a group are one story, on November 2, 2026; portal_journey_test.py publishes them in this order.
opening: |
  # Events
  Send these to [POST /v1/events](/docs/requests#publish). The full type of `application.submitted` is `org.endorse.application.submitted.v1`.
  The examples are dated as if today were November 2, 2026, and many build on earlier ones.

  An **ID** has letters, digits, and `. _ ~ -`, and does not start with `.` or `-`. A **code** has lowercase letters, digits, and single hyphens.
  A boolean that you leave out is false.

  Besides the outcomes listed, any event can be [refused, held, or change nothing](/docs/guide#results). Any fact can complete an application or renewal that was waiting for it.
  An operator decides which associations your portal acts for, and can limit it to some types.
envelope: |
  specversion  1.0|    The version of CloudEvents.
  id           string  Your ID for the event, unique for its subject: 1 to 64 visible ASCII characters.
  source       string  A URI for your portal. It is only a label; the token says who you are.
  type         string  The full type.
  subject      string  `application/{id}` or `person/{id}`, with an ID of up to 64 characters (47 for a person). A new one begins with [your prefix](/docs/guide#ids).
  time?        time    When it happened. It orders changes to a person and their memberships. Other rules use the dates in `data`.
  traceparent? string  Your W3C trace context.
  datacontenttype? application/json| The format of `data`.
  data         object  The fields of this type. Unknown fields are refused.
senders:
  any: Any portal
  application: The portal that registered the application
  association: Any portal of the association, if the person is new, is the association's, or is [shared with it](/docs/guide#people-of-other-associations)
  person: The person's own portal, which is the first of their association that sent an event about them
  hours: The person's own portal, or one that has had an application of theirs
groups:
  People:
    person.name.changed:
      does: Sets the name that emails and the registry show. The first event about a person creates their record. It changes nothing if its `time` is before that of one that you have sent, or before a correction by staff or the person. Without a `time`, the last to arrive counts.
      example: {displayName: Avery Example}
    person.address.changed:
      does: Sets the email address, without invisible marks such as a zero-width space. The old one is told, and its links stop working. If the person is a rater with an open request, the request is sent again. An exam reader's sign-in moves only with this event, so send it after `staff.acted` if you agree with a coordinator's correction. It changes nothing if its `time` is before that of one that you have sent, or before a correction by staff or the person. Without a `time`, the last to arrive counts.
      example: {email: avery@home.example}
    person.residence.changed:
      does: Sets where the person lives. Some associations take applications only from their own region. It changes nothing if its `time` is before that of one that you have sent, or before a correction by staff or the person. Without a `time`, the last to arrive counts.
      example: {region: US-MA, country: US}
    person.language.chosen:
      does: Sets the language of the person's emails, `en` or `es`. Without it, they are in the association's language. It changes nothing if its `time` is before that of one that you have sent, or before a correction by staff or the person. Without a `time`, the last to arrive counts.
      example: {language: es}
    person.profile.changed:
      does: Replaces the details that could identify the person in an essay. We use them to redact exam papers and to find readers' conflicts of interest. It changes nothing if its `time` is before that of one that you have sent, or before a correction by staff or the person. Without a `time`, the last to arrive counts.
      example: {formerNames: [Avery Sample], employers: [Example Family Center], places: [Exampleton]}
    membership.expired:
      does: Ends a membership. Its last day is the day before `expiredOn`. It changes nothing if a verification with a later `time` is on record.
      example: {association: MassAIMH, expiredOn: 2026-01-01}
    membership.verified:
      does: Records a membership. Send `untilOn`, or send `boughtOn` and the association's rule sets the end. It never shortens one; send `membership.expired` for that. If its `time` is before an expiration or a correction by staff, it cannot reach beyond the day that they set.
      example: {association: MassAIMH, untilOn: 2027-12-31}
    reviewer.enrolled:
      does: Lets the person review applications for the association. Until then, their decisions are kept but do not count.
      brings: [application.reviewer.checked]
      id: reviewer-1
      example: {association: MassAIMH, category: MHS, ageLine: IMH}
    exam.reader.enrolled:
      sender: any
      does: Lets the person score the exam papers of your associations. They get another association's only if its chief reader or an operator agrees. It replaces their earlier enrollment, which must be your portal's.
      id: reader-1
      example: {qualifications: [{category: MHM_P, untilOn: 2028-12-31}], languages: [en], capacity: 6, windowDays: 90, active: true}
    person.endorsement.verified:
      does: Records an endorsement that a rater or supervisor holds elsewhere, so that their ratings and hours count. Without a category, it records that the coordinator vetted them. It does not put anyone on the registry.
      id: supervisor-1
      example: {association: MassAIMH, category: MHM_C, ageLine: IMH, fromOn: 2018-03-01}
    person.endorsement.withdrawn:
      does: Takes back a `person.endorsement.verified` that was sent by mistake.
      id: supervisor-1
      example: {association: MassAIMH, category: MHM_C, ageLine: IMH, fromOn: 2018-03-01, reason: Entered for the wrong person}
    person.joined:
      does: Merges two records of one person. The subject continues and takes over the other record's endorsements, payments, and hours. A record that another association shares must be the subject.
      brings: [standing.changed]
      id: reviewer-1
      example: {otherPersonId: supervisor-1, reason: Signed up twice}
    person.erasure.requested:
      does: Erases the person at your associations, or only at the one that you name, with their endorsements, applications, and ratings. Any other association keeps its records, and the name goes with the last. Reasons about them read `(erased)` from then on, also in earlier outcomes. This cannot be undone.
      brings: [person.erased, standing.changed]
      id: reader-1
      example: {requestedOn: 2026-11-02}

  Applications:
    application.registered:
      does: Opens an application and emails the applicant. Events that were held for it are now applied in order. Only the coordinator can correct `registeredOn`, before the submission. If `personId` is wrong, withdraw the application and register another under a new ID. Nothing moves to that one.
      brings: [application.accepted, application.sanction.changed]
      example: {association: MassAIMH, personId: P-1, category: FS, ageLine: IMH, registeredOn: 2026-09-01, sector: SECTOR_HOME_VISITING}
    application.category.changed:
      does: Changes the category of a draft. This is possible until the first rater is named.
      brings: [application.category.recorded]
      example: {category: MHM_P, ageLine: IMH, changedOn: 2026-09-02}
    application.advisor.assigned:
      does: Names the applicant's advisor, who is then emailed when the state changes.
      example: {advisorId: advisor-1}
    application.confirmation.requested:
      does: Emails the applicant a dated proof of registration. You can ask as often as needed.
      brings: [application.confirmed]
      example: {}
    application.extended:
      does: Moves the next deadline (of the draft, the exam, or emerging status), if the association has one. It reopens an expired application.
      brings: [application.corrected]
      example: {untilOn: 2029-06-30, reason: Family leave, decidedBy: coordinator-1}
    application.withdrawn:
      does: Closes the application and cancels its open rating requests. Raters who had not answered are told by email.
      brings: [application.withdrawal.recorded]
      example: {reason: moved-away}
    application.reopened:
      does: Takes back a withdrawal. The application continues where it was, and its deadlines move by the days it was closed. Its exam essays are destroyed 30 minutes after the withdrawal. If they are needed again, the outcome has `essaysNeededFor`.
      brings: [application.corrected]
      example: {reason: Withdrawn by mistake}

  Evidence and fees:
    application.education.added:
      does: Adds a degree, certificate, or license.
      example: {entryId: education-1, level: EDUCATION_MASTER, fieldOfStudy: Early childhood studies, school: Example State College, completedOn: 2018-05-20}
    application.transcript.received:
      does: Records the transcript for an education entry. It may arrive before that entry. To show reviewers the file, [upload it](/docs/requests#uploadDocument) first and name it here.
      example: {entryId: education-1, official: true}
    application.work.added:
      does: Adds work experience. Leave out `untilOn` if the job continues.
      example: {entryId: work-1, title: Program director, employer: Sample Family Center, kind: WORK_LEADERSHIP, fromOn: 2019-01-07, hoursPerWeek: 40, paid: true}
    application.training.added:
      does: Adds training hours.
      example: {entryId: training-1, title: Listening to babies, competencies: [watching-first], topic: TRAINING_IMH, hoursHundredths: 3000, completedOn: 2026-04-17}
    application.rsc.added:
      does: Adds hours of reflective supervision/consultation (RSC) that the applicant received.
      example: {entryId: rsc-1, providerId: rater-1, providerCategory: MHM_C, providerAgeLine: IMH, hoursHundredths: 2400, fromOn: 2025-01-06, untilOn: 2026-06-30}
    application.entry.withdrawn:
      does: Takes back an entry of education, work, training, or supervision. To correct an entry, send it again with `replaces`.
      example: {entryId: rsc-1}
    application.ethics.signed:
      does: Records the signature on the Code of Ethics. The text and its version are at `/ethics/{association}`.
      example: {version: "2024", signedOn: 2026-09-03}
    application.agreement.signed:
      does: Records the signature on the Endorsement Agreement. Any version counts; the association's requirements name the current one.
      example: {version: "2024", signedOn: 2026-09-03}
    application.fee.paid:
      does: Records a payment toward the registration, processing, or reinstatement fee. After the approval, only staff can enter one.
      example: {paymentId: payment-1, kind: FEE_REGISTRATION, amountMinor: 2500, currency: USD, paidOn: 2026-09-01}
    application.fee.refunded:
      does: Records that money was returned. The payment still counts.
      brings: [application.corrected]
      example: {paymentId: payment-1, amountMinor: 1000, refundedOn: 2026-09-10, reason: Scholarship}
    application.fee.withdrawn:
      does: Takes back a payment. An earlier approval stands. For a check that bounced, send `returnedOn`. The check and its refunds then stay in the cash book, those refunds are owed too, and the applicant gets an email. Without `returnedOn`, the payment was a mistake, and is removed with its refunds. That is refused as `fee-has-refund` if staff have refunded the fee.
      brings: [application.corrected]
      example: {paymentId: payment-1, reason: The check bounced, returnedOn: 2026-09-15}
    application.exception.granted:
      does: Waives one requirement, or lets one entry count. Send either `requirement` or `entryId`. To confirm the category that an entry gives for its provider, send that `entryId` with the `requirement` `provider-claimed`.
      brings: [application.corrected]
      example: {exceptionId: exception-1, requirement: processing-fee, reason: Scholarship, decidedBy: coordinator-1}
    application.exception.withdrawn:
      does: Takes back an exception. A submitted application is judged again when it is approved.
      brings: [application.corrected]
      example: {exceptionId: exception-1, reason: Granted on the wrong application}

  Raters:
    application.rater.named:
      does: Emails the rater a private link to the rating form, and reminds them. Send their name and address to `person/{raterId}`.
      brings: &asking [application.rating.changed, application.rater.unreachable, application.rater.declined, application.rater.silent]
      example: {raterId: rater-1, role: RATER_SUPERVISOR, endorsed: true, endorsedCategory: MHS}
    application.waiver.chosen:
      does: Records whether the applicant waives the right to see this rating. The rater is shown the choice.
      example: {raterId: rater-1, waived: true}
    application.rater.replaced:
      does: Cancels one rater's request and asks another rater. A completed rating stays and counts. To correct the `role` or `language` before a rater answers, name the same rater again. The request and its saved answers stay, the rater is emailed, and you get `application.rating.changed`. Once the rating is complete, only the association's coordinator can correct the role.
      brings: *asking
      example: {raterId: rater-1, newRaterId: rater-2, role: RATER_SUPERVISOR}
    application.rater.reminded:
      does: Emails the rater their link again, at the applicant's wish. That is possible three times, and three days after the last email.
      example: {raterId: rater-2}
    application.rater.vetted:
      does: Lets a rater count as endorsed, because the coordinator approved them.
      example: {raterId: rater-2, vetted: true}
    application.rating.received:
      does: Records a rating that came in on paper or through another system. No request is sent.
      brings: [application.rating.changed]
      example: {raterId: rater-3, role: RATER_TEACHER, receivedOn: 2026-09-21, recommended: true, keptBy: association-office}

  Review:
    application.notice.given:
      does: Gives the coordinator the applicant's word, such as "I have paid". It counts for nothing, and waits until the requirement is met or the coordinator answers. `NOTICE_ANSWER` is for the reviewers, so send it before the application is submitted again.
      example: {topic: NOTICE_FEES, note: My employer sent a check on September 28.}
    application.submitted:
      does: Judges the requirements as of `submittedOn`. If any are not met, you get the reason `incomplete` with the list. The submission then waits, and is judged again with each fact dated on or before that day.
      brings: [application.submission.accepted, application.review.started, application.endorsed]
      example: {submittedOn: 2026-10-01}
    application.reviewer.assigned:
      does: Assigns a reviewer, who must be enrolled (`reviewer.enrolled`) and have no other role in the application.
      brings: [application.review.started, application.reviewer.checked]
      example: {reviewerId: reviewer-1}
    application.decision.recorded:
      does: Records a reviewer's decision. Once enough reviewers agree, it takes effect. If staff have assigned reviewers in the workspace, it waits for those too, and all must agree. An approval endorses the applicant, unless the category has an exam.
      brings: [application.endorsed, standing.changed, application.exam.eligible, application.emerging, application.information.requested, application.deferred, application.review.split]
      example: {reviewerId: reviewer-1, decision: DECISION_APPROVE, decidedOn: 2026-10-09}
    application.decision.withdrawn:
      does: Takes back a decision. Unless the other reviewers reach the same result, the review reopens and any endorsement is revoked. Leave out `reviewerId` to take back a transfer or a reinstatement that needed no decision. It then waits for the coordinator.
      brings: [application.corrected, standing.changed]
      example: {reviewerId: reviewer-1, reason: Recorded on the wrong application}
    application.amended:
      does: Answers a request for more information and starts a new round of review. Add the new entries first.
      brings: [application.submission.accepted, application.review.started]
      example: {note: training}
    application.reviewer.withdrawn:
      does: Takes a reviewer off the application. Their decision no longer counts.
      example: {reviewerId: reviewer-1, reason: unavailable}

  Exams:
    exam.scheduled:
      does: Sets the exam date of an approved applicant. It can be moved until a result arrives.
      brings: [exam.sitting.recorded]
      example: {examId: exam-1, sittingOn: 2026-11-02}
    exam.part.resulted:
      does: Reports the result of part one, the multiple-choice part.
      brings: [exam.part.recorded, exam.result.released, application.endorsed]
      example: {examId: exam-1, part: 1, correct: 52, items: 60}
    exam.part.withdrawn:
      does: Takes back the result of part one, or with `part` 2 the essays and their result. An endorsement based on it is revoked. It also undoes a failure or an expiry for a part that never arrived.
      brings: [application.corrected, standing.changed]
      example: {examId: exam-1, part: 1, reason: Copied from the wrong row}
    exam.essay.submitted:
      does: Hands in part two. Exam readers score it without knowing who wrote it, and you see no scores until the result is released.
      brings: [exam.review.started, exam.result.released, application.endorsed]
      example: {examId: exam-1, form: mentor-policy-1, language: en, answers: [I would begin by listening to the families., I would bring the agencies to one table.]}
    exam.missed:
      does: Says that the examinee was absent. If nothing has arrived, the sitting is canceled and is no attempt. Otherwise the missing part is not passed. No deadline does this for you.
      brings: [application.corrected, exam.result.released]
      example: {examId: exam-1, reason: Did not come}
    exam.hold.changed:
      does: Holds back the results of the examinee's sitting, or releases them. Only staff can release what staff hold.
      brings: [exam.part.recorded, exam.result.released, application.endorsed]
      example: {sittingOn: 2026-11-02, held: true}
    exam.retake.requested:
      does: Asks to retake a failed part. Once it is accepted, schedule the exam for that day under a new `examId`. Leave out `reason`, with which only the registrar can admit someone up to 30 days early.
      brings: [exam.retake.accepted]
      example: {part: 2, requestedOn: 2026-11-02, sittingOn: 2027-11-08}
    exam.appeal.requested:
      does: Appeals a failed part two, once for each kind of appeal. An appeal never lowers the result.
      brings: [exam.appeal.started, exam.result.released]
      example: {examId: exam-1, kind: APPEAL_RESCORE, requestedOn: 2026-11-02}

  Imports:
    standing.imported:
      does: Puts someone who is already endorsed on the registry. No emails or deadlines start until the import is released. Someone whose last day to renew has just passed can come in with the `status` `IMPORTED_RENEWING`.
      brings: [standing.changed]
      example: {association: MassAIMH, category: FA, ageLine: IMH, endorsedOn: 2020-06-15, renewedUntilOn: 2026-12-31, importId: import-1}
    standing.import.released:
      does: Starts emails and deadlines for an imported person. They have at least 30 days to renew.
      brings: [renewal.opened]
      example: {association: MassAIMH, importId: import-1}
    standing.import.withdrawn:
      does: Undoes a person's import, within 30 days.
      brings: [standing.changed]
      id: P-2
      example: {association: MassAIMH, importId: import-1, reason: Imported from an old list}

  Renewals:
    renewal.activity.added:
      sender: hours
      does: Adds hours of training or reflective supervision. Send them once; they count for every category the person holds. We do not ask the coordinator about a provider whom we do not know, so send `person.endorsement.verified` for them, before or after the hours. A person has room for 512 entries. When those are used, entries that are too old to count are archived, and you can no longer read, resend, or change them.
      brings: &renewing [renewal.judged, standing.changed, renewal.audit.changed]
      example: {activityId: activity-1, topic: TRAINING_DEI, trainingHundredths: 1500, fromOn: 2026-03-02, untilOn: 2026-03-06}
    renewal.fee.paid:
      does: Records a renewal, late, or reinstatement fee. If it is refused, we do not add it to the account, so correct it, refund it, or ask the coordinator to enter it. What a complete renewal does not need is a surplus, which is yours to refund too. If it replaces a payment that was withdrawn after the person left or transferred, give it the date of that one.
      brings: *renewing
      example: {association: MassAIMH, paymentId: payment-2, kind: FEE_RENEWAL, amountMinor: 4000, currency: USD, paidOn: 2026-11-02}
    renewal.ethics.attested:
      does: Records the signature on the Code of Ethics for this renewal. A version that we do not know waits for the coordinator, and the outcome `ethics-version` names those that count.
      brings: *renewing
      example: {association: MassAIMH, version: "2024", signedOn: 2026-11-02}
    renewal.no-sanction.attested:
      does: Records the person's statement that no licensing board has sanctioned them.
      brings: *renewing
      example: {association: MassAIMH, attestedOn: 2026-11-02}
    renewal.submitted:
      does: Hands in the renewal form for one category. The endorsement is renewed as soon as everything is in, in any order. A form that is short of hours is kept, and reads as applied once later hours make it enough; do not send it again.
      brings: *renewing
      example: {association: MassAIMH, category: FA, ageLine: IMH, submittedOn: 2026-11-02}
    renewal.audit.answered:
      does: Records the result of an audit that `renewal.audit.changed` announced.
      brings: *renewing
      example: {association: MassAIMH, satisfied: true, answeredOn: 2026-11-02}
    renewal.withdrawn:
      does: Takes back a renewal form. A renewal that depended on it reopens.
      brings: &judged [renewal.opened, renewal.judged, renewal.audit.changed, standing.changed]
      example: {association: MassAIMH, category: FA, ageLine: IMH, reason: Entered for the wrong person}
    renewal.activity.withdrawn:
      sender: hours
      does: Takes back an entry of hours. A renewal that depended on it reopens.
      brings: *judged
      example: {activityId: activity-1, reason: Wrong number of hours}
    renewal.fee.refunded:
      does: Records that money was returned. A completed renewal stands.
      brings: [renewal.judged]
      example: {association: MassAIMH, paymentId: payment-2, amountMinor: 1000, refundedOn: 2026-11-02, reason: Overpaid}
    renewal.fee.withdrawn:
      does: Takes back a payment. A renewal that depended on it reopens. For a check that bounced, send `returnedOn`. The check and its refunds then stay in the cash book, those refunds are owed too, and the person gets an email. Without `returnedOn`, the payment was a mistake, and is removed with its refunds. To undo that, send the payment again under a new event ID. The coordinator gets a note of a removed refund, and of a payment that comes again.
      brings: *judged
      example: {association: MassAIMH, paymentId: payment-2, reason: The check bounced, returnedOn: 2026-11-02}
    standing.extended:
      does: Moves the person's next deadline (of an audit, a leave, or the renewal).
      brings: *judged
      example: {association: MassAIMH, untilOn: 2027-02-28, reason: Illness, decidedBy: coordinator-1}
    standing.exception.granted:
      does: Waives one requirement of the current renewal or reinstatement, or lets one entry of hours count in full.
      brings: *renewing
      example: {association: MassAIMH, exceptionId: exception-2, requirement: training, reason: Family leave, decidedBy: coordinator-1}
    standing.exception.withdrawn:
      does: Takes back an exception. A renewal that depended on it reopens.
      brings: *judged
      example: {association: MassAIMH, exceptionId: exception-2, reason: Granted to the wrong person}

  Changes of standing:
    standing.category.archived:
      does: Takes one of the person's categories off the registry.
      brings: *judged
      example: {association: MassAIMH, category: FA, ageLine: IMH}
    standing.category.added:
      does: Restores an archived category, until its renewal would have been due. On the day of the archiving, that leaves no break. A new category needs an application.
      brings: *judged
      example: {association: MassAIMH, category: FA, ageLine: IMH}
    standing.sanction.reported:
      does: Makes all of the person's endorsements at the association inactive at once, and holds up their applications there. A sanction is known by its date, so one that is already on record changes nothing, even after its lift.
      brings: &sanctioned [renewal.opened, renewal.judged, renewal.audit.changed, standing.changed, application.sanction.changed]
      example: {association: MassAIMH, reportedOn: 2026-11-02}
    standing.sanction.lifted:
      does: Records that the sanctions dated on or before this day are over. The person stays inactive until they are reinstated. Their applications go on, and an approval that was waiting goes out after 30 minutes.
      brings: *sanctioned
      example: {association: MassAIMH, liftedOn: 2026-11-02}
    standing.change.withdrawn:
      does: Takes back a sanction, lift, leave, or retirement that was reported by mistake. Of several, it takes back the one reported last, which may be one that staff planned for a later day. An audit that the mistake ended is open again, and lost time is given back. A lift cannot be taken back while an endorsement granted or reinstated after it stands. CHANGE_RETURN takes back a reinstatement by request or a return from leave, until the person renews or their endorsements change. While a request is not complete, it withdraws that request. CHANGE_AUDIT_RESULT takes back the last result of an audit, and a renewal that depended on it opens again.
      brings: *sanctioned
      example: {association: MassAIMH, change: CHANGE_SANCTION, reason: Reported for the wrong person}
    standing.transferred:
      sender: association
      does: Moves the person's active endorsements to another association, with their original dates. A completed renewal still counts there, and an open one keeps its due date, with at least 30 days. The portal must serve both associations. It is refused if a renewal is overdue when it arrives, or if staff have planned a leave or an ending. To undo a transfer within 30 days, swap the two associations and add `isMistake`. Without that, a transfer back in those days also counts as an Undo, but takes all that is active.
      brings: *judged
      example: {fromAssociation: MassAIMH, toAssociation: VAIMH, "on": 2026-11-02}
    standing.leave.started:
      does: Makes the person's endorsements inactive for a time, if the association offers a leave.
      brings: *judged
      example: {association: VAIMH, fromOn: 2026-11-02, untilOn: 2027-04-30}
    standing.reinstatement.requested:
      does: Starts the return from a lapse, leave, or lifted sanction. If the association asks for new ratings or a review, register an application with `returning` instead.
      brings: *judged
      example: {association: VAIMH, requestedOn: 2026-11-02}
    standing.listing.chosen:
      does: Takes the person out of the association's public lists and searches, or lists them again. Their entry still opens by its number or link, and they renew as before. No email is sent.
      example: {association: MassAIMH, choice: REGISTRY_UNLISTED}
    standing.retired:
      does: Gives the person emeritus status, if the association offers it.
      brings: *judged
      id: P-3
      example: {association: CT-AIMH, "on": 2026-11-02}

# By JSON name.  Message.name wins where a name means something else.
fields:
  aboutGivenRsc: The sessions were about the supervision that the applicant provides.
  active: The reader takes new papers.
  activityId: Your ID for this entry of hours.
  addresses: Street addresses of home and office.
  advisorId: The advisor's person ID.
  ageLine: The age range.
  agesServed: The ages of the children served.
  amountMinor: The amount in cents.
  answeredOn: The day the audit was decided.
  answers: As many plain-text answers as the form takes, in the order of `prompts`, or else of the form.
  prompts: The ID of each answer's prompt. Needed if the form lets examinees choose, such as two of three.
  association: The association's ID.
  attestedOn: The day the statement was signed.
  boughtOn: The day the membership was bought.
  capacity: The most papers within `windowDays`.
  category: The category of endorsement.
  change: Which change to take back.
  changedOn: The day of the change.
  competencies: The codes of the competencies that the entry covers, from `GET /v1/applications/{id}/competencies`. A code that is not on that list is kept, and covers nothing.
  completedOn: The day it was completed.
  correct: The number of correct answers.
  country: The country.
  currency: The association's currency.
  decidedBy: The person ID of whoever decided.
  decidedOn: The day of the decision.
  decision: What the reviewer decided.
  description: What it was about. Ask applicants not to name children or families.
  discipline: Your code for the profession, such as `social-work`. It affects no decision.
  displayName: The full name.
  documentId: The document that you uploaded for it. With `official`, it is shown as the official transcript of this entry.
  email: The email address.
  employer: The employer.
  employers: Current and past employers.
  endorsed: The rater is endorsed.
  endorsedCategory: The category that the rater holds.
  endorsedOn: The day the person was first endorsed.
  entryId: Your ID for the entry.
  examId: Your ID for this attempt.
  exceptionId: Your ID for the exception.
  fund: The grant or scholarship that pays for a waived fee, for the report to the funder. Name no person.
  expiredOn: The first day without membership.
  held: True holds the results back, and false releases them.
  sittingTime: When the sitting begins, with its time zone, in the words that the examinee's email is to have. If the day stays the same, leaving it out keeps the time.
  sittingPlace: The address or the link of the sitting, for the same email, and kept in the same way. It must say nothing about a person.
  holdResults: Holds the results back until `exam.hold.changed` releases them.
  families: The number of families served in that time.
  field: Your code for the field of study.
  fieldOfStudy: The field of study, in the applicant's words.
  form: The name of the exam form.
  ExamScheduled.form: The form for part two. The essays must then name it. A moved sitting keeps it, and a retake does not. To correct it, send the same `examId` and day again before the essays.
  ReaderQualification.form: The exam form. Leave it out for every form of the category.
  ActivityAdded.format: The format of the training.
  ActivityAdded.replaces: This event replaces the whole entry with that ID, which you must be allowed to withdraw. A renewal that then lacks hours opens again. Without this, the dates, hours, and codes of a known entry must be the same; if the event has a title or any other detail, its details replace all earlier ones.
  TrainingAdded.format: The format of the training.
  formerNames: Earlier names.
  frequency: How often the sessions were held.
  fromAssociation: The association that the person leaves.
  fromOn: The first day.
  givesRsc: The person provides reflective supervision, and so needs training in it.
  group: The sessions were in a group.
  hoursHundredths: Hours times 100, so 150 is an hour and a half. Round minutes to the nearest hundredth. They add up by the minute, so three entries of 33 are an hour.
  hoursPerWeek: Hours of work in a week, rounded to a whole number.
  hoursPerWeekHundredths: The exact hours in a week times 100, if they are not whole. For 37.5, send 3750 here and 38 as `hoursPerWeek`.
  monthOnly: Only the month is known, and pages show "March 2022". Send the month's first day as `completedOn`.
  imported: The application began elsewhere. No emails are sent until it is submitted here.
  importId: Your ID for everything that is imported together.
  isMistake: With `archived`, an imported category was never held, and leaves the figures too. With `added`, that removal is undone, with all its dates. With `transferred`, only what came from `toAssociation` in the last 30 days goes back, and what the person held before stays.
  items: The number of questions.
  keptBy: The ID of the person or office that keeps the form.
  AppealRequested.kind: The kind of appeal.
  FeePaid.kind: Which fee was paid.
  licenseNumber: The number of the license.
  licenseState: The state that issued the license.
  presenter: The presenter or sponsor.
  providerEmail: The provider's email address. We send nothing to it.
  providerName: The provider's name. Only `providerId` makes hours count.
  replaces: This event replaces the whole entry with that ID. A degree of another level needs its transcript again. Without this, the dates, hours, and codes of a known entry must be the same; if the event has a title or any other detail, its details replace all earlier ones.
  school: The college or other school.
  StandingImported.status: Leave it out for someone who is endorsed now. A lapsed endorsement can be reinstated by the usual rules.
  WorkAdded.kind: The kind of work. Leave it out for practice with families.
  language: The language of the answers, such as `en` or `es-MX`. An English or Spanish form takes both.
  languages: The languages that the reader scores.
  level: The level of education.
  liftedOn: The day the sanction ended.
  newRaterId: The new rater's person ID.
  nicknames: Other names that the person goes by.
  note: Your code for what was amended.
  official: The transcript is an official one.
  "on": The day it takes effect.
  otherPersonId: The record that ends.
  paid: The work was paid.
  paidOn: The day of the payment.
  part: 1 for multiple choice, 2 for the essays.
  paymentId: Your ID for the payment.
  peer: It was peer supervision, with no provider.
  personId: The applicant's person ID.
  phones: Phone numbers.
  places: Towns and regions where the person lived or worked.
  programmes: Programs in which the person worked.
  providerAgeLine: The age range of the provider's endorsement.
  providerCategory: The category that the provider held.
  providerId: The person ID of the provider of reflective supervision.
  qualifications: What the reader may score.
  raterId: The rater's person ID.
  reason: Why. It stays on record, so do not include names.
  reasons: Your codes for what is lacking, such as `training-short`. The applicant's email lists them.
  receivedOn: The day the rating came in.
  recommended: The rater recommends the applicant.
  reference: What identifies the payment on paper, such as the number of a check. Only the fee of a renewal or reinstatement keeps it. The coordinator sees it, no portal can read it, and an erasure destroys it.
  refundedOn: The day of the refund.
  returnedOn: The day that the bank returned the check. It cannot be before the payment, or in the future.
  region: The state or province.
  registeredOn: The day of the registration.
  renewedUntilOn: The last day through which the endorsement is renewed. It may be left out for someone who is not active.
  RegistryChosen.choice: Whether the registry lists the person.
  StandingImported.unlisted: Keeps the person out of public lists and searches from the start. Leaving it out never lists someone again.
  leaveUntilOn: The last day of the leave, with `IMPORTED_ON_LEAVE`.
  endorsedOnAssumed: The day of the endorsement is not known. The rules count from `endorsedOn`, but the registry and the pages do not show it.
  reinstatedOn: If the endorsement had a break, the day since which it is active again.
  FeePaid.method: How it was paid, for the association's cash book. A check, cash, or a transfer has no [card surcharge](/docs/guide#fees).
  setAsideMinor: The part of `amountMinor` that is not for endorsement, such as membership dues. It pays no fee and leaves no credit. It must be less than `amountMinor`.
  ofSetAside: The refund comes out of `setAsideMinor` first. Otherwise, it comes out of the fee first.
  forEarlier: Only for a renewal fee. It paid a renewal that was complete before the import, so it counts in the figures and pays nothing here. If the bank returns it, its amount is owed.
  reportedOn: The day the sanction takes effect.
  requestedOn: The day of the request.
  requirement: The code of the requirement to waive.
  returning: This is a reinstatement after a lapse, with its own shorter requirements.
  reviewerId: The reviewer's person ID.
  reviewing: The training hours were earned by advising or reviewing.
  role: How the rater knows the applicant.
  WorkAdded.role: Your code for the job.
  rscHundredths: Hours of reflective supervision times 100.
  sameHours: Hours with the same kind, amount, and days on both records were entered twice, and count once. Without it, that holds only for those that also have the same ID.
  samePayments: Payments with the same day and amount on both records were entered twice, and count once. Without it, that holds only for those that also have the same ID.
  satisfied: The person passed the audit.
  sector: Where the applicant mainly works. It affects no decision.
  signedOn: The day it was signed.
  sittingOn: The day of the exam.
  submittedOn: The day it was submitted.
  supervisorId: The person ID of an internship's supervisor.
  supervisorName: The name of the direct supervisor.
  supervisors: The names of supervisors.
  title: The title of the degree, job, or training.
  toAssociation: The association that the person joins.
  topic: The topic of the training.
  NoticeGiven.topic: What the message is about.
  NoticeGiven.note: The applicant's own words.
  NoticeGiven.section: What a question is about, such as `training` or `fees`. The advisor reads only those about a section on which they can comment.
  RaterNamed.language: The language of the rater's emails, `en` or `es`. Without it, their record decides.
  RaterReplaced.language: The language of the new rater's emails, `en` or `es`.
  confirmedIn: Used by the applicant's own pages when a degree is copied. A portal only needs `official`.
  NoticeGiven.ends: The applicant takes the message back.
  typedName: The rater's name as the applicant typed it. Endorse's own pages show it in place of the record's.
  typedEmail: Likewise their email address. We write to the one on their record.
  town: The town where the work was done.
  trainingHundredths: Hours of training times 100.
  transferFrom: The association where the person already holds this endorsement, without emerging status. It goes on there until that association ends it. To move it with its original dates, send `standing.transferred` instead.
  unavailable: Periods in which the reader takes no papers.
  untilOn: The last day.
  version: The version that was signed.
  vetted: The coordinator approves this rater.
  waived: The applicant waives the right to see the rating.
  windowDays: The period for `capacity`, in days.

# The lists of codes.  `table` has the codes and their sentences, unless those are in `texts` under `prefix` and the
# row's symbol.  `advice` adds what to do where the sentence does not say it.
Requests:
  where: The `reason` of a [Problem](/docs/objects#Problem), of a batch result that was not stored, or of such a ZeroMQ receipt.
  codes:
    association-not-allowed: Your portal does not act for this association. Check `GET /v1/associations`.
    bad-gzip: The body is not valid gzip. Compress it, or leave out `Content-Encoding`.
    busy: Send the same request again after the time given.
    nothing-to-score: Send the essays of one of your own applications, or an appeal, first.
    clock-locked: This sandbox sends real email. Ask an operator to move the clock, or to set `portals_move_clock`.
    clock-moving: The clock is already moving. Wait until `movingTo` is null.
    clock-refused: The clock cannot move that far. Choose an earlier time.
    conflict: This ID or key was used for other content. Use a new one.
    damaged: The record of this subject waits for an operator to repair it. Send the event again later, and go on with other subjects.
    discarded: We stored the event but could not apply it, and an operator discarded it. No outcome says so. Send it under a new ID.
    documents-off: This installation takes no documents, because it cannot copy them to its second server. Ask an operator.
    file-lost: The document's file is missing or damaged. Repeat the upload with the same ID, name, and content, or ask an operator to repair it.
    file-type: Send a PDF, JPEG, or PNG.
    frame-too-large: The ZeroMQ frame has more than 96 KiB. Shorten the event.
    frame-unreadable: The ZeroMQ message has several frames, or its frame is not a `DoorRequest`. Send one frame, without an empty delimiter.
    id-outside-prefix: The event names a new person or application. Begin its ID with [your prefix](/docs/guide#ids).
    id-reserved: The event names a new person or application with another portal's prefix. Use another ID.
    idempotency-conflict: This `Idempotency-Key` was used for other events. Use a new one.
    invalid: Correct the value that `field` names. `detail` says what is allowed.
    key-unknown: This CURVE key no longer belongs to a portal. Ask an operator for the current one.
    mail-not-kept: This sandbox sends its emails. Look in the recipient's inbox.
    missing: Add the field that `field` names.
    not-a-sandbox: This works only in a sandbox. Ask an operator for one.
    not-assigned: Name a reviewer who is enrolled and assigned to this open application.
    not-found: Your portal has nothing with this ID. Check the ID.
    not-stored: We could not store the file safely, so we did not keep it. Send it again later.
    ops-token: This page is for operators. A portal's token does not open it.
    ratings-not-allowed: Ask an operator to let your portal read ratings.
    exam-events-only: A [testing vendor](/docs/exam#testing-vendors) sends only the events of a sitting.
    examinee-unknown: Check the application's ID with the registrar.
    readers-not-allowed: Ask an operator to let your portal enroll exam readers.
    repeated-parameter: Send each parameter once.
    revoked: Your portal was revoked. Ask an operator.
    rules-missing: The association's work waits for an operator to bring its rules back. Send the event again later, and go on with other subjects.
    token-expired: The token was replaced, revoked, or never issued. Ask an operator for the current one.
    token-malformed: Send the whole token, which is your portal's ID, a period, and 43 characters.
    token-missing: "Send the header `Authorization: Bearer` with your token."
    too-large: The body is too large. Send fewer or smaller events, or a smaller file.
    type-not-allowed: Your portal may not send this type of event. Ask an operator.
    unknown-encoding: Use gzip, or no `Content-Encoding`.
    unknown-field: Correct the name or protobuf number that `field` shows. For a body or an event's data, `detail` lists the right names.
    unknown-parameter: Correct the parameter's name. `detail` lists the right ones.
Documents:
  where: The `reason` of a [Problem](/docs/objects#Problem) about a document.
  table: services/intake/documents/documents_reasons.def
Applications:
  where: Why an event about an application was refused or changed nothing. Send a corrected event under a new ID.
  table: services/intake/application/application_reasons.def
  advice:
    after-eligibility: Choose an earlier date, or send `application.extended`.
    answers-differ: &rules Check the [association's requirements](/docs/requests#getRequirements).
    appeal-late: A clerical appeal is still possible.
    appeal-twice: Use the other kind, or request a retake.
    category-not-offered: *rules
    conflict: Name someone else.
    date-ahead: &date Correct the date.
    decided: If that was a mistake, send `application.decision.withdrawn`.
    decided-before-submission: *date
    entries-full: &limit Ask the coordinator for an exception if a requirement cannot be met.
    entry-unknown: &read "[Read the application](/docs/requests#getApplication) to see what we have."
    essay-twice: &nothing You do not need to do anything.
    ethics-version: *rules
    exception-unknown: *read
    exceptions-full: &withdraw Withdraw one that is not needed.
    fee-currency: *rules
    fee-kind: Send renewal and late fees as `renewal.fee.paid`.
    fee-unknown: *read
    fees-full: *withdraw
    form-differs: Send `exam.scheduled` again with the same `examId` and day, and the right `form`.
    form-unknown: *rules
    incomplete: Send the missing facts. Submit again only if they are dated after the submission.
    not-assigned: Send `application.reviewer.assigned` first.
    not-decided: *read
    not-exam-eligible: Wait for `application.exam.eligible`.
    not-submitted: Send `application.submitted`, or complete the submission that waits.
    nothing-ends: *nothing
    nothing-failed: *read
    other-portal: Use another ID.
    registered-differently: The coordinator can correct the day until the submission. For any other new application, use another ID.
    fee-has-refund: If the check bounced, send the withdrawal with `returnedOn`. Otherwise, ask the coordinator.
    part-items: *rules
    part-not-known: *read
    part-passed: *nothing
    person-id-long: &shorter Use a shorter ID.
    prompt-required: *rules
    providers-full: *limit
    rater-twice: *nothing
    rater-unknown: *read
    raters-full: *limit
    refund-exceeds: Correct the amount.
    refund-unclear: Correct the amount or the date.
    replaced: *nothing
    reviewer-twice: *nothing
    reviewers-full: Have one of them decide.
    signed-before: *nothing
    sitting-before-approval: *date
    submitted-before-registration: *date
    transcripts-full: *limit
    unchanged: *nothing
People:
  where: Why an event about a person's record was refused.
  table: services/intake/person/person_reasons.def
  advice:
    enrolments-full: &mixed Check that this ID is used for only one person.
    erased: &anew If they come back, use a new ID.
    joined-with-self: *nothing
    links-full: *withdraw
    memberships-full: *mixed
    person-id-long: *shorter
    records-full: *mixed
    standings-full: *mixed
Renewals and standings:
  where: Why an event about an endorsement was refused or changed nothing. Its receipt says `pending`, and the reason follows as an outcome.
  table: services/renewal/standing_reasons.def
  advice:
    category-not-offered: Register a new application there.
    change-unknown: &person "[Read the person](/docs/requests#getPerson) to see what we have."
    emeritus-not-offered: &archive To leave the registry, send `standing.category.archived`.
    erased: *anew
    ethics-version: Send the signature again with a version that counts, or wait for the coordinator.
    form-unknown: *person
    import-unknown: Check `importId`.
    leave-not-offered: *archive
    no-audit: Wait for `renewal.audit.changed`.
    not-endorsed: *person
    nothing-ends: *nothing
Portal settings:
  where: Why a change to a portal or its webhook was refused. Only an operator can add a portal or allow private addresses.
  table: services/intake/portal/portal_reasons.def
Requirements of applications:
  where: The codes in `missing` and `requirements`. Each association and category uses some of them.
  table: services/intake/application/requirements/requirements.def
  texts: services/intake/application/requirements/requirements_texts.def
  prefix: RULE_
  advice:
    agreement: Send `application.agreement.signed`.
    code-of-ethics: Send `application.ethics.signed`.
    endorsed-raters: Send `person.endorsement.verified` for the rater, or `application.rater.vetted`.
    membership: Send `membership.verified` for the person.
    register-lead: Submit again on a later day. In a sandbox, [move the clock](/docs/requests#moveClock).
    residence: Send `person.residence.changed`.
    transcripts: Send `application.transcript.received`.
Requirements of renewals:
  where: The codes in `missing` and `requirements` of a renewal.
  table: services/renewal/standing_needs.def
What does not count:
  where: The `why` of an item in an application's `notCounted`. Correct the entry, or ask the coordinator for an exception.
  table: services/intake/application/requirements/requirement_doubts.def
  texts: services/intake/application/requirements/requirements_texts.def
  prefix: DOUBT_

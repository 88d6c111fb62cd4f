# The routes of services/gateway/gateway_routes.def.
#
# Members are lines of `name type description`; a name that ends in ? is optional, and +Shape includes a shape.
# A type is string, integer, number, boolean, object, binary, date, time, a shape, or an enum of a .proto file.
# Type[] is a list, Type|null may be null, and a|b|c (or a| alone) lists the possible strings.
# An answer is `type description`, with - for no body.
opening: |
  # Requests
  Send `Authorization: Bearer` and your token with every request, except for the public registry. You see only your own portal's cases.
  Errors come as a [Problem](/docs/objects#Problem). Any request with a token can get these:
statuses:
  400: The request is not valid. `field` and `detail` say what to correct.
  401: The token is missing, malformed, or expired.
  403: Your portal is not allowed to do this.
  429: You are over your limit. Send the same request again after `Retry-After` seconds.
  503: The service is busy. Send the same request again after `Retry-After` seconds.
# The first segments of routes that are pages for people or belong to operators.
pages: ["", agreement, assets, association, check, docs, ethics, favicon.ico, healthz, invoice, listing, livez, metrics, my, ops, pay, privacy, questions, rate, rated, readyz, registry, renew, robots.txt, sandbox, watcher]

groups:
  Events and outcomes:
    POST /v1/events:
      id: publish
      title: Send events
      does: |
        Send one [event](/docs/events) of up to 128 KiB as `application/cloudevents+json`, or a list of up to 500 (1 MiB) as `application/cloudevents-batch+json`.
        The binary mode of CloudEvents (`ce-` headers) works too. A 2xx status does not mean that the rules agreed: [check `result`](/docs/guide#results).
      query: dryRun? boolean Judge without storing anything. Each event of a batch is judged alone.
      header: |
        Content-Encoding? gzip|  The size limits apply to the unpacked body.
        Idempotency-Key?  string Up to 255 characters, kept for 30 days. Event IDs already make resending safe.
      body: Event
      answers:
        200: Receipt,Batch We had this event already, it was a dry run, or the whole batch is on disk.
        202: Receipt The event is on disk.
        207: Batch Not all events are on disk. Check the `status` of each.
        413: Problem The body is too large.
        415: Problem The content type or encoding is not one of those above.
        422: Problem The event's ID or the `Idempotency-Key` was used for other content.
      gives: |
        RateLimit-Policy string Your quota of events (`q`) for a window of seconds (`w`).
        RateLimit        string The events you have left (`r`), and the seconds until the quota is full again (`t`).
    GET /v1/events/{id}:
      id: getEvent
      title: See what became of an event
      does: Gives the result as it stands now. Use it for an event that was `held` or `pending`.
      path: id string The event's ID.
      query: |
        subject string The event's subject.
        id?     string For an ID with a slash, send it here and put `-` in the path.
      answers:
        200: EventState The event's result.
        404: Problem We did not accept such an event from you in the last 30 days.
    GET /v1/events:
      id: listEvents
      title: List your events
      does: Lists the events that we accepted from you in the last 30 days, oldest first. Compare it with your own records.
      query: |
        subject? string Only events with this subject.
        since?   string Only events accepted since this time (RFC 3339, or milliseconds since 1970).
        source?  string A label that the answer repeats. It does not filter.
        cursor?  string Another name for `after`.
        +Paging
      answers: {200: EventPage One page.}
    GET /v1/outcomes:
      id: listOutcomes
      title: Read your outcomes
      does: Reads your log in order. Store the `sequence` of the last outcome that you handled, and send it as `after` next time.
      query: |
        subject? string Only outcomes with this subject.
        type?    string Only outcomes whose full type starts with this.
        cause?   string Only outcomes of the event with this ID.
        +Paging
      answers: {200: OutcomePage One page.}

  Applications and people:
    GET /v1/applications/{id}:
      id: getApplication
      title: Read an application
      does: Shows the state, what the application waits for, and each requirement. Before the registration, it shows the held events.
      path: id string The application's ID.
      <<: &cached
        header: If-None-Match? string The `ETag` of the answer that you have.
        gives: ETag string Identifies this content.
      answers:
        200: Application,HeldApplication The application.
        304: &same "- Nothing has changed."
        404: &unknown Problem Your portal has nothing with this ID.
    GET /v1/applications/{id}/entries:
      id: listEntries
      title: Read an application's entries
      does: Lists education, work, training, and supervision with their titles, descriptions, and competencies. A page of long entries can have fewer than `limit`.
      path: id string The application's ID.
      query: +Paging
      <<: *cached
      answers: {200: EntryPage One page., 304: *same, 404: *unknown}
    GET /v1/applications/{id}/competencies:
      id: getCompetencies
      title: Read an application's competencies
      does: Lists the competencies of its category, with the codes that entries name. One without an entry is a gap. No count refuses or approves an application.
      path: id string The application's ID.
      <<: *cached
      answers: {200: Competencies The list., 304: *same, 404: *unknown}
    GET /v1/applications/{id}/advice:
      id: getAdvice
      title: Read the advisor's comments
      does: Lists what the advisor wrote in the workspace, for the applicant to read. A comment decides nothing.
      path: id string The application's ID.
      <<: *cached
      answers: {200: Advice The comments., 304: *same, 404: *unknown}
    GET /v1/applications:
      id: listApplications
      title: List applications
      does: Lists your applications, in a stable but unsorted order.
      query: |
        association? string   Only this association's.
        personId?    string   Only this applicant's.
        state?       string   Only those in this [state](/docs/objects#ApplicationSummary).
        waitingFor?  string   Only those that [wait for this](/docs/objects#Waiting).
        category?    Category Only this category.
        ageLine?     AgeLine  Only this age range.
        +Paging
      <<: *cached
      answers: {200: ApplicationPage One page., 304: *same}
    GET /v1/applications/{id}/ratings:
      id: getRatings
      title: Read ratings for a reviewer
      does: Gives what the raters wrote. Show it to that reviewer and no one else. An operator must allow this for your portal, and each access is recorded.
      path: id string The application's ID.
      query: |
        reviewer string The person ID of an assigned, enrolled reviewer.
        after?   string The `next` of the previous page.
      answers: {200: RatingPage One page.}
    GET /v1/people/{id}:
      id: getPerson
      title: Read a person
      does: Shows their endorsements, their next renewal, and what it still needs. Names and addresses are not returned.
      path: id string The person's ID.
      <<: *cached
      answers: {200: Person The person., 304: *same, 404: *unknown}
    GET /v1/people/{id}/hours:
      id: listHours
      title: Read a person's hours
      does: Lists their hours for renewals with titles and descriptions, the newest first, whoever entered them. It is empty until you have shown that you mean this person. A page of long entries can have fewer than `limit`.
      path: id string The person's ID.
      query: +Paging
      <<: *cached
      answers: {200: HoursPage One page., 304: *same, 404: *unknown}
    GET /v1/people/{id}/credential:
      id: getHoldersCredential
      title: Download a person's credential
      media: application/vc+jwt
      does: Gives the holder's copy of the verifiable credential, which is valid until their renewal is due. Give it only to them. Its `awardedDate` is the day of the endorsement, also after a leave or a reinstatement. After a renewal, a new name, or a change of emerging status, it has the same `id` and `awardedDate`, and a later `validFrom`, so it replaces the old one in a wallet.
      path: id string The person's ID.
      query: |
        association string   The association's ID.
        category    Category The category of an active endorsement.
        ageLine     AgeLine  Its age range.
      answers: {200: string A signed JWT., 404: Problem The person has no such active endorsement or is not yours.}
    GET /v1/people:
      id: listPeople
      title: List people
      does: Lists your people. With filters, one of a person's endorsements must match them all.
      query: |
        association?  string         Endorsed by this association.
        status?       StandingStatus With this status.
        category?     Category       In this category.
        ageLine?      AgeLine        For this age range.
        renewalDueBy? date           Due for renewal on or before this day.
        +Paging
      <<: *cached
      answers: {200: PersonPage One page., 304: *same}

  Documents:
    POST /v1/applications/{id}/documents/{documentId}:
      id: uploadDocument
      title: Upload a document
      does: |
        Send a PDF, JPEG, or PNG of up to 8 MiB as `multipart/form-data`, in a part named `file`. With curl, that is `-F file=@transcript.pdf`.
        An application has room for 60 documents and 40 MiB. If you get no answer, send the same request again.
        A transcript is unofficial until you name it in [`application.transcript.received`](/docs/events#application.transcript.received).
      path: &document |
        id         string The application's ID.
        documentId string Your ID for the document, unique within the application.
      query: |
        kind     DocumentKind What it is.
        entryId? string       The entry that it belongs to. Send that entry first.
      body: File
      answers: &uploaded
        200: Document The file is as safe as an event with a receipt.
        404: *unknown
        413: Problem The file is too large.
        415: Problem The file is not a PDF, JPEG, or PNG.
        422: Problem The document was refused. `reason` says why.
        501: Problem This installation cannot keep documents safe, so it takes none.
    GET /v1/applications/{id}/documents:
      id: listDocuments
      title: List an application's documents
      does: Lists them oldest first, including those that staff added.
      path: id string The application's ID.
      answers: &listed {200: DocumentList All documents., 404: *unknown}
    GET /v1/applications/{id}/documents/{documentId}:
      id: downloadDocument
      title: Download a document
      does: Gives the file as it was uploaded. Each download is recorded.
      path: *document
      <<: &download
        media: "*/*"
        answers:
          200: binary The file, as an attachment.
          404: *unknown
          500: Problem The file is missing from our disk or damaged. Repeat the upload to replace it.
    POST /v1/applications/{id}/documents/{documentId}/remove:
      id: removeDocument
      title: Remove a document
      does: No one can download it anymore, and we delete it after 30 days. A degree keeps counting as having its official transcript.
      path: *document
      answers: *listed
    POST /v1/applications/{id}/documents/{documentId}/restore:
      id: restoreDocument
      title: Restore a document
      does: Brings back a document that was removed in the last 30 days.
      path: *document
      answers: &restored {200: DocumentList All documents., 404: *unknown, 422: Problem There is no room for it.}
    POST /v1/people/{id}/documents/{documentId}:
      id: uploadProof
      title: Upload proof for an audit
      does: Works like [an application's upload](/docs/requests#uploadDocument), with the same limits. Each association sees only its own documents. After an upload, an open audit has no deadline.
      path: &proof |
        id         string The person's ID.
        documentId string Your ID for the document, unique for the person at the association.
      query: |
        association string       The association that audits their renewal.
        kind        DocumentKind What it is.
      body: File
      answers: *uploaded
    GET /v1/people/{id}/documents:
      id: listProof
      title: List a person's proof
      does: Lists it oldest first. The documents of their applications are not included.
      path: id string The person's ID.
      query: &auditor association string The association that audits their renewal.
      answers: *listed
    GET /v1/people/{id}/documents/{documentId}:
      id: downloadProof
      title: Download proof
      does: Gives the file as it was uploaded. Each download is recorded.
      path: *proof
      query: *auditor
      <<: *download
    POST /v1/people/{id}/documents/{documentId}/remove:
      id: removeProof
      title: Remove proof
      does: No one can download it anymore, and we delete it after 30 days.
      path: *proof
      query: *auditor
      answers: *listed
    POST /v1/people/{id}/documents/{documentId}/restore:
      id: restoreProof
      title: Restore proof
      does: Brings back a document that was removed in the last 30 days.
      path: *proof
      query: *auditor
      answers: *restored
  Associations:
    GET /v1/associations:
      id: listAssociations
      title: List your associations
      does: Lists the associations that your portal acts for, and gives your ID prefix.
      <<: *cached
      answers: {200: AssociationPage All of them., 304: *same}
    GET /v1/associations/{association}/requirements:
      id: getRequirements
      title: Read an association's requirements
      does: Gives the categories, hours, fees, raters' roles, exam forms, and dates, so that your forms need no copy of the rules.
      path: &association association string The association's ID.
      query: on? date The day whose rules you want. The default is today.
      <<: *cached
      answers: {200: AssociationRules The rules., 304: *same, 404: *unknown}
    GET /v1/associations/{association}/fit:
      id: findCategory
      title: Find someone's category
      does: |
        Says which categories fit what someone tells you, by the rules that judge an application today. Nothing is stored, and a figure that you leave out is 0.
        It assumes that work and supervision continue through today, that the hours of supervision are spread evenly, and that their one provider qualifies. Please tell the person so.
      path: *association
      query: |
        ageLine                  AgeLine        The ages of the children.
        education?               EducationLevel Their highest degree or credential.
        sinceEducationMonths?    integer        The months since they finished it. Send it with `education`.
        workMonths?              integer        Months of paid work.
        volunteerMonths?         integer        Other months, of supervised volunteer work.
        families?                integer        The families served in that work.
        leadershipMonths?        integer        Months in a leadership role.
        givingRscMonths?         integer        Months of providing reflective supervision.
        trainingHundredths?      integer        All hours of training times 100.
        diversityHundredths?     integer        Of those, on diversity, equity, and inclusion.
        givingRscHundredths?     integer        Of those, on providing reflective supervision.
        rscHundredths?           integer        Hours of reflective supervision received times 100.
        rscAboutGivenHundredths? integer        Of those, about the supervision that they provide.
        rscMonths?               integer        The months that those hours span, up to 60. Send it with `rscHundredths`.
      answers: {200: Fit The categories on offer., 404: *unknown}

  Webhooks:
    GET /v1/webhook:
      id: getWebhook
      title: Read your webhook
      does: Shows your endpoint and how far delivery has come.
      answers: {200: Webhook Your webhook.}
    POST /v1/webhook:
      id: setWebhook
      title: Set your webhook
      does: Sets the endpoint to which we push outcomes. What you leave out stays as it is.
      header: &key Idempotency-Key? string Makes it safe to send this request again.
      body: |
        url?     string|null A public HTTPS address, or null to stop. A sandbox also calls its own machine, and an operator can allow private addresses.
        ed25519? boolean     Also sign with Ed25519.
      example: {url: "https://portal.example/hook"}
      answers:
        200: Webhook Your webhook.
        409: &reused Problem The `Idempotency-Key` was used for other content.
        422: Problem We do not push to this address.
    GET /v1/webhook/secret:
      id: getSecret
      title: Read the signing secret
      does: Gives the secret with which you check `webhook-signature`.
      answers: {200: Secret The secret.}
    POST /v1/webhook/secret:
      id: setSecret
      title: Change the signing secret
      does: Replaces the secret. For seven days, requests are signed with both the old and the new one.
      header: *key
      body: |
        secret?       string  `whsec_` and 24 to 64 bytes in Base64. If you leave it out, we make one.
        keepPrevious? boolean Send false to stop using the old secret at once.
      example: {keepPrevious: true}
      answers: {200: Secret The new secret., 409: *reused}
    POST /v1/webhook/test:
      id: testWebhook
      title: Send a test event
      does: Pushes one signed [test event](/docs/objects#WebhookTest) and waits for your endpoint's answer. It is not retried and is not in your log.
      header: *key
      body: ""
      example: {}
      answers:
        200: Delivery How it went. Check `delivered`.
        202: PendingDelivery There is no answer after 20 seconds. Look for it among the deliveries.
        409: *reused
        422: Problem No webhook is set.
    GET /v1/webhook/deliveries:
      id: listDeliveries
      title: List recent deliveries
      does: Lists the last 100 attempts, newest first, with what your endpoint answered.
      query: +Paging
      answers: {200: DeliveryPage One page.}
    POST /v1/webhook/push:
      id: pushAgain
      title: Push outcomes again
      does: Pushes your log again from a number on. This also restarts a stopped webhook.
      header: *key
      body: from integer The first `sequence` to push.
      example: {from: 1}
      answers:
        200: Webhook Your webhook.
        409: *reused
        422: Problem No webhook is set, or there is no such outcome yet.

  Sandbox:
    GET /v1/sandbox/mail:
      id: listMail
      title: Read the emails of your cases
      does: A sandbox without a mail server keeps its emails. This lists yours, newest first, including raters' links. Emails to exam readers are never shown.
      query: |
        case? string Only emails about `application/{id}` or `person/{id}`.
        to?   string Only emails to this address.
        +Paging
      answers: {200: MailPage One page.}
    GET /v1/sandbox/clock:
      id: getClock
      title: Read the clock
      does: Gives the time by which the sandbox judges dates and deadlines.
      answers: {200: Clock The clock.}
    POST /v1/sandbox/clock:
      id: moveClock
      title: Move the clock
      does: Moves time forward, so that reminders and deadlines happen. All portals of the sandbox share one clock, and it never goes back. A public sandbox that sends real email answers 403 unless its operator allows this.
      body: |
        by? string How far, such as `30d`, `12h`, or `45m`.
        to? time   Or to when. This form is safe to send twice.
      example: {by: 45m}
      answers:
        200: Clock Everything that fell due has happened.
        202: Clock The clock is still moving. Read it until `movingTo` is null, and then check `now`, since a restart of Endorse ends the move.
        409: Problem The clock is already moving.
        422: Problem The clock cannot move that far, or it stopped early because work is blocked, as in a paused queue.
    POST /v1/sandbox/applications/{id}/score:
      id: scoreEssays
      title: Score an applicant's essays
      does: Stands in for the exam readers, who then no longer get the paper. It also answers an appeal. A sandbox that does not let you move its clock answers 403.
      path: id string The application's ID.
      body: |
        passed boolean Give the highest scores, or else the lowest.
      example: {passed: true}
      answers:
        200: Scored The essays are scored. The result follows as an outcome once part one is in and nothing holds it.
        422: Problem None of your essays or appeals waits under this ID.

  Public:
    GET /v1/registry/{association}:
      id: getRegistry
      title: Search the registry
      public: true
      does: Lists endorsed professionals by name. The page for people is `/registry/{association}`.
      path: *association
      query: |
        name?     string   Words of a name, in any case.
        category? Category Only this category.
        line?     AgeLine  Only this age range.
        status?   string   `active` if not given. `inactive` or `all` if the association has an inactive registry.
        page?     integer  The page, counted from 1.
        limit?    integer  The size of a page.
      <<: *cached
      answers: {200: RegistryPage One page., 304: *same, 400: Problem A filter is not valid., 404: &none Problem There is nothing at this address.,
                503: &busy Problem The service is starting or busy or cannot read the records. Ask again after `Retry-After` seconds.}
    GET /v1/registry/{association}/credentials/{handle}:
      id: getCredential
      title: Download a credential
      <<: &signed
        public: true
        media: application/vc+jwt
        answers: {200: string A signed JWT., 404: *none, 503: *busy}
      does: Gives the public copy of an active endorsement's verifiable credential. Its `id` ends in `#public`, and it is valid for 7 days from the last midnight at the association. For a wallet, use [the holder's copy](/docs/requests#getHoldersCredential).
      path: |
        association string The association's ID.
        handle      string From the registry entry's `credential`.
    GET /v1/registry/{association}/revoked/{list}:
      id: getRevocationList
      title: Check credentials
      <<: *signed
      does: Gives the Bitstring Status List that says which credentials are revoked.
      path: &list |
        association string  The association's ID.
        list        integer From the credential's `credentialStatus`.
    GET /v1/registry/{association}/status/{list}:
      id: getStatusList
      title: Check older credentials
      <<: *signed
      does: Gives the status list for credentials that name this address.
      path: *list
    GET /v1/registry/{association}/issuer:
      id: getIssuer
      title: Read the issuer's profile
      public: true
      does: Describes the association as an issuer of credentials.
      path: *association
      answers: {200: object The profile., 404: *none}
    GET /.well-known/jwks.json:
      id: listKeys
      title: List the public keys
      public: true
      does: Gives the keys that verify credentials.
      answers: {200: object A JSON Web Key Set.}
    GET /v1/keys/{thumbprint}:
      id: getKey
      title: Read one public key
      public: true
      does: Gives the key that a credential names.
      path: thumbprint string The key's thumbprint.
      answers: {200: object A JSON Web Key., 404: *none}
    GET /v1/openapi.json:
      id: getOpenApi
      title: Download the OpenAPI document
      public: true
      does: Describes these requests, for generators of clients.
      answers: {200: object OpenAPI 3.1.}
    GET /v1/asyncapi.json:
      id: getAsyncApi
      title: Download the AsyncAPI document
      public: true
      does: Describes the ZeroMQ door and the webhooks.
      answers: {200: object AsyncAPI 3.0.}

shapes:
  Problem: |
    type    string  Always `about:blank`.
    title   string  The name of the status.
    status  integer The HTTP status.
    detail  string  What is wrong and what to do.
    field?  string  The field, parameter, or header at fault.
    reason? string  The [reason's code](/docs/reasons#requests).
  Document: |
    documentId string       The ID that its sender gave it.
    name       string       The file's name.
    kind       DocumentKind What it is.
    entryId?   string       The entry that it belongs to.
    mediaType  application/pdf|image/jpeg|image/png Its type, by its first bytes.
    size       integer      Its size in bytes.
    official   boolean      Staff or your portal named it as an official transcript.
    addedOn    date         The day of the upload.
    removed    boolean      It was removed, and can still be restored.
    deletedOn? date         The day on which we delete a removed document.
    fileLost?  boolean      Its file is missing or damaged on our disk. Repeat the upload to replace it.
  DocumentList: documents Document[] The documents, including removed ones.
  Paging: |
    after? string  The `next` of the previous page.
    limit? integer The most items on a page, from 1 to 500. The default is 100.
  Page: next string|null Send this as `after` for the next page. It is null on the last one.
  Result: |
    result? applied|held|refused|unchanged|pending [What became of the event](/docs/guide#results).
    reason? string The [reason's code](/docs/reasons).
    text?   string The reason as a sentence.
  Receipt: |
    id       string  The event's ID.
    status   accepted|duplicate|judged A duplicate repeats the first answer. A dry run is only judged.
    receipt? string  Proof that the event is on disk.
    +Result
    dryRun?  boolean Nothing was stored.
    details? object  In a dry run, the data of the `event.refused`, `event.held`, or `event.unchanged` that would follow.
  Batch: results BatchResult[] One result for each event, in order.
  BatchResult: |
    id?         string  The event's ID, if we could read it.
    status      accepted|duplicate|judged|conflict|invalid|denied|busy Only the first two are on disk. Send a busy event again.
    receipt?    string  Proof that the event is on disk.
    +Result
    dryRun?     boolean Nothing was stored.
    details?    object  As in a single receipt.
    detail?     string  Why the event was not stored.
    field?      string  The field at fault.
    retryAfter? integer The seconds to wait.
  EventState: |
    id       string The event's ID.
    subject  string Its subject.
    receipt? string Proof that it is on disk.
    +Result
  EventPage: |
    events  AcceptedEvent[] The events.
    source? string The label that you sent.
    cursor  string Like `next`, but empty on the last page.
    +Page
  AcceptedEvent: |
    id         string The event's ID.
    subject    string Its subject.
    acceptedAt time   When we accepted it.
  Restore: |
    restoredAt  time    When Endorse was restored from a backup.
    resendSince time    Events that we accepted since this time may be lost.
    lastKept    integer The last `sequence` that is sure to be as you read it.
  OutcomePage: |
    outcomes Outcome[] The outcomes.
    last     integer   The highest `sequence` in your whole log. Do not use it as `after`: you would skip what is not on this page.
    restored? Restore  The latest [restore from a backup](/docs/guide#after-a-restore).
    +Page

  ApplicationPage: |
    applications ApplicationSummary[] The applications.
    +Page
  ApplicationSummary: |
    id           string   The application's ID.
    state        registered|submitted|under-review|more-information|deferred|emerging|exam-eligible|endorsed|withdrawn|expired The state.
    association  string   The association's ID.
    personId     string   The applicant.
    category     Category The category of endorsement.
    ageLine      AgeLine  The age range.
    registeredOn date     The day of the registration.
    submittedOn? date     The day it was submitted.
    decidedOn?   date     The day it was decided.
    waiting?     Waiting  What has to happen next.
  Waiting: |
    for    registration|submission|review-window|reviewer|decision|information|exam-scheduling|exam-sitting|exam-result|exam-retake|sanction The next step. `exam-result` includes the result of an appeal. `sanction` is its lift, or the statement after it.
    since  date The day the wait began.
    until? date The deadline.
    materials? string[] The texts that the association has yet to publish or choose: `ethics`, `agreement`, `competencies`, `rating`, or `exam`. Steps that need them wait, and `until` is left out while the deadline waits too.
  Application: |
    +ApplicationSummary
    text               string        The state as a sentence.
    edition            string        The edition of the rules that applies.
    judgedOn           date          The day as of which the requirements were judged.
    complete           boolean       Every requirement is met.
    missing            string[]      The codes of those that are not.
    requirements       Requirement[] Every requirement, met or not.
    notCounted         NotCounted[]  What does not count, and why.
    notCountedLeftOut? integer       How many did not fit in `notCounted`.
    submission?        Submission    An incomplete submission that waits.
    round              integer       The round of review.
    reasons?           string[]      The codes that the reviewers gave.
    answerBy?          date          The day by which the coordinator asked for an answer. Nothing expires then.
    words?             string[]      What the reviewers or the coordinator wrote to the applicant, while an answer is owed. Show it with `reasons`.
    sector?            Sector        Where the applicant works, as you sent it.
    discipline?        string        Their profession, as you sent it.
    advisorId?         string        The advisor.
    emergingUntil?     date          The last day of emerging status. The status outlasts it while the application awaits a decision.
    ratingsRemovedOn?  date          The day its ratings were deleted under the association's rules. It cannot be reopened.
    removedOn?         date          The day its contents were deleted, under those rules or by an erasure. Its lists are empty, and `complete` only says whether it ended in an endorsement.
    entries            Entry[]       Education, work, training, and supervision.
    fees               Payment[]     The payments.
    raters             Rater[]       The rating requests.
    reviewers          Reviewer[]    The reviewers.
    notices            Notice[]      The applicant's messages that wait for the coordinator, and the coordinator's answers.
    exam?              Exam          The latest attempt at the exam.
  Notice: |
    topic    NoticeTopic What it is about.
    answered boolean     The coordinator has answered, and `note` is their answer.
    note?    string      The words.
    givenOn  date        Their day.
  HeldApplication: |
    id         string         The application's ID.
    state      held|          It is not registered yet.
    text       string         The state as a sentence.
    waiting    Waiting        What has to happen next.
    heldEvents WaitingEvent[] Your events that wait for the registration.
  WaitingEvent: |
    event string The event's ID.
    type  string Its type.
    until time   When we give up waiting and refuse it.
  Submission: |
    event       string   The ID of the submitting event.
    submittedOn date     Only facts dated on or before this day count for it.
    missing     string[] The codes of the requirements that it does not meet.
    text        string   What to do.
  Entry: |
    entryId          string  Your ID for the entry.
    kind             education|work|training|rsc The kind of entry.
    fromOn?          date    The first day.
    untilOn?         date    The last day.
    completedOn?     date    The day it was completed.
    hoursHundredths? integer Hours times 100.
    withdrawn        boolean The entry was taken back.
  EntryPage: |
    entries DetailedEntry[] The entries, by kind.
    +Page
  DetailedEntry: |
    +Entry
    level?               EducationLevel The level of the degree.
    field?               string The code of the field of study.
    role?                string The code of the role at work.
    workKind?            WorkKind The `kind` of `application.work.added`.
    hoursPerWeek?        integer The hours of work in a week.
    hoursPerWeekHundredths? integer The same times 100, if they are not whole.
    paid?                boolean The work was paid.
    families?            integer The number of families served.
    supervisorId?        string The supervisor of an internship.
    topic?               TrainingTopic The topic of the training.
    monthOnly?           boolean Only the month of `completedOn` is known.
    providerId?          string The provider of the supervision.
    providerCategory?    Category The provider's category, as you sent it.
    providerAgeLine?     AgeLine The provider's age line, as you sent it.
    group?               boolean It was supervision in a group.
    peer?                boolean It was peer supervision.
    aboutGivenRsc?       boolean It was about the supervision that the applicant gives.
    title?               string The title of the degree, job, or training.
    school?              string The college or other school.
    fieldOfStudy?        string The field of study, in the applicant's words.
    licenseState?        string The state that issued the license.
    licenseNumber?       string The number of the license.
    employer?            string The employer.
    town?                string The town where the work was done.
    agesServed?          string The ages of the children served.
    supervisorName?      string The name of the direct supervisor.
    presenter?           string The presenter or sponsor.
    providerName?        string The provider's name. Only `providerId` makes hours count.
    providerEmail?       string The provider's email address. We send nothing to it.
    frequency?           string How often the sessions were held.
    description?         string What it was about. Ask applicants not to name children or families.
    format?              TrainingFormat The format of the training.
    competencies?        string[] The codes that the entry names.
    unknownCompetencies? string[] Those of them that are not on this application's list.
    detailsLost?         boolean The entry had details, but its journal line cannot be found. Tell your operator.
  HoursPage: |
    hours DetailedHours[] The entries.
    +Page
  DetailedHours: |
    activityId          string         The entry's ID.
    fromOn              date           The first day.
    untilOn             date           The last day.
    topic?              TrainingTopic  The topic of the training.
    trainingHundredths? integer        Hours of training times 100.
    rscHundredths?      integer        Hours of reflective supervision times 100.
    peer?               boolean        It was peer supervision.
    reviewing?          boolean        The hours were earned by advising or reviewing.
    isOthers            boolean        Another association entered it, so you cannot edit or withdraw it.
    providerId?         string         The provider's ID, unless another association entered it.
    title?              string         The title of the training.
    presenter?          string         The presenter or sponsor.
    format?             TrainingFormat The format of the training.
    providerName?       string         The provider's name. Only `providerId` makes hours count.
    frequency?          string         How often the sessions were held.
    description?        string         What it was about.
    competencies?       string[]       The codes that the entry names.
  Competencies: |
    version? integer      The version of the list, which the application keeps when a new one comes. It is missing if the association has none.
    items    Competency[] The competencies, by area.
    entriesLost? integer  How many entries have `detailsLost`. The counts leave them out, and so may be too low.
  Competency: |
    code      string  What entries name it by.
    area      string  The code of its area.
    areaTitle string  The name of that area.
    text      string  The competency in words.
    entries   integer How many entries name it, apart from withdrawn ones.
  Advice: |
    comments AdvisorComment[] At most one for each section.
    messages? Message[] The applicant's questions and their answers, oldest first.
    messagesCut? boolean Older messages are left out.
  Message: |
    topic    NoticeTopic Who reads it.
    section? string      What a question is about.
    words    string      The question or the answer.
    by?      string      The name of whoever answered. A question has none.
    givenOn  date        Its day.
  AdvisorComment: |
    section string `education`, `work`, `training`, `rsc`, `competencies`, `documents`, or `overall`.
    words   string The comment.
    by      string The name of the advisor who wrote it.
    on      date   The day of its last change.
  Fee: |
    kind        FeeKind Which fee.
    amountMinor integer The amount in cents.
  Payment: |
    paymentId     string  Your ID for the payment.
    +Fee
    currency      string  The currency.
    paidOn?       date    The day of the payment.
    refundedMinor integer The cents that were paid back.
    setAsideMinor? integer The cents of it that are not for endorsement.
    returnedOn?   date    The day the bank returned the check, which then pays nothing.
  Rater: |
    request     integer     The number of the request.
    raterId     string      The rater's person ID.
    role        RaterRole   How they know the applicant.
    formerRole? RaterRole   The role that they rated in, if the coordinator corrected it afterward.
    state       RatingState The state of the request.
    countable   boolean     The rating is complete and counts.
    waitsForProof? boolean  The ID may be another association's person, so we do not email them. Send their address, or replace the rater.
    waived      boolean     The applicant waived the right to see it.
    validUntil? time        When it stops counting.
  Reviewer: |
    reviewerId string   The reviewer's person ID.
    withdrawn  boolean  They were taken off the application.
    enrolled?  boolean  They are enrolled, so their decision counts.
    decision?  Decision What they decided in this round.
    decidedOn? date     The day of the decision.
  Exam: |
    examId    string     Your ID for the attempt.
    attempt   integer    The attempt, counted from 1.
    sittingOn date       The day of the exam.
    form?     string     The form for part two, if one was chosen at scheduling.
    status    scheduled|being-scored|essays-needed|passed|not-passed|canceled Nothing more is shown until the result.
    essaysNeededFor? string The `examId` whose essays were destroyed. Scoring or an appeal goes on once you send the same essays in `exam.essay.submitted`.
    result?   ExamResult The released result.
  RatingPage: |
    application string   The application's ID.
    reviewer    string   The reviewer's person ID.
    ratings     Rating[] The ratings.
    +Page
  Rating: |
    request             integer  The number of the request.
    raterId             string   The rater's person ID.
    role                string   How they know the applicant, in words.
    formerRole?         string   The role that they rated in, if the coordinator corrected it afterward.
    state               string   The state of the request.
    answeredAt?         string   When they answered.
    marked              boolean  The reviewer should read this rating before deciding.
    waived              boolean  The applicant waived the right to see it.
    applicantMayLearn?  nothing|reasons|form What the rater was promised.
    readable            boolean  The answers are available.
    recommendation?     string   `recommend` if the rater recommends the applicant.
    recommendationText? string   Their choice in the form's words.
    remarks?            string   Their closing remarks.
    form?               string   The name of the rater's form. Compare scores only within one form.
    min?                integer  The bottom of the scale.
    most?               integer  The top of the scale.
    domains?            object[] The form's sections, 1 to 12. Each has `id`, `domain` (its title), `mean`, and `answers` with `item`, `question`, `score`, `answer`, and `remark`.
    reason?             string   Why they declined.
    reasonWithheld?     boolean  That reason is not for reviewers.

  PersonPage: |
    people PersonSummary[] The people.
    +Page
  PersonSummary: |
    id          string       The person's ID.
    state       known|erased|joined The state of the record.
    joinedTo?   string       The record that continues this one.
    hasName     boolean      We have a name. Without one, they are not shown on the registry.
    hasEmail    boolean      We have an email address.
    memberships Membership[] Their memberships.
    standings   Standing[]   Their endorsements.
  Person: |
    +PersonSummary
    renewals Renewal[] Their next renewal at each association.
  Membership: |
    association string The association's ID.
    untilOn?    date   The last day.
  Renewal: |
    association    string            The association's ID.
    state          current|open|grace|lapsed|leave|sanctioned|lifted|returning|emeritus|none|erased The state. It is also `lapsed` after a transfer to another association, or after an Undo of one to this.
    text           string            The state as a sentence.
    categories     CategoryRenewal[] What each category needs.
    unlisted?      boolean           True if the person is not listed on the registry. Keep them out of your own public lists too.
    reinstatement? Reinstatement     What an inactive person needs to return.
    account?       Account           What they were charged and have paid there. The fees of an application are on the application.
  Account: |
    balanceMinor integer        What is owed, less the credit and the surplus, in cents. It is negative if the association holds money of theirs.
    owedMinor    integer        The cents that are charged and unpaid. A renewal is charged when it opens.
    creditMinor  integer        The cents that will pay what is charged next.
    surplusMinor integer        The cents that pay nothing until the coordinator says so. If you took them, they are yours to refund.
    entries      AccountEntry[] The statement, the oldest first.
  AccountEntry: |
    item         earlier|renewal|late-fee|reinstatement|waiver|payment|surcharge|returned|refund|given-back|gift|set-aside|earlier-renewal What it is. See [Fees](/docs/guide#fees).
    on?          date    Its day. The opening line has none.
    renewalDue?  date    The due date of the renewal that it is about.
    paymentId?   string  The payment that it is about.
    chargedMinor integer The cents that it charges. Negative if it forgives them.
    paidMinor    integer The cents that came in. Negative if they went out.
    balanceMinor integer The balance after it.
  RenewalDates: |
    renewalDue date    The last day to renew on time.
    opensOn?   date    The first day to renew.
    lateUntil? date    The last day for a late renewal.
    attested   boolean The association takes the form's word for the hours.
  CategoryRenewal: |
    category       Category      The category of endorsement.
    ageLine        AgeLine       The age range.
    edition        string        The edition of the rules that applies.
    +RenewalDates
    extendedUntil? date          The extended deadline.
    submittedOn?   date          The day of the renewal form.
    missing        string[]      The codes of the requirements that are not met.
    requirements   Requirement[] Every requirement, met or not.
    notCounted     NotCounted[]  What does not count, and why.
  Reinstatement: |
    byApplication boolean       It takes an application registered with `returning`.
    missing       string[]      The codes of the requirements that are not met.
    requirements  Requirement[] Every requirement, met or not.

  AssociationPage: |
    associations Association[] The associations.
    idPrefix     string        What the IDs of your new people and applications must begin with. Empty if you have no prefix.
    +Page
  Association: |
    id   string The association's ID.
    name string Its full name.
  AssociationRules: |
    association string          The association's ID.
    name        string          Its full name.
    on          date            The day whose rules these are.
    edition     string          The edition in force on that day.
    editions    string[]        All editions.
    timeZone    string          The time zone in which days begin and end.
    currency    string          The currency of all fees.
    howToPay?   string          How to pay, in the association's own words. It is today's, whatever the day.
    payUrl?     string          The page on which to pay.
    ageLines    AgeLine[]       The age ranges on offer.
    raterRoles  RaterRole[]     The roles that a rater can have.
    ethics?     CodeOfEthics    The code that applicants sign.
    agreement?  CodeOfEthics    The Endorsement Agreement, in the same form.
    draftDays?  integer         The days from registration until a draft expires.
    ratings     RatingRules     The rules for ratings.
    review      ReviewRules     The rules for reviews.
    renewal     RenewalRules    The rules for renewals.
    categories  CategoryRules[] The categories on offer.
  CodeOfEthics: |
    version string The version to send with a signature.
    title   string Its title.
    url     string The page with its text.
    sample? boolean True if it is our invented text, which the association has not adopted.
    waits?  boolean True if no one is shown this sample until the association chooses it. Signatures that you collect on its own text still count.
  RatingRules: |
    answerDays integer The days that a rater has to answer.
    validDays? integer The days for which a rating counts.
  ReviewRules: |
    reviewers integer How many reviewers must agree.
    consensus boolean No reviewer may differ.
    opensOn   date    When the review of an application submitted on that day starts.
  RenewalRules: |
    cycleYears integer The years between renewals.
    +RenewalDates
  CategoryRules: |
    category                Category         The category of endorsement.
    names                   CategoryName[]   Its name for each age range.
    fees                    Fee[]            Its fees.
    requirements            Rule[]           What an application needs.
    educationLevels         EducationLevel[] The levels of education that count.
    holdsOneOf              Category[]       The applicant must already hold one of these, if any.
    rscProviderCategories   Category[]       Who may provide reflective supervision.
    endorsedRaterCategories Category[]       Who counts as an endorsed rater.
    rscWithinMonths?        integer          The months within which the supervision must fall.
    workMonths?             integer          The months of work needed, also where work can stand in for a degree.
    emerging                boolean          Emerging status is on offer.
    competencyList?         Material         The list of competencies that a new application gets.
    ratingForm?             Material         The form that raters get.
    exam?                   ExamRules        The exam.
    renewal                 RenewalHours     The hours that a renewal needs.
  Material: |
    sample boolean It is an invented sample, which the association has neither replaced nor adopted.
    waits? boolean True if steps that need it wait until the association does one or the other.
  Fit: |
    association string        The association's ID.
    on          date          Today, at the association.
    edition     string        The edition that judged.
    currency    string        The currency of all fees.
    categories  CategoryFit[] The categories on offer for that age range.
  CategoryFit: |
    category              Category      The category of endorsement.
    name                  string        Its full name.
    fits                  boolean       The education, work, and hours are enough.
    fitsEmerging          boolean       They are enough for emerging status, where that is on offer.
    missing               string[]      What they lack of these, in words for the person.
    alsoNeeded            UnaskedRule[] The other requirements, which are not judged.
    exam                  boolean       The category has an exam.
    holdsOneOf            Category[]    They must already hold one of these, if any.
    rscProviderCategories Category[]    Who may provide reflective supervision.
    fees                  Fee[]         Its fees.
  UnaskedRule: |
    requirement string  Its [code](/docs/reasons).
    text        string  The rule in words.
    unit        string  What `needed` counts.
    needed      integer How much is needed.
  CategoryName: |
    ageLine      AgeLine The age range.
    name         string  The full name.
    abbreviation string  The short name.
    questions    string  The page with the questions that raters get.
  Scored: |
    passed boolean The essays passed.
  ExamRules: |
    items          integer    The number of questions in part one.
    itemsToPass    integer    How many must be correct.
    eligibleDays?  integer    The days from approval in which to take the exam.
    retakeWaitDays integer    The days before a retake.
    forms          ExamForm[] The forms for part two. The first is the one that we propose.
    waits?         boolean    True if there is no form, because the association has not published or chosen one yet.
  ExamForm: |
    form     string  The name to send with the essays.
    title    string  Its title.
    language string  Its language.
    answers  integer How many answers it takes. If it has more prompts, examinees choose, and you send `prompts` with the essays.
    passPercent? integer The percent of the points with which the essays pass.
    prompts  ExamPrompt[] Its vignettes, in order. Their words are secret.
    sample?  boolean It is our invented sample, and not the association's own exam.
  ExamPrompt: |
    id       string  The ID to send in `prompts`.
    required boolean Every examinee answers it.
  RenewalHours: |
    trainingHundredths  integer Hours of training times 100.
    diversityHundredths integer Of those, on diversity, equity, and inclusion.
    givingRscHundredths integer Of those, on providing reflective supervision, for people who provide it.
    rscHundredths       integer Hours of reflective supervision times 100.

  Webhook: |
    url       string|null Your endpoint.
    state     none|active|failing|stopped The state of delivery.
    ed25519   boolean     Requests are also signed with Ed25519.
    publicKey string      The key that verifies those signatures: `whpk_` and Base64.
    delivered integer     The last `sequence` that was delivered. It can lag while `state` is `active`.
    last      integer     The highest `sequence` in your log.
  WebhookHeaders: |
    webhook-id        string The same for each attempt. Use it to drop duplicates.
    webhook-timestamp string The time of this attempt, in seconds since 1970.
    webhook-signature string Signatures, separated by spaces. `v1,` is HMAC-SHA256 and `v1a,` is Ed25519.
  WebhookTest: |
    specversion     1.0|   The version of CloudEvents.
    id              string The test's ID.
    source          string A URI for Endorse.
    type            org.endorse.webhook.test.v1| A test has no `sequence`.
    subject         string `portal/{id}`.
    time            time   When it was sent.
    datacontenttype application/json| The format of `data`.
    data            object It has one member, `text`.
  Secret: |
    secret        string    `whsec_` and Base64.
    previousUntil time|null Until then, the previous secret signs too.
  PendingDelivery: id string The `webhook-id`.
  Delivery: |
    +PendingDelivery
    type       string       The type of what was pushed.
    sequence   integer|null Its place in your log, or null for a test.
    time       time         The time of the attempt.
    delivered  boolean      Your endpoint answered 2xx.
    status     integer|null The HTTP status, if there was an answer.
    answer     string       The status or the failure, such as `503` or `timeout`.
    durationMs integer      How long it took, in milliseconds.
  DeliveryPage: |
    deliveries    Delivery[] The attempts.
    nextAttemptAt time|null  When we try again after a failure.
    +Page
  MailPage: |
    mails Mail[] The emails.
    +Page
  Mail: |
    id      string   The email's ID.
    case    string   The application or person that it is about.
    to      string   The recipient.
    from    string   The sender.
    subject string   The subject line.
    date    string   The `Date` header.
    text    string   The text.
    links   string[] The links in the text.
  Clock: |
    now      time      The time in the sandbox.
    movingTo time|null Where the clock is moving.
    stoppedBecause? string Why the last move ended early, such as a paused queue.

  RegistryPage: |
    association string          The association's ID.
    entries     RegistryEntry[] The endorsements.
    didYouMean? RegistryEntry[] Up to 10 near matches for `name`, on the first page. They are not in `total`.
    incomplete? boolean         A damaged record may match and is left out, so a missing name proves nothing. If nothing else matches, the answer is 503.
    total       integer         How many match.
    page        integer         This page's number.
    pages       integer         The number of pages.
    next?       string          The address of the next page.
  RegistryEntry: |
    name        string   The person's name.
    category    Category The category of endorsement.
    label       string   The category's name.
    abbreviation string  Its short name.
    ageLine     AgeLine  The age range.
    status      string   `active` or `inactive`.
    emerging?   boolean  True if it has emerging status, or had it when it became inactive: some requirements are not met.
    since?      date     The day it became active, if that is known. An inactive entry has no dates.
    renewalDue? date     The last day through which it is held. Absent for everyone while anyone on this registry is in the grace period.
    place?      string   The town or region, if the association and the person agree to show it.
    number?     string   The credential number, if they agree to show it.
    credential? string   The address of its credential's public copy.

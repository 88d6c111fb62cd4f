# Every message that states a fact about an application or a person, with its way back.  The guide's "Corrections" is made from
# this table, and corrections_test.py takes each way.
#
#   portal  `again`: send the right fact.  `replaces`: the same, with that flag.  Otherwise the event that takes the fact back
#   staff   a form of applications_forms.def, people_forms.def, or the registrar's sittings_forms.def, or the label of another page
#   note    a limit, or why a way is missing.  A portal's event needs both ways or a note, and any other a way for staff or a note
facts:
  person.name.changed: {portal: again, staff: people/contact}
  person.address.changed: {portal: again, staff: people/contact}
  person.residence.changed: {portal: again, staff: applications/residence}
  person.language.chosen: {portal: again, staff: people/language}
  person.profile.changed: {portal: again, note: Only portals keep these details.}
  person.endorsement.verified: {portal: person.endorsement.withdrawn, staff: people/undo-elsewhere}
  person.joined: {note: "Joined records cannot be told apart again, so staff's own join waits 30 minutes."}
  person.erasure.requested: {note: "What is erased is gone, so staff's own erasure waits 30 minutes."}
  membership.verified: {portal: membership.expired, staff: people/membership}
  membership.expired: {portal: membership.verified, staff: people/membership}
  reviewer.enrolled: {portal: again, note: "To end it, give a past `untilOn`. Staff's reviewers have accounts instead."}
  exam.reader.enrolled: {portal: again, note: A portal's enrollment is that portal's to change.}

  application.registered:
    portal: application.withdrawn
    staff: applications/category
    note: Only the coordinator corrects the day. For the wrong person, withdraw it and open another. Nothing moves to the new one.
  application.category.changed: {portal: again, staff: applications/category}
  application.advisor.assigned: {portal: again, staff: applications/advisor}
  application.extended: {staff: applications/unextend, note: "The applicant was told the day, so only staff can shorten it."}
  application.withdrawn: {portal: application.reopened, staff: applications/reopen}
  application.education.added: {portal: replaces, staff: applications/edit-education}
  application.work.added: {portal: replaces, staff: applications/edit-work}
  application.training.added: {portal: replaces, staff: applications/edit-training}
  application.rsc.added: {portal: replaces, staff: applications/edit-rsc}
  application.transcript.received: {staff: applications/unofficial, note: "Only staff can take back that it is official, so that a late event cannot."}
  application.ethics.signed: {staff: applications/unsign, note: &unsign "The earliest signature counts, and only staff can take it out."}
  application.agreement.signed: {staff: applications/unsign, note: *unsign}
  application.fee.paid: {portal: application.fee.withdrawn, staff: applications/drop-fee, note: "A withdrawal also removes the refunds, so for a bounced check add `returnedOn`. After the approval, only staff can enter the right payment."}
  application.fee.refunded: {portal: application.fee.withdrawn, staff: applications/unrefund, note: &paid "A withdrawal removes the payment with all its refunds. Then send the payment again, and any refund that was right."}
  application.exception.granted: {portal: application.exception.withdrawn, staff: applications/unwaive}
  application.rater.named:
    portal: application.rater.replaced
    staff: applications/role
    note: For a wrong role or language, name the same rater. After the answer, only the coordinator corrects the role.
  application.waiver.chosen: {portal: again, note: "It is the applicant's choice, so staff enter it only on a paper file."}
  application.rater.vetted: {portal: again, staff: applications/vet}
  application.rating.received: {staff: applications/replace-rating, note: "Only the coordinator can set a rating aside, and reviewers still see it."}
  application.notice.given: {portal: again, note: "Add `ends`. A notice counts for nothing, and the coordinator answers it."}
  application.submitted: {note: &submitted "Reviewers may have begun. Staff can still correct the evidence, or the reviewers can ask for more information."}
  application.amended: {note: *submitted}
  application.reviewer.assigned: {portal: application.reviewer.withdrawn, staff: applications/unassign}
  application.decision.recorded:
    portal: application.decision.withdrawn
    staff: Correct the decision
    note: After the coordinator's correction, the coordinator decides, and your reviewers' decisions in that round are advice.

  exam.scheduled: {portal: again, staff: sittings/schedule}
  exam.part.resulted: {portal: exam.part.withdrawn, staff: sittings/unscore}
  exam.essay.submitted: {portal: exam.part.withdrawn, staff: sittings/unessay}
  exam.missed: {portal: exam.scheduled, staff: sittings/schedule, note: "If it failed a part, send `exam.part.withdrawn` instead."}
  exam.hold.changed: {portal: again, note: "The registrar holds and releases a whole sitting, and only staff can release what staff hold."}
  exam.retake.requested: {portal: again, staff: sittings/unretake}
  exam.appeal.requested: {note: An appeal never lowers a result.}

  standing.imported: {portal: standing.import.withdrawn, staff: people/remove}
  standing.import.released: {portal: standing.import.withdrawn, note: "Then import the person again. Emails may have left, so staff undo the whole import too."}
  renewal.activity.added: {portal: replaces, staff: people/edit-hours}
  renewal.fee.paid: {portal: renewal.fee.withdrawn, staff: people/undo-payment, note: "A withdrawal also removes the refunds, so for a bounced check add `returnedOn`."}
  renewal.fee.refunded: {portal: renewal.fee.withdrawn, staff: people/undo-refund, note: *paid}
  renewal.ethics.attested: {note: &paper "If they did not sign, ask them to. Staff can remove all of a renewal that they entered from paper."}
  renewal.no-sanction.attested: {note: *paper}
  renewal.submitted: {portal: renewal.withdrawn, staff: people/undo-renewal}
  renewal.audit.answered: {portal: standing.change.withdrawn, staff: people/undo-result}
  standing.extended: {staff: people/undo-extension, note: "The person was told the day, so only staff can shorten it."}
  standing.exception.granted: {portal: standing.exception.withdrawn, staff: people/undo-waiver}
  standing.category.archived: {portal: standing.category.added, staff: people/put-back, note: Staff cannot put back what a portal archived.}
  standing.sanction.reported: {portal: standing.change.withdrawn, staff: people/undo-sanction}
  standing.sanction.lifted: {portal: standing.change.withdrawn, staff: people/undo-lift}
  standing.transferred: {portal: again, staff: people/undo-transfer, note: "Within 30 days, swap the associations and add `isMistake`."}
  standing.leave.started: {portal: standing.change.withdrawn, staff: people/undo-leave}
  standing.reinstatement.requested: {portal: standing.change.withdrawn, staff: people/undo-return}
  standing.listing.chosen: {portal: again, staff: people/relist}
  standing.retired: {portal: standing.change.withdrawn, staff: people/undo-retirement}

  # Portals cannot send these.
  endorse.person.contact.changed: {staff: people/address}
  endorse.person.noted: {staff: people/undo-note}
  endorse.person.recognized: {staff: applications/undeny}
  endorse.person.death.recorded: {staff: people/undo-death}
  endorse.standing.ended: {staff: people/undo-end}
  endorse.standing.corrected: {staff: people/undo-correction}
  endorse.renewal.paper.entered: {staff: people/undo-renewal}
  endorse.renewal.payment.returned: {staff: people/undo-returned}
  endorse.renewal.credit.decided: {staff: people/undo-gift}
  endorse.renewal.audit.ordered: {staff: people/undo-audit}
  endorse.renewal.audit.records.received: {staff: people/undo-records}
  endorse.renewal.notice.refused: {staff: people/undo-not-paid}
  endorse.renewal.notice.given: {note: "It counts for nothing, and the coordinator answers it."}
  endorse.renewal.signature.accepted: {staff: people/refuse-signature}
  endorse.renewal.signature.refused: {staff: people/accept-signature}
  endorse.rating.submitted: {staff: applications/replace-rating}
  endorse.rating.declined: {note: The rater can be named again.}

# The other messages about an application or a person.  The ways back above need no row here.
others:
  take something back: >
    application.entry.withdrawn renewal.activity.withdrawn endorse.renewal.reminder.withdrawn endorse.standing.extension.withdrawn
    endorse.renewal.refund.withdrawn endorse.renewal.audit.withdrawn endorse.renewal.own.hours.withdrawn endorse.staff.join.undone
    endorse.person.import.undone
  carry a fact above: >
    endorse.standing.fact endorse.staff.file.act endorse.renewal.own.hours.added endorse.person.supervisor.picked
    endorse.staff.erasure.scheduled endorse.sandbox.scored
  ask for something: >
    application.confirmation.requested application.rater.reminded endorse.renewal.reminded endorse.renewal.link.wanted
    endorse.standing.indexed endorse.badge.asked endorse.rating.view endorse.rating.begun endorse.rating.draft.saved
    endorse.rating.link.renewed endorse.person.history.claimed
  settle an item of Today: endorse.staff.reversal.accepted endorse.staff.history.dismissed

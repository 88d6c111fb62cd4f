"""What can be rotated, and what the operator is told about it."""
from dataclasses import dataclass


@dataclass(frozen=True)
class Kind:
    rotated: str
    when: str  # to retire the old keys
    retired: str
    rings: tuple[str, ...] = ()
    kept: tuple[str, ...] = ()  # rings that get a new key too, but never lose one


KINDS = {
    "door": Kind(
        rotated="The door has one key at a time, and keeps its present one for now.\n"
                "Give the next public key to each portal that uses ZeroMQ, and agree on a time to switch.",
        when="At the time you agreed with the portals",
        retired="the door takes only its new key. A portal with the old one gets no answer over ZeroMQ. HTTP is not affected."),
    "links": Kind(
        rings=("link-key.signs", "desk-link-key.signs", "staff-link-key.signs", "person-key.signs"),
        rotated="After a restart, new links use it. Links that were already sent keep working.",
        when="After 120 days, or right away after a leak",
        retired="links that were made with an old key stop working. Applicants, raters, exam readers, staff, "
                "people who renew, and followers of the registry need new ones. "
                "Applicants who signed in under an old key must sign in again."),
    "badges": Kind(
        rings=("badge-key.signs",),
        rotated="After a restart, it signs credentials and status lists. Credentials that were already issued stay valid.",
        when="When the old credentials have expired, or right away after a leak",
        retired="credential files that were signed with an old key fail every check. "
                "Their holders can download new ones from the same address."),
    "webhooks": Kind(
        rings=("webhook-key.signs",), kept=("webhook-key.seals",),
        rotated="After a restart, webhooks carry both old and new signatures.\n"
                "Then ask each portal to fetch its new secret (GET /v1/webhook/secret) or public key (GET /v1/webhook).\n"
                "A secret that a portal chose itself does not change.",
        when="When every portal has its new secret",
        retired="webhooks carry only the new signatures. A receiver that still has an old secret or public key will refuse them."),
    "persons": Kind(
        rings=("person-key.wraps",), kept=("person-key.seals",),
        rotated="After a restart, it protects new people. Everyone else moves to it when you retire the old key.",
        when="Once Endorse runs with the new key",
        retired="only the new key is used for people's data. Everyone's own key is sealed under it first, so nothing is lost."),
}

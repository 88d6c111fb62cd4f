#!/usr/bin/python3
"""A coordinator gives the association its branding and rewords an email, and raters get both.  Then, by plain HTTP,
what other roles get."""
import itertools
import struct
import tempfile
import zlib

from journey import visitors
from relay import Relay
from story import application
from system import System, wait_until
from workspace import Workspace

import mailbox_reader

PORTAL, MORE = "faces", "/staff/MassAIMH/more"
BRANDING, REQUEST = f"{MORE}/association", f"{MORE}/emails/rating-request/en"
PRIVACY = f"{MORE}/privacy/es"
NUMBERS = itertools.count(7500, 10)
NEEDED = "\n{{link}}\n\n{{privacy}}"


def png(padding=0):
    def chunk(data):
        return struct.pack(">I", len(data) - 4) + data + struct.pack(">I", zlib.crc32(data))
    pixels = zlib.compress((b"\0" + b"\xe0\xa0\x20" * 64) * 64)
    return b"\x89PNG\r\n\x1a\n" + chunk(b"IHDR" + struct.pack(">IIBBBBB", 64, 64, 8, 2, 0, 0, 0)) + \
        chunk(b"IDAT" + pixels) + chunk(b"teXt" + b"x" * padding) + chunk(b"IEND")


def next_request(system, relay):
    case = application(next(NUMBERS), PORTAL)
    system.doors.publish(PORTAL, case.opening())
    return wait_until("a rater's email", lambda: [mail for mail in relay.messages() if case.raters[0].email in mail["To"]])[0]


def set_the_branding(visitor, name):
    visitor.press("More")
    visitor.press("Name, logo, and contact")
    visitor.fill("Name of the association", name)
    visitor.driver.execute_script("document.getElementById('color').value = '#ffd54a'")
    visitor.fill("Endorsement Coordinator", "Robin Example")
    visitor.fill("Phone", "555-0100")
    visitor.fill("Website", "first-years.example")
    visitor.fill("Replies go to", "office")
    with tempfile.NamedTemporaryFile(suffix=".png") as logo:
        logo.write(png(99_000))
        logo.flush()
        visitor.fill("Logo", logo.name)
        visitor.press("Save")
    visitor.sees("Please enter an email address")
    visitor.fill("Replies go to", "office@first-years.example")
    visitor.press("Save")
    visitor.sees("We made your color darker", name)
    assert visitor.driver.execute_script("return document.querySelector('.branding img').naturalWidth") == 64
    visitor.picture("association")


def reword(visitor):
    visitor.press("More")
    visitor.press("Email texts")
    visitor.picture("email-texts")
    visitor.press("Request for a rating")
    visitor.sees("The standard text is in use", "Dear Avery Example", "Robin Example at 555-0100")
    visitor.picture("email-text")
    visitor.fill("Text", "Good day, {{nmae}}!" + NEEDED)
    visitor.press("Use this text")
    visitor.sees("kept this as a draft", "{{nmae}} is not a placeholder", "The standard text is in use")
    visitor.picture("email-draft")
    visitor.fill("Text", "Good day, {{name}}!" + NEEDED)
    visitor.press("Preview")
    visitor.sees("Good day, Avery Example!", "The standard text is in use")
    with visitor.offline():
        visitor.press("Use this text")
    visitor.reload()
    visitor.sees("Your own text is in use")


def publish_privacy(visitor, system):
    own = f"We keep files <b>{visitor.variant.name}</b> years."
    visitor.press("More")
    visitor.press("Privacy and accessibility")
    visitor.picture("privacy-form")
    visitor.fill("Text", "# Our promise\n" + own)
    visitor.press("Save and publish")
    visitor.sees("Your own text is in use")
    form = visitor.driver.current_url
    visitor.open(system.http + "/?lang=en")
    visitor.picture("home")
    visitor.press("Apply")
    visitor.sees("Robin Example", "Infant Family Associate")
    visitor.toggle("Main requirements")
    visitor.picture("apply")
    visitor.press("Privacy and accessibility")
    visitor.sees("Our promise", own)
    visitor.press("Español")
    visitor.sees("Lo que cualquiera puede ver", "el suyo en otro idioma")
    visitor.picture("privacy")
    visitor.open(system.http + "/privacy?lang=en")
    visitor.sees(own)
    visitor.open(form + "?earlier=standard")
    visitor.press("Save and publish")
    visitor.sees("The standard text is in use")


def open_the_applicants_pages(visitor):
    visitor.press("More")
    visitor.press("Applicants' pages")
    if "Turn the pages off" in visitor.text():  # An earlier round has turned them on.
        visitor.press("Turn the pages off")
        visitor.press("More")
        visitor.press("Applicants' pages")
    visitor.picture("own-pages")
    visitor.press("Turn the pages on")
    visitor.sees("pages are on.")


def journey(visitor, robin, system, relay):
    name = f"First Years & Families <{visitor.variant.name}>"
    visitor.open(robin.link())
    visitor.press("Sign in")
    set_the_branding(visitor, name)
    if not visitor.variant.javascript:
        open_the_applicants_pages(visitor)
        publish_privacy(visitor, system)
    reword(visitor)
    mail = next_request(system, relay)
    assert mail["From"].addresses[0].display_name == name and mail["Reply-To"] == "office@first-years.example", mail
    assert mailbox_reader.Letter(mail).text.startswith("Good day, Rater")
    visitor.press("The standard text")
    visitor.press("Use this text")
    visitor.sees("The standard text is in use", "Robin Example went back to the standard text")
    visitor.open(mailbox_reader.Letter(mail).link)  # where axe-core checks the color's contrast
    visitor.sees(name)
    visitor.picture("rater-with-branding")


def every_text_has_a_preview(robin):
    paths = [link.attributes["href"] for link in robin.get(f"{MORE}/emails").all("a") if "/emails/" in link.attributes["href"]]
    assert len(paths) > 40
    for path in paths:
        assert 'id="preview"' in robin.get(path).html, robin.get(path)
    for path in ("exam-reader-link/en", "advisor-assigned/es", "rating-request/fr", "nothing/en"):
        assert robin.get(f"{MORE}/emails/{path}").status == 404, path


def others_change_nothing(workspace):
    auditor = workspace.add("auditor", "MassAIMH")
    strangers = [workspace.add("coordinator", "MI-AIMH"), workspace.add("reviewer", "MassAIMH")]
    for path in (BRANDING, REQUEST, PRIVACY):
        assert auditor.get(path).status == 200 and "Save" not in auditor.get(path).text
        assert {member.get(path).status for member in strangers} == {404}
        assert {member.post(path, name="Mine").status for member in (auditor, *strangers)} == {404}


def the_association_may_speak_spanish(robin, system, relay):
    robin.get(BRANDING).submit("Save", language="es", drops_logo="yes")
    assert robin.get(BRANDING + "/logo").status == 404
    mail = wait_until("Spanish", lambda: [mail for mail in [next_request(system, relay)] if "Solicitud" in mail["Subject"]])[0]
    text = mailbox_reader.Letter(mail).text
    assert "supervisa su trabajo" in text and "solicitante" in text and " de 20" in text and "applicant" not in text, text


def main():
    relay = Relay()
    try:
        with System(settings=relay.settings().replace("Endorse <no-reply@endorse.test>", "no-reply@endorse.test")) as system:
            system.add_portal(PORTAL, "MassAIMH")
            workspace = Workspace(system)
            robin = workspace.add("coordinator", "MassAIMH")
            for visitor in visitors("an association's branding"):
                journey(visitor, robin, system, relay)
            every_text_has_a_preview(robin)
            others_change_nothing(workspace)
            the_association_may_speak_spanish(robin, system, relay)
    finally:
        relay.close()


if __name__ == "__main__":
    main()

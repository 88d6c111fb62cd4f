"""What readers, the chief reader, and the committee do.  None of them knows whose paper it is, so they act on all that they have."""
import re

from .acts import drawn, token
from .plan import home_of


def front_page(world, address):
    reader = world.members.setdefault(address, world.browser(1))
    if "Sign out" not in (front := reader.get("/")).text:
        reader.send("/link", drawn(front, "Send") | {"email": address})
        path = "/enter/" + world.link("/enter/", address)
        front = reader.send(path, drawn(reader.get(path), "Sign in"))
    world.desk_pages.append(front.html)
    return front


def seats(world):
    """Those of the readers who were offered a paper this month."""
    world.settle()
    offered = {letter.to for letter in world.mail if letter.template == "exam-reader-offered" and letter.on >= world.days_ago(31)}
    fronts = {address: front_page(world, address) for address in sorted(offered)}
    return [(world.members[address], seat) for address, front in fronts.items() for seat in sorted(set(re.findall(r"/seat/\w+", front.html)))]


def press(world, reader, seat, button, **fields):
    reader.send(seat, token(reader.get("/")) | {"do": button} | fields)
    world.settle()


def step_redact(world, act):
    """The registrar releases the papers as they are."""
    home = home_of(act.person)
    for path in set(re.findall(r"/staff/\w+/redaction/\w{20,}", world.page(home, "/redaction", "registrar"))):
        registrar = world.staff("registrar", home)
        registrar.send(path, drawn(registrar.get(path), "See") | {"do": "release"})


def step_read(world, act):
    """The scores are "high", "low", or "split".  Then a reader "knows" the writer, or the first one "regrets" their scores at once,
    or "regrets-later", when the result is out."""
    step_redact(world, act)
    scored = []
    for reader, seat in seats(world):
        paper = reader.get(seat)
        for button in "accept", "open":
            if f'value="{button}"' in paper.html:
                press(world, reader, seat, button)
                paper = reader.get(seat)
        world.desk_pages.append(paper.html)
        if sheet := drawn(paper, "Review", {"low": 0, "high": -1, "split": -(len(scored) % 2)}[act.places[0]]):
            world.used["a reader's scores"] += reader.send(seat, sheet | {"do": "submit"}).status == 200
            if "regrets" in act.places and not scored:
                press(world, reader, seat, "correct")
            press(world, reader, seat, "known", known="yes" if "knows" in act.places else "no")
            scored.append((reader, seat))
    if "regrets-later" in act.places and scored:
        press(world, *scored[0], "correct")


def papers(world, member, area):
    for path in sorted(set(re.findall(rf"/staff/\w+/{area}/\w{{20,}}", world.page(member.association, f"/{area}", member.role)))):
        page = member.get(path)
        world.desk_pages.append(page.html)
        yield page


def step_chief(world, act):
    """The chief reader presses that button for the first reader of each paper who has it."""
    chief, answer = world.staff("chief-reader", home_of(act.person)), act.places[0]
    for page in papers(world, chief, "papers"):
        if found := re.search(rf'name="code" value="(\w+)"(?:(?!</form>).)*value="{answer}"', page.html, re.DOTALL):
            shown = chief.post(page.path, code=found[1], do=answer)
            assert shown.status == 200, shown
            world.used[f"chief reader: {answer}"] += 1


def step_committee(world, act):
    """A member proposes "high" or "low" scores, or the chief reader "confirms" them."""
    role, button = ("chief-reader", "Confirm") if act.places[0] == "confirms" else ("committee", "Propose")
    member = world.staff(role, home_of(act.person))
    for page in papers(world, member, "committee"):
        if fields := drawn(page, button, -(act.places[0] == "high")):
            shown = member.send(page.path, fields | {"reason": "Discussed"})
            assert shown.status == 200, shown
            world.used[f"committee: {button.lower()}"] += 1

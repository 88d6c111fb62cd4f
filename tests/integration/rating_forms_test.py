#!/usr/bin/python3
"""An association's own rating forms: who gets which items, what a request keeps, and the largest form with the longest answers."""
import json
import pathlib
import re
import urllib.parse

import materials
import records
from applications_house import MASS, VIRGINIA, applications_house
from portals import fetch
from system import ROOT, wait_until

SAMPLE = pathlib.Path(ROOT, "deploy/forms/rating-2.conf").read_text()
SAMPLE_ITEM = "Pauses to wonder"
MEANING = "does this even when it is hard".ljust(152, ".")
LARGEST = (f'choice 1 {{label="Not yet: never seen"}} choice 100 {{label="Strong: {MEANING}"}}\n' +
           "".join(f'domain s{n} {{title="Section {12 - n}."}}\n' for n in range(12)) +
           "".join(f'item {n:032} {{domain=s{n % 12} text="{"Does well. " * 29}"}}\n' for n in range(80)))
FILTERED = """choice 1 {label=Rarely} choice 100 {label=Often}
domain clinic {title="In the clinic"} domain home {title="In the home"}
item treats {domain=clinic text="Treats with care." categories={FS}}
item visits {domain=home text="Visits on time." categories={FA, FS}}
item plays {domain=home text="Plays on the floor." categories={FA} age_lines={IMH}}
item reads {domain=home text="Reads aloud." categories={FA} age_lines={ECMH}}
"""


def add_file(house, name, since, questions, version=1):
    path = pathlib.Path(house.system.state, "own", "forms", f"{name}-{version}.conf")
    path.parent.mkdir(parents=True, exist_ok=True)
    texts = SAMPLE[SAMPLE.index('title = "'):SAMPLE.index('choice "1"')].replace("We would like", "Welcome. " * 400 + "We would like")
    path.write_text(f'name = {name}\nversion = {version}\nfrom = "{since}"\nassociation = {MASS}\n{texts}{questions}')
    house.system.doors.ctl("policy", "reload")


def post(link, fields):
    reply = fetch(link, urllib.parse.urlencode(fields).encode())
    return reply.status, reply.body.decode()


def read(url):
    return fetch(url).body.decode()


def open_form(house, rater):
    link = house.link_of(rater.email)
    post(link + "/begin", {})
    return link


def items_at(link):
    return list(dict.fromkeys(re.findall(r'name="item:([^"]+)"', read(link))))


def answers(link, score):
    seen = re.search(r'name="seen" value="(\w+)"', read(link))[1]
    return {f"item:{item}": score for item in items_at(link)} | {"seen": seen, "recommendation": "recommend", "do": "submit"}


def send(link, fields):
    status, page = post(link, fields)
    assert status < 400 and "We have your answers" in read(link), page[:3000]


def ratings_of(house, case):
    return house.system.doors.ctl("ratings", "show", case.id)["ratings"]


def replace_rater(house, case, rater):
    old, rater.id, rater.email = rater.id, rater.id + "b", rater.email.replace("@", "b@")
    house.office.tell(*case.person_events(rater.id, rater.name, rater.email),
                      case.event("application.rater.replaced", {"raterId": old, "newRaterId": rater.id, "role": rater.role}))
    return open_form(house, rater)


def name_again(house, case, rater, **details):
    house.office.tell(case.event("application.rater.replaced", {"raterId": rater.id, "newRaterId": rater.id, "role": rater.role} | details))
    house.system.wait_quiet()


def a_correction_keeps_the_saved_answers(house, robin):
    case = house.draft("Sawyer Example")
    rater = case.raters[1]
    link = open_form(house, rater)
    post(link, answers(link, 4) | {"do": "save", "remarks": "Half done"})
    name_again(house, case, rater, language="es")
    assert link in house.letter(rater.email, "Solicitud de referencia")
    name_again(house, case, rater, role="RATER_SUPERVISEE")
    assert link in house.letter(rater.email, "ahora usted figura como")
    page = read(link + "?lang=en")
    assert "Half done" in page and "receives reflective supervision from" in page, page[:3000]
    page = robin.get(case.url + "/raters").follow(f"Correct the role: {case.raters[2].name}")
    page.submit("Correct the role", role="RATER_PARENT", reason="She called")
    assert "parent" in house.letter(case.raters[2].email, "you are now named as")
    assert [(one["role"], "formerRole" in one) for one in house.read(case)["raters"][1:]] == [("RATER_SUPERVISEE", False), ("RATER_PARENT", False)]
    robin.post(case.url + "/do/address", item="2", email="sure@office.example")
    assert "Half done" not in read(house.link_of("sure@office.example") + "?lang=en")


def the_role_of_a_rating_is_corrected_until_the_approval(house, robin):
    case = house.submitted("Riley Example")
    letters = len(house.letters(case.raters[0].email))

    def correct(request, role, reason="He wrote so"):
        return robin.post(case.url + "/do/role", item=request, role=role, reason=reason)

    assert correct("1", "RATER_COLLEAGUE", reason="").status == 422
    correct("1", "RATER_COLLEAGUE")
    correct("3", "RATER_COLLEAGUE")
    house.system.wait_quiet()
    text = robin.get(case.url).text
    assert "rated as a program supervisor. The coordinator corrected that to a colleague" in text and "He wrote so" in text, text
    page = robin.get(case.url + "/decision").submit("Continue", decision="approve", reason="All is well")
    assert page.status == 422 and "Some requirements are not met" in page.text, page
    assert house.read(case)["raters"][0]["formerRole"] == "RATER_SUPERVISOR"
    assert "colleague" in ratings_of(house, case)[0]["role"] and "supervisor" in ratings_of(house, case)[0]["formerRole"]
    correct("1", "RATER_SUPERVISOR")
    house.system.wait_quiet()
    assert "All requirements are met" in robin.get(case.url + "/decision").text
    assert "formerRole" not in house.read(case)["raters"][0] | ratings_of(house, case)[0]
    assert len(house.letters(case.raters[0].email)) == letters


def a_form_reaches_only_its_association_and_categories(house):
    link = open_form(house, house.draft("Vera Example", VIRGINIA).raters[0])
    questions = link.split("/rate/")[0] + "/questions"
    for url in link, f"{questions}/{VIRGINIA}/FA-IMH", f"{questions}/{MASS}/MHS-IMH":
        assert SAMPLE_ITEM in read(url) and "invented sample" in read(url), url
    page = read(f"{questions}/{MASS}/FA-IMH")
    assert "Plays on" in page and not re.search("In the clinic|Reads aloud|invented sample", page), page


def a_corrected_category_asks_anew(house, robin):
    case = house.draft("Corey Example")
    old = open_form(house, case.raters[0])
    page = robin.post(case.url + "/do/category", category="FS-IMH", reason="Chosen by mistake")
    assert page.status == 200, page
    house.pass_time()
    wait_until("a new link", lambda: house.link_of(case.raters[0].email) != old)
    assert items_at(open_form(house, case.raters[0])) == ["treats", "visits"] and not items_at(old)


def a_request_keeps_its_items(house, robin):
    case = house.draft("Casey Example")
    links = [open_form(house, rater) for rater in case.raters]
    assert items_at(links[0]) == ["visits", "plays"]
    assert post(links[0], answers(links[0], 1) | {"item:treats": 1})[0] == 422
    send(links[0], answers(links[0], 100))
    send(links[1], answers(links[1], 0))
    assert [rating["state"] for rating in ratings_of(house, case)] == ["completed", "not-countable"]
    add_file(house, "filtered", "2001-06-01", FILTERED.replace("{FS}", "{FA}").replace("{IMH}", "{ECMH}"), version=2)
    link = replace_rater(house, case, case.raters[2])
    assert items_at(link) == ["treats", "visits"]
    assert items_at(links[0] + "/change") == ["visits", "plays"]
    send(link, answers(link, 100) | {"item:treats": 1})
    assert not any(rating["marked"] for rating in ratings_of(house, case))
    house.system.wait_quiet()
    text = robin.get(case.url).text
    assert all(words in text for words in ("In the clinic", "All 3 questions", "Not asked")) and "different forms" not in text, text
    return case


def the_largest_form_takes_the_longest_answers(house, robin):
    case = house.draft("Logan Example")
    assert "about 55 minutes" in house.letter(case.raters[0].email, "/rate/")
    assert "about 55 minutes" in read(house.link_of(case.raters[0].email))
    for rater, last_score in zip(case.raters, (100, 100, 1)):
        link = open_form(house, rater)
        assert read(link).count(MEANING) == 12
        fields = answers(link, 100) | {f"remark:{item}": '"' * 250 for item in items_at(link)}
        fields |= {f"item:{n:032}": last_score for n in range(11, 80, 12)}
        for action in "autosave", "save", "submit":
            status, page = post(link, fields | {"remarks": "x", "do": action})
            assert status == 422 and "Together, your comments are too long" in page, page[:3000]
        assert page.count("&quot;" * 250) == 80 and page.count(" checked>") == 81
        assert "fields" in json.loads(post(link, fields | {"do": "autosave"})[1])
        assert read(link).count("&quot;" * 250) == 80
        send(link, fields)
    ratings = ratings_of(house, case)
    assert [rating["marked"] for rating in ratings] == [False, False, True]
    assert [domain["domain"] for domain in ratings[0]["domains"]] == [f"Section {n}." for n in range(12, 0, -1)]
    house.system.wait_quiet()
    assert "All 80 questions, 80 with a remark. Raters differ on 6" in robin.get(case.url).text


def scores_are_compared_only_within_one_form(house, robin, case):
    add_file(house, "other", "2003-01-01", FILTERED.replace("Visits on time", "Knocks first"))
    link = replace_rater(house, case, case.raters[2])
    send(link, answers(link, 1))
    assert not any(rating["marked"] for rating in ratings_of(house, case))
    house.system.wait_quiet()
    text = robin.get(case.url).text
    assert all(words in text for words in ("different forms", "Visits on time", "Knocks first")), text


def a_request_outlives_its_published_version(house, robin):
    first = materials.publish(robin, MASS, "rating", file="rating-forms.xlsx", title="Our rating")
    materials.take_effect(house.system)
    case = house.draft("Parker Example")
    link = open_form(house, case.raters[0])
    items = items_at(link)
    assert len(items) == 24 and "about 20 minutes" in house.letter(case.raters[0].email, "/rate/")
    assert SAMPLE_ITEM in read(open_form(house, house.draft("Val Example", VIRGINIA).raters[0]))
    materials.publish(robin, MASS, "rating", file="rating-form-ifs.docx", categories=["FA"])
    materials.take_effect(house.system)
    materials.retire(robin, MASS, first)
    materials.take_effect(house.system)
    assert len(items_at(replace_rater(house, case, case.raters[1]))) == 33
    assert items_at(link) == items
    send(link, answers(link, 5))


def main():
    with applications_house() as house:
        robin = house.workspace.add("coordinator", MASS)
        early = open_form(house, house.draft("Early Example").raters[0])
        post(early, answers(early, 4) | {"do": "save"})
        a_correction_keeps_the_saved_answers(house, robin)
        the_role_of_a_rating_is_corrected_until_the_approval(house, robin)
        add_file(house, "filtered", "2001-01-01", FILTERED)
        a_form_reaches_only_its_association_and_categories(house)
        a_corrected_category_asks_anew(house, robin)
        case = a_request_keeps_its_items(house, robin)
        add_file(house, "largest", "2002-01-01", LARGEST)
        the_largest_form_takes_the_longest_answers(house, robin)
        scores_are_compared_only_within_one_form(house, robin, case)
        a_request_outlives_its_published_version(house, robin)
        house.system.wait_quiet()
        assert records.damage_and_repair(house.system, {"reference/ratings"})
        assert SAMPLE_ITEM in read(early) and read(early).count(" checked>") == 14


if __name__ == "__main__":
    main()

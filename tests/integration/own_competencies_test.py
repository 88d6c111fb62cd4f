#!/usr/bin/python3
"""An application keeps its list of competencies, and the list's own codes work in every form."""
import pathlib
import re

import materials
from applicant import Applicant
from applications_house import MASS, VIRGINIA, applications_house
from own_pages import switch_on_own_pages
from records import damage_and_repair
from renewal_office import sees

TRAINING = {"entryId": "t1", "topic": "TRAINING_IMH", "hoursHundredths": 150, "completedOn": "2026-03-02"}


def install(house, name, since):
    """Without `since`, it removes the file."""
    path = pathlib.Path(house.system.state, "own", "forms", f"{name}.competencies")
    if since:
        path.write_text(f'association = {MASS}\nversion = 2\nfrom = "{since}"\narea play {{ title = "Play" }}\n' + "".join(
            f'item "{code}" {{ area = play text = "{name} {code}" categories = {{FA, FS}} }}\n' for code in ("1.1", "TF-3")))
    else:
        path.unlink()
    house.system.doors.ctl("policy", "reload")


def items(house, application):
    return house.office.door.get(f"/v1/applications/{application}/competencies").json["items"]


def first(house, application):
    return items(house, application)[0]["text"]


def tell(house, application, kind, **data):
    house.office.tell(house.office.event(f"application.{kind}", f"application/{application}", **data))


def register(house, application, association=MASS, **more):
    tell(house, application, "registered", association=association, personId=f"P-{application}", category="FA", ageLine="IMH",
         registeredOn=house.office.day(-60), **more)
    return first(house, application)


def change(house, application, category):
    tell(house, application, "category.changed", category=category, ageLine="IMH", changedOn=house.office.day(0))


def files_replace_no_list(house):
    sample = register(house, "early")
    install(house, "Acorn", house.office.day(-10))
    assert register(house, "a") == register(house, "b") == register(house, "c") == "Acorn 1.1", "whatever the registration date"
    assert register(house, "elsewhere", VIRGINIA) == sample
    install(house, "Backdated", "2001-01-01")
    assert (first(house, "early"), first(house, "a")) == (sample, "Acorn 1.1")


def own_codes_work(house, robin):
    tell(house, "a", "training.added", **TRAINING, competencies=["1.1", "XY-9", "safe-visits"])
    assert [item["entries"] for item in items(house, "a")] == [1, 0]
    url = f"/staff/{MASS}/applications/a"
    sees(robin.get(url + "/do/edit-training?item=t1").submit("Save the changes", competencies=["TF-3"]), "XY-9, safe visits")
    assert [item["entries"] for item in items(house, "a")] == [0, 1]
    ada = Applicant(house, "ada@home.example").sign_in()
    ada.start("Ada Example", "FA-IMH")
    ada.add("training", competencies=["TF-3"])
    page = sees(ada.get(ada.url + "/competencies"), "Play 1 of 2").follow("Acorn 1.1")
    page.submit("Save and continue", entry=[box.attributes["value"] for box in page.all("input") if box.attributes["name"] == "entry"])
    sees(ada.get(ada.url + "/competencies"), "Play 2 of 2")
    return ada


def marks_wait_for_a_lost_file(house, robin):
    case, bo = house.submitted("Kai Specimen"), house.workspace.add("reviewer", MASS, name="Bo Reader")
    enrollment = {"association": MASS, "category": "MHM_C", "ageLine": "IMH", "untilOn": "2199-12-31"}
    house.office.tell(case.event("reviewer.enrolled", enrollment, f"person/{bo.person}"),
                      case.event("application.reviewer.assigned", {"reviewerId": bo.person}))
    page = bo.get(case.review_url)
    request = {"decision": "more", "why": "A gap.",
               "words": "Acorn TF-3 is well shown.\n\nPlease show us how you meet these competencies:\n- Acorn 1.1"}
    sees(page.submit("Send my review", **request, met=["1.1"]), "that you checked as met", status=422)
    sees(page.submit("Send my review", **request, met=["TF-3"]))
    install(house, "Acorn", None)
    assert "Bo Reader: met" not in sees(robin.get(case.url), "Backdated 1.1", "began with is missing").text
    install(house, "Acorn", house.office.day(-10))
    assert "began with" not in sees(robin.get(case.url), "Acorn TF-3 Bo Reader: met").text


def publish(house, robin, *rows):
    version = materials.publish(robin, MASS, "competencies", title="Ours",
                                outline="Code | Area | Competency | Categories\n" + "\n".join(rows))
    house.pass_time("2m")
    return version


def a_category_keeps_the_list_if_it_can(house, robin):
    later = publish(house, robin, "1.1 | Play | Birch | FA, FS", "1.2 | Play | Acorn TF-3 | FA, FS")
    publish(house, robin, "1.1 | Play | Cedar | MHS")
    assert register(house, "d") == register(house, "moved", transferFrom=VIRGINIA) == "Birch"
    change(house, "a", "FS"), change(house, "b", "MHS"), change(house, "held", "MHS")
    sees(robin.get(f"/staff/{MASS}/applications/c/do/category").submit("Save", category="MHS-IMH", reason="A slip"))
    assert [first(house, one) for one in "abc"] == ["Acorn 1.1", "Cedar", "Cedar"]
    assert register(house, "held") == "Cedar"
    return later


def a_copy_names_the_same_competencies(house, ada):
    ada.start("Ada Example", "FS-IMH")
    house.system.wait_quiet()
    ada.post(ada.url + "/known", of="training", add="all")
    sees(ada.get(ada.url + "/competencies"), "Birch Gap", "Acorn TF-3 Listening to babies")


def each_category_gets_its_own_list(house):
    val = house.workspace.add("coordinator", VIRGINIA)

    def gets(application, category):
        tell(house, application, "registered", association=VIRGINIA, personId=f"P-{application}", category=category, ageLine="IMH",
             registeredOn=house.office.day(0))
        return first(house, application)

    def publish(item, title="", **fields):
        materials.publish(val, VIRGINIA, "competencies", outline=f"{title}\n\n# Play\n- {item}", **fields)
        materials.take_effect(house.system)

    def on_samples():
        status = next(row["names"] for row in house.system.doors.ctl("status")["materials"]["samples"] if row["association"] == VIRGINIA)
        sees(val.get(f"/staff/{VIRGINIA}/today"), status)
        return re.search(r"competencies(?: \(for (.*?)\), rating)?|$", status)

    sample = gets("before", "FS")
    assert on_samples()[0] == "competencies"
    publish("Stacking", "Infant Family Specialist Competency Guidelines")
    assert (gets("fs", "FS"), gets("fa", "FA")) == ("Stacking", sample)
    assert {"IFA", "IMHS"} <= set(re.split(r"[, ]+", on_samples()[1])) and "IFS" not in on_samples()[1]
    publish("Rolling", categories=["FA"])
    publish("Sorting", categories=["FS"], ageLines=["IMH"])
    assert (gets("fs2", "FS"), gets("fa2", "FA"), gets("mhs", "MHS")) == ("Sorting", "Rolling", sample)
    assert [first(house, application) for application in ("before", "fs", "fa")] == [sample, "Stacking", sample]
    assert "IFA" not in on_samples()[1] and "IMHS" in on_samples()[1]
    publish("Humming")
    assert gets("mhs2", "MHS") == "Humming" and not on_samples()[0]


def main():
    with applications_house() as house:
        robin = switch_on_own_pages(house.workspace, MASS)
        files_replace_no_list(house)
        ada = own_codes_work(house, robin)
        marks_wait_for_a_lost_file(house, robin)
        later = a_category_keeps_the_list_if_it_can(house, robin)
        a_copy_names_the_same_competencies(house, ada)
        materials.retire(robin, MASS, later)
        house.pass_time("2m")
        assert (first(house, "d"), register(house, "e")) == ("Birch", "Acorn 1.1")
        assert damage_and_repair(house.system, {"intake/application"})
        each_category_gets_its_own_list(house)


main()

#!/usr/bin/python3
"""A paper without a profile goes through a redactor's and a reader's browser, at a desk with its own host name behind a TLS proxy.
Both lose their connection on the way."""
import re

from exam_installation import TELLING, Examiner, ExamInstallation
from journey import variants, visitors
from system import wait_until
from tls_proxy import TlsProxy

JOURNEY = "a paper is checked and read"
DATE = r"[A-Z][a-z]+ \d+, \d{4}"
SELECT = """const walker = document.createTreeWalker(document.querySelector('.prose-text'), NodeFilter.SHOW_TEXT);
while (!walker.nextNode().data.includes(arguments[0]));
const node = walker.currentNode, at = node.data.indexOf(arguments[0]);
getSelection().setBaseAndExtent(node, at, node, at + arguments[0].length);"""
ASKS_BEFORE_LEAVING = "return !dispatchEvent(new Event('beforeunload', {cancelable: true}))"
FLOATING = "return [...document.querySelectorAll('main *')].filter(e => /sticky|fixed/.test(getComputedStyle(e).position)).length"


def texts(visitor, selector):
    return visitor.driver.execute_script(
        "return [...document.querySelectorAll(arguments[0])].map(e => e.textContent.trim())", selector)


def select_and(visitor, words, button):
    visitor.driver.execute_script(SELECT, words)
    visitor.waits_for(button)
    visitor.browser.driver.find_element("css selector", ".at-selection").click()


def enter(exams, visitor, person):
    visitor.open(exams.fresh_link(person))
    visitor.press("Sign in")
    assert visitor.driver.get_cookie("__Host-endorse-desk")["secure"]


def check(visitor):
    visitor.picture("checks")
    visitor.press("Waiting since")
    visitor.choose("Vantrell")
    if visitor.variant.javascript and not visitor.variant.keyboard:
        select_and(visitor, "by the old lighthouse", "Remove these words")
    else:
        visitor.fill("Other words to remove", "by the old lighthouse")
    visitor.picture("check")
    with visitor.offline():
        if visitor.variant.javascript:
            visitor.toggle("See what readers will get")
            visitor.sees("There is no connection.")
        else:
            visitor.press("See what readers will get")
    if visitor.variant.javascript:
        visitor.press("See what readers will get")
    else:
        visitor.reload()
    visitor.picture("check-preview")
    preview = " ".join(texts(visitor, ".prose-text")).split()
    assert "lighthouse" not in visitor.driver.execute_script("return JSON.stringify(localStorage)")
    visitor.press("Send to the readers")
    visitor.press("Sign out")
    return preview


def ask_by_address(exams, visitor, reader):
    exams.fresh_link(reader)  # that email is lost
    visitor.fill("Your email address", reader.address.upper())
    visitor.picture("welcome")
    visitor.press("Send me a new link")


def open_paper(exams, visitor, reader):
    visitor.press("Waiting for your answer")
    visitor.sees("words", "About 1 hour")
    mailed = re.findall(DATE, exams.mails(reader)[0].text)[:2]
    assert len(mailed) == 2 and re.findall(DATE, visitor.text()) == mailed, mailed
    visitor.picture("offer")
    visitor.press("Accept")
    visitor.kinds_seen.clear()  # the address is that of the offer
    visitor.look()
    visitor.picture("first-page")
    visitor.press("No, I do not")
    assert "Do you know who wrote this?" not in visitor.text()


def turn_to(visitor, words):
    """On a phone, the scores cover the essay."""
    if visitor.variant.width < 1024:
        visitor.toggle(words)


def use_comforts(visitor):
    paragraph = visitor.part(".paragraph > p", "Fraiberg")
    before = float(paragraph.value_of_css_property("font-size")[:-2])
    visitor.toggle("Larger text")
    assert float(paragraph.value_of_css_property("font-size")[:-2]) > before
    visitor.toggle("Smaller text")
    visitor.toggle("Thinking", visitor.part(".overview", "to do"))
    visitor.keys("4")
    turn_to(visitor, "Back to the essay")
    select_and(visitor, "listen first", "Mark this passage")


def lose_connection(visitor, proxy):
    """First without the browser noticing, so that only trying again helps.  Then the page is lost too."""
    proxy.is_cut = True
    visitor.fill("Your note on paragraph 2", "Worth 5")
    wait_until("the failure where one types", lambda: texts(visitor, "#passage-2 + .autosave-trouble"))
    assert visitor.driver.execute_script(ASKS_BEFORE_LEAVING)
    visitor.picture("not-saved")
    proxy.is_cut = False
    wait_until("it saves by itself", lambda: re.search(r"Draft saved at \d+:\d\d [AP]M\.", visitor.text()))
    assert not visitor.driver.execute_script(ASKS_BEFORE_LEAVING) and not texts(visitor, ".autosave-trouble")
    address = visitor.driver.current_url
    proxy.is_cut = True
    turn_to(visitor, "Go to your scores")
    visitor.fill("Notes on the whole paper", "Typed in a tunnel.")
    visitor.waits_for("there is no connection")
    visitor.toggle("Save the draft")
    visitor.sees("Your work is kept on this device")
    visitor.driver.execute_script("window.fetch = () => new Promise(() => {})")  # a dead battery makes no last try
    visitor.driver.get("about:blank")
    proxy.is_cut = False
    visitor.open(address)
    visitor.waits_for("Draft saved at")
    assert texts(visitor, ".paragraph mark") == ["listen first"]


def work_without_script(visitor):
    visitor.toggle("Note on paragraph 2")
    visitor.fill("Your note on paragraph 2", "Worth 5")
    turn_to(visitor, "Go to your scores")
    visitor.choose("4", visitor.part("fieldset", "Thinking"))
    visitor.fill("Notes on the whole paper", "Typed in a tunnel.")
    with visitor.offline():
        visitor.press("Save the draft")
    visitor.reload()


def read(visitor, proxy):
    if visitor.variant.javascript:
        use_comforts(visitor)
        lose_connection(visitor, proxy)
    else:
        work_without_script(visitor)
    assert texts(visitor, ".overview b") == ["to do", "4", "to do", "to do"]
    visitor.command("Emulation.setDeviceMetricsOverride", width=320, height=200, deviceScaleFactor=4, mobile=False)
    assert not visitor.driver.execute_script(FLOATING) and visitor.browser.content_width() <= 320, "at 400 %"
    visitor.browser.size(visitor.variant.width)
    visitor.press("Print with the rubric")
    visitor.sees("Fraiberg", "The rubric", "(your score)", "Your note: Worth 5", "Typed in a tunnel.")
    visitor.picture("print")


def main():
    with TlsProxy("desk.localhost") as proxy, \
            ExamInstallation(len(variants(JOURNEY)), readers=2, settings=f'desk_url = "{proxy.url}"\n', profiles=False) as exams:
        proxy.target = exams.port + 1
        for number, visitor in enumerate(visitors(JOURNEY)):
            visitor.command("Security.setIgnoreCertificateErrors", ignore=True)
            reader = exams.newcomer() if number else exams.readers[0]
            redactor = exams.redactor(Examiner(90 + number))
            exams.sit(exams.cases[number], TELLING)
            enter(exams, visitor, redactor)
            preview = check(visitor)
            ask_by_address(exams, visitor, reader)
            enter(exams, visitor, reader)
            open_paper(exams, visitor, reader)
            assert " ".join(texts(visitor, ".paragraph > p")).split() == preview
            assert not re.search("Portuguese|Fall River|Heron|Quill|lighthouse", visitor.driver.page_source)
            read(visitor, proxy)
    print("desk_journey_test: ok")


if __name__ == "__main__":
    main()

#!/usr/bin/python3
"""On a laptop and a phone, the essay begins on the first screen.
On an upright tablet, the scores are one tap from any place in a long essay, and the way back keeps that place."""
from browser import Browser
from desk_pages import Pages
from exam_installation import PLAIN, ExamInstallation
from system import skip

TABLET = 768
LAPTOP, PHONE = (1366, 768), (390, 844)
BROWSER_BARS, THREE_LINES = 130, 95  # pixels
IN_VIEW = """const box = arguments[0].getBoundingClientRect(), x = box.left + box.width / 2, y = box.top + box.height / 2;
return arguments[0].contains(document.elementFromPoint(x, y))"""


def tap(reader, selector):
    element = reader.find(selector)
    assert reader.driver.execute_script(IN_VIEW, element), f"{selector} is out of reach"
    element.click()


def begins_with_the_essay(browser, reader):
    for width, height in (LAPTOP, PHONE):
        browser.driver.execute_cdp_cmd("Emulation.setDeviceMetricsOverride",
                                       {"width": width, "height": height, "deviceScaleFactor": 1, "mobile": width < 600})
        top = reader.driver.execute_script("return arguments[0].getBoundingClientRect().top + scrollY", reader.find(".paragraph"))
        assert top + THREE_LINES <= height - BROWSER_BARS, f"at {width} by {height}, the essay begins {top} pixels down"
    assert "Do you know who wrote this?" in reader.text() and not reader.find(".question").is_displayed()
    reader.unfold("The vignette and question")
    assert reader.find(".question").is_displayed()


def goes_and_comes_back(reader, place):
    run = reader.driver.execute_script
    run("scrollTo({top: arguments[0], behavior: 'instant'})", place)
    tap(reader, ".jump")
    score = reader.find("input[name='score:trait4'][value='4']")
    run("arguments[0].scrollIntoView({block: 'center', behavior: 'instant'})", score)
    score.click()
    tap(reader, ".back")
    assert run("return scrollY") == place and not reader.find(".back").is_displayed(), run("return scrollY")


def main():
    with Browser(skip) as browser, ExamInstallation(readers=2) as exams:
        exams.sit(exams.cases[0], ("\n\n".join([PLAIN[0]] * 25), PLAIN[1]))
        reader = Pages(exams, browser).reader(exams.asked(2)[0])
        reader.enter()
        code = reader.new_code()
        reader.accept(code)
        begins_with_the_essay(browser, reader)
        browser.size(TABLET)
        browser.picture("tablet-top")
        for has_script in (False, True):
            browser.allow_script(has_script)
            reader.open(f"/seat/{code}")
            for place in (0, 2500):
                goes_and_comes_back(reader, place)
        browser.picture("tablet-essay")
        tap(reader, ".jump")
        browser.picture("tablet-sheet")
        assert reader.driver.execute_script(IN_VIEW, reader.find("input[name='score:trait4'][value='4']")), "the sheet lost its place"
        assert "Your total: 4 of 20." in reader.text() and not browser.violations(), browser.violations()
        reader.find("#feedback").send_keys("Say more about the child.")
        reader.saved_by_itself()
        assert reader.open(f"/seat/{code}").find("#feedback").get_attribute("value") == "Say more about the child."
    print("desk_tablet_test: ok")


if __name__ == "__main__":
    main()

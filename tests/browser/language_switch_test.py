#!/usr/bin/python3
"""The language switch keeps what an applicant has typed, and Enter still does the form's main action."""
from applicant import Applicant
from applications_house import MASS, applications_house
from browser import Browser
from journey import Variant, Visitor
from own_pages import switch_on_own_pages
from selenium.webdriver import Keys
from system import skip


def switch(visitor, language):
    visitor.kinds_seen.clear()
    visitor.press(language)


def main():
    with applications_house() as house, Browser(skip) as browser:
        switch_on_own_pages(house.workspace, MASS)
        mailbox = Applicant(house, "ada@home.example").sign_in()
        mailbox.start("Ada Example", "FS-IMH")
        ada = Visitor(browser, Variant("plain-phone", 390, keyboard=True, javascript=False))
        ada.open(mailbox.link())
        ada.press("Continue")
        ada.open(f"{house.system.http}{mailbox.url}/entry?of=training")
        ada.fill("Title", "Listening to babies")
        ada.fill("Topic", "Diversity")
        switch(ada, "Español")
        ada.picture("language-switch")
        assert ada.value("Título") == "Listening to babies" and "Listening" not in ada.driver.current_url
        assert not ada.driver.find_elements("css selector", ".error, .problem")
        switch(ada, "English")
        ada.fill("Day it was completed", "2025-03-04")
        ada.fill("Hours", "2")
        browser.follow(ada.find("input", "Hours"), lambda box: box.send_keys(Keys.ENTER))
        ada.sees("is saved", "Listening to babies")
        ada.open(f"{house.system.http}{mailbox.url}/documents")
        switch(ada, "Español")  # Its required fields are empty.
        ada.sees("vuelva a elegirlo")
        ada.picture("language-switch-file")
        ada.open(f"{house.system.http}/?lang=en")
        ada.fill("Name", "Muñoz & Co")
        switch(ada, "Español")
        assert ada.value("Nombre") == "Muñoz & Co" and "/registry" not in ada.driver.current_url
        browser.follow(ada.find("input", "Nombre"), lambda box: box.send_keys(Keys.ENTER))
        assert "/registry?name=" in ada.driver.current_url and "keep-typed" not in ada.driver.current_url
        ada.open(f"{house.system.http}{mailbox.url}/fees?lang=en")
        ada.toggle("Someone else pays")
        ada.driver.execute_script("document.querySelector('form[target]').removeAttribute('target')")
        ada.press("Show the invoice")
        ada.fill("Name and address", "Example County")
        ada.press("Put this on the invoice")
        ada.sees("Bill to", "Example County")
        ada.picture("invoice")


main()

#!/usr/bin/python3
"""An applicant and an endorsed person pay by card in a real browser, and no one on staff touches a fee.  Then come the pages
for when something goes wrong, the coordinator's pages, and the sandbox's pretend checkout."""
from browser import Browser
from card_office import card_office, recorded, set_key
from journey import visitors
from renewal_office import BASE, sees
from stripe_stand_in import KEY
from system import skip, wait_until

SPANISH = {"Continue": "Continuar", "Fees": "Cuotas", "Pay by card": "Pagar con tarjeta", "Other ways to pay": "Otras formas de pagar",
           "You have not paid yet": "Todavía no ha pagado", "Your payment has arrived": "Recibimos su pago",
           "Back to my application": "Volver a mi solicitud", "Back to my renewal": "Volver a mi renovación",
           "Registration fee": "Cuota de inscripción", "is up to date": "está al día", "Send my renewal": "Enviar mi renovación",
           "I have read": "Leí el Código", "No licensing board": "Ninguna junta", "I completed": "Completé",
           "does not work right now": "no funciona en este momento", "cannot reach Stripe": "No podemos comunicarnos",
           "Check again": "Revisar de nuevo", "could not apply": "No pudimos aplicar", "has expired": "venció",
           "No money moves": "No se mueve dinero", "Pretend to pay": "Simular el pago"}
LAST_NAMES = ("Example", "Specimen", "Mockup", "Fixture", "Pattern")  # one for each round


class Payer:
    def __init__(self, office, visitor):
        self.office, self.visitor = office, visitor

    def said(self, english):
        return SPANISH[english] if self.visitor.variant.language == "es" else english

    def press(self, english):
        self.visitor.kinds_seen.clear()  # Every state of /pay has the same address.
        self.visitor.press(self.said(english))

    def sees(self, english, picture):
        self.visitor.sees(self.said(english))
        self.visitor.picture(picture)

    def open_fees(self, name):
        applicant = self.office.applicant(name)
        self.visitor.open(applicant.link())
        self.visitor.browser.follow(self.visitor.driver.find_element("css selector", "main button"), self.visitor.activate)
        self.visitor.open(f"{self.office.system.http}{applicant.url}?lang={self.visitor.variant.language}")
        self.press("Fees")
        return applicant

    def go_to_checkout(self, english="Pay by card", address=None):
        """The page between leads on by itself, also without scripts."""
        self.visitor.toggle(self.said(english))
        wait_until("the checkout", lambda: (address or self.office.stripe.url) in self.visitor.driver.current_url)
        self.visitor.browser.wait_for_page()

    def pay(self):
        self.visitor.kinds_seen.clear()
        self.visitor.press("Pay")


def apply(office, ada, name):
    applicant = ada.open_fees(name)
    ada.sees("Other ways to pay", "card-fees")
    ada.go_to_checkout()
    ada.visitor.sees("95.00 USD", ada.said("Registration fee"))
    ada.visitor.press("Back")
    ada.sees("You have not paid yet", "card-open")
    ada.go_to_checkout("Continue")
    ada.pay()
    ada.sees("Your payment has arrived", "card-paid")
    ada.press("Back to my application")
    assert list(recorded(applicant).values()) == [9500]
    return next(iter(recorded(applicant)))


def renew(office, avery, name):
    for link, fields in (("Enter a membership", {"until": office.due}),
                         ("Enter hours", {"topic": "diversity", "amount": "15", "on": f"{office.year}-03-02"})):
        sees(office.person(name).follow(link).submit("Save", **fields))
    avery.visitor.open(office.link(name, "renew"))
    avery.sees("Pay by card", "card-renewal")
    for box in "I have read", "No licensing board", "I completed":
        avery.visitor.choose(avery.said(box))
    avery.press("Send my renewal")
    avery.sees("Pay by card", "card-renewal-sent")
    avery.go_to_checkout()
    avery.pay()
    avery.press("Back to my renewal")
    avery.sees("is up to date", "card-renewed")


def have_bad_luck(office, bo, name):
    stripe, applicant = office.stripe, bo.open_fees(name)
    stripe.fault = "down"
    bo.press("Pay by card")
    bo.sees("does not work right now", "card-unavailable")
    stripe.fault = ""
    bo.visitor.open(office.system.http + applicant.url + "/fees")
    bo.go_to_checkout()
    stripe.expire(bo.visitor.driver.current_url.rpartition("/")[2])
    bo.visitor.kinds_seen.clear()
    bo.visitor.press("Back")
    bo.sees("has expired", "card-ended")
    bo.visitor.open(office.system.http + applicant.url + "/fees")
    bo.go_to_checkout()
    sees(office.robin.get(applicant.staff_url + "/do/payment").submit("Save", kind="FEE_PROCESSING", amountMinor="75"))
    stripe.fault = "500"
    bo.pay()
    bo.sees("cannot reach Stripe", "card-unsure")
    stripe.fault = ""
    bo.press("Check again")
    bo.sees("could not apply", "card-refused")


def record_a_refund(office, robin, payment):
    office.stripe.refund(payment, 2000)
    office.sweep()
    robin.open(office.robin.link())
    robin.press("Sign in")
    robin.press("Open the payment", robin.part("li", "was refunded $20"))
    robin.picture("card-task")
    robin.press("Record the refund")
    robin.sees("It is recorded")
    robin.open(office.workspace.url + BASE + "/more")
    robin.press("Card payments")
    robin.sees(payment, "On Today")
    robin.picture("card-month")


def pretend(office, cy, name):
    set_key(office.system, "pretend")
    calls, applicant = len(office.stripe.calls), cy.open_fees(name)
    cy.go_to_checkout(address="/sandbox/checkout/")
    cy.visitor.check()
    cy.sees("No money moves", "card-pretend")
    cy.press("Pretend to pay")
    cy.visitor.sees(cy.said("Your payment has arrived"))
    sees(applicant.get(applicant.url + "/fees?lang=en"), "You owe nothing")
    assert len(office.stripe.calls) == calls


def main():
    with Browser(skip) as browser, card_office() as office:
        office.endorse(*(office.row(f"Avery {last}") for last in LAST_NAMES))
        office.advance("2d")
        office.robin.sign_in()
        for last, visitor in zip(LAST_NAMES, visitors("paying by card", browser=browser, spanish=True)):
            if last != LAST_NAMES[0]:
                set_key(office.system, KEY)
            payer = Payer(office, visitor)
            payment = apply(office, payer, f"Ada {last}")
            renew(office, payer, f"Avery {last}")
            have_bad_luck(office, payer, f"Bo {last}")
            record_a_refund(office, visitor, payment)
            pretend(office, payer, f"Cy {last}")


if __name__ == "__main__":
    main()

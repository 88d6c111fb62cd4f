"""Whole stories for a test, with the people and the manners of the sample traffic (deploy/demo)."""
import datetime
import importlib.machinery
import importlib.util
import os

from system import ROOT, wait_until

import cast
import mailbox_reader
import rater


def _load_play():
    path = os.path.join(ROOT, "deploy", "demo", "play")
    loader = importlib.machinery.SourceFileLoader("demo_play", path)
    module = importlib.util.module_from_spec(importlib.util.spec_from_loader("demo_play", loader))
    loader.exec_module(module)
    return module


play = _load_play()


def application(number, portal, story="plain", association="MassAIMH", region="US-MA"):
    return cast.Application(number, (association, portal, region), story)


def go_to_renewal_season(system):
    """For a story that would differ with the real date.  The three-year cycles of deploy/policy end in the year after."""
    span = datetime.datetime(2035, 11, 15, 17, tzinfo=datetime.UTC) - datetime.datetime.now(datetime.UTC)
    for step in f"{span.days}d", f"{span.seconds // 60 + 1}m":
        system.doors.ctl("clock", "advance", step)


def endorse(system, *applications):
    """From the first event to the public registry."""
    doors, answered = system.doors, set()
    play.publish_opening(doors, applications)
    play.answer_mails(doors, applications, answered)
    system.wait_quiet()
    play.publish_repairs(doors, applications, answered)
    system.wait_quiet()
    play.publish_endings(doors, applications)
    play.check_registry(doors, applications)


def letters_to(system, address):
    return [letter for letter in mailbox_reader.letters(system.state) if letter.to == address]


def answer_form(link, person):
    return rater.answer(link, person)


__all__ = ["application", "endorse", "go_to_renewal_season", "letters_to", "answer_form", "play", "wait_until"]

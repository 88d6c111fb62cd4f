"""The parts of every_form_test.py."""

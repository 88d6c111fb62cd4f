"""The parts of fields_test.py."""

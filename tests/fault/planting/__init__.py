"""The parts of tests/fault/plant."""

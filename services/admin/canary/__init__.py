"""The daily check that exam papers stay anonymous.  SPEC.md."""

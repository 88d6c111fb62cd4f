"""`endorsectl backup`.  SPEC.md."""

"""`endorsectl machines`, and the agent on each machine.  SPEC.md."""

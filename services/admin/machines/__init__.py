"""`endorsectl machines`, and the agent on each machine.  README.md, "Three machines"."""

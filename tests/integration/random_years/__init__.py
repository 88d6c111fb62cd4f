"""Two associations live random years on the real programs.  tests/README.md says how to run and replay them."""

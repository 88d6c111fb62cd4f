"""Two associations live random years on the real programs.  tests/README.md says how to run and replay them.

A seed always gives the same acts and dates, but the programs draw their own IDs and exam readers."""

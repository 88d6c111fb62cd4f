"""The daily check that exam papers stay anonymous.  README.md, "The canary"."""

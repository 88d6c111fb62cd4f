"""Finds and mends damaged files.  README.md, "Repairs"."""

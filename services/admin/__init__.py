"""The Python programs that look after an installation.  README.md."""

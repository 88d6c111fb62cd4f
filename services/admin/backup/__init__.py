"""`endorsectl backup`.  README.md, "Backups" and "A restore"."""

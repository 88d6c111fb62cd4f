"""`endorsectl keys`.  deploy/keys/README.md."""

"""Downloads the repositories of a model from Hugging Face. Command in download.go gives the arguments, and calls main.

This runs in the user's image, so it must work with Python 3.9 and huggingface_hub 0.34. Pods get it in the form that
pack.py writes, so run `make download-script` after each change.
"""

"""Downloads one commit of a model from Hugging Face. Command in download.go joins the modules, and gives the arguments.

This runs in the user's image, so it must work with Python 3.9 and huggingface_hub 0.34. It is part of a container's
command, in which the kubelet expands variables, so it has no dollar sign.
"""

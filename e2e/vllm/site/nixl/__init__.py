"""Takes the place of the library with which vLLM's NixlConnector reads the KV cache of another server."""

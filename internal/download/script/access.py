"""The credentials for the hub, and how they are kept out of all output."""

from __future__ import annotations

import base64
import logging
import os
import re
import sys
from pathlib import Path
from urllib.parse import unquote

from .request import NeedsUserError

# A Secret that was made from a file keeps the file's byte order mark, quotes and end of line.
AROUND_A_SECRET = "\ufeff \t\r\n\"'"


class Access:
    """The address of the hub and the credentials for it."""

    def __init__(self) -> None:
        # The library, and so the engine, also knows the token by its earlier name.
        earlier_token = self.take_variable("HUGGING_FACE_HUB_TOKEN")
        self.token = self.take_variable("HF_TOKEN") or earlier_token or self.read_token_file()
        endpoint = self.take_variable("HF_ENDPOINT") or "https://huggingface.co"
        # The library prints its URLs, so it gets the user and the password as a header instead.
        scheme, _, rest = endpoint.partition("://")
        self.login, _, address = rest.rpartition("@")
        self.endpoint = f"{scheme}://{address}".rstrip("/")
        self.encoded_login = base64.b64encode(os.fsencode(unquote(self.login))).decode()

    @staticmethod
    def take_variable(name: str) -> str:
        return os.environ.pop(name, "").strip(AROUND_A_SECRET)

    @staticmethod
    def read_token_file() -> str:
        try:
            return Path(os.environ["HF_TOKEN_PATH"]).read_text("utf-8", "replace").strip(AROUND_A_SECRET)
        except (KeyError, OSError):
            return ""

    def check(self) -> None:
        if not re.fullmatch(r"[!-~]*", self.token):
            raise NeedsUserError(
                "InvalidSecret",
                "HF_TOKEN has a space, a second line or a character that is not ASCII. "
                "Put only the token in the Secret of weights.secretName",
            )
        if not re.fullmatch(r"https?://[!-~]+", self.endpoint):
            raise NeedsUserError(
                "InvalidSecret",
                "HF_ENDPOINT is not a URL like https://mirror.example.com. Correct the Secret of weights.secretName",
            )

    def redact(self, text: str) -> str:
        password = self.login.partition(":")[2] or self.login
        for secret in (self.token, self.encoded_login, password, unquote(password)):
            if secret:
                text = text.replace(secret, "***")
        # The URL of a proxy may have a password, and that of a large file has a signature in its query.
        text = re.sub(r"://[^/\s]*@", "://", text)
        return re.sub(r"\?[\w-]+=[^\s'\"]*", "", text)

    def quote(self, foreign: object) -> str:
        """Returns the words of the hub or the library as one short line. Cutting first could leave half a token."""
        return " ".join(self.redact(str(foreign)).split())[:300].rstrip(".")


class RedactedLog(logging.Handler):
    """Prints the warnings of the libraries without credentials."""

    def __init__(self, access: Access) -> None:
        super().__init__(logging.WARNING)
        self.access = access

    def emit(self, record: logging.LogRecord) -> None:
        sys.stderr.write(self.access.redact(self.format(record)) + "\n")

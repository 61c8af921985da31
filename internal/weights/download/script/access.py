"""The credentials for the hub, and how they are kept out of all output."""

from __future__ import annotations

import base64
import logging
import os
import re
import sys
from contextlib import suppress
from pathlib import Path
from urllib.parse import unquote

from .network import AROUND_A_SECRET, OF_SECRET, set_proxies, split_url, take_variable
from .request import NeedsUserError


def read_token() -> str:
    """Prefers the token of weights.secretName, and then looks where the engine's library would."""
    names = ("HF_TOKEN", "HUGGING_FACE_HUB_TOKEN")
    token = take_variable(*[OF_SECRET + name for name in names], *names)
    file = os.environ.get("HF_TOKEN_PATH", os.environ.get("HF_HOME", "~/.cache/huggingface") + "/token")
    # For a user without a home, expanduser raises a KeyError or a RuntimeError, by the version of Python.
    with suppress(Exception):
        return token or Path(file).expanduser().read_text("utf-8", "replace").strip(AROUND_A_SECRET)
    return ""


def encode_login(login: str) -> str:
    return base64.b64encode(os.fsencode(unquote(login))).decode()


class Access:
    """The address of the hub and the credentials for it."""

    def __init__(self) -> None:
        self.token = read_token()
        # The library prints its URLs, so it gets the user and the password as a header instead.
        scheme, self.login, address = split_url(take_variable("HF_ENDPOINT") or "https://huggingface.co")
        self.endpoint = f"{scheme}://{address}".rstrip("/")
        self.secrets = [self.token]
        for login in (self.login, *set_proxies()):
            password = login.partition(":")[2] or login
            self.secrets += [encode_login(login), password, unquote(password)]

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
        for secret in self.secrets:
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

"""The calls to the hub, and what their failures mean.

The library only lists and fetches files. Its snapshot_download verifies no checksum, and after an error it answers
with whatever the volume has.
"""

from __future__ import annotations

import json
import logging
import os
import re
import time
from collections.abc import Callable
from email.utils import parsedate_to_datetime
from pathlib import Path
from typing import Any, Protocol, TypeVar
from urllib.request import proxy_bypass

from .access import Access, encode_login
from .network import share_authorities, split_url, verify_as_curl_does
from .place import PLACES
from .request import COMMIT, DownloadError, File, NeedsUserError, Request, stays_in_folder

T = TypeVar("T")

# The waits between the attempts at one call. The manager does longer waits, so that the status shows their cause.
RETRY_SECONDS = (1, 2)
MAX_RETRY_AFTER_SECONDS = 30

CHECKSUM = re.compile(r"[0-9a-f]{40}|[0-9a-f]{64}")

# By itself, Xet takes a quarter of the node's memory, or 8 GB in older versions.
XET_BUFFERS = {
    "HF_XET_RECONSTRUCTION_DOWNLOAD_BUFFER_SIZE": "256mb",
    "HF_XET_RECONSTRUCTION_DOWNLOAD_BUFFER_PERFILE_SIZE": "64mb",
    "HF_XET_RECONSTRUCTION_DOWNLOAD_BUFFER_LIMIT": "512mb",
}


class Response(Protocol):
    """What the responses of requests and httpx have in common."""

    status_code: int
    headers: dict[str, str]
    url: object


def load_client(access: Access, scratch: Path) -> Any:  # noqa: ANN401 (The library's types depend on the image.)
    """The library reads its settings when it is imported. Those of the image are meant for the engine."""
    for name in ("HF_HUB_OFFLINE", "TRANSFORMERS_OFFLINE", "HF_HUB_ENABLE_HF_TRANSFER", "HF_DEBUG"):
        os.environ.pop(name, None)
    # With these, older versions of Xet ignore XET_BUFFERS and take up to 64 GB.
    for name in ("HF_XET_HIGH_PERFORMANCE", "HF_XET_HP"):
        os.environ.pop(name, None)
    for name in ("HF_HOME", "HF_HUB_CACHE", "HF_XET_CACHE", "HF_TOKEN_PATH"):
        os.environ[name] = str(scratch / name.lower())
    os.environ.update(
        HF_ENDPOINT=access.endpoint,
        HF_HUB_DISABLE_PROGRESS_BARS="1",
        HF_HUB_DISABLE_TELEMETRY="1",
        HF_XET_CHUNK_CACHE_SIZE_BYTES="0",
    )
    for name, value in XET_BUFFERS.items():
        os.environ.setdefault(name, value)
    share_authorities()
    verify_as_curl_does()
    try:
        from huggingface_hub import HfApi
    except ImportError as error:
        raise NeedsUserError(
            "ClientMissing",
            f"The image cannot import huggingface_hub ({error}). "
            "Set weights.image to one with Python and that library, such as the image of vLLM",
        ) from error
    # Without a handler of its own, the library logs through RedactedLog.
    logging.getLogger("huggingface_hub").handlers.clear()
    headers = {"authorization": "Basic " + encode_login(access.login)} if access.login else None
    return HfApi(token=access.token or False, headers=headers)


class Hub:
    """One repository on the hub."""

    # The library can be set up only once, so all repositories share its client.
    client: Any = None

    def __init__(self, access: Access, request: Request, scratch: Path) -> None:
        access.check()
        self.access = access
        self.model = request.model
        self.revision = request.revision
        self.field = request.field
        self.place = PLACES[request.task]
        self.scratch = scratch
        Hub.client = Hub.client or load_client(access, scratch)

    def resolve(self) -> str:
        commit = str(self.call(lambda: self.client.model_info(self.model, revision=self.revision, timeout=30)).sha)
        is_another_commit = COMMIT.fullmatch(self.revision) and commit != self.revision
        if is_another_commit or not COMMIT.fullmatch(commit):
            raise self.invalid_answer(f"the commit {commit!r} for the revision {self.revision}")
        return commit

    def list_files(self, commit: str) -> list[File]:
        files = []
        for entry in self.call(lambda: list(self.client.list_repo_tree(self.model, revision=commit, recursive=True))):
            is_folder = not hasattr(entry, "size")
            if is_folder:
                continue
            if not stays_in_folder(entry.path):
                raise self.invalid_answer(f"the file name {entry.path!r}, which would leave the model's folder")
            checksum = str(entry.lfs.sha256 if entry.lfs else entry.blob_id)
            files.append(File(entry.path, entry.size, checksum if CHECKSUM.fullmatch(checksum) else ""))
        return files

    def check_access(self, commit: str, file: File) -> None:
        """Everyone can list the files of a gated model. Only the call for a file shows whether the token will do."""
        from huggingface_hub import get_hf_file_metadata, hf_hub_url

        url = hf_hub_url(self.model, file.path, revision=commit)
        self.call(lambda: get_hf_file_metadata(url, token=self.client.token, headers=self.client.headers, timeout=30))

    def fetch(self, commit: str, file: File) -> Path:
        folder = self.scratch / "files"
        self.call(lambda: self.client.hf_hub_download(self.model, file.path, revision=commit, local_dir=folder))
        return folder / file.path

    def call(self, function: Callable[[], T]) -> T:
        """Repeats a call of the library after a failure that may pass."""
        waits = list(RETRY_SECONDS)
        while True:
            try:
                self.intercept_rate_limits()
                return function()
            except Exception as error:
                failure = self.place.failure(error) or self.explain(error)
                will_last = isinstance(failure, NeedsUserError) or failure.retry_after > MAX_RETRY_AFTER_SECONDS
                if will_last or not waits:
                    raise failure from None
            time.sleep(max(waits.pop(0), failure.retry_after))

    def intercept_rate_limits(self) -> None:
        """Old libraries ignore how long the hub asks them to wait. New ones wait for hours without a report."""
        from huggingface_hub import get_session

        # Old libraries have a session of requests for each thread, and new ones a client of httpx.
        session = get_session()
        hooks = session.event_hooks if hasattr(session, "event_hooks") else session.hooks
        if self.raise_if_asked_to_wait not in hooks["response"]:
            hooks["response"].append(self.raise_if_asked_to_wait)

    def raise_if_asked_to_wait(self, response: Response, **_: object) -> None:
        if response.status_code >= 400 and retry_after(response.headers) > 0:
            raise self.explain_response(response)

    def explain(self, error: Exception) -> DownloadError:
        """The library wraps a 403 or a 429 in an error about the connection, so this looks at all causes."""
        chain = causes(error)
        for cause in chain:
            if isinstance(cause, DownloadError):
                return cause
            response = getattr(cause, "response", None)
            if response is not None and response.status_code >= 400:
                return self.explain_response(response)
            if isinstance(cause, json.JSONDecodeError):
                return self.invalid_answer("something that is not JSON")
        return self.unavailable(repr(chain[-1]))

    def unavailable(self, cause: str) -> DownloadError:
        """Explains why no answer has come from the hub."""
        scheme, _, address = split_url(self.access.endpoint)
        way, advice = "", "Check that the Pod can reach the hub, or set HF_ENDPOINT to a mirror"
        proxy = os.environ.get(scheme.upper() + "_PROXY", os.environ.get("ALL_PROXY"))
        if proxy and not proxy_bypass(address.partition("/")[0]):
            way = " through the proxy " + split_url(proxy)[2]
            advice = "Check that the Pod can reach the proxy, and that it allows the hub"
            if re.search(r"\b407\b", cause):
                advice = (
                    f"Set {scheme.upper()}_PROXY with the user and the password in the Secret of weights.secretName"
                )
        # A client that cannot open the file of authorities does not say which file it means.
        if re.search(r"self.signed|issuer|FileNotFound|TLS CA", cause):
            advice = "Mount the authority in the engine's container, and set SSL_CERT_FILE to its file"
        message = f"The download from {self.access.endpoint}{way} failed: {self.access.quote(cause)}. {advice}"
        return DownloadError("HubUnavailable", message)

    def explain_response(self, response: Response) -> DownloadError:
        status, headers, url = response.status_code, response.headers, str(response.url)
        code = headers.get("X-Error-Code")
        words = self.access.quote(headers.get("X-Error-Message", ""))
        host = url.split("/")[2]
        answer = f"{host} answered {status}" + (f": {words}" if words else "")
        token_advice = "set weights.secretName to a Secret with an HF_TOKEN that may read it"
        if self.access.login:
            token_advice = "check the user and the password in HF_ENDPOINT"
        elif self.access.token:
            token_advice = "check that HF_TOKEN is valid and may read it"

        # A proxy that opens TLS refuses with an answer of its own.
        if status == 407 or "X-Squid-Error" in headers:
            return self.unavailable(f"status {status}")
        if status == 429:
            advice = "Wait, or use a mirror" if self.access.token else "Wait, or set HF_TOKEN for a higher limit"
            return DownloadError("RateLimited", f"The hub limits requests. {advice} ({answer})", retry_after(headers))
        # The storage of large files never sees the token. It refuses a URL whose signature has expired.
        is_from_storage = code is None and self.model.lower() not in url.lower()
        if is_from_storage or status not in (401, 403, 404):
            message = f"The hub has a fault. Wait, or set HF_ENDPOINT to a mirror ({answer})"
            return DownloadError("HubUnavailable", message, retry_after(headers))
        if code == "GatedRepo":
            message = f"{self.model} is gated. Accept its terms on its page of the hub, and {token_advice}"
            return NeedsUserError("ModelGated", f"{message} ({answer})")
        if code == "RevisionNotFound":
            message = f"{self.model} has no branch, tag or commit {self.revision!r}. Correct {self.field}.revision"
            return NeedsUserError("RevisionNotFound", message)
        if code == "EntryNotFound":
            return self.invalid_answer(f"404 for {url}, although it lists that file")
        # To a caller without a token, the hub does not reveal whether a model is missing or private.
        is_anonymous = not (self.access.token or self.access.login)
        if status == 404 or (status == 401 and is_anonymous):
            message = f"{self.model} does not exist, or is private. Correct {self.field}.model, or {token_advice}"
            return NeedsUserError("ModelNotFound", f"{message} ({answer})")
        return NeedsUserError("AccessDenied", f"The hub denies access to {self.model}: {token_advice} ({answer})")

    def invalid_answer(self, what: str) -> DownloadError:
        return NeedsUserError(
            "InvalidAnswer",
            f"{self.access.endpoint} answered with {self.access.quote(what)}. "
            "Check that HF_ENDPOINT is a complete mirror of Hugging Face",
        )


def retry_after(headers: dict[str, str]) -> int:
    """Hugging Face gives the seconds as t in RateLimit. Others give seconds or a date in Retry-After."""
    value = headers.get("Retry-After", "")
    seconds = re.fullmatch(r"(\d{1,6})", value) or re.search(r"\br=0;\s*t=(\d{1,6})", headers.get("RateLimit", ""))
    if seconds:
        return int(seconds[1])
    try:
        return max(0, int(parsedate_to_datetime(value).timestamp() - time.time()))
    except (TypeError, ValueError):
        return 0


def causes(error: BaseException | None) -> list[BaseException]:
    chain: list[BaseException] = []
    while error is not None and error not in chain:
        chain.append(error)
        error = error.__cause__ or error.__context__
    return chain

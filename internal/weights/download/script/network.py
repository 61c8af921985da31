"""The way to the hub: the proxy, and the authorities that the download trusts."""

from __future__ import annotations

import os
import ssl
from collections.abc import Callable
from contextlib import suppress
from pathlib import Path
from tempfile import TemporaryFile
from urllib.parse import quote, unquote

# A Secret that was made from a file keeps the file's byte order mark, quotes and end of line.
AROUND_A_SECRET = "\ufeff \t\r\n\"'"
# Kubernetes prefers a variable of the engine to a key of weights.secretName, so the keys come again with this prefix.
OF_SECRET = "GANGWAY_SECRET_"
SYSTEM_AUTHORITIES = "/etc/ssl/certs/ca-certificates.crt"
# With this flag of OpenSSL, a trusted authority need not be a root. Python 3.9 has no name for it.
PARTIAL_CHAIN = 0x80000


def take_variable(*names: str) -> str:
    """Returns the first value that is not empty, and hides all of these variables from the libraries."""
    values = [os.environ.pop(name, "").strip(AROUND_A_SECRET) for name in names]
    return next(filter(None, values), "")


def split_url(url: str) -> tuple[str, str, str]:
    """Returns the scheme, USER:PASSWORD and the rest. People do not escape a slash or an @ in a password."""
    scheme, _, rest = url.partition("://")
    login, _, address = rest.rpartition("@")
    return scheme, login, address


def set_proxies() -> list[str]:
    """Gives all libraries the same proxies, in a form that they can parse. Returns USER:PASSWORD of each."""
    logins = []
    for name in ("http_proxy", "https_proxy", "all_proxy"):
        url = take_variable(OF_SECRET + name, OF_SECRET + name.upper(), name, name.upper())
        if url:
            scheme, login, address = split_url(url if "://" in url else "http://" + url)
            escaped = quote(unquote(login), safe=":") + "@" if login else ""
            os.environ[name] = os.environ[name.upper()] = f"{scheme}://{escaped}{address}"
            logins.append(login)
    return logins


def share_authorities() -> None:
    """httpx and Xet read SSL_CERT_FILE, and requests reads the other two variables.

    A library whose variable is not set gets the files of the others, and keeps the public authorities. The bundle is in
    memory, because the root file system may be read-only.
    """
    names = ("SSL_CERT_FILE", "REQUESTS_CA_BUNDLE", "CURL_CA_BUNDLE")
    files = [os.environ[name] for name in names if name in os.environ]
    # The bundle would hide a folder of authorities.
    if not files or "SSL_CERT_DIR" in os.environ:
        return
    with suppress(ImportError):
        import certifi

        files.append(certifi.where())
    with suppress(OSError), TemporaryFile(dir="/dev/shm") as bundle:
        for file in filter(os.path.isfile, (*files, SYSTEM_AUTHORITIES)):
            bundle.write(Path(file).read_bytes() + b"\n")
        for name in names:
            os.environ.setdefault(name, f"/proc/self/fd/{os.dup(bundle.fileno())}")


def verify_as_curl_does() -> None:
    """Python 3.13 refuses many authorities of companies, such as those without keyUsage. curl and Go accept them.

    Signatures, names and dates are still checked. Each library makes its own contexts, so the flags are set when a
    context opens a connection.
    """

    def with_flags(connect: Callable[..., object]) -> Callable[..., object]:
        def connect_with_flags(context: ssl.SSLContext, *arguments: object, **keywords: object) -> object:
            context.verify_flags = context.verify_flags & ~ssl.VERIFY_X509_STRICT | PARTIAL_CHAIN
            return connect(context, *arguments, **keywords)

        return connect_with_flags

    for name in ("wrap_socket", "wrap_bio"):
        setattr(ssl.SSLContext, name, with_flags(getattr(ssl.SSLContext, name)))

"""Obtains a system's CA certificate from a gateway, and verifies it with the hash that a user token contains."""

import errno
import hashlib
import re
import socket
import ssl
from collections.abc import Sequence
from typing import Any

_TOKEN = re.compile(r"DBFSU1-([0-9a-f]{64})-[0-9a-f]{32}")
# The elements of a TBSCertificate before the key: version, serial number, algorithm, issuer, validity and subject.
_ELEMENTS_BEFORE_KEY = 6


def authority_hash(token: str) -> str:
    """Returns the SHA-256 hash of the public key of the CA that a token belongs to."""
    parts = _TOKEN.fullmatch(token)
    if not parts:
        raise ValueError("not a user token (expected: DBFSU1-HASH-SECRET, as printed by dbfs user token)")
    return parts[1]


def fetch_authority(gateways: Sequence[str], key_hash: str, timeout: float) -> bytes:
    """Returns the certificate with this key, in PEM. Sends nothing but the TLS handshake."""
    problems = []
    for gateway in gateways:
        try:
            chain = _certificate_chain(gateway, timeout)
        except OSError as failure:
            problems.append(f"{gateway}: {failure}")
            continue
        for certificate in chain[1:]:
            if hashlib.sha256(_public_key(ssl.PEM_cert_to_DER_cert(certificate))).hexdigest() == key_hash:
                return certificate.encode()
        problems.append(f"{gateway} belongs to another system than the token")
    raise ConnectionError(errno.ENOTCONN, f"no gateway of the token's system is responding ({'; '.join(problems)})")


def _certificate_chain(gateway: str, timeout: float) -> list[str]:
    host, _, port = gateway.rpartition(":")
    context = ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT)
    # gRPC verifies the gateway later, against the one certificate that is selected from this chain.
    context.check_hostname = False
    context.verify_mode = ssl.CERT_NONE
    context.set_alpn_protocols(["h2"])
    with socket.create_connection((host.strip("[]"), int(port)), timeout) as plain:
        connection: Any = context.wrap_socket(plain)
    with connection:
        if hasattr(connection, "get_unverified_chain"):
            return [ssl.DER_cert_to_PEM_cert(certificate) for certificate in connection.get_unverified_chain()]
        # The method became public in Python 3.13.
        return [certificate.public_bytes() for certificate in connection._sslobj.get_unverified_chain()]


def _public_key(certificate: bytes) -> bytes:
    """Returns the SubjectPublicKeyInfo of a DER-encoded X.509 certificate, or nothing if it is not of version 3."""
    signed, _ = _element(certificate, 0)
    position, _ = _element(certificate, signed)
    if certificate[position] != 0xA0:
        return b""
    for _ in range(_ELEMENTS_BEFORE_KEY):
        _, position = _element(certificate, position)
    _, end = _element(certificate, position)
    return certificate[position:end]


def _element(data: bytes, position: int) -> tuple[int, int]:
    """Returns the start and the end of the contents of the DER element at a position."""
    length = data[position + 1]
    start = position + 2
    if length < 0x80:
        return start, start + length
    contents = start + length - 0x80
    return contents, contents + int.from_bytes(data[start:contents], "big")

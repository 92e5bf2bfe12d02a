"""The steps of scripts/system-tests/s3 that use boto3. The endpoint and the key come from the environment."""

import pathlib
import ssl
import sys
import urllib.request
from typing import Any

import boto3  # type: ignore
import botocore.config  # type: ignore
import botocore.exceptions  # type: ignore

BUCKET = 'boto3'
PART_BYTES = 16 << 20


def client(endpoint: str | None = None, **options: Any) -> Any:
    """Returns a client that does not retry, so that a test sees each failure."""
    config = botocore.config.Config(retries={'total_max_attempts': 1}, **options)
    return boto3.client('s3', endpoint_url=endpoint, config=config)


def basics(mount: str, authority: str) -> None:
    """Stores objects with each checksum, and uses presigned URLs of both versions."""
    s3 = client()
    s3.create_bucket(Bucket=BUCKET)
    body = bytes(range(256)) * 5000
    for algorithm in 'CRC32', 'CRC32C', 'CRC64NVME', 'SHA1', 'SHA256':
        s3.put_object(Bucket=BUCKET, Key=algorithm, Body=body, ChecksumAlgorithm=algorithm)
        # boto3 compares the checksum in the reply with the body.
        reply = s3.get_object(Bucket=BUCKET, Key=algorithm, ChecksumMode='ENABLED')
        assert 'Checksum' + algorithm in reply and reply['Body'].read() == body, algorithm
        assert pathlib.Path(mount, BUCKET, algorithm).read_bytes() == body, algorithm

    context = ssl.create_default_context(cafile=authority)
    for version in 's3', 's3v4':
        signer = client(signature_version=version)
        target = {'Bucket': BUCKET, 'Key': f'presigned ü+/{version}'}
        upload = signer.generate_presigned_url('put_object', {**target, 'ContentType': 'text/plain'})
        request = urllib.request.Request(upload, b'text', {'Content-Type': 'text/plain'}, method='PUT')
        urllib.request.urlopen(request, context=context).close()
        download = signer.generate_presigned_url('get_object', {**target, 'ResponseContentLanguage': 'en'})
        with urllib.request.urlopen(download, context=context) as fetched:
            found = fetched.read(), fetched.headers['Content-Type'], fetched.headers['Content-Language']
            assert found == (b'text', 'text/plain', 'en'), found
    s3.put_object(Bucket=BUCKET, Key='kept', Body=b'old', IfNoneMatch='*')


def put(file: str) -> None:
    """Replaces an object with a single request."""
    with open(file, 'rb') as body:
        client().put_object(Bucket=BUCKET, Key='kept', Body=body)


def multipart(file: str, other_endpoint: str) -> None:
    """Uploads parts until the gateway dies, and then finishes the upload at another endpoint."""
    first = s3 = client()
    upload = {'Bucket': BUCKET, 'Key': 'kept'}
    upload['UploadId'] = s3.create_multipart_upload(**upload, ChecksumAlgorithm='CRC64NVME')['UploadId']
    parts: list[dict[str, Any]] = []
    with open(file, 'rb') as source:
        while body := source.read(PART_BYTES):
            part = {**upload, 'PartNumber': len(parts) + 1, 'Body': body, 'ChecksumAlgorithm': 'CRC64NVME'}
            try:
                reply = s3.upload_part(**part)
            except (botocore.exceptions.ConnectionError, botocore.exceptions.HTTPClientError):
                s3 = client(other_endpoint)
                reply = s3.upload_part(**part)
            parts.append({'PartNumber': part['PartNumber'], 'ETag': reply['ETag']})
    assert s3 is not first, 'the gateway was not killed during the upload'
    s3.complete_multipart_upload(**upload, MultipartUpload={'Parts': parts})
    reply = s3.get_object(Bucket=BUCKET, Key='kept', ChecksumMode='ENABLED')
    assert 'ChecksumCRC64NVME' in reply and reply['Body'].read() == pathlib.Path(file).read_bytes()


if __name__ == '__main__':
    STEPS: dict[str, Any] = {'basics': basics, 'put': put, 'multipart': multipart}
    STEPS[sys.argv[1]](*sys.argv[2:])

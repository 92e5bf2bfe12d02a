// Uploads through URLs that the JavaScript SDK presigns with its default settings, with the requests that a browser sends.
// Usage: node presigned.cjs ENDPOINT
const assert = require("node:assert/strict");
const { S3, GetObjectCommand, PutObjectCommand, UploadPartCommand } = require("@aws-sdk/client-s3");
const { getSignedUrl } = require("@aws-sdk/s3-request-presigner");

const Bucket = "javascript";
const origin = "https://app.example.test";
const endpoint = process.argv[2];
assert.ok(endpoint, "usage: node presigned.cjs ENDPOINT");
const s3 = new S3({ endpoint, region: "us-east-1", forcePathStyle: true });

async function send(command, method, body) {
  const url = await getSignedUrl(s3, command);
  const preflight = await fetch(url, { method: "OPTIONS", headers: { origin, "access-control-request-method": method } });
  const reply = await fetch(url, { method, headers: { origin }, body });
  for (const response of [preflight, reply]) {
    assert.equal(response.status, 200, await response.clone().text());
    assert.equal(response.headers.get("access-control-allow-origin"), origin);
  }
  return reply;
}

async function main() {
  await s3.createBucket({ Bucket });
  const rule = { AllowedOrigins: [origin], AllowedMethods: ["GET", "PUT"], ExposeHeaders: ["ETag"] };
  await s3.putBucketCors({ Bucket, CORSConfiguration: { CORSRules: [rule] } });

  const single = { Bucket, Key: "single +ü" };
  await send(new PutObjectCommand(single), "PUT", "one");
  assert.equal(await (await send(new GetObjectCommand(single), "GET")).text(), "one");

  const upload = { Bucket, Key: "multipart" };
  upload.UploadId = (await s3.createMultipartUpload(upload)).UploadId;
  const part = await send(new UploadPartCommand({ ...upload, PartNumber: 1 }), "PUT", "two");
  await s3.completeMultipartUpload({ ...upload, MultipartUpload: { Parts: [{ PartNumber: 1, ETag: part.headers.get("etag") }] } });
}

main();

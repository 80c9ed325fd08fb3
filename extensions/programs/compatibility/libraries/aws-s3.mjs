import './parts/one-node-version.mjs';
import assert from 'node:assert/strict';
import { Readable } from 'node:stream';
import { S3 } from '@aws-sdk/client-s3';
import { exchange, outcome } from './exchange.mjs';

export { outcome };

const settings = {
  region: process.env.AWS_REGION,
  credentials: { accessKeyId: 'id', secretAccessKey: 'secret' },
};
const s3 = new S3(settings);
const Bucket = 'invoices';
const read = async (Key, more) => (await s3.getObject({ Bucket, Key, ...more })).Body.transformToString();

async function conditions() {
  const first = { Bucket, Key: 'ä & b.txt', Body: 'first', Metadata: { order: '7' } };
  const { ETag } = await s3.putObject({ ...first, IfNoneMatch: '*' });
  await assert.rejects(s3.putObject({ ...first, IfNoneMatch: '*' }), { name: 'PreconditionFailed' });
  await s3.putObject({ ...first, Body: 'second', IfMatch: ETag });
  await assert.rejects(s3.putObject({ ...first, IfMatch: ETag }), { name: 'PreconditionFailed' });
  const head = await new S3({ ...settings, forcePathStyle: true }).headObject({ Bucket, Key: first.Key });
  assert.deepEqual([head.ContentLength, head.Metadata], [6, { order: '7' }]);
}

/** The client writes a stream in small chunks, which Node joins. */
async function streams() {
  await s3.putObject({ Bucket, Key: '2026/1', Body: Readable.from(['one ', 'two']), ContentLength: 7 });
  await s3.copyObject({ Bucket, Key: '2026/2', CopySource: 'invoices/2026/1' });
  assert.deepEqual([await read('2026/1'), await read('2026/2', { Range: 'bytes=4-' })], ['one two', 'two']);
}

async function parts() {
  const { UploadId } = await s3.createMultipartUpload({ Bucket, Key: 'large' });
  const upload = { Bucket, Key: 'large', UploadId };
  const { ETag } = await s3.uploadPart({ ...upload, PartNumber: 1, Body: 'part' });
  await assert.rejects(read('large'), { name: 'NoSuchKey' });
  await s3.completeMultipartUpload({ ...upload, MultipartUpload: { Parts: [{ PartNumber: 1, ETag }] } });
  assert.equal(await read('large'), 'part');
}

/** Over https to `storageService()`. */
await exchange({
  serve() {},
  async runClient() {
    await Promise.all([conditions(), streams(), parts()]);
    const page = await s3.listObjectsV2({ Bucket, Delimiter: '/', MaxKeys: 2 });
    assert.deepEqual(
      [page.CommonPrefixes, page.Contents.map(({ Key }) => Key)],
      [[{ Prefix: '2026/' }], ['large']],
    );
    const rest = await s3.listObjectsV2({
      Bucket,
      Delimiter: '/',
      ContinuationToken: page.NextContinuationToken,
    });
    await s3.deleteObjects({ Bucket, Delete: { Objects: rest.Contents.map(({ Key }) => ({ Key })) } });
    await s3.deleteObject({ Bucket, Key: 'large' });
    assert.equal((await s3.listObjectsV2({ Bucket })).KeyCount, 2);
  },
});

import { createHash } from 'node:crypto';
import type { ServiceAnswer } from '../routes.ts';
import { matches, writeIfAllowed } from './conditions.ts';
import { etagOf } from './objects.ts';
import type { Upload } from './objects.ts';
import { checksumError, storedHeadersOf } from './request.ts';
import type { StorageRequest } from './request.ts';
import { textsOf, xmlError, xmlResponse } from './xml.ts';

const MIN_PART_BYTES = 5 * 1024 * 1024;
const MAX_PART_NUMBER = 10_000;

const noSuchUpload = (): ServiceAnswer => xmlError(404, 'NoSuchUpload', 'There is no such upload.');

/** Handles S3's CreateMultipartUpload operation. */
export function createUpload(request: StorageRequest): ServiceAnswer {
  const { objects, bucket, key, name } = request;
  const id = request.id('upload');
  objects.uploads.set(id, { name, headers: storedHeadersOf(request), parts: new Map(), completed: null });
  return xmlResponse('InitiateMultipartUploadResult', { Bucket: bucket, Key: key, UploadId: id });
}

/** Handles S3's UploadPart operation. */
export function uploadPart(request: StorageRequest): ServiceAnswer {
  const upload = uploadOf(request);
  if (upload?.completed !== null) return noSuchUpload();
  const number = Number(request.query['partNumber']);
  if (!Number.isInteger(number) || number < 1 || number > MAX_PART_NUMBER)
    return xmlError(400, 'InvalidArgument', `The part number must be from 1 to ${MAX_PART_NUMBER}.`);
  const error = checksumError(request);
  if (error !== null) return error;
  upload.parts.set(number, request.payload);
  return { headers: { etag: etagOf(request.payload) } };
}

/**
 * Handles S3's CompleteMultipartUpload operation. Repeating it with the same parts succeeds, so that a client
 * can retry after a lost response.
 */
export function completeUpload(request: StorageRequest): ServiceAnswer {
  const upload = uploadOf(request);
  if (upload === undefined) return noSuchUpload();
  const xml = request.payload.toString();
  const [numbers, etags] = [textsOf(xml, 'PartNumber').map(Number), textsOf(xml, 'ETag')];
  const partList = JSON.stringify([numbers, etags]);
  if (upload.completed !== null)
    return upload.completed.partList === partList
      ? completionResponse(request, upload.completed.etag)
      : noSuchUpload();
  if (numbers.length === 0 || numbers.length !== etags.length)
    return xmlError(400, 'MalformedXML', 'The request must list parts, each with its number and ETag.');
  if (numbers.some((number, at) => number <= (numbers[at - 1] ?? -Infinity)))
    return xmlError(400, 'InvalidPartOrder', 'The parts must be in ascending order.');
  const parts = numbers.flatMap((number, at) => {
    const part = upload.parts.get(number);
    return part !== undefined && etags[at] !== '*' && matches(etags[at] ?? '', etagOf(part)) ? [part] : [];
  });
  if (parts.length < numbers.length)
    return xmlError(400, 'InvalidPart', 'A part is missing, or has another ETag.');
  if (parts.slice(0, -1).some(({ length }) => length < MIN_PART_BYTES))
    return xmlError(400, 'EntityTooSmall', 'Only the last part may be smaller than 5 MiB.');
  const digests = Buffer.concat(parts.map((part) => createHash('md5').update(part).digest()));
  const etag = `${etagOf(digests).slice(0, -1)}-${parts.length}"`;
  const error = writeIfAllowed(request, { bytes: Buffer.concat(parts), etag, headers: upload.headers });
  if (error !== null) return error;
  upload.parts.clear();
  upload.completed = { partList, etag };
  return completionResponse(request, etag);
}

/** Handles S3's AbortMultipartUpload operation. */
export function abortUpload(request: StorageRequest): ServiceAnswer {
  if (uploadOf(request)?.completed !== null) return noSuchUpload();
  request.objects.uploads.delete(request.query['uploadId'] ?? '');
  return { status: 204 };
}

function uploadOf({ objects, query, name }: StorageRequest): Upload | undefined {
  const upload = objects.uploads.get(query['uploadId'] ?? '');
  return upload?.name === name ? upload : undefined;
}

function completionResponse({ bucket, key }: StorageRequest, etag: string): ServiceAnswer {
  return xmlResponse('CompleteMultipartUploadResult', { Bucket: bucket, Key: key, ETag: etag });
}

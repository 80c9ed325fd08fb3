import type { RefuseParameter } from '../not-simulated.ts';
import type { ServiceAnswer } from '../routes.ts';
import type { StoredObject } from './objects.ts';
import { checksumError } from './request.ts';
import type { StorageRequest } from './request.ts';
import { textsOf, xmlError, xmlResponse } from './xml.ts';

/** The maximum number of keys in one page of a listing, and in one DeleteObjects request. */
const MAX_KEYS = 1000;

/** Handles S3's ListObjectsV2 operation. */
export function listObjects({ objects, bucket, query }: StorageRequest): ServiceAnswer {
  const { prefix = '', delimiter = '', 'continuation-token': token, 'start-after': after = '' } = query;
  const maxKeys = Number(query['max-keys'] ?? MAX_KEYS);
  if (!Number.isInteger(maxKeys) || maxKeys < 0)
    return xmlError(400, 'InvalidArgument', 'max-keys must be an integer from 0.');
  const encodeKey = (key: string): string =>
    query['encoding-type'] === 'url' ? encodeURIComponent(key).replaceAll('%2F', '/') : key;
  /** The listed objects by key. The value is null for a common prefix. */
  const entries = new Map<string, StoredObject | null>();
  for (const [name, stored] of objects.startingWith(`${bucket}/${prefix}`)) {
    const key = name.slice(bucket.length + 1);
    const end = delimiter === '' ? -1 : key.indexOf(delimiter, prefix.length);
    entries.set(end < 0 ? key : key.slice(0, end + delimiter.length), end < 0 ? stored : null);
  }
  const last = token === undefined ? Buffer.from(after) : Buffer.from(token, 'base64url');
  const left = [...entries].filter(([key]) => Buffer.compare(Buffer.from(key), last) > 0);
  const page = left.slice(0, Math.min(MAX_KEYS, maxKeys));
  const isTruncated = maxKeys > 0 && page.length < left.length;
  return xmlResponse('ListBucketResult', {
    Name: bucket,
    Prefix: encodeKey(prefix),
    EncodingType: query['encoding-type'],
    KeyCount: page.length,
    IsTruncated: isTruncated,
    NextContinuationToken: isTruncated
      ? Buffer.from(page.at(-1)?.[0] ?? '').toString('base64url')
      : undefined,
    Contents: page.flatMap(([key, stored]) =>
      stored === null
        ? []
        : {
            Key: encodeKey(key),
            Size: stored.bytes.length,
            ETag: stored.etag,
            LastModified: new Date(stored.modified).toISOString(),
          },
    ),
    CommonPrefixes: page.flatMap(([key, stored]) => (stored === null ? { Prefix: encodeKey(key) } : [])),
  });
}

/** Handles S3's DeleteObjects operation. */
export function deleteObjects(request: StorageRequest, refuse: RefuseParameter): ServiceAnswer {
  const xml = request.payload.toString();
  for (const element of ['VersionId', 'ETag', 'LastModifiedTime', 'Size'])
    if (textsOf(xml, element).length > 0) refuse(element);
  const keys = textsOf(xml, 'Key');
  if (keys.length === 0 || keys.length > MAX_KEYS)
    return xmlError(400, 'MalformedXML', `A deletion has 1 to ${MAX_KEYS} keys, and not ${keys.length}.`);
  const error = checksumError(request);
  if (error !== null) return error;
  for (const key of keys) request.objects.delete(`${request.bucket}/${key}`);
  const isQuiet = textsOf(xml, 'Quiet').includes('true');
  return xmlResponse('DeleteResult', { Deleted: isQuiet ? [] : keys.map((Key) => ({ Key })) });
}

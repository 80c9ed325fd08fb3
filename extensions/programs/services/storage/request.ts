import { createHash } from 'node:crypto';
import { crc32 } from 'node:zlib';
import type { ServiceAnswer, ServiceRequest } from '../routes.ts';
import type { ObjectStore, StoredObject } from './objects.ts';
import type { StorageState } from './storage-state.ts';
import { xmlError } from './xml.ts';

/** A request for a bucket, or for an object in it. */
export interface StorageRequest extends ServiceRequest<StorageState> {
  readonly objects: ObjectStore;
  readonly bucket: string;
  /** The object's key. Empty in a request for the bucket itself. */
  readonly key: string;
  /** The object's full name: `bucket/key`. */
  readonly name: string;
  /** The body without the framing of `aws-chunked`. */
  readonly payload: Buffer;
}

const STORED_HEADER = /^(content-(type|disposition|language)|cache-control|expires|x-amz-meta-.*)$/;

const hash = (algorithm: string) => (bytes: Buffer) => createHash(algorithm).update(bytes).digest();

/** The checksum functions, keyed by the header that carries the checksum. */
const CHECKSUMS: Readonly<Record<string, (bytes: Buffer) => Buffer>> = {
  'content-md5': hash('md5'),
  'x-amz-checksum-sha1': hash('sha1'),
  'x-amz-checksum-sha256': hash('sha256'),
  'x-amz-checksum-crc32': (bytes) => Buffer.from(crc32(bytes).toString(16).padStart(8, '0'), 'hex'),
};

/** Decodes `aws-chunked`: each chunk follows a line with its length, and a trailer follows the last. */
export function payloadOf({ bytes, headers }: ServiceRequest): Buffer {
  const all = Buffer.from(bytes);
  if (
    !('x-amz-decoded-content-length' in headers) &&
    headers['content-encoding']?.includes('aws-chunked') !== true
  )
    return all;
  const chunks: Buffer[] = [];
  for (let at = 0; ;) {
    const from = all.indexOf('\r\n', at) + 2;
    const length = Number.parseInt(all.toString('latin1', at, from), 16);
    if (!(length > 0)) return Buffer.concat(chunks);
    chunks.push(all.subarray(from, from + length));
    at = from + length + 2;
  }
}

/** Returns the request headers that are stored with an object. */
export function storedHeadersOf({ headers }: StorageRequest): StoredObject['headers'] {
  const encoding = headers['content-encoding']?.replace(/,?\s*aws-chunked,?\s*/, '') ?? '';
  const stored = Object.entries(headers).filter(([name]) => STORED_HEADER.test(name));
  return { ...Object.fromEntries(stored), ...(encoding !== '' && { 'content-encoding': encoding }) };
}

/** Returns the error response for a checksum header that does not match the payload, or null if all match. */
export function checksumError({ headers, payload }: StorageRequest): ServiceAnswer | null {
  for (const [name, checksumOf] of Object.entries(CHECKSUMS)) {
    const stated = headers[name];
    if (stated === undefined) continue;
    const [expected, actual] = [Buffer.from(stated, 'base64'), checksumOf(payload)];
    if (expected.length !== actual.length) return xmlError(400, 'InvalidDigest', `${name} is malformed.`);
    if (!expected.equals(actual)) return xmlError(400, 'BadDigest', `${name} does not match the body.`);
  }
  return null;
}

/** Whether the request has a presigned URL that has expired. The signature itself is not verified. */
export function hasExpired({ query, now }: ServiceRequest): boolean {
  const signed = query['X-Amz-Date']?.replace(/^(\d{4})(\d\d)(\d\dT\d\d)(\d\d)(\d\dZ)$/, '$1-$2-$3:$4:$5');
  return signed !== undefined && now > Date.parse(signed) + Number(query['X-Amz-Expires']) * 1000;
}

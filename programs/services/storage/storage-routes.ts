import { createHash } from 'node:crypto';
import { unescape } from 'node:querystring';
import type { Routes, ServiceAnswer, ServiceRequest } from '../routes.ts';
import { Objects, etagOf } from './objects.ts';
import type { Stored, Upload } from './objects.ts';
import type { StorageState } from './storage-state.ts';
import { textsOf, xmlResponse, xmlError } from './xml.ts';

/** A request for a bucket, or for an object in it. */
interface Request extends ServiceRequest<StorageState> {
  readonly objects: Objects;
  readonly bucket: string;
  /** Empty: the bucket itself is meant. */
  readonly key: string;
  /** Both. */
  readonly name: string;
}

/** Parameters that choose no operation: those of signed URLs, and those of the operations here. */
const PLAIN_PARAMETER =
  /^(x-id|x-amz-.*|response-.*|prefix|delimiter|max-keys|continuation-token|start-after|encoding-type|fetch-owner|partNumber)$/i;
const KEPT_HEADER = /^(content-(type|disposition|language)|cache-control|x-amz-meta-.*)$/;
const MIN_PART = 5 * 1024 * 1024;
const MAX_KEYS = 1000;

const noSuchKey = (): ServiceAnswer => xmlError(404, 'NoSuchKey', 'There is no such key.');
const unmet = (): ServiceAnswer =>
  xmlError(412, 'PreconditionFailed', 'A condition of the request does not hold.');
const matches = (condition: string, etag: string): boolean =>
  condition === '*' || condition.includes(etag.slice(1, -1));

/** A stream travels in chunks, each after a line with its length, and its checksum after them. */
function contentOf({ bytes, headers }: Request): Buffer {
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

function headersOf({ headers }: Request): Stored['headers'] {
  const encoding = headers['content-encoding']?.replace(/,?\s*aws-chunked,?\s*/, '') ?? '';
  const kept = Object.entries(headers).filter(([name]) => KEPT_HEADER.test(name));
  return { ...Object.fromEntries(kept), ...(encoding !== '' && { 'content-encoding': encoding }) };
}

/** Writes an object if the conditions of the request hold, and answers so. */
function write(request: Request, stored: Omit<Stored, 'modified'>, response: ServiceAnswer): ServiceAnswer {
  const { objects, name, now, headers } = request;
  const before = objects.get(name);
  if (headers['if-none-match'] !== undefined && before !== undefined) return unmet();
  if (headers['if-match'] !== undefined) {
    if (before === undefined) return noSuchKey();
    if (!matches(headers['if-match'], before.etag)) return unmet();
  }
  objects.put(name, { ...stored, modified: now });
  return response;
}

function put(request: Request): ServiceAnswer {
  const { objects, headers, now } = request;
  const source = headers['x-amz-copy-source'];
  if (source === undefined) {
    const bytes = contentOf(request);
    const etag = etagOf(bytes);
    return write(request, { bytes, etag, headers: headersOf(request) }, { headers: { etag } });
  }
  const original = objects.get(unescape(source).replace(/^\//, ''));
  if (original === undefined) return noSuchKey();
  const copy =
    headers['x-amz-metadata-directive'] === 'REPLACE'
      ? { ...original, headers: headersOf(request) }
      : original;
  return write(
    request,
    copy,
    xmlResponse('CopyObjectResult', { ETag: copy.etag, LastModified: new Date(now).toISOString() }),
  );
}

function get({ objects, name, headers: asked }: Request): ServiceAnswer {
  const stored = objects.get(name);
  if (stored === undefined) return noSuchKey();
  const { bytes, etag, modified } = stored;
  if (!matches(asked['if-match'] ?? '*', etag)) return unmet();
  if (matches(asked['if-none-match'] ?? '', etag)) return { status: 304, headers: { etag } };
  const headers = { ...stored.headers, etag, 'last-modified': new Date(modified).toUTCString() };
  const [, first = '', last = ''] = /^bytes=(\d*)-(\d*)$/.exec(asked['range'] ?? '') ?? [];
  if (first === '' && last === '')
    return { headers: { ...headers, 'content-length': String(bytes.length) }, body: bytes };
  const from = first === '' ? Math.max(0, bytes.length - Number(last)) : Number(first);
  const part = bytes.subarray(from, first === '' || last === '' ? undefined : Number(last) + 1);
  if (part.length === 0) return xmlError(416, 'InvalidRange', 'The object has nothing in this range.');
  const range = `bytes ${from}-${from + part.length - 1}/${bytes.length}`;
  return { status: 206, headers: { ...headers, 'content-range': range }, body: part };
}

function list({ objects, bucket, query }: Request): ServiceAnswer {
  const { prefix = '', delimiter = '', 'continuation-token': token, 'start-after': after = '' } = query;
  /** By key, or by the beginning that several keys have in common. */
  const entries = new Map<string, Stored | null>();
  for (const [name, stored] of objects.startingWith(`${bucket}/${prefix}`)) {
    const key = name.slice(bucket.length + 1);
    const end = delimiter === '' ? -1 : key.indexOf(delimiter, prefix.length);
    entries.set(end < 0 ? key : key.slice(0, end + delimiter.length), end < 0 ? stored : null);
  }
  const last = token === undefined ? Buffer.from(after) : Buffer.from(token, 'base64url');
  const left = [...entries].filter(([key]) => Buffer.compare(Buffer.from(key), last) > 0);
  const page = left.slice(0, Math.min(MAX_KEYS, Number(query['max-keys'] ?? MAX_KEYS)));
  const isTruncated = page.length < left.length;
  return xmlResponse('ListBucketResult', {
    Name: bucket,
    Prefix: prefix,
    KeyCount: page.length,
    IsTruncated: isTruncated,
    NextContinuationToken: isTruncated
      ? Buffer.from(page.at(-1)?.[0] ?? '').toString('base64url')
      : undefined,
    Contents: page.flatMap(([Key, stored]) =>
      stored === null
        ? []
        : {
            Key,
            Size: stored.bytes.length,
            ETag: stored.etag,
            LastModified: new Date(stored.modified).toISOString(),
          },
    ),
    CommonPrefixes: page.flatMap(([Prefix, stored]) => (stored === null ? { Prefix } : [])),
  });
}

function ofUpload(action: (request: Request, upload: Upload, end: () => void) => ServiceAnswer) {
  return (request: Request): ServiceAnswer => {
    const { uploads } = request.objects;
    const id = request.query['uploadId'] ?? '';
    const upload = uploads.get(id);
    if (upload?.name !== request.name) return xmlError(404, 'NoSuchUpload', 'There is no such upload.');
    return action(request, upload, () => uploads.delete(id));
  };
}

function complete(request: Request, upload: Upload, end: () => void): ServiceAnswer {
  const numbers = textsOf(contentOf(request).toString(), 'PartNumber');
  const parts = numbers.flatMap((number) => upload.parts.get(Number(number)) ?? []);
  if (parts.length === 0 || parts.length < numbers.length)
    return xmlError(400, 'InvalidPart', 'A part is missing.');
  if (parts.slice(0, -1).some(({ length }) => length < MIN_PART))
    return xmlError(400, 'EntityTooSmall', 'Only the last part may be smaller than 5 MiB.');
  const digests = Buffer.concat(parts.map((part) => createHash('md5').update(part).digest()));
  const etag = `${etagOf(digests).slice(0, -1)}-${parts.length}"`;
  const done = xmlResponse('CompleteMultipartUploadResult', {
    Bucket: request.bucket,
    Key: request.key,
    ETag: etag,
  });
  const response = write(request, { bytes: Buffer.concat(parts), etag, headers: upload.headers }, done);
  if (response === done) end();
  return response;
}

/** By the method, what is asked for, and the parameter that chooses the operation. */
const OPERATIONS: Readonly<Record<string, (request: Request) => ServiceAnswer>> = {
  'PUT bucket': () => ({}),
  'HEAD bucket': () => ({}),
  'GET bucket list-type': list,
  'POST bucket delete'(request) {
    const keys = textsOf(contentOf(request).toString(), 'Key');
    for (const key of keys) request.objects.delete(`${request.bucket}/${key}`);
    return xmlResponse('DeleteResult', { Deleted: keys.map((Key) => ({ Key })) });
  },
  'PUT object': put,
  'GET object': get,
  'HEAD object': get,
  'DELETE object'({ objects, name, headers }) {
    const etag = objects.get(name)?.etag;
    if (etag !== undefined && !matches(headers['if-match'] ?? '*', etag)) return unmet();
    objects.delete(name);
    return { status: 204 };
  },
  'POST object uploads'(request) {
    const { objects, bucket, key, name } = request;
    const id = request.id('upload');
    objects.uploads.set(id, { name, headers: headersOf(request), parts: new Map() });
    return xmlResponse('InitiateMultipartUploadResult', { Bucket: bucket, Key: key, UploadId: id });
  },
  'PUT object uploadId': ofUpload((request, { parts }) => {
    if ('x-amz-copy-source' in request.headers) return notSimulated('copies of parts');
    const bytes = contentOf(request);
    parts.set(Number(request.query['partNumber']), bytes);
    return { headers: { etag: etagOf(bytes) } };
  }),
  'POST object uploadId': ofUpload(complete),
  'DELETE object uploadId': ofUpload((_request, _upload, end) => {
    end();
    return { status: 204 };
  }),
};

function notSimulated(what: string): ServiceAnswer {
  return xmlError(501, 'NotImplemented', `storageService() does not simulate this: ${what}`);
}

/** The bucket is the beginning of the host's name, as in `invoices.s3.amazonaws.com`, or else of the path. */
function route(request: ServiceRequest<StorageState>): ServiceAnswer {
  const { method, headers, params, query, state } = request;
  const [, ofHost] = /^(.+)\.s3[.-]/.exec(headers['host'] ?? '') ?? [];
  const [bucket = '', ...rest] = [
    ...(ofHost === undefined ? [] : [ofHost]),
    ...(params['path'] ?? '').split('/'),
  ];
  const key = rest.join('/');
  const chosen = Object.keys(query).filter((name) => !PLAIN_PARAMETER.test(name));
  const name = [method, key !== '' ? 'object' : bucket === '' ? 'service' : 'bucket', ...chosen].join(' ');
  const objects = Objects.of(state);
  return (
    OPERATIONS[name]?.({ ...request, objects, bucket, key, name: `${bucket}/${key}` }) ?? notSimulated(name)
  );
}

/** The part of the API of S3 that reads and writes objects. */
export const STORAGE_ROUTES: Routes<StorageState> = Object.fromEntries(
  ['GET', 'HEAD', 'PUT', 'POST', 'DELETE'].map((method) => [`${method} /{path+}`, route]),
);

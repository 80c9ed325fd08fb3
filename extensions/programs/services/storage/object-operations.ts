import { unescape } from 'node:querystring';
import type { ServiceAnswer } from '../routes.ts';
import {
  matches,
  noSuchKey,
  preconditionFailed,
  evaluateReadConditions,
  writeIfAllowed,
} from './conditions.ts';
import { etagOf } from './objects.ts';
import { checksumError, storedHeadersOf } from './request.ts';
import type { StorageRequest } from './request.ts';
import { xmlError, xmlResponse } from './xml.ts';

/** The prefix of query parameters, such as `response-content-type`, that override a response header. */
const OVERRIDE = 'response-';

/** Handles S3's PutObject and CopyObject operations. */
export function putObject(request: StorageRequest): ServiceAnswer {
  const source = request.headers['x-amz-copy-source'];
  if (source !== undefined) return copyObject(request, unescape(source).replace(/^\//, ''));
  const { payload: bytes } = request;
  const etag = etagOf(bytes);
  return (
    checksumError(request) ??
    writeIfAllowed(request, { bytes, etag, headers: storedHeadersOf(request) }) ?? { headers: { etag } }
  );
}

function copyObject(request: StorageRequest, source: string): ServiceAnswer {
  const { objects, headers, name, now } = request;
  const original = objects.get(source);
  if (original === undefined) return noSuchKey();
  if (evaluateReadConditions(request, original, 'x-amz-copy-source-') !== 'holds')
    return preconditionFailed();
  const replaces = headers['x-amz-metadata-directive'] === 'REPLACE';
  const changesStorage = Object.keys(headers).some((each) =>
    /^x-amz-(storage-class|server-side-encryption|website-redirect-location)/.test(each),
  );
  if (source === name && !replaces && !changesStorage)
    return xmlError(400, 'InvalidRequest', 'A copy of an object onto itself must change something.');
  const copy = replaces ? { ...original, headers: storedHeadersOf(request) } : original;
  return (
    writeIfAllowed(request, copy) ??
    xmlResponse('CopyObjectResult', { ETag: copy.etag, LastModified: new Date(now).toISOString() })
  );
}

/** Handles S3's GetObject and HeadObject operations. */
export function getObject(request: StorageRequest): ServiceAnswer {
  const stored = request.objects.get(request.name);
  if (stored === undefined) return noSuchKey();
  const { bytes, etag, modified } = stored;
  const condition = evaluateReadConditions(request, stored);
  if (condition === 'failed') return preconditionFailed();
  if (condition === 'not-modified') return { status: 304, headers: { etag } };
  const overrides = Object.entries(request.query)
    .filter(([name]) => name.startsWith(OVERRIDE))
    .map(([name, value]) => [name.slice(OVERRIDE.length), value] as const);
  if (overrides.some(([name, value]) => /[^\w-]/.test(name) || /[^\t -~\xa0-\xff]/.test(value)))
    return xmlError(400, 'InvalidArgument', 'A header of the response must be ISO-8859-1.');
  const headers = {
    ...stored.headers,
    ...Object.fromEntries(overrides),
    etag,
    'last-modified': new Date(modified).toUTCString(),
  };
  const [, first = '', last = ''] = /^bytes=(\d*)-(\d*)$/.exec(request.headers['range'] ?? '') ?? [];
  if (first === '' && last === '')
    return { headers: { ...headers, 'content-length': String(bytes.length) }, body: bytes };
  const from = first === '' ? Math.max(0, bytes.length - Number(last)) : Number(first);
  const part = bytes.subarray(from, first === '' || last === '' ? undefined : Number(last) + 1);
  if (part.length === 0) return xmlError(416, 'InvalidRange', 'The object has nothing in this range.');
  const range = `bytes ${from}-${from + part.length - 1}/${bytes.length}`;
  return { status: 206, headers: { ...headers, 'content-range': range }, body: part };
}

/** Handles S3's DeleteObject operation. */
export function deleteObject({ objects, name, headers }: StorageRequest): ServiceAnswer {
  const etag = objects.get(name)?.etag;
  if (etag !== undefined && !matches(headers['if-match'] ?? '*', etag)) return preconditionFailed();
  objects.delete(name);
  return { status: 204 };
}

import { UnknownOperation } from '../not-simulated.ts';
import type { RefuseParameter } from '../not-simulated.ts';
import type { Routes, ServiceAnswer, ServiceRequest } from '../routes.ts';
import { deleteObjects, listObjects } from './bucket-operations.ts';
import { abortUpload, completeUpload, createUpload, uploadPart } from './multipart.ts';
import { deleteObject, getObject, putObject } from './object-operations.ts';
import { ObjectStore } from './objects.ts';
import { hasExpired, payloadOf } from './request.ts';
import type { StorageRequest } from './request.ts';
import type { StorageState } from './storage-state.ts';
import { xmlError } from './xml.ts';

/**
 * Matches query parameters that do not select an operation: those of presigned URLs, and the arguments of the
 * implemented operations.
 */
const PLAIN_PARAMETER =
  /^(x-id|x-amz-.*|response-.*|prefix|delimiter|max-keys|continuation-token|start-after|encoding-type|fetch-owner|partNumber)$/i;

/** Matches unimplemented headers that would change the result of this request or a later one. */
const UNIMPLEMENTED_HEADER =
  /^x-amz-(write-offset-bytes|if-match-.*|mp-object-size|object-lock-.*|(copy-source-)?server-side-encryption-customer-algorithm)$/;

/** Objects in these storage classes cannot be read until they are restored. */
const ARCHIVES = ['GLACIER', 'DEEP_ARCHIVE'];

const MAX_KEY_BYTES = 1024;

/** The operations, keyed by method, resource type and the query parameter that selects the operation. */
const OPERATIONS: Readonly<
  Record<string, (request: StorageRequest, refuse: RefuseParameter) => ServiceAnswer>
> = {
  'PUT bucket': () => ({}),
  'HEAD bucket': () => ({}),
  'GET bucket list-type': listObjects,
  'POST bucket delete': deleteObjects,
  'PUT object': putObject,
  'GET object': getObject,
  'HEAD object': getObject,
  'DELETE object': deleteObject,
  'POST object uploads': createUpload,
  'PUT object uploadId': (request) =>
    'x-amz-copy-source' in request.headers ? notImplemented('UploadPartCopy') : uploadPart(request),
  'POST object uploadId': completeUpload,
  'DELETE object uploadId': abortUpload,
};

function notImplemented(operation: string): never {
  throw new UnknownOperation(operation);
}

function refuseUnimplemented({ method, headers, query }: ServiceRequest, refuse: RefuseParameter): void {
  for (const name of Object.keys(headers)) if (UNIMPLEMENTED_HEADER.test(name)) refuse(name);
  const { 'x-amz-storage-class': storageClass = '', 'x-amz-copy-source': source = '' } = headers;
  if (ARCHIVES.includes(storageClass)) refuse('x-amz-storage-class', storageClass);
  if (source.includes('?versionId=')) refuse('versionId');
  if (method !== 'PUT' && 'partNumber' in query) refuse('partNumber');
}

/**
 * Dispatches a request to its operation. The bucket is taken from the host name, as in
 * `invoices.s3.amazonaws.com`, or else from the start of the path.
 */
function route(request: ServiceRequest<StorageState>, refuse: RefuseParameter): ServiceAnswer {
  const { method, headers, params, query, state } = request;
  const [, ofHost] = /^(.+)\.s3[.-]/.exec(headers['host'] ?? '') ?? [];
  const [bucket = '', ...rest] = [
    ...(ofHost === undefined ? [] : [ofHost]),
    ...(params['path'] ?? '').split('/'),
  ];
  const key = rest.join('/');
  const selectors = Object.keys(query).filter((name) => !PLAIN_PARAMETER.test(name));
  const name = [method, key !== '' ? 'object' : bucket === '' ? 'service' : 'bucket', ...selectors].join(' ');
  const operation = OPERATIONS[name];
  if (operation === undefined) return notImplemented(name);
  refuseUnimplemented(request, refuse);
  if (hasExpired(request)) return xmlError(403, 'AccessDenied', 'The presigned URL has expired.');
  if (Buffer.byteLength(key) > MAX_KEY_BYTES)
    return xmlError(400, 'KeyTooLongError', `A key has at most ${MAX_KEY_BYTES} bytes.`);
  const target = { objects: ObjectStore.of(state), bucket, key, name: `${bucket}/${key}` };
  return operation({ ...request, ...target, payload: payloadOf(request) }, refuse);
}

/** Returns the routes for the part of S3's API that reads and writes objects. */
export function storageRoutes(refuse: RefuseParameter): Routes<StorageState> {
  return Object.fromEntries(
    ['GET', 'HEAD', 'PUT', 'POST', 'DELETE'].map((method) => [
      `${method} /{path+}`,
      (request: ServiceRequest<StorageState>) => route(request, refuse),
    ]),
  );
}

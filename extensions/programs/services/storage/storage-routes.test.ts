import { createHash } from 'node:crypto';
import { describe, expect, it } from 'vitest';
import { UnknownOperation, parameterRefusal } from '../not-simulated.ts';
import { routeCaller } from '../testing/call-routes.ts';
import { etagOf } from './objects.ts';
import { storageRoutes } from './storage-routes.ts';
import type { StorageState } from './storage-state.ts';
import { textsOf } from './xml.ts';

const ETAG = etagOf(Buffer.from('x'));
const BEFORE = 'Wed, 31 Dec 2025 23:59:59 GMT';
const WRITTEN = 'Thu, 01 Jan 2026 00:00:00 GMT';

/** Creates a storage mock with the object `b/a`, written half a second after {@link WRITTEN}. */
function storage(ignored: string[] = []) {
  const mock = routeCaller<StorageState>(storageRoutes(parameterRefusal('test', ignored)), { objects: {} });
  mock.now += 500;
  mock.call('PUT /b/a', 'x');
  const outcome = (...request: Parameters<typeof mock.call>) => {
    try {
      const { status, body } = mock.call(...request);
      return textsOf(String(body), 'Code')[0] ?? status;
    } catch (error) {
      if (error instanceof UnknownOperation) return 'refused';
      throw error;
    }
  };
  return Object.assign(mock, { outcome });
}

it.each<[Record<string, string>, number]>([
  [{ 'if-modified-since': WRITTEN }, 304],
  [{ 'if-modified-since': BEFORE }, 200],
  [{ 'if-unmodified-since': WRITTEN }, 200],
  [{ 'if-unmodified-since': BEFORE }, 412],
  [{ 'if-unmodified-since': BEFORE, 'if-match': `"0", ${ETAG}` }, 200],
  [{ 'if-modified-since': BEFORE, 'if-none-match': ETAG }, 304],
  [{ 'if-match': '"0"' }, 412],
])(
  'evaluates the conditional headers %j for a GetObject and for the source of a CopyObject',
  (conditions, status) => {
    const { call } = storage();
    expect(call('GET /b/a', '', conditions).status).toBe(status);
    const ofSource = Object.entries(conditions).map(
      ([name, value]) => [`x-amz-copy-source-${name}`, value] as const,
    );
    const copy = call('PUT /b/copy', '', { 'x-amz-copy-source': 'b/a', ...Object.fromEntries(ofSource) });
    expect(copy.status).toBe(status === 200 ? 200 : 412);
  },
);

it.each<[Record<string, string>, string | number]>([
  [{ 'content-md5': createHash('md5').update('y').digest('base64') }, 200],
  [{ 'x-amz-checksum-crc32': '+9smFQ==' }, 200],
  [{ 'content-md5': createHash('md5').update('z').digest('base64') }, 'BadDigest'],
  [{ 'x-amz-checksum-sha256': createHash('sha256').update('z').digest('base64') }, 'BadDigest'],
  [{ 'content-md5': 'AAAA' }, 'InvalidDigest'],
  [{ 'if-none-match': '"0"' }, 'NotImplemented'],
  [{ 'x-amz-copy-source': 'b/a' }, 'InvalidRequest'],
])(
  'accepts or rejects a PutObject with the headers %j, and writes only if it is accepted',
  (headers, expected) => {
    const { outcome, state } = storage();
    expect(outcome('PUT /b/a', 'y', headers)).toBe(expected);
    expect(state.objects['b/a']?.text).toBe(expected === 200 ? 'y' : 'x');
  },
);

it.each([
  [0, 'MalformedXML'],
  [1000, 200],
  [1001, 'MalformedXML'],
])('accepts a DeleteObjects request only with 1 to 1,000 keys (here: %i)', (count, expected) => {
  const { outcome, state } = storage();
  expect(outcome('POST /b?delete', '<Object><Key>a</Key></Object>'.repeat(count))).toBe(expected);
  expect('b/a' in state.objects).toBe(expected !== 200);
});

it('applies the parameters of presigned URLs and of listings', () => {
  const mock = storage();
  const url = 'GET /b/a?X-Amz-Date=20260101T000000Z&X-Amz-Expires=60&response-content-type=text/csv';
  expect(mock.call(url).headers['content-type']).toBe('text/csv');
  mock.now += 60_000;
  expect(mock.outcome(url)).toBe('AccessDenied');
  mock.call('PUT /b/d/%C3%A4', 'x');
  expect(textsOf(String(mock.call('GET /b?list-type=2&encoding-type=url').body), 'Key')).toEqual([
    'a',
    'd/%C3%A4',
  ]);
  expect(mock.outcome(`PUT /b/${'k'.repeat(1025)}`)).toBe('KeyTooLongError');
});

it.each<[string, Record<string, string>, string]>([
  ['PUT /b/a', { 'x-amz-storage-class': 'GLACIER' }, 'x-amz-storage-class'],
  ['PUT /b/a', { 'x-amz-object-lock-mode': 'COMPLIANCE' }, 'x-amz-object-lock-mode'],
  ['GET /b/a?partNumber=2', {}, 'partNumber'],
])('reports the unimplemented parameter in %s %j, unless it is ignored', (line, headers, parameter) => {
  expect(() => storage().call(line, '', headers)).toThrow(expect.objectContaining({ parameter }));
  expect(storage([parameter]).outcome(line, '', headers)).toBe(200);
});

describe('a multipart upload', () => {
  function upload() {
    const mock = storage();
    mock.call('POST /b/big?uploads');
    const part = (number: number) => mock.outcome(`PUT /b/big?uploadId=upload1&partNumber=${number}`, 'x');
    const complete = (numbers: number[], etag = ETAG) =>
      mock.outcome(
        'POST /b/big?uploadId=upload1',
        numbers.map((each) => `<Part><ETag>${etag}</ETag><PartNumber>${each}</PartNumber></Part>`).join(''),
      );
    expect([0, 1, 2, 10_001].map(part)).toEqual(['InvalidArgument', 200, 200, 'InvalidArgument']);
    return { ...mock, part, complete };
  }

  it('is completed only by a valid list of parts', () => {
    const { complete, state } = upload();
    expect([[], [2, 1], [1, 1], [3], [1, 2]].map((numbers) => complete(numbers))).toEqual([
      ...['MalformedXML', 'InvalidPartOrder', 'InvalidPartOrder', 'InvalidPart', 'EntityTooSmall'],
    ]);
    expect(complete([1], '"0"')).toBe('InvalidPart');
    expect(state.objects).not.toHaveProperty(['b/big']);
  });

  it('accepts a repeated completion without writing again, and rejects any other', () => {
    const { complete, part, call, outcome, state } = upload();
    expect(complete([1])).toBe(200);
    call('PUT /b/big', 'newer');
    expect(complete([1])).toBe(200);
    expect(state.objects['b/big']?.text).toBe('newer');
    const others = [complete([2]), part(3), outcome('DELETE /b/big?uploadId=upload1')];
    expect(others).toEqual(['NoSuchUpload', 'NoSuchUpload', 'NoSuchUpload']);
  });
});

it.each([
  ['bytes=10-11', 206, 'bytes 10-11/13', 'kl'],
  ['bytes=11-', 206, 'bytes 11-12/13', 'lm'],
  ['bytes=-1', 206, 'bytes 12-12/13', 'm'],
  ['bytes=-99', 206, 'bytes 0-12/13', 'abcdefghijklm'],
  ['bytes=0-1,3-4', 200, undefined, 'abcdefghijklm'],
  ['bytes=13-', 416, undefined, expect.stringContaining('InvalidRange')],
])('reads the range %s', (range, expectedStatus, contentRange, expectedBody) => {
  const { call } = storage();
  call('PUT /b/a', 'abcdefghijklm', { 'content-type': 'text/plain' });
  const { status, headers, body } = call('GET /b/a', '', { range });
  expect(status).toBe(expectedStatus);
  expect(headers['content-range']).toBe(contentRange);
  expect(body).toEqual(expectedBody);
});

it.each<[string, Record<string, string>, string | number, string | undefined]>([
  ['PUT /b/a', { 'if-none-match': '*' }, 'PreconditionFailed', 'x'],
  ['PUT /b/new', { 'if-none-match': '*' }, 200, 'x'],
  ['PUT /b/new', { 'if-match': ETAG }, 'NoSuchKey', 'x'],
  ['PUT /b/a', { 'if-match': '"0"' }, 'PreconditionFailed', 'x'],
  ['PUT /b/a', { 'if-match': ETAG.slice(1, -1) }, 200, 'y'],
  ['PUT /a', { host: 'b.s3.amazonaws.com' }, 200, 'y'],
  ['PUT /b/a', { 'x-amz-copy-source': 'b/none' }, 'NoSuchKey', 'x'],
  ['PUT /b/a', { 'x-amz-copy-source': '/b/%61', 'x-amz-storage-class': 'STANDARD' }, 200, 'x'],
  ['DELETE /b/a', { 'if-match': '"0"' }, 'PreconditionFailed', 'x'],
  ['DELETE /b/a', {}, 204, undefined],
  ['DELETE /b/none', { 'if-match': '"0"' }, 204, 'x'],
  ['GET /b/none', {}, 'NoSuchKey', 'x'],
  ['GET /b/a?acl', {}, 'refused', 'x'],
  ['GET /b/a?response-expires=1&response-content-type=a%0A', {}, 'InvalidArgument', 'x'],
  ['GET /b?list-type=2&max-keys=-1', {}, 'InvalidArgument', 'x'],
  ['POST /b/a?uploadId=none', {}, 'NoSuchUpload', 'x'],
])('responds to %s with %j: %s', (line, headers, expected, stored) => {
  const { outcome, state } = storage();
  expect(outcome(line, 'y', headers)).toEqual(expected);
  expect(state.objects['b/a']?.text).toBe(stored);
});

it('stores a chunked upload with its headers, which a copy keeps or replaces', () => {
  const { call } = storage();
  const stored = { 'content-type': 'text/plain', 'x-amz-meta-owner': 'ann' };
  const common = { etag: etagOf(Buffer.from('abc')), 'content-length': '3', 'last-modified': WRITTEN };
  call('PUT /b/a', '2;signature=1\r\nab\r\n1\r\nc\r\n0\r\n\r\n', {
    ...stored,
    'content-encoding': 'br, aws-chunked',
    'x-expires': '1',
  });
  call('PUT /b/copy', '', { 'x-amz-copy-source': 'b/a' });
  call('PUT /b/a', '', {
    'x-amz-copy-source': 'b/a',
    'x-amz-metadata-directive': 'REPLACE',
    'content-type': 'text/csv',
  });
  expect(call('GET /b/copy?x-id=GetObject')).toEqual({
    status: 200,
    body: 'abc',
    headers: { ...stored, ...common, 'content-encoding': 'br' },
  });
  expect(call('GET /b/a').headers).toEqual({ ...common, 'content-type': 'text/csv' });
});

it('lists keys and common prefixes in pages', () => {
  const { call } = storage();
  for (const key of ['d/z', 'd/e/1', 'd/e/2', 'd/a&b', 'd/y', 'e']) call(`PUT /b/${key}`, 'x');
  const list = (query: string) => {
    const xml = String(call(`GET /b?list-type=2&prefix=d/&delimiter=/&${query}`).body);
    return ['Key', 'Prefix', 'IsTruncated', 'NextContinuationToken'].map((name) =>
      textsOf(xml, name).join(' '),
    );
  };
  const first = list('max-keys=2');
  expect(first.slice(0, 3)).toEqual(['d/a&b', 'd/ d/e/', 'true']);
  expect(list(`max-keys=2&continuation-token=${first[3]}`)).toEqual(['d/y d/z', 'd/', 'false', '']);
  expect(list('start-after=d/y')).toEqual(['d/z', 'd/', 'false', '']);
  expect(list('max-keys=0')).toEqual(['', 'd/', 'false', '']);
});

it('has only short texts in its state, and restores other contents as zeros', () => {
  const { call, state } = storage();
  const contents = ['x'.repeat(1000), 'x'.repeat(1001), Buffer.of(0xff)];
  for (const [at, content] of contents.entries()) call(`PUT /b/${at}`, content);
  const restored = routeCaller(storageRoutes(parameterRefusal('test')), structuredClone(state));
  expect(
    contents.map((_, at) => restored.call(`GET /b/${at}?response-content-type=text/plain`).body),
  ).toEqual([contents[0], '\0'.repeat(1001), '\0']);
});

it('joins the parts of an upload, and derives its ETag from their digests', () => {
  const { call, outcome, state } = storage();
  const md5 = (bytes: Buffer) => createHash('md5').update(bytes).digest();
  const parts = [Buffer.alloc(5 * 2 ** 20), Buffer.from('x')];
  call('POST /b/a?uploads');
  const list = parts.map((part, at) => {
    const { headers } = call(`PUT /b/a?uploadId=upload1&partNumber=${9999 + at}`, part);
    return `<PartNumber>${9999 + at}</PartNumber><ETag>${headers['etag']}</ETag>`;
  });
  expect(outcome('POST /b/a?uploadId=upload1', list.join(''))).toBe(200);
  expect(state.objects['b/a']).toEqual({
    size: 5 * 2 ** 20 + 1,
    etag: `"${md5(Buffer.concat(parts.map(md5))).toString('hex')}-2"`,
  });
});

const UPLOAD = '/b/a?uploadId=upload1';
const FIRST_PART = '<PartNumber>1</PartNumber>';

it.each<[string, string, Record<string, string>, string | number]>([
  [`PUT ${UPLOAD}&partNumber=1.5`, '', {}, 'InvalidArgument'],
  [`PUT ${UPLOAD}&partNumber=1`, '', { 'content-md5': 'AAAA' }, 'InvalidDigest'],
  [`PUT ${UPLOAD}&partNumber=1`, '', { 'x-amz-copy-source': 'b/a' }, 'refused'],
  [`POST ${UPLOAD}`, FIRST_PART, {}, 'MalformedXML'],
  [`POST ${UPLOAD}`, `${FIRST_PART}<ETag>*</ETag>`, {}, 'InvalidPart'],
  [`POST ${UPLOAD}`, `${FIRST_PART}<ETag>${ETAG}</ETag>`, { 'if-none-match': '*' }, 'PreconditionFailed'],
  [`DELETE ${UPLOAD}`, '', {}, 204],
  ['DELETE /b/other?uploadId=upload1', '', {}, 'NoSuchUpload'],
  ['POST /b?delete', '<Key>a</Key>', { 'content-md5': 'AAAA' }, 'InvalidDigest'],
  ['GET /b?list-type=2&max-keys=x', '', {}, 'InvalidArgument'],
  ['GET /b/a?response-a:b=1', '', {}, 'InvalidArgument'],
  ['GET /b/a?prefixes', '', {}, 'refused'],
  ['GET /b/a?no-prefix', '', {}, 'refused'],
  ['GET /b/a', '', { range: 'kilobytes=5-' }, 200],
  ['GET /b/a?X-Amz-Date=20251231T235950Z&X-Amz-Expires=10.5', '', {}, 200],
  ['PUT /', '', {}, 'refused'],
  ['PUT /b', '', {}, 200],
  [`PUT /b/${'k'.repeat(1024)}`, '', {}, 200],
])('responds during an upload to request %#', (line, body, headers, expected) => {
  const { outcome, call } = storage();
  call('POST /b/a?uploads');
  call(`PUT ${UPLOAD}&partNumber=1`, 'x');
  expect(outcome(line, body, headers)).toBe(expected);
});

it('does not simulate versions', () => {
  const { call } = storage();
  expect(() => call('POST /b?delete', '<VersionId>1</VersionId>')).toThrow('VersionId');
  expect(() => call('PUT /b/c', '', { 'x-amz-copy-source': 'b/a?versionId=1' })).toThrow('versionId');
});

it.each([
  [false, ['a']],
  [true, []],
])('lists the deleted keys unless it is quiet (%s)', (isQuiet, keys) => {
  const { body } = storage().call('POST /b?delete', `<Quiet>${isQuiet}</Quiet><Key>a</Key>`);
  expect(textsOf(String(body), 'Key')).toEqual(keys);
});

it('recognizes a chunked body by its decoded length', () => {
  const { call, state } = storage();
  call('PUT /b/a', '1\r\ny\r\n0\r\n\r\n1\r\nz', { 'x-amz-decoded-content-length': '1' });
  expect(state.objects['b/a']?.text).toBe('y');
});

import { expect, it, onTestFinished, vi } from 'vitest';
import { useSecretsOf } from '../../../../platform/secrets/secrets.ts';
import { programLabels } from './labels.ts';

const data = (text: string, fields = {}) => ({
  kind: 'data',
  connection: 'c',
  to: 'server',
  at: 0,
  data: text,
  ...fields,
});

it.each([
  ['restarts', { kind: 'start' }],
  ['starts the migration', { kind: 'start', version: 'migration' }],
  ['starts the next version', { kind: 'start', version: 'next' }],
  ['is killed by SIGKILL', { kind: 'end', signal: 'SIGKILL' }],
  ['exits with code 3', { kind: 'end', signal: null, error: null, exitCode: 3 }],
  ['exits with "bad"', { kind: 'end', signal: null, error: { message: 'bad' } }],
  ['loses all further packets of a connection to db:1', { kind: 'blackhole', address: 'db:1' }],
  ['cannot connect: refused', { kind: 'unreached', message: 'refused' }],
  ['cannot load the native addon re2', { kind: 'addon-refused', addon: 're2' }],
  ['cannot find the command git', { kind: 'command-missing', command: 'git' }],
  ['cannot use fork', { kind: 'call-unsimulated', what: 'fork' }],
  ['is slow', { kind: 'service', text: 'is slow' }],
  ['logs "hello"', { kind: 'log', text: 'hello' }],
  ['syncs a', { kind: 'fsync', file: 'a' }],
  ['finishes syncing a', { kind: 'fsync-done', file: 'a', isRoutine: true }, true],
  ['loses unsynced changes to a', { kind: 'lost', files: ['a'], more: 0 }],
  ['loses unsynced changes to a, 2 more', { kind: 'lost', files: ['a'], more: 2 }],
  ['finds that "it"', { kind: 'always', sentence: 'it', holds: true }, true],
  ['finds that "it"', { kind: 'sometimes', sentence: 'it', holds: true }],
  ['finds that "it" is false', { kind: 'always', sentence: 'it', holds: false }],
  ['finds that "it"', { kind: 'invariant', sentence: 'it', broken: [] }, true],
  [
    'cannot check "it": locked',
    { kind: 'invariant', sentence: 'it', broken: [], unavailable: { message: 'locked' } },
    true,
  ],
  ["violates an invariant with id 'a', n 1", { kind: 'invariant', broken: [{ id: 'a', n: 1 }] }],
  ['invokes [1]', { kind: 'operation', input: [1] }],
  ['completes with 1', { kind: 'operation-ok', output: 1 }],
  ['fails an operation, with no effect', { kind: 'operation-failed' }],
  ['completes job1', { kind: 'done', job: 'job1' }],
  ['acquires a', { kind: 'owns', name: 'a' }],
  ['releases a', { kind: 'owns-no-more', name: 'a' }],
  [undefined, null],
])('labels a note: %s', (label, note, isRoutine = false) => {
  expect(programLabels.note?.(note)).toEqual(label);
  expect(programLabels.isRoutine?.(note)).toEqual(isRoutine);
});

it.each([
  ['a connection request', { kind: 'syn', connection: 'c' }, true],
  ['a connection reset', { kind: 'rst', connection: 'c' }],
  ['a datagram "ping"', data('ping', { kind: 'datagram' })],
  ['a part of a message', data(''), true],
  ['GET /items', data('GET /items HTTP/1.1\r\nhost: a\r\n\r\n')],
  [
    '200 OK (GET /) one, two',
    data('HTTP/1.1 200 OK\r\n\r\n05\r\none, \r\n3\r\ntwo\r\n0\r\n\r\n', { request: 'GET /' }),
  ],
  ['the rest of a message body', data('st: a\r\n\r\nbody')],
  ['the rest of a message', data('ems HTTP/1.1\r\n')],
  ['4 bytes', data('a\0\xffb')],
  ['15 bytes "key4…v135…"', data('key4\0a\xff\x01v135\x02\xd3\xb0')],
  ['POST /raft …key4', data('POST /raft HTTP/1.1\r\n\r\n\x08\xff:\x13key4')],
  // The two examples of RFC 6455, section 5.7.
  ['a WebSocket message "Hello"', data('\x81\x05Hello')],
  ['a WebSocket message "Hello"', data('\x81\x85\x37\xfa\x21\x3d\x7f\x9f\x4d\x51\x58')],
  ['4 bytes', data('\x81\x05He')],
  ['4 bytes', data('\x82\x02He')],
  [`a WebSocket message "${'a'.repeat(80)}…"`, data(`\x81\x7d${'a'.repeat(125)}`)],
  [`128 bytes "…~${'a'.repeat(78)}…"`, data(`\x81\x7e${'a'.repeat(126)}`)],
  ['12 bytes', data('\x81\x90maskcut it')],
  ['a WebSocket message ""', data('\x81\x80mask')],
  ['the rest of a message', data('x GET / HTTP/1.1 200 OK')],
  ['PUT / total 5 12', data('PUT / HTTP/1.1\r\n\r\n total 5\r\n12\r\n')],
  ['work(1)', { call: 'work', with: [1] }],
  ['404 (GET /) gone', { url: '/', method: 'GET', status: 404, body: 'gone' }],
  [undefined, 5],
])('labels a message: %s', (label, message, isRoutine = false) => {
  expect(programLabels.message?.(message)).toEqual(label);
  expect(programLabels.isRoutine?.(message)).toEqual(isRoutine);
  expect(programLabels.isAnswer?.(message)).toBe(label?.startsWith('200') === true);
});

it('labels requests and timers', () => {
  expect([{ url: '/', json: 1 }, { call: 'f' }, 5].map((body) => programLabels.request?.(body))).toEqual([
    'sends POST / 1',
    'calls f()',
    undefined,
  ]);
  expect(['SIGTERM', 'hold', 'release', 'reset', 'wake'].map((name) => programLabels.timer?.(name))).toEqual([
    'receives SIGTERM',
    'is kept down',
    'may start again',
    'loses a connection',
    'resumes after a wait',
  ]);
});

it('joins the contiguous segments of one sender', () => {
  const others = [null, data('x', { to: 'client', at: 2 })];
  expect(programLabels.joined?.([data('ab'), ...others, data('c', { at: 2 }), data('e', { at: 4 })])).toEqual(
    [data(''), ...others, data('abc'), data('e', { at: 4 })],
  );
});

it('describes a packet whose bytes a trace has withheld by the stored text', () => {
  const packet = { kind: 'data', connection: 'ann:1', data: '', withheld: { size: 9, text: '200 OK …' } };
  expect(programLabels.message?.(packet)).toBe('200 OK …');
  expect(programLabels.isRoutine?.(packet)).toBe(false);
  expect(programLabels.isAnswer?.(packet)).toBe(true);
});

it('gives only the size of a piece that ends in the middle of a secret', () => {
  vi.stubEnv('SHOP_TOKEN', 'Zq7x-K2m');
  useSecretsOf(import.meta.dirname);
  onTestFinished(() => void [vi.unstubAllEnvs(), useSecretsOf(process.cwd())]);
  expect(programLabels.message?.(data('key Zq7x-'))).toBe('9 bytes');
});

it('unmasks a long WebSocket message, so that a secret in it can be found', () => {
  const data = `\x81\xfe\0\x80\x01\x01\x01\x01${'c'.repeat(128)}`;
  expect(programLabels.message?.({ kind: 'data', connection: 'ann:1', data })).toBe(
    `a WebSocket message "${'b'.repeat(80)}…"`,
  );
});

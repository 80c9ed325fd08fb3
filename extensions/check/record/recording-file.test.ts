import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import * as fc from 'fast-check';
import { afterAll, expect, it } from 'vitest';
import { CommandError } from '../../../runner/host/command-error.ts';
import { readTestRecording, recordingPathOf, writeTestRecording } from './recording-file.ts';
import type { RecordedState, TestRecording } from './test-recording.ts';

const folder = mkdtempSync(join(tmpdir(), 'lockstep-recording-'));
const path = recordingPathOf(join(folder, 'system.ts'));
afterAll(() => rmSync(folder, { recursive: true }));

const stateOf = (tables: Record<string, string>, schema = 'create table'): RecordedState => ({
  db: { kind: 'postgres', database: 'app', schema, tables, sequences: {} },
});
const recordingOf = (states: readonly (RecordedState | null)[]): TestRecording => ({
  command: ['npm', 'test'],
  exitCode: 0,
  startedService: false,
  notes: [],
  requests: states.slice(1).map((after, at) => ({
    time: at,
    method: 'POST',
    path: '/',
    headers: {},
    body: '',
    overlaps: false,
    inTransaction: false,
    response: { status: 200, headers: {}, body: '' },
    before: states[at] ?? null,
    after,
  })),
});

it('reads what it wrote', async () => {
  const tables = fc.dictionary(fc.constantFrom('a', 'b', 'constructor'), fc.constantFrom('[]', '[{"x":1}]'));
  const state = fc.oneof(
    fc.constantFrom(null, {}),
    fc.tuple(tables, fc.string()).map((parts) => stateOf(...parts)),
  );
  const property = fc.property(fc.array(state), (states) => {
    writeTestRecording(path, recordingOf(states));
    expect(readTestRecording(path)).toEqual(recordingOf(states));
  });
  await fc.assert(property, { seed: 1, numRuns: 40 });
});

it('stores an unchanged table once, in a folder that git ignores', () => {
  writeTestRecording(path, recordingOf([1, 2, 3].map((n) => stateOf({ same: 'unchanged', other: `${n}` }))));
  expect(readFileSync(path, 'utf8').match(/unchanged/g)).toHaveLength(1);
  expect(readFileSync(join(folder, 'recorded/.gitignore'), 'utf8')).toBe('*\n');
});

it('refuses another version and a truncated file, and never crashes on a damaged one', async () => {
  writeTestRecording(path, recordingOf([stateOf({ a: '[]' }), stateOf({ b: '[]' })]));
  const text = readFileSync(path, 'utf8');
  const read = (changed: string) => (writeFileSync(path, changed), readTestRecording(path));
  expect(() => read(text.replace('"version":2', '"version":3'))).toThrow('format version 3');
  expect(() => read(text.split('\n')[0])).toThrow('0 of 1 requests');
  const property = fc.property(
    fc.nat(text.length),
    fc.nat(20),
    fc.json({ maxDepth: 1 }),
    (at, cut, other) => {
      try {
        read(text.slice(0, at) + other + text.slice(at + cut));
      } catch (error) {
        expect(error).toBeInstanceOf(CommandError);
      }
    },
  );
  await fc.assert(property, { seed: 1, numRuns: 100 });
});

/** Reads a recording of one state and one request, in which a part is replaced. */
function readEdited(part: string, replacement: string): TestRecording {
  writeTestRecording(path, recordingOf([stateOf({ a: '[]' }), null]));
  writeFileSync(path, readFileSync(path, 'utf8').replace(part, replacement));
  return readTestRecording(path);
}

it.each([
  ['"version":2', '"version":1'],
  ['\n', '\n \n'],
])('reads a recording in which %j is %j', (part, replacement) => {
  expect(readEdited(part, replacement)).toEqual(recordingOf([stateOf({ a: '[]' }), null]));
});

it.each([
  [undefined, ['format', 'command', 'notes']],
  [2, ['state', 'db', 'kind', 'database', 'schema', 'tables', 'sequences']],
  [3, ['request', 'time', 'method', 'path', 'headers', 'body', 'response', 'status']],
])('names line %s if one of %j is null', (line, fields) => {
  const message = line === undefined ? 'it is not a recording of tests' : 'the recording is damaged';
  for (const field of fields)
    expect(() => readEdited(`"${field}":`, `"${field}":null,"other":`), field).toThrow(
      expect.objectContaining({ message, position: { file: path, line } }),
    );
});

it.each([
  ['"before":0', '"before":1'],
  ['"before":0', '"before":"length"'],
  ['"after":null', '"after":1'],
  ['"sequences":{}', '"sequences":1'],
])('refuses a recording in which %s is %s', (part, replacement) => {
  expect(() => readEdited(part, replacement)).toThrow('the recording is damaged');
});

it('stores each state and an unchanged schema once', () => {
  writeTestRecording(path, recordingOf(['1', '2', '3'].map((a) => stateOf({ a }))));
  expect(readFileSync(path, 'utf8').match(/state|schema/g)).toEqual(['state', 'schema', 'state', 'state']);
});

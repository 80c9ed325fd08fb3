import { expect, it } from 'vitest';
import { OK_WITH_ERRORS, REDIRECT_TO_ERROR, SEQUENCES } from './experiments/flow/step.ts';
import type { RecordedRequest, RecordedState, TestRecording } from './record/test-recording.ts';
import { hasData, stepsOf } from './recorded-steps.ts';

const stateWith = (items: string): RecordedState => ({
  db: { kind: 'postgres', database: 'app', schema: '', tables: { items }, sequences: { id: '4' } },
  cache: { kind: 'redis', database: '', schema: '', tables: { key: '[1]' }, sequences: {} },
});
const REQUEST: RecordedRequest = {
  time: 0,
  method: 'POST',
  path: '/items',
  headers: { accept: '*/*' },
  body: btoa('\u00FF'),
  response: { status: 200, headers: { 'set-cookie': 'sid=1; HttpOnly' }, body: btoa('{"ok":false}') },
  before: stateWith('[]'),
  after: stateWith('[1]'),
  overlaps: false,
  inTransaction: false,
};
const recordingOf = (...changes: Partial<RecordedRequest>[]): TestRecording => ({
  command: [],
  exitCode: 0,
  startedService: false,
  notes: [],
  requests: changes.map((each) => ({ ...REQUEST, ...each })),
});

it('makes a step of each request that has both states', () => {
  expect(stepsOf(recordingOf({ before: null }, {}, { after: null }))).toEqual([
    {
      request: { method: 'POST', path: '/items', headers: { accept: '*/*' }, body: '\u00FF' },
      before: { db: { items: '[]', [SEQUENCES]: '{"id":"4"}' }, cache: { key: '[1]' } },
      status: OK_WITH_ERRORS,
      changed: ['db items'],
      cookies: ['sid=1'],
    },
  ]);
});

it.each([
  ['/error', REDIRECT_TO_ERROR],
  ['https://shop.example/500.html', REDIRECT_TO_ERROR],
  ['/cart?step=2&error=sold-out', REDIRECT_TO_ERROR],
  ['/orders/7?error=', 303],
  ['/error/7', 303],
  ['/logs?next=/error', 303],
])('gives a redirect to %s the status %i', (location, status) => {
  const response = { status: 303, headers: { location }, body: '' };
  expect(stepsOf(recordingOf({ response }))).toMatchObject([{ status }]);
});

it('notes why a replay may differ', () => {
  const steps = stepsOf(recordingOf({ overlaps: true }, { overlaps: true, inTransaction: true }));
  expect(steps.map(({ caveat }) => caveat)).toEqual([
    'another request was in progress',
    'the test had a transaction open',
  ]);
});

it('has data if any request has seen a database', () => {
  expect(hasData(recordingOf({ before: {} }, {}))).toBe(true);
  expect(hasData(recordingOf({ before: {} }, { before: null }))).toBe(false);
});

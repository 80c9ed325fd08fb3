import { expect, it } from 'vitest';
import { inject, timer, traceOf } from '../testing/trace-events.ts';
import { briefAt, valueAt } from './decoded-state.ts';
import { decodeRecorded } from './page-file.ts';
import { RunRecorder } from './run-recorder.ts';
import { PASSED, deliver, record } from './testing/scripted-run.ts';

it('marks the notes that the system selects, in the lane of the node that logged them', () => {
  const recorder = new RunRecorder({
    note: (note: string) => `is ${note}`,
    mark: (note: string) => (note === 'alone' ? 'warning' : undefined),
  });
  recorder.event({ n: 1, t: 0, e: 'start', node: 'a', effects: [{ note: 'fine' }] });
  recorder.event({ n: 2, t: 7, e: 'start', node: 'b', effects: [{ note: 'fine' }, { note: 'alone' }] });
  expect(recorder.finish().head.marks).toEqual([
    { kind: 'warning', event: 2, at: 7, node: 1, description: 'is alone' },
  ]);
});

it('marks an entry of the story that asks for it', () => {
  const recorder = new RunRecorder({
    story: () => ({ entries: (text: string) => [{ text, mark: 'offline' }] }),
  });
  recorder.event({ n: 1, t: 0, e: 'start', node: 'a', effects: [{ did: 'gave up' }] });
  expect(recorder.finish().head.marks).toEqual([
    { kind: 'offline', event: 1, at: 0, node: 0, description: 'gave up' },
  ]);
});

it('records the nodes that a trace names, and no states without a world', () => {
  const recorder = new RunRecorder();
  const events = traceOf([timer('a'), inject({ kind: 'crash', node: 'b' }), timer('b')]);
  for (const event of events) recorder.event({ ...event, n: event.n + 1 });
  expect(recorder.finish().head).toMatchObject({
    nodes: ['a', 'b'].map((name) => ({ name, isMember: true })),
    faultSpans: [{ nodes: [1] }],
    statesUntil: 0,
  });
});

it('keeps the bytes of a text in a state or a message where a mask finds them', () => {
  const token = [...Buffer.from('correct horse')];
  const event = { ...deliver(1, 'ann', 'bob', 'x', { states: { bob: { token } } }), message: { token } };
  const run = decodeRecorded(PASSED, record([event]), (json) => json.replaceAll(token.join(), 'hidden'));
  const fields = [run.fieldsOf(1), valueAt(run.states[1], ['state'])];
  expect(fields.map((each) => each && briefAt(each, 1))).toEqual(['{token: [hidden]}', '{token: [hidden]}']);
});

import { expect, it } from 'vitest';
import type { ProcessTypes, ReportFormatters, WorldView } from '../../sim/index.ts';
import { ReportedEvents } from './reported-events.ts';

interface Log {
  readonly last: number;
  readonly beats: number;
}

const words: ReportFormatters = {
  state: ({ last, beats }: Log) => ({ last: String(last), beats: String(beats) }),
  joined: (messages) => messages.map((_, at) => (at === messages.length - 1 ? messages.join('') : '')),
};

/** Makes a node take these steps, one per event, numbered from 1. */
function after(states: readonly Log[], given: ReportFormatters): ReportedEvents<ProcessTypes> {
  const events = new ReportedEvents<ProcessTypes>(given);
  let now = 0;
  const view = Object.create({
    name: () => 'a',
    get events() {
      return now;
    },
  }) as WorldView<ProcessTypes>;
  const monitor = events.watch(view, { wakeAt: () => undefined });
  states.forEach((state, at) => {
    now = at + 1;
    monitor.onStep?.(0, states[at - 1], state, null);
  });
  return events;
}

const STATES = [
  { last: 3, beats: 0 },
  { last: 38, beats: 0 },
  { last: 38, beats: 1 },
  { last: 38, beats: 2 },
];

it('describes the change of a step, but not the initial state', () => {
  const events = after(STATES, words);
  expect(events.stateChange(2)).toBe('last becomes 38');
  expect(events.stateChange(1)).toBe(null);
  expect(after(STATES, {}).stateChange(3)).toBe('beats becomes 1');
});

it('shows a fragmented message reassembled, at both its sender and its receiver', () => {
  const events = new ReportedEvents<ProcessTypes>({
    joined: (messages) => [
      { part: '' },
      { part: (messages as { part: string }[]).map(({ part }) => part).join('') },
    ],
  });
  const [first, second] = [{ part: 'GET ' }, { part: '/a' }];
  const sends = [first, second].map((message) => ({ send: 'b', message, fate: 'sent' }));
  const sent = events.enrich({ n: 1, t: 1, e: 'timer', node: 'a', effects: sends });
  expect(sent['effects']).toEqual([
    { ...sends[0], message: { part: '' } },
    { ...sends[1], message: { part: 'GET /a' } },
  ]);
  const arrived = { n: 2, t: 2, e: 'deliver', node: 'b', from: 'a', message: second };
  expect(events.enrich(arrived)).toEqual({ ...arrived, message: { part: 'GET /a' } });
});

it('adds each new label to the next event once, in place of a state change', () => {
  const events = after(STATES, { label: ({ last }: Log) => `at ${last}` });
  const event = { n: 2, t: 2, e: 'timer' };
  expect({
    first: events.enrich(event),
    again: events.enrich(event),
    stateChange: events.stateChange(2),
  }).toStrictEqual({ first: { ...event, effects: [{ becomes: 'at 38' }] }, again: event, stateChange: null });
});

it.each([
  [{ respond: 1, body: STATES[1] }, null],
  [{ respond: 1, body: STATES[0] }, 'last becomes 38'],
  [{ respond: 1, body: 38 }, 'last becomes 38'],
  [{ body: STATES[1] }, 'last becomes 38'],
])('omits a change that only stores a response: %j gives %j', (effect, change) => {
  const events = after(STATES, words);
  events.enrich({ n: 2, t: 2, e: 'timer', effects: [effect] });
  expect(events.stateChange(2)).toBe(change);
});

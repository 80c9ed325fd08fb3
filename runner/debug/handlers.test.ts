import { expect, it } from 'vitest';
import { handlersUpTo } from './handlers.ts';

const EVENTS = [
  { n: 1, t: 0, e: 'start', node: 'a' },
  { n: 2, t: 1, e: 'timer', node: 'a' },
  { n: 3, t: 2, e: 'deliver', node: 'b' },
  { n: 4, t: 3, e: 'durable', node: 'a' },
  { n: 5, t: 4, e: 'fault' },
];

const traceWith = (violation: unknown) => ({ events: EVENTS, footer: { events: EVENTS.length, violation } });

it.each([
  ['a start counts only as the target', 1, null, [1]],
  ['an input is its own step', 3, null, [2, 3]],
  ['the end of a save stands for the step that began it', 4, null, [2]],
  ['a fault stands for the step before it', 5, null, [2, 3]],
  [
    'a violation stands for its step, whichever node it names',
    'violation',
    { event: 3, atMicros: 2, node: 'a' },
    [2, 3],
  ],
  [
    'a missed deadline stands for the last step of its node',
    'violation',
    { event: 5, atMicros: 9, node: 'a' },
    [2],
  ],
  [
    "a deadline at the time of another node's step stands for the last step of its own",
    'violation',
    { event: 3, atMicros: 2, node: 'a', since: 0 },
    [2],
  ],
  ['a time stands for its event', { at: 2 }, null, [2, 3]],
  [
    'a deadline of the whole system stands for the last step',
    'violation',
    { event: 5, atMicros: 9, node: null },
    [2, 3],
  ],
])('%s', (_, target, violation, numbers) => {
  expect(handlersUpTo(traceWith(violation), target).map(({ n }) => n)).toEqual(numbers);
});

it.each([
  [6, '--break: the trace has no event 6; its events are 1 to 5'],
  ['violation', '--break: the trace has no violation, so name an event; its events are 1 to 5'],
])('refuses the target %s of a short passing trace', (target, message) => {
  expect(() => handlersUpTo(traceWith(null), target)).toThrow(message);
});

it("prefers the violation's node among the events at a time", () => {
  const events = ['a', 'b', 'c'].map((node, index) => ({ n: index + 1, t: 7, e: 'timer', node }));
  const trace = { events, footer: { events: events.length, violation: { node: 'b' } } };
  expect(handlersUpTo(trace, { at: 7 }).at(-1)?.node).toBe('b');
});

it('refuses a time without an event', () => {
  expect(() => handlersUpTo(traceWith(null), { at: 9 })).toThrow('the trace has no event at 0:00.000009');
});

import { expect, it } from 'vitest';
import type { TraceEvent } from '../../../sim/index.ts';
import { lastEvents } from './last-events.ts';

const labels = { isRoutine: (message: unknown) => message === 'routine' };
const event = (fields: object, n = 1) =>
  ({ n, t: n, node: 'a', from: 'b', timer: 'wake', ...fields }) as object as TraceEvent;

it.each([
  [{ e: 'deliver', message: 'news' }, true],
  [{ e: 'deliver', message: 'routine' }, false],
  [{ e: 'request', body: 1 }, true],
  [{ e: 'request', body: 1, node: 'test' }, false],
  [{ e: 'timer', effects: [{ since: 1 }, { send: 'b', message: 'news' }] }, true],
  [{ e: 'timer', effects: [{ since: 1 }, { send: 'b', message: 'routine' }] }, false],
  [{ e: 'timer', effects: [{ since: 1 }, { note: 'a' }] }, true],
  [{ e: 'timer', effects: [{ down: 'a' }] }, true],
  [{ e: 'recovery' }, false],
  [{ e: 'start' }, true],
])('shows the event %j: %s', (fields, isShown) => {
  expect(lastEvents([event(fields)], labels).length > 0).toBe(isShown);
});

it('shows the last twelve events in their order', () => {
  const names = 'a b c d e f g h i j k l m n'.split(' ').map((letter) => `node-${letter}`);
  const lines = lastEvents(
    names.map((node, at) => event({ e: 'deliver', message: node, node }, at + 1)),
    {},
  );
  expect(lines.map((line) => /node-\w/.exec(line)?.[0])).toEqual(names.slice(2));
});

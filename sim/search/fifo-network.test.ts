import { expect, it } from 'vitest';
import { always, defineSystem } from '../index.ts';
import { searchInThread } from './testing/search-in-thread.ts';
import type { TestProcess } from './testing/search-in-thread.ts';

const sender: TestProcess<string, string, never> = {
  timers: [],
  start(_self, _disk, _incarnation, _now, out) {
    for (const message of ['1', '2', '3']) out.send(1, message);
    return '';
  },
  step: (state) => state,
};

const receiver: TestProcess<string, string, never> = {
  timers: [],
  start: () => '',
  step: (state, input) => (input.kind === 'receive' && state.length < 3 ? state + input.message : state),
};

it.each([
  ['any', 0, '21', true],
  ['fifo', 0, '21', false],
  ['fifo', 0, '13', true],
  ['fifo', 0, '112', false],
  ['fifo', 'any', '112', true],
  ['fifo', 'any', '121', false],
] as const)(
  'with the order %s and %s duplicates, %s can arrive: %s',
  (order, duplicates, arrived, isFound) => {
    const system = defineSystem({
      nodes: { sender, receiver },
      network: { order },
      properties: [always('other', (world) => world.state('receiver') !== arrived)],
    });

    const { found } = searchInThread(system, { duplicates, crashes: 0 });

    expect(found !== null).toBe(isFound);
  },
);

import { always, defineSystem } from 'lockstep';
import type { Process } from 'lockstep';

interface Types {
  State: readonly number[];
  Durable: readonly number[];
  Message: 'next' | number;
  Request: 'next';
  Response: number;
  Note: never;
}

/** The bug: the counter responds before it saves. */
const counter: Process<Types> = {
  timers: [],
  start: (_self, disk) => (disk.kind === 'durable' ? disk.durable : []),
  step(numbers, input, _now, out) {
    if (input.kind !== 'request') return numbers;
    const given = [...numbers, numbers.length + 1];
    out.respond(input.id, given.length);
    out.save(given);
    return given;
  },
};

const client: Process<Types> = {
  timers: [],
  start: () => [],
  step(numbers, input, _now, out) {
    if (input.kind === 'request') out.send(0, input.body);
    return input.kind === 'receive' ? [...numbers, Number(input.message)] : numbers;
  },
};

export default defineSystem({
  nodes: { counter, ann: { process: client, group: 'client' } },
  requests: { ann: ['next'] },
  faults: ['crash'],
  properties: [
    always<Types['State']>('no number is given twice', (world) => {
      const numbers = world.state('ann') ?? [];
      return new Set(numbers).size === numbers.length;
    }),
  ],
});

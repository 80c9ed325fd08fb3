import { always, defineSystem } from 'lockstep';
import type { Process } from 'lockstep';

interface Types {
  State: number;
  Durable: number;
  Message: never;
  Request: never;
  Response: never;
  Note: never;
}

/** The bug: the counter never saves, so a restart sets it back. */
const counter: Process<Types> = {
  timers: ['tick'],
  start(_self, _disk, _incarnation, _now, out) {
    out.setTimer('tick', '100ms', '0.2s');
    return 0;
  },
  step(count, _input, _now, out) {
    out.setTimer('tick', '100ms', '0.2s');
    return count + 1;
  },
};

export default defineSystem({
  nodes: { counter, second: counter, third: counter },
  duration: '30s',
  recovery: '5s',
  faults: ['crash'],
  properties: [
    always<number>('the count is not set back', (world) => world.now < 1_000_000 || world.state('counter') !== 0 || { seen: 'it is 0 again' }),
  ],
  accept: [{ failure: 'the-count-is-not-set-back | all | it is # again', reason: 'The count is only a hint.' }],
});

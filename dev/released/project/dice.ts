import { SECOND, always, defineSystem } from 'lockstep';
import type { Process } from 'lockstep';

interface Dice {
  readonly State: number;
  readonly Durable: never;
  readonly Message: never;
  readonly Request: never;
  readonly Response: never;
  readonly Note: never;
}

/** Not pure: no run of it can be repeated. */
const dice: Process<Dice> = {
  timers: ['roll'],
  start(_self, _disk, _incarnation, _now, out) {
    out.setTimer('roll', SECOND, 2 * SECOND);
    return 0;
  },
  step(_state, _input, _now, out) {
    out.setTimer('roll', Math.floor(Math.random() * SECOND), 2 * SECOND);
    return Math.random();
  },
};

export default defineSystem({
  nodes: { dice },
  properties: [always<number>('a die shows less than one', (world) => (world.state('dice') ?? 0) < 1)],
});

/** The module of a system that fails if its two requests are `fromMs` to `untilMs` apart. */
export function raceSystem(fromMs: number, untilMs: number): string {
  return `import { always, defineSystem } from 'lockstep';

const server = {
  timers: [],
  start: () => [],
  step: (times, input, now) => (input.kind === 'request' ? [...times, now / 1000] : times),
};

export default defineSystem({
  nodes: { server },
  properties: [
    always('no race', (world) => {
      const [first, second] = world.state('server') ?? [];
      return !(second - first >= ${fromMs} && second - first <= ${untilMs});
    }),
  ],
});
`;
}

/** A scenario of `race.ts` that is shrunk, but has no `shrunkWith`. Its requests are 1 s apart. */
export const RACE_SCENARIO = `name: race-shrunk
summary: 'no-race as in race, seed 3: it does not hold'
system: ./race.ts
seed: 3
duration: 2.000001s
recovery: 0s
requests:
  - { at: 1s, node: server, body: go }
  - { at: 2s, node: server, body: go }
properties: [no-race]
`;

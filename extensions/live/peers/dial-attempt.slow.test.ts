import { program, simulate } from 'lockstep';
import { expect, it } from 'vitest';

it.each([
  ['far', 'dead'],
  ['dead', 'far'],
])('reaches a peer at a round trip of 300 ms whose name has the addresses of %s and %s', (...machines) =>
  simulate(1, async (world) => {
    for (const name of ['own', 'far', 'dead'])
      await world.start(name, program('./testing/dialing-program.ts'));
    await world.crash('dead');
    await world.inject({ kind: 'slow', target: 'far', latency: [150_000, 150_000] });
    expect(await world.call('own', 'connects', ...machines)).toBe(true);
  }),
);

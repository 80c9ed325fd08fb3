import { MILLISECOND, SECOND, always, defineSystem } from 'lockstep';

/** A system without faults, whose client makes one round trip. */
export function applicationSystem(nodes) {
  return defineSystem({
    nodes,
    faults: [],
    generate: (_random, { network }) => ({ network: { ...network, latency: [100, MILLISECOND], loss: 0 } }),
    duration: 20 * SECOND,
    properties: [
      always('the application keeps running', (world) => world.state('app')?.exitCode === undefined),
    ],
  });
}

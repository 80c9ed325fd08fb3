import { SECOND, always, defineSystem } from 'lockstep';

/**
 * Returns a system that is only checked for determinism. Its nodes receive the given requests under the
 * default faults, apart from silent connections, for which the clients have no timeout.
 */
export function systemOf(nodes, requests) {
  const properties = [always('the run goes on', () => true)];
  return defineSystem({
    nodes,
    requests,
    properties,
    faults: { except: ['blackhole'] },
    duration: 12 * SECOND,
    recovery: 8 * SECOND,
  });
}

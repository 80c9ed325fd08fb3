import { SECOND, always, defineSystem } from 'lockstep';

/**
 * Returns a system that is only checked for determinism. Its nodes receive the given requests under the
 * default faults. The default properties are off, because its clients have no timeouts.
 */
export function systemOf(nodes, requests) {
  const properties = [always('the run goes on', () => true)];
  return defineSystem({
    nodes,
    requests,
    properties,
    defaultProperties: false,
    duration: 12 * SECOND,
    recovery: 8 * SECOND,
  });
}

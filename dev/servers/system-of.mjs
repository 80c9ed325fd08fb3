import { SECOND, always, defineSystem } from 'lockstep';

/** A system whose runs only have to repeat: its nodes get these requests under the default faults. */
export function systemOf(nodes, requests) {
  const properties = [always('the run goes on', () => true)];
  return defineSystem({ nodes, requests, properties, chaos: 12 * SECOND, recovery: 8 * SECOND });
}

import type { ProcessTypes } from '../../primitives/process/process.ts';
import type { WorldProfile } from '../../world/spec/system.ts';
import type { PropertyFamily } from '../property/property.ts';
import { FidelityMonitor } from './fidelity-monitor.ts';

/** The id of the single property of {@link worldFidelity}. */
export const WORLD_FIDELITY = 'world-fidelity';

/**
 * Returns a property that checks the simulator itself. No message crosses a cut link, no effect leaves a node
 * after its crash, no message follows a lost save, a paused node takes no step, and delays, loss and drift
 * stay within `profile`.
 *
 * The monitor builds its own model from the hooks and from `profile`. It supports only pure processes: it
 * does not model signals, or how ordinary programs use their disks.
 */
export function worldFidelity<T extends ProcessTypes>(profile: WorldProfile): PropertyFamily<T> {
  return {
    name: WORLD_FIDELITY,
    properties: [
      {
        id: WORLD_FIDELITY,
        sentence:
          'Links, disks, clocks and nodes behave exactly as their profile and the active faults specify.',
        requirements: ['C2', 'C3'],
        kind: 'always',
      },
    ],
    monitor: (view, report) => new FidelityMonitor<T>(profile, view, report, WORLD_FIDELITY),
  };
}

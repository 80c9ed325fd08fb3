import type { ProcessTypes } from '../primitives/process/process.ts';
import type { Reporter, ViolationDetail } from '../checks/property/property.ts';
import type { WorldView } from '../checks/property/world-view.ts';

/** A view whose time a test sets, and a reporter that records what a monitor reports. */
export interface ManualWorld {
  readonly view: WorldView<ProcessTypes> & { now: number; events: number };
  readonly report: Reporter;
  readonly violations: ViolationDetail[];

  /** The id of a property, once for each time that it was exercised. */
  readonly exercised: string[];
  readonly wakes: number[];
}

/** Returns the surroundings of a monitor whose hooks a test calls itself. Nodes are named a, b, c and so on. Only a and b are members. */
export function manualWorld(parts: Partial<WorldView<ProcessTypes>> = {}): ManualWorld {
  const view = {
    now: 0,
    events: 0,
    nodeCount: 3,
    recoveryFrom: Infinity,
    name: (node) => String.fromCharCode(97 + node),
    isMember: (node) => node < 2,
    localClock: (_node): number => view.now,
    ...parts,
  } as ManualWorld['view'];
  const world: ManualWorld = {
    view,
    violations: [],
    exercised: [],
    wakes: [],
    report: {
      exercise: (id, times = 1) => world.exercised.push(...Array.from({ length: times }, () => id)),
      violate: (_id, detail) => world.violations.push(detail),
      wakeAt: (at) => world.wakes.push(at),
      measure() {},
      share() {},
    },
  };
  return world;
}

import type { Monitor, ProcessTypes, PropertyFamily, WorldView } from '../../../../../sim/index.ts';
import { isInvariant } from '../../../../../sim/checks/invariants/always.ts';
import { HOOKS } from '../../../../../sim/checks/invariants/known-hooks.ts';
import { stateViewOf } from '../../../../../sim/checks/invariants/state-view.ts';
import { PropertyChecker } from '../../../../../sim/world/property-checker.ts';
import { ASSERTIONS_HOLD } from '../../../../programs/properties/assertions.ts';
import { DONE_AT_MOST_ONCE } from '../../../../programs/properties/ready-made/jobs.ts';
import { ONE_OWNER } from '../../../../programs/properties/ready-made/one-owner.ts';

type Family = PropertyFamily<ProcessTypes>;

/** The hooks that a monitor can have in an experiment. `onEnd` is never called, because no run ends. */
const SERVED_HOOKS = ['onStep', 'onStop', 'onNote', 'onEnd'];

/** The ready-made properties that no missing past can violate. */
const SELF_CONTAINED = [ASSERTIONS_HOLD, ONE_OWNER, DONE_AT_MOST_ONCE];

/**
 * Whether experiments can check a family. It must hold after every event, and need no workload, faults or deadline of
 * its own.
 */
export function isCheckable(family: Family, view: WorldView<ProcessTypes>): boolean {
  if (isInvariant(family)) return true;
  if (family.properties.length === 0 || family.properties.some(({ kind }) => kind !== 'always')) return false;
  const needsMore = (monitor: Monitor<ProcessTypes>): boolean =>
    monitor.parts !== undefined ||
    Object.keys(HOOKS).some((hook) => hook in monitor && !SERVED_HOOKS.includes(hook));
  return !new PropertyChecker([family], undefined, view).monitors.some(needsMore);
}

/** Whether a family's verdict can depend on earlier states or notes. `ofDatabases` are the invariants of the nodes. */
export function hasMemory(family: Family, ofDatabases: readonly Family[]): boolean {
  if (isInvariant(family)) return family.invariant.remember !== undefined;
  return !SELF_CONTAINED.includes(family.name) && ofDatabases.every(({ name }) => name !== family.name);
}

/** Whether an invariant reads a field of its `world` in the current state. */
export function reads(family: Family, field: 'responses' | 'now', view: WorldView<ProcessTypes>): boolean {
  if (!isInvariant(family)) return false;
  const { holds, remember, initial } = family.invariant;
  let hasRead = false;
  const values = { responses: [], now: view.now };
  const world = Object.create(stateViewOf(view), {
    responses: { value: values.responses },
    [field]: { get: () => ((hasRead = true), values[field]) },
  }) as Parameters<typeof holds>[0];
  try {
    holds(world, remember?.(world, initial) ?? initial);
  } catch {
    // It may rely on a response.
  }
  return hasRead;
}

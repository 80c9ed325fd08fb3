import type { ProcessTypes, PropertyFamily, Violation, WorldView } from '../../sim/index.ts';
import { isInvariant } from '../../sim/invariants/always.ts';
import { stateViewOf } from '../../sim/invariants/state-view.ts';
import { scalarReads } from '../../sim/values/watched-reads.ts';
import type { ReadState } from '../../sim/values/watched-reads.ts';

/**
 * Evaluates a violated invariant once more, and returns what it reads of the violating node's state. Returns undefined
 * for any other kind of property. The invariant gets its initial memory and no responses.
 */
export function readsOfInvariant(
  families: readonly PropertyFamily<ProcessTypes>[],
  { property, node, others }: Violation,
  view: WorldView<ProcessTypes>,
): ReadState | undefined {
  const invariant = families.filter(isInvariant).find(({ name }) => name === property)?.invariant;
  const name = node ?? others[0];
  if (invariant === undefined || name === undefined) return undefined;
  const states = stateViewOf(view);
  const state = states.state(name);
  const paths = scalarReads(state, (watched) => {
    const world = {
      ...states,
      responses: [],
      state: (each: string) => (each === name ? watched : states.state(each)),
    };
    try {
      invariant.holds(world, invariant.remember?.(world, invariant.initial) ?? invariant.initial);
    } catch {
      // The invariant relies on its history. What it has read until then still counts.
    }
  });
  return { state, paths };
}

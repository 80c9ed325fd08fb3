import type { NodeFieldList } from '../../reports/index.ts';
import { moment } from '../../sim/format/text/number-format.ts';
import { withRunTimes } from '../../sim/format/text/run-times.ts';
import type { Micros, ProcessTypes, PropertyFamily, Violation, WorldView } from '../../sim/index.ts';
import { isInvariant } from '../../sim/checks/invariants/always.ts';
import { stateViewOf } from '../../sim/checks/invariants/state-view.ts';
import { pathName, scalarReads, valueAt } from '../../sim/primitives/values/watched-reads.ts';
import type { ReadState } from '../../sim/primitives/values/watched-reads.ts';
import { invisibly } from '../debug/visible-run.ts';

/** The maximum number of nodes whose values are shown, and of values for each. */
const MAX_NODES = 3;
const MAX_VALUES = 5;

/** The number of values that are shown of more than {@link MAX_VALUES}, as of a list that the invariant searches. */
const LAST_VALUES = 3;

/** The maximum length of a shown value. */
const MAX_LENGTH = 60;

const TIME_OF_RUN = /^\d+:\d\d\.\d{6}$/;

/**
 * Evaluates a violated invariant once more, and returns what it reads of a node's state, by default that of the
 * violating node, with that node's clock if it reads it. Returns undefined for any other kind of property. The invariant gets its initial memory and no
 * responses.
 */
export function readsOfInvariant(
  families: readonly PropertyFamily<ProcessTypes>[],
  { property, node, others }: Violation,
  view: WorldView<ProcessTypes>,
  name = node ?? others[0],
): (ReadState & { readonly clock?: Micros }) | undefined {
  const invariant = families.filter(isInvariant).find((family) => family.name === property)?.invariant;
  if (invariant === undefined || name === undefined) return undefined;
  const states = stateViewOf(view);
  const state = states.state(name);
  const clocks = new Set<string>();
  const paths = scalarReads(state, (watched) => {
    const world = {
      ...states,
      responses: [],
      clock(each: string) {
        clocks.add(each);
        return states.clock(each);
      },
      state: (each: string) => (each === name ? watched : states.state(each)),
    };
    try {
      invisibly(() =>
        invariant.holds(world, invariant.remember?.(world, invariant.initial) ?? invariant.initial),
      );
    } catch {
      // The invariant relies on its history. What it has read until then still counts.
    }
  });
  return { state, paths, ...(clocks.has(name) && { clock: states.clock(name) }) };
}

/**
 * Returns the values that a violated invariant reads, at the nodes that it names, or at any if it names only one. Of many values, it keeps
 * those in which the nodes differ, and then the last ones, which are the closest to the verdict.
 */
export function valuesRead(
  families: readonly PropertyFamily<ProcessTypes>[],
  violation: Violation,
  view: WorldView<ProcessTypes>,
): readonly NodeFieldList[] {
  const { node: first, others } = violation;
  const names = [first ?? [], others.length > 0 ? others : stateViewOf(view).nodes].flat();
  const reads = [...new Set(names)]
    .flatMap((node) => {
      const read = readsOfInvariant(families, violation, view, node);
      return read === undefined || (read.paths.length === 0 && read.clock === undefined)
        ? []
        : [{ node, ...read }];
    })
    .slice(0, MAX_NODES);
  return reads.map(({ node, state, paths: all, clock }) => {
    // Code reads the length of a list in order to visit its items.
    const lists = new Set(
      all.flatMap((path) => path.flatMap((key, at) => (key === '0' ? pathName(path.slice(0, at)) : []))),
    );
    const paths = all.filter((path) => path.at(-1) !== 'length' || !lists.has(pathName(path.slice(0, -1))));
    const differs = (path: readonly string[]): boolean =>
      reads.some(
        (other) =>
          valueAt(other.state, path.slice(0, 1)) !== undefined &&
          valueAt(other.state, path) !== valueAt(state, path),
      );
    const differing = paths.filter(differs);
    const shown =
      paths.length <= MAX_VALUES ? paths : (differing.length > 0 ? differing : paths).slice(-LAST_VALUES);
    const fields = Object.fromEntries(
      shown.map((path) => [
        pathName(Array.isArray(state) ? ['state', ...path] : path),
        textOf(valueAt(state, path)),
      ]),
    );
    // The clock is written like the timestamps with which it is compared.
    const hasTimes = Object.values(fields).some((text) => TIME_OF_RUN.test(text));
    return {
      node,
      fields: { ...fields, ...(clock !== undefined && { 'its clock': (hasTimes ? moment : textOf)(clock) }) },
      details: {},
    };
  });
}

function textOf(value: unknown): string {
  const text = withRunTimes(typeof value === 'string' ? JSON.stringify(value) : String(value));
  return text.length > MAX_LENGTH ? `${text.slice(0, MAX_LENGTH)}…` : text;
}

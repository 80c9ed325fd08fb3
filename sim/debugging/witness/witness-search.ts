import type { NodeIndex } from '../../primitives/process/process.ts';

/** The events that are hidden from a property. It maps each node to the number of its first hidden event. */
export type EventMask = ReadonlyMap<NodeIndex, number>;

/**
 * The number of event masks (choices of events to hide from the property) that are tried in one run. Each
 * needs its own monitor, which is cheaper than an extra run.
 */
const MASKS_PER_RUN = 64;

/**
 * The range of event numbers that contains a node's witness: its last event that the property must see to
 * report the same violation.
 */
interface WitnessRange {
  readonly node: NodeIndex;
  /**
   * An event number such that hiding the node's events from there on makes the property's violation change or
   * disappear.
   */
  readonly needed: number;
  /**
   * An event number such that hiding the node's events from there on leaves the property's violation the
   * same.
   */
  readonly spare: number;
}

/**
 * Searches for the witnesses of a violation: for each node, the last event that the property must see to
 * report the same violation. The node's later events, such as heartbeats, make no difference.
 *
 * The generator yields batches of event masks, and receives for each mask whether the violation stays the
 * same. `last` is the number of the run's last event. It returns the witnesses' event numbers in order.
 */
export function* witnessSearch(
  nodeCount: number,
  last: number,
): Generator<readonly EventMask[], readonly number[], readonly boolean[]> {
  const nodes = Array.from({ length: nodeCount }, (_, node) => node);
  const isSpare = yield nodes.map((node) => new Map([[node, 0]]));
  const hidden = yield* hiddenTogether(nodes.filter((node) => isSpare[node] === true));
  const witnesses: number[] = [];
  let open: readonly WitnessRange[] = nodes
    .filter((node) => !hidden.has(node))
    .map((node) => ({ node, needed: 0, spare: last + 1 }));
  while (open.length > 0) {
    const tried = open.map((range) => probesIn(range, Math.ceil(MASKS_PER_RUN / open.length)));
    const isSame = yield open.flatMap(({ node }, at) =>
      (tried[at] ?? []).map((from) => new Map([...hidden, [node, from]])),
    );
    let consumed = 0;
    const narrowed = open.map((range, at): WitnessRange => {
      const probes = tried[at] ?? [];
      const lastNeeded = isSame.slice(consumed, (consumed += probes.length)).lastIndexOf(false);
      return {
        node: range.node,
        needed: probes[lastNeeded] ?? range.needed,
        spare: probes[lastNeeded + 1] ?? range.spare,
      };
    });
    for (const { needed, spare } of narrowed) if (spare - needed === 1) witnesses.push(needed);
    open = narrowed.filter(({ needed, spare }) => spare - needed > 1);
  }
  return [...new Set(witnesses)].filter((event) => event > 0).sort((a, b) => a - b);
}

/**
 * Takes nodes whose events can each be hidden from the property without changing its violation, and greedily
 * finds a maximal set of them that can be hidden at the same time.
 */
function* hiddenTogether(
  spare: readonly NodeIndex[],
): Generator<readonly EventMask[], EventMask, readonly boolean[]> {
  let hidden: EventMask = new Map();
  let left = spare;
  while (left.length > 0) {
    const masks = left.map(
      (_, at) => new Map([...hidden, ...left.slice(0, at + 1).map((node) => [node, 0] as const)]),
    );
    const isSame = yield masks;
    const needed = isSame.indexOf(false);
    if (needed === -1) return masks.at(-1) ?? hidden;
    hidden = masks[needed - 1] ?? hidden;
    left = left.slice(needed + 1);
  }
  return hidden;
}

/** Returns at most `max` evenly spaced event numbers inside a range. */
function probesIn({ needed, spare }: WitnessRange, max: number): readonly number[] {
  const between = spare - needed - 1;
  const count = Math.min(max, between);
  return Array.from({ length: count }, (_, at) => needed + Math.ceil(((at + 1) * between) / count));
}

import type { StateFields, Subsystem } from '../../../../sim/index.ts';
import { pathName, scalarReads, valueAt } from '../../../../sim/primitives/values/watched-reads.ts';
import type { ReadState } from '../../../../sim/primitives/values/watched-reads.ts';

/** The maximum number of fields that are shown by their paths, because no part of the cluster has a label for them. */
const MAX_PATHS = 6;

type Part = Pick<Subsystem, 'state'>;

/**
 * Returns the first of the parts whose fields cover the most of what a property has read, with the remaining values as
 * further fields.
 */
export function partThatCovers<P extends Part>(parts: readonly [P, ...P[]], { state, paths }: ReadState): P {
  const candidates = parts.map((part) => {
    const shown = new Set(scalarReads(state, (watched) => part.state?.(watched, String)).map(pathName));
    return { part, missing: paths.filter((path) => !shown.has(pathName(path))) };
  });
  const { part, missing } = candidates.reduce((a, b) => (b.missing.length < a.missing.length ? b : a));
  // The last reads are the closest to the property's verdict.
  const valuesIn = (nodeState: unknown): StateFields =>
    Object.fromEntries(
      missing.slice(-MAX_PATHS).map((path) => [pathName(path), textOf(valueAt(nodeState, path))]),
    );
  const fields: Part['state'] = (nodeState, time) => {
    const own = part.state?.(nodeState, time);
    return own === undefined ? undefined : { ...valuesIn(nodeState), ...own };
  };
  return { ...part, state: fields };
}

/** Formats a value that was a scalar at the violation. Earlier, it can have been anything. */
function textOf(value: unknown): string {
  if (value === undefined || value === null) return 'none';
  return typeof value === 'string' ? value : JSON.stringify(value);
}

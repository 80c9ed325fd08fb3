import { createWorld } from '../../sim/index.ts';
import type { ProcessTypes, RunSpec } from '../../sim/index.ts';

/** The settings of a scenario can be ranges, so a property must fail to apply with all of these seeds. */
const SEEDS = Array.from({ length: 20 }, (_, at) => at + 1);

/**
 * Returns a note for each required property that the settings of a scenario rule out. Monitors say so when they are
 * created, so no event has to run.
 */
export function inapplicableNotes(
  required: readonly string[],
  specOf: (seed: number) => RunSpec<ProcessTypes>,
): readonly string[] {
  let notes = new Map(required.map((id) => [id, '']));
  for (const seed of SEEDS) {
    if (notes.size === 0) break;
    const { properties } = createWorld(specOf(seed)).result();
    const ruledOut = properties.filter(({ id, exemption }) => notes.has(id) && exemption !== undefined);
    notes = new Map(
      ruledOut.map(({ id, exemption = '' }) => [
        id,
        `note: ${id} is required, but does not apply with ${exemption}, so the runs cannot exercise it.`,
      ]),
    );
  }
  return [...notes.values()];
}

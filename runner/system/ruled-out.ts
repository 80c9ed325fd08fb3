import type { ProcessTypes, PropertyFamily, RunSpec } from '../../sim/index.ts';

const REASON = 'because your configuration rules it out';

/**
 * Leaves properties undecided, because the run has something that the user's files rule out. They are still checked, so
 * a violation fails.
 */
export function withRuledOut(
  spec: RunSpec<ProcessTypes>,
  ids: readonly string[] | undefined,
): RunSpec<ProcessTypes> {
  if (ids === undefined) return spec;
  const families = spec.families.map((family): PropertyFamily<ProcessTypes> => ({
    ...family,
    monitor(view, report, selected) {
      for (const { id } of family.properties)
        if (ids.includes(id) && selected.has(id)) report.undecided?.(id, REASON);
      return family.monitor(view, report, selected);
    },
  }));
  return { ...spec, families };
}

import { defineExcuse } from '../../sim/index.ts';
import type { ProcessTypes, PropertyFamily, RunSpec } from '../../sim/index.ts';

/** The run has a part, such as a cluster or a leader endpoint, that the configuration of the real system lacks. */
export const NOT_CONFIGURED = defineExcuse({
  effect: 'undecided',
  cause: 'because your configuration rules it out',
  remedy: 'To decide it, add to your configuration what the warnings about it name.',
});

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
        if (ids.includes(id) && selected.has(id)) report.excuse?.(id, NOT_CONFIGURED);
      return family.monitor(view, report, selected);
    },
  }));
  return { ...spec, families };
}

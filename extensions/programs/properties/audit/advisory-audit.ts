import type { ProcessTypes, PropertyFamily, ViolationDetail, Watch } from '../../../../sim/index.ts';
import { warning } from '../../../../sim/checks/property/obligations.ts';
import type { Audit } from '../../../../sim/runs/results/audit.ts';
import type { AuditedRun } from '../../../../sim/system/audit/audited-run.ts';
import { NO_LEAKS, evidentLeaks } from '../ready-made/no-leaks.ts';
import { NO_SERVER_ERRORS } from '../ready-made/no-server-errors.ts';

const HOW_TO_CHOOSE =
  'To fail such runs, give the system defaultProperties: true. To accept them, give it false.';

/**
 * Warns of what the default properties would find in a system that has properties of its own, and has not said whether it
 * wants both. It only observes, because their requests and waits would change what the system's own properties see.
 * `unendedOutage` does the same for `answersInTheEnd`.
 */
export function advisoryAudit({ system: { advisoryProperties } }: AuditedRun): Audit {
  const found = new Map<string, string>();
  const record = (id: string, { seen }: ViolationDetail): void => void found.set(id, found.get(id) ?? seen);
  const watches = advisoryProperties.flatMap((family): Watch<ProcessTypes>[] => {
    if (family.name === NO_SERVER_ERRORS) return [passively(family, record)];
    if (family.name !== NO_LEAKS) return [];
    return [(view) => ({ onEnd: () => evidentLeaks(view).forEach(([id, leak]) => record(id, leak)) })];
  });
  return {
    watches,
    results: () =>
      [...found].map(([id, seen]) =>
        warning(`the default property ${id}`, `would fail: ${seen}`, HOW_TO_CHOOSE),
      ),
  };
}

/** Runs a monitor without letting it affect the run. */
function passively(
  family: PropertyFamily<ProcessTypes>,
  violate: (id: string, violation: ViolationDetail) => void,
): Watch<ProcessTypes> {
  const ignore = (): void => {};
  const report = { violate, exercise: ignore, measure: ignore, share: ignore, wakeAt: ignore };
  return (view) => family.monitor(view, report, new Set(family.properties.map(({ id }) => id)));
}

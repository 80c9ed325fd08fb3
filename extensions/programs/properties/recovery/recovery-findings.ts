import { SLOW_RECOVERY, UNDECIDED } from '../../../../sim/index.ts';
import type { Finding, ProcessTypes, RunObserver, WorldView } from '../../../../sim/index.ts';

/** The warnings that the properties of each observed run have recorded. */
const recorded = new WeakMap<WorldView<ProcessTypes>, Finding[]>();

/** Records a property's warning. It replaces an earlier one of the same kind and key. */
export function recordFinding(view: WorldView<ProcessTypes>, finding: Finding): void {
  const findings = recorded.get(view) ?? [];
  const at = findings.findIndex(({ kind, key }) => kind === finding.kind && key === finding.key);
  findings[at < 0 ? findings.length : at] = finding;
}

/** Records that a property came true only because the run waited for it. `when` is the time that it took, and `seen` what was wrong at first. */
export function recordSlowRecovery(
  view: WorldView<ProcessTypes>,
  property: string,
  when: string,
  seen: string,
): void {
  const text = `${property} held only ${when}; before that: ${seen}`;
  recorded.get(view)?.push({ kind: SLOW_RECOVERY, key: property, subjects: [], text });
}

/** Warns of the properties that are undecided, took long to come true, or have tolerated a loss. */
export function recoveryFindings(): RunObserver<ProcessTypes> {
  const warnings: Finding[] = [];
  return {
    watches: [
      (view) => {
        recorded.set(view, warnings);
        return {};
      },
    ],
    findings({ properties }) {
      const open = properties.flatMap(({ id, undecided }) =>
        undecided === undefined
          ? []
          : { kind: UNDECIDED, subjects: [], text: `${id} is undecided: ${undecided}` },
      );
      return { findings: [...open, ...warnings] };
    },
  };
}

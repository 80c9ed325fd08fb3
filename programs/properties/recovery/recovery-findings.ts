import { UNDECIDED } from '../../../sim/index.ts';
import type { Finding, ProcessTypes, RunObserver, WorldView } from '../../../sim/index.ts';

/** The slow recoveries of each observed run. */
const slowRecoveries = new WeakMap<WorldView<ProcessTypes>, Finding[]>();

/** Records that a property came true only because the run waited for it. `seen` is what was wrong at first. */
export function recordSlowRecovery(
  view: WorldView<ProcessTypes>,
  property: string,
  waited: string,
  seen: string,
): void {
  const text = `${property} held only ${waited} into the recovery; before that: ${seen}`;
  slowRecoveries.get(view)?.push({ kind: 'slow-recovery', subjects: [], text });
}

/** Warns of the properties that are undecided, and of those that took long to come true. */
export function recoveryFindings(): RunObserver<ProcessTypes> {
  const slow: Finding[] = [];
  return {
    watches: [
      (view) => {
        slowRecoveries.set(view, slow);
        return {};
      },
    ],
    findings({ properties }) {
      const open = properties.flatMap(({ id, undecided }) =>
        undecided === undefined
          ? []
          : { kind: UNDECIDED, subjects: [], text: `${id} is undecided: ${undecided}` },
      );
      return { findings: [...open, ...slow] };
    },
  };
}

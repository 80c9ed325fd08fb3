import type { Finding, ProcessTypes, RunObserver } from '../../sim/index.ts';
import { isInvariantNote } from '../databases/shared/invariants.ts';
import type { UnavailableResult } from '../databases/shared/invariants.ts';

/**
 * Reports the database invariants whose query could not run at the end of the run, for example because of a
 * misspelled table.
 */
export function uncheckedInvariants(): RunObserver<ProcessTypes> {
  const unchecked = new Map<string, UnavailableResult & { readonly node: string }>();
  return {
    watches: [
      (view) => ({
        onNote(node, note) {
          if (!isInvariantNote(note)) return;
          if (note.unavailable === undefined) unchecked.delete(note.sentence);
          else unchecked.set(note.sentence, { ...note.unavailable, node: view.name(node) });
        },
      }),
    ],
    findings() {
      const findings = Array.from(unchecked, ([sentence, { node, message }]): Finding => ({
        kind: 'unchecked-invariant',
        subjects: [node],
        text: `the invariant '${sentence}' could not be checked: ${message}`,
      }));
      return findings.length === 0 ? {} : { findings };
    },
  };
}

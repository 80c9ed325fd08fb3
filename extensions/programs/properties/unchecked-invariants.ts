import { findingsObserver } from '../../../sim/runs/results/observers.ts';
import type { Finding, ProcessTypes, RunObserver } from '../../../sim/index.ts';
import { isInvariantNote } from '../databases/shared/invariants.ts';
import type { UnavailableResult } from '../databases/shared/invariants.ts';
import { failingQueries } from '../databases/shared/query-outcomes.ts';
import { programOf } from '../runtime/program-states.ts';
import type { RunningProgram } from '../runtime/running-program.ts';

/**
 * Reports the database invariants whose query could not run at the end of the run, for example because of a
 * misspelled table, and the other queries that have never succeeded.
 */
export function uncheckedInvariants(): RunObserver<ProcessTypes> {
  const unchecked = new Map<string, UnavailableResult>();
  let anyProgram: RunningProgram | undefined;
  return findingsObserver((view) => ({
    onEnd() {
      for (let node = 0; node < view.nodeCount; node += 1) anyProgram ??= programOf(view.state(node));
    },
    onNote(_node, note) {
      if (!isInvariantNote(note)) return;
      if (note.unavailable === undefined) unchecked.delete(note.sentence);
      else unchecked.set(note.sentence, note.unavailable);
    },
    found() {
      const findings = Array.from(unchecked, ([sentence, { message }]): Finding => ({
        kind: 'unchecked-invariant',
        text: `the invariant '${sentence}' could not be checked: ${message}`,
      }));
      for (const { purpose, node, problem } of anyProgram === undefined ? [] : failingQueries(anyProgram))
        findings.push({
          kind: 'failed-query',
          text: `the query for ${purpose} of ${node} never succeeded: ${problem}`,
        });
      return findings;
    },
  }));
}

import type { DecodedRun } from '../decoded-run.ts';
import { plainAt, valueAt } from '../decoded-state.ts';

/** The selected run and event. The page shows the state after that event. */
export interface Selection {
  readonly role: string;
  readonly event: number;
}

/**
 * Parses the selection from a URL fragment, such as `#event=135` or `#run=found&event=10464`. Returns null if
 * it names no existing event.
 */
export function selectionIn(hash: string, runs: ReadonlyMap<string, DecodedRun>): Selection | null {
  const fields = new URLSearchParams(hash.replace(/^#/, ''));
  const role = fields.get('run') ?? mainRole(runs);
  const event = Number(fields.get('event'));
  const run = runs.get(role);
  if (run === undefined || !Number.isInteger(event) || event < 1 || event > run.eventCount) return null;
  return { role, event };
}

/** Formats a selection as a URL fragment. */
export function hashOf({ role, event }: Selection, runs: ReadonlyMap<string, DecodedRun>): string {
  return role === mainRole(runs) ? `#event=${event}` : `#run=${role}&event=${event}`;
}

/** Returns the role of the run that explains the failure best: the shrunk run if there is one. */
export function mainRole(runs: ReadonlyMap<string, DecodedRun>): string {
  return runs.has('shrunk') ? 'shrunk' : 'found';
}

/** Returns the initial selection: the violation, or else the first fault after which a member is up, or else the end. */
export function startOf(runs: ReadonlyMap<string, DecodedRun>, role: string): Selection {
  const run = runs.get(role);
  if (run === undefined) return { role, event: 1 };
  const event = run.run.violation?.event ?? run.faults.find((fault) => isAnyUp(run, fault.event))?.event;
  return { role, event: Math.max(1, Math.min(event ?? Infinity, run.eventCount)) };
}

function isAnyUp({ nodes, states }: DecodedRun, event: number): boolean {
  return states.some(
    (state, node) => nodes[node]?.isMember === true && plainAt(valueAt(state, ['is']), event) === 'up',
  );
}

import type { DecodedRun } from '../decoded-run.ts';
import { EVENT_KINDS } from '../page-data.ts';
import { roleHistoryOf } from '../story.ts';

const START = EVENT_KINDS.indexOf('start');

/** The lanes of a timeline. Each node has its own, except that folded nodes share the last one. */
export interface Lanes {
  readonly count: number;
  /** The lane of each node, by node index. */
  readonly ofNode: readonly number[];
}

/**
 * Returns the nodes in whose lanes nothing happens: no role, fault or mark. Where no node has a role, the events are
 * all that there is to see, so a node keeps its lane unless it only starts.
 */
export function quietNodes(run: DecodedRun): readonly number[] {
  const all = [...run.nodes.keys()];
  const withRoles = all.filter((node) => roleHistoryOf(run, node) !== null);
  const active = new Set([
    ...withRoles,
    ...run.faultSpans.flatMap(({ nodes }) => nodes),
    ...run.marks.map(({ node }) => node),
    run.nodeOf[run.run.violation?.event ?? 0],
  ]);
  if (withRoles.length === 0) {
    for (let n = 1; n <= run.eventCount; n += 1)
      if (run.kinds[n] !== START) active.add(run.nodeOf[n]).add(run.fromOf[n]);
  }
  const quiet = all.filter((node) => !active.has(node));
  // Folding a single lane saves no space.
  return quiet.length < 2 || quiet.length === all.length ? [] : quiet;
}

/** Assigns the lanes, in the order of the nodes. */
export function lanesWith(run: DecodedRun, folded: readonly number[]): Lanes {
  const shown = [...run.nodes.keys()].filter((node) => !folded.includes(node));
  return {
    count: shown.length + Math.min(1, folded.length),
    ofNode: run.nodes.map((_, node) => (folded.includes(node) ? shown.length : shown.indexOf(node))),
  };
}

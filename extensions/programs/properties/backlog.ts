import { findingsObserver } from '../../../sim/runs/results/observers.ts';
import { SECOND } from '../../../sim/index.ts';
import type { Micros, ProcessTypes, RunObserver, WorldView } from '../../../sim/index.ts';
import { runningPrograms } from './running-nodes.ts';

/**
 * The period within which a server must have completed a request whose client had given up, for it to count
 * as still working off a backlog. In microseconds.
 */
export const PROGRESS_WINDOW: Micros = 10 * SECOND;

/** Returns the nodes that are still completing HTTP requests whose clients have given up. */
export function nodesWithBacklog(view: WorldView<ProcessTypes>, window = PROGRESS_WINDOW): readonly string[] {
  return runningPrograms(view)
    .filter(({ kernel, lateResponseAt }) => view.localClock(kernel.self) - lateResponseAt < window)
    .map(({ name }) => name);
}

/**
 * Reports a request backlog at the end of a run. It violates no property, but it makes the final requests
 * inconclusive.
 */
export function backlogs(): RunObserver<ProcessTypes> {
  let nodes: readonly string[] = [];
  return findingsObserver((view) => ({
    onEnd() {
      // The requests that a fault has held up are completed as the recovery begins, and are no backlog at its end.
      nodes = nodesWithBacklog(view, Math.min(PROGRESS_WINDOW, (view.now - view.recoveryFrom) / 2));
    },
    found() {
      const text = `${nodes.join(', ')} still had a backlog of requests when the run ended`;
      return nodes.length === 0 ? [] : [{ kind: 'backlog', text }];
    },
  }));
}

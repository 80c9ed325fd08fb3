import { rest, tick } from '../../platform/watchdog/heartbeat.ts';
import { stoppable } from '../../platform/watchdog/stoppable.ts';
import type { Runaway } from '../../platform/watchdog/stoppable.ts';
import { ENDLESS_LOOP, STEP_LIMIT_HINT } from '../../platform/watchdog/watchdog.ts';
import { aroundSteps } from '../../platform/watchdog/stoppable-steps.ts';
import { OUT_OF_MEMORY } from '../../sim/index.ts';
import type { NodeSpec, ProcessTypes, Violation } from '../../sim/index.ts';
import { CommandError } from '../host/command-error.ts';
import { formatFrame, stackInFiles } from '../host/stack-locations.ts';
import type { StackLocation, StackOf } from '../host/stack-locations.ts';

const MAX_REPORTED_FRAMES = 3;

/** Maps the frames of the system that was built last. Runs in one thread do not overlap. */
let ownStackOf: StackOf = () => [];

/** Sets how the frames of an endless loop are mapped to the source files of a user's system. */
export function locateLoopsWith(stackOf: StackOf): void {
  ownStackOf = stackOf;
}

/**
 * Wraps the nodes of a search, so that `watch` can stop their steps. A search cannot go on after that.
 *
 * @throws {CommandError} of kind `system` from `watch`, if a step never returns
 */
export function stoppableSearch<N extends NodeSpec<ProcessTypes>>(
  plain: readonly N[],
): { readonly nodes: readonly N[]; readonly watch: <R>(work: () => R) => R } {
  let stepping: string | null = null;
  const nodes = plain.map((node) => ({
    ...node,
    process: aroundSteps(node.process, (step) => {
      tick();
      stepping = node.name;
      try {
        return step();
      } finally {
        stepping = null;
        rest();
      }
    }),
  }));
  const watch = <R>(work: () => R): R => {
    const ended = stoppable(work, () => stepping !== null);
    if ('result' in ended) return ended.result;
    throw endlessCode(`a step of ${stepping}`, ended);
  };
  return { nodes, watch };
}

/** Whether a violation comes from a step that was stopped. Executing that step outside of a run would hang. */
export function isRunaway({ cause }: Violation): boolean {
  return cause === ENDLESS_LOOP || cause === OUT_OF_MEMORY;
}

/** The error for code that never returns, and whose run cannot go on to report that. */
export function endlessCode(what: string, runaway: Runaway): CommandError {
  const [place] = locationsOf(runaway);
  const problem = runaway.exceeded === 'time' ? 'never returns' : 'exhausts the memory';
  return new CommandError('system', `${what} ${problem}`, {
    ...(place && { position: place.position }),
    notes: [STEP_LIMIT_HINT],
  });
}

/** Formats the frames of a loop as places in the user's source files. */
export function locateLoop(runaway: Runaway): readonly string[] {
  return locationsOf(runaway).map((location) => `at ${formatFrame(location)}`);
}

function locationsOf({ frames }: Runaway): readonly StackLocation[] {
  const error = Object.assign(new Error('stopped'), { stack: ['Error: stopped', ...frames].join('\n') });
  const own = ownStackOf(error);
  return (own.length > 0 ? own : stackInFiles(error)).slice(0, MAX_REPORTED_FRAMES);
}

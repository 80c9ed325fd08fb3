import { OUT_OF_MEMORY, RunawayError, isSettling, withProcesses } from '../../sim/index.ts';
import type { Process, ProcessTypes, RunSpec } from '../../sim/index.ts';
import { tick } from './heartbeat.ts';
import { stoppable } from './stoppable.ts';
import type { Runaway } from './stoppable.ts';
import { ENDLESS_LOOP, STEP_LIMIT_HINT } from './watchdog.ts';

/**
 * Makes each step of a pure process stoppable by itself, if the run also has programs. Their steps are stopped in another
 * way, so the events of such a run cannot share one boundary. `locate` formats the frames of a loop.
 */
export function withStoppableSteps<T extends ProcessTypes>(
  spec: RunSpec<T>,
  locate = (runaway: Runaway): readonly string[] => runaway.frames.slice(0, 1).map((frame) => frame.trim()),
): RunSpec<T> {
  const { system } = spec;
  if (!system.nodes.some(({ process }) => isSettling(process))) return spec;
  const alone = (step: () => T['State']): T['State'] => {
    const ended = stoppable(
      () => (tick(), step()),
      () => true,
    );
    if ('result' in ended) return ended.result;
    throw runawayError(ended, locate(ended));
  };
  const nodes = system.nodes.map((node) =>
    isSettling(node.process) ? node : withProcesses(node, (process) => aroundSteps(process, alone)),
  );
  return { ...spec, system: { ...system, nodes } };
}

/** Wraps each step of a process. */
export function aroundSteps<T extends ProcessTypes>(
  process: Process<T>,
  around: (step: () => T['State']) => T['State'],
): Process<T> {
  return {
    timers: process.timers,
    start: (...input) => around(() => process.start(...input)),
    step: (state, input, now, out) => around(() => process.step(state, input, now, out)),
  };
}

/** The error with which a stopped step violates `no-crash`. `lines` are the places of its loop. */
export function runawayError(runaway: Runaway, lines: readonly string[]): RunawayError {
  // The line within the loop differs between executions, so it is a clue, which a replay does not compare.
  const clues = lines.length === 0 ? [] : [{ label: 'running', lines }];
  return runaway.exceeded === 'time'
    ? new RunawayError('A step never returns.', {
        cause: ENDLESS_LOOP,
        clues,
        expected: 'the code finishes handling each event',
        seen: 'it was stopped at the limit of CPU time for one step',
        remedy: STEP_LIMIT_HINT,
      })
    : new RunawayError('A step exhausts the memory.', {
        cause: OUT_OF_MEMORY,
        clues,
        expected: 'a step keeps less than 1 GB',
        seen: 'it was stopped while allocating more',
        remedy: 'Look for a loop that never ends.',
      });
}

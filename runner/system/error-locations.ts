import { readFileSync } from 'node:fs';
import { ImpureProcessError, LocatedError, isSettling, withProcesses } from '../../sim/index.ts';
import type { Process, ProcessTypes, RunSpec } from '../../sim/index.ts';
import { formatFrame } from '../host/stack-locations.ts';
import type { StackOf } from '../host/stack-locations.ts';
import { locateLoopsWith } from '../run/endless-steps.ts';
import { invariantGuard } from './invariant-guard.ts';

/** The maximum number of stack frames that a message names, starting with the innermost. */
const MAX_LOCATIONS = 4;

/** Wraps the processes of a run so that their errors include the source location, as do the impure calls of invariants. */
export function withErrorLocations<T extends ProcessTypes>(spec: RunSpec<T>, stackOf: StackOf): RunSpec<T> {
  const { system } = spec;
  locateLoopsWith(stackOf);
  const nodes = system.nodes.map((node) =>
    isSettling(node.process) ? node : withProcesses(node, (process) => locatedProcess(process, stackOf)),
  );
  return { ...spec, system: { ...system, nodes, invariantGuard: invariantGuard(stackOf) } };
}

function locatedProcess<T extends ProcessTypes>(process: Process<T>, stackOf: StackOf): Process<T> {
  const withLocation = (error: unknown): unknown => {
    if (!(error instanceof Error) || error instanceof ImpureProcessError) return error;
    const stack = stackOf(error);
    const [innermost] = stack;
    if (innermost === undefined) return error;
    const source = readFileSync(innermost.path, 'utf8');
    const frames = stack.map(formatFrame);
    const places = frames.slice(0, MAX_LOCATIONS).join(', called by ');
    return new LocatedError(places, error, undefined, source, frames.length > MAX_LOCATIONS ? frames : []);
  };
  return {
    timers: process.timers,
    start(...input) {
      try {
        return process.start(...input);
      } catch (error) {
        throw withLocation(error);
      }
    },
    step(state, input, now, out) {
      try {
        return process.step(state, input, now, out);
      } catch (error) {
        throw withLocation(error);
      }
    },
  };
}

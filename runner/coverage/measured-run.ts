import { isSettling, withProcesses } from '../../sim/index.ts';
import type { Process, ProcessTypes, RunSpec } from '../../sim/index.ts';
import type { Probes } from './probes.ts';
import { aroundSteps } from '../../platform/watchdog/stoppable-steps.ts';

/** Wraps the processes of a run, so that the probes can tell their steps from all other code. */
export function withMeasuredSteps<T extends ProcessTypes>(spec: RunSpec<T>, probes: Probes): RunSpec<T> {
  const measured = (process: Process<T>): Process<T> => aroundSteps(process, (step) => probes.inStep(step));
  const nodes = spec.system.nodes.map((node) =>
    isSettling(node.process) ? node : withProcesses(node, measured),
  );
  return { ...spec, system: { ...spec.system, nodes } };
}

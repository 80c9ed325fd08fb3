import { createWorld } from '../../../sim/index.ts';
import type { DefinedSystem, RunFindings, RunResult, SystemInput } from '../../../sim/index.ts';
import { loadPrograms } from './load-programs.ts';
import { withNeutralLocale } from '../../../platform/locale/neutral-locale.ts';
import { runToEnd } from './settle.ts';
import { withStoppableSteps } from '../../../platform/watchdog/stoppable-steps.ts';
import { WHOLE_DEFINITION } from '../../../sim/checks/property/obligations.ts';
import { allObservers } from '../../../sim/runs/results/observers.ts';
import { withTestedSuspicions } from '../../../platform/programs/control-run.ts';
import { ASSERTIONS_HOLD } from '../properties/assertions.ts';
import { programObserver } from '../properties/program-observer.ts';
import { PROGRAMS_RESTART } from '../properties/programs-restart.ts';
import { judged } from './judged-run.ts';
import type { JudgedResult } from './judged-run.ts';

/**
 * Runs a system with one seed. Unlike the synchronous `run`, it supports programs, and says whether the result
 * is complete.
 *
 * ```ts
 * const { violation } = await runSystem(lockService, 42);
 * ```
 */
export function runSystem(system: DefinedSystem, seed: number | string): Promise<JudgedResult> {
  return withNeutralLocale(async () => {
    await loadPrograms(system);
    const input = system.generate(seed);
    const run = await withTestedSuspicions(await observedRun(system, input), (control) =>
      observedRun(system, control(input, system)),
    );
    // Without a verdict of its own, this would look like any other pass.
    if (run.result.neverStarted !== undefined)
      console.warn(`runSystem: ${run.result.neverStarted} never started, so seed ${seed} has tested nothing`);
    return judged(run, requiredOf(system));
  });
}

async function observedRun(
  system: DefinedSystem,
  input: SystemInput,
): Promise<RunFindings & { result: RunResult }> {
  const hasPrograms = system.programs !== undefined;
  const audit = system.audit?.(input, WHOLE_DEFINITION);
  const observer = allObservers([...(hasPrograms ? [programObserver()] : []), ...(audit ? [audit] : [])]);
  // Only state machines are checked for mutations, and not those of a built-in cluster.
  const spec = withStoppableSteps(system.build(input, hasPrograms || system.form !== undefined));
  const world = createWorld({ ...spec, watch: [spec.watch ?? [], observer.watches].flat() });
  await runToEnd(world);
  const result = world.result();
  return { ...observer.findings(result), result };
}

/** A system with a scenario format of its own has properties that no single seed reaches. */
function requiredOf({ form, properties }: DefinedSystem): readonly string[] {
  const ids = form === undefined ? properties.map(({ id }) => id) : [];
  return ids.filter((id) => id !== ASSERTIONS_HOLD && id !== PROGRAMS_RESTART);
}

import { createWorld } from '../../sim/index.ts';
import type { DefinedSystem, RunResult } from '../../sim/index.ts';
import { loadPrograms } from './load-programs.ts';
import { withNeutralLocale } from '../node/globals/neutral-locale.ts';
import { runToEnd } from './settle.ts';
import { withStoppableSteps } from './watchdog/stoppable-steps.ts';

/**
 * Runs a system with one seed. Unlike the synchronous `run`, it supports programs.
 *
 * ```ts
 * const { violation } = await runSystem(lockService, 42);
 * ```
 */
export function runSystem(system: DefinedSystem, seed: number | string): Promise<RunResult> {
  return withNeutralLocale(async () => {
    await loadPrograms(system);
    const world = createWorld(withStoppableSteps(system.build(system.generate(seed), true)));
    await runToEnd(world);
    return world.result();
  });
}

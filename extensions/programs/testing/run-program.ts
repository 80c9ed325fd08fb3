import { SECOND, createWorld } from '../../../sim/index.ts';
import type { DefinedSystem, ProcessTypes, RunResult, TimedFault, WorldView } from '../../../sim/index.ts';
import { loadPrograms } from '../runtime/load-programs.ts';
import { runToEnd } from '../runtime/settle.ts';

/** Runs a system with only the given faults, and returns the result and a view of the final world. */
export async function runProgram(
  system: DefinedSystem,
  seed: number,
  faults: readonly TimedFault[] = [],
  chaos = 30 * SECOND,
): Promise<{ result: RunResult; view: WorldView<ProcessTypes> }> {
  await loadPrograms(system);
  const input = system.generate(seed, chaos);
  const world = createWorld(system.build({ ...input, plan: { ...input.plan, faults } }));
  await runToEnd(world);
  return { result: world.result(), view: world.view };
}

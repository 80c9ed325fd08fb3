import { join } from 'node:path';
import { createWorld } from '../../../sim/index.ts';
import type { DefinedSystem, FaultPlan, RunFindings, RunResult, RunSpan } from '../../../sim/index.ts';
import { programObserver } from '../properties/program-observer.ts';
import { loadPrograms } from '../runtime/load-programs.ts';
import type { ProgramProcess } from '../../../platform/programs/loadable-process.ts';
import { program } from '../runtime/program.ts';
import type { ProgramOptions } from '../runtime/program-options.ts';
import { runToEnd } from '../runtime/settle.ts';
import { temporaryProject } from '../../../platform/testing/temporary-project.ts';

/** Creates a program with this text as its ES module, in a folder that lasts for the current test. */
export function programWith(text: string, options: ProgramOptions = {}): ProgramProcess {
  return program(join(temporaryProject({ 'app.mjs': text }), 'app.mjs'), options);
}

/**
 * Runs a system with the observers that the command line uses. The options replace parts of the generated
 * input; the seed defaults to 1.
 */
export async function observedRun(
  system: DefinedSystem,
  { seed = 1, span, ...plan }: Partial<FaultPlan> & { readonly seed?: number; readonly span?: RunSpan } = {},
): Promise<RunResult & RunFindings & { readonly responses: readonly unknown[] }> {
  await loadPrograms(system);
  const input = system.generate(seed, span?.chaos);
  const observer = programObserver();
  const responses: unknown[] = [];
  const spec = system.build({ ...input, ...(span && { span }), plan: { ...input.plan, ...plan } }, true);
  const world = createWorld({
    ...spec,
    watch: [...observer.watches, () => ({ onRespond: (_node, _id, body) => void responses.push(body) })],
  });
  await runToEnd(world);
  const result = world.result();
  return { ...result, ...observer.findings(result), responses };
}

import { COMMAND } from '../../reports/index.ts';
import { closestMatch } from '../../sim/primitives/values/closest-match.ts';
import { CommandError } from '../host/command-error.ts';
import type { Host } from '../host/host.ts';
import type { Mutant } from './mutant-catalogue.ts';
import type { RunOptions } from './run-request.ts';
import type { OpenTrace, SimulationBackend } from './simulation-backend.ts';

/**
 * Returns the mutants with the given ids, or all of them if `ids` is null.
 *
 * @throws {CommandError} of kind `usage` if an id is unknown, or if there are no mutants, as in an
 *   installed package
 */
export function expectMutants<M extends Pick<Mutant, 'id'>>(
  ids: readonly string[] | null,
  option: string,
  all: readonly M[],
): readonly M[] {
  if (all.length === 0) {
    throw new CommandError('usage', `${option}: there are no mutants here`, {
      notes: [
        'Your own system names their folder in knownBugs.',
        "Those of Lockstep's own cluster change its sources, which an installed package does not have: clone the repository.",
      ],
    });
  }
  if (ids === null) return all;
  return ids.map((id) => {
    const known = all.find((mutant) => mutant.id === id);
    if (known !== undefined) return known;
    const nearest = closestMatch(
      id,
      all.map((mutant) => mutant.id),
    );
    const hint = nearest === null ? `see ${COMMAND} list mutants` : `did you mean ${nearest}?`;
    throw new CommandError('usage', `${option}: there is no mutant '${id}'; ${hint}`);
  });
}

/**
 * Opens the trace of a request, with the mutant that it names.
 *
 * @throws {CommandError} as {@link SimulationBackend.openTrace} does, or if the bug is not in the code
 */
export async function openTrace(
  { file, mutant }: { readonly file: string; readonly mutant: string | null },
  yieldNow: () => Promise<void>,
  host: Host,
  backend: Pick<SimulationBackend, 'openTrace' | 'mutants'>,
): Promise<OpenTrace> {
  const trace = await backend.openTrace(file, yieldNow, mutant);
  if (trace.mutant === undefined) expectBundledWith(mutant, host, backend);
  return trace;
}

/**
 * Checks that this program was bundled with the requested mutant. The bundle is built before the options
 * are parsed.
 *
 * @throws {CommandError} of kind `usage` if there is no such bug, or `internal` if the bundle does not
 *   contain it
 */
export function expectBundledWith(
  id: string | null,
  { mutant }: Host,
  backend: Pick<SimulationBackend, 'mutants'>,
): void {
  if (id === null) return;
  expectMutants([id], '--mutant', backend.mutants());
  if (mutant !== id) {
    throw new CommandError(
      'internal',
      `this program was built ${mutant === null ? 'without a mutant' : `with the mutant ${mutant}`}, not with ${id}`,
    );
  }
}

/**
 * Returns the backend of the system that a request names, and a host that says which mutant its code has.
 *
 * @throws {CommandError} if the system cannot be loaded, or the mutant does not exist
 */
export async function openSystemOf<H extends Host>(
  {
    scenario,
    mutant,
    upgradeFrom,
    coverage,
  }: Pick<RunOptions, 'scenario' | 'mutant' | 'upgradeFrom' | 'coverage'>,
  host: H,
  builtIn: SimulationBackend,
): Promise<{ readonly backend: SimulationBackend; readonly host: H }> {
  const backend = await builtIn.backendFor(scenario, mutant, upgradeFrom, coverage);
  if (backend !== builtIn && mutant !== null) return { backend, host: { ...host, mutant } };
  expectBundledWith(mutant, host, builtIn);
  return { backend, host };
}

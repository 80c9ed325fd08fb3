import { isProgram } from '../../platform/programs/loadable-process.ts';
import type { DefinedSystem } from '../../sim/index.ts';
import type { Release } from './release.ts';
import { upgradeError } from './repository.ts';

/**
 * Returns a note that lists which programs start with the release and which do not. Without it, a moved file
 * would go unnoticed.
 *
 * @throws {CommandError} if no program starts with the release
 */
export function describeUpgradedNodes(
  system: DefinedSystem,
  { ref, name: from, hasProgram }: Release,
): string {
  if (!hasProgram)
    throw upgradeError(`${ref} has none of the programs that are to be upgraded`, [
      "Each is looked up at its current path. One that has moved needs both: program('./old.ts', { next: './new.ts' })",
    ]);
  const { nodes } = system.build(system.generate(0), true).system;
  const named = (change: 'upgrade' | null): string =>
    nodes
      .filter(
        ({ process }) => isProgram(process) && process.takesCalls === true && process.change?.() === change,
      )
      .map(({ name }) => name)
      .join(', ');
  const others = named(null) === '' ? '' : `; with the current code throughout: ${named(null)}`;
  return `upgraded from ${from}: ${named('upgrade')}${others}`;
}

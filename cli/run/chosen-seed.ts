import type { Seed } from '../../reports/index.ts';
import type { RunRequest } from '../options/command-request.ts';
import type { Host } from '../host.ts';
import type { Show } from '../output/show.ts';
import type { OpenScenario } from '../simulation-backend.ts';

/** The seed of a run: the one that was given, otherwise the scenario's own, otherwise a drawn one, which is told. */
export function chosenSeed(
  { seed }: Pick<RunRequest, 'seed'>,
  { seeds = [] }: Pick<OpenScenario, 'seeds'>,
  show: Show,
  host: Pick<Host, 'drawSeed'>,
): Seed {
  const own = seed ?? (seeds.length === 1 ? seeds[0] : undefined);
  if (own !== undefined) return own;
  const drawn = host.drawSeed();
  show.aside(`seed ${drawn} (random)`);
  return drawn;
}

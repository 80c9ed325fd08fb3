import type { Seed } from '../../reports/index.ts';
import type { RunRequest } from '../backend/run-request.ts';
import type { OpenScenario } from '../backend/simulation-backend.ts';
import type { Host } from '../host/host.ts';

/**
 * Returns the seed of a run: the given one, or else the scenario's own, or else a random one, which is
 * reported to the user.
 */
export function chooseSeed(
  { seed }: Pick<RunRequest, 'seed'>,
  { seeds = [] }: Pick<OpenScenario, 'seeds'>,
  host: Pick<Host, 'drawSeed' | 'progress'>,
): Seed {
  const own = seed ?? (seeds.length === 1 ? seeds[0] : undefined);
  if (own !== undefined) return own;
  const drawn = host.drawSeed();
  host.progress.seedDrawn(drawn);
  return drawn;
}

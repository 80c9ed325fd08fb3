import { it } from 'vitest';
import { storedFailure } from '../../known-bugs/testing/stored-scenario.ts';
import { expectWholeScreen, sampledBugs } from './testing/shrunk-screen.ts';

it.each(
  new Set([...(await sampledBugs('chaos', 22)), ...(await sampledBugs('swarm', 18))]).values().toArray(),
)('the first screen of %s has its whole scenario, in at most 40 lines', (bug) => {
  const { scenario, seeds } = storedFailure(bug);

  expectWholeScreen(['--scenario', scenario, '--seeds', seeds, '--mutant', bug]);
});

import { it } from 'vitest';
import { expectWholeScreen, sampledBugs } from './testing/shrunk-screen.ts';

it.each(await sampledBugs('swarm', 18))(
  'the first screen of %s has its whole scenario, in at most 40 lines',
  { timeout: 600_000 },
  (bug) => {
    expectWholeScreen(['--scenario', 'swarm', '--mutant', bug, '--seeds', '1..1000']);
  },
);

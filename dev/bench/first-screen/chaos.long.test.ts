import { it } from 'vitest';
import { expectWholeScreen, sampledBugs } from './testing/shrunk-screen.ts';

it.each(await sampledBugs('chaos', 22))(
  'the first screen of %s has its whole scenario, in at most 40 lines',
  { timeout: 600_000 },
  (bug) => {
    expectWholeScreen(['--scenario', 'chaos', '--mutant', bug, '--seeds', '1..1000']);
  },
);

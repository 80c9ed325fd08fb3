import { execFileSync } from 'node:child_process';
import { cpSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { runSystem } from 'lockstep';
import type { DefinedSystem } from 'lockstep';
import { afterAll, expect, it } from 'vitest';
import { raftStore } from '../../examples/hashicorp-raft/system.ts';

const STORE = join(import.meta.dirname, '../../examples/hashicorp-raft/store');
const LIBRARY = 'github.com/hashicorp/raft';

/** Any change of the scheduler or of the plans gives the seeds other runs, so none is fixed here. */
const MAX_SEED = 300;

/** The rows of the table in `dev/go-bugs/README.md`. A symptom is matched against the whole violation, as JSON. */
const BUGS = [
  {
    name: 'issue 398',
    version: '1.1.2',
    fixed: '1.2.0',
    symptom: /although it is a learner.*gets 'stepDown'[^"]*"\]/,
  },
  { name: 'issue 483', version: '1.3.2', fixed: '1.3.3', symptom: /although it is a learner/ },
  {
    name: 'issue 493',
    version: '1.3.6',
    fixed: '1.3.7',
    symptom: /last response is 503 leadership transfer in progress/,
  },
  {
    name: 'issue 524',
    version: '1.3.10',
    fixed: '1.3.11',
    symptom: /loses one leader after another.*gets 'demote/,
  },
  {
    name: 'issue 697',
    version: '1.7.3',
    symptom: /(raft\d) does not catch up.*\1: follower in term (\d+);[^"]* of term (?!\2;)/,
  },
  {
    name: 'no leader',
    version: '1.7.3',
    symptom: /All voters are connected.*disagree about the configuration/,
  },
];

const copies = mkdtempSync(join(tmpdir(), 'lockstep-raft-versions-'));
afterAll(() => rmSync(copies, { recursive: true }));

/** Returns the example with a version of the library. */
function storeOn(version: string): DefinedSystem {
  const folder = join(copies, version);
  cpSync(STORE, folder, { recursive: true });
  execFileSync('go', ['mod', 'edit', `-replace=${LIBRARY}=${LIBRARY}@v${version}`], { cwd: folder });
  execFileSync('go', ['list', '-mod=mod', '-deps', '.'], { cwd: folder });
  return raftStore({ fastPath: true, folder });
}

it.for(BUGS)(
  'a seed finds $name in $version, and not in a fixed version',
  { timeout: 1_200_000 },
  async ({ version, fixed, symptom }, { annotate }) => {
    const shows = async (system: DefinedSystem, seed: number): Promise<boolean> =>
      symptom.test(JSON.stringify((await runSystem(system, seed)).violation));
    const faulty = storeOn(version);
    let seed = 1;
    while (seed <= MAX_SEED && !(await shows(faulty, seed))) seed += 1;
    await annotate(`${version}: seed ${seed}`);

    expect(seed).toBeLessThanOrEqual(MAX_SEED);
    expect(fixed !== undefined && (await shows(storeOn(fixed), seed))).toBe(false);
  },
);

import { readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { describe, expect, it } from 'vitest';
import { generateRun } from '../../runs/generate/generate-run.ts';
import type { GeneratedRun } from '../../runs/generate/generated-run.ts';
import { openScenario } from '../../runs/generate/testing/open-scenario.ts';
import { withBug } from '../../mutants/testing/with-bug.ts';

/** The first bug of each property only corrupts what a controller prints or returns. */
const BUGS = {
  'one-leader-per-term': ['candidate-listed-as-leader', 'half-is-a-majority', 'refused-vote-counted'],
  'converges-in-3s': [
    'everyone-listed-online',
    'offline-rows-omitted',
    'delay-overestimated',
    'late-heartbeats-raise-timeout',
    'static-heartbeat-15s',
  ],
  'warns-when-leaderless': [
    'warning-printed-as-info',
    'leaderless-warns-early',
    'leaderless-never-rearms',
    'leaderless-flap-silences',
  ],
  'join-rejects-initialised': [
    'refused-join-reported-as-joined',
    'join-ignores-initialised',
    'join-takes-foreign-node',
    'join-repeat-ignores-suffrage',
    'founder-grants-reservation',
  ],
};

const ENTRY = {
  resolveDir: fileURLToPath(new URL('../../', import.meta.url)),
  contents: `
    import { run } from '../sim/index.ts';
    import { prepare } from './system/prepare.ts';
    export const violated = (generated, id) => run(prepare(generated, [id])).violation?.property;`,
};

const LAST_SEED = 100;

describe.each(Object.entries(BUGS))('%s, selected alone', (property, bugs) => {
  it.each(bugs)('fails for the known bug %s', async (bug) => {
    const file = new URL(`../../mutants/${bug}.json`, import.meta.url);
    const { scenario: name } = JSON.parse(readFileSync(file, 'utf8')) as { readonly scenario: string };
    const { violated } = (await withBug(bug, ENTRY)) as {
      readonly violated: (generated: GeneratedRun, id: string) => string | undefined;
    };
    const scenario = openScenario(name.replace(/^\.\/scenarios\/(.+)\.yaml$/, '$1'));
    let seed = 1;
    while (seed <= LAST_SEED && violated(generateRun(scenario, seed), property) !== property) seed += 1;
    expect(seed).toBeLessThanOrEqual(LAST_SEED);
  });
});

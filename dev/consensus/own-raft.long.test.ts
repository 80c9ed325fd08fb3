import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { Sandbox } from '../../cli/testing/sandbox.ts';
import cluster from '../../examples/raft-cluster.ts';
import { createBackend } from '../../runner/create-backend.ts';
import { run } from '../../sim/index.ts';
import { example } from '../documents/testing/readme.ts';
import { clusterWithBug } from './testing/cluster-with-bug.ts';

const SEEDS = Array.from({ length: 500 }, (_, index) => index + 1);

/** Known bugs of membership changes and transfers. */
const BUGS = [
  'config-not-rolled-back',
  'learner-campaigns',
  'learner-chosen-as-successor',
  'newcomers-never-vote',
  'no-candidacy-while-changing',
  'single-change-without-own-term-commit',
  'snapshot-loses-config',
  'transfer-flag-stuck',
  'two-changes-in-flight',
  'unaware-voter-refuses',
];

const firstFailure = (system: typeof cluster) =>
  SEEDS.find((seed) => run(system.build(system.generate(seed), true)).violation !== null);

it('our Raft passes 500 seeds through its declaration', () => {
  expect(firstFailure(cluster)).toBeUndefined();
});

it('the same seeds find at least eight of ten known bugs', { timeout: 1_200_000 }, async () => {
  const missed: string[] = [];
  for (const bug of BUGS) if (firstFailure(await clusterWithBug(bug)) === undefined) missed.push(bug);

  expect(missed.length, missed.join(', ')).toBeLessThanOrEqual(2);
});

it('a failure shrinks to a scenario with the operation and the step that it needs', async () => {
  const sandbox = new Sandbox();
  onTestFinished(() => sandbox.remove());
  const scenario = `name: broken
summary: a promotion has no effect
system: ./broken.ts
seed: 1
duration: 20s
recovery: 1s
operations: [{ at: 12s, stepDown: '@leader' }, { at: 15s, addLearner: '@spare' }]
acceptance: [transfer, promote]
`;
  writeFileSync(join(sandbox.directory, 'broken.yaml'), scenario);
  writeFileSync(
    join(sandbox.directory, 'broken.ts'),
    example('raft-cluster.ts').replace("kind: 'promote'", "kind: 'demote'"),
  );

  expect(await sandbox.run(createBackend(sandbox.host()), '--scenario', './broken.yaml', '--jobs', '1')).toBe(
    1,
  );
  expect(readFileSync(join(sandbox.directory, 'reports/out/broken-1/scenario.yaml'), 'utf8')).toMatch(
    /^operations:\n.*addLearner.*\nacceptance: \[ promote \]/m,
  );
});

import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { withBug } from '../../mutants/testing/with-bug.ts';
import {
  checkDeployment,
  deployments,
  limitOf,
  runOfDeployment,
  runWithCrashes,
} from './testing/drawn-deployments.ts';
import type { DrawnDeployment } from './testing/drawn-deployments.ts';

const FAULTS = `duration: 80s
chaos:
  every: 4s..20s
  lasts: 500ms..20s
  kinds: { isolate: 2, partition: 2, cut: 4, flap: 1, clog: 2, slow: 2, lossy: 1, crash: 3, pause: 2, diskSlow: 1, transfer: 1 }`;

const forAll = (check: (deployment: DrawnDeployment) => void) =>
  fc.assert(
    fc.property(deployments, (deployment) => void check(deployment)),
    { seed: 1, numRuns: 300, endOnFailure: true },
  );

it('the correct controller passes long crashes in every deployment', () =>
  forAll((deployment) => expect(checkDeployment(runWithCrashes(deployment, 2)).violation).toBeNull()));

it('the correct controller passes random faults in every deployment', () =>
  forAll((deployment) => expect(checkDeployment(runOfDeployment(deployment, FAULTS)).violation).toBeNull()));

it('a controller whose timeout is twice the limit fails in every deployment', () =>
  forAll((deployment) => {
    const run = runWithCrashes(deployment, 2);
    expect(checkDeployment(run, 2 * limitOf(run)).violation?.property).toBe('converges-in-3s');
  }));

it('a controller that lists everyone as online fails in every deployment', async () => {
  const contents = `export { checkDeployment } from './testing/drawn-deployments.ts';`;
  const patched = (await withBug('everyone-listed-online', {
    contents,
    resolveDir: import.meta.dirname,
  })) as { checkDeployment: typeof checkDeployment };
  await forAll((deployment) =>
    expect(patched.checkDeployment(runWithCrashes(deployment, 2)).violation?.property).toBe(
      'converges-in-3s',
    ),
  );
});

import { expect, it, onTestFinished } from 'vitest';
import { FakeBackend, resultOf } from '../testing/fake-backend.ts';
import { Sandbox } from '../testing/sandbox.ts';

it("a campaign's progress counts the failures of exactly the runs that it counts", async () => {
  const [sandbox, backend] = [new Sandbox(), new FakeBackend()];
  onTestFinished(() => sandbox.remove());
  backend.outcome = (seed) => resultOf(seed, true);
  // Each update is due for a line of the log.
  sandbox.tickMs = 30_000;
  await sandbox.run(backend, '--seeds', '1..3', '--no-shrink');
  expect(sandbox.stderr.match(/^\d of 3 runs|\d failures?/gm)).toEqual([
    '1 of 3 runs',
    '1 failure',
    '2 of 3 runs',
    '2 failures',
    '3 of 3 runs',
    '3 failures',
  ]);
});

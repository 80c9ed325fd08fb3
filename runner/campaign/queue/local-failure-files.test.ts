import { expect, it } from 'vitest';
import { FakeBackend, resultOf } from '../../../cli/testing/fake-backend.ts';
import { CommandError } from '../../host/command-error.ts';
import { CAMPAIGN, temporarySandbox } from '../../testing/scripted-campaign.ts';
import { withFailureFiles } from './local-failure-files.ts';

const { violation, events } = resultOf(1, true);

/** Whether each failure gets new files. The run with the number `stopsAt` throws `error`. */
async function written(changes: object[], stopsAt = 0, error = new CommandError('interrupted', 'stopped')) {
  const backend = new FakeBackend();
  backend.outcome = (seed) => {
    if (backend.runs.length === stopsAt) throw error;
    return resultOf(seed, true);
  };
  const before = changes.map((change, seed) => ({ seed, violation, events, files: {}, ...change }));
  const setup = {
    scenario: 'chaos',
    changes: CAMPAIGN,
    digest: backend.scenarioDigest,
    out: 'out',
    rerun: [],
  };
  const interrupt = { pressed: () => false, yieldNow: () => Promise.resolve() };
  const host = temporarySandbox().host();
  const { failures } = await withFailureFiles(
    { failures: before } as never,
    setup,
    host,
    backend,
    interrupt as never,
  );
  return failures.map(({ files }, at) => files !== before[at]?.files);
}

it('writes the missing files of the first five failures, and of the first one of another kind', async () => {
  const done = { files: { trace: 'trace.jsonl' } };
  const other = { violation: { ...violation, pattern: 'another kind' } };
  expect(await written([done, done, done, { seed: 'text' }, {}, {}, other, other])).toEqual([
    false,
    false,
    false,
    false,
    true,
    false,
    true,
    false,
  ]);
});

it.each([1, 2])('keeps a failure if its run %i is interrupted, and passes on other errors', async (run) => {
  expect(await written([{}], run)).toEqual([false]);
  await expect(written([{}], run, new CommandError('system', 'broken'))).rejects.toThrow('broken');
});

import { expect, it } from 'vitest';
import { searchForMutant } from './mutant-search.ts';

const failures = ['no-crash', 'safe', 'safe'].map((property, index) => ({
  seed: 11 + index,
  events: 9,
  violation: { property },
}));

/** Searches the seeds 11 to 20 with commands that all print this document. */
async function search(properties: string[] | null, shrink: boolean, document?: object) {
  const host = {
    launch: () =>
      Promise.resolve({
        stdout: document === undefined ? '' : JSON.stringify(document),
        stderr: ' killed\n',
      }),
  };
  const { finding } = await searchForMutant(
    { id: 'bug', scenario: 'calm' } as never,
    properties,
    { from: 11, to: 20, out: 'out', shrink },
    host as never,
    { onPress: () => undefined },
  );
  return [finding.share, finding.first, finding.miss];
}

it('counts only violations of the properties that should find a bug, and shrinks the first on request', async () => {
  const [first, shrunk] = [
    { seed: 12, events: 9, property: 'safe' },
    { faults: 1, nodes: 2 },
  ];
  expect(await search(['safe'], false, { failures, shrunk })).toEqual([0.2, first, undefined]);
  expect(await search(['safe'], true, { failures, shrunk })).toEqual([0.2, { ...first, shrunk }, undefined]);
  expect(await search(null, true, { failures })).toMatchObject([0.3, { seed: 11 }, undefined]);
  expect(await search(['live'], true, { failures })).toEqual([
    0,
    null,
    { kind: 'other-property', property: 'no-crash', seed: 11 },
  ]);
});

it('says why a campaign has failed', async () => {
  await expect(search(null, false)).rejects.toThrow(/--mutant bug --scenario calm failed: killed$/);
  await expect(search(['a', 'b'], false, { error: { message: 'invalid' } })).rejects.toThrow(
    '--properties a,b failed: invalid',
  );
});

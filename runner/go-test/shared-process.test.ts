import fc from 'fast-check';
import { expect, it } from 'vitest';
import { runTogether } from './shared-process.ts';

/**
 * A package whose tests are named by what they do. After one that lacks something, the test `Sensitive` fails. Returns the
 * outcome of each test that has one.
 */
async function outcomesOf(all: readonly string[]) {
  const results = await runTogether({ all, wanted: all, leftOut: [] }, (members, skip) => {
    expect(all.filter((name) => skip === null || !new RegExp(skip).test(name))).toEqual(members);
    const crash = members.findIndex((name) => name.startsWith('Crashes'));
    const begun = crash < 0 ? members : members.slice(0, crash + 1);
    return Promise.resolve(
      begun.map((name, at) => {
        const isDisturbed = begun.slice(0, at).some((each) => each.startsWith('Lacks'));
        const fails = /^(?:Fails|Crashes|Lacks)/.test(name) || (name.startsWith('Sensitive') && isDisturbed);
        const run = {
          outcome: { kind: fails ? 'failed' : 'passed' },
          lacks: name.startsWith('Lacks') ? ['git'] : [],
        };
        return { name, endsProcess: at === crash, run };
      }),
    );
  });
  return Object.fromEntries(
    Array.from(results, ([name, { outcome }]) => [String(name), outcome.kind] as const),
  );
}

it('gives each test its own result, whichever tests crash or lack something', async () => {
  const kinds = fc.array(fc.constantFrom('Passes', 'Fails', 'Crashes', 'Lacks', 'Sensitive'), {
    maxLength: 8,
  });
  const property = fc.asyncProperty(kinds, async (some) => {
    const all = [...some, 'Passes', 'Passes'].map((kind, at) => `${kind}${at}`);
    const expected = all.map((name) => [name, /^(?:Passes|Sensitive)/.test(name) ? 'passed' : 'failed']);
    expect(await outcomesOf(all)).toEqual(Object.fromEntries(expected));
  });
  await fc.assert(property, { seed: 1 });
});

it('leaves the rest to run alone after many crashes', async () => {
  const all = Array.from({ length: 100 }, (_, at) => `Crashes${at}`);

  expect(Object.keys(await outcomesOf(all))).toEqual(all.slice(0, 9));
});

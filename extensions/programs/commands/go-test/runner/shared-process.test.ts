import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { runTogether } from './shared-process.ts';

/** The result of a test after those that have begun before it. Tests are named by what they do. */
function runOf(name: string, earlier: readonly string[]) {
  const isDisturbed = earlier.some((each) => /^(?:Fails|Lacks)/.test(each));
  const fails =
    /^(?:Fails|Crashes|Lacks)/.test(name) ||
    (/^(?:Sensitive|Fragile)/.test(name) && isDisturbed) ||
    (name.startsWith('Conflicts') && earlier.includes('Passes'));
  return {
    outcome: fails ? { kind: 'failed', failure: 'check', line: name } : { kind: 'passed' },
    lacks: name.startsWith('Lacks') ? ['git'] : [],
  };
}

/**
 * Runs a mock package. After a test that fails or lacks something, `Sensitive` fails and `Fragile` crashes. `Conflicts` fails
 * after the test `Passes`. Returns the outcome of each test that has one, and the number of shared processes.
 */
async function outcomesOf(all: readonly string[]) {
  let processes = 0;
  const together = (members: readonly string[], skip: string | null) => {
    expect(all.filter((name) => skip === null || !new RegExp(skip).test(name))).toEqual(members);
    processes += 1;
    const runs = members.map((name, at) => ({ name, run: runOf(name, members.slice(0, at)) }));
    const hasFailed = ({ run }: (typeof runs)[number]) => run.outcome.kind === 'failed';
    const crash = runs.findIndex((each) => /^(?:Crashes|Fragile)/.test(each.name) && hasFailed(each));
    return Promise.resolve(
      (crash < 0 ? runs : runs.slice(0, crash + 1)).map((each, at) => ({
        ...each,
        endsProcess: at === crash,
        followsFailure: runs.slice(0, at).some(hasFailed),
      })),
    );
  };
  const alone = (name: string) => Promise.resolve(runOf(name, []));
  const results = await runTogether({ all, wanted: all, leftOut: [] }, { together, alone });
  const outcomes = Array.from(results, ([name, { outcome }]) => [String(name), outcome.kind] as const);
  return { outcomes: Object.fromEntries(outcomes), processes };
}

const numbered = (kind: string, length: number) => Array.from({ length }, (_, at) => `${kind}${at}`);

it('gives each test the result that it has without earlier failures', async () => {
  const kinds = fc.array(
    fc.constantFrom('Passes', 'Fails', 'Crashes', 'Lacks', 'Sensitive', 'Fragile', 'Conflicts'),
    { maxLength: 8 },
  );
  const property = fc.property(kinds, async (some) => {
    const all = ['Passes', ...[...some, 'Passes'].map((kind, at) => `${kind}${at}`)];
    const expected = all.map((name) => [
      name,
      /^(?:Passes|Sensitive|Fragile)/.test(name) ? 'passed' : 'failed',
    ]);
    expect((await outcomesOf(all)).outcomes).toEqual(Object.fromEntries(expected));
  });
  await fc.assert(property, { seed: 1, numRuns: 300 });
});

it('needs one further process for any number of tests that only follow a failure', async () => {
  expect((await outcomesOf(['Fails', ...numbered('Sensitive', 57)])).processes).toBe(2);
});

it('finds a conflict between two tests after many tests that fail on their own', async () => {
  const { outcomes, processes } = await outcomesOf(['Passes', ...numbered('Fails', 50), 'Conflicts']);

  expect({ conflict: outcomes['Conflicts'], processes }).toEqual({ conflict: 'failed', processes: 3 });
});

it('leaves the rest to run alone after many crashes', async () => {
  const all = numbered('Crashes', 100);

  expect(Object.keys((await outcomesOf(all)).outcomes)).toEqual(all.slice(0, 9));
});

import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import type { ExperimentData } from '../experiments/proof.ts';
import type { CheckFinding } from '../experiments/verdict/finding.ts';
import { temporaryProject } from '../../../platform/testing/temporary-project.ts';
import { CommandError } from '../../../runner/host/command-error.ts';
import type { Host } from '../../../runner/host/host.ts';
import type { ProvenFinding } from '../check-report.ts';
import { proveFindings } from './prove-findings.ts';
import { findingOf, plannedOf, scriptedSearch } from './testing/scripted-search.ts';

/** A search in which `reproduce` stands for the fresh simulation. `tried` has the data of each module that was run. */
function proving(reproduce: (data: ExperimentData) => CheckFinding | null, keeps = false) {
  const directory = temporaryProject({});
  const read = (file: string): string => readFileSync(join(directory, file), 'utf8');
  const tried: ExperimentData[] = [];
  const { search } = scriptedSearch({
    proof({ file }) {
      const data = JSON.parse(/experiment\(system, (.*)\);/s.exec(read(file))?.[1] ?? '') as ExperimentData;
      tried.push(data);
      const finding = reproduce(data);
      return { done: { result: finding && { finding, files: { trace: 'trace.jsonl' } } } };
    },
  });
  const prove = () =>
    proveFindings(search, { system: 'lockstep/system.ts', out: 'out', keeps }, { directory } as Host);
  return { results: search.results, dispatcher: search.dispatcher, directory, read, tried, prove };
}

it('reports what appears again, the worst first, and gives up after two examples', async () => {
  const { results, tried, prove, directory } = proving(({ finds }) =>
    finds === 'hang' ? null : findingOf('race renamed', finds === 'repeat' ? 90 : 10),
  );
  results.record(
    plannedOf('POST /a'),
    null,
    ['race b', 'race b', 'race a', 'repeat d', 'race c'].map((id) => findingOf(id, 10)),
  );
  results.record(
    plannedOf('POST /slow'),
    null,
    [1, 2, 3].map((harm) => findingOf('hang slow', harm)),
  );
  const { findings, ...rest } = await prove();
  expect(findings.map(({ id }) => id)).toEqual(['repeat d', 'race a', 'race b', 'race c']);
  expect(rest).toEqual({ unproven: ['hang slow'], unprovenRoutes: ['POST /slow'] });
  expect(tried.map(({ finds }) => finds)).toEqual(['race', 'race', 'repeat', 'race', 'hang', 'hang']);
  expect(tried[0]).toEqual({
    version: 2,
    finds: 'race',
    startsAt: 0,
    probe: { ...plannedOf('POST /a').probe, instances: 1 },
  });
  expect(existsSync(join(directory, 'lockstep'))).toBe(false);
});

const ALL = { db: { items: [1], users: [2] }, cache: { items: [3] } };
it.each([
  [undefined, [ALL]],
  [['db items'], [{ db: { items: [1] } }, ALL]],
  [['db items', 'db users', 'cache items'], [ALL]],
])('tries the needed tables %j before all data', async (neededTables, states) => {
  const { results, tried, prove } = proving(() => null);
  const state = { db: { items: '[1]', users: '[2]' }, cache: { items: '[3]' } };
  results.record(plannedOf('POST /a', { state }), { skipped: null, ...(neededTables && { neededTables }) }, [
    findingOf('race a', 1),
  ]);
  await prove();
  expect(tried.map(({ probe }) => probe.state)).toEqual(states);
});

it('keeps an experiment beside the system, with one row in each line', async () => {
  const finding = findingOf('race POST /v2/orders (items)', 1, {
    trigger: { schedule: { first: 'B', pauseAfter: null } },
  });
  const { results, dispatcher, prove, read } = proving(() => finding, true);
  Object.assign(dispatcher, { startsAt: 77, variables: { KEY: 'k' } });
  const items = JSON.stringify([1, 2, 3].map((id) => ({ id, name: 'a name that fills much of a line' })));
  results.record(plannedOf('POST /a', { instances: 2, read: ['log'], state: { db: { items } } }), null, [
    finding,
  ]);
  const [{ files }] = (await prove()).findings as [ProvenFinding];
  expect(files).toEqual({
    trace: 'trace.jsonl',
    experiment: expect.stringMatching(
      /^lockstep\/experiments\/race-post-v2-orders-items-\w{4}\.mjs$/,
    ) as unknown,
  });
  expect(read(files.experiment)).toMatchInlineSnapshot(`
    "// Written by \`lockstep check\`. It holds the requests, and the data before them.
    import { experiment } from 'lockstep';
    import system from "../system.ts";

    export default experiment(system, {
      "version": 2,
      "finds": "race",
      "startsAt": 77,
      "variables": {"KEY":"k"},
      "probe": {
        "kind": "race",
        "subjects": [{"route":"POST /a","request":{"method":"POST","path":"/a","body":"","headers":{}}}],
        "instances": 2,
        "timing": {"silence":1,"aftermath":1},
        "ignore": [],
        "read": ["log"],
        "first": {"schedule":{"first":"B","pauseAfter":null}},
        "state": {
          "db": {
            "items": [
              {"id":1,"name":"a name that fills much of a line"},
              {"id":2,"name":"a name that fills much of a line"},
              {"id":3,"name":"a name that fills much of a line"}
            ]
          }
        }
      }
    });
    "
  `);
});

it('gives long ids that differ only at their end different folders', async () => {
  const { results, prove } = proving(() => findingOf('race a', 1));
  results.record(
    plannedOf('POST /a'),
    null,
    ['a', 'b'].map((end) => findingOf(`race ${'x'.repeat(300)}${end}`, 1)),
  );
  expect(new Set((await prove()).findings.map((each) => (each as ProvenFinding).files.experiment)).size).toBe(
    2,
  );
});

it('leaves a finding unproven on Ctrl-C, and passes other errors on', async () => {
  const failingWith = (error: Error) => {
    const { results, prove } = proving(() => {
      throw error;
    });
    results.record(plannedOf('POST /a'), null, [findingOf('race a', 1)]);
    return prove();
  };
  expect(await failingWith(new CommandError('interrupted', 'Ctrl-C'))).toMatchObject({
    unproven: ['race a'],
  });
  await expect(failingWith(new CommandError('system', 'no module'))).rejects.toThrow('no module');
});

import { expect, it } from 'vitest';
import type { ProcessTypes, PropertyFamily, RunSpec } from '../../sim/index.ts';
import { specOf } from '../../sim/testing/scripted-run.ts';
import { testExcuse } from '../../sim/testing/test-excuse.ts';
import { run } from '../../sim/world/run.ts';
import { NOT_CONFIGURED, withRuledOut } from './ruled-out.ts';

/** Runs two properties, of which a configuration rules out `endpoint`. Both are exercised. */
function resultOf(violated?: string) {
  const ids = ['endpoint', 'other'];
  const family: PropertyFamily<ProcessTypes> = {
    name: 'both',
    properties: ids.map((id) => ({ id, sentence: '', requirements: [], kind: 'always' })),
    monitor(_view, report) {
      for (const id of ids) report.exercise(id);
      if (violated !== undefined)
        report.violate(violated, { node: null, message: '', expected: '', seen: '' });
      return {};
    },
  };
  const spec = { ...specOf({}), families: [family] } as RunSpec<ProcessTypes>;
  return run(withRuledOut(spec, ['endpoint']));
}

testExcuse(NOT_CONFIGURED, { alone: () => resultOf(), withBug: () => resultOf('endpoint') });

it('only the property that the configuration rules out does not hold', () => {
  const statuses = Object.fromEntries(resultOf().properties.map(({ id, status }) => [id, status]));

  expect(statuses).toMatchObject({ endpoint: 'not-exercised', other: 'held' });
});

import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { parseScenario } from '../input/file/parse-scenario.ts';
import { SCENARIO_NAMES, scenarioText } from '../testing/scenario-files.ts';
import { VOCABULARY } from './known-properties.ts';
import { reviewConfiguration } from './review-configuration.ts';

function reviewOf(raft: string, system = 'controllers') {
  const text = `name: a\nsummary: a\nsystem: ${system}\ncluster: { config: { raft: { ${raft} } } }`;
  const parsed = parseScenario('a.yaml', text, VOCABULARY);
  return parsed.ok
    ? reviewConfiguration(parsed.scenario)
    : expect.unreachable(JSON.stringify(parsed.problems));
}

it('settings have errors exactly if hashicorp/raft refuses them', async () => {
  const timeout = fc.integer({ min: 200, max: 8000 });
  await fc.assert(
    fc.property(timeout, timeout, fc.integer({ min: 1, max: 2000 }), (election, heartbeat, entries) => {
      const { errors } = reviewOf(
        `electionTimeout: ${election}ms, heartbeatTimeout: ${heartbeat}ms, maxAppendEntries: ${entries}`,
      );
      expect(errors).toHaveLength(Number(election < heartbeat) + Number(entries > 1024));
    }),
    { seed: 1, numRuns: 40 },
  );
});

it.each(['electionTimeout: 1s..5s', 'maxAppendEntries: 64..2000'])(
  'both ends of a range count: %s',
  (raft) => {
    expect(reviewOf(raft).errors).toHaveLength(1);
  },
);

it('a lease that OpenZiti would keep losing gets a warning', () => {
  expect(reviewOf('leaderLeaseTimeout: 80ms').warnings).toContainEqual(
    expect.stringContaining('keeps stepping down'),
  );
});

it('plain Raft members are not held to the rules of OpenZiti', () => {
  expect(reviewOf('electionTimeout: 1s', 'raft').errors).toEqual([]);
});

it('no built-in scenario has settings that would make all varied values invalid', () => {
  const refused = SCENARIO_NAMES.filter((name) => {
    const parsed = parseScenario(name, scenarioText(name), VOCABULARY);
    return !parsed.ok || reviewConfiguration(parsed.scenario).errors.length > 0;
  });
  expect(refused).toEqual([]);
});

it('the defaults that --config has filled in cause no warning when a timeout changes', () => {
  const withTimeout = (timeout: string) => reviewOf(`electionTimeout: ${timeout}, leaderlessEndsAfter: 5s`);
  expect(withTimeout('8s')).toEqual(withTimeout('5s'));
});

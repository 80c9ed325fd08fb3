import { describe, expect, it } from 'vitest';
import { parseConfiguration } from '../../scenarios/input/configuration/parse-configuration.ts';
import { MILLISECOND, SECOND } from '../../sim/index.ts';
import type { Micros } from '../../sim/index.ts';
import { reportOf, runLibrary } from './testing/library-cluster.ts';

type Settings = Readonly<Record<string, string>>;

/** What three members of hashicorp/raft have done on a fast network without faults. */
interface Outcome {
  isRefused: boolean;
  hasHung: boolean;
  elections: number;
  stepDowns: number;
}

async function outcomeOf(flags: Settings, duration: Micros): Promise<Outcome> {
  const outcome: Outcome = { isRefused: false, hasHung: false, elections: 0, stepDowns: 0 };
  await runLibrary({ nodes: 3, seed: 1, duration, latency: [MILLISECOND, MILLISECOND], flags }, () => ({
    onStep(_node, before, after) {
      const [was, is] = [reportOf(before), reportOf(after)];
      outcome.isRefused ||= is.refused !== undefined;
      outcome.hasHung ||= is.hung === true;
      if (was.leads !== true && is.leads === true) outcome.elections += 1;
      if (was.leads === true && is.leads !== true) outcome.stepDowns += 1;
    },
  }));
  return outcome;
}

/** Returns what `check-config` says about a file with these settings. */
function verdictOn(settings: Settings): 'error' | 'warning' | 'sound' {
  const keys = Object.entries(settings).map(([key, value]) => `${key}: ${value}`);
  const parsed = parseConfiguration('ctrl.yaml', `cluster: { ${keys.join(', ')} }`);
  if (!parsed.ok || parsed.faults.length > 0) return 'error';
  return parsed.differences.some(({ message }) => message.includes('stepping down')) ? 'warning' : 'sound';
}

describe('check-config reports an error exactly if hashicorp/raft does not start', () => {
  const short = (timeout: string): Settings => ({
    electionTimeout: timeout,
    heartbeatTimeout: timeout,
    leaderLeaseTimeout: timeout,
  });

  it.each<[Settings, boolean]>([
    [{ leaderLeaseTimeout: '3s' }, false],
    [{ leaderLeaseTimeout: '3001ms' }, true],
    [{ heartbeatTimeout: '1s' }, true],
    [{ heartbeatTimeout: '5s' }, false],
    [{ heartbeatTimeout: '5001ms' }, true],
    [short('5ms'), false],
    [short('4ms'), true],
    [{ maxAppendEntries: '1024' }, false],
    [{ maxAppendEntries: '1025' }, true],
    [{ commitTimeout: '1ms' }, false],
    [{ commitTimeout: '999us' }, true],
  ])('%j', async (settings, isRefused) => {
    expect(await outcomeOf(settings, 100 * MILLISECOND)).toMatchObject({ isRefused });
    expect(verdictOn(settings) === 'error').toBe(isRefused);
  });
});

describe("check-config objects to a lease exactly if hashicorp/raft's leader loses it", () => {
  it.each([
    ['20s', '1s', 'error'],
    ['20s', '2500ms', 'warning'],
    ['20s', '3500ms', 'warning'],
    ['20s', '4100ms', 'sound'],
    ['700ms', '1s', 'warning'],
    ['450ms', '1s', 'sound'],
  ])('commitTimeout %s, leaderLeaseTimeout %s: %s', async (commitTimeout, leaderLeaseTimeout, verdict) => {
    const settings = { electionTimeout: '20s', heartbeatTimeout: '20s', commitTimeout, leaderLeaseTimeout };
    // A lease of 3.5 s is lost only if the pauses between the heartbeats to both followers are long at once.
    const { elections, stepDowns } = await outcomeOf(settings, 9_000 * SECOND);
    expect(verdictOn(settings)).toBe(verdict);
    expect(elections).toBeGreaterThan(0);
    expect(stepDowns > 0).toBe(verdict !== 'sound');
  });
});

it("hashicorp/raft's leader stays while its disk hangs, as the table of differences says", async () => {
  expect(await outcomeOf({ hangAfter: '20s' }, 80 * SECOND)).toMatchObject({
    hasHung: true,
    elections: 1,
    stepDowns: 0,
  });
});

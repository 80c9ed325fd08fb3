import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import type { RaftOptions } from './types/options.ts';
import { Schedule } from './testing/schedule.ts';
import type { Action, ScheduledRequest, EnvironmentEvent } from './testing/schedule.ts';
import { ms, testOptions } from './testing/test-options.ts';

const pick = fc.nat({ max: 1000 });
const event = (weight: number, kind: EnvironmentEvent['kind']) => ({
  weight,
  arbitrary: pick.map((at): Action => ({ kind: 'event', event: { kind, pick: at } })),
});
const request = (weight: number, kind: ScheduledRequest['kind']) => ({
  weight,
  arbitrary: pick.map((at): Action => ({ kind: 'request', request: { kind, pick: at } })),
});

const action: fc.Arbitrary<Action> = fc.oneof(
  event(60, 'deliver'),
  event(14, 'timer'),
  event(2, 'duplicate'),
  event(2, 'drop'),
  event(1, 'crash'),
  event(1, 'fail'),
  event(3, 'restart'),
  event(1, 'isolate'),
  event(1, 'heal'),
  request(6, 'command'),
  request(1, 'retry'),
  request(2, 'read'),
  request(1, 'session'),
  request(1, 'transfer'),
  request(1, 'add'),
  request(1, 'promote'),
  request(1, 'demote'),
  request(1, 'remove'),
);

const options: fc.Arbitrary<RaftOptions> = fc
  .record({
    reads: fc.constantFrom('lease' as const, 'read-index' as const),
    voteGuard: fc.constantFrom('timeout' as const, 'known-leader' as const),
    maxAppendEntries: fc.constantFrom(1, 2, 64),
    maxInflight: fc.constantFrom(1, 3),
    snapshotThreshold: fc.constantFrom(1, 3, 10, 1000),
    trailingLogs: fc.constantFrom(0, 1, 5),
    maxApplyBatch: fc.constantFrom(1, 3),
    applyDelay: fc.constantFrom(0, 10_000),
    maxSessions: fc.constantFrom(1, 10),
  })
  .map(testOptions);

describe('Raft under random schedules of messages, timers, crashes, requests and membership changes', () => {
  it("keeps the safety properties of the paper's figure 3, serves correct reads, and recovers", async () => {
    const exercised = { elections: 0, commits: 0, installs: 0, leases: 0, reads: 0 };
    await fc.assert(
      fc.property(
        options,
        fc.array(action, { minLength: 200, maxLength: 800, size: 'max' }),
        (settings, actions) => {
          const schedule = new Schedule(settings);
          schedule.run(actions);
          schedule.recover(12_000 * ms);
          exercised.elections += schedule.safety.exercised.elections;
          exercised.commits += schedule.safety.exercised.commits;
          exercised.installs += schedule.safety.exercised.installs;
          exercised.leases += schedule.safety.exercised.leases;
          exercised.reads += schedule.safety.exercised.reads;
        },
      ),
      { numRuns: 200, seed: 2014, endOnFailure: true },
    );
    // Schedules that elect no leader would prove nothing.
    for (const [what, times] of Object.entries(exercised)) expect(times, what).toBeGreaterThan(100);
  });
});

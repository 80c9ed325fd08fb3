import { describe, expect, it } from 'vitest';
import { raft } from '../raft.ts';
import { wordListMachine } from '../testing/test-machine.ts';
import { testOptions } from '../testing/test-options.ts';
import { optionErrors } from './validate-options.ts';

describe('validation of Raft options', () => {
  it('reports no error for valid options', () => {
    expect(optionErrors(testOptions())).toEqual([]);
  });

  it('rejects a leader lease that is longer than the heartbeat timeout', () => {
    expect(optionErrors(testOptions({ leaderLeaseTimeout: 1_000_001 }))).toEqual([
      'leaderLeaseTimeout is 1000001, but must be at most heartbeatTimeout, which is 1000000: voters keep to a leader no longer than that',
    ]);
  });

  it('rejects a heartbeat interval that is not shorter than the lease', () => {
    expect(optionErrors(testOptions({ heartbeatInterval: 1_000_000 }))[0]).toMatch(
      /^heartbeatInterval is 1000000/,
    );
  });

  it('names every option that is out of range', () => {
    const errors = optionErrors(
      testOptions({ maxInflight: 0, trailingLogs: -1, electionTimeout: 1.5, clockDriftPpm: NaN }),
    );
    expect(errors.map((error) => error.split(' ')[0])).toEqual([
      'electionTimeout',
      'clockDriftPpm',
      'maxInflight',
      'trailingLogs',
    ]);
  });

  it('rejects a clock drift so large that the clock could stop', () => {
    expect(optionErrors(testOptions({ clockDriftPpm: 1_000_000 }))[0]).toMatch(/^clockDriftPpm/);
  });

  it('rejects an unknown vote guard', () => {
    expect(optionErrors(testOptions({ voteGuard: 'leader' as never }))).toEqual([
      'voteGuard is "leader", but must be "timeout" or "known-leader"',
    ]);
  });

  it('throws when a member is created with invalid options', () => {
    expect(() => raft(testOptions({ maxPending: 0 }), wordListMachine)).toThrow(RangeError);
  });
});

import { expect, it, onTestFinished, vi } from 'vitest';
import { Consultation } from './consultation.ts';

/** Returns the consultation of the leader 0, which hears nobody. */
function leaderOf(...others: readonly { id: number; suffrage: string }[]): Consultation {
  return leaderWith({ members: [{ id: 0, suffrage: 'voter' }, ...others] });
}

function leaderWith(configuration: { members: readonly object[] }): Consultation {
  return new Consultation({
    version: 0,
    raft: () => ({ configuration, role: { kind: 'leader' }, durable: { term: 2 }, fixed: { self: 0 } }),
    network: { heard: () => [], notify() {} },
    handOver() {},
  });
}

it('a leader waits for voters and for members that are about to vote, but not for learners', () => {
  const others = ['voter', 'staging', 'learner'].map((suffrage, at) => ({ id: at + 1, suffrage }));
  expect(leaderOf(...others).missing(4)).toEqual([1, 2]);
});

it('it waits for an empty member that has asked to join through another, until that has been silent for 10 s', () => {
  const now = vi.spyOn(performance, 'now').mockReturnValue(0);
  onTestFinished(() => now.mockRestore());
  const consultation = leaderOf();
  consultation.onBlank(1);
  const missing = [9_000, 10_000].map((time) => {
    now.mockReturnValue(time);
    return consultation.missing(4);
  });
  expect(missing).toEqual([[1], []]);
});

it('it keeps waiting for the replacement of a voter that has gone silent, until an operator gives that up', () => {
  const now = vi.spyOn(performance, 'now').mockReturnValue(0);
  onTestFinished(() => now.mockRestore());
  const configuration = { members: [0, 1].map((id) => ({ id, suffrage: 'voter' })) };
  const consultation = leaderWith(configuration);
  consultation.onBlank(1);
  configuration.members.pop();
  for (const time of [9_000, 18_000]) {
    now.mockReturnValue(time);
    expect(consultation.missing(4)).toEqual([1]);
  }
  consultation.giveUp(1);
  expect(consultation.missing(4)).toEqual([]);
});

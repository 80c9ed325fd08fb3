import { describe, expect, it } from 'vitest';
import { MembershipTimes } from './departure.ts';

const voter = { id: 5, incarnation: 9, suffrage: 'voter' } as const;
const staging = { id: 5, incarnation: 9, suffrage: 'staging' } as const;

describe('MembershipTimes.hasVoted', () => {
  it('is true for a voter of that term or an earlier one, but not for one that only a later leader knows', () => {
    const membershipTimes = new MembershipTimes();
    membershipTimes.recordCommitted(staging, 4);
    expect(membershipTimes.hasVoted(staging, 4)).toBe(false);
    membershipTimes.recordCommitted(voter, 6);
    membershipTimes.recordCommitted(voter, 5);
    expect([4, 5, 6].map((term) => membershipTimes.hasVoted(staging, term))).toEqual([false, true, true]);
  });

  it('is false if the promotion was never committed', () => {
    const membershipTimes = new MembershipTimes();
    membershipTimes.recordMember(voter, 2);
    expect(membershipTimes.hasVoted(staging, 5)).toBe(false);
  });

  it('is false for a different incarnation of the node', () => {
    const membershipTimes = new MembershipTimes();
    membershipTimes.recordCommitted(voter, 5);
    expect(membershipTimes.hasVoted({ ...voter, incarnation: 10 }, 6)).toBe(false);
  });
});

import { describe, expect, it } from 'vitest';
import { ticketNumber } from '../joining/incarnation.ts';
import type { ControllerMessage } from '../message.ts';
import { recordNewMembers, lastContactTime, recordContact, CONTACT_RESOLUTION } from './index.ts';

const DISK = 77;
const MEMBER = ticketNumber(DISK, 1);

function vote(incarnation: number): ControllerMessage {
  return {
    kind: 'vote-response',
    term: 1,
    to: 1,
    incarnation,
    preVote: true,
    granted: false,
    removedAt: 0,
  };
}

const nameless: ControllerMessage = { kind: 'timeout-now', term: 1, to: 1 };
const hello = (incarnation: number): ControllerMessage => {
  return { kind: 'hello', deployment: 'd', address: 'a', incarnation, cluster: 0 };
};

describe("a leader's last-contact record of a node (S0.4)", () => {
  it('is updated by a message of any kind', () => {
    for (const message of [vote(MEMBER), nameless, hello(DISK)]) {
      expect(recordContact([], 2, message, MEMBER, 5_000_000)[2]).toEqual({
        disk: DISK,
        at: 5_000_000,
        formerDisk: -1,
        formerAt: -1,
      });
    }
  });

  it('is not updated by a message that arrives within CONTACT_RESOLUTION of the last recorded one', () => {
    const first = recordContact([], 0, nameless, MEMBER, 0);
    expect(recordContact(first, 0, nameless, MEMBER, CONTACT_RESOLUTION - 1)).toBe(first);
    expect(recordContact(first, 0, nameless, MEMBER, CONTACT_RESOLUTION)[0]?.at).toBe(CONTACT_RESOLUTION);
  });

  it('tracks a new disk separately when the node returns with one, whatever its incarnation number', () => {
    for (const next of [DISK + 13, DISK - 13]) {
      const before = recordContact([], 0, vote(MEMBER), MEMBER, 0);
      const after = recordContact(before, 0, hello(next), MEMBER, 10);
      expect(lastContactTime(after[0], MEMBER)).toBe(0);
      const later = recordContact(after, 0, nameless, MEMBER, 5_000_000);
      expect(later[0]).toEqual({ disk: next, at: 5_000_000, formerDisk: DISK, formerAt: 0 });
      // A delayed message from the former disk counts only for that disk.
      const late = recordContact(later, 0, vote(MEMBER), MEMBER, 6_000_000);
      expect(lastContactTime(late[0], MEMBER)).toBe(6_000_000);
      expect(lastContactTime(late[0], next)).toBe(5_000_000);
    }
  });

  it("keeps the time of the member's own last message, however many other disks the node uses afterwards", () => {
    let lastContacts = recordContact([], 0, vote(MEMBER), MEMBER, 7);
    for (const next of [12, 99, 3, 12]) {
      lastContacts = recordContact(lastContacts, 0, hello(next), MEMBER, 2_000_000 + next);
      expect(lastContactTime(lastContacts[0], MEMBER)).toBe(7);
      expect(lastContactTime(lastContacts[0], next)).toBe(2_000_000 + next);
    }
  });

  it('is not refreshed by a join request from a wiped node, even if that is the first message a new leader receives', () => {
    const question = { node: 0, address: 'a', suffrage: 'voter' as const };
    const asks: ControllerMessage = { kind: 'join-ask', ask: 1, term: 1, question, disk: 99 };
    const acknowledges: ControllerMessage = { kind: 'founding-chosen-ack', cluster: 1, incarnation: 99 };
    for (const message of [asks, acknowledges]) {
      expect(lastContactTime(recordContact([], 0, message, MEMBER, 5_000_000)[0], MEMBER)).toBe(-1);
    }
  });

  it('starts when a member is added, and stays unchanged for existing members', () => {
    const old = { id: 0, incarnation: 5 };
    const fresh = { id: 1, incarnation: MEMBER };
    const lastContacts = recordContact([], 0, nameless, 5, 1);
    const seen = recordNewMembers(lastContacts, [old], [old, fresh], 9);
    expect(seen).toEqual([
      { disk: 5, at: 1, formerDisk: -1, formerAt: -1 },
      { disk: DISK, at: 9, formerDisk: -1, formerAt: -1 },
    ]);
    expect(recordNewMembers(seen, [old, fresh], [fresh], 20)).toBe(seen);
  });
});

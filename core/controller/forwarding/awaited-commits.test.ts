import { describe, expect, it } from 'vitest';
import { discardingOutbox } from '../testing/discarding-outbox.ts';
import { announceCommits, awaitedIndex } from './awaited-commits.ts';

const LOG = { baseIndex: 4, baseTerm: 2, entries: [{ term: 2 }, { term: 2 }], length: 2 };

/** Announces commits at a member that has committed entry 6, and whose peer 1 has acknowledged `match`. */
function announce(awaited: readonly object[], match: number, role = 'leader') {
  const raft = {
    fixed: { options: { maxPending: 2 } },
    role: { kind: role, round: 3, progress: [undefined, { incarnation: 7, match }] },
    durable: { term: 2, log: LOG },
    commit: 6,
  };
  const sent: object[] = [];
  const send = (node: number, message: object) => void sent.push({ node, ...message });
  return { sent, remaining: announceCommits(awaited, raft, 0, { ...discardingOutbox, send }) };
}

const entries = (...indices: number[]) => indices.map((index) => ({ node: 1, index }));

describe('a leader', () => {
  it('sends one notice for all awaited entries that the follower has acknowledged', () => {
    const notice = { node: 1, kind: 'append', to: 7, prevIndex: 6, prevTerm: 2, entries: [], commit: 6 };
    expect(announce(entries(5, 6), 6)).toMatchObject({ sent: [notice], remaining: undefined });
  });

  it('delays the notice of an entry until the follower has acknowledged it', () => {
    expect(announce(entries(5, 6), 5)).toMatchObject({ sent: [{ prevIndex: 5 }], remaining: entries(6) });
  });

  it('remembers only the latest `maxPending` awaited entries', () => {
    expect(announce(entries(4, 5, 6), 3)).toEqual({ sent: [], remaining: entries(5, 6) });
  });

  it('sends no notice about an entry that it has compacted', () => {
    expect(announce(entries(3), 3)).toEqual({ sent: [], remaining: undefined });
  });

  it('forgets the awaited entries when it has stepped down', () => {
    expect(announce(entries(6), 5, 'follower')).toEqual({ sent: [], remaining: undefined });
  });
});

describe('the receiver of a response', () => {
  it.each([
    {
      to: 'a write',
      message: { kind: 'forward-response', response: { kind: 'result', index: 6 } },
      index: 6,
    },
    { to: 'a read', message: { kind: 'forward-response', response: { kind: 'answer', index: 6 } }, index: 0 },
    { to: "an operator's request", message: { kind: 'operate-done', index: 6 }, index: 6 },
    { to: 'a join', message: { kind: 'join-done', index: 6 }, index: 6 },
  ])('to $to waits for the commit of entry $index', ({ message, index }) => {
    expect(awaitedIndex(message)).toBe(index);
  });
});

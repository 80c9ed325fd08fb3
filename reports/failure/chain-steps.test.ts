import { expect, it } from 'vitest';
import type { TraceEvent } from '../../sim/index.ts';
import { plainVocabulary } from '../text/vocabulary.ts';
import { chainSteps } from './chain-steps.ts';

const wordsOf = (...chain: TraceEvent[]): string[] =>
  chainSteps(chain, plainVocabulary).map(({ at, node, words }) => `${at} ${node ?? 'fault'} ${words}`);

const vote = { kind: 'vote', term: 3 };

it('shows a save and the effects that waited for it as one step, and shows what the last step sends', () => {
  expect(
    wordsOf(
      { n: 1, t: 5, e: 'fault', fault: { kind: 'crash', node: 'c' }, effects: [{ down: 'c', reason: null }] },
      { n: 2, t: 10, e: 'timer', node: 'a', timer: 'election', effects: [{ note: 'stands' }, { save: 2 }] },
      { n: 3, t: 12, e: 'durable', node: 'a', effects: [{ send: 'b', message: vote, fate: 'sent' }] },
      { n: 4, t: 13, e: 'deliver', node: 'b', from: 'a', sentAt: 12, message: vote, effects: [{ save: 4 }] },
      { n: 5, t: 17, e: 'durable', node: 'b', effects: [{ send: 'a', message: 'yes', fate: 'cut' }] },
    ),
  ).toEqual([
    '5 fault crash c',
    '12 a timer election fires',
    '17 b receives vote (term 3) from a; sends yes to a (cut)',
  ]);
});

it("shows a send whose trigger is not in the chain, and the message's delay", () => {
  const effects = [
    { send: 'c', message: vote, fate: 'sent' },
    { send: 'b', message: vote, fate: 'sent' },
  ];
  expect(
    wordsOf(
      { n: 1, t: 5, e: 'fault', fault: { kind: 'pause', node: 'b', for: 2_000_000 } },
      { n: 2, t: 10, e: 'deliver', node: 'a', from: 'z', sentAt: 9, message: 'go', effects },
      { n: 3, t: 2_000_010, e: 'deliver', node: 'b', from: 'a', sentAt: 10, message: vote },
    ),
  ).toEqual([
    '5 fault pause b for 2 s',
    '10 a sends vote (term 3) to b',
    '2000010 b receives vote (term 3) from a, 2 s after it was sent',
  ]);
});

it('marks a message that is sent before its state is saved, and flags the state changes that no later message reveals', () => {
  const chain: TraceEvent[] = [
    { n: 1, t: 1, e: 'deliver', node: 'a', from: 'z', sentAt: 0, message: 'one', effects: [{ save: 9 }] },
    { n: 2, t: 2, e: 'timer', node: 'b', timer: 't', effects: [{ send: 'c', message: vote, fate: 'sent' }] },
    { n: 3, t: 3, e: 'timer', node: 'd', timer: 't' },
    { n: 4, t: 4, e: 'deliver', node: 'c', from: 'b', sentAt: 2, message: vote },
  ];
  const changeOf = (event: number): string => `count becomes ${event}`;
  const steps = chainSteps(chain, plainVocabulary, { changeOf });
  expect(steps[0]?.words).toBe('count becomes 1; receives one from z; not yet durable');
  expect(steps.map(({ isAction }) => isAction === true)).toEqual([true, false, true, true]);
});

it('shows every write, and shows a read only if a step in the chain wrote the value', () => {
  const did = (kind: string, file: string): object => ({ did: { kind, file } });
  const words = {
    ...plainVocabulary,
    action: (action: unknown) => Object.values(action as object).join(' '),
  };
  const chain = [
    { n: 1, t: 1, e: 'timer', node: 'a', effects: [{ ...did('writes', 'x'), reads: [], changes: ['x'] }] },
    { n: 2, t: 2, e: 'timer', node: 'a', effects: [{ ...did('reads', 'x'), reads: ['x'] }] },
    { n: 3, t: 3, e: 'timer', node: 'a', effects: [{ ...did('reads', 'y'), reads: ['y'] }] },
  ];
  expect(chainSteps(chain, words).map((step) => step.words)).toEqual([
    expect.stringContaining('writes x'),
    expect.stringContaining('reads x'),
    expect.not.stringContaining('reads y'),
  ]);
});

it("keeps each sender's last write to the resources that a failed action uses", () => {
  const change = (n: number, from: string, what: string, did = 'done'): TraceEvent => {
    return { n, t: n, e: 'deliver', node: 'db', from, message: 'do', effects: [{ did, changes: [what] }] };
  };
  const chain = [
    change(1, 'b', 'orders where id = 1'),
    change(2, 'migrate', 'orders'),
    change(3, 'b', 'orders where id = 1'),
    change(4, 'c', 'orders where id = 2'),
    change(5, 'migrate', 'items'),
    change(6, 'a', 'orders where id = 1', 'failed'),
    change(7, 'b', 'orders'),
  ];
  const steps = chainSteps(chain, { ...plainVocabulary, hasFailed: (did) => did === 'failed' });
  expect(steps.filter(({ isEvidence }) => isEvidence).map(({ n }) => n)).toEqual([2, 3, 6]);
});

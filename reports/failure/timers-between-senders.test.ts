import { expect, it } from 'vitest';
import type { TraceEvent } from '../../sim/index.ts';
import { sampleViolation } from '../testing/sample.ts';
import { plainVocabulary } from '../text/vocabulary.ts';
import { causalChain } from './causal-chain.ts';
import { chainSteps } from './chain-steps.ts';

const sent = (send: string, message: string): object => ({ send, message, fate: 'sent' });

/** A store grants a lease to a, and then to b. Between the two, a timer fires. */
function toldOf(timer: readonly object[]): readonly number[] {
  const events: readonly TraceEvent[] = [
    {
      n: 1,
      t: 10,
      e: 'deliver',
      node: 'store',
      from: 'a',
      sentAt: 9,
      message: 'lend',
      effects: [sent('a', 'yes')],
    },
    { n: 2, t: 11, e: 'deliver', node: 'a', from: 'store', sentAt: 10, message: 'yes' },
    { n: 3, t: 15, e: 'timer', node: 'store', timer: 'wake', effects: timer },
    {
      n: 4,
      t: 20,
      e: 'deliver',
      node: 'store',
      from: 'b',
      sentAt: 19,
      message: 'lend',
      effects: [sent('b', 'yes')],
    },
    { n: 5, t: 21, e: 'deliver', node: 'b', from: 'store', sentAt: 20, message: 'yes' },
  ];
  const violation = { ...sampleViolation, node: 'a', others: ['b'], event: 5, atMicros: 21 };
  return chainSteps(causalChain(events, violation, [2, 5]), plainVocabulary).map(({ n }) => n);
}

it("includes the timer that ended one sender's lease before another sender's request arrived", () => {
  expect(toldOf([{ since: 1 }])).toEqual([1, 2, 3, 4, 5]);
});

it('omits a timer that another message set, and one whose step sends a message', () => {
  expect(toldOf([{ since: 0 }])).toEqual([1, 2, 4, 5]);
  expect(toldOf([{ since: 1 }, sent('c', 'bye')])).toEqual([1, 2, 4, 5]);
});

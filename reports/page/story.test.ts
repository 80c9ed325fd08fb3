import { expect, it } from 'vitest';
import { decodeRecorded } from './page-file.ts';
import { storyOf } from './story.ts';
import { FORMATTERS, deliver, failedAt, member, record, send, tick } from './testing/scripted-run.ts';
import type { ScriptedEvent } from './testing/scripted-run.ts';

const idle = (length: number): ScriptedEvent[] => Array.from({ length }, () => tick(1, 'cem'));
const isolate = (node: string): ScriptedEvent => ({ ms: 1, e: 'fault', fault: { kind: 'isolate', node } });
const becomes = (role: string, term = 1) => ({ states: { ann: member(role, term) } });

function storyFor(events: readonly ScriptedEvent[], chain: readonly number[]) {
  const story = storyOf(decodeRecorded(failedAt(chain, { nodes: ['ann'] }), record(events, FORMATTERS)));
  return { events: story?.steps.map(({ event }) => event.n), nodes: story?.nodes };
}

it('selects the last changes of the nodes involved, their causes, and their last two faults', () => {
  const events = [
    /* 1 */ tick(1, 'ann', becomes('first')),
    /* 2 */ tick(1, 'bob', { effects: [send('ann', 'go')] }),
    /* 3 */ deliver(1, 'bob', 'ann', 'go', becomes('second')),
    /* 4 */ tick(1, 'ann', becomes('third')),
    /* 5 */ tick(1, 'ann', becomes('fourth')),
    /* 6 */ tick(1, 'ann', becomes('fourth', 2)),
    /* 7 */ tick(1, 'ann', becomes('fourth', 3)),
    /* 8 to 11 */ ...['ann', 'ann', 'ann', 'cem'].map(isolate),
    ...idle(18),
    deliver(1, 'bob', 'ann', 'ack'),
    tick(1, 'ann', becomes('too late')),
  ];
  expect(storyFor(events, [30])).toEqual({ events: [2, 3, 4, 5, 7, 9, 10, 30], nodes: [0, 1] });
});

it('keeps the last 14 steps of a long chain, and a lifeline for each node that the violation names', () => {
  const chain = Array.from({ length: 20 }, (_, index) => 2 * index + 2);
  expect(storyFor(idle(40), chain)).toEqual({ events: chain.slice(-14), nodes: [0, 2] });
});

it('fills the diagram of a short run, except with events at time 0', () => {
  expect(storyFor([tick(0), ...idle(27)], [4]).events).toEqual([2, 3, 4]);
  expect(storyFor([tick(0), ...idle(28)], [4]).events).toEqual([4]);
});

import { expect, it } from 'vitest';
import { partial, Bench } from '../testing/checker-cases.ts';
import { measureJoinTimes } from './join-times.ts';

const ended = (outcome: string) => ({ kind: 'join-ended', node: 3, outcome });
const PROMOTED = {
  kind: 'configuration',
  committed: true,
  configuration: { members: [{ id: 3, incarnation: 4, suffrage: 'voter' }] },
};

it.each([
  {
    what: 'a success',
    notes: [ended('joined'), PROMOTED, PROMOTED],
    measured: ['joinMs = 4;', 'joinToVoterMs = 5;'],
  },
  { what: 'an early promotion', notes: [PROMOTED], measured: ['joinToVoterMs = 4;'] },
  { what: 'a rejection', notes: [ended('ALREADY_INITIALIZED')], measured: ['joinRejectionMs = 4;'] },
  { what: 'nothing for a failure', notes: [ended('UNREACHABLE'), PROMOTED], measured: [] },
  {
    what: 'a join that overlaps a failed one',
    notes: [ended('UNREACHABLE'), ended('joined')],
    measured: ['joinMs = 2;'],
  },
])('measures $what from its first request', ({ notes, measured }) => {
  const { world, report, lines } = new Bench();
  const monitor = measureJoinTimes(world, report);
  monitor.onRequest?.(1, 1, partial({ kind: 'join', node: 3 }), -1, 0);
  world.now = 3_000;
  monitor.onSend?.(1, 0, partial({ kind: 'join-ask', question: { node: 3 } }));
  for (const note of notes) {
    world.now += 1_000;
    monitor.onNote?.(0, partial(note));
  }
  expect(lines.map((line) => line.replace(/^at \d+: /, ''))).toEqual(measured);
});

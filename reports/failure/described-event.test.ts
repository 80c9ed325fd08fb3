import { describe, expect, it } from 'vitest';
import type { TraceEvent } from '../../sim/index.ts';
import { plainVocabulary } from '../text/vocabulary.ts';
import { describeEvent } from './described-event.ts';

const message = { kind: 'append', term: 7, entries: [1, 2, 3], leader: null, inner: { a: 1 } };

describe('the description of an event', () => {
  it.each<[Omit<TraceEvent, 'n' | 't'>, string]>([
    [
      { e: 'deliver', node: 'a', from: 'b', sentAt: 1, message },
      'receives append (term 7, 3 entries) from b',
    ],
    [{ e: 'timer', node: 'a', timer: 'election' }, 'timer election fires'],
    [
      { e: 'timer', node: 'a', timer: 'x', effects: [{ save: 4 }, { timer: 'x', due: 3 }, { clear: 'y' }] },
      'timer x fires; saves',
    ],
    // The action after a wait is more informative than the wait itself.
    [
      { e: 'timer', node: 'a', timer: 'x', effects: [{ since: 3 }, { note: { kind: 'won' } }, { save: 4 }] },
      'notes: won; saves',
    ],
    [{ e: 'timer', node: 'a', timer: 'x', effects: [{ since: 3 }, { save: 4 }] }, 'timer x fires; saves'],
    [{ e: 'request', node: 'a', from: 'c', id: 1, body: { kind: 'get' } }, 'receives request get from c'],
    [
      { e: 'request', node: 'a', from: 'c', id: 1, body: { kind: 'request to vote' } },
      'receives request to vote from c',
    ],
    [
      { e: 'request', node: 'a', from: null, id: 1, body: { kind: 'get' } },
      'receives request get from the workload',
    ],
    [{ e: 'durable', node: 'a' }, 'save is durable'],
    [{ e: 'start', node: 'a', disk: 'durable', incarnation: 5 }, 'starts, disk intact'],
    [{ e: 'start', node: 'a', disk: 'corrupt', incarnation: 5 }, 'starts, disk corrupt'],
    [{ e: 'drop', node: 'a', from: 'b', why: 'cut' }, 'drops a message from b: link is cut'],
    [{ e: 'drop', node: 'a', from: 'b', why: 'down' }, 'drops a message from b: node is down'],
    [
      { e: 'drop', node: 'a', from: 'b', why: 'cut', dropped: { kind: 'vote' } },
      'drops vote from b: link is cut',
    ],
    [{ e: 'drop', node: 'a', from: null, why: 'down' }, 'drops a workload request: node is down'],
    [
      {
        e: 'fault',
        position: 1,
        fault: { kind: 'crash', node: 'a' },
        effects: [{ down: 'a', reason: null }],
      },
      'FAULT crash a; a goes down',
    ],
    [
      { e: 'fault', position: 1, fault: { kind: 'crash', node: 'a' }, effects: [{ skipped: 'nobody' }] },
      'FAULT crash a; skipped: no matching node',
    ],
    [{ e: 'fault-end', fault: { kind: 'isolate', node: 'a' } }, 'fault ends: isolate a'],
    [
      { e: 'flap', fault: { kind: 'flap', target: 'a', up: 1_000, down: 2_000 }, down: true },
      'down: flap a: 2 ms down, 1 ms up',
    ],
    [{ e: 'resume', node: 'a' }, 'resumes after its pause'],
    [{ e: 'recovery' }, 'RECOVERY: faults stop, everything is healed and restarted'],
    [{ e: 'skipped', position: 3, request: {} }, 'a workload request is skipped: not applicable now'],
    [{ e: 'eclipse' }, 'eclipse'],
    [
      { e: 'durable', node: 'a', effects: [{ note: 'up' }, { respond: 3, body: 42 }] },
      'save is durable; notes: up; returns 42',
    ],
    [
      { e: 'durable', node: 'a', effects: [{ down: 'a', reason: 'disk full' }] },
      'save is durable; goes down: disk full',
    ],
    [
      {
        e: 'durable',
        node: 'a',
        effects: [
          { respond: 3, body: { kind: 'yes' } },
          { send: 'client', message: { kind: 'yes' }, fate: 'lost' },
        ],
      },
      'save is durable; returns yes to client (lost)',
    ],
    [
      {
        e: 'durable',
        node: 'a',
        effects: [
          { send: 'b', message: { kind: 'x' }, fate: 'sent' },
          { send: 'c', message: { kind: 'x' }, fate: 'lost' },
          { send: 'd', message: { kind: 'y' }, fate: 'cut' },
          { send: 'e', message: { kind: 'y' }, fate: 'held' },
        ],
      },
      'save is durable; sends x to b, c (lost); sends y to d (cut), e (delayed)',
    ],
  ])('describes the event %j', (event, words) => {
    expect(describeEvent({ n: 1, t: 2, ...event } as TraceEvent, plainVocabulary).words).toBe(words);
  });

  it('lists the nodes that the event concerns, and classifies its importance', () => {
    const event = (fields: object): ReturnType<typeof describeEvent> =>
      describeEvent({ n: 1, t: 2, ...fields } as TraceEvent, plainVocabulary);
    expect(event({ e: 'deliver', node: 'a', from: 'b', message })).toMatchObject({
      node: 'a',
      concerns: ['a', 'b'],
      weight: 'routine',
    });
    expect(event({ e: 'timer', node: 'a', timer: 'x', effects: [{ note: 1 }] }).weight).toBe('turn');
    expect(event({ e: 'fault', fault: { kind: 'heal', target: 'all' } })).toMatchObject({
      node: null,
      concerns: [],
      weight: 'fault',
    });
  });
});

describe('the plain vocabulary', () => {
  it('can describe any value', () => {
    const payload = (data: unknown): string => plainVocabulary.payload(data);
    expect(payload([1, 2])).toBe('2 items');
    expect(payload(null)).toBe('nothing');
    expect(payload('text')).toBe('text');
    expect(payload({ a: 1, b: [], c: undefined })).toBe('a 1');
    expect(payload(Object.fromEntries('abcdefghij'.split('').map((key, i) => [key, i])))).toMatch(
      /, h 7, …$/,
    );
  });
});

import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { MILLISECOND as MS } from '../../primitives/clock/micros.ts';
import type { AwaitedState } from '../../primitives/plan/awaited-state.ts';
import type { TimedFault, TimedRequest } from '../../primitives/plan/fault-plan.ts';
import { payloadOf } from '../../testing/scripted-process.ts';
import type { Script, ScriptTypes } from '../../testing/scripted-process.ts';
import { runScripted } from '../../testing/scripted-run.ts';
import type { StateDefinition } from '../spec/state-definition.ts';

/** Every 100 ms, `a` sends a ping to `b`, which responds with a pong 1 ms later. */
const script: Script = {
  timers: ['tick'],
  start(self, out) {
    if (self === 0) out.setTimer(0, 100 * MS, 100 * MS);
  },
  input(input, out, state) {
    if (input.kind === 'timer') {
      out.send(1, payloadOf('ping', state.received.length + 1));
      out.setTimer(0, 100 * MS, 100 * MS);
    } else if (input.kind === 'receive' && input.message.word === 'ping') out.send(0, payloadOf('pong'));
  },
};

const states = new Map<string, StateDefinition<ScriptTypes>>([
  [
    'third-ping',
    { kind: 'message', message: 'ping', matches: ({ n }) => n === 3, label: '@actor is at three' },
  ],
  [
    'second-received',
    {
      kind: 'step',
      reachedBy: (before, after) => (before.received.length === 1 && after.received.length === 2 ? -1 : null),
      label: '@actor has two messages',
    },
  ],
  [
    'a-is-answered',
    {
      kind: 'condition',
      holds: (view) => (view.state(0)?.received.length > 0 ? { actor: 0, peer: 1 } : null),
      label: '@peer has responded to @actor',
    },
  ],
]);

function runPlan(faults: TimedFault[], requests: TimedRequest[] = []) {
  const missed: object[] = [];
  const family = {
    name: 'missed',
    properties: [{ id: 'missed', kind: 'always', requirements: [], statement: '' }],
    monitor: () => ({ onStateMissed: (item: object) => missed.push(item) }),
  };
  const spec = { plan: { faults, requests } };
  const { events, result } = runScripted({
    script,
    system: { states },
    families: [family],
    recovery: 500 * MS,
    spec,
  });
  const injected = events
    .filter(({ e }) => e === 'fault')
    .map(({ t, fault, after }) => ({ ms: t / MS, node: (fault as { node: string }).node, after }));
  return { events, injected, missed, hash: result.hash };
}

const pause = (node: string, after: AwaitedState, at = 0): TimedFault => ({
  at,
  after,
  fault: { kind: 'pause', node, for: 1 },
});

describe('a fault that waits for a state', () => {
  it.each([
    ['ping', 0, '@peer', { ms: 100, node: 'b', after: 'a has sent ping to b' }],
    ['pong', 150 * MS, '@actor', { ms: 201, node: 'b', after: 'b has sent pong to a' }],
    ['third-ping', 0, '@actor', { ms: 300, node: 'a', after: 'a is at three' }],
    ['second-received', 0, '@actor', { ms: 201, node: 'b', after: 'b has two messages' }],
    ['a-is-answered', 0, 'c', { ms: 102, node: 'c', after: 'b has responded to a' }],
    ['a-is-answered', 450 * MS, '@peer', { ms: 450, node: 'b', after: 'b has responded to a' }],
  ])('%s from %i µs on is injected once, at %s', (state, at, node, expected) => {
    expect(runPlan([pause(node, { state }, at)]).injected).toEqual([expected]);
  });

  it('follows the first occurrence in its window by its delay, or is reported as missed', async () => {
    const time = (max: number) => fc.integer({ min: 1, max }).map((ms) => ms * MS + 1);
    await fc.assert(
      fc.property(time(990), time(300), time(300), (at, within, delay) => {
        const planned = pause('c', { state: 'ping', within, delay }, at);
        const ping = Math.ceil(at / (100 * MS)) * 100 * MS;
        const isDue = ping <= at + within && ping + delay < 1000 * MS;
        const { injected, missed } = runPlan([planned]);
        expect(injected.map(({ ms }) => ms)).toEqual(isDue ? [(ping + delay) / MS] : []);
        expect(missed).toEqual(isDue ? [] : [planned]);
      }),
      { seed: 1, numRuns: 60 },
    );
  });

  it('leaves the run unchanged if the state never comes', () => {
    expect(runPlan([pause('c', { state: 'word' })]).hash).toBe(runPlan([]).hash);
  });

  it('is skipped if it names a peer that the state does not have', () => {
    const { events } = runPlan([pause('@peer', { state: 'second-received' })]);
    expect(events.find(({ e }) => e === 'fault').effects).toEqual([{ skipped: 'nobody' }]);
  });

  it('is refused if the state does not exist', () => {
    expect(() => runPlan([pause('a', { state: 'pang' })])).toThrow(
      'plan.faults[0].after.state: there is no state "pang"; available: third-ping, ',
    );
  });
});

it('a request that waits for a state gets the participants as its node and in its body', () => {
  const request = { at: 0, after: { state: 'pong' }, node: '@peer', body: payloadOf('@actor') };
  const requests = runPlan([], [request]).events.filter(({ e }) => e === 'request');
  expect(requests).toMatchObject([{ t: 101 * MS, node: 'a', body: { word: 'b' } }]);
});

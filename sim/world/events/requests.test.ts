import { describe, expect, it } from 'vitest';
import { MILLISECOND } from '../../primitives/clock/micros.ts';
import type { Monitor, PropertyFamily } from '../../checks/property/property.ts';
import { payloadOf } from '../../testing/scripted-process.ts';
import type { Script, ScriptTypes } from '../../testing/scripted-process.ts';
import { deliveries, runScripted } from '../../testing/scripted-run.ts';
import type { ScriptedRun } from '../../testing/scripted-run.ts';

/**
 * The client `x` sends a request to `a`, which responds twice, and also responds to a request that does not
 * exist.
 */
const asking: Script = {
  start(self, out) {
    if (self === 1) out.send(0, payloadOf('ping', 5));
  },
  input(input, out) {
    if (input.kind !== 'request') return;
    out.respond(input.id, payloadOf('pong', input.body.n + 1));
    out.respond(input.id, payloadOf('pong', 99));
    out.respond(12_345, payloadOf('pong', 98));
  },
};

const clientAndServer: ScriptedRun = { members: ['a'], clients: ['x'], script: asking };

function listened(setup: ScriptedRun): string[] {
  const heard: string[] = [];
  const monitor: Monitor<ScriptTypes> = {
    onSend: (from, to, { word, n }) => void heard.push(`${from} sends ${word} ${n} to ${to}`),
    onRequest: (node, id, { n }, origin) => void heard.push(`${node} is asked ${n} by ${origin} as ${id}`),
    onRespond: (node, id, { n }, origin) => void heard.push(`${node} answers ${n} to ${origin} as ${id}`),
    onDeliver: (from, to, { word, n }, sentAt) =>
      void heard.push(`${to} hears ${word} ${n} from ${from}, sent ${sentAt}`),
  };
  const family: PropertyFamily<ScriptTypes> = {
    name: 'listener',
    properties: [{ id: 'listens', sentence: 'It listens.', requirements: [], kind: 'always' }],
    monitor: () => monitor,
  };
  runScripted({ ...setup, families: [family] });
  return heard;
}

describe('a request', () => {
  it('from a client arrives as a request, and its response returns once as a message', () => {
    expect(listened(clientAndServer)).toEqual([
      '1 sends ping 5 to 0',
      '0 is asked 5 by 1 as 1',
      '0 answers 6 to 1 as 1',
      '0 sends pong 6 to 1',
      '1 hears pong 6 from 0, sent 1000',
    ]);
  });

  it('is not created when a service sends to a member, because they exchange plain messages', () => {
    const script: Script = {
      start(self, out) {
        if (self === 1) out.send(0, payloadOf('ping', 5));
      },
      input(input, out) {
        if (input.kind === 'receive' && input.message.word === 'ping')
          out.send(input.from, payloadOf('pong', 6));
      },
    };
    expect(listened({ members: ['a'], services: ['x'], script })).toEqual([
      '1 sends ping 5 to 0',
      '0 hears ping 5 from 1, sent 0',
      '0 sends pong 6 to 1',
      '1 hears pong 6 from 0, sent 1000',
    ]);
  });

  it('of the plan is delivered to its node, and its response is dropped', () => {
    const requests = [{ at: 7, node: 'a', body: payloadOf('ping', 1) }];
    expect(listened({ members: ['a'], script: asking, requests })).toEqual([
      '0 is asked 1 by -1 as 1',
      '0 answers 2 to -1 as 1',
    ]);
  });

  it('of the plan is skipped if it cannot be translated, or if its node is down', () => {
    const run = runScripted({
      members: ['a', 'b'],
      off: ['b'],
      script: asking,
      requests: [
        { at: 7, node: 'nobody', body: payloadOf('ping', 1) },
        { at: 8, node: 'b', body: payloadOf('ping', 1) },
      ],
    });
    expect(run.events.slice(1).map(({ e }) => e)).toEqual(['skipped', 'drop', 'recovery']);
  });

  it('of the plan is also delivered during the recovery, but not after it', () => {
    const requests = [1_500, 2_500].map((at) => ({ at, node: 'a', body: payloadOf('ping', at) }));
    const run = runScripted({ members: ['a'], script: asking, requests, chaos: 1_000, recovery: 1_000 });
    expect(run.result.counts.requests).toBe(1);
  });

  it('gets a new id each time it arrives', () => {
    const heard = listened({ ...clientAndServer, network: { duplicate: 1 } });
    expect(heard.filter((line) => line.includes('asked'))).toEqual([
      '0 is asked 5 by 1 as 1',
      '0 is asked 5 by 1 as 2',
    ]);
  });

  it('gets no response if the network loses it', () => {
    const run = runScripted({
      ...clientAndServer,
      faults: [[500, { kind: 'cut', link: { from: 'a', to: 'x' } }]],
    });
    expect(deliveries(run, 'pong')).toEqual([]);
    expect(run.result.counts).toMatchObject({ responses: 1, dropped: 1 });
  });

  it('is named in the event that drops it on arrival', () => {
    const run = runScripted({
      ...clientAndServer,
      faults: [[500, { kind: 'cut', link: { from: 'x', to: 'a' } }]],
    });
    expect(run.events.find(({ e }) => e === 'drop')).toMatchObject({ from: 'x', dropped: { word: 'ping' } });
  });

  it('is forgotten when the node goes down, so a later incarnation cannot respond', () => {
    const late: Script = {
      timers: ['later'],
      start(self, out) {
        if (self === 1) out.send(0, payloadOf('ping'));
        if (self === 0) out.setTimer(0, 5 * MILLISECOND, 5 * MILLISECOND);
      },
      input(input, out) {
        if (input.kind === 'timer') out.respond(1, payloadOf('pong'));
      },
    };
    expect(deliveries(runScripted({ ...clientAndServer, script: late }), 'pong')).toHaveLength(1);
    const crashed = runScripted({
      ...clientAndServer,
      script: late,
      faults: [[2 * MILLISECOND, { kind: 'crash', node: 'a', for: 1 }]],
    });
    expect(deliveries(crashed, 'pong')).toEqual([]);
  });
});

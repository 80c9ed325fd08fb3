import { describe, expect, it } from 'vitest';
import { MILLISECOND, run } from '../../../sim/index.ts';
import { parseScenario } from '../../input/file/parse-scenario.ts';
import { generateRun } from '../../runs/generate/generate-run.ts';
import { VOCABULARY } from '../../system/known-properties.ts';
import { prepare } from '../../system/prepare.ts';
import { findShortLimit } from './check-times.ts';

const ROUND_TRIP = 400 * MILLISECOND;

/** Runs one controller, 200 ms away from a balancer with these keys, and returns the times of a client's served reads. */
function distantRun(keys: string, more = '') {
  const text = `name: far
summary: a distant controller
system: controllers
cluster: { nodes: 1, config: { raft: { heartbeatTimeout: 1s, electionTimeout: 1s } } }
network: { latency: 200ms }
disk: { latency: 0ms }
balancer: { profile: standard, rise: 1, ${keys} }
workload: { clients: 1, rate: 0/s, through: balancer, attemptTimeout: 5s }
requests: [{ at: 10s, client: client1, get: { key: 0 } }, { at: 14s, client: client1, get: { key: 0 } }]
duration: 18s
recovery: 0s
properties: [balancer-counts, balancer-follows]
${more}`;
  const parsed = parseScenario('far.yaml', text, VOCABULARY);
  if (!parsed.ok) throw new Error(JSON.stringify(parsed.problems));
  const generated = generateRun(parsed.scenario, 1);
  const roundTrips: number[] = [];
  let sentAt = 0;
  const { violation } = run({
    ...prepare(generated),
    watch: (view) => ({
      sendsOf: ['read'],
      onSend(node) {
        if (view.name(node) === 'client1') sentAt = view.now;
      },
      onRespond(_node, _id, body) {
        if (body.kind === 'outcome' && body.status === 'read')
          roundTrips.push((view.now - sentAt) / ROUND_TRIP);
      },
    }),
  });
  expect(violation).toBeNull();
  return {
    roundTrips,
    shortSetting: findShortLimit(generated.balancer ?? expect.unreachable(), ROUND_TRIP)?.setting,
  };
}

describe('a connection to a server (S3.3)', () => {
  it.each(['tcp', 'http'])('takes two more round trips for its first request in %s mode', (mode) => {
    expect(distantRun(`mode: ${mode}`).roundTrips).toEqual([4, 2]);
  });

  it.each([
    ['mode: tcp', 'inter', 1200],
    ['mode: tcp, check: tcp', 'inter', 400],
    ['mode: tcp, check: tcp, checkSsl: true', 'inter', 800],
    ['mode: tcp, timeout: 1s', 'connectTimeout', 800],
    ['mode: tcp', 'connectTimeout', 400],
    ['mode: tcp, ssl: true', 'connectTimeout', 800],
    ['mode: http', 'connectTimeout', 800],
  ])('with %s needs more %s than %i ms', (keys, setting, ms) => {
    expect(distantRun(`${keys}, ${setting}: ${ms - 10}`)).toEqual({ roundTrips: [], shortSetting: setting });
    expect(distantRun(`${keys}, ${setting}: ${ms + 10}`)).toEqual({ roundTrips: [4, 2] });
  });

  it('has no handshakes in a shrunk scenario that does not state them', () => {
    const shrunk = 'shrunkWith: { simulator: 0123456789abcdef, property: balancer-counts }';
    expect(distantRun('mode: tcp, inter: 1s, connectTimeout: 5', shrunk)).toEqual({ roundTrips: [2, 2] });
  });
});

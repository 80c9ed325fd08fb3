import { describe, expect, it } from 'vitest';
import { initialDurable } from '../../../core/raft/index.ts';
import { replicatedMachine } from '../../../core/controller/index.ts';
import { SECOND } from '../../../sim/index.ts';
import type { Fault } from '../../../sim/index.ts';
import type { ClientOutcome, ClientState } from '../../nodes/raft-cluster/client-state.ts';
import { isLivenessChecked } from '../bounds.ts';
import type { ClusterContext } from '../cluster.ts';
import { MonitorFixture } from '../testing/monitor-fixture.ts';
import { context, voters } from '../testing/builders.ts';
import { serving } from './serving.ts';

const MEMBERS = 3;
const CLIENT = MEMBERS;
/** A time far longer than clients must wait with these settings. */
const LONG = 60 * SECOND;

const idle: ClientState = {
  fixed: {
    self: CLIENT,
    incarnation: 9,
    servers: [0, 1, 2],
    attemptTimeout: 1,
    backoff: [1, 1],
    patience: 1,
    maxQueue: 1,
  },
  operations: [],
  server: 0,
  session: 0,
  sequence: 0,
  tag: 0,
  sends: 0,
  phase: 'idle',
};
const timedOut: ClientOutcome = { kind: 'outcome', status: 'unknown', reason: 'TIMEOUT' };
const expired: ClientOutcome = { kind: 'outcome', status: 'unknown', reason: 'SESSION_EXPIRED' };
const read: ClientOutcome = { kind: 'outcome', status: 'read', index: 2, value: 1 };

/** A running cluster of three, and one client. */
function cluster(settings: Partial<ClusterContext> = {}): MonitorFixture {
  return clientOf(new MonitorFixture(serving({ ...context, ...settings }), MEMBERS, 1).startAll(MEMBERS));
}

function clientOf(b: MonitorFixture): MonitorFixture {
  return b.startWith(CLIENT, idle);
}

/** Makes the client repeat an operation that ends with this outcome after ten seconds each time. */
function ask(b: MonitorFixture, outcome: ClientOutcome, lasting = LONG): MonitorFixture {
  for (let passed = 0; passed < lasting; passed += 10 * SECOND) {
    const id = b.request(CLIENT, { kind: 'operation', op: 'get', key: 0 });
    b.pass(10 * SECOND).respond(CLIENT, id, outcome);
  }
  return b;
}

const verdict = (b: MonitorFixture): readonly [violated: number, exercised: number] => {
  b.end();
  return [b.violations.length, b.exercised.get('serves') ?? 0];
};
const FAILS = [1, 1];
const HOLDS = [0, 1];
const SILENT = [0, 0];

describe('a cluster that serves no client operation', () => {
  it("fails the run, and the report lists the clients' errors", () => {
    const b = ask(cluster(), timedOut);
    b.request(CLIENT, { kind: 'operation', op: 'get', key: 0 });
    expect(verdict(b)).toEqual(FAILS);
    expect(b.violations[0]?.detail.seen).toBe('7 failed operations: 6 × TIMEOUT, 1 × no response yet');
  });

  it('gets more time if the network loses messages', () => {
    const { network, disk, clocks } = context.profile;
    const lossy = { profile: { network: { ...network, loss: 0.5 }, disk, clocks } };
    expect(verdict(ask(cluster(lossy), timedOut))).toEqual(SILENT);
    expect(verdict(ask(cluster(lossy), timedOut, 2 * LONG))).toEqual(FAILS);
  });

  it('fails the run even with settings under which no other liveness property is checked', () => {
    const { network, disk, clocks } = context.profile;
    const settings: readonly ClusterContext['profile'][] = [
      { network: { ...network, bandwidth: 1_000 }, disk, clocks },
      { network: { ...network, loss: 0.2 }, disk, clocks },
      { network: { ...network, latency: [300_000, 450_000] }, disk, clocks },
      { network, disk: { latency: [0, 200_000] }, clocks },
    ];
    for (const profile of settings) {
      expect(isLivenessChecked({ ...context, profile })).toBe(false);
      const b = cluster({ profile });
      for (let a = 0; a <= CLIENT; a += 1) {
        const { loss, latency } = profile.network;
        for (let to = 0; to < a; to += 1) b.world.setLink(a, to, { loss, latency });
      }
      expect(verdict(ask(b.conditions(), timedOut, 3 * LONG))).toEqual(FAILS);
    }
  });

  it('names the timeouts that are too short for the network', () => {
    const options = { ...context.options, leaderLeaseTimeout: 60_000 };
    const b = ask(cluster({ options }), timedOut, 3 * LONG);
    b.end();
    expect(b.violations[0].detail.remedy).toContain('raise leaderLeaseTimeout 60 ms');
  });

  it('fails the run even with more voters than the other liveness properties support', () => {
    const b = new MonitorFixture(serving(context), 11, 1).startAll(11).startWith(11, idle);
    for (let i = 0; i < 4; i += 1) b.request(11, { kind: 'operation', op: 'get', key: 0 });
    expect(verdict(b.pass(LONG))).toEqual(FAILS);
  });

  it('fails even if it served clients earlier', () => {
    expect(verdict(ask(ask(cluster(), read), timedOut))).toEqual(FAILS);
  });
});

/** Serves the given number of every forty operations, evenly spread. Each takes half a second. */
function mixed(
  b: MonitorFixture,
  served: number,
  failed: ClientOutcome,
  op: 'get' | 'put' = 'put',
): MonitorFixture {
  for (let i = 0; i < 80; i += 1) {
    const operation = op === 'get' ? { op, key: 0 } : { op, key: 0, value: i };
    const id = b.request(CLIENT, { kind: 'operation', ...operation });
    b.pass(SECOND / 2).respond(CLIENT, id, i % (40 / served) === 0 ? read : failed);
  }
  return b;
}

describe('a cluster that serves less than a quarter of the operations', () => {
  it.each(['get', 'put'] as const)('fails the run, even if it serves a %s request now and then', (op) => {
    const b = mixed(cluster(), 8, timedOut, op);
    expect(verdict(b)).toEqual(FAILS);
    expect(b.violations[0]?.detail.seen).toMatch(/^not served: 64 × TIMEOUT/);
    expect(verdict(mixed(cluster(), 10, timedOut, op))).toEqual(HOLDS);
  });

  it('fails if sessions expire before they are used', () => {
    expect(verdict(mixed(cluster(), 8, expired))).toEqual(FAILS);
  });

  it('fails if it serves all reads but hardly any writes', () => {
    expect(verdict(mixed(mixed(cluster(), 40, timedOut, 'get'), 8, timedOut))).toEqual(FAILS);
  });

  it('does not fail the run for operations that overloaded clients refuse themselves, or after too short a time', () => {
    const b = cluster();
    for (let i = 0; i < 100; i += 1) {
      const id = b.request(CLIENT, { kind: 'operation', op: 'get', key: 0 });
      b.respond(CLIENT, id, { kind: 'outcome', status: 'failed', reason: 'OVERLOADED' });
    }
    expect(verdict(ask(b, read))).toEqual(HOLDS);
    const short = cluster();
    for (let i = 0; i < 100; i += 1) {
      const id = short.request(CLIENT, { kind: 'operation', op: 'get', key: 0 });
      short.pass(SECOND / 100).respond(CLIENT, id, timedOut);
    }
    expect(verdict(short)).toEqual(SILENT);
  });

  it('is not checked while a fault is active, or with timeouts that a swarm has generated', () => {
    const slow: Fault = { kind: 'diskSlow', node: 'ctrl1', latency: [1, 1], for: LONG };
    expect(verdict(mixed(cluster().fault(slow), 8, timedOut).fault(slow, true))).toEqual(SILENT);
    expect(verdict(mixed(cluster({ drawnTimeouts: true }), 8, timedOut))).toEqual(HOLDS);
  });
});

describe('a cluster fails the property serves', () => {
  it('if two of its three members hang until the end in saves that a fault has slowed', () => {
    const slow: Fault = { kind: 'diskSlow', node: 'ctrl1', latency: [LONG, LONG], for: 1 };
    const b = cluster().fault(slow);
    for (const node of [0, 1]) b.world.node(node).savingSince = b.world.now;
    expect(verdict(ask(b.pass(SECOND).fault(slow, true), timedOut))).toEqual(FAILS);
  });
});

describe('a cluster passes the property serves', () => {
  it('if it serves an operation now and then', () => {
    expect(verdict(ask(ask(cluster(), timedOut), read, 1))).toEqual(HOLDS);
    expect(verdict(ask(ask(cluster(), timedOut), expired, 1))).toEqual(HOLDS);
  });
});

describe('a cluster is exempt from the property serves', () => {
  it('if its clients start few operations, or only for a short time', () => {
    expect(verdict(ask(cluster(), timedOut, 3 * 10 * SECOND))).toEqual(SILENT);
    const b = cluster().pass(LONG);
    for (let i = 0; i < 10; i += 1) {
      b.respond(CLIENT, b.request(CLIENT, { kind: 'operation', op: 'get', key: 0 }), timedOut);
    }
    expect(verdict(b)).toEqual(SILENT);
  });

  it('while a fault is active on any node or link', () => {
    const slow: Fault = { kind: 'diskSlow', node: 'ctrl1', latency: [1, 1], for: LONG };
    const disturbed: readonly ((b: MonitorFixture) => MonitorFixture)[] = [
      (b) => b.stop(0),
      (b) => b.fault(slow),
      (b) => {
        b.world.node(1).paused = true;
        return b.conditions();
      },
      (b) => {
        b.world.setLink(CLIENT, 2, { cut: true });
        return b.conditions();
      },
      (b) => {
        b.world.node(1).ppm = 50_000;
        return b.conditions();
      },
    ];
    for (const disturb of disturbed) expect(verdict(ask(disturb(cluster()), timedOut))).toEqual(SILENT);
    const healed = ask(cluster().fault(slow), timedOut).fault(slow, true);
    expect(verdict(ask(healed, timedOut, 1))).toEqual(SILENT);
    expect(verdict(ask(healed, timedOut))).toEqual(FAILS);
  });

  it('if a swarm has generated timeouts that are too short', () => {
    const { network, disk, clocks } = context.profile;
    const far = { network: { ...network, latency: [300_000, 450_000] as const }, disk, clocks };
    const generated = { drawnTimeouts: true } as const;
    expect(verdict(ask(cluster({ ...generated, profile: far }), timedOut))).toEqual(SILENT);
    expect(verdict(ask(cluster(generated), timedOut))).toEqual(FAILS);
  });

  it('if a swarm has generated a lease that one lost heartbeat ends, on a lossy network', () => {
    const { network, disk, clocks } = context.profile;
    const { heartbeatInterval } = context.options;
    const twoHeartbeats = 2 * heartbeatInterval + 2 * network.latency[1] + 4 * disk.latency[1];
    const verdictOf = (leaderLeaseTimeout: number, loss: number, drawn = true): unknown => {
      const options = { ...context.options, leaderLeaseTimeout };
      const profile = { network: { ...network, loss }, disk, clocks };
      return verdict(ask(cluster({ options, profile, ...(drawn ? { drawnTimeouts: true } : {}) }), timedOut));
    };
    expect(verdictOf(twoHeartbeats - 1, 0.06)).toEqual(SILENT);
    expect(verdictOf(twoHeartbeats, 0.06)).toEqual(FAILS);
    expect(verdictOf(twoHeartbeats - 1, 0.05)).toEqual(FAILS);
    expect(verdictOf(twoHeartbeats - 1, 0.06, false)).toEqual(FAILS);
  });

  it('if it was not bootstrapped, or has lost the disks of its majority', () => {
    const blank = new MonitorFixture(serving(context), MEMBERS, 1);
    expect(verdict(ask(clientOf(blank), timedOut))).toEqual(SILENT);
    const b = cluster();
    for (const node of [1, 2]) {
      b.stop(node).start(node, initialDurable(voters(0), 10 + node, replicatedMachine));
    }
    expect(verdict(ask(b, timedOut))).toEqual(SILENT);
  });
});

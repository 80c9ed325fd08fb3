import { describe, expect, it } from 'vitest';
import { describeProblem } from '../../../sim/format/yaml/problem.ts';
import { controllerSettings } from '../configuration/controller-settings.ts';
import { parseConfiguration } from '../configuration/parse-configuration.ts';
import { readController } from '../configuration/read-controller.ts';
import { optionErrors } from '../../../core/raft/index.ts';
import { attentionAfter } from '../../observers/findings/testing/attention-after.ts';
import { DIFFERENCES } from './openziti-differences.ts';
import type { DifferenceId } from './openziti-differences.ts';

/** Returns the warnings about differences for a controller's file, or else its errors. */
function messagesOf(text: string): readonly string[] {
  const parsed = parseConfiguration('ctrl.yaml', text);
  return parsed.ok ? parsed.differences.map(({ message }) => message) : parsed.problems.map(describeProblem);
}

describe("a controller's file", () => {
  it('has no warning if it states only settings that both have', () => {
    expect(messagesOf('cluster: { electionTimeout: 7s, trailingLogs: 9, preferredLeader: true }')).toEqual(
      [],
    );
  });

  it("has one warning that names all of Lockstep's own keys", () => {
    expect(messagesOf('cluster: { reads: lease, maxPending: 9 }\neviction: { after: 1m }')).toEqual([
      "cluster.reads, cluster.maxPending and eviction: Lockstep's own settings: OpenZiti ignores them. They apply only to Lockstep's controllers.",
    ]);
  });

  it.each(['raft', 'cluster'])('is told that OpenZiti ignores %s.heartbeatInterval', (section) => {
    expect(messagesOf(`${section}: { heartbeatInterval: 200ms }`)).toEqual([
      expect.stringContaining('It ignores heartbeatInterval.'),
    ]);
  });

  it('is told if no listener serves the health checks', () => {
    const file = (binding: string): string =>
      `cluster: {}\nweb: [{ name: a, bindPoints: [{ interface: '0.0.0.0:1280', address: 'a:1280' }], apis: [{ binding: ${binding} }] }]`;
    expect(messagesOf(file('fabric'))).toEqual([expect.stringContaining('no health check for leaders')]);
    expect(messagesOf(file('health-checks'))).toEqual([]);
  });

  it('starts a live controller without these warnings', () => {
    const text = 'cluster: { heartbeatInterval: 200ms, commitTimeout: 9s, leaderLeaseTimeout: 500ms }';
    expect(messagesOf(text)).toHaveLength(2);
    expect(readController('ctrl.yaml', text)).toMatchObject({ ignored: [] });
  });
});

describe('a lease, with a heartbeatTimeout of 20 s', () => {
  const file = (keys: string): string => `cluster: { electionTimeout: 20s, heartbeatTimeout: 20s, ${keys} }`;
  const aboutLease = (keys: string): readonly string[] =>
    messagesOf(file(keys)).filter((message) => message.includes('leaderLeaseTimeout'));

  it('is warned about if it is shorter than the longest interval between two contacts', () => {
    expect(aboutLease('commitTimeout: 20s, leaderLeaseTimeout: 3999ms')).toEqual([
      'cluster.leaderLeaseTimeout: OpenZiti contacts an idle follower only every 2s to 4s, and leaderLeaseTimeout is 3.999s, so its leader keeps stepping down; it needs a leaderLeaseTimeout of more than twice commitTimeout',
    ]);
    expect(aboutLease('commitTimeout: 20s, leaderLeaseTimeout: 4s')).toEqual([]);
  });

  it('is warned about at commitTimeout if it has its default', () => {
    expect(aboutLease('commitTimeout: 1600ms')).toEqual([
      expect.stringMatching(/^cluster.commitTimeout: .* every 1.6s to 3.2s/),
    ]);
  });

  it('is compared with a commitTimeout that is an alias', () => {
    expect(aboutLease('applyTimeout: &long 2s, commitTimeout: *long')).toHaveLength(1);
  });

  it('is an error if it is shorter than every interval, with advice that names no key of Lockstep', () => {
    const text = file('commitTimeout: 20s, leaderLeaseTimeout: 1s');
    expect(parseConfiguration('ctrl.yaml', text).ok).toBe(false);
    expect(messagesOf(text)).toEqual([expect.stringContaining('more than twice commitTimeout')]);
    expect(messagesOf(text).join()).not.toContain('heartbeatInterval');
  });

  it("is only a warning then if heartbeatInterval makes it work for Lockstep's controller", () => {
    const keys = 'commitTimeout: 20s, leaderLeaseTimeout: 1s, heartbeatInterval: 200ms';
    expect(parseConfiguration('ctrl.yaml', file(keys)).ok).toBe(true);
    expect(aboutLease(keys)).toEqual([expect.stringContaining('keeps stepping down')]);
  });

  it('can be shorter than the interval of heartbeats, because commitTimeout renews it too', () => {
    const parsed = parseConfiguration('ctrl.yaml', file('leaderLeaseTimeout: 1s'));
    expect(parsed).toMatchObject({ ok: true, differences: [] });
    expect(parsed.ok && optionErrors(controllerSettings(parsed.configuration).controller.raft)).toEqual([]);
  });
});

describe('a run', () => {
  interface Run {
    readonly faults?: readonly string[];
    readonly cluster?: string;
    readonly workload?: string;
    readonly system?: string;
    readonly duration?: string;
  }
  function differencesIn({
    faults = [],
    cluster = '',
    workload,
    system = 'controllers',
    duration = '25s',
  }: Run): readonly string[] {
    const { remarks = [] } =
      attentionAfter(system, `{ nodes: 3, ${cluster} }`, faults, duration, workload) ?? {};
    return remarks.flatMap(({ kind }) => /^openziti-(.+)/.exec(kind)?.[1] ?? []);
  }
  const hung = "{ at: 10s, diskSlow: { node: '@leader', latency: 1h } }";
  const RUNS: Partial<Record<DifferenceId, Run>> = {
    'hung-disk': { faults: [hung] },
    'lost-disk': { faults: ["{ at: 10s, diskWipe: { node: '@follower', for: 1s } }"] },
    'join-address': { faults: ["{ at: 10s, join: { node: ctrl2, address: 'tls:elsewhere:1280' } }"] },
    'join-suffrage': { faults: ['{ at: 10s, join: { node: ctrl2, as: learner } }'] },
    'endpoint-lease': {
      faults: ["{ at: 10s, isolate: '@leader', for: 5s }"],
      // The leader steps down at its next heartbeat, long after its lease has expired.
      cluster: 'config: { raft: { heartbeatInterval: 1400ms } }',
      workload: '{ clients: 0, visits: 20/s }',
    },
    'silent-peer': { faults: ["{ at: 10s, isolate: '@follower', for: 5s }"] },
    'brief-leader': {
      cluster: 'config: { raft: { warnWhenLeaderlessFor: 15s, leaderlessEndsAfter: 14s } }',
      faults: ['{ at: 8s, crash: ctrl1 }', '{ at: 8s, crash: ctrl2 }'],
    },
    'unsafe-removal': { faults: ['{ at: 0s, crash: ctrl3 }', '{ at: 15s, remove: ctrl2 }'], duration: '45s' },
    rejoin: {
      faults: [
        '{ at: 1s, isolate: ctrl3, for: 20s }',
        '{ at: 15s, remove: ctrl3 }',
        '{ at: 24s, join: { node: ctrl3 } }',
        '{ at: 28s, diskWipe: { node: ctrl3, for: 1s } }',
      ],
      duration: '30s',
    },
    'repeated-handover': {
      cluster: 'preferredLeaders: 1',
      faults: ['{ at: 1s, crash: ctrl3, for: 25s }'],
      duration: '45s',
    },
    'vote-guard': { cluster: 'config: { raft: { voteGuard: timeout } }' },
    'non-members': {
      cluster: 'spares: 1',
      duration: '90s',
      faults: ['{ at: 15s, start: ctrl4 }', '{ at: 15001ms, apiDown: ctrl4, for: 2m }'],
    },
  };

  it.each(Object.entries(DIFFERENCES).filter(([, { inRuns }]) => inRuns !== undefined))(
    'reports %s',
    (id) => {
      const reported = differencesIn(RUNS[id as DifferenceId] ?? {});
      // Most of these faults also silence a peer.
      expect(reported.filter((each) => each === id || each !== 'silent-peer')).toEqual([id]);
    },
  );

  it("reports only the silence if a follower's disk hangs, and a member repeats its join", () => {
    const faults = [hung.replace('@leader', '@follower'), '{ at: 9s, join: { node: ctrl2 } }'];
    expect(differencesIn({ faults })).toEqual(['silent-peer']);
  });

  it('reports nothing for a first handover, for peers that are down, or for a warning after a stable leader', () => {
    const cluster = 'preferredLeaders: 1, config: { raft: { warnWhenLeaderlessFor: 10s } }';
    const faults = ['{ at: 25s, crash: ctrl2 }', '{ at: 25s, crash: ctrl1 }'];
    expect(differencesIn({ cluster, faults, duration: '45s' })).toEqual([]);
  });

  it('reports nothing if a node loses its disk after its removal', () => {
    const faults = ['{ at: 10s, remove: ctrl3 }', '{ at: 20s, diskWipe: { node: ctrl3, for: 1s } }'];
    expect(differencesIn({ faults })).toEqual([]);
  });

  it('of plain Raft members reports nothing, because they do not stand for OpenZiti', () => {
    expect(differencesIn({ system: 'raft', faults: [hung] })).toEqual([]);
  });
});

import { describe, expect, it } from 'vitest';
import { lastIndex, termAt } from '../../../core/raft/index.ts';
import { controllerCluster } from '../../../exports/controller-cluster.ts';
import { SECOND, run } from '../../../sim/index.ts';
import type { AcceptanceResult } from '../../../sim/checks/property/acceptance-result.ts';
import { memberNodes } from '../../observers/facts/members.ts';
import { parseScenario } from '../../input/file/parse-scenario.ts';
import { ACCEPTANCE_STEPS } from '../../input/file/scenario-keywords.ts';
import { generateRun } from '../generate/generate-run.ts';
import type { ClusterMonitor, View } from '../../properties/cluster.ts';
import { asController } from '../../nodes/raft-cluster/types.ts';
import { freezeScenario } from '../shrink/freeze.ts';
import { runShrinker } from '../shrink/shrink-run.ts';
import { VOCABULARY } from '../../system/known-properties.ts';
import { prepare } from '../../system/prepare.ts';
import { scenarioForm } from '../../system/scenario-form.ts';
import { patched } from '../../testing/patch.ts';
import { SCENARIO_NAMES, scenarioText } from '../../testing/scenario-files.ts';
import { runWithSabotage } from '../../testing/with-sabotage.ts';
import type { Sabotage } from '../../testing/with-sabotage.ts';

const BASE = {
  name: 'test',
  summary: 'a test',
  system: 'controllers',
  cluster: { nodes: 3, spares: 1 },
  network: { latency: '50ms..200ms' },
  workload: { clients: 0 },
  duration: '10s',
};

function parsed(text: string) {
  const result = parseScenario('test.yaml', text, VOCABULARY);
  if (!result.ok) expect.unreachable(JSON.stringify(result.problems));
  return result.scenario;
}

const scenarioWith = (keys: object) => parsed(JSON.stringify({ ...BASE, ...keys }));

function outcomeOf(keys: object, sabotage: Sabotage = () => ({})) {
  const results: AcceptanceResult[] = [];
  const spec = prepare(generateRun(scenarioWith(keys), 1), ['accepts-work', 'recovers', 'serves']);
  const watch = () => ({ onAcceptance: (each: AcceptanceResult) => results.push(each) });
  const steps = (kind: string) => results.filter((each) => each.kind === kind).map(({ step }) => step);
  return {
    ...runWithSabotage({ ...spec, watch }, sabotage),
    completed: steps('completed'),
    skipped: steps('skipped'),
  };
}

const dropping =
  (kind: string): Sabotage =>
  (_node, out) => ({
    send(to, message) {
      if (message.kind !== kind) out.send(to, message);
    },
  });

describe('a correct cluster', () => {
  it.each(ACCEPTANCE_STEPS)('completes the step %s', (step) => {
    expect(outcomeOf({ acceptance: [step] })).toMatchObject({
      violation: null,
      completed: ['recover', step],
    });
  });

  it('hands over to a running voter right after a minority has gone down', () => {
    const scenario = scenarioWith({ cluster: { nodes: 5 }, acceptance: ['minorityDown', 'transfer'] });
    const violations = [1, 2, 3, 4, 5, 6].flatMap(
      (seed) => run(prepare(generateRun(scenario, seed), ['accepts-work'])).violation ?? [],
    );
    expect(violations).toEqual([]);
  });

  it.each([3, 4, 5])('elects a leader with a bare majority of %i voters whose logs conflict', (nodes) => {
    const scenario = scenarioWith({ cluster: { nodes }, acceptance: ['conflictingLogs'] });
    const requests: { isLonger: boolean; hasEarlierTerm: boolean; running: number }[] = [];
    const watch = (view: View): ClusterMonitor => ({
      onDeliver(_from, to, message) {
        const raft = asController(view.state(to))?.raft;
        if (message.kind !== 'vote' || raft === undefined) return;
        requests.push({
          isLonger: message.lastIndex > lastIndex(raft),
          hasEarlierTerm: message.lastTerm < termAt(raft.durable.log, lastIndex(raft)),
          running: memberNodes(view).filter((node) => view.isUp(node)).length,
        });
      },
    });
    const { violation } = run({ ...prepare(generateRun(scenario, 1), ['accepts-work']), watch });
    expect(violation).toBeNull();
    expect(requests).toContainEqual({
      isLonger: true,
      hasEarlierTerm: true,
      running: Math.floor(nodes / 2) + 1,
    });
  });

  it('serves a write and a read through each member, also without forwarding', () => {
    const cluster = { nodes: 3, config: { controller: { forwarding: false } } };
    const { measures } = outcomeOf({ cluster, acceptance: ['serve'] });
    expect(measures).toMatchObject({ acceptanceWriteMs: { n: 3 }, acceptanceReadMs: { n: 3 } });
  });

  it('serves clients behind the balancer during a handover and a failover, in some default seed', () => {
    const chaos = parsed(scenarioText('chaos'));
    const ids = ['handover-serves-clients', 'failover-serves-clients'];
    const showsBoth = Array.from({ length: 100 })
      .keys()
      .map((index) => generateRun(chaos, 5_600_000 + index))
      .filter(({ balancer }) => balancer !== undefined)
      .some((each) => run(prepare(each, ids)).properties.every(({ status }) => status === 'held'));
    expect(showsBoth).toBe(true);
  });
});

describe('a step is skipped and counted', () => {
  it('if the membership excludes it', () => {
    expect(outcomeOf({ cluster: { nodes: 1 }, acceptance: ACCEPTANCE_STEPS })).toMatchObject({
      violation: null,
      completed: ['recover', 'serve'],
      measures: { acceptanceStepsDone: { right: 2, n: 9 } },
    });
  });

  it('if a timeout of joins is too short for the network', () => {
    const cluster = { ...BASE.cluster, config: { controller: { join: { stepTimeout: '300ms' } } } };
    expect(outcomeOf({ cluster, acceptance: ['join', 'serve'] })).toMatchObject({
      violation: null,
      skipped: ['join'],
    });
  });

  it('if a majority has lost its disks', () => {
    const faults = ['ctrl1', 'ctrl2'].map((node) => ({ at: '8s', diskWipe: { node, for: '1s' } }));
    expect(outcomeOf({ faults, acceptance: ['serve'] })).toMatchObject({
      violation: null,
      skipped: ['recover', 'serve'],
    });
  });

  it('with the name of a setting that rules liveness out', () => {
    const cluster = { nodes: 3, config: { raft: { electionTimeout: '1s', heartbeatTimeout: '1s' } } };
    const result = outcomeOf({ cluster, acceptance: 'drawn' }).properties.find(
      ({ id }) => id === 'accepts-work',
    );
    expect(result?.exemption).toContain('electionTimeout 1 s');
  });
});

describe('a failure', () => {
  it.each([
    ['vote', 'serve', 'recovers', /the recovery takes more than \d+ µs: there is no leader/],
    [
      'forward',
      'serve',
      'serves',
      /a write through ctrl\d takes more than \d+ µs: ctrl\d (does not respond|refuses)/,
    ],
    [
      'timeout-now',
      'transfer',
      'accepts-work',
      /a transfer of leadership.* through ctrl\d (fails|takes more)/,
    ],
    ['join-finding', 'join', 'accepts-work', /the join of ctrl4 through ctrl\d fails: .* with UNREACHABLE/],
  ])(
    'without any %s message names the operation, and the refusal or the bound',
    (kind, step, property, message) => {
      const { violation } = outcomeOf({ acceptance: [step] }, dropping(kind));
      expect(violation?.property).toBe(property);
      expect(violation?.message).toMatch(message);
    },
  );

  it('is not hidden by the lost disk of a minority', () => {
    const faults = [{ at: '8s', diskWipe: { node: 'ctrl1', for: '1s' } }];
    expect(outcomeOf({ faults, acceptance: [] }, dropping('vote')).violation?.property).toBe('recovers');
  });

  it('is not hidden by the retries that a preferred leader and short timeouts allow', () => {
    const cluster = {
      ...BASE.cluster,
      preferredLeaders: 1,
      config: { controller: { join: { stepTimeout: '1s' } } },
    };
    const { violation } = outcomeOf({ cluster, acceptance: ['join'] }, dropping('join-bind'));
    expect(violation?.message).toContain('the join of ctrl4');
  });

  it.each([
    { laterBug: 'none', property: undefined },
    { laterBug: 'forward', property: 'serves' },
  ])(
    'of a property that is not checked drops no later step, whose bug is $laterBug',
    ({ laterBug, property }) => {
      const spec = prepare(generateRun(scenarioWith({ acceptance: ['join', 'serve'] }), 1), ['serves']);
      const completed: string[] = [];
      const watch = () => ({
        onAcceptance: ({ kind, step }: AcceptanceResult) => kind === 'completed' && completed.push(step),
      });
      const { violation } = runWithSabotage({ ...spec, watch }, (node, out) =>
        dropping(completed.includes('join') ? laterBug : 'join-finding')(node, out),
      );
      expect(completed).toContain('join');
      expect(violation?.property).toBe(property);
    },
  );

  it('shrinks to the step that shows it', () => {
    const scenario = scenarioWith({ acceptance: ['serve', 'transfer', 'join', 'remove'] });
    const frozen = freezeScenario(scenario, generateRun(scenario, 1), 'accepts-work');
    const violationOf = (candidate: { scenario: typeof frozen; seed: number | string }) =>
      runWithSabotage(prepare(generateRun(candidate.scenario, candidate.seed)), dropping('join-finding'))
        .violation;
    const shrinker = runShrinker(
      frozen,
      1,
      violationOf({ scenario: frozen, seed: 1 }) ?? expect.unreachable(),
    );
    for (let tries = 0; tries < 12 && shrinker.next !== null; tries += 1)
      shrinker.tell(violationOf(shrinker.next));
    expect(shrinker.best.candidate.scenario.acceptance).toEqual(['join']);
  });
});

describe('a joining node that reports another cluster', () => {
  const SECOND_CLUSTER = [
    { at: '1s', isolate: 'ctrl4', for: '9s' },
    { at: '2s', start: 'ctrl4' },
    { at: '3s', init: 'ctrl4' },
  ];

  /** Runs a join, during which the node reports another cluster in its first `times` responses. */
  function joinWithReports(
    times: number,
    faults: readonly object[],
    report: object = { 'finding.clusterInView': 7 },
  ) {
    let reports = 0;
    return outcomeOf({ faults, acceptance: ['join'] }, (_node, out) => ({
      send(to, message) {
        const isCheck = message.kind === 'join-finding' && message.finding.layer === 'consistency';
        out.send(to, isCheck && reports++ < times ? patched(message, report) : message);
      },
    }));
  }

  it('is added again if the run has had one', () => {
    expect(joinWithReports(2, SECOND_CLUSTER)).toMatchObject({
      violation: null,
      completed: ['recover', 'join'],
    });
  });

  it('fails the step if it never forgets that cluster', () => {
    expect(joinWithReports(Infinity, SECOND_CLUSTER).violation?.message).toMatch(
      /takes more.*TOPOLOGY_CONFLICT/,
    );
  });

  it('does not excuse a conflict of another kind', () => {
    const { violation } = joinWithReports(2, SECOND_CLUSTER, { 'finding.deployment': 'other' });
    expect(violation?.message).toMatch(/fails: .*TOPOLOGY_CONFLICT/);
  });

  it('fails the step at once if the run has had none', () => {
    expect(joinWithReports(2, []).violation?.message).toMatch(/fails: .*TOPOLOGY_CONFLICT/);
  });
});

describe('the phase', () => {
  it.each([
    { join: { node: 'ctrl1', via: 'ctrl4' } },
    { join: { node: 'ctrl4', via: 'ctrl4' } },
    { remove: 'ctrl1', via: 'ctrl4' },
  ])('waits for the request %j that a blank node still forwards', (request) => {
    const faults = [
      { at: '19.9s', start: 'ctrl4' },
      { at: '19.99s', ...request },
    ];
    const order: string[] = [];

    run({
      ...prepare(generateRun(scenarioWith({ faults, duration: '20s', acceptance: [] }), 1)),
      watch: () => ({
        onRespond: () => order.push('response'),
        onAcceptance: ({ kind, step }) => kind === 'completed' && order.push(step),
      }),
    });

    expect(order).toEqual(['response', 'recover']);
  });

  it("waits for a delayed copy of an operator's request that has got its response", () => {
    const faults = [
      { at: '10s', slow: { node: 'operator', latency: '30s', for: '1ms' } },
      { at: '10s', transfer: {}, by: 'operator' },
    ];
    const order: string[] = [];

    run({
      ...prepare(generateRun(scenarioWith({ faults, duration: '20s', acceptance: [] }), 1)),
      watch: () => ({
        onRequest: (_node, _id, { kind }, _origin, sentAt) =>
          kind === 'operate' && order.push(sentAt === 10_000_000 ? 'delayed request' : 'retry'),
        onAcceptance: ({ kind, step }) => kind === 'completed' && order.push(step),
      }),
    });

    expect(order).toEqual(['retry', 'delayed request', 'recover']);
  });

  it("waits for a delayed request for a session, which could evict the new client's", () => {
    const keys = {
      cluster: { ...BASE.cluster, config: { raft: { maxSessions: 2 } } },
      workload: { clients: 1 },
      faults: [{ at: '0s', slow: { node: 'client1', latency: '60s', for: '10s' } }],
      acceptance: [],
    };
    const order: string[] = [];

    run({
      ...prepare(generateRun(scenarioWith(keys), 1)),
      watch: () => ({
        onRequest: (_node, _id, { kind }, _origin, sentAt) =>
          kind === 'open-session' && sentAt < 10_000_000 && order.push('delayed request'),
        onAcceptance: ({ kind, step }) => kind === 'completed' && order.push(step),
      }),
    });

    expect(order.slice(-2)).toEqual(['delayed request', 'recover']);
  });

  it('does not depend on the selected properties', () => {
    const generated = generateRun(scenarioWith({ acceptance: 'drawn' }), 1);
    expect(run({ ...prepare(generated), families: [] }).hash).toBe(run(prepare(generated)).hash);
  });

  it('is part of no released scenario but the default one', () => {
    expect(SCENARIO_NAMES.filter((name) => parsed(scenarioText(name)).acceptance !== undefined)).toEqual([
      'chaos',
      'regions',
    ]);
  });

  it("is not part of the runs for a user's properties", () => {
    const cluster = controllerCluster({ properties: [], features: true });
    const { system, span } = cluster.specOf({
      seed: 1,
      nodes: 3,
      duration: SECOND,
      plan: { faults: [], requests: [] },
    });
    expect({ hasPhase: 'acceptance' in system, recovery: span.recovery }).toEqual({
      hasPhase: false,
      recovery: 20 * SECOND,
    });
  });

  it('is not required by a group of properties in a scenario without it', () => {
    expect(scenarioForm.required(scenarioWith({ exercise: ['cluster'] }), null)).not.toContain(
      'accepts-work',
    );
  });

  it('is refused for plain Raft members', () => {
    const text = JSON.stringify({ ...BASE, system: 'raft', acceptance: 'drawn' });
    expect(parseScenario('test.yaml', text, VOCABULARY)).toMatchObject({
      problems: [{ found: 'an acceptance phase' }],
    });
  });
});

import { describe, expect, it } from 'vitest';
import { SECOND, Shrinker } from '../../../sim/index.ts';
import type { Violation } from '../../../sim/index.ts';
import type { Scenario } from '../../input/file/scenario.ts';
import { costOf, keyOf, otherSeeds, withExtraTime } from './candidate.ts';
import type { RunPass } from './candidate.ts';
import { fewerNodes, withMembers } from './fewer-nodes.ts';
import { lessWork, noWork } from './less-work.ts';
import { rounderSettings, simplerSettings } from './simpler-settings.ts';
import {
  lastActions,
  roundLength,
  rounderActionTimes,
  shorterGaps,
  simplerActions,
  truncateAtFailure,
} from './times.ts';

const BASE: Scenario = { name: 'x', summary: 'y', duration: [10 * SECOND, 10 * SECOND] };
const crash = (seconds: number, node = 'ctrl1') =>
  ({ at: seconds * SECOND, fault: { kind: 'crash', node } }) as const;
const read = (at: number, client = 'client1') =>
  ({ at, client, operation: { kind: 'operation', op: 'get', key: 0 } }) as const;

/** Returns the scenarios that a pass tries if none of them fails. */
function proposals(pass: RunPass, change: Partial<Scenario>, failure: Partial<Violation> = {}): Scenario[] {
  const shrinker = new Shrinker(
    { candidate: { scenario: { ...BASE, ...change }, seed: 1 }, failure: failure as Violation },
    pass,
    keyOf,
  );
  const tried: Scenario[] = [];
  for (let { next } = shrinker; next !== null; next = shrinker.next) {
    tried.push(next.scenario);
    shrinker.tell(null);
  }
  return tried;
}

/** Formats the times of the faults and of the end, in seconds. */
const timesOf = ({ faults = [], duration = [0, 0] }: Scenario): string =>
  [...faults.map(({ at }) => at), duration[1]].map((at) => at / SECOND).join(' ');

describe('the shrinker proposes', () => {
  it('to remove all, half or a quarter of each gap, from the last, but at least 100 ms', () => {
    expect(proposals(shorterGaps, { faults: [crash(2), crash(2), crash(9.8)] }).map(timesOf)).toEqual([
      '2 2 9.8 9.8',
      '2 2 9.8 9.9',
      '2 2 2 2.2',
      '2 2 5.9 6.1',
      '2 2 7.85 8.05',
      '0 0 7.8 8',
      '1 1 8.8 9',
      '1.5 1.5 9.3 9.5',
    ]);
  });

  it('ever more of the last actions, with and without the idle start', () => {
    expect(proposals(lastActions, { faults: [crash(1), crash(4), crash(8)] }).map(timesOf)).toEqual([
      '1 3',
      '0 2',
      '1 5 7',
      '0 4 6',
      '0 3 7 9',
    ]);
    expect(proposals(lastActions, {})).toEqual([]);
  });

  it('to cut or to drop the recovery in which the run fails', () => {
    const tried = proposals(truncateAtFailure, { recovery: 5 * SECOND }, { atMicros: 12 * SECOND - 1 });
    expect(tried.map((each) => [timesOf(each), each.recovery])).toEqual([
      ['12', 0],
      ['10', 2 * SECOND],
    ]);
    expect(proposals(truncateAtFailure, {}, { atMicros: 10 * SECOND - 1 })).toEqual([]);
    expect(proposals(truncateAtFailure, {}, { atMicros: 4 * SECOND - 1 }).map(timesOf)).toEqual(['4']);
  });

  it('round times, in order, and for at most 20 requests', () => {
    expect(proposals(roundLength, { duration: [1_230_000, 1_230_000] }).map(timesOf)).toEqual(['2', '1.3']);
    expect(proposals(rounderActionTimes, { faults: [crash(1.1), crash(1.2)] }).map(timesOf)).toContain(
      '1 1.1 10',
    );
    const requests = (length: number) => Array.from({ length }, (_, index) => read(1_100_000 + index));
    const tried = proposals(rounderActionTimes, { requests: requests(20) }).map(
      (each) => each.requests?.map(({ at }) => at) ?? [],
    );
    expect(tried.length).toBeGreaterThanOrEqual(20);
    expect(tried).toEqual(tried.map((times) => times.toSorted((a, b) => a - b)));
    expect(proposals(rounderActionTimes, { requests: requests(21) })).toEqual([]);
    expect(
      proposals(rounderSettings, { disk: { latency: [1_234, 1_234] } }).map(({ disk }) => disk?.latency),
    ).toContainEqual([1_000, 1_000]);
    expect(proposals(rounderSettings, { disk: { latency: [1_234, 2_345] } })).toEqual([]);
  });

  it("that the operator sends a client's request", () => {
    const transfer = { at: 0, operator: { kind: 'transfer' } } as const;
    expect(
      proposals(simplerActions, { faults: [transfer, { ...transfer, by: 'client1' }] }).map(
        ({ faults }) => faults,
      ),
    ).toEqual([[transfer, { ...transfer, by: 'operator' }]]);
  });

  it('to keep the members that the violation names, and then those with most faults', () => {
    // The time of a crash identifies its node after the renumbering.
    const faults = [1, 2, 2, 3, 4].map((node) => crash(node, `ctrl${node}`));
    const tried = proposals(
      fewerNodes,
      { cluster: { nodes: [3, 3], spares: [1, 1] }, faults },
      { node: 'ctrl3', others: ['ctrl4'] },
    );
    expect(tried.map(timesOf)).toEqual([
      '3 10',
      '3 4 10',
      '2 2 3 4 10',
      '1 3 4 10',
      '1 2 2 3 10',
      '1 2 2 4 10',
    ]);
    expect(proposals(fewerNodes, {})).toEqual([]);
  });

  it("only the operator's requests whose nodes remain", () => {
    const actions = [
      { kind: 'transfer' },
      { kind: 'transfer', to: 'ctrl1' },
      { kind: 'transfer', to: 'ctrl3' },
      { kind: 'remove', node: 'ctrl1' },
      { kind: 'remove', node: '@leader' },
      { kind: 'join', node: 'ctrl3' },
      { kind: 'join', node: 'ctrl3', via: 'ctrl1' },
      { kind: 'join', node: 'ctrl3', via: 'ctrl2' },
    ] as const;
    const { faults } = withMembers(
      { ...BASE, faults: actions.map((operator) => ({ at: 0, operator })) },
      [2, 1],
    );
    expect(faults).toStrictEqual(
      [
        { kind: 'transfer' },
        { kind: 'transfer', to: 'ctrl2' },
        { kind: 'remove', node: '@leader' },
        { kind: 'join', node: 'ctrl2' },
        { kind: 'join', node: 'ctrl2', via: 'ctrl1' },
      ].map((operator) => ({ at: 0, operator })),
    );
  });

  it('no clients, few clients, and then all but one', () => {
    const work = {
      workload: { clients: [3, 3] },
      requests: [1, 2, 3].map((client) => read(client, `client${client}`)),
    } as const;
    const kept = ({ requests = [] }: Scenario): string => requests.map(({ at }) => at).join('');
    expect(proposals(lessWork, work).slice(0, 5).map(kept)).toEqual(['', '1', '12', '13', '23']);
    expect(proposals(noWork, work).map(kept)).toEqual(['']);
    expect(proposals(noWork, {})).toEqual([]);
  });

  it('instant saves, and a network without jitter or reordering', () => {
    const network = { latency: [10, 30] } as const;
    expect(proposals(simplerSettings, { network })).toEqual(
      [
        {},
        { network, disk: { latency: [0, 0] } },
        ...[30, 10, 20].map((delay) => ({ network: { latency: [delay, delay] } })),
        { network: { ...network, order: 'fifo' } },
      ].map((change) => ({ ...BASE, ...change })),
    );
    expect(proposals(simplerSettings, { network: { latency: [10, 10] } })).toHaveLength(2);
  });

  it('other seeds, with more time unless there is a recovery', () => {
    const draw = (recovery: number) =>
      [...withExtraTime(otherSeeds(3, 600))({ scenario: { ...BASE, recovery }, seed: 2 })].map(
        ({ scenario, seed }) => `${seed}: ${timesOf(scenario)}`,
      );
    expect({ withoutRecovery: draw(0), withRecovery: draw(1) }).toEqual({
      withoutRecovery: ['1: 12.5', '3: 12.5'],
      withRecovery: ['1: 10', '3: 10'],
    });
    expect(costOf({ ...BASE, cluster: { nodes: [3, 3], spares: [1, 1] }, recovery: 5 * SECOND })).toBe(60);
  });
});

it('limits the settings that count members to the remaining voters, and renames their own settings', () => {
  const own = { raft: { preferredLeader: true } };
  const counting = (count: number) =>
    ({
      preferredLeaders: [count, count],
      config: { discovery: { bootstrapExpect: [count, count] } },
    }) as const;
  const scenario: Scenario = {
    ...BASE,
    cluster: { nodes: [4, 4], spares: [1, 1], perNode: { ctrl3: own }, ...counting(2) },
  };
  expect(withMembers(scenario, [1, 2, 3]).cluster).toStrictEqual({
    nodes: [3, 3],
    perNode: { ctrl2: own },
    ...counting(2),
  });
  expect(withMembers(scenario, [4, 0]).cluster).toStrictEqual({
    nodes: [1, 1],
    spares: [1, 1],
    ...counting(1),
  });
});

it('gives the actions of a removed client to the operator, and removes visits without clients', () => {
  const sentBy = (...names: string[]) => [
    crash(0),
    ...names.map((by) => ({ at: 0, operator: { kind: 'transfer' } as const, by })),
  ];
  const tried = proposals(lessWork, { workload: { clients: [2, 2] }, faults: sentBy('client1', 'client2') });
  expect(tried.map(({ faults }) => faults)).toEqual([
    sentBy('operator', 'operator'),
    sentBy('client1', 'operator'),
    sentBy('operator', 'client1'),
  ]);
  expect(proposals(noWork, { workload: { visits: [1, 1] } }).map(({ workload }) => workload)).toEqual([
    { clients: [0, 0] },
  ]);
});

it('tries a run without its workload first without the balancer, and then with it', () => {
  const proposed = proposals(noWork, { workload: { visits: [1, 1] }, balancer: {} });
  expect(proposed.map(({ balancer }) => balancer)).toEqual([undefined, {}]);
});

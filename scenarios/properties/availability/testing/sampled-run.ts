import * as fc from 'fast-check';
import { MILLISECOND } from '../../../../sim/index.ts';
import type { Micros, NodeIndex, Watch } from '../../../../sim/index.ts';
import { asMember } from '../../../nodes/raft-cluster/types.ts';
import type { ClusterTypes } from '../../../nodes/raft-cluster/types.ts';
import { contextOf } from '../../../system/prepare.ts';
import { watchScenario } from '../../../testing/watch-scenario.ts';
import type { ClusterContext, ClusterMonitor, MemberState, View } from '../../cluster.ts';

/** What brute force finds at one instant. It shares no code with the record of availability. */
export interface Sample {
  readonly at: Micros;
  readonly hasMajority: boolean;
  /** Whether the client can exchange messages with the leader of such a majority, or with all its members. */
  readonly isReached: boolean;
  /** Whether any link loses or delays messages. */
  readonly isImpaired: boolean;
}

/** A cluster with one spare and one client, and its faults as the entries of a scenario file. */
export interface SampledPlan {
  readonly seed: number;
  readonly nodes: number;
  readonly faults: readonly string[];
}

/** Faults begin and end at whole milliseconds, so samples between them meet even the shortest. */
const SAMPLE_OFFSET = 501;
const SAMPLE_INTERVAL = 20 * MILLISECOND;

const lengths = fc.oneof(
  fc.constant(1),
  fc.integer({ min: 2, max: 300 }),
  fc.integer({ min: 2000, max: 12_000 }),
);

function faultsOf(nodes: number): fc.Arbitrary<string> {
  const names = Array.from({ length: nodes + 1 }, (_, node) => `ctrl${node + 1}`);
  const node = fc.constantFrom(...names.slice(0, nodes));
  const link = fc.shuffledSubarray([...names, 'client1'], { minLength: 2, maxLength: 2 });
  const sides = fc.shuffledSubarray([...names, 'client1'], { minLength: 1, maxLength: nodes }).map((side) => {
    const others = [...names, 'client1'].filter((name) => !side.includes(name));
    return `[[${side.join()}], [${others.join()}]]`;
  });
  const action = fc.oneof(
    fc
      .tuple(fc.constantFrom('isolate', 'crash'), node, lengths)
      .map(([kind, at, ms]) => `${kind}: ${at}, for: ${ms}ms`),
    fc.tuple(node, lengths).map(([at, ms]) => `pause: { node: ${at}, for: ${ms}ms }`),
    fc.tuple(sides, lengths).map(([groups, ms]) => `partition: ${groups}, for: ${ms}ms`),
    fc.tuple(link, lengths).map(([[from, to], ms]) => `cut: { from: ${from}, to: ${to}, for: ${ms}ms }`),
    fc
      .tuple(link, lengths)
      .map(([[from, to], ms]) => `clog: { link: { from: ${from}, to: ${to} }, for: ${ms}ms }`),
    fc
      .tuple(node, fc.constantFrom(3, 30, 90, 100), lengths)
      .map(([at, loss, ms]) => `lossy: { node: ${at}, loss: ${loss}%, for: ${ms}ms }`),
    fc.tuple(node, lengths).map(([at, ms]) => `slow: { node: ${at}, latency: 200ms..500ms, for: ${ms}ms }`),
    fc.oneof(
      node.map((at) => `remove: ${at}`),
      node.map((at) => `demote: ${at}`),
      fc.constant(`join: { node: ctrl${nodes + 1} }`),
    ),
  );
  return fc
    .tuple(fc.integer({ min: 150, max: 1500 }), action)
    .map(([at, each]) => `{ at: ${20 * at}ms, ${each} }`);
}

/** Plans with short and long cuts, loss, slow links, stopped nodes and changes of the members. */
export const SAMPLED_PLANS: fc.Arbitrary<SampledPlan> = fc.integer({ min: 2, max: 5 }).chain((nodes) =>
  fc.record({
    seed: fc.integer({ min: 1, max: 1000 }),
    nodes: fc.constant(nodes),
    faults: fc.array(faultsOf(nodes), { minLength: 8, maxLength: 16 }),
  }),
);

/** Runs a plan with the monitor under test. Returns the samples, the client, and the times of the leaders' commits. */
export function sampleRun(
  { seed, nodes, faults }: SampledPlan,
  monitor: (context: ClusterContext, view: View) => ClusterMonitor,
): { readonly samples: readonly Sample[]; readonly client: NodeIndex; readonly commits: readonly Micros[] } {
  const keys = `cluster: { nodes: ${nodes}, spares: 1, config: { raft: { heartbeatTimeout: 1s, electionTimeout: 1s } } }
workload: { clients: 1, rate: 3/s, patience: 4s, attemptTimeout: 500ms, queue: 8 }
duration: 45s
recovery: 0s
faults: [${faults.join(', ')}]`;
  const client = nodes + 1;
  const samples: Sample[] = [];
  const commits: Micros[] = [];
  const sampler: Watch<ClusterTypes> = (view, report) => {
    report.wakeAt(SAMPLE_OFFSET);
    return {
      onWake() {
        samples.push(sampleOf(view, client));
        report.wakeAt(view.now + SAMPLE_INTERVAL);
      },
      onStep(_node, before, after) {
        const [was, now] = [asMember(before), asMember(after)];
        if (now?.role.kind === 'leader' && was !== undefined && now.commit > was.commit)
          commits.push(view.now);
      },
    };
  };
  watchScenario(keys, seed, (generated) => [
    (view) => ({ parts: [monitor(contextOf(generated), view)] }),
    sampler,
  ]);
  return { samples, client, commits };
}

function sampleOf(view: View, client: NodeIndex): Sample {
  const nodes = Array.from({ length: client }, (_, node) => node);
  const delivers = (from: NodeIndex, to: NodeIndex): boolean => {
    const link = view.link(from, to);
    return from === to || (!link.cut && !link.clogged && link.loss < 1);
  };
  const talk = (a: NodeIndex, b: NodeIndex): boolean =>
    [a, b].every((node) => view.isUp(node) && !view.isPaused(node)) && delivers(a, b) && delivers(b, a);
  const all = nodes
    .flatMap((node) => asMember(view.state(node)) ?? [])
    .filter(({ durable }) => !durable.removed);
  const reached = all.filter(({ fixed }) => talk(client, fixed.self));
  return {
    at: view.now,
    hasMajority: all.some((head) => canLead(head, all, talk)),
    isReached: reached.some((head) => canLead(head, head.role.kind === 'leader' ? all : reached, talk)),
    isImpaired: nodes.some((a) =>
      nodes.some((b) => view.link(a, b).loss > 0 || view.link(a, b).latency[1] > 200_000),
    ),
  };
}

/** Holds an election on paper, in which the followers of a leader need not vote again. */
function canLead(
  head: MemberState,
  states: readonly MemberState[],
  talk: (a: NodeIndex, b: NodeIndex) => boolean,
): boolean {
  const voters = head.configuration.members.filter(({ suffrage }) => suffrage === 'voter');
  const isVoter = ({ fixed, durable }: MemberState): boolean =>
    voters.some(({ id, incarnation }) => id === fixed.self && incarnation === durable.incarnation);
  const leads = head.role.kind === 'leader';
  const votes = states.filter(
    (each) =>
      isVoter(each) &&
      talk(head.fixed.self, each.fixed.self) &&
      (rankOf(head) >= rankOf(each) || (leads && each.durable.term <= head.durable.term)),
  );
  return (leads || isVoter(head)) && 2 * votes.length > voters.length;
}

/** Orders logs by their last term, and then by their length. */
function rankOf({ durable: { log } }: MemberState): number {
  return (log.entries[log.length - 1]?.term ?? log.baseTerm) * 1e6 + log.baseIndex + log.length;
}

import type { NodeIndex, Stream } from '../../../sim/index.ts';
import type { Routine } from '../../../sim/world/spec/acceptance.ts';
import type { AcceptanceStep } from '../../input/file/scenario-keywords.ts';
import { isWithinVoterLimit } from '../../properties/bounds.ts';
import type { Member } from '../../properties/cluster.ts';
import { votersIn } from '../../properties/tracking/log-reading.ts';
import { addressIn } from '../../nodes/raft-cluster/system.ts';
import { conflictingLogs } from './conflicting-logs.ts';
import type { NewClient } from './new-client.ts';
import { command } from './operator.ts';
import { powerOff } from './phase.ts';
import type { Phase } from './phase.ts';
import { changeTime, loseMinority, recover, settle } from './recovery.ts';

/** A step starts on a settled cluster. It returns false if the membership or the settings exclude it. */
type Step = (phase: Phase, client: NewClient, random: Stream) => Routine<boolean>;

/** The steps that a routine can list. */
export const STEPS: Readonly<Record<AcceptanceStep, Step>> = {
  minorityDown,
  serve,
  transfer,
  join,
  remove,
  changeSuffrage,
  crashLeader,
  conflictingLogs,
};

function* minorityDown(phase: Phase, client: NewClient, random: Stream): Routine<boolean> {
  if (!(yield* loseMinority(phase, random.shuffle([...phase.cluster.nodes]))) || !(yield* recover(phase)))
    return false;
  yield* leaveLostBehind(phase, client);
  return true;
}

/**
 * Commits a write if a member is lost. Until then, the leader cannot tell one that has just gone down from the others,
 * and may choose it as its successor.
 */
export function* leaveLostBehind({ cluster }: Phase, client: NewClient): Routine {
  if (cluster.running().length < cluster.members.length) yield* client.write(cluster.leader);
}

function* serve({ cluster }: Phase, client: NewClient, random: Stream): Routine<boolean> {
  for (const { id } of random.shuffle([...cluster.running()])) {
    yield* client.write(id);
    yield* client.read(id);
  }
  return true;
}

function* transfer(phase: Phase, client: NewClient, random: Stream): Routine<boolean> {
  const { cluster, view } = phase;
  const { leader } = cluster;
  const successors = cluster.running().filter(({ id, suffrage }) => id !== leader && suffrage === 'voter');
  if (successors.length === 0) return false;
  const to = random.chance(0.3) ? random.pick(successors).id : null;
  const description = `a transfer of leadership${to === null ? '' : ` to ${view.name(to)}`}`;
  const routine = command(phase, { name: 'transfer', description }, anyMember(phase, random), {
    kind: 'operate',
    wish: { verb: 'transfer-leadership', to },
  });
  yield* client.during({ cause: 'handover', within: changeTime(phase), routine });
  yield* client.write(leader);
  return true;
}

function* join(phase: Phase, client: NewClient, random: Stream): Routine<boolean> {
  const { cluster, view, controls, bounds, minority } = phase;
  const spares = cluster.nodes.filter(
    (node) => !minority.includes(node) && !cluster.members.some(({ id }) => id === node),
  );
  if (spares.length === 0 || bounds.joinAttempts === 0) return false;
  // A node that the faults have left blank is more telling than a new one, unless another cluster may have a claim on it.
  const used = cluster.hasSeenOtherCluster
    ? undefined
    : spares.find((each) => cluster.state(each)?.cluster === 0);
  const node = used ?? random.pick(spares);
  const name = view.name(node);
  if (used === undefined) {
    controls.fault(
      view.starts(node) === 0 ? { kind: 'start', node: name } : { kind: 'diskWipe', node: name, for: 1 },
    );
    yield* awaitStart(phase, node);
  }
  const hasJoined = yield* command(
    phase,
    { name: 'join', description: `the join of ${name}` },
    anyMember(phase, random),
    {
      kind: 'join',
      node,
      address: addressIn({ voters: cluster.nodes.length, spares: 0 }, node),
      suffrage: cluster.state(node)?.fixed.settings.joinAs ?? 'voter',
    },
  );
  // A node whose join has failed owes clients nothing.
  if (hasJoined) yield* client.write(node);
  return true;
}

function* remove(phase: Phase, client: NewClient, random: Stream): Routine<boolean> {
  const { cluster, view } = phase;
  const removable = cluster.members.filter((member) => canSpare(phase, member));
  if (removable.length === 0) return false;
  const node = random.pick(removable).id;
  const goal = { name: 'removal', description: `the removal of ${view.name(node)}` };
  yield* command(phase, goal, anyMember(phase, random, node), {
    kind: 'operate',
    wish: { verb: 'remove', node },
  });
  // A removed node serves nobody, so a client that is still connected to it would wait forever. A blank one joins again.
  if (cluster.state(node)?.raft.durable.removed === true) {
    yield* askToJoinAgain(phase, node);
    powerOff(phase, node);
  }
  yield* client.write(anyMember(phase, random, node));
  return true;
}

/** Requests the join of a removed node that has kept its disk. Join validation judges the response. */
function* askToJoinAgain(
  { cluster, view, controls, steps, bounds, settings }: Phase,
  node: NodeIndex,
): Routine {
  const { leader } = cluster;
  const address = addressIn({ voters: cluster.nodes.length, spares: 0 }, node);
  const response = controls.request(leader, { kind: 'join', node, address, suffrage: 'voter', tag: 0 });
  const description = `a response to the join of the removed ${view.name(node)}`;
  const within = settings.join.timeout + bounds.change + bounds.interruption;
  yield* steps.reach({ name: 'response', description, within }, () =>
    response() === undefined ? { nodes: [leader], what: `${view.name(leader)} does not respond` } : null,
  );
}

/** Promotes a learner. If the drawn member is a voter, it is demoted first. */
function* changeSuffrage(phase: Phase, client: NewClient, random: Stream): Routine<boolean> {
  const candidates = phase.cluster.running().filter((member) => canSpare(phase, member));
  if (candidates.length === 0) return false;
  const { id: node, suffrage: before } = random.pick(candidates);
  const change = (name: string, suffrage: 'voter' | 'learner'): Routine<boolean> =>
    command(
      phase,
      { name, description: `the ${name} of ${phase.view.name(node)}` },
      anyMember(phase, random),
      {
        kind: 'operate',
        wish: { verb: 'set-suffrage', node, suffrage },
      },
    );
  if (before === 'voter') yield* change('demotion', 'learner');
  yield* client.write(node);
  yield* change('promotion', 'voter');
  return true;
}

/** The others must serve without the leader, which then restarts and must catch up. */
function* crashLeader(phase: Phase, client: NewClient, random: Stream): Routine<boolean> {
  const { cluster, view, bounds, controls, settings } = phase;
  if (!cluster.hasMajority(cluster.members, [cluster.leader])) return false;
  if (!isWithinVoterLimit(votersIn(cluster.members))) return false;
  let crashed = cluster.leader;
  function* failOver(): Routine {
    // The client may have waited for the balancer, while a preferred leader took over.
    yield* settle(phase, { description: 'settling before the crash' });
    crashed = cluster.leader;
    powerOff(phase, crashed);
    yield;
    const description = `the failover from ${view.name(crashed)}`;
    yield* settle(phase, { name: 'failover', description, within: bounds.election });
  }
  yield* client.during({ cause: 'failover', within: bounds.election, routine: failOver() });
  yield* client.write(anyMember(phase, random));
  // Its return would race with its eviction, so no outcome would be certain.
  if (settings.eviction.after !== null) return true;
  controls.fault({ kind: 'restart', node: view.name(crashed) });
  yield* awaitStart(phase, crashed);
  yield* settle(phase, { description: `the return of ${view.name(crashed)}` });
  yield* client.read(crashed);
  return true;
}

function* awaitStart({ steps, view, cluster, bounds }: Phase, node: NodeIndex): Routine {
  yield;
  const goal = { name: 'start', description: `the start of ${view.name(node)}`, within: bounds.entry };
  yield* steps.reach(goal, () => (cluster.state(node) ? null : { nodes: [node], what: 'it does not run' }));
}

/** Whether a majority of the remaining voters runs if this member loses its vote. */
function canSpare({ cluster }: Phase, member: Member): boolean {
  return cluster.hasMajority(cluster.members.filter((other) => other !== member));
}

function anyMember({ cluster }: Phase, random: Stream, except = -1): NodeIndex {
  const others = cluster.running().filter(({ id }) => id !== except);
  return others.length === 0 ? cluster.leader : random.pick(others).id;
}

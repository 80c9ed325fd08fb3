import { defineExcuse } from '../../../sim/index.ts';
import type { Micros, OpenExemption } from '../../../sim/index.ts';
import { rowOf } from './list-rows.ts';
import type { Observation, Responses, Verdict } from './observation.ts';

// Exemption c of join-rejects-initialised.
/** The leader has added a node that has meanwhile joined another cluster. It must remove that node again. */
export const RESERVATION_ENDED = defineExcuse({
  effect: 'exempt',
  cause: 'after a lost or expired reservation',
});

/** A member that a leader has added for a node that was initialized after its reservation had ended. */
export interface StrayMember {
  readonly leader: number;
  readonly cluster: number;
  readonly node: number;
  readonly incarnation: number;
}

/** A stray member that has not been removed yet. */
interface Listed extends StrayMember {
  readonly exemption: OpenExemption;
  /** The leader that has been able to remove it without interruption, and since when. */
  working: { readonly leader: number; readonly since: Micros } | null;
}

/**
 * Specifies the obligations under exemption c of join-rejects-initialised. A stray member is never reported as joined, and
 * never gets a vote. It is removed once one leader has held its lease, with working connections to a majority, for `limit`.
 * Returns the function that begins such an exemption.
 */
export function watchStrayMembers(
  world: Observation,
  verdict: Verdict,
  limit: Micros,
): (member: StrayMember) => void {
  const strays = new Set<Listed>();
  /** By the id of a request to join: its node. */
  const requested = new Map<number, number>();
  const lists = (responses: Responses | undefined, { node, incarnation }: StrayMember): boolean =>
    rowOf(responses, node)?.incarnation === incarnation;

  function violate(leader: number, { node }: StrayMember, claim: string, since?: Micros): void {
    verdict.violate({
      node: leader,
      others: [node],
      message: `${world.name(leader)} ${claim}, although ${world.name(node)} was initialized before it could join.`,
      expected: since === undefined ? 'a refusal, and its removal' : `its removal within ${limit} µs`,
      seen: `${world.name(node)} is a member`,
      ...(since !== undefined && { since }),
    });
  }

  function checkReport(reporter: number, joined: number | undefined): void {
    for (const stray of strays)
      if (stray.node === joined && lists(world.responses(reporter), stray))
        violate(reporter, stray, `reports that ${world.name(stray.node)} has joined`);
  }

  function canRemove(leader: number, stray: StrayMember): boolean {
    const responses = world.responses(leader);
    if (responses?.holdsLease !== true || world.disk(leader)?.cluster !== stray.cluster) return false;
    const voters = responses.list.filter(({ isVoter }) => isVoter);
    const connected = voters.filter(({ id }) => world.connection(leader, id).condition === 'works');
    return lists(responses, stray) && 2 * connected.length > voters.length;
  }

  function checkDeadline(stray: Listed): void {
    if (!strays.has(stray)) return;
    const leader = world.controllers.find((node) => canRemove(node, stray));
    if (leader === undefined) stray.working = null;
    else if (leader !== stray.working?.leader) {
      stray.working = { leader, since: world.now };
      stray.exemption.dueAt(world.now + limit);
      world.at(world.now + limit, () => checkDeadline(stray));
    } else if (world.now >= stray.working.since + limit)
      violate(leader, stray, `still lists ${world.name(stray.node)} as a member`, stray.working.since);
  }

  world.listen({
    onResponses(node, before) {
      const responses = world.responses(node);
      for (const stray of strays) {
        if (world.disk(node)?.cluster !== stray.cluster) continue;
        if (lists(responses, stray) && rowOf(responses, stray.node)?.isVoter === true)
          violate(node, stray, `lists ${world.name(stray.node)} as a voter`);
        if (!lists(before, stray) || lists(responses, stray)) continue;
        stray.exemption.end();
        strays.delete(stray);
      }
      strays.forEach(checkDeadline);
    },
    onLog(node, line) {
      if (line.kind === 'join-ended' && line.outcome === 'joined') checkReport(node, line.node);
    },
    onJoinRequest: (id, request) => requested.set(id, request.node),
    onJoinResponse(node, id, hasJoined) {
      if (hasJoined) checkReport(node, requested.get(id));
      requested.delete(id);
    },
    onConditions: () => strays.forEach(checkDeadline),
    onStop: () => strays.forEach(checkDeadline),
  });

  return (member) => {
    const name = world.name(member.node);
    const exemption = verdict.exempt(RESERVATION_ENDED, {
      nodes: [member.leader, member.node],
      seen: `${world.name(member.leader)} lists ${name}, which is initialized, as a member`,
      obligation: `${name} is never reported as joined, and a working leader removes it`,
    });
    const stray = { ...member, exemption, working: null };
    strays.add(stray);
    checkDeadline(stray);
  };
}

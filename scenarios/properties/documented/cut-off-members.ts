import type { Micros } from '../../../sim/index.ts';
import { GRACE } from './leaderless-episodes.ts';
import type { Observation, Verdict } from './observation.ts';
import { rowOf } from './list-rows.ts';

/**
 * Specifies rule 4 of warns-when-leaderless: a member that is cut off from every leader, or a leader that is cut off
 * from its majority, stops naming a leader within `limit` plus 1 s. `limit` is the time to notice the loss, plus the
 * warning's threshold. The time restarts while the member is paused or has a slow disk or a faulty clock, and a save
 * postpones the check.
 */
export function warnsWhenCutOff(world: Observation, verdict: Verdict, limit: Micros): void {
  /** By node: the true time since which it has reported a leader. */
  const reportsSince = new Map<number, Micros>();

  function check(node: number, reported: Micros): void {
    if (reportsSince.get(node) !== reported) return;
    const own = world.connection(node, node);
    const worksSince = own.condition === 'works' ? own.since : world.now;
    const since = Math.max(reported, worksSince, lastContactOf(world, node));
    const due = since + limit + GRACE;
    if (world.now < due || world.isBusy(node)) {
      world.at(Math.max(due, world.now + GRACE), () => check(node, reported));
      return;
    }
    verdict.exercise();
    verdict.violate({
      node,
      message: `${world.name(node)} logs no leaderless WARNING and still names a leader, although it is cut off from every leader.`,
      expected: `that line within ${limit + GRACE} µs of its last contact`,
      seen: `nothing after ${world.now - since} µs`,
      since,
    });
  }

  world.listen({
    onResponses(node) {
      const { isMember = false, knowsLeader = false } = world.responses(node) ?? {};
      if (!isMember || !knowsLeader) reportsSince.delete(node);
      else if (!reportsSince.has(node)) {
        reportsSince.set(node, world.now);
        check(node, world.now);
      }
    },
    onStop: (node) => reportsSince.delete(node),
  });
}

/** Returns the true time at which a follower has last heard from any leader, or a leader from enough voters. */
function lastContactOf(world: Observation, node: number): Micros {
  const responses = world.responses(node);
  if (responses === undefined || rowOf(responses, node)?.isLeader !== true)
    return Math.max(...world.controllers.map((peer) => world.heardAt(peer, node)));
  const contacts = responses.list
    .filter(({ isVoter }) => isVoter)
    .map(({ id }) => (id === node ? world.now : world.heardAt(id, node)))
    .sort((a, b) => b - a);
  // The list lacks an uncommitted removal, after which half of the listed voters can be a majority. The removal of one
  // of two voters is committed at once.
  const needed = contacts.length === 2 ? 2 : Math.ceil(contacts.length / 2);
  return contacts[needed - 1] ?? world.now;
}

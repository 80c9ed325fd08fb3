import { isListedAs, rowOf } from './list-rows.ts';
import type { Observation, Verdict } from './observation.ts';

/**
 * Specifies rule 4 of converges-in-3s: a member lists every member that it has last logged in `members.changed`, and a
 * leader with a lease lists itself as the incarnation on its disk. No fault exempts it, but the check waits for a pause
 * or a save.
 */
export function listsAllMembers(world: Observation, verdict: Verdict): void {
  const loggedMembers = new Map<number, readonly { readonly id: number }[]>();

  function checkRows(node: number): void {
    const responses = world.responses(node);
    if (responses?.isMember !== true) return;
    const own = rowOf(responses, node);
    if (responses.holdsLease && own !== undefined && !isListedAs(responses, node, world.disk(node))) {
      const message = `${world.name(node)} leads, and lists itself as another incarnation.`;
      verdict.violate({
        node,
        message,
        expected: `${world.disk(node)?.incarnation}`,
        seen: `${own.incarnation}`,
      });
    }
    const missing = loggedMembers.get(node)?.find(({ id }) => !responses.list.some((row) => row.id === id));
    if (missing === undefined) return;
    verdict.violate({
      node,
      others: missing.id === node ? [] : [missing.id],
      message: `${world.name(node)} does not list ${world.name(missing.id)}, which it has logged as a member.`,
      expected: 'a row that says online or offline',
      seen: 'no row',
    });
  }

  world.listen({
    onLog(node, line) {
      if (line.kind !== 'cluster-event' || line.event.eventType !== 'members.changed') return;
      loggedMembers.set(node, line.event.peers ?? []);
      world.whenIdle(node, () => checkRows(node));
    },
    onResponses: (node) => world.whenIdle(node, () => checkRows(node)),
    onDisk: (node) => loggedMembers.delete(node),
    onStop: (node) => loggedMembers.delete(node),
  });
}

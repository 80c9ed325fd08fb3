import { Violation, verdictOf } from './greetings.ts';
import { runningIn, serves } from './model.ts';
import type { Cluster, Node, Rules, World } from './model.ts';

/**
 * Lets each recovered node that has not served yet begin to, or be refused, and checks that against the truth. Returns
 * whether one begins.
 */
export function endInquiries(world: World, rules: Rules): boolean {
  const running = runningIn(world);
  const ends = running
    .filter(({ inquiry }) => inquiry === 'asks')
    .map((own) => {
      const peers = running.filter(({ name, cluster }) => name !== own.name && cluster !== null);
      const isRefused = peers.some((peer) => {
        const verdict = verdictOf(world, rules, own, peer);
        return verdict.kind === 'refuse' && ['rival', 'old-cluster-serves'].includes(verdict.reason);
      });
      const obstacles = peers.flatMap((peer) => obstacleIn(world, own, peer) ?? []);
      if (!isRefused && obstacles.length > 0) throw new Violation(...obstacles);
      if (isRefused && obstacles.length === 0) throw new Violation('a recovery is refused without cause');
      return { own, isRefused };
    });
  for (const { own, isRefused } of ends) own.inquiry = isRefused ? 'refused' : '';
  return ends.some(({ isRefused }) => !isRefused);
}

/** Returns the violation if a recovered node begins to serve beside a peer, or null if it may. */
function obstacleIn({ clusters }: World, own: Node, peer: Node): string | null {
  const [{ replaces, named }, other] = [own, peer].map(({ cluster }) => clusters[Number(cluster)]) as [
    Cluster,
    Cluster,
  ];
  if (named.includes(Number(peer.cluster))) return null;
  if (replaces.includes(Number(peer.cluster)))
    return serves(peer) ? 'a recovery stops a serving cluster that it has not named' : null;
  return other.replaces.some((each) => replaces.includes(each))
    ? 'a recovery begins to serve beside a rival'
    : null;
}

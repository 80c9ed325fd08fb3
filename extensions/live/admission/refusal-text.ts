import { generationText } from '../recovery/generation.ts';
import type { Refusal } from './admit.ts';
import { clusterText } from './cluster-identity.ts';
import type { Greeting } from './greeting.ts';

/** Returns the warning about a refused peer with the name `name`, or null if the refusal needs none. */
export function refusalText(reason: Refusal, name: string, own: Greeting, peer: Greeting): string | null {
  switch (reason) {
    case 'replaced-peer':
      return (
        own.generation &&
        `refused the connection with ${name}: it belongs to a cluster that ${generationText(own.generation)} has replaced`
      );
    case 'lone-founder':
      return `${name} has started a second cluster from an empty folder, and stops: replace it (docs/real-machines/repair.md)`;
    case 'other-cluster':
      return `${name} belongs to a second cluster${idOf(peer)}, which shares no writes with this one${idOf(own)}, and is refused: stop one of the clusters, and replace its members (docs/real-machines/repair.md)`;
    case 'joins-another':
      return `${name} belongs to a second cluster${idOf(peer)}, and is refused, because this node is about to join another: stop one of the clusters (docs/real-machines/repair.md)`;
    case 'not-meant':
      return `${name} belongs to a cluster${idOf(peer)} that this empty node does not join, because an address in its settings leads to a second cluster: stop one of the clusters, or correct the addresses (docs/real-machines/repair.md)`;
    // An inquiry reports its own findings.
    case 'old-cluster':
    case 'old-cluster-serves':
    case 'rival':
    case 'undecided':
      return null;
  }
}

function idOf({ standing }: Greeting): string {
  return ` (id ${clusterText(standing.ids)})`;
}

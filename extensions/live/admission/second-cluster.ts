import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { StartError } from '../start-error.ts';
import { replaceFile } from '../storage/durable-folder.ts';

/** A data directory in which a node may have bootstrapped a second cluster. */
export interface FounderFolder {
  /** Its absolute path. */
  readonly path: string;
  /** How an operator makes the node join instead of bootstrapping, such as `with the option join`. */
  readonly howToJoin: string;
}

/**
 * Refuses the start of an incarnation that has been stopped for its second cluster. It would serve until it meets a peer
 * again.
 *
 * @throws {StartError} with instructions for the operator
 */
export function checkNoSecondCluster(folder: FounderFolder, incarnation: number | undefined): void {
  if (incarnation !== undefined && existsSync(markerOf(folder, incarnation)))
    throw new StartError(secondClusterText(folder, 'an older cluster'));
}

/** Writes the marker of a second cluster. A failure is ignored, because the node then halts again at the next greeting. */
export function markSecondCluster(folder: FounderFolder, incarnation: number, reason: string): Promise<void> {
  return replaceFile(markerOf(folder, incarnation), `${reason}\n`).catch(() => undefined);
}

/** Returns the reason for the halt. `older` describes the cluster that lists the node. */
export function secondClusterText({ path, howToJoin }: FounderFolder, older: string): string {
  return `${path} holds a second cluster, which began with an empty folder although ${older} lists this member. Keep the folder: it may hold writes that the older cluster lacks. To join that cluster, give the folder another name and start again ${howToJoin} (docs/real-machines/repair.md)`;
}

/** The name ends in the node's incarnation, so the marker does not concern the state of a recovery or of a new member. */
function markerOf({ path }: FounderFolder, incarnation: number): string {
  return join(path, `second-cluster-${incarnation}`);
}

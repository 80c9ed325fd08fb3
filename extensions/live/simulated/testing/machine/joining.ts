import { closeSync, existsSync, fsyncSync, openSync, renameSync, writeFileSync } from 'node:fs';
import { hostname } from 'node:os';
import { hosts } from '../api-client.ts';
import { ownDeployment } from '../deployment.ts';

/* The options `members` and `join` that the manual asks for, and its repair of a member that lacked `join`. */

const { grows, joins } = ownDeployment();
const name = hostname();
const isFirst = name === hosts[0];

/** Exists once the operator has seen that the cluster exists. */
const FORMED = '/formed';
/** The folder of a second cluster, which the operator has moved aside. */
const SECOND_CLUSTER = '/data.second';

/** The names in this member's list. One that is added later has the initial list plus its own name. */
export const listed = hosts.filter((host, at) => !grows || at === 0 || host === name);

/** The option `join` of this start. */
export const join = existsSync(SECOND_CLUSTER) || (joins && (existsSync(FORMED) || (grows && !isFirst)));

/** Whether this start is one of which the manual warns: with an empty folder, it would begin a second cluster. */
export const mayStartSecondCluster = grows && isFirst && !join && existsSync(FORMED);

function syncRoot(): void {
  const root = openSync('/', 'r');
  fsyncSync(root);
  closeSync(root);
}

/** Records that the cluster exists, for all later starts. */
export function recordCluster(): void {
  if (existsSync(FORMED)) return;
  try {
    writeFileSync(FORMED, '', { flush: true });
    syncRoot();
  } catch (error) {
    // On a full disk, the operator tries again with the next leader.
    if ((error as NodeJS.ErrnoException).code !== 'ENOSPC') throw error;
  }
}

/** Moves the folder aside if the member has stopped because of a second cluster, and otherwise throws the error again. */
export function repairSecondCluster(error: Error, folder: string): void {
  if (!mayStartSecondCluster || !error.message.includes('holds a second cluster')) throw error;
  console.error(error.message);
  renameSync(folder, SECOND_CLUSTER);
  syncRoot();
}

import type { MachineTypes } from '../../core/raft/index.ts';
import { nodeNumber } from '../identity/node-number.ts';
import type { Deployment } from './member-process.ts';
import type { MemberSettings } from './raft-member.ts';

/** Returns how a member with these settings bootstraps or joins the cluster of a trust domain. */
export function deploymentOf(
  {
    members,
    learners = [],
    join = false,
  }: Pick<MemberSettings<MachineTypes>, 'members' | 'learners' | 'join'>,
  trustDomain: string,
): Deployment {
  return {
    name: trustDomain,
    initialMembers: Object.keys(members)
      .filter((name) => !learners.includes(name))
      .map(nodeNumber),
    learners: learners.map(nodeNumber),
    mustJoin: join,
  };
}

/**
 * Returns a function that logs that another member expects a different number of initial members than `own`. It logs
 * once per member, although bootstrap keeps retrying.
 */
export function mismatchLogger(
  own: string,
  { initialMembers }: Deployment,
  log: (line: string) => void,
): (other: string, expected: number) => void {
  const logged = new Set<string>();
  return (other, expected) => {
    if (logged.has(other)) return;
    logged.add(other);
    log(
      `${other} has ${expected} members in its settings, and ${own} has ${initialMembers.length}: they bootstrap a cluster only if both have the same`,
    );
  };
}

/** Returns the reason why a member that was removed stops, and does not start again. */
export function removalText(name: string, folder: string): string {
  return `${name} was removed from its cluster: if it is to join again, give ${folder} another name and start it with the option join: true`;
}

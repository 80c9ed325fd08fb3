import type { MachineTypes } from '../../../core/raft/index.ts';
import { nodeNumber } from '../identity/node-number.ts';
import type { Deployment } from './member-process.ts';
import type { MemberSettings } from './raft-member.ts';

/** Returns the names of the members that bootstrap a cluster together. */
export function initialVoters({
  members,
  learners = [],
}: Pick<MemberSettings<MachineTypes>, 'members' | 'learners'>): readonly string[] {
  return Object.keys(members).filter((name) => !learners.includes(name));
}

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
    initialMembers: initialVoters({ members, learners }).map(nodeNumber),
    learners: learners.map(nodeNumber),
    mustJoin: join,
  };
}

/** Returns the reason why a member that was removed stops, and does not start again. */
export function removalText(name: string, folder: string): string {
  return `${name} was removed from its cluster: if it is to join again, give ${folder} another name and start it with the option join: true`;
}

/** Returns the instruction to recover this member in place of the clusters with these ids. */
export function recoveryCall(ids: string): string {
  return `call recoverMember(settings, confirm, { replaces: ['${ids}'] })`;
}

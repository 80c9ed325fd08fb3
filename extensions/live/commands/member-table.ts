import { columns } from '../../../reports/index.ts';
import type { Printer } from '../../../cli/output/printer.ts';

/** A member as `list` shows it. */
export interface ShownMember {
  readonly id: string;
  readonly addr: string;
  readonly isVoter: boolean;
  readonly isLeader: boolean;
  readonly isConnected: boolean;
  readonly version: string;
  /** The release of Lockstep. It is null or omitted if the member is not connected, or does not say. */
  readonly release?: string | null;
  readonly isSelf: boolean;
  /**
   * The number of Raft connections. It is 0 for this controller itself, for a disconnected member, and for a
   * non-member.
   */
  readonly raftConnCount: number;
}

/** Whether a node is connected without being a member: it was removed, or has not joined yet. */
function isOutside({ isSelf, isConnected, raftConnCount }: ShownMember): boolean {
  return isConnected && !isSelf && raftConnCount === 0;
}

/** Formats a table of the members, and of the other nodes that are connected to this controller. */
export function memberTable(
  members: readonly ShownMember[],
  { paint }: Pick<Printer, 'paint'>,
): readonly string[] {
  const titles = ['Id', 'Address', 'Votes', 'Leads', 'Connected', 'Version', 'Release'];
  const yes = (is: boolean): string => (is ? 'yes' : 'no');
  const rows = members.map((member) => {
    const { id, addr, isVoter, isLeader, isConnected, version, release } = member;
    return [
      id,
      addr,
      isOutside(member) ? 'not a member' : yes(isVoter),
      yes(isLeader),
      yes(isConnected),
      version,
      release ?? 'unknown',
    ];
  });
  return columns(
    titles.map((title) => ({ title, align: 'left' })),
    rows,
    paint.bold,
  );
}

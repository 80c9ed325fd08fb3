import { dequal } from 'dequal';
import type { LogIndex } from '../../../core/raft/index.ts';
import type { ControllerState } from '../../../core/controller/index.ts';
import type {
  ClusterEntry,
  ClusterLog,
  Configuration,
  Image,
  Member,
  MemberState,
  WholeConfiguration,
} from '../cluster.ts';

/**
 * Returns the index of a log's last entry, or its base index if it is empty. Monitors read logs with their
 * own functions, so that a bug in the core's cannot hide itself.
 */
export function lastIndexOf(log: ClusterLog): number {
  return log.baseIndex + log.length;
}

/** Returns the entry at `index`, or undefined if the log does not have it or has compacted it. */
export function entryOf(log: ClusterLog, index: number): ClusterEntry | undefined {
  const position = index - log.baseIndex - 1;
  return position >= 0 && position < log.length ? log.entries[position] : undefined;
}

/** Returns the term at `index`, which may be the last compacted entry, or -1 if the log does not have it. */
export function termOf(log: ClusterLog, index: number): number {
  if (index === log.baseIndex) return log.baseTerm;
  const entry = entryOf(log, index);
  return entry === undefined ? -1 : entry.term;
}

/**
 * Returns whether a disk image has the entry with this index and term, in its log or its snapshot. A
 * compacted entry was committed, so it is assumed to match.
 */
export function hasEntry(image: Image, index: number, term: number): boolean {
  const log = image.log;
  if (index < log.baseIndex) return true;
  return termOf(log, index) === term;
}

/**
 * Returns every configuration in a disk image, oldest first: the snapshot's, if there is one, and those in
 * the log.
 */
export function configurationsIn({ log, snapshot }: Image): readonly Configuration[] {
  const found: Configuration[] = [];
  if (snapshot.configuration.members.length > 0) found.push(snapshot.configuration);
  for (let index = Math.max(log.baseIndex, snapshot.index) + 1; index <= lastIndexOf(log); index += 1) {
    const entry = entryOf(log, index);
    if (entry?.kind === 'configuration') found.push({ index, members: entry.members });
  }
  return found;
}

/** Returns the latest configuration up to the index `last`, from the log or else from the snapshot. */
export function latestConfiguration({ log, snapshot }: Image, last = lastIndexOf(log)): Configuration {
  const floor = Math.max(log.baseIndex, snapshot.index);
  for (let index = Math.min(last, lastIndexOf(log)); index > floor; index -= 1) {
    const entry = entryOf(log, index);
    if (entry?.kind === 'configuration') return { index, members: entry.members };
  }
  return snapshot.configuration;
}

/** The index and the term of a log's last entry, as a candidate states them. */
export interface LogEnd {
  readonly lastIndex: number;
  readonly lastTerm: number;
}

/** Returns the end of a log. */
export function endOf(log: ClusterLog): LogEnd {
  return { lastIndex: lastIndexOf(log), lastTerm: termOf(log, lastIndexOf(log)) };
}

/** Returns whether a log is at least as up to date as another (Raft paper, section 5.4.1). */
export function isUpToDate({ lastIndex, lastTerm }: LogEnd, other: LogEnd): boolean {
  return lastTerm > other.lastTerm || (lastTerm === other.lastTerm && lastIndex >= other.lastIndex);
}

/** Returns whether two lists have the same members with the same suffrage, in the same order. */
export function sameMembers(a: readonly Member[], b: readonly Member[]): boolean {
  return a === b || dequal(a, b);
}

/** Returns the number of voters among the members, or of those for which `counts` holds. */
export function votersIn(members: readonly Member[], counts?: (voter: Member) => boolean): number {
  let voters = 0;
  for (const member of members) if (member.suffrage === 'voter' && counts?.(member) !== false) voters += 1;
  return voters;
}

/** Returns whether `counts` holds for a majority of the voters among the members. */
export function holdsForMajority(members: readonly Member[], counts: (voter: Member) => boolean): boolean {
  return votersIn(members, counts) >= majorityOf(members);
}

/** Returns the highest value that a majority of the voters has reached, or undefined if there are no voters. */
export function reachedByMajority(
  members: readonly Member[],
  valueOf: (voter: Member) => number,
): number | undefined {
  const values = members.filter(({ suffrage }) => suffrage === 'voter').map(valueOf);
  return values.sort((a, b) => b - a)[majorityOf(members) - 1];
}

/** Returns the smallest number of voters that is a majority. */
export function majorityOf(members: readonly Member[]): number {
  return Math.floor(votersIn(members) / 2) + 1;
}

/** Returns the member with this id, or undefined. */
export function memberOf(configuration: Configuration, id: number): Member | undefined {
  for (const member of configuration.members) if (member.id === id) return member;
  return undefined;
}

/** Returns whether this incarnation of the node is in the configuration. */
export function hasMember(configuration: Configuration, id: number, incarnation: number): boolean {
  return memberOf(configuration, id)?.incarnation === incarnation;
}

/** Returns whether this incarnation of the node is a voter in the configuration. */
export function isVoterIn(configuration: Configuration, id: number, incarnation: number): boolean {
  const member = memberOf(configuration, id);
  return member !== undefined && member.suffrage === 'voter' && member.incarnation === incarnation;
}

/**
 * Returns whether a node's state is that of this member, and the member does not know of its removal. A node
 * that has lost its disk is a different member.
 */
export function isActiveAs(state: MemberState | undefined, member: Member): state is MemberState {
  return state !== undefined && state.durable.incarnation === member.incarnation && !state.durable.removed;
}

/** A source of node names, such as a view. */
interface Names {
  name(node: number): string;
}

/** Formats a log entry for a violation message. */
export function describeEntry(entry: ClusterEntry | undefined, nodes: Names): string {
  if (entry === undefined) return 'no entry';
  switch (entry.kind) {
    case 'noop':
    case 'open-session':
      return `${entry.kind} of term ${entry.term}`;
    case 'command':
      return `${describeCommand(entry.command, nodes)} (session ${entry.session}, sequence ${entry.sequence}) of term ${entry.term}`;
    case 'configuration':
      return `configuration {${describeMembers(entry.members, nodes)}} of term ${entry.term}`;
  }
}

/** Formats members as a list of names, with the suffrage of each non-voter. */
export function describeMembers(members: readonly Member[], nodes: Names): string {
  return members
    .map(({ id, suffrage }) => (suffrage === 'voter' ? nodes.name(id) : `${nodes.name(id)} ${suffrage}`))
    .join(', ');
}

function describeCommand(command: (ClusterEntry & { kind: 'command' })['command'], nodes: Names): string {
  if (command.kind === 'bound') return `${nodes.name(command.node)} bound at ${command.address}`;
  if (command.kind !== 'status') return `${command.kind} ${command.key} ${command.value}`;
  return `status of ${nodes.name(command.node)}: ${command.online ? 'online' : 'offline'}`;
}

/** Formats a configuration: its members, its index, and the number of removed incarnations that it lists. */
export function describeConfiguration({ index, members, removed }: WholeConfiguration, nodes: Names): string {
  const gone = removed.length === 0 ? '' : `, ${removed.length} removed`;
  return `{${describeMembers(members, nodes)}}, set at ${index}${gone}`;
}

/**
 * Returns the configuration that a controller knows to be committed. It is derived from the log and the disk
 * here, so that a controller's list is not checked against the function that produced it.
 */
export function settledConfiguration({
  raft,
  settled,
}: Pick<ControllerState, 'raft' | 'settled'>): Configuration {
  const known = Math.max(raft.commit, settled);
  // The active configuration is the latest one.
  return raft.configuration.index <= known ? raft.configuration : latestConfiguration(raft.durable, known);
}

/**
 * Returns the index up to which a majority has a new leader's log, while that leader cannot commit because
 * the majority still lacks entries of earlier terms. Returns null for any other member. Monitors use it as a
 * measure of progress, because replicating hundreds of such entries takes long with one entry per message.
 */
export function inheritedBacklog({ role, configuration, durable, fixed }: MemberState): LogIndex | null {
  // A leader without an entry of its own term never commits, so there is nothing to wait for.
  if (role.kind !== 'leader' || role.firstIndex > lastIndexOf(durable.log)) return null;
  const heldBy = ({ id }: Member): LogIndex =>
    id === fixed.self ? lastIndexOf(durable.log) : (role.progress[id]?.match ?? 0);
  const replicated = reachedByMajority(configuration.members, heldBy) ?? 0;
  return replicated < role.firstIndex ? replicated : null;
}

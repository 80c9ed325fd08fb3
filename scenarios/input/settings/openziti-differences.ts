import { SETTINGS } from '../settings/table.ts';

/** One way in which a simulated controller behaves differently from OpenZiti's. The texts may contain Markdown code. */
export interface Difference {
  readonly subject: string;
  /** What OpenZiti does, as a sentence that names it or its library. */
  readonly openziti: string;
  /** What a simulated controller does, as a sentence that names Lockstep. */
  readonly lockstep: string;
  /**
   * The keys of a controller's file that make the difference matter. `raft.` also stands for `cluster.`, the newer name
   * of that section.
   */
  readonly keys?: readonly string[];
  /** What else in a controller's file reports the difference; see `configuration/note-differences.ts`. */
  readonly inFiles?: string;
  /** What happens in a run that reports the difference; see `findings/differences.ts`. */
  readonly inRuns?: string;
}

const TABLE = {
  'hung-disk': {
    subject: "a leader's disk hangs",
    openziti:
      "OpenZiti's leader keeps sending heartbeats, so no other is elected, and writes hang until the disk responds.",
    lockstep: "Lockstep's leader falls silent, and is replaced.",
    inRuns: 'a leader is replaced while it waits for its disk',
  },
  'lost-disk': {
    subject: 'a member loses its disk',
    openziti:
      'OpenZiti knows a member by its id alone, so it counts the blank node as that member, although it has forgotten its votes.',
    lockstep: 'Lockstep requires that the old member is removed, and that the node joins again.',
    inRuns: "a member's disk is wiped",
  },
  'join-address': {
    subject: 'a join under another address',
    openziti:
      'OpenZiti dials the given address, but stores the address that the node advertises. From 2.0.9 on, it moves a member whose address has changed.',
    lockstep: "Lockstep refuses a join unless the address is the node's own, and never moves a member.",
    inRuns: "a join names an address that is not the node's",
  },
  'join-suffrage': {
    subject: 'a member joins again with another role',
    openziti: 'OpenZiti removes the member, and adds it again.',
    lockstep: 'Lockstep refuses the join; it promotes and demotes members instead.',
    inRuns: 'a voter is asked to join as a learner, or a learner as a voter',
  },
  'join-as-learner': {
    subject: 'a new voter',
    openziti: 'OpenZiti counts it towards the quorum at once.',
    lockstep: 'Lockstep adds it as a learner, and promotes it when it has caught up.',
  },
  'endpoint-lease': {
    subject: 'a leader without a lease',
    openziti:
      "OpenZiti's leader returns 200 to the health check for leaders until it steps down, so two controllers can return 200 at once.",
    lockstep: "Lockstep's leader returns 429 as soon as another leader could be elected.",
    inRuns: 'a leader returns 429',
  },
  'endpoint-binding': {
    subject: 'no listener has the binding `health-checks`',
    openziti: 'OpenZiti then has no health check for leaders.',
    lockstep: "Lockstep's simulated controllers always serve it.",
    inFiles: "a file's `web` lacks it",
  },
  'health-details': {
    subject: 'the body of a health check',
    openziti: 'OpenZiti includes `"details": null` after the first check.',
    lockstep: 'Lockstep omits that field.',
  },
  'follower-reads': {
    subject: 'a read at a follower',
    openziti:
      'OpenZiti forwards only writes, so its followers serve reads without a leader, and from older data.',
    lockstep:
      'Lockstep forwards reads too, so they are linearizable, take longer, and fail without a leader.',
  },
  'forwarded-writes': {
    subject: 'a forwarded write without a response',
    openziti:
      'OpenZiti waits up to 5 s for a connection before the 5 s for the response, and then reports too many updates.',
    lockstep:
      "Lockstep needs no connection, and reports an unknown outcome. The client's session keeps a retry from being applied twice.",
  },
  'silent-peer': {
    subject: 'a silent peer',
    openziti: 'OpenZiti lists it as offline only when its channel closes, after 30 s.',
    lockstep: 'Lockstep does so as soon as its heartbeats are overdue.',
    inRuns: 'a running controller is seen as offline',
  },
  'brief-leader': {
    subject: 'a short-lived leader',
    openziti: 'OpenZiti restarts its leaderless timer at every leader, so it warns later or never.',
    lockstep: 'Lockstep keeps counting until a leader has stayed for `leaderlessEndsAfter`.',
    inRuns: 'a warning counts time before such a leader',
  },
  'unsafe-removal': {
    subject: 'a removal that leaves no reachable majority',
    openziti: "OpenZiti's leader does not check this, and loses its quorum.",
    lockstep: 'Lockstep refuses the removal.',
    inRuns: 'such a removal is refused',
  },
  rejoin: {
    subject: 'a removed member joins with its disk',
    openziti: 'OpenZiti compares only cluster ids, and takes it back.',
    lockstep: 'Lockstep refuses the join until the disk is wiped.',
    inRuns: 'such a join is refused',
  },
  'repeated-handover': {
    subject: 'the handover to a preferred leader',
    openziti: "OpenZiti's leader tries it once.",
    lockstep: "Lockstep's leader tries whenever a preferred voter has been ready for long enough.",
    inRuns: 'a leader tries again, or more than 20 s after its election',
  },
  'vote-guard': {
    subject: 'elections with `voteGuard: timeout`',
    openziti:
      "OpenZiti's voters ignore candidates until they have forgotten their leader, so failovers take longer.",
    lockstep: "Lockstep's voters ignore candidates for only one `heartbeatTimeout`.",
    inRuns: 'the controllers have this setting',
  },
  'repeated-vote-requests': {
    subject: 'a vote request without a response',
    openziti: "OpenZiti's candidate repeats it only after its election timeout.",
    lockstep: "Lockstep's candidate repeats the request once that voter campaigns and cannot win.",
  },
  connections: {
    subject: 'connections between members',
    openziti:
      'OpenZiti needs a round trip to open a Raft connection, which delays the first request to each peer. Only 2.1.0-pre2 has `cluster.dialer` and `raftConnCount`, and 2.0 has neither.',
    lockstep: "Lockstep's messages need no connection, and `raftConnCount` is at most 1.",
    keys: ['raft.dialer'],
  },
  'contact-interval': {
    subject: 'contact with idle followers',
    openziti:
      'OpenZiti uses two timers: one based on `commitTimeout`, and one on a tenth of `heartbeatTimeout`. It ignores `heartbeatInterval`.',
    lockstep: 'Lockstep contacts them every `heartbeatInterval`, and ignores `commitTimeout`.',
    keys: ['raft.heartbeatInterval', 'raft.commitTimeout'],
  },
  snapshots: {
    subject: 'the time of a snapshot',
    openziti:
      'OpenZiti checks `snapshotThreshold` periodically, with a pause of between `snapshotInterval` and twice that time.',
    lockstep: 'Lockstep checks the threshold whenever entries are applied.',
    keys: ['raft.snapshotInterval'],
  },
  'non-members': {
    subject: 'a connected node that does not join',
    openziti:
      "OpenZiti's leader disconnects it after `nonMemberGrace`, a key that 2.1.0-pre2 has, and 2.0 ignores.",
    lockstep: "Lockstep's leader only reports it, after a minute (`peer.not_member`).",
    keys: ['raft.nonMemberGrace'],
    inRuns: 'a leader reports such a node',
  },
  'own-keys': {
    subject: "Lockstep's own settings",
    openziti: 'OpenZiti ignores them.',
    lockstep: "They apply only to Lockstep's controllers.",
    keys: [
      // The row `contact-interval` explains `heartbeatInterval`.
      ...SETTINGS.filter(
        ({ section, key, isInOpenziti }) =>
          section === 'raft' && isInOpenziti !== true && key !== 'heartbeatInterval',
      ).map(({ key }) => `raft.${key}`),
      'controller',
      'discovery',
      'eviction',
    ],
  },
  'mixed-versions': {
    subject: 'mixed versions',
    openziti: 'OpenZiti becomes read-only, and emits `state.ro` and `state.rw`.',
    lockstep: "Lockstep's joins reject other major versions, so no run emits these events.",
  },
  'rejected-values': {
    subject: 'values that only Lockstep rejects',
    openziti: 'OpenZiti accepts the duration `0`, and ignores a `warnWhenLeaderlessFor` below `10s`.',
    lockstep: 'Lockstep reports both as errors.',
  },
} as const satisfies Record<string, Difference>;

/** The name of a row of {@link DIFFERENCES}. */
export type DifferenceId = keyof typeof TABLE;

/**
 * The known differences between simulated controllers and OpenZiti 2 with hashicorp/raft 1.7.3. The manual's table is
 * generated from this one, and runs and `check-config` print the rows that concern them.
 */
export const DIFFERENCES: Readonly<Record<DifferenceId, Difference>> = TABLE;

/** Describes a difference in plain text, for a warning. */
export function describeDifference(id: DifferenceId): string {
  const { subject, openziti, lockstep } = DIFFERENCES[id];
  return `${subject}: ${openziti} ${lockstep}`.replaceAll('`', '');
}

import type { ControllerNote, ControllerState, JoinDurable } from '../../../core/controller/index.ts';
import type { MemberState } from '../cluster.ts';
import { hasEntry, lastIndexOf, termOf } from '../tracking/log-reading.ts';
import { BIT, controllerRule, hasNewRole, raftRule } from '../steps/step.ts';
import type { ControllerStep, RaftStep, Rule } from '../steps/step.ts';

/*
 * Operators, reports and many properties take a member's notes for facts. A wrong or missing note changes no
 * message, so only a comparison with the member's state finds it.
 */

type Note<Kind> = Extract<ControllerNote, { readonly kind: Kind }>;

/** A change of state that has a note of its own. */
interface NotedChange<Step> {
  /** The name of the change in a violation message. */
  readonly name: string;
  readonly isMade: (step: Step) => boolean;
  readonly isNoted: (step: Step) => boolean;
}

const RAFT_CHANGES: readonly NotedChange<RaftStep>[] = [
  {
    name: 'a change of its leader',
    isMade: ({ before, after }) =>
      before.leader !== after.leader || (before.durable.term !== after.durable.term && after.leader >= 0),
    // An append can name a new leader and remove the member, which then forgets that leader at once.
    isNoted: (step) =>
      lastNote(step, 'leader-known')?.leader === step.after.leader &&
      !(step.after.durable.removed && step.before.leader < 0),
  },
  {
    name: 'the start of a pre-vote',
    isMade: ({ cause, after }) => cause === 'election timer' && after.role.kind === 'pre-candidate',
    isNoted: (step) => lastNote(step, 'pre-candidate')?.term === step.after.durable.term + 1,
  },
  {
    name: 'the start of an election',
    isMade: (step) => hasNewRole(step) && step.after.role.kind === 'candidate',
    isNoted: (step) =>
      step.after.role.kind !== 'leader' && lastNote(step, 'candidate')?.term === step.after.durable.term,
  },
  {
    name: 'the start of its leadership',
    isMade: (step) => hasNewRole(step) && step.after.role.kind === 'leader',
    isNoted: (step) => lastNote(step, 'leadership-gained')?.term === step.after.durable.term,
  },
  {
    name: 'the end of its leadership',
    isMade: (step) => hasNewRole(step) && step.before.role.kind === 'leader',
    isNoted: (step) => lastNote(step, 'leadership-lost')?.term === step.before.durable.term,
  },
  {
    name: 'the start of a transfer',
    // The timer is set only at the start. The step in which one transfer times out can start the next one.
    isMade: ({ after, set }) => transferTarget(after) >= 0 && (set & BIT.transfer) !== 0,
    isNoted: (step) => lastNote(step, 'transfer-started')?.target === transferTarget(step.after),
  },
  {
    name: 'a new snapshot',
    isMade: ({ before, after }) => before.durable.snapshot !== after.durable.snapshot,
    isNoted: (step) =>
      (lastNote(step, 'compacted') ?? lastNote(step, 'snapshot-installed'))?.index ===
      step.after.durable.snapshot.index,
  },
  {
    name: 'the truncation of its log',
    isMade: ({ cause, before, after }) => cause === 'append' && !keepsLastEntry(before, after),
    isNoted: (step) => lastNote(step, 'truncated') !== undefined,
  },
  {
    name: 'a new configuration',
    // An installed snapshot always notes its configuration, new or not.
    isMade: (step) => step.cause !== 'snapshot' && step.before.configuration !== step.after.configuration,
    isNoted: (step) => step.cause !== 'snapshot' && notesConfiguration(step, false),
  },
  {
    name: 'the commit of its configuration',
    isMade: ({ cause, before, after: { configuration, commit } }) =>
      cause !== 'snapshot' && before.commit < configuration.index && configuration.index <= commit,
    isNoted: (step) => step.cause !== 'snapshot' && notesConfiguration(step, true),
  },
  {
    name: 'its removal',
    isMade: ({ before, after }) => after.durable.removed && !before.durable.removed,
    isNoted: (step) => lastNote(step, 'removed') !== undefined,
  },
];

const CONTROLLER_CHANGES: readonly NotedChange<ControllerStep>[] = [
  {
    name: 'a new reservation',
    isMade: ({ was, is }) => joinDisk(is).serial > joinDisk(was).serial,
    isNoted: (step) => lastNote(step, 'join-reservation')?.event === 'granted',
  },
  {
    name: 'that it is bound or unbound',
    isMade: ({ was, is }) => joinDisk(was).cluster !== joinDisk(is).cluster,
    isNoted: (step) =>
      lastNote(step, 'join-binding')?.event === (joinDisk(step.is).cluster === 0 ? 'unbound' : 'bound'),
  },
  {
    name: "a change of a node's gossip state",
    isMade: ({ was, is }) => haveStandingsChanged(was, is),
    // Two updates in one message can cancel each other.
    isNoted({ notes, was, is }) {
      const { length } = notes.filter(({ kind }) => kind === 'gossip');
      return length === 1 || (length > 1 && haveStandingsChanged(was, is));
    },
  },
  {
    name: 'a contact in a rival cluster',
    isMade: meetsRival,
    isNoted: (step) => lastNote(step, 'rival-cluster') !== undefined,
  },
];

/** The step rule about Raft's notes. */
export const RAFT_NOTE_RULES: readonly Rule<RaftStep>[] = [
  raftRule({
    id: 'notes-match-the-state',
    subject: 'reporting',
    sentence:
      'A member notes each change of its leader, role, transfer, snapshot and configuration, each truncation of its log and its removal, in the step that makes the change and in no other.',
    when: ({ cause, before, after, notes }) => cause !== 'start' && (before !== after || notes.length > 0),
    check: (step) => findMismatch(RAFT_CHANGES, step),
    expected: 'a note for each change, and no other',
  }),
];

/** The step rule about the notes of the controller layer. */
export const CONTROLLER_NOTE_RULES: readonly Rule<ControllerStep>[] = [
  controllerRule({
    id: 'controller-notes-match-the-state',
    subject: 'reporting',
    sentence:
      "A controller notes each reservation, each binding, each change of a node's gossip state and each contact in a rival cluster, in the step in which it occurs and in no other.",
    requirements: ['S0.2', 'S2.7'],
    when: ({ cause, was, is, notes }) =>
      cause !== 'start' && (was.membership !== is.membership || notes.length > 0),
    check: (step) => findMismatch(CONTROLLER_CHANGES, step),
    expected: 'a note for each change, and no other',
  }),
];

function findMismatch<Step extends RaftStep>(
  changes: readonly NotedChange<Step>[],
  step: Step,
): string | null {
  for (const { name, isMade, isNoted } of changes) {
    const isTrue = isMade(step);
    if (isTrue === (step.notes.length > 0 && isNoted(step))) continue;
    return isTrue ? `does not note ${name}` : `notes ${name}, which has not happened`;
  }
  return null;
}

function lastNote<Kind extends ControllerNote['kind']>(
  { notes }: RaftStep,
  kind: Kind,
): Note<Kind> | undefined {
  return notes.findLast((note): note is Note<Kind> => note.kind === kind);
}

function notesConfiguration({ notes, after }: RaftStep, committed: boolean): boolean {
  return notes.some(
    (note) =>
      note.kind === 'configuration' &&
      note.committed === committed &&
      note.configuration.index === after.configuration.index,
  );
}

/** Returns the target of a leader's transfer, or -1 if there is none. */
function transferTarget({ role }: MemberState): number {
  return role.kind === 'leader' ? (role.transfer?.target ?? -1) : -1;
}

/** Whether the last entry of the earlier log is still in the later one, or in its snapshot. */
function keepsLastEntry({ durable: { log } }: MemberState, after: MemberState): boolean {
  const index = lastIndexOf(log);
  return hasEntry(after.durable, index, termOf(log, index));
}

/** Returns the join state that a controller saves. */
export function joinDisk({ membership }: ControllerState): JoinDurable {
  return membership.joining.target.durable;
}

function haveStandingsChanged(was: ControllerState, is: ControllerState): boolean {
  const before = was.membership.gossip.entries;
  const after = is.membership.gossip.entries;
  if (before === after) return false;
  return (
    before.length !== after.length ||
    before.some(
      ({ update }, at) =>
        update.node !== after[at]?.update.node || update.standing !== after[at].update.standing,
    )
  );
}

/** Whether the sender of a hello or of its response turns out to be in another cluster than the one that is known. */
function meetsRival(step: ControllerStep): boolean {
  const { from, message, was, is } = step;
  if (message?.kind !== 'hello' && message?.kind !== 'hello-answer') return false;
  const clusterOf = ({ membership }: ControllerState): number =>
    membership.discovery.known.find(({ node }) => node === from)?.contact?.cluster ?? 0;
  // A contact for which the table has no room is new at each hello.
  const isLeftOut =
    !is.membership.discovery.known.some(({ node }) => node === from) &&
    lastNote(step, 'contact-refused') === undefined;
  const cluster = isLeftOut ? message.cluster : clusterOf(is);
  if (cluster === 0 || cluster === clusterOf(was)) return false;
  const others = was.membership.discovery.known.map(({ node, contact }) =>
    node === from ? 0 : (contact?.cluster ?? 0),
  );
  const known = [was.cluster, ...others].find((each) => each !== 0);
  return known !== undefined && known !== cluster;
}

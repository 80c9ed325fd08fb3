import { durationOfMicros } from '../../../../sim/format/text/number-format.ts';
import type { StoryEntry } from '../../../../sim/index.ts';
import type { ControllerNote } from '../../../../core/controller/index.ts';
import type { NodeNames } from '../field-format.ts';
import { formatVerb } from '../membership-labels.ts';

const STEP_DOWN_REASONS: Readonly<Partial<Record<string, string>>> = {
  'check-quorum': 'no contact with a majority',
  'higher-term': 'there is a later term',
};

/** Returns what the story of a run says about a note, in an operator's words, or undefined for any other note. */
export function noteEntryOf(note: ControllerNote, names: NodeNames): StoryEntry | undefined {
  return leadershipEntry(note, names) ?? statusEntry(note, names) ?? membershipEntry(note, names);
}

function leadershipEntry(note: ControllerNote, names: NodeNames): StoryEntry | undefined {
  if (note.kind === 'leadership-gained') return { text: `became the leader of term ${note.term}` };
  if (note.kind === 'leadership-lost')
    return { text: `stepped down: ${STEP_DOWN_REASONS[note.reason] ?? note.reason}`, isDetail: true };
  if (note.kind === 'candidate') {
    const reason = note.transfer ? 'was told to take over' : 'won a pre-vote';
    return { text: `${reason}, and started an election for term ${note.term}`, isDetail: true };
  }
  if (note.kind === 'pre-candidate')
    return {
      text: 'was the first to miss a leader, and asked for pre-votes',
      once: `pre-vote ${note.term}`,
      isDetail: true,
    };
  if (note.kind === 'transfer-started')
    return { text: `began to transfer leadership to ${names.of(note.target)}`, isDetail: true };
  if (note.kind !== 'leaderless') return undefined;
  return {
    text: `logged ${note.level.toUpperCase()}: no leader for ${durationOfMicros(note.timeSinceLeader)}`,
    isTimed: true,
  };
}

function statusEntry(note: ControllerNote, names: NodeNames): StoryEntry | undefined {
  if (note.kind === 'local-status')
    return {
      text: `saw ${names.of(note.node)} go ${note.online ? 'online' : 'offline'} (local view)`,
      isDetail: true,
    };
  if (note.kind !== 'audit' || note.audit.before === 'unknown') return undefined;
  // Every member logs the record when it applies it, and again after a restart.
  const { number, node, after } = note.audit;
  return { text: `committed ${names.of(node)} as ${after} (replicated state)`, once: `audit ${number}` };
}

function membershipEntry(note: ControllerNote, names: NodeNames): StoryEntry | undefined {
  if (note.kind === 'configuration' && note.committed && note.configuration.index > 1) {
    const { configuration } = note;
    return {
      text: `committed the members ${names.members(configuration)}`,
      once: `members ${configuration.index}`,
    };
  }
  if (note.kind === 'join-ended' && note.outcome !== 'repeated') {
    const node = names.of(note.node);
    return {
      text: note.outcome === 'joined' ? `let ${node} join` : `refused the join of ${node}: ${note.outcome}`,
    };
  }
  if (note.kind === 'operator-wish') {
    const outcome =
      note.outcome.kind === 'refused' ? `refused (${note.outcome.refusal.code})` : 'carried out';
    return { text: `${outcome} the request "${formatVerb(note.wish, names)}"` };
  }
  if (note.kind === 'evicted')
    return { text: `evicted ${names.of(note.node)} after ${durationOfMicros(note.silentFor)} of silence` };
  if (note.kind === 'removed') return { text: 'learned of its removal' };
  if (note.kind !== 'snapshot-installed') return undefined;
  return { text: `installed a snapshot from ${names.of(note.from)}`, isDetail: true };
}

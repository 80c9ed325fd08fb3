import { goDuration, briefLeadersLine, leaderlessLine } from '../../../core/controller/index.ts';
import type { ControllerNote, LogLine } from '../../../core/controller/index.ts';
import type { NodeIndex } from '../../../sim/index.ts';

type NameOf = (node: NodeIndex) => string;
type Note<Kind> = Extract<ControllerNote, { readonly kind: Kind }>;
type Fields = Readonly<Record<string, string | number>>;

/** Returns the text line that a controller logs for a note, or null if the note has none. */
export function lineOf(note: ControllerNote, nameOf: NameOf): LogLine | null {
  switch (note.kind) {
    case 'candidate':
      return info('raft', { term: note.term }, 'election started');
    case 'leadership-gained':
      return info('raft', { term: note.term }, 'leadership gained');
    case 'leadership-lost':
      return info('raft', { term: note.term, reason: note.reason }, 'leadership lost');
    case 'leader-known':
      return note.leader < 0
        ? info('raft', { term: note.term }, 'leader unknown')
        : info('raft', { term: note.term, leader: nameOf(note.leader) }, 'leader known');
    case 'transfer-started':
      return info('raft', { term: note.term, to: nameOf(note.target) }, 'leadership transfer started');
    case 'snapshot-installed':
      return info('raft', { index: note.index, from: nameOf(note.from) }, 'snapshot installed');
    case 'removed':
      return warning('raft', { index: note.index }, 'this controller was removed from its cluster');
    case 'leaderless':
      return leaderlessLine(note.level, note.timeSinceLeader);
    case 'brief-leaders':
      return briefLeadersLine(note.leaders.map(nameOf));
    case 'leaderless-ended':
      return info('raft', { duration: goDuration(note.episode.length) }, 'leaderless episode ended');
    case 'audit':
      return auditLine(note, nameOf);
    case 'evicted':
      return warning(
        'membership',
        { controller: nameOf(note.node), silentFor: goDuration(note.silentFor) },
        'evicting a silent member',
      );
    case 'operator-wish':
      return operationLine(note, nameOf);
    case 'join-audit':
    case 'join-ended':
      return joinLine(note, nameOf);
    case 'configuration':
      return configurationLine(note, nameOf);
    case 'join-reservation':
      return info('join', { cluster: note.cluster, incarnation: note.ticket }, `reservation ${note.event}`);
    case 'join-given-up':
      return warning('join', { controller: nameOf(note.node), found: note.found }, 'join abandoned');
    case 'contact-refused':
      return warning('discovery', { controller: nameOf(note.node), code: note.code }, note.message);
    case 'hints-refused':
      return warning('discovery', { from: nameOf(note.from) }, note.message);
    case 'founding-mismatch':
      return warning(
        'discovery',
        { controller: nameOf(note.from), deployment: note.deployment, bootstrapExpect: note.expect },
        'a controller has other bootstrap settings',
      );
    case 'rival-cluster':
      return warning(
        'discovery',
        { controller: nameOf(note.node), known: note.known, other: note.cluster },
        SECOND_CLUSTER,
      );
    case 'founding-conflict':
      return warning('discovery', { known: note.known, other: note.told }, SECOND_CLUSTER);
    // These are too frequent, or a cluster event or one of the lines above reports their result.
    case 'cluster-event':
    case 'compacted':
    case 'founding-chosen':
    case 'gossip':
    case 'join-binding':
    case 'local-status':
    case 'pre-candidate':
    case 'preferred-handover':
    case 'truncated':
      return null;
  }
}

const SECOND_CLUSTER = 'this deployment has a second cluster';

/** Returns the audit record of a status change (requirement S1.4). */
function auditLine({ audit }: Note<'audit'>, nameOf: NameOf): LogLine {
  const { number, node, before, after, cause, evidenceAge } = audit;
  const lastActivity = evidenceAge < 0 ? '' : goDuration(evidenceAge);
  return info(
    'status',
    { number, controller: nameOf(node), before, after, cause, lastActivity },
    'status changed',
  );
}

/** Returns the members of a configuration, which takes effect when it is appended, but can be undone until it is committed. */
function configurationLine({ configuration, committed }: Note<'configuration'>, nameOf: NameOf): LogLine {
  const members = configuration.members.map(
    ({ id, incarnation, suffrage }) => `${nameOf(id)}/${incarnation}:${suffrage}`,
  );
  const fields = { index: configuration.index, members: members.join(',') };
  return info('raft', fields, committed ? 'configuration committed' : 'configuration appended');
}

/** Returns the result of a join or of one of its checks, with the action to take (requirement S2.6). */
function joinLine(note: Note<'join-audit' | 'join-ended'>, nameOf: NameOf): LogLine {
  const { node, outcome: result, found, remedy: action } = note;
  const fields = { controller: nameOf(node), result, found, action };
  const line = ['passed', 'joined', 'repeated'].includes(result) ? info : warning;
  return note.kind === 'join-audit'
    ? line('join', { ...fields, check: note.layer }, 'join checked')
    : line('join', fields, 'join ended');
}

function operationLine({ wish: operation, outcome }: Note<'operator-wish'>, nameOf: NameOf): LogLine {
  const node = operation.verb === 'transfer-leadership' ? operation.to : operation.node;
  const suffrage = operation.verb === 'set-suffrage' ? operation.suffrage : '';
  const fields = { operation: operation.verb, controller: node === null ? '' : nameOf(node), suffrage };
  if (outcome.kind === 'done') return info('membership', fields, 'operation done');
  const { code: result, found, remedy: action } = outcome.refusal;
  return warning('membership', { ...fields, result, found, action }, 'operation refused');
}

/** Builds a line without its empty fields. */
function info(component: string, fields: Fields, message: string): LogLine {
  const texts = Object.entries(fields).map(([name, value]) => [name, String(value)] as const);
  return {
    level: 'INFO',
    component,
    fields: Object.fromEntries(texts.filter(([, text]) => text !== '')),
    message,
  };
}

function warning(component: string, fields: Fields, message: string): LogLine {
  return { ...info(component, fields, message), level: 'WARNING' };
}

import type { Entry, MembershipChange } from '../../../core/raft/index.ts';
import { goDuration, briefLeadersLine, leaderlessLine, logLineText } from '../../../core/controller/index.ts';
import type { ClusterEvent, ControllerNote, LeaderView, Replicated } from '../../../core/controller/index.ts';
import { formatDuration } from '../../../sim/index.ts';
import type { Lie } from '../../nodes/discovery/service-state.ts';
import type { ClientOperation, ClientOutcome } from '../../nodes/raft-cluster/client-state.ts';
import { isMembershipNote, isMembershipPayload } from '../../nodes/raft-cluster/membership-kinds.ts';
import type { ClusterTypes } from '../../nodes/raft-cluster/types.ts';
import { NodeNames } from './field-format.ts';
import { formatMembershipNote, formatMembershipPayload, formatVerb } from './membership-labels.ts';

type Payload = ClusterTypes['Message'] | ClusterTypes['Request'] | ClusterTypes['Response'];

/** The maximum number of entries of one append that are listed individually. */
const MAX_ENTRIES_SHOWN = 3;

/** The description of each kind of wrong response that a discovery service can be told to give. */
const LIE_LABELS: Readonly<Record<Lie, string>> = {
  stale: 'respond with nodes that are gone',
  partial: 'respond with some nodes only',
  missing: 'respond with no nodes',
  silent: 'do not respond',
  wrong: 'respond with nodes of other deployments',
};

/** Formats the messages and notes of the cluster's members and clients, with nodes by name. */
export class MessageFormatter {
  private readonly names: NodeNames;

  /** `names` lists the node names by index. */
  constructor(names: readonly string[]) {
    this.names = new NodeNames(names);
  }

  /** Formats a message, request or response. Returns undefined if the raw data should be shown. */
  message(payload: Payload): string | undefined {
    if (isMembershipPayload(payload)) return formatMembershipPayload(payload, this.names);
    switch (payload.kind) {
      case 'vote': {
        const what = payload.preVote ? 'pre-vote request' : 'vote request';
        const log = `log ends at ${payload.lastIndex} of term ${payload.lastTerm}`;
        return `${what} (term ${payload.term}, ${log}${payload.transfer ? ', leadership transfer' : ''})`;
      }
      case 'vote-response': {
        const what = payload.preVote ? 'pre-vote' : 'vote';
        const removed = payload.removedAt === 0 ? '' : `, removed at ${payload.removedAt}`;
        return `${what} ${payload.granted ? 'granted' : 'refused'} (term ${payload.term}${removed})`;
      }
      case 'append': {
        if (payload.entries.length === 0) {
          return `heartbeat (term ${payload.term}, after ${payload.prevIndex}, commit ${payload.commit})`;
        }
        const last = payload.prevIndex + payload.entries.length;
        const entries = this.entries(payload.entries);
        const range =
          last === payload.prevIndex + 1 ? `entry ${last}` : `entries ${payload.prevIndex + 1} to ${last}`;
        const after = `after ${payload.prevIndex} of term ${payload.prevTerm}`;
        return `${range} (${entries}; ${after}; term ${payload.term}, commit ${payload.commit})`;
      }
      case 'append-response':
        return payload.success
          ? `log equal up to ${payload.index} (term ${payload.term})`
          : `append refused at ${payload.index} (term ${payload.term}, try from ${payload.conflictIndex})`;
      case 'snapshot':
        return `snapshot up to ${payload.snapshot.index} of term ${payload.snapshot.term} (term ${payload.term})`;
      case 'timeout-now':
        return `TimeoutNow (term ${payload.term})`;
      case 'open-session':
        return 'request for a session';
      case 'command':
        return `${formatCommand(payload.command, this.names)} (session ${payload.session}, number ${payload.sequence})`;
      case 'read':
        return `read of key ${payload.query.key}`;
      case 'change':
        return this.change(payload.change);
      case 'transfer':
        return `transfer of leadership to ${payload.target === null ? 'anyone' : this.names.of(payload.target)}`;
      case 'session':
        return `session ${payload.session}`;
      case 'result':
        return `done at index ${payload.index}`;
      case 'answer':
        return `response ${String(payload.answer)} as of index ${payload.index}`;
      case 'changed':
        return `change committed at ${payload.index}`;
      case 'transferred':
        return 'leadership transferred';
      case 'refused': {
        const leader = payload.leader === null ? '' : `, try ${this.names.of(payload.leader)}`;
        return `refusal ${payload.reason}${leader}`;
      }
      case 'heartbeat':
        return `status heartbeat${payload.view === null ? '' : `, ${this.view(payload.view)}`}`;
      case 'sync-request':
        return `request to compare the records of ${payload.nodes.map((node) => this.names.of(node)).join(' ')}`;
      case 'sync-response':
        return `response to a sync request, ${this.view(payload.view)}`;
      case 'forward':
        return `forwarded ${this.message(payload.request)}`;
      case 'forward-response':
        return `for a follower's client: ${this.message(payload.response)}`;
      case 'connect':
        return payload.tls === true ? 'TLS handshake' : 'connection to its web listener';
      case 'connected':
        return payload.tls === true ? 'TLS handshake completed' : 'connection accepted';
      case 'connection-refused':
        return 'connection refused';
      case 'http':
        return `${payload.method} ${payload.target}`;
      case 'http-response':
        return `HTTP status ${payload.status}`;
      case 'list-controllers':
        return 'list controllers';
      case 'controllers':
        return `list of ${payload.controllers.length} controllers`;
      case 'list-members':
        return 'list members';
      case 'members':
        return `list of ${payload.members.length} members`;
      case 'list-episodes':
        return 'list leaderless episodes';
      case 'episodes':
        return `list of ${payload.episodes.length} leaderless episodes`;
      case 'balancer-refusal':
        return payload.reason === 'CLOSED' ? 'connection closed' : 'no server is up';
      case 'api-outage':
        return `API down for ${formatDuration(payload.for)}`;
      case 'lie':
        return `${LIE_LABELS[payload.lie]}, for ${payload.for / 1_000_000} s`;
      case 'operation':
        return this.operation(payload);
      case 'outcome':
        return formatOutcome(payload);
    }
  }

  /**
   * Formats a member's note, as text that follows its name. Returns undefined if the raw data should be
   * shown.
   */
  note(note: ControllerNote): string | undefined {
    if (isMembershipNote(note)) return formatMembershipNote(note, this.names);
    switch (note.kind) {
      case 'pre-candidate':
        return `starts pre-vote for term ${note.term}`;
      case 'candidate':
        return `starts election for term ${note.term}${note.transfer ? ', leadership transfer' : ''}`;
      case 'leadership-gained':
        return `becomes leader of term ${note.term}`;
      case 'leadership-lost':
        return `steps down in term ${note.term} (${note.reason})`;
      case 'leader-known':
        return note.leader < 0
          ? `knows no leader in term ${note.term}`
          : `knows leader ${this.names.of(note.leader)} in term ${note.term}`;
      case 'configuration':
        return `${note.committed ? 'committed' : 'new'} configuration at ${note.configuration.index}: ${this.names.members(note.configuration)}`;
      case 'truncated':
        return `truncates its log from ${note.from}`;
      case 'compacted':
        return `compacts its log up to ${note.index}`;
      case 'snapshot-installed':
        return `installs the snapshot up to ${note.index} of ${this.names.of(note.from)}`;
      case 'transfer-started':
        return `transfers leadership of term ${note.term} to ${this.names.of(note.target)}`;
      case 'removed':
        return `learns that it was removed from the configuration at ${note.index}`;
      case 'local-status':
        return `sees ${this.names.of(note.node)} go ${note.online ? 'online' : 'offline'}`;
      case 'audit': {
        const { number, node, before, after, cause } = note.audit;
        return `audit ${number}: ${this.names.of(node)} ${before} → ${after} (${cause})`;
      }
      case 'leaderless':
        return logLineText(leaderlessLine(note.level, note.timeSinceLeader));
      case 'brief-leaders':
        return logLineText(briefLeadersLine(note.leaders.map((id) => this.names.of(id))));
      case 'leaderless-ended':
        return `knows a leader again after ${goDuration(note.episode.length)}`;
      case 'cluster-event':
        return this.event(note.event);
    }
  }

  private event({ eventType, index, peers, leader }: ClusterEvent): string {
    const at = index === undefined ? '' : ` at ${index}`;
    const whom = peers === undefined ? '' : `: ${peers.map(({ id }) => this.names.of(id)).join(' ')}`;
    const who = leader === undefined ? '' : `: ${this.names.of(leader)}`;
    return `event ${eventType}${at}${whom}${who}`;
  }

  private view(view: LeaderView): string {
    const offline: string[] = [];
    view.online.forEach((online, node) => {
      if (online === false) offline.push(this.names.of(node));
    });
    const seen = offline.length === 0 ? 'all online' : `offline: ${offline.join(' ')}`;
    return `as leader of term ${view.term} sees ${seen}`;
  }

  private entries(entries: readonly Entry<Replicated>[]): string {
    const listed = entries.slice(0, MAX_ENTRIES_SHOWN).map((entry) => this.entry(entry));
    return entries.length > listed.length ? `${listed.join(', ')}, …` : listed.join(', ');
  }

  private entry(entry: Entry<Replicated>): string {
    switch (entry.kind) {
      case 'noop':
        return `no-op of term ${entry.term}`;
      case 'command':
        return `${formatCommand(entry.command, this.names)} of term ${entry.term}`;
      case 'open-session':
        return `session of term ${entry.term}`;
      case 'configuration':
        return `configuration of term ${entry.term}`;
    }
  }

  private operation(operation: ClientOperation): string {
    switch (operation.op) {
      case 'put':
        return formatPut(operation);
      case 'cas':
        return formatCas(operation);
      case 'get':
        return `read key ${operation.key}`;
      case 'change':
        return this.change(operation.change);
      case 'transfer':
        return `transfer leadership to ${operation.target === null ? 'anyone' : this.names.of(operation.target)}`;
      case 'verb': {
        const { verb } = operation;
        if (verb.kind === 'join') return `join ${this.names.of(verb.node)} as ${verb.suffrage}`;
        return formatVerb(verb.wish, this.names);
      }
    }
  }

  private change(change: MembershipChange): string {
    const who = this.names.of(change.id);
    return change.kind === 'add' ? `add ${who} as ${change.as}` : `${change.kind} ${who}`;
  }
}

function formatCommand(command: Replicated['Command'], names: NodeNames): string {
  switch (command.kind) {
    case 'put':
      return formatPut(command);
    case 'cas':
      return formatCas(command);
    case 'bound':
      return `record that ${names.of(command.node)} is bound at ${command.address}`;
    case 'status':
      return `record ${names.of(command.node)} as ${command.online ? 'online' : 'offline'}`;
  }
}

function formatPut({ key, value }: { readonly key: number; readonly value: number }): string {
  return `put ${value} under key ${key}`;
}

function formatCas(cas: {
  readonly key: number;
  readonly expected: number | null;
  readonly value: number;
}): string {
  return `set key ${cas.key} from ${String(cas.expected)} to ${cas.value}`;
}

function formatOutcome(outcome: ClientOutcome): string {
  switch (outcome.status) {
    case 'written':
      return `written at index ${outcome.index}`;
    case 'read':
      return `read ${String(outcome.value)} as of index ${outcome.index}`;
    case 'done':
      return 'done';
    case 'unknown':
    case 'failed':
      return `${outcome.status}: ${outcome.reason}`;
  }
}

import type {
  InitialConfiguration,
  MembershipNote,
  OperatorOutcome,
  OperatorVerb,
} from '../../../core/controller/index.ts';
import { durationOfMicros } from '../../../sim/format/text/number-format.ts';
import type { MembershipPayload } from '../../nodes/raft-cluster/membership-kinds.ts';
import { formatCluster, formatFlag, formatId } from './field-format.ts';
import type { NodeNames } from './field-format.ts';

type Of<Kind extends string> = Extract<MembershipPayload, { readonly kind: Kind }>;

/** Formats a message, request or response about discovery, bootstrap, gossip, joins or operators' requests. */
export function formatMembershipPayload(payload: MembershipPayload, names: NodeNames): string {
  if (isOf(payload, 'founding-')) return formatBootstrap(payload, names);
  if (isOf(payload, 'join')) return formatJoin(payload, names);
  if (isOf(payload, 'operate')) return formatOperation(payload, names);
  switch (payload.kind) {
    case 'hello':
      return `hello (cluster ${formatCluster(payload.cluster)})`;
    case 'hello-answer':
      return `hello response (cluster ${formatCluster(payload.cluster)})`;
    case 'lookup':
      return 'lookup of controllers';
    case 'lookup-answer':
      return `lookup response (${names.list(payload.contacts.map(({ node }) => node))})`;
    case 'register':
      return `registration of ${payload.address}`;
    case 'gossip-ping':
      return `gossip probe ${payload.sequence}`;
    case 'gossip-ack':
      return `response to gossip probe ${payload.sequence}`;
    case 'gossip-ping-request':
      return `request to probe ${names.of(payload.target)} (probe ${payload.sequence})`;
    case 'init':
      return 'request to bootstrap a cluster';
    case 'init-done':
      return `cluster ${formatId(payload.cluster)} bootstrapped`;
    case 'init-refused':
      return `bootstrap refused (${payload.code})`;
  }
}

function isOf<Prefix extends string>(
  payload: MembershipPayload,
  prefix: Prefix,
): payload is Of<`${Prefix}${string}`> {
  return payload.kind.startsWith(prefix);
}

function formatBootstrap(message: Of<`founding-${string}`>, names: NodeNames): string {
  const ballot = ({ round, node }: Of<'founding-prepare'>['ballot']): string =>
    `ballot ${round} of ${names.of(node)}`;
  switch (message.kind) {
    case 'founding-prepare':
      return `bootstrap prepare (${ballot(message.ballot)})`;
    case 'founding-promise': {
      const accepted = message.accepted === null ? '' : `, has accepted ${ballot(message.accepted.ballot)}`;
      return `bootstrap promise (${ballot(message.ballot)}${accepted})`;
    }
    case 'founding-accept':
      return `bootstrap proposal (${ballot(message.ballot)}, ${formatInitialConfiguration(message.charter, names)})`;
    case 'founding-accepted':
      return `bootstrap acceptance (${ballot(message.ballot)})`;
    case 'founding-outbid':
      return `bootstrap rejection (${ballot(message.ballot)}, has promised ${ballot(message.promised)})`;
    case 'founding-chosen':
      return `bootstrap decision (${formatInitialConfiguration(message.charter, names)})`;
    case 'founding-chosen-ack':
      return `acknowledgement of the bootstrap of cluster ${formatId(message.cluster)}`;
  }
}

function formatInitialConfiguration({ cluster, founders }: InitialConfiguration, names: NodeNames): string {
  return `cluster ${formatId(cluster)} of ${names.list(founders.map(({ node }) => node))}`;
}

function formatJoin(message: Of<`join${string}`>, names: NodeNames): string {
  switch (message.kind) {
    case 'join':
      return `join ${names.of(message.node)} as ${message.suffrage} at ${message.address}`;
    case 'joined': {
      const { outcome } = message;
      return outcome.kind === 'joined' ? formatJoined(outcome) : `join refused (${outcome.refusal.code})`;
    }
    case 'join-ask': {
      const { node, suffrage, address } = message.question;
      return `request to join ${names.of(node)} as ${suffrage} at ${address}${forTerm(message.term)}`;
    }
    case 'join-redirect':
      return formatRedirect(message, names);
    case 'join-done':
      return formatJoined(message);
    case 'join-refused':
      return `join refused (${message.refusal.code}, term ${message.term})`;
    case 'join-check':
      return `${message.layer} check (join ${formatId(message.join)})`;
    case 'join-finding':
      return `${message.finding.layer} finding (join ${formatId(message.join)}, ${formatFinding(message)})`;
    case 'join-reserve':
      return `reservation request (join ${formatId(message.join)}, cluster ${formatId(message.cluster)})`;
    case 'join-reserved':
      return `reservation granted (join ${formatId(message.join)}, ticket ${formatId(message.ticket)})`;
    case 'join-not-reserved':
      return `reservation refused (join ${formatId(message.join)}, ${message.why})`;
    case 'join-release':
      return `release of the reservation (${formatTicket(message)})`;
    case 'join-bind':
      return `bind request (${formatTicket(message)}, entry ${message.index})`;
    case 'join-bound':
      return `binding confirmed (${formatTicket(message)})`;
    case 'join-not-bound':
      return `binding refused (${formatTicket(message)}, ${message.why})`;
    case 'join-standing':
      return `membership status query (${formatTicket(message)}, entry ${message.index})`;
    case 'join-removed':
      return `notice of its removal (${formatTicket(message)})`;
  }
}

function formatFinding({ finding }: Of<'join-finding'>): string {
  switch (finding.layer) {
    case 'network':
      return finding.api ? 'API up' : 'API down';
    case 'state':
      return `${finding.cluster === 0 ? 'blank' : `in cluster ${formatId(finding.cluster)}`}, incarnation ${formatId(finding.incarnation)}`;
    case 'consistency': {
      const { address, version, deployment, founding, clusterInView } = finding;
      return `${address}, version ${version}, deployment ${deployment}, bootstrapping ${formatFlag(founding)}, cluster in view ${formatCluster(clusterInView)}`;
    }
  }
}

function formatJoined({ index, repeated }: Pick<Of<'join-done'>, 'index' | 'repeated'>): string {
  return `join done (entry ${index}${repeated ? ', was already a member' : ''})`;
}

function formatTicket({ cluster, ticket }: { readonly cluster: number; readonly ticket: number }): string {
  return `ticket ${formatId(ticket)}, cluster ${formatId(cluster)}`;
}

function formatOperation(message: Of<`operate${string}`>, names: NodeNames): string {
  switch (message.kind) {
    case 'operate':
      return formatVerb(message.wish, names);
    case 'operate-ask':
      return `request to ${formatVerb(message.wish, names)}${forTerm(message.term)}`;
    case 'operate-redirect':
      return formatRedirect(message, names);
    case 'operate-done':
      return formatOutcome({ ...message, kind: 'done' });
    case 'operate-refused':
      return formatOutcome({ ...message, kind: 'refused' });
    case 'operated':
      return formatOutcome(message.outcome);
  }
}

/** Formats what an operator requests of the cluster. */
export function formatVerb(request: OperatorVerb, names: NodeNames): string {
  switch (request.verb) {
    case 'transfer-leadership':
      return `transfer leadership to ${request.to === null ? 'anyone' : names.of(request.to)}`;
    case 'set-suffrage':
      return `make ${names.of(request.node)} a ${request.suffrage}`;
    case 'remove':
      return `remove ${names.of(request.node)}`;
  }
}

function formatOutcome(outcome: OperatorOutcome): string {
  if (outcome.kind === 'refused') return `request refused (${outcome.refusal.code})`;
  return `request done (entry ${outcome.index}${outcome.unchanged ? ', nothing changed' : ''})`;
}

/** Formats the term of a forwarded request, which has none while its sender knows no leader. */
function forTerm(term: number): string {
  return term < 0 ? '' : ` (term ${term})`;
}

function formatRedirect(
  { leader, term }: Of<'join-redirect' | 'operate-redirect'>,
  names: NodeNames,
): string {
  return leader < 0
    ? `redirect without a leader (term ${term})`
    : `redirect to ${names.of(leader)} (term ${term})`;
}

/** Formats a controller's note about membership. The text follows the controller's name. */
export function formatMembershipNote(note: MembershipNote, names: NodeNames): string {
  switch (note.kind) {
    case 'contact-refused':
      return `refuses contact with ${names.of(note.node)} (${note.code})`;
    case 'hints-refused':
      return `ignores ${note.count} of the addresses from ${names.of(note.from)}`;
    case 'rival-cluster':
      return `finds ${names.of(note.node)} in another cluster, ${formatId(note.cluster)}`;
    case 'founding-chosen':
      return `learns of the bootstrap of ${formatInitialConfiguration(note.charter, names)}`;
    case 'founding-conflict':
      return `learns of the bootstrap of cluster ${formatId(note.told)}, but knows cluster ${formatId(note.known)}`;
    case 'founding-mismatch':
      return `ignores the bootstrap by ${names.of(note.from)}, whose settings differ`;
    case 'gossip':
      return `considers ${names.of(note.node)} ${note.standing}`;
    case 'join-audit':
      return `logs stage ${note.layer} of ${names.of(note.node)} as ${note.outcome}${formatFound(note)}`;
    case 'join-ended':
      return `ends the join of ${names.of(note.node)} as ${note.outcome}`;
    case 'join-reservation':
      return `logs its reservation as ${note.event}`;
    case 'join-binding':
      return `is ${note.event === 'bound' ? 'bound to' : 'unbound from'} cluster ${formatId(note.cluster)}`;
    case 'join-given-up':
      return `gives up binding ${names.of(note.node)}${formatFound(note)}`;
    case 'operator-wish':
      return `logs "${formatVerb(note.wish, names)}": ${formatOutcome(note.outcome)}`;
    case 'evicted':
      return `evicts ${names.of(note.node)} after ${durationOfMicros(note.silentFor)} of silence`;
    case 'preferred-handover':
      return `hands over to ${names.of(note.to)} (${note.reason})`;
  }
}

function formatFound({ found }: { readonly found: string }): string {
  return found === '' ? '' : ` ("${found}")`;
}

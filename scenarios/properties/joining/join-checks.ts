import type { MembershipNote } from '../../../core/controller/index.ts';
import { asController } from '../../nodes/raft-cluster/types.ts';
import { Checker } from '../checker.ts';
import type { Member, NodeState, Note, Payload } from '../cluster.ts';
import { appendedIn } from '../membership/appended.ts';
import { CommittedMembers, memberKey } from './committed-members.ts';
import { STEPS } from './join-progress.ts';

type JoinAudit = Extract<MembershipNote, { kind: 'join-audit' }>;
type JoinEnd = Extract<MembershipNote, { kind: 'join-ended' }>;

/** The steps that must pass before the leader proposes the configuration entry. Each needs a response of the node. */
const CHECKS = STEPS.slice(0, STEPS.indexOf('entry'));

/** The record of one join at the leader that carries it out. */
interface Progress {
  readonly leader: number;
  readonly join: number;
  readonly node: number;
  /** The number of {@link STEPS} that have passed. */
  passed: number;
  /** Whether a step has failed or the join has ended, so that no further step may follow. */
  hasEnded: boolean;
  /** The steps for which the node's response has arrived. */
  readonly responses: Set<string>;
  /** The member incarnation in the node's first response to the reservation, or -1. */
  ticket: number;
}

/**
 * Compares what a leader logs of a join, and the members that it adds, with the messages that have really arrived:
 *
 * - join-order: the steps pass in their order, and only such a join adds a member.
 * - join-rejects-unreachable: a check passes only if the node's response has arrived during the same join.
 * - join-refusals-explained: a logged refusal has a finding and a hint.
 * - join-atomic: a new member has its reservation's ticket, only a bound node is reported as joined, and a definite
 *   refusal adds no member. A node is bound once the cluster has committed that it has accepted that ticket.
 *
 * No fault exempts a leader. The repeated join of a member ends after two steps, and adds nobody. If that member is
 * the leader itself, those steps need no responses.
 */
export class JoinChecks extends Checker {
  readonly stepsOf = ['raft'];
  readonly sendsOf = ['join-check'];
  readonly deliversOf = ['join-finding', 'join-reserved'];
  private readonly members = this.shared(CommittedMembers);
  /** By leader: its current or last join. */
  private readonly joins = new Map<number, Progress>();
  /** The keys of the members that must never be committed, because their joins were refused. */
  private readonly refused = new Set<string>();

  onSend(leader: number, node: number, payload: Payload): void {
    if (payload.kind !== 'join-check') return;
    const deed = `sends the ${payload.layer} check to ${this.name(node)}`;
    this.checkOrder(this.progressOf(leader, payload.join, node), payload.layer, deed);
  }

  onDeliver(node: number, leader: number, payload: Payload): void {
    if (payload.kind !== 'join-finding' && payload.kind !== 'join-reserved') return;
    const progress = this.find(leader, payload.join, node);
    progress?.responses.add(payload.kind === 'join-finding' ? payload.finding.layer : 'reservation');
    if (payload.kind === 'join-reserved' && progress?.ticket === -1) progress.ticket = payload.ticket;
  }

  onNote(leader: number, note: Note): void {
    if (note.kind === 'join-audit') this.checkAudit(leader, note);
    if (note.kind !== 'join-ended') return;
    const progress = this.find(leader, note.join, note.node);
    if (note.outcome === 'joined' || note.outcome === 'repeated') this.checkSuccess(leader, note, progress);
    else this.checkRefusal(leader, note, progress);
    if (progress !== undefined) progress.hasEnded = true;
  }

  onStep(node: number, before: NodeState | undefined, after: NodeState): void {
    const cluster = asController(after)?.cluster ?? 0;
    // Join numbers are unique only within one cluster.
    if (before === undefined && cluster === 0) this.joins.delete(node);
    for (const member of appendedIn(before, after)?.added ?? []) this.checkNewMember(node, cluster, member);
    for (const { id, incarnation } of this.members.commit?.added ?? [])
      if (this.refused.has(memberKey(cluster, id, incarnation)))
        this.blameRefused(id, 'becomes a member although its join was refused', cluster, incarnation);
  }

  private checkOrder(progress: Progress, step: string, deed: string): void {
    const next = progress.hasEnded ? undefined : STEPS[progress.passed];
    if (step === next) return;
    this.blame('join-order', progress.leader, `${deed} out of order`, {
      others: [progress.node],
      expected: next === undefined ? 'no further step' : `${next} next`,
      seen: `${step}, ${formatProgress(progress)}`,
    });
  }

  private checkAudit(leader: number, { join, node, layer, outcome, found, remedy }: JoinAudit): void {
    const [name, progress] = [this.name(node), this.progressOf(leader, join, node)];
    this.report.exercise('join-order');
    this.checkOrder(progress, layer, `logs the ${layer} step of ${name}'s join (${outcome})`);
    if (outcome !== 'passed') {
      progress.hasEnded = true;
      const deed = `refuses ${name} without a reason`;
      return checkExplanation(this, leader, deed, { node, found, remedy }, null);
    }
    progress.passed += 1;
    if (node === leader) return;
    this.report.exercise('join-rejects-unreachable');
    if (!CHECKS.includes(layer) || progress.responses.has(layer)) return;
    const detail = { others: [node], expected: 'a response that has arrived during this join', seen: 'none' };
    const deed = `passes the ${layer} step of ${name}, which has not responded`;
    this.blame('join-rejects-unreachable', leader, deed, detail);
  }

  private checkRefusal(leader: number, end: JoinEnd, progress: Progress | undefined): void {
    const { cluster, join, node, outcome } = end;
    // A request that is refused before a join or its first check begins has no audit record.
    const isAudited = join < 0 || outcome === 'INVALID_ADDRESS' || progress?.hasEnded === true;
    const deed = `ends a join with ${outcome} without saying why`;
    checkExplanation(this, leader, deed, end, isAudited ? null : 'audit');
    const { ticket = -1 } = progress ?? {};
    if (outcome === 'TIMEOUT' || outcome === 'NO_LEADER' || ticket < 0) return;
    this.report.exercise('join-atomic');
    this.refused.add(memberKey(cluster, node, ticket));
    if (this.members.wasEverMember(cluster, node, ticket))
      this.blameRefused(leader, 'has refused a join that was completed', cluster, ticket);
  }

  private checkSuccess(
    leader: number,
    { cluster, node, outcome }: JoinEnd,
    progress: Progress | undefined,
  ): void {
    const name = this.name(node);
    const seen = progress === undefined ? 'no such join' : formatProgress(progress);
    if (outcome === 'repeated') {
      if (progress === undefined) return;
      this.report.exercise('join-order');
      const deed = `reports ${name}'s join as a repetition after the wrong steps`;
      const expected = 'network and state passed, and nothing else';
      if (progress.passed !== 2) this.blame('join-order', leader, deed, { others: [node], expected, seen });
      return;
    }
    const deed = `reports that ${name} has joined, although`;
    if (progress?.passed !== STEPS.length) {
      const detail = { others: [node], expected: `passed: ${STEPS.join(', ')}`, seen };
      this.blame('join-order', leader, `${deed} not all steps have passed`, detail);
    }
    this.report.exercise('join-atomic');
    const { ticket = -1 } = progress ?? {};
    if (this.members.isBound(cluster, node, ticket)) return;
    const expected = `bound to cluster ${cluster} by ticket ${ticket}`;
    this.blame('join-atomic', leader, `${deed} it is not bound`, { expected, seen: 'not bound' });
  }

  private checkNewMember(leader: number, cluster: number, { id, incarnation }: Member): void {
    const fail = (property: string, how: string, expected: string, seen: string): void =>
      this.blame(property, leader, `proposes ${this.name(id)} ${how}`, { others: [id], expected, seen });
    this.report.exercise('join-order');
    this.report.exercise('join-rejects-unreachable');
    const progress = this.joins.get(leader);
    if (progress?.node !== id || progress.hasEnded || progress.passed < CHECKS.length) {
      const how = 'as a member before its join has passed all checks';
      const seen = progress?.node === id ? formatProgress(progress) : 'no join of this node';
      return fail('join-order', how, `passed: ${CHECKS.join(', ')}`, seen);
    }
    const silent = CHECKS.find((step) => !progress.responses.has(step));
    if (silent !== undefined) {
      const how = 'as a member, although it has not responded';
      fail(
        'join-rejects-unreachable',
        how,
        'responses to all checks, during this join',
        `none for ${silent}`,
      );
    }
    if (progress.ticket === incarnation && !this.refused.has(memberKey(cluster, id, incarnation))) return;
    const expected = `ticket ${progress.ticket} of a join that is not refused`;
    fail(
      'join-atomic',
      "under a ticket that is not its reservation's",
      expected,
      `incarnation ${incarnation}`,
    );
  }

  private blameRefused(node: number, deed: string, cluster: number, ticket: number): void {
    const seen = `member ${ticket} committed in cluster ${cluster}`;
    this.blame('join-atomic', node, deed, { expected: 'everything as it was before the join', seen });
  }

  private find(leader: number, join: number, node: number): Progress | undefined {
    const known = this.joins.get(leader);
    return known?.join === join && known.node === node ? known : undefined;
  }

  private progressOf(leader: number, join: number, node: number): Progress {
    const fresh = {
      leader,
      join,
      node,
      passed: 0,
      hasEnded: false,
      responses: new Set<string>(),
      ticket: -1,
    };
    const progress = this.find(leader, join, node) ?? fresh;
    this.joins.set(leader, progress);
    return progress;
  }
}

/** Checks join-refusals-explained for a log line or a response. `lacking` names a record that should have preceded it. */
export function checkExplanation(
  checker: Checker,
  refuser: number,
  deed: string,
  { node, found, remedy }: Pick<JoinEnd, 'node' | 'found' | 'remedy'>,
  lacking: 'audit' | 'log line' | null,
): void {
  checker.report.exercise('join-refusals-explained');
  if (lacking === null && found !== '' && remedy.endsWith('.')) return;
  checker.blame('join-refusals-explained', refuser, deed, {
    others: [node],
    expected: 'a logged refusal with its check, its finding, and a hint in a full sentence',
    seen: `finding '${found}', hint '${remedy}'${lacking === null ? '' : `, no ${lacking}`}`,
  });
}

function formatProgress({ passed, hasEnded }: Progress): string {
  const steps = STEPS.slice(0, passed).join(', ');
  return `${steps === '' ? 'nothing' : steps} passed${hasEnded ? ', and the join has ended' : ''}`;
}

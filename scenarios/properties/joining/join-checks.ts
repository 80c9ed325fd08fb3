import type { MembershipMessage, MembershipNote } from '../../../core/controller/index.ts';
import { asController } from '../../nodes/raft-cluster/types.ts';
import type { Member, Reporter, View } from '../cluster.ts';
import type { JoinAtomicity } from './join-atomicity.ts';
import { STEPS_BEFORE_ENTRY, STEPS, JoinProgress } from './join-progress.ts';
import type { JoinAudit } from './join-progress.ts';

type JoinEndNote = Extract<MembershipNote, { kind: 'join-ended' }>;
type Check = Extract<MembershipMessage, { kind: 'join-check' }>;
type JoinResponse = Extract<MembershipMessage, { kind: 'join-finding' | 'join-reserved' }>;

/**
 * Compares the join steps that leaders log with the messages and disks that the monitor has observed:
 *
 * - join-order: the steps pass in their order, and only such a join adds a member.
 * - join-rejects-unreachable: a step passes only if the node's response has arrived during the same join.
 * - join-enters-as-learner: no new member is a voter at once.
 * - join-refusals-explained: a logged refusal has a finding and a hint.
 *
 * No fault exempts a leader. One that is asked to join itself needs no responses.
 */
export class JoinChecks {
  private readonly view: View;
  private readonly report: Reporter;
  private readonly atomicity: JoinAtomicity;
  /** By leader: the record of its current or last join. */
  private readonly joins: (JoinProgress | undefined)[] = [];

  constructor(view: View, report: Reporter, atomicity: JoinAtomicity) {
    this.view = view;
    this.report = report;
    this.atomicity = atomicity;
  }

  /**
   * Returns the member incarnation (ticket) that `target` has issued for the leader's current join, or -1 if
   * there is none.
   */
  ticketOf(leader: number, target: number): number {
    const progress = this.joins[leader];
    return progress?.target === target ? progress.ticket : -1;
  }

  /** Forgets the last join of a node that has started blank. Join numbers are unique only within one cluster. */
  onBlankStart(node: number): void {
    this.joins[node] = undefined;
  }

  /** Checks that a check request that a leader sends is for the next step of its join. */
  onCheckSent(leader: number, target: number, { join, layer }: Check): void {
    const progress = this.progressOf(leader, join, target);
    const nextStep = STEPS[progress.passed];
    if (nextStep === layer && !progress.hasEnded) return;
    this.violate(
      'join-order',
      leader,
      target,
      `sends the ${layer} check to ${this.name(target)} out of order`,
      {
        expected: progress.hasEnded ? 'no further check' : `the check of ${nextStep ?? 'nothing'}`,
        seen: `${layer}, ${formatProgress(progress)}`,
      },
    );
  }

  /** Records that a node's response has arrived at the leader. */
  onResponseDelivered(leader: number, target: number, message: JoinResponse): void {
    const progress = this.joins[leader];
    if (progress?.join !== message.join || progress.target !== target) return;
    if (message.kind === 'join-reserved') {
      progress.recordResponse('reservation');
      if (progress.ticket < 0) progress.ticket = message.ticket;
    } else progress.recordResponse(message.finding.layer);
  }

  /**
   * Checks the log record in which a leader reports the result of a join step. Steps must come in order, a
   * passed step needs evidence, and a failed one needs an explanation.
   */
  onAudit(leader: number, audit: JoinAudit): void {
    const { join, node, layer, outcome, found, remedy } = audit;
    const progress = this.progressOf(leader, join, node);
    this.report.exercise('join-order');
    const nextStep = STEPS[progress.passed];
    if (layer !== nextStep || progress.hasEnded) {
      this.violate(
        'join-order',
        leader,
        node,
        `logs the ${layer} step of ${this.name(node)}'s join (${outcome}) out of order`,
        {
          expected: progress.hasEnded
            ? 'no check after the join was aborted'
            : `${nextStep ?? 'nothing'} next`,
          seen: `${layer}, ${formatProgress(progress)}`,
        },
      );
    }
    if (outcome === 'passed') {
      this.checkPassedStep(leader, progress, audit);
      progress.passed += 1;
      return;
    }
    progress.hasEnded = true;
    this.report.exercise('join-refusals-explained');
    if (found !== '' && remedy.endsWith('.')) return;
    this.violate('join-refusals-explained', leader, node, `refuses ${this.name(node)} without a reason`, {
      expected: 'the finding, and a hint in a full sentence',
      seen: `finding '${found}', hint '${remedy}'`,
    });
  }

  /** Checks that the node has responded to a step that the leader has logged as passed. */
  private checkPassedStep(leader: number, progress: JoinProgress, { layer, node }: JoinAudit): void {
    // A leader that is asked to join itself sends no requests.
    if (node === leader) return;
    this.report.exercise('join-rejects-unreachable');
    if (STEPS.indexOf(layer) < STEPS_BEFORE_ENTRY && !progress.hasResponse(layer)) {
      const who = this.name(node);
      this.violate(
        'join-rejects-unreachable',
        leader,
        node,
        `passes the ${layer} step of ${who}, which has not responded`,
        {
          expected: 'a response that has arrived during this join',
          seen: 'none',
        },
      );
    }
  }

  /** Checks a leader's log line about the outcome of a join against the steps that the join has passed. */
  onJoinEnd(leader: number, { cluster, join, node, outcome, found, remedy }: JoinEndNote): void {
    const isRefused = outcome !== 'joined' && outcome !== 'repeated';
    const progress = this.joins[leader];
    const current = join >= 0 && progress?.join === join && progress.target === node ? progress : undefined;
    if (isRefused) {
      this.report.exercise('join-refusals-explained');
      // A request that is refused before a join or its first check begins has no audit record.
      const isAudited = join < 0 || outcome === 'INVALID_ADDRESS' || current?.hasEnded === true;
      if (!isAudited || found === '' || !remedy.endsWith('.')) {
        this.violate(
          'join-refusals-explained',
          leader,
          node,
          `ends a join with ${outcome} without saying why`,
          {
            expected: 'an audit of what was checked, what was found, and what to do',
            seen: `finding '${found}', hint '${remedy}'${isAudited ? '' : ', no audit'}`,
          },
        );
      }
      if (outcome !== 'TIMEOUT' && outcome !== 'NO_LEADER' && current !== undefined && current.ticket >= 0) {
        this.atomicity.onRefusal(leader, cluster, node, current.ticket);
      }
    } else if (outcome === 'repeated' && current !== undefined) {
      this.report.exercise('join-order');
      if (current.passed !== 2) {
        this.violate(
          'join-order',
          leader,
          node,
          `reports ${this.name(node)}'s join as a repetition after the wrong steps`,
          {
            expected: 'network and state passed, and nothing else',
            seen: formatProgress(current),
          },
        );
      }
    } else if (outcome === 'joined' && current?.passed !== STEPS.length) {
      this.violate(
        'join-order',
        leader,
        node,
        `reports that ${this.name(node)} has joined, although not all steps have passed`,
        {
          expected: `passed: ${STEPS.join(', ')}`,
          seen: current === undefined ? 'no such join' : formatProgress(current),
        },
      );
    }
    if (current !== undefined) current.hasEnded = true;
  }

  /** Checks that a member that a leader has added to its configuration has passed a complete join. */
  onMemberAdded(leader: number, member: Member): void {
    const { id, incarnation, suffrage } = member;
    const who = this.name(id);
    this.report.exercise('join-enters-as-learner');
    this.report.exercise('join-order');
    this.report.exercise('join-rejects-unreachable');
    if (suffrage === 'voter') {
      this.violate('join-enters-as-learner', leader, id, `adds ${who} directly as a voter`, {
        expected: 'a learner or a staging member',
        seen: suffrage,
      });
    }
    const progress = this.joins[leader];
    if (
      progress === undefined ||
      progress.target !== id ||
      progress.hasEnded ||
      progress.passed < STEPS_BEFORE_ENTRY
    ) {
      this.violate(
        'join-order',
        leader,
        id,
        `proposes ${who} as a member before its join has passed all checks`,
        {
          expected: `passed: ${STEPS.slice(0, STEPS_BEFORE_ENTRY).join(', ')}`,
          seen: progress?.target === id ? formatProgress(progress) : 'no join of this node',
        },
      );
      return;
    }
    if (progress.stepWithoutResponse !== undefined) {
      this.violate(
        'join-rejects-unreachable',
        leader,
        id,
        `proposes ${who} as a member, although it has not responded`,
        {
          expected: 'responses to all checks, during this join',
          seen: `none for ${progress.stepWithoutResponse}`,
        },
      );
    }
    const cluster = asController(this.view.state(leader))?.cluster ?? 0;
    if (progress.ticket !== incarnation || this.atomicity.isRefused(cluster, id, incarnation)) {
      this.violate(
        'join-atomic',
        leader,
        id,
        `proposes ${who} under a ticket that is not its reservation's`,
        {
          expected: `ticket ${progress.ticket} of a join that is not refused`,
          seen: `incarnation ${incarnation}`,
        },
      );
    }
  }

  private progressOf(leader: number, join: number, target: number): JoinProgress {
    const known = this.joins[leader];
    if (known?.join === join && known.target === target) return known;
    const progress = new JoinProgress(join, target);
    this.joins[leader] = progress;
    return progress;
  }

  private name(node: number): string {
    return this.view.name(node);
  }

  private violate(
    property: string,
    node: number,
    target: number,
    what: string,
    { expected, seen }: { readonly expected: string; readonly seen: string },
  ): void {
    const message = `${this.name(node)} ${what}.`;
    this.report.violate(property, { node, others: [target], message, expected, seen });
  }
}

function formatProgress({ passed, hasEnded }: JoinProgress): string {
  const steps = STEPS.slice(0, passed).join(', ');
  return `${steps === '' ? 'nothing' : steps} passed${hasEnded ? ', and the join has ended' : ''}`;
}

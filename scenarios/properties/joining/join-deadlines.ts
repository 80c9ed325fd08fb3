import type {
  MembershipMessage,
  MembershipNote,
  MembershipResponse,
} from '../../../core/controller/index.ts';
import type { Micros, ViolationDetail } from '../../../sim/index.ts';
import type { Reporter, View } from '../cluster.ts';
import type { Connectivity } from '../availability/connectivity.ts';
import { Deadlines } from '../tracking/alarms.ts';
import { STEPS } from './join-progress.ts';
import type { JoinAudit, JoinStep } from './join-progress.ts';

/** A join request that has no response yet. */
interface PendingRequest {
  readonly node: number;
  readonly target: number;
  readonly requestedAt: Micros;
  /** The local time by which the node must respond. */
  readonly deadline: Micros;
}

/** The current step of a leader's join, with its deadline. */
interface StepDeadline {
  readonly join: number;
  readonly step: JoinStep;
  /** The true time at which the step began. */
  readonly since: Micros;
  /** The leader's local time by which the step must end. */
  readonly deadline: Micros;
}

type JoinEndNote = Extract<MembershipNote, { kind: 'join-ended' }>;

/**
 * Checks join-bounded: join requests and the steps of a join keep their timeouts. Also checks the part of
 * join-refusals-explained that requires a log line for every refusal.
 */
export class JoinDeadlines {
  private readonly view: View;
  private readonly report: Reporter;
  private readonly deadlines: Deadlines;
  private readonly timeout: Micros;
  private readonly stepTimeout: Micros;
  private readonly requests = new Map<number, PendingRequest>();
  /** By leader: the current step of its join. */
  private readonly steps: (StepDeadline | undefined)[] = [];
  /** By `node/outcome`: the true time at which a join of that node was last logged with that outcome. */
  private readonly loggedAt = new Map<string, Micros>();

  constructor(
    view: View,
    report: Reporter,
    connectivity: Connectivity,
    { timeout, stepTimeout }: { readonly timeout: Micros; readonly stepTimeout: Micros },
  ) {
    this.view = view;
    this.report = report;
    this.deadlines = new Deadlines(view, report, connectivity);
    this.timeout = timeout;
    this.stepTimeout = stepTimeout;
  }

  /** Starts the deadline of a join request that a node has received. */
  onRequest(node: number, id: number, target: number): void {
    const deadline = this.deadlines.after(node, this.timeout);
    this.requests.set(id, { node, target, requestedAt: this.view.now, deadline });
  }

  /** Ends the deadline of a join request, and checks that a refusal was logged and explained. */
  onResponse(node: number, id: number, { outcome }: Extract<MembershipResponse, { kind: 'joined' }>): void {
    const request = this.requests.get(id);
    if (request === undefined) return;
    this.requests.delete(id);
    this.report.exercise('join-bounded');
    if (outcome.kind !== 'refused') return;
    const { code, found, remedy } = outcome.refusal;
    this.report.exercise('join-refusals-explained');
    const loggedAt = this.loggedAt.get(`${request.target}/${code}`) ?? -1;
    if (loggedAt >= request.requestedAt && found !== '' && remedy.endsWith('.')) return;
    this.report.violate('join-refusals-explained', {
      node,
      others: [request.target],
      message: `${this.view.name(node)} refuses the join of ${this.view.name(request.target)} with ${code}, and no node has logged the reason.`,
      expected: 'a log line for the refusal, and a response that states the finding and the hint',
      seen: `finding '${found}', hint '${remedy}'${loggedAt < request.requestedAt ? ', no log line' : ''}`,
    });
  }

  /** Records that a node has logged the outcome of a join. */
  onJoinEnd(logger: number, { join, node, outcome }: JoinEndNote): void {
    this.loggedAt.set(`${node}/${outcome}`, this.view.now);
    if (this.steps[logger]?.join === join) this.clearStep(logger);
  }

  /** Discards the deadlines of a node that has stopped. */
  onStop(node: number): void {
    for (const [id, request] of this.requests) if (request.node === node) this.requests.delete(id);
    this.steps[node] = undefined;
  }

  /**
   * Starts the deadline of the first step when a leader sends a check for a new join. A retry keeps the
   * deadline.
   */
  onCheckSent(node: number, { join, layer }: Extract<MembershipMessage, { kind: 'join-check' }>): void {
    if (this.steps[node]?.join !== join) this.startStep(node, join, layer);
  }

  /**
   * Starts the deadline of the next step, or clears the deadline, when a leader logs the result of a step.
   */
  onAudit(node: number, { join, layer, outcome }: JoinAudit): void {
    if (this.steps[node] !== undefined) this.report.exercise('join-bounded');
    const next = STEPS[STEPS.indexOf(layer) + 1];
    if (outcome !== 'passed' || next === undefined || next === 'binding') this.clearStep(node);
    else this.startStep(node, join, next);
  }

  /** Discards the step deadline of a node whose join has ended or that no longer leads. */
  clearStep(node: number): void {
    this.steps[node] = undefined;
  }

  private startStep(node: number, join: number, step: JoinStep): void {
    this.steps[node] = {
      join,
      step,
      since: this.view.now,
      deadline: this.deadlines.after(node, this.stepTimeout),
    };
  }

  /** Reports each request and each step that has missed its deadline. */
  checkDeadlines(): void {
    for (const [id, { node, target, requestedAt, deadline }] of this.requests) {
      if (!this.deadlines.isMissed(node, deadline)) continue;
      this.requests.delete(id);
      this.violate(node, target, `has not responded to the request to join ${this.view.name(target)}`, {
        expected: `a response within ${this.timeout} µs`,
        seen: 'none',
        since: requestedAt,
        request: id,
      });
    }
    for (const [node, current] of this.steps.entries()) {
      if (current === undefined || !this.deadlines.isMissed(node, current.deadline)) continue;
      this.steps[node] = undefined;
      this.violate(node, node, `is still in the ${current.step} step of a join`, {
        expected: `at most ${this.stepTimeout} µs`,
        seen: 'the step has not ended',
        since: current.since,
      });
    }
  }

  private violate(
    node: number,
    target: number,
    what: string,
    detail: Pick<ViolationDetail, 'expected' | 'seen' | 'since' | 'request'>,
  ): void {
    const message = `${this.view.name(node)} ${what}.`;
    this.report.violate('join-bounded', { node, others: [target], message, ...detail });
  }
}

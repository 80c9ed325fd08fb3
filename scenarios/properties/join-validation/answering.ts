import type {
  MembershipMessage,
  MembershipNote,
  MembershipResponse,
} from '../../../core/controller/index.ts';
import type { Micros, ViolationDetail } from '../../../sim/index.ts';
import type { Reporter, View } from '../cluster.ts';
import type { Connectivity } from '../connectivity.ts';
import { Deadlines } from '../alarms.ts';
import { STEPS } from './join-progress.ts';
import type { Audit, Step } from './join-progress.ts';

/** A request for a join that waits for its answer. */
interface Question {
  readonly node: number;
  readonly target: number;
  readonly askedAt: Micros;
  /** By the node's own clock. */
  readonly deadline: Micros;
}

/** The step that a leader's join is in. */
interface Pace {
  readonly join: number;
  readonly step: Step;
  /** True time at which the step began. */
  readonly since: Micros;
  /** By the leader's own clock. */
  readonly deadline: Micros;
}

type Ended = Extract<MembershipNote, { kind: 'join-ended' }>;

/** join-bounded, and whether what is answered was logged. */
export class Answering {
  private readonly view: View;
  private readonly report: Reporter;
  private readonly deadlines: Deadlines;
  private readonly timeout: Micros;
  private readonly stepTimeout: Micros;
  private readonly questions = new Map<number, Question>();
  /** By leader. */
  private readonly paces: (Pace | undefined)[] = [];
  /** When a join of a node was last said to have ended so, by node and outcome. */
  private readonly logged = new Map<string, Micros>();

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

  /** A node is asked for a join. */
  asked(node: number, id: number, target: number): void {
    const deadline = this.deadlines.after(node, this.timeout);
    this.questions.set(id, { node, target, askedAt: this.view.now, deadline });
  }

  /** A node has answered. */
  answered(node: number, id: number, { outcome }: Extract<MembershipResponse, { kind: 'joined' }>): void {
    const question = this.questions.get(id);
    if (question === undefined) return;
    this.questions.delete(id);
    this.report.exercise('join-bounded');
    if (outcome.kind !== 'refused') return;
    const { code, found, remedy } = outcome.refusal;
    this.report.exercise('join-refusals-explained');
    const logged = this.logged.get(`${question.target}/${code}`) ?? -1;
    if (logged >= question.askedAt && found !== '' && remedy.endsWith('.')) return;
    this.report.violate('join-refusals-explained', {
      node,
      others: [question.target],
      message: `${this.view.name(node)} refuses the join of ${this.view.name(question.target)} with ${code}, and no node has logged the reason.`,
      expected: 'a log line for the refusal, and a response that states the finding and the hint',
      seen: `found '${found}', remedy '${remedy}'${logged < question.askedAt ? ', no log line' : ''}`,
    });
  }

  /** A node has logged how a join ended. */
  ended(logger: number, { join, node, outcome }: Ended): void {
    this.logged.set(`${node}/${outcome}`, this.view.now);
    if (this.paces[logger]?.join === join) this.idle(logger);
  }

  /** A stopped node owes no answer. */
  stopped(node: number): void {
    for (const [id, question] of this.questions) if (question.node === node) this.questions.delete(id);
    this.paces[node] = undefined;
  }

  /** A leader begins a join, or asks once more. */
  asks(node: number, { join, layer }: Extract<MembershipMessage, { kind: 'join-check' }>): void {
    if (this.paces[node]?.join !== join) this.enters(node, join, layer);
  }

  /** A leader's join has come a step further, or to its end. */
  audited(node: number, { join, layer, outcome }: Audit): void {
    if (this.paces[node] !== undefined) this.report.exercise('join-bounded');
    const next = STEPS[STEPS.indexOf(layer) + 1];
    if (outcome !== 'passed' || next === undefined || next === 'binding') this.idle(node);
    else this.enters(node, join, next);
  }

  /** A leader conducts no join any more, or leads no longer. */
  idle(node: number): void {
    this.paces[node] = undefined;
  }

  private enters(node: number, join: number, step: Step): void {
    this.paces[node] = {
      join,
      step,
      since: this.view.now,
      deadline: this.deadlines.after(node, this.stepTimeout),
    };
  }

  /** Looks for what is overdue. */
  look(): void {
    for (const [id, { node, target, askedAt, deadline }] of this.questions) {
      if (!this.deadlines.isMissed(node, deadline)) continue;
      this.questions.delete(id);
      this.violate(node, target, `has not responded to the request to join ${this.view.name(target)}`, {
        expected: `a response within ${this.timeout} µs`,
        seen: 'none',
        since: askedAt,
      });
    }
    for (const [node, pace] of this.paces.entries()) {
      if (pace === undefined || !this.deadlines.isMissed(node, pace.deadline)) continue;
      this.paces[node] = undefined;
      this.violate(node, node, `is still in step ${pace.step} of a join`, {
        expected: `at most ${this.stepTimeout} µs`,
        seen: 'no end of it',
        since: pace.since,
      });
    }
  }

  private violate(
    node: number,
    target: number,
    what: string,
    detail: Pick<ViolationDetail, 'expected' | 'seen' | 'since'>,
  ): void {
    const message = `${this.view.name(node)} ${what}.`;
    this.report.violate('join-bounded', { node, others: [target], message, ...detail });
  }
}

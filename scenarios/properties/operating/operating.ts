import type { PropertyInfo, Micros } from '../../../sim/index.ts';
import { asController } from '../../raft-cluster/types.ts';
import type { ClusterTypes } from '../../raft-cluster/types.ts';
import type { AboveRaft } from '../../raft-cluster/system.ts';
import type {
  ClusterFamily,
  ClusterMonitor,
  Configuration,
  Reporter,
  View,
  ClusterContext,
} from '../cluster.ts';
import { Connectivity } from '../connectivity.ts';
import { OperatorRequests } from '../operator-requests.ts';
import { Deadlines } from '../alarms.ts';
import { Acknowledged, wordOf, CommittedConfigurations } from './acknowledged.ts';
import type { Question } from './acknowledged.ts';
import { MadeChanges } from './made-changes.ts';

/** What {@link operating} checks. */
const OPERATING: readonly PropertyInfo[] = [
  {
    id: 'wish-is-committed',
    sentence:
      'A node confirms a removal or a change of suffrage to an operator only if a committed configuration shows it that was in force at or after the request (OpenZiti #2221, #2532).',
    requirements: ['S0.3'],
    kind: 'always',
  },
  {
    id: 'wish-is-visible',
    sentence:
      'A node that confirms a membership change to an operator shows that configuration, or a later one (OpenZiti #2221).',
    requirements: ['S0.3'],
    kind: 'always',
  },
  {
    id: 'transfer-moves-leadership',
    sentence:
      'A node confirms a leadership transfer to an operator only if, since the request, a leader was elected (the requested target, if one was named), or if no transfer was needed.',
    requirements: ['S0.3', 'S0.7'],
    kind: 'always',
  },
  {
    id: 'suffrage-is-asked-for',
    sentence:
      'A leader promotes a learner or demotes a voter only if an operator has requested exactly that (OpenZiti #2532).',
    requirements: ['S0.3'],
    kind: 'always',
  },
  {
    id: 'refused-wish-changes-nothing',
    sentence:
      "A change that leaders made only for an operator's request is never committed after the request was definitely refused.",
    requirements: ['S0.3'],
    kind: 'always',
  },
  {
    id: 'wish-answered',
    sentence:
      "A running controller responds to an operator's request within the timeout, with or without a leader.",
    requirements: ['S0.3'],
    kind: 'eventually',
  },
];

type State = ClusterTypes['State'];

/** Whether operators' requests are answered truthfully and carried out (S0.3). */
export function operating(context: ClusterContext, controller: AboveRaft): ClusterFamily {
  return {
    name: 'operating',
    properties: OPERATING,
    monitor: (view, report) => new Operating(context, controller, view, report),
  };
}

/** Tells the checkers what concerns them. */
class Operating implements ClusterMonitor {
  readonly stepsOf = ['raft'];
  private readonly view: View;
  readonly parts: readonly ClusterMonitor[];
  private readonly report: Reporter;
  private readonly configurations = new CommittedConfigurations();
  private readonly acknowledged: Acknowledged;
  private readonly changes: MadeChanges;
  private readonly deadlines: Deadlines;
  private readonly timeout: Micros;
  /** By request, with when it must be answered by the own clock of the asked node. A stopped node owes no answer. */
  private readonly questions = new Map<number, Question & { deadline: Micros }>();

  constructor(context: ClusterContext, controller: AboveRaft, view: View, report: Reporter) {
    this.view = view;
    this.report = report;
    const connectivity = Connectivity.of(context, view);
    const requests = OperatorRequests.of(view);
    this.parts = [connectivity, requests];
    this.acknowledged = new Acknowledged(view, report, this.configurations);
    this.changes = new MadeChanges(view, report, requests);
    this.deadlines = new Deadlines(view, report, connectivity);
    this.timeout = controller.operate.timeout;
  }

  onStep(node: number, before: State | undefined, after: State): void {
    const now = asController(after)?.raft;
    if (now === undefined) return;
    const was = asController(before)?.raft;
    if (was !== undefined && was.configuration !== now.configuration) {
      const leads = was.role.kind === 'leader' && now.role.kind === 'leader';
      if (leads && was.durable.term === now.durable.term) this.changes.appended(node, was, now);
    }
    // What a disk begins with, and what a snapshot has brought, was committed before.
    if (was?.configuration !== now.configuration && now.configuration.index <= now.commit) {
      this.learn(now.configuration);
    }
  }

  onNote(node: number, note: ClusterTypes['Note']): void {
    if (note.kind === 'leadership-gained') this.acknowledged.leads(node, note.term);
    else if (note.kind === 'leader-known') this.acknowledged.leads(note.leader, note.term);
    else if (note.kind === 'configuration' && note.committed) this.learn(note.configuration);
    else if (note.kind === 'evicted') this.changes.leaderRemoves(note.node, note.incarnation);
    else if (note.kind === 'join-given-up') this.changes.leaderRemoves(note.node, note.ticket);
  }

  onRequest(node: number, id: number, body: ClusterTypes['Request']): void {
    if (body.kind !== 'operate') return;
    this.questions.set(id, {
      node,
      verb: body.wish,
      latestThen: this.configurations.latest,
      leaderThen: this.acknowledged.leader,
      termThen: this.acknowledged.highestTerm,
      deadline: this.deadlines.after(node, this.timeout),
    });
  }

  onRespond(_node: number, id: number, body: ClusterTypes['Response']): void {
    if (body.kind !== 'operated') return;
    const question = this.questions.get(id);
    if (question === undefined) return;
    this.questions.delete(id);
    const { outcome } = body;
    this.report.exercise('wish-answered');
    if (outcome.kind === 'done') this.acknowledged.told(question, outcome);
    this.changes.answered(id, outcome);
  }

  onStop(node: number): void {
    for (const [id, question] of this.questions) if (question.node === node) this.questions.delete(id);
  }

  onWake(): void {
    const { view } = this;
    for (const question of this.questions.values()) {
      const { node, verb, deadline } = question;
      if (!this.deadlines.isMissed(node, deadline)) continue;
      question.deadline = Infinity;
      this.report.violate('wish-answered', {
        node,
        message: `${view.name(node)} has not responded to an operator's request: ${wordOf(verb, view)}.`,
        expected: `a response within ${this.timeout} µs`,
        seen: 'none',
      });
    }
  }

  private learn(configuration: Configuration): void {
    if (this.configurations.learn(configuration)) this.changes.committed(configuration);
  }
}

import type { Micros } from '../../../../sim/index.ts';
import { asController } from '../../../nodes/raft-cluster/types.ts';
import type { ClusterTypes } from '../../../nodes/raft-cluster/types.ts';
import type { ControllerLayerSettings } from '../../../nodes/raft-cluster/system.ts';
import type {
  ClusterFamily,
  ClusterMonitor,
  Configuration,
  Reporter,
  View,
  ClusterContext,
} from '../../cluster.ts';
import { Connectivity } from '../../availability/connectivity.ts';
import { OperatorRequests } from '../../tracking/operator-requests.ts';
import { Waits } from '../../time/waits.ts';
import type { Wait } from '../../time/waits.ts';
import { ConfirmationCheck, formatCommand, CommittedConfigurations } from './confirmations.ts';
import type { PendingOperation } from './confirmations.ts';
import { RequestedChanges } from './requested-changes.ts';
import { declared } from '../../declaration.ts';
import { Leaders } from '../../tracking/leaders.ts';

/** The properties that {@link operating} checks. */
const OPERATING = declared({ tier: 'guarantee', subject: 'membership-changes' }, [
  {
    id: 'wish-is-committed',
    sentence:
      'A node confirms a removal or a change of suffrage to an operator only if a committed configuration that was in force at or after the request contains the change (OpenZiti #2221, #2532).',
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
    subject: 'single-leader',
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
]);

type State = ClusterTypes['State'];

/**
 * Returns the family of properties that ensure that operators' requests are carried out and get truthful
 * responses (requirement S0.3).
 */
export function operating(context: ClusterContext, controller: ControllerLayerSettings): ClusterFamily {
  return {
    name: 'operating',
    properties: OPERATING,
    monitor: (view, report) => new OperatingMonitor(context, controller, view, report),
  };
}

/**
 * Routes the simulator's events to the checkers of operators' requests, and checks the response deadlines.
 */
class OperatingMonitor implements ClusterMonitor {
  readonly stepsOf = ['raft'];
  private readonly view: View;
  readonly parts: readonly ClusterMonitor[];
  private readonly report: Reporter;
  private readonly configurations = new CommittedConfigurations();
  private readonly confirmations: ConfirmationCheck;
  private readonly leaders: Leaders;
  private readonly changes: RequestedChanges;
  private readonly waits: Waits;
  private readonly timeout: Micros;
  private readonly pending = new Map<number, PendingOperation>();

  constructor(context: ClusterContext, controller: ControllerLayerSettings, view: View, report: Reporter) {
    this.view = view;
    this.report = report;
    const connectivity = Connectivity.of(context, view);
    const requests = OperatorRequests.of(view);
    this.leaders = Leaders.of(view);
    this.parts = [connectivity, requests, this.leaders];
    this.confirmations = new ConfirmationCheck(view, report, this.configurations);
    this.changes = new RequestedChanges(view, report, requests);
    this.waits = new Waits(view, report, connectivity);
    this.timeout = controller.operate.timeout;
  }

  onStep(node: number, before: State | undefined, after: State): void {
    const now = asController(after)?.raft;
    if (now === undefined) return;
    const was = asController(before)?.raft;
    if (was !== undefined && was.configuration !== now.configuration) {
      const leads = was.role.kind === 'leader' && now.role.kind === 'leader';
      if (leads && was.durable.term === now.durable.term) this.changes.onAppend(node, was, now);
    }
    // The configuration on a disk at the start, or in a snapshot, was committed earlier.
    if (was?.configuration !== now.configuration && now.configuration.index <= now.commit) {
      this.recordCommitted(now.configuration);
    }
  }

  onNote(_node: number, note: ClusterTypes['Note']): void {
    if (note.kind === 'configuration' && note.committed) this.recordCommitted(note.configuration);
    else if (note.kind === 'evicted') this.changes.onAutomaticRemoval(note.node, note.incarnation);
    else if (note.kind === 'join-given-up') this.changes.onAutomaticRemoval(note.node, note.ticket);
  }

  onRequest(node: number, id: number, body: ClusterTypes['Request']): void {
    if (body.kind !== 'operate') return;
    this.pending.set(id, {
      node,
      verb: body.wish,
      indexAtRequest: this.configurations.latest,
      leaderAtRequest: this.leaders.terms.get(this.leaders.highestTerm) ?? -1,
      termAtRequest: this.leaders.highestTerm,
    });
    if (this.view.isMember(node)) this.waits.start(this.expectResponse(node, id, body.wish), id);
  }

  onRespond(_node: number, id: number, body: ClusterTypes['Response']): void {
    if (body.kind !== 'operated') return;
    const operation = this.pending.get(id);
    if (operation === undefined) return;
    this.pending.delete(id);
    this.waits.cancel(id);
    const { outcome } = body;
    this.report.exercise('wish-answered');
    if (outcome.kind === 'done') this.confirmations.onConfirmed(operation, outcome);
    else this.confirmations.onRefused(operation);
    this.changes.onResponse(id, outcome);
  }

  private *expectResponse(node: number, request: number, verb: PendingOperation['verb']): Wait {
    const { view } = this;
    const since = view.now;
    yield* this.waits.untilActed(node, this.timeout);
    this.report.violate('wish-answered', {
      node,
      message: `${view.name(node)} has not responded to an operator's request: ${formatCommand(verb, view)}.`,
      expected: `a response within ${this.timeout} µs`,
      seen: 'none',
      since,
      request,
    });
  }

  private recordCommitted(configuration: Configuration): void {
    if (this.configurations.record(configuration)) this.changes.onCommit(configuration);
  }
}

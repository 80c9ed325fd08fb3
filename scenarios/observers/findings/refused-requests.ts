import type { FaultPlan, Micros } from '../../../sim/index.ts';
import type { ClusterMonitor, View } from '../../properties/cluster.ts';
import type { ClientOutcome, OperatorCommand } from '../../nodes/raft-cluster/client-state.ts';
import type { OperatorAction } from '../../nodes/raft-cluster/operator-action.ts';
import type { ClusterRequest } from '../../nodes/raft-cluster/system.ts';
import { asMember } from '../../nodes/raft-cluster/types.ts';
import type { ClusterTypes } from '../../nodes/raft-cluster/types.ts';
import { formatAction, formatJoin } from '../labels/cluster-labels.ts';
import type { MembershipChange } from '../../../core/raft/index.ts';
import { nodesOfAction, actionOf } from '../../input/file/scenario.ts';
import type { RefusedRequest } from './attention.ts';
import { withNodeNames } from './node-names.ts';

type Outcome = Extract<ClientOutcome, { readonly status: 'failed' | 'unknown' }>;
type Refusal = Pick<RefusedRequest, 'code' | 'found' | 'remedy'>;

const UNKNOWN_OUTCOME_HINT = 'The outcome is unknown: list the members, or retry; retrying is safe.';

/** The explanations for refusals that consist of only a code, as those of plain Raft members do. */
const REASONS: Readonly<Partial<Record<Outcome['reason'], Omit<Refusal, 'code'>>>> = {
  TIMEOUT: { found: 'no response came in time', remedy: UNKNOWN_OUTCOME_HINT },
  TRANSFER_FAILED: {
    found: 'the voter did not become leader in time',
    remedy: 'Check that the voter is reachable and has caught up, then retry.',
  },
  INVALID_CHANGE: {
    found: 'it does not fit the current members',
    remedy: 'Name a member; leave at least one voter; transfer leadership to another voter.',
  },
  INCARNATION_REMOVED: {
    found: 'the node was a member before, and was removed',
    remedy: 'Wipe the disk of the node and start it, then retry.',
  },
};

/** An operator's request that has no response yet. */
interface PendingRequest extends RequestDescription {
  readonly node: number;
  readonly at: Micros;
}

/** Collects the operators' requests that failed, each with its reason and a hint for the fix. */
export class RefusedRequests implements ClusterMonitor {
  readonly deliversOf = ['joined', 'operated'];
  private readonly view: View;
  private readonly open = new Map<number, PendingRequest>();
  /** The last refusal that a controller has sent to each client. */
  private readonly lastRefusals = new Map<number, Refusal>();
  /** The refusals, keyed by request and error code. */
  private readonly refused = new Map<string, RefusedRequest>();
  private readonly successes = new Map<OperatorAction['kind'], number>();
  /** The operators' requests of the plan that have not been delivered yet, in order of time. */
  private readonly planned: { readonly at: Micros; readonly action: OperatorAction }[];

  constructor(view: View, { requests }: FaultPlan) {
    this.view = view;
    this.planned = requests.flatMap(({ at, after, body }) => {
      const action = actionOf(body as ClusterRequest);
      // A request that waits for a state has no fixed time by which to recognise it.
      return action === undefined || after !== undefined ? [] : [{ at, action }];
    });
  }

  /** Records an operator's request that the plan delivers to a client or a controller. */
  onRequest(node: number, id: number, body: ClusterTypes['Request'], origin: number, at: Micros): void {
    // An API outage has no response. It fails only if the controller is not running.
    if (body.kind === 'api-outage') this.markDelivered('apiDown', at);
    const description = formatRequest(body, (each) => this.view.name(each));
    if (origin >= 0 || description === undefined) return;
    this.open.set(id, { ...description, node, at });
    this.markDelivered(description.verb, at);
  }

  private markDelivered(verb: OperatorAction['kind'], at: Micros): void {
    const position = this.planned.findIndex((each) => each.at === at && each.action.kind === verb);
    if (position >= 0) this.planned.splice(position, 1);
  }

  /** Records a controller's refusal that is delivered to a client. */
  onDeliver(_from: number, to: number, payload: ClusterTypes['Message'] | ClusterTypes['Response']): void {
    if (payload.kind !== 'joined' && payload.kind !== 'operated') return;
    const { outcome } = payload;
    if (outcome.kind === 'refused') this.lastRefusals.set(to, outcome.refusal);
  }

  /** Checks the response of a client or a controller to a request of the plan. */
  onRespond(node: number, id: number, body: ClusterTypes['Response']): void {
    const request = this.open.get(id);
    if (request === undefined) return;
    this.open.delete(id);
    const refusal = this.refusalIn(node, body, request);
    if (refusal !== undefined) this.recordRefusal(request, refusal, this.view.now);
    else this.successes.set(request.verb, this.succeeded(request.verb) + 1);
  }

  /** Returns the number of requests of one kind that have succeeded. */
  succeeded(verb: OperatorAction['kind']): number {
    return this.successes.get(verb) ?? 0;
  }

  /** Fails the pending requests of a node that stops. */
  onStop(node: number): void {
    for (const [id, request] of this.open) {
      if (request.node !== node) continue;
      this.open.delete(id);
      this.recordNoResponse(request, `${this.view.name(node)} stopped before it responded`);
    }
  }

  /** Returns all failed requests. It is called once, after the run. */
  list(passed: boolean): readonly RefusedRequest[] {
    const { view } = this;
    // A violation ends the run abruptly, so pending requests are reported only for a passed run.
    if (passed) {
      for (const request of this.open.values())
        this.recordNoResponse(request, 'there was no response before the run ended');
    }
    for (const { at, action } of this.planned) {
      if (at < view.now && !isSymbolic(action)) this.recordNotDelivered(at, action);
    }
    return [...this.refused.values()].sort((a, b) => a.at - b.at);
  }

  private refusalIn(
    node: number,
    body: ClusterTypes['Response'],
    { target }: RequestDescription,
  ): Refusal | undefined {
    if (body.kind === 'joined' || body.kind === 'operated')
      return body.outcome.kind === 'refused' ? body.outcome.refusal : undefined;
    if (body.kind === 'init-refused')
      return { code: body.code, found: 'this controller may not bootstrap a cluster', remedy: body.message };
    if (body.kind !== 'outcome' || (body.status !== 'failed' && body.status !== 'unknown')) return undefined;
    const { reason } = body;
    if (reason === 'INVALID_CHANGE' && target !== undefined && this.isLeader(target))
      return {
        code: reason,
        found: `${this.view.name(target)} is already the leader`,
        remedy: 'No action is needed.',
      };
    const lastRefusal = this.lastRefusals.get(node);
    if (lastRefusal?.code === reason) return lastRefusal;
    return {
      code: reason,
      ...(REASONS[reason] ?? { found: 'no member executed it', remedy: UNKNOWN_OUTCOME_HINT }),
    };
  }

  private isLeader(node: number): boolean {
    return asMember(this.view.state(node))?.role.kind === 'leader';
  }

  private recordNoResponse(request: PendingRequest, found: string): void {
    this.recordRefusal(request, { code: 'NO_ANSWER', found, remedy: UNKNOWN_OUTCOME_HINT }, this.view.now);
  }

  private recordNotDelivered(at: Micros, action: OperatorAction): void {
    const via = action.kind === 'join' ? action.via : undefined;
    const node = via ?? ('node' in action ? action.node : 'the node');
    const request = { verb: action.kind, request: formatAction(action) };
    const refusal = { found: `${node} was not running`, remedy: `Start ${node}, then retry.` };
    this.recordRefusal(request, { code: 'NOT_RUNNING', ...refusal }, at);
  }

  private recordRefusal({ verb, request }: RequestDescription, refusal: Refusal, at: Micros): void {
    const key = `${request}/${refusal.code}`;
    const before = this.refused.get(key);
    // The reason and the time are those of the first refusal.
    const { code, found, remedy: hint } = before ?? refusal;
    const times = (before?.times ?? 0) + 1;
    this.refused.set(key, {
      verb,
      request,
      code,
      found: withNodeNames(found, this.view),
      remedy: hint,
      at: before?.at ?? at,
      times,
    });
  }
}

/**
 * Returns whether an operator's action names a role such as `@leader`, or no node at all. If no node fits
 * such an action, that is not reported as a failed request.
 */
function isSymbolic(action: OperatorAction): boolean {
  const named = nodesOfAction(action);
  return named.length === 0 || named.some((node) => node.startsWith('@'));
}

/** A description of an operator's request. */
interface RequestDescription {
  /** The kind of the action in a plan. */
  readonly verb: OperatorAction['kind'];
  readonly request: string;
  /** The target of a leadership transfer, if the request is one and names a target. */
  readonly target?: number;
}

/** Describes an operator's request, or returns undefined for a client's operation. */
function formatRequest(
  body: ClusterTypes['Request'],
  name: (node: number) => string,
): RequestDescription | undefined {
  if (body.kind === 'init') return { verb: 'init', request: 'bootstrap a cluster' };
  if (body.kind === 'join' || body.kind === 'operate') return formatVerb(body, name);
  if (body.kind !== 'operation') return undefined;
  switch (body.op) {
    case 'change':
      return formatChange(body.change, name);
    case 'transfer':
      return transferTo(body.target, name);
    case 'verb':
      return formatVerb(body.verb, name);
    case 'put':
    case 'cas':
    case 'get':
      return undefined;
  }
}

function formatChange(change: MembershipChange, name: (node: number) => string): RequestDescription {
  const node = name(change.id);
  if (change.kind !== 'add') return { verb: change.kind, request: `${change.kind} ${node}` };
  return { verb: 'join', request: formatJoin(node, change.as === 'learner' ? 'learner' : 'voter') };
}

function formatVerb(verb: OperatorCommand, name: (node: number) => string): RequestDescription {
  if (verb.kind === 'join') return { verb: 'join', request: formatJoin(name(verb.node), verb.suffrage) };
  const { wish: operation } = verb;
  switch (operation.verb) {
    case 'transfer-leadership':
      return transferTo(operation.to, name);
    case 'remove':
      return { verb: 'remove', request: `remove ${name(operation.node)}` };
    case 'set-suffrage': {
      const kind = operation.suffrage === 'voter' ? 'promote' : 'demote';
      return { verb: kind, request: `${kind} ${name(operation.node)}` };
    }
  }
}

function transferTo(target: number | null, name: (node: number) => string): RequestDescription {
  return {
    verb: 'transfer',
    request: `transfer leadership to ${target === null ? 'any voter' : name(target)}`,
    ...(target === null ? {} : { target }),
  };
}

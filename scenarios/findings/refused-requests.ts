import type { FaultPlan, Micros } from '../../sim/index.ts';
import type { ClusterMonitor, View } from '../properties/cluster.ts';
import type { ClientOutcome, Verb } from '../raft-cluster/client-state.ts';
import type { OperatorAction } from '../raft-cluster/operator-action.ts';
import type { ClusterRequest } from '../raft-cluster/system.ts';
import { asMember } from '../raft-cluster/types.ts';
import type { ClusterTypes } from '../raft-cluster/types.ts';
import { formatAction, joining } from '../labels/cluster-labels.ts';
import type { MembershipChange } from '../../core/raft/index.ts';
import { nodesOfAction, actionOf } from '../file/scenario.ts';
import type { RefusedRequest } from './attention.ts';

type Outcome = Extract<ClientOutcome, { readonly status: 'failed' | 'unknown' }>;
type Refusal = Pick<RefusedRequest, 'code' | 'found' | 'remedy'>;

const UNKNOWN = 'The outcome is unknown: list the members, or retry; retrying is safe.';

/** Refusals that come as a code alone: those of plain Raft members. */
const REASONS: Readonly<Partial<Record<Outcome['reason'], Omit<Refusal, 'code'>>>> = {
  TIMEOUT: { found: 'no response came in time', remedy: UNKNOWN },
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

/** An operator's request that has no answer yet. */
interface OpenRequest extends RequestWords {
  readonly node: number;
  readonly at: Micros;
}

/** Collects the operators' requests of a plan that came to nothing, with the reason and the remedy. */
export class RefusedRequests implements ClusterMonitor {
  readonly deliversOf = ['joined', 'operated'];
  private readonly view: View;
  private readonly open = new Map<number, OpenRequest>();
  /** By client: the last refusal that a controller has sent it. */
  private readonly told = new Map<number, Refusal>();
  /** By request and code. */
  private readonly refused = new Map<string, RefusedRequest>();
  /** The operators' requests of the plan that have not been asked yet, in order of time. */
  private readonly planned: { readonly at: Micros; readonly action: OperatorAction }[];

  constructor(view: View, { requests }: FaultPlan) {
    this.view = view;
    this.planned = requests.flatMap(({ at, body }) => {
      const action = actionOf(body as ClusterRequest);
      return action === undefined ? [] : [{ at, action }];
    });
  }

  /** The plan asks a client or a controller for something. */
  onRequest(node: number, id: number, body: ClusterTypes['Request'], origin: number, at: Micros): void {
    // An outage has no response: it only comes to nothing if the controller does not run.
    if (body.kind === 'api-outage') this.arrived('apiDown', at);
    const words = formatRequest(body, (each) => this.view.name(each));
    if (origin >= 0 || words === undefined) return;
    this.open.set(id, { ...words, node, at });
    this.arrived(words.verb, at);
  }

  private arrived(verb: OperatorAction['kind'], at: Micros): void {
    const position = this.planned.findIndex((each) => each.at === at && each.action.kind === verb);
    if (position >= 0) this.planned.splice(position, 1);
  }

  /** A controller answers a client. */
  onDeliver(_from: number, to: number, payload: ClusterTypes['Message'] | ClusterTypes['Response']): void {
    if (payload.kind !== 'joined' && payload.kind !== 'operated') return;
    const { outcome } = payload;
    if (outcome.kind === 'refused') this.told.set(to, outcome.refusal);
  }

  /** A client or a controller answers the plan. */
  onRespond(node: number, id: number, body: ClusterTypes['Response']): void {
    const request = this.open.get(id);
    if (request === undefined) return;
    this.open.delete(id);
    const refusal = this.refusalIn(node, body, request);
    if (refusal !== undefined) this.refuse(request, refusal, this.view.now);
  }

  /** A controller stops: what it was asked for itself gets no answer any more. */
  onStop(node: number): void {
    for (const [id, request] of this.open) {
      if (request.node !== node) continue;
      this.open.delete(id);
      this.unanswered(request, `${this.view.name(node)} stopped before it responded`);
    }
  }

  /** Everything that has come to nothing; asked once, when the run is over. */
  list(passed: boolean): readonly RefusedRequest[] {
    const { view } = this;
    // A violation ends a run in the middle of everything: what is open then is no news.
    if (passed) {
      for (const request of this.open.values())
        this.unanswered(request, 'there was no response before the run ended');
    }
    for (const { at, action } of this.planned) {
      if (at < view.now && !isSymbolic(action)) this.neverAsked(at, action);
    }
    return [...this.refused.values()].sort((a, b) => a.at - b.at);
  }

  private refusalIn(
    node: number,
    body: ClusterTypes['Response'],
    { target }: RequestWords,
  ): Refusal | undefined {
    if (body.kind === 'joined') return body.outcome.kind === 'refused' ? body.outcome.refusal : undefined;
    if (body.kind === 'init-refused')
      return { code: body.code, found: 'this controller may not bootstrap a cluster', remedy: body.message };
    if (body.kind !== 'outcome' || (body.status !== 'failed' && body.status !== 'unknown')) return undefined;
    const { reason } = body;
    // Clients alone refuse with this reason: no controller has seen the request.
    if (reason === 'OVERLOADED') return notSent(this.view.name(node));
    if (reason === 'INVALID_CHANGE' && target !== undefined && this.leads(target))
      return {
        code: reason,
        found: `${this.view.name(target)} is already the leader`,
        remedy: 'No action is needed.',
      };
    const told = this.told.get(node);
    if (told?.code === reason) return told;
    return { code: reason, ...(REASONS[reason] ?? { found: 'no member executed it', remedy: UNKNOWN }) };
  }

  private leads(node: number): boolean {
    return asMember(this.view.state(node))?.role.kind === 'leader';
  }

  private unanswered(request: OpenRequest, found: string): void {
    this.refuse(request, { code: 'NO_ANSWER', found, remedy: UNKNOWN }, this.view.now);
  }

  private neverAsked(at: Micros, action: OperatorAction): void {
    const via = action.kind === 'join' ? action.via : undefined;
    const node = via ?? ('node' in action ? action.node : 'the node');
    const request = { verb: action.kind, request: formatAction(action) };
    const refusal = { found: `${node} was not running`, remedy: `Start ${node}, then retry.` };
    this.refuse(request, { code: 'NOT_RUNNING', ...refusal }, at);
  }

  private refuse({ verb, request }: RequestWords, refusal: Refusal, at: Micros): void {
    const key = `${request}/${refusal.code}`;
    const before = this.refused.get(key);
    // The reason and the time are those of the first refusal.
    const { code, found, remedy } = before ?? refusal;
    const times = (before?.times ?? 0) + 1;
    this.refused.set(key, { verb, request, code, found, remedy, at: before?.at ?? at, times });
  }
}

/** What a client could not send, because it still waits for answers to what it asked before. */
function notSent(client: string): Refusal {
  return {
    code: 'CLIENT_QUEUE_FULL',
    found: `${client} did not send it: too many of its own requests were pending`,
    remedy: 'Wait until some of them complete, then retry.',
  };
}

/** Whether it names no node, but whichever fits: that there is none is nothing to fix. */
function isSymbolic(action: OperatorAction): boolean {
  const named = nodesOfAction(action);
  return named.length === 0 || named.some((node) => node.startsWith('@'));
}

/** What an operator asks for, in words. */
interface RequestWords {
  /** As a plan calls it. */
  readonly verb: OperatorAction['kind'];
  readonly request: string;
  /** The voter that a transfer names; absent: it names none, or this is no transfer. */
  readonly target?: number;
}

/** An operator's request in words; undefined for what only clients ask for. */
function formatRequest(
  body: ClusterTypes['Request'],
  name: (node: number) => string,
): RequestWords | undefined {
  if (body.kind === 'init') return { verb: 'init', request: 'bootstrap a cluster' };
  if (body.kind === 'join') return formatVerb(body, name);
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

function formatChange(change: MembershipChange, name: (node: number) => string): RequestWords {
  const node = name(change.id);
  if (change.kind !== 'add') return { verb: change.kind, request: `${change.kind} ${node}` };
  return { verb: 'join', request: joining(node, change.as === 'learner' ? 'learner' : 'voter') };
}

function formatVerb(verb: Verb, name: (node: number) => string): RequestWords {
  if (verb.kind === 'join') return { verb: 'join', request: joining(name(verb.node), verb.suffrage) };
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

function transferTo(target: number | null, name: (node: number) => string): RequestWords {
  return {
    verb: 'transfer',
    request: `transfer leadership to ${target === null ? 'any voter' : name(target)}`,
    ...(target === null ? {} : { target }),
  };
}

import type { Micros, NodeIndex } from '../../../../sim/index.ts';
import { memberNodes } from '../../facts/members.ts';
import type { ClusterContext, ClusterMonitor, Payload, View } from '../../../properties/cluster.ts';
import { Leaders, currentLeader } from '../../../properties/tracking/leaders.ts';
import { OpenRequests, isReadOrWrite } from '../../../properties/tracking/open-requests.ts';
import type { ClientRequest, RequestListener } from '../../../properties/tracking/open-requests.ts';
import type { ClientOutcome, ClientState } from '../../../nodes/raft-cluster/client-state.ts';
import { asClient, asController, asMember } from '../../../nodes/raft-cluster/types.ts';
import type { ClusterTypes } from '../../../nodes/raft-cluster/types.ts';
import type { FailureCause } from './failure-causes.ts';
import type { Delay } from './wait-breakdown.ts';
import { isKeptFromLeader } from '../../../properties/tracking/balancer-of.ts';

/** What one client has gone through. */
interface History {
  readonly delays: Delay[];
  /** The true time up to which `delays` is complete, or Infinity while the client is idle. */
  until: Micros;
  /** The last attempt of the request in progress. */
  attempt?: { readonly at: Micros; readonly server: NodeIndex; readonly tag: number };
  /** The request for which the client has last sent something, with the true time of its first attempt. */
  sent?: { readonly request: ClientRequest; readonly at: Micros };
  /** The last refusal, with its true time, and its cause if that is known. */
  refusal?: { readonly at: Micros; readonly reason: string; readonly cause: FailureCause | undefined };
}

/** Records what has held up each client. It sends one request at a time, so that holds up its whole queue. */
export class ClientDelays implements ClusterMonitor, RequestListener {
  readonly deliversOf = ['refused', 'balancer-refusal', 'connection-refused'];
  readonly sendsOf = ['open-session', 'command', 'read'];
  readonly parts: readonly ClusterMonitor[];
  private readonly maxSessions: number;
  private readonly leaders: Leaders;
  private readonly view: View;
  private readonly requests: OpenRequests;
  private readonly histories = new Map<NodeIndex, History>();

  constructor({ options }: ClusterContext, view: View) {
    this.maxSessions = options.maxSessions;
    this.leaders = Leaders.of(view);
    this.view = view;
    this.requests = OpenRequests.of(view, this);
    this.parts = [this.requests, this.leaders];
  }

  /** Returns the delays that ended during a request's wait. */
  during({ client, at }: ClientRequest): readonly Delay[] {
    const delays = this.histories.get(client)?.delays ?? [];
    return delays.slice(delays.findLastIndex(({ until }) => until <= at) + 1);
  }

  /** Returns the last refusal that a request's client got during its wait. */
  lastRefusal({ client, at }: ClientRequest): History['refusal'] {
    const refusal = this.histories.get(client)?.refusal;
    return refusal !== undefined && refusal.at >= at ? refusal : undefined;
  }

  /** Returns for how long a request waited in its client's queue before it was sent, or null if it has not been sent. */
  queuedFor(request: ClientRequest): Micros | null {
    const sent = this.histories.get(request.client)?.sent;
    return sent?.request === request ? sent.at - request.at : null;
  }

  onOpen({ client, at }: ClientRequest): void {
    const history = this.histories.get(client) ?? { delays: [], until: Infinity };
    history.until = Math.min(history.until, at);
    this.histories.set(client, history);
  }

  /** A retry has the tag of the attempt that it replaces. */
  onSend(from: NodeIndex, server: NodeIndex, request: Payload): void {
    const history = this.histories.get(from);
    if (history === undefined || !('tag' in request)) return;
    if (history.attempt?.tag === request.tag) this.onFailedAttempt(from, history);
    else {
      const current = this.requests.find((each) => each.client === from && isReadOrWrite(each));
      if (current !== undefined && history.sent?.request !== current)
        history.sent = { request: current, at: this.view.now };
    }
    history.attempt = { at: this.view.now, server, tag: request.tag };
  }

  /** Only the refusals of the request in progress carry the client's current tag. */
  onDeliver(_from: NodeIndex, to: NodeIndex, refusal: ClusterTypes['Message' | 'Response']): void {
    const client = asClient(this.view.state(to));
    const history = this.histories.get(to);
    if (history === undefined || !('tag' in refusal) || refusal.tag !== client?.tag) return;
    const reason = 'reason' in refusal ? refusal.reason : 'CONNECTION_REFUSED';
    const cause = this.causeOf(reason, client);
    history.refusal = { at: this.view.now, reason, cause };
    if (cause !== undefined) this.charge(history, cause);
  }

  onClose(request: ClientRequest, outcome: ClientOutcome | null): void {
    const history = this.histories.get(request.client);
    const reason = outcome !== null && 'reason' in outcome ? outcome.reason : null;
    // A full queue rejects a request at once, while another is in progress.
    if (history === undefined || reason === 'OVERLOADED') return;
    if (!isReadOrWrite(request)) this.charge(history, 'operator');
    else if (outcome !== null && reason === null) this.charge(history, 'backlog');
    else if (reason === 'TIMEOUT') this.onFailedAttempt(request.client, history);
    const next = this.requests.find(({ id, client }) => client === request.client && id !== request.id);
    history.until = next === undefined ? Infinity : this.view.now;
  }

  /** Explains a failed attempt, unless it went to a member that has led all the time and should have served it. */
  private onFailedAttempt(client: NodeIndex, history: History): void {
    const { view } = this;
    if (history.attempt === undefined) return;
    const { at, server } = history.attempt;
    const leader = view.isMember(server) ? server : currentLeader(view);
    const hasLed = (this.leaders.leadership(leader)?.since ?? Infinity) <= at;
    if (isKeptFromLeader(view, client)) this.charge(history, 'stranded');
    else if (!hasLed || leader !== currentLeader(view)) this.charge(history, 'search');
  }

  /** Charges the time since the last delay to a cause. */
  private charge(history: History, cause: FailureCause): void {
    const { now } = this.view;
    if (history.until >= now) return;
    history.delays.push({ cause, from: history.until, until: now });
    history.until = now;
  }

  /** Returns what a refusal shows. `BUSY` and `SESSION_EXPIRED` are charged to a limit only if it is low enough. */
  private causeOf(reason: string, client: ClientState): FailureCause | undefined {
    const { view } = this;
    if (reason === 'NO_SERVER') return 'balancer';
    if (reason === 'BUSY') {
      const leader = currentLeader(view);
      const state = leader < 0 ? undefined : asMember(view.state(leader));
      if (state?.role.kind !== 'leader' || state.role.transfer !== null) return 'election';
      return state.fixed.options.maxPending < this.histories.size ? 'backPressure' : undefined;
    }
    if (reason !== 'SESSION_EXPIRED') return undefined;
    const clusters = memberNodes(view).map((node) => asController(view.state(node))?.cluster ?? 0);
    if (clusters.some((cluster) => cluster !== 0 && cluster !== client.cluster)) return 'otherCluster';
    return this.maxSessions < this.histories.size ? 'sessionLimit' : undefined;
  }
}

import { SECOND, effectOf } from '../../../../sim/index.ts';
import type { Fault, Micros, Monitor, NodeIndex, ProcessTypes, WorldView } from '../../../../sim/index.ts';
import type { UnreachedNote } from '../../os/tcp/failures.ts';
import { isSegment } from '../../os/tcp/segment.ts';
import { programOf } from '../../runtime/program-states.ts';
import { runsAfter } from '../../runtime/termination.ts';
import { isServiceFault } from '../../services/service-faults.ts';
import { Contacts } from '../contacts.ts';
import { ProgramFaultPeriods } from '../program-fault-periods.ts';
import { isHttpClient } from '../running-nodes.ts';
import { endOfSilence } from '../silent-connections.ts';
import type { Operation } from './operations.ts';

/** The time after a fault in which reconnects, retries and backlogs explain errors. It is the default quiet period. */
export const SETTLING_TIME = 30 * SECOND;

type SentRequest = Pick<Operation, 'node' | 'requestedAt'>;

/** Follows the faults of a run and their consequences, to tell which errors they can explain. */
export class FaultAftermath implements Monitor<ProcessTypes> {
  readonly parts: readonly Monitor<ProcessTypes>[];
  hasBegun = false;
  private readonly view: WorldView<ProcessTypes>;
  private readonly periods: ProgramFaultPeriods;
  private readonly contacts = new Contacts();
  /** The nodes that only send the plan's requests. */
  private readonly clients = new Set<NodeIndex>();
  /** By client, when it has last sent something to each server. */
  private readonly sentAt = new Map<NodeIndex, Map<NodeIndex, Micros>>();
  /** By node, the end of the consequences that have no period: its own restarts, and the loss of its disk, which is final. */
  private readonly disturbedUntil = new Map<NodeIndex, Micros>();
  /** When each node has last found that the server of one of its connections was gone. */
  private readonly resetAt = new Map<NodeIndex, Micros>();
  /** When each node has last failed to reach a server, or injected a fault as a mock. */
  private readonly failedAt = new Map<NodeIndex, Micros>();

  constructor(view: WorldView<ProcessTypes>) {
    this.view = view;
    this.periods = new ProgramFaultPeriods(view);
    this.parts = [this.periods];
  }

  /** The time at which the last fault that can affect a request has ended. It is in the future while one lasts. */
  endFor(request: SentRequest): Micros {
    const { view, contacts, clients } = this;
    const { node } = request;
    // A worker may hold a lock that the request needs. Another client holds nothing.
    const linked = contacts.around(this.serversOf(request), clients);
    const matters = (other: NodeIndex): boolean => other === node || linked.has(other);
    return this.periods
      .touching(matters, contacts)
      .reduce(
        (end, { until }) => Math.max(end, until),
        Math.max(latestOf(this.disturbedUntil, matters), endOfSilence(view, node)),
      );
  }

  /** Whether a fault explains that a request has just failed. A pool may hand out a dead connection at any later time. */
  explains(request: SentRequest): boolean {
    const { requestedAt } = request;
    return (
      requestedAt < this.endFor(request) + SETTLING_TIME || requestedAt <= this.behind(request, this.resetAt)
    );
  }

  /** Whether a connection or a mock has failed since a request was sent, at one of the nodes that it may have reached. */
  hasSeenFailure(request: SentRequest): boolean {
    return [this.resetAt, this.failedAt].some((times) => request.requestedAt <= this.behind(request, times));
  }

  /** Whether a request may have reached a server, directly or through others. */
  mayReach(request: SentRequest, server: NodeIndex): boolean {
    const leadsThere = (first: NodeIndex): boolean => this.contacts.calledBy(first).has(server);
    return !this.clients.has(server) && this.serversOf(request).some(leadsThere);
  }

  onFault(fault: Fault): void {
    const { view } = this;
    this.hasBegun = true;
    if (effectOf(fault).kind !== 'loseDisk' || !('node' in fault)) return;
    for (let node = 0; node < view.nodeCount; node += 1)
      if (view.name(node) === fault.node) this.disturbedUntil.set(node, Infinity);
  }

  onNote(node: NodeIndex, note: unknown): void {
    const { now } = this.view;
    this.hasBegun ||= isServiceFault(note);
    if (isServiceFault(note) || (note as UnreachedNote | null)?.kind === 'unreached')
      this.failedAt.set(node, now);
    if (this.hasBegun && runsAfter(note) !== undefined)
      this.disturbedUntil.set(node, Math.max(this.disturbedUntil.get(node) ?? now, now));
  }

  onRequest(node: NodeIndex): void {
    if (isHttpClient(programOf(this.view.state(node)))) this.clients.add(node);
  }

  onSend(from: NodeIndex, to: NodeIndex): void {
    this.contacts.add(from, to);
    if (!this.clients.has(from)) return;
    const times = this.sentAt.get(from) ?? new Map<NodeIndex, Micros>();
    this.sentAt.set(from, times.set(to, this.view.now));
  }

  onDeliver(_from: NodeIndex, to: NodeIndex, payload: unknown): void {
    if (isSegment(payload) && payload.kind === 'rst' && payload.to === 'client')
      this.resetAt.set(to, this.view.now);
  }

  /** The nodes at which a request may have arrived first: those to which its client has sent something since, or its own. */
  private serversOf({ node, requestedAt }: SentRequest): readonly NodeIndex[] {
    const used = [...(this.sentAt.get(node) ?? [])].flatMap(([to, at]) => (at >= requestedAt ? to : []));
    return used.length > 0 ? used : [node];
  }

  /** The latest of the times of a request's node and of those that it may have reached. */
  private behind(request: SentRequest, times: ReadonlyMap<NodeIndex, Micros>): Micros {
    return latestOf(times, (other) => other === request.node || this.mayReach(request, other));
  }
}

function latestOf(times: ReadonlyMap<NodeIndex, Micros>, isAmong: (node: NodeIndex) => boolean): Micros {
  return Math.max(...[...times].flatMap(([node, time]) => (isAmong(node) ? time : [])));
}

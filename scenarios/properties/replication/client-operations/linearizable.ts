import { LinearizabilityWatch, SEARCH_LIMIT } from '../../../../sim/index.ts';
import type { LinearizabilityVerdict, Operation } from '../../../../sim/index.ts';
import type { ClusterTypes } from '../../../nodes/raft-cluster/types.ts';
import { ClockTrust } from '../../tracking/clock-trust.ts';
import type { Payload } from '../../cluster.ts';
import { describeOperation, storeModel } from './store-model.ts';
import type { StoreInput, StoreOutput } from './store-model.ts';
import { Checker } from '../../checker.ts';
import { balancerNode } from '../../tracking/balancer-of.ts';

/**
 * Checks linearizable (Herlihy and Wing, 1990): clients observe the store as if one machine executed the operations one
 * at a time, each between its first sending and its response. An operation with an unknown outcome may take effect or
 * not. No fault exempts a history, but one that exceeds the search limit is excused, and counted as such.
 */
export class LinearizabilityCheck extends Checker {
  readonly sendsOf = ['read', 'command'];
  private readonly trust = this.use(ClockTrust.of(this.context, this.view));
  private readonly balancer = balancerNode(this.view);
  private readonly watch = new LinearizabilityWatch(storeModel);
  /** By client: the number (tag) that identifies its current request, and that retries repeat. */
  private readonly tags: number[] = [];
  /** By client: the id of its operation in progress, if that accesses the store. */
  private readonly open: (number | undefined)[] = [];
  /** By an operation's id: the number of the event of its response, or else of its request. */
  private readonly events = new Map<number, number>();

  /** A retry has the same tag, and is the same operation. */
  onSend(client: number, _to: number, payload: Payload): void {
    // A request that the balancer forwards is the client's operation, not a second one.
    if (client === this.balancer) return;
    const input = inputOf(payload);
    if (input === undefined || !('tag' in payload) || this.tags[client] === payload.tag) return;
    this.tags[client] = payload.tag;
    const id = this.watch.invoke(this.name(client), input);
    this.open[client] = id;
    this.events.set(id, this.view.events);
  }

  onRespond(client: number, _request: number, body: ClusterTypes['Response']): void {
    const open = this.open[client];
    if (open === undefined || body.kind !== 'outcome') return;
    // OVERLOADED refers to a new operation that the client did not start, not to the one in progress.
    if (body.status === 'failed' && body.reason === 'OVERLOADED') return;
    this.open[client] = undefined;
    if (body.status === 'failed') return this.reportVerdict(client, this.watch.fail(open));
    if (body.status !== 'written' && body.status !== 'read') return void this.watch.info(open);
    this.events.set(open, this.view.events);
    const result = body.status === 'read' ? { previous: body.value } : body.result;
    if (!('previous' in result)) return;
    const swapped = 'swapped' in result && result.swapped;
    this.reportVerdict(client, this.watch.ok(open, { found: result.previous, swapped }));
  }

  onEnd(): void {
    if (this.watch.verdict === 'unknown') this.report.excuse?.('linearizable', SEARCH_LIMIT);
  }

  onStop(client: number): void {
    const open = this.open[client];
    if (open === undefined) return;
    this.open[client] = undefined;
    this.watch.info(open);
  }

  private reportVerdict(client: number, verdict: LinearizabilityVerdict): void {
    if (verdict === 'linearizable') this.report.exercise('linearizable');
    const { window } = this.watch;
    if (verdict !== 'not-linearizable' || window === null) return;
    const { culprit, operations, key } = window;
    this.violate('linearizable', client, {
      message: `No order of the clients' operations on key ${key} explains the response to ${culprit.process} (${formatOperation(culprit)}).${this.trust.hint}`,
      expected: 'an order in which each operation lies between its request and its response',
      seen: operations.map((each) => `${each.process} ${formatOperation(each)}`).join('; '),
      subject: [],
      evidence: operations.flatMap(({ invokedAt }) => this.events.get(invokedAt) ?? []),
    });
  }
}

function formatOperation({ input, output }: Operation<StoreInput, StoreOutput>): string {
  return describeOperation(input, output);
}

/** Returns the store operation that a payload requests, or undefined if it requests none. */
function inputOf(payload: Payload): StoreInput | undefined {
  if (payload.kind === 'read') return { op: 'get', key: payload.query.key };
  if (payload.kind !== 'command') return undefined;
  const { command } = payload;
  if (command.kind === 'put') return { op: 'put', key: command.key, value: command.value };
  if (command.kind !== 'cas') return undefined;
  return { op: 'cas', key: command.key, expected: command.expected, value: command.value };
}

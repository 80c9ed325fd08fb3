import { LinearizabilityWatch, SEARCH_LIMIT } from '../../../../sim/index.ts';
import type { LinearizabilityVerdict, Operation } from '../../../../sim/index.ts';
import type { ClusterTypes } from '../../../nodes/raft-cluster/types.ts';
import { ClockTrust, leaseHint } from '../../tracking/clock-trust.ts';
import type { Payload, Reporter, View, ClusterContext } from '../../cluster.ts';
import { describeOperation, storeModel } from './store-model.ts';
import type { StoreInput, StoreOutput } from './store-model.ts';

/** A client's operation that is in progress. */
interface PendingOperation {
  /** The operation's id in the linearizability checker. */
  readonly id: number;
  readonly input: StoreInput;
}

/**
 * Checks linearizability (Herlihy and Wing, 1990): clients observe the store as if one machine executed the
 * operations one at a time, each between its request and its response. An operation begins when its client
 * first sends it. Only the clients' requests and responses are used.
 */
export class LinearizabilityCheck {
  private readonly view: View;
  private readonly report: Reporter;
  private readonly trust: ClockTrust;
  private readonly byLease: boolean;
  private readonly watch = new LinearizabilityWatch(storeModel);
  /** By client: the number (tag) that identifies its current request, and that retries repeat. */
  private readonly tags: number[] = [];
  /** By client: its operation in progress, if that accesses the store. */
  private readonly open: (PendingOperation | undefined)[] = [];
  /** By an operation's id: the number of the event of its response, or else of its request. */
  private readonly events = new Map<number, number>();

  constructor(context: ClusterContext, view: View, report: Reporter) {
    this.view = view;
    this.report = report;
    this.trust = ClockTrust.of(context, view);
    this.byLease = context.options.reads === 'lease';
    for (let node = 0; node < view.nodeCount; node += 1) {
      this.tags.push(-1);
      this.open.push(undefined);
    }
  }

  /**
   * Records the start of an operation when a client sends its request. A retry, which has the same request
   * number (tag), is the same operation.
   */
  onSend(client: number, payload: Payload): void {
    const input = inputOf(payload);
    if (input === undefined || !('tag' in payload) || this.tags[client] === payload.tag) return;
    this.tags[client] = payload.tag;
    const id = this.watch.invoke(this.view.name(client), input);
    this.open[client] = { id, input };
    this.events.set(id, this.view.events);
  }

  /** Records the outcome that a client reports for its operation, and checks the history. */
  onOutcome(client: number, body: ClusterTypes['Response']): void {
    const open = this.open[client];
    if (open === undefined || body.kind !== 'outcome') return;
    // OVERLOADED refers to a new operation that the client did not start, not to the one in progress.
    if (body.status === 'failed' && body.reason === 'OVERLOADED') return;
    this.open[client] = undefined;
    if (body.status === 'written' || body.status === 'read') this.events.set(open.id, this.view.events);
    switch (body.status) {
      case 'failed':
        this.reportVerdict(client, this.watch.fail(open.id));
        return;
      case 'written': {
        const { result } = body;
        if (result.kind !== 'put' && result.kind !== 'cas') return;
        const swapped = result.kind === 'cas' && result.swapped;
        this.reportVerdict(client, this.watch.ok(open.id, { found: result.previous, swapped }));
        return;
      }
      case 'read':
        this.reportVerdict(client, this.watch.ok(open.id, { found: body.value, swapped: false }));
        return;
      case 'done':
      case 'unknown':
        this.watch.info(open.id);
    }
  }

  onEnd(): void {
    if (this.watch.verdict === 'unknown') this.report.excuse?.('linearizable', SEARCH_LIMIT);
  }

  /** Marks the operation of a client that has stopped as having an unknown outcome. */
  onStop(client: number): void {
    const open = this.open[client];
    if (open === undefined) return;
    this.open[client] = undefined;
    this.watch.info(open.id);
  }

  private reportVerdict(client: number, verdict: LinearizabilityVerdict): void {
    if (verdict === 'linearizable') this.report.exercise('linearizable');
    const { window } = this.watch;
    if (verdict !== 'not-linearizable' || window === null) return;
    const { culprit, operations, key } = window;
    this.report.violate('linearizable', {
      node: client,
      message: `No order of the clients' operations on key ${key} explains the response to ${culprit.process} (${formatOperation(culprit)}).${leaseHint(this.trust, this.byLease)}`,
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
  switch (command.kind) {
    case 'put':
      return { op: 'put', key: command.key, value: command.value };
    case 'cas':
      return { op: 'cas', key: command.key, expected: command.expected, value: command.value };
    case 'status':
    case 'bound':
      return undefined;
  }
}

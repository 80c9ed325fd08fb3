import { randomUUID } from 'node:crypto';
import type { Machine, MachineTypes, PausingMachine } from '../../../core/raft/index.ts';
import type { NodeIndex } from '../../../sim/index.ts';
import { fromExactJson, toExactJson } from '../encoding/exact-json.ts';
import { checkPlain } from '../encoding/plain-copy.ts';
import { StateFileError } from '../storage/state-file-error.ts';
import { CatchUp } from './catch-up.ts';
import { HOLD_MS, MIXED_MACHINES, PART_BYTES, neverApplied } from './machine-host.ts';
import type { AppliedBatch, HostPort, MachineHost, SnapshotOffer } from './machine-host.ts';
import { outcomeOf } from './batch-machine.ts';
import type { Batched, Outcome } from './batch-machine.ts';
import { FAILED_ELSEWHERE, appliedOutcome, runCommands } from './outcomes/batch.ts';
import type { Batch, BatchRunner, NewBatch } from './outcomes/batch.ts';
import { emptyRange } from './outcomes/earlier-releases/failure-range.ts';
import type { FailureRange } from './outcomes/earlier-releases/failure-range.ts';
import { isStoredStateRef } from './streaming/stored-state-ref.ts';

/**
 * The placeholder for a large state in a snapshot offer. It names the transfer from which the follower
 * fetches the parts.
 */
interface PartsReference {
  readonly $lockstepParts: string;
  readonly bytes: number;
}

interface PartRequest {
  readonly name: string;
  readonly offset: number;
}

/** A state, serialized as JSON, that is being transferred from the leader to one follower. */
interface Transfer {
  readonly name: string;
  readonly content: Buffer;
  /** The number of bytes that the follower has received. */
  done: number;
}

interface Outgoing<M extends MachineTypes> extends Transfer {
  readonly snapshot: SnapshotOffer<M>['snapshot'];
  readonly expiry: NodeJS.Timeout;
}

/** Hosts a state machine whose state is plain data. Raft's snapshots contain the state itself. */
export class PlainHost<M extends MachineTypes> implements MachineHost<M> {
  readonly machine: PausingMachine<Batched<M>>;
  /**
   * The log size in bytes that triggers a compaction. It is large because each compaction writes the whole
   * state.
   */
  readonly logBytes = 96 * 1024 * 1024;
  readonly isInPlace = false;
  readonly isIntact = true;
  private readonly own: Machine<M>;
  private readonly port: HostPort<M>;
  private readonly catchUp: CatchUp<M>;
  private readonly outgoing = new Map<NodeIndex, Outgoing<M>>();
  private incoming: Transfer | null = null;

  constructor(machine: Machine<M>, port: HostPort<M>) {
    this.own = machine;
    this.machine = {
      initial: machine.initial,
      apply: neverApplied,
      applyOrPause: (state, entry, index) => port.outcomes().apply(state, entry, index) as AppliedBatch<M>,
      query: (state, queries) => queries.map((query) => outcomeOf(() => this.query(state, query))),
    };
    this.port = port;
    this.catchUp = new CatchUp(port, (from, offer) => this.fetchPart(from, offer));
  }

  open(folder: string, saved: { readonly state: unknown } | null): Promise<void> {
    if (!isStoredStateRef(saved?.state)) return Promise.resolve();
    const advice = 'start it with the machine that wrote it, which has snapshot and restore';
    return Promise.reject(new StateFileError(`${folder} holds the state of a streaming machine`, advice));
  }

  async save(_state: unknown, write: () => Promise<void>): Promise<void> {
    await write().catch((error: unknown) => {
      if (!(error instanceof RangeError)) throw error;
      throw new Error(`it is too large for a plain machine, and needs a streaming one (${error.message})`);
    });
  }

  /** The state file holds the whole state, so there are no other files. */
  checkFiles(): void {}

  onDurable(): void {}

  storedFailures(position: number): Promise<FailureRange> {
    return Promise.resolve(emptyRange(position));
  }

  /** A new command fails if its result or the state after it is not JSON. One from a log has its outcome already. */
  run(state: unknown, batch: Batch, asNew?: NewBatch): ReturnType<BatchRunner['run']> {
    const run = this.runChecking(asNew === undefined ? 'nothing' : 'results', state, batch, asNew);
    if (asNew === undefined || run?.kind !== 'complete') return run;
    // One check of the state is enough for a batch, unless it fails and the command must be found.
    if ('value' in outcomeOf(() => checkPlain(run.state, state))) return run;
    return this.runChecking('states', state, batch, asNew);
  }

  /** A run changes no state, so there is nothing to confirm or to discard. */
  confirm(): void {}

  discard(): void {}

  query(state: unknown, query: M['Query']): M['Answer'] {
    const answer = this.own.query(state, query);
    const checked = outcomeOf(() => checkPlain(answer));
    if ('value' in checked) return answer;
    // What an earlier release has acknowledged stays readable, as far as it can be sent.
    if ('error' in outcomeOf(() => checkPlain(state)) && toExactJson([answer]) !== '') return answer;
    throw new TypeError(`the result of query() cannot be sent: ${checked.error}`);
  }

  offer(to: NodeIndex, offer: SnapshotOffer<M>): void {
    // Encoding a large state is expensive, and the offers to a dead follower repeat.
    if (!this.port.isConnected(to)) return;
    const transfer = this.transferTo(to, offer.snapshot);
    if (transfer.content.length <= PART_BYTES) {
      this.port.send(to, offer);
      return;
    }
    const machine: PartsReference = { $lockstepParts: transfer.name, bytes: transfer.content.length };
    this.port.send(to, { ...offer, snapshot: { ...transfer.snapshot, machine } });
  }

  onOffer(from: NodeIndex, offer: SnapshotOffer<M>): void {
    const { machine } = offer.snapshot;
    if (isStoredStateRef(machine)) this.port.halt(MIXED_MACHINES);
    else if (isPartsReference(machine)) this.catchUp.onOffer(from, offer);
    else this.port.receive(from, offer);
  }

  serve(from: NodeIndex, request: unknown): Promise<string | null> {
    const { name, offset } = request as PartRequest;
    const transfer = this.outgoing.get(from);
    if (transfer?.name !== name) return Promise.resolve(null);
    transfer.expiry.refresh();
    transfer.done = Math.min(offset + PART_BYTES, transfer.content.length);
    return Promise.resolve(transfer.content.toString('base64', offset, transfer.done));
  }

  backup(head: Buffer): Buffer {
    return head;
  }

  abandon(): void {
    void this.catchUp.stop();
    this.incoming = null;
  }

  async close(): Promise<void> {
    for (const { expiry } of this.outgoing.values()) clearTimeout(expiry);
    this.outgoing.clear();
    await this.catchUp.stop();
  }

  private runChecking(
    checked: 'nothing' | 'results' | 'states',
    before: unknown,
    batch: Batch,
    asNew?: NewBatch,
  ): ReturnType<BatchRunner['run']> {
    let state = before;
    const apply = (command: unknown, hasFailed: boolean): Outcome<unknown> => {
      // A failed command is run only for its error message.
      const { state: after, result } = this.own.apply(state, command);
      if (hasFailed) throw new Error(FAILED_ELSEWHERE);
      if (isStoredStateRef(after) || isPartsReference(after))
        throw new TypeError('the state would consist of keys that Lockstep reserves');
      if (checked === 'states') requireJson('state', after, state);
      if (checked !== 'nothing') requireJson('result', result);
      state = after;
      return checked === 'nothing' ? appliedOutcome(() => checkPlain(result)) : { value: result };
    };
    const run = runCommands(batch, apply, asNew);
    return run.kind === 'thrown'
      ? run
      : { kind: run.kind, outcomes: run.outcomes, failed: run.failed, state };
  }

  /**
   * Returns the snapshot transfer for a follower. A transfer in progress is continued, even if a newer
   * snapshot exists.
   */
  private transferTo(to: NodeIndex, snapshot: SnapshotOffer<M>['snapshot']): Outgoing<M> {
    const before = this.outgoing.get(to);
    const isUnderWay = before !== undefined && before.done > 0 && before.done < before.content.length;
    if (isUnderWay || before?.snapshot === snapshot) return before;
    clearTimeout(before?.expiry);
    const content = Buffer.from(toExactJson({ state: snapshot.machine }));
    const expiry = setTimeout(() => this.outgoing.delete(to), HOLD_MS).unref();
    const transfer = { name: randomUUID(), content, done: 0, snapshot, expiry };
    this.outgoing.set(to, transfer);
    return transfer;
  }

  private async fetchPart(from: NodeIndex, { snapshot }: SnapshotOffer<M>): Promise<(() => unknown) | null> {
    const { $lockstepParts: name, bytes } = snapshot.machine as PartsReference;
    if (this.incoming?.name !== name) this.incoming = { name, content: Buffer.allocUnsafe(bytes), done: 0 };
    const transfer = this.incoming;
    if (transfer.done < bytes) {
      const request: PartRequest = { name, offset: transfer.done };
      const part = await this.port.fetch(from, request);
      if (typeof part === 'string') transfer.done += transfer.content.write(part, transfer.done, 'base64');
      // The leader has dropped this transfer, and will offer another snapshot.
      else if (part === null) void this.catchUp.stop();
      if (transfer.done < bytes) return null;
    }
    return () => {
      this.incoming = null;
      return (fromExactJson(transfer.content.toString()) as { readonly state: unknown }).state;
    };
  }
}

function requireJson(what: string, value: unknown, before?: unknown): void {
  try {
    checkPlain(value, before);
  } catch (error) {
    const why = (error as Error).message;
    throw new TypeError(
      `apply() has returned a ${what} that is not JSON, so the command has no effect: ${why}`,
      { cause: error },
    );
  }
}

function isPartsReference(state: unknown): state is PartsReference {
  if (typeof state !== 'object' || state === null || !('$lockstepParts' in state)) return false;
  return 'bytes' in state && typeof state.bytes === 'number' && Object.keys(state).length === 2;
}

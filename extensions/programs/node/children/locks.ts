import { notify } from '../../os/processes/notify.ts';
import { isStepOf, program } from '../../runtime/current.ts';
import { ProgramLocal } from '../../runtime/program-local.ts';
import type { RunningProgram } from '../../runtime/running-program.ts';
import { expectFunction, invalidType, withCode } from '../internal/argument-errors.ts';

type Mode = 'exclusive' | 'shared';

interface LockOptions {
  readonly mode?: Mode;
  readonly ifAvailable?: boolean;
  readonly steal?: boolean;
  readonly signal?: AbortSignal;
}

/** A request for a lock, which is either waiting or held. */
interface LockRequest {
  readonly name: string;
  readonly mode: Mode;
  readonly clientId: string;
  readonly thread: RunningProgram;
  readonly onGranted: () => void;
  readonly onStolen: () => void;
}

/** The locks of one process, which its threads share. */
class LockTable {
  held: readonly LockRequest[] = [];
  /** Oldest first. None of them can be granted. */
  pending: readonly LockRequest[] = [];

  /** Whether a request conflicts with no holder, and overtakes no request for its name. */
  isAvailable({ name, mode }: LockRequest, earlier = this.pending): boolean {
    const conflicts = (held: LockRequest): boolean =>
      held.name === name && (mode === 'exclusive' || held.mode === 'exclusive');
    return !this.held.some(conflicts) && !earlier.some((each) => each.name === name);
  }

  add(request: LockRequest): void {
    this.grant([...this.pending, request]);
  }

  steal(request: LockRequest): void {
    for (const { name, thread, onStolen } of this.held) if (name === request.name) runIn(thread, onStolen);
    this.held = this.held.filter(({ name }) => name !== request.name);
    this.grant([request, ...this.pending]);
  }

  /** Releases or withdraws requests. */
  remove(isRemoved: (request: LockRequest) => boolean): void {
    this.held = this.held.filter((each) => !isRemoved(each));
    this.grant(this.pending.filter((each) => !isRemoved(each)));
  }

  private grant(queue: readonly LockRequest[]): void {
    const granted: LockRequest[] = [];
    const pending: LockRequest[] = [];
    for (const request of queue) {
      const isAvailable = this.isAvailable(request, pending);
      (isAvailable ? granted : pending).push(request);
      if (isAvailable) this.held = [...this.held, request];
    }
    this.pending = pending;
    // A callback may request another lock, so the table must be complete by now.
    for (const { thread, onGranted } of granted) runIn(thread, onGranted);
  }
}

function runIn(thread: RunningProgram, action: () => void): void {
  if (isStepOf(thread)) action();
  else notify(thread, action);
}

/** A thread's table and id. */
const clients = new ProgramLocal(() => ({ table: new LockTable(), threadId: 0 }));

/** Makes a new thread share the locks of its parent, and release its own when it exits. */
export function shareLocks(parent: RunningProgram, thread: RunningProgram, threadId: number): void {
  const { table } = clients.get(parent);
  clients.set({ table, threadId }, thread);
  thread.termination.atEnd.add(() => table.remove((request) => request.thread === thread));
}

class Lock {
  readonly #request: LockRequest;

  constructor(request: LockRequest) {
    this.#request = request;
  }

  get name(): string {
    return this.#request.name;
  }

  get mode(): Mode {
    return this.#request.mode;
  }
}

/** @throws Node's error if the options are invalid, or the signal's reason if it has aborted */
function expectRequest(name: string, { mode = 'exclusive', ifAvailable, steal, signal }: LockOptions): void {
  if (!['exclusive', 'shared'].includes(mode))
    throw withCode(
      new TypeError(`mode '${mode}' is not a valid enum value of type LockMode.`),
      'ERR_INVALID_ARG_VALUE',
    );
  if (signal !== undefined && !('aborted' in Object(signal)))
    throw invalidType('options.signal', 'an instance of AbortSignal', signal);
  signal?.throwIfAborted();
  const [, message] =
    (
      [
        [name.startsWith('-'), 'Lock name may not start with hyphen'],
        [ifAvailable && steal, 'ifAvailable and steal are mutually exclusive'],
        [mode === 'shared' && steal, 'mode: "shared" and steal are mutually exclusive'],
        [signal && (steal || ifAvailable), 'signal cannot be used with steal or ifAvailable'],
      ] as const
    ).find(([isInvalid]) => Boolean(isInvalid)) ?? [];
  if (message !== undefined) throw new DOMException(message, 'NotSupportedError');
}

/** Waits for a lock, and holds it until the callback's result has settled. */
function holdLock(
  name: string,
  options: LockOptions,
  callback: (lock: Lock | null) => unknown,
): Promise<unknown> {
  const { mode = 'exclusive', ifAvailable, steal, signal } = options;
  const thread = program();
  const { table, threadId } = clients.get();
  const call = (lock: Lock | null): Promise<unknown> => new Promise((resolve) => resolve(callback(lock)));
  return new Promise((resolve, reject) => {
    const release = (): void => table.remove((each) => each === request);
    const abort = (): void => {
      release();
      reject(signal?.reason as Error);
    };
    const request: LockRequest = {
      name,
      mode,
      clientId: `node-${thread.process.pid}-${threadId}`,
      thread,
      onGranted() {
        signal?.removeEventListener('abort', abort);
        void call(new Lock(request)).finally(release).then(resolve, reject);
      },
      onStolen: () => reject(new DOMException('The operation was aborted', 'AbortError')),
    };
    signal?.addEventListener('abort', abort, { once: true });
    if (steal) table.steal(request);
    else if (ifAvailable && !table.isAvailable(request)) resolve(call(null));
    else table.add(request);
  });
}

const describe = ({ name, mode, clientId }: LockRequest): object => ({ name, mode, clientId });

class LockManager {
  async request(given: unknown, ...rest: unknown[]): Promise<unknown> {
    const [options, callback] = rest[1] === undefined ? [{}, rest[0]] : rest;
    const name = String(given);
    expectFunction('callback', callback);
    expectRequest(name, options ?? {});
    return await holdLock(name, options ?? {}, callback);
  }

  query(): Promise<object> {
    const { held, pending } = clients.get().table;
    return Promise.resolve({ held: held.map(describe), pending: pending.map(describe) });
  }
}

/** `navigator.locks`, which is also `locks` of `node:worker_threads`. */
export const locks = new LockManager();

import { EventEmitter } from 'node:events';
import { notify } from '../../os/processes/notify.ts';
import { program } from '../../runtime/current.ts';
import type { SimulatedProcess } from '../../runtime/simulated-process.ts';
import type { ChildOptions } from './child-options.ts';
import type { ChildProcess } from './child-process.ts';
import { fork } from './spawn.ts';
import { joinCluster, currentClusterWorker } from './cluster-worker-state.ts';
import type { ClusterWorkerState } from './cluster-worker-state.ts';

/** A worker's own `process`, with the IPC members that `child-process.ts` adds. */
type Messenger = SimulatedProcess & {
  readonly connected?: boolean;
  /** Set in a worker that disconnects or exits on request. */
  exitsAfterDisconnect?: boolean;
  send?(...given: unknown[]): boolean;
  disconnect?(): void;
};

/**
 * The scheduling policy constants of `node:cluster`, which the module has in both the primary and the
 * workers.
 */
const POLICIES = { SCHED_NONE: 1, SCHED_RR: 2, schedulingPolicy: 2 };

/** Simulates `cluster.Worker`, both in the primary and inside the worker. */
class Worker extends EventEmitter {
  readonly id: number;
  /** A `ChildProcess` in the primary, and a `Messenger` inside the worker. Each side has its own `Worker`. */
  readonly process: ChildProcess | Messenger;
  /**
   * True after a requested disconnect. Otherwise undefined, until the primary sets it to false at the exit.
   */
  exitedAfterDisconnect: boolean | undefined;

  constructor(id: number, process: ChildProcess | Messenger) {
    super();
    this.id = id;
    this.process = process;
    process.on('message', (...given: unknown[]) => this.emit('message', ...given));
    process.on('error', (error) => this.emit('error', error));
  }

  send(...given: [message: unknown, ...rest: unknown[]]): boolean {
    return this.process.send?.(...given) ?? false;
  }

  isConnected(): boolean {
    return this.process.connected === true;
  }

  isDead(): boolean {
    const { exitCode, signalCode } = this.process as Partial<ChildProcess>;
    return (exitCode ?? null) !== null || (signalCode ?? null) !== null;
  }

  kill(signal?: string): void {
    if ('kill' in this.process && this.process instanceof EventEmitter && 'spawnargs' in this.process)
      this.process.kill(signal);
    else Object.assign(program().process, { exitsAfterDisconnect: true }).exit(0);
  }

  destroy(signal?: string): void {
    this.kill(signal);
  }

  /** Makes the worker stop accepting connections, and exit once its open ones have closed. */
  disconnect(): this {
    this.exitedAfterDisconnect = true;
    const { process: child } = this;
    if ('child' in child) notify(child.child, disconnectWorker);
    else disconnectWorker();
    return this;
  }
}

/** Closes the current worker's servers, and then its IPC channel to the primary. */
function disconnectWorker(): void {
  const own = program().process as Messenger;
  own.exitsAfterDisconnect = true;
  const { servers } = currentClusterWorker() ?? { servers: new Set<never>() };
  let left = servers.size;
  const closed = (): void => {
    left -= 1;
    if (left <= 0 && own.connected === true) own.disconnect?.();
  };
  for (const server of servers) server.close?.(closed);
  if (servers.size === 0) closed();
}

interface Settings extends ChildOptions {
  readonly exec?: string;
  readonly args?: readonly string[];
}

/** The `node:cluster` module as the primary process sees it. */
class Primary extends EventEmitter {
  readonly isPrimary = true;
  readonly isMaster = true;
  readonly isWorker = false;
  readonly Worker = Worker;
  /** The workers by id. One is removed once it has both disconnected and exited, in either order. */
  readonly workers: Record<number, Worker> = {};
  settings: Settings = {};
  /**
   * The ports of the workers' `listen(0)` calls: the nth call of each gets the nth. `listener.ts` appends.
   */
  private readonly anyPorts: number[] = [];
  private started = 0;

  setupPrimary(given: Settings = {}): void {
    const [, exec = '', ...args] = program().process.argv;
    this.settings = { exec, args, silent: false, ...this.settings, ...given };
    process.nextTick(() => this.emit('setup', this.settings));
  }

  setupMaster(given?: Settings): void {
    this.setupPrimary(given);
  }

  fork(env: Readonly<Record<string, unknown>> = {}): Worker {
    const primary = program();
    this.setupPrimary();
    this.started += 1;
    const id = this.started;
    const { exec, args, ...options } = this.settings;
    const own = Object.fromEntries(Object.entries(env).map(([name, value]) => [name, `${value as string}`]));
    const child = fork(exec, args, {
      ...options,
      env: { ...primary.process.env, ...own, NODE_UNIQUE_ID: `${id}` },
    });
    const worker = new Worker(id, child);
    this.workers[id] = worker;
    const { anyPorts } = this;
    const listening = (address: object | string | null): void =>
      notify(primary, () =>
        this.emitOnWorkerAndCluster(worker, 'listening', {
          addressType: 4,
          fd: undefined,
          ...(address as object),
        }),
      );
    joinCluster(child.child, { id, anyPorts, anyPortRequests: 0, servers: new Set(), listening });
    child.on('message', (message) => this.emit('message', worker, message, undefined));
    child.once('spawn', () => this.emitOnWorkerAndCluster(worker, 'online'));
    child.once('disconnect', () => {
      if ((child.child.process as Messenger).exitsAfterDisconnect === true)
        worker.exitedAfterDisconnect = true;
      if (worker.isDead()) this.forget(worker);
      this.emitOnWorkerAndCluster(worker, 'disconnect');
    });
    child.once('exit', (code, signal) => {
      worker.exitedAfterDisconnect = worker.exitedAfterDisconnect === true;
      if (!worker.isConnected()) this.forget(worker);
      this.emitOnWorkerAndCluster(worker, 'exit', code, signal);
    });
    process.nextTick(() => this.emit('fork', worker));
    return worker;
  }

  disconnect(done?: () => void): void {
    const workers = Object.values(this.workers);
    let left = workers.length;
    if (left === 0 && done !== undefined) process.nextTick(done);
    for (const worker of workers) {
      worker.once('disconnect', () => {
        left -= 1;
        if (left === 0) done?.();
      });
      worker.disconnect();
    }
  }

  private forget({ id }: Worker): void {
    Reflect.deleteProperty(this.workers, id);
  }

  /** Emits an event on the worker object, then on the cluster. */
  private emitOnWorkerAndCluster(worker: Worker, event: string, ...given: unknown[]): void {
    worker.emit(event, ...given);
    this.emit(event, worker, ...given);
  }
}

/** Creates the `node:cluster` module as a worker process sees it. */
function workerClusterModule({ id }: ClusterWorkerState): object {
  const own = program().process as Messenger;
  const worker = new Worker(id, own);
  own.once('disconnect', () => {
    worker.emit('disconnect');
    // An unrequested disconnect means that the primary has exited, so the worker exits too.
    if (own.exitsAfterDisconnect !== true) own.exit(0);
  });
  return Object.assign(new EventEmitter(), {
    ...POLICIES,
    isPrimary: false,
    isMaster: false,
    isWorker: true,
    Worker,
    worker,
  });
}

/** Creates the simulated `node:cluster`. Workers are programs on the same machine, and share its ports. */
export function clusterModule(): object {
  const own = currentClusterWorker();
  return own === undefined ? Object.assign(new Primary(), POLICIES) : workerClusterModule(own);
}

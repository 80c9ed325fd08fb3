import type * as BullMq from 'bullmq';
import type { Job, Queue, Worker } from 'bullmq';
import { packageManagerFor } from '../../../reports/package-manager.ts';
import { CommandError } from '../../host/command-error.ts';
import { PEERS, advisedVersion, checkPeer } from '../../host/peer-packages.ts';
import type { QueueAddress } from '../../backend/queue-address.ts';
import { reopening } from './reopening.ts';
import { QueueRefusal, reasonOf, serverErrorKind } from './server-errors.ts';
import { ServerOutage } from './server-outage.ts';
import { pause, withCleanupTimeout } from './until-pressed.ts';

/** The delay before a failed request to the server is retried. */
const RETRY_MS = 1_000;

/** The timeout of the first connection. Another kind of server may accept it, and then never respond. */
const CONNECT_TIMEOUT_MS = 30_000;

/**
 * A worker that does not renew its lock for this long counts as dead, and its ranges go to others. Runs
 * execute in separate threads, so the thread that renews locks is never blocked for long.
 */
const LOCK_MS = 10_000;

/** The interval of the check for expired locks. */
const STALLED_EVERY_MS = 5_000;

/** The number of workers that may die while running one range of seeds, after which the range is given up. */
const MAX_STALLED = 10;

/** The connection to the server that keeps the queues. It reports when the server cannot be used, and when it is back. */
export class QueueServer {
  readonly address: QueueAddress;
  /** The BullMQ error that a job throws after it has put itself back into the queue. */
  readonly WaitingError: (typeof BullMq)['WaitingError'];
  private readonly bullmq: typeof BullMq;
  private readonly outage: ServerOutage;
  private readonly open = new Set<Queue | Worker>();
  /** Ends each request that is being retried. A client whose login is refused would let them wait forever. */
  private readonly pending = new Set<(refusal: QueueRefusal) => void>();
  private refusal: QueueRefusal | null = null;
  private isClosed = false;

  /** `bullmq` is the loaded BullMQ module. */
  constructor(address: QueueAddress, bullmq: typeof BullMq, log: (line: string) => void) {
    this.address = address;
    this.bullmq = bullmq;
    this.WaitingError = bullmq.WaitingError;
    this.outage = new ServerOutage(address.shown, log);
  }

  /**
   * Connects to the server. `log` notifies the user when the connection is lost and when it is restored.
   *
   * @throws {CommandError} of kind `usage` if a package is missing or has an unsupported version, or if the
   *   server does not respond
   */
  static async connect(address: QueueAddress, log: (line: string) => void): Promise<QueueServer> {
    checkPeer(PEERS[address.engine]);
    const bullmq = await import('bullmq').catch(() => {
      throw missingPackagesError(address);
    });
    const server = new QueueServer(address, bullmq, log);
    try {
      await server.probe();
    } catch (error) {
      if (reasonOf(error).includes("could not load the optional '")) throw missingPackagesError(address);
      throw new QueueRefusal(address, error);
    }
    return server;
  }

  /** Opens the producer side of a queue. */
  queue(name: string): Queue {
    const { Queue } = this.bullmq;
    return this.track(() => new Queue(name, ...this.connection()));
  }

  /** Starts processing a queue's jobs on this machine, `jobsAtATime` in parallel. */
  worker(name: string, jobsAtATime: number, process: (job: Job, token?: string) => Promise<unknown>): Worker {
    const [options, backend] = this.connection();
    const { Worker } = this.bullmq;
    const settings = {
      ...options,
      concurrency: jobsAtATime,
      lockDuration: LOCK_MS,
      stalledInterval: STALLED_EVERY_MS,
      maxStalledCount: MAX_STALLED,
      runRetryDelay: RETRY_MS,
    };
    return this.track(() => {
      const worker = new Worker(name, process, settings, backend);
      worker.on('completed', () => this.noteProgress());
      return worker;
    });
  }

  /** Records that a job has been finished. Temporary refusals are retried for as long as that keeps happening. */
  noteProgress(): void {
    this.outage.restartLimit();
  }

  /**
   * Retries a request while the connection is lost, or the reply is temporary. Returns null if the connection is closed
   * first.
   *
   * @throws {QueueRefusal} if the server refuses this request, or an earlier one that no caller has waited for
   */
  async withRetries<T>(action: () => Promise<T>): Promise<T | null> {
    while (!this.isClosed) {
      try {
        const result = await this.unlessRefused(action);
        this.outage.onSuccess();
        return result;
      } catch (error) {
        if (error instanceof CommandError || error instanceof TypeError || error instanceof SyntaxError)
          throw error;
        if (!this.waitsAfter(error)) throw new QueueRefusal(this.address, error);
        await pause(RETRY_MS);
      }
    }
    return null;
  }

  /** Closes one queue or worker connection. */
  async release(end: Queue | Worker): Promise<void> {
    this.open.delete(end);
    // BullMQ first waits for a connection that has never been ready.
    await withCleanupTimeout(() => end.disconnect());
  }

  /** Closes all remaining connections, and stops reporting on the server. */
  async close(): Promise<void> {
    this.isClosed = true;
    this.outage.close();
    await Promise.all([...this.open].map((each) => this.release(each)));
  }

  private async probe(): Promise<void> {
    const { Queue } = this.bullmq;
    const probe = new Queue('lockstep', ...this.connection(true));
    let timer: NodeJS.Timeout | undefined;
    try {
      await new Promise((resolve, reject) => {
        const message = `no response within ${CONNECT_TIMEOUT_MS / 1000} s; the port may be wrong, or the server may still be loading`;
        timer = setTimeout(() => reject(new Error(message)), CONNECT_TIMEOUT_MS);
        probe.on('error', reject);
        probe.waitUntilReady().then(resolve, reject);
      });
    } finally {
      clearTimeout(timer);
      void probe.disconnect().catch(() => undefined);
    }
  }

  private unlessRefused<T>(action: () => Promise<T>): Promise<T> {
    if (this.refusal !== null) return Promise.reject(this.refusal);
    return new Promise((resolve, reject) => {
      const request = action();
      this.pending.add(reject);
      request.then(resolve, reject).finally(() => this.pending.delete(reject));
    });
  }

  private refuse(error: Error): void {
    this.refusal ??= new QueueRefusal(this.address, error);
    for (const reject of this.pending) reject(this.refusal);
  }

  private track<T extends Queue | Worker>(create: () => T): T {
    const onError = (error: Error): void => {
      if (isServerError(error) && !this.waitsAfter(error)) this.refuse(error);
    };
    const end: T = reopening(
      () => {
        const created = create();
        created.on('error', onError);
        return created;
      },
      async (error) => {
        if (!this.open.has(end)) return false;
        onError(error);
        await pause(RETRY_MS);
        return this.open.has(end) && !this.isClosed;
      },
    );
    this.open.add(end);
    return end;
  }

  /** Records the error of a request or of a connection, and returns whether the server may still recover from it. */
  private waitsAfter(error: unknown): boolean {
    if (serverErrorKind(error) === 'permanent') return false;
    this.outage.onFailure(error);
    return !this.outage.isOverdue;
  }

  /** Only the first connection checks the server's version and settings, because each check repeats its warnings. */
  private connection(
    isFirst = false,
  ): [
    options: { connection: object; skipVersionCheck?: boolean },
    backend?: (typeof BullMq)['createPostgresBackend'],
  ] {
    const { url, engine } = this.address;
    if (engine === 'redis')
      return [{ connection: { url, maxRetriesPerRequest: null }, skipVersionCheck: !isFirst }];
    const connection = { connectionString: url, migrate: true, verify: ignoreErrorEvents };
    return [{ connection }, this.bullmq.createPostgresBackend];
  }
}

/**
 * The pool's hook for each new client. A client that loses its connection rejects its query, and also emits an error,
 * which would end the process while BullMQ checks its schema.
 */
function ignoreErrorEvents(client: Pick<Queue, 'on'>, done: () => void): void {
  client.on('error', () => undefined);
  done();
}

/** BullMQ's client for each engine. */
const CLIENTS = { redis: 'ioredis', postgres: 'pg' } as const;

/**
 * Returns the error for missing queue packages. They are optional, so only users of a queue have to install
 * them.
 */
function missingPackagesError({ engine }: QueueAddress): CommandError {
  const names = ['bullmq', CLIENTS[engine]];
  return new CommandError(
    'usage',
    `--queue needs two packages that are not installed: ${names.join(' and ')}`,
    {
      notes: [
        `Install them with: ${packageManagerFor().addDev} ${advisedVersion(PEERS[engine])} ${CLIENTS[engine]}`,
      ],
    },
  );
}

/**
 * Whether an error concerns the server or the connection. Other errors have a numeric code, and only mean that a job no
 * longer belongs to this worker.
 */
function isServerError(error: Error): boolean {
  return !('code' in error && typeof error.code === 'number');
}

import type * as BullMq from 'bullmq';
import type { Job, Queue, Worker } from 'bullmq';
import { packageManagerFor } from '../../../reports/package-manager.ts';
import { CommandError, messageOf } from '../../host/command-error.ts';
import { PEERS, advisedVersion, checkPeer } from '../../host/peer-packages.ts';
import type { QueueAddress } from '../../backend/queue-address.ts';
import { withoutPasswords } from '../../backend/queue-address.ts';

/** The delay before a failed request to the server is retried. */
const RETRY_MS = 1_000;

/**
 * A worker that does not renew its lock for this long counts as dead, and its ranges go to others. Runs
 * execute in separate threads, so the thread that renews locks is never blocked for long.
 */
const LOCK_MS = 10_000;

/** The interval of the check for expired locks. */
const STALLED_EVERY_MS = 5_000;

/** The number of workers that may die while running one range of seeds, after which the range is given up. */
const MAX_STALLED = 10;

/** The connection to the server that keeps the queues. It reports when the connection is lost, and when it is back. */
export class QueueServer {
  readonly address: QueueAddress;
  /** The BullMQ error that a job throws after it has put itself back into the queue. */
  readonly WaitingError: (typeof BullMq)['WaitingError'];
  private readonly bullmq: typeof BullMq;
  private readonly log: (line: string) => void;
  private readonly open = new Set<Queue | Worker>();
  private isLost = false;
  private isClosed = false;

  /** `bullmq` is the loaded BullMQ module. */
  constructor(address: QueueAddress, bullmq: typeof BullMq, log: (line: string) => void) {
    this.address = address;
    this.bullmq = bullmq;
    this.WaitingError = bullmq.WaitingError;
    this.log = log;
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
      const reason = withoutPasswords(reasonOf(error));
      if (reason.includes("could not load the optional '")) throw missingPackagesError(address);
      throw new CommandError('usage', `--queue: cannot use ${address.shown}: ${reason}`);
    }
    return server;
  }

  /** Opens the producer side of a queue. */
  queue(name: string): Queue {
    const { Queue } = this.bullmq;
    return this.track(new Queue(name, ...this.connection()));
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
    return this.track(new Worker(name, process, settings, backend));
  }

  /**
   * Retries a request to the server until it succeeds. Returns null if the connection is closed first.
   *
   * @throws {CommandError} if the action throws one, which is not the server's fault
   */
  async withRetries<T>(action: () => Promise<T>): Promise<T | null> {
    while (!this.isClosed) {
      try {
        const result = await action();
        this.reportRestored();
        return result;
      } catch (error) {
        if (error instanceof CommandError) throw error;
        this.reportLost(error);
        await new Promise((resolve) => setTimeout(resolve, RETRY_MS));
      }
    }
    return null;
  }

  /** Closes one queue or worker connection. */
  async release(end: Queue | Worker): Promise<void> {
    this.open.delete(end);
    await end.disconnect().catch(() => undefined);
  }

  /** Closes all remaining connections, and stops reporting on the server. */
  async close(): Promise<void> {
    this.isClosed = true;
    await Promise.allSettled([...this.open].map((each) => each.disconnect()));
  }

  private async probe(): Promise<void> {
    const { Queue } = this.bullmq;
    const probe = new Queue('lockstep', ...this.connection());
    try {
      await new Promise((resolve, reject) => {
        probe.on('error', reject);
        probe.waitUntilReady().then(resolve, reject);
      });
    } finally {
      void probe.disconnect().catch(() => undefined);
    }
  }

  private track<T extends Queue | Worker>(end: T): T {
    end.on('error', (error) => {
      if (isConnectionError(error)) this.reportLost(error);
    });
    this.open.add(end);
    return end;
  }

  private reportLost(error: unknown): void {
    if (this.isLost || this.isClosed) return;
    this.isLost = true;
    const reason = withoutPasswords(reasonOf(error));
    this.log(`no response from ${this.address.shown} (${reason}): retrying`);
  }

  private reportRestored(): void {
    if (!this.isLost || this.isClosed) return;
    this.isLost = false;
    this.log(`${this.address.shown} responds again`);
  }

  private connection(): [
    options: { connection: object },
    backend?: (typeof BullMq)['createPostgresBackend'],
  ] {
    const { url, engine } = this.address;
    if (engine === 'redis') return [{ connection: { url, maxRetriesPerRequest: null } }];
    return [{ connection: { connectionString: url, migrate: true } }, this.bullmq.createPostgresBackend];
  }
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

/** Returns an error's message, or its code for a network error that has no message. */
function reasonOf(error: unknown): string {
  if (error instanceof AggregateError && error.errors.length > 0) return reasonOf(error.errors[0]);
  const message = messageOf(error);
  return message === '' && error instanceof Error && 'code' in error ? String(error.code) : message;
}

/**
 * Whether an error concerns the connection. Other errors have a numeric code, and only mean that a job no
 * longer belongs to this worker.
 */
function isConnectionError(error: Error): boolean {
  return !('code' in error && typeof error.code === 'number');
}

import type * as BullMq from 'bullmq';
import type { Job, Queue, Worker } from 'bullmq';
import { CommandError, messageOf } from '../../host/command-error.ts';
import { PEERS, checkPeer } from '../../host/peer-packages.ts';
import type { QueueAddress } from '../../backend/queue-address.ts';
import { withoutPasswords } from '../../backend/queue-address.ts';

/** How long to wait until something is tried again that the server has refused. */
const RETRY_MS = 1_000;

/**
 * Without a sign of life for this long, a worker is taken for dead, and its ranges go to others. Workers compute in threads of their
 * own, so the thread that gives these signs is never busy for long.
 */
const LOCK_MS = 10_000;

/** How often that is looked for. */
const STALLED_EVERY_MS = 5_000;

/** A range that so many workers have died of is given up. */
const MAX_STALLED = 10;

/** The connection to the server that keeps the queues. It reports when the connection is lost, and when it is back. */
export class QueueServer {
  readonly address: QueueAddress;
  /** BullMQ's error that says that a job has put itself back. */
  readonly WaitingError: (typeof BullMq)['WaitingError'];
  private readonly bullmq: typeof BullMq;
  private readonly say: (line: string) => void;
  private readonly open = new Set<Queue | Worker>();
  private isLost = false;
  private isClosed = false;

  /** `bullmq`: the package. */
  constructor(address: QueueAddress, bullmq: typeof BullMq, say: (line: string) => void) {
    this.address = address;
    this.bullmq = bullmq;
    this.WaitingError = bullmq.WaitingError;
    this.say = say;
  }

  /**
   * Connects to it. `say`: tells the user when the connection is lost, and when it is back.
   *
   * @throws {CommandError} of kind `usage` if a package is missing or has an unsupported version, or nothing answers there
   */
  static async connect(address: QueueAddress, say: (line: string) => void): Promise<QueueServer> {
    checkPeer(PEERS[address.engine]);
    const bullmq = await import('bullmq').catch(() => {
      throw missing(address);
    });
    const server = new QueueServer(address, bullmq, say);
    try {
      await server.probe();
    } catch (error) {
      const reason = withoutPasswords(reasonOf(error));
      if (reason.includes("could not load the optional '")) throw missing(address);
      throw new CommandError('usage', `--queue: cannot use ${address.shown}: ${reason}`);
    }
    return server;
  }

  /** The end of a queue that jobs are put into. */
  queue(name: string): Queue {
    const { Queue } = this.bullmq;
    return this.watched(new Queue(name, ...this.connection()));
  }

  /** Has jobs of a queue done here, so many at a time. */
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
    return this.watched(new Worker(name, process, settings, backend));
  }

  /**
   * Does something with the server, again and again until it works. Null if the connection is closed before that.
   *
   * @throws {CommandError} as the action does: that is no fault of the server
   */
  async insist<T>(action: () => Promise<T>): Promise<T | null> {
    while (!this.isClosed) {
      try {
        const result = await action();
        this.found();
        return result;
      } catch (error) {
        if (error instanceof CommandError) throw error;
        this.lost(error);
        await new Promise((resolve) => setTimeout(resolve, RETRY_MS));
      }
    }
    return null;
  }

  /** Closes one end of a queue. */
  async release(end: Queue | Worker): Promise<void> {
    this.open.delete(end);
    await end.disconnect().catch(() => undefined);
  }

  /** Closes whatever is still open. Nothing is told any more. */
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

  private watched<T extends Queue | Worker>(end: T): T {
    end.on('error', (error) => {
      if (isOfConnection(error)) this.lost(error);
    });
    this.open.add(end);
    return end;
  }

  private lost(error: unknown): void {
    if (this.isLost || this.isClosed) return;
    this.isLost = true;
    const reason = withoutPasswords(reasonOf(error));
    this.say(`no response from ${this.address.shown} (${reason}): retrying`);
  }

  private found(): void {
    if (!this.isLost || this.isClosed) return;
    this.isLost = false;
    this.say(`${this.address.shown} responds again`);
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

/** Only those who use a queue have to install something. */
function missing({ engine }: QueueAddress): CommandError {
  const names = ['bullmq', CLIENTS[engine]];
  return new CommandError(
    'usage',
    `--queue needs two packages that are not installed: ${names.join(' and ')}`,
    {
      notes: [`Install them with: npm install --save-dev ${names.join(' ')}`],
    },
  );
}

/** Some errors of the network have no message, but a code. */
function reasonOf(error: unknown): string {
  if (error instanceof AggregateError && error.errors.length > 0) return reasonOf(error.errors[0]);
  const message = messageOf(error);
  return message === '' && error instanceof Error && 'code' in error ? String(error.code) : message;
}

/** The others have a number as their code: they say that a job is not this worker's any more, which changes nothing. */
function isOfConnection(error: Error): boolean {
  return !('code' in error && typeof error.code === 'number');
}

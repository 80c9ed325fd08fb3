import type { RunningProgram } from '../../runtime/running-program.ts';
import type { Message } from './messages.ts';
import type { DatabaseData } from './database-data.ts';

/** The name of the setting with which sessions enable asynchronous commit. */
export const SETTING = 'synchronous_commit';
/**
 * The range of the delay until asynchronous commits are flushed, in microseconds. The maximum is three times
 * `wal_writer_delay`.
 */
const FLUSH_DELAY_MICROS = [1, 600_000] as const;

/**
 * Simulates `synchronous_commit = off`: commits are acknowledged before they are flushed, so a machine crash
 * can lose them.
 */
export class AsyncCommits {
  private readonly data: DatabaseData;
  private readonly program: RunningProgram;
  /** Whether the server's background flushing is suspended, so that it flushes only on request. */
  private isHeld = false;
  private isWriting = false;

  constructor(data: DatabaseData, program: RunningProgram) {
    this.data = data;
    this.program = program;
  }

  /**
   * Suspends background flushing if the client's next messages, or earlier ones, may enable asynchronous
   * commit.
   */
  async holdIfAsync(messages: readonly Message[] | string): Promise<void> {
    const { server } = this.data;
    if (server === null || this.isHeld) return;
    server.usesAsyncCommit ||=
      typeof messages === 'string'
        ? messages.includes(SETTING)
        : messages.some(({ kind, body }) => (kind === 'Q' || kind === 'P') && body.includes(SETTING));
    if (!server.usesAsyncCommit) return;
    this.isHeld = true;
    await server.holdCommits();
  }

  /** Schedules a flush of the unflushed commits after a random delay. `task` enqueues work on the server. */
  async scheduleFlush(task: (work: () => Promise<void>) => void): Promise<void> {
    if (this.isWriting || !(await this.hasUnflushedCommits())) return;
    this.isWriting = true;
    const { kernel } = this.program;
    kernel.after(kernel.random.int(...FLUSH_DELAY_MICROS), () => {
      task(async () => {
        this.isWriting = false;
        await this.data.server?.flush();
      });
    });
  }

  /** Whether a power loss would lose acknowledged commits. */
  async hasUnflushedCommits(): Promise<boolean> {
    const { server } = this.data;
    return server?.usesAsyncCommit === true && (await server.hasUnflushedWal());
  }
}

import type { RunningProgram } from '../../runtime/running-program.ts';
import type { Message } from './messages.ts';
import type { DatabaseData } from './database-data.ts';

/** Sessions set it to have their commits confirmed early. */
export const SETTING = 'synchronous_commit';
/** The server writes such commits after so many microseconds: at most three times its `wal_writer_delay`. */
const FLUSH_DELAY_MICROS = [1, 600_000] as const;

/** Commits that are confirmed before they are written, as `synchronous_commit = off` has it: a crash of the machine loses them. */
export class AsyncCommits {
  private readonly data: DatabaseData;
  private readonly program: RunningProgram;
  /** Whether the server writes only what it is told to write. */
  private isHeld = false;
  private isWriting = false;

  constructor(data: DatabaseData, program: RunningProgram) {
    this.data = data;
    this.program = program;
  }

  /** A client is about to say this. */
  async holdIfAsync(messages: readonly Message[] | string): Promise<void> {
    const { server } = this.data;
    if (server === null || this.isHeld) return;
    server.confirmsEarly ||=
      typeof messages === 'string'
        ? messages.includes(SETTING)
        : messages.some(({ kind, body }) => (kind === 'Q' || kind === 'P') && body.includes(SETTING));
    if (!server.confirmsEarly) return;
    this.isHeld = true;
    await server.holdCommits();
  }

  /** Has what is committed written when its time has come. `task`: carries out work with the server. */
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

  /** Whether the machine would lose something with its power. */
  async hasUnflushedCommits(): Promise<boolean> {
    const { server } = this.data;
    return server?.confirmsEarly === true && (await server.hasUnflushedWal());
  }
}

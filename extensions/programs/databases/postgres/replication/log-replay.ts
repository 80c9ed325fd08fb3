import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { RunningProgram } from '../../../runtime/running-program.ts';
import { serverTime, syncMachineFile } from '../server-environment.ts';
import type { Server } from '../server.ts';
import { StartupProcess } from './startup-process.ts';
import type { SignalledSessions } from './startup-process.ts';
import type { WalArchive } from './wal-archive.ts';

/** Feeds the primary's log to a standby's server. Like that server, it survives the crashes of its node. */
export class LogReplay {
  /** Whether this standby had received more than the promoted one. It then stays on the old timeline. */
  isAheadOfFork = false;
  private readonly wal: WalArchive;
  private startup: StartupProcess | null = null;
  /** The position up to which the log has been copied to the server. */
  private copied = 0;
  /** The ascending positions beyond `copied` that are due. They accumulate during a recovery conflict. */
  private backlog: number[] = [];
  /** The server's time from which `max_standby_streaming_delay` counts: when the standby last was up to date. */
  private upToDateAt = 0;

  constructor(wal: WalArchive) {
    this.wal = wal;
  }

  /** Whether a recovery conflict holds back the replay. */
  get isBlocked(): boolean {
    return this.startup?.isBlocked === true;
  }

  /** Makes the log up to `position` due for replay. Returns false if it already was. */
  add(position: number): boolean {
    if (position <= (this.backlog.at(-1) ?? this.copied)) return false;
    this.backlog.push(position);
    return true;
  }

  /** Returns the server's time at which a blocked replay needs {@link advance}, even if no session acts. */
  nextDue(program: RunningProgram): number | null {
    return this.startup?.nextDue(serverTime(program)) ?? null;
  }

  /** Takes the replay one step further. Returns false if it is complete, or remains blocked. */
  async advance(server: Server, sessions: SignalledSessions, program: RunningProgram): Promise<boolean> {
    if (this.startup?.isBlocked === true) return this.startup.retry(sessions, serverTime(program));
    const position = this.backlog.at(-1);
    if (position === undefined) return false;
    this.startup ??= await StartupProcess.of(server);
    this.wal.copyTo(server.folder, this.copied, position, this.isAheadOfFork);
    // A streaming standby restarts its delay only when it reaches the last chunk that it has received. This
    // server restarts it whenever it opens the log, so it does that with its clock set back.
    const isBehind = this.backlog.length > 1;
    [this.copied, this.backlog] = [position, []];
    if (isBehind) syncMachineFile(server, program, this.upToDateAt);
    else this.upToDateAt = serverTime(program);
    await this.startup.run(sessions);
    if (isBehind) syncMachineFile(server, program);
    return true;
  }

  /** Ends the recovery, which makes the server a primary. The replay must be complete. */
  async promote(server: Server, sessions: SignalledSessions): Promise<void> {
    const startup = this.startup ?? (await StartupProcess.of(server));
    writeFileSync(join(server.folder, 'promote'), '');
    await server.promote(() => startup.run(sessions));
  }
}

import { readFileSync } from 'node:fs';
import { setTimeout as sleep } from 'node:timers/promises';
import { signal } from '../../shared/real-process.ts';
import type { Server } from '../server.ts';
import type { SessionScheduler } from '../session-scheduler.ts';

/**
 * The number of pending signals that indicates a recovery conflict. The startup process repeats its signal to
 * the sessions of a dropped database, whereas a released lock signals once.
 */
const CONFLICT_SIGNALS = 3;

/** The longest interval at which PostgreSQL checks a conflict that it polls, in microseconds. */
const POLL_MICROS = 1_000_000;

/** The client sessions that a startup process can signal. */
export type SignalledSessions = Pick<SessionScheduler, 'resumeNext' | 'haveHandledSignals'>;

/**
 * The recovery conflict for which the startup process waits.
 *
 * - `signalled`: it needs a lock or a buffer pin. The session that releases it, or an alarm, wakes the process.
 * - `polled`: it must remove rows or files that a transaction still uses. The process sleeps in real time between
 *   its checks, so it never counts as idle. `lsn` is the end of the last replayed record.
 */
type Conflict = { readonly kind: 'signalled' } | { readonly kind: 'polled'; readonly lsn: string };

/**
 * Controls a standby's startup process, which replays the write-ahead log.
 *
 * The real process decides how long it waits for a conflicting session, by the virtual clock. While it waits,
 * it is stopped with SIGSTOP, because it would otherwise continue concurrently with the sessions.
 */
export class StartupProcess {
  private readonly server: Server;
  private readonly pid: number;
  private conflict: Conflict | null = null;

  private constructor(server: Server, pid: number) {
    this.server = server;
    this.pid = pid;
  }

  static async of(server: Server): Promise<StartupProcess> {
    const pid = await server.query(`select pid from pg_stat_activity where backend_type = 'startup'`);
    return new StartupProcess(server, Number(pid));
  }

  get isBlocked(): boolean {
    return this.conflict !== null;
  }

  /** Returns the server's time at which a blocked process needs {@link retry}, even if no session acts. */
  nextDue(now: number): number | null {
    if (this.conflict === null) return null;
    return this.conflict.kind === 'polled' ? now + POLL_MICROS : this.server.machine.process(this.pid).due;
  }

  /** Wakes the process, and waits until it has nothing left to replay, is blocked, or has exited. */
  async run(sessions: SignalledSessions): Promise<void> {
    this.server.machine.signal(this.pid, 'SIGUSR2');
    this.conflict = await this.waitUntilSettled(sessions);
  }

  /** Lets a blocked process check its conflict again. Returns whether that may have affected a session. */
  async retry(sessions: SignalledSessions, now: number): Promise<boolean> {
    const { conflict, pid } = this;
    const { machine } = this.server;
    const { due, wasWoken } = machine.process(pid);
    const isAlarmDue = conflict?.kind === 'signalled' && (due ?? Infinity) <= now;
    if (conflict === null || (conflict.kind === 'signalled' && !wasWoken && !isAlarmDue)) return false;
    if (isAlarmDue) machine.clear(pid, 'alarm');
    machine.signal(pid, isAlarmDue ? 'SIGALRM' : 'SIGUSR1', 'SIGCONT');
    this.conflict = await this.waitUntilSettled(sessions);
    return (
      conflict.kind !== 'polled' || this.conflict?.kind !== 'polled' || this.conflict.lsn !== conflict.lsn
    );
  }

  private async waitUntilSettled(sessions: SignalledSessions): Promise<Conflict | null> {
    const { server, pid } = this;
    for (const deadline = server.deadline('has not replayed its log'); ; deadline.check()) {
      const { realPid, isIdle } = server.machine.process(pid);
      if (realPid === 0) return null;
      // A signalled session may wake the process again, so it must still be idle after all have reacted.
      if (isIdle && sessions.haveHandledSignals() && server.machine.process(pid).isIdle)
        return this.stopIfWaitingForSession(realPid);
      const lsn = !isIdle && stateOf(realPid) === 'S' ? await this.stopIfPolling(realPid) : null;
      if (lsn !== null) return { kind: 'polled', lsn };
      // A session that the startup process has cancelled may be stopped while it sleeps or waits for a lock.
      await sessions.resumeNext(CONFLICT_SIGNALS);
      await sleep(1);
    }
  }

  /** Stops the idle process if it waits for a lock or a buffer pin, and returns that conflict. */
  private async stopIfWaitingForSession(realPid: number): Promise<Conflict | null> {
    const { server, pid } = this;
    const { waitsFor } = server.machine.process(pid);
    // Before version 14, the wait state is only available through a query.
    const query = `select 1 from pg_stat_get_activity(${pid}) where wait_event_type in ('Lock', 'BufferPin')`;
    if (waitsFor === null ? (await server.query(query)) === null : waitsFor !== 'others') return null;
    signal(realPid, 'SIGSTOP');
    server.machine.clear(pid, 'called');
    return { kind: 'signalled' };
  }

  /** Stops the process if it polls a conflict that still exists, and returns the position of the replay. */
  private async stopIfPolling(realPid: number): Promise<string | null> {
    const lsn = await this.polledLsn();
    if (lsn === null) return null;
    // The sleep may have begun before the conflict ended. A signal cuts it short, unless the signal arrives
    // just before it, so only the second one is certain to be followed by a check.
    for (let signals = 0; signals < 2; signals += 1) await this.signalAndWait(realPid, 'SIGUSR1', 'S');
    if ((await this.polledLsn()) !== lsn) return null;
    await this.signalAndWait(realPid, 'SIGSTOP', 'T');
    // Outside its sleep, the process may hold a lightweight lock that a session needs.
    if ((await this.polledLsn()) === lsn) return lsn;
    signal(realPid, 'SIGCONT');
    return null;
  }

  /** Returns the position of the replay if the process sleeps between two checks of a conflict. */
  private polledLsn(): Promise<string | null> {
    return this.server.query(
      `select pg_last_wal_replay_lsn() from pg_stat_get_activity(${this.pid}) where wait_event like 'RecoveryConflict%'`,
    );
  }

  private async signalAndWait(realPid: number, name: NodeJS.Signals, state: 'S' | 'T'): Promise<void> {
    const deadline = this.server.deadline('has not replayed its log');
    for (signal(realPid, name); stateOf(realPid) !== state; deadline.check()) await sleep(1);
  }
}

/** Returns the kernel's state of a process, such as `S` (sleeping) or `T` (stopped), or undefined if it has exited. */
function stateOf(realPid: number): string | undefined {
  try {
    return /^State:\s+(\w)/m.exec(readFileSync(`/proc/${realPid}/status`, 'latin1'))?.[1];
  } catch {
    return undefined;
  }
}

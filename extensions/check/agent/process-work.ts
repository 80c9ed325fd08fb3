import { createHook } from 'node:async_hooks';
import type { ProcessStatus } from './messages/messages.ts';
import { now } from './clock.ts';
import { contexts } from './context.ts';
import type { PendingWork } from './pending-work.ts';
import { callerFiles } from './stacks.ts';

/** Matches the libraries whose timers only maintain idle connections. */
const CONNECTION_KEEPER =
  /\/node_modules\/(?:pg-pool|postgres|mysql2?|mariadb|mongodb|tarn|sequelize-pool|generic-pool)\//;
/** Only a timer with this delay may be that of such a library. That saves a stack trace for each short timer. */
const MIN_KEEPER_MS = 500;
const TIMER_FRAMES = 20;
/** Matches the active resources that end on their own, unlike servers and sockets. */
const OPERATION = /Req|Connect|Write|Shutdown|Query|^Immediate$/;
/** A process that uses this share of a processor is working, even if only in the thread pool or in an addon. */
const MIN_BUSY_SHARE = 0.05;

/** The functions are saved at startup, because tests may replace them with fakes. */
const cpuUsage = process.cpuUsage.bind(process);
const activeResources = process.getActiveResourcesInfo.bind(process);

/** A timer with its state, for which Node has no public interface. */
interface Timer extends NodeJS.Timeout {
  readonly _destroyed: boolean;
  readonly _idleTimeout: number;
  readonly _repeat: number | null;
}

/** Finds out whether a whole process has anything left to do, apart from waiting for clients and running intervals. */
export class ProcessWork {
  private readonly sockets: Pick<PendingWork, 'awaitsReply'>;
  /** The timers that may still be set. */
  private timers: Timer[] = [];
  private pruneAt = 0;
  private sample = { at: now(), cpuMs: 0 };

  constructor(sockets: Pick<PendingWork, 'awaitsReply'>) {
    this.sockets = sockets;
  }

  install(): void {
    createHook({
      init: (_id, type, _trigger, resource: object) => {
        if (type === 'Timeout' && contexts.getStore()?.isCopy !== true) this.add(resource as Timer);
      },
    }).enable();
  }

  /** A timer with a delay beyond `horizonMs` does not count. */
  pending(horizonMs: number): ProcessStatus['pending'] {
    this.prune();
    const timers = this.timers.filter((timer) => timer.hasRef() && timer._idleTimeout <= horizonMs);
    const isWorking =
      this.hasComputed() ||
      this.sockets.awaitsReply ||
      timers.some(({ _repeat }) => _repeat === null) ||
      activeResources().some((type) => OPERATION.test(type));
    return isWorking ? 'work' : timers.length > 0 ? 'intervals' : 'nothing';
  }

  /** Whether the process has been busy since the last call. */
  private hasComputed(): boolean {
    const { user, system } = cpuUsage();
    const last = this.sample;
    this.sample = { at: now(), cpuMs: (user + system) / 1000 };
    return this.sample.cpuMs - last.cpuMs > MIN_BUSY_SHARE * (this.sample.at - last.at);
  }

  private add(timer: Timer): void {
    const files = timer._idleTimeout < MIN_KEEPER_MS ? [] : callerFiles(TIMER_FRAMES);
    if (CONNECTION_KEEPER.test(files.find((file) => !file.startsWith('node:')) ?? '')) return;
    if (this.timers.length >= this.pruneAt) this.prune();
    this.timers.push(timer);
  }

  private prune(): void {
    this.timers = [...new Set(this.timers)].filter(({ _destroyed }) => !_destroyed);
    this.pruneAt = 2 * this.timers.length;
  }
}

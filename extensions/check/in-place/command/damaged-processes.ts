import type { RemoteAgent } from '../hub/agents.ts';
import type { TestCommand } from './test-command.ts';

/** How long a damaged process may go without progress. It exceeds the usual timeouts of tests and pools, 30 s. */
export const MAX_STALL_MS = 45_000;
const PING_INTERVAL_MS = 1000;

/** A process that Lockstep has ended because it had stalled. */
export interface Stall {
  readonly pid: number;
  readonly testFile: string | null;
  /** The last request whose experiments may have damaged it. */
  readonly request: string;
  /** It is `blocked` if its event loop has stopped, `idle` if nothing could have woken it up, and otherwise `silent`. */
  readonly symptom: 'blocked' | 'idle' | 'silent';
}

/**
 * Ends the damaged processes of one run of the tests when they stall. A process is *damaged* from the first fault that
 * is injected into it, because drivers and pools do not always recover from one. It also counts as damaged while it
 * serves copies of a request, because Lockstep then waits for its responses.
 */
export class DamagedProcesses {
  private readonly endedPids = new Set<number>();
  private readonly onEnded: (stall: Stall) => void;
  private readonly command: Pick<TestCommand, 'killProcess'>;
  private readonly agents: ReadonlySet<RemoteAgent>;
  private readonly pings = new WeakMap<RemoteAgent, { readonly sentAt: number; isPending: boolean }>();

  /** `agents` is the live set of the running processes' agents. */
  constructor(
    command: Pick<TestCommand, 'killProcess'>,
    agents: ReadonlySet<RemoteAgent>,
    onEnded: (stall: Stall) => void,
  ) {
    this.onEnded = onEnded;
    this.command = command;
    this.agents = agents;
  }

  /** Whether a damaged process is running, or has been ended, which its test runner may not cope with. */
  get mayStallTests(): boolean {
    return this.endedPids.size > 0 || this.running.length > 0;
  }

  /** Ends the damaged processes whose event loop has stopped, whatever the others do. It must be called regularly. */
  endBlocked(): void {
    const now = performance.now();
    for (const { agent, request } of this.running) {
      const last = this.pings.get(agent) ?? { sentAt: -Infinity, isPending: false };
      if (last.isPending) {
        if (now > last.sentAt + MAX_STALL_MS) this.end(agent, request, 'blocked');
      } else if (now >= last.sentAt + PING_INTERVAL_MS) {
        const ping = { sentAt: now, isPending: true };
        this.pings.set(agent, ping);
        void agent.call('ping').then(() => (ping.isPending = false));
      }
    }
  }

  /** Ends all damaged processes, because the tests as a whole have stalled. Returns whether there were any. */
  endAll(symptom: 'idle' | 'silent'): boolean {
    const { running } = this;
    for (const { agent, request } of running) {
      const ping = this.pings.get(agent);
      const isBlocked = ping?.isPending === true && performance.now() > ping.sentAt + PING_INTERVAL_MS;
      this.end(agent, request, isBlocked ? 'blocked' : symptom);
    }
    return running.length > 0;
  }

  private get running(): readonly { readonly agent: RemoteAgent; readonly request: string }[] {
    return [...this.agents].flatMap((agent) => {
      const request = agent.heldRequest ?? agent.damagedBy;
      return request === null || this.endedPids.has(agent.pid) ? [] : { agent, request };
    });
  }

  private end(agent: RemoteAgent, request: string, symptom: Stall['symptom']): void {
    const { pid, testFile } = agent;
    this.endedPids.add(pid);
    this.command.killProcess(pid);
    agent.disconnect();
    this.onEnded({ pid, testFile, request, symptom });
  }
}

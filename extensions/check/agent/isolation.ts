import type { Socket } from 'node:net';
import type { Address } from './messages/messages.ts';
import { now, sleep } from './clock.ts';
import { contexts } from './context.ts';

/**
 * A thread that starts during experiments inherits this variable, and is isolated before it hears from the hub. Its value
 * names the layer for files.
 */
export const ISOLATED_VARIABLE = 'LOCKSTEP_IN_PLACE_ISOLATED';

const QUIET_MS = 20;
const MAX_SETTLE_MS = 1500;
/** A process that writes for longer than this, as one with a busy log does, is not waited for. */
const MAX_WRITING_MS = 300;

/** An open connection to a server that is neither a database nor one of the tests' own. */
export interface ForeignConnection {
  readonly address: Address;
  /** The protocol of the connection, inferred from its first bytes or from the library that has opened it. */
  protocol: 'unknown' | 'http' | 'http2' | 'smtp' | 'other';
  /** Whether the connection has been diverted to Lockstep's mail server, which discards all mail. */
  readonly isDiverted: boolean;
  /** Whether the tests themselves may not use this server either. */
  readonly isForbidden: boolean;
  /** The time of the last write or read, in monotonic milliseconds. */
  activeAt: number;
  awaitsReply: boolean;
}

/** Decides which code belongs to an experiment. It is kept even from the tests' files, and from the servers that the user allows. */
export class Isolation {
  readonly connections = new Map<Socket, ForeignConnection>();
  /** The addresses of the servers that have sent an SMTP greeting. */
  readonly mailServers = new Set<string>();
  /** The name of the folder to which the files of experiments are diverted. The processes of a workspace share it. */
  layer = process.env[ISOLATED_VARIABLE] ?? String(process.pid);
  /** Whether other tests go on in this process during experiments, or their runner does. */
  runsOtherTests: () => boolean = () => false;
  private isOn = process.env[ISOLATED_VARIABLE] !== undefined;
  /** The time at which a file was last opened or written for the tests, in monotonic milliseconds. */
  private fileUsedAt = -Infinity;

  /** Whether experiments are running. */
  get isActive(): boolean {
    return this.isOn;
  }

  /** Whether the running code must not reach foreign servers. */
  get applies(): boolean {
    return this.isOn || this.isCausedByExperiment;
  }

  /** Whether an experiment has caused the running code. */
  get isCausedByExperiment(): boolean {
    return contexts.getStore()?.isCopy === true;
  }

  /** Whether the files, datagrams and signals of the running code count as an experiment's. */
  get divertsEffects(): boolean {
    return (this.isOn && !this.runsOtherTests()) || this.isCausedByExperiment;
  }

  usedFile(): void {
    this.fileUsedAt = now();
  }

  /**
   * Waits until the foreign connections and the files are idle, because a request may still be
   * sending a mail or storing an upload after its response.
   */
  async settle(): Promise<void> {
    const began = now();
    const isWriting = (): boolean => now() - this.fileUsedAt < QUIET_MS && now() - began < MAX_WRITING_MS;
    const isBusy = ({ awaitsReply, activeAt }: ForeignConnection): boolean =>
      now() - activeAt < (awaitsReply ? MAX_SETTLE_MS : QUIET_MS);
    do await sleep(QUIET_MS);
    while ((isWriting() || [...this.connections.values()].some(isBusy)) && now() - began < MAX_SETTLE_MS);
  }

  /**
   * Starts the isolation, and closes SMTP and HTTP/2 connections. A mail client then reconnects and is diverted. HTTP/2
   * writes bypass JavaScript, so they could not be blocked later.
   */
  begin(): void {
    this.isOn = true;
    process.env[ISOLATED_VARIABLE] = this.layer;
    for (const [socket, { protocol, isForbidden }] of this.connections)
      if (!isForbidden && (protocol === 'smtp' || protocol === 'http2')) socket.destroy();
  }

  end(): void {
    this.isOn = false;
    delete process.env[ISOLATED_VARIABLE];
    for (const [socket, { isDiverted, isForbidden }] of this.connections)
      if (isDiverted && !isForbidden) socket.destroy();
  }
}

import { getDefaultAutoSelectFamilyAttemptTimeout } from 'node:net';
import { nodeOf } from '../../os/tcp/addresses.ts';
import { program } from '../../runtime/current.ts';
import { hostNotFound, systemFailure } from '../../os/tcp/failures.ts';
import type { Timer } from '../../runtime/timer-queue.ts';
import type { Socket } from './socket.ts';
import { familySettings, resolveTarget } from './socket-target.ts';
import type { Target } from './socket-target.ts';
import { portAt, pathConnectError } from './unix-socket.ts';
import { withCode } from '../internal/argument-errors.ts';
import { isBlocked } from './block-list.ts';

/** The minimum timeout of one connection attempt, in milliseconds, as in Node. */
const MIN_ATTEMPT_TIMEOUT_MS = 10;

/** Connects a socket: tries a host's addresses in turn until one accepts. */
export class ConnectionAttempts {
  private readonly socket: Socket;
  private readonly target: Target;
  private addresses: readonly string[] = [];
  private readonly tried: string[] = [];
  private readonly errors: Error[] = [];
  /** Event arguments of the current attempt: address, port and family. */
  private current: readonly unknown[] = [];
  private timer: Timer | null = null;
  private isOver = false;

  constructor(socket: Socket, target: Target) {
    this.socket = socket;
    this.target = target;
  }

  /** Starts connecting. `path` is that of a Unix domain socket, or null. */
  begin(path: string | null): void {
    const { socket, target } = this;
    if (path !== null) {
      this.current = [path, undefined, undefined];
      const failure = pathConnectError(path);
      if (failure === null) socket.open(program().kernel.self, portAt(path), target);
      else process.nextTick(() => this.onAttemptFailed(failure));
      return;
    }
    socket._host = target.host || 'localhost';
    resolveTarget(socket, target, (failure, addresses) => {
      if (this.isOver) return;
      this.addresses = addresses;
      if (addresses.length > 1) Object.assign(socket, { autoSelectFamilyAttemptedAddresses: this.tried });
      if (failure === null) this.next();
      else socket.destroy(failure);
    });
  }

  /** Handles the failure of the current attempt. */
  onAttemptFailed(error: Error): void {
    this.socket.emit('connectionAttemptFailed', ...this.current, error);
    this.tryNext(error);
  }

  /** Stops trying: the socket is connected or closed. */
  stop(): void {
    this.isOver = true;
    if (this.timer !== null) this.timer.callback = null;
  }

  private next(): void {
    const { socket, target, addresses, tried } = this;
    const { kernel } = program();
    const [address = '', port] = [addresses[tried.length], Number(target.port)];
    tried.push(`${address}:${port}`);
    if (isBlocked(target.blockList, address)) {
      this.tryNext(withCode(new Error(`IP(${address}) is blocked by net.BlockList`), 'ERR_IP_BLOCKED'));
      return;
    }
    const peer = nodeOf(kernel, address);
    if (peer === null) {
      this.tryNext(hostNotFound(address, port));
      return;
    }
    socket.open(peer, port, target, address);
    // The last attempt has only the system's connect timeout.
    if (tried.length < addresses.length)
      this.timer = kernel.after(this.attemptTimeoutMs * 1000, () => {
        socket.emit('connectionAttemptTimeout', ...this.current);
        this.tryNext(systemFailure('ETIMEDOUT', true, address, port));
      });
    this.current = [socket.ends?.peer.address, port, address.includes(':') ? 6 : 4];
    socket.emit('connectionAttempt', ...this.current);
  }

  private get attemptTimeoutMs(): number {
    const defaultTimeout =
      familySettings.get(program())?.attemptTimeout ?? getDefaultAutoSelectFamilyAttemptTimeout;
    return Math.max(MIN_ATTEMPT_TIMEOUT_MS, this.target.autoSelectFamilyAttemptTimeout ?? defaultTimeout());
  }

  private tryNext(error: Error): void {
    const { socket, errors } = this;
    if (this.isOver) return;
    if (this.timer !== null) this.timer.callback = null;
    errors.push(error);
    const { code } = errors[0] as NodeJS.ErrnoException;
    if (errors.length < this.addresses.length) this.next();
    else socket.destroy(errors.length === 1 ? error : Object.assign(new AggregateError(errors), { code }));
  }
}

import { MILLISECOND } from '../../../../../sim/index.ts';
import type { Kernel } from '../../../runtime/kernel.ts';
import type { Timer } from '../../../runtime/timer-queue.ts';

/** undici's default timeouts. The first covers the handshakes of both TCP and TLS, and the last each pause in a body. */
const TIMEOUTS_MS = { Connect: 10_000, Headers: 300_000, Body: 300_000 };

/** undici checks its timeouts at this interval, so a program's own timeout of the same length expires first. */
const TICK_MS = 499;

type Phase = keyof typeof TIMEOUTS_MS;

/** The timeouts of one request of `fetch`. At most one runs at a time. */
export class FetchTimeouts {
  private readonly kernel: Kernel;
  private readonly url: URL;
  private readonly onTimeout: (error: Error) => void;
  private timer: Timer | null = null;

  constructor(kernel: Kernel, url: URL, onTimeout: (error: Error) => void) {
    this.kernel = kernel;
    this.url = url;
    this.onTimeout = onTimeout;
  }

  /** Replaces the running timeout with that of a phase, or with none. */
  set(phase: Phase | null): void {
    if (this.timer !== null) this.timer.callback = null;
    if (phase === null) return;
    const delay = Math.ceil(TIMEOUTS_MS[phase] / TICK_MS) * TICK_MS * MILLISECOND;
    this.timer = this.kernel.after(delay, () => this.onTimeout(timeoutError(phase, this.url)));
  }
}

function timeoutError(phase: Phase, { protocol, hostname, port }: URL): Error {
  const address = `${hostname.replace(/^\[|\]$/g, '')}:${port || (protocol === 'https:' ? 443 : 80)}`;
  const detail =
    phase === 'Connect' ? ` (attempted address: ${address}, timeout: ${TIMEOUTS_MS[phase]}ms)` : '';
  return Object.assign(new Error(`${phase} Timeout Error${detail}`), {
    name: `${phase}TimeoutError`,
    code: `UND_ERR_${phase.toUpperCase()}_TIMEOUT`,
  });
}

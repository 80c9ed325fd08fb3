import { reasonOf, serverErrorKind } from './server-errors.ts';

/** The time after which temporary refusals count as permanent. */
const MAX_REFUSED_MS = 300_000;

/** Refusals have ended only if there was none for this long, because a full or read-only server still serves reads. */
const QUIET_MS = 5_000;

/** Follows the outcomes of all requests to a server, and reports the beginning and the end of each outage once. */
export class ServerOutage {
  /** Whether the server's temporary refusals have lasted too long to wait for their end. */
  isOverdue = false;
  private readonly shown: string;
  private readonly log: (line: string) => void;
  private state: 'none' | 'failing' | 'responding' | 'closed' = 'none';
  private limitTimer: NodeJS.Timeout | undefined;
  private quietTimer: NodeJS.Timeout | undefined;

  /** `shown` is the server's address without its password. */
  constructor(shown: string, log: (line: string) => void) {
    this.shown = shown;
    this.log = log;
  }

  /** Records a lost connection, or a temporary refusal. */
  onFailure(error: unknown): void {
    if (this.state === 'closed') return;
    const isLost = serverErrorKind(error) === 'lost';
    if (this.state === 'none')
      this.log(
        `${isLost ? 'no response' : 'a temporary refusal'} from ${this.shown} (${reasonOf(error)}): retrying`,
      );
    this.state = 'failing';
    if (isLost) {
      this.clearTimers();
      return;
    }
    this.limitTimer ??= setTimeout(() => (this.isOverdue = true), MAX_REFUSED_MS);
    clearTimeout(this.quietTimer);
    this.quietTimer = setTimeout(() => {
      this.quietTimer = undefined;
      if (this.state === 'responding') this.end();
    }, QUIET_MS);
  }

  /** Records a request that has succeeded. */
  onSuccess(): void {
    if (this.state !== 'failing') return;
    this.state = 'responding';
    if (this.quietTimer === undefined) this.end();
  }

  /** Counts the time limit of temporary refusals from the next one. */
  restartLimit(): void {
    clearTimeout(this.limitTimer);
    this.limitTimer = undefined;
    this.isOverdue = false;
  }

  /** Stops reporting. */
  close(): void {
    this.state = 'closed';
    this.clearTimers();
  }

  private end(): void {
    this.state = 'none';
    this.clearTimers();
    this.log(`${this.shown} responds again`);
  }

  private clearTimers(): void {
    this.restartLimit();
    clearTimeout(this.quietTimer);
    this.quietTimer = undefined;
  }
}

import { StartError } from '../start-error.ts';
import { loadIdentity } from './identity-files.ts';
import type { IdentityFiles, LoadedIdentity } from './identity-files.ts';
import { validityOf } from './validity.ts';
import { certificatesIn } from './pem.ts';
import type { Validity } from './validity.ts';

/** Files are read, not watched: that also sees a replaced link, and a disk of the network. */
const READ_EVERY_MS = 1_000;

const DAY_MS = 24 * 60 * 60 * 1000;

/** An expiry within this time is logged, once a day. */
const WARNING_MS = 30 * DAY_MS;

/** What a {@link WatchedIdentity} reports. */
export interface IdentityEvents {
  /** `isTrustReduced`: an authority is trusted no longer, so connections have to prove themselves again. */
  renewed(identity: LoadedIdentity, isTrustReduced: boolean): void;
  log(level: 'INFO' | 'WARNING', line: string): void;
}

/** The identity of a running controller or member, which follows its files as long as they are usable. */
export class WatchedIdentity {
  private readonly files: IdentityFiles;
  private readonly events: IdentityEvents;
  private current: LoadedIdentity;
  private validity: Validity;
  /** Why the files were refused last; null if they were not. */
  private refusal: string | null = null;
  private warnedAt = -Infinity;
  private timer: NodeJS.Timeout | undefined;
  private reading: Promise<void> = Promise.resolve();
  private isStopped = false;

  /** `loaded`: what the files had at the start. */
  constructor(files: IdentityFiles, loaded: LoadedIdentity, events: IdentityEvents) {
    this.files = files;
    this.events = events;
    this.current = loaded;
    this.validity = validityOf(loaded);
  }

  /** Seconds until the certificate in use, or its authority, expires; negative after that. */
  get secondsLeft(): number {
    return Math.floor((this.validity.to - Date.now()) / 1000);
  }

  start(): void {
    this.warnOfExpiry();
    this.readLater();
  }

  /** Reads the files at once. */
  read(): Promise<void> {
    this.reading = this.reading.then(() => this.readFiles());
    return this.reading;
  }

  stop(): void {
    this.isStopped = true;
    clearTimeout(this.timer);
  }

  private readLater(): void {
    if (this.isStopped) return;
    this.timer = setTimeout(() => {
      void this.read().then(() => {
        this.readLater();
      });
    }, READ_EVERY_MS);
  }

  private async readFiles(): Promise<void> {
    try {
      const found = await loadIdentity(this.files, this.current.role, this.current);
      if (this.isStopped) return;
      if (found !== this.current) this.renew(found);
      this.refusal = null;
    } catch (error) {
      if (this.isStopped) return;
      const { message } = error as Error;
      if (message !== this.refusal)
        this.events.log('WARNING', `the previous certificates stay in use: ${message}`);
      this.refusal = message;
    }
    this.warnOfExpiry();
  }

  /** @throws {StartError} if peers would refuse the new identity, or take it for another node */
  private renew(found: LoadedIdentity): void {
    const { cert, ca } = this.files;
    const validity = validityOf(found);
    if (found.uri !== this.current.uri)
      throw new StartError(`${cert} names ${found.uri}, not ${this.current.uri}`);
    if (this.validity.isTrusted && !validity.isTrusted)
      throw new StartError(
        `no authority in ${ca} has issued ${cert}: keep both authorities there while certificates are replaced`,
      );
    if (Date.now() < validity.from || Date.now() > validity.to)
      throw new StartError(`${cert} is only valid from ${dateOf(validity.from)} to ${dateOf(validity.to)}`);
    const trusted = new Set(certificatesIn(found.ca).map(({ fingerprint256 }) => fingerprint256));
    const isTrustReduced = certificatesIn(this.current.ca).some(
      ({ fingerprint256 }) => !trusted.has(fingerprint256),
    );
    this.events.renewed(found, isTrustReduced);
    this.current = found;
    this.validity = validity;
    this.warnedAt = -Infinity;
    this.events.log('INFO', `the certificates were reloaded: ${cert} is valid until ${dateOf(validity.to)}`);
  }

  private warnOfExpiry(): void {
    const { to } = this.validity;
    const now = Date.now();
    if (to - now > WARNING_MS || now - this.warnedAt < DAY_MS) return;
    this.warnedAt = now;
    const when = `${to < now ? 'expired' : 'expires'} at ${dateOf(to)}`;
    this.events.log(
      'WARNING',
      `the certificate of ${this.current.id}, or its authority, ${when}: renew ${this.files.cert}`,
    );
  }
}

function dateOf(milliseconds: number): string {
  return new Date(milliseconds).toISOString();
}

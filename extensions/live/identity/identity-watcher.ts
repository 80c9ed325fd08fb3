import { StartError } from '../start-error.ts';
import { loadIdentity } from './identity-files.ts';
import type { IdentityFiles, LoadedIdentity } from './identity-files.ts';
import { validityOf } from './validity.ts';
import { certificatesIn } from './pem.ts';
import type { Validity } from './validity.ts';

/**
 * The interval at which the certificate files are polled, in milliseconds. Unlike file watching, polling also
 * detects a replaced symbolic link and works on network file systems.
 */
const READ_EVERY_MS = 1_000;

const DAY_MS = 24 * 60 * 60 * 1000;

/** How long before a certificate's expiry a daily warning is logged, in milliseconds. */
const WARNING_MS = 30 * DAY_MS;

/** The callbacks of an {@link IdentityWatcher}. */
export interface IdentityEvents {
  /**
   * Called with the reloaded identity. `isTrustReduced` means that a CA is no longer trusted, so existing
   * connections must authenticate again.
   */
  onRenewed(identity: LoadedIdentity, isTrustReduced: boolean): void;
  log(level: 'INFO' | 'WARNING', line: string): void;
}

/**
 * Reloads the certificates of a running controller or member when their files change. It keeps the previous
 * ones while the files are unusable.
 */
export class IdentityWatcher {
  private readonly files: IdentityFiles;
  private readonly events: IdentityEvents;
  private current: LoadedIdentity;
  private validity: Validity;
  /** The reason why the files were last rejected, or null if they were accepted. */
  private refusal: string | null = null;
  /** The time of the last expiry warning for `current`, in milliseconds since 1970, or -Infinity. */
  private warnedAt = -Infinity;
  private timer: NodeJS.Timeout | undefined;
  /**
   * The latest read. Each waits for the one before, so a rejection of `readFiles` would end all later ones.
   */
  private reading: Promise<void> = Promise.resolve();
  private isStopped = false;

  /** Creates a watcher. `loaded` is the identity that was read from the files at startup. */
  constructor(files: IdentityFiles, loaded: LoadedIdentity, events: IdentityEvents) {
    this.files = files;
    this.events = events;
    this.current = loaded;
    this.validity = validityOf(loaded);
  }

  /**
   * The number of seconds until the current certificate or its CA expires. It is negative after the expiry.
   */
  get secondsLeft(): number {
    return Math.floor((this.validity.to - Date.now()) / 1000);
  }

  start(): void {
    this.warnOfExpiry();
    this.readLater();
  }

  /** Reloads the certificate files immediately. */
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

  /**
   * Validates a changed identity and switches to it.
   *
   * @throws {StartError} if peers would reject the new identity, or take it for another node
   */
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
    this.events.onRenewed(found, isTrustReduced);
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

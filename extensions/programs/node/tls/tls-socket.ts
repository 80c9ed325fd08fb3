import type { X509Certificate } from 'node:crypto';
import type { EventEmitter } from 'node:events';
import type { Duplex } from 'node:stream';
import type { PeerCertificate } from 'node:tls';
import { acceptedTransport } from '../../calls/observed-transport.ts';
import { program } from '../../runtime/current.ts';
import {
  withCode,
  expectBuffer,
  expectFunction,
  expectInteger,
  expectObject,
  expectString,
} from '../internal/argument-errors.ts';
import type { Handle } from '../net/socket-handle.ts';
import { Socket } from '../net/socket.ts';
import { unsupported } from '../unsupported/unsupported.ts';
import { certificateOf, withIssuers } from './certificate-chain.ts';
import { TlsChannel } from './channel.ts';
import { SIGNATURES, describeCipher } from './ciphers.ts';
import { createClientHandshake, createServerHandshake } from './create-handshake.ts';
import { sslError } from './errors.ts';
import type { NegotiatedParameters, HandshakeListener } from './negotiated-parameters.ts';
import { ResumableSession } from './resumable-session.ts';
import { keylogLines, deriveSecret } from './secrets.ts';
import { createSecureContext, toSecureContext } from './secure-context.ts';
import type { SecureContext } from './secure-context.ts';
import { parseSecureOptions } from './tls-socket-options.ts';
import type { SecureOptions } from './tls-socket-options.ts';

const MAX_UINT32 = 2 ** 32 - 1;
const MAX_HINT_BYTES = 256;
const MIN_FRAGMENT = 512;
const MAX_FRAGMENT = 16_384;

/** Events forwarded from the underlying socket. */
const FORWARDED_EVENTS = [
  'lookup',
  'connectionAttempt',
  'connectionAttemptFailed',
  'connectionAttemptTimeout',
];

/**
 * `tls.TLSSocket`. The ends authenticate each other as real ones do. The data is then sent unencrypted, since real
 * encryption would differ in each run. Members with an underscore mirror Node's, which packages use.
 */
export class TLSSocket extends Socket implements HandshakeListener {
  _tlsOptions: SecureOptions;
  _secureEstablished = false;
  /** Whether errors are emitted to the program, rather than only to the code that sets up TLS. */
  _controlReleased = false;
  _requestCert: boolean;
  _rejectUnauthorized: boolean;
  override _hadError = false;
  #hasSkippedTimeout = false;
  secureConnecting = true;
  servername: string | false | null = null;
  alpnProtocol: string | false | null = null;
  authorized = false;
  authorizationError: unknown = null;
  readonly encrypted = true;
  declare readonly server: EventEmitter | undefined;
  #context: SecureContext;
  #stream: Duplex | null = null;
  /** This socket's transport, which runs the handshake over `#stream`. Both are null until `attachTo`. */
  #channel: TlsChannel | null = null;
  /** Set by `onSecure`, and on a client already by `onServerHello`, before the handshake is complete. */
  #agreement: NegotiatedParameters | null = null;
  /** The server name that the client will request (SNI). */
  #requestedServername: string | null = null;
  readonly #session: ResumableSession = new ResumableSession(this);
  #selectedCertificate: X509Certificate | undefined;
  #hasSentHello = false;

  constructor(stream?: Duplex | null, given: SecureOptions = {}) {
    const { highWaterMark, signal, onread, isServer } = given;
    const { options, context } = parseSecureOptions(given);
    super({
      allowHalfOpen: stream?.allowHalfOpen ?? options.allowHalfOpen ?? false,
      ...(highWaterMark !== undefined && { highWaterMark }),
      ...(signal !== undefined && { signal }),
      ...(!stream && { onread }),
    });
    this._tlsOptions = options;
    this._handle = this.newHandle();
    this.#context = context;
    this.server = options.server;
    this._requestCert = isServer !== true || Boolean(options.requestCert);
    this._rejectUnauthorized = Boolean(options.rejectUnauthorized);
    this.on('error', this.unboundMethod('_tlsError'));
    if (isServer !== true && Boolean(options.session)) this.setSession(options.session);
    if (Boolean(options.pskCallback)) expectFunction('pskCallback', options.pskCallback);
    if (options.pauseOnConnect === true) this.pause();
    if (stream !== undefined && stream !== null) this.attachTo(stream);
    if (stream instanceof Socket) this.followConnect(stream);
    const { handshakeTimeout = 0, pskIdentityHint } = options;
    if (isServer === true && Boolean(pskIdentityHint)) this.expectHint(pskIdentityHint);
    if (handshakeTimeout > 0) this.setTimeout(handshakeTimeout, this.unboundMethod('_handleTimeout'));
  }

  override get pending(): boolean {
    return this._handle === null || this.connecting;
  }

  /**
   * Returns one of the socket's methods without binding it, so that the same function can be added as an
   * event listener and removed later.
   */
  private unboundMethod(name: '_handleTimeout' | '_tlsError' | 'renegotiate'): () => void {
    return Reflect.get(this, name) as () => void;
  }

  protected override newHandle(): Handle {
    return Object.assign(super.newHandle(), {
      verifyError: () => this.verifyError,
      getServername: () => this.#agreement?.servername ?? this.#requestedServername ?? false,
    });
  }

  /** The socket's handle, under the internal name that some packages read. */
  get ssl(): object | null {
    return this._handle;
  }

  override connect(...given: unknown[]): this {
    const socket = new Socket();
    const listener = given.find((value) => typeof value === 'function');
    if (listener !== undefined) this.once('connect', listener as () => void);
    for (const event of FORWARDED_EVENTS)
      socket.on(event, (...values: unknown[]) => this.emit(event, ...values));
    socket.connect(...given.filter((value) => typeof value !== 'function'));
    this.connecting = true;
    this._host = socket._host;
    this.attachTo(socket);
    socket.once('connect', () => {
      this.ends = socket.ends;
      this.connected();
    });
    return this;
  }

  /**
   * Makes this TLS socket take over the addresses of `socket`, and emit `connect`, when `socket` connects. It
   * is used when the program supplies a TCP socket and connects that itself.
   */
  private followConnect(socket: Socket): void {
    this.connecting = socket.pending;
    socket.once('connect', () => {
      this.ends = socket.ends;
      this.connecting = false;
      this.emit('connect');
    });
  }

  private expectHint(hint: unknown): void {
    expectString('options.pskIdentityHint', hint);
    if (Buffer.byteLength(hint) > MAX_HINT_BYTES)
      this.onHandshakeError(
        withCode(new Error('Failed to set PSK identity hint'), 'ERR_TLS_PSK_SET_IDENTIY_HINT_FAILED'),
      );
  }

  /** Sends the client hello as soon as the socket is connected. */
  _start(): void {
    if (this.connecting) this.once('connect', () => this.sendClientHello());
    else this.sendClientHello();
  }

  private sendClientHello(): void {
    const { _tlsOptions: options } = this;
    const channel = this.#channel;
    if (channel === null || this.#hasSentHello || this.destroyed || options.isServer === true) return;
    this.#hasSentHello = true;
    const client = createClientHandshake(this, this.#context, this.#requestedServername, this.#session.offer);
    client.sendClientHello(channel);
    channel.begin(client);
  }

  onServerHello(agreement: NegotiatedParameters): void {
    this.#agreement = agreement;
  }

  onSecure(agreement: NegotiatedParameters): void {
    const { _tlsOptions: options } = this;
    this.#agreement = agreement;
    if (!agreement.isContinued) this.#session.onFullHandshake();
    if (this.listenerCount('keylog') > 0)
      for (const line of keylogLines(agreement.text, agreement.version)) this.emit('keylog', line);
    if (options.requestOCSP === true) this.emit('OCSPResponse', agreement.status);
    this._finishInit();
  }

  _finishInit(): void {
    const { _tlsOptions: options } = this;
    const agreement = this.#agreement;
    if (this._handle === null || agreement === null) return;
    this.alpnProtocol = agreement.protocol;
    this.servername ??= agreement.servername;
    this._secureEstablished = true;
    if ((options.handshakeTimeout ?? 0) > 0) this.setTimeout(0, this.unboundMethod('_handleTimeout'));
    this.emit('secure');
  }

  onOwnCertificate(certificate: X509Certificate): void {
    this.#selectedCertificate = certificate;
  }

  onServerName(servername: string): void {
    this.servername = servername;
  }

  onTickets(tickets: readonly string[]): void {
    this.#session.onTickets(tickets);
  }

  /** Sets the host that the client wants to reach, to which its sessions belong. */
  expectHost(host: string): void {
    this.#session.host = host;
  }

  /** Marks the peer as verified, and emits any `session` event that was held back. */
  markVerified(): void {
    this.#session.onVerified();
  }

  onHandshakeError(error?: Error): void {
    if (this._hadError) return;
    this._hadError = true;
    if (this._secureEstablished && error !== undefined) this._emitTLSError(error);
    else this.destroy(error);
  }

  /** The peer's certificate verification error, if any. */
  get verifyError(): Error | null {
    return this.#agreement?.problem ?? null;
  }

  /** Whether the server identity check is skipped: for Lockstep's certificate, or a resumed session. */
  get skipsIdentityCheck(): boolean {
    return this.#agreement?.isProvided === true || this.isSessionReused() === true;
  }

  _handleTimeout(): void {
    this._emitTLSError(withCode(new Error('TLS handshake timeout'), 'ERR_TLS_HANDSHAKE_TIMEOUT'));
  }

  _emitTLSError(error: Error): void {
    const releasedError = this._tlsError(error);
    if (releasedError !== null) this.emit('error', releasedError);
  }

  _tlsError(error: Error): Error | null {
    this.emit('_tlsError', error);
    return this._controlReleased ? error : null;
  }

  _releaseControl(): boolean {
    if (this._controlReleased) return false;
    this._controlReleased = true;
    this.removeListener('error', this.unboundMethod('_tlsError'));
    return true;
  }

  setServername(name: unknown): void {
    expectString('name', name);
    if (this._tlsOptions.isServer === true)
      throw withCode(new Error('Cannot issue SNI from a TLS server-side socket'), 'ERR_TLS_SNI_FROM_SERVER');
    this.#requestedServername = name;
  }

  setSession(given: unknown): void {
    this.#session.set(given);
  }

  setKeyCert(given: unknown): void {
    if (this._handle !== null) this.#context = toSecureContext(given) ?? createSecureContext(given as object);
  }

  /** Fails as in Node on TLS 1.3, which has no renegotiation; unsupported on older versions. */
  renegotiate(options: unknown, done?: unknown): boolean | undefined {
    expectObject('options', options);
    if (done !== undefined) expectFunction('callback', done);
    if (this.destroyed) return undefined;
    if (this.#agreement?.version !== 'TLSv1.3')
      unsupported('tls.TLSSocket.renegotiate', 'Open another connection.', this.unboundMethod('renegotiate'));
    if (done !== undefined) process.nextTick(done, sslError('wrong ssl version'));
    return false;
  }

  disableRenegotiation(): void {}

  /** A no-op: there is nothing to free. */
  _destroySSL(): void {}

  getPeerCertificate(isDetailed = false): PeerCertificate | object | null {
    if (this._handle === null) return null;
    const [own, ...issuers] = this.#agreement?.certificates ?? [];
    if (own === undefined) return {};
    if (!isDetailed) return own.toLegacyObject();
    return certificateOf(own, withIssuers([own, ...issuers], this.#context.trusted).slice(1));
  }

  getPeerX509Certificate(): X509Certificate | undefined {
    return this._handle === null ? undefined : this.#agreement?.certificates[0];
  }

  getCertificate(): PeerCertificate | object | null {
    return this._handle === null ? null : (this.getX509Certificate()?.toLegacyObject() ?? {});
  }

  getX509Certificate(): X509Certificate | undefined {
    return this._handle === null ? undefined : (this.#selectedCertificate ?? this.#context.certificates[0]);
  }

  getProtocol(): string | null {
    return this._handle === null ? null : (this.#agreement?.version ?? 'TLSv1.3');
  }

  getCipher(): object | null | undefined {
    if (this._handle === null) return null;
    return this.#agreement === null ? undefined : describeCipher(this.#agreement.cipher);
  }

  getSharedSigalgs(): readonly string[] | null {
    if (this._handle === null) return null;
    return this._tlsOptions.isServer === true && this.#agreement !== null ? [...SIGNATURES] : [];
  }

  getEphemeralKeyInfo(): object | null {
    if (this._handle === null || this._tlsOptions.isServer === true) return null;
    return { ...this.#agreement?.keyExchange };
  }

  getFinished(): Buffer | null | undefined {
    return this.secret(this._tlsOptions.isServer === true ? 'server finished' : 'client finished');
  }

  getPeerFinished(): Buffer | null | undefined {
    return this.secret(this._tlsOptions.isServer === true ? 'client finished' : 'server finished');
  }

  getSession(): Buffer | null | undefined {
    return this._handle === null ? null : (this.#session.data ?? this.secret('session'));
  }

  getTLSTicket(): Buffer | null | undefined {
    return this._handle === null ? null : this.#session.ticket;
  }

  isSessionReused(): boolean | null {
    return this._handle === null ? null : (this.#agreement?.isContinued ?? false);
  }

  enableTrace(): null | undefined {
    return this._handle === null ? null : undefined;
  }

  private secret(label: string): Buffer | null | undefined {
    const agreement = this.#agreement;
    if (this._handle === null) return null;
    if (agreement === null) return undefined;
    const digestBytes = agreement.cipher.endsWith('384') ? 48 : 32;
    return deriveSecret(agreement.text, label, agreement.version === 'TLSv1.3' ? digestBytes : 12);
  }

  exportKeyingMaterial(length: unknown, label: unknown, context?: Uint8Array): Buffer {
    expectInteger('length', length, 1, MAX_UINT32);
    expectString('label', label);
    if (context !== undefined) expectBuffer('context', context);
    if (this.#agreement === null || !this._secureEstablished)
      throw withCode(
        new Error('TLS socket connection must be securely established'),
        'ERR_TLS_INVALID_STATE',
      );
    const text = context === undefined ? undefined : Buffer.from(context).toString('latin1');
    return deriveSecret(this.#agreement.text, label, length, text);
  }

  setMaxSendFragment(size: unknown): boolean {
    expectInteger('size', size, -(2 ** 31), 2 ** 31 - 1);
    return size >= MIN_FRAGMENT && size <= MAX_FRAGMENT;
  }

  override _write(...given: Parameters<Socket['_write']>): void {
    if (!this.connecting) this.sendClientHello();
    super._write(...given);
  }

  /** Node's first check mistakes a write that waits for the handshake for progress, so such a timeout takes twice as long. */
  override _onTimeout(): void {
    const isWriteWaiting = !this.connecting && !this._secureEstablished && this.bytesWritten > 0;
    if (!isWriteWaiting || this.#hasSkippedTimeout) return super._onTimeout();
    this.#hasSkippedTimeout = true;
    this._unrefTimer();
  }

  override _destroy(...given: Parameters<Socket['_destroy']>): void {
    const { ends, _handle, _hadError } = this;
    super._destroy(...given);
    // Listeners for a handshake error can still read the socket's addresses and handle.
    if (!_hadError || this._secureEstablished) return;
    this.ends = ends;
    this._handle = _handle;
    queueMicrotask(() => {
      this.ends = null;
      this._handle = null;
    });
  }

  override ref(): this {
    if (this.#stream instanceof Socket) this.#stream.ref();
    return super.ref();
  }

  override unref(): this {
    if (this.#stream instanceof Socket) this.#stream.unref();
    return super.unref();
  }

  private attachTo(stream: Duplex): void {
    this.#stream = stream;
    if (stream instanceof Socket) {
      this.ends = stream.ends;
      this._parent = stream;
    }
    // Some packages read the class of the underlying stream from these.
    Object.assign(this._handle ?? {}, {
      _parentWrap: stream,
      _parent: Reflect.get(stream, '_handle') as unknown,
    });
    this.#channel = new TlsChannel(stream, (error) => {
      if (error !== undefined && !(stream instanceof Socket)) this._emitTLSError(error);
      else this.destroy(error);
    });
    const transport =
      this._tlsOptions.isServer === true
        ? acceptedTransport(program(), this.#channel, stream)
        : this.#channel;
    this.connection = transport;
    transport.use(this);
    if (this._tlsOptions.isServer === true) this.#channel.begin(createServerHandshake(this, this.#context));
  }
}

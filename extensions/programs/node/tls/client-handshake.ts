import type { X509Certificate } from 'node:crypto';
import { program } from '../../runtime/current.ts';
import type { NegotiatedParameters, HandshakeListener } from './negotiated-parameters.ts';
import { TRUST_HINT } from './authorities.ts';
import { chainError, chainProblem, parseCertificate } from './certificate-chain.ts';
import type { ChainProblem } from './certificate-chain.ts';
import type { TlsChannel, Negotiator } from './channel.ts';
import { sslError, writeError } from './errors.ts';
import type { Handshake, PskProof } from './handshake.ts';
import { PROVIDED_CERTIFICATE } from './provided-certificate.ts';
import type { ClientSession } from './resumable-session.ts';
import { MAX_VERSION_INDEX, chainToSend } from './secure-context.ts';
import type { SecureContext } from './secure-context.ts';

type ServerHello = Handshake & { readonly kind: 'server-hello' };

/** The client's handshake options. */
export interface ClientOptions {
  /** The SNI name; null for none. */
  readonly servername: string | null;
  readonly protocols: readonly string[];
  /** The session to resume. */
  readonly session: ClientSession | null;
  readonly wantsStatus: boolean;
  /** Returns the pre-shared key (PSK); null if there is none, or the callback failed. */
  readonly sharedKey: ((hint: string | null) => PskProof | null) | null;
}

/** The client's part of a handshake. */
export class ClientHandshake implements Negotiator {
  private readonly end: HandshakeListener;
  private readonly context: SecureContext;
  private readonly options: ClientOptions;
  /** The negotiated parameters, kept until the server's Finished message. */
  private negotiated: NegotiatedParameters | null = null;

  constructor(end: HandshakeListener, context: SecureContext, options: ClientOptions) {
    this.end = end;
    this.context = context;
    this.options = options;
  }

  sendClientHello(channel: TlsChannel): void {
    const { servername, protocols, session, wantsStatus, sharedKey } = this.options;
    const { versions, ciphers, curves } = this.context;
    const ticket = session?.ticket ?? null;
    const shared = versions[1] === MAX_VERSION_INDEX && sharedKey !== null ? sharedKey(null) : null;
    if (this.end.destroyed) return;
    if (versions[0] > versions[1]) {
      this.end.onHandshakeError(sslError('no protocols available'));
      return;
    }
    const wants = { servername, protocols, ticket, wantsStatus, shared };
    channel.send({ kind: 'client-hello', versions, ciphers, curves, ...wants });
  }

  receive(message: Handshake, channel: TlsChannel): void {
    if (message.kind === 'server-hello') {
      const negotiated = this.negotiatedFrom(message);
      const shared = message.wantsShared ? (this.options.sharedKey?.(message.hint) ?? null) : null;
      if (this.end.destroyed) return;
      if (message.wantsShared && shared === null) {
        channel.send({ kind: 'alert', alert: 'ssl/tls alert handshake failure' });
        this.end.onHandshakeError(sslError('psk identity not found'));
        return;
      }
      const certificates = message.wantsCertificate ? chainToSend(this.context) : [];
      const sendFinished = (): void => channel.send({ kind: 'client-finished', certificates, shared });
      this.negotiated = negotiated;
      // In TLS 1.3 the client's handshake is complete here. A server rejects a client certificate only later.
      if (message.version === 'TLSv1.3') this.secure(negotiated, channel, sendFinished);
      else {
        this.end.onServerHello?.(negotiated);
        if (!this.end.destroyed) sendFinished();
      }
    } else if (message.kind === 'server-finished') {
      channel.open();
      this.end.onTickets?.(message.tickets);
      if (this.negotiated === null || this.negotiated.version === 'TLSv1.3') return;
      this.secure(this.negotiated, channel, () => {});
    } else if (message.kind === 'alert') {
      this.end.onHandshakeError(
        channel.hasPendingWrite ? writeError(message.alert) : sslError(message.alert),
      );
    }
  }

  handleNonTlsData(_data: Buffer, channel: TlsChannel): void {
    const reason = 'wrong version number';
    this.end.onHandshakeError(channel.hasPendingWrite ? writeError(reason) : sslError(reason));
  }

  /**
   * Completes the handshake on the client. If the client rejects the server at this point, the server only
   * sees the connection close.
   */
  private secure(negotiated: NegotiatedParameters, channel: TlsChannel, sendFinished: () => void): void {
    channel.deferFinished(sendFinished);
    this.end.onSecure(negotiated);
    if (!this.end.destroyed) channel.secure();
  }

  private negotiatedFrom(hello: ServerHello): NegotiatedParameters {
    const { version, cipher, keyExchange, isContinued, text, protocol, status, wantsShared } = hello;
    const certificates = hello.certificates.map(parseCertificate);
    const isProvided = hello.certificates[0] === PROVIDED_CERTIFICATE;
    const problem = isProvided || wantsShared ? null : this.problemOf(certificates, isContinued);
    const hint = problem !== null && this.context.trusted.length === 0 ? TRUST_HINT : '';
    return {
      version,
      cipher,
      keyExchange,
      isContinued,
      text,
      certificates,
      isProvided,
      servername: this.options.servername ?? false,
      protocol: protocol ?? false,
      status: status === null ? null : Buffer.from(status, 'base64'),
      problem: problem === null ? null : chainError(problem, hint),
    };
  }

  private problemOf([own, ...issuers]: readonly X509Certificate[], isResumed: boolean): ChainProblem | null {
    if (isResumed) return this.options.session?.problem ?? null;
    if (own === undefined) return 'UNABLE_TO_GET_ISSUER_CERT';
    return chainProblem([own, ...issuers], this.context, 'server', program().kernel.milliseconds);
  }
}

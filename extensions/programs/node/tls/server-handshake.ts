import type { X509Certificate } from 'node:crypto';
import type { SecureVersion } from 'node:tls';
import { program } from '../../runtime/current.ts';
import type { HandshakeListener } from './negotiated-parameters.ts';
import { chainError, chainProblem, parseCertificate } from './certificate-chain.ts';
import type { TlsChannel, Negotiator } from './channel.ts';
import { commonCipher, supportsKeyType } from './ciphers.ts';
import { sslError } from './errors.ts';
import type { Reason } from './errors.ts';
import type { Alert, Handshake, PskProof } from './handshake.ts';
import { commonCurve } from './key-exchange.ts';
import type { KeyExchange } from './key-exchange.ts';
import { authorizesAnonymousSessions } from './resumption-rules.ts';
import { proofOf, deriveSecret, newNonce } from './secrets.ts';
import { MAX_VERSION_INDEX, commonVersion, chainToSend } from './secure-context.ts';
import type { SecureContext } from './secure-context.ts';
import { newTicket, resumedClient } from './tickets.ts';
import type { TicketScope, VerifiedClient } from './tickets.ts';

type ClientHello = Handshake & { readonly kind: 'client-hello' };

/** The server's handshake options. */
export interface ServerOptions {
  /** The session ticket keys, 48 bytes; null to issue no tickets. */
  readonly ticketKeys: Buffer | null;
  readonly requestCert: boolean;
  readonly rejectUnauthorized: boolean;
  /** The PSK identity hint; null for none. */
  readonly hint: string | null;
  /** Finds the context for the requested server name (SNI). */
  findContext(servername: string, found: (context: SecureContext | null) => void): void;
  /** Selects the ALPN protocol. Null for none; undefined if there is no common one. */
  chooseProtocol(offered: readonly string[], servername: string | false): string | null | undefined;
  /** Finds the OCSP response to staple. */
  findStatus(context: SecureContext, found: (status: Buffer | null) => void): void;
  /** The program's session store; null for none. */
  readonly sessions: {
    save(id: Buffer, session: Buffer, kept: () => void): void;
    find(id: Buffer, found: (session: Buffer | null) => void): void;
  } | null;
  /**
   * Looks up a client's pre-shared key by identity, and returns null for an unknown one. The field itself is
   * null if the server does not use PSK.
   */
  readonly keyOf: ((identity: string) => Uint8Array | null) | null;
}

/** The parameters negotiated by the time the server waits for the client's Finished message. */
interface Negotiated {
  readonly version: SecureVersion;
  readonly cipher: string;
  readonly keyExchange: KeyExchange | null;
  readonly isContinued: boolean;
  readonly text: string;
  readonly protocol: string | null;
  readonly servername: string | null;
  readonly wantsShared: boolean;
  /** Whether a pre-shared key is used, so that no certificates are sent. */
  readonly isAnonymous: boolean;
}

/** The cipher that is used with a pre-shared key before TLS 1.3. */
const PSK_CIPHER = 'ECDHE-PSK-CHACHA20-POLY1305';
const PSK_CIPHER_TLS13 = 'TLS_CHACHA20_POLY1305_SHA256';

/** The session id for a ticket. */
const idOf = (ticket: string): Buffer => deriveSecret(ticket, 'session id', 32);

/** A certificate chain, leaf first. */
type Chain = readonly X509Certificate[];

const keyTypeOf = ([own]: Chain): string | undefined => own?.publicKey.asymmetricKeyType;
const isRsa = (chain: Chain): boolean => keyTypeOf(chain)?.startsWith('rsa') === true;

const chainsOf = ({ certificates, alternateChains }: SecureContext): readonly Chain[] =>
  [certificates, ...alternateChains].filter((chain) => chain.length > 0);

/** A handshake failure: the server's own error, and the alert sent to the client. */
type HandshakeFailure = readonly [reason: Reason, alert: Alert];

/** The server's part of a handshake. */
export class ServerHandshake implements Negotiator {
  private readonly end: HandshakeListener;
  private readonly options: ServerOptions;
  private context: SecureContext;
  /** The available certificate chains, one per key type. */
  private chains: readonly Chain[];
  private negotiated: Negotiated | null = null;
  /** The client of the session that is resumed; null in a full handshake. */
  private resumed: VerifiedClient | null = null;

  constructor(end: HandshakeListener, context: SecureContext, options: ServerOptions) {
    this.end = end;
    this.context = context;
    this.chains = chainsOf(context);
    this.options = options;
  }

  receive(message: Handshake, channel: TlsChannel): void {
    if (message.kind === 'client-hello') {
      // A socket has the name even if no version is agreed.
      if (message.servername !== null) this.end.onServerName?.(message.servername);
      const version = commonVersion(message.versions, this.context.versions);
      if (version === null)
        this.failWithAlert(['unsupported protocol', 'tlsv1 alert protocol version'], channel);
      else
        this.lookUpSession(message, version, (hello) =>
          this.selectContext(hello, () => this.sendServerHello(hello, version, channel)),
        );
    } else if (message.kind === 'client-finished' && this.negotiated !== null) {
      this.finish(
        this.negotiated,
        this.resumed ?? this.verify(message.certificates),
        message.shared,
        channel,
      );
    } else if (message.kind === 'alert') {
      this.end.onHandshakeError(sslError(message.alert));
    }
  }

  handleNonTlsData(data: Buffer): void {
    const isRequest = /^[A-Z]{3,7} /.test(data.toString('latin1', 0, 8));
    this.end.onHandshakeError(sslError(isRequest ? 'http request' : 'wrong version number'));
  }

  /**
   * Looks up the session to resume. Without tickets, only sessions in the program's store resume; it is queried for
   * any id that a client sends.
   */
  private lookUpSession(
    hello: ClientHello,
    version: SecureVersion,
    resume: (hello: ClientHello) => void,
  ): void {
    const { ticket, versions } = hello;
    const { sessions } = this.options;
    const isTicket = ticket !== null && version !== 'TLSv1.3' && this.context.hasTickets;
    const onSession = (session: Buffer | null): void => {
      const isKnown = this.context.hasTickets || session?.toString('base64') === ticket;
      resume(isKnown ? hello : { ...hello, ticket: null });
    };
    if (sessions === null || isTicket || (ticket === null && versions[1] < MAX_VERSION_INDEX))
      onSession(null);
    else sessions.find(idOf(ticket ?? newNonce()), onSession);
  }

  /** Saves new sessions in the program's store, then calls `resume`. */
  private save(tickets: readonly string[], version: SecureVersion, resume: () => void): void {
    const { sessions } = this.options;
    const [first, ...others] = tickets;
    if (sessions === null || first === undefined || (version !== 'TLSv1.3' && this.context.hasTickets))
      resume();
    else sessions.save(idOf(first), Buffer.from(first, 'base64'), () => this.save(others, version, resume));
  }

  /** Selects the context for the requested server name (SNI). */
  private selectContext({ servername }: ClientHello, chosen: () => void): void {
    if (servername === null) {
      chosen();
      return;
    }
    this.end.onServerName?.(servername);
    this.options.findContext(servername, (context) => {
      if (context !== null) this.switchContext(context);
      chosen();
    });
  }

  /**
   * Continues the handshake with the secure context that was selected for the client's server name. If
   * that context has certificates, they replace those of the server.
   */
  private switchContext(context: SecureContext): void {
    const found = chainsOf(context);
    if (found.length > 0) this.chains = found;
    this.context = context;
  }

  private sendServerHello(hello: ClientHello, version: SecureVersion, channel: TlsChannel): void {
    const { servername, shared, wantsStatus } = hello;
    const { context, options } = this;
    const isBeforeTls13 = version !== 'TLSv1.3';
    // Before TLS 1.3, the PSK is requested later.
    const hasPskOffer = shared !== null && options.keyOf !== null && !isBeforeTls13;
    const key = hasPskOffer ? options.keyOf(shared.identity) : null;
    if (this.end.destroyed) return;
    // The client proves that it knows the pre-shared key by sending the key's hash.
    const isProven = shared !== null && key !== null && proofOf(key) === shared.proof;
    if (key !== null && !isProven) {
      this.failWithAlert(['binder does not verify', 'tlsv1 alert decrypt error'], channel);
      return;
    }
    const wantsShared = isBeforeTls13 && options.keyOf !== null && this.chains.length === 0;
    // Clients prefer EC keys to RSA.
    const chains = this.chains.toSorted((one, other) => Number(isRsa(one)) - Number(isRsa(other)));
    const isAnonymous = isProven || wantsShared;
    const keyTypes = chains.map(keyTypeOf);
    const chosen = this.chooseCipher(version, hello, keyTypes, isAnonymous);
    if (!('cipher' in chosen)) {
      this.failWithAlert(chosen, channel);
      return;
    }
    const protocol =
      hello.protocols.length === 0 ? null : options.chooseProtocol(hello.protocols, servername ?? false);
    if (this.end.destroyed) return;
    if (protocol === undefined) {
      this.failWithAlert(['no application protocol', 'tlsv1 alert no application protocol'], channel);
      return;
    }
    const own = chains[keyTypes.findIndex((each) => supportsKeyType(chosen.cipher, each))];
    if (own?.[0] !== undefined) this.end.onOwnCertificate?.(own[0]);
    const scope = this.ticketScope(version, servername);
    if (hello.ticket !== null && scope !== null) this.resumed = resumedClient(hello.ticket, scope);
    const hasCertificates = !isAnonymous && this.resumed === null;
    const negotiated = {
      version,
      protocol,
      servername,
      ...chosen,
      wantsShared,
      isAnonymous,
      isContinued: this.resumed !== null || isProven,
      text: newNonce(),
    };
    const send = (status: Buffer | null): void => {
      if (this.end.destroyed) return;
      this.negotiated = negotiated;
      channel.send({
        kind: 'server-hello',
        ...negotiated,
        certificates: hasCertificates ? chainToSend(context, own) : [],
        wantsCertificate: options.requestCert && hasCertificates,
        status: status?.toString('base64') ?? null,
        hint: options.hint,
      });
    };
    if (wantsStatus) options.findStatus(context, send);
    else send(null);
  }

  private failWithAlert([reason, alert]: HandshakeFailure, channel: TlsChannel): void {
    channel.send({ kind: 'alert', alert });
    this.end.onHandshakeError(sslError(reason));
  }

  private chooseCipher(
    version: SecureVersion,
    { ciphers, curves }: ClientHello,
    keyTypes: readonly (string | undefined)[],
    isAnonymous: boolean,
  ): { readonly cipher: string; readonly keyExchange: KeyExchange | null } | HandshakeFailure {
    const { context } = this;
    const isTls13 = version === 'TLSv1.3';
    const alert = 'ssl/tls alert handshake failure';
    if (this.chains.length === 0 && !isAnonymous)
      return [isTls13 ? 'no suitable signature algorithm' : 'no shared cipher', alert];
    const curve = commonCurve(context.curves, curves);
    if (isAnonymous) return { cipher: isTls13 ? PSK_CIPHER_TLS13 : PSK_CIPHER, keyExchange: curve };
    if (isTls13 && curve === null) return ['no suitable key share', alert];
    const cipher = commonCipher(version, context, ciphers, keyTypes, curve !== null);
    if (cipher === null) return ['no shared cipher', alert];
    const isDhe = cipher.startsWith('DHE-');
    const isExchanged = isTls13 || /^(?:EC)?DHE-/.test(cipher);
    const keyExchange = isDhe ? ({ type: 'DH', size: context.primeBits } as const) : curve;
    return { cipher, keyExchange: isExchanged ? keyExchange : null };
  }

  private finish(
    negotiated: Negotiated,
    client: VerifiedClient,
    shared: PskProof | null,
    channel: TlsChannel,
  ): void {
    const { requestCert, rejectUnauthorized, keyOf } = this.options;
    const isTls13 = negotiated.version === 'TLSv1.3';
    if (negotiated.wantsShared) {
      const key = shared === null ? null : (keyOf?.(shared.identity) ?? null);
      if (this.end.destroyed) return;
      if (key === null) {
        this.failWithAlert(['psk identity not found', 'tlsv1 alert unknown psk identity'], channel);
        return;
      }
      if (proofOf(key) !== shared?.proof) {
        this.failWithAlert(['decryption failed or bad record mac', 'ssl/tls alert bad record mac'], channel);
        return;
      }
    }
    const isChecked = requestCert && !negotiated.isAnonymous;
    const isResumed = this.resumed !== null;
    const hasNoCertificate = client.certificates.length === 0;
    if (isChecked && rejectUnauthorized && hasNoCertificate && !isResumed) {
      const alert = isTls13 ? 'tlsv13 alert certificate required' : 'ssl/tls alert handshake failure';
      this.failWithAlert(['peer did not return a certificate', alert], channel);
      return;
    }
    const isExcused = isResumed && isTls13 && hasNoCertificate && authorizesAnonymousSessions();
    const problem = isChecked && !isExcused ? client.problem : null;
    const tickets = this.newTickets(negotiated, client);
    const secure = (): void => {
      channel.open();
      channel.deferFinished(() => channel.send({ kind: 'server-finished', tickets }));
      this.end.onSecure({
        ...negotiated,
        protocol: negotiated.protocol ?? false,
        servername: negotiated.servername ?? false,
        certificates: client.certificates.map(parseCertificate),
        problem: problem === null ? null : chainError(problem),
        status: null,
      });
      // A rejected client only sees the connection close.
      if (!this.end.destroyed) channel.secure();
    };
    // In TLS 1.3, the client may already have sent data.
    if (isTls13) secure();
    this.save(tickets, negotiated.version, isTls13 ? () => {} : secure);
  }

  /** Issues as many session tickets as OpenSSL does. */
  private newTickets(
    { version, servername, isContinued }: Negotiated,
    client: VerifiedClient,
  ): readonly string[] {
    const scope = this.ticketScope(version, servername);
    if (scope === null || isContinued) return [];
    const length = version === 'TLSv1.3' ? 2 : 1;
    return Array.from({ length }, () => newTicket(scope, this.context.sessionTimeout, client));
  }

  /** Returns null if the server issues no tickets. */
  private ticketScope(version: SecureVersion, servername: string | null): TicketScope | null {
    const { ticketKeys: keys } = this.options;
    return keys === null
      ? null
      : { keys, sessionIdContext: this.context.sessionIdContext, version, servername };
  }

  private verify(certificates: readonly string[]): VerifiedClient {
    const [own, ...issuers] = certificates.map(parseCertificate);
    if (own === undefined) return { certificates, problem: 'UNABLE_TO_GET_ISSUER_CERT' };
    const now = program().kernel.milliseconds;
    return { certificates, problem: chainProblem([own, ...issuers], this.context, 'client', now) };
  }
}

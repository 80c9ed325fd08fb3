import { constants } from 'node:crypto';
import type { X509Certificate } from 'node:crypto';
import tls from 'node:tls';
import type { SecureContextOptions, SecureVersion } from 'node:tls';
import { invalidType } from '../internal/argument-errors.ts';
import { unsupported } from '../unsupported/unsupported.ts';
import { machineAuthorities } from './authorities.ts';
import { parsePemCertificates, parseCertificate, withIssuers } from './certificate-chain.ts';
import { parseCipherList } from './ciphers.ts';
import { defaults } from './defaults.ts';
import { bitsOfPrime, parseCurveList } from './key-exchange.ts';
import { parseRevocationLists } from './revocation.ts';
import type { RevocationList } from './revocation.ts';
import { refuseOptions } from '../api/refused-options.ts';

/** The supported TLS versions, from oldest to newest. */
const VERSIONS = ['TLSv1', 'TLSv1.1', 'TLSv1.2', 'TLSv1.3'] as const satisfies readonly SecureVersion[];

/** The index of the newest version. */
export const MAX_VERSION_INDEX = VERSIONS.length - 1;

/** The `secureOptions` flag that disables each version. */
const VERSION_DISABLE_FLAGS = [
  constants.SSL_OP_NO_TLSv1,
  constants.SSL_OP_NO_TLSv1_1,
  constants.SSL_OP_NO_TLSv1_2,
  constants.SSL_OP_NO_TLSv1_3,
];

/** The default time for which a TLS session can be resumed, in seconds. */
const SESSION_TIMEOUT = 7200;

/** Options that would load an OpenSSL engine of the real machine, with their hints. */
const ENGINES: Readonly<Record<string, string>> = {
  clientCertEngine: 'Give the certificate as text: cert.',
  privateKeyIdentifier: 'Give the key as text: key.',
};

/** Node's native context, which programs can access as `context`. */
interface Native {
  getCertificate(): Buffer | null;
  getIssuer(): Buffer | null;
  addCACert(certificate: unknown): void;
}

const byNative = new WeakMap<object, SecureContext>();

/** `tls.SecureContext`: an endpoint's certificates, trusted CAs and protocol settings. */
export class SecureContext {
  /** The endpoint's certificate chain, leaf first. */
  readonly certificates: readonly X509Certificate[];
  /** Chains for other key types: the cipher decides which is sent. */
  readonly alternateChains: readonly (readonly X509Certificate[])[];
  /** The trusted CAs; null for the machine's defaults. */
  authorities: readonly X509Certificate[] | null;
  readonly revocations: readonly RevocationList[];
  /** Whether stateless session tickets are enabled. */
  readonly hasTickets: boolean;
  /** The min and max version, as indexes into `VERSIONS`. */
  readonly versions: readonly [oldest: number, newest: number];
  /** The enabled ciphers; null for all. */
  readonly ciphers: readonly string[] | null;
  /** The `honorCipherOrder` option. */
  readonly honorsCipherOrder: boolean;
  /** The ECDH curves; null for all. */
  readonly curves: readonly string[] | null;
  /** Bits of the DHE prime; 0 disables DHE. */
  readonly primeBits: number;
  /** Seconds for which a session can be resumed. */
  readonly sessionTimeout: number;
  /** A server resumes only sessions that began with the same value. It is empty by default. */
  readonly sessionIdContext: string;
  private readonly options: SecureContextOptions;
  private native: Native | null;

  /** @param nativeContext Node's own context for these options */
  constructor(options: SecureContextOptions = {}, nativeContext: Native | null = null) {
    const { ca, cert, ciphers, ecdhCurve, pfx, sessionTimeout } = options;
    this.options = options;
    refuseOptions('tls', options);
    for (const [name, hint] of Object.entries(ENGINES))
      if (typeof Reflect.get(options, name) === 'string' && hasEngine(options))
        unsupported(`the option ${name} of tls`, hint, createSecureContext);
    // Node's context validates the options. Creating one is slow, so it is skipped where possible.
    const isChecked =
      nativeContext !== null || !Object.keys(options).some((name) => needsNativeValidation(options, name));
    this.native = isChecked ? nativeContext : createNativeContext(options);
    for (const each of [ca].flat())
      if (Boolean(ca) && typeof each !== 'string' && !ArrayBuffer.isView(each))
        throw invalidType(
          'options.ca',
          'of type string or an instance of Buffer, TypedArray, or DataView',
          each,
        );
    const given: readonly unknown[] = [pfx ?? cert].flat();
    const [own = [], ...others] = given.map((each) =>
      pfx === undefined || pfx === null ? parseCertificateOption(each) : certificatesInPfx(each, options),
    );
    this.certificates = own;
    this.alternateChains = others;
    const defaultCiphers = defaults().DEFAULT_CIPHERS;
    this.ciphers = parseCipherList(
      ciphers ?? (defaultCiphers === tls.DEFAULT_CIPHERS ? null : String(defaultCiphers)),
    );
    this.honorsCipherOrder = options.honorCipherOrder === true;
    this.curves = parseCurveList(ecdhCurve ?? String(defaults().DEFAULT_ECDH_CURVE));
    this.primeBits = bitsOfPrime(options.dhparam);
    this.authorities = Boolean(ca) ? parseCertificateOption(ca) : null;
    if (Boolean(pfx)) this.trust([own, ...others].flatMap((chain) => chain.slice(1)));
    this.revocations = Boolean(options.crl) ? parseRevocationLists(options.crl) : [];
    this.hasTickets = ((options.secureOptions ?? 0) & constants.SSL_OP_NO_TICKET) === 0;
    this.versions = versionsIn(options);
    this.sessionTimeout = sessionTimeout ?? SESSION_TIMEOUT;
    this.sessionIdContext = options.sessionIdContext ?? '';
    if (this.native !== null) this.adopt(this.native);
  }

  /** The effective trusted CAs. */
  get trusted(): readonly X509Certificate[] {
    return this.authorities ?? machineAuthorities();
  }

  private trust(more: readonly X509Certificate[]): void {
    if (more.length > 0) this.authorities = [...this.trusted, ...more];
  }

  /**
   * Links a native context to this one, because programs may pass the native context in its place, and add
   * CAs to it.
   */
  private adopt(native: Native): void {
    byNative.set(native, this);
    native.addCACert = (certificate) => this.trust(parseCertificateOption(certificate));
  }

  get context(): object {
    if (this.native === null) {
      this.native = createNativeContext(this.options);
      this.adopt(this.native);
    }
    return this.native;
  }

  /** A copy of this context with other certificates. */
  withCertificates(certificates: readonly X509Certificate[]): SecureContext {
    return Object.assign(Object.create(SecureContext.prototype) as SecureContext, this, { certificates });
  }
}

/** The context for a simulated or native context object; null for any other value. */
export function toSecureContext(given: unknown): SecureContext | null {
  if (given instanceof SecureContext) return given;
  return typeof given === 'object' && given !== null ? (byNative.get(given) ?? null) : null;
}

/** The options that Node's own context validates. */
const NATIVE_VALIDATED_OPTIONS: ReadonlySet<string> = new Set([
  'cert',
  'ciphers',
  'clientCertEngine',
  'crl',
  'dhparam',
  'ecdhCurve',
  'key',
  'maxVersion',
  'minVersion',
  'pfx',
  'privateKeyEngine',
  'privateKeyIdentifier',
  'secureOptions',
  'secureProtocol',
  'sessionIdContext',
  'sessionTimeout',
  'sigalgs',
  'ticketKeys',
]);

function needsNativeValidation(options: SecureContextOptions, name: string): boolean {
  const value: unknown = Reflect.get(options, name);
  return NATIVE_VALIDATED_OPTIONS.has(name) && value !== undefined && value !== null;
}

/**
 * Returns whether the TLS options name an OpenSSL engine. Without one, Node rejects `privateKeyIdentifier`
 * itself.
 */
function hasEngine(options: SecureContextOptions): boolean {
  return ['clientCertEngine', 'privateKeyEngine'].some(
    (name) => typeof Reflect.get(options, name) === 'string',
  );
}

/** Creates Node's native context. An empty `ca` keeps it from loading the real root certificates. */
function createNativeContext(options: SecureContextOptions): Native {
  return tls.createSecureContext({ ...options, ca: [] }).context as Native;
}

/** The certificate in a PKCS #12 file and its issuer's, as parsed by Node's context. */
function certificatesInPfx(given: unknown, options: SecureContextOptions): readonly X509Certificate[] {
  const pfx = [given] as NonNullable<SecureContextOptions['pfx']>;
  const native = createNativeContext({ ...options, pfx });
  return [native.getCertificate(), native.getIssuer()].flatMap((der) =>
    der === null ? [] : parseCertificate(der.toString('base64')),
  );
}

/** Implements `tls.createSecureContext`. */
export function createSecureContext(options?: SecureContextOptions | null): SecureContext {
  if (Boolean(options) && typeof options !== 'object')
    throw invalidType('options', 'of type object', options);
  return new SecureContext(options ?? {});
}

const versionOf = (name: unknown): number => VERSIONS.findIndex((version) => version === name);

function versionsIn({
  secureProtocol,
  secureOptions = 0,
  minVersion,
  maxVersion,
}: SecureContextOptions): SecureContext['versions'] {
  const [isOne = false, minor = ''] = /^TLSv1(_\d)?_/.exec(secureProtocol ?? '') ?? [];
  if (isOne !== false) {
    const only = versionOf(`TLSv1${minor.replace('_', '.')}`);
    return [only, only];
  }
  const isAny = /^TLS_/.test(secureProtocol ?? '');
  const isOlder = /^SSLv23_/.test(secureProtocol ?? '');
  const isForbidden = (version: number): boolean =>
    (secureOptions & (VERSION_DISABLE_FLAGS[version] ?? 0)) !== 0;
  let oldest = isAny ? 0 : versionOf(minVersion ?? defaults().DEFAULT_MIN_VERSION);
  let newest = isAny
    ? MAX_VERSION_INDEX
    : isOlder
      ? MAX_VERSION_INDEX - 1
      : versionOf(maxVersion ?? defaults().DEFAULT_MAX_VERSION);
  while (oldest <= newest && isForbidden(oldest)) oldest += 1;
  while (oldest <= newest && isForbidden(newest)) newest -= 1;
  return [oldest, newest];
}

/** The newest version that both ends support; null for none. */
export function commonVersion(
  one: SecureContext['versions'],
  other: SecureContext['versions'],
): SecureVersion | null {
  const newest = Math.min(one[1], other[1]);
  return newest < Math.max(one[0], other[0]) ? null : (VERSIONS[newest] ?? null);
}

/** Parses PEM certificates from a string, a buffer, or an array of those. */
export function parseCertificateOption(given: unknown): readonly X509Certificate[] {
  if (Array.isArray(given)) return given.flatMap(parseCertificateOption);
  if (ArrayBuffer.isView(given))
    return parsePemCertificates(Buffer.from(given.buffer, given.byteOffset, given.byteLength).toString());
  return typeof given === 'string' ? parsePemCertificates(given) : [];
}

/**
 * The chain that an endpoint sends, as base64 DER. Like OpenSSL, extends a single certificate with its issuers among
 * the context's CAs.
 */
export function chainToSend(
  { certificates: own, authorities }: SecureContext,
  certificates = own,
): readonly string[] {
  const sent = withIssuers(certificates, certificates.length === 1 ? (authorities ?? []) : []);
  return sent.map(({ raw }) => raw.toString('base64'));
}

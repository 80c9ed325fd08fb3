import type { CipherNameAndProtocol, SecureVersion } from 'node:tls';

/**
 * The server's default cipher preference for TLS 1.3. `PRE_TLS13_CIPHERS` is the list for earlier versions.
 */
const TLS13_CIPHERS = ['TLS_AES_256_GCM_SHA384', 'TLS_CHACHA20_POLY1305_SHA256', 'TLS_AES_128_GCM_SHA256'];
const PRE_TLS13_CIPHERS = [
  'ECDHE-RSA-AES128-GCM-SHA256',
  'ECDHE-ECDSA-AES128-GCM-SHA256',
  'ECDHE-RSA-AES256-GCM-SHA384',
  'ECDHE-ECDSA-AES256-GCM-SHA384',
  ...['DHE-RSA-AES128-GCM-SHA256', 'DHE-RSA-AES256-GCM-SHA384'],
  ...['ECDHE-RSA-CHACHA20-POLY1305', 'ECDHE-ECDSA-CHACHA20-POLY1305'],
  ...['ECDHE-RSA-AES128-SHA256', 'ECDHE-ECDSA-AES128-SHA256', 'ECDHE-RSA-AES256-SHA384'],
  ...['ECDHE-RSA-AES256-SHA', 'ECDHE-ECDSA-AES256-SHA', 'ECDHE-RSA-AES128-SHA', 'ECDHE-ECDSA-AES128-SHA'],
  ...['AES256-GCM-SHA384', 'AES128-GCM-SHA256', 'AES256-SHA256', 'AES128-SHA256', 'AES256-SHA', 'AES128-SHA'],
];

/** OpenSSL's cipher group keywords that are not substrings of the cipher names. */
const GROUPS: readonly (readonly [keyword: RegExp, names: RegExp])[] = [
  [/^(?:ALL|DEFAULT|HIGH)$/, /./],
  [/^k?(?:ECDHE?|EECDH)$/, /^ECDHE-/],
  [/^k?(?:DHE?|EDH)$/, /^DHE-/],
  [/^k?RSA$/, /^AES/],
  [/^aRSA$/, /^AES|-RSA-/],
  [/^aECDSA$/, /-ECDSA-/],
  [/^AESGCM$/, /-GCM-/],
  [/^SHA1?$/, /-SHA$/],
];

const isTls13Cipher = (name: string): boolean => name.startsWith('TLS_');

/** The ciphers that a name or an expression such as `ECDHE+AESGCM` selects. */
function expandCipherExpression(expression: string): readonly string[] {
  if (/[-_]/.test(expression)) return [expression];
  const isIn = (name: string, keyword: string): boolean =>
    GROUPS.find(([known]) => known.test(keyword))?.[1].test(name) ?? name.includes(keyword);
  return PRE_TLS13_CIPHERS.filter((name) => expression.split('+').every((keyword) => isIn(name, keyword)));
}

/**
 * Parses an OpenSSL cipher list such as `HIGH:!kRSA` into cipher names, in order of preference. Returns null,
 * meaning all ciphers, if no list is given.
 */
export function parseCipherList(given: string | null | undefined): readonly string[] | null {
  if (!given) return null;
  const found = new Set<string>();
  const banned = new Set<string>();
  for (const [, sign, expression = ''] of given.replace(/@[^:, ]*/g, '').matchAll(/([!+-]?)([^:, ]+)/g))
    for (const name of expandCipherExpression(expression)) {
      if (sign === '') found.add(name);
      else if (sign === '!') banned.add(name);
      else if (found.delete(name) && sign === '+') found.add(name);
    }
  return [...found].filter((name) => !banned.has(name));
}

/** Whether a cipher can be used with a certificate of this key type. */
export function supportsKeyType(cipher: string, keyType: string | undefined): boolean {
  if (isTls13Cipher(cipher)) return true;
  return cipher.includes('ECDSA') === (keyType !== 'rsa' && keyType !== 'rsa-pss');
}

/** A server's cipher settings. */
interface CipherSettings {
  readonly ciphers: readonly string[] | null;
  readonly honorsCipherOrder: boolean;
  readonly primeBits: number;
}

/**
 * The cipher that a server with these key types selects; null if there is no common one. `hasCurve`: whether there is
 * a common curve.
 */
export function commonCipher(
  version: SecureVersion,
  { ciphers: server, honorsCipherOrder, primeBits }: CipherSettings,
  client: readonly string[] | null,
  keyTypes: readonly (string | undefined)[],
  hasCurve: boolean,
): string | null {
  const ofVersion = (names: readonly string[] | null): readonly string[] | null => {
    const found = names?.filter((name) => isTls13Cipher(name) === (version === 'TLSv1.3')) ?? [];
    // The TLS 1.3 ciphers are a separate list, which restricts nothing unless it has entries.
    return found.length > 0 || (names !== null && version !== 'TLSv1.3') ? found : null;
  };
  const [own, offered] = [ofVersion(server), ofVersion(client)];
  const defaultOrder = version === 'TLSv1.3' ? TLS13_CIPHERS : PRE_TLS13_CIPHERS;
  const isPossible = (name: string): boolean =>
    (offered ?? [name]).includes(name) &&
    (own ?? [name]).includes(name) &&
    (version === 'TLSv1.3' || version === 'TLSv1.2' || name.endsWith('-SHA')) &&
    (hasCurve || !name.startsWith('ECDHE-')) &&
    (primeBits > 0 || !name.startsWith('DHE-')) &&
    keyTypes.some((keyType) => supportsKeyType(name, keyType));
  const byServer = own ?? [...defaultOrder, ...(offered ?? [])];
  return (honorsCipherOrder ? byServer : (offered ?? byServer)).find(isPossible) ?? null;
}

/** The IANA name of a cipher such as `AES128-SHA256`. */
function standardName(name: string): string {
  if (isTls13Cipher(name)) return name;
  const [, exchange = 'RSA', rest = ''] = /^((?:ECDHE|DHE)-(?:RSA|ECDSA|DSS|PSK))?-?(.*)$/.exec(name) ?? [];
  const cipher = rest
    .replace(/^(AES|CAMELLIA|ARIA)(\d+)/, '$1-$2')
    .replace(/^([A-Z]+-\d+)-(SHA\d*)$/, '$1-CBC-$2')
    .replace(/POLY1305$/, 'POLY1305-SHA256');
  return `TLS_${exchange}_WITH_${cipher}`.replaceAll('-', '_');
}

/** A cipher as `getCipher` describes it. */
export function describeCipher(name: string): CipherNameAndProtocol {
  const isOld = name.endsWith('-SHA');
  const version = isTls13Cipher(name)
    ? 'TLSv1.3'
    : isOld
      ? name.includes('ECDHE')
        ? 'TLSv1.0'
        : 'SSLv3'
      : 'TLSv1.2';
  return { name, standardName: standardName(name), version };
}

/** The result of `getSharedSigalgs` on a server. */
export const SIGNATURES = [
  ...['ECDSA+SHA256', 'ECDSA+SHA384', 'ECDSA+SHA512', 'Ed25519+UNDEF'],
  ...['RSA-PSS+SHA256', 'RSA-PSS+SHA384', 'RSA-PSS+SHA512', 'RSA-PSS+SHA256', 'RSA-PSS+SHA384'],
  ...['RSA-PSS+SHA512', 'RSA+SHA256', 'RSA+SHA384', 'RSA+SHA512'],
];

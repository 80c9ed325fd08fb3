import type { CipherNameAndProtocol, SecureVersion } from 'node:tls';

/** Default server cipher preference for TLS 1.3, and (`OLDER`) for earlier versions. */
const NEWEST = ['TLS_AES_256_GCM_SHA384', 'TLS_CHACHA20_POLY1305_SHA256', 'TLS_AES_128_GCM_SHA256'];
const OLDER = [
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
const GROUPS: readonly (readonly [word: RegExp, names: RegExp])[] = [
  [/^(?:ALL|DEFAULT|HIGH)$/, /./],
  [/^k?(?:ECDHE?|EECDH)$/, /^ECDHE-/],
  [/^k?(?:DHE?|EDH)$/, /^DHE-/],
  [/^k?RSA$/, /^AES/],
  [/^aRSA$/, /^AES|-RSA-/],
  [/^aECDSA$/, /-ECDSA-/],
  [/^AESGCM$/, /-GCM-/],
  [/^SHA1?$/, /-SHA$/],
];

const isNewest = (name: string): boolean => name.startsWith('TLS_');

/** The ciphers that a name or an expression such as `ECDHE+AESGCM` selects. */
function ciphersCalled(words: string): readonly string[] {
  if (/[-_]/.test(words)) return [words];
  const isIn = (name: string, word: string): boolean =>
    GROUPS.find(([known]) => known.test(word))?.[1].test(name) ?? name.includes(word);
  return OLDER.filter((name) => words.split('+').every((word) => isIn(name, word)));
}

/** Ciphers by their names, in the order of preference, from a list such as `HIGH:!kRSA`. Null: all. */
export function ciphersIn(given: string | null | undefined): readonly string[] | null {
  if (!given) return null;
  const found = new Set<string>();
  const banned = new Set<string>();
  for (const [, sign, words = ''] of given.replace(/@[^:, ]*/g, '').matchAll(/([!+-]?)([^:, ]+)/g))
    for (const name of ciphersCalled(words)) {
      if (sign === '') found.add(name);
      else if (sign === '!') banned.add(name);
      else if (found.delete(name) && sign === '+') found.add(name);
    }
  return [...found].filter((name) => !banned.has(name));
}

/** Whether a cipher can be used with a certificate of this key type. */
export function suits(cipher: string, keyType: string | undefined): boolean {
  if (isNewest(cipher)) return true;
  return cipher.includes('ECDSA') === (keyType !== 'rsa' && keyType !== 'rsa-pss');
}

/** A server's cipher settings. */
interface Choice {
  readonly ciphers: readonly string[] | null;
  readonly hasOwnOrder: boolean;
  readonly primeBits: number;
}

/**
 * The cipher that a server with these key types selects; null if there is no common one. `hasCurve`: whether there is
 * a common curve.
 */
export function commonCipher(
  version: SecureVersion,
  { ciphers: server, hasOwnOrder, primeBits }: Choice,
  client: readonly string[] | null,
  keyTypes: readonly (string | undefined)[],
  hasCurve: boolean,
): string | null {
  const ofVersion = (names: readonly string[] | null): readonly string[] | null => {
    const found = names?.filter((name) => isNewest(name) === (version === 'TLSv1.3')) ?? [];
    // The TLS 1.3 ciphers are a separate list, which restricts nothing unless it has entries.
    return found.length > 0 || (names !== null && version !== 'TLSv1.3') ? found : null;
  };
  const [own, offered] = [ofVersion(server), ofVersion(client)];
  const usual = version === 'TLSv1.3' ? NEWEST : OLDER;
  const isPossible = (name: string): boolean =>
    (offered ?? [name]).includes(name) &&
    (own ?? [name]).includes(name) &&
    (version === 'TLSv1.3' || version === 'TLSv1.2' || name.endsWith('-SHA')) &&
    (hasCurve || !name.startsWith('ECDHE-')) &&
    (primeBits > 0 || !name.startsWith('DHE-')) &&
    keyTypes.some((keyType) => suits(name, keyType));
  const byServer = own ?? [...usual, ...(offered ?? [])];
  return (hasOwnOrder ? byServer : (offered ?? byServer)).find(isPossible) ?? null;
}

/** The IANA name of a cipher such as `AES128-SHA256`. */
function standardName(name: string): string {
  if (isNewest(name)) return name;
  const [, exchange = 'RSA', rest = ''] = /^((?:ECDHE|DHE)-(?:RSA|ECDSA|DSS|PSK))?-?(.*)$/.exec(name) ?? [];
  const cipher = rest
    .replace(/^(AES|CAMELLIA|ARIA)(\d+)/, '$1-$2')
    .replace(/^([A-Z]+-\d+)-(SHA\d*)$/, '$1-CBC-$2')
    .replace(/POLY1305$/, 'POLY1305-SHA256');
  return `TLS_${exchange}_WITH_${cipher}`.replaceAll('-', '_');
}

/** A cipher as `getCipher` describes it. */
export function describedCipher(name: string): CipherNameAndProtocol {
  const isOld = name.endsWith('-SHA');
  const version = isNewest(name)
    ? 'TLSv1.3'
    : isOld
      ? name.includes('ECDHE')
        ? 'TLSv1.0'
        : 'SSLv3'
      : 'TLSv1.2';
  return { name, standardName: standardName(name), version };
}

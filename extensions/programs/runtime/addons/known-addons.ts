import { seededBytes } from '../../node/crypto/seeded-bytes.ts';
import { withSimulatedFiles } from './sharp.ts';

/** How Lockstep treats one function of an addon. */
export interface CallRule {
  /**
   * Whether the function is pure and slow, like a password hash. If so, its results are cached, and an
   * asynchronous call takes tens of milliseconds of virtual time.
   */
  readonly isExpensive?: true;
  /** Adds the inputs that the addon would otherwise get from the operating system: a salt, or the content of a file. */
  readonly prepareArgs?: (args: readonly unknown[]) => readonly unknown[];
  /** Called before the function. Returns a function that replaces the random part of its result. */
  readonly seedResult?: () => (result: unknown) => unknown;
}

/** The rules for an addon's functions, by function name. */
export type AddonRules = Readonly<Record<string, CallRule>>;

const SALT_BYTES = 16;
const EXPENSIVE: CallRule = { isExpensive: true };

const rulesFor = (names: readonly string[], rule: CallRule): AddonRules =>
  Object.fromEntries(names.flatMap((name) => [name, `${name}Sync`]).map((name) => [name, rule]));

const BASE64 = 'ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789+/';
const BCRYPT_BASE64 = `./${BASE64.slice(0, 62)}`;

function seededBcryptSalt(): (result: unknown) => unknown {
  const digits = seededBytes(SALT_BYTES).toString('base64').slice(0, 22);
  const salt = digits.replace(/./g, (digit) => BCRYPT_BASE64.charAt(BASE64.indexOf(digit)));
  return (result) => `${String(result).slice(0, '$2b$10$'.length)}${salt}${String(result).slice(29)}`;
}

/** The packages whose addons only compute, and run by default. `addons.long.test.ts` tests each. */
export const KNOWN_ADDONS: ReadonlyMap<string, AddonRules> = new Map([
  // These two take their salts from node:crypto.
  ['bcrypt', rulesFor(['encrypt', 'encrypt_sync', 'compare', 'compare_sync'], EXPENSIVE)],
  ['argon2', { hash: EXPENSIVE }],
  [
    '@node-rs/bcrypt',
    {
      ...rulesFor(['verify'], EXPENSIVE),
      ...rulesFor(['genSalt'], { seedResult: seededBcryptSalt }),
      ...rulesFor(['hash'], {
        isExpensive: true,
        prepareArgs: ([input, cost, salt, ...rest]) => [
          input,
          cost,
          salt ?? seededBytes(SALT_BYTES),
          ...rest,
        ],
      }),
    },
  ],
  [
    '@node-rs/argon2',
    {
      ...rulesFor(['verify'], EXPENSIVE),
      ...rulesFor(['hash', 'hashRaw'], {
        isExpensive: true,
        prepareArgs([password, options, ...rest]) {
          const given = (options ?? {}) as { readonly salt?: unknown };
          return [password, { ...given, salt: given.salt ?? seededBytes(SALT_BYTES) }, ...rest];
        },
      }),
    },
  ],
  ['sharp', rulesFor(['pipeline', 'metadata', 'stats'], { prepareArgs: withSimulatedFiles })],
  ...['@node-rs/crc32', '@node-rs/xxhash', '@css-inline/css-inline', 'lz4-napi', 'snappy'].map(
    (name) => [name, {}] as const,
  ),
]);

/**
 * Addons that only speed up a package, which falls back to JavaScript without them. Refusing one is not
 * reported.
 */
export const OPTIONAL_ADDONS: ReadonlySet<string> = new Set([
  'bufferutil',
  'cbor-extract',
  'cpu-features',
  'fsevents',
  'msgpackr-extract',
  'utf-8-validate',
]);

/** Packages that search for `.node` files. They would search the simulated machine, which is always Linux on x64. */
export const ADDON_FINDERS: readonly string[] = [
  'bindings',
  'node-gyp-build',
  'node-gyp-build-optional-packages',
];

import { warnOnce } from './deprecation.ts';
import { NODE_VERSION } from '../process/version.ts';

/** The path of a function or property in its module, its deprecation code, and Node's message. */
type Deprecation = readonly [
  place: string,
  code: string,
  text: string,
  /** The minimum number of arguments with which a call is deprecated. Default: 0. */
  from?: number,
];

/**
 * Builds the deprecations of a class's prototype members. `base` is the class name that appears in Node's
 * message.
 */
const prototypeDeprecations = (
  type: string,
  code: string,
  names: readonly string[],
  base = type,
): Deprecation[] =>
  names.map((name) => [
    `${type}.prototype.${name.replace('()', '')}`,
    code,
    `${base}.prototype.${name} is deprecated`,
  ]);

const HEADERS = ['_headers', '_headerNames'];

/**
 * The deprecations in Node's modules. Node warns once per process, which would reach only one program.
 *
 * Functions of which only some calls are deprecated emit their own warnings.
 */
const DEPRECATIONS: Readonly<Record<string, readonly Deprecation[]>> = {
  assert: [
    ['CallTracker', 'DEP0173', 'assert.CallTracker is deprecated.'],
    [
      'fail',
      'DEP0094',
      'assert.fail() with more than one argument is deprecated. Please use assert.strictEqual() instead or only pass a message.',
      2,
    ],
  ],
  crypto: [
    ['createCipher', 'DEP0106', 'crypto.createCipher is deprecated.'],
    ['createDecipher', 'DEP0106', 'crypto.createDecipher is deprecated.'],
  ],
  dgram: [
    ...prototypeDeprecations('Socket', 'DEP0112', [
      '_handle',
      '_receiving',
      '_bindState',
      '_queue',
      '_reuseAddr',
    ]),
    ...prototypeDeprecations('Socket', 'DEP0112', ['_healthCheck()', '_stopReceiving()']),
  ],
  http: ['ServerResponse', 'ClientRequest'].flatMap((type) =>
    prototypeDeprecations(type, 'DEP0066', HEADERS, 'OutgoingMessage'),
  ),
  timers: [
    ['enroll', 'DEP0095', 'timers.enroll() is deprecated. Please use setTimeout instead.'],
    ['unenroll', 'DEP0096', 'timers.unenroll() is deprecated. Please use clearTimeout instead.'],
    ['active', 'DEP0126', 'timers.active() is deprecated. Please use timeout.refresh() instead.'],
    ['_unrefActive', 'DEP0127', 'timers._unrefActive() is deprecated. Please use timeout.refresh() instead.'],
  ],
  zlib: [
    [
      'Gzip.prototype.bytesRead',
      'DEP0108',
      'zlib.bytesRead is deprecated and will change its meaning in the future. Use zlib.bytesWritten instead.',
    ],
  ],
};

/** Deprecations added in Node 22. */
const SINCE_22: Readonly<Record<string, readonly Deprecation[]>> = {
  crypto: [
    ['Hash', 'DEP0179', 'crypto.Hash constructor is deprecated.'],
    ['Hmac', 'DEP0181', 'crypto.Hmac constructor is deprecated.'],
  ],
  util: (
    [
      ['_extend', 'DEP0060', ' Please use Object.assign()'],
      ['isArray', 'DEP0044', ' Please use `Array.isArray()`'],
      ['isBoolean', 'DEP0045', '  Please use `typeof arg === "boolean"`'],
      ['isBuffer', 'DEP0046', ' Please use `Buffer.isBuffer()`'],
      ['isDate', 'DEP0047', '  Please use `arg instanceof Date`'],
      ['isFunction', 'DEP0049', '  Please use `typeof arg === "function"`'],
      ['isNull', 'DEP0050', ' Please use `arg === null`'],
      ['isNullOrUndefined', 'DEP0051', ' Please use `arg === null || arg === undefined`'],
      ['isNumber', 'DEP0052', ' Please use `typeof arg === "number"`'],
      ['isObject', 'DEP0053', ' Please use `arg !== null && typeof arg === "object"`'],
      ['isRegExp', 'DEP0055', ' Please use `arg instanceof RegExp`'],
      ['isString', 'DEP0056', '  Please use `typeof arg === "string"`'],
      ['isSymbol', 'DEP0057', '  Please use `arg === "symbol"`'],
      ['isUndefined', 'DEP0058', ' Please use `arg === undefined`'],
    ] as const
  ).map(([name, code, use]) => [name, code, `The \`util.${name}\` API is deprecated.${use} instead.`]),
};

/** Modules that warn when they are loaded. */
const DEPRECATED_MODULES: Readonly<Record<string, readonly [code: string, text: string]>> = {
  sys: ['DEP0025', `sys is deprecated. Use ${NODE_VERSION >= 26 ? '`node:util`' : 'util'} instead.`],
};

type Callable = (...given: unknown[]) => unknown;

/** Functions that are already wrapped: classes are shared by all programs. */
const wrappers = new WeakSet<object>();

/** Wraps a module's deprecated members, so that each warns once per program. */
export function withDeprecations<M>(name: string, module: M): M {
  const [moduleCode, moduleText = ''] = DEPRECATED_MODULES[name] ?? [];
  if (moduleCode !== undefined) warnOnce(moduleText, moduleCode);
  // Node 25 has removed what was deprecated here, but `fail` itself remains.
  if (name === 'assert' && NODE_VERSION >= 25) return module;
  const later = NODE_VERSION >= 22 ? (SINCE_22[name] ?? []) : [];
  for (const [place, code, text, from = 0] of [...(DEPRECATIONS[name] ?? []), ...later]) {
    const path = place.split('.');
    const key = path.pop() as string;
    const owner = path.reduce<unknown>(
      (whole, part) => Reflect.get(Object(whole) as object, part) as unknown,
      module,
    );
    if (owner !== undefined)
      warnOnUse(owner as object, key, (given) => {
        if (given.length >= from) warnOnce(text, code);
      });
  }
  return module;
}

type Warn = (given: readonly unknown[]) => void;

/** Makes a property warn on use. If it is non-configurable on a Node prototype, `owner` gets its own copy. */
function warnOnUse(owner: object, key: string, warn: Warn): void {
  let holder: object | null = owner;
  while (holder !== null && !Object.hasOwn(holder, key))
    holder = Object.getPrototypeOf(holder) as object | null;
  if (holder === null) return;
  const descriptor = Object.getOwnPropertyDescriptor(holder, key) as PropertyDescriptor;
  if (holder === owner && descriptor.configurable !== true) return;
  for (const part of ['value', 'get', 'set'] as const) {
    const callee: unknown = Reflect.get(descriptor, part);
    if (typeof callee !== 'function') continue;
    if (wrappers.has(callee)) return;
    descriptor[part] = withWarning(callee as Callable, warn);
  }
  Object.defineProperty(descriptor.configurable === true ? holder : owner, key, descriptor);
}

/** Wraps a function so that `warn` is called before each call or construction. */
function withWarning(callee: Callable, warn: Warn): Callable {
  const wrapper = new Proxy(callee, {
    apply(target, self, given) {
      warn(given);
      return Reflect.apply(target, self, given);
    },
    construct(target, given, type) {
      warn(given);
      return Reflect.construct(target, given, type) as object;
    },
  });
  wrappers.add(wrapper);
  return wrapper;
}

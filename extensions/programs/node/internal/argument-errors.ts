import { inspect } from 'node:util';

const MAX_CHARACTERS = 28;
const CUT_AT = 25;

const truncate = (text: string): string =>
  text.length > MAX_CHARACTERS ? `${text.slice(0, CUT_AT)}...` : text;

/** Describes a value as Node's errors do: `type number (5)`. */
export function describeValue(value: unknown): string {
  if (value === null || value === undefined) return String(value);
  if (typeof value === 'function') return `function ${value.name}`;
  if (typeof value === 'object') {
    const { name = '' } = (value.constructor as { name?: string } | undefined) ?? {};
    return name === '' ? inspect(value, { depth: -1 }) : `an instance of ${name}`;
  }
  if (typeof value === 'string') {
    const text = truncate(value);
    return `type string (${text.includes("'") ? JSON.stringify(text) : `'${text}'`})`;
  }
  return `type ${typeof value} (${inspect(value, { colors: false })})`;
}

/** Adds a code to an error, and to its stack. */
export function withCode<E extends Error>(error: E, code: string): E {
  const { name } = error;
  Object.defineProperty(error, 'name', { value: `${name} [${code}]`, configurable: true });
  // The stack is written when it is first read.
  void error.stack;
  Reflect.deleteProperty(error, 'name');
  Object.defineProperty(error, 'toString', {
    configurable: true,
    writable: true,
    value: () => `${error.name} [${code}]: ${error.message}`,
  });
  return Object.assign(error, { code });
}

/**
 * Creates Node's `ERR_INVALID_ARG_TYPE` error. A `name` that contains a dot is reported as a property, and
 * any other as an argument.
 */
export function invalidType(name: string, expected: string, value: unknown): TypeError {
  const kind = name.includes('.') ? 'property' : 'argument';
  const message = `The "${name}" ${kind} must be ${expected}. Received ${describeValue(value)}`;
  return withCode(new TypeError(message), 'ERR_INVALID_ARG_TYPE');
}

/** Creates Node's `ERR_INVALID_ARG_VALUE` error. */
export function invalidValue(name: string, value: unknown, reason = 'is invalid'): TypeError {
  const kind = name.includes('.') ? 'property' : 'argument';
  const text = inspect(value);
  const message = `The ${kind} '${name}' ${reason}. Received ${text.length > 128 ? `${text.slice(0, 128)}...` : text}`;
  return withCode(new TypeError(message), 'ERR_INVALID_ARG_VALUE');
}

/** Creates Node's `ERR_OUT_OF_RANGE` error. */
export function outOfRange(name: string, range: string, value: unknown): RangeError {
  const digits =
    typeof value === 'bigint' ||
    (typeof value === 'number' && Number.isInteger(value) && Math.abs(value) > 2 ** 32)
      ? `${String(value).replace(/\B(?=(\d{3})+$)/g, '_')}${typeof value === 'bigint' ? 'n' : ''}`
      : inspect(value);
  const message = `The value of "${name}" is out of range. It must be ${range}. Received ${digits}`;
  return withCode(new RangeError(message), 'ERR_OUT_OF_RANGE');
}

/** Creates Node's `ERR_UNKNOWN_SIGNAL` error. */
export function unknownSignal(signal: unknown): TypeError {
  return withCode(new TypeError(`Unknown signal: ${String(signal)}`), 'ERR_UNKNOWN_SIGNAL');
}

/** Throws Node's `ERR_INVALID_ARG_TYPE` unless the value is a function. */
export function expectFunction(name: string, value: unknown): asserts value is (...given: unknown[]) => void {
  if (typeof value !== 'function') throw invalidType(name, 'of type function', value);
}

/** Throws Node's `ERR_INVALID_ARG_TYPE` unless the value is a boolean. */
export function expectBoolean(name: string, value: unknown): asserts value is boolean {
  if (typeof value !== 'boolean') throw invalidType(name, 'of type boolean', value);
}

/** Throws Node's `ERR_INVALID_ARG_TYPE` unless the value is a string. */
export function expectString(name: string, value: unknown): asserts value is string {
  if (typeof value !== 'string') throw invalidType(name, 'of type string', value);
}

/** Throws Node's `ERR_INVALID_ARG_TYPE` unless the value is a number. */
export function expectNumber(name: string, value: unknown): asserts value is number {
  if (typeof value !== 'number') throw invalidType(name, 'of type number', value);
}

/** Throws Node's `ERR_INVALID_ARG_TYPE` unless the value is a Buffer, TypedArray or DataView. */
export function expectBuffer(name: string, value: unknown): asserts value is Uint8Array {
  if (!ArrayBuffer.isView(value))
    throw invalidType(name, 'an instance of Buffer, TypedArray, or DataView', value);
}

/** Throws Node's `ERR_INVALID_ARG_TYPE` unless the value is an object other than an array. */
export function expectObject(name: string, value: unknown): asserts value is object {
  if (typeof value !== 'object' || value === null || Array.isArray(value))
    throw invalidType(name, 'of type object', value);
}

/** Throws Node's `ERR_INVALID_ARG_TYPE` unless the value is an object or undefined. */
export function expectObjectIfGiven(name: string, value: unknown, expected = 'of type object'): void {
  if (value !== undefined && (value === null || typeof value !== 'object'))
    throw invalidType(name, expected, value);
}

/**
 * Throws Node's `ERR_INVALID_ARG_TYPE` unless a server's first argument is an options object or a listener.
 */
export function expectServerOptions(first: unknown = {}): void {
  if ((typeof first !== 'object' && typeof first !== 'function') || Array.isArray(first))
    throw invalidType('options', 'of type object', first);
}

/** Throws Node's validation error unless the value is an integer from `min` to `max`, inclusive. */
export function expectInteger(
  name: string,
  value: unknown,
  min = Number.MIN_SAFE_INTEGER,
  max = Number.MAX_SAFE_INTEGER,
): asserts value is number {
  if (typeof value !== 'number') throw invalidType(name, 'of type number', value);
  if (!Number.isInteger(value)) throw outOfRange(name, 'an integer', value);
  if (value < min || value > max) throw outOfRange(name, `>= ${min} && <= ${max}`, value);
}

/** The max delay of Node's timers, in milliseconds. */
const MAX_DELAY = 2 ** 31 - 1;

/** Validates an idle timeout in milliseconds, and caps it at the max delay. @throws if it is invalid */
export function expectDelay(given: unknown): number {
  if (typeof given !== 'number') throw invalidType('msecs', 'of type number', given);
  if (given < 0 || !Number.isFinite(given)) throw outOfRange('msecs', 'a non-negative finite number', given);
  return Math.min(given, MAX_DELAY);
}

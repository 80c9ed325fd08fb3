import { machinePathOf } from '../../os/linux/file-urls.ts';
import { fsConstants } from '../../os/linux/constants.ts';
import { program } from '../../runtime/current.ts';
import {
  withCode,
  expectBoolean,
  expectInteger,
  expectObject,
  invalidType,
  invalidValue,
  outOfRange,
} from '../internal/argument-errors.ts';

/** The options of many `fs` functions. */
export interface FileOptions {
  readonly encoding?: BufferEncoding | 'buffer' | null;
  readonly flag?: string | number;
  readonly mode?: number | string;
  readonly flush?: boolean;
  readonly recursive?: boolean;
  readonly force?: boolean;
  readonly withFileTypes?: boolean;
  readonly throwIfNoEntry?: boolean;
  readonly bigint?: boolean;
  readonly signal?: AbortSignal;
}

/** Validates and normalizes options given as an object or an encoding. */
export function optionsOf(given: unknown): FileOptions {
  if (given === null || given === undefined || typeof given === 'function') return {};
  if (typeof given !== 'string' && typeof given !== 'object')
    throw invalidType('options', 'one of type string or object', given);
  const options = (typeof given === 'string' ? { encoding: given } : given) as FileOptions;
  const { encoding, signal } = options;
  // A falsy encoding counts as none.
  if (Boolean(encoding) && encoding !== 'buffer' && !Buffer.isEncoding(encoding as string))
    throw invalidValue('encoding', encoding, 'is invalid encoding');
  if (signal !== undefined && !(typeof signal === 'object' && signal !== null && 'aborted' in signal))
    throw invalidType('options.signal', 'an instance of AbortSignal', signal);
  return options;
}

interface RemovalOptions {
  readonly recursive: boolean;
  readonly force: boolean;
}

const MAX_RETRIES = 2 ** 32 - 1;

/** Validates the options of `rm` and `rmdir`, which must be an object. */
export function removalOptionsOf(given: unknown): RemovalOptions {
  if (given !== undefined) expectObject('options', given);
  const defaults = { recursive: false, force: false, retryDelay: 100, maxRetries: 0 };
  const options = { ...defaults, ...given };
  expectBoolean('options.recursive', options.recursive);
  expectInteger('options.retryDelay', options.retryDelay, 0, MAX_INT);
  expectInteger('options.maxRetries', options.maxRetries, 0, MAX_RETRIES);
  expectBoolean('options.force', options.force);
  return options;
}

/** Validates a path given as a string, a buffer or a URL. */
export function pathOf(given: unknown, name = 'path'): string {
  const local = given instanceof URL ? machinePathOf(given) : given;
  const path = local instanceof Uint8Array ? Buffer.from(local).toString() : local;
  if (typeof path !== 'string')
    throw invalidType(name, 'of type string or an instance of Buffer or URL', given);
  if (path.includes('\0'))
    throw invalidValue(name, local, 'must be a string, Uint8Array, or URL without null bytes');
  return path;
}

const MAX_INT = 2 ** 31 - 1;

/** Validates a file descriptor. */
export function descriptorOf(given: unknown): number {
  expectInteger('fd', given, 0, MAX_INT);
  return given;
}

/** Whether a path argument is a file descriptor. */
export function isDescriptor(given: unknown): given is number {
  return typeof given === 'number' && given === (given | 0);
}

/** Converts data to write into bytes. */
export function bytesOf(data: unknown, encoding?: FileOptions['encoding'], name = 'data'): Uint8Array {
  if (typeof data === 'string') return Buffer.from(data, encoding === 'buffer' ? 'utf8' : encoding || 'utf8');
  if (ArrayBuffer.isView(data)) return new Uint8Array(data.buffer, data.byteOffset, data.byteLength);
  throw invalidType(name, 'of type string or an instance of Buffer, TypedArray, or DataView', data);
}

/** Encodes a string to write. An invalid encoding counts as UTF-8. */
export function textToWrite(text: string, given: unknown): Uint8Array {
  const encoding = typeof given === 'string' && Buffer.isEncoding(given) ? given : 'utf8';
  if (encoding.toLowerCase() === 'hex' && text.length % 2 !== 0)
    throw invalidValue('encoding', given, `is invalid for data of length ${text.length}`);
  return Buffer.from(text, encoding);
}

/** Decodes read data with the requested encoding. */
export function decode(data: Buffer, { encoding }: FileOptions): string | Buffer {
  return !encoding || encoding === 'buffer' ? data : data.toString(encoding);
}

/** A file name or path in the requested encoding; a string by default. */
export function encodeName(name: string, { encoding }: FileOptions): string {
  if (!encoding || encoding === 'utf8') return name;
  return decode(Buffer.from(name), { encoding }) as string;
}

const MAX_MODE = 2 ** 32 - 1;

/** Parses a file mode: a number or an octal string. */
export function parseFileMode(given: unknown, name = 'mode'): number {
  if (typeof given === 'string') {
    if (!/^[0-7]+$/.test(given))
      throw invalidValue(name, given, 'must be a 32-bit unsigned integer or an octal string');
    return Number.parseInt(given, 8);
  }
  const mode = given ?? undefined;
  expectInteger(name, mode, 0, MAX_MODE);
  return mode;
}

const MAX_ACCESS = 7;

/** Validates the mode of `access` or `copyFile`. Node does this in native code, with different errors. */
export function accessModeOf(given: unknown): number {
  if (given === undefined || given === null) return 0;
  if (typeof given !== 'number')
    throw withCode(new TypeError('mode must be int32 or null/undefined'), 'ERR_INVALID_ARG_TYPE');
  const problem = Number.isFinite(given)
    ? given < 0 || given > MAX_ACCESS
      ? `: >= 0 && <= ${MAX_ACCESS}`
      : null
    : '';
  if (problem !== null) throw withCode(new RangeError(`mode is out of range${problem}`), 'ERR_OUT_OF_RANGE');
  return Math.trunc(given);
}

/** The mode of a new file or directory, with the umask applied. */
export function modeOf(given: unknown, defaultMode: number): number {
  return parseFileMode(given ?? defaultMode) & ~program().files.umask;
}

const { O_APPEND, O_CREAT, O_EXCL, O_RDONLY, O_RDWR, O_SYNC, O_TRUNC, O_WRONLY } = fsConstants;

const FLAGS: Readonly<Record<string, number>> = {
  r: O_RDONLY,
  rs: O_RDONLY | O_SYNC,
  'r+': O_RDWR,
  'rs+': O_RDWR | O_SYNC,
  w: O_TRUNC | O_CREAT | O_WRONLY,
  wx: O_TRUNC | O_CREAT | O_WRONLY | O_EXCL,
  'w+': O_TRUNC | O_CREAT | O_RDWR,
  'wx+': O_TRUNC | O_CREAT | O_RDWR | O_EXCL,
  a: O_APPEND | O_CREAT | O_WRONLY,
  ax: O_APPEND | O_CREAT | O_WRONLY | O_EXCL,
  as: O_APPEND | O_CREAT | O_WRONLY | O_SYNC,
  'a+': O_APPEND | O_CREAT | O_RDWR,
  'ax+': O_APPEND | O_CREAT | O_RDWR | O_EXCL,
  'as+': O_APPEND | O_CREAT | O_RDWR | O_SYNC,
};

/** Parses open flags: a number, or a string such as `'a+'`. An `s` or `x` may also come first. */
export function flagsOf(given: unknown, defaultFlags = 'r'): number {
  if (typeof given === 'number') {
    expectInteger('flags', given, -(2 ** 31), MAX_INT);
    return given;
  }
  const name = given ?? defaultFlags;
  const flags = typeof name === 'string' ? FLAGS[name.replace(/^([sx])([arw])/, '$2$1')] : undefined;
  if (flags === undefined) throw invalidValue('flags', given);
  return flags;
}

/** Converts any form of time that Node accepts to Unix time in seconds. */
export function secondsOf(time: unknown, name = 'time'): number {
  if (typeof time === 'string' && !Number.isNaN(Number(time))) return Number(time);
  if (typeof time === 'number' && Number.isFinite(time))
    return time < 0 ? program().kernel.milliseconds / 1000 : time;
  if (Object.prototype.toString.call(time) === '[object Date]') return (time as Date).getTime() / 1000;
  throw invalidType(name, 'an instance of Date or an Time in seconds', time);
}

/** A part of a buffer, and its position in the file; null means the current file position. */
export interface BufferRange {
  readonly part: Uint8Array;
  readonly position: number | null;
}

interface RangeOptions {
  readonly offset?: unknown;
  readonly length?: unknown;
  readonly position?: unknown;
}

/**
 * Validates the arguments of `fs.read` and returns the part of the buffer to fill. `given` holds the offset,
 * length and position, or an object with these fields.
 */
export function partToFill(buffer: unknown, given: readonly unknown[]): BufferRange {
  if (!ArrayBuffer.isView(buffer))
    throw invalidType('buffer', 'an instance of Buffer, TypedArray, or DataView', buffer);
  const [first, length, position] = given;
  const isNamed = given.length <= 1 || typeof first === 'object';
  if (isNamed && first !== undefined && first !== null) expectObject('options', first);
  const named: RangeOptions = isNamed ? (first ?? {}) : { offset: first, length, position };
  const { offset = 0 } = named;
  expectInteger('offset', offset, 0);
  const count = named.length ?? (isNamed ? buffer.byteLength - offset : 0);
  const size = Number(count) | 0;
  const start = positionToRead(named.position, size);
  if (size !== 0 && buffer.byteLength === 0)
    throw invalidValue('buffer', buffer, 'is empty and cannot be written');
  if (size < 0) throw outOfRange('length', '>= 0', size);
  if (size > 0 && offset + size > buffer.byteLength)
    throw outOfRange('length', `<= ${buffer.byteLength - offset}`, size);
  return {
    part: new Uint8Array(buffer.buffer, buffer.byteOffset + (size === 0 ? 0 : offset), size),
    position: start,
  };
}

const MAX_BIGINT = 2n ** 63n - 1n;

function positionToRead(given: unknown, size: number): number | null {
  if (given === null || given === undefined) return null;
  if (typeof given !== 'number' && typeof given !== 'bigint')
    throw invalidType('position', 'of type bigint or integer', given);
  const max = MAX_BIGINT - BigInt(size);
  if (typeof given === 'number') expectInteger('position', given, -1);
  else if (given < -1n || given > max) throw outOfRange('position', `>= -1 && <= ${max}`, given);
  return given < 0 ? null : Number(given);
}

/** Parses a position as most functions do: any invalid value means the current file position. */
export function positionOf(given: unknown): number | null {
  return typeof given === 'number' && Number.isSafeInteger(given) && given >= 0 ? given : null;
}

/** Validates the arguments of `fs.write` and returns the part of the buffer to write. */
export function partToWrite(buffer: Uint8Array, given: readonly unknown[]): BufferRange {
  const [first, second, third] = given;
  // As in Node, a null offset counts as empty options, so the arguments after it are ignored.
  const { offset, length, position }: RangeOptions =
    typeof first === 'object' ? (first ?? {}) : { offset: first, length: second, position: third };
  const from = offset ?? 0;
  expectInteger('offset', from, 0);
  const size = typeof length === 'number' ? length : buffer.byteLength - from;
  if (from > buffer.byteLength) throw outOfRange('offset', `<= ${buffer.byteLength}`, from);
  if (size > buffer.byteLength - from) throw outOfRange('length', `<= ${buffer.byteLength - from}`, size);
  if (size < 0) throw outOfRange('length', '>= 0', size);
  expectInteger('length', size, 0, MAX_INT);
  return {
    part: new Uint8Array(buffer.buffer, buffer.byteOffset + from, size),
    position: positionOf(position),
  };
}

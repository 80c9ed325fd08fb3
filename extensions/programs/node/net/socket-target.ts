import type { EventEmitter } from 'node:events';
import { ADDRCONFIG, ALL, V4MAPPED } from 'node:dns';
import { getDefaultAutoSelectFamily, isIP } from 'node:net';
import type { BlockList, LookupFunction } from 'node:net';
import { addressOf, nodeOf } from '../../os/tcp/addresses.ts';
import { program } from '../../runtime/current.ts';
import type { RunningProgram } from '../../runtime/running-program.ts';
import { dnsFailure, hostNotFound } from '../../os/tcp/failures.ts';
import {
  withCode,
  expectBoolean,
  expectFunction,
  expectInteger,
  expectNumber,
  expectString,
  invalidType,
  invalidValue,
  describeValue,
} from '../internal/argument-errors.ts';
import { lookup as usualLookup } from '../dns/dns.ts';
import { patchedFunction } from '../internal/replaced-functions.ts';
import { afterTurn } from '../timers/timers.ts';

const MAX_PORTS = 65_536;
const OWN_ADDRESS = /^(?:127\.|0\.0\.0\.0$|::1?$|localhost$)/;

/** The connect options that specify a socket's destination and how to resolve it. */
export interface Target {
  readonly host?: string | undefined;
  readonly port?: number | string | undefined;
  /** A custom resolver that is used instead of `dns.lookup`. */
  readonly lookup?: LookupFunction | undefined;
  readonly family?: number | undefined;
  readonly hints?: number | undefined;
  /** The path of a Unix domain socket. */
  readonly path?: string | null | undefined;
  /** The addresses to which the socket must not connect. */
  readonly blockList?: BlockList | undefined;
  readonly localAddress?: string | undefined;
  readonly localPort?: number | undefined;
  readonly autoSelectFamily?: boolean | null | undefined;
  readonly autoSelectFamilyAttemptTimeout?: number | null | undefined;
}

/** Throws Node's `ERR_SOCKET_BAD_PORT` unless the value is a valid port number. */
export function expectPort(name: string, port: unknown): void {
  const isValid =
    (typeof port === 'number' || (typeof port === 'string' && port.trim() !== '')) &&
    Number.isInteger(Number(port)) &&
    Number(port) >= 0 &&
    Number(port) < MAX_PORTS;
  if (isValid) return;
  const message = `${name} should be >= 0 and < 65536. Received ${describeValue(port)}.`;
  throw withCode(new RangeError(message), 'ERR_SOCKET_BAD_PORT');
}

/** Throws Node's `ERR_INVALID_ARG_TYPE` if a host is given and is not a string. */
export function expectHost(host: unknown): void {
  if (Boolean(host)) expectString('hostname', host);
}

/** Validates the destination options of `connect`. @throws Node's error if they are invalid */
export function expectTarget(target: Target): void {
  const { port, host, localAddress, localPort, autoSelectFamily, autoSelectFamilyAttemptTimeout } = target;
  if (port === undefined)
    throw Object.assign(new TypeError('The "options" or "port" or "path" argument must be specified'), {
      code: 'ERR_MISSING_ARGS',
    });
  if (host) expectString('options.host', host);
  if (Boolean(localAddress) && isIP(localAddress ?? '') === 0)
    throw withCode(new TypeError(`Invalid IP address: ${localAddress}`), 'ERR_INVALID_IP_ADDRESS');
  if (Boolean(localPort)) expectNumber('options.localPort', localPort);
  if (typeof port !== 'number' && typeof port !== 'string')
    throw invalidType('options.port', 'one of type number or string', port);
  expectPort('Port', port);
  if (autoSelectFamily !== undefined && autoSelectFamily !== null)
    expectBoolean('options.autoSelectFamily', autoSelectFamily);
  if (autoSelectFamilyAttemptTimeout !== undefined && autoSelectFamilyAttemptTimeout !== null)
    expectInteger('options.autoSelectFamilyAttemptTimeout', autoSelectFamilyAttemptTimeout, 1, 2 ** 31 - 1);
  if (typeof host !== 'string' || isIP(host) === 0) expectLookup(target);
}

/**
 * Validates the `lookup`, `family` and `hints` options of `net.connect`, which are used only when a host name
 * must be resolved.
 */
function expectLookup({ host, lookup, family, hints }: Target): void {
  if (lookup !== undefined && lookup !== null) {
    expectFunction('options.lookup', lookup);
    return;
  }
  expectHost(host);
  if (family !== undefined && ![0, 4, 6, 'IPv4', 'IPv6'].includes(family))
    throw invalidValue('options.family', family, 'must be one of: 0, 4, 6');
  if (hints && (hints & ~(ADDRCONFIG | ALL | V4MAPPED)) !== 0) throw invalidValue('hints', hints);
}

/** Callback with the lookup error, or the addresses to try. */
type ResolveCallback = (failure: Error | null, addresses: readonly string[]) => void;

/**
 * Resolves the addresses that a socket connects to, and emits `lookup`. Calls `found` in the next tick, in the next
 * event loop iteration if the lookup fails, or when the program's own `lookup` has responded.
 */
export function resolveTarget(socket: EventEmitter, target: Target, found: ResolveCallback): void {
  const own = program();
  const host = target.host || 'localhost';
  const port = Number(target.port);
  const taken = bindError(target);
  if (taken !== null || isIP(host) !== 0) {
    process.nextTick(found, taken, [host]);
    return;
  }
  const lookup = target.lookup ?? patchedFunction<LookupFunction>('dns', 'lookup', usualLookup);
  if (lookup !== usualLookup) {
    customLookup(socket, { ...target, host, port, lookup }, found);
    return;
  }
  const peer = nodeOf(own.kernel, host);
  process.nextTick(() => {
    const failure = dnsFailure(own.kernel, host) ?? (peer === null ? hostNotFound(host, port) : null);
    const address = peer === null || failure !== null ? undefined : addressOf(own.kernel, peer);
    const emitResult = (): void => {
      socket.emit('lookup', failure, address, address === undefined ? undefined : 4, host);
      found(failure, address === undefined ? [] : [address]);
    };
    // `getaddrinfo` runs in the thread pool, so clients may add their `error` listener in a promise callback.
    if (failure === null) emitResult();
    else afterTurn('GETADDRINFOREQWRAP', emitResult);
  });
}

/** A program's defaults for `autoSelectFamily`. */
interface FamilySettings {
  readonly selectsFamily: () => boolean;
  readonly attemptTimeout: () => number;
}

/** Each program's defaults for `autoSelectFamily` and its attempt timeout, as set through `node:net`. */
export const familySettings = new WeakMap<RunningProgram, FamilySettings>();

const selectsFamily = (): boolean =>
  (familySettings.get(program())?.selectsFamily ?? getDefaultAutoSelectFamily)();

/** Resolves the host with the program's own `lookup`. */
function customLookup(
  socket: EventEmitter,
  target: Target & { readonly host: string; readonly port: number; readonly lookup: LookupFunction },
  found: ResolveCallback,
): void {
  const { host, port, lookup, family, hints = 0 } = target;
  const isEither = family !== 4 && family !== 6;
  const { localAddress, autoSelectFamily } = target;
  const triesAll = isEither && !localAddress && (autoSelectFamily ?? selectsFamily());
  const lookupOptions = {
    family,
    hints: isEither && !hints ? ADDRCONFIG : hints,
    ...(triesAll && { all: true }),
  };
  lookup(host, lookupOptions, (error, response, given) => {
    const all =
      triesAll && Array.isArray(response) ? response : [{ address: response as string, family: given }];
    for (const each of all) socket.emit('lookup', error, each.address, each.family, host);
    const valid = all.filter((each) => isAddress(each.address) && [4, 6].includes(each.family ?? 0));
    const [first] = all;
    if (error) process.nextTick(found, error, []);
    else if (valid.length > 0) found(null, interleaveFamilies(valid.map(({ address }) => address)));
    else if (isAddress(first?.address)) process.nextTick(found, invalidFamily(first.family, host, port), []);
    else process.nextTick(found, invalidAddress(first?.address), []);
  });
}

const isAddress = (value: unknown): value is string => typeof value === 'string' && isIP(value) !== 0;

/** Removes duplicate addresses, and alternates IPv4 and IPv6. */
function interleaveFamilies(addresses: readonly string[]): readonly string[] {
  const all = [...new Set(addresses)];
  const first = all.filter((each) => isIP(each) === isIP(all[0] ?? ''));
  const others = all.filter((each) => !first.includes(each));
  return all.flatMap((_each, at) => [first[at] ?? [], others[at] ?? []].flat());
}

/** Returns whether a host name or address refers to the current program's own machine. */
export const isOwnAddress = (host: string): boolean =>
  OWN_ADDRESS.test(host) || nodeOf(program().kernel, host) === program().kernel.self;

/** The bind error for `localAddress` and `localPort`; null if they are available. */
function bindError(target: Target): Error | null {
  // Some packages pass null instead of undefined.
  const [localAddress, localPort] = [target.localAddress ?? undefined, target.localPort ?? undefined];
  if (localAddress === undefined && localPort === undefined) return null;
  const { kernel } = program();
  const isOwn = localAddress === undefined || isOwnAddress(localAddress);
  const code = !isOwn
    ? 'EADDRNOTAVAIL'
    : localPort !== undefined && kernel.ports.isTaken(localPort)
      ? 'EADDRINUSE'
      : null;
  if (code === null) return null;
  const details = { errno: isOwn ? -98 : -99, code, syscall: 'bind', address: localAddress, port: localPort };
  return Object.assign(new Error(`bind ${code} ${localAddress}:${localPort ?? 0}`), details);
}

/** The error for an invalid family from the program's `lookup`. */
function invalidFamily(family: unknown, host: string, port: number): Error {
  const error = new RangeError(`Invalid address family: ${String(family)} ${host}:${port}`);
  return Object.assign(error, { code: 'ERR_INVALID_ADDRESS_FAMILY', host, port });
}

/** The error for an invalid address from the program's `lookup`. */
function invalidAddress(address: unknown): Error {
  const error = new TypeError(`Invalid IP address: ${String(address)}`);
  return withCode(error, 'ERR_INVALID_IP_ADDRESS');
}

import real, { ADDRCONFIG, ALL, V4MAPPED } from 'node:dns';
import { isIP } from 'node:net';
import { promisify } from 'node:util';
import { program } from '../../runtime/current.ts';
import { expectInteger } from '../internal/argument-errors.ts';
import { addressesOf, NameServer, serviceOf } from './name-server.ts';
import type { Address } from './name-server.ts';
import { emitEntry } from '../diagnostics/performance-entries.ts';
import { registerPatchable } from '../internal/replaced-functions.ts';
import { timeOfRequest } from '../diagnostics/resource-timing.ts';
import { settingOf } from '../internal/settings.ts';
import { bindToContext, captureContext } from '../timers/timers.ts';
import { refuseOptions } from '../api/refused-options.ts';

type Call = (...given: unknown[]) => unknown;
type Done = (error: Error | null, ...found: unknown[]) => void;

/**
 * An IP address that replaces the host name in calls of Node's `lookup`, so that Node validates the options
 * without sending a query.
 */
const PLACEHOLDER_ADDRESS = '127.0.0.1';

function placeholderHost(host: unknown): unknown {
  // Node rejects an empty name.
  return typeof host === 'string' && host !== '' ? PLACEHOLDER_ADDRESS : host;
}

/**
 * Returns the IP addresses of `host` for `dns.lookup`, in the address family that `options` requests. Node
 * has already validated `options`.
 */
function lookupAddresses(host: unknown, options: unknown): Address[] {
  const { family = options } = Object(options) as { readonly family?: unknown };
  return typeof host === 'string' && host !== ''
    ? addressesOf(program().kernel, host, family === 6 || family === 'IPv6')
    : [];
}

/** Emits the `dns` performance entry. */
function emitLookupEntry(hostname: unknown, given: unknown, found: readonly Address[], start: number): void {
  const {
    family = 0,
    hints = 0,
    verbatim = true,
    order = 'verbatim',
  } = Object(given) as Record<string, unknown>;
  const addresses = found.map(({ address }) => address);
  emitEntry('dns', 'lookup', start, { hostname, family, hints, verbatim, order, addresses });
}

const NO_ADDRESS = { address: null, family: 4 };

/** Implements `dns.lookup` for the host names of simulated nodes. */
export function lookup(host: unknown, ...given: unknown[]): unknown {
  const at = given.findLastIndex((each) => typeof each === 'function');
  const callback = given[at] as Done | undefined;
  const done =
    callback === undefined || isIP(String(host)) > 0
      ? callback
      : bindToContext(callback as () => void, 'GETADDRINFOREQWRAP');
  const start = timeOfRequest();
  const onValidated = (_error: null, first: unknown): void => {
    const options = at > 0 ? given[0] : undefined;
    let addresses: readonly Address[];
    try {
      addresses = lookupAddresses(host, options);
    } catch (error) {
      done?.(error as Error);
      return;
    }
    if (!isIP(String(host))) emitLookupEntry(host, options, addresses, start);
    const { address, family } = addresses[0] ?? NO_ADDRESS;
    if (Array.isArray(first)) done?.(null, addresses);
    else done?.(null, address, family);
  };
  return (real.lookup as Call)(placeholderHost(host), ...(at < 0 ? given : given.with(at, onValidated)));
}

/** Implements `dns.promises.lookup` for the host names of simulated nodes. */
function promisedLookup(host: unknown, options?: unknown): Promise<unknown> {
  const validation = (real.promises.lookup as Call)(placeholderHost(host), options) as Promise<unknown>;
  return validation.then((first) => {
    const addresses = lookupAddresses(host, options);
    return Array.isArray(first) ? addresses : (addresses[0] ?? NO_ADDRESS);
  });
}

/** Validates an address and a port with Node's `lookupService`, which always throws without a callback. */
function expectService(...given: unknown[]): void {
  try {
    (real.lookupService as Call)(...given, null);
  } catch (error) {
    if (!String(error).includes('"callback"')) throw error;
  }
}

function namelessError(hostname: string): Error {
  const details = { errno: -3008, code: 'ENOTFOUND', syscall: 'getnameinfo', hostname };
  return Object.assign(new Error(`getnameinfo ENOTFOUND ${hostname}`), details);
}

/** Implements `dns.lookupService` for the addresses of simulated nodes. */
function lookupService(...given: unknown[]): void {
  const [address, port, done] = given;
  if (given.length !== 3 || typeof done !== 'function') (real.lookupService as Call)(...given);
  expectService(address, port);
  const found = serviceOf(program().kernel, String(address), Number(port));
  if (found === null) process.nextTick(done as Done, namelessError(String(address)));
  else process.nextTick(done as Done, null, found.hostname, found.service);
}

/** Implements `dns.promises.lookupService` for the addresses of simulated nodes. */
function promisedLookupService(...given: unknown[]): Promise<object> {
  if (given.length !== 2) (real.promises.lookupService as Call)(...given);
  const [address, port] = given;
  expectService(address, port);
  const found = serviceOf(program().kernel, String(address), Number(port));
  return found === null ? Promise.reject(namelessError(String(address))) : Promise.resolve(found);
}

Object.defineProperty(lookup, promisify.custom, { value: promisedLookup });
Object.defineProperty(lookupService, promisify.custom, { value: promisedLookupService });

interface ResolverOptions {
  readonly timeout?: unknown;
  readonly tries?: unknown;
}

interface Resolver {
  _handle: NameServer;
}

const MAX_INT32 = 2 ** 31 - 1;

/**
 * Creates a `Resolver` class that queries simulated nodes. It inherits Node's methods but not its constructor, which
 * would open a real channel.
 */
function resolverOf(Real: { readonly prototype: object }): new (options?: ResolverOptions) => Resolver {
  class Resolver {
    _handle: NameServer;

    constructor(options?: ResolverOptions) {
      captureContext('DNSCHANNEL');
      const { timeout = -1, tries = 4 } = { ...options };
      expectInteger('options.timeout', timeout, -1, MAX_INT32);
      expectInteger('options.tries', tries, 1, MAX_INT32);
      refuseOptions('dns.Resolver', options);
      this._handle = new NameServer(timeout, tries);
    }
  }
  Object.setPrototypeOf(Resolver.prototype, Real.prototype);
  return Resolver;
}

const Resolver = resolverOf(real.Resolver);
const PromisedResolver = resolverOf(real.promises.Resolver);

/** The module-level query functions, bound to the default resolver. */
function queriesOf(resolver: Resolver): Record<string, unknown> {
  const names = Object.keys(real).filter((name) => /^(?:resolve|reverse|getServers|setServers)/.test(name));
  const hasMethod = (name: string): boolean => typeof Reflect.get(resolver, name) === 'function';
  return Object.fromEntries(
    names.filter(hasMethod).map((name) => [name, (Reflect.get(resolver, name) as Call).bind(resolver)]),
  );
}

/** The error codes, which are the module's only string exports. */
const CODES = Object.fromEntries(Object.entries(real).filter(([, value]) => typeof value === 'string'));

/** Creates the simulated `node:dns`, which resolves the names and addresses of nodes. */
export function dnsModule(): object {
  const [getDefaultResultOrder, setDefaultResultOrder] = settingOf(
    real.getDefaultResultOrder,
    real.setDefaultResultOrder,
  );
  const resolver = new Resolver();
  const order = { getDefaultResultOrder, setDefaultResultOrder };
  const promiseResolver = new PromisedResolver();
  // The callback API and the promise API share one list of servers.
  promiseResolver._handle = resolver._handle;
  const promises = {
    ...queriesOf(promiseResolver),
    ...order,
    ...CODES,
    lookup: promisedLookup,
    lookupService: promisedLookupService,
    Resolver: PromisedResolver,
  };
  return registerPatchable('dns', {
    ...queriesOf(resolver),
    ...order,
    lookup,
    lookupService,
    Resolver,
    promises,
    ...CODES,
    ADDRCONFIG,
    ALL,
    V4MAPPED,
  });
}

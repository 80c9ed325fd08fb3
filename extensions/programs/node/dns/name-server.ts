import { isIP } from 'node:net';
import { boundHostOf, nodeOf, resolvedAddressOf } from '../../os/tcp/addresses.ts';
import { program } from '../../runtime/current.ts';
import type { Kernel } from '../../runtime/kernel.ts';
import { withCode } from '../internal/argument-errors.ts';
import { missingHostHint } from '../../os/tcp/missing-server.ts';
import { typeOf } from './messages.ts';
import type { QueryResult } from './messages.ts';
import { queryServers } from './query.ts';
import { captureContext } from '../timers/timers.ts';
import { dnsFailure } from '../../os/tcp/failures.ts';
import { PUBLIC } from '../../os/tcp/bindings.ts';

/** An address, as `dns.lookup` gives it. */
export interface Address {
  readonly address: string;
  readonly family: number;
}

/** A query that Node's resolver has validated. */
interface QueryRequest {
  readonly callback?: (error: Error) => void;
  readonly reject?: (error: Error) => void;
  /** Delivers the query's result by calling the callback or fulfilling the promise. */
  oncomplete(error: null, found: unknown, ttls?: readonly number[]): void;
}

const ERRNO: Readonly<Record<string, number>> = { getaddrinfo: -3008 };

function dnsError(code: string, syscall: string, hostname: string, isOfNodes = true): Error {
  const hint = code === 'ENOTFOUND' && isOfNodes ? `: ${missingHostHint(hostname)}` : '';
  return Object.assign(new Error(`${syscall} ${code} ${hostname}${hint}`), {
    errno: ERRNO[syscall],
    code,
    syscall,
    hostname,
  });
}

/**
 * Simulates `getaddrinfo`: returns the addresses of a host. @throws if no node has the name, or DNS is down
 */
export function addressesOf(kernel: Kernel, host: string, wantsIPv6: boolean): Address[] {
  if (isIP(host) !== 0) return [{ address: host, family: isIP(host) }];
  const outage = dnsFailure(kernel, host);
  if (outage !== null) throw outage;
  const node = nodeOf(kernel, host);
  if (node === null) throw dnsError('ENOTFOUND', 'getaddrinfo', host);
  const address = resolvedAddressOf(host, node);
  if (!wantsIPv6) return [{ address, family: 4 }];
  return [{ address: host === 'localhost' ? '::1' : `::ffff:${address}`, family: 6 }];
}

const SERVICES: Readonly<Record<number, string>> = { 22: 'ssh', 53: 'domain', 80: 'http', 443: 'https' };

/** Simulates `getnameinfo`. An address or port that has no name is returned unchanged. */
export function serviceOf(
  kernel: Kernel,
  address: string,
  port: number,
): { hostname: string; service: string } | null {
  const node = nodeOf(kernel, address);
  const hostname = node !== null && boundHostOf(address) !== PUBLIC ? 'localhost' : kernel.nodes[node ?? -1];
  return hostname === undefined ? null : { hostname, service: SERVICES[port] ?? String(port) };
}

const INVALID = -22;
const PENDING = -1000;
const TTL_SECONDS = 60;

type Server = readonly [address: string, port: number];

/** Node's default timeout for a server that has not responded yet. */
const DEFAULT_TIMEOUT_MS = 2000;

/** The reverse-lookup name of an IPv4 address. */
const reverseLookupName = (address: string): string =>
  `${address.split('.').reverse().join('.')}.in-addr.arpa`;

/**
 * Replaces the c-ares channel under Node's resolvers. It queries DNS servers that are nodes; if none is configured,
 * it resolves the names of nodes itself.
 */
export class NameServer {
  #servers: readonly Server[] = [['10.0.0.254', 53]];
  readonly #pending = new Map<QueryRequest, () => void>();
  readonly #timeoutMs: number;
  readonly #rounds: number;

  constructor(timeoutMs: number, rounds: number) {
    this.#timeoutMs = timeoutMs < 0 ? DEFAULT_TIMEOUT_MS : timeoutMs;
    this.#rounds = rounds;
  }

  getServers(): Server[] {
    return this.#servers.map(([address, port]) => [address, port]);
  }

  setServers(servers: readonly (readonly [family: number, address: string, port: number])[]): number {
    if (this.#pending.size > 0) return PENDING;
    this.#servers = servers.map(([, address, port]) => [address, port]);
    return 0;
  }

  strerror(): string {
    return 'There are pending queries.';
  }

  /** Validates the local addresses, which have no effect in the simulation. */
  setLocalAddress(first: string, second?: string): void {
    const given = second === undefined ? [first] : [first, second];
    const families = given.map((address) => isIP(address));
    if (families.includes(0)) throw withCode(new TypeError('Invalid IP address.'), 'ERR_INVALID_ARG_VALUE');
    if (families[0] === families[1])
      throw withCode(
        new TypeError(`Cannot specify two IPv${families[0]} addresses.`),
        'ERR_INVALID_ARG_VALUE',
      );
  }

  cancel(): void {
    for (const cancel of this.#pending.values()) cancel();
    this.#pending.clear();
  }

  queryA(request: QueryRequest, host: string): number {
    return this.#query(request, 'queryA', host, (node) => [resolvedAddressOf(host, node)]);
  }

  getHostByAddr(request: QueryRequest, address: string): number {
    if (isIP(address) === 0) return INVALID;
    return this.#query(request, 'getHostByAddr', address, (node) => [program().kernel.nodes[node]]);
  }

  /**
   * Starts a DNS query for `host`. If no DNS server is configured, `found` supplies the result: it returns
   * the records of the node with that name, or undefined if it has none of the requested type.
   */
  #query(
    request: QueryRequest,
    syscall: string,
    host: string,
    found: (node: number) => unknown[] | undefined,
  ): number {
    const fail = (code: string, isOfNodes = true): void =>
      (request.callback ?? request.reject)?.call(request, dnsError(code, syscall, host, isOfNodes));
    const servers = this.#servers.flatMap(([address, port]) => {
      const node = nodeOf(program().kernel, address);
      return node === null ? [] : [[node, port] as const];
    });
    const type = typeOf(syscall);
    if (servers.length > 0 && type !== undefined) {
      const inQueryContext = captureContext('QUERYWRAP');
      const onResult = (result: QueryResult): void => {
        this.#pending.delete(request);
        if (typeof result === 'string') fail(result, false);
        else request.oncomplete(null, ...result);
      };
      const name = syscall === 'getHostByAddr' ? reverseLookupName(host) : host;
      const query = { name, type, servers, timeoutMs: this.#timeoutMs, rounds: this.#rounds };
      const stop = queryServers(query, (result) => inQueryContext(() => onResult(result)));
      this.#pending.set(request, () => {
        stop();
        process.nextTick(fail, 'ECANCELLED');
      });
      return 0;
    }
    this.#pending.set(request, () => process.nextTick(fail, 'ECANCELLED'));
    process.nextTick(() => {
      if (!this.#pending.delete(request)) return;
      const node = nodeOf(program().kernel, host);
      const result = node === null ? null : found(node);
      if (program().kernel.out.isDnsDown?.() === true) fail('ESERVFAIL');
      else if (result === null) fail('ENOTFOUND');
      else if (result === undefined) fail('ENODATA');
      else request.oncomplete(null, result, [TTL_SECONDS]);
    });
    return 0;
  }

  static {
    const others = ['Any', 'Aaaa', 'Caa', 'Cname', 'Mx', 'Naptr', 'Ns', 'Ptr', 'Soa', 'Srv', 'Tlsa', 'Txt'];
    for (const name of others.map((type) => `query${type}`))
      Object.defineProperty(this.prototype, name, {
        value(this: NameServer, request: QueryRequest, host: string): number {
          return this.#query(request, name, host, () => undefined);
        },
      });
  }
}

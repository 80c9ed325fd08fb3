import { parseAddress } from './path/addresses.ts';
import type { Server } from './servers.ts';
import type { Statement } from './words.ts';

/** A `connect` rule of a health check, or undefined for the connection that HAProxy opens without one. */
export type Connect = Statement | undefined;

/** Returns the `connect` rules among those of an `http-check` or a `tcp-check`. */
export function connectsOf(rules: readonly Statement[]): readonly Statement[] {
  return rules.filter((rule) => rule[1]?.text === 'connect');
}

/** Whether a connection has TLS. A server's `ssl` does not apply to a check of another address or port. */
export function opensTls(connect: Connect, { options }: Server): boolean {
  const byDefault =
    options.has('check-ssl') ||
    (options.has('ssl') && !['port', 'addr', 'no-check-ssl'].some((name) => options.has(name)));
  return connect?.some(({ text }) => text === 'ssl' || (text === 'default' && byDefault)) ?? byDefault;
}

/** Whether a connection goes to another address than clients do, where another program may respond. */
export function isDiverted(connect: Connect, { address, options }: Server): boolean {
  const target = parseAddress(address);
  const words = connect?.map(({ text }) => text) ?? [];
  const differs = (name: string, own: string | number | undefined): boolean => {
    const value = words.includes(name) ? words[words.indexOf(name) + 1] : options.get(name)?.value?.text;
    return value !== undefined && value !== String(own);
  };
  return differs('addr', target?.host) || differs('port', target?.ports[0]);
}

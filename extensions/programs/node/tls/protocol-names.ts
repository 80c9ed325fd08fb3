import tls from 'node:tls';

type Convert = (names: unknown, out: { ALPNProtocols?: unknown }) => void;

/**
 * Node's own function that encodes ALPN protocol names in their wire format. It also rejects names that are
 * too long.
 */
export const convertALPNProtocols = Reflect.get(tls, 'convertALPNProtocols') as Convert;

/** Parses ALPN protocol names from their length-prefixed wire format. */
export function parseAlpnProtocols(given: unknown): readonly string[] {
  const names = [];
  if (given instanceof Uint8Array)
    for (let at = 0; at < given.length; at += 1 + (given[at] ?? 0))
      names.push(Buffer.from(given.subarray(at + 1, at + 1 + (given[at] ?? 0))).toString('latin1'));
  return names;
}

import { writtenText } from '../../../sim/format/yaml/yaml-location.ts';
import { UNREADABLE } from '../../../sim/format/yaml/schema.ts';
import type { Schema } from '../../../sim/format/yaml/schema.ts';

/** The transport names with which an OpenZiti address can begin, such as `tls`. */
export const SCHEMES = ['tls', 'tcp', 'dtls', 'udp', 'quic', 'ws', 'wss', 'transwarp', 'transwarptls'];

/**
 * Matches any plausible host name, such as `CTRL_1`, or an IPv6 address in brackets. It rejects a placeholder
 * such as `<HOST>`.
 */
const PATTERN = `^(${SCHEMES.join('|')}):(\\[[0-9A-Fa-f:.]+\\]|[\\w.\\-\\u0080-\\uffff]+):\\d{1,5}$`;
const ADDRESS = new RegExp(PATTERN);
const PORT_MAX = 65_535;

/** The schema of a controller's address, in OpenZiti's notation. */
export const address: Schema<string> = {
  expected: `an address such as tls:ctrl1.example:1280 (the scheme is ${SCHEMES.slice(0, -1).join(', ')} or ${SCHEMES.at(-1) ?? ''})`,
  read(node, location) {
    const written = writtenText(node);
    if (written !== null && isAddress(written)) return written;
    location.report(node, { expected: this.expected, nearest: nearestAddress(written ?? '') });
    return UNREADABLE;
  },
  print: (value) => value,
  jsonSchema: () => ({ type: 'string', pattern: PATTERN }),
};

/**
 * Suggests the intended address for a text that lacks its scheme or is a URL. Returns null if there is no
 * valid suggestion.
 */
export function nearestAddress(written: string): string | null {
  const text = written.trim().replace(/\/+$/, '');
  const [, scheme = '', rest = ''] = /^(\w+):(?:\/\/)?(.*)$/.exec(text) ?? [];
  const known = SCHEMES.find((each) => each === scheme.toLowerCase()) ?? 'tls';
  return [`tls:${text}`, `${known}:${rest}`].find(isAddress) ?? null;
}

function isAddress(text: string): boolean {
  const port = Number(text.slice(text.lastIndexOf(':') + 1));
  return ADDRESS.test(text) && port >= 1 && port <= PORT_MAX;
}

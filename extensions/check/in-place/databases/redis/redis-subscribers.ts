/** Matches the reply to a subscription or to its end: the type of the reply, the kind of channel, and `un`. */
const SUBSCRIPTION = /^([*>])3\r\n\$\d+\r\n([ps]?)(un)?subscribe\r\n/;

/** Returns the strings at the start of an array. They are in Latin-1, so that binary ones keep their bytes. */
export function stringsIn(array: Buffer): readonly string[] {
  const strings: string[] = [];
  for (let at = array.indexOf('\n') + 1; at > 0 && array.toString('latin1', at, at + 1) === '$';) {
    const start = array.indexOf('\n', at) + 1;
    const length = Number(array.toString('latin1', at + 1, start));
    if (!(length >= 0)) break;
    strings.push(array.toString('latin1', start, start + length));
    at = start + length + 2;
  }
  return strings;
}

/** Encodes strings in Latin-1 as an array, or with the type `>` as a pushed message. */
export function encodeStrings(strings: readonly string[], type = '*'): Buffer {
  const parts = strings.map((each) => `$${each.length}\r\n${each}\r\n`);
  return Buffer.from(`${type}${strings.length}\r\n${parts.join('')}`, 'latin1');
}

function matchesGlob(glob: string, channel: string): boolean {
  const literal = (character: string): string =>
    `\\x${character.charCodeAt(0).toString(16).padStart(2, '0')}`;
  const source = glob.replace(/\\(.)|\[(\^?)((?:\\.|[^\]])*)\]|./gs, (all, escaped, not, members) => {
    if (typeof members === 'string')
      return `[${String(not)}${members.replace(/\\?([^-])/gs, (_, each: string) => literal(each))}]`;
    return all === '*' ? '.*' : all === '?' ? '.' : literal(String(escaped ?? all));
  });
  try {
    return new RegExp(`^${source}$`, 's').test(channel);
  } catch {
    return false;
  }
}

/** The subscriptions of one connection of the tests. It gets the messages of experiments, which the server never sees. */
export class RedisSubscriber {
  private readonly send: (bytes: Buffer) => void;
  /** The channels, the patterns and the shard channels, by the prefix of their commands. */
  private readonly subscriptions = new Map(['', 'p', 's'].map((prefix) => [prefix, new Set<string>()]));
  /** The type of its messages, which depends on the version of the protocol. */
  private type = '*';

  /** `send` writes to the client, between two whole replies. */
  constructor(send: (bytes: Buffer) => void) {
    this.send = send;
  }

  /** Follows a reply of the server. */
  observe(reply: Buffer): void {
    const [, type, prefix = '', ends] = SUBSCRIPTION.exec(reply.toString('latin1', 0, 32)) ?? [];
    if (type === undefined) return;
    this.type = type;
    this.subscriptions.get(prefix)?.[ends === undefined ? 'add' : 'delete'](stringsIn(reply)[1] ?? '');
  }

  /** Sends the client what it would get for a PUBLISH or an SPUBLISH with these arguments. */
  receive([verb, channel = '', message = '']: readonly string[]): void {
    const prefix = verb === 'SPUBLISH' ? 's' : '';
    if (this.subscriptions.get(prefix)?.has(channel) === true)
      this.send(encodeStrings([`${prefix}message`, channel, message], this.type));
    for (const pattern of prefix === '' ? (this.subscriptions.get('p') ?? []) : [])
      if (matchesGlob(pattern, channel))
        this.send(encodeStrings(['pmessage', pattern, channel, message], this.type));
  }
}

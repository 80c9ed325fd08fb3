import { isUtf8 } from 'node:buffer';

/** A key that is stored by its value, because its dump would hold a secret: compressed, and under a checksum. */
export interface RedisValueRow {
  readonly type: keyof typeof COMMANDS;
  readonly expiresAt: number | null;
  readonly value: unknown;
}

type Fields = Readonly<Record<string, string>>;

/** The first byte of a dump, for each encoding of a set. Only that tells a set's value from a list's. */
const SET_ENCODINGS = [2, 11, 20];

/** The commands that create a value of each type, without their key. */
const COMMANDS = {
  string: (value: string) => [['SET', value]],
  list: (items: readonly string[]) => items.map((item) => ['RPUSH', item]),
  set: (members: readonly string[]) => members.map((member) => ['SADD', member]),
  hash: (fields: Fields) => Object.entries(fields).map((field) => ['HSET', ...field]),
  zset: (members: readonly { member: string; score: string }[]) =>
    members.map(({ member, score }) => ['ZADD', score, member]),
  stream: (entries: readonly { id: string; fields: Fields }[]) =>
    entries.map(({ id, fields }) => ['XADD', id, ...Object.entries(fields).flat()]),
} as const;

/** Returns the type of a key from its dump in Base64, and from its value as the store has read it. */
export function typeOf(dump: string, value: unknown): RedisValueRow['type'] {
  if (!Array.isArray(value)) return typeof value === 'string' ? 'string' : 'hash';
  const first: unknown = value[0];
  if (typeof first === 'object' && first !== null) return 'member' in first ? 'zset' : 'stream';
  return SET_ENCODINGS.includes(Buffer.from(dump, 'base64')[0] ?? 0) ? 'set' : 'list';
}

/** Returns the commands that create a key, without the key. Each word is hexadecimal. */
export function commandsOf({ type, value }: RedisValueRow): readonly (readonly string[])[] {
  return COMMANDS[type](value as never).map((words) => words.map(hexOf));
}

/** The store reads bytes that are not UTF-8 as `0x` and their hexadecimal digits. */
function hexOf(text: string): string {
  const isBytes = /^0x(?:[\da-f]{2})+$/.test(text) && !isUtf8(Buffer.from(text.slice(2), 'hex'));
  return isBytes ? text.slice(2) : Buffer.from(text).toString('hex');
}

import { CommandError } from '../host/command-error.ts';

/** A server that keeps a queue. */
export interface QueueAddress {
  /** As given, with its password. */
  readonly url: string;
  /** As it is shown: without user, password and options. */
  readonly shown: string;
  readonly engine: 'redis' | 'postgres';
}

/** The schemes that are understood, and what answers there. */
const ENGINES: Readonly<Record<string, QueueAddress['engine']>> = {
  'redis:': 'redis',
  'rediss:': 'redis',
  'postgres:': 'postgres',
  'postgresql:': 'postgres',
};

/** The value of `--queue`. What is wrong with it is said without repeating it: it may have a password in it. */
export function queueAddress(text: string): QueueAddress {
  const url = URL.canParse(text.trim()) ? new URL(text.trim()) : null;
  const engine = ENGINES[url?.protocol ?? ''];
  if (url === null || engine === undefined || url.hostname === '')
    throw new CommandError(
      'usage',
      '--queue takes the address of a Redis or PostgreSQL server, such as redis://localhost:6379',
    );
  const path = url.pathname === '/' ? '' : url.pathname;
  return { url: url.href, shown: `${url.protocol}//${url.host}${path}`, engine };
}

/** A text in which no address has a user or a password. */
export function withoutPasswords(text: string): string {
  return text.replace(/(\w:\/\/)\S*@/g, '$1');
}

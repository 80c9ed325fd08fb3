import { CommandError } from '../host/command-error.ts';

/** The address of the Redis or PostgreSQL server that holds a campaign queue. */
export interface QueueAddress {
  /** The URL as given, including its password. */
  readonly url: string;
  /** The URL for messages, without user, password and options. */
  readonly shown: string;
  readonly engine: 'redis' | 'postgres';
}

/** The server engine for each supported URL scheme. */
const ENGINES: Readonly<Record<string, QueueAddress['engine']>> = {
  'redis:': 'redis',
  'rediss:': 'redis',
  'postgres:': 'postgres',
  'postgresql:': 'postgres',
};

/**
 * Parses the value of `--queue`. The error message does not repeat the value, which may contain a password.
 */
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

/** Removes the user and password from every URL in a text. */
export function withoutPasswords(text: string): string {
  return text.replace(/(\w:\/\/)\S*@/g, '$1');
}

import type { DatabaseKind, Target } from '../messages/messages.ts';

/** The kind of server behind each default port. */
export const USUAL_PORTS: Readonly<Record<number, DatabaseKind>> = {
  5432: 'postgres',
  3306: 'mariadb',
  27017: 'mongodb',
  6379: 'redis',
};
const SCHEMES: Readonly<Record<string, DatabaseKind>> = {
  postgres: 'postgres',
  postgresql: 'postgres',
  mysql: 'mariadb',
  mariadb: 'mariadb',
  mongodb: 'mongodb',
  redis: 'redis',
};

/** Matches the start of a database's URL: its scheme, its credentials, its host and its port. */
export const DATABASE_URL =
  /\b(postgres(?:ql)?|mysql|mariadb|mongodb|redis)2?(?:\+(?!srv)\w+)?:\/\/([^\s/"'?]*@)?(\[[\da-f:]+\]|[\w.-]+)(?::(\d+))?(?=[/?\s"';&|)]|$)/g;

/** The kind of server and the address in a match of {@link DATABASE_URL}. */
export function serverOfUrl([, scheme = '', , host = '', port]: readonly (string | undefined)[]): {
  readonly kind: DatabaseKind;
  readonly address: { readonly host: string; readonly port: number };
} {
  const kind = SCHEMES[scheme] ?? 'postgres';
  const usualPort = Object.keys(USUAL_PORTS).find((each) => USUAL_PORTS[Number(each)] === kind);
  return { kind, address: { host: host.replace(/[[\]]/g, ''), port: Number(port ?? usualPort) } };
}

/** Matches a URL whose parameters override its host or its port. */
export const ADDRESS_IN_PARAMETER =
  /\b(?:postgres|mysql|mariadb|mongodb|redis)[\w+]*:\/\/[^\s"']*[?&](?:host|hostaddr|port|(?:unix_)?socket)=/;

/** Whether a URL leads to the hub once its address has been replaced. */
export function isRedirectable(url: string): boolean {
  return url.search(DATABASE_URL) >= 0 && !ADDRESS_IN_PARAMETER.test(url);
}

/** Replaces the address in each database URL of a text by a loopback port. `portFor` also gets the address as it is written. */
export function redirectAddresses(
  text: string,
  portFor: (target: Target, address: string) => number,
): string {
  return text.replace(DATABASE_URL, (...match: (string | undefined)[]) => {
    const [whole = '', , , host = '', port] = match;
    const address = port === undefined ? host : `${host}:${port}`;
    return `${whole.slice(0, -address.length)}127.0.0.1:${portFor(serverOfUrl(match), address)}`;
  });
}

const LOOPBACK_MONGODB_URL =
  /\b(mongodb:\/\/(?:[^\s/"'?]*@)?127\.0\.0\.1:\d+)(\/[^\s"'?\\]*)?(?:\?([^\s"'\\]*))?/g;

/**
 * Adds `directConnection=true` to each redirected MongoDB URL in a text. Without it, a native client discovers the
 * real addresses of a replica set's members, and connects to them instead of the hub.
 */
export function withDirectConnections(text: string): string {
  return text.replace(LOOPBACK_MONGODB_URL, (_url, server: string, path?: string, query?: string) => {
    const options = query?.split('&').filter((option) => !/^(?:directConnection=|$)/i.test(option)) ?? [];
    return `${server}${path ?? '/'}?${[...options, 'directConnection=true'].join('&')}`;
  });
}

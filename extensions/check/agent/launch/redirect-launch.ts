import type { Address, PortTarget } from '../messages/messages.ts';
import { isRedirectable, redirectAddresses, withDirectConnections } from './database-urls.ts';

/** The variables of a process. */
export type Environment = Record<string, string | undefined>;

/** What a program is started with. For a shell, an argument may be a whole command line. */
export interface Launch {
  readonly args: readonly string[];
  readonly env: Environment;
}

/** Returns the hub's port for a target. */
export type PortFor = (target: PortTarget) => number;

/** The variable that holds the {@link Originals} of a launch, as JSON. */
const ORIGINALS_VARIABLE = 'LOCKSTEP_IN_PLACE_ORIGINALS';
const URL_SCHEME = /^(?:jdbc:)?(?:postgres(?:ql)?|mysql2?|mariadb|mongodb|rediss?)(?:\+\w+)?:\/\//;
/** A client of PostgreSQL takes what such a URL lacks from its variables. */
const WITHOUT_HOST = /^postgres(?:ql)?:\/\/(?:[^/@]*@)?\/(?!.*[?&](?:host|hostaddr|port|service)=)/;

/** What a redirection has replaced. */
interface Originals {
  /** An original of null means that the variable was not set. */
  readonly variables: (readonly [name: string, redirected: string, original: string | null])[];
  /** The host and the port in a URL, by their replacement. */
  readonly addresses: Record<string, string>;
}

/** The server that a client of PostgreSQL reaches with these variables. */
export function postgresAddressOf(env: Environment): Address {
  const host = env['PGHOSTADDR'] || env['PGHOST'] || 'localhost';
  const port = Number(env['PGPORT'] || 5432);
  return host.startsWith('/') ? { path: `${host}/.s.PGSQL.${port}` } : { host, port };
}

/**
 * Points the database URLs and PostgreSQL's variables of any program to the hub. It is unknown whether the program uses
 * them, so a URL that cannot be redirected leads to a port that stops the run only if the program connects.
 */
export function redirectLaunch({ args, env }: Launch, portFor: PortFor): Launch {
  const originals: Originals = { variables: [], addresses: {} };
  const redirect = (text: string): string =>
    redirectAddresses(text, (target, address) => {
      const port = portFor(target);
      originals.addresses[`127.0.0.1:${port}`] = address;
      return port;
    });
  const redirectValue = (value: string, place: string): string => {
    const [scheme] = URL_SCHEME.exec(value) ?? [];
    if (scheme === undefined || WITHOUT_HOST.test(value)) return redirect(value);
    if (isRedirectable(value)) return withDirectConnections(redirect(value));
    const refusal = `a program other than Node uses the URL in ${place}, which cannot be redirected to a copy: it must have one host, and no TLS`;
    return `${scheme.replace('+srv', '')}127.0.0.1:${portFor({ refusal })}/`;
  };
  const redirected = { ...env };
  const set = (name: string, value: string): void => {
    if (value !== env[name]) originals.variables.push([name, value, env[name] ?? null]);
    redirected[name] = value;
  };
  for (const [name, value] of Object.entries(env))
    if (typeof value === 'string') set(name, redirectValue(value, name));
  const usesVariables =
    ['PGHOST', 'PGHOSTADDR', 'PGPORT', 'PGDATABASE'].some((name) => env[name] !== undefined) ||
    [...args, ...Object.values(env)].some((value = '') => WITHOUT_HOST.test(value));
  if (usesVariables) {
    set('PGHOST', '127.0.0.1');
    set('PGPORT', String(portFor({ kind: 'postgres', address: postgresAddressOf(env) })));
    if (env['PGHOSTADDR'] !== undefined) set('PGHOSTADDR', '127.0.0.1');
  }
  const redirectedArgs = args.map((arg) => redirectValue(arg, 'its arguments'));
  return { args: redirectedArgs, env: { ...redirected, [ORIGINALS_VARIABLE]: JSON.stringify(originals) } };
}

/**
 * Undoes {@link redirectLaunch} in a Node process, whose agent redirects its sockets instead. So the tests see their own
 * configuration, also in the values that a shell has derived from it.
 */
export function restoreLaunch({ argv, env }: { readonly argv: string[]; readonly env: Environment }): void {
  const json = env[ORIGINALS_VARIABLE];
  if (json === undefined) return;
  Reflect.deleteProperty(env, ORIGINALS_VARIABLE);
  const { variables, addresses } = JSON.parse(json) as Originals;
  const restore = (text: string): string =>
    variables.find(([, redirected]) => redirected === text && URL_SCHEME.test(text))?.[2] ??
    text.replace(/127\.0\.0\.1:\d+/g, (address) => addresses[address] ?? address);
  for (const [name, value = ''] of Object.entries(env)) {
    const [, , original = restore(value)] =
      variables.find(([each, redirected]) => each === name && redirected === value) ?? [];
    if (original === null) Reflect.deleteProperty(env, name);
    else if (original !== value) env[name] = original;
  }
  argv.splice(0, argv.length, ...argv.map(restore));
}

import { program } from '../../runtime/current.ts';
import { unsupported } from '../unsupported/unsupported.ts';

/** Whether a value of an option that is not simulated can change what the program does. */
type Matters = (value: unknown) => boolean;

const always: Matters = () => true;

/** A limit on what a peer may do. Only a value below Node's default can reject more than the simulation does. */
function limit(usual: number): Matters {
  return (value) => Number(value) < usual;
}

const namesProxy = (variables: unknown): boolean =>
  ['http_proxy', 'HTTP_PROXY', 'https_proxy', 'HTTPS_PROXY'].some((name) =>
    Reflect.get(Object(variables), name),
  );

/**
 * The options that Node documents and the simulation lacks, by API. `testing/option-table.ts` lists the others.
 */
export const REFUSED_OPTIONS = {
  'child_process.fork': { execPath: (path) => path !== program().process.argv[0] },
  'dns.Resolver': { maxTimeout: always },
  'fs.readFile': { buffer: always },
  'fs.watch': {
    ignore: always,
    maxQueue: limit(2048),
    overflow: (value) => value !== 'ignore',
  },
  'http.Agent': { proxyEnv: namesProxy },
  http2: {
    maxSessionInvalidFrames: limit(1000),
    maxSessionRejectedStreams: limit(100),
    maxSettings: limit(32),
  },
  'net.Socket': { fd: always },
  'perf_hooks.monitorEventLoopDelay': { samplePerIteration: always },
  'sqlite.DatabaseSync': { limits: always },
  tls: { allowPartialTrustChain: always, sigalgs: always },
} as const satisfies Record<string, Record<string, Matters>>;

/** The values with which an option asks for nothing. */
const NEUTRAL: readonly unknown[] = [undefined, null, false, ''];

/** Ends the run if `given` has an option that the simulation lacks, with a value that matters. */
export function refuseOptions(api: keyof typeof REFUSED_OPTIONS, given: unknown): void {
  if (typeof given !== 'object' || given === null) return;
  const options: Readonly<Record<string, Matters>> = REFUSED_OPTIONS[api];
  for (const name in options) {
    const value: unknown = Reflect.get(given, name);
    if (NEUTRAL.includes(value)) continue;
    if ((options[name] as Matters)(value))
      unsupported(`the option ${name} of ${api}`, 'Leave it out in the simulation.', refuseOptions);
  }
}

/** Ends the run if a program's variables tell Node to send its requests through a proxy. */
export function refuseEnvProxy(env: Readonly<Record<string, string>>): void {
  if (env['NODE_USE_ENV_PROXY'] === '1' && namesProxy(env))
    unsupported('the variable NODE_USE_ENV_PROXY', 'Leave it out in the simulation.', refuseEnvProxy);
}

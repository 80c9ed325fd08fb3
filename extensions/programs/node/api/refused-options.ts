import { NODE_VERSION } from '../process/version.ts';
import { unsupported } from '../unsupported/unsupported.ts';

/** An option that is not simulated. */
interface RefusedOption {
  /** The first supported version of Node that knows it. */
  readonly since: number;
  /** Whether a value can change what the program does. By default, each one can. */
  readonly matters?: (value: unknown) => boolean;
}

/** A limit on what a peer may do. Only a value below Node's default can reject more than the simulation does. */
const limit = (usual: number, since = 20): RefusedOption => ({
  since,
  matters: (value) => Number(value) < usual,
});

const namesProxy = (variables: unknown): boolean =>
  ['http_proxy', 'HTTP_PROXY', 'https_proxy', 'HTTPS_PROXY'].some((name) =>
    Reflect.get(Object(variables), name),
  );

/**
 * The options that Node documents and the simulation lacks, by API. Those that change only bytes on the wire,
 * diagnostics or the use of memory are left out, as are those without an effect on Linux, such as `windowsHide`.
 */
export const REFUSED_OPTIONS = {
  'dns.Resolver': { maxTimeout: { since: 22 } },
  'fs.watch': {
    ignore: { since: 24 },
    maxQueue: limit(2048, 24),
    overflow: { since: 24, matters: (value) => value !== 'ignore' },
  },
  'http.Agent': { proxyEnv: { since: 22, matters: namesProxy } },
  http2: {
    Http1IncomingMessage: { since: 20 },
    Http1ServerResponse: { since: 20 },
    http1Options: { since: 24 },
    maxOriginSetSize: limit(128, 22),
    maxOutstandingPings: limit(10),
    maxSessionInvalidFrames: limit(1000),
    maxSessionRejectedStreams: limit(100),
    maxSettings: limit(32),
    remoteCustomSettings: { since: 20 },
  },
  'net.Socket': { fd: { since: 20 } },
  'perf_hooks.monitorEventLoopDelay': { samplePerIteration: { since: 24 } },
  'sqlite.DatabaseSync': { limits: { since: 24 } },
  tls: { allowPartialTrustChain: { since: 20 }, sigalgs: { since: 20 } },
} as const satisfies Record<string, Record<string, RefusedOption>>;

/** The values with which an option asks for nothing. */
const NEUTRAL: readonly unknown[] = [undefined, null, false, ''];

/** Ends the run if `given` has an option that the simulation lacks, with a value that matters. */
export function refuseOptions(api: keyof typeof REFUSED_OPTIONS, given: unknown): void {
  if (typeof given !== 'object' || given === null) return;
  const options: Readonly<Record<string, RefusedOption>> = REFUSED_OPTIONS[api];
  for (const name in options) {
    const value: unknown = Reflect.get(given, name);
    if (NEUTRAL.includes(value)) continue;
    const { since, matters } = options[name] as RefusedOption;
    if (NODE_VERSION >= since && matters?.(value) !== false)
      unsupported(`the option ${name} of ${api}`, 'Leave it out in the simulation.', refuseOptions);
  }
}

import { NODE_VERSION } from '../process/version.ts';
import { reportUnsimulated } from '../unsupported/unsupported.ts';

/**
 * The options that Node documents and the simulation ignores, by API. Each has the first supported version of Node
 * that knows it. Options without an effect on Linux, such as `windowsHide`, are left out.
 */
export const IGNORED_OPTIONS = {
  child_process: { detached: 20, gid: 20, shell: 20, uid: 20 },
  'dns.Resolver': { maxTimeout: 22 },
  fetch: { dispatcher: 20, integrity: 20 },
  'fs.watch': { ignore: 24, maxQueue: 24, overflow: 24 },
  'http.Agent': { proxyEnv: 22 },
  http2: {
    Http1IncomingMessage: 20,
    Http1ServerResponse: 20,
    http1Options: 24,
    maxDeflateDynamicTableSize: 20,
    maxHeaderListPairs: 20,
    maxOriginSetSize: 22,
    maxOutstandingPings: 20,
    maxReservedRemoteStreams: 20,
    maxSendHeaderBlockLength: 20,
    maxSessionInvalidFrames: 20,
    maxSessionMemory: 20,
    maxSessionRejectedStreams: 20,
    maxSettings: 20,
    paddingStrategy: 20,
    remoteCustomSettings: 20,
    streamResetBurst: 22,
    streamResetRate: 22,
  },
  'net.Socket': { fd: 20 },
  'net.Socket.setKeepAlive': { count: 24, interval: 24 },
  'perf_hooks.monitorEventLoopDelay': { samplePerIteration: 24 },
  'sqlite.DatabaseSync': { limits: 24 },
  tls: { allowPartialTrustChain: 20, certificateCompression: 24, enableTrace: 20, sigalgs: 20 },
  'vm.Script': { importModuleDynamically: 20 },
  'vm.runInThisContext': { timeout: 20 },
  'worker_threads.Worker': { resourceLimits: 20 },
} as const satisfies Record<string, Record<string, number>>;

/** The values with which an option asks for nothing. The last one lifts a limit. */
const NEUTRAL: readonly unknown[] = [undefined, null, false, '', Number.MAX_SAFE_INTEGER];

const HINT = 'The program has run as if the option were not set.';

/** Warns in the run's report of each option in `given` that has no effect in the simulation. */
export function reportIgnoredOptions(api: keyof typeof IGNORED_OPTIONS, given: unknown): void {
  if (typeof given !== 'object' || given === null) return;
  const options: Readonly<Record<string, number>> = IGNORED_OPTIONS[api];
  for (const name in options)
    if (!NEUTRAL.includes(Reflect.get(given, name)) && NODE_VERSION >= (options[name] ?? 0))
      reportUnsimulated(`the option ${name} of ${api}`, HINT);
}

/** Warns in the run's report of options of the `node` command that have no effect in the simulation. */
export function reportIgnoredFlags(names: readonly string[]): void {
  for (const name of names) reportUnsimulated(`the option ${name} of node`, HINT);
}

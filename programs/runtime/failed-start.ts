import type { Kernel } from './kernel.ts';

/**
 * Whether an uncaught error is a failed start, and no crash: after a fault, a server has used the network and does not listen
 * yet. Most servers exit if their database is down when they start, and rely on a restart; `programs-restart` checks that.
 */
export function isFailedStart(kernel: Kernel): boolean {
  const { out, ports, host, self } = kernel;
  const { statedRequests = [], version = null } = out;
  // A script judges starts itself, and a version that cannot start is what a test of an upgrade looks for.
  if (statedRequests.length === 0 || version !== null || out.followsFault?.() !== true) return false;
  const { hasListened, hasConnected } = ports.activity;
  const hasUsedNetwork = hasConnected || out.isDnsDown?.() === true;
  const isServer =
    host.servers.has(self) || statedRequests.some((each) => hostOf(each) === kernel.nodes[self]);
  return isServer && hasUsedNetwork && !hasListened;
}

/** The host in the URL of a request; null for a call or a path. */
function hostOf(request: unknown): string | null {
  const { url } = Object(request) as { readonly url?: unknown };
  return /^https?:\/\/([^/:?#]+)/.exec(String(url))?.[1] ?? null;
}

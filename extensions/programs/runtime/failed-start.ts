import type { Kernel } from './kernel.ts';

/**
 * Returns whether an uncaught error counts as a failed start rather than a crash. That is the case if, after
 * a fault, a server has used the network but is not listening yet. Most servers exit if their database is
 * down at startup and rely on being restarted, which `programs-restart` checks.
 */
export function isFailedStart(kernel: Kernel): boolean {
  const { out, ports, host, self } = kernel;
  const { statedRequests = [], version = null } = out;
  // A script checks starts itself, and an upgrade test exists to find a version that cannot start.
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

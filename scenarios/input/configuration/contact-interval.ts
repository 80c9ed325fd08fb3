import { isScalar } from 'yaml';
import type { Node } from 'yaml';
import { YamlLocation } from '../../../sim/format/yaml/yaml-location.ts';
import { MILLISECOND, formatDuration } from '../../../sim/index.ts';
import type { Micros } from '../../../sim/index.ts';
import type { ControllerConfiguration } from './configuration-schema.ts';
import { HEARTBEATS_PER_TIMEOUT } from '../settings/table.ts';
import { withDefaults } from './defaults.ts';
import { pathInFile, valueIn } from './key-in.ts';
import { unusedDuration } from './unused-keys.ts';

/** OpenZiti's default for `commitTimeout`. */
const COMMIT_TIMEOUT = 50 * MILLISECOND;

/** A lease that may expire between two messages from hashicorp/raft's leader to an idle follower. */
interface ShortLease {
  /** The setting to blame, which the file states, and the location of its value. */
  readonly node: Node;
  readonly location: YamlLocation;
  /** Whether the lease expires even after the shortest interval, so that no leader can stay. */
  readonly isHopeless: boolean;
  /** The interval and the lease, as a clause for a message. */
  readonly why: string;
}

/**
 * Compares the lease with the interval at which hashicorp/raft contacts an idle follower, and returns null if the
 * lease is longer. The library sends heartbeats after a tenth of `heartbeatTimeout`, and empty appends after
 * `commitTimeout`. It draws each wait from one to two times that value, and the responses to both renew the lease.
 */
export function findShortLease(
  stated: ControllerConfiguration,
  root: Node,
  top: YamlLocation,
): ShortLease | null {
  const { heartbeatTimeout, leaderLeaseTimeout } = withDefaults(stated).raft;
  const [lease] = leaderLeaseTimeout;
  const shortest = Math.min(
    commitTimeoutIn(root, top),
    Math.round(heartbeatTimeout[0] / HEARTBEATS_PER_TIMEOUT),
  );
  if (lease >= 2 * shortest) return null;
  // The defaults are sound, so the file states the lease, or else both of the other settings.
  for (const key of ['leaderLeaseTimeout', 'commitTimeout']) {
    const [section = ''] = pathInFile(root, ['raft']);
    const node = valueIn(root, section, key);
    if (node === undefined) continue;
    const interval = `${formatDuration(shortest)} to ${formatDuration(2 * shortest)}`;
    const why = `OpenZiti contacts an idle follower only every ${interval}, and leaderLeaseTimeout is ${formatDuration(lease)}`;
    return { node, location: top.key(section).key(key), isHopeless: lease <= shortest, why };
  }
  return null;
}

/** What to do about a lease that is too short. It names only keys that OpenZiti reads. */
export const LEASE_ADVICE = 'a leaderLeaseTimeout of more than twice commitTimeout';

function commitTimeoutIn(root: Node, top: YamlLocation): Micros {
  const node = valueIn(root, ...pathInFile(root, ['raft', 'commitTimeout']));
  // The schema has already reported an invalid value.
  const value = isScalar(node) && unusedDuration.read(node, new YamlLocation(top.source, '', [], []));
  return typeof value === 'number' ? value : COMMIT_TIMEOUT;
}

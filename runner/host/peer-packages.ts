import { createRequire } from 'node:module';
import { packageManagerFor } from '../../reports/package-manager.ts';
import { CommandError } from './command-error.ts';

/*
 * Lockstep's peer ranges accept every version, so that installing it never conflicts with a project's own packages. Each
 * feature checks the version of its package when it is used.
 */

/** The versions of a package that a feature works with. */
export interface PeerRequirement {
  readonly feature: string;
  readonly name: string;
  readonly min: readonly [major: number, minor: number];
  readonly maxMajor: number;
}

/**
 * The supported versions of each optional package, by feature. `.ci/peer-versions.mjs` tests them from the
 * installed package.
 */
export const PEERS = {
  gates: { feature: 'lockstep/vitest', name: 'vitest', min: [2, 1], maxMajor: 5 },
  // noShrink and noBias are functions since 3.20.
  arbitraries: {
    feature: 'a gate with generated values',
    name: 'fast-check',
    min: [3, 20],
    maxMajor: 5,
  },
  redis: { feature: '--queue', name: 'bullmq', min: [5, 56], maxMajor: 6 },
  postgres: { feature: '--queue with PostgreSQL', name: 'bullmq', min: [6, 7], maxMajor: 6 },
} as const satisfies Record<string, PeerRequirement>;

/**
 * Checks the version of a peer package. An unknown version is accepted.
 *
 * @throws {CommandError} of kind `usage` if the version is not supported
 */
export function checkPeer(requirement: PeerRequirement, version = installedVersion(requirement.name)): void {
  if (version === null) return;
  const { feature, name, min, maxMajor } = requirement;
  const [major = 0, minor = 0] = version.split('.').map(Number);
  if (major <= maxMajor && (major > min[0] || (major === min[0] && minor >= min[1]))) return;
  throw new CommandError(
    'usage',
    `${feature} needs ${name} ${min.join('.')} to ${maxMajor}.x, and found ${name} ${version}. ` +
      `Install a supported version: ${packageManagerFor().addDev} ${advisedVersion(requirement)}`,
  );
}

/** Returns the package with its newest supported major version, as an argument for a package manager. */
export function advisedVersion({ name, maxMajor }: PeerRequirement): string {
  return `${name}@${maxMajor}`;
}

/** The version of the package that Lockstep's imports resolve to; null if its manifest cannot be read. */
function installedVersion(name: string): string | null {
  try {
    const { version } = createRequire(import.meta.url)(`${name}/package.json`) as { version?: unknown };
    return typeof version === 'string' ? version : null;
  } catch {
    return null;
  }
}

import type { Host } from '../../runner/host/host.ts';

/**
 * Returns the line that identifies this build. Builds of one version differ in the digest of all their code.
 * The digest of the simulation code is the one in traces and shrunk scenarios.
 */
export function buildName({ version, programDigest, codeDigest }: Host): string {
  return `Lockstep ${version}, build ${programDigest}, simulation code ${codeDigest}, Node ${process.versions.node} on ${process.platform}-${process.arch}`;
}

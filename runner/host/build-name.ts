import { UNKNOWN_CODE } from './host.ts';
import type { Host } from './host.ts';

/**
 * Returns the line that identifies this build. Builds of one version differ in the digest of all their code.
 * The digest of the simulation code is the one in traces and shrunk scenarios, and the only one that a test knows.
 */
export function buildName({ version, programDigest, codeDigest }: Host): string {
  const build = programDigest === UNKNOWN_CODE ? '' : ` ${version}, build ${programDigest}`;
  return `Lockstep${build}, simulation code ${codeDigest}`;
}

/** Like {@link buildName}, with the Node that runs it. Reports omit that, so that they are equal on every machine. */
export function buildAndRuntime(host: Host): string {
  return `${buildName(host)}, Node ${process.versions.node} on ${process.platform}-${process.arch}`;
}

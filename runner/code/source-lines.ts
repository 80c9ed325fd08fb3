import { existsSync, readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { relativePath } from '../../reports/paths.ts';
import { PACKAGE_ROOT } from '../host/package-root.ts';
import { stackInFiles } from '../host/stack-locations.ts';
import type { StackOf } from '../host/stack-locations.ts';

/** A line of the code under test. `file` is a path from the current directory. */
export interface SourceLine {
  readonly file: string;
  readonly line: number;
  /** The function that contains the line. Absent if it is anonymous. */
  readonly inFunction?: string;
}

/** Maps one line of a stack trace to its source. Returns null unless that is code under test. */
export type SourceOf = (frame: string) => SourceLine | null;

/** Lockstep's folders that wrap processes, or simulate the cluster's clients. */
const HARNESS = /^(?:dist[\\/])?(?:sim|runner|scenarios)[\\/]/;

/** Returns a cached {@link SourceOf} for a user's module, and for the Raft core in a checkout. */
export function sourceMapper(stackOf: StackOf, directory: string): SourceOf {
  const known = new Map<string, SourceLine | null>();
  const root = fileURLToPath(PACKAGE_ROOT);
  const map: SourceOf = (frame) => {
    const error = Object.assign(new Error(), { stack: frame });
    const location = stackOf(error)[0] ?? stackInFiles(error)[0];
    if (location?.position.line === undefined || HARNESS.test(relativePath(root, location.path))) return null;
    const { name, path } = location;
    return {
      file: relativePath(directory, path),
      line: location.position.line,
      ...(name !== null && { inFunction: nameInSource(name, path) }),
    };
  };
  return (frame) => known.getOrInsertComputed(frame, map);
}

/** A bundler appends a number to a name that two files declare. Returns the name as the file has it. */
function nameInSource(name: string, path: string): string {
  return name.replace(/\b([A-Za-z_]\w*?)\d+\b/g, (numbered, plain: string) =>
    existsSync(path) && !readFileSync(path, 'utf8').includes(numbered) ? plain : numbered,
  );
}

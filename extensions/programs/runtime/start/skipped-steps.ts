import { existsSync, readdirSync, statSync } from 'node:fs';
import { dirname, join, relative, sep } from 'node:path';
import type { Claim } from '../../../../sim/index.ts';
import { gap, warning } from '../../../../sim/checks/property/claim.ts';
import { recordClaim } from '../../properties/audit/node-claims.ts';
import type { Code } from '../modules/code.ts';
import { packageRootOf } from '../modules/project-layout.ts';

const BUILD_STEP = /\b(?:tsc|build|compile|swc|babel|esbuild|tsup|rollup|webpack)\b/;

/** Beside a build, such a step only removes the earlier built files. */
const CLEAN_STEP = /\b(?:clean|rimraf|rm)\b/;

/** The usual names of a folder with built files. */
const OUTPUT_FOLDERS = ['dist', 'build', 'built', 'out'];

const SOURCE_FILE = /(?<!\.(?:test|spec|d))\.[cm]?[jt]sx?$/;

/** A checkout or an unpacked archive writes sources and built files within this time, in any order. */
const TOLERANCE_MS = 2000;

/**
 * Returns the code of a program that reports what its start leaves out. Lockstep runs no build step, so that step has
 * taken effect only if the built files are at least as new as their sources.
 */
export function withSkippedSteps(code: Code, entry: string, skipped: readonly string[] = []): Code {
  const claim = claimOfStart(entry, skipped);
  if (claim === null) return code;
  return {
    ...code,
    start() {
      recordClaim(claim);
      return code.start();
    },
  };
}

/** Returns the function that describes, for a node's name, what is wrong with its start. Returns null if nothing is. */
export function claimOfStart(entry: string, skipped: readonly string[]): ((node: string) => Claim) | null {
  const root = packageRootOf(dirname(entry));
  const built = relative(root, entry).replaceAll(sep, '/');
  const [folder = '', ...rest] = built.split('/');
  const build = skipped.find((step) => BUILD_STEP.test(step));
  const isBuilt = OUTPUT_FOLDERS.includes(folder) || build !== undefined;
  const isChecked =
    isBuilt && rest.length > 0 && folder !== 'src' && !entry.split(sep).includes('node_modules');
  const source = isChecked ? newestSourceIn(join(root, 'src')) : null;
  const steps = `'${skipped.join(' && ')}'`;
  if (source !== null && source.time > (newestSourceIn(join(root, folder))?.time ?? 0) + TOLERANCE_MS) {
    const cause = `${built} is older than ${relative(root, source.file).replaceAll(sep, '/')}`;
    const remedy = `Lockstep runs no build step: ${skipped.length === 0 ? 'build the project' : `run ${steps}`} first.`;
    return (node) => gap(`the build of ${node}`, `because ${cause}`, remedy);
  }
  if (build !== undefined && source === null && folder !== 'src') {
    const cause = `because it skips '${build}', and ${built} cannot be compared with sources in src/`;
    const remedy = 'Build the project first, and give program() only the last command.';
    return (node) => gap(`the build of ${node}`, cause, remedy);
  }
  const others = skipped.filter(
    (step) => source === null || !(BUILD_STEP.test(step) || CLEAN_STEP.test(step)),
  );
  if (others.length === 0) return null;
  const remedy =
    "Lockstep runs only the last command. Build first, and give migrations to the database's node.";
  return (node) => warning(`the start of ${node}`, `skips '${others.join(' && ')}'`, remedy);
}

function newestSourceIn(folder: string): { readonly file: string; readonly time: number } | null {
  if (!existsSync(folder) || !statSync(folder).isDirectory()) return null;
  const files = readdirSync(folder, { recursive: true, encoding: 'utf8' })
    .filter((name) => SOURCE_FILE.test(name))
    .map((name) => join(folder, name))
    .map((file) => ({ file, time: statSync(file, { throwIfNoEntry: false })?.mtimeMs ?? 0 }));
  return files.toSorted((a, b) => b.time - a.time)[0] ?? null;
}

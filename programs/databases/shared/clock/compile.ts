import { execFileSync, spawnSync } from 'node:child_process';
import { createHash } from 'node:crypto';
import { existsSync, mkdtempSync, readFileSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { deflateRawSync } from 'node:zlib';

/**
 * The preloaded C libraries that make a real server part of a simulated machine. This script compiles them
 * into TypeScript modules, so that users need no compiler.
 *
 * Run it with `npx tsx programs/databases/shared/clock/compile.ts`. It needs the compilers for both
 * architectures, which Debian has in the packages gcc, gcc-aarch64-linux-gnu and libc6-dev-arm64-cross.
 */
export const LIBRARIES = [
  'machine-clock',
  'event-loop',
  'server-processes',
  'server-runtime',
  'migration-process',
] as const;

type Library = (typeof LIBRARIES)[number];

/** The compiler for each architecture, keyed by Node's name for it. */
const COMPILERS = { x64: 'x86_64-linux-gnu-gcc', arm64: 'aarch64-linux-gnu-gcc' } as const;

/** A CPU architecture for which the libraries are built. */
export type Processor = keyof typeof COMPILERS;

/** All CPU architectures for which the libraries are built. */
export const PROCESSORS: readonly Processor[] = ['x64', 'arm64'];

/** Returns a library's source files: one C file, or all files of a folder. */
function sourcesOf(library: Library): readonly string[] {
  const path = fileURLToPath(new URL(library, import.meta.url));
  if (!existsSync(path)) return [`${path}.c`];
  return readdirSync(path)
    .sort()
    .map((name) => join(path, name));
}

/**
 * Extra compiler options for libraries that C++ exceptions must unwind through, as with `pthread_once` in the
 * server runtime.
 */
const UNWINDING: Partial<Record<Library, readonly string[]>> = {
  'server-runtime': ['-funwind-tables', '-Wl,-z,now'],
};

const OPTIONS = [
  ...['-std=gnu11', '-Wall', '-Wextra', '-Werror', '-Os', '-shared', '-fPIC', '-nostdlib'],
  // Disable features that need a runtime library, or that make the output differ between machines.
  ...['-fno-stack-protector', '-fno-asynchronous-unwind-tables', '-fno-tree-loop-distribute-patterns'],
  '-Wl,--build-id=none,-z,noseparate-code,-s',
];

/** Returns the version of the installed compiler for an architecture, or null if there is none. */
export function compilerFor(processor: Processor): string | null {
  const { stdout, status } = spawnSync(COMPILERS[processor], ['--version'], { encoding: 'utf8' });
  return status === 0 ? (stdout.split('\n', 1)[0] ?? '') : null;
}

/** Returns the digest of a library's source files, which is embedded in the compiled library. */
export function sourceDigest(library: Library): string {
  return createHash('sha256')
    .update(Buffer.concat(sourcesOf(library).map((file) => readFileSync(file))))
    .digest('hex')
    .slice(0, 16);
}

/** Compiles a library with the installed compiler, and returns the shared object. */
export function compileLibrary(library: Library, processor: Processor): Buffer {
  const folder = mkdtempSync(join(tmpdir(), 'lockstep-clock-'));
  try {
    const file = join(folder, 'library.so');
    const sources = sourcesOf(library).filter((name) => name.endsWith('.c'));
    const own = [...(UNWINDING[library] ?? []), `-DSOURCE="${sourceDigest(library)}"`, '-o', file];
    execFileSync(COMPILERS[processor], [...OPTIONS, ...own, ...sources]);
    return readFileSync(file);
  } finally {
    rmSync(folder, { recursive: true });
  }
}

if (process.argv[1] === fileURLToPath(import.meta.url)) {
  const named = process.argv.slice(2);
  for (const library of LIBRARIES.filter((each) => named.length === 0 || named.includes(each))) {
    const texts = PROCESSORS.map((processor) => {
      const text = deflateRawSync(compileLibrary(library, processor), { level: 9 }).toString('base64');
      return `  // ${compilerFor(processor) ?? ''}\n  ${processor}:\n    '${text}',\n`;
    });
    writeFileSync(
      fileURLToPath(new URL(`${library}.generated.ts`, import.meta.url)),
      `/** The library for Linux, deflated, in Base64, by processor: \`compile.ts\` has made it from the C source \`${library}\`. */
export const ${library.toUpperCase().replace('-', '_')} = {
${texts.join('')}} as const;
`,
    );
  }
}

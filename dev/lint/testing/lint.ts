import { spawnSync } from 'node:child_process';
import { mkdirSync, mkdtempDisposableSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { setTimeout } from 'node:timers/promises';
import { fileURLToPath } from 'node:url';

const root = fileURLToPath(new URL('../../..', import.meta.url));

interface Diagnostic {
  readonly filename: string;
  /** The rule's id, in the form `plugin(rule)`. A syntax error has none. */
  readonly code?: string;
  readonly message: string;
}

/**
 * Returns the ids of the rules that a file with this path and content breaks, without the type-aware rules.
 * Rejects on a syntax error.
 */
export const brokenRules = batchedLint(false);

/**
 * Like {@link brokenRules}, but includes the type-aware rules. Files that are linted concurrently can import
 * each other.
 */
export const brokenTypedRules = batchedLint(true);

/**
 * Returns a lint function whose concurrent calls share one oxlint process, because oxlint reads only files
 * and starts slowly. The word `planted` in a path gets a unique suffix.
 */
function batchedLint(typeAware: boolean): (path: string, code: string) => Promise<string[]> {
  let batch: { files: Map<string, string>; diagnostics: Promise<readonly Diagnostic[]> } | undefined;
  return async (path, code) => {
    if (batch === undefined) {
      const files = new Map<string, string>();
      const diagnostics = setTimeout(20).then(() => {
        batch = undefined;
        return lint(files, typeAware);
      });
      batch = { files, diagnostics };
    }
    const file = path.replace('planted', `planted-${batch.files.size}`);
    if (batch.files.has(file)) throw new Error(`${file} is linted twice at the same time`);
    batch.files.set(file, code);
    return (await batch.diagnostics).filter(({ filename }) => filename === file).map(ruleOf);
  };
}

/** Lints the files in a temporary folder, with the repository's configuration. */
function lint(files: ReadonlyMap<string, string>, typeAware: boolean): readonly Diagnostic[] {
  using temporary = mkdtempDisposableSync(join(tmpdir(), 'lockstep-lint-'));
  const cwd = temporary.path;
  const project = {
    'config.mjs': `import config from './oxlint.config.js';
      export default { ...config, options: { ...config.options, typeAware: config.options.typeAware && ${typeAware} } };`,
    'tsconfig.json': JSON.stringify({
      extends: join(root, 'dev/tsconfig/base.json'),
      compilerOptions: { types: ['node'], composite: false, rootDir: '/' },
    }),
  };
  mkdirSync(join(cwd, 'dev'));
  for (const name of ['node_modules', 'dev/lint', 'oxlint.config.js'])
    symlinkSync(join(root, name), join(cwd, name));
  for (const [file, text] of [...Object.entries(project), ...files]) {
    mkdirSync(dirname(join(cwd, file)), { recursive: true });
    writeFileSync(join(cwd, file), text);
  }
  const oxlint = ['node_modules/oxlint/bin/oxlint', '--config', 'config.mjs', '--format', 'json'];
  const { stdout, stderr } = spawnSync(process.execPath, [...oxlint, ...files.keys()], {
    cwd,
    encoding: 'utf8',
    maxBuffer: Infinity,
  });
  if (!stdout.startsWith('{')) throw new Error(stdout + stderr);
  const report = JSON.parse(stdout) as { diagnostics: Diagnostic[]; number_of_files: number };
  const general = report.diagnostics.find(({ filename }) => !files.has(filename));
  if (general !== undefined) throw new Error(general.message);
  if (report.number_of_files !== files.size) throw new Error('some files were not linted');
  return report.diagnostics;
}

/** Returns a diagnostic's rule id, such as `lockstep/exact-math`. ESLint's core rules have no prefix. */
function ruleOf({ filename, code, message }: Diagnostic): string {
  const [, plugin, rule] = /^(.+)\((.+)\)$/.exec(code ?? '') ?? [];
  if (rule === undefined || plugin === 'TS') throw new Error(`${filename}: ${message}`);
  return plugin === 'eslint' || plugin === 'eslint-js' ? rule : `${plugin}/${rule}`;
}

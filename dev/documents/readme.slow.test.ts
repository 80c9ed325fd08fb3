import { spawnSync } from 'node:child_process';
import { readFileSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import ts from 'typescript6';
import { parse } from 'yaml';
import { describe, expect, it } from 'vitest';
import { campaignDocumentSchema } from '../../reports/testing/document-schemas.ts';
import { bundleOf } from '../bundle/build.mjs';
import { variantScripts } from '../bundle/bundle.mjs';
import { brokenTypedRules } from '../lint/testing/lint.ts';
import { createBackend } from '../../runner/create-backend.ts';
import { ROOT, block, example, manual, timeless, transcript } from './testing/readme.ts';
import { Sandbox } from '../../cli/testing/sandbox.ts';
import { withoutOrigin } from '../../runner/fix/origin.ts';

/**
 * Returns the compiler's errors for the README's files, each compiled in its folder with that module's
 * options.
 */
function complaints(files: ReadonlyMap<string, string>): string[] {
  const { options } = ts.parseJsonConfigFileContent(
    {
      extends: './dev/tsconfig/base.json',
      compilerOptions: {
        composite: false,
        declaration: false,
        emitDeclarationOnly: false,
        noEmit: true,
        types: ['node'],
      },
      files: [],
    },
    ts.sys,
    ROOT,
  );
  // A checkout has no folder `lockstep`, and the compiler resolves no import in one that is missing.
  const texts = new Map(
    [...files].map(([file, text]) => [join(ROOT, file.replace(/^lockstep\//, '')), text]),
  );
  const host = ts.createCompilerHost(options);
  const fromDisk = host.getSourceFile.bind(host);
  host.fileExists = (path) => texts.has(path) || ts.sys.fileExists(path);
  host.getSourceFile = (path, languageVersion, onError, fresh) => {
    const text = texts.get(path);
    return text === undefined
      ? fromDisk(path, languageVersion, onError, fresh)
      : ts.createSourceFile(path, text, languageVersion);
  };
  const program = ts.createProgram([...texts.keys()], options, host);
  return [...texts.keys()].flatMap((path) => {
    const source = program.getSourceFile(path);
    const found = [...program.getSyntacticDiagnostics(source), ...program.getSemanticDiagnostics(source)];
    return found.map(({ messageText }) => `${path}: ${ts.flattenDiagnosticMessageText(messageText, ' ')}`);
  });
}

/** The flag of `npm run sim`, without which the bundle's code caches do not apply. */
const V8_FLAG = '--max-semi-space-size=32';

const debugging = manual.get('docs/your-code/debugging.md') ?? '';
const protocolTutorial = manual.get('docs/your-code/test-a-protocol.md') ?? '';

/** The property that the debugging example violates, and the seed that the page shows. */
const [, violated = '', shownSeed = ''] = /^VIOLATED {2}(\S+) {2}\S+, seed (\d+)$/m.exec(debugging) ?? [];

describe('the README and the manual', () => {
  it('show the actual output of a run', async () => {
    const sandbox = new Sandbox();
    expect(await sandbox.run(createBackend(sandbox.host()), '--seed', '42')).toBe(0);
    expect(transcript('npm run sim -- --seed 42')).toEqual(timeless(sandbox.stdout));
    sandbox.remove();
  });

  it('show the actual explanation of why clients waited', async () => {
    const sandbox = new Sandbox();
    sandbox.tickMs = 0;
    expect(
      await sandbox.run(createBackend(sandbox.host()), 'explain', '--scenario', 'swarm', '--seed', '4'),
    ).toBe(0);
    expect(transcript('npx lockstep explain --scenario swarm --seed 4')).toEqual(timeless(sandbox.stdout));
    sandbox.remove();
  });

  it('have examples that compile in their intended folders', () => {
    const files = [
      ...['ring.ts', 'unique-tickets.ts', 'lockstep/tickets.ts', 'lockstep/tickets.test.ts'],
      ...['leader-online.ts', 'leader-online.test.ts', 'ring.test.ts'],
    ];
    const recipe = readFileSync(join(ROOT, 'scenarios/properties/README.md'), 'utf8');
    const texts = new Map([
      ...files.map((file) => [file, block(file)] as const),
      ['run-spec.ts', example('run-spec.ts')],
      ['scenarios/properties/log-size.ts', block('scenarios/properties/log-size.ts', recipe)],
    ]);
    expect(complaints(texts)).toEqual([]);
  });

  it('have examples that pass lint in their intended folders', async () => {
    // These are linted together, because the test imports the specification.
    const [ring, test] = await Promise.all([
      brokenTypedRules('ring.ts', block('ring.ts')),
      brokenTypedRules('ring.test.ts', block('ring.test.ts')),
      brokenTypedRules('run-spec.ts', example('run-spec.ts')),
    ]);
    expect({ ring, test }).toEqual({ ring: [], test: [] });
  });

  it('introduce a bug in a unique line, whose failure is found and reported as shown', async () => {
    const [, file = '', before = '', after = ''] =
      /<!-- change: (\S+) -->\n\n```diff\n-(.*)\n\+(.*)\n```/.exec(debugging) ?? [];
    const whole = readFileSync(join(ROOT, file), 'utf8');
    expect(whole.split(`${before}\n`)).toHaveLength(2);
    const sandbox = new Sandbox();
    const ordinary = fileURLToPath(await bundleOf('sim'));
    const bundle = join(dirname(ordinary), 'sim+debugging-example.mjs');
    const patched = new Map([[file, whole.replace(before, after)]]);
    for (const { path, contents } of await variantScripts({ file: bundle, ordinary, patched }))
      writeFileSync(path, contents);
    const argv = [
      ...[V8_FLAG, bundle],
      ...['--scenario', 'swarm'],
      '--seeds',
      '1..24',
      '--jobs',
      '1',
      '--properties',
      violated,
      '--no-shrink',
      '--json',
    ];
    const { stdout, stderr, status } = spawnSync(process.execPath, argv, {
      cwd: sandbox.directory,
      encoding: 'utf8',
    });
    expect(stderr).toBe('');
    expect(status).toBe(1);
    const { failures } = campaignDocumentSchema.parse(JSON.parse(stdout));
    expect(failures.map(({ seed }) => String(seed))).toContain(shownSeed);
    const report = spawnSync(
      process.execPath,
      [V8_FLAG, bundle, '--seed', shownSeed, '--scenario', 'swarm', '--no-shrink'],
      {
        cwd: sandbox.directory,
        encoding: 'utf8',
      },
    );
    // A line with only an ellipsis stands for omitted lines.
    const printed = timeless(report.stdout).join('\n');
    for (const excerpt of transcript('failure').join('\n').split('\n  …\n'))
      expect(printed).toContain(excerpt);
    sandbox.remove();
  });

  it('have a system whose bug is found, shrunk and fixed as shown', async () => {
    const sandbox = new Sandbox();
    const bench = createBackend(sandbox.host());
    const write = (path: string, text: string): void => {
      writeFileSync(join(sandbox.directory, path), text);
    };
    const system = block('lockstep/tickets.ts');
    const campaign = ['--system', 'lockstep/tickets.ts', '--seeds', '1..100', '--jobs', '1'];
    expect(await sandbox.run(bench, 'init')).toBe(0);
    expect(await sandbox.run(bench, ...campaign)).toBe(1);
    const shown = transcript('npx lockstep --system lockstep/tickets.ts --seeds 1..100');
    expect(timeless(sandbox.stdout).join('\n')).toContain(shown.join('\n'));
    const shrunk = readFileSync(join(sandbox.directory, 'reports/out/tickets-43/scenario.yaml'), 'utf8');
    const documented = block('reports/out/tickets-43/scenario.yaml').replace(
      /(?<=simulator: )\w+/,
      sandbox.codeDigest,
    );
    expect(parse(withoutOrigin(documented))).toEqual(parse(withoutOrigin(shrunk)));

    const [, before = '', save = '', after = ''] =
      /<!-- change: lockstep\/tickets.ts -->\n\n```diff\n-(.*)\n (.*)\n\+(.*)\n```/.exec(protocolTutorial) ??
      [];
    expect(system.split(`${before}\n${save}\n`)).toHaveLength(2);
    write('lockstep/tickets.ts', system.replace(`${before}\n${save}`, `${save}\n${after}`));
    expect(await sandbox.run(bench, 'replay', 'reports/out/tickets-43/shrunk/trace.jsonl')).toBe(0);
    expect(await sandbox.run(bench, ...campaign)).toBe(0);
    sandbox.remove();
  });

  it('have a monitor that finds the same bug', async () => {
    const sandbox = new Sandbox();
    const system = block('lockstep/tickets.ts')
      .replace("from 'lockstep';", "from 'lockstep';\nimport { uniqueTickets } from './unique-tickets.ts';")
      .replace('properties: [', 'properties: [uniqueTickets,');
    writeFileSync(join(sandbox.directory, 'tickets.ts'), system);
    writeFileSync(join(sandbox.directory, 'unique-tickets.ts'), block('unique-tickets.ts'));
    const bench = createBackend(sandbox.host());
    const argv = ['--system', './tickets.ts', '--seeds', '1..100', '--jobs', '1', '--no-shrink'];
    expect(await sandbox.run(bench, ...argv)).toBe(1);
    expect(sandbox.stdout).toContain('tickets-are-unique');
    sandbox.remove();
  });
});

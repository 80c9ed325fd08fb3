import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import ts from 'typescript6';
import { parse } from 'yaml';
import { describe, expect, it } from 'vitest';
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

const protocolTutorial = manual.get('docs/your-code/test-a-protocol.md') ?? '';

describe('the README and the manual', () => {
  it('have examples that compile in their intended folders', () => {
    const files = [
      ...['ring.ts', 'unique-tickets.ts', 'lockstep/tickets.ts', 'lockstep/tickets.test.ts'],
      ...['leader-online.ts', 'knows-leader.ts', 'prod.test.ts', 'ring.test.ts'],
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

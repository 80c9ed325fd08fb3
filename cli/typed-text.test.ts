import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { ON_LINUX } from '../dev/vitest/host.ts';
import { createBackend } from '../runner/create-backend.ts';
import { FakeBackend } from './testing/fake-backend.ts';
import { Sandbox } from './testing/sandbox.ts';

let sandbox: Sandbox;

beforeEach(() => {
  sandbox = new Sandbox();
});
afterEach(() => {
  sandbox.remove();
});

const run = (...argv: string[]): Promise<number> => sandbox.run(createBackend(sandbox.host()), ...argv);

function file(name: string, content: string): string {
  writeFileSync(join(sandbox.directory, name), content);
  return name;
}

const HEAD = 'name: mine\nsummary: “mine”, with a\u00a0space\n';

describe('a look-alike of an ASCII character is reported with its position', () => {
  it.each<[what: string, text: string, message: RegExp]>([
    [
      'a no-break space behind a colon',
      `${HEAD}duration:\u00a05m\n`,
      /mine\.yaml:\d+:\d+: found invalid YAML .*\(3:10 is a no-break space \(U\+00A0\): write a space\)/,
    ],
    [
      'one behind a value',
      `${HEAD}duration: 5m\u00a0\n`,
      /mine\.yaml:3:11: .*\(3:13 is a no-break space \(U\+00A0\): write a space\)/,
    ],
    [
      'a typographic quotation mark',
      `${HEAD}duration: “5m”\n`,
      /\(3:11 is a typographic quotation mark \(U\+201C\): write "\)/,
    ],
    [
      'a dash for a hyphen',
      `${HEAD}properties: [state–machine]\n`,
      /\(3:19 is a dash that is not a hyphen \(U\+2013\): write -\)/,
    ],
  ])('for %s in a scenario file', async (_, text, message) => {
    expect(await run('--scenario', file('mine.yaml', text), '--seed', '1')).toBe(2);
    expect(sandbox.stderr).toMatch(message);
  });

  it('and so is the fence of a block that was copied from Markdown', async () => {
    const text = `\`\`\`yaml\n${HEAD}\`\`\`\n`;
    expect(await run('--scenario', file('mine.yaml', text), '--seed', '1')).toBe(2);
    expect(sandbox.stderr).toMatch(
      /^error: mine\.yaml:1:1: found a fence \(```\), expected the scenario alone/,
    );
  });

  it('in a configuration, where OpenZiti would not understand it either', async () => {
    const text = 'cluster:\n  electionTimeout:\u00a05s\n  dataDir: /d\n';
    expect(await run('check-config', file('ctrl.yml', text))).toBe(2);
    expect(sandbox.stderr).toContain('(2:19 is a no-break space (U+00A0): write a space)');
  });

  it('in a history', async () => {
    const argv = ['check-history', file('h.jsonl', '{“process”: 1}'), '--model', 'register'];
    expect(await run(...argv)).toBe(2);
    expect(sandbox.stderr).toMatch(
      /^error: h\.jsonl:1:2: found a typographic quotation mark \(U\+201C\), expected a field name/,
    );
  });

  it('but is accepted in a summary', async () => {
    expect(
      await run(
        '--scenario',
        file('mine.yaml', `${HEAD}duration: 1s\nrecovery: 1s\n`),
        '--seed',
        '1',
        '--json',
      ),
    ).not.toBe(2);
  });
});

describe('a scenario is found', () => {
  it.each(['S.YAML', 's.yaml.txt', 's.yml.TXT'])('as the file %s', async (name) => {
    expect(await run('--scenario', file(name, 'name: mine\nsummary: mine\nduration: 5\n'))).toBe(2);
    expect(sandbox.stderr).toContain(`error: ${name}:3:11: duration: found 5`);
  });

  it('or its path is suggested, if it has the name of a file', async () => {
    expect(await run('--scenario', file('mine', HEAD))).toBe(2);
    expect(sandbox.stderr).toBe("error: there is no scenario 'mine': did you mean the file ./mine?\n");
  });
});

describe('a bare number in place of a percentage', () => {
  it.each([
    ['0.05', '5%'],
    ['.5', '50%'],
    ['0.01..0.05', '1%..5%'],
    ['3', '3%'],
  ])('such as %s is rejected with the suggestion %s', async (written, meant) => {
    expect(await run('--scenario', file('mine.yaml', `${HEAD}network: { loss: ${written} }\n`))).toBe(2);
    expect(sandbox.stderr).toContain(`did you mean ${meant}?`);
  });
});

describe('control characters are shown as code points', () => {
  const SEED = 'a\u001b[2J\u202e\u009b\nx';

  it('in the report of a run, and its command', async () => {
    expect(await sandbox.run(new FakeBackend(), '--seed', SEED)).toBe(0);
    expect(sandbox.stdout).toContain('seed a\\u{1b}[2J\\u{202e}\\u{9b}\\u{a}x');
    expect(sandbox.stdout).not.toMatch(/[^\P{Cc}\n]|\p{Cf}/u);
  });

  it('on a terminal as well, where colours are kept', async () => {
    sandbox.isTerminal = true;
    expect(await sandbox.run(new FakeBackend(), '--seed', SEED)).toBe(0);
    expect(sandbox.stdout).toContain('\u001b[32m');
    expect(sandbox.stdout.replace(/\u001b\[\d+m/g, '')).not.toMatch(/[^\P{Cc}\n\r]|\p{Cf}/u);
  });

  it('in JSON output, which still holds the exact seed', async () => {
    expect(await sandbox.run(new FakeBackend(), '--seed', SEED, '--json')).toBe(0);
    expect(sandbox.stdout).not.toMatch(/[^\P{Cc}\n]|\p{Cf}/u);
    expect(JSON.parse(sandbox.stdout)).toMatchObject({ seed: SEED });
  });

  it.runIf(ON_LINUX)('in the path of a file', async () => {
    expect(await run('check-config', file('\u001b]0;x\u0007.yaml', 'cluster: {}\n'))).toBe(0);
    expect(sandbox.stdout).toMatch(/^INCOMPLETE {2}\\u\{1b\}\]0;x\\u\{7\}\.yaml: /);
  });
});

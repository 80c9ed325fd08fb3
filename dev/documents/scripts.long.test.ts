import { spawnSync } from 'node:child_process';
import { describe, expect, it } from 'vitest';
import { commandsOf } from './testing/page-commands.ts';
import { ROOT, pages } from './testing/readme.ts';

/** The project's scripts that measure for minutes, with the options that shorten them. */
const SHORT = [
  ['npm run bench', ['--quick', '--rounds', '1'], / {2}|: /],
  ['npm run bench:shrinking', ['no-prevote'], /^1 of 1 failures shrink /m],
  ['npm run -s compare', ['--seeds', '1..1'], /^\| as built /m],
] as const;

const commands = [...new Set(commandsOf(pages).others)].flatMap((command) =>
  SHORT.filter(([script]) => `${command} `.startsWith(`${script} `)).map(([, options, output]) => {
    const line = command.includes(' -- ') ? command : `${command} --`;
    return { command, words: [...line.split(' '), ...options], output };
  }),
);

describe('the manual', { timeout: 0 }, () => {
  it.each(commands)('shows a script that runs: $command', ({ words: [program = '', ...argv], output }) => {
    const { status, stdout, stderr } = spawnSync(program, argv, { cwd: ROOT, encoding: 'utf8' });
    expect(status, stderr).toBe(0);
    expect(stdout).toMatch(output);
  });
});

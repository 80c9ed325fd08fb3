import fs from 'node:fs';
import { basename, delimiter, resolve } from 'node:path';
import { parse } from 'shell-quote';
import {
  OTHER_RUNTIMES,
  POSTGRES_PROGRAMS,
  SERVER_PROGRAMS,
  URL_PROGRAMS,
} from '../launch/native-programs.ts';
import type { Launch } from '../launch/redirect-launch.ts';

/** The functions are saved at startup, because tests may replace them. */
const { closeSync, openSync, readSync } = fs;

/** These programs have an agent, or compile the code. `keepEsbuildFromWriting` confines the service of esbuild. */
export const NODE_PROGRAM = /^(?:node|p?np[mx]|yarn|corepack|esbuild|(?:schema|migration|query)-engine.*)$/;
/** These are redirected to the copies, or refused, or are a database server of the tests. */
const DATABASE_PROGRAMS = [...POSTGRES_PROGRAMS, ...URL_PROGRAMS, ...SERVER_PROGRAMS, ...OTHER_RUNTIMES];
const DATABASE_SERVER = /^(?:initdb|pg_isready|mongod(?:-.*)?|redis-server|mysqld|mariadbd)$/;
/** These programs and commands of a shell change nothing outside their process. Runners and drivers use many of them. */
const READS_ONLY =
  /^(?:[:[]|cat|cd|echo|exit|export|false|getconf|grep|head|ldd|ls|lsof|nproc|pgrep|printf|ps|pwd|set|sleep|tail|test|true|uname|watchman|wc|which|whoami)$/;
const READING_ARGUMENTS: Readonly<Record<string, RegExp>> = {
  command: /^-v /,
  find: /^(?!.*-(?:delete|exec|ok|fprint|fls))/s,
  git: /^(?:describe|diff|log|ls-files|rev-parse|status)\b(?!.*--output)/s,
  openssl: /^version\b/,
};
/** With these arguments, a program of the lists above writes a file or starts another one. */
const WRITING_ARGUMENTS: readonly (readonly [program: RegExp, args: RegExp])[] = [
  [/^esbuild$/, /^(?!--service=|--version$)/],
  [/^pg_(?:dump|restore)$/, /(?:^| )(?:-[a-zA-Z]*f|--file)/],
  [/^psql$/, /(?:^| )(?:-[a-zA-Z]*[oL]|--output|--log-file)|\\(?:[!ogw]|(?:copy|COPY) .* (?:to|TO) )/],
  [/^pgbench$/, /(?:^| )(?:-l|--log)/],
  [/^(?:mysql|mariadb|redis-cli)$/, /(?:^| )--(?:tee|rdb|functions-rdb)/],
];
const SHELL = /^(?:ba|da|z)?sh$/;
const HARMLESS_REDIRECTION = /(?:\d?>&\d|\d?>>?\s*\/dev\/null)(?![^\s;&|)])/g;
const SEPARATORS = ['&&', '||', ';', '|', '&', '(', ')'];
const PREFIX = /^(?:\w+=.*|env|exec)$/s;
const HEAD_BYTES = 128;

/** A program that is about to be started. */
export interface Start extends Launch {
  readonly file: string;
  readonly cwd: string;
}

/**
 * Returns the name of a program that could act outside the tests, if a start runs one. For the line of a shell, that is
 * one of its commands, or the shell itself if the line writes a file or computes a command.
 */
export function unconfinedProgram(start: Start, isAllowed: (name: string) => boolean): string | undefined {
  const { file, args } = start;
  const name = basename(file);
  if (WRITING_ARGUMENTS.some(([program, writes]) => program.test(name) && writes.test(args.join(' '))))
    return isAllowed(name) ? undefined : name;
  const isKnown =
    file === process.execPath ||
    [NODE_PROGRAM, DATABASE_SERVER, READS_ONLY].some((pattern) => pattern.test(name)) ||
    DATABASE_PROGRAMS.includes(name) ||
    (Object.hasOwn(READING_ARGUMENTS, name) && READING_ARGUMENTS[name]?.test(args.join(' ')) === true) ||
    args.join(' ') === '--version';
  if (isKnown || isAllowed(name)) return undefined;
  if (!SHELL.test(name) || args[0] !== '-c') return locate(start)?.runsNode === true ? undefined : name;
  const commands = commandsIn(args[1] ?? '');
  if (commands === null) return name;
  return commands
    .map(([program = '', ...rest]) => unconfinedProgram({ ...start, file: program, args: rest }, isAllowed))
    .find((each) => each !== undefined);
}

/** Finds a program as a shell would. A command of a package counts as Node's, because pnpm wraps it in a shell script. */
export function locate({ file, env, cwd }: Start): { readonly runsNode: boolean } | undefined {
  for (const folder of file.includes('/') ? [''] : (env['PATH'] ?? '').split(delimiter)) {
    const path = resolve(cwd, folder, file);
    const head = headOf(path);
    if (head !== null)
      return { runsNode: /^#!.*\bnode\b/.test(head) || path.includes('/node_modules/.bin/') };
  }
  return undefined;
}

/** Returns the words of each command in a line, or null if the line does more than run them. */
function commandsIn(line: string): readonly (readonly string[])[] | null {
  if (/`|\$\(|[\n#]/.test(line.trim())) return null;
  const commands: string[][] = [[]];
  try {
    for (const token of parse(line.replace(HARMLESS_REDIRECTION, ' '), (name) => `$${name}`)) {
      const words = commands.at(-1) ?? [];
      if (typeof token === 'string') {
        if (words.length > 0 || !PREFIX.test(token)) words.push(token);
      } else if ('pattern' in token) words.push(token.pattern);
      else if ('op' in token && SEPARATORS.includes(token.op)) commands.push([]);
      else if (!('op' in token) || token.op !== '<') return null;
    }
  } catch {
    return null;
  }
  return commands.filter((words) => words.length > 0);
}

/** Returns the start of a file, which is empty if it may not be read, or null if there is no such file. */
function headOf(path: string): string | null {
  try {
    const [descriptor, head] = [openSync(path, 'r'), Buffer.alloc(HEAD_BYTES)];
    try {
      return head.toString('latin1', 0, readSync(descriptor, head));
    } finally {
      closeSync(descriptor);
    }
  } catch (error) {
    return (error as NodeJS.ErrnoException).code === 'EACCES' ? '' : null;
  }
}

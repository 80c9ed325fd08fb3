import { parse } from 'shell-quote';
import type { ParseEntry } from 'shell-quote';

/** The error for a start command that cannot be resolved to the Node process that it starts. */
export class CommandError extends Error {}

/**
 * Parses a shell line into commands, each a list of arguments with variables expanded. Redirections and
 * everything after a pipe, such as `| pino-pretty`, are dropped, because a program's output goes to the
 * trace.
 *
 * @throws {CommandError} for other syntax, such as subshells and background jobs
 */
export function parseCommands(
  line: string,
  env: Readonly<Record<string, string>>,
): readonly (readonly string[])[] {
  if (/\$\(|`/.test(line)) throw new CommandError(`command substitution is not supported, in '${line}'`);
  let argv: string[] = [];
  const commands = [argv];
  let isDropped = false;
  for (const token of tokenize(line.replace(/(?<=\s)[12](?=>)/g, ''), env)) {
    if (typeof token === 'object' && 'comment' in token) break;
    if (typeof token === 'string' || token.op === 'glob') {
      if (!isDropped) argv.push(typeof token === 'string' ? token : token.pattern);
    } else if (token.op === '&&' || token.op === ';') {
      commands.push((argv = []));
      isDropped = false;
    } else if (['|', '|&', '>', '>>', '>&'].includes(token.op)) isDropped = true;
    else
      throw new CommandError(
        `'${token.op}' is not supported, in '${line}'. Start each process as a node of its own`,
      );
  }
  return commands.filter((each) => each.length > 0);
}

function tokenize(line: string, env: Readonly<Record<string, string>>): readonly ParseEntry[] {
  const valueOf = (name: string): string => (Object.hasOwn(env, name) ? (env[name] ?? '') : '');
  try {
    return parse(line, (expression) => {
      const [, name = expression, fallback = ''] = /^(\w+):?-(.*)$/s.exec(expression) ?? [];
      return valueOf(name) || fallback;
    });
  } catch (error) {
    throw new CommandError(`${(error as Error).message}, in '${line}'`);
  }
}

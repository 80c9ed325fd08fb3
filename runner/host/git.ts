import { execFile } from 'node:child_process';
import type { Host } from './host.ts';

/** Runs git, and returns its output. `errorOf` makes the error of a failure from its reason. */
export function git(
  args: readonly string[],
  cwd: string,
  env: Host['environment'],
  errorOf: (reason: string) => Error,
  input = '',
): Promise<Buffer> {
  return new Promise((resolve, reject) => {
    const options = { cwd, env, encoding: 'buffer', maxBuffer: Infinity } as const;
    const { stdin } = execFile('git', args, options, (error, stdout, stderr) => {
      if (error === null) return resolve(stdout);
      const [firstLine = ''] = stderr
        .toString()
        .replace(/^fatal: /, '')
        .split('\n', 1);
      reject(
        errorOf(
          error.code === 'ENOENT'
            ? 'it needs git, which is not in PATH'
            : `git reports for ${cwd}: ${firstLine}`,
        ),
      );
    });
    // A git process that fails does not read its input.
    stdin?.on('error', () => undefined).end(input);
  });
}

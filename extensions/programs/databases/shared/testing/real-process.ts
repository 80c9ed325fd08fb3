import { spawn } from 'node:child_process';
import type { ChildProcess } from 'node:child_process';
import { once } from 'node:events';
import { rmSync } from 'node:fs';
import type { RealServer } from './differential.ts';

/** Starts a single-process server with its data in `folder`, and waits until its output matches `ready`. */
export async function realProcess(
  [command = '', ...args]: readonly string[],
  folder: string,
  ready: RegExp,
): Promise<RealServer> {
  const start = (): Promise<ChildProcess> =>
    new Promise((resolve, reject) => {
      const child = spawn(command, args);
      let output = '';
      for (const stream of [child.stdout, child.stderr])
        stream.on('data', (data) => void (ready.test((output += String(data))) && resolve(child)));
      child.on('error', reject).on('exit', () => reject(new Error(output)));
    });
  let server = await start();
  const kill = async (): Promise<void> => {
    if (server.kill('SIGKILL')) await once(server, 'exit');
  };
  return {
    async crash() {
      await kill();
      server = await start();
    },
    async stop() {
      await kill();
      rmSync(folder, { recursive: true });
    },
  };
}

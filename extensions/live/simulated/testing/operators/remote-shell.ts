import { Agent, request } from 'node:http';
import { json } from 'node:stream/consumers';
import type { Shell } from './machine/shell.ts';
import { SHELL_PORT } from './service.ts';

const agent = new Agent({ keepAlive: true });

/** Runs a command on a machine. It rejects if the command throws, or the machine's process ends. */
export function run<Command extends keyof Shell>(
  host: string,
  command: Command,
  ...values: Parameters<Shell[Command]>
): Promise<Awaited<ReturnType<Shell[Command]>>> {
  type Outcome = { readonly result: Awaited<ReturnType<Shell[Command]>>; readonly error?: string };
  return new Promise((resolve, reject) => {
    request({ host, port: SHELL_PORT, method: 'POST', path: `/${command}`, agent }, (response) => {
      (json(response) as Promise<Outcome>).then(
        ({ result, error }) =>
          error === undefined ? resolve(result) : reject(new Error(`${host}: ${error}`)),
        reject,
      );
    })
      .on('error', reject)
      .end(JSON.stringify(values));
  });
}

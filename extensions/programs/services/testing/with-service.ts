import { fileURLToPath } from 'node:url';
import type { ProgramProcess } from '../../../../platform/programs/loadable-process.ts';
import { program } from '../../runtime/program.ts';
import type { ScriptWorld } from '../../script/script-world.ts';
import { simulate } from '../../script/simulate.ts';

/** The response or error that the calling program received. */
export interface CallResult {
  readonly status?: number;
  readonly headers?: Readonly<Record<string, string>>;
  readonly body?: unknown;
  readonly error?: string;
}

/** Makes the calling program send a request. */
export type SendRequest = (url: string, options?: RequestInit) => Promise<CallResult>;

/** A program that exports `ask` and `fail`, and whose state lists the webhooks that it has received. */
export const caller = program(fileURLToPath(new URL('caller.ts', import.meta.url)), {
  state: ({ hooks }: { hooks: unknown }) => ({ hooks }),
});

/**
 * Runs a test script in a simulation with two nodes: `api`, the mock service under test, and `shop`, a
 * program that sends it requests and receives its webhooks.
 */
export async function withService(
  service: ProgramProcess,
  script: (ask: SendRequest, world: ScriptWorld) => Promise<void>,
  seed = 1,
): Promise<void> {
  await simulate(seed, async (world) => {
    await world.start('api', service);
    await world.start('shop', caller);
    await script(
      async (url, options = {}) => (await world.call('shop', 'ask', url, options)) as CallResult,
      world,
    );
  });
}

/** Returns the options for a POST request with a JSON body. */
export function post(json: unknown, headers: Readonly<Record<string, string>> = {}): RequestInit {
  return {
    method: 'POST',
    headers: { 'content-type': 'application/json', ...headers },
    body: JSON.stringify(json),
  };
}

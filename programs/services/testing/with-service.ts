import { fileURLToPath } from 'node:url';
import type { ProgramProcess } from '../../runtime/loadable-process.ts';
import { program } from '../../runtime/program.ts';
import type { ScriptWorld } from '../../script/script-world.ts';
import { simulate } from '../../script/simulate.ts';

/** What the caller has got. */
export interface Got {
  readonly status?: number;
  readonly headers?: Readonly<Record<string, string>>;
  readonly body?: unknown;
  readonly error?: string;
}

/** Has the caller make a request. */
export type Ask = (url: string, options?: RequestInit) => Promise<Got>;

/** A program that exports `ask` and `fail`, and whose state has the webhooks that it has got. */
export const caller = program(fileURLToPath(new URL('caller.ts', import.meta.url)), {
  state: ({ hooks }: { hooks: unknown }) => ({ hooks }),
});

/** Runs a script with the nodes `api` and `shop`. */
export async function withService(
  service: ProgramProcess,
  script: (ask: Ask, world: ScriptWorld) => Promise<void>,
  seed = 1,
): Promise<void> {
  await simulate(seed, async (world) => {
    await world.start('api', service);
    await world.start('shop', caller);
    await script(async (url, options = {}) => (await world.call('shop', 'ask', url, options)) as Got, world);
  });
}

/** The options of a request with JSON. */
export function post(json: unknown, headers: Readonly<Record<string, string>> = {}): RequestInit {
  return {
    method: 'POST',
    headers: { 'content-type': 'application/json', ...headers },
    body: JSON.stringify(json),
  };
}

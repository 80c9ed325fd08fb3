import { basename } from 'node:path';
import { isMainThread } from 'node:worker_threads';
import { formatAddress } from '../messages/messages.ts';
import type { Address, AgentSettings, HeldEffect } from '../messages/messages.ts';
import { isLoopback } from '../own-servers.ts';

/** A sealed process gives its children this variable, so that it cannot act through a tool. */
export const SEALED_VARIABLE = 'LOCKSTEP_IN_PLACE_SEALED';

const PACKAGE_MANAGER = /^(?:p?np[mx]|yarn|corepack)(?:-cli|-[\d.]+)?(?:\.[cm]?js)?$/;
/** These packages and their commands build the code or start other commands. They run none of the service's code. */
const TOOL = new RegExp(
  `/node_modules/(?:\\.bin/)?(?:${[
    'typescript|tsc|@swc/cli|swc|@babel/cli|babel|esbuild|tsup|webpack|webpack-cli|rollup|prisma|rimraf|shx|copyfiles',
    'cross-env|dotenv|dotenv-cli|env-cmd|npm-run-all2?|run-[sp]|concurrently|start-server-and-test|wait-on',
    'turbo|nx|lerna|c8|nyc',
  ].join('|')})(?:/(?!.*node_modules)|$)`,
);

/** Whether this process is a step of the test command, such as `npm` or `tsc`, which no experiment can influence. */
function isTool(): boolean {
  const [, script = ''] = process.argv;
  return (
    isMainThread &&
    process.env[SEALED_VARIABLE] === undefined &&
    (PACKAGE_MANAGER.test(basename(script)) || TOOL.test(script))
  );
}

/**
 * Closes a process to the world outside the tests, from its start to its end.
 *
 * Experiments change the memory of a process in ways that cannot be found or undone. So in a run with experiments,
 * nothing that the process does has an effect, whichever code does it. The seal begins with the process, because a
 * real set-up whose tear-down is held back would do damage too.
 */
export class Seal {
  readonly isOn: boolean;
  private readonly allowed: readonly string[];
  private readonly report: (effect: HeldEffect) => void;
  private readonly reported = new Set<string>();

  constructor({ isSealed, allowed }: Pick<AgentSettings, 'isSealed' | 'allowed'>, report: Seal['report']) {
    this.isOn = isSealed && !isTool();
    this.allowed = allowed;
    this.report = report;
  }

  /** Whether the user lets the tests use a server. A host without a port stands for all of its servers. */
  allowsServer(address: Address): boolean {
    const hosts = 'path' in address ? [] : isLoopback(address.host) ? ['localhost', '127.0.0.1'] : [];
    const names =
      'path' in address
        ? [address.path]
        : [address.host, ...hosts].flatMap((host) => [host, formatAddress({ ...address, host })]);
    return names.some((name) => this.allowed.includes(name));
  }

  allowsProgram(name: string): boolean {
    return this.allowed.includes(name);
  }

  /** Reports an effect that has not happened, so that the tests run again without a seal. */
  holdBack(effect: HeldEffect): void {
    const key = JSON.stringify(effect);
    if (!this.isOn || this.reported.has(key)) return;
    this.reported.add(key);
    this.report(effect);
  }
}

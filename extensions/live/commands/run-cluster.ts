import { spawn } from 'node:child_process';
import type { ChildProcess } from 'node:child_process';
import { once } from 'node:events';
import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { availablePorts, writeClusterFiles } from '../../../extensions/live/index.ts';
import type { LocalController } from '../../../extensions/live/index.ts';
import { COMMAND } from '../../../reports/index.ts';
import { CommandError } from '../../../runner/host/command-error.ts';
import { interruptible } from '../../../runner/host/interrupt.ts';
import type { CommandHost } from '../../../cli/command-host.ts';
import { EXIT } from '../../../cli/exit-code.ts';
import type { ExitCode } from '../../../cli/exit-code.ts';
import { LAUNCHER } from '../../../cli/process-host.ts';
import type { Subcommand } from '../../../cli/subcommand.ts';

/**
 * The ports of each controller: its web port, where the HAProxy configuration of OpenZiti's articles expects
 * it, and its peer port.
 */
const PORTS: readonly (readonly [web: number, peer: number])[] = [
  [1281, 6261],
  [1282, 6262],
  [1283, 6263],
];

/**
 * Runs three controllers on loopback until Ctrl-C, each in a process of its own, so that one can be killed.
 *
 * @throws {CommandError} if all of them stop before that
 */
export function runCluster(host: CommandHost): Promise<ExitCode> {
  return interruptible(host, async (interrupt) => {
    const folder = await mkdtemp(join(tmpdir(), 'lockstep-cluster-'));
    const ports = await availablePorts(PORTS.flat());
    const controllers = PORTS.map((_, at): LocalController => {
      const [webPort = 0, peerPort = 0] = ports.slice(2 * at);
      return { id: `ctrl${at + 1}`, webPort, peerPort };
    });
    await writeClusterFiles(folder, { controllers });
    const children = controllers.map(({ id }) => spawnController(id, join(folder, `${id}.yml`), host));
    host.stdout.write(usageText(folder, controllers, children));
    let stopListening: (() => void) | undefined;
    const interrupted = new Promise<void>((stop) => {
      interrupt.onPress(stop);
      // Otherwise the controllers would outlive a closed terminal.
      stopListening = host.onHangUp?.(stop);
    });
    const closed = Promise.all(children.map((child) => once(child, 'close')));
    try {
      const isInterrupted = await Promise.race([interrupted.then(() => true), closed.then(() => false)]);
      if (!isInterrupted) throw allStoppedError(folder);
      for (const child of children) child.kill('SIGTERM');
      await closed;
      await rm(folder, { recursive: true });
      return EXIT.passed;
    } finally {
      stopListening?.();
    }
  });
}

/**
 * Returns the error for a cluster whose controllers have all stopped. Their folder is kept, because a
 * manually restarted controller may be using it.
 */
function allStoppedError(folder: string): CommandError {
  return new CommandError('output', 'all controllers have stopped', {
    notes: [
      `Their configuration and data remain in ${folder}. Delete it when you are done.`,
      `To restart one: ${COMMAND} controller --config ${folder}/ctrl1.yml`,
    ],
  });
}

function spawnController(id: string, configuration: string, { stdout }: CommandHost): ChildProcess {
  const argv = [LAUNCHER, 'sim', 'controller', '--config', configuration];
  const child = spawn(process.execPath, argv, { stdio: ['ignore', 'pipe', 'pipe'] });
  for (const stream of [child.stdout, child.stderr]) {
    createInterface({ input: stream }).on('line', (line) => {
      stdout.write(`${id}  ${line}\n`);
    });
  }
  child.on('close', (code, signal) => {
    stdout.write(`${id}  ${signal === null ? `exited with code ${code}` : `ended by ${signal}`}\n`);
  });
  return child;
}

function usageText(
  folder: string,
  controllers: readonly LocalController[],
  children: readonly ChildProcess[],
): string {
  const [first] = controllers;
  const own = `--cacert ${folder}/ca.pem --cert ${folder}/client.pem --key ${folder}/client.key`;
  const lines = [
    `Three controllers run on this machine. Ctrl-C ends them, and removes ${folder}.`,
    '',
    'Which one is the leader? It returns 200, the others 429:',
    ...controllers.map(({ webPort }) => {
      return `  curl --cacert ${folder}/ca.pem https://localhost:${webPort}/health-checks/controller/raft`;
    }),
    'The members, and a key that is replicated to all of them:',
    `  ${COMMAND} ctl list --config ${folder}/${first?.id ?? ''}.yml`,
    `  curl ${own} -X PUT -d 42 https://localhost:${first?.webPort ?? 0}/store/7`,
    'Kill it, and another one becomes leader, usually within ten seconds:',
    ...controllers.map(({ id }, at) => `  kill -9 ${children[at]?.pid ?? 0}   # ${id}`),
    'Restart it with its data:',
    `  ${COMMAND} controller --config ${folder}/${first?.id ?? ''}.yml`,
    '',
  ];
  return `${lines.join('\n')}\n`;
}

/** The subcommand `cluster`, which runs a local cluster of three controllers until Ctrl-C. */
export const CLUSTER: Subcommand = {
  name: 'cluster',
  about: 'run a local cluster of three controllers until Ctrl-C',
  accepts: [],
  help: `Exit codes: 0 after Ctrl-C, which removes the controllers' files; 2 if all three controllers have
stopped before that, and their files remain.
`,
  read: () => ({}),
  execute: (_request, _show, host) => runCluster(host),
};

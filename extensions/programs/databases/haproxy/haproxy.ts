import { createHash } from 'node:crypto';
import { existsSync, readFileSync } from 'node:fs';
import type { FolderOf, ProgramProcess } from '../../../../platform/programs/loadable-process.ts';
import type { Code } from '../../runtime/modules/code.ts';
import { ProgramError } from '../../../../platform/programs/program-error.ts';
import { createProgramProcess } from '../../runtime/program-process.ts';
import { expectKnown, folderInStack } from '../../runtime/program.ts';
import { pathOf } from '../../runtime/program-options.ts';
import { decodeText } from '../../../../platform/source/decode-text.ts';
import { Launcher, findExecutable } from '../shared/server/launcher.ts';
import { ServerNodes } from '../shared/server/server-nodes.ts';
import { nextRoundInput } from '../shared/server/server-process.ts';
import { readReferencedFiles, simulatedConfiguration } from './configuration.ts';

/** Options of {@link haproxy}. */
export interface HaproxyOptions {
  /**
   * The configuration file, relative to the calling module. It must use node names as the host names of its
   * servers.
   */
  readonly config: string;
}

/**
 * Creates a node that runs a real HAProxy. Requires Linux. It listens on the ports that its configuration
 * binds.
 *
 * ```ts
 * nodes: { a: server, b: server, balancer: haproxy({ config: './haproxy.cfg' }) },
 * ```
 */
export function haproxy(options: HaproxyOptions): ProgramProcess {
  const given: Partial<HaproxyOptions> = { ...options };
  expectKnown('haproxy', given, ['config']);
  const { config } = given;
  if (typeof config !== 'string')
    throw new TypeError("haproxy: name its configuration file: haproxy({ config: './haproxy.cfg' })");
  const calledHere = new Error('called here');

  const load = (folderOf: FolderOf = folderInStack): Promise<Code> => {
    const file = pathOf(config, folderOf(calledHere));
    if (!existsSync(file)) throw new ProgramError('there is no such file', { file });
    const text = simulatedConfiguration(decodeText(readFileSync(file), file), file);
    const files = { ...readReferencedFiles(text, file), 'haproxy.cfg': text };
    const launcher = new Launcher({
      name: 'haproxy',
      executable: findExecutable('haproxy', 'haproxy()', 'On Debian and Ubuntu: apt-get install -y haproxy.'),
      // These flags keep HAProxy in the foreground and disable splice().
      args: ['-db', '-dS', '-f', 'haproxy.cfg'],
    });
    const nodes = new ServerNodes({
      create: ({ name, kernel }) => launcher.createServer({ host: name, nodes: kernel.nodes }, files),
      async start(server, program) {
        await server.start(nextRoundInput(program));
        return {};
      },
    });
    const digest = createHash('sha256').update(JSON.stringify(files)).digest('hex').slice(0, 16);
    return Promise.resolve({ digest, hasAssertions: false, start: () => nodes.start() });
  };
  const invocation = { file: '/haproxy', args: [], env: {}, files: {} };
  return createProgramProcess(
    load,
    invocation,
    () => ({}),
    () => undefined,
  );
}

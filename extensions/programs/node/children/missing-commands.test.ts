import { join } from 'node:path';
import { expect, it } from 'vitest';
import { always, createWorld, defineSystem } from '../../../../sim/index.ts';
import { programObserver } from '../../properties/program-observer.ts';
import { loadCode } from '../../runtime/load-programs.ts';
import { program } from '../../runtime/program.ts';
import { runToEnd } from '../../runtime/settle.ts';
import { temporaryProject } from '../../../../platform/testing/temporary-project.ts';
import { logsOf } from '../../testing/logs-of.ts';

const appWith = (own: string, packaged = ''): string =>
  join(
    temporaryProject({
      'app.js': `const commands = require('node:child_process'); require('@a/tool'); ${own}`,
      'node_modules/@a/tool/index.js': `const commands = require('node:child_process'); ${packaged}`,
    }),
    'app.js',
  );

it('treats a command that a package runs synchronously as not installed, and reports it', async () => {
  const app = appWith(
    "try { commands.execSync('git rev-parse HEAD') } catch (error) { console.log(error.message) } commands.spawnSync('gs', ['--version'])",
    `console.log(commands.spawnSync('/bin/ffmpeg', ['in.mp4']).error.code);
     try { commands.execFileSync('tput', ['cols']) } catch (error) { console.log(error.message) }`,
  );
  expect(await logsOf(app)).toEqual(['ENOENT', 'spawnSync tput ENOENT', 'spawnSync /bin/sh ENOENT']);
  const properties = [always('there are nodes', ({ nodes }) => nodes.length > 0)];
  const system = defineSystem({ nodes: { app: program(app) }, faults: [], properties });
  await loadCode(system);
  const observer = programObserver();
  const world = createWorld({ ...system.build(system.generate(1)), watch: observer.watches });
  await runToEnd(world);
  expect(observer.findings(world.result()).findings).toMatchObject([
    { kind: 'command-missing', text: 'app did not find the command ffmpeg (run by @a/tool)' },
    { kind: 'command-missing', text: 'app did not find the command gs' },
  ]);
});

it.each([
  ["try { commands.execSync('pg_dump') } catch {}", '', /uses child_process\.execSync, .*other\.ts'\)\.$/m],
  ['', "try { commands.execSync('node a.js') } catch {}", /execSync, .* The package @a\/tool calls it\./],
  ["commands.execSync('git rev-parse HEAD')", '', /uses the command git, which is not simulated/],
  ['', "commands.spawn('ffmpeg')", /uses child_process\.spawn, .* The package @a\/tool calls it\./],
])(
  'ends the run at an unsupported command that the program or a package starts: %s%s',
  async (own, packaged, message) => {
    await expect(logsOf(appWith(own, packaged))).rejects.toThrow(message);
  },
);

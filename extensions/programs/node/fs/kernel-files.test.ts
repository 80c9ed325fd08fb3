import { join } from 'node:path';
import { expect, it } from 'vitest';
import { temporaryProject } from '../../../../platform/testing/temporary-project.ts';
import { SECOND, defineSystem } from '../../../../sim/index.ts';
import { program } from '../../runtime/program.ts';
import { observedRun } from '../../testing/observed-run.ts';

async function findingsOf(own, packaged = '') {
  const project = temporaryProject({
    'app.js': `const fs = require('node:fs'); require('tool'); ${own}`,
    'node_modules/tool/index.js': `const fs = require('node:fs'); ${packaged}`,
  });
  const nodes = { app: program(join(project, 'app.js')) };
  const { findings = [] } = await observedRun(defineSystem({ nodes, faults: [], duration: SECOND }));
  return findings.map(({ text }) => text);
}

const USES = [
  "try { fs.readFileSync('/proc/7/status'); } catch {}",
  "fs.readFile('/proc/7/status', () => {})",
  "fs.promises.readFile('/proc/7/status').catch(() => {})",
  "fs.createReadStream('/proc/7/status').on('error', () => {})",
  "fs.existsSync('/proc/7/status')",
];

it.each(USES)("reports the project's own use of a kernel file: %s", async (use) => {
  expect(await findingsOf(use)).toEqual(['app used the file /proc/N/status, which is not simulated']);
});

it.each(USES)('lets a package do without a kernel file: %s', async (use) => {
  expect(await findingsOf('', use)).toEqual([]);
});

it('does not report a folder whose name only begins alike', async () => {
  expect(await findingsOf("fs.existsSync('/processes')")).toEqual([]);
});

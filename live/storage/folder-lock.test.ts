import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, it } from 'vitest';
import { lockFolder } from './folder-lock.ts';

let folder: string;
beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'lockstep-lock-'));
});
afterEach(() => {
  rmSync(folder, { recursive: true });
});

it('a folder that another process uses is refused until that process has ended', async () => {
  const holder = `
    const { lockFolder } = await import(${JSON.stringify(import.meta.resolve('./folder-lock.ts'))});
    await lockFolder(${JSON.stringify(folder)});
    console.log('locked');
    setInterval(() => undefined, 1000);`;
  const argv = ['--import', import.meta.resolve('tsx'), '--input-type=module', '--eval', holder];
  const child = spawn(process.execPath, argv, { stdio: ['ignore', 'pipe', 'inherit'] });
  await once(child.stdout, 'data');
  await expect(lockFolder(folder)).rejects.toThrow(`${folder} is in use by process ${child.pid}`);
  child.kill('SIGKILL');
  await once(child, 'exit');
  const release = await lockFolder(folder);
  await release();
  expect(existsSync(join(folder, 'process'))).toBe(false);
});

it.each(['', 'nonsense', `${process.pid} 1`, '4000000 7'])(
  'a lock file that names no valid process is ignored: %j',
  async (text) => {
    writeFileSync(join(folder, 'process'), text);
    await (
      await lockFolder(folder)
    )();
  },
);

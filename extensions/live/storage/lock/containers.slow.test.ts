import { spawnSync } from 'node:child_process';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { beforeEach, describe, expect, it, vi } from 'vitest';
import { lockFolder } from './folder-lock.ts';
import { startHolder } from './testing/lock-holder.ts';

const USER = process.getuid?.() === 0 ? [] : ['--map-root-user'];
const CONTAINER = [...USER, '--pid', '--net', '--fork', '--kill-child', '--mount-proc'];
const wrapper = ['unshare', ...CONTAINER];

describe.runIf(spawnSync('unshare', [...CONTAINER, 'true']).status === 0)('in a container', () => {
  let folder: string;
  beforeEach(() => {
    folder = mkdtempSync(join(tmpdir(), 'lockstep-lock-'));
    return () => rmSync(folder, { recursive: true });
  });

  it.each(['short', 'long'.repeat(50)])(
    'a lock keeps out other containers until its process is killed',
    async (name) => {
      const path = join(folder, name);
      const holder = await startHolder(path, { wrapper });
      await expect(startHolder(path, { wrapper })).rejects.toThrow('is in use by process 1');
      await expect(lockFolder(path)).rejects.toThrow('is in use by process 1, probably in another container');
      await holder.kill();
      // The end of `unshare` only begins that of its child.
      await vi.waitFor(async () => (await lockFolder(path)).release(), { timeout: 60_000 });
    },
  );

  it('a folder on a read-only mount is refused with its cause', async () => {
    const mount = ['sh', '-c', 'mount --bind -o ro "$0" "$0" && exec "$@"', folder];
    await expect(startHolder(folder, { wrapper: [...wrapper, ...mount] })).rejects.toThrow(
      `${folder} is not writable (EROFS)`,
    );
  });
});

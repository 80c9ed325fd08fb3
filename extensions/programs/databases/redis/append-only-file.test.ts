import { appendFileSync } from 'node:fs';
import { expect, it, vi } from 'vitest';
import { fsConstants } from '../../os/linux/constants.ts';
import { SECOND } from '../../../../sim/index.ts';
import { program } from '../../runtime/current.ts';
import { simulate } from '../../script/simulate.ts';
import { temporaryProject } from '../../../../platform/testing/temporary-project.ts';
import { AppendOnlyFile } from './append-only-file.ts';

it.each([
  ['appendonly.aof', 'appendonly.aof'],
  ['appendonlydir/appendonly.aof', 'appendonlydir/b.incr.aof'],
])(
  'continues after what the server has kept of %s, and ends at the first byte that a crash has lost',
  (base, appended) =>
    simulate(1, async (world) => {
      const note = vi.spyOn(program().kernel, 'note');
      program().files.write(
        program().files.openFile('/appendonly.aof', fsConstants.O_CREAT | fsConstants.O_RDWR, 0o644),
        Buffer.from('abc'),
        0,
      );
      const folder = temporaryProject({ [appended]: '', [base]: 'ab' });
      const log = new AppendOnlyFile(program(), 'always', null);
      log.follow(folder);
      await world.sleep('1s');
      note.mockClear();
      for (const text of ['', 'de', 'f']) {
        appendFileSync(`${folder}/${appended}`, text);
        log.copyAppended();
      }
      log.close();
      log.close();
      const synced = { kind: 'fsync-done', file: '/appendonly.aof', isRoutine: true };
      expect(note.mock.calls).toEqual([[synced], [synced]]);
      const reopened = (before: string) =>
        String(new AppendOnlyFile(program(), 'always', { content: Buffer.from(before) }).content);
      expect(['abdefg', 'abd?f'].map(reopened)).toEqual(['abdef', 'abd']);
    }),
);

it('syncs at most once a second with appendfsync everysec', () =>
  simulate(1, async (world) => {
    const folder = temporaryProject({ 'appendonlydir/a.incr.aof': '' });
    const log = new AppendOnlyFile(program(), 'everysec', null);
    const syncedAt: string[] = [];
    vi.spyOn(program().files.disk, 'sync').mockImplementation(() =>
      syncedAt.push((world.now / SECOND).toFixed(1)),
    );
    log.follow(folder);
    for (const pause of [300, 300, 2000, 2000]) {
      appendFileSync(`${folder}/appendonlydir/a.incr.aof`, 'x');
      log.copyAppended();
      await world.sleep(pause);
    }
    log.close();
    expect(syncedAt).toEqual(['0.0', '1.0', '2.6']);
  }));

import { describe, expect, it, vi } from 'vitest';
import { fsConstants } from '../../linux/constants.ts';
import { streams } from '../../../../../sim/index.ts';
import { damage } from '../damage.ts';
import type { Files } from '../files.ts';
import type { DiskImage } from '../journal.ts';
import { afterUnnamedPowerLoss } from './unnamed-model.ts';
import { bootMachine, machine, outbox } from '../testing/machine.ts';
import { imageOf, volumeWith, writing } from '../testing/volumes.ts';
import { bytesAt } from '../volume.ts';
import type { FileInode, Volume } from '../volume.ts';

const { O_APPEND, O_CREAT, O_RDONLY, O_TRUNC, O_WRONLY } = fsConstants;

function write(files: Files, path: string, text: string, flags = O_TRUNC): number {
  const descriptor = files.openFile(path, O_WRONLY | O_CREAT | flags, 0o644);
  files.write(descriptor, Buffer.from(text), null);
  return descriptor;
}

/** Returns the distinct states after a power loss over 200 seeds, in alphabetical order. */
function outcomes(image: DiskImage, path: string): readonly string[] {
  const found = new Set<string>();
  for (let seed = 1; seed <= 200; seed += 1) {
    const incarnation = streams(seed).stream('incarnation').int(1, 1e9);
    const out = outbox(() => {});
    found.add(contentOf(bootMachine({ kind: 'durable', durable: image }, incarnation, out).files, path));
  }
  return [...found].sort();
}

function contentOf(files: Files, path: string): string {
  try {
    const descriptor = files.openFile(path, O_RDONLY, 0);
    const data = Buffer.alloc(5000);
    return data.toString('latin1', 0, files.read(descriptor, data, 0)).replace(/(.)\1{9,}/g, '$1…');
  } catch (error) {
    return (error as NodeJS.ErrnoException).code ?? '';
  }
}

function syncFolder(files: Files): void {
  files.disk.syncNow(files.find('open', '/').id);
}

describe('after a power loss without a disk model', () => {
  it('a new file may be missing, or may hold only part of what was written', () => {
    const { files, kept } = machine();
    write(files, 'log', 'one');
    write(files, 'log', 'two', O_APPEND);
    expect(outcomes(kept(), 'log')).toEqual(['', 'ENOENT', 'one', 'onetwo']);
  });

  it('synced data survives, and its file name is lost only if the folder was not synced', () => {
    const { files, kept } = machine();
    const descriptor = write(files, 'log', 'one');
    files.disk.syncNow(files.inodeOf('fsync', descriptor).id);
    expect(outcomes(kept(), 'log')).toEqual(['ENOENT', 'one']);
    syncFolder(files);
    expect(outcomes(kept(), 'log')).toEqual(['one']);
  });

  it('a sync in progress covers only earlier writes, and only once it completes', () => {
    const { files, kept, wait } = machine();
    const descriptor = write(files, 'log', 'one');
    syncFolder(files);
    let isDone = false;
    files.disk.sync(files.inodeOf('fsync', descriptor).id, () => {
      isDone = true;
    });
    write(files, 'log', 'two', O_APPEND);
    expect(outcomes(kept(), 'log')).toEqual(['', 'one', 'onetwo']);
    expect(isDone).toBe(false);
    wait();
    expect(isDone).toBe(true);
    expect(outcomes(kept(), 'log')).toEqual(['one', 'onetwo']);
  });

  it('a replaced file has the old or the new content, or is empty if only its name was durable', () => {
    const { files, kept } = machine();
    files.disk.syncNow(files.inodeOf('fsync', write(files, 'state', 'old')).id);
    syncFolder(files);
    const next = write(files, 'state.new', 'new');
    files.rename('state.new', 'state');
    expect(outcomes(kept(), 'state')).toEqual(['', 'new', 'old']);
    files.disk.syncNow(files.inodeOf('fsync', next).id);
    expect(outcomes(kept(), 'state')).toEqual(['new', 'old']);
  });

  it('a long write is torn between sectors', () => {
    const { files, kept } = machine();
    const descriptor = write(files, 'log', 'a'.repeat(1024));
    files.disk.syncNow(files.inodeOf('fsync', descriptor).id);
    syncFolder(files);
    files.write(descriptor, Buffer.from('b'.repeat(1024)), 0);
    expect(outcomes(kept(), 'log')).toEqual(['a…', 'a…b…', 'b…', 'b…a…']);
  });

  it('a trace note names the files that changed', () => {
    const { files, kept } = machine();
    files.disk.syncNow(files.inodeOf('fsync', write(files, 'safe', 'one')).id);
    syncFolder(files);
    write(files, 'log', 'two');
    const notes = new Set<string>();
    for (let seed = 1; seed <= 50; seed += 1) {
      const out = { ...outbox(() => {}), note: (note: unknown) => notes.add(JSON.stringify(note)) };
      bootMachine({ kind: 'durable', durable: kept() }, seed, out);
    }
    expect([...notes]).toEqual(['{"kind":"lost","files":["/log"],"more":0}']);
  });

  it('a file that is created later does not overwrite one that survived', () => {
    const { files, kept } = machine();
    files.makeFolder('data', 0o755);
    syncFolder(files);
    const out = outbox(() => {});
    const restarted = bootMachine({ kind: 'durable', durable: kept() }, 1, out).files;
    write(restarted, 'data/log', 'one');
    expect(contentOf(restarted, 'data/log')).toBe('one');
    expect(restarted.entriesOf('data').map(([name, { kind }]) => [name, kind])).toEqual([['log', 'file']]);
  });
});

describe('the possible states of a file', () => {
  const randoms = () => Array.from({ length: 100 }, (_, seed) => streams(seed).stream('disk'));
  const textOf = (volume: Volume, node: number): string =>
    String(bytesAt(volume.nodes.get(node) as FileInode));
  const cut = (size: number) => ({ kind: 'truncate', node: 2, size }) as const;
  const synced = (node: number, upTo: number) => ({ kind: 'synced', node, upTo }) as const;

  it.each([
    [
      [cut(513), cut(512)],
      ['....', '...', '..'],
    ],
    [
      [cut(513), cut(512), synced(2, 11)],
      ['...', '..'],
    ],
    [[cut(513), cut(512), synced(2, 12), synced(2, 11)], ['..']],
    [
      [cut(513), synced(1, 11)],
      ['....', '...'],
    ],
    [[writing(2, 511, 'abc')], ['....', '.a..', '..bc', '.abc']],
  ])('around a sector boundary follow from the journal %j', (changes, states) => {
    const image = imageOf(volumeWith({ a: '.'.repeat(514) }), changes);
    const found = randoms().map((random) => textOf(afterUnnamedPowerLoss(image, random), 2).slice(510));
    expect(new Set(found)).toEqual(new Set(states));
  });

  it('include its name once its new folder has been synced', () => {
    const image = imageOf(volumeWith({ a: '' }), [
      { kind: 'link', folder: 1, name: 'new', node: 3, creates: { kind: 'folder', mode: 0 } },
      { kind: 'link', folder: 3, name: 'b', node: 2 },
      synced(3, 12),
    ]);
    expect(new Set(randoms().map((random) => afterUnnamedPowerLoss(image, random).linkCountOf(2)))).toEqual(
      new Set([2]),
    );
  });

  it.each([
    [0, 'Xbc'],
    [1, 'abX'],
  ])('after damage differ only within the file, at either end of the random ranges (%i)', (end, text) => {
    const random = streams(1).stream('disk');
    vi.spyOn(random, 'pick').mockImplementation((files) => files[0]);
    vi.spyOn(random, 'int').mockImplementation((...range) =>
      range[1] === 255 ? 'X'.charCodeAt(0) : Number(range[end]),
    );
    const volume = volumeWith({ empty: '', a: 'abc' });
    damage(volume, random);
    expect(textOf(volume, 3)).toBe(text);
    expect(() => damage(volumeWith({ empty: '' }), random)).not.toThrow();
  });
});

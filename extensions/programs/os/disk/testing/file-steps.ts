import { posix } from 'node:path';
import { fsConstants } from '../../linux/constants.ts';
import type { Stream } from '../../../../../sim/index.ts';
import type { Files } from '../files.ts';
import type { DiskImage } from '../journal.ts';
import { bytesAt } from '../volume.ts';
import type { FolderInode, Volume } from '../volume.ts';
import { machine } from './machine.ts';

const { O_APPEND, O_CREAT, O_RDONLY, O_TRUNC, O_WRONLY } = fsConstants;

/**
 * File operations as text: `put tmp B; fsync tmp; rename tmp f`. `put` opens a file with `O_TRUNC`, `over` writes at its
 * start, and `add` appends. They write 4,096 bytes of a letter, or as many as a further number says.
 */
export interface Sequence {
  /** The steps whose results are durable. */
  readonly before: string;
  /** The steps that a power loss follows. */
  readonly steps: string;
}

/** The operations of which sequences consist, on a real or a simulated disk. */
export interface FileOperations {
  write(path: string, flags: number, data: Buffer): void;
  truncate(path: string, size: number): void;
  sync(path: string, isDataOnly: boolean): void;
  rename(path: string, to: string): void;
  link(path: string, to: string): void;
  unlink(path: string): void;
  mkdir(path: string): void;
  rmdir(path: string): void;
  chmod(path: string, mode: number): void;
}

const WRITE_FLAGS = { put: O_WRONLY | O_CREAT | O_TRUNC, over: O_WRONLY, add: O_WRONLY | O_APPEND };

/** Performs steps. @throws the error of the first step that fails */
export function perform(steps: string, on: FileOperations): void {
  for (const step of steps.split('; ').filter(Boolean)) {
    const [verb, path = '', argument = '', size = '4096'] = step.split(' ');
    if (verb === 'put' || verb === 'over' || verb === 'add')
      on.write(path, WRITE_FLAGS[verb], Buffer.alloc(Number(size), argument));
    else if (verb === 'truncate') on.truncate(path, Number(argument));
    else if (verb === 'fsync' || verb === 'fdatasync') on.sync(path, verb === 'fdatasync');
    else if (verb === 'rename' || verb === 'link') on[verb](path, argument);
    else if (verb === 'unlink' || verb === 'mkdir' || verb === 'rmdir') on[verb](path);
    else if (verb === 'chmod') on.chmod(path, Number.parseInt(argument, 8));
    else throw new Error(`unknown step: ${step}`);
  }
}

function operationsOn(files: Files): FileOperations {
  return {
    write: (path, flags, data) => files.write(files.openFile(path, flags, 0o644), data, null),
    truncate: (path, size) => files.truncate(files.openFile(path, O_WRONLY, 0), size),
    sync: (path, isDataOnly) =>
      files.disk.syncNow(
        files.inodeOf('fsync', files.openFile(path, O_RDONLY, 0)).id,
        isDataOnly ? 'data' : 'all',
      ),
    rename: (path, to) => files.rename(path, to),
    link: (path, to) => files.link(path, to),
    unlink: (path) => files.unlink(path),
    mkdir: (path) => files.makeFolder(path, 0o755),
    rmdir: (path) => files.removeFolder(path),
    chmod: (path, mode) => files.touch(path, files.find('chmod', path), { mode }),
  };
}

/** Returns the image of a simulated disk after a sequence. */
export function imageAfter({ before, steps }: Sequence): DiskImage {
  const { files, kept } = machine();
  perform(before, operationsOn(files));
  files.disk.install([], {});
  perform(steps, operationsOn(files));
  return kept();
}

/** Generates a sequence whose steps all succeed. It has few names, so that the steps build on each other. */
export function generateSequence(random: Stream): Sequence {
  const { files } = machine();
  let writes = 0;
  const draw = (): string => {
    const existing = pathsIn(files.disk.volume).map(([path]) => path);
    const some = (): string => random.pick(existing.length === 0 ? ['a'] : existing);
    const folders = existing.filter((path) => files.find('stat', path).kind === 'folder');
    const anyName = (): string =>
      posix.join(random.pick(['.', '.', ...folders]), random.pick(['a', 'b', 'c']));
    const data = (): string =>
      `${String.fromCharCode(65 + (writes++ % 26))} ${random.pick([100, 4096, 4096, 9000])}`;
    return random.weighted<() => string>([
      [() => `put ${anyName()} ${data()}`, 5],
      [() => `over ${some()} ${data()}`, 2],
      [() => `add ${some()} ${data()}`, 3],
      [() => `truncate ${some()} ${random.pick([0, 50, 4096, 12_000])}`, 1],
      [() => `fsync ${some()}`, 4],
      [() => `fdatasync ${some()}`, 3],
      [() => `fsync ${random.pick(['.', ...folders])}`, 1],
      [() => `rename ${some()} ${anyName()}`, 5],
      [() => `link ${some()} ${anyName()}`, 1],
      [() => `unlink ${some()}`, 2],
      [() => `mkdir ${anyName()}`, 2],
      [() => `rmdir ${some()}`, 1],
      [() => `chmod ${some()} ${random.pick([700, 750])}`, 1],
    ])();
  };
  const stepsOf = (count: number): string => {
    const steps: string[] = [];
    while (steps.length < count) {
      const step = draw();
      try {
        perform(step, operationsOn(files));
        steps.push(step);
      } catch (error) {
        if ((error as NodeJS.ErrnoException).code === undefined) throw error;
      }
    }
    return steps.join('; ');
  };
  return { before: stepsOf(random.int(0, 8)), steps: stepsOf(random.int(2, 12)) };
}

/**
 * Describes a volume, as in `d/ d/f=AB g=empty+700`. A letter stands for a block, `0` for zeros, and `~` for a mixed or
 * partial block. `+` gives an unusual mode.
 */
export function describeVolume(volume: Volume): string {
  const parts = pathsIn(volume).map(([path, id]) => {
    const file = volume.file(id);
    const mode = (volume.nodes.get(id)?.mode ?? 0).toString(8);
    const suffix = mode === (file === undefined ? '755' : '644') ? '' : `+${mode}`;
    if (file === undefined) return `${path}/${suffix}`;
    const blocks =
      bytesAt(file)
        .toString('latin1')
        .replaceAll('\0', '0')
        .match(/.{1,4096}/g) ?? [];
    return `${path}=${blocks.map((block) => /^(.)\1{4095}$/.exec(block)?.[1] ?? '~').join('') || 'empty'}${suffix}`;
  });
  return parts.join(' ') || 'nothing';
}

function pathsIn(
  volume: Volume,
  folder: FolderInode = volume.root,
  prefix = '',
): (readonly [path: string, node: number])[] {
  return [...folder.entries]
    .sort(([a], [b]) => (a < b ? -1 : 1))
    .flatMap(([name, id]) => {
      const below = volume.folder(id);
      return [
        [prefix + name, id] as const,
        ...(below === undefined ? [] : pathsIn(volume, below, `${prefix}${name}/`)),
      ];
    });
}

import { execFileSync } from 'node:child_process';
import * as fs from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { FileSystem } from '../../../extensions/programs/os/disk/power-loss/disk-models.ts';
import { perform } from '../../../extensions/programs/os/disk/testing/file-steps.ts';
import type { FileOperations, Sequence } from '../../../extensions/programs/os/disk/testing/file-steps.ts';
import { Volume } from '../../../extensions/programs/os/disk/volume.ts';

/** The options for ext4 are those of a large disk, and leave it no initialisation to do in the background. */
const FORMAT_COMMANDS: Readonly<Record<FileSystem, string>> = {
  ext4: 'mkfs.ext4 -q -T default -E lazy_itable_init=0,lazy_journal_init=0',
  xfs: 'mkfs.xfs -q',
  btrfs: 'mkfs.btrfs -q',
};

/** The number of sequences that share one image. Each makes the next copy of it larger. */
const BATCH = 10;

/**
 * Performs sequences on a real file system, and returns what a power loss right after each leaves. It needs root.
 *
 * The file system is on an image, mounted through a loop device. A copy of the mounted image has only what the file
 * system has sent to its device, and mounting the copy recovers it as a boot would.
 */
export function realPowerLosses(fileSystem: FileSystem, sequences: readonly Sequence[]): readonly Volume[] {
  const folder = fs.mkdtempSync(join(tmpdir(), 'lockstep-images-'));
  const run = (line: string): void => {
    const [command = '', ...args] = line.split(' ');
    execFileSync(command, args, { cwd: folder, stdio: 'pipe' });
  };
  const mounted = <Result>(image: string, work: () => Result): Result => {
    run(`mount -t ${fileSystem} -o loop ${image} mount`);
    try {
      return work();
    } finally {
      // This also detaches the loop device.
      run('umount mount');
    }
  };
  const rootOf = (index: number): string => join(folder, 'mount', String(index));
  const cut = ({ before, steps }: Sequence, index: number): void => {
    fs.mkdirSync(rootOf(index));
    perform(before, operationsIn(rootOf(index)));
    run('sync --file-system mount');
    perform(steps, operationsIn(rootOf(index)));
    run(`cp --sparse=always live cut${index}`);
  };
  const volumes: Volume[] = [];
  try {
    fs.mkdirSync(join(folder, 'mount'));
    for (const line of [
      'truncate -s 320M blank',
      `${FORMAT_COMMANDS[fileSystem]} blank`,
      'fallocate --dig-holes blank',
    ])
      run(line);
    while (volumes.length < sequences.length) {
      const batch = sequences.slice(volumes.length, volumes.length + BATCH);
      run('cp --sparse=always blank live');
      mounted('live', () => batch.forEach(cut));
      volumes.push(...batch.map((_, index) => mounted(`cut${index}`, () => readVolume(rootOf(index)))));
    }
  } finally {
    fs.rmSync(folder, { recursive: true });
  }
  return volumes;
}

function operationsIn(root: string): FileOperations {
  const withOpen = (path: string, flags: number, work: (descriptor: number) => void): void => {
    const descriptor = fs.openSync(join(root, path), flags, 0o644);
    try {
      work(descriptor);
    } finally {
      fs.closeSync(descriptor);
    }
  };
  return {
    write: (path, flags, data) => withOpen(path, flags, (file) => fs.writeSync(file, data)),
    truncate: (path, size) => fs.truncateSync(join(root, path), size),
    sync: (path, isDataOnly) =>
      withOpen(path, fs.constants.O_RDONLY, isDataOnly ? fs.fdatasyncSync : fs.fsyncSync),
    rename: (path, to) => fs.renameSync(join(root, path), join(root, to)),
    link: (path, to) => fs.linkSync(join(root, path), join(root, to)),
    unlink: (path) => fs.unlinkSync(join(root, path)),
    mkdir: (path) => fs.mkdirSync(join(root, path), 0o755),
    rmdir: (path) => fs.rmdirSync(join(root, path)),
    chmod: (path, mode) => fs.chmodSync(join(root, path), mode),
  };
}

function readVolume(root: string): Volume {
  const volume = new Volume(0);
  const copy = (path: string, folder: number): void => {
    for (const name of fs.readdirSync(path)) {
      const status = fs.statSync(join(path, name));
      const node = volume.nextInodeNumber();
      const creates = { kind: status.isDirectory() ? 'folder' : 'file', mode: status.mode & 0o777 } as const;
      volume.apply({ kind: 'link', folder, name, node, creates }, 0);
      if (status.isDirectory()) copy(join(path, name), node);
      else volume.apply({ kind: 'write', node, position: 0, data: fs.readFileSync(join(path, name)) }, 0);
    }
  };
  copy(root, volume.root.id);
  return volume;
}

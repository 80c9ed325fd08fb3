import { streams } from '../../../../sim/index.ts';
import type { Code } from '../../runtime/modules/code.ts';
import { damage } from '../disk/damage.ts';
import type { ProgramProcess, InitialFiles } from '../../../../platform/programs/loadable-process.ts';
import { createProgramProcess } from '../../runtime/program-process.ts';
import { expectKnown } from '../../runtime/program.ts';
import { networkDiskOf } from './network-disk.ts';

/** Options of {@link sharedDisk}. */
export interface SharedDiskOptions {
  /** Initial files, by path from the disk's root: `{ 'queue/first.json': '{}' }`. */
  readonly files?: InitialFiles;
}

/**
 * A node that is a file server, like NFS. Programs on other machines access it through their `mounts` option.
 *
 * ```ts
 * const worker = program('./worker.ts', { mounts: { '/shared': 'nas' } });
 * nodes: { nas: sharedDisk(), ann: worker, bob: worker },
 * ```
 */
export function sharedDisk(options: SharedDiskOptions = {}): ProgramProcess {
  expectKnown('sharedDisk', options, ['files']);
  const { files = {} } = options;
  const nothing: Code = { digest: '', hasAssertions: false, start: () => ({}) };
  const server = createProgramProcess(
    () => Promise.resolve(nothing),
    { file: '/nfsd', args: [], env: {}, files: {} },
    null,
  );
  return {
    ...server,
    sharedFiles: files,
    hasLoaded: () => true,
    start(self, found, incarnation, now, out) {
      const disk = networkDiskOf(out.nodes, self, files);
      if (found.kind === 'blank' && disk.wasServed) disk.wipe();
      if (found.kind === 'corrupt') damage(disk.volume, streams(incarnation).stream('shared-disk'));
      disk.wasServed = true;
      return server.start(self, found, incarnation, now, out);
    },
  };
}

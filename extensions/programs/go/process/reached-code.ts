import type { CodePoint } from '../../../../reports/index.ts';
import type { CodeMeter } from '../../../../platform/programs/code-meter.ts';
import type { ProbedFile } from '../compile/probes.ts';
import type { GoMemory } from '../linux/memory.ts';

/** Reports the probes that the processes of a build have set, for `--coverage`. */
export class ReachedCode {
  private readonly meter: CodeMeter;
  /** For each package, the meter's index of each probe. */
  private readonly indexes: readonly (readonly number[])[];

  constructor(meter: CodeMeter, packages: readonly (readonly ProbedFile[])[]) {
    this.meter = meter;
    this.indexes = packages.map((files) =>
      files.flatMap((file) => {
        const start = meter.add(file.path, (name, first) => pointsOf(file, name, first));
        return file.branches.map((_, at) => start + at);
      }),
    );
  }

  /** Reports the probes that a process has set since the last call. `arrays` has their address for each package's number. */
  collect(memory: GoMemory, arrays: ReadonlyMap<number, number>): void {
    for (const [number, address] of arrays) {
      const indexes = this.indexes[number] ?? [];
      const reached = memory.slice(address, indexes.length);
      for (let at = reached.indexOf(1); at >= 0; at = reached.indexOf(1, at)) {
        // The program never reads the array.
        reached[at] = 0;
        this.meter.probes.hit(indexes[at] ?? -1);
      }
    }
  }
}

function pointsOf({ branches, name }: ProbedFile, path: string, first: number): readonly CodePoint[] {
  return branches.map(({ kind, line, text, owner, within }) => ({
    kind,
    ...(name === null ? { file: path } : { file: name, path }),
    line,
    text,
    owner: first + owner,
    ...(within !== undefined && { within: first + within }),
  }));
}

import { existsSync, realpathSync } from 'node:fs';
import type { SourceMap } from 'node:module';
import { relativePath } from '../../../reports/paths.ts';
import type { CodeMeter, InstrumentedText, ProgramProbes } from '../../../platform/programs/code-meter.ts';
import { isProgram } from '../../../platform/programs/loadable-process.ts';
import { packageOf } from '../runtime/modules/project-layout.ts';
import { loadSourceMap, originalPosition } from '../runtime/modules/source-maps.ts';
import { movedPoints } from '../../../reports/coverage/code-point.ts';
import type { CodePoint } from '../../../reports/index.ts';
import type { DefinedSystem } from '../../../sim/index.ts';
import { instrumentProgram } from './instrument-program.ts';
import type { Locate } from './instrument-program.ts';

/** Adds probes to the loaded programs of a system. The same system gives the same points in the same order. */
export async function measurePrograms(
  { programs = [] }: DefinedSystem,
  directory: string,
  probes: ProgramProbes,
): Promise<readonly CodePoint[]> {
  const meter = new ProgramMeter(realpathSync(directory), probes);
  for (const process of programs) if (isProgram(process)) await process.measure?.(meter);
  return meter.finish();
}

class ProgramMeter implements CodeMeter {
  readonly probes: CodeMeter['probes'];
  private readonly directory: string;
  private readonly points: CodePoint[] = [];
  /** The index of each file's first point. */
  private readonly firsts = new Map<string, number>();
  private readonly texts = new Map<string, InstrumentedText>();
  /** Whether each loaded package is measured, by name. */
  private readonly packages = new Map<string, boolean>();
  /** The points of the files that were added during a run. It is null until the common list is finished. */
  private late: Map<string, readonly CodePoint[]> | null = null;
  private readonly run: ProgramProbes;

  constructor(directory: string, run: ProgramProbes) {
    this.run = run;
    this.probes = { hit: (index) => run.hitInNode(index) };
    this.directory = directory;
  }

  add(file: string, pointsOf: (name: string, first: number) => readonly CodePoint[]): number {
    const first = this.firsts.getOrInsertComputed(file, () => {
      const next = this.points.length;
      for (const point of pointsOf(this.nameOf(file), next)) this.points.push(point);
      this.late?.set(file, movedPoints(this.points.slice(next), -next));
      return next;
    });
    const late = this.late?.get(file) ?? [];
    if (late.length > 0) this.run.addLate(first, late);
    return first;
  }

  instrument(file: string, text: string): InstrumentedText | null {
    this.add(file, (name, first) => {
      try {
        const { points, ...instrumented } = instrumentProgram(name, text, first, this.locatorOf(file, text));
        this.texts.set(file, instrumented);
        return points;
      } catch (error) {
        if (!(error instanceof SyntaxError)) throw error;
        const reason = error.message.replace(`${name}: `, '');
        return [{ kind: 'unparsed', file: name, line: 1, text: reason, owner: first }];
      }
    });
    return this.texts.get(file) ?? null;
  }

  addPackage(name: string, isMeasured: boolean): void {
    this.packages.set(name, isMeasured || this.packages.get(name) === true);
    if (this.late !== null) this.listUnlessMeasured(name);
  }

  finish(): readonly CodePoint[] {
    for (const name of [...this.packages.keys()].sort()) this.listUnlessMeasured(name);
    this.late = new Map();
    return [...this.points];
  }

  private listUnlessMeasured(name: string): void {
    if (this.packages.get(name) === true) return;
    this.add(name, (_, owner) => [
      { kind: 'unparsed', isPackage: true, file: name, line: 1, text: '', owner },
    ]);
  }

  /** A built file with a source map is reported by its sources, without the packages that it bundles. Many packages leave their sources out, and are reported by their built files. */
  private locatorOf(file: string, text: string): Locate {
    const map = loadSourceMap(file, text, null);
    const own = packageOf(file);
    if (map === null || (own !== null && !hasSources(map)))
      return (line) => ({ file: this.nameOf(file), line });
    return (line, column) => {
      const source = originalPosition(map, line, column);
      if (source === null) return null;
      const name = this.nameOf(source.file);
      return packageOf(name) === null || packageOf(name) === own ? { file: name, line: source.line } : null;
    };
  }

  private nameOf(file: string): string {
    return relativePath(this.directory, file);
  }
}

function hasSources({ payload }: SourceMap): boolean {
  return payload.sources.some((url) => url?.startsWith('file:') === true && existsSync(new URL(url)));
}

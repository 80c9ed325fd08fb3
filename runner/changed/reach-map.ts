import { createHash } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { cacheFolder } from '../files/cache-folder.ts';
import { writeFileWhole } from '../files/output-file.ts';
import type { Host } from '../host/host.ts';

/** What a run cost and reached when it last ran. */
interface Reach {
  readonly events: number;
  /** Positions in the list of keys. */
  readonly reached: readonly number[];
}

/** The content of the cached file. */
interface StoredMap {
  readonly keys: readonly string[];
  readonly runs: readonly (readonly [name: string, reach: Reach])[];
}

/** The cost of a run's set-up, in events. */
const FIXED_COST = 2_000;

/**
 * Remembers which run has reached which point of a system's code. It only decides the order and the choice of runs, so a
 * missing or outdated map costs time.
 */
export class ReachMap {
  private readonly path: string;
  private readonly positions: Map<string, number>;
  private readonly runs: Map<string, Reach>;

  constructor(system: string, { directory, environment }: Pick<Host, 'directory' | 'environment'>) {
    const name = createHash('sha256').update(`${directory}\n${system}`).digest('hex').slice(0, 16);
    this.path = join(cacheFolder('reach-1', environment), `${name}.json`);
    const { keys, runs } = storedIn(this.path);
    this.positions = new Map(keys.map((key, position) => [key, position]));
    this.runs = new Map(runs);
  }

  record(name: string, events: number, keys: readonly string[]): void {
    const { positions } = this;
    for (const key of keys) if (!positions.has(key)) positions.set(key, positions.size);
    this.runs.set(name, { events, reached: keys.flatMap((key) => positions.get(key) ?? []) });
  }

  /** @throws {CommandError} of kind `output` if the file cannot be written */
  save(): void {
    const stored: StoredMap = { keys: [...this.positions.keys()], runs: [...this.runs] };
    writeFileWhole(this.path, JSON.stringify(stored), 'private');
  }

  /**
   * Divides runs by whether they may reach one of these functions. Those that are known to come first, beginning with the
   * ones that reach its rarest points for their cost. Runs that are not in the map follow.
   */
  order<Run extends { readonly name: string }>(
    runs: readonly Run[],
    functions: readonly string[],
  ): { readonly reaching: readonly Run[]; readonly others: readonly Run[] } {
    const wanted = new Set(
      [...this.positions].flatMap(([key, position]) =>
        functions.some((each) => key.startsWith(each)) ? [position] : [],
      ),
    );
    const known = runs.flatMap((run) => {
      const reach = this.runs.get(run.name);
      const points = reach?.reached.filter((position) => wanted.has(position));
      return reach && points ? [{ run, points, cost: reach.events + FIXED_COST }] : [];
    });
    const unknown = runs.filter(({ name }) => !this.runs.has(name));
    return {
      reaching: [...rarestFirst(known.filter(({ points }) => points.length > 0)), ...unknown],
      others: known.filter(({ points }) => points.length === 0).map(({ run }) => run),
    };
  }
}

/** A point weighs more the fewer runs reach it, and less each time that one of them is chosen. */
function rarestFirst<Run>(
  runs: readonly { run: Run; points: readonly number[]; cost: number }[],
): readonly Run[] {
  const counts = new Map<number, number>();
  for (const { points } of runs) for (const point of points) counts.set(point, (counts.get(point) ?? 0) + 1);
  const weights = new Map([...counts].map(([point, count]) => [point, 1 / count ** 2]));
  const rest = new Set(runs);
  const order: Run[] = [];
  while (rest.size > 0) {
    const { best } = [...rest]
      .map((each) => ({
        best: each,
        score: each.points.reduce((sum, point) => sum + (weights.get(point) ?? 0), 0) / each.cost,
      }))
      .reduce((a, b) => (b.score > a.score ? b : a));
    rest.delete(best);
    order.push(best.run);
    for (const point of best.points) weights.set(point, (weights.get(point) ?? 0) / 2);
  }
  return order;
}

function storedIn(path: string): StoredMap {
  try {
    return JSON.parse(readFileSync(path, 'utf8')) as StoredMap;
  } catch {
    return { keys: [], runs: [] };
  }
}

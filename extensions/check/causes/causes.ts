import { resolve } from 'node:path';
import { relativePath } from '../../../reports/paths.ts';
import { exactStack } from '../../programs/api/simulation.ts';
import type { Defect } from '../experiments/verdict/defect.ts';
import { crashCause, shownId } from '../experiments/verdict/finding.ts';
import type { CheckFinding } from '../experiments/verdict/finding.ts';
import { SourceFunctions } from './source-functions.ts';

/** The cause of a finding, which the findings of several routes may share. */
export interface Cause extends Pick<Defect, 'mechanism' | 'tables'> {
  /** The name of the function, or else that of the route. For a crash, it is what follows that word in its entry. */
  readonly name: string;
  /** The file of the function, from the project's folder. It is empty if `name` is not that of a function. */
  readonly file: string;
  /** The line in the function that leads to the defect's first call, such as `src/store.ts:41`, if it is known. */
  readonly location: string | null;
}

const nameOf = ({ mechanism, name }: Cause): string =>
  `${mechanism} ${mechanism === 'crash' ? '' : 'in '}${name}`;

/** Returns the entry of `check.yaml` that accepts a cause, such as `race in reserve at src/stock.ts (items)`. */
export function causeId(cause: Cause): string {
  const { file, tables } = cause;
  return `${nameOf(cause)}${file && ` at ${file}`}${tables.length === 0 ? '' : ` (${tables.join(', ')})`}`;
}

/** Gives a cause the tables of those among `all` that have its mechanism and its function, and share a table or a line with it. */
export function widened(cause: Cause, all: readonly Cause[]): Cause {
  const siblings = all.filter((other) => nameOf(other) === nameOf(cause) && other.file === cause.file);
  const joined = new Set([cause]);
  // A Set also iterates over the items that are added meanwhile.
  for (const { tables, location } of joined)
    for (const other of siblings)
      if (
        other.tables.some((table) => tables.includes(table)) ||
        (location !== null && other.location === location)
      )
        joined.add(other);
  return { ...cause, tables: [...new Set([...joined].flatMap(({ tables }) => tables))].sort() };
}

/** Finds the causes of findings in the sources of a project. */
export class Causes {
  private readonly functions = new SourceFunctions();
  private readonly directory: string;

  constructor(directory: string) {
    this.directory = directory;
  }

  /**
   * The function of a cause is the innermost one that contains both calls of the defect: its callers reach both from
   * one line. For an ignored commit, it is the one that commits, whoever has begun the transaction. Without exact source lines
   * or such a function, the route stands for it, which no other route can share.
   */
  of(finding: CheckFinding): Cause {
    const { functions, directory } = this;
    const { mechanism, tables, calls, route } = finding.defect;
    const [first = [], second = []] = calls.map(exactStack);
    const line =
      mechanism === 'ignored-commit'
        ? second.find((each) => !first.includes(each))
        : this.fork(first, second);
    const common = line === undefined ? undefined : functions.at(line);
    const location = line === undefined ? null : relativePath(directory, line);
    if (typeof common?.name === 'string')
      return { mechanism, tables, name: common.name, file: relativePath(directory, common.file), location };
    const id = (finding.kind === 'crash' ? crashCause(finding) : shownId(finding)).slice(
      finding.kind.length + 1,
    );
    const name =
      id.startsWith('middleware (') || finding.kind === 'race' ? id.replace(/ \([^()]*\)$/, '') : id;
    return { mechanism, tables, name: route ?? name, file: '', location };
  }

  /**
   * Whether entries of `check.yaml` accept a finding. Stored ones may blame the holder of an omitted lock, or name the
   * cause that follows from the inherited lines of lazy queries.
   */
  isAccepted(finding: CheckFinding, entries: readonly string[]): boolean {
    return [finding.defect, finding.defect.inLockHolder ?? []]
      .flat()
      .flatMap((defect) => [
        defect,
        { ...defect, calls: defect.calls.map(({ shape, stack }) => ({ shape, stack })) },
      ])
      .some((defect) => this.isCovered(this.of({ ...finding, defect }), entries));
  }

  /** Whether entries of `check.yaml` cover a cause with all of its tables. A function may have left the file of its entry. */
  isCovered(cause: Cause, entries: readonly string[]): boolean {
    const prefix = nameOf(cause);
    const covering = entries.flatMap((entry) => {
      const match = /^(?: at (.+?))?(?: \(([^()]*)\))?$/.exec(entry.slice(prefix.length));
      if (!entry.startsWith(prefix) || match === null) return [];
      const [, file = '', tables = ''] = match;
      const isElsewhere =
        file !== cause.file &&
        this.functions.inFile(resolve(this.directory, file)).some(({ name }) => name === cause.name);
      return isElsewhere ? [] : [tables.split(', ')];
    });
    return covering.length > 0 && cause.tables.every((table) => covering.flat().includes(table));
  }

  /**
   * Returns the line of the first stack in the outermost function that the second passes at another line. A helper that
   * has called back is also far out in one stack, so the lesser of a function's two depths counts.
   */
  private fork(first: readonly string[], second: readonly string[]): string | undefined {
    const [ones = [], others = []] = [first, second].map((stack) =>
      stack.map((line) => this.functions.at(line)),
    );
    const forks = first.flatMap((line, at) => {
      const other = others.indexOf(ones[at]);
      const isFork = ones.indexOf(ones[at]) === at && other >= 0 && second[other] !== line;
      return isFork ? { line, depth: Math.min(at, other) } : [];
    });
    return forks.sort((a, b) => a.depth - b.depth).at(-1)?.line;
  }
}

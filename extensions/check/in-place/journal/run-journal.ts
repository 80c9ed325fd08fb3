import { createHash } from 'node:crypto';
import { mkdirSync, mkdtempSync, realpathSync, rmSync } from 'node:fs';
import { homedir, hostname, tmpdir } from 'node:os';
import { isAbsolute, join, relative, resolve } from 'node:path';
import { formatCount } from '../../../../reports/index.ts';
import { CommandError, messageOf } from '../../../../runner/host/command-error.ts';
import type { Host } from '../../../../runner/host/host.ts';
import { entryAt } from '../../agent/effects/file-layer.ts';
import type { FileLayer } from '../../agent/effects/file-layer.ts';
import { hasEnded } from '../databases/copy-names.ts';
import { areEqual, namesIn } from './contents.ts';
import { FileJournal, LIMITS } from './file-journal.ts';
import type { Entry } from './file-journal.ts';
import { projectFiles } from './project-files.ts';
import { SetAsideFiles } from './set-aside-files.ts';

/** The name of a journal has a digest of its machine and project, and the id of its process. */
const NAME = /^lockstep-journal-([\da-f]{8})-(\d+)-/;
const KEPT_MS = 30 * 24 * 3_600_000;
const MAX_NAMED = 3;

/** What the user has to know about the files after a sealed run. */
export interface JournalEnd {
  /** One sentence for each file that the user has to put back before the command may run again. */
  readonly misplacedFiles: readonly string[];
  /** What has been put back or kept, as lines for the terminal. */
  readonly fileNotes: readonly string[];
}

/** The journal of one sealed run. It is outside the project, where no step, runner or upload finds it. */
export class RunJournal {
  /** One sentence for each killed run after which files differ. */
  readonly warnings: readonly string[];
  private readonly project: string;
  private readonly excluded: readonly string[];
  private readonly journal: FileJournal;

  /** @throws {CommandError} if the files cannot be copied, or a killed run has replaced one without a copy */
  constructor({ directory, environment }: Pick<Host, 'directory' | 'environment'>, out: string) {
    this.project = realpathSync(directory);
    const id = createHash('sha256').update(`${hostname()} ${this.project}`).digest('hex').slice(0, 8);
    try {
      const parent = createParent(environment);
      this.excluded = [parent, resolve(this.project, out, 'check')];
      this.warnings = namesIn(parent).flatMap((name) => this.closeEarlier(parent, name, id));
      const folder = mkdtempSync(join(parent, `lockstep-journal-${id}-${process.pid}-`));
      this.journal = FileJournal.open(folder, projectFiles(this.project, this.excluded));
    } catch (error) {
      if (error instanceof CommandError) throw error;
      throw new CommandError('system', `the project's files cannot be backed up: ${messageOf(error)}`, {
        notes: ['Set XDG_STATE_HOME to use another folder.'],
      });
    }
  }

  get folder(): string {
    return this.journal.folder;
  }

  /** If anything fails, the journal stays whole, as after a kill. */
  close(layer: FileLayer, hasSucceeded: boolean): JournalEnd {
    const { journal } = this;
    try {
      const files = new SetAsideFiles(journal, layer);
      const { restored, left } = files.putBack(() => this.listProject(), hasSucceeded);
      const misplacedFiles = left.map(({ path, copy }) =>
        areEqual(path, copy)
          ? `Put ${path} back: the test command has moved it there, and its tear-down has not taken effect.`
          : `Put ${copy} back as ${path}: the test command has set that aside, and its tear-down has not taken effect.`,
      );
      const replaced = files
        .replacedWithoutCopy(() => this.listProject(), hasSucceeded)
        .filter((path) => !left.some((entry) => entry.path === path))
        .map((path) => ({ path }));
      if (replaced.length > 0)
        misplacedFiles.push(
          `Put back the earlier content of ${this.names(replaced)}: it has changed during a run whose tear-down may not have taken effect, and the project is too large for a copy. If a build or a server writes there, pass --allow ./FOLDER.`,
        );
      const kept = journal.close((entry) => files.isCopied(entry));
      const fileNotes = [
        ...(restored.length > 0 ? [`Put back ${this.names(restored)}, which the command had set aside`] : []),
        ...(kept.length > 0 ? [`The earlier content of ${this.names(kept)} is in ${journal.folder}`] : []),
      ];
      return { misplacedFiles, fileNotes };
    } catch (error) {
      const text = `Compare your files with their earlier content in ${journal.folder}, because Lockstep could not: ${messageOf(error)}.`;
      return { misplacedFiles: [text], fileNotes: [] };
    }
  }

  /** The backups can make a project twice as large. */
  private listProject(): readonly string[] {
    const paths = [];
    for (const path of projectFiles(this.project, this.excluded))
      if (paths.push(path) >= 2 * LIMITS.entries) break;
    return paths;
  }

  /** Nothing is put back after a kill, because the user may have worked on the files since. */
  private closeEarlier(parent: string, name: string, id: string): readonly string[] {
    const [, project, pid] = NAME.exec(name) ?? [];
    const entry = entryAt(join(parent, name));
    if (project === undefined || entry?.isDirectory() !== true || entry.uid !== process.getuid?.()) return [];
    const journal = new FileJournal(join(parent, name));
    if (project === id && journal.began !== undefined && hasEnded(Number(pid)))
      return this.closeKilled(journal);
    // Nobody has been told of a journal that is still open.
    if (journal.began === undefined && Date.now() - entry.mtimeMs > KEPT_MS)
      rmSync(journal.folder, { recursive: true, force: true });
    return [];
  }

  private closeKilled(journal: FileJournal): readonly string[] {
    const replaced = journal.uncopied
      .replacedAmong(
        () => true,
        () => this.listProject().filter((path) => journal.isNew(path)),
      )
      .map((path) => ({ path }));
    const kept = journal.close();
    const notes =
      kept.length === 0
        ? []
        : [
            `An earlier check was killed, perhaps before the tear-down of the tests. The content that ${this.names(kept)} had before it is in ${journal.folder}.`,
          ];
    if (replaced.length === 0) return notes;
    throw new CommandError(
      'system',
      `an earlier check was killed, and ${this.names(replaced)} changed since it began`,
      {
        notes: [
          'Lockstep has no copy. Put back what your test command has set aside, if anything, and run the check again.',
          ...notes,
        ],
      },
    );
  }

  private names(entries: readonly Pick<Entry, 'path'>[]): string {
    const names = [...new Set(entries.map(({ path }) => relative(this.project, path)))];
    const others = names.splice(MAX_NAMED).length;
    return names.join(', ') + (others > 0 ? ` and ${formatCount(others, 'other file')}` : '');
  }
}

/** The user of a container often has no home. */
function createParent({ XDG_STATE_HOME: given = '' }: Host['environment']): string {
  try {
    const folder = join(isAbsolute(given) ? given : join(homedir(), '.local', 'state'), 'lockstep');
    mkdirSync(folder, { recursive: true, mode: 0o700 });
    return realpathSync(folder);
  } catch {
    return realpathSync(tmpdir());
  }
}

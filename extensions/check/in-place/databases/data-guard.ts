import { messageOf } from '../../../../runner/host/command-error.ts';

/** A checksum for each part of a database, such as a table or its privileges, by the name that a warning shows. That of an empty part is empty. */
export type Checksums = ReadonlyMap<string, string>;

/** The name of a command in a routine that the tests define. A migration may define one that no test calls. */
export const inRoutine = (command: string): string => `${command} (if its routine was called)`;

const MAX_NAMED_PARTS = 4;

/** Keeps account of what a run does to the user's own data, and warns of whatever outlasts the run. */
export class DataGuard {
  /** The originals that are watched. One leaves this set only when its checksums have been compared, and are equal. */
  private readonly unverified = new Set<string>();
  /** The work for the end of the run, with what a warning says if it fails. */
  private readonly finalTasks: { readonly failure: string; run(): Promise<void> }[] = [];
  private readonly warnings = new Set<string>();
  private readonly serverWide = new Set<string>();
  /** After `finish`: whether an original is known to have changed. */
  hasChangedOriginal = false;
  private readonly refuse: (command: string) => void;

  /** `refuse` throws, unless the databases are disposable. */
  constructor(refuse: DataGuard['refuse']) {
    this.refuse = refuse;
  }

  /** After `finish`: whether every original is known to be unchanged. */
  get areOriginalsIntact(): boolean {
    return this.unverified.size === 0;
  }

  warn(text: string): void {
    this.warnings.add(text);
  }

  /** Records a command that affects the whole server, such as `CREATE ROLE`. Refuses it if it may destroy something. */
  passedOn(command: string, isHarmless: boolean): void {
    if (!isHarmless) this.refuse(command);
    this.serverWide.add(command);
  }

  /** Takes the checksums of an original, unless that has been done, and compares them at the end. */
  async watch(database: string, read: () => Promise<Checksums>): Promise<void> {
    if (this.unverified.has(database)) return;
    this.unverified.add(database);
    await this.atEnd(`it is unknown whether the original ${database} has changed`, async () => {
      const before = await read();
      return async () => {
        // The tests may have started and stopped a server of their own, which had nothing to lose.
        const after = await ([...before.values()].every((sum) => sum === '')
          ? read().catch(() => before)
          : read());
        const parts = [...new Set([...before.keys(), ...after.keys()])].filter(
          (part) => before.get(part) !== after.get(part),
        );
        if (parts.length === 0) return void this.unverified.delete(database);
        this.hasChangedOriginal = true;
        const more = parts.length > MAX_NAMED_PARTS ? ` and ${parts.length - MAX_NAMED_PARTS} more` : '';
        this.warn(
          `the original ${database} has changed during the check (${parts.sort().slice(0, MAX_NAMED_PARTS).join(', ')}${more}): see docs/your-code/check-data.md`,
        );
      };
    });
  }

  /** Calls `save` for a disposable database, and the function that it returns at the end. */
  restoreAtEnd(database: string, save: () => Promise<() => Promise<void>>): Promise<void> {
    return this.atEnd(`the ${database} was not restored after the tests`, save);
  }

  /** Compares the originals, restores the disposable databases, and returns all warnings. */
  async finish(): Promise<readonly string[]> {
    for (const task of this.finalTasks.splice(0))
      await task.run().catch((error: unknown) => this.warn(`${task.failure}: ${messageOf(error)}`));
    if (this.serverWide.size > 0)
      this.warn(
        `these commands have reached the whole server, and may outlast the check: ${[...this.serverWide].sort().join(', ')}`,
      );
    return [...this.warnings];
  }

  private async atEnd(failure: string, prepare: () => Promise<() => Promise<void>>): Promise<void> {
    try {
      this.finalTasks.push({ failure, run: await prepare() });
    } catch (error) {
      this.warn(`${failure}: ${messageOf(error)}`);
    }
  }
}

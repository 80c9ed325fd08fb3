import { legacyHookDecode } from '@exodus/bytes/encoding-lite.js';
import { originsIn, smallFile } from './env-files.ts';
import { locate, locatorOf } from './locators.ts';

/** Matches what Lockstep has written: an experiment, a shrunk scenario, a trace, a recording or a campaign's record. */
const OWN_OUTPUT =
  /^(?:(?:\/\/|#) Written by `lockstep check`|\{"(?:record|schema|format)":[^\n]*(?:"lockstep|"digest"))|\nshrunkWith:/;
/** A search may begin in a home folder. */
const MAX_CHARACTERS = 1 << 26;

/** Returns the text of a file that may be the origin of a credential, or else an empty one. */
function textOf(file: string): string {
  const text = legacyHookDecode(smallFile(file));
  return text.includes('\0') || OWN_OUTPUT.test(text) ? '' : text;
}

/**
 * The texts from which a later command can get a credential again, whichever program has read them: the project's
 * files, the files that were opened, and the requests of the system. No file is read before a credential is sought.
 */
export class Origins {
  private readonly folders = new Set<string>();
  private readonly opened = new Set<string>();
  /** The texts that are no files, by a path that stands for each. */
  private readonly given = new Map<string, string>();
  private files: Map<string, string> | null = null;

  addFolder(folder: string): void {
    if (this.folders.size < this.folders.add(folder).size) this.files = null;
  }

  addFile(file: string): void {
    if (this.opened.size < this.opened.add(file).size) this.files?.getOrInsertComputed(file, textOf);
  }

  addText(path: string, text: string): void {
    this.given.set(path, `${this.given.get(path) ?? ''}${text}\n`);
  }

  /** Returns the first text that has a value, and the value's locator in it. */
  find(value: string): { readonly path: string; readonly locator: string } | null {
    for (const [path, text] of this.all()) {
      const locator = locatorOf(value, text);
      if (locator !== null) return { path, locator };
    }
    return null;
  }

  /** The inverse of {@link find}. */
  valueOf(path: string, locator: string): string | undefined {
    return locate(locator, this.given.get(path) ?? textOf(path), () => this.all().map(([, text]) => text));
  }

  private all(): readonly (readonly [path: string, text: string])[] {
    if (this.files === null) {
      const paths = new Set([...[...this.folders].flatMap(originsIn), ...this.opened]);
      let characters = 0;
      this.files = new Map();
      for (const path of paths)
        if (characters < MAX_CHARACTERS || this.opened.has(path))
          characters += this.files.getOrInsertComputed(path, textOf).length;
    }
    return [...this.files, ...this.given];
  }
}

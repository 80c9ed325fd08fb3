import { mkdirSync, mkdtempSync, realpathSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { onTestFinished } from 'vitest';

/** A project's contents by path: a file's text, a JSON object, or a symbolic link written as `-> target`. */
export type ProjectTree = Readonly<Record<string, string | object>>;

export function writeTree(folder: string, tree: ProjectTree): void {
  for (const [path, content] of Object.entries(tree)) {
    const file = join(folder, path);
    mkdirSync(dirname(file), { recursive: true });
    const text = typeof content === 'string' ? content : JSON.stringify(content);
    if (text.startsWith('-> ')) symlinkSync(text.slice('-> '.length), file);
    else writeFileSync(file, text);
  }
}

/** Creates a folder with these files, which is removed when the current test finishes. */
export function temporaryProject(tree: ProjectTree): string {
  const folder = realpathSync(mkdtempSync(join(tmpdir(), 'lockstep-project-')));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  writeTree(folder, tree);
  return folder;
}

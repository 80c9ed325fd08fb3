import { cpSync, existsSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { gunzipSync } from 'node:zlib';
import { Sandbox } from '../../../cli/testing/sandbox.ts';

/** The `project/` folder of each release, oldest first. A later one holds only the files that it adds or writes differently. */
const PROJECTS = [
  '.',
  'ac490a1c',
  '77f6d5b6',
  '4f582d79',
  '17c7aef3',
  '413a96f4',
  '2dfc334f',
  'e56089d0',
  '543b9a78',
  'de7332eb',
  '63c6cb2c',
].map((release) => fileURLToPath(new URL(`../${release}/project`, import.meta.url)));

/** Returns a sandbox with a copy of the project folder in which the releases stored their files. */
export function releasedProject(): Sandbox {
  const sandbox = new Sandbox();
  for (const project of PROJECTS) cpSync(project, sandbox.directory, { recursive: true });
  return sandbox;
}

/** A file of the project as written by each release that has it, oldest first. */
export function releasedTexts(name: string): [string, ...string[]] {
  const [first, ...later] = PROJECTS.map((project) => join(project, name))
    .filter((path) => existsSync(path))
    .map((path) => readFileSync(path, 'utf8'));
  if (first === undefined) throw new Error(`no release has written ${name}`);
  return [first, ...later];
}

/** A file of the project as written by the oldest release that has it. */
export function releasedText(name: string): string {
  return releasedTexts(name)[0];
}

/** Decompresses a `.gz` file in the sandbox, and returns the path of the plain file. Other files stay as they are. */
export function unpacked({ directory }: Sandbox, name: string): string {
  if (!name.endsWith('.gz')) return name;
  const path = name.slice(0, -'.gz'.length);
  writeFileSync(join(directory, path), gunzipSync(readFileSync(join(directory, name))));
  return path;
}

import { readFileSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import { ROOT, SOURCE_FOLDERS } from './readme.ts';

/** The folders with installed packages or output, and those about earlier releases or others' packages. */
const FOREIGN = /\/(?:node_modules|build|out)$|^dev\/released$|^dev\/found\/[^/]+$/;

function filesIn(folder: string): string[] {
  return readdirSync(join(ROOT, folder), { withFileTypes: true }).flatMap((entry) => {
    const path = `${folder}/${entry.name}`;
    if (!entry.isDirectory()) return [path];
    return FOREIGN.test(path) ? [] : filesIn(path);
  });
}

/** Returns the text of each file outside the manual's pages whose path matches, by its path from the root. */
export function projectFiles(pattern: RegExp): ReadonlyMap<string, string> {
  const paths = [...SOURCE_FOLDERS, 'dev', 'examples', 'docs/examples', '.ci'].flatMap(filesIn);
  return new Map(
    paths.filter((path) => pattern.test(path)).map((path) => [path, readFileSync(join(ROOT, path), 'utf8')]),
  );
}

import fs from 'node:fs';
import { syncBuiltinESMExports } from 'node:module';
import { vi } from 'vitest';

/** Runs synchronous work that sees only these files, by absolute path, in place of the machine's own. */
export function withMockFiles<T>(files: Readonly<Record<string, string>>, work: () => T): T {
  const entriesOf = (folder: string): string[] => [
    ...new Set(
      Object.keys(files).flatMap((path) =>
        path.startsWith(`${folder}/`) ? path.slice(folder.length + 1).split('/', 1) : [],
      ),
    ),
  ];
  const read = (path: string): string => {
    const text = files[path];
    if (text === undefined) throw new Error(`there is no file ${path}`);
    return text;
  };
  const spies = [
    vi.spyOn(fs, 'readdirSync').mockImplementation(entriesOf as never),
    vi.spyOn(fs, 'readFileSync').mockImplementation(read as never),
    vi.spyOn(fs, 'realpathSync').mockImplementation(String as never),
    vi
      .spyOn(fs, 'existsSync')
      .mockImplementation((path) => String(path) in files || entriesOf(String(path)).length > 0),
  ];
  syncBuiltinESMExports();
  try {
    return work();
  } finally {
    for (const spy of spies) spy.mockRestore();
    syncBuiltinESMExports();
  }
}

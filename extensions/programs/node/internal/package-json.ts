import { dirname, join, resolve } from 'node:path/posix';
import { machinePathOf } from '../../os/linux/file-urls.ts';
import { sync } from '../fs/sync.ts';
import { withCode } from './argument-errors.ts';

const pathAt = (location: string): string =>
  location.startsWith('file:') ? machinePathOf(location) : location;

/** The first existing file with this relative path, in a folder or above it. */
function findAbove(folder: string, name: string): string | undefined {
  const path = join(folder, name);
  if (sync.existsSync(path)) return path;
  return folder === '/' ? undefined : findAbove(dirname(folder), name);
}

/** Implements `module.findPackageJSON` on the simulated disk. */
export function findPackageJSON(specifier: string | URL, base: string | URL = '/'): string | undefined {
  const [wanted, importer] = [pathAt(String(specifier)), pathAt(String(base))];
  const folder = importer.endsWith('/') ? importer : dirname(importer);
  const notFound = (what: string): Error =>
    withCode(new Error(`Cannot find ${what} imported from ${importer}`), 'ERR_MODULE_NOT_FOUND');
  const [name] = /^(?![./])(?:@[^/]*\/)?[^/]+/.exec(wanted) ?? [];
  if (name !== undefined) {
    const found = findAbove(folder, `node_modules/${name}/package.json`);
    if (found === undefined) throw notFound(`package '${name}'`);
    return found;
  }
  const path = resolve(folder, wanted);
  if (!sync.existsSync(path)) throw notFound(`module '${path}'`);
  return findAbove(path, 'package.json');
}

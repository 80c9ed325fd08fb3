import { fileURLToPath, pathToFileURL } from 'node:url';

/** Without this option, Node converts by the rules of the host. */
const POSIX = { windows: false };

/** Returns the `file:` URL of an absolute path of the simulated machine. */
export function machineUrlOf(path: string): URL {
  // Node decides about a final slash by the host's separator, in spite of the option.
  const url = pathToFileURL(`${path}/.`, POSIX);
  if (path.endsWith('/') && !url.pathname.endsWith('/')) url.pathname += '/';
  return url;
}

/** Returns the path on the simulated machine that a `file:` URL names. It throws the errors of Node. */
export function machinePathOf(url: string | URL): string {
  return fileURLToPath(url, POSIX);
}

type Parser = (url: unknown, options: object) => unknown;

/** The functions of `node:url` that read a `file:` URL, as far as this Node has them, with the default of Linux. */
export const FILE_URL_PARSERS = Object.fromEntries(
  Object.entries(process.getBuiltinModule('node:url'))
    .filter(([name]) => name.startsWith('fileURLToPath'))
    .map(([name, parse]) => [
      name,
      (url: unknown, options?: { readonly windows?: boolean }) =>
        (parse as Parser)(url, { windows: options?.windows ?? false }),
    ]),
);

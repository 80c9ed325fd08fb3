import path from 'node:path';
import url from 'node:url';
import { FILE_URL_PARSERS, machineUrlOf } from '../../os/linux/file-urls.ts';
import { currentProgramOrNull } from '../../runtime/current.ts';
import { warnOnce } from '../internal/deprecation.ts';
import { callingPackage } from '../unsupported/unsupported.ts';

/** The working directory of the program. */
const directory = (): string => currentProgramOrNull()?.files.directory ?? '/';

/** `node:path` resolves relative paths against the real working directory. This copy uses the program's. */
function withProgramCwd(paths: typeof path.posix): typeof path.posix {
  const isValid = (part: unknown): boolean => typeof part === 'string';
  // Node throws for invalid arguments before it reads the working directory.
  const resolve = (...parts: string[]): string =>
    parts.every(isValid) ? paths.resolve(directory(), ...parts) : paths.resolve(...parts);
  return {
    ...paths,
    resolve,
    relative: (from: string, to: string) =>
      isValid(from) && isValid(to) ? paths.relative(resolve(from), resolve(to)) : paths.relative(from, to),
  };
}

const posix = withProgramCwd(path.posix);
const win32 = withProgramCwd(path.win32);
/** The simulated `node:path`. As in Node, its `posix` and `win32` variants each refer to both variants. */
export const simulatedPath: typeof path.posix = Object.assign(posix, {
  posix,
  win32: Object.assign(win32, { posix, win32 }),
});

/** Matches a URL with a non-numeric port, which Node parses as part of the path. */
const INVALID_PORT = /^\s*[a-z][a-z\d+.-]*:\/\/(?:[^/?#]*@)?[^/?#@:[]+:\d*[^\d/?#@]/i;

const PARSE_WARNING =
  '`url.parse()` behavior is not standardized and prone to errors that have security implications. Use the WHATWG URL API instead. CVEs are not issued for `url.parse()` vulnerabilities.';

const parse = Reflect.get(url, 'parse') as (...given: unknown[]) => url.Url;

/** Implements `url.parse`, with its deprecation warnings emitted in the calling program. */
function parseWithWarning(...given: unknown[]): url.Url {
  if (callingPackage(parseWithWarning) === null) warnOnce(PARSE_WARNING, 'DEP0169');
  const result = parse(...given);
  const text = String(given[0]);
  if (result.pathname?.startsWith('/:') === true && INVALID_PORT.test(text))
    warnOnce(`The URL ${text} is invalid. Future versions of Node.js will throw an error.`, 'DEP0170');
  return result;
}

/** The simulated `node:url`, which resolves relative file paths against the program's working directory. */
export const simulatedUrl: typeof url = {
  ...url,
  ...Object.fromEntries([['parse', parseWithWarning]]),
  ...FILE_URL_PARSERS,
  pathToFileURL(file, options) {
    // `join` keeps a trailing slash, which `resolve` would drop.
    const absolute = posix.isAbsolute(file) ? file : posix.join(directory(), file);
    return options?.windows ? url.pathToFileURL(absolute, options) : machineUrlOf(absolute);
  },
};

import { withOriginalNames } from '../compile/linux-overlay.ts';

/** A function on a goroutine's stack. */
export interface Frame {
  /** With the path of its package: `net/http.(*conn).serve`. */
  readonly name: string;
  /** The file and line. */
  readonly place: string;
}

/** The packages of common loggers. */
const LOGGER_PACKAGE =
  /^go\.uber\.org\/zap|\/(?:logrus|zerolog|go-hclog|klog|glog|capnslog|logr|go-kit\/(?:kit\/)?log)(?:\/|$)/;

/** The functions with which a project wraps its logger. */
const LOGGER_FUNCTION = /[Ll]ogger\)?\.|\.(?:Panic|Fatal)(?:f|ln|w)?$/;

/** Parses a stack as Go prints it, innermost function first. */
export function framesIn(stack: string): readonly Frame[] {
  const found = withOriginalNames(stack).matchAll(/^(\S+)\(.*\)\n\t(.+:\d+)/gm);
  return Array.from(found, ([, name = '', place = '']) => ({ name, place }));
}

/**
 * The frames that say what a program is doing: those outside the standard library and loggers. `packages` are the
 * program's own and its dependencies.
 */
export function ownFrames(frames: readonly Frame[], packages: ReadonlySet<string>): readonly Frame[] {
  return frames.filter(({ name, place }) => {
    const path = packageOf(name);
    // Go generates the function `main` of a test.
    const isOwn = (path === 'main' && !place.startsWith('_testmain.go')) || packages.has(path);
    return isOwn && !LOGGER_PACKAGE.test(path) && !LOGGER_FUNCTION.test(name);
  });
}

/** A function's name begins with the path of its package, in whose last element a dot is escaped. */
function packageOf(name: string): string {
  return name.slice(0, name.indexOf('.', name.lastIndexOf('/') + 1)).replaceAll('%2e', '.');
}

/** Formats a frame with its whole paths. */
export function formatFrame({ name, place }: Frame): string {
  return `${name.replaceAll('%2e', '.')} (${place})`;
}

/** Formats a frame in short: `raft.(*Raft).run (raft.go:12)`. */
export function shortFrame({ name, place }: Frame): string {
  return formatFrame({ name: name.slice(name.lastIndexOf('/') + 1), place: shortPlace(place) });
}

/** Shortens a file and line to the file's own folder, without the path and the version of its module. */
export function shortPlace(place: string): string {
  return place
    .split('/')
    .slice(-2)
    .join('/')
    .replace(/^[^/]*@[^/]*\//, '');
}

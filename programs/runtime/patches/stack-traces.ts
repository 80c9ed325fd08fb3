import type { SourceLocations } from '../modules/source-locations.ts';

/** What stack traces call the bundles of programs, and files that they have loaded later. */
const OWN = /(lockstep-program|lockstep-file):(\/.*?):(\d+):(\d+)/;

type Format = typeof Error.prepareStackTrace;

/** A function in a stack, which describes itself as stacks do. */
type Place = NodeJS.CallSite & { toString(): string };

/** What else formats the stacks of errors in this process. */
let usual: Format;

/** Whose stacks are formatted. */
let owner: { readonly places: SourceLocations | null } | null = null;

/**
 * The stack of an error as its program sees it: with its own functions alone, at their lines in the files of its machine. Those of the
 * simulator, of Node and the folders of this machine are others elsewhere, and a program may send what it sees, as express does.
 */
function ownStack(error: Error, frames: readonly NodeJS.CallSite[]): string {
  const own = frames.flatMap((frame) => {
    const text = (frame as Place).toString();
    const [whole, script, file = '', line = '', column = ''] = OWN.exec(text) ?? [];
    if (whole === undefined) return [];
    const isLoaded = script === 'lockstep-file';
    const place = isLoaded
      ? `file://${file}:${line}:${column}`
      : owner?.places?.onMachine(Number(line), Number(column));
    return typeof place === 'string' ? [`\n    at ${text.replace(whole, place)}`] : [];
  });
  // What has a stack need not be an error: console.trace has only a name and a message.
  return `${Error.prototype.toString.call(error)}${own.join('')}`;
}

/** From now on, stacks are formatted for a program, or for everything else. */
export function installStackTraces(program: { readonly places: SourceLocations | null } | null): void {
  owner = program;
  const isProgram = program !== null;
  if (isProgram === (Error.prepareStackTrace === ownStack)) return;
  if (isProgram) {
    usual = Reflect.get(Error, 'prepareStackTrace');
    Error.prepareStackTrace = ownStack;
  } else {
    Error.prepareStackTrace = usual;
  }
}

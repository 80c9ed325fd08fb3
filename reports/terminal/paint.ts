import type { Ink, Paint } from '../../sim/index.ts';

export type { Ink, Paint };

const asIs: Ink = (text) => text;

/** Leaves text uncoloured, for pipes, files, and users who set NO_COLOR. */
export const plainPaint: Paint = { bold: asIs, dim: asIs, red: asIs, green: asIs, yellow: asIs, cyan: asIs };

/** ANSI escapes of the sixteen basic colours, which follow the terminal's own theme. */
export const colourPaint: Paint = {
  bold: (text) => `\u001b[1m${text}\u001b[22m`,
  dim: (text) => `\u001b[2m${text}\u001b[22m`,
  red: (text) => `\u001b[31m${text}\u001b[39m`,
  green: (text) => `\u001b[32m${text}\u001b[39m`,
  yellow: (text) => `\u001b[33m${text}\u001b[39m`,
  cyan: (text) => `\u001b[36m${text}\u001b[39m`,
};

/** The conditions that decide whether output is coloured: the stream's type and the environment. */
interface PaintConditions {
  readonly isTerminal: boolean;
  readonly environment: Readonly<Record<string, string | undefined>>;
}

/** Chooses coloured output for a terminal, unless NO_COLOR is set (https://no-color.org) or the terminal is dumb. */
export function paintFor({ isTerminal, environment }: PaintConditions): Paint {
  const isDisabled = (environment['NO_COLOR'] ?? '') !== '' || environment['TERM'] === 'dumb';
  return isTerminal && !isDisabled ? colourPaint : plainPaint;
}

import { CommandError } from '../../../runner/host/command-error.ts';
import { EXPORT_FORMATS } from '../../../runner/replay/export-trace.ts';
import type { ExportFormat } from '../../../runner/replay/export-trace.ts';
import { closestMatch } from '../../../sim/primitives/values/closest-match.ts';
import type { Micros } from '../../../sim/index.ts';
import type { ShowTraceRequest } from './show-request.ts';
import { nameListValue } from '../../options/values.ts';

/** The raw options that select the part of a run which `show` prints. */
export interface RawWindow {
  readonly text?: true;
  readonly story?: true;
  readonly from?: string;
  readonly to?: string;
  readonly node?: string;
  readonly export?: string;
  readonly goroutines?: string;
}

/**
 * Parses the options that select a part of a run and its output format.
 *
 * @throws {CommandError} of kind `usage`
 */
export function windowOf(
  raw: RawWindow,
): Pick<ShowTraceRequest, 'text' | 'isStory' | 'from' | 'to' | 'nodes' | 'format' | 'goroutinesAt'> {
  if (raw.goroutines !== undefined) {
    const other = (['story', 'from', 'to', 'export'] as const).find((name) => raw[name] !== undefined);
    if (other !== undefined)
      throw new CommandError('usage', `--${other} cannot be used with --goroutines, which shows one moment`);
    const { goroutines, ...others } = raw;
    return { ...windowOf({ ...others, text: true }), goroutinesAt: momentValue('--goroutines', goroutines) };
  }
  const only = (['story', 'from', 'to', 'node'] as const).find((name) => raw[name] !== undefined);
  const format = raw.export === undefined ? undefined : formatOf(raw.export);
  if (format !== undefined && only !== undefined)
    throw new CommandError(
      'usage',
      `--${only} cannot be used with --export: an export contains the whole run`,
    );
  const text = raw.text === true || raw.story === true;
  if (!text && only !== undefined)
    throw new CommandError('usage', `--${only} requires --text: the HTML report contains the whole run`);
  const from = raw.from === undefined ? 0 : momentValue('--from', raw.from);
  const to = raw.to === undefined ? Infinity : momentValue('--to', raw.to);
  if (from > to)
    throw new CommandError(
      'usage',
      `--from ${raw.from ?? ''} is after --to ${raw.to ?? ''}: the range is empty`,
    );
  return {
    text,
    ...(raw.story && { isStory: true }),
    ...(format === undefined ? {} : { format }),
    from,
    to,
    nodes: raw.node === undefined ? [] : nameListValue('--node', raw.node),
  };
}

function formatOf(text: string): ExportFormat {
  const known = EXPORT_FORMATS.find((each) => each === text);
  if (known !== undefined) return known;
  const nearest = closestMatch(text, EXPORT_FORMATS);
  const hint = nearest === null ? '' : `; did you mean ${nearest}?`;
  throw new CommandError('usage', `--export takes ${EXPORT_FORMATS.join(', ')}, not '${text}'${hint}`);
}

/** Parses a virtual time as reports write it, such as `0:57.415064`. Fewer decimals are allowed. */
export function momentValue(option: string, text: string): Micros {
  const match = /^(\d{1,6}):([0-5]?\d)(?:\.(\d{1,6}))?$/.exec(text.trim());
  if (match === null) {
    const message = `${option} takes a virtual time in minutes and seconds, such as 0:57 or 0:57.415, not '${text}'`;
    throw new CommandError('usage', message);
  }
  const [, minutes, seconds, fraction = ''] = match;
  return Number(minutes) * 60_000_000 + Number(seconds) * 1_000_000 + Number(fraction.padEnd(6, '0'));
}

import type { JSX } from 'preact';
import type { Peak } from '../../../sim/checks/property/measure.ts';
import { measureFormatOf } from '../../../sim/format/text/measure-name.ts';
import { moment } from '../../../sim/format/text/number-format.ts';
import type { EventTime } from '../../../sim/index.ts';
import type { DecodedRun } from '../decoded-run.ts';
import type { Linking } from './linked-text.tsx';

/** A run, and a function that shows the highest value of one of its measures. */
export interface PeakLinking {
  readonly run: DecodedRun;
  readonly showPeak: (measure: string) => void;
}

function formatPeak({ measure, value, isOpen }: Peak): string {
  const { label, format } = measureFormatOf(measure);
  return `${label}: ${isOpen ? 'at least ' : ''}${format(value)}`;
}

/** A button that leads to the highest value of a measure. */
export function PeakLink({
  run,
  measure,
  showPeak,
  isShort = false,
}: PeakLinking & { readonly measure: string | undefined; readonly isShort?: boolean }): JSX.Element | null {
  const peak = run.peaks.find((each) => each.measure === measure);
  return peak === undefined ? null : (
    <button type="button" class="peak" title={formatPeak(peak)} onClick={() => showPeak(peak.measure)}>
      {isShort ? 'show the longest' : formatPeak(peak)}
    </button>
  );
}

/** A collapsed list of the longest time of each kind, such as an outage, each with its link. */
export function Peaks({ run, showPeak }: PeakLinking): JSX.Element | null {
  const times = run.peaks.filter(({ measure, value }) => /(?:Ms|Micros)$/.test(measure) && value > 0);
  return times.length === 0 ? null : (
    <details class="peaks">
      <summary>The longest times</summary>
      <ul>
        {times.map(({ measure }) => (
          <li key={measure}>
            <PeakLink run={run} measure={measure} showPeak={showPeak} />{' '}
            <small>{run.run.measureDescriptions?.[measure]}</small>
          </li>
        ))}
      </ul>
    </details>
  );
}

/** Names the highest value of a measure, with its start and its end. Each is a link if its event was recorded. */
export function PeakCaption({
  run,
  measure,
  select,
}: Linking & { readonly measure: string | null }): JSX.Element | null {
  const peak = run.peaks.find((each) => each.measure === measure);
  if (peak === undefined) return null;
  const time = ({ at, event }: EventTime): JSX.Element =>
    event === undefined ? (
      <time>{moment(at)}</time>
    ) : (
      <button type="button" class="peak" onClick={() => select(event)}>
        {moment(at)}
      </button>
    );
  return (
    <p class="measured">
      <b>{formatPeak(peak)}</b>, {peak.began === undefined ? 'at' : <>from {time(peak.began)} to</>}{' '}
      {time(peak)}.
      {peak.event === undefined && ' No event marks its end, so the link has led to the last one before it.'}
    </p>
  );
}

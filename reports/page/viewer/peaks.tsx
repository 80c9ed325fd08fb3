import type { JSX } from 'preact';
import { measureFormatOf } from '../../../sim/format/text/measure-name.ts';
import type { DecodedRun } from '../decoded-run.ts';
import { peakOf } from './view.ts';

interface Peaks {
  readonly run: DecodedRun;
  readonly select: (event: number) => void;
}

/** A button that selects the event at which a measure had its highest value. */
export function PeakLink({
  run,
  measure,
  select,
  isShort = false,
}: Peaks & { readonly measure: string | undefined; readonly isShort?: boolean }): JSX.Element | null {
  const peak = run.peaks.find((each) => each.measure === measure);
  if (peak === undefined) return null;
  const { label, format } = measureFormatOf(peak.measure);
  const text = `${label}: ${format(peak.value)}`;
  return (
    <button type="button" class="peak" title={text} onClick={() => select(peakOf(run, measure))}>
      {isShort ? 'show the longest' : text}
    </button>
  );
}

/** A collapsed list of the longest time of each kind, such as an outage, each with a link to its end. */
export function Peaks({ run, select }: Peaks): JSX.Element | null {
  const times = run.peaks.filter(({ measure, value }) => /(?:Ms|Micros)$/.test(measure) && value > 0);
  return times.length === 0 ? null : (
    <details class="peaks">
      <summary>The longest times</summary>
      <ul>
        {times.map(({ measure }) => (
          <li key={measure}>
            <PeakLink run={run} measure={measure} select={select} />{' '}
            <small>{run.run.measureDescriptions?.[measure]}</small>
          </li>
        ))}
      </ul>
    </details>
  );
}

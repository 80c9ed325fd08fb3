import { count, duration, formatCount } from '../../sim/format/text/number-format.ts';
import type { PropertyResult } from '../../sim/index.ts';
import type { CampaignProperty } from '../campaign/campaign-coverage.ts';
import { seedText } from '../seed.ts';
import { exemptionsOf, formatExemptionEvent, timeOfExemption } from '../text/exemption-texts.ts';
import { wrapHanging } from './columns.ts';
import type { Paint } from './paint.ts';
import { SUMMARY_WIDTH } from './summary-facts.ts';

/** The most exemptions that a terminal lists. */
const MAX_LISTED = 30;

/** Lists the exempt checks of a campaign by property and cause, each with the seed of the longest or the first one. */
export function exemptionLines(properties: readonly CampaignProperty[]): string[] {
  return properties.flatMap(({ id, excused = [], firstExempt }) =>
    excused
      .filter(({ effect }) => effect === 'exempt')
      .flatMap(({ cause, checks, longestMs = 0, seedOfLongest }) => {
        const seed = firstExempt?.[cause];
        const first = seed === undefined ? '' : `, first in seed ${seedText(seed)}`;
        const example =
          seedOfLongest === undefined
            ? first
            : `, longest ${duration(longestMs)} in seed ${seedText(seedOfLongest)}`;
        return wrapHanging(`${id}: ${formatCount(checks, 'check')} ${cause}${example}`, SUMMARY_WIDTH);
      }),
  );
}

/** Lists a run's exemptions in the order of time, after an empty line. Of too many, it lists the longest. */
export function exemptionList(properties: readonly PropertyResult[], paint: Paint): string[] {
  const all = exemptionsOf(properties);
  if (all.length === 0) return [];
  const longest = new Set(all.toSorted((a, b) => b.durationMs - a.durationMs).slice(0, MAX_LISTED));
  const omitted = all.length - longest.size;
  return [
    '',
    paint.bold('Exemptions'),
    ...all
      .filter((each) => longest.has(each))
      .flatMap((each) =>
        wrapHanging(`${timeOfExemption(each.atMs)}  ${formatExemptionEvent(each)}`, SUMMARY_WIDTH),
      )
      .map((line) => `  ${line}`),
    ...(omitted === 0 ? [] : [`  and ${count(omitted)} shorter ones, which --json and --report list`]),
  ];
}

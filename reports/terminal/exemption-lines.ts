import { formatCount } from '../../sim/format/text/number-format.ts';
import type { CampaignProperty } from '../campaign/campaign-coverage.ts';
import { wrapHanging } from './columns.ts';
import { SUMMARY_WIDTH } from './summary-facts.ts';

/** Lists the exempt checks of a campaign by property and cause, each with the first seed that had one. */
export function exemptionLines(properties: readonly CampaignProperty[]): string[] {
  return properties.flatMap(({ id, excused = [], firstExempt }) =>
    excused
      .filter(({ effect }) => effect === 'exempt')
      .flatMap(({ cause, checks }) => {
        const seed = firstExempt?.[cause];
        const example = seed === undefined ? '' : `, first in seed ${seed}`;
        return wrapHanging(`${id}: ${formatCount(checks, 'check')} ${cause}${example}`, SUMMARY_WIDTH);
      }),
  );
}

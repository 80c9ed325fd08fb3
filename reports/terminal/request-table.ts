import type { Evidence } from '../campaign/evidence.ts';
import { count } from '../../sim/format/text/number-format.ts';
import type { Cell } from './columns.ts';
import { columns } from './columns.ts';
import type { Paint } from './paint.ts';

/** The maximum number of failure reasons that are named for each request. */
const REASONS = 4;

/**
 * Formats a table of the plan's requests: how often each was sent, how often it succeeded, and why it failed.
 */
export function requestTable({ attempts }: Evidence, paint: Paint): string[] {
  const requests = attempts.find(({ kind }) => kind === 'requests')?.alike ?? [];
  if (requests.length === 0) return [];
  const rows = requests
    .toSorted((a, b) => b.tried - a.tried)
    .map(({ what, tried, succeeded, failures }): Cell[] => {
      const named = failures.slice(0, REASONS).map(({ reason, times }) => `${count(times)} × ${reason}`);
      return [
        what,
        count(tried),
        count(succeeded),
        [...named, ...(failures.length > REASONS ? ['…'] : [])].join(', '),
      ];
    });
  const layout = [
    { title: 'Request', align: 'left' },
    { title: 'Sent', align: 'right' },
    { title: 'Succeeded', align: 'right' },
    { title: 'Failures', align: 'left' },
  ] as const;
  return ['', ...columns(layout, rows, paint.bold)];
}

import type { Listing } from '../run/listed-entries.ts';
import type { Cell } from './columns.ts';
import { columns } from './columns.ts';
import type { Paint } from './paint.ts';

/** The maximum width of a description. A longer one wraps. */
const SUMMARY_WIDTH = 56;

/** Formats the output of the `list` command. */
export function listReport(listings: readonly Listing[], paint: Paint): string[] {
  return listings.flatMap((listing, i) => [...(i === 0 ? [] : ['']), ...listingLines(listing, paint)]);
}

function listingLines({ subject, entries }: Listing, paint: Paint): string[] {
  if (entries.length === 0) return [paint.bold(title(subject)), '  none'];
  const withKind = entries.some(({ kind }) => kind !== undefined);
  const withRequirements = entries.some(({ requirements }) => requirements.length > 0);
  const layout = [
    { title: title(subject), align: 'left' },
    ...(withKind ? [{ title: 'Kind', align: 'left' } as const] : []),
    {
      title: 'Description',
      align: 'left',
      maxWidth: SUMMARY_WIDTH,
    },
    ...(withRequirements ? [{ title: 'For', align: 'left' } as const] : []),
  ] as const;
  const rows = entries.map(({ id, summary, requirements, kind }): Cell[] => [
    id,
    ...(withKind ? [{ text: kind ?? '', paint: paint.dim }] : []),
    summary,
    ...(withRequirements ? [{ text: requirements.join(', '), paint: paint.dim }] : []),
  ]);
  return columns(layout, rows, paint.bold);
}

function title(subject: Listing['subject']): string {
  return { scenarios: 'Scenario', properties: 'Property', mutants: 'Mutant' }[subject];
}

import type { ListedEntry, Listing } from '../run/listed-entries.ts';
import type { Cell } from './columns.ts';
import { columns } from './columns.ts';
import type { Paint } from './paint.ts';

/** The maximum width of a description. A longer one wraps. */
const SUMMARY_WIDTH = 56;

/** Formats the output of the `list` command. */
export function listReport(listings: readonly Listing[], paint: Paint): string[] {
  return listings
    .flatMap(sectionsOf)
    .flatMap((section, i) => [...(i === 0 ? [] : ['']), ...sectionLines(section, paint)]);
}

/** A table of the output. */
interface Section {
  readonly title: string;
  readonly entries: readonly ListedEntry[];
}

/** The titles of the tables of properties, by tier. */
const TIER_TITLES = new Map<string | undefined, string>([
  ['documented', 'Documented property'],
  ['guarantee', 'Guarantee'],
  ['lemma', 'Lemma of the protocol'],
]);

/** Returns one table for each tier that has a title, and one for all other entries. */
function sectionsOf({ subject, entries }: Listing): readonly Section[] {
  if (entries.length === 0) return [{ title: titleOf(subject), entries }];
  const byTitle = Map.groupBy(entries, ({ tier }) => TIER_TITLES.get(tier) ?? titleOf(subject));
  return [...TIER_TITLES.values(), titleOf(subject)]
    .map((title) => ({ title, entries: byTitle.get(title) ?? [] }))
    .filter((section) => section.entries.length > 0);
}

function sectionLines({ title, entries }: Section, paint: Paint): string[] {
  if (entries.length === 0) return [paint.bold(title), '  none'];
  const withKind = entries.some(({ kind }) => kind !== undefined);
  const withRequirements = entries.some(({ requirements }) => requirements.length > 0);
  const layout = [
    { title, align: 'left' },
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

function titleOf(subject: Listing['subject']): string {
  return { scenarios: 'Scenario', properties: 'Property', mutants: 'Mutant' }[subject];
}

import { join } from 'node:path';
import { expect, it } from 'vitest';
import { ROOT } from '../documents/testing/readme.ts';
import { formatted } from '../lint/testing/format.ts';
import { reasonsInSource } from './testing/reasons.ts';
import type { ReasonOutcome } from './testing/reasons.ts';

const INTRODUCTION = `<!-- Generated from the source; do not edit. To renew: npx vitest run dev/reasons/reasons-page --update -->

# The reasons of a verdict

A summary begins with what counts against [its verdict](../results.md#verdicts), apart from violated properties:

\`\`\`text
  undecided  the effect of the fault 'dns', because it never met a lookup of a
               name (12 runs, e.g. seed 1)
\`\`\`

The table has these reasons for runs, campaigns and gates, with … for what varies. A reason with \`VIOLATED\` or \`INCOMPLETE\` comes with [the entry that accepts it](../guides/accepted-failures.md#accept-an-incomplete-result). A warning leaves a result \`PASSED\`.

A result is also incomplete if a check of a property is [undecided](exemptions.md#undecided), and vacuous if no request succeeds or a required property is never exercised. \`check\` has [further reasons](check-reasons.md).
`;

const LABELS: Record<ReasonOutcome, string> = {
  violated: '`VIOLATED`',
  vacuous: '`VACUOUS`',
  incomplete: '`INCOMPLETE`',
  warning: 'a warning',
};

it('the reference lists each reason with its outcome; `-u` updates the page', async () => {
  const reasons = reasonsInSource();
  const cell = (text: string): string =>
    text.replace(/`.*?`|[[\]*_|<]/g, (match) => (match.length > 1 ? match : `\\${match}`));
  const rows = Object.entries(LABELS).flatMap(([outcome, label]) =>
    reasons
      .filter((each) => each.outcome === outcome)
      .map(({ text, remedy }) => `| ${label} | ${cell(text)} | ${cell(remedy)} |`)
      .sort(),
  );
  const page = join(ROOT, 'docs/reference/reasons.md');
  const table = ['| outcome | the summary says | what to do |', '| - | - | - |', ...rows];
  await expect(await formatted(page, `${INTRODUCTION}\n${table.join('\n')}\n`)).toMatchFileSnapshot(page);
});

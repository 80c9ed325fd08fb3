import { expect, it } from 'vitest';
import { manual, readme } from './testing/readme.ts';

/** The README's figures: the texts of its links to the page of evidence. */
const FIGURES = [...readme.matchAll(/\[([^\]]+)\]\(docs\/evidence\.md#([\w-]+)\)/g)].map(
  ([, figure = '', anchor = '']) => ({ figure, anchor }),
);

/** The sections of the page of evidence, by their anchors. */
const SECTIONS = new Map(
  (manual.get('docs/evidence.md') ?? '')
    .split(/^## /m)
    .map((text) => [text.slice(0, text.indexOf('\n')).toLowerCase().replaceAll(' ', '-'), text]),
);

it('the README quotes three figures', () => {
  expect(FIGURES).toHaveLength(3);
});

it.each(FIGURES)('the section that the README links to states "$figure"', ({ figure, anchor }) => {
  expect(SECTIONS.get(anchor)).toContain(`**${figure}**`);
});

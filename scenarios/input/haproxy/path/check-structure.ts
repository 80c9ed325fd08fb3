import { quoted } from '../diagnostics.ts';
import type { Diagnostics } from '../diagnostics.ts';
import { directivesOf, isProxy } from '../directives.ts';
import type { Section } from '../sections.ts';

const ROUTES = ['default_backend', 'use_backend'];

/** By kind of section: the parts of a client's path that belong into the other kind. */
const MISPLACED: ReadonlyMap<string, readonly string[]> = new Map([
  ['frontend', ['server', 'server-template']],
  ['backend', ['bind']],
  ['defaults', ['bind', 'server', 'server-template']],
]);

/** Reports the listeners and servers that are in the wrong section, and the routes to backends that do not exist. */
export function checkStructure(sections: readonly Section[], diagnostics: Diagnostics): void {
  const backends = new Set(
    sections.filter(({ keyword }) => ['backend', 'listen'].includes(keyword.text)).map(({ name }) => name),
  );
  for (const section of sections) {
    const kind = section.keyword.text;
    for (const [keyword] of section.statements)
      if (MISPLACED.get(kind)?.includes(keyword.text) === true)
        diagnostics.defect(
          keyword,
          `HAProxy ignores or refuses \`${keyword.text}\` in a \`${kind}\` section; only a \`listen\` takes both \`bind\` and \`server\``,
        );
    if (!isProxy(section, 'frontend')) continue;
    for (const { name, value } of directivesOf(section))
      // HAProxy computes a name with a percent sign for each client.
      if (
        ROUTES.includes(name) &&
        value !== undefined &&
        !value.text.includes('%') &&
        !backends.has(value.text)
      )
        diagnostics.defect(
          value,
          `HAProxy does not start, because there is no backend ${quoted(value.text)}`,
        );
  }
}

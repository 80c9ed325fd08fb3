import { lineageOf } from './sections.ts';
import type { Section } from './sections.ts';
import type { Argument } from './values.ts';
import { leadingWords } from './words.ts';

/** A line of a section. Its name has two words if it is an `option` or a `timeout`. */
export interface Directive extends Argument {
  /** All words after the name, separated by spaces. */
  readonly values: string;
}

/**
 * Returns the directives of a section, after those of its `defaults`. Of an option or a timeout, only the last
 * occurrence counts, and `no` switches an option off.
 */
export function directivesOf(section: Section): readonly Directive[] {
  const directives = new Map<string | number, Directive>();
  for (const statement of lineageOf(section).flatMap(({ statements }) => statements)) {
    const [keyword] = statement;
    const isOff = keyword.text === 'no' || keyword.text === 'default';
    const words = isOff ? statement.slice(1) : statement;
    const isPair = /^(?:option |timeout |http-check disable-on-404$)/.test(leadingWords(words, 2));
    const name = leadingWords(words, isPair ? 2 : 1);
    const rest = words.slice(isPair ? 2 : 1);
    if (isOff) directives.delete(name);
    else
      directives.set(isPair ? name : keyword.line, {
        name,
        keyword,
        value: rest[0],
        values: leadingWords(rest, Infinity),
      });
  }
  return [...directives.values()];
}

/** Returns the last of a section's directives that has one of these names. */
export function lastDirective(section: Section, ...names: readonly string[]): Directive | undefined {
  return directivesOf(section).findLast(({ name }) => names.includes(name));
}

/** Whether a section is an enabled frontend or backend. A `listen` is both. */
export function isProxy(section: Section, role: 'frontend' | 'backend'): boolean {
  return (
    [role, 'listen'].includes(section.keyword.text) &&
    lastDirective(section, 'disabled', 'enabled')?.name !== 'disabled'
  );
}

/** Whether a proxy parses the data that it passes on as HTTP. */
export function isHttp(proxy: Section): boolean {
  return lastDirective(proxy, 'mode')?.values === 'http';
}

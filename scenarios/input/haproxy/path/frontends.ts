import { directivesOf, isProxy, lastDirective } from '../directives.ts';
import type { Directive } from '../directives.ts';
import { BIND_OPTIONS_WITH_VALUE } from '../keywords.ts';
import { parseAddress } from './addresses.ts';
import type { Address } from './addresses.ts';
import type { Section } from '../sections.ts';
import type { Argument } from '../values.ts';
import type { Statement, Word } from '../words.ts';

/** An address at which a frontend accepts clients. */
export interface Bind {
  readonly keyword: Word;
  readonly address: Word | undefined;
  readonly options: ReadonlyMap<string, Argument>;
}

/** An enabled `frontend` or `listen`. */
export interface Frontend {
  readonly section: Section;
  readonly binds: readonly Bind[];
  /** The `use_backend` rules with a condition that HAProxy tries, in their order. */
  readonly rules: readonly Directive[];
  /** The name of the backend for the clients that meet no such condition, if there is one. */
  readonly fallback: string | undefined;
}

/** Returns the frontends of a file. */
export function frontendsOf(sections: readonly Section[]): readonly Frontend[] {
  return sections
    .filter((section) => isProxy(section, 'frontend'))
    .map((section) => {
      const all = directivesOf(section).filter(({ name }) => name === 'use_backend');
      const final = all.find(({ value, values }) => values === value?.text);
      const own = section.keyword.text === 'listen' ? section.name : undefined;
      return {
        section,
        binds: section.statements.filter(([{ text }]) => text === 'bind').map(bindOf),
        rules: final === undefined ? all : all.slice(0, all.indexOf(final)),
        fallback: (final ?? lastDirective(section, 'default_backend'))?.value?.text ?? own,
      };
    });
}

/** Whether a frontend may send a client to a backend. */
export function leadsTo({ binds, rules, fallback }: Frontend, { name }: Section): boolean {
  return binds.length > 0 && (fallback === name || rules.some(({ value }) => value?.text === name));
}

/** Returns the TCP addresses of a bind, which can list several. */
export function addressesOf({ address }: Bind): readonly Address[] {
  return address?.text.split(',').flatMap((text) => parseAddress(text) ?? []) ?? [];
}

function bindOf([keyword, address, ...words]: Statement): Bind {
  const options = new Map<string, Argument>();
  let isValue = false;
  for (const [at, word] of words.entries()) {
    const hasValue: boolean = !isValue && BIND_OPTIONS_WITH_VALUE.has(word.text);
    if (!isValue)
      options.set(word.text, { name: word.text, keyword: word, value: hasValue ? words[at + 1] : undefined });
    isValue = hasValue;
  }
  return { keyword, address, options };
}

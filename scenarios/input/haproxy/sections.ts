import type { Variables } from '../../../sim/index.ts';
import { Conditions } from './conditions.ts';
import { quoted } from './diagnostics.ts';
import type { Diagnostics } from './diagnostics.ts';
import { wordsOf } from './words.ts';
import type { Statement, Word } from './words.ts';

/** A section of an HAProxy configuration. */
export interface Section {
  /** The word that starts it, such as `backend`. */
  readonly keyword: Word;
  readonly name: string;
  readonly statements: readonly Statement[];
  /** The `defaults` section from which it inherits. */
  readonly defaults: Section | undefined;
}

const PROXIES = ['frontend', 'backend', 'listen'];

/** The words that start a section. */
export const SECTION_KEYWORDS: readonly string[] = [
  ...PROXIES,
  ...'global defaults userlist peers resolvers mailers program cache http-errors ring'.split(' '),
  ...'log-forward log-profile fcgi-app crt-store traces acme'.split(' '),
];

/** The line that separates the files of one configuration. As in HAProxy, a section ends with its file. */
export const FILE_SEPARATOR = '\u001C';

/** Matches the delimiters of Jinja, Go and ERB templates. */
const TEMPLATE = /\{\{|\{%|<%/;

/** Splits a file into its sections. Indentation means nothing, as in HAProxy. */
export function sectionsOf(text: string, variables: Variables, diagnostics: Diagnostics): readonly Section[] {
  const sections: (Section & { readonly statements: Statement[] })[] = [];
  const allDefaults: Section[] = [];
  const proxies = new Set<string>();
  let section: (typeof sections)[number] | undefined;
  for (const statement of statementsOf(text, variables, diagnostics)) {
    const [keyword, name] = statement;
    if (keyword.text === FILE_SEPARATOR) section = undefined;
    else if (SECTION_KEYWORDS.includes(keyword.text)) {
      const defaults = inherited(statement, allDefaults, diagnostics);
      const next = { keyword, name: name?.text ?? '', statements: [], defaults };
      sections.push(next);
      section = next;
      const title = `${keyword.text} ${next.name}`;
      if (proxies.has(title)) diagnostics.defect(keyword, `HAProxy refuses a second ${quoted(title)}`);
      if (PROXIES.includes(keyword.text)) proxies.add(title);
      if (keyword.text === 'defaults') allDefaults.push(next);
    } else if (section !== undefined) section.statements.push(statement);
    else if (diagnostics.errors.length === 0) {
      const expected = 'a section, such as `global`, `defaults` or `backend`';
      diagnostics.error(keyword, `found ${quoted(keyword.text)}, expected ${expected}`);
    }
  }
  return sections;
}

/** Returns a section after the `defaults` from which it inherits, the farthest first. */
export function lineageOf(section: Section): readonly Section[] {
  const lineage = [];
  for (let each: Section | undefined = section; each !== undefined; each = each.defaults) lineage.push(each);
  return lineage.reverse();
}

/** Returns the `defaults` that a section names after `from`, or else the latest one if the section is a proxy. */
function inherited(
  header: Statement,
  allDefaults: readonly Section[],
  diagnostics: Diagnostics,
): Section | undefined {
  const from = header.at(-2)?.text === 'from' ? header.at(-1) : undefined;
  if (from === undefined) return PROXIES.includes(header[0].text) ? allDefaults.at(-1) : undefined;
  const named = allDefaults.find(({ name }) => name === from.text);
  if (named === undefined)
    diagnostics.error(from, `there is no earlier \`defaults\` named ${quoted(from.text)}`);
  return named;
}

/** Yields the statements that apply, with the variables of the environment and of the file's `setenv`. */
function* statementsOf(text: string, variables: Variables, diagnostics: Diagnostics): Generator<Statement> {
  const environment = new Map<string, string>();
  for (const name of Object.keys(variables).sort())
    if (variables[name] !== undefined) environment.set(name, variables[name]);
  const conditions = new Conditions(environment, diagnostics);
  for (const [index, line] of text.split(/\r?\n|\r/).entries()) {
    const [keyword, ...others] = wordsOf(line, index + 1, environment, diagnostics);
    if (keyword === undefined || !conditions.admits([keyword, ...others])) continue;
    const statement: Statement = [keyword, ...others];
    const cause = whyUnreadable(keyword);
    if (cause !== null) diagnostics.error(keyword, cause);
    const [name = '', value = ''] = others.map((word) => word.text);
    if (keyword.text === 'setenv' || (keyword.text === 'presetenv' && !environment.has(name)))
      environment.set(name, value);
    yield statement;
  }
  conditions.end();
}

/** Returns why a word is no part of a finished configuration, or null if it may be. */
export function whyUnreadable({ text }: Word): string | null {
  if (TEMPLATE.test(text)) return 'this file is a template: give the haproxy.cfg that is rendered from it';
  const [space] = /(?! )\p{Z}/u.exec(text) ?? [];
  return space === undefined ? null : `found ${quoted(space)}, expected a plain space or a tab between words`;
}

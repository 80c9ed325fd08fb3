import { closestMatch } from '../../../sim/primitives/values/closest-match.ts';
import { quoted } from './diagnostics.ts';
import type { Diagnostics } from './diagnostics.ts';
import { FLAGS, OPTIONS_WITH_VALUE } from './keywords.ts';
import { lineageOf, whyUnreadable } from './sections.ts';
import type { Section } from './sections.ts';
import type { Argument } from './values.ts';
import type { Word } from './words.ts';

/** A `server` or a `server-template` of a backend. */
export interface Server {
  readonly keyword: Word;
  readonly name: string;
  readonly address: string;
  /** Its options by name, including those of `default-server`. A flag that is switched off is absent. */
  readonly options: ReadonlyMap<string, Argument>;
}

/** By directive: the number of its words before the options. */
const LEADING_WORDS: ReadonlyMap<string, number> = new Map([
  ['default-server', 1],
  ['server', 3],
  ['server-template', 4],
]);

/** The directives that {@link serversOf} reads. */
export const SERVER_DIRECTIVES: readonly string[] = [...LEADING_WORDS.keys()];

/** Returns the servers of a backend. A `default-server` applies only to the servers below it. */
export function serversOf(backend: Section, diagnostics: Diagnostics): readonly Server[] {
  const servers: Server[] = [];
  const defaults = new Map<string, Argument>();
  let unused: Word | undefined;
  for (const statement of lineageOf(backend).flatMap(({ statements }) => statements)) {
    const [keyword, name] = statement;
    const leading = LEADING_WORDS.get(keyword.text);
    if (leading === undefined) continue;
    for (const word of statement) {
      const cause = whyUnreadable(word);
      if (cause !== null) diagnostics.error(word, cause);
      if (word.unset !== undefined) reportUnknown(word, [], diagnostics);
    }
    const isDefault = keyword.text === 'default-server';
    const options = isDefault ? defaults : new Map(defaults);
    readOptions(statement.slice(leading), options, diagnostics);
    if (!isDefault)
      servers.push({ keyword, name: name?.text ?? '', address: statement[leading - 1]?.text ?? '', options });
    unused = isDefault ? (unused ?? keyword) : undefined;
  }
  if (unused !== undefined)
    diagnostics.warn(unused, '`default-server` has no effect here: it applies only to the servers below it');
  return servers;
}

function readOptions(words: readonly Word[], options: Map<string, Argument>, diagnostics: Diagnostics): void {
  // The words after an unknown option may be its values.
  let followsUnknown = false;
  for (let at = 0; at < words.length; at += 1) {
    const [keyword, next] = words.slice(at, at + 2);
    if (keyword === undefined) return;
    const { text: name } = keyword;
    const negated = name === 'enabled' ? 'disabled' : name.replace(/^no-/, '');
    const isKnown = OPTIONS_WITH_VALUE.has(name) || FLAGS.has(name) || FLAGS.has(negated);
    if (OPTIONS_WITH_VALUE.has(name)) {
      options.set(name, { name, keyword, value: next });
      at += 1;
    } else if (negated !== name && (FLAGS.has(negated) || name === 'no-verifyhost')) options.delete(negated);
    else if (isKnown) options.set(name, { name, keyword, value: undefined });
    else if (!followsUnknown) reportUnknown(keyword, [...OPTIONS_WITH_VALUE, ...FLAGS], diagnostics);
    // This one also overrides `ssl`, so it is more than the absence of `check-ssl`.
    if (name === 'no-check-ssl') options.set(name, { name, keyword, value: undefined });
    followsUnknown = !isKnown;
  }
}

/** The length beyond which a word resembles no keyword. */
const MAX_KEYWORD = 40;

/** Reports a word that is none of the `known` keywords, or that lacks the value of a variable. */
export function reportUnknown(word: Word, known: readonly string[], diagnostics: Diagnostics): void {
  const { text, unset } = word;
  if (unset !== undefined) {
    diagnostics.defect(word, `the environment variable ${unset} is not set, so its settings are missing`);
    return;
  }
  const nearest = text.length > MAX_KEYWORD ? null : closestMatch(text, known);
  const guess = nearest === null ? '' : ` (did you mean ${nearest}?)`;
  diagnostics.doubt(word, `${quoted(text)} is unknown to Lockstep${guess}, and may affect clients`);
}

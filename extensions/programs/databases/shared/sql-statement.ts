import { tokenize, valueOf } from './sql-tokens.ts';
import type { Syntax, Token } from './sql-tokens.ts';

interface PhrasePart {
  readonly keys: readonly string[];
  readonly isOptional: boolean;
}

/** The parsed form of each phrase. All phrases are constants of the source code. */
const phrases = new Map<string, readonly PhrasePart[]>();

function partsOf(phrase: string): readonly PhrasePart[] {
  const known = phrases.get(phrase);
  if (known !== undefined) return known;
  const parts = phrase
    .split(' ')
    .map((part) => ({ keys: part.replace(/\?$/, '').split('|'), isOptional: part.endsWith('?') }));
  phrases.set(phrase, parts);
  return parts;
}

/**
 * The tokens between two semicolons. Positions count tokens. A _phrase_ is a sequence of keywords and symbols, in which
 * `|` separates alternatives and `?` marks an optional part, such as `drop database|schema if? exists?`.
 */
export class Statement {
  readonly tokens: readonly Token[];
  readonly syntax: Syntax;
  private readonly keys: ReadonlySet<string>;

  constructor(tokens: readonly Token[], syntax: Syntax) {
    this.tokens = tokens;
    this.syntax = syntax;
    this.keys = new Set(tokens.map(({ key }) => key));
  }

  /** The first keyword, also if the statement is in parentheses. */
  get verb(): string {
    return this.tokens.find(({ key }) => key !== '(')?.key ?? '';
  }

  /** @throws {RangeError} if there is no token at this position */
  token(at: number): Token {
    const token = this.tokens[at];
    if (token === undefined) throw new RangeError(`the statement has no token ${at}`);
    return token;
  }

  /** The keyword or the symbol at a position, or an empty string. A word after a dot or `@` is never a keyword. */
  key(at: number): string {
    const token = this.tokens[at];
    const before = this.tokens[at - 1]?.key;
    return token === undefined || (token.kind === 'word' && (before === '.' || before === '@'))
      ? ''
      : token.key;
  }

  /** The name or the content of the string at a position. */
  value(at: number): string {
    return valueOf(this.token(at), this.syntax);
  }

  /** Whether a token can be a name. With `ANSI_QUOTES`, MySQL takes a string in double quotes for one. */
  isName(at: number): boolean {
    const token = this.tokens[at];
    return (
      token?.kind === 'word' ||
      token?.kind === 'quoted name' ||
      (token?.kind === 'string' && token.text.startsWith('"'))
    );
  }

  /** The name at a position in lower case, or an empty string. */
  name(at: number): string {
    return this.isName(at) ? this.value(at).toLowerCase() : '';
  }

  /** The position of the last part of a qualified name, such as `shop.items.id`. */
  lastPart(at: number): number {
    let last = at;
    while (this.key(last + 1) === '.' && this.isName(last + 2)) last += 2;
    return last;
  }

  /** The position after a phrase that begins at a position, or -1 if it does not. */
  after(phrase: string, from = 0): number {
    let at = from;
    for (const { keys, isOptional } of partsOf(phrase))
      if (keys.includes(this.key(at))) at += 1;
      else if (!isOptional) return -1;
    return at;
  }

  /** Whether a phrase begins at a position. */
  is(phrase: string, from = 0): boolean {
    return this.after(phrase, from) >= 0;
  }

  /** The position after each occurrence of a phrase. */
  afterEach(phrase: string): readonly number[] {
    return this.startsOf(phrase).map((at) => this.after(phrase, at));
  }

  has(phrase: string): boolean {
    return this.startsOf(phrase).length > 0;
  }

  /** Whether a verb can stand at a position: at the start, after the keywords that open a block, or after `SET STATEMENT … FOR`. */
  canBegin(at: number): boolean {
    if (at === 0 || this.is('begin|atomic|loop|row|do|then|else', at - 1)) return true;
    return this.is('for', at - 1) && this.has('set statement') && this.afterEach('for')[0] === at;
  }

  /** Whether a phrase occurs where a verb can stand. */
  hasVerb(phrase: string): boolean {
    return this.startsOf(phrase).some((at) => this.canBegin(at));
  }

  /** The keywords of a phrase's first occurrence, in upper case. */
  spelling(phrase: string): string {
    const [start] = this.startsOf(phrase);
    const tokens = start === undefined ? [] : this.tokens.slice(start, this.after(phrase, start));
    return tokens.map(({ key }) => key.toUpperCase()).join(' ');
  }

  /** The positions that meet a condition. */
  positions(isWanted: (at: number, token: Token) => boolean): readonly number[] {
    const found: number[] = [];
    this.tokens.forEach((token, at) => isWanted(at, token) && found.push(at));
    return found;
  }

  /** The positions of the items in a list of single tokens, such as `a, b, c`. */
  list(from: number): readonly number[] {
    const items: number[] = [];
    for (let at = from; at < this.tokens.length && (at === from || this.key(at - 1) === ','); at += 2)
      items.push(at);
    return items;
  }

  /** The position of the comma or the parenthesis that ends an argument, or the number of tokens. */
  endOfArgument(from: number): number {
    let at = from;
    for (let depth = 0; at < this.tokens.length && (depth > 0 || !this.is(',|)', at)); at += 1)
      depth += Number(this.is('(|[', at)) - Number(this.is(')|]', at));
    return at;
  }

  /** Joins the tokens, with one space wherever the text has whitespace or a comment. */
  format(textOf: (token: Token, at: number) => string): string {
    return this.tokens
      .map((token, at) => (at > 0 && this.token(at - 1).end < token.start ? ' ' : '') + textOf(token, at))
      .join('');
  }

  private startsOf(phrase: string): readonly number[] {
    const isPossible = partsOf(phrase).every(
      ({ keys, isOptional }) => isOptional || keys.some((key) => this.keys.has(key)),
    );
    return isPossible ? this.positions((at) => this.is(phrase, at)) : [];
  }
}

/**
 * Splits a batch at its semicolons, and leaves out empty statements. That also splits a block such as `BEGIN … END`, so
 * a statement inside a block may have other keywords before its verb.
 */
export function statementsOf(sql: string, syntax: Syntax): readonly Statement[] {
  const groups: Token[][] = [[]];
  for (const token of tokenize(sql, syntax))
    if (token.key === ';') groups.push([]);
    else groups.at(-1)?.push(token);
  return groups.filter((tokens) => tokens.length > 0).map((tokens) => new Statement(tokens, syntax));
}

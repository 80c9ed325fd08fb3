/** A place in a Go file at which a statement can be inserted, and which runs when its function or branch is entered. */
export interface Branch {
  readonly kind: 'function' | 'true' | 'case';
  /** The offset in the source, just after the `{` or `:`. */
  readonly offset: number;
  readonly line: number;
  /** The name of a function, or else the condition of the branch, on one line. */
  readonly text: string;
  /** The position in the list of the function that contains it; its own if there is none. */
  readonly owner: number;
  /** The position of the innermost branch that contains it. */
  readonly within?: number;
}

interface Token {
  readonly text: string;
  readonly offset: number;
  readonly line: number;
  /** For an opening bracket, the position of the closing one. */
  end: number;
}

/** Comments, strings, words, `:=`, and single characters. */
const TOKEN =
  /\/\/.*|\/\*[^]*?\*\/|`[^`]*`|"(?:[^"\\\n]|\\.)*"|'(?:[^'\\\n]|\\.)*'|[\p{L}\p{N}_]+|:=|\S|\n/gu;

/**
 * Finds the bodies of a file's declared functions, of its `if` statements, and its `case` clauses. It matches brackets and
 * does not parse, so it relies on the line breaks of gofmt where the grammar is ambiguous.
 */
export function branchesOf(source: string): readonly Branch[] {
  const tokens = tokensOf(source);
  const branches: Branch[] = [];
  /** The branches around the current token, with the position of the token that ends each. */
  let open: { readonly index: number; readonly end: number }[] = [];
  /** The ends of the brackets around the current token. */
  const brackets: number[] = [];
  for (const [at, token] of tokens.entries()) {
    if (brackets.at(-1) === at) brackets.pop();
    if (token.end > at) brackets.push(token.end);
    const start = startOf(tokens, at, brackets.length === 0);
    const last = tokens[start?.last ?? -1];
    if (start === null || last === undefined) continue;
    const { kind } = start;
    const end = kind === 'case' ? (brackets.at(-1) ?? at) : last.end;
    // A clause ends at the next one of its statement.
    open = open.filter(
      (each) => each.end > at && (kind !== 'case' || each.end !== end || !isCase(branches[each.index])),
    );
    const header = source.slice(token.offset + token.text.length, last.offset);
    const within = open.at(-1)?.index;
    branches.push({
      kind,
      offset: last.offset + 1,
      line: token.line,
      text: kind === 'function' ? nameIn(header) : header.trim().replace(/\s+/g, ' ') || token.text,
      owner: branches[within ?? -1]?.owner ?? branches.length,
      ...(within !== undefined && { within }),
    });
    open.push({ index: branches.length - 1, end });
  }
  return branches;
}

const isCase = (branch: Branch | undefined): boolean => branch?.kind === 'case';

function tokensOf(source: string): readonly Token[] {
  const tokens: Token[] = [];
  const opened: Token[] = [];
  let line = 1;
  for (const { 0: text, index: offset } of source.matchAll(TOKEN)) {
    const token = { text, offset, line, end: -1 };
    if (text.includes('\n')) line += text.split('\n').length - 1;
    if (text.startsWith('//') || text.startsWith('/*')) continue;
    if (/^[([{]$/.test(text)) opened.push(token);
    else if (/^[)\]}]$/.test(text)) (opened.pop() ?? token).end = tokens.length;
    tokens.push(token);
  }
  return tokens;
}

function beginsLine(tokens: readonly Token[], at: number): boolean {
  const before = tokens[at - 1];
  return before === undefined || (before.text === '\n' && before.offset + 1 === tokens[at]?.offset);
}

/** If a token begins the header of a branch, returns its kind and the position of the header's last token. */
function startOf(
  tokens: readonly Token[],
  at: number,
  isTopLevel: boolean,
): { readonly kind: Branch['kind']; readonly last: number } | null {
  const textAt = (position: number): string => tokens[position]?.text ?? '\n';
  /** The first token after `at`, outside further brackets, that passes a test or ends the enclosing bracket. */
  const find = (isWanted: (position: number) => boolean): number => {
    let next = at + 1;
    while (next < tokens.length && !isWanted(next) && !/^[)\]}]$/.test(textAt(next)))
      next = Math.max(next, tokens[next]?.end ?? 0) + 1;
    return next;
  };
  const isBlock = (position: number): boolean =>
    textAt(position) === '{' && !/^(?:struct|interface)$/.test(textAt(position - 1));
  const word = textAt(at);
  if (word === 'func' && isTopLevel && beginsLine(tokens, at)) {
    const last = find((position) => isBlock(position) || textAt(position) === '\n');
    return isBlock(last) ? { kind: 'function', last } : null;
  }
  if (word === 'if') {
    // A literal in the header is followed by more of the header.
    const last = find(
      (position) => isBlock(position) && /^(?:\n|else|\})$/.test(textAt((tokens[position]?.end ?? 0) + 1)),
    );
    return isBlock(last) ? { kind: 'true', last } : null;
  }
  if (word !== 'case' && word !== 'default') return null;
  const last = find((position) => textAt(position) === ':');
  return textAt(last) === ':' ? { kind: 'case', last } : null;
}

/** `(s *Store[K]) Get(key K) int` gives `Store.Get`. */
function nameIn(header: string): string {
  const [, type, name = ''] =
    /^\s*(?:\([^)[]*?([\p{L}\p{N}_]+)\s*(?:\[[^\]]*\])?\s*\)\s*)?([\p{L}\p{N}_]+)/u.exec(header) ?? [];
  return type === undefined ? name : `${type}.${name}`;
}

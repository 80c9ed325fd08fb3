import { lookAlikeIn } from './look-alikes.ts';

/** A JSON syntax error: its column (from 1), the expected token, and the text that was found. */
interface JsonSyntaxProblem {
  readonly column: number;
  readonly expected: string;
  readonly found: string;
}

/**
 * Finds the first syntax error in a JSON text, or returns null if it is valid. The messages of `JSON.parse`
 * differ between engines and may lack a position, so a rejected text is parsed again here.
 */
export function findJsonSyntaxError(text: string): JsonSyntaxProblem | null {
  const reader = new JsonScanner(text);
  try {
    reader.space();
    reader.value();
    reader.space();
    if (!reader.atEnd()) reader.fail('the end of the line');
    return null;
  } catch (error) {
    if (error instanceof JsonSyntaxError) return error.problem;
    throw error;
  }
}

/**
 * The maximum nesting depth. It exceeds anything in a trace, and is shallow enough for a recursive parser.
 */
const MAX_DEPTH = 1100;

class JsonSyntaxError extends Error {
  readonly problem: JsonSyntaxProblem;

  constructor(problem: JsonSyntaxProblem) {
    super(problem.expected);
    this.problem = problem;
  }
}

class JsonScanner {
  private readonly text: string;
  private at = 0;
  private depth = 0;

  constructor(text: string) {
    this.text = text;
  }

  atEnd(): boolean {
    return this.at >= this.text.length;
  }

  fail(expected: string): never {
    const found = this.atEnd()
      ? 'the end of the line'
      : (lookAlikeIn(this.text.charAt(this.at))?.name ??
        JSON.stringify(this.text.slice(this.at, this.at + 10)));
    throw new JsonSyntaxError({ column: this.at + 1, expected, found });
  }

  space(): void {
    this.skip(/[ \t\r\n]*/y);
  }

  value(): void {
    const next = this.text[this.at];
    if (next === '{') {
      this.list('{', '}', () => {
        if (!this.skip(STRING)) this.fail('a field name in double quotes');
        this.space();
        if (!this.take(':')) this.fail('":"');
        this.space();
        this.value();
      });
    } else if (next === '[') {
      this.list('[', ']', () => {
        this.value();
      });
    } else if (next === '"') {
      if (!this.skip(STRING)) this.fail('a string that ends with a double quote');
    } else if (!this.skip(LITERAL)) {
      this.fail('a JSON value');
    }
  }

  private list(open: string, close: string, item: () => void): void {
    this.depth += 1;
    if (this.depth > MAX_DEPTH) this.fail(`values nested at most ${MAX_DEPTH} deep`);
    this.items(open, close, item);
    this.depth -= 1;
  }

  private items(open: string, close: string, item: () => void): void {
    this.take(open);
    this.space();
    if (this.take(close)) return;
    for (;;) {
      item();
      this.space();
      if (this.take(close)) return;
      if (!this.take(',')) this.fail(`"," or "${close}"`);
      this.space();
    }
  }

  private take(character: string): boolean {
    if (this.text[this.at] !== character) return false;
    this.at += 1;
    return true;
  }

  private skip(pattern: RegExp): boolean {
    pattern.lastIndex = this.at;
    const match = pattern.exec(this.text);
    if (match === null) return false;
    this.at += match[0].length;
    return true;
  }
}

const STRING = /"(?:[^"\\\u0000-\u001f]|\\(?:["\\/bfnrt]|u[0-9a-fA-F]{4}))*"/y;
const LITERAL = /-?(?:0|[1-9][0-9]*)(?:\.[0-9]+)?(?:[eE][+-]?[0-9]+)?|true|false|null/y;

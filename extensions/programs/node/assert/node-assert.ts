import real from 'node:assert';
import { sync } from '../fs/sync.ts';

type Callee = (...given: unknown[]) => void;

/** Matches a source location in a program's stack trace. */
const SOURCE_LOCATION = /\(?file:\/\/(\/.*):(\d+):(\d+)\)?$/m;

const PAIRS: Readonly<Record<string, string>> = { '(': ')', '[': ']', '{': '}' };

/** Matches strings, templates, comments and regular expressions, in which brackets are not syntax. */
const OPAQUE =
  /'(?:\\.|[^'\\])*'|"(?:\\.|[^"\\])*"|`(?:\\.|[^`\\])*`|\/\/.*|\/\*[^]*?\*\/|(?<=[(,=:[!&|?{};]\s*)\/(?:\\.|\[(?:\\.|[^\]\\])*\]|[^/\\\n])+\//y;

/** The source of the call that starts at offset `from`, up to its closing parenthesis; null if there is none. */
function callAt(text: string, from: number): string | null {
  const open: string[] = [];
  for (let at = from; at < text.length; at += 1) {
    OPAQUE.lastIndex = at;
    const opaque = OPAQUE.exec(text)?.[0];
    const each = text.charAt(at);
    if (opaque !== undefined) at += opaque.length - 1;
    else if (each in PAIRS) open.push(PAIRS[each] ?? '');
    else if (each === open.at(-1)) {
      open.pop();
      if (open.length === 0 && each === ')') return text.slice(from, at + 1);
    }
  }
  return null;
}

/** The source text of the program's call of `callee`; null if it is unavailable. */
function callOf(callee: Callee): string | null {
  const { stackTraceLimit } = Error;
  Error.stackTraceLimit = 1;
  const at = { stack: '' };
  Error.captureStackTrace(at, callee);
  const [, file = '', line, column] = SOURCE_LOCATION.exec(at.stack) ?? [];
  Error.stackTraceLimit = stackTraceLimit;
  if (file === '') return null;
  try {
    const lines = String(sync.readFileSync(file))
      .split('\n')
      .slice(Number(line) - 1);
    // For a method call, the column points at the method name.
    const before = /[\w$.\]['"]*$/.exec((lines[0] ?? '').slice(0, Number(column) - 1))?.[0] ?? '';
    const start = Number(column) - 1 - before.length;
    // The message has only the line on which the call begins.
    return callAt(lines.join('\n'), start)?.split('\n')[0] || null;
  } catch {
    return null;
  }
}

/**
 * Wraps `assert` so that a failure's message quotes the asserted expression. Node's own version would read
 * the source from the real file system.
 */
function withSourceInMessage(own: Callee): Callee {
  const wrapper: Callee = (...given) => {
    const [actual, message] = given;
    const call = given.length === 0 || actual || (message ?? null) !== null ? null : callOf(wrapper);
    if (call === null) {
      own(...given);
      return;
    }
    const text = `The expression evaluated to a falsy value:\n\n  ${call}\n`;
    const error = new real.AssertionError({
      actual,
      expected: true,
      operator: '==',
      message: text,
      stackStartFn: wrapper,
    });
    throw Object.assign(error, { generatedMessage: true });
  };
  return Object.defineProperties(wrapper, Object.getOwnPropertyDescriptors(own));
}

/** Creates a program's own copy of `node:assert`, so that changes to it do not affect other programs. */
export function assertModule(): object {
  const assert = withSourceInMessage(real as Callee);
  const strict = withSourceInMessage(real.strict as Callee);
  // In newer versions, `ok` is a function of its own.
  const ok = real.ok === real ? assert : withSourceInMessage(real.ok as Callee);
  Object.assign(strict, { ok, strict });
  return Object.assign(assert, { ok, strict });
}

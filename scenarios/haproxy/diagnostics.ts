import type { FileDiagnostic } from '../../sim/index.ts';

/** A place in the file. Lines and columns count from 1. */
export interface Position {
  readonly line: number;
  readonly column: number;
}

/** The number of characters of the user's text that a message repeats. */
const MAX_QUOTED = 60;

/** Collects the errors and the warnings of a file. A repeated message is kept once, at its first position. */
export class Diagnostics {
  private readonly errorsByMessage = new Map<string, FileDiagnostic>();
  private readonly warningsByMessage = new Map<string, FileDiagnostic>();

  error({ line, column }: Position, message: string): void {
    if (!this.errorsByMessage.has(message)) this.errorsByMessage.set(message, { message, line, column });
  }

  warn({ line, column }: Position, message: string): void {
    if (!this.warningsByMessage.has(message)) this.warningsByMessage.set(message, { message, line, column });
  }

  /** Records a reason why a client may not reach the leader. It is listed among the warnings. */
  defect({ line, column }: Position, message: string): void {
    if (!this.warningsByMessage.has(message))
      this.warningsByMessage.set(message, { message, line, column, incomplete: true });
  }

  get errors(): readonly FileDiagnostic[] {
    return inOrder(this.errorsByMessage);
  }

  get warnings(): readonly FileDiagnostic[] {
    return inOrder(this.warningsByMessage);
  }
}

function inOrder(diagnostics: ReadonlyMap<string, FileDiagnostic>): readonly FileDiagnostic[] {
  return [...diagnostics.values()].sort((a, b) => a.line - b.line || a.column - b.column);
}

/** Quotes the user's text for a message, with escapes for the characters that a terminal would hide or obey. */
export function quoted(text: string): string {
  const start = text.length > MAX_QUOTED ? `${text.slice(0, MAX_QUOTED)}…` : text;
  const escape = (character: string): string => `\\u{${(character.codePointAt(0) ?? 0).toString(16)}}`;
  return `\`${start.replaceAll(/(?! )[\p{C}\p{Z}]/gu, escape)}\``;
}

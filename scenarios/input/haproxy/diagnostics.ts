import type { FileDiagnostic } from '../../../sim/index.ts';

/** A place in the file. Lines and columns count from 1. */
export interface Position {
  readonly line: number;
  readonly column: number;
}

/** The number of characters of the user's text that a message repeats. */
const MAX_QUOTED = 60;

/** The comment with which a user says that a doubtful line works. */
const ACCEPTANCE = '# lockstep: accept';

/** Matches a comment that begins with {@link ACCEPTANCE}, in any letter case. A reason may follow. */
const ACCEPTING_COMMENT = /^#[# \t]*lockstep:[ \t]*accept(?:$|[\s,.:;])/i;

/** Collects the errors and the warnings of a file. A repeated message is kept once, at its first position. */
export class Diagnostics {
  private readonly errorsByMessage = new Map<string, FileDiagnostic>();
  private readonly warningsByMessage = new Map<string, FileDiagnostic>();
  /** By line: the position of its accepting comment. */
  private readonly acceptances = new Map<number, Position>();
  private readonly commentedLines = new Set<number>();
  private readonly acceptedLines = new Set<number>();

  /** Takes note of a comment. This must precede the doubts about its line. */
  comment(position: Position, text: string): void {
    this.commentedLines.add(position.line);
    if (ACCEPTING_COMMENT.test(text)) this.acceptances.set(position.line, position);
  }

  error({ line, column }: Position, message: string): void {
    if (!this.errorsByMessage.has(message)) this.errorsByMessage.set(message, { message, line, column });
  }

  warn({ line, column }: Position, message: string): void {
    if (!this.warningsByMessage.has(message)) this.warningsByMessage.set(message, { message, line, column });
  }

  /** Records a reason why a client may not reach the leader. It is listed among the warnings. */
  defect({ line, column }: Position, message: string, effects: Pick<FileDiagnostic, 'rulesOut'> = {}): void {
    if (!this.warningsByMessage.has(message))
      this.warningsByMessage.set(message, { message, line, column, incomplete: true, ...effects });
  }

  /**
   * Records something that may work, although the file alone cannot show it. It counts as a defect unless the user
   * accepts it. Each line needs a comment of its own, so a repeated message is kept once for each line.
   */
  doubt({ line, column }: Position, message: string): void {
    const key = `${line}: ${message}`;
    if (this.warningsByMessage.has(key)) return;
    if (this.acceptances.has(line)) {
      this.acceptedLines.add(line);
      this.warningsByMessage.set(key, { message: `accepted: ${message}`, line, column });
    } else {
      const advice = this.commentedLines.has(line)
        ? `. If it works, begin the line's comment with \`${ACCEPTANCE}\``
        : `. If it works, add \`${ACCEPTANCE}\` to the line`;
      this.warningsByMessage.set(key, { message: message + advice, line, column, incomplete: true });
    }
  }

  /** The number of lines whose doubts the user has accepted. */
  get accepted(): number {
    return this.acceptedLines.size;
  }

  get errors(): readonly FileDiagnostic[] {
    return inOrder([...this.errorsByMessage.values()]);
  }

  get warnings(): readonly FileDiagnostic[] {
    const message =
      'this comment accepts nothing: Lockstep has no doubt about the line, and a defect cannot be accepted';
    const unused = [...this.acceptances.values()].filter(({ line }) => !this.acceptedLines.has(line));
    return inOrder([
      ...this.warningsByMessage.values(),
      ...unused.map((position) => ({ message, ...position })),
    ]);
  }
}

function inOrder(diagnostics: FileDiagnostic[]): readonly FileDiagnostic[] {
  return diagnostics.sort((a, b) => a.line - b.line || a.column - b.column);
}

/** Quotes the user's text for a message, with escapes for the characters that a terminal would hide or obey. */
export function quoted(text: string): string {
  const start = text.length > MAX_QUOTED ? `${text.slice(0, MAX_QUOTED)}…` : text;
  const escape = (character: string): string => `\\u{${(character.codePointAt(0) ?? 0).toString(16)}}`;
  return `\`${start.replaceAll(/(?! )[\p{C}\p{Z}]/gu, escape)}\``;
}

import { knownSecrets, maskInput, maskJson, maskShownJson } from '../../platform/secrets/secrets.ts';
import { fromPortable } from '../../sim/primitives/values/portable-json.ts';
import type { Json } from '../../sim/primitives/values/portable-json.ts';
import { digestOfLine, traceLine } from '../../sim/primitives/values/trace-line.ts';
import { OutputFile } from './output-file.ts';
import { ByteWithholder } from '../../platform/secrets/byte-withholder.ts';
import { plainVocabulary } from '../../reports/text/vocabulary.ts';
import type { Vocabulary } from '../../reports/text/vocabulary.ts';

/** The beginning of a trace's last line. */
const FOOTER = '{"verdict":';

/** The file of a trace. Its footer has the digest of the masked header, which therefore survives a rotation. */
export class TraceOutput extends OutputFile {
  private readonly hasUserData: boolean;
  private readonly bytes: ByteWithholder;
  /** The header as the run has it and as it is written, and the number of credentials that were known then. */
  private header: { readonly line: string; readonly masked: string; readonly credentials: number } | null =
    null;

  /** A run of the built-in system has no data of the user's, so its many lines need no search. */
  constructor(path: string, vocabulary: Vocabulary = plainVocabulary, hasUserData = true) {
    super(path, 'masked');
    this.bytes = new ByteWithholder((packet) => vocabulary.payload(packet));
    this.hasUserData = hasUserData;
  }

  /** Adds the next line that a `TraceWriter` gives. */
  readonly line = (line: string): void => {
    if (!this.hasUserData) return this.write(`${line}\n`);
    if (this.header === null) {
      const masked = maskedHeader(line);
      this.write(`${masked}\n`);
      this.flush();
      this.header = { line, masked, credentials: knownSecrets().seen.count };
    } else if (line.startsWith(FOOTER)) this.footer(maskShownJson(line), this.header);
    else this.write(`${maskShownJson(this.bytes.line(line))}\n`);
  };

  /** A value may appear before the event that shows it to be a credential, so all lines are then masked again. */
  private footer(footer: string, { line, masked, credentials }: NonNullable<TraceOutput['header']>): void {
    const { seen } = knownSecrets();
    const isStale = seen.count > credentials;
    const header = isStale ? maskedHeader(line) : masked;
    if (isStale) this.rewrite((lines, part) => (part === 0 ? `${header}\n` : seen.hide(lines)));
    this.write(`${footer.replace(digestOfLine(line), digestOfLine(header))}\n`);
  }
}

function maskedHeader(line: string): string {
  const masked = maskJson(line, maskInput);
  return masked === line ? line : traceLine(fromPortable(JSON.parse(masked) as Json) as object);
}

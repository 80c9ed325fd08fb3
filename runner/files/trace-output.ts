import { maskInput, maskJson, maskShownJson } from '../../platform/secrets/secrets.ts';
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
  private digests: { readonly plain: string; readonly masked: string } | null = null;

  /** A run of the built-in system has no data of the user's, so its many lines need no search. */
  constructor(path: string, vocabulary: Vocabulary = plainVocabulary, hasUserData = true) {
    super(path, 'masked');
    this.bytes = new ByteWithholder((packet) => vocabulary.payload(packet));
    this.hasUserData = hasUserData;
  }

  /** Adds the next line that a `TraceWriter` gives. */
  readonly line = (line: string): void => {
    this.write(`${this.hasUserData ? this.masked(line) : line}\n`);
  };

  private masked(line: string): string {
    if (this.digests === null) {
      const header = maskJson(line, maskInput);
      const masked = header === line ? line : traceLine(fromPortable(JSON.parse(header) as Json) as object);
      this.digests = { plain: digestOfLine(line), masked: digestOfLine(masked) };
      return masked;
    }
    const masked = maskShownJson(this.bytes.line(line));
    return line.startsWith(FOOTER) ? masked.replace(this.digests.plain, this.digests.masked) : masked;
  }
}

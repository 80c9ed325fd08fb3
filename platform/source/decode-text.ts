import { isUtf8 } from 'node:buffer';
import { utf8Of } from './text-encoding.ts';

/** Decodes a user's text file: UTF-8, UTF-16, or else Windows-1252. Lines end in `\n`. */
export function decodeText(bytes: Buffer): string {
  const converted = utf8Of(bytes);
  // Without `stream`, some versions of Node decode Windows-1252 as ISO 8859-1, which has no euro sign.
  const text = isUtf8(converted)
    ? converted.toString()
    : new TextDecoder('windows-1252').decode(converted, { stream: true });
  return text.replace(/\r\n?/g, '\n');
}

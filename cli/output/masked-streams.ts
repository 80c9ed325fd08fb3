import { isUtf8 } from 'node:buffer';
import { maskShownJson, maskText } from '../../platform/secrets/secrets.ts';

/** Matches the document of `--json`, which must stay valid. */
const DOCUMENT = /^\{"schema":\d.*\}\n$/s;

/** Replaces the secrets in all that is written to a stream, including what the user's system prints itself. */
export function maskStream(stream: NodeJS.WritableStream): void {
  const write = stream.write.bind(stream) as (...values: unknown[]) => boolean;
  stream.write = (chunk: string | Uint8Array, ...rest: unknown[]): boolean => {
    // The output of worker threads arrives as bytes.
    const text = typeof chunk === 'string' ? chunk : isUtf8(chunk) ? Buffer.from(chunk).toString() : '';
    const masked = DOCUMENT.test(text) ? maskShownJson(text) : maskText(text);
    return write(masked === text ? chunk : masked, ...rest);
  };
}

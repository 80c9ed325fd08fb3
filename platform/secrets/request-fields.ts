import { isUtf8 } from 'node:buffer';
import { FORMS } from './forms.ts';

/** A field of a JSON body, a form or a query. */
export interface Field {
  readonly name: string;
  readonly value: string;
  /** The value as a form spells it, if no usual encoding gives that. */
  readonly spelling?: string;
}

/** Matches a line that is a form, or the query of a URL. */
const FORM = /^[\w.%[\]+-]+=.*|(?<=\?)\S+/;
const PART = /form-data; name="([^"]+)"\r\n\r\n(.*)(?=\r\n--)/g;

/** Returns a value, and the usual ways in which a URL or a form spells it. */
export const spellingsOf = (value: string): readonly string[] =>
  ['', 'url', 'form', 'uri'].map((form) => FORMS.get(form)?.(value) ?? value);

/** Decodes a text that has one character for each byte of UTF-8, as a packet does. Any other text stays. */
export function fromBytes(text: string): string {
  const bytes = Buffer.from(text, 'latin1');
  return isUtf8(bytes) && bytes.toString('latin1') === text ? bytes.toString() : text;
}

/** Decodes one `name=value` of a form. */
export function formField(pair: string): Field {
  const [[name, value] = ['', '']] = new URLSearchParams(pair);
  const spelling = pair.slice(pair.indexOf('=') + 1);
  return value === '' || spellingsOf(value).includes(spelling) ? { name, value } : { name, value, spelling };
}

/**
 * Returns the fields of HTTP requests, or of JSON that holds requests at any depth. A text that `isWanted` rejects is not
 * parsed.
 */
export function fieldsIn(text: string, isWanted: (text: string) => boolean): readonly Field[] {
  if (!isWanted(text)) return [];
  if (/^\s*[[{]/.test(text)) {
    try {
      const strings: Field[] = [];
      JSON.parse(text, (name, value: unknown) => {
        if (typeof value === 'string') strings.push({ name, value: fromBytes(value) });
      });
      return strings.flatMap((field) => [field, ...fieldsIn(field.value, isWanted)]);
    } catch {
      // Its lines may still be JSON.
    }
  }
  const parts = Array.from(text.matchAll(PART), ([, name = '', value = '']) => ({
    name,
    value: fromBytes(value),
  }));
  // HTTP separates a body, which may have line breaks, from the headers and from the sizes of its chunks.
  const separator = ['\r\n\r\n', '\r\n', '\n'].find((each) => text.includes(each));
  if (separator !== undefined)
    return [...parts, ...text.split(separator).flatMap((each) => fieldsIn(each, isWanted))];
  return FORM.exec(fromBytes(text))?.[0].split('&').filter(isWanted).map(formField) ?? [];
}

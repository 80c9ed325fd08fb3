/**
 * The characters that editors, chats and web pages substitute for ASCII ones, each with its name and its
 * replacement.
 */
const LOOK_ALIKES: readonly (readonly [characters: string, name: string, plain: string])[] = [
  ['\u00a0\u2007\u202f', 'a no-break space', 'a space'],
  ['\u2000\u2001\u2002\u2003\u2004\u2005\u2006\u2008\u2009\u200a\u3000', 'an unusual space', 'a space'],
  ['\u200b\u200c\u200d\u2060\ufeff', 'an invisible character', 'nothing'],
  ['\u201c\u201d\u201e\u201f\u00ab\u00bb\uff02', 'a typographic quotation mark', '"'],
  ['\u2018\u2019\u201a\u201b\uff07', 'a typographic quotation mark', "'"],
  ['\u2010\u2011\u2012\u2013\u2014\u2212', 'a dash that is not a hyphen', '-'],
  ['\ufffd', 'a byte that is not UTF-8', 'the file in UTF-8'],
  ['\uff1a', 'a wide colon', ':'],
  ['\uff0c', 'a wide comma', ','],
];

/** A Unicode character that looks like an ASCII character. */
export interface LookAlike {
  /** The character's offset in the text. */
  readonly offset: number;
  /** The character's name and code point, such as `a no-break space (U+00A0)`. */
  readonly name: string;
  /** The text to write instead. */
  readonly plain: string;
}

/**
 * Returns the first character of a text that only looks like an ASCII character, or null if there is none.
 */
export function lookAlikeIn(text: string): LookAlike | null {
  for (let offset = 0; offset < text.length; offset += 1) {
    const code = text.charCodeAt(offset);
    if (code < 0xa0) continue;
    const found = LOOK_ALIKES.find(([characters]) => characters.includes(text.charAt(offset)));
    if (found === undefined) continue;
    const [, name, plain] = found;
    return { offset, name: `${name} (U+${code.toString(16).toUpperCase().padStart(4, '0')})`, plain };
  }
  return null;
}

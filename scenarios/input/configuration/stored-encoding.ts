/** How the bytes of a text file begin: with a byte order mark, as UTF-16 without one, or as anything else. */
export function encodingOf([first, second, third]: Uint8Array):
  | 'marked UTF-8'
  | 'marked UTF-16'
  | 'UTF-16'
  | 'plain' {
  if (first === 0xef && second === 0xbb && third === 0xbf) return 'marked UTF-8';
  if ((first === 0xff && second === 0xfe) || (first === 0xfe && second === 0xff)) return 'marked UTF-16';
  return (first === 0) === (second === 0) ? 'plain' : 'UTF-16';
}

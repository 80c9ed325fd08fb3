const QUOTE = '"';
const BACKSLASH = 0x5c;

/** Returns the position of the quote that ends the string literal which begins at `start`, or -1. */
function endOfLiteral(json: string, start: number): number {
  for (let end = json.indexOf(QUOTE, start + 1); end >= 0; end = json.indexOf(QUOTE, end + 1)) {
    let backslashes = 0;
    while (json.charCodeAt(end - 1 - backslashes) === BACKSLASH) backslashes += 1;
    if (backslashes % 2 === 0) return end;
  }
  return -1;
}

/** Changes the strings and keys in JSON or JSON Lines, and keeps all else as it is written, unless `mapRest` changes it. */
export function mapJsonStrings(
  json: string,
  map: (text: string) => string,
  mapRest = (rest: string): string => rest,
): string {
  let mapped = '';
  let copied = 0;
  for (let start = json.indexOf(QUOTE); start >= 0;) {
    const end = endOfLiteral(json, start);
    if (end < 0) break;
    const content = json.slice(start + 1, end);
    const text = content.includes('\\') ? (JSON.parse(`"${content}"`) as string) : content;
    const changed = map(text);
    mapped +=
      mapRest(json.slice(copied, start)) + (changed === text ? `"${content}"` : JSON.stringify(changed));
    copied = end + 1;
    start = json.indexOf(QUOTE, end + 1);
  }
  return mapped + mapRest(json.slice(copied));
}

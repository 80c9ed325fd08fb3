type Groups = Readonly<Record<string, string | undefined>>;

/** Replaces each match of a global pattern, one after the other. `replace` gets the named groups and the whole match. */
export async function replaceAsync(
  text: string,
  pattern: RegExp,
  replace: (groups: Groups, whole: string) => string | Promise<string>,
): Promise<string> {
  let result = '';
  let end = 0;
  for (const { 0: whole, groups = {}, index } of text.matchAll(pattern)) {
    result += text.slice(end, index) + (await replace(groups, whole));
    end = index + whole.length;
  }
  return result + text.slice(end);
}

import { isRecord } from '../../../../sim/primitives/values/is-record.ts';

/**
 * Matches the names of fields that indicate a further page, after separators are removed and letters
 * lower-cased.
 */
const HAS_MORE =
  /^(has(more|next)(page|pages|items|results|data)?|(is)?truncated|more(available|results)?|incompleteresults)$/;
const IS_LAST = /^(is)?last(page)?$/;
const NEXT_PAGE =
  /^(next(page)?(cursor|token|url|uri|link|marker|offset|href|key)?|odatanextlink|(continuation|pagination)token)$/;

/** Matches the names of objects that hold pagination details next to the items. */
const PAGE_DETAILS = /^(meta|metadata|responsemetadata|pagination|paging|pageinfo|page|links|cursors?)$/;

/**
 * Turns a response into the last page of its list. The mock repeats one response, so a client that follows
 * pages would otherwise never stop. A response without an array is returned unchanged.
 */
export function asLastPage(body: unknown): unknown {
  if (!isRecord(body)) return body;
  const isList = (value: object): boolean => Object.values(value).some((field) => Array.isArray(field));
  // HAL has the items one level down.
  return isList(body) || (isRecord(body['_embedded']) && isList(body['_embedded']))
    ? clearNextPage(body)
    : body;
}

/** Removes the `next` link from a `Link` header. Returns undefined if no link remains. */
export function withoutNextLink(header: string): string | undefined {
  const links = header.split(/,\s*(?=<)/).filter((link) => !/;\s*rel="?next\b/.test(link));
  return links.length === 0 ? undefined : links.join(', ');
}

function clearNextPage(page: Readonly<Record<string, unknown>>): Record<string, unknown> {
  const fields = Object.entries(page).map(([name, value]): [string, unknown] => {
    const normalizedName = name.replace(/[^a-z]/gi, '').toLowerCase();
    if (typeof value === 'boolean')
      return [name, IS_LAST.test(normalizedName) || (value && !HAS_MORE.test(normalizedName))];
    if (NEXT_PAGE.test(normalizedName)) return [name, null];
    return [name, PAGE_DETAILS.test(normalizedName) && isRecord(value) ? clearNextPage(value) : value];
  });
  return Object.fromEntries(fields);
}

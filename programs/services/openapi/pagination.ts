import { isRecord } from './example.ts';

/** Fields by which a page says that another one follows, without their separators and case. */
const HAS_MORE =
  /^(has(more|next)(page|pages|items|results|data)?|(is)?truncated|more(available|results)?|incompleteresults)$/;
const IS_LAST = /^(is)?last(page)?$/;
const NEXT_PAGE =
  /^(next(page)?(cursor|token|url|uri|link|marker|offset|href|key)?|odatanextlink|(continuation|pagination)token)$/;

/** Objects beside the items that describe the page. */
const PAGE_DETAILS = /^(meta|metadata|responsemetadata|pagination|paging|pageinfo|page|links|cursors?)$/;

/**
 * Makes a response the last page of its list. A mock repeats one response, so a client that follows pages would never stop.
 * A response without an array is no list, and stays as it is.
 */
export function asLastPage(body: unknown): unknown {
  if (!isRecord(body)) return body;
  const isList = (value: object): boolean => Object.values(value).some((field) => Array.isArray(field));
  // HAL has the items one level down.
  return isList(body) || (isRecord(body['_embedded']) && isList(body['_embedded']))
    ? clearNextPage(body)
    : body;
}

/** A `Link` header without its link to the next page; undefined if no link is left. */
export function withoutNextLink(header: string): string | undefined {
  const links = header.split(/,\s*(?=<)/).filter((link) => !/;\s*rel="?next\b/.test(link));
  return links.length === 0 ? undefined : links.join(', ');
}

function clearNextPage(page: Readonly<Record<string, unknown>>): Record<string, unknown> {
  const fields = Object.entries(page).map(([name, value]): [string, unknown] => {
    const word = name.replace(/[^a-z]/gi, '').toLowerCase();
    if (typeof value === 'boolean') return [name, IS_LAST.test(word) || (value && !HAS_MORE.test(word))];
    if (NEXT_PAGE.test(word)) return [name, null];
    return [name, PAGE_DETAILS.test(word) && isRecord(value) ? clearNextPage(value) : value];
  });
  return Object.fromEntries(fields);
}

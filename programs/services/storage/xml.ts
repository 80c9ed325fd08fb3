import type { ServiceAnswer } from '../routes.ts';

/** Elements by name. A list repeats its element, and undefined leaves it out. */
export interface Elements {
  readonly [name: string]: string | number | boolean | undefined | readonly Elements[];
}

const ENTITIES: Readonly<Record<string, string>> = { amp: '&', lt: '<', gt: '>', quot: '"', apos: "'" };

function serializeElements(elements: Elements): string {
  const all = Object.entries(elements).flatMap(([name, value]) => {
    if (value === undefined) return [];
    const contents =
      typeof value === 'object'
        ? value.map(serializeElements)
        : [String(value).replaceAll('&', '&amp;').replaceAll('<', '&lt;').replaceAll('>', '&gt;')];
    return contents.map((content) => `<${name}>${content}</${name}>`);
  });
  return all.join('');
}

/** An answer with one element. */
export function xmlResponse(name: string, elements: Elements, status = 200): ServiceAnswer {
  const body = `<?xml version="1.0" encoding="UTF-8"?>${serializeElements({ [name]: [elements] })}`;
  return { status, headers: { 'content-type': 'application/xml' }, body };
}

/** An error, as clients of S3 read it. */
export function xmlError(status: number, code: string, message: string): ServiceAnswer {
  return xmlResponse('Error', { Code: code, Message: message }, status);
}

/** The texts of all elements with this name. */
export function textsOf(xml: string, name: string): readonly string[] {
  return [...xml.matchAll(new RegExp(`<${name}>([^<]*)</${name}>`, 'g'))].map(([, text = '']) =>
    text.replace(/&(#?)(\w+);/g, (whole, isCode: string, entity: string) =>
      isCode === '' ? (ENTITIES[entity] ?? whole) : String.fromCodePoint(Number(`0${entity}`) || 0),
    ),
  );
}

import type { ServiceAnswer } from '../routes.ts';

/** XML elements by name. An array repeats its element, and undefined omits it. */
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

/** Returns an XML response with the given root element. */
export function xmlResponse(name: string, elements: Elements, status = 200): ServiceAnswer {
  const body = `<?xml version="1.0" encoding="UTF-8"?>${serializeElements({ [name]: [elements] })}`;
  return { status, headers: { 'content-type': 'application/xml' }, body };
}

/** Returns an error response in S3's XML format. */
export function xmlError(status: number, code: string, message: string): ServiceAnswer {
  return xmlResponse('Error', { Code: code, Message: message }, status);
}

/** Returns the text content of all elements with the given name. */
export function textsOf(xml: string, name: string): readonly string[] {
  return [...xml.matchAll(new RegExp(`<${name}>([^<]*)</${name}>`, 'g'))].map(([, text = '']) =>
    text.replace(/&(#?)(\w+);/g, (whole, isCode: string, entity: string) =>
      isCode === '' ? (ENTITIES[entity] ?? whole) : String.fromCodePoint(Number(`0${entity}`) || 0),
    ),
  );
}

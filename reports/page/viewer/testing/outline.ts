import { Element } from 'happy-dom';
import type { Node } from 'happy-dom';

const MAX_LINE = 150;

/** Rounds the fractions in a text to one decimal. */
export function rounded(text: string): string {
  return text.replace(/-?\d+\.\d+(e-\d+)?/g, (number) => String(Math.round(Number(number) * 10) / 10));
}

/** Formats a DOM tree for golden files, as `tag.class[attribute=value](content)`. Long content is indented instead. */
export function outline(node: Node): string {
  if (!(node instanceof Element)) return node.textContent;
  const attributes = [...node.attributes]
    .filter(({ name }) => name !== 'class' && name !== 'type')
    .map(({ name, value }) => `[${name}=${name === 'title' ? value : rounded(value ?? '')}]`);
  const head = [node.localName, ...node.classList].join('.') + attributes.join('');
  const parts: string[] = [];
  for (const child of node.childNodes) {
    const continuesText = !(child instanceof Element) && !(child.previousSibling instanceof Element);
    parts.push((continuesText ? (parts.pop() ?? '') : '') + outline(child));
  }
  const content = parts.map((part) => part.trim()).filter((part) => part !== '');
  const line = content.length === 0 ? head : `${head}(${content.join(' ')})`;
  return line.length <= MAX_LINE ? line : [head, ...content].join('\n').replaceAll('\n', '\n  ');
}

import { readFileSync, writeFileSync } from 'node:fs';

export function next(): number {
  const count = Number(readFileSync('count', 'utf8')) + 1;
  writeFileSync('count', String(count));
  return count;
}

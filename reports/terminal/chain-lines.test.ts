import { expect, it } from 'vitest';
import type { ChainStep } from '../failure/chain-steps.ts';
import { chainLines } from './chain-lines.ts';
import { plainPaint } from './paint.ts';

/** A chain of nine steps, of which some are changed. */
function chainWith(changes: Readonly<Record<number, Partial<ChainStep>>>): ChainStep[] {
  return Array.from({ length: 9 }, (_, n) => ({
    n,
    at: n,
    node: 'db',
    words: `event ${n}`,
    rank: 9,
    ...changes[n],
  }));
}

const shown = (chain: readonly ChainStep[], maxLines: number): string[] | null =>
  chainLines(chain, { ...plainPaint, yellow: (name) => `<${name}>` }, maxLines)
    .join('\n')
    .match(/<.*>|event \d|\d more/g);

it('shortens a long phrase after a whole word, and keeps the phrase that follows it', () => {
  const words = `receives select count(*) from loans where ${'member = 1 and '.repeat(30)}true; reads 1 row`;
  const lines = chainLines([{ n: 0, at: 0, node: 'db', words }], plainPaint, 3);
  expect(lines.join('').replace(/\s+/g, ' ')).toMatch(/where member = 1 and member = 1 and …; reads 1 row$/);
});

it('omits whole phrases from the middle of a step that has too many', () => {
  const words = Array.from({ length: 40 }, (_, file) => `writes file${file}`).join('; ');
  const lines = chainLines([{ n: 0, at: 0, node: 'db', words }], plainPaint, 5);
  expect(lines.join('').replace(/\s+/g, ' ')).toMatch(
    /db writes file0; …(?:; writes file\d+)+; writes file39$/,
  );
});

it('highlights a fault, and omits the earliest other steps before it', () => {
  expect(shown(chainWith({ 0: { node: null, rank: 0 } }), 4)).toEqual([
    '<fault>',
    'event 0',
    '6 more',
    'event 7',
    'event 8',
  ]);
});

it('omits the steps with the highest rank first', () => {
  const chain = chainWith({ 1: { rank: 0 }, 3: { rank: 1 } });
  expect(shown(chain, 4)).toEqual(['6 more', 'event 1', 'event 3', 'event 8']);
  expect(shown(chain, 3)).toEqual(['7 more', 'event 1', 'event 8']);
});

it('keeps the step that ran the most relevant source line', () => {
  const code = [{ at: 2, node: 'db', file: 'a.ts', line: 1, action: 'saves' }];
  expect(shown(chainWith({ 5: { rank: 1 }, 8: { code } }), 6)).toEqual(['7 more', 'event 2', 'event 8']);
});

it('never omits an item of the plan', () => {
  expect(shown(chainWith({ 4: { planned: 'event 4' } }), 1)).toEqual(['7 more', 'event 4', 'event 8']);
});

it("keeps a statement's source line when it drops other details", () => {
  const words = `receives select stock from items (shop.ts:11) from shop (${'an aside '.repeat(8)})`;
  const chain = Array.from({ length: 4 }, (_, n) => ({ n, at: n, node: 'db', words }));

  const [first] = chainLines(chain, plainPaint, 7);

  expect(first).toMatch(/items \(shop\.ts:11\) from shop$/);
});

it('keeps a loss of data in a step that it shortens, and omits other steps first', () => {
  const loss = 'loses unsynced changes to /term (possible on ext4)';
  const writes = Array.from({ length: 9 }, (_, part) => `writes a long text to the file /part${part}`);
  const start = { n: 0, at: 0, node: 'a', rank: 9, loss, words: ['starts', loss, ...writes].join('; ') };
  const others = Array.from({ length: 9 }, (_, n) => ({ n, at: n, node: 'a', rank: n, words: 'steps' }));

  const lines = chainLines([start, ...others], plainPaint, 8);

  expect(lines.join(' ').replace(/\s+/g, ' ')).toContain(`starts; ${loss}; …`);
});

it('cuts no statement with a source line, however little room there is', () => {
  const statement =
    "with entry as (…) update accounts set balance = 205 where id = 'bob' (wallet.js:35, via db.js:36)";
  const words = `receives ${statement} from api; changes ${'a'.repeat(40)} ${'accounts '.repeat(30)}`;
  const chain = [0, 1].map((n) => ({ n, at: n, node: 'db', words: n === 0 ? words : 'ends' }));

  expect(chainLines(chain, plainPaint, 6).join(' ').replace(/\s+/g, ' ')).toContain(statement);
});

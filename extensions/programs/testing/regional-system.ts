import { SECOND, always, defineSystem, program } from 'lockstep';

const price = new Intl.NumberFormat();
const opening = new Date(2026, 2, 29, 2, 30);
const drawn: string[] = [];

/** A system in which every part would read the real machine's language and time zone, if it could. */
export default defineSystem({
  nodes: {
    shop: program('./use-region.mjs', {
      state: ({ found }: { found: object }) => ({ found, at: opening.getHours() }),
    }),
  },
  duration: 2 * SECOND,
  recovery: SECOND,
  generate() {
    drawn.push((1234.5).toLocaleString());
    return {};
  },
  properties: [
    always('nothing is said', (world) => {
      const texts = [
        price.format(0.5),
        String(opening),
        Date.parse('2026-01-01T12:00'),
        drawn[0],
        'z'.localeCompare('ä'),
      ];
      return world.state('shop') === undefined ? null : { seen: texts.join(' ') };
    }),
  ],
});

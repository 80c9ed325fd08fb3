/** The signatures of the three bugs of {@link moduleWith}. */
export const LOSES = 'data-is-right | all | any# loses <data>';
/** See {@link LOSES}. */
export const THROWS = 'no-crash | all | order any# is unknown | in lookUp';
/** See {@link LOSES}. */
export const WAITS = 'nobody-waits | ann | false (return {…} instead to show what was seen)';

/** Returns the module of a system with this option `accept`. Seeds that are divisible by 2 lose data, by 3 then wait, and by 5 then throw. Each seed chooses the node. */
export function moduleWith(accept: readonly object[]): string {
  return `import { always, defineSystem } from 'lockstep';
    function lookUp(order) { throw new Error(\`order \${order} is unknown\`); }
    const member = { timers: [], start: () => 'works', step: (_, { body }) => (body.startsWith('order') ? lookUp(body) : body) };
    const names = ['ann', 'bob', 'cat'];
    const system = defineSystem({
    responses: 'none',
      nodes: Object.fromEntries(names.map((name) => [name, member])),
      faults: 'none',
      duration: '1s',
      properties: [
        always('data is right', (world) => {
          const node = names.find((name) => world.state(name) === 'loses');
          return node === undefined || { seen: \`\${node} loses <data>\` };
        }),
        always('nobody waits', (world) => names.every((name) => world.state(name) !== 'waits')),
      ],
      accept: ${JSON.stringify(accept)},
    });
    function generate(seed, ...others) {
      const node = names[Math.floor(seed / 4) % 3];
      const bodies = [seed % 2 === 0 && 'loses', seed % 3 === 0 && 'waits', seed % 5 === 0 && \`order-\${node}\`, 'works'];
      const requests = bodies.filter(Boolean).map((body, at) => ({ at: 1000 * (at + 1), node, body }));
      return { ...system.generate(seed, ...others), plan: { faults: [], requests } };
    }
    export default { ...system, generate };`;
}

/**
 * Markup, the end of a script element, and a line separator that older JavaScript did not allow in strings.
 */
const HOSTILE = `</script><img src=x onerror="document.title='run'">\u2028`;

/** A system whose names and values are markup; its property is violated by the second message. */
export const MARKUP_SYSTEM = `
import { always, defineSystem } from 'lockstep';
const markup = ${JSON.stringify(HOSTILE)};
const member = {
  timers: [],
  start: () => ({ heard: [] }),
  step(state, input, now, out) {
    if (input.kind === 'request') out.send(1, markup + input.body);
    return input.kind === 'receive' ? { heard: [...state.heard, input.message] } : state;
  },
};
export default defineSystem({
  nodes: { [markup]: member, ['long'.repeat(60)]: member },
  requests: { [markup]: ['one', 'two', 'three'] },
  faults: [],
  properties: [
    always('nobody hears twice', (world) =>
      (world.state('long'.repeat(60))?.heard.length ?? 0) < 2 || { seen: markup }),
  ],
});
`;

/** A short scenario of the cluster. */
export const FAULTS = `
name: faults
summary: an isolation and a crash
system: controllers
cluster: { nodes: 3 }
duration: 20s
faults:
  - { at: 4s, isolate: ctrl1, for: 3s }
  - { at: 9s, crash: ctrl2, for: 2s }
`;

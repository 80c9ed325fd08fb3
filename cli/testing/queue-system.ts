/**
 * The module of a user's system with settings and measures. Its node serves a job every `delay` plus up to 100 ms, and
 * `waitMs` measures that. It has a bug if `workers` is 9.
 */
export const QUEUE_SYSTEM = `
import { SECOND, always, defineSystem } from 'lockstep';
export default defineSystem({
  settings: {
    delay: { kind: 'duration', default: SECOND, summary: 'The time of a job.' },
    workers: { kind: 'count', from: 1, to: 9, default: 1, summary: 'They share the work.' },
    label: { kind: 'text', default: 'queue', summary: 'A name.' },
  },
  duration: 10 * SECOND,
  faults: [],
  nodes: ({ delay, workers }) => {
    const next = (out) => out.setTimer(0, Math.round(delay / workers), Math.round(delay / workers) + 100_000);
    return {
      queue: {
        timers: ['job'],
        start: (_self, _disk, _incarnation, _now, out) => (next(out), { workers }),
        step: (state, _input, _now, out) => (next(out), state),
      },
    };
  },
  properties: [
    always('few workers', (world) => world.state('queue')?.workers !== 9),
    {
      name: 'waits',
      properties: [{ id: 'timed', sentence: 'Jobs are timed.', requirements: [], kind: 'always' }],
      monitor(view, report) {
        let last = 0;
        return {
          onTimer() {
            report.exercise('timed');
            report.measure('waitMs', Math.round((view.now - last) / 1000));
            report.share('quick', view.now - last < 1.5 * SECOND ? 1 : 0, 1);
            last = view.now;
          },
        };
      },
    },
  ],
});
`;

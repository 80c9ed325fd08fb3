import { expect, it } from 'vitest';
import { inProgram, logsOfCode } from '../testing/in-program.ts';
import { performance } from '../timers/date.ts';
import { BOOT_MS, eventLoopUtilization, monitorEventLoopDelay, nodeTiming } from './event-loop-load.ts';

const near = (value: number): unknown => expect.closeTo(value, 6);

it('splits the time since the start into idle and busy time', () =>
  inProgram(async ({ kernel }) => {
    kernel.spend(5000);
    const before = eventLoopUtilization();
    await new Promise<void>((done) => kernel.after(30_000, done));
    kernel.spend(10_000);
    const after = eventLoopUtilization();
    const difference = { idle: near(30), active: near(10), utilization: near(0.25) };
    expect(eventLoopUtilization(before)).toEqual(difference);
    expect(eventLoopUtilization(after, before)).toEqual(difference);
    expect(after.active).toEqual(near(15));
    expect(nodeTiming).toMatchObject({
      loopStart: BOOT_MS,
      loopExit: -1,
      duration: near(BOOT_MS + after.idle + 15),
    });
    expect(performance.timeOrigin + performance.now()).toBeCloseTo(kernel.milliseconds, 2);
  }));

it('reports no load before the event loop starts, and the end of the loop at exit', async () => {
  const logs = await logsOfCode(`
    Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 7);
    console.log(performance.now(), performance.nodeTiming.loopStart, performance.eventLoopUtilization());
    process.on('exit', () => console.log(performance.nodeTiming.loopExit === performance.now()));`);
  expect(logs).toEqual([`${BOOT_MS + 7} -1 { idle: 0, active: 0, utilization: 0 }`, 'true']);
});

it('samples the event loop delay once per interval while it is enabled', () =>
  inProgram(({ kernel }) => {
    const histogram = monitorEventLoopDelay({ resolution: 4 });
    const results = ['disable', 'enable', 'enable', 'disable', 'enable'].map((method) => {
      const hasChanged = (Reflect.get(histogram, method) as () => boolean)();
      kernel.spend(10_000);
      return [hasChanged, histogram.count];
    });
    expect(results).toEqual([
      [false, 0],
      [true, 2],
      [false, 5],
      [true, 5],
      [true, 7],
    ]);
    expect(histogram.mean / 1e6).toBeCloseTo(4);
  }));

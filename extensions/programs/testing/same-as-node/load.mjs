// The metrics that `performance` reports about the process itself.
import { createHistogram, monitorEventLoopDelay, performance } from 'node:perf_hooks';

const { nodeTiming, eventLoopUtilization } = performance;
console.log(nodeTiming.loopExit);
console.log(performance.now() >= nodeTiming.bootstrapComplete, nodeTiming.name, nodeTiming.startTime);
const delay = monitorEventLoopDelay({ resolution: 10 });
console.log(delay.enable(), delay.enable(), delay.count);
const histogram = createHistogram();
performance.timerify(() => 1, { histogram })();
setTimeout(() => {
  const before = eventLoopUtilization();
  const until = Date.now() + 30;
  while (Date.now() < until);
  const since = eventLoopUtilization(before);
  console.log(before.idle > 0, since.active >= 29, since.utilization > 0.9, nodeTiming.loopStart > 0);
  console.log(
    delay.count > 0,
    delay.min >= 9e6,
    delay.percentile(50) >= 9e6,
    delay.disable(),
    delay.disable(),
  );
  console.log(histogram.count, histogram.min > 0);
}, 100);
process.on('exit', () => console.log(nodeTiming.loopExit > 0));

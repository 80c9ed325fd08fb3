import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { inRepository } from '../testing/repository.ts';
import { PrometheusMonitor } from './prometheus-monitor.ts';

it('exports exactly the metrics that the manual lists', async () => {
  const namesIn = (text: string, name: RegExp) => new Set(text.match(name));
  const { text } = await new PrometheusMonitor().report();
  const page = readFileSync(inRepository('docs/real-machines/operations.md'), 'utf8');
  expect(namesIn(page, /lockstep_\w+/g)).toEqual(namesIn(text, /(?<=^# TYPE )lockstep_\w+/gm));
});

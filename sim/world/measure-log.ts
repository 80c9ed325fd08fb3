import { shareOf } from '../checks/property/measure.ts';
import type { Measure, MeasuredSoFar, Observation, Peak } from '../checks/property/measure.ts';
import { summarise } from '../checks/property/summary.ts';

/** The observations of one measure. */
interface Series {
  readonly values: number[];
  lowest: Observation;
  highest: Observation;
  open?: Observation;
}

/** Collects the measures that the monitors of a run record. */
export class MeasureLog {
  private readonly series = new Map<string, Series>();
  private readonly shares = new Map<string, { right: number; n: number }>();
  private readonly listeners = new Map<string, (observation: Observation) => void>();

  /** See {@link Reporter.measure}. */
  observe(name: string, observation: Observation): void {
    const { value } = observation;
    const series = this.series.get(name) ?? { values: [], lowest: observation, highest: observation };
    this.series.set(name, series);
    series.values.push(value);
    if (observation.isOpen) series.open = observation;
    if (value < series.lowest.value) series.lowest = observation;
    if (value > series.highest.value) series.highest = observation;
    this.listeners.get(name)?.(observation);
  }

  /** See {@link Reporter.onMeasure}. */
  listen(name: string, listener: (observation: Observation) => void): void {
    const earlier = this.listeners.get(name);
    this.listeners.set(name, (observation) => {
      earlier?.(observation);
      listener(observation);
    });
  }

  /** See {@link Reporter.share}. */
  count(name: string, right: number, n: number): void {
    const counted = this.shares.get(name);
    if (counted === undefined) this.shares.set(name, { right, n });
    else {
      counted.right += right;
      counted.n += n;
    }
  }

  /** The individual observations of each measure, by name. Of a share, only the counts are kept. */
  get observed(): ReadonlyMap<string, readonly number[]> {
    return new Map([...this.series].map(([name, { values }]) => [name, values]));
  }

  /** The highest observation of each measure. */
  get peaks(): readonly Peak[] {
    return [...this.series].map(([measure, { highest }]) => ({ measure, ...highest }));
  }

  /** See {@link Reporter.measured}. */
  soFar(name: string): MeasuredSoFar | null {
    const counted = this.shares.get(name);
    const series = counted === undefined ? this.series.get(name) : undefined;
    const measure =
      counted === undefined ? summarise(series?.values ?? []) : shareOf(counted.right, counted.n);
    return (
      measure && {
        measure,
        ...(series && { lowest: series.lowest, highest: series.highest }),
        ...(series?.open && { open: series.open }),
      }
    );
  }

  /** Returns the summary of each measure, sorted by name. */
  summaries(): Record<string, Measure> {
    const measures: Record<string, Measure> = {};
    for (const name of [...this.series.keys(), ...this.shares.keys()].sort()) {
      const measured = this.soFar(name);
      if (measured !== null) measures[name] = measured.measure;
    }
    return measures;
  }
}

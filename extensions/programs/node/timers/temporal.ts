import { program } from '../../runtime/current.ts';
import { START_OF_RUN } from '../../../../sim/format/text/run-times.ts';

interface ZonedDateTime {
  toPlainDate(): object;
  toPlainDateTime(): object;
  toPlainTime(): object;
}

interface Instant {
  toZonedDateTimeISO(zone: unknown): ZonedDateTime;
}

/** The part of `Temporal` that its simulation uses. */
interface Temporal {
  readonly Instant: new (nanoseconds: bigint) => Instant;
  readonly Now: object;
}

/** Copies an object with other values for some of its properties. */
function withValues(real: object, values: Readonly<Record<string, unknown>>): object {
  const properties: PropertyDescriptorMap = Object.getOwnPropertyDescriptors(real);
  for (const [name, value] of Object.entries(values)) properties[name] = { ...properties[name], value };
  return Object.defineProperties({}, properties);
}

/** Creates a `Temporal` whose `Now` has the clock and time zone of the program's machine; undefined if Node was built without it. */
export function simulatedTemporal(): object | undefined {
  const real = Reflect.get(globalThis, 'Temporal') as Temporal | undefined;
  if (real === undefined) return undefined;
  const instant = (): Instant =>
    new real.Instant(BigInt(START_OF_RUN * 1000 + Math.floor(program().kernel.read())) * 1000n);
  const timeZoneId = (): string => program().locale.zone.name;
  const zonedDateTimeISO = (zone: unknown = timeZoneId()): ZonedDateTime =>
    instant().toZonedDateTimeISO(zone);
  const Now = withValues(real.Now, {
    instant,
    timeZoneId,
    zonedDateTimeISO,
    plainDateISO: (zone?: unknown) => zonedDateTimeISO(zone).toPlainDate(),
    plainDateTimeISO: (zone?: unknown) => zonedDateTimeISO(zone).toPlainDateTime(),
    plainTimeISO: (zone?: unknown) => zonedDateTimeISO(zone).toPlainTime(),
  });
  return withValues(real, { Now });
}

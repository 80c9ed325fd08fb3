// Collects what a program sees of its language and time zone. Real Node and the simulation must agree.
const zoneless = [
  '2026-01-01T12:00',
  '2026-03-29T02:30:15.250',
  '2026-10-25 02:30',
  '2026-10-25 02:30:00.000',
  'Jan 1, 2026 12:00 PM',
  '1/2/2026',
  'Jul-04-2026',
  '2026-7-4',
  'Sun Oct 25 2026 02:30:00 (somewhere)',
];
const zoned = [
  '2026-01-01',
  '2026-07',
  '2026',
  '2026-01-01T12:00Z',
  '2026-01-01T12:00:00+05:30',
  '2026-01-01 12:00 -0330',
  'Thu, 01 Jan 2026 12:00:00 GMT',
  'Jan 1 2026 12:00 EST',
  'Sun Oct 25 2026 02:30:00 GMT+0100 (CET)',
  'never',
];
// Times near daylight saving changes, and in the distant past and future.
const starts = [
  -8.63e15,
  -4e12,
  -2e12,
  -1e11,
  0,
  8.63e15,
  1_774_746_000_000,
  1_792_890_000_000,
  1e12,
  Number.NaN,
];
const dates = starts.flatMap((start) =>
  [0, 1_800_000, 3_600_000, 5_400_000].map((more) => new Date(start + more)),
);

const FIELDS = [
  'Date',
  'Day',
  'FullYear',
  'Hours',
  'Milliseconds',
  'Minutes',
  'Month',
  'Seconds',
  'TimezoneOffset',
  'Year',
];
const fieldsOf = (date) => FIELDS.map((field) => date[`get${field}`]());
const changed = (change) => {
  const date = new Date(Date.UTC(2026, 2, 29, 0, 30));
  return [change(date), date.getTime(), ...fieldsOf(date)];
};
class Later extends Date {
  get tomorrow() {
    return this.getDate() + 1;
  }
}
const noon = new Date(Date.UTC(2026, 6, 4, 12, 34, 56));
const { format } = new Intl.NumberFormat();

export const found = {
  parsed: [...zoneless, ...zoned].map((text) => [text, Date.parse(text), new Date(text).getTime()]),
  fields: dates.map(fieldsOf),
  texts: dates.slice(-16).map((date) => [String(date), date.toDateString(), date.toTimeString(), `${date}`]),
  localTexts: [noon, dates.at(-1)].map((date) => [
    date.toLocaleString(),
    date.toLocaleDateString(),
    date.toLocaleTimeString(),
    date.toLocaleString(undefined, { month: 'long', timeZoneName: 'short' }),
    date.toLocaleString('fr', { weekday: 'long', hour: 'numeric' }),
    date.toLocaleString([], { timeZone: 'Asia/Tokyo' }),
    date.toLocaleString('tlh', { timeZone: undefined }),
  ]),
  made: [
    new Date(2026, 2, 29, 2, 30),
    new Date(2026, 9, 25, 2, 30),
    new Date(99, 0),
    new Date(2026, 12, 0, 25),
    new Date('x', 1),
    new Later(2026, 0, 31),
    new Date(noon),
  ].map((date) => date.getTime()),
  tomorrow: new Later(2026, 0, 31, 5).tomorrow,
  changed: [
    changed((date) => date.setHours(2, 30)),
    changed((date) => date.setMonth(9, 25)),
    changed((date) => date.setDate(0)),
    changed((date) => date.setMinutes(150)),
    changed((date) => date.setFullYear(1999, 1)),
    changed((date) => date.setTime(Number.NaN) || date.setFullYear(2020)),
  ],
  numbers: [
    (1234.5).toLocaleString(),
    1234567n.toLocaleString(),
    (0.5).toLocaleString(undefined, { style: 'percent' }),
  ],
  lists: [[1234.5, noon, 7n].toLocaleString(), new Float64Array([1234.5]).toLocaleString()],
  formats: [
    format(1234.5),
    Intl.NumberFormat().format(1234.5),
    new Intl.NumberFormat('tlh').format(1234.5),
    new Intl.NumberFormat(['tlh', 'fr-CA']).format(1234.5),
    new Intl.DateTimeFormat().format(noon),
    new Intl.DateTimeFormat(undefined, { dateStyle: 'full', timeStyle: 'long' }).formatToParts(noon),
    new Intl.DateTimeFormat().formatRange(noon, new Date(noon.getTime() + 1e9)),
    new Intl.ListFormat().format(['a', 'b', 'c']),
    new Intl.RelativeTimeFormat(undefined, { numeric: 'auto' }).format(-1, 'day'),
    new Intl.PluralRules().select(1),
    [...new Intl.Segmenter().segment('a b')].length,
    new Intl.DisplayNames([], { type: 'region' }).of('DE'),
  ],
  resolved: ['DateTimeFormat', 'ListFormat', 'NumberFormat', 'RelativeTimeFormat', 'Segmenter'].map((name) =>
    new Intl[name]().resolvedOptions(),
  ),
  sorted: [
    ['z', 'ä', 'a', 'Z', 'ı', 'i', 'ö', 'o'].sort((a, b) => a.localeCompare(b)),
    ['z', 'ä', 'a', 'Z', 'ı', 'i', 'ö', 'o'].sort(new Intl.Collator().compare),
    ['z', 'ä', 'a'].sort((a, b) => a.localeCompare(b, 'sv')),
    ['a10', 'a9'].sort((a, b) => a.localeCompare(b, undefined, { numeric: true })),
  ],
  cases: [
    'title'.toLocaleUpperCase(),
    'TITLE'.toLocaleLowerCase(),
    'title'.toLocaleUpperCase('tr'),
    'i'.toLocaleUpperCase([]),
  ],
  later: [
    navigator.language,
    globalThis.Temporal?.Instant.fromEpochMilliseconds(noon.getTime()).toLocaleString(),
    globalThis.Temporal?.PlainDate.from('2026-07-04').toLocaleString(),
    globalThis.Temporal?.ZonedDateTime.from('2026-07-04T12:00[Asia/Tokyo]').toLocaleString(),
  ],
  kinds: [
    new Date().constructor === Date,
    new Date() instanceof Date,
    new Intl.Collator() instanceof Intl.Collator,
  ],
};
if (process.argv.includes('--print')) process.stdout.write(JSON.stringify(found));

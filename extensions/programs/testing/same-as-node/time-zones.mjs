// Dates follow `TZ` when a program changes it, also around daylight saving changes and in historical times.
const TEXTS = [
  '2026',
  '2026-03',
  '2026-03-29',
  '+002026-03-29',
  '2026-03T02:30',
  '+002026-03-29T02:30',
  'March 29 2026',
  '29 October 2026 1:00 (UTC)',
  'March 29 2026 1:00 UT',
  'March 29 2026 1:00 EST',
  'March 29 2026 1:00:00 +0300',
  'zone March 29 2026',
  'quiz March 29 2026',
  '2026-03-29 02:30',
  '2026-03-29T01:59',
  '2026-03-29T02:30',
  '2026-03-29T03:00',
  '2026-10-25T02:30',
  '2026-10-25T03:00',
  '2026-03-08T02:30',
  '2026-03-08T03:00',
  '2026-11-01T01:30',
  '2026-11-01T02:00',
  '2026-03-29T02:30Z',
  '2026-03-29T02:30-01:00',
  '1880-01-01T00:00',
  'no date',
];
for (const zone of ['Europe/Berlin', 'America/St_Johns', 'Europe/London', 'No/Where', '']) {
  process.env.TZ = zone;
  for (const text of [...TEXTS, 8.64e15 - 1e8]) {
    const date = new Date(text);
    console.log(
      zone,
      text,
      date.getTime(),
      Math.trunc(date.getTimezoneOffset()),
      date.getYear(),
      date.toDateString(),
      date.setHours(2),
    );
  }
}

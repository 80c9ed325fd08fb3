import { createServer } from 'node:http';
import { deepEqual } from 'node:assert/strict';
import dayjs from 'dayjs';
import timezone from 'dayjs/plugin/timezone.js';
import utc from 'dayjs/plugin/utc.js';
import { DateTime } from 'luxon';
import moment from 'moment';
import { exchange, outcome } from './exchange.mjs';

export { outcome };

dayjs.extend(utc);
dayjs.extend(timezone);

await exchange({
  serve() {
    createServer((_request, response) => {
      // Every simulated run begins on 1 January 2026.
      const due = {
        dayjs: dayjs().add(1, 'month').tz('Europe/Berlin').format('YYYY-MM-DD Z'),
        luxon: DateTime.now().plus({ months: 1 }).setZone('Europe/Berlin').toFormat('yyyy-MM-dd ZZ'),
        moment: moment().add(1, 'month').utcOffset(60).format('YYYY-MM-DD Z'),
        words: [dayjs('2026-03-29').format('dddd'), DateTime.fromISO('2026-03-29').weekdayLong],
        between: moment('2026-03-29').diff(moment('2026-03-01'), 'days'),
      };
      response.end(JSON.stringify(due));
    }).listen(80);
  },
  async runClient() {
    deepEqual(await (await fetch('http://server')).json(), {
      dayjs: '2026-02-01 +01:00',
      luxon: '2026-02-01 +01:00',
      moment: '2026-02-01 +01:00',
      words: ['Sunday', 'Sunday'],
      between: 28,
    });
  },
});

import { MILLISECOND, SECOND } from '../../../../sim/index.ts';
import type { Micros } from '../../../../sim/index.ts';
import { shorten } from '../../runtime/labels/short-text.ts';
import type { ServerExpiry } from '../../runtime/running-program.ts';

/** A year. Much longer times would not be exact in microseconds. */
const MAX_TTL_MS = 365 * 24 * 3600 * 1000;

/** Returns the keys of all databases that have a time to live, as a JSON object of milliseconds by name. */
const SCRIPT = `
local found, database = {}, 0
while redis.pcall('SELECT', database).ok do
  for _, key in ipairs(redis.call('KEYS', '*')) do
    local left = redis.call('PTTL', key)
    if left > (found[key] or 0) then found[key] = left end
  end
  database = database + 1
end
return cjson.encode(found)`;

/**
 * The expiring keys of a server, for monitors. A monitor cannot wait for the real server, so it gets the last list,
 * and the server's next round reads a new one. Rounds are frequent while any key expires.
 */
export class KeyExpiries {
  private known: readonly ServerExpiry[] | null = null;
  private isWanted = false;

  /** `now` is the time of the server's last round. */
  list(now: Micros): readonly ServerExpiry[] {
    this.isWanted = true;
    return this.known ?? [{ kind: 'timeout', label: 'an expiry', due: now + SECOND }];
  }

  async refreshIfWanted(now: Micros, evaluate: (script: string) => Promise<string>): Promise<void> {
    if (!this.isWanted) return;
    this.isWanted = false;
    // A program may have forbidden scripts. The keys then stay unknown.
    const reply = await evaluate(SCRIPT).catch(() => null);
    if (reply?.startsWith('{') !== true) return;
    this.known = Object.entries(JSON.parse(reply) as Record<string, number>)
      .sort(([a], [b]) => (a < b ? -1 : 1))
      .map(([key, left]) => ({
        kind: 'key',
        label: `the key ${shorten(JSON.stringify(key))}`,
        due: now + Math.min(left, MAX_TTL_MS) * MILLISECOND,
      }));
  }
}

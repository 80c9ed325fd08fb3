import { expect, it } from 'vitest';
import { OnReadBuffer } from './onread-buffer.ts';
import type { Socket } from './socket.ts';

it.each([
  [[], ['end read', '']],
  [
    ['a', 'bc'],
    ['ab c end read', ''],
  ],
  [['a!b'], ['a!', 'b end read']],
  [['a!'], ['a!', 'end read']],
])(
  'delivers %j and the end after a pause, and pauses again if the callback returns false',
  async (chunks, rounds) => {
    const events: string[] = [];
    const reader = new OnReadBuffer({ _read: (): void => void events.push('read') } as Socket, {
      buffer: Buffer.alloc(2),
      callback(size, buffer) {
        const text = String(buffer.subarray(0, size));
        events.push(text);
        return !text.includes('!');
      },
    });
    reader.pause();
    for (const chunk of chunks) expect(reader.deliver(Buffer.from(chunk))).toBe(false);
    reader.end(() => events.push('end'));
    expect(events).toEqual([]);
    for (const expected of rounds) {
      reader.resume();
      await new Promise((resolve) => process.nextTick(resolve));
      expect(events.splice(0).join(' ')).toBe(expected);
    }
  },
);

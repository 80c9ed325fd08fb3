import { describe, expect, it } from 'vitest';
import type { ClientWait } from '../../index.ts';
import { manualWorld } from '../../testing/manual-world.ts';
import { ANY_CLIENT, ClientWaits, joined, outagesIn, waitedIn } from './client-waits.ts';

const [ANN, BOB] = [0, 1];
const PROGRAMS = { ...ANY_CLIENT, operationIn: (note: unknown) => note as never };
const asked = (client: number, from: number, until: number, isServed = until < Infinity): ClientWait => {
  return { client, what: '', from, after: 0, until, isServed };
};

describe('outages', () => {
  const outages = (waits: readonly ClientWait[], end = 100): unknown =>
    outagesIn(waits, end).map(({ from, until }) => [from, until]);

  it('last from the first waiting request to the next response', () => {
    expect(outages([asked(ANN, 10, 11), asked(ANN, 20, 60), asked(BOB, 30, 60)])).toEqual([
      [10, 11],
      [20, 60],
    ]);
  });

  it('are ended by every successful response', () => {
    expect(outages([asked(ANN, 10, 90), asked(BOB, 40, 50)])).toEqual([
      [10, 50],
      [50, 90],
    ]);
  });

  it('include the time between two refusals, but not that between a refusal and a promptly served request', () => {
    const refused = [10, 30, 50].map((from) => asked(ANN, from, from + 1, false));
    expect(outages([...refused, asked(ANN, 80, 81)])).toEqual([
      [10, 51],
      [80, 81],
    ]);
  });

  it('last to the end of the run if there is no response', () => {
    expect(outages([asked(ANN, 10, 11), asked(ANN, 20, Infinity)])).toEqual([
      [10, 11],
      [20, 100],
    ]);
  });
});

describe('the total waiting time', () => {
  it("sums over clients, counts a client's overlapping waits once, and ignores short waits", () => {
    const waits = [asked(ANN, 10, 30), asked(ANN, 20, 40), asked(BOB, 20, 40), asked(BOB, 50, 51)];
    expect(waitedIn(waits, 100, 5, { from: 0, until: 100 })).toBe(50);
    expect(waitedIn(waits, 100, 5, { from: 35, until: 100 })).toBe(10);
    expect(waitedIn(waits, 100, 25, { from: 0, until: 100 })).toBe(0);
  });

  it('merges adjacent periods', () => {
    const spans = [
      { from: 5, until: 7 },
      { from: 1, until: 3 },
      { from: 3, until: 4 },
    ];
    expect(joined(spans)).toEqual([
      { from: 1, until: 4 },
      { from: 5, until: 7 },
    ]);
  });
});

describe('the recording of waits', () => {
  it("takes a client's first message as a request, and the next one that it receives as the response", () => {
    const { view } = manualWorld({ now: 1, events: 5 });
    const waits = new ClientWaits(view, ANY_CLIENT, false);
    for (const node of [0, 2, 2, 3, 4]) waits.onSend?.(node);
    view.now = 7;
    for (const node of [0, 2]) waits.onDeliver?.(1, node);
    waits.onStop(3);
    expect(waits.all).toMatchObject([
      { client: 2, from: 1, until: 7, after: 4, isServed: true },
      { client: 4, until: Infinity, isServed: false },
    ]);
  });

  it('counts the operations that programs report by their outcome, and none of their messages', () => {
    const { view } = manualWorld({ now: 1 });
    const waits = new ClientWaits(view, PROGRAMS, false);
    for (const id of [1, 2, 3]) waits.onNote?.(2, { id, status: 'begun' });
    waits.onNote?.(3, { id: 1, status: 'begun' });
    waits.onSend?.(2);
    view.now = 7;
    waits.onNote?.(2, { id: 1, status: 'failed' });
    waits.onNote?.(2, { id: 2, status: 'served' });
    waits.onStop(3);
    expect(waits.all).toMatchObject([
      { client: 2, until: 7, isServed: false },
      { client: 2, until: 7, isServed: true },
      { client: 2, until: Infinity },
    ]);
  });

  it('counts the messages of a program until it reports an operation, and then forgets them', () => {
    const { view } = manualWorld({ now: 1 });
    const waits = new ClientWaits(view, PROGRAMS, false);
    for (const node of [2, 3, 4]) waits.onSend?.(node);
    waits.onDeliver?.(0, 2);
    view.now = 7;
    waits.onDeliver?.(0, 4);
    for (const node of [2, 3]) waits.onNote?.(node, { id: 1, status: 'begun' });
    waits.onDeliver?.(0, 3);
    expect(waits.all).toMatchObject([
      { client: 4, from: 1, until: 7, isServed: true },
      { client: 2, from: 7, until: Infinity },
      { client: 3, from: 7, until: Infinity },
    ]);
    expect(waits.servedFrom).toBe(7);
  });

  it('counts no message of a program if only operations are wanted', () => {
    const waits = new ClientWaits(manualWorld({ now: 1 }).view, PROGRAMS, false, undefined, {
      countsSegments: false,
    });
    waits.onSend?.(2);
    expect(waits.all).toEqual([]);
  });

  it('counts only planned requests that a running client has really sent', () => {
    const { view } = manualWorld({ now: 9 });
    const waits = new ClientWaits(
      view,
      {
        asks: (body) => body as string | null,
        isServed: (body) => body as boolean | null,
        runsAfter: (note) => note as boolean | undefined,
      },
      true,
    );
    waits.onRequest(0, 1, 'refused', -1, 3);
    waits.onRequest(0, 2, 'not sent', -1, 3);
    waits.onRequest(0, 3, 'forwarded', 0, 3);
    waits.onRequest(0, 4, null, -1, 3);
    waits.onRequest(1, 5, 'lost', -1, 3);
    waits.onNote?.(1, false);
    waits.onRequest(1, 6, 'exited', -1, 3);
    expect(waits.all).toHaveLength(2);
    waits.onNote?.(1, true);
    waits.onRequest(1, 7, 'pending', -1, 3);
    waits.onNote?.(1, undefined);
    waits.onRespond(0, 1, false, -1);
    waits.onRespond(0, 2, null, -1);
    waits.onRespond(0, 4, true, -1);
    waits.onRespond(1, 7, true, 0);
    expect(waits.all).toMatchObject([
      { what: 'refused', from: 3, until: 9 },
      { what: 'pending', until: Infinity },
    ]);
    expect(waits.servedFrom).toBe(Infinity);
    expect(waits.onSend).toBeUndefined();
  });
});

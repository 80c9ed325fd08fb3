import type { ExplainedWait, Explanation, OpenWait } from '../run/explanation.ts';

/**
 * Converts the explanation of clients' waits to JSON, either as part of a run's document or as a document of
 * its own.
 */
export function explanationDocument({ usual, waits, open, realMs, ...rest }: Explanation): object {
  return {
    schema: 1,
    ...rest,
    realMs: Math.round(realMs),
    usual:
      usual === null
        ? null
        : { startMs: usual.start / 1000, outageMs: usual.outage / 1000, answerMs: usual.answer / 1000 },
    waits: [...waits.map(waitDocument), ...open.map((time) => ({ ...spanOf(time), because: null }))],
  };
}

function spanOf({ kind, clients, from, until }: OpenWait): object {
  return { kind, clients, fromMs: from / 1000, untilMs: until / 1000 };
}

function waitDocument({ because, parts, since, again, left, remedies, ...time }: ExplainedWait): object {
  return {
    ...spanOf(time),
    because,
    parts: parts.map(({ at, ...part }) => ({ atMs: at / 1000, ...part })),
    sinceMs: since === null ? null : since / 1000,
    again,
    left,
    remedies,
  };
}

import * as fc from 'fast-check';
import { HTTPParser } from 'http-parser-js';
import { describe, expect, it } from 'vitest';
import { parseWholeResponse } from './whole-response.ts';

HTTPParser.encoding = 'latin1';

/** Returns the responses that the full HTTP parser finds in a text. */
function parseFully(text: string): readonly object[] {
  const parser = new HTTPParser(HTTPParser.RESPONSE);
  const found: object[] = [];
  let head = {};
  let body = '';
  parser[HTTPParser.kOnHeadersComplete] = ({
    statusCode,
    statusMessage,
    versionMinor,
    headers,
    shouldKeepAlive,
  }) => {
    head = { statusCode, statusMessage, versionMinor, headers, shouldKeepAlive };
  };
  parser[HTTPParser.kOnBody] = (chunk) => {
    body += chunk.toString('latin1');
  };
  parser[HTTPParser.kOnMessageComplete] = () => void found.push({ ...head, body });
  parser.execute(Buffer.from(text, 'latin1'));
  return found;
}

const firstLine = fc.constantFrom(
  ...[
    '1.1 200 OK',
    '1.1 404 Not Found',
    '1.1 500 ',
    '1.1 200',
    '1.0 200 OK',
    '1.1 204 No Content',
    '1.1 100 Continue',
  ],
);
const header = fc.constantFrom(
  ...[
    'Content-Length: 2',
    'content-length: 0',
    'Content-Length: 3',
    'Connection: Close',
    'Connection: keep-alive',
  ],
  ...['Transfer-Encoding: chunked', 'Date: 00:00', 'A:b', 'A: b ', 'A:  b', 'A: ', ' folded', 'A: \u00e9'],
);
const response = fc
  .tuple(firstLine, fc.array(header, { maxLength: 3 }), fc.constantFrom('', 'ok', '\r\n', 'ok\u00ff'))
  .map(([first, headers, body]) => [`HTTP/${first}`, ...headers, '', body].join('\r\n'));

describe('the fast path for a response that arrives in one piece', () => {
  it('gives the same result as the full parser, or defers to it', async () => {
    const texts = await fc.sample(response, { seed: 1, numRuns: 10_000 });
    const read = texts.filter((text) => parseWholeResponse(text) !== null);
    expect(read.length).toBeGreaterThan(50);
    for (const text of read)
      expect([parseWholeResponse(text)], JSON.stringify(text)).toEqual(parseFully(text));
  });
});

import { createServer } from 'node:http';
import { buffer } from 'node:stream/consumers';
import { deepEqual } from 'node:assert/strict';
import * as cheerio from 'cheerio';
import { parse as parseCsv } from 'csv-parse';
import { XMLBuilder, XMLParser } from 'fast-xml-parser';
import iconv from 'iconv-lite';
import * as yaml from 'js-yaml';
import { marked } from 'marked';
import mime from 'mime-types';
import Papa from 'papaparse';
import qs from 'qs';
import semver from 'semver';
import { parseStringPromise } from 'xml2js';
import { exchange, outcome } from './exchange.mjs';

export { outcome };

const table = async (text) => {
  const rows = [];
  for await (const row of parseCsv(text, { columns: true, cast: true })) rows.push(row);
  return rows;
};
const parsers = {
  'csv-parse': table,
  papaparse: (text) => Papa.parse(text, { header: true, dynamicTyping: true }).data,
  'fast-xml-parser': (text) => new XMLParser({ ignoreAttributes: false }).parse(text),
  xml2js: (text) => parseStringPromise(text),
  'js-yaml': (text) => yaml.load(text),
  qs: (text) => qs.parse(text),
  cheerio: (text) => cheerio.load(text)('li.new').text(),
  marked: (text) => marked.parse(text),
  semver: (text) => [semver.satisfies(text, '^1.2.0'), semver.inc(text, 'minor')],
  'mime-types': (text) => mime.contentType(text),
  'iconv-lite': (_text, data) => iconv.decode(data, 'win1252'),
};

await exchange({
  serve() {
    createServer(async (request, response) => {
      const data = await buffer(request);
      response.end(JSON.stringify(await parsers[request.url.slice(1)](String(data), data)));
    }).listen(80);
  },
  async runClient() {
    const parsed = async (name, body) =>
      (await fetch(`http://server/${name}`, { method: 'POST', body })).json();
    const rows = [{ item: 'lamp, red', count: 2 }];
    deepEqual(await parsed('csv-parse', 'item,count\n"lamp, red",2\n'), rows);
    deepEqual(await parsed('papaparse', 'item,count\n"lamp, red",2'), rows);
    const xml = new XMLBuilder({ ignoreAttributes: false }).build({ item: { '@_id': '7', '#text': 'lamp' } });
    deepEqual(await parsed('fast-xml-parser', xml), { item: { '#text': 'lamp', '@_id': '7' } });
    deepEqual(await parsed('xml2js', xml), { item: { _: 'lamp', $: { id: '7' } } });
    deepEqual(await parsed('js-yaml', 'items: [lamp, 2]'), {
      items: ['lamp', 2],
    });
    deepEqual(await parsed('qs', 'item[name]=lamp&item[sizes][]=1'), {
      item: { name: 'lamp', sizes: ['1'] },
    });
    deepEqual(await parsed('cheerio', '<ul><li>old</li><li class="new">lamp</li></ul>'), 'lamp');
    deepEqual(await parsed('marked', '# A *lamp*'), '<h1>A <em>lamp</em></h1>\n');
    deepEqual(await parsed('semver', '1.4.2'), [true, '1.5.0']);
    deepEqual(await parsed('mime-types', 'lamp.svg'), 'image/svg+xml');
    deepEqual(await parsed('iconv-lite', new Uint8Array([0x80, 0x20, 0xe9])), '€ é');
  },
});

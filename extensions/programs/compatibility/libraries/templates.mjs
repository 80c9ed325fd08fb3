import { deepEqual } from 'node:assert/strict';
import ejs from 'ejs';
import express from 'express';
import handlebars from 'handlebars';
import mustache from 'mustache';
import { exchange, outcome } from './exchange.mjs';

export { outcome };

const LIST = '{{#items}}<li>{{name}}</li>{{/items}}';

await exchange({
  serve() {
    const ways = {
      ejs: (data) => ejs.render('<% for (const { name } of items) { %><li><%= name %></li><% } %>', data),
      handlebars: handlebars.compile(LIST),
      mustache: (data) => mustache.render(LIST, data),
    };
    const app = express();
    app.get('/:way', ({ params, query }, response) => {
      response.send(ways[params.way]({ items: [].concat(query.item).map((name) => ({ name })) }));
    });
    app.listen(80);
  },
  async runClient() {
    const ways = ['ejs', 'handlebars', 'mustache'];
    const get = async (way) => (await fetch(`http://server/${way}?item=lamp&item=a%26b`)).text();
    const list = '<li>lamp</li><li>a&amp;b</li>';
    deepEqual(await Promise.all(ways.map(get)), [list, list, list]);
  },
});

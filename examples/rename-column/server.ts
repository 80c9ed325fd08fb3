import { query, serve } from './service.ts';

serve({
  add: (name) => query('insert into customers (name) values ($1) returning id, name', [name]),
  find: (id) => query('select id, name from customers where id = $1', [id]),
});

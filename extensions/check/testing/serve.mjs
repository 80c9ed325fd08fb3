import { createServer } from 'node:http';

/** With FIXED=yes, the services of these tests are correct. */
export const isFixed = process.env.FIXED === 'yes';

/** Serves routes such as `'PATCH /profiles/:id'`. A handler gets the body and the id, and returns a status. */
export function serve(routes) {
  createServer(async (request, response) => {
    let text = '';
    for await (const chunk of request) text += chunk;
    const [, id] = /^\/\w+\/(\w+)/.exec(request.url) ?? [];
    const route = routes[`${request.method} ${request.url.replace(/^(\/\w+)\/\w+/, '$1/:id')}`];
    const status = await Promise.resolve(route?.(JSON.parse(text || '{}'), id) ?? 404).catch(() => 500);
    response.writeHead(status).end();
  }).listen(8080);
}

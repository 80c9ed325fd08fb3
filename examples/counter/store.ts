import express from 'express';

/** The stored number. */
export let value = 0;

const app = express();

app.get('/value', (_request, response) => {
  response.json({ value });
});

app.put('/value', express.json({ type: () => true }), (request, response) => {
  ({ value } = request.body as { value: number });
  response.end();
});

app.listen(8080);

import { createServer } from 'node:http';
import { json } from 'node:stream/consumers';
import { deepEqual } from 'node:assert/strict';
import Joi from 'joi';
import * as v from 'valibot';
import validator from 'validator';
import * as yup from 'yup';
import { exchange, outcome } from './exchange.mjs';

export { outcome };

const byJoi = Joi.object({ email: Joi.string().email().required(), count: Joi.number().integer().min(1) });
const byYup = yup.object({ email: yup.string().email().required(), count: yup.number().integer().min(1) });
const byValibot = v.object({
  email: v.pipe(v.string(), v.email()),
  count: v.pipe(v.number(), v.integer(), v.minValue(1)),
});

/** Validates an order with each package, and returns their verdicts. */
async function validateOrder(order) {
  return {
    joi: byJoi.validate(order).error?.details[0].path[0] ?? null,
    yup: await byYup.validate(order, { strict: true }).then(
      () => null,
      (error) => error.path,
    ),
    valibot: v.safeParse(byValibot, order).issues?.[0].path[0].key ?? null,
    validator: validator.isEmail(String(order.email)) ? null : 'email',
  };
}

await exchange({
  serve() {
    createServer(async (request, response) => {
      response.end(JSON.stringify(await validateOrder(await json(request))));
    }).listen(80);
  },
  async runClient() {
    const post = async (order) =>
      (await fetch('http://server', { method: 'POST', body: JSON.stringify(order) })).json();
    const right = { joi: null, yup: null, valibot: null, validator: null };
    deepEqual(await post({ email: 'ann@example.org', count: 2 }), right);
    deepEqual(await post({ email: 'ann', count: 2 }), {
      joi: 'email',
      yup: 'email',
      valibot: 'email',
      validator: 'email',
    });
    deepEqual(await post({ email: 'ann@example.org', count: 0 }), {
      ...right,
      joi: 'count',
      yup: 'count',
      valibot: 'count',
    });
  },
});

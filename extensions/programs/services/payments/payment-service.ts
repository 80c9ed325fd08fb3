import { createHmac } from 'node:crypto';
import type { ProgramProcess } from '../../../../platform/programs/loadable-process.ts';
import { expectKnown } from '../../runtime/program.ts';
import { COMMON_OPTIONS, serviceNode } from '../http-service.ts';
import type { CommonServiceOptions } from '../http-service.ts';
import { UnknownOperation, parameterRefusal } from '../not-simulated.ts';
import type { IgnoreOptions } from '../not-simulated.ts';
import type { ServiceAnswer } from '../routes.ts';
import type { Refusal } from '../service.ts';
import { STRIPE_KEYS } from './idempotency.ts';
import type { PaymentState } from './payment-objects.ts';
import { paymentRoutes } from './payment-routes.ts';

/** Options of {@link paymentService}. */
export interface PaymentServiceOptions extends CommonServiceOptions, IgnoreOptions {
  /** The URL that receives the service's webhook events: `'http://shop:8080/hooks'`. Default: none. */
  readonly webhooks?: string;
  /** Secret that signs the webhooks. Default: `whsec_test`. */
  readonly webhookSecret?: string;
}

const OTHER_ENDPOINTS = Object.fromEntries(
  ['GET', 'POST', 'DELETE'].map((method) => [
    `${method} /v1/{path+}`,
    (): never => {
      throw new UnknownOperation();
    },
  ]),
);

/**
 * A node that mocks Stripe at `api.stripe.com`, for the `stripe` package or plain HTTP: customers, payment intents,
 * charges and refunds, with idempotency keys and signed webhooks.
 *
 * ```ts
 * nodes: { payments: paymentService({ webhooks: 'http://shop:8080/hooks' }), shop: program('./shop.ts') },
 * ```
 */
export function paymentService(options: PaymentServiceOptions = {}): ProgramProcess {
  expectKnown('paymentService', options, [
    ...COMMON_OPTIONS,
    'webhooks',
    'webhookSecret',
    'ignoreParameters',
  ]);
  const { webhookSecret = 'whsec_test', ignoreParameters, ...common } = options;
  return serviceNode<PaymentState>('paymentService', {
    host: 'api.stripe.com',
    ...common,
    state: { customers: [], paymentIntents: [], charges: [], refunds: [] },
    routes: { ...paymentRoutes(parameterRefusal('paymentService', ignoreParameters)), ...OTHER_ENDPOINTS },
    idempotencyKey: 'Idempotency-Key',
    keyRules: STRIPE_KEYS,
    refusal,
    webhookHeaders(body, now) {
      const time = Math.floor(now / 1000);
      const signature = createHmac('sha256', webhookSecret).update(`${time}.${body}`).digest('hex');
      return { 'stripe-signature': `t=${time},v1=${signature}` };
    },
  });
}

function refusal({ reason, message }: Refusal): ServiceAnswer {
  switch (reason) {
    case 'rateLimit':
      return { body: { error: { type: 'invalid_request_error', code: 'rate_limit', message } } };
    case 'error':
      return { body: { error: { type: 'api_error', message } } };
    case 'noRoute':
      return { body: { error: { type: 'invalid_request_error', message } } };
    case 'keyInUse':
      return { body: { error: { type: 'invalid_request_error', code: 'idempotency_key_in_use', message } } };
    case 'keyOfAnother':
      return { status: 400, body: { error: { type: 'idempotency_error', message } } };
  }
}

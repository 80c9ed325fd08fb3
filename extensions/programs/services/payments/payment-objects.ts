/** Key-value pairs that programs attach to a Stripe object, such as an order number. */
export type Metadata = Readonly<Record<string, string>>;

interface BaseObject {
  readonly id: string;
  /** The creation time, in seconds since the Unix epoch. */
  readonly created: number;
  metadata: Metadata;
}

interface MonetaryObject extends BaseObject {
  /** The amount in the smallest unit of the currency, such as cents. */
  readonly amount: number;
  readonly currency: string;
}

/** A Stripe customer. */
export interface Customer extends BaseObject {
  readonly object: 'customer';
  readonly email: string | null;
  readonly name: string | null;
  /** The card token with which the customer was created. */
  readonly default_source: string | null;
}

/** One attempt to charge a card. */
export interface Charge extends MonetaryObject {
  readonly object: 'charge';
  readonly status: 'succeeded' | 'failed';
  readonly paid: boolean;
  readonly customer: string | null;
  readonly description: string | null;
  readonly payment_intent: string | null;
  captured: boolean;
  amount_captured: number;
  amount_refunded: number;
  refunded: boolean;
}

/** A payment, from its creation to a successful charge. */
export interface PaymentIntent extends MonetaryObject {
  readonly object: 'payment_intent';
  readonly client_secret: string;
  capture_method: string;
  readonly customer: string | null;
  readonly description: string | null;
  status: 'requires_payment_method' | 'requires_confirmation' | 'requires_capture' | 'succeeded' | 'canceled';
  payment_method: string | null;
  amount_received: number;
  latest_charge: string | null;
  /** The reason why the last confirmation was declined, or null. */
  last_payment_error: { readonly type: string; readonly code: string; readonly decline_code: string } | null;
  /**
   * The pending 3-D Secure action, or null. While it is set, `status` is `requires_confirmation` here, and
   * `requires_action` in API responses.
   */
  next_action: { readonly type: string } | null;
}

/** A refund of a charge. */
export interface Refund extends MonetaryObject {
  readonly object: 'refund';
  readonly status: 'succeeded';
  readonly charge: string;
  readonly payment_intent: string | null;
}

/** The state of {@link paymentService}: its objects as the API returns them, oldest first. */
export interface PaymentState {
  readonly customers: Customer[];
  readonly paymentIntents: PaymentIntent[];
  /** All charges, including declined ones, whose `paid` is false. */
  readonly charges: Charge[];
  readonly refunds: Refund[];
}

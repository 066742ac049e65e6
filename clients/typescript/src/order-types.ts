/* Dry runs and batches as types. docs/concepts/orders.md explains them. */
import type { NewOrder, OrderAnswer } from './types.ts';

/** Why the exchange rejects an order. docs/reference/protocol/errors.md lists the codes. */
export interface Rejection {
  readonly status: number;
  readonly code: string;
  readonly detail: string;
  readonly field?: string;
}

/** What an order would do now. Hidden quantity is not counted. */
export type OrderPreview =
  | { readonly accepted: false; readonly problem: Rejection }
  | {
      readonly accepted: true;
      readonly quantity: string;
      readonly filledQuantity: string;
      /** The quantity that would stay open. */
      readonly remainingQuantity: string;
      readonly cancelledQuantity: string;
      /** The first ten price levels. */
      readonly fills: readonly { readonly price: string; readonly quantity: string }[];
      /** Absent if nothing would trade. */
      readonly averagePrice?: string;
      readonly value: string;
      readonly fee: string;
      /** The value plus the fee for a buy, and minus the fee for a sell. */
      readonly total: string;
      /** What the order needs: money for a buy, and shares for a sell. */
      readonly held: string;
    };

/** New values of an open order. The quantity includes what is already filled. */
export interface OrderChange {
  readonly price?: string | number;
  readonly quantity?: string | number;
  readonly stopPrice?: string | number;
}

export type BatchCommand =
  | { readonly place: NewOrder }
  | { readonly replace: OrderChange & { readonly id: string } }
  | { readonly cancel: { readonly id: string } };

/** The result of one command of a batch, with the HTTP status of the single call. */
export type BatchResult =
  | { readonly status: number; readonly order: OrderAnswer; readonly problem?: undefined }
  | { readonly status: number; readonly order?: undefined; readonly problem: Rejection };

/* Positions and their profit as types. docs/reference/protocol/exchange-rest.md explains them. */

/** Amounts in the quote asset `asset`. */
export interface Valuation {
  readonly asset: string;
  readonly cost: string;
  readonly value: string;
  readonly realisedProfit: string;
  readonly unrealisedProfit: string;
  readonly dayProfit: string;
}

export interface Position extends Valuation {
  readonly symbol: string;
  readonly quantity: string;
  /** Absent without a quantity, and before the first trade of the instrument. */
  readonly averagePrice?: string;
  readonly markPrice?: string;
  readonly boughtQuantity: string;
  readonly boughtValue: string;
  readonly soldQuantity: string;
  readonly soldValue: string;
  readonly openBuyQuantity: string;
  readonly openSellQuantity: string;
  readonly fees: string;
}

export interface PositionTotal extends Valuation {
  readonly cash: string;
  readonly equity: string;
}

export interface Portfolio {
  readonly positions: readonly Position[];
  /** One entry for each quote asset. */
  readonly totals: readonly PositionTotal[];
  readonly sequence: number;
}

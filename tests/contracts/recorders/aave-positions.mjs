// Builds the inputs of Aave cases. These functions only choose inputs. Every answer comes from the contracts.
import { E_MODES, RESERVES, RESERVE_DEFAULTS } from '../lib/aave.mjs';
import { mapValues, roundInput, sum } from './support.mjs';

export const INITIAL_PRICES = mapValues(RESERVES, reserve => reserve.price);

/** The settings of the market, as the recordings state them. */
export const MARKET = {
  settings: RESERVE_DEFAULTS,
  reserves: Object.entries(RESERVES).map(([symbol, reserve]) => ({ symbol, ...reserve })),
  eModes: E_MODES,
};

/** Converts USD by symbol to tokens by symbol, at the initial prices. */
export function toTokens(values) {
  return mapValues(values, (value, symbol) => roundInput(value / INITIAL_PRICES[symbol]));
}

/** Returns the value in USD of tokens by symbol. */
export function valueOf(tokens, prices) {
  return sum(Object.entries(tokens).map(([symbol, amount]) => amount * prices[symbol]));
}

/** Returns the sum of USD by symbol, each weighted by its "threshold" or its "loanToValue" in an e-mode. */
export function weightedValue(values, term, eModeId = 0) {
  const eMode = E_MODES.find(candidate => candidate.id === eModeId);
  const weightOf = symbol => (eMode?.assets.includes(symbol) ? eMode : RESERVES[symbol])[term];
  return sum(Object.entries(values).map(([symbol, value]) => value * weightOf(symbol)));
}

/**
 * Returns an account and the prices at which it has a given health factor. The debt is in USD by symbol, and the
 * collateral in shares by symbol. The account is opened with a health factor of 1.3. Then all of its collateral falls
 * by the same factor, so no debt may be in one of those assets.
 */
export function accountAtHealth(health, collateralShares, debt, eMode = 0) {
  const openingHealth = 1.3;
  const scale = (openingHealth * sum(Object.values(debt))) / weightedValue(collateralShares, 'threshold', eMode);
  const collateral = toTokens(mapValues(collateralShares, share => share * scale));
  const prices = mapValues(collateral, (_, symbol) => roundInput((INITIAL_PRICES[symbol] * health) / openingHealth));
  return { account: { eMode, collateral, debt: toTokens(debt) }, prices };
}

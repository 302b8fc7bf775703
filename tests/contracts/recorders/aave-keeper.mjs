// A scripted keeper for Aave. It has unlimited capital, pays no gas and values tokens at the oracle's prices.
// It knows none of the protocol's formulas: it finds what a liquidation yields by trying it on the contracts.
import { MaxUint256 } from 'ethers';
import { PRICE_DECIMALS, TREASURY } from '../lib/aave.mjs';
import { ownArtifact } from '../lib/artifacts.mjs';
import { Revert } from '../lib/chain.mjs';
import { fromUnits } from '../lib/numbers.mjs';
import { findLargest, sum } from './support.mjs';

/** The keeper ignores a liquidation that yields less, in USD. */
const MIN_PROFIT = 0.01;

/** Profits that differ by less than this fraction count as equal, and the reserve that was listed first is chosen. */
const TIE = 1e-6;

/** The fraction of a debt to which the keeper determines the largest amount that the contract accepts. */
const RESOLUTION = 1e-12;

const HEALTHY = 10n ** 18n;

export async function deployKeeper(aave) {
  const contract = await aave.chain.deploy(ownArtifact('AaveKeeper'), [aave.pool.address, aave.oracle.address]);
  return new Keeper(aave, contract);
}

/** Returns the reserves' deficits plus each account's debt in excess of its collateral, in USD. */
export async function readBadDebt(aave, borrowers, prices) {
  let badDebt = 0;
  for (const symbol of new Set(borrowers.flatMap(borrower => Object.keys(borrower.debt)))) {
    badDebt += (await aave.deficit(symbol)) * prices[symbol];
  }
  for (const { address } of borrowers) {
    const { totalCollateralBase, totalDebtBase } = await aave.pool.call('getUserAccountData', address);
    badDebt += Math.max(fromUnits(totalDebtBase - totalCollateralBase, PRICE_DECIMALS), 0);
  }
  return badDebt;
}

class Keeper {
  constructor(aave, contract) {
    this.aave = aave;
    this.contract = contract;
  }

  /** Returns the borrowers, of the form { address, collateral, debt }, that can be liquidated now. */
  async findLiquidatable(borrowers) {
    const flags = await this.contract.call('areLiquidatable', borrowers.map(borrower => borrower.address));
    return borrowers.filter((_, index) => flags[index]);
  }

  /**
   * Liquidates a borrower until it is healthy or no call is profitable. The strategies are:
   * - "most-profitable": the largest accepted call on the pair of assets with the highest profit.
   * - "two-step": the same, but a call that would restore health is preceded by one that stops just short of that.
   * - "largest-balances": the largest accepted call on the largest debt and the largest collateral that allow one.
   * Returns the number of calls, and in USD the debt repaid, the collateral received, the protocol's fee and the debt
   * that has lost its last collateral.
   */
  async liquidate(borrower, prices, strategy = 'most-profitable') {
    const result = { calls: 0, repaid: 0, received: 0, fee: 0, writtenOff: 0 };
    let mayStopShort = strategy === 'two-step';
    let isHealthy = false;
    while (!isHealthy) {
      const calls = await this.#findCalls(borrower, prices);
      if (calls.length === 0) {
        break;
      }
      let call = strategy === 'largest-balances' ? withLargestBalances(calls) : mostProfitable(calls);
      if (mayStopShort && call.healthFactor >= HEALTHY && call.healthFactor < MaxUint256) {
        call = await this.#findLargestCall(call, outcome => outcome.healthFactor < HEALTHY);
        mayStopShort = false;
      }
      await this.#execute(call, prices, result);
      isHealthy = call.healthFactor >= HEALTHY;
    }

    if (result.calls > 0 && !isHealthy) {
      const { collaterals, debts } = await this.#readBalances(borrower, prices);
      // Rounding can leave a few of a collateral's smallest units in the account.
      if (collaterals.every(collateral => collateral.value < MIN_PROFIT)) {
        result.writtenOff += sum(debts.map(debt => debt.value));
      }
    }
    return result;
  }

  /** Returns the largest accepted call on each pair of assets, if it is profitable. */
  async #findCalls(borrower, prices) {
    const { collaterals, debts } = await this.#readBalances(borrower, prices);
    const calls = [];
    for (const collateral of collaterals.filter(candidate => candidate.reserveCash >= MIN_PROFIT)) {
      for (const debt of debts) {
        const pair = { user: borrower.address, collateral, debt };
        const call = (await this.#try(pair, MaxUint256)) ?? (await this.#findLargestCall(pair, () => true));
        if (call?.profit >= MIN_PROFIT) {
          calls.push(call);
        }
      }
    }
    return calls;
  }

  /** Returns a borrower's positive balances in the order of the reserves. `value` and `reserveCash` are in USD. */
  async #readBalances(borrower, prices) {
    const reserves = Object.entries(this.aave.reserves)
      .filter(([symbol]) => symbol in borrower.collateral || symbol in borrower.debt);
    const addresses = reserves.map(([, { token, aToken, debtToken }]) =>
      [token.address, aToken.address, debtToken.address]);
    const balances = await this.contract.call('readBalances', borrower.address, addresses);

    const side = name => reserves
      .map(([symbol, { token }], index) => ({
        symbol,
        token,
        units: balances[index][name],
        value: token.fromUnits(balances[index][name]) * prices[symbol],
        reserveCash: token.fromUnits(balances[index].reserveCash) * prices[symbol],
      }))
      .filter(balance => balance.units > 0n);
    return { collaterals: side('supplied'), debts: side('owed') };
  }

  /** Returns the largest call on a pair that succeeds and meets a condition, or null if not even 1 USD does. */
  async #findLargestCall(pair, condition) {
    const isAccepted = async amount => {
      const outcome = await this.#try(pair, amount);
      return outcome !== null && condition(outcome);
    };
    const oneDollar = BigInt(Math.ceil(Number(pair.debt.units) / pair.debt.value));
    if (!(await isAccepted(oneDollar))) {
      return null;
    }
    return this.#try(pair, await findLargest(pair.debt.units, isAccepted, RESOLUTION));
  }

  /** Executes a call without changing the chain. Returns null if it reverts. */
  async #try({ user, collateral, debt }, amount) {
    try {
      const outcome = await this.contract.call('liquidate', collateral.token.address, debt.token.address, user, amount);
      const profit = fromUnits(outcome.profit, 26);
      return { user, collateral, debt, amount, profit, healthFactor: outcome.healthFactor };
    } catch (error) {
      if (error instanceof Revert) {
        return null;
      }
      throw error;
    }
  }

  async #execute({ user, collateral, debt, amount }, prices, result) {
    const { pool, reserves, version } = this.aave;
    const feesBefore = await reserves[collateral.symbol].aToken.call('balanceOf', TREASURY);
    const receipt = await this.contract.send('liquidate', collateral.token.address, debt.token.address, user, amount);
    const feesAfter = await reserves[collateral.symbol].aToken.call('balanceOf', TREASURY);

    const value = (symbol, units) => reserves[symbol].token.fromUnits(units) * prices[symbol];
    const [event] = pool.events(receipt, 'LiquidationCall');
    result.calls++;
    result.repaid += value(debt.symbol, event.debtToCover);
    result.received += value(collateral.symbol, event.liquidatedCollateralAmount);
    result.fee += value(collateral.symbol, feesAfter - feesBefore);
    for (const deficit of version === '3.0' ? [] : pool.events(receipt, 'DeficitCreated')) {
      const symbol = Object.keys(reserves).find(name => reserves[name].token.address === deficit.debtAsset);
      result.writtenOff += value(symbol, deficit.amountCreated);
    }
  }
}

function mostProfitable(calls) {
  return calls.reduce((best, call) => (call.profit > best.profit * (1 + TIE) ? call : best));
}

function withLargestBalances(calls) {
  return [...calls].sort((a, b) => b.debt.value - a.debt.value || b.collateral.value - a.collateral.value)[0];
}

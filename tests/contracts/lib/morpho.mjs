// Deploys Morpho Blue from the source of @morpho-org/morpho-blue.
import { AbiCoder, ZeroAddress, keccak256 } from 'ethers';
import { ownArtifact, protocolArtifact } from './artifacts.mjs';
import { ADMIN } from './chain.mjs';
import { deployPriceFeed } from './fixtures.mjs';
import { toUnits } from './numbers.mjs';

const SECONDS_PER_YEAR = 365n * 86_400n;

/** Deploys the Morpho contract, which holds all markets. */
export async function deployMorpho(chain) {
  const artifact = protocolArtifact('morpho-blue', 'Morpho');
  // The compiler omits from the ABI the events that a library declares.
  const events = protocolArtifact('morpho-blue', 'EventsLib').abi;
  const morpho = await chain.deploy({ ...artifact, abi: [...artifact.abi, ...events] }, [ADMIN]);
  await morpho.send('enableIrm', ZeroAddress);
  return morpho;
}

/**
 * Creates a market of two tokens from deployToken. The price is in loan tokens per collateral token.
 * The borrow rate is a constant per year. With a rate of 0 the market has no interest rate model.
 */
export async function createMorphoMarket(morpho, { loanToken, collateralToken, lltv, price, borrowRate = 0 }) {
  const { chain } = morpho;
  let rateModel = ZeroAddress;
  if (borrowRate > 0) {
    const ratePerSecond = toUnits(borrowRate, 18) / SECONDS_PER_YEAR;
    rateModel = (await chain.deploy(ownArtifact('FixedRateModel'), [ratePerSecond])).address;
    await morpho.send('enableIrm', rateModel);
  }
  const lltvUnits = toUnits(lltv, 18);
  if (!(await morpho.call('isLltvEnabled', lltvUnits))) {
    await morpho.send('enableLltv', lltvUnits);
  }

  const feed = await deployPriceFeed(chain, 0);
  const parameters = [loanToken.address, collateralToken.address, feed.address, rateModel, lltvUnits];
  const market = new MorphoMarket(morpho, loanToken, collateralToken, feed, parameters);
  await market.setPrice(price);
  await morpho.send('createMarket', parameters);
  return market;
}

/** A market with its `id` and its `parameters` (Morpho's MarketParams). Amounts are numbers of whole tokens. */
class MorphoMarket {
  constructor(morpho, loanToken, collateralToken, feed, parameters) {
    Object.assign(this, { morpho, loanToken, collateralToken, feed, parameters });
    const types = ['address', 'address', 'address', 'address', 'uint256'];
    this.id = keccak256(AbiCoder.defaultAbiCoder().encode(types, parameters));
  }

  setPrice(price) {
    const decimals = 36 + this.loanToken.decimals - this.collateralToken.decimals;
    return this.feed.send('setAnswer', toUnits(price, decimals));
  }

  /** Mints loan tokens for a user and supplies them. */
  supply(user, amount) {
    const units = this.loanToken.toUnits(amount);
    return this.morpho.chain.sendAll([
      this.loanToken.transaction(user, 'mint', user, units),
      this.morpho.transaction(user, 'supply', this.parameters, units, 0, user, '0x'),
    ]);
  }

  /** Returns the transactions that open a position such as { collateral: 2, debt: 1000 }. */
  openTransactions(user, { collateral, debt }) {
    const collateralUnits = this.collateralToken.toUnits(collateral);
    return [
      this.collateralToken.transaction(user, 'mint', user, collateralUnits),
      this.morpho.transaction(user, 'supplyCollateral', this.parameters, collateralUnits, user, '0x'),
      this.morpho.transaction(user, 'borrow', this.parameters, this.loanToken.toUnits(debt), 0, user, user),
    ];
  }

  open(user, position) {
    return this.morpho.chain.sendAll(this.openTransactions(user, position));
  }
}

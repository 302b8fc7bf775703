// Conversions between JavaScript numbers and the fixed-point integers of contracts, and seeded random numbers.
import { formatUnits } from 'ethers';

/** Returns value * 10^decimals as an integer, from the shortest decimal form of the value. Excess digits are cut. */
export function toUnits(value, decimals) {
  const [mantissa, exponent] = value.toExponential().split('e');
  const [whole, fraction = ''] = mantissa.split('.');
  const digits = BigInt(whole + fraction);
  const shift = decimals + Number(exponent) - fraction.length;
  return shift >= 0 ? digits * 10n ** BigInt(shift) : digits / 10n ** BigInt(-shift);
}

/** Returns the number nearest to units / 10^decimals. */
export function fromUnits(units, decimals) {
  return Number(formatUnits(units, decimals));
}

/** Rounds to a number of significant digits. */
export function roundToDigits(value, digits) {
  return Number(value.toPrecision(digits));
}

/** Returns a generator of uniform numbers in (0, 1): the Lehmer generator MINSTD. The seed is a positive integer. */
export function createRandom(seed) {
  const modulus = 2_147_483_647;
  let state = seed;
  return () => {
    state = (state * 48_271) % modulus;
    return state / modulus;
  };
}

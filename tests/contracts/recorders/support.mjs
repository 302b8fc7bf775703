// Functions that several recorders use.
import { createRandom, roundToDigits } from '../lib/numbers.mjs';

export const HOUR = 3600;
export const DAY = 24 * HOUR;
export const YEAR = 365 * DAY;

/** Rounds a generated input, so that it is short and does not depend on the last bit of exp or log. */
export function roundInput(value) {
  return roundToDigits(value, 7);
}

export function mapValues(object, transform) {
  return Object.fromEntries(Object.entries(object).map(([key, value]) => [key, transform(value, key)]));
}

export function sum(values) {
  return values.reduce((total, value) => total + value, 0);
}

/** Runs an action for each input on the same state of the chain, and returns the inputs with their answers. */
export async function recordEach(chain, inputs, findAnswer) {
  const cases = [];
  for (const input of inputs) {
    cases.push({ ...input, answer: await chain.withSnapshot(() => findAnswer(input)) });
  }
  return cases;
}

/**
 * Returns the largest integer below a limit that is accepted, by bisection, or 0 if none is.
 * The search ends when the interval is at most 1 or the given fraction of the limit.
 */
export async function findLargest(limit, isAccepted, resolution = 0) {
  const width = BigInt(Math.max(1, Math.floor(Number(limit) * resolution)));
  let accepted = 0n;
  let rejected = limit;
  while (rejected - accepted > width) {
    const middle = (accepted + rejected) / 2n;
    if (await isAccepted(middle)) {
      accepted = middle;
    } else {
      rejected = middle;
    }
  }
  return accepted;
}

/** Seeded random draws. */
export class Draws {
  #next;

  constructor(seed) {
    this.#next = createRandom(seed);
  }

  uniform(low, high) {
    return low + (high - low) * this.#next();
  }

  logUniform(low, high) {
    return Math.exp(this.uniform(Math.log(low), Math.log(high)));
  }

  /** Returns a standard normal draw, by the Box-Muller method. */
  normal() {
    return Math.sqrt(-2 * Math.log(this.#next())) * Math.cos(2 * Math.PI * this.#next());
  }

  /** Divides a total at random among one to `maxCount` of the names. */
  split(total, names, maxCount) {
    const weights = {};
    const count = Math.floor(this.uniform(1, maxCount + 1));
    for (let i = 0; i < count; i++) {
      weights[names[Math.floor(this.uniform(0, names.length))]] = this.uniform(0.2, 1);
    }
    const totalWeight = sum(Object.values(weights));
    return mapValues(weights, weight => (total * weight) / totalWeight);
  }
}

namespace ScenarioGrid.Models.Tests.References;

/// <summary>An immutable token bucket that limits the outflow of a bridge. Amounts and times are integers.</summary>
/// <remarks>
/// <code>
/// tokens = min(Capacity, Tokens + (now - Updated) * Rate)
/// wait   = max(ceil((amount - tokens) / Rate), 0)
/// </code>
/// <para>A request above the capacity never passes.</para>
/// <para>Source: smartcontractkit/ccip at dee09c7, RateLimiter._consume.</para>
/// </remarks>
/// <param name="Capacity">Maximum number of tokens.</param>
/// <param name="Rate">Refill rate in tokens per second, below the capacity.</param>
/// <param name="Tokens">Number of tokens at the time <paramref name="Updated"/>.</param>
/// <param name="Updated">Time of the last update, in seconds.</param>
public readonly record struct TokenBucket(long Capacity, long Rate, long Tokens, long Updated)
{
    /// <summary>Creates a full bucket.</summary>
    public static TokenBucket Full(long capacity, long rate, long now = 0) => new(capacity, rate, capacity, now);

    /// <summary>Returns the bucket after refilling it up to the given time.</summary>
    /// <exception cref="ArgumentOutOfRangeException">The time precedes the last update.</exception>
    public TokenBucket At(long now)
    {
        ArgumentOutOfRangeException.ThrowIfLessThan(now, Updated);

        // Use 128 bits, because the product of elapsed time and rate can overflow 64.
        var refilled = Int128.Min(Capacity, Tokens + (Int128)(now - Updated) * Rate);
        return this with { Tokens = (long)refilled, Updated = now };
    }

    /// <summary>Requests an amount at the given time.</summary>
    /// <returns>
    /// The updated bucket, whether the request passed, and the wait in seconds. The wait is 0 if the request passed,
    /// and null if it can never pass.
    /// </returns>
    public (TokenBucket Bucket, bool IsThrough, long? Wait) Request(long amount, long now)
    {
        ArgumentOutOfRangeException.ThrowIfNegative(amount);
        var bucket = At(now);
        if (amount > Capacity || (amount > bucket.Tokens && Rate <= 0))
        {
            return (bucket, false, null);
        }

        return amount <= bucket.Tokens
            ? (bucket with { Tokens = bucket.Tokens - amount }, true, 0)
            : (bucket, false, (amount - bucket.Tokens + Rate - 1) / Rate);
    }
}

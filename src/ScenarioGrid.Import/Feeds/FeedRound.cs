using System.Numerics;
using ScenarioGrid.Import.Chains;

namespace ScenarioGrid.Import.Feeds;

/// <summary>One answer of a feed.</summary>
/// <param name="Phase">The number of the proxy's aggregator, from 1. It is 0 for a feed without a proxy.</param>
/// <param name="Number">The number of the round within its phase, from 1.</param>
/// <param name="Time">The time of the answer in seconds since 1970.</param>
/// <param name="Answer">The answer as a fixed-point number.</param>
/// <param name="Decimals">The decimals of the answer.</param>
internal sealed record FeedRound(int Phase, long Number, long Time, BigInteger Answer, int Decimals)
{
    public double Price { get; } = Erc20Token.ToDouble(Answer, Decimals);

    /// <summary>Returns whether this round directly follows another in the same phase.</summary>
    public bool Follows(FeedRound earlier) => Phase == earlier.Phase && Number == earlier.Number + 1;
}

using ScenarioGrid.Models.Parts.Credit;
using ScenarioGrid.Models.Parts.Trading;

namespace ScenarioGrid.Models.Portfolios.Parts;

/// <summary>The cost of one trader's fills, relative to the price that the market would have without them.</summary>
/// <remarks>
/// <code>
/// own impact        = sum over earlier fills of net dollars spent * lasting impact per dollar, less any reversion
/// unaffected price  = market price at the fill * exp(-own impact)
/// cost              = net dollars spent - net tokens bought * unaffected price
/// </code>
/// <para>
/// The cost contains the fee, the venue's distance from the market and the trader's lasting impact on its own later
/// fills. Other moves of the market do not count, even while an order waits. Nor does a change in the value of the
/// tokens that the trader keeps. A venue whose price is stale can make the cost negative.
/// </para>
/// </remarks>
/// <param name="slot">Slot that names the venue or router.</param>
public sealed class ExecutionCost(string slot) : Part
{
    /// <summary>Bound that keeps the unaffected price finite.</summary>
    private const double MaxLogImpact = 100;

    /// <summary>Lasting change of the log market price per dollar of net purchases.</summary>
    public Lane<Number> ImpactPerDollar { get; } = Lane.Input<Number>(slot + "/market.impactPerDollar?", fallback: 0);

    /// <summary>Rate at which that impact decays.</summary>
    public Lane<PerYear> ImpactDecay { get; } = Lane.Input<PerYear>(slot + "/market.impactDecay?", fallback: 0);

    /// <summary>Change of the log market price that the settled fills have caused.</summary>
    public Lane<Number> OwnImpact { get; } = Lane.State<Number>();

    /// <summary>Market prices of the latest two ticks. A router reports a fill one tick later than a venue.</summary>
    public Lane<UsdPerToken> RecentPrices { get; } = Lane.State<UsdPerToken>(rows: 2);

    /// <summary>Returns the price that the market would have without the given change of its log price.</summary>
    public static Vec RemoveImpact(Vec price, Vec impact) =>
        (Vec.Abs(impact) > 0).Any ? price * LaneMath.Exp(Vec.Clamp(-impact, -MaxLogImpact, MaxLogImpact)) : price;

    /// <summary>Returns what remains of an impact after some time, at an annual rate of decay.</summary>
    public static Vec Decay(Vec impact, Vec rate, double seconds) =>
        (rate > 0).Any ? impact * LaneMath.Exp(rate * (-seconds / Tick.SecondsPerYear)) : impact;

    /// <summary>Records this tick's market price. Call it once per tick, after <see cref="Settle"/>.</summary>
    public void Record(int i, Vec marketPrice)
    {
        RecentPrices[1, i] = RecentPrices[0, i];
        RecentPrices[0, i] = marketPrice;
    }

    /// <summary>Returns what a steady sale loses to its lasting impact before the market moves in the next tick.
    /// </summary>
    /// <remarks>Tokens worth v dollars fetch ln(1 + k * v) / k if each dollar lowers the log price by k.</remarks>
    public Vec GetLossWithinTick(int i, Vec proceeds, double seconds)
    {
        var laterBlocksShare = Math.Max(1 - Keepers.DefaultBlockSeconds / seconds, 0);
        var impact = Decay(proceeds * ImpactPerDollar[i], ImpactDecay[i], seconds) * laterBlocksShare;
        return (impact > 0).Any ? Vec.Where(impact > 0, proceeds * (1 - LaneMath.Log1p(impact) / impact)) : 0;
    }

    /// <summary>Returns the cost of the net sales that the venue reports in this tick.</summary>
    public Vec Settle(in Tick tick, int i, Orders<Token> venue, Vec sold, Vec proceeds)
    {
        var marketPrice = Vec.Select(venue.Latency[i] > 1, RecentPrices[1, i], RecentPrices[0, i]);
        var cost = sold * RemoveImpact(marketPrice, OwnImpact[i]) - proceeds;
        OwnImpact[i] = Decay(OwnImpact[i], ImpactDecay[i], tick.Seconds) - proceeds * ImpactPerDollar[i];
        return cost;
    }
}

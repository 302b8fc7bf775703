using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Statistics;

namespace ScenarioGrid.Analysis.Attribution;

/// <summary>
/// The effect of a liquidation feedback loop in one cell: forced sales lower the price, which forces further sales.
/// </summary>
/// <param name="Cell">The number of the cell.</param>
/// <param name="Instance">The name of the instance whose positions are liquidated.</param>
/// <param name="Liquidated">The amount liquidated, in USD.</param>
/// <param name="BadDebt">The bad debt, in USD.</param>
public sealed record FeedbackAttribution(long Cell, string Instance, LoopEffect Liquidated, LoopEffect BadDebt)
{
    /// <summary>The smallest material effect, as a share of the liquidations without price impact.</summary>
    private const double MinMaterialShare = 0.05;

    /// <summary>
    /// The additional liquidations per dollar that is liquidated without price impact. It is infinite if only the price
    /// impact causes liquidations.
    /// </summary>
    public double Gain =>
        Liquidated.WithImpact == Liquidated.WithoutImpact ? 0 : Liquidated.WithImpact / Liquidated.WithoutImpact - 1;

    /// <summary>True if the loop adds a material amount of liquidations, at 95 % confidence.</summary>
    public bool AddsLiquidations => Liquidated.AddedLowerBound > MinMaterialShare * Liquidated.WithoutImpact;

    /// <summary>True if the loop adds a material amount of liquidations or bad debt, at 95 % confidence.</summary>
    /// <remarks>An instance that liquidates nothing has no loop, although the sales of others can harm it.</remarks>
    public bool IsMaterial => AddsLiquidations
        || (Liquidated.WithImpact > 0 && BadDebt.AddedLowerBound > MinMaterialShare * Liquidated.WithoutImpact);

    /// <summary>Returns true if an instance of the campaign makes forced sales.</summary>
    public static bool HasFeedbackLoop(Campaign campaign)
    {
        ArgumentNullException.ThrowIfNull(campaign);
        return FindLoops(campaign).Any();
    }

    /// <summary>Compares the paths of a cell with and without the price impact of forced sales.</summary>
    /// <param name="campaign">The campaign.</param>
    /// <param name="cell">The number of the cell.</param>
    /// <param name="withImpact">The values with price impact, indexed by measure and path.</param>
    /// <param name="withoutImpact">The values without price impact.</param>
    /// <returns>One attribution for each instance that makes forced sales.</returns>
    public static IEnumerable<FeedbackAttribution> Compute(
        Campaign campaign, long cell, double[][] withImpact, double[][] withoutImpact)
    {
        ArgumentNullException.ThrowIfNull(campaign);
        LoopEffect Compare(int measure) => LoopEffect.Compute(withImpact[measure], withoutImpact[measure]);
        return FindLoops(campaign)
            .Select(loop => new FeedbackAttribution(cell, loop.Instance, Compare(loop.Forced), Compare(loop.Loss)));
    }

    /// <summary>Returns the measures that <see cref="Compute"/> reads.</summary>
    internal static IEnumerable<int> GetMeasures(Campaign campaign) =>
        FindLoops(campaign).SelectMany(loop => new[] { loop.Forced, loop.Loss });

    private static IEnumerable<LoopMeasures> FindLoops(Campaign campaign) =>
        campaign.Instances.SelectMany(instance => FindLoops(campaign, instance));

    private static IEnumerable<LoopMeasures> FindLoops(Campaign campaign, InstanceSpec instance)
    {
        int FindMeasure(string port) => campaign.IndexOfMeasure($"{instance.Name}.{port}");

        var loops = instance.Kind.Ports.Select(p => p.FeedbackLoop).OfType<(string Forced, string Loss)>().Distinct();
        return loops.Select(loop => new LoopMeasures(instance.Name, FindMeasure(loop.Forced), FindMeasure(loop.Loss)));
    }

    private sealed record LoopMeasures(string Instance, int Forced, int Loss);
}

/// <summary>A measure with and without the price impact of forced sales.</summary>
/// <param name="WithImpact">The mean with price impact.</param>
/// <param name="WithoutImpact">The mean over the same paths if forced sales do not move the price.</param>
/// <param name="AddedLowerBound">The lower 95 % confidence bound of the difference, paired by path.</param>
public readonly record struct LoopEffect(double WithImpact, double WithoutImpact, double AddedLowerBound)
{
    /// <summary>Compares the values of the same paths with and without price impact.</summary>
    public static LoopEffect Compute(double[] withImpact, double[] withoutImpact) =>
        new(new Sample(withImpact).Mean, new Sample(withoutImpact).Mean,
            PairedDifference.Compute(withImpact, withoutImpact).Low);
}

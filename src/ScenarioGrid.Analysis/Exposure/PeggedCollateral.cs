using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Simulation;
using ScenarioGrid.Kernel.Numerics;
using ScenarioGrid.Kernel.Positions;
using ScenarioGrid.Kernel.Units;
using static ScenarioGrid.Kernel.Components.WellKnownNames;

namespace ScenarioGrid.Analysis.Exposure;

/// <summary>A collateral in the book of a campaign's lender whose market has the asset class "pegged".</summary>
/// <param name="Lender">The name of the lender.</param>
/// <param name="Failure">The effect of the token's failure on the book's rows, which may merge accounts.</param>
/// <param name="TestedDiscount">The deepest discount that the shocks of the base case impose. It is null if the
/// schedule does not determine one, as when the shocks are swept.</param>
public sealed record PeggedCollateral(string Lender, PegFailure Failure, double? TestedDiscount)
{
    /// <summary>True if the campaign limits the failure loss of every collateral that follows the factor.</summary>
    public bool HasFailureLimit { get; init; }

    /// <summary>Returns the pegged collateral of all lenders, with the smallest breaching discount first.</summary>
    public static IReadOnlyList<PeggedCollateral> Find(WiredSystem system) =>
        [.. system.Campaign.Instances.SelectMany(lender => Find(system, lender)).OrderBy(peg => peg.Failure.Rank)];

    private static IEnumerable<PeggedCollateral> Find(WiredSystem system, InstanceSpec lender)
    {
        if (lender.Kind.Data.OfType<PositionBook>().FirstOrDefault() is not { } book)
        {
            yield break;
        }

        InstanceSpec? GetMarket(string factor)
        {
            var slot = book.Pricing is null ? Slots.Router : $"{FactorPricing.RoutersKey}.{factor}";
            return system.ListUsed(lender, slot).Select(system.FindMarket).FirstOrDefault();
        }

        var campaign = system.Campaign;
        foreach (var factor in PegFailure.FindCollateralFactors(book))
        {
            if (GetMarket(factor) is { } market && IsPegged(market))
            {
                var dependants = (book.Pricing?.Factors ?? [])
                    .Where(other => GetMarket(other) is { } own
                        && system.ListUsed(own, Slots.Underlying).Contains(market));
                var failure = PegFailure.Compute(book, factor, dependants, FindLimit(campaign, lender));
                yield return new PeggedCollateral(lender.Name, failure, FindTestedDiscount(system, market))
                {
                    HasFailureLimit = LimitsFailure(campaign, lender, book, factor),
                };
            }
        }
    }

    private static bool LimitsFailure(Campaign campaign, InstanceSpec lender, PositionBook book, string factor)
    {
        var limited = campaign.Limits.Select(limit => campaign.Measures[limit.Measure])
            .Where(measure => campaign.Instances[measure.Instance].Name == lender.Name)
            .Select(measure => measure.Figure?.FailedAsset).ToHashSet();
        var collaterals = book.Assets.Where((asset, index) => asset.Factor == factor && book.IsCollateral(index));
        return collaterals.All(asset => limited.Contains(asset.Name));
    }

    private static bool IsPegged(InstanceSpec market) =>
        market.Kind.IndexOf(Parameters.AssetClass) is >= 0 and var index
        && (AssetClass)market.Values[index] == AssetClass.Pegged;

    /// <summary>Returns the lowest upper limit in dollars on a lender's final or peak bad debt, or null.</summary>
    private static double? FindLimit(Campaign campaign, InstanceSpec lender)
    {
        string[] measures = [$"{lender.Name}.{Ports.BadDebt}", $"{lender.Name}.{Ports.PeakBadDebt}"];
        var limits = campaign.Limits.Where(limit => measures.Contains(campaign.Measures[limit.Measure].Name));
        return limits
            .Where(limit => limit.IsUpper && campaign.GetUnit(limit.Measure, limit.Statistic) == Usd.Info)
            .Min(limit => (double?)limit.Limit);
    }

    private static double? FindTestedDiscount(WiredSystem system, InstanceSpec market)
    {
        var campaign = system.Campaign;

        // In a market without a peg ratio, a shock also contains the move of the underlying asset.
        var hasPegRatio = campaign.IndexOfMeasure($"{market.Name}.{Ports.PegRatio}") >= 0;
        var shocks = campaign.Shocks.Where(shock => shock.Targets.Select(system.Resolve).Contains(market)).ToList();
        if (!hasPegRatio || !shocks.TrueForAll(shock => IsFixedPriceMove(campaign, shock)))
        {
            return null;
        }

        var moves = shocks.ConvertAll(shock => (shock.Time, Shape: shock.Kind.CreateShock(shock.Values)));
        var times = moves.SelectMany(
            move => move.Shape.GetBreakpoints(move.Time.Severity)!.Select(seconds => move.Time.At + seconds));
        double GetLogShift(double time) => moves.Where(move => time >= move.Time.At)
            .Sum(move => move.Shape.ValueAt(time - move.Time.At, move.Time.Severity));

        var horizon = campaign.Grid.Horizon;
        var deepest = times.Where(time => time < horizon).Append(horizon).Min(GetLogShift);
        return Math.Max(1 - LaneMath.Exp(deepest), 0);
    }

    /// <summary>Returns true if a shock moves the price in the same way on all paths and in all cells.</summary>
    private static bool IsFixedPriceMove(Campaign campaign, ShockSpec shock) =>
        shock is { Kind.Shock.StressInput: Ports.LogShift, Crisis: null }
        && HasFixedSchedule(shock.Time)
        && shock.Kind.CreateShock(shock.Values).GetBreakpoints(shock.Time.Severity) is not null
        && !campaign.Sweep.Axes.Any(axis => axis.HasOwner(shock.Name));

    private static bool HasFixedSchedule(StressTime time) => time is { After: null, Jitter: 0, Wait: 0, Scale: 1 };
}

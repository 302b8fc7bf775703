using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Statistics;

namespace ScenarioGrid.Analysis.Attribution;

/// <summary>What forced sales add in one cell because they move the price that forces them.</summary>
/// <param name="Cell">Number of the cell.</param>
/// <param name="Instance">Name of the market whose positions are sold.</param>
/// <param name="Liquidated">Dollars liquidated.</param>
/// <param name="BadDebt">Dollars of bad debt.</param>
public sealed record FeedbackAttribution(long Cell, string Instance, LoopEffect Liquidated, LoopEffect BadDebt)
{
    /// <summary>Dollars added to each that had to be liquidated anyway, from which on a loop is worth a word.</summary>
    private const double Least = 0.05;

    /// <summary>Dollars liquidated because of each dollar that had to be liquidated anyway; infinite where none
    /// had.</summary>
    public double Gain => Liquidated.Whole == Liquidated.Cut ? 0 : Liquidated.Whole / Liquidated.Cut - 1;

    /// <summary>True where it adds liquidations beyond noise.</summary>
    public bool AddsLiquidations => Liquidated.AddedLeast > Least * Liquidated.Cut;

    /// <summary>True where it adds liquidations or bad debt beyond noise.</summary>
    public bool Adds => AddsLiquidations || BadDebt.AddedLeast > Least * Liquidated.Cut;

    /// <summary>True when an instance of the campaign sells by force.</summary>
    public static bool IsIn(Campaign campaign)
    {
        ArgumentNullException.ThrowIfNull(campaign);
        return Measures(campaign).Any();
    }

    /// <summary>Compares every measure of a cell, path by path, with the same where forced sales are filled but move no
    /// price.</summary>
    /// <param name="campaign">The campaign.</param>
    /// <param name="cell">Number of the cell.</param>
    /// <param name="whole">For each measure one value per path.</param>
    /// <param name="cut">The same with the loops cut.</param>
    /// <returns>One for each instance that sells by force.</returns>
    public static IEnumerable<FeedbackAttribution> Of(Campaign campaign, long cell, double[][] whole, double[][] cut)
    {
        ArgumentNullException.ThrowIfNull(campaign);
        return Measures(campaign).Select(m => new FeedbackAttribution(cell, m.Instance,
            LoopEffect.Of(whole[m.Forced], cut[m.Forced]), LoopEffect.Of(whole[m.Loss], cut[m.Loss])));
    }

    private static IEnumerable<(string Instance, int Forced, int Loss)> Measures(Campaign campaign) =>
        campaign.Instances.SelectMany(
            i => i.Kind.Ports.Select(p => p.FeedbackLoop).OfType<(string Forced, string Loss)>()
            .Distinct().Select(l => (i.Name, campaign.IndexOfMeasure($"{i.Name}.{l.Forced}"),
                campaign.IndexOfMeasure($"{i.Name}.{l.Loss}"))));
}

/// <summary>A measure with a loop whole and cut.</summary>
/// <param name="Whole">Mean over the paths as they are.</param>
/// <param name="Cut">Mean over the same paths where forced sales are filled and move no price.</param>
/// <param name="AddedLeast">Lower 95 % bound of what the loop adds, path by path.</param>
public readonly record struct LoopEffect(double Whole, double Cut, double AddedLeast)
{
    /// <summary>Compares the same paths.</summary>
    /// <param name="whole">Values as they are, in path order.</param>
    /// <param name="cut">Values with the loop cut.</param>
    public static LoopEffect Of(double[] whole, double[] cut) =>
        new(new Sample(whole).Mean, new Sample(cut).Mean, PairedDifference.Compute(whole, cut).Low);
}

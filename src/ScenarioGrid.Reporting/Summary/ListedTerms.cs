using ScenarioGrid.Analysis.Exposure;
using ScenarioGrid.Kernel.Components;
using ScenarioGrid.Kernel.Positions;
using ScenarioGrid.Kernel.Units;
using ScenarioGrid.Reporting.Formatting;

namespace ScenarioGrid.Reporting.Summary;

/// <summary>The words for the terms of an asset in its modes.</summary>
internal static class ListedTerms
{
    /// <summary>Returns, for example, " in mode eth", or an empty text for an asset's own terms.</summary>
    public static string Locate(BookMode mode) => mode.Name switch
    {
        BookReserves.OwnTerms => "",
        var name when name.EndsWith("mode", StringComparison.Ordinal) => $" in {name}",
        var name => $" in mode {name}",
    };

    /// <summary>Returns the collateral terms that a listing brings into force without changing them.</summary>
    public static IEnumerable<SpecificationRow> GetListedTerms(this ChangedAsset asset)
    {
        var modes = asset.IsListing ? asset.Comparison.Proposed.GetOpenModes(asset.Index) : [];
        foreach (var mode in modes.ExceptBy(asset.Comparison.NewModes.Select(mode => mode.Name), mode => mode.Name))
        {
            (BookTerm Term, double Value)[] terms =
            [
                (BookTerm.Ltv, mode.LoanToValue), (BookTerm.LiquidationThreshold, mode.Threshold),
                (BookTerm.LiquidationBonus, mode.Bonus),
            ];
            foreach (var (term, value) in terms)
            {
                var own = new BookSetting(term, asset.Name);
                var setting = mode.Name == BookReserves.OwnTerms ? own : new BookSetting(term, null, mode.Name);
                if (asset.Comparison.Changes.All(change => change.Setting != setting))
                {
                    var label = DisplayNames.FromIdentifier(own.Key) + Locate(mode);
                    yield return new SpecificationRow(label, "n/a", BookFigures.FormatTerm(value, Fraction.Info));
                }
            }
        }
    }
}

using ScenarioGrid.Analysis.Attribution;
using ScenarioGrid.Kernel.Units;
using ScenarioGrid.Reporting.Formatting;

namespace ScenarioGrid.Reporting.Summary;

/// <summary>Says whose forced sales feed on themselves, and how much of the damage is their own doing. Those that add
/// nothing are not named.</summary>
public static class FeedbackText
{
    /// <summary>Columns of <see cref="Rows"/>.</summary>
    public static IReadOnlyList<string> Head { get; } =
    [
        "design", "forced sales of", "more for each dollar liquidated anyway", "liquidated", "if they moved no price",
        "bad debt", "if they moved no price",
    ];

    /// <summary>A sentence for each market whose forced sales add something, about the first design in which they
    /// do.</summary>
    public static IEnumerable<string> Sentences(ReportData data)
    {
        ArgumentNullException.ThrowIfNull(data);
        return data.Outcome.Loops.Where(l => l.Adds).DistinctBy(l => l.Instance).Select(l => Sentence(data, l));
    }

    /// <summary>What these markets come to in every design that was run with the loop cut.</summary>
    public static IEnumerable<(long Cell, IReadOnlyList<string> Texts)> Rows(ReportData data)
    {
        ArgumentNullException.ThrowIfNull(data);
        return data.Outcome.Loops.Where(l => data.Outcome.Loops.Any(o => o.Adds && o.Instance == l.Instance))
            .Select(l => (l.Cell, (IReadOnlyList<string>)
            [
                $"{Name(data, l.Cell)}: {data.Settings(data.Outcome.Grid.Settings(l.Cell))}", l.Instance, Gain(l),
                Money(l.Liquidated.Whole), Money(l.Liquidated.Cut), Money(l.BadDebt.Whole), Money(l.BadDebt.Cut),
            ]));
    }

    private static string Sentence(ReportData data, FeedbackAttribution loop)
    {
        var judged = data.Judged!;
        var where = loop.Cell == judged.Index ? ""
            : loop.Cell == data.Campaign.Current ? "today, "
            : $"{ExecutiveSummary.Which(data, data.Cell(loop.Cell)!, judged)}, ";
        var whole = Money(loop.BadDebt.Whole);
        var cut = Money(loop.BadDebt.Cut);
        var more = double.IsFinite(loop.Gain)
            ? $"each dollar that had to be liquidated anyway forces {Gain(loop)} more"
            : "nothing had to be liquidated anyway";
        var added = loop.AddsLiquidations
            ? $"feed on themselves: {more}; " + (loop.BadDebt.Whole > loop.BadDebt.Cut
                ? $"average bad debt is {whole}, without this spiral {cut}" : "bad debt does not rise by it")
            : $"spoil their own price: average bad debt is {whole}, and {cut} if they moved none";
        return Prose.Capitalise($"{where}forced sales of {loop.Instance} {added}.");
    }

    private static string Name(ReportData data, long cell) =>
        data.Recommendation?.Cell.Index == cell ? data.StandingOf(cell)
        : data.Campaign.GetCellName(cell) ?? "for comparison";

    private static string Gain(FeedbackAttribution loop) => QuantityFormatter.Text(Math.Round(loop.Gain, 2), null);

    private static string Money(double value) => QuantityFormatter.Text(value, Usd.Info);
}

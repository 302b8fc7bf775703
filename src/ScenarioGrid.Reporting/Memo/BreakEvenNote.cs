using ScenarioGrid.Analysis.Evidence;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Statistics;
using ScenarioGrid.Reporting.Formatting;

namespace ScenarioGrid.Reporting.Memo;

/// <summary>The note on the shock severity and the liquidity at which a limit breaks.</summary>
internal static class BreakEvenNote
{
    private const string Label = "Break-even";

    public static MemoNote? Create(MemoContext context)
    {
        if (context.Data.Outcome.Evidence.BreakEven is not { } found
            || context.Data.FindCell(found.Cell) is not { } cell)
        {
            return null;
        }

        if (cell is { Verdict: Verdict.Undecided } or { Passes: true, IsTested: false })
        {
            return new MemoNote(Label, "No headroom is shown. A limit may already break at the stated values.");
        }

        if (found.Values.Count == 0)
        {
            return new MemoNote(Label, "A short search cannot estimate it for these limits. Use reverse-stress.");
        }

        var clauses = found.Values.GroupBy(value => value.IsFound).OrderByDescending(group => group.Key).Select(
            group => $"{GetVerb(found.Holds, group.Key)} at {string.Join(" or ", group.Select(Describe))}");
        var opening = cell.StressCases.Count > 0 ? $"in {context.NameCase(found.StressCase)}, " : "";
        var tactics = cell.AttackCases.Count > 0 ? "with unchanged tactics, " : "";
        var inputs = cell.IsConditional ? "at the stated values, " : "";
        var text = $"{inputs}{opening}{tactics}{context.Name(cell)} {string.Join(", and ", clauses)}.";
        return new MemoNote(Label, $"{Prose.Capitalise(text)} Estimated on {Prose.Count(found.Paths, "path")}.");
    }

    private static string GetVerb(bool holds, bool isFound) => (holds, isFound) switch
    {
        (true, true) => "reaches a limit",
        (true, false) => "still holds",
        (false, true) => "would hold",
        _ => "still breaches a limit",
    };

    private static string Describe(BreakEvenValue value)
    {
        var quantity = value.Quantity switch
        {
            StressQuantity.ShockSeverity => "shock severity",
            StressQuantity.Liquidity => "liquidity",
            StressQuantity.AttackerResources => "attackers' resources",
            _ => "hazard rates",
        };
        var amount = value.Amount switch
        {
            null => "",
            { } dollars when value.Quantity == StressQuantity.Liquidity =>
                $" ({Figures.FormatDollars(QuantityFormat.Rounded(dollars, 2))})",
            { } move => $" (a {(move < 0 ? "fall" : "rise")} of {Round(100 * Math.Abs(move), 2)} %)",
        };
        var multiple = Round(value.Multiple, value.Multiple is > 1 and < 1.1 ? 3 : 2);
        return $"{(value.IsFound ? "about " : "")}{multiple} times the {quantity}{amount}";
    }

    private static string Round(double value, int digits) =>
        QuantityFormat.Number(QuantityFormat.Rounded(value, digits));
}

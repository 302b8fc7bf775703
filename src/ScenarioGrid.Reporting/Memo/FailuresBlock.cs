using ScenarioGrid.Analysis.Assessment;
using ScenarioGrid.Analysis.Pareto;
using ScenarioGrid.Engine.Statistics;
using ScenarioGrid.Reporting.Formatting;
using ScenarioGrid.Reporting.Summary;

namespace ScenarioGrid.Reporting.Memo;

/// <summary>The attacks, stress cases and nearby settings that breach a limit, and what was not tested.</summary>
internal sealed class FailuresBlock(MemoContext context)
{
    private const int MaxStressCases = 10;

    public MemoBlock Create()
    {
        var attacks = new AttackSummary(context);
        var cases = FindFailedCases();
        MemoNote?[] notes =
        [
            DescribeError(), .. attacks.GetNotes(), DescribeNearestFailure(), DescribeUntested(attacks),
            .. context.Data.Outcome.ReverseStressNotes.Select(note => new MemoNote("Reverse stress", note)),
            DescribeStressCases(cases.Count), .. attacks.GetTactics(),
        ];
        return new MemoBlock(
            "failures", "What breaks it", [.. attacks.CreateTable(), .. CreateTable(cases)],
            [.. notes.OfType<MemoNote>()]);
    }

    /// <summary>Returns the worst result of each stress case that a configuration does not pass, worst first.</summary>
    private List<StressCaseResult> FindFailedCases() =>
    [
        .. context.Cells.Reverse()
            .SelectMany(cell => cell.StressCases.Where(result => result.Fails || result.IsInconclusive)
                .OrderBy(result => result.Limits.Min(limit => limit.Margin)))
            .OrderByDescending(result => result.Fails)
            .DistinctBy(result => result.Name),
    ];

    private IReadOnlyList<MemoTable> CreateTable(List<StressCaseResult> cases)
    {
        Criterion GetLimit(StressCaseResult result) => context.FindTightestLimit(result.Limits);
        var table = new TableBuilder<StressCaseResult>(cases.Take(MaxStressCases));
        table.AddText("Stress case", result => Prose.Capitalise(result.Name));
        table.AddText("Measure", result => GetLimit(result).Label);
        foreach (var cell in context.Cells)
        {
            var column = new MemoColumn(context.GetRole(cell), IsNumeric: true);
            table.Add(column, result => FormatResult(cell, result.Name, GetLimit(result)));
        }

        table.AddFigures("Limit", result => GetLimit(result).LimitText);
        return table.Build();
    }

    private static MemoValue FormatResult(EvaluatedCell cell, string stressCase, Criterion limit)
    {
        if (cell.StressCases.FirstOrDefault(result => result.Name == stressCase) is not { } result)
        {
            return new MemoValue("");
        }

        var verdict = result switch
        {
            { Fails: true } => Verdict.Fail,
            { IsInconclusive: true } => Verdict.Undecided,
            _ => Verdict.Pass,
        };
        var text = $"{limit.Format(limit.GetValue(result))}, {MemoContext.FormatVerdict(verdict).Text}";
        return new MemoValue(text, verdict);
    }

    private MemoNote? DescribeError()
    {
        if (context.Data.Frontier.Failed is not [var failed, ..])
        {
            return null;
        }

        var run = context.RunFolder ?? context.Data.Outcome.Provenance.Run;
        return new MemoNote("Error", "This command replays the first configuration that could not be computed.")
        {
            Command = ShellCommand.Format(["trace", run, "--cell", $"{failed.Cell}"]),
        };
    }

    private MemoNote? DescribeNearestFailure()
    {
        if (context.GetFindings(FindingCode.AdjacentFailure) is not [{ Cell: { } number }, ..]
            || number == context.Current?.Index
            || context.Data.FindCell(number) is not { } neighbour)
        {
            return null;
        }

        var setting = context.DescribeDifferences(neighbour, context.Cells[^1]);
        return new MemoNote("Nearest failure", $"{setting}. {context.DescribeTightestLimit(neighbour.Limits)}.");
    }

    private MemoNote? DescribeUntested(AttackSummary attacks)
    {
        var shocks = context.GetFindings(FindingCode.NoChainHalt, FindingCode.NoLiquidityFlight);
        List<string> items = [.. FindingText.GetSentences(context.Data, shocks)];
        var unstressed = context.Cells.Where(cell => cell.StressCases.Count == 0).ToList();
        if (unstressed.Count > 0)
        {
            var hasOthers = unstressed.Count < context.Cells.Count;
            items.Add(hasOthers ? $"Stress cases in {context.Name(unstressed[0])}." : "Stress cases.");
        }

        items.AddRange(attacks.GetUntested());
        return items.Count == 0 ? null : new MemoNote("Not tested", string.Join(' ', items));
    }

    private MemoNote? DescribeStressCases(int failedCount)
    {
        List<string> sentences = [];
        if (failedCount > MaxStressCases)
        {
            sentences.Add($"Only the worst {MaxStressCases} of {failedCount} cases that do not pass are shown.");
        }

        var unconfirmed = context.Cells.TakeLast(1).SelectMany(cell => cell.StressCases).Count(result =>
            result is { IsAccepted: true, IsInconclusive: false } && result.Limits.Any(l => l.Verdict != Verdict.Pass));
        if (unconfirmed > 0)
        {
            sentences.Add($"Too few paths to confirm the limits: {Prose.Count(unconfirmed, "stress case")}.");
        }

        return sentences.Count == 0 ? null : new MemoNote("Stress", string.Join(' ', sentences));
    }
}

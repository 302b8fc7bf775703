using ScenarioGrid.Analysis.Pareto;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Statistics;
using ScenarioGrid.Kernel.Components;
using ScenarioGrid.Kernel.Positions;
using ScenarioGrid.Reporting.Formatting;
using ScenarioGrid.Reporting.Summary;

namespace ScenarioGrid.Reporting.Memo;

/// <summary>The attacks and stress cases that breach a limit, and what was not tested.</summary>
internal sealed class FailuresBlock(MemoContext context)
{
    private const int MaxStressCases = 10;

    public MemoBlock Create()
    {
        var attacks = new AttackSummary(context);
        var cases = SortCases();
        MemoNote?[] notes =
        [
            DescribeError(), DescribeUntested(attacks), .. attacks.GetNotes(),
            DescribeStressCases(cases.Count), .. attacks.GetTactics(), .. DescribeCombinedCases(),
        ];
        return new MemoBlock(
            "failures", "What breaks it", [.. attacks.CreateTable(), .. CreateTable(cases)],
            [.. notes.OfType<MemoNote>()]);
    }

    /// <summary>Returns the worst result of each stress case, with those of the reported configuration first.</summary>
    private List<StressCaseResult> SortCases() =>
    [
        .. ProposalSummary.AppendToCells(context).Reverse()
            .SelectMany(cell => cell.StressCases.Where(result => result.Limits.Length > 0)
                .OrderBy(result => result.Limits.Min(limit => limit.Margin)))
            .OrderByDescending(result => (result.Fails, result.IsInconclusive))
            .DistinctBy(result => result.Name),
    ];

    private IReadOnlyList<MemoTable> CreateTable(List<StressCaseResult> cases)
    {
        var table = new TableBuilder<StressCaseResult>(cases.Take(MaxStressCases));
        var campaign = context.Campaign;
        table.AddText("Stress case", result => StressCaseText.GetLabel(campaign, result.Name));
        table.AddFigures("Base value", r => StressCaseText.FormatBaseValue(campaign, r.Name), isOptional: true);
        table.AddText("Measure", result => GetLimit(result).GetLabel(campaign, result.Limits[0]));
        foreach (var cell in ProposalSummary.AppendToCells(context))
        {
            var column = new MemoColumn(context.GetRole(cell), IsNumeric: true);
            table.Add(column, result => FormatResult(cell, result.Name, GetLimit(result)));
        }

        table.AddFigures("Limit", result => GetLimit(result).LimitText);
        return table.Build();
    }

    /// <summary>Returns the tightest limit or, if all pass, the one that loses most headroom.</summary>
    private Criterion GetLimit(StressCaseResult result)
    {
        if (Array.Exists(result.Limits, limit => limit.Verdict != Verdict.Pass || !limit.HasData))
        {
            return context.FindTightestLimit(result.Limits);
        }

        var baseCase = ProposalSummary.AppendToCells(context).Last(cell => cell.StressCases.Contains(result)).Limits;
        return context.Limits.MinBy(limit => result.Limits[limit.Position].Margin - baseCase[limit.Position].Margin)!;
    }

    private MemoValue FormatResult(EvaluatedCell cell, string stressCase, Criterion limit)
    {
        if (cell.StressCases.FirstOrDefault(result => result.Name == stressCase) is not { } result)
        {
            return new MemoValue("");
        }

        var ofLimit = result.Limits[limit.Position];
        var verdict = result switch
        {
            { Fails: true } when ofLimit.Verdict != Verdict.Fail => new MemoValue("fails another limit", Verdict.Fail),
            { Fails: true } => context.FormatVerdict(Verdict.Fail),
            { IsInconclusive: true } => context.FormatVerdict(Verdict.Undecided),
            _ => FormatPass(cell, stressCase),
        };
        var cause = result.Attack is null ? "" : " (attack)";
        return verdict with { Text = $"{limit.Format(limit.GetValue(result))}, {verdict.Text}{cause}" };
    }

    private MemoValue FormatPass(EvaluatedCell cell, string stressCase) =>
        HiddenLossText.FindLabel(cell, stressCase) is { } label
            ? new MemoValue(label, Verdict.Undecided)
            : context.FormatVerdict(Verdict.Pass);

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

    private MemoNote? DescribeUntested(AttackSummary attacks)
    {
        var campaign = context.Campaign;
        var lacksHalt = campaign.Instances.Any(spec => spec.Kind.Family is Family.Chains or Family.Rollups)
            && campaign.Shocks.All(shock => shock.Kind.Name != WellKnownNames.Kinds.ChainHalt);
        List<string> items = lacksHalt ? ["A chain halt."] : [];
        var unstressed = context.Cells.Where(cell => cell.StressCases.Count == 0).ToList();
        if (unstressed.Count > 0)
        {
            var hasOthers = unstressed.Count < context.Cells.Count;
            items.Add($"Stress beyond this scenario{(hasOthers ? $" for {context.Name(unstressed[0])}" : "")}.");
        }

        items.AddRange(attacks.GetUntested());
        items.AddRange(DataNotes.GetUntested(campaign));

        // Manipulation is the main risk of a new collateral, so its omission must not move to the appendix.
        var listed = FindListingsWithoutManipulation().Distinct().ToList();
        items.InsertRange(0, listed.Count > 0 ? [$"Manipulation of the price of {Prose.List(listed)}."] : []);
        var rank = listed.Count > 0 ? CaveatRank.Status : CaveatRank.Scope;
        return items.Count == 0 ? null : new("Not tested", string.Join(' ', items)) { Rank = rank };
    }

    /// <summary>Returns the new collaterals whose oracle, or a source of it, no attack manipulates.</summary>
    private IEnumerable<string> FindListingsWithoutManipulation()
    {
        static IEnumerable<string> GetLinks(InstanceSpec spec) => spec.Slots.Values.SelectMany(names => names);
        var instances = context.Campaign.Instances;
        var targets = instances.Where(spec => spec.Kind.Name == "twap-manipulation").SelectMany(GetLinks).ToHashSet();
        bool IsManipulated(string name) => instances.Any(spec => spec.Name == name
            && spec.Kind.Family == Family.Oracles && (targets.Contains(name) || GetLinks(spec).Any(IsManipulated)));

        foreach (var (lender, comparison) in ProposedChange.Find(context)?.Books ?? [])
        {
            foreach (var asset in ChangedAsset.List(comparison).Where(asset => asset.IsListing))
            {
                var slot = $"{FactorPricing.OraclesKey}.{asset.Proposed.Asset.Factor}";
                var oracles = lender.Slots.GetValueOrDefault(slot) ?? [];
                if (comparison.Proposed.GetOpenModes(asset.Index).Any() && !oracles.Any(IsManipulated))
                {
                    yield return asset.Name;
                }
            }
        }
    }

    /// <summary>Lists the levels of the combined worst case, which can differ between configurations.</summary>
    /// <remarks>A search of tactics can choose other levels, so cases that an attack decides are omitted.</remarks>
    private IEnumerable<MemoNote> DescribeCombinedCases()
    {
        var groups =
            from cell in ProposalSummary.AppendToCells(context)
            where cell.StressCases is [.., { Attack: null }]
            let changes = StressCaseText.ListCombinedChanges(context.Campaign, context.Data.Results[cell.Index])
            where changes is not null
            group context.Name(cell) by string.Join(". ", changes.DefaultIfEmpty("No change from the base case"));
        var isShared = groups.Count() == 1;
        return groups.Select(group => new MemoNote(
            "All stresses", isShared ? $"{group.Key}." : $"For {Prose.List(group)}: {group.Key}."));
    }

    private static bool HasCaseBetterThanBase(EvaluatedCell cell) => cell.StressCases.Any(
        result => !result.UsesMedians
            && result.Limits.Zip(cell.Limits).Any(pair => pair.First.Margin > pair.Second.Margin));

    private MemoNote? DescribeStressCases(int count)
    {
        List<string> sentences = [];
        if (count > MaxStressCases)
        {
            sentences.Add($"Only the worst {MaxStressCases} of {count} stress cases are shown.");
        }

        if (context.Cells.Any(HasCaseBetterThanBase))
        {
            sentences.Add("A stress case can beat the base case by sampling error, or by triggering a defence.");
        }

        var text = string.Join(' ', sentences);
        return sentences.Count == 0 ? null : new MemoNote("Stress", text) { Rank = CaveatRank.Background };
    }
}

using ScenarioGrid.Analysis.Gating;
using ScenarioGrid.Analysis.Pareto;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Statistics;
using ScenarioGrid.Reporting.Drawing;
using ScenarioGrid.Reporting.Summary;

namespace ScenarioGrid.Reporting.DecisionCharts;

/// <summary>The deciding figure of the current and the recommended configuration in the worst cases.</summary>
internal static class StressCaseChart
{
    private const int MaxBars = 16;

    public static Picture Create(ChartContext context)
    {
        var names = RankCases(context);
        var hasMedians = context.Compared.Any(entry => entry.Cell.StressCases.Any(result => result.UsesMedians));
        var picture = new Picture(context.Figure.Label + (hasMedians ? ", or median where marked" : ""));
        picture.AddNote("With 95 % confidence intervals."
            + (context.Data.Campaign.Limits.Count > 1 ? " Each verdict covers all limits in its case." : ""));
        BarGroup CreateGroup(string label, Func<EvaluatedCell, Bar> createBar) => new(
            label,
            [.. context.Compared.Select(entry => createBar(entry.Cell) with { Role = entry.Role })]);

        List<BarGroup> groups = [CreateGroup("Base case", cell => CreateBaseBar(context, cell))];
        if (context.Compared.Any(entry => FindTactic(entry.Cell) is not null))
        {
            groups.Add(CreateGroup("Attacker's best tactic", cell => CreateTacticBar(context, cell)));
        }

        var count = MaxBars / context.Compared.Count - groups.Count;
        groups.AddRange(names.Take(count).Select(name => CreateGroup(
            StressCaseText.GetLabel(context.Data.Campaign, name), cell => CreateStressBar(context, cell, name))));
        BarChart.Add(picture, context.Figure, groups);
        if (names.Count > count)
        {
            picture.AddNote(FormattableString.Invariant($"The worst {count} of {names.Count} stress cases are shown."));
        }

        return picture;
    }

    /// <summary>Lists the cases that were run: failures first, then by the headroom to the figure's limit.</summary>
    private static List<string> RankCases(ChartContext context)
    {
        var figure = context.Figure;
        double GetHeadroom(StressCaseResult result)
        {
            if (figure.LimitIndex is { } limit)
            {
                return result.Limits[limit].Margin;
            }

            return result.Objectives[0].Value * (context.Data.Campaign.Objectives[0].Maximise ? 1 : -1);
        }

        var results = figure.CriterionIndex is null ? [] : context.Compared.SelectMany(entry => entry.Cell.StressCases);
        var ranked = results.OrderByDescending(result => result.Fails).ThenByDescending(result => result.IsInconclusive)
            .ThenBy(GetHeadroom);
        return [.. ranked.Select(result => result.Name).Distinct()];
    }

    private static Bar CreateBaseBar(ChartContext context, EvaluatedCell cell)
    {
        var basis = context.Data.GetVerdict(cell).Basis;
        var label = Judge(context, cell.Limits)?.For(context.Data.Assessment);
        if (label?.Verdict == Verdict.Pass && basis.GetStatus() is RunStatus.Conditional or RunStatus.NotTested)
        {
            label = VerdictLabel.FromReason(basis);
        }

        return new Bar("", context.Figure.GetEstimate(cell), label);
    }

    /// <summary>Returns the tactic that decides the base case, otherwise the most profitable one, or null.</summary>
    private static AttackCaseResult? FindTactic(EvaluatedCell cell) =>
        AttackConstraints.FindWorst(cell.AttackCases, null)
        ?? cell.AttackCases.Where(attack => attack is { StressCase: null, Criteria.Length: > 0 })
            .MaxBy(attack => attack.Profit.Value);

    private static Bar CreateTacticBar(ChartContext context, EvaluatedCell cell)
    {
        if (FindTactic(cell) is not { } tactic)
        {
            return new Bar("", null, null);
        }

        var label = new VerdictLabel(tactic.Verdict);
        if (tactic.Criteria.Length == 0)
        {
            return new Bar("", null, label);
        }

        var ofLimits = Judge(context, StressCaseVerdict.Evaluate(context.Data.Campaign, tactic.Criteria));
        const string Deterred = "\u00a7 The attacker would lose more than the accepted loss.";
        var isDeterred = tactic.Verdict == Verdict.Pass && ofLimits?.Verdict == Verdict.Fail;
        if (tactic is { Verdict: Verdict.Pass, Profit.Value: <= 0 } && ofLimits?.Verdict == Verdict.Undecided)
        {
            // The trial of a losing tactic has few paths. Its pass rests on the attacker's loss, not on the figure.
            return new Bar("", null, label) { MissingText = "no attack" };
        }

        var estimate = context.Figure.GetEstimate(tactic.Criteria);
        if (isDeterred && (tactic.Profit.Value >= 0 || Judge(context, cell.Limits)?.Verdict == Verdict.Fail))
        {
            // The tactic's own verdict ignores a limit that fails without the attack too, but the chart must not.
            return new Bar("", estimate, ofLimits);
        }

        label = isDeterred ? label with { Footnote = Deterred } : label;
        return new Bar("", estimate, ofLimits is null || ofLimits.Verdict == tactic.Verdict ? ofLimits : label);
    }

    private static Bar CreateStressBar(ChartContext context, EvaluatedCell cell, string name)
    {
        var bar = CreateBarOfLimits(context, cell, name);
        return HiddenLossText.FindLabel(cell, name) is { } word
            ? bar with { Verdict = new VerdictLabel(Verdict.Undecided) { Word = word } }
            : bar;
    }

    private static Bar CreateBarOfLimits(ChartContext context, EvaluatedCell cell, string name)
    {
        if (cell.StressCases.FirstOrDefault(result => result.Name == name) is not { } result)
        {
            return new Bar("", null, null);
        }

        var label = Judge(context, result.Limits);
        if (result.IsInconclusive && label?.Verdict != Verdict.Undecided)
        {
            label = new VerdictLabel(Verdict.Undecided);
        }

        return new Bar("", context.GetEstimate(cell, result), label?.For(context.Data.Assessment));
    }

    private static VerdictLabel? Judge(ChartContext context, LimitVerdict[] limits)
    {
        if (limits.Length == 0)
        {
            return null;
        }

        Verdict[] worstFirst = [Verdict.Fail, Verdict.Undecided, Verdict.Pass];
        var verdict = worstFirst.First(candidate => limits.Any(limit => limit.Verdict == candidate));
        var ofFigure = context.Figure.LimitIndex is { } index ? limits[index].Verdict : Verdict.Pass;
        return new VerdictLabel(verdict) { Footnote = verdict == ofFigure ? null : VerdictLabel.OtherLimit };
    }
}

using System.Globalization;
using ScenarioGrid.Analysis.Checks;
using ScenarioGrid.Analysis.Pareto;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Cases;
using ScenarioGrid.Engine.Diagnostics;
using ScenarioGrid.Engine.Statistics;
using ScenarioGrid.Kernel.Units;
using ScenarioGrid.Reporting.Formatting;
using ScenarioGrid.Reporting.Summary;
using ScenarioGrid.Reporting.Tables;
using static ScenarioGrid.Reporting.Summary.FindingTopic;

namespace ScenarioGrid.Reporting.Findings;

/// <summary>The templates of the findings that explain a status.</summary>
internal sealed class FindingTemplates(ReportData data, RunSummary summary)
{
    private const string AdjustmentRemedy = "Give each adjusted asset a market, an oracle and a venue, and remove "
        + "settings that no longer apply. For a monitor, then repeat 'monitor add'.";

    private readonly Campaign _campaign = data.Campaign;

    /// <summary>Returns a finding with its topic and its words.</summary>
    public LabelledFinding Fill(Finding finding)
    {
        var filled = DescribeRun(finding) ?? DescribeCheck(finding)
            ?? new DecisionTemplates(data, summary).DescribeBasis(finding) ?? DescribeAttack(finding);
        var isOfToday = finding.Cell is { } cell && cell == summary.Today?.Cell && cell != summary.Reported?.Cell;
        return (isOfToday ? filled with { Text = $"Today: {SettingLabels.ToLowerCase(filled.Text)}" } : filled)
            .For(finding);
    }

    /// <summary>Returns a measure with its case as a limit writes it, such as "fund.unpaid in theft".</summary>
    internal static string? NameAsInLimits(string? measure) => measure?.Replace($"{NamedCase.Separator}", " in ");

    private static string Whole(Finding finding, string figure) =>
        finding.Figures[figure].ToString("N0", CultureInfo.InvariantCulture);

    internal static string Dollars(double? value) => Figures.Compact(Figures.FormatIfKnown(value, Usd.Info));

    private static LabelledFinding FromNote(FindingTopic topic, string text, Note? note) =>
        new(topic, text, note?.Text ?? "", note?.Advice ?? "");

    private LabelledFinding? DescribeRun(Finding finding) => finding.Code switch
    {
        FindingCode.ResultsDisputed =>
            new(Open, $"Silos disagree on {Whole(finding, "cells")} of the results", "Do not act on this run."),
        FindingCode.RunUnfinished when finding.Figures["done"] == finding.Figures["cells"] =>
            new(Open, "Unfinished: the checks after the sweep have not ended", "The figures are provisional."),
        FindingCode.RunUnfinished => new(
            Open, $"Unfinished: {Whole(finding, "done")} of {Whole(finding, "cells")} configurations have a result",
            "The figures are provisional."),
        FindingCode.CellErrors => DescribeErrors(),
        FindingCode.CurrentFails => new(Background, "The current configuration fails"),
        FindingCode.CurrentUndecided => new(Background, "The current configuration is too close to call"),
        FindingCode.NoConfigurationPasses => DescribeFailedSweep(),
        FindingCode.LimitExceeded => new(Background, $"The scenario breaches {finding.Subject}"),
        FindingCode.LimitUndecided => new(Background, $"The scenario leaves {finding.Subject} undecided"),
        FindingCode.StressCaseFailed => new(Background, $"Fails in {data.NameCase(finding.Subject)}"),
        FindingCode.StressCaseUndecided => new(Background, $"Undecided in {data.NameCase(finding.Subject)}"),
        FindingCode.ExtraPathsInsufficient => new(
            Background, $"The budget of {Whole(finding, "budget")} extra paths cannot decide every result",
            Advice: "A larger extraPaths helps, unless an estimate lies almost on its limit."),
        FindingCode.ObjectiveNotSupported => new(
            Warning, $"Too few paths to choose by the {finding.Subject}",
            Advice: "Raise paths to compare the passing configurations by it."),
        FindingCode.ConfigurationNotEvaluated => new(
            NotTested, $"{finding.Subject}",
            $"Reason: {finding.Parent ?? "too many configurations had already been added to the sweep"}."),
        FindingCode.LossContribution => DescribeTerm(finding),
        FindingCode.Draft when _campaign.MissingInputs is [_, ..] missing => new(
            Open, $"The campaign cannot pass without {Prose.List(missing)}",
            Advice: "Add that, and delete any \"missing\"."),
        FindingCode.Draft when _campaign.HasMaterialAdjustment =>
            new(Open, "The campaign no longer fits its snapshot", Advice: AdjustmentRemedy),
        FindingCode.Draft => new(
            Open, "This is a draft with placeholder values",
            Advice: "Replace the placeholders, then delete \"draft: true\"."),
        FindingCode.ProposalOmitted => new(Open, "The proposal was not assessed, because sweep.only omits it"),
        FindingCode.ChangeNotTested => DescribeUntestedChange(finding),
        FindingCode.CoarseSweep => DescribeSuggestion(finding),
        FindingCode.NarrowSweep => new(
            NotTested, $"{FindAxis(finding)?.Label} beyond the swept range", "A better value may lie there."),
        _ => null,
    };

    private LabelledFinding? DescribeCheck(Finding finding) => finding.Code switch
    {
        FindingCode.HorizonTooShort when finding.Figures.ContainsKey("stuckUntil") => new(
            Open, "Loans cannot be liquidated when the scenario ends, and prices move on", Quote(finding, "value"),
            AdviseHorizon(finding)),
        FindingCode.HorizonTooShort => new(
            Open, "The scenario ends before the losses do", Quote(finding, "value"), AdviseHorizon(finding)),
        FindingCode.RuleOutlastsHorizon => new(
            Open, $"The terms of {finding.Subject} run longer than prices move",
            $"It reads a price and has a duration of {Prose.Duration(finding.Figures["duration"])}. Markets are calm "
            + "after the horizon.", AdviseHorizon(finding)),
        FindingCode.LaterError => new(
            Open, "The simulation ends in an error after the horizon", Advice: $"Correct this: {finding.Subject}."),
        FindingCode.BufferExhausted => new(
            Open, "The limited fund runs out, and no limit covers the rest",
            $"Mean {NameAsInLimits(finding.Subject)} is {FormatMean(finding.Subject, finding.GetFigure("mean"))}"
            + $"{Place(finding)}.", $"Add the limit {finding.Missing}."),
        FindingCode.LossNotLimited => DescribeUnlimitedLoss(finding),
        FindingCode.CaseNotLimited => new(
            Open, $"No limit on a measure applies in {finding.Subject ?? "this campaign"}", Advice: "Add a limit."),
        FindingCode.CauseNotLimited => new(
            Open, "A loss is limited only in cases without its cause", Advice: $"Add a limit on {finding.Subject}."),
        FindingCode.TheftWithoutThief => new(
            Open, $"Nobody sells or pledges the stolen {Dollars(finding.GetFigure("stolen"))}, so no lender is tested",
            "A thief can borrow against the tokens before their price falls. If the campaign has such an attack "
            + "already, list it in this case, and let its \"lenders\" include every limited lender.",
            $"To let the thief use the tokens, add this under \"stress\": - {finding.Subject}"),
        FindingCode.TheftBehindWrapper => new(
            Open, $"The stolen {Dollars(finding.GetFigure("stolen"))} cannot reach a lender that accepts a wrapper",
            "A real thief can wrap the tokens and borrow against them, but the simulated one pledges only the token "
            + "that it stole. Treat the wrapper as that token, so that the lender is tested.",
            $"At the lender's oracle and venues, replace the market {finding.Subject}."),
        FindingCode.ReplayTooShort => new(
            Open, "Less than a day of the record is replayed", Advice: "Run again with a horizon of weeks."),
        FindingCode.DataMissing => new(
            Open, "A limit cannot be tested without recorded data",
            Advice: $"Name a file in {finding.Subject}, or remove that limit."),
        FindingCode.NotChecked => new(
            Open, $"The check \"{finding.Subject}\" has no result", Advice: "Run the campaign with all its checks."),
        FindingCode.PeakExceedsLimit => new(
            Open, "A limit holds at the end, but not at the peak of the loss", Quote(finding, "peak"),
            "Choose safer settings, or accept the peak with a higher limit."),
        FindingCode.FreeCredit =>
            FreeCreditText.Describe(finding, finding.Missing is null ? Quote(finding, "peak") : ""),
        FindingCode.PortMissing => new(
            Open, $"A check needs the port {finding.Subject}, which the plug-in lacks",
            Advice: "Add it as \"Adding a component\" in the manual describes under \"Risks\"."),
        FindingCode.HoldsOnlyWhile => DescribeCondition(finding),
        FindingCode.RouteNotLimited or FindingCode.RouteProfitable =>
            FromNote(Open, RouteText.Summarise(data, finding), RouteText.Describe(data, finding)),
        FindingCode.TimeStepChangesVerdict =>
            new(Open, "A verdict changes at a shorter time step", Quote(finding, "fineValue"), AdviseTick()),
        FindingCode.TimeStepNotChecked => new(Open, "The time step could not be checked"),
        FindingCode.TimeStepUnresolved => new(
            Open, $"A shorter time step may breach {finding.Subject}", "The move is within sampling error.",
            AdviseTick()),
        FindingCode.TimeStepChangesTactic => new(
            Open, $"The best tactic of {finding.Subject} meets the limits only at this tick",
            Advice: $"Run again with a tick of {Prose.Duration(finding.Figures["fineTick"])}."),
        _ => null,
    };

    private LabelledFinding DescribeAttack(Finding finding)
    {
        var name = $"\"{finding.Subject}\"";
        var loss = Dollars(-finding.GetFigure("profit"));
        LabelledFinding Blocked(string text) => FromNote(
            finding.Severity == FindingSeverity.Info ? Background : Warning, text,
            BlockedAttackText.GetNote(data, finding));
        return finding.Code switch
        {
            FindingCode.AttackNotTested =>
                new(Open, $"Attack {name} cannot take effect{Place(finding)}", Advice: AdviseAttack(finding)),
            FindingCode.TacticBreaksLimit => new(Background, $"A tactic of {name} breaches a limit{Place(finding)}"),
            FindingCode.TacticUndecided => new(Background, $"A tactic of {name} is undecided{Place(finding)}"),
            FindingCode.TacticError => new(Open, $"Some tactics of {name} could not be simulated"),
            FindingCode.TacticRoundsExhausted => new(
                Open, "Attackers broke one choice after another until the search ended",
                "Configurations without a search are undecided.", "Narrow the sweep."),
            FindingCode.GriefingBreaksLimit =>
                new(StillAtRisk, $"Attack {name} can breach a limit by losing {loss}{Place(finding)}"),
            FindingCode.LosingTacticExcluded => new(
                Assumed, $"Attack {name} does not run at a loss",
                $"The limits{Place(finding)} disregard the tactic in the file. It loses {loss}, which exceeds "
                + $"{finding.Subject}.maxLoss. Other figures include it."),
            FindingCode.OnlySuccessLimited => new(
                Warning, $"The limit on {name} covers its profit, not the victims' loss",
                Advice: $"Add a limit on {finding.Subject}.victimLoss."),
            FindingCode.AttackUnprofitable => Blocked($"Attack {name} does not pay as scripted"),
            FindingCode.AttackOverBudget => Blocked($"Attack {name} needs more than its budget"),
            FindingCode.AttackOutOfReach => Blocked($"Attack {name} cannot reach its goal"),
            FindingCode.AttackHiddenByArbitrage => Blocked($"Arbitrage within the tick hides attack {name}"),
            FindingCode.AttackExceedsHorizon => Blocked($"Attack {name} outlasts the scenario"),
            FindingCode.AttackWithoutOpportunity => Blocked($"Attack {name} has no opportunity"),
            _ => throw new ArgumentOutOfRangeException(nameof(finding), finding.Code, "The code has no template."),
        };
    }

    private string Place(Finding finding) => finding.Parent is null ? "" : $" in {data.NameCase(finding.Parent)}";

    private Axis? FindAxis(Finding finding) => data.Axes.FirstOrDefault(axis => axis.Name == finding.Subject);

    /// <summary>States one figure of a finding whose subject is a limit.</summary>
    private string Quote(Finding finding, string figure)
    {
        var limit = summary.Limits.First(candidate => candidate.Expression == finding.Subject);
        var value = limit.Format(finding.GetFigure(figure) ?? double.PositiveInfinity);
        return $"{limit.Label}: {value} (limit {limit.FormatLimit()}){Place(finding)}.";
    }

    private string FormatMean(string? measure, double? mean)
    {
        var spec = _campaign.Measures.Concat(_campaign.UnstoredMeasures).FirstOrDefault(other => other.Name == measure);
        return Figures.FormatIfKnown(mean, spec?.Port.Unit ?? Usd.Info);
    }

    /// <summary>Names a horizon that suffices for all assessed configurations.</summary>
    private string AdviseHorizon(Finding finding)
    {
        var findings = data.GetFindings(FindingCode.HorizonTooShort, FindingCode.AttackNotTested).Append(finding);
        var seconds = findings.Max(other => other.GetFigure("horizon") ?? 0);
        return $"Run again with a horizon of {Continuation.FormatHorizon(seconds)}.";
    }

    private string AdviseAttack(Finding finding)
    {
        var causes = data.Assessment.Findings.Where(other => other.Subject == finding.Subject);
        var remedies = causes.Select(cause => BlockedAttackText.GetNote(data, cause)?.Advice ?? "");
        var general = $"Give {finding.Subject} the opportunity, time and budget that it needs.";
        return finding.Figures.ContainsKey("horizon")
            ? AdviseHorizon(finding)
            : remedies.FirstOrDefault(remedy => remedy.Length > 0, general);
    }

    private string AdviseTick() =>
        data.Assessment.TimeStep is { } check
            ? $"Run again with {TimeStepText.GetAdvice(_campaign, check)}."
            : "";

    private LabelledFinding DescribeErrors()
    {
        var text = $"{Prose.Count(summary.Counts.Errors, "configuration")} could not be computed";
        if (data.Frontier.Failed is not [var first, ..])
        {
            return new(Open, text);
        }

        var run = data.RunFolder ?? summary.Provenance.Run;
        return new(Open, $"{text}: {first.Error?.TrimEnd('.')}", Advice: "Replay the first.")
        {
            Command = ShellCommand.Format(["trace", run, "--cell", $"{first.Cell}"]),
        };
    }

    private LabelledFinding DescribeFailedSweep()
    {
        var all = summary.Configurations;
        var tested = summary.Counts.Done;
        if (tested == 1 || data.Assessment.JudgesProposal || summary.Counts.Failing < tested)
        {
            return new(Background, "No configuration is shown to meet the limits");
        }

        var breaches = summary.Limits.Select((_, i) => all.Count(c => c.Limits[i].Mark == Verdict.Fail)).ToList();
        var among = all.Count < tested ? $" of the {all.Count} closest" : "";
        var counts = summary.Limits.Zip(breaches, (limit, count) => $"{limit.Label}: breached by {count}{among}.");
        var text = FormattableString.Invariant($"All {tested:N0} tested configurations fail");
        return new(Open, text, string.Join(' ', counts));
    }

    private LabelledFinding DescribeTerm(Finding finding)
    {
        var mean = FormatMean(finding.Parent, finding.GetFigure("mean"));
        var today = finding.GetFigure("currentMean") is { } value ? $"Today: {FormatMean(finding.Parent, value)}." : "";
        var text = $"{NameAsInLimits(finding.Subject)} adds {mean} to the mean of {NameAsInLimits(finding.Parent)}";
        return new(Background, text, today);
    }

    private LabelledFinding DescribeUnlimitedLoss(Finding finding)
    {
        const double NearlyAll = 0.99;
        var value = finding.GetFigure("value") ?? finding.GetFigure("assumedValue");
        var loss = Figures.Compact(FormatMean(finding.Subject, value));
        var advice = $"Add the limit {finding.Missing}, or prevent the loss.";
        if (finding.Figures.ContainsKey("tailShare"))
        {
            var ignored = finding.GetFigure("maxTailRatio") is { } ratio
                ? $" Its limit on a percentile ignores paths whose mean is over {QuantityFormat.Number(ratio)} times "
                    + "that limit."
                : "";
            return new(
                Open, $"No limit covers a rare {NameAsInLimits(finding.Subject)} ({loss} on the worst 1% of paths)",
                $"That is its ES 99{Place(finding)}.{ignored}", advice);
        }

        var time = finding.Figures.ContainsKey("horizon") ? " after the horizon" : "";
        var condition = finding.Figures.ContainsKey("assumedValue") ? " under the listed assumptions" : "";
        var share =
            finding.GetFigure("exposure") is > 0 and var all && value >= NearlyAll * all ? ", all its funds" : "";
        return new(
            Open, $"No limit covers {NameAsInLimits(finding.Subject)} ({loss}{time}{condition}{share})",
            $"That is its VaR 95{Place(finding)}.", advice);
    }

    private LabelledFinding DescribeCondition(Finding finding)
    {
        var cell = finding.Cell is { } index ? data.FindCell(index) : null;
        return (cell?.WithoutInherited ?? cell)?.Assumptions is { } check
            ? new(Open, $"Holds {ConditionText.Describe(_campaign, check)}", AssumptionsBlock.Describe(data, check),
                ConditionText.Advise(_campaign, check))
            : new(Open, $"The limits hold in only some of the {summary.Counts.Total} circumstances");
    }

    private LabelledFinding DescribeSuggestion(Finding finding)
    {
        // A finding omits the value "none", which is not finite.
        double GetValue(VariedParameter parameter) => finding.GetFigure(parameter.Name) ?? Quantity.None;
        var preset = summary.Parameters.Select(p => $"{p.Axis.YamlKey}: {p.Axis.FormatValue(GetValue(p))}");
        var values = Prose.List(summary.Parameters.Select(parameter => parameter.Format(GetValue(parameter))));
        var gain = Figures.Compact(Figures.Format(Math.Round(finding.Figures["gain"], 2), Fraction.Info));
        return new(NotTested, $"Coarse sweep: {values} may be {gain} better")
        {
            Command = data.GetRunCommand("--set", $"presets.suggested={{{string.Join(", ", preset)}}}"),
        };
    }

    private LabelledFinding DescribeUntestedChange(Finding finding)
    {
        if (FindAxis(finding) is not { } axis)
        {
            return new(Open, "The run has no current configuration that differs from the proposal");
        }

        var term = axis.Members.First().Setting?.RiskTerm;
        var source = term is { IsBound: true } && !_campaign.IsFilledCap(axis)
            ? "Let the run fill the cap"
            : "Set largestBorrowerDraw, add an attack";
        var reason = Enum.GetValues<UntestedReason>().First(value => JsonValues.ToCode(value) == finding.Parent);
        var (problem, remedy) = Explain(reason, source, term?.UsedIf);
        var changes = data.Reported?.Change?.Untested ?? [];
        var member = changes.FirstOrDefault(c => c.Axis is { } i && data.Axes[i].Name == axis.Name)?.Member;
        var subject = data.Change?.FindNewMode(axis) is { } mode
            ? $"mode {mode.Name}"
            : SettingLabels.ToLowerCase(axis.Label);
        return new(Open, $"The change of {subject}{(member is null ? "" : $" in {member}")} {problem}", Advice: remedy);
    }

    private static Note Explain(UntestedReason reason, string sourceOfLoans, string? adaptation) => reason switch
    {
        UntestedReason.NewLoans =>
            new("allows new loans that no limit covers", $"{sourceOfLoans} or limit an exact figure that it raises."),
        UntestedReason.NoCap => new("leaves no cap to fill", "Test the largest amount that you expect as a cap."),
        UntestedReason.FixedPositions =>
            new("allows leverage that the simulated positions do not use", $"Set \"{adaptation}: true\"."),
        UntestedReason.BoundNotReached =>
            new("allows more than any simulated case uses", "Add the demand or the attack that reaches the bound."),
        UntestedReason.AnnualLoss =>
            new("raises the annual loss, but no limit shows it", "Limit annualLoss, or stage the theft that it eases."),
        UntestedReason.Interest =>
            new("makes loans liquidatable within a month, which is not simulated", "Raise the rate in smaller steps."),
        UntestedReason.Withdrawals => new(
            "makes borrowing cheaper, but no limit responds to it",
            "Limit the rate that it lowers, or limit withdrawalQueue under fillToKink and a liquidity-flight."),
        _ => new("changes no loss and no limited figure", "Add a stress in which it matters, or leave it out."),
    };
}

using ScenarioGrid.Analysis.Checks;
using ScenarioGrid.Analysis.Selection;
using ScenarioGrid.Engine.Loading;
using ScenarioGrid.Engine.Statistics;
using ScenarioGrid.Reporting.Summary;
using ScenarioGrid.Reporting.Tables;

namespace ScenarioGrid.Reporting.Findings;

/// <summary>The reason for a choice among several configurations, and the command that checks another one.</summary>
internal sealed class ChoiceFindings(ReportData data, RunSummary summary)
{
    public IEnumerable<LabelledFinding> List() =>
        data.Assessment.IsUnreliable ? [] : new[] { ExplainChoice(), OfferCheck() }.OfType<LabelledFinding>();

    /// <remarks>
    /// It follows <see cref="DecisionRule"/>. The first screen needs it only for a large sweep without an objective.
    /// </remarks>
    private LabelledFinding? ExplainChoice()
    {
        if (summary.Reported is not { Role: CellRole.Recommended } reported || summary.Limits.Count == 0
            || data.Recommendation is not { } choice)
        {
            return null;
        }

        const string Room = "the most neighbours within the limits";
        var tieBreak = summary.Today is null ? Room : "the smallest change from today";
        var goal = choice.PrimaryObjective is { } primary ? summary.Objectives[primary].ShortLabel : null;
        var priced = data.Campaign.Objectives.Any(other => other.Worth is not null) ? " and the priced objectives" : "";
        var text = (choice.Reason, goal) switch
        {
            (DecisionReason.LargestSafeCap, _) => "It has the largest cap that holds",
            (_, null) => $"No objective is set, so the choice has {tieBreak}",
            _ => $"Best on {goal}{priced}; near ties go to {tieBreak}",
        };
        var detail = "Configurations that a check rejected do not count."
            + (goal is null ? " Another one can have more headroom on every limit." : "");
        var isUnexplained = goal is null && summary.Counts.Total > SummaryTables.MaxConfigurations;
        var topic = isUnexplained ? FindingTopic.Why : FindingTopic.Background;
        var advice = goal is null ? "Add an objective to rank them by a figure." : "";
        return new LabelledFinding(topic, text, detail, advice)
        {
            Code = FindingCode.Chosen, Severity = FindingSeverity.Info, Cell = reported.Cell,
        };
    }

    private LabelledFinding? OfferCheck()
    {
        var others = summary.Configurations.Where(other => other.Reason == StatusReason.NotChecked)
            .Where(other => other.Cell < data.Outcome.Grid.SweptCount && other.Cell != summary.Today?.Cell);
        if (others.MaxBy(other => other.Limits.Min(reading => reading.Margin)) is not { } example)
        {
            return null;
        }

        var finding = LabelledFinding.Caveat(
            FindingCode.HoldsSoFar, FindingTopic.Background,
            "A configuration that holds so far meets the limits, but has not faced every check",
            "That is no pass.",
            $"This command checks configuration {example.Cell}. Change its values to check another.");
        return finding with { Cell = example.Cell, Command = data.GetRunCommand(Select(example)) };
    }

    /// <summary>Returns the arguments that make a run judge one configuration.</summary>
    private IEnumerable<string> Select(ConfigurationSummary configuration)
    {
        var values = data.Axes.Zip(
            configuration.Settings, (axis, value) => (Axis: axis, Text: CellFilter.FormatExactly(axis, value)));

        // A run checks the only other configuration unless a proposal or today's values settle its status.
        if (data.Outcome.Grid is { IsFullGrid: true } && data.Campaign.Proposal is null
            && summary.Current is null or RunStatus.Fail)
        {
            return values.Where(value => value.Axis is { IsSwept: true, HasOneValue: false })
                .SelectMany(value => new[] { "--cells", $"{value.Axis.Name}={value.Text}" });
        }

        var key = data.Campaign is { Current: null, Proposal: null } ? "current" : "presets.proposal";
        return ["--set", $"{key}={{{string.Join(", ", values.Select(v => $"{v.Axis.YamlKey}: {v.Text}"))}}}"];
    }
}

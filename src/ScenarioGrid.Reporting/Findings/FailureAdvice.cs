using ScenarioGrid.Analysis.Checks;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Statistics;
using ScenarioGrid.Reporting.Formatting;
using ScenarioGrid.Reporting.Summary;

namespace ScenarioGrid.Reporting.Findings;

/// <summary>The limit that blocks a failing configuration, and what the run's own results suggest about it.</summary>
/// <param name="data">The run.</param>
/// <param name="summary">Its summary.</param>
/// <param name="failing">The reported configuration.</param>
/// <param name="index">The index of the limit that it breaches most.</param>
internal sealed class FailureAdvice(ReportData data, RunSummary summary, ConfigurationSummary failing, int index)
{
    private const int MaxParameters = 3;

    private readonly Metric _limit = summary.Limits[index];
    private readonly Reading _reading = failing.Limits[index];

    /// <summary>The other configurations with results. Those with the fewest and smallest differences come first.
    /// </summary>
    private IEnumerable<ConfigurationSummary> Others => summary.Configurations
        .Where(other => other.Error is null && other.Cell != failing.Cell).OrderBy(GetDistance);

    /// <summary>Returns the finding, or null if the configuration does not fail or its figure has its own remedy.
    /// </summary>
    public static LabelledFinding? Find(ReportData data, RunSummary summary)
    {
        if (data.Assessment.IsUnreliable
            || summary.Reported?.Configuration is not { Status: RunStatus.Fail, BindingLimit: { } index } failing
            || failing.Limits[index] is not { Mark: Verdict.Fail } reading)
        {
            return null;
        }

        var figure = data.Campaign.Measures[summary.Limits[index].Measure].Figure;
        return reading.IsInfinite && figure?.UnboundedRemedy is not null
            ? null
            : new FailureAdvice(data, summary, failing, index).Create();
    }

    private (int Count, double Size) GetDistance(ConfigurationSummary other)
    {
        var changes = other.Settings.Zip(failing.Settings).Where(pair => pair.First != pair.Second).ToList();
        var size = changes.Sum(p => Math.Abs(p.First - p.Second) / (Math.Abs(p.First) + Math.Abs(p.Second)));
        return (changes.Count, size);
    }

    private LabelledFinding Create()
    {
        var excess = -_reading.Headroom ?? double.NaN;
        var bound = _reading.IsPartial ? "at least " : "";
        var text = double.IsFinite(excess) && excess > 0
            ? $"{_limit.Label} is {bound}{Figures.Compact(Figures.FormatDistance(excess, _limit.UnitInfo))} beyond"
            : $"{_limit.Label} breaches";
        var place = SettingLabels.ToLowerCase(ReadingText.NameCase(_reading));
        var detail = $"It is {ReadingText.FormatValue(_limit, _reading)} ({place}), against {_limit.FormatLimit()}.";
        var remedy = SuggestCap() ?? SuggestInputs();
        var advice = SuggestTested() ?? SuggestRange() ?? $"{DescribeTested()} {remedy}".Trim();
        var finding = LabelledFinding.Caveat(
            FindingCode.LimitBlocks, FindingTopic.Open, $"{text} its limit", detail, advice);
        return finding.About(_limit.Expression, failing.Cell).With("value", _reading.Value).With("excess", excess)
            with { Parent = _reading.StressCase };
    }

    private string? SuggestTested()
    {
        var candidates = Others.Where(other => other.Cell != summary.Today?.Cell)
            .Where(other => other.Status == RunStatus.Pass || other.Reason == StatusReason.NotChecked);
        return candidates.FirstOrDefault() switch
        {
            null => null,
            { Status: RunStatus.Pass } passing => $"Try {Name(passing)}, which passes.",
            var unfinished => $"Try {Name(unfinished)}, which meets the limits so far.",
        };
    }

    private string? SuggestRange() => Enumerable.Range(0, data.Axes.Count)
        .Where(axis => !data.IsCategorical(axis) && data.Campaign.VariesOnlyDecisions)
        .Select(axis => new SweptLine(summary, failing, axis).FindRange())
        .OfType<string>().Select(range => $"Try {range}.").FirstOrDefault();

    /// <summary>States what the other configurations show about the limit.</summary>
    private string DescribeTested()
    {
        var meeting = Others.FirstOrDefault(other => other.Limits[index].Mark == Verdict.Pass);
        if (meeting is null)
        {
            var isRefuted = Others.Any() && Others.All(other => other.Limits[index].Mark == Verdict.Fail);
            return isRefuted && !data.IsShortlist ? "No tested value meets it." : "";
        }

        return meeting.BindingLimit is { } binding && meeting.Limits[binding].Mark == Verdict.Fail
            ? $"With {Name(meeting)} it holds, but the limit on {summary.Limits[binding].ShortLabel} fails."
            : $"It holds with {Name(meeting)}.";
    }

    /// <summary>Names the cap that bounds the loss after a collateral fails. It is null for other figures.</summary>
    private string? SuggestCap()
    {
        var measure = data.Campaign.Measures[_limit.Measure];
        if (measure.Figure?.FailedAsset is not { } asset)
        {
            return null;
        }

        var cap = $"{data.Campaign.Instances[measure.Instance].Name}.assets.{asset}.supplyCap";
        return IsExplored(cap)
            ? $"Reduce the loans against {asset}, or raise the limit to accept this loss."
            : $"Set or lower {cap} to bound new loans against it, or raise the limit to accept this loss.";
    }

    /// <summary>Names the deciding stress case, and the changes of unexplored inputs that were found to help.
    /// </summary>
    private string SuggestInputs()
    {
        var scenario = failing.LimitsByCase.ElementAtOrDefault(index)?.ElementAtOrDefault(0);
        var cause = _reading.StressCaseLabel is { } label && scenario?.Mark == Verdict.Pass
            ? $"It holds in the scenario, but not in the stress case {Prose.Quote(label)}. "
            : "";
        var remedies = (data.Outcome.Evidence.Reruns?.Remedies ?? [])
            .Where(remedy => remedy.Cell == failing.Cell && remedy.Limit == index && !IsExplored(remedy.Key));
        var changes = remedies.Take(MaxParameters)
            .Select(remedy => $"a {(remedy.IsHigher ? "higher" : "lower")} {remedy.Key}").ToList();
        return cause + (changes.Count == 0 ? "Vary other parameters." : $"Try {string.Join(" or ", changes)}.");
    }

    /// <summary>Returns true if the run has tested several values of a parameter.</summary>
    private bool IsExplored(string name) => data.Axes.Index().Any(axis => axis.Item.Sets(name)
        && (axis.Item.Levels > 1 || Others.Any(other => other.Settings[axis.Index] != failing.Settings[axis.Index])));

    private string Name(ConfigurationSummary other) => SettingLabels.ToLowerCase(
        DecisionTemplates.NameDifferences(summary, data.FindCell(other.Cell)!, data.FindCell(failing.Cell)!));
}

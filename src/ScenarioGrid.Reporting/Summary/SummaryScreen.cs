using ScenarioGrid.Analysis.Assessment;
using ScenarioGrid.Analysis.Checks;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Statistics;
using ScenarioGrid.Reporting.Formatting;

namespace ScenarioGrid.Reporting.Summary;

/// <summary>A value of the headline.</summary>
/// <param name="Label">The label of the parameter.</param>
/// <param name="From">Today's value, or null if there is none or it stays.</param>
/// <param name="To">The reported value.</param>
public sealed record HeadlineValue(string Label, string? From, string To)
{
    /// <inheritdoc/>
    public override string ToString() => From is null ? $"{Label} {To}" : $"{Label} {From} → {To}";
}

/// <summary>A label and its short items, most important first.</summary>
public sealed record LabelledRow(string Label, IReadOnlyList<TextValue> Items)
{
    /// <summary>Returns the row with its first items, and the number of the others.</summary>
    public LabelledRow Take(int count) =>
        Items.Count <= count ? this : this with { Items = [.. Items.Take(count), $"+{Items.Count - count} more"] };
}

/// <summary>A row of the table of limits and objectives.</summary>
/// <param name="Metric">The limit or the objective.</param>
/// <param name="Readings">The figure of each column.</param>
/// <param name="Reported">The figure of the reported configuration.</param>
/// <param name="Today">Today's figure, or null.</param>
public sealed record MetricRow(Metric Metric, IReadOnlyList<Reading> Readings, Reading Reported, Reading? Today = null)
{
    /// <summary>The share of the limit that is used, or its headroom.</summary>
    public string Used => ReadingText.FormatUse(Metric, Reported);

    /// <summary>The reported configuration's figure in every case. It is empty for an objective.</summary>
    public IReadOnlyList<Reading> Cases { get; init; } = [];

    /// <summary>The worst case, followed by today's if that is another. Of tied cases, today's is named.</summary>
    public string Case
    {
        get
        {
            var own = ReadingText.NameCase(Reported);
            if (Reported.Source == ReadingSource.Assumptions
                && Cases.Where(r => r.Source != ReadingSource.Assumptions).MinBy(r => r.Slack) is { } stated)
            {
                return $"{own} (as assumed: {ReadingText.Format(Metric, stated).Text})";
            }

            var today = ReadingText.NameCase(Today is { IsMissing: false } ? Today : Reported);
            var isTied = Cases.Any(r => r.Value == Reported.Value && ReadingText.NameCase(r) == today);
            return own == today || isTied ? today : $"{own} (today's worst: {SettingLabels.ToLowerCase(today)})";
        }
    }
}

/// <summary>The first screen as formatted text, which the terminal, the post and the report lay out.</summary>
public sealed class SummaryScreen(RunSummary summary)
{
    /// <summary>The sentence that introduces <see cref="MissingLimits"/>.</summary>
    public const string LimitAdvice = "Prevent these losses, or accept them under \"limits\":";

    public RunSummary Summary => summary;

    /// <summary>The status of today and that of the change, each with its symbol.</summary>
    public IReadOnlyList<TextValue> Badges => [.. ListBadges()];

    /// <summary>The word before the headline, such as "Change", "Keep" or "Closest".</summary>
    public string Action => summary.Reported switch
    {
        { Role: CellRole.Current, Configuration.IsRecommended: true } => "Keep",
        { Role: CellRole.Recommended } => summary.Today is null ? "Set" : "Change",
        { Role: CellRole.Proposed } => "Change",
        { Role: CellRole.Scenario } => "Tested",
        var other => ReadingText.GetLabel(other?.Role),
    };

    /// <summary>The changed values or, if nothing changes, all values. It is empty if nothing is varied.</summary>
    public IReadOnlyList<HeadlineValue> Headline => [.. ListValues()];

    /// <summary>The badges and the headline in one line.</summary>
    public string Title => string.Join(", ", Badges.Select(badge => badge.Text))
        + (Headline.Count == 0 ? "" : $". {Action}: {string.Join(" · ", Headline)}");

    /// <summary>The size of the run, such as "best of 20 tested · 128 paths · 6 hours".</summary>
    public string Scope
    {
        get
        {
            var total = summary.Counts.Total;
            FormattableString size = $"{total:N0} configuration{(total == 1 ? "" : "s")}";
            if (summary.Reported
                is { Role: CellRole.Recommended, Configuration.Objectives: [] or [{ IsInfinite: false }, ..] })
            {
                size = $"best of {total:N0} tested";
            }

            return FormattableString.Invariant(
                $"{size} · {summary.Paths:N0} paths · {Prose.Duration(summary.HorizonSeconds)}");
        }
    }

    /// <summary>One row for each named case, and one for the deciding stress case.</summary>
    public IReadOnlyList<LabelledRow> Scenario => [.. summary.Scenario.Select(Describe)];

    /// <summary>The same, with one row for all named cases. It has only their names.</summary>
    public IReadOnlyList<LabelledRow> BriefScenario =>
    [
        new("Cases", [.. summary.Scenario.Where(named => !named.IsStressCase).Select(named => named.Name)]),
        .. summary.Scenario.Where(stress => stress.IsStressCase).Select(Describe),
    ];

    /// <summary>The rows about the whole grid. Only a sweep of several settings has them.</summary>
    public IReadOnlyList<LabelledRow> Grid => summary.Grid is { } grid
        ? new GridText(grid, summary.Parameters, summary.Limits) { Recommended = Recommended }.Rows
        : [];

    /// <summary>The instance that loses the largest share in any named case. It has no items for one instance.
    /// </summary>
    public LabelledRow Weakest
    {
        get
        {
            string Describe(LossByInstance loss)
            {
                var role = ReadingText.GetLabel(summary.Columns.First(column => column.Cell == loss.Cell).Role);
                return $"{role}: {loss.Instance} loses {ReadingText.FormatShare(loss)} in {loss.Case}";
            }

            var losses = summary.LossesByCase.Where(loss => loss.Share is not null).ToList();
            var worst = losses.GroupBy(loss => loss.Cell, (_, own) => own.MaxBy(loss => loss.Share)!);
            var hasSeveral = losses.DistinctBy(loss => loss.Instance).Count() > 1;
            return new LabelledRow("Weakest", hasSeveral ? [.. worst.Select(Describe)] : []);
        }
    }

    /// <summary>The heading of each of the summary's columns, such as "Too tight: $8M".</summary>
    public IReadOnlyList<string> Headings => [.. summary.Columns.Select(GetHeading)];

    /// <summary>The limits, tightest first, followed by the exact effects and the objectives.</summary>
    public IReadOnlyList<MetricRow> Rows => field ??= [.. ListRows()];

    /// <summary>One row for each theft, with the mean loss of each party. The report draws them instead.</summary>
    public IReadOnlyList<LabelledRow> Victims
    {
        get
        {
            var thefts = ComparedTheft.List(summary);
            LabelledRow Describe(ComparedTheft theft) => new(
                thefts.Count > 1 ? $"Mean losses to {theft.Shown.Attack}" : "Mean losses",
                [.. theft.ListVictims().Select(victim => $"{victim.Party} {victim.Text}")]);
            return thefts.ConvertAll(Describe);
        }
    }

    /// <summary>The finding whose advice or command is the next thing to do besides adding limits, or null.</summary>
    public LabelledFinding? Next => summary.Findings
        .Where(finding => finding.MissingLimit is null || finding.Code == FindingCode.RouteProfitable)
        .FirstOrDefault(finding => finding is { Topic: FindingTopic.Open, Advice.Length: > 0 }
            or { Topic: not FindingTopic.Background, Command: not null });

    /// <summary>True if the limits to add precede <see cref="Next"/>. They follow a breach or an attack that pays.
    /// </summary>
    public bool OffersLimitsFirst =>
        MissingLimits.Count > 0 && Next?.Code is not (FindingCode.RouteProfitable or FindingCode.LimitBlocks);

    /// <summary>The lines to paste under <c>limits</c>, if the user accepts their amounts.</summary>
    public IReadOnlyList<string> MissingLimits =>
        [.. summary.Findings.Select(f => f.MissingLimit).OfType<string>().Distinct().Select(limit => $"- {limit}")];

    /// <summary>One row for each topic that has findings, without the background.</summary>
    public IReadOnlyList<LabelledRow> Findings =>
    [
        .. from finding in summary.Findings
           where finding.Topic != FindingTopic.Background
           group finding.Text by finding.Topic into topic
           select new LabelledRow(summary.GetLabel(topic.Key), [.. topic.Distinct()]),
    ];

    /// <summary>The checks of the reported configuration. It has no items if there are no limits.</summary>
    public LabelledRow Checks
    {
        get
        {
            var items = summary.Checks.Where(state => state.Outcome != CheckResult.NotChecked)
                .Select(Describe).OrderBy(item => item.Verdict == Verdict.Pass).ToList();
            var missing = summary.Checks.Count - items.Count;
            var reason = summary.Reported?.Configuration.Reason ?? summary.Reason;
            var fate = reason switch
            {
                StatusReason.Unfinished => "pending",
                _ when reason.GetStatus() == RunStatus.Fail => "skipped, because a limit fails",
                _ => "skipped",
            };
            var allPass = missing == 0 && items.TrueForAll(item => item.Verdict == Verdict.Pass);
            var label = reason == StatusReason.Checked && allPass ? "Also passes" : "Checks";
            return new LabelledRow(label, missing == 0 ? items : [.. items, $"{missing} {fate}"]);
        }
    }

    private ConfigurationSummary? Recommended =>
        summary.Reported?.Configuration is { IsRecommended: true, Status: not RunStatus.Fail } own ? own : null;

    private static TextValue CreateBadge(string subject, StatusReason reason)
    {
        var badge = reason.GetStatus() switch
        {
            RunStatus.Pass => new TextValue("passes", Verdict.Pass),
            RunStatus.Fail => new TextValue("fails", Verdict.Fail),
            RunStatus.Open => VerdictWords.FromReason(reason).ToTextValue(),
            var other => new TextValue(other.ToCode(), Verdict.Undecided),
        };
        var words = Prose.Capitalise($"{subject} {badge.Text}".TrimStart());
        return badge with { Text = $"{ReadingText.GetSymbol(badge.Verdict)} {words}" };
    }

    private LabelledRow Describe(ScenarioCase scenario)
    {
        var isReported = summary.Reported?.Configuration.Limits.Any(r => r.StressCase == scenario.Name) ?? true;
        var label = scenario switch
        {
            { IsStressCase: true } => isReported ? "Deciding case" : "Today fails if",
            { Name: "" } => "Scenario",
            _ => $"Case {scenario.Name}",
        };
        return new LabelledRow(label, [.. scenario.Stresses.DefaultIfEmpty("No scripted stress")]);
    }

    private TextValue Describe(CheckState state)
    {
        var name = state.Check switch
        {
            PassCheck.Losses => "with a limit on each main loss",
            PassCheck.Routes => "with no theft left out",
            PassCheck.Coverage => "in every case",
            PassCheck.Attacks => "against the best attack found",
            PassCheck.Data => "on recorded data",
            PassCheck.Buffers => "if a fund runs out",
            PassCheck.Horizon => $"beyond {Prose.Duration(summary.HorizonSeconds)}",
            PassCheck.Peak => "at each loss's peak",
            PassCheck.Assumptions => "when assumed inputs vary",
            PassCheck.Confirmation => "on new paths",
            PassCheck.TimeStep => "at a finer time step",
        };
        var mark = state is { Outcome: CheckResult.Holds, HasWarning: false } ? Verdict.Pass : Verdict.Undecided;
        return new TextValue($"{ReadingText.GetSymbol(mark)} {name}", mark);
    }

    private IEnumerable<TextValue> ListBadges()
    {
        if (summary.Status == RunStatus.NoLimits)
        {
            return [VerdictText.Label(StatusReason.NoLimits)];
        }

        if (summary is not { Reported: { } reported, Status: not (RunStatus.Incomplete or RunStatus.Disputed) })
        {
            return [CreateBadge("", summary.Reason)];
        }

        // Today's configuration has no badge if the checks were spent on the proposal alone.
        var today = summary.Today?.Configuration;
        var isJudged = today?.Reason != StatusReason.NotChecked || reported.Role != CellRole.Proposed;
        TextValue[] before = today is not null && isJudged ? [CreateBadge("Today", today.Reason)] : [];
        var reason = today is null ? summary.Reason : reported.Configuration.Reason;
        return reported.Role switch
        {
            CellRole.Current => [CreateBadge("Today", summary.Reason)],
            CellRole.Proposed => [.. before, CreateBadge("Proposal", summary.Reason)],
            CellRole.Closest when reason.GetStatus() == RunStatus.Fail =>
                [.. before, new("✗ Nothing passes", Verdict.Fail)],
            _ => [.. before, CreateBadge(today is null ? "" : Action, reason)],
        };
    }

    private IEnumerable<HeadlineValue> ListValues()
    {
        var before = summary.Today?.Cell == summary.Reported?.Cell ? null : summary.Today?.Configuration.Settings;
        foreach (var (axis, value) in (summary.Reported?.Configuration.Settings ?? []).Index())
        {
            var parameter = summary.Parameters[axis];
            if (before?[axis] != value)
            {
                var from = before is null ? null : parameter.Quote(before[axis]);
                yield return new HeadlineValue(parameter.Label, from, parameter.Quote(value));
            }
        }
    }

    private string GetHeading(ComparedColumn column, int position)
    {
        var role = ReadingText.GetLabel(column.Role);
        if (column.Parameter is not { } axis)
        {
            return role;
        }

        var parameter = summary.Parameters[axis];
        var name = position == 0 && Headline.Count > 1 ? $"{SettingLabels.ToLowerCase(parameter.Label)} " : "";
        return $"{role}: {name}{parameter.Format(column.Configuration.Settings[axis])}";
    }

    /// <summary>Returns the limits, tightest first. One that applies to many cases appears only in its worst.</summary>
    private IEnumerable<int> ListShownLimits(ConfigurationSummary reported)
    {
        var today = summary.Today?.Configuration ?? reported;
        int[] Choose(IEnumerable<int> cases)
        {
            var own = cases.MinBy(limit => (reported.Limits[limit].Slack, today.Limits[limit].Slack));
            var before = cases.MinBy(limit => today.Limits[limit].Slack);
            return today.Limits[before].Mark == today.Limits[own].Mark ? [own] : [own, before];
        }

        var alike = summary.TightestFirst.GroupBy(
            index => (summary.Limits[index].BaseName, summary.Limits[index].Statistic, summary.Limits[index].Limit));
        return summary.TightestFirst.Intersect(alike.SelectMany(Choose));
    }

    private IEnumerable<MetricRow> ListRows()
    {
        if (summary.Reported is not { } reported)
        {
            return [];
        }

        MetricRow Compare(Metric metric, Func<ConfigurationSummary, Reading> read) => new(
            metric, [.. summary.Columns.Select(column => read(column.Configuration))], read(reported.Configuration),
            summary.Today is { } today ? read(today.Configuration) : null);
        MetricRow CompareEffect(ExactEffect effect) => Compare(effect.Measure, configuration => effect.Measure.Read(
            Estimate.Exact(configuration.Cell == reported.Cell ? effect.After : effect.Before, paths: 1)));

        // An objective that also has a limit would give a second figure for the same loss.
        var shown = ListShownLimits(reported.Configuration);
        var limits = shown.SelectMany(index => new LimitRows(summary, index).List())
            .Select(row => Compare(row.Metric, row.Read) with { Cases = row.Cases });
        var objectives = summary.Objectives.Select((objective, index) => Compare(objective, c => c.Objectives[index]))
            .Where(row => summary.Limits.All(limit => limit.Label != row.Metric.Label));
        return [.. limits, .. summary.Effects.Select(CompareEffect), .. objectives];
    }
}

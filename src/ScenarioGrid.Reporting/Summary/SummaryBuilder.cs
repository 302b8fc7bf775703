using ScenarioGrid.Analysis.Attribution;
using ScenarioGrid.Analysis.Exposure;
using ScenarioGrid.Analysis.Pareto;
using ScenarioGrid.Analysis.Selection;
using ScenarioGrid.Analysis.StressMaps;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Statistics;
using ScenarioGrid.Kernel.Components;
using ScenarioGrid.Kernel.Reserves;
using ScenarioGrid.Kernel.Units;
using ScenarioGrid.Reporting.Formatting;

namespace ScenarioGrid.Reporting.Summary;

/// <summary>The builder of a <see cref="RunSummary"/> without findings. The assessment gives every status.</summary>
internal sealed class SummaryBuilder(ReportData data, LimitReader reader)
{
    private readonly Campaign _campaign = data.Campaign;
    private readonly Metric[] _objectives = Metric.FromObjectives(data.Campaign);
    private readonly int[] _defaults = DefaultMeasures.Choose(data);

    /// <summary>Today's configuration, if any, followed by the reported one, if it is another.</summary>
    private readonly IReadOnlyList<EvaluatedCell> _compared = ProposalSummary.GetComparedCells(data);

    public RunSummary Build()
    {
        var all = data.Outcome.Results.OrderBy(result => result.Cell).Select(Summarise).ToList();
        var columns = ChooseColumns(all);
        var reported = columns.Find(column => column.Cell == _compared[^1].Index);
        var readings = reported?.Configuration.Limits ?? [];
        var run = data.Assessment;
        LossByInstance[] losses = [.. _compared.SelectMany(ListLosses)];
        var calm = data.Outcome.Evidence.Reruns?.CalmLosses;
        return new RunSummary(_campaign.Name, run.Reason, run.Current, run.Counts, data.Outcome.Provenance)
        {
            Description = data.Description.Trim(),
            Seed = _campaign.Seed,
            Paths = _campaign.Paths,
            HorizonSeconds = _campaign.Grid.Horizon,
            Recommendation = new RecommendationSummary(data),
            Reported = reported,
            Columns = columns,
            Scenario = reported is null ? [] : DescribeScenario(reported.Configuration, columns[0]),
            Parameters = [.. data.Axes.Select(axis => new VariedParameter(axis))],
            Limits = reported is null ? reader.Limits : SolveLimits(reported.Configuration, all),
            TightestFirst = [.. Enumerable.Range(0, readings.Count).OrderBy(limit => readings[limit].Slack)],
            Objectives = [.. _objectives, .. _defaults.Select(DescribeDefault)],
            Effects = [.. ListEffects(), .. CompareCapacity()],
            Losses = [.. losses.DistinctBy(loss => (loss.Cell, loss.Measure))],
            LossesByCase = _campaign.NamedCases.Count > 1 ? losses : [],
            CalmCase = calm is null ? FindStatedCalmCase() : InstanceLoss.CalmCase,
            CalmLosses = [.. _compared.SelectMany(cell => ListCalmLosses(cell, calm ?? []))],
            Grid = run.Grid,
            Thefts = [.. _compared.SelectMany(cell => TheftSummary.List(data, cell, reader.Horizon.CutsScenario))],
            Configurations = all,
        };
    }

    /// <summary>Returns the configurations that differ from one in a single parameter, nearest first.</summary>
    private static IEnumerable<ConfigurationSummary> FindLine(
        List<ConfigurationSummary> all, ConfigurationSummary through, int axis)
    {
        bool IsInLine(ConfigurationSummary other) => other.Error is null
            && other.Settings.Index().All(value => value.Index == axis || value.Item == through.Settings[value.Index]);
        return all.Where(IsInLine).OrderBy(other => Math.Abs(other.Settings[axis] - through.Settings[axis]));
    }

    private ConfigurationSummary Summarise(CellResult result)
    {
        var number = result.Cell;
        var settings = data.Outcome.Grid.Settings(number);
        var reason = data.GetVerdict(result).Reason;
        var configuration = new ConfigurationSummary(number, _campaign.GetCellName(number), reason, settings)
        {
            Parameters = JsonValues.ConvertSettings(data, settings),
            Error = result.Error,
        };
        if (data.FindCell(number) is not { } cell)
        {
            return configuration;
        }

        var cases = reader.ReadCases(cell);
        var isChosen = data.Recommendation?.Cell.Index == number;
        return configuration with
        {
            Limits = [.. cases.Select(readings => reader.FindWorst(cell, readings))],
            SweptLimits = [.. cases.Select(all => reader.FindWorst(cell, all.FindAll(r => r.IsFromSweep)))],
            Objectives = [.. cell.Objectives.Select(ReadObjective), .. _defaults.Select(m => ReadDefault(number, m))],
            LimitsByCase = _compared.Any(compared => compared.Index == number) ? cases : [],
            Conditions = reader.ListConditions(cell, cases.SelectMany(readings => readings)),
            StoppedEarly = cell.IsStopped || cell.StressCases.Count < _campaign.StressCases.All.Count,
            OnFrontier = data.IsOnFrontier(number),
            FrontierProbability = data.GetFrontierProbability(number),
            IsRecommended = isChosen && data.Assessment.Action != RecommendedAction.None,
        };
    }

    private Reading ReadObjective(Estimate estimate, int index) =>
        _objectives[index].Read(estimate) with { IsPartial = reader.Horizon.CutsObjective(index) };

    private Metric DescribeDefault(int measure) => Metric.Create(_campaign, measure, DefaultMeasures.Statistic);

    private Reading ReadDefault(long cell, int measure) =>
        DescribeDefault(measure).Read(data.GetEstimate(cell, measure, DefaultMeasures.Statistic) ?? Estimate.NoData);

    /// <summary>Compares with today or, without a current configuration, with the nearest failures.</summary>
    private List<ComparedColumn> ChooseColumns(List<ConfigurationSummary> all)
    {
        var columns = _compared
            .Select(cell => new ComparedColumn(data.FindRole(cell), all.First(c => c.Cell == cell.Index))).ToList();
        if (columns is not [{ Role: not CellRole.Current } reported])
        {
            return columns;
        }

        var lines = ListNumericAxes().Select(axis => AddNeighbours(all, reported, axis));
        return lines.Prepend(columns).OrderByDescending(line => line.Count).First();
    }

    private IEnumerable<int> ListNumericAxes() =>
        Enumerable.Range(0, data.Axes.Count).Where(axis => !data.IsCategorical(axis));

    private List<ComparedColumn> AddNeighbours(List<ConfigurationSummary> all, ComparedColumn reported, int axis)
    {
        var centre = reported.Configuration;
        var looser = centre.Status == RunStatus.Fail
            ? null
            : data.Axes[axis].Members.First().Setting?.RiskTerm?.Looser;
        CellRole GetRole(int side) => (looser, side) switch
        {
            (Looser.Higher, > 0) or (Looser.Lower, < 0) => CellRole.TooLoose,
            (Looser.Higher or Looser.Lower, _) => CellRole.TooTight,
            _ => side < 0 ? CellRole.Lower : CellRole.Higher,
        };

        var failures = FindLine(all, centre, axis).Where(other => other.Status == RunStatus.Fail)
            .ToLookup(other => other.Settings[axis].CompareTo(centre.Settings[axis]));
        IEnumerable<ComparedColumn> FindNearest(int side) =>
            failures[side].Take(1).Select(other => new ComparedColumn(GetRole(side), other) { Parameter = axis });
        return [.. FindNearest(-1), reported with { Parameter = axis }, .. FindNearest(1)];
    }

    private Metric[] SolveLimits(ConfigurationSummary reported, List<ConfigurationSummary> all)
    {
        var changedFirst = ListNumericAxes().OrderBy(axis => _compared[0].Settings[axis] == reported.Settings[axis]);
        LimitBoundary? Solve(int limit) => changedFirst
            .Select(axis => reader.FindBoundary(limit, axis, reported, FindLine(all, reported, axis)))
            .FirstOrDefault(boundary => boundary is not null);
        return [.. reader.Limits.Select((limit, index) => limit with { ReachedAt = Solve(index) })];
    }

    private List<ScenarioCase> DescribeScenario(ConfigurationSummary reported, ComparedColumn first)
    {
        var stated = new StressPhrases(new ScenarioInputs(_campaign, reported.Settings));
        var cases = _campaign.NamedCases.Select(named => new ScenarioCase(named.Name, stated.List(named)));
        var today = first.Role == CellRole.Current ? first.Configuration.Limits : [];
        var failures = today.Where(reading => reading.Mark == Verdict.Fail)
            .ExceptBy(reported.Limits.Select(reading => reading.StressCase), reading => reading.StressCase);
        var deciding = DescribeWorst(reported, reported.Limits);
        var failing = DescribeWorst(first.Configuration, failures)
            .Where(own => !deciding.Any(other => other.Stresses.SequenceEqual(own.Stresses)));
        return [.. cases, .. deciding, .. failing];
    }

    /// <summary>Describes the stress case of the worst figure that has one.</summary>
    private ScenarioCase[] DescribeWorst(ConfigurationSummary shown, IEnumerable<Reading> readings)
    {
        var stressCases = readings.OrderBy(reading => reading.Slack).Select(reading => reading.StressCase);
        if (stressCases.OfType<string>().FirstOrDefault() is not { } name
            || !reader.GetUncertainties(shown.Cell).TryGetValue(name, out var levels))
        {
            return [];
        }

        var stated = new StressPhrases(new ScenarioInputs(_campaign, shown.Settings));
        var sweep = _campaign.Sweep with { Axes = [.. data.Axes, .. _campaign.StressCases.Axes] };
        var varied = _campaign with { Sweep = sweep };
        IEnumerable<string> Restate(double[] uncertainties)
        {
            var stressed = new StressPhrases(new ScenarioInputs(varied, [.. shown.Settings, .. uncertainties]));
            return _campaign.NamedCases.SelectMany(named => stressed.List(named).Except(stated.List(named)));
        }

        // An input that the words of a stress show, such as a severity, is not listed as well.
        var baseValues = _campaign.StressCases.BaseValues;
        bool IsShown(int axis) => Restate([.. baseValues.Select((value, i) => i == axis ? levels[i] : value)]).Any();
        double[] others = [.. baseValues.Select((value, axis) => IsShown(axis) ? value : levels[axis])];
        var stresses = Restate(levels).Union(StressCaseText.ListChanges(_campaign, others));
        return [new ScenarioCase(name, [.. stresses], IsStressCase: true)];
    }

    private string? FindStatedCalmCase() =>
        _campaign.NamedCases.Count > 1 ? CalmLoss.FindStatedCase(_campaign)?.Name : null;

    private IEnumerable<LossByInstance> ListLosses(EvaluatedCell cell) =>
        DescribeLosses(cell, InstanceLoss.RankInAllCases(data.Plan, data.Results[cell.Index]));

    private IEnumerable<LossByInstance> ListCalmLosses(EvaluatedCell cell, IReadOnlyList<CalmLoss> calm) =>
        calm.Count == 0 ? [] : DescribeLosses(cell, InstanceLoss.RankInCalm(data.Plan, cell.Index, calm));

    private IEnumerable<LossByInstance> DescribeLosses(EvaluatedCell cell, IEnumerable<InstanceLoss> ranked)
    {
        var losses = ranked.Where(loss => loss.IsMaterial).ToList();
        var secured = losses.Select(loss => loss.Instance.Name).Distinct()
            .ToDictionary(name => name, name => GetSecured(cell, name));
        double? GetShare(InstanceLoss loss) =>
            secured[loss.Instance.Name] is > 0 and < Quantity.None and var all ? loss.Mean / all : null;

        return losses.Select(loss => new LossByInstance(
            cell.Index, loss.Instance.Name, InstanceLoss.GetChain(loss.Instance), loss.Measure, loss.Type, loss.Mean,
            loss.ExpectedShortfall, reader.Horizon.CutsScenario)
        {
            Case = loss.Case,
            Share = GetShare(loss),
        });
    }

    /// <summary>Returns the value that an instance locks or, if it locks none, its loans or other exposure.</summary>
    private double GetSecured(EvaluatedCell cell, string name)
    {
        var (index, instance) = _campaign.Instances.Index().First(entry => entry.Item.Name == name);
        return instance.Kind.IndexOf("tvl") is >= 0 and var locked
            ? data.Plan.GetParameterValues(index, cell.Settings)[locked]
            : ProposedChange.GetDebt(data.Plan, cell, index);
    }

    /// <summary>Returns the business that full caps admit, for a proposal whose gain no book shows.</summary>
    private ExactEffect[] CompareCapacity()
    {
        int[] filled = [.. _campaign.Instances.Index().Where(i => i.Item.FilledCaps.Any()).Select(i => i.Index)];
        if (data.Change is not { Books: [] } change)
        {
            return [];
        }

        double GetTotal(EvaluatedCell cell) =>
            filled.Sum(instance => ProposedChange.GetDebt(data.Plan, cell, instance));
        var metric = new Metric("capacity", "Positions if the caps fill up", MeasureGoal.CapitalEfficiency, Usd.Info);
        var effect =
            new ExactEffect(metric with { IsExact = true }, GetTotal(change.Current), GetTotal(change.Proposal));
        return Axis.IsSame(effect.Before, effect.After) ? [] : [effect];
    }

    private IEnumerable<ExactEffect> ListEffects()
    {
        ReserveFigure[] figures =
            [ReserveFigure.OpenCredit, ReserveFigure.Lendable, ReserveFigure.BorrowRate, ReserveFigure.Revenue];
        var shown = _campaign.CriterionStatistics().Select(c => _campaign.Measures[c.Measure].Name).ToHashSet();
        var books = data.Change?.Books ?? [];
        foreach (var (lender, comparison) in books)
        {
            foreach (var row in ChangedAsset.List(comparison).SelectMany(asset => figures.Select(asset.Compare)))
            {
                var name = $"{lender.Name}.{row.Figure.Name}.{row.Asset.Name}";
                if (row is { Differs: true, Current: { } before, Proposed: { } after } && shown.Add(name))
                {
                    var owner = books.Count > 1 ? $"{row.Asset.Name}, {lender.Name}" : row.Asset.Name;
                    var label = $"{Prose.Capitalise(row.Figure.Label)} ({owner})";
                    var metric = new Metric(name, label, row.Figure.Goal, row.Figure.GetUnit(row.Asset));
                    yield return new ExactEffect(metric with { IsExact = true }, before, after);
                }
            }
        }
    }
}
